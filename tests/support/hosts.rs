//! Hosts of a network that a test can break: each is a network namespace, and all are plugged into one switch.
//!
//! Namespaces take root. They end with the test, since nothing but its processes holds them.

use std::fs;
use std::net::{IpAddr, Ipv4Addr};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use reeve::servers::{Folder, Redis, RedisOptions};

use super::until;

/// The address of the test itself, and of all that it starts without a host.
pub const HERE: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 77, 0, 1));
pub const ALL: &str = "10.77.0.0/24";
const WITHIN: &str = "REEVE_TEST_NETWORK";
const SWITCH: &str = "switch";

/// Runs the named test once more in a network of its own; whether this is that run already. `scripts/test.sh` skips such
/// tests where the system gives none, as to who is not root.
pub fn within_own_network(test: &str) -> bool {
    if let Some(proof) = std::env::var_os(WITHIN) {
        fs::write(proof, "").unwrap();
        run(&mut words("ip link set lo up"));
        run(&mut words(&format!("ip link add {SWITCH} type bridge")));
        run(&mut words(&format!("ip address add {HERE}/24 dev {SWITCH}")));
        run(&mut words(&format!("ip link set {SWITCH} up")));
        return true;
    }
    let mut inner = words("setpriv --pdeathsig KILL unshare --net --mount");
    inner.arg(std::env::current_exe().unwrap()).args([test, "--exact", "--nocapture"]);
    // The test harness also succeeds when no test has this name, so the inner run leaves a file as proof.
    let folder = Folder::fresh("reeve-test").unwrap();
    let proof = folder.join("ran");
    run(inner.env(WITHIN, &proof));
    assert!(proof.exists(), "no test is named {test}, so nothing ran");
    false
}

/// Has all processes of a test [`within_own_network`] look host names up in this file alone.
pub fn resolve_by(file: &Path) {
    assert!(std::env::var_os(WITHIN).is_some(), "the machine's own file is to stay");
    run(words("mount --bind").arg(file).arg("/etc/hosts"));
    let sources = file.with_file_name("nsswitch.conf");
    fs::write(&sources, "passwd: files\ngroup: files\nhosts: files\n").unwrap();
    run(words("mount --bind").arg(sources).arg("/etc/nsswitch.conf"));
}

fn words(line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().unwrap());
    command.args(words);
    command
}

#[track_caller]
fn run(command: &mut Command) {
    let status = command.status().unwrap();
    assert!(status.success(), "{command:?}: {status}");
}

pub struct Host {
    pub ip: IpAddr,
    number: u8,
    holder: Child,
}

impl Host {
    /// Plugs another host in.
    pub async fn start(number: u8) -> Self {
        let mut holder = words("setpriv --pdeathsig KILL unshare --net sleep infinity");
        let holder = holder.stdin(Stdio::null()).spawn().unwrap();
        let host = Self { ip: Ipv4Addr::new(10, 77, 0, 10 + number).into(), number, holder };
        let network = |process: &str| {
            fs::read_link(format!("/proc/{process}/ns/net")).map_err(|e| e.to_string())
        };
        until("it has a network of its own", std::time::Duration::from_secs(10), async || {
            let its = network(&host.holder.id().to_string())?;
            if its == network("self")? { Err("not yet".to_owned()) } else { Ok(()) }
        })
        .await;
        let (plug, id) = (host.plug(), host.holder.id());
        run(&mut words(&format!("ip link add {plug} type veth peer name eth0 netns {id}")));
        run(&mut words(&format!("ip link set {plug} master {SWITCH} up")));
        run(&mut host.words(&format!("ip address add {}/24 dev eth0", host.ip)));
        run(&mut host.words("ip link set lo up"));
        run(&mut host.words("ip link set eth0 up"));
        host
    }

    fn plug(&self) -> String {
        format!("host{}", self.number)
    }

    fn enter(&self) -> String {
        format!("nsenter --net=/proc/{}/ns/net", self.holder.id())
    }

    fn words(&self, line: &str) -> Command {
        words(&format!("{} {line}", self.enter()))
    }

    /// A program that runs another one on this host.
    pub fn program(&self, folder: &Path, program: &str) -> PathBuf {
        let script = folder.join(format!("host-{}", self.number));
        fs::write(&script, format!("#!/bin/sh\nexec {} {program} \"$@\"\n", self.enter())).unwrap();
        fs::set_permissions(&script, fs::Permissions::from_mode(0o755)).unwrap();
        script
    }

    /// Starts a node here that others can reach.
    pub async fn redis(&self, folder: &Path, config: &[(&str, &str)]) -> Redis {
        let dir = folder.join(format!("node-{}", self.number));
        let binary = Some(self.program(folder, "redis-server"));
        let options = RedisOptions { dir, binary, ip: Some(self.ip), ..RedisOptions::default() };
        let options = RedisOptions { with_config_file: true, ..options };
        let config = [&[("protected-mode", "no")], config].concat();
        let options = config.iter().fold(options, |all, (name, value)| all.with(name, value));
        Redis::start(options).await.unwrap()
    }

    /// Asks the node that runs here, from here.
    pub fn ask(&self, node: &Redis, command: &str) -> String {
        let line = format!("redis-cli -h {} -p {} {command}", self.ip, node.port());
        let output = self.words(&line).output().unwrap();
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    /// Nothing that is sent from here arrives there any more. What is sent from there still arrives here.
    pub fn cut(&self, other: IpAddr) {
        run(&mut self.words(&format!("ip route add blackhole {other}")));
    }

    pub fn mend(&self, other: IpAddr) {
        run(&mut self.words(&format!("ip route del blackhole {other}")));
    }

    /// Pulls the plug.
    pub fn unplug(&self) {
        run(&mut words(&format!("ip link set {} down", self.plug())));
    }

    pub fn plug_in(&self) {
        run(&mut words(&format!("ip link set {} up", self.plug())));
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // It may have ended.
        let _ = self.holder.kill();
        let _ = self.holder.wait();
    }
}
