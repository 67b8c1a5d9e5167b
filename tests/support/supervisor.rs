//! What starts servers again that end, as systemd does with `Restart=always`: a small shell in the place of the
//! server's program. The server does not outlive it.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

const SUPERVISOR: &str = r#"#!/bin/sh
trap 'kill "$server" 2>/dev/null; wait "$server"; exit' TERM INT
while :; do
  setpriv --pdeathsig KILL "${REEVE_REDIS_SERVER:-redis-server}" "$@" &
  server=$!
  wait "$server"
  sleep 0.2
done
"#;

/// The program of a server that is supervised.
pub fn supervisor(folder: &Path) -> PathBuf {
    let program = folder.join("supervisor");
    fs::write(&program, SUPERVISOR).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    program
}

/// The server's program at `to`, and what a later version of it says of itself.
pub fn later_server(to: &Path) -> (Vec<u8>, String) {
    let find = ["-c", r#"command -v "${REEVE_REDIS_SERVER:-redis-server}""#];
    let found = Command::new("sh").args(find).output().unwrap().stdout;
    std::fs::copy(String::from_utf8(found).unwrap().trim(), to).unwrap();
    let said = Command::new(to).arg("--version").output().unwrap().stdout;
    let said = String::from_utf8(said).unwrap();
    let now = said.split("v=").nth(1).unwrap().split(' ').next().unwrap();
    let last = if now.ends_with('9') { '8' } else { '9' };
    let then = format!("{}{last}", &now[..now.len() - 1]);
    let mut program = std::fs::read(to).unwrap();
    for at in 0..program.len() - now.len() {
        if program[at..].starts_with(now.as_bytes()) {
            program[at..at + now.len()].copy_from_slice(then.as_bytes());
        }
    }
    (program, then)
}
