//! Terminates the servers if this process dies.
//!
//! All servers share a process group led by a small shell that reads from a pipe. Only this process
//! holds the write end, so however it dies, the shell sees EOF and kills the group. The group also
//! shields the servers from a Ctrl-C at the terminal, so that they can be stopped in order.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError, Weak};

static LEASH: Mutex<Weak<Leash>> = Mutex::new(Weak::new());

/// SIGINT stops PostgreSQL, Redis and Reeve in an orderly way; what does not stop is killed.
const WATCH: &str = "trap '' INT TERM HUP; read -r _; kill -INT 0; sleep 3; kill -KILL 0";

pub(super) struct Leash {
    shell: Child,
}

impl Leash {
    /// The one leash of this process; it lasts as long as somebody holds it.
    pub(super) fn hold() -> io::Result<Arc<Self>> {
        let mut leash = LEASH.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(leash) = leash.upgrade() {
            return Ok(leash);
        }
        let shell = Command::new("/bin/sh")
            .args(["-c", WATCH])
            // The clock that tests preload stands still once they are killed.
            .env_remove("LD_PRELOAD")
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()?;
        let new = Arc::new(Self { shell });
        *leash = Arc::downgrade(&new);
        Ok(new)
    }

    pub(super) fn group(&self) -> i32 {
        i32::try_from(self.shell.id()).unwrap_or(0)
    }
}

impl Drop for Leash {
    fn drop(&mut self) {
        // Every server of the group has ended before, since each holds the leash.
        let _ = self.shell.kill();
        let _ = self.shell.wait();
    }
}
