//! An application beside the test: a stock client in a process of its own that writes without pause, of
//! a cluster (`tests/tools/cluster_client.py`) or of nodes outside of one
//! (`tests/tools/replication_client.py`), or one that asks Sentinels (`tests/tools/sentinel_client.*`).

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::Duration;

use serde_json::Value;

use super::watched::NAME;

const GENTLE_MS: &str = "5";
/// So many keys that none is written twice, which would hide that an earlier write was lost.
const EACH_ONCE: &str = "30000";

pub struct Traffic {
    child: Child,
    out: BufReader<ChildStdout>,
}

/// What the application saw.
#[derive(Debug)]
pub struct Seen {
    pub acknowledged: u64,
    pub lost: Vec<Value>,
    pub stale_reads: u64,
    pub errors: Value,
    /// Times between two writes, the longest first.
    pub gaps_ms: Vec<f64>,
    /// How often two nodes were primary at the same time; asked for outside of clusters alone.
    pub two: u64,
    /// Who took writes, one after the other; asked for beside Sentinels alone.
    pub takers: Vec<String>,
}

impl Seen {
    /// The longest gaps, one for each change of primary, the shortest of them first.
    pub fn longest_gaps(&self, turns: usize) -> Vec<f64> {
        let mut gaps = self.gaps_ms[..turns].to_vec();
        gaps.sort_by(f64::total_cmp);
        gaps
    }

    pub fn summary(&self, turns: usize) -> String {
        let (Self { acknowledged, errors, .. }, gaps) = (self, self.longest_gaps(turns));
        let gaps = format!("median {} ms, longest {} ms", gaps[turns / 2], gaps[turns - 1]);
        format!("{acknowledged} writes acknowledged, write gaps: {gaps}, errors {errors}")
    }
}

impl Traffic {
    /// Begins to write; returns when it does.
    pub fn start(seed: &str) -> Self {
        Self::run("cluster_client.py", &[seed, "app", "300"], &[])
    }

    /// The same with a rest after each write, for tests in which many run side by side.
    pub fn gentle(seed: &str) -> Self {
        Self::run("cluster_client.py", &[seed, "app", "300"], &[("PAUSE_MS", GENTLE_MS)])
    }

    /// The same with a password and as long a rest as is said.
    pub fn seldom_with(seed: &str, password: &str, rest: Duration) -> Self {
        let rest = rest.as_millis().to_string();
        let env = [("PAUSE_MS", &*rest), ("PASSWORD", password)];
        Self::run("cluster_client.py", &[seed, "app", EACH_ONCE], &env)
    }

    /// The same over TLS, trusting this authority.
    pub fn by_tls(authority: &Path, seed: &str) -> Self {
        let authority = authority.display().to_string();
        Self::run("cluster_client.py", &[seed, "app", "300"], &[("TLS_CA", &authority)])
    }

    /// The same to whichever of these nodes is primary.
    pub fn to_primary_of(nodes: &[String], password: Option<&str>) -> Self {
        let nodes = nodes.join(",");
        let arguments: Vec<&str> = [nodes.as_str()].into_iter().chain(password).collect();
        Self::run("replication_client.py", &arguments, &[])
    }

    /// The same with a rest after each write.
    pub fn gentle_to_primary_of(nodes: &[String]) -> Self {
        Self::run("replication_client.py", &[&nodes.join(",")], &[("PAUSE_MS", GENTLE_MS)])
    }

    /// The same with a password and as long a rest as is said.
    pub fn seldom_to_primary_with(nodes: &[String], password: &str, rest: Duration) -> Self {
        let rest = rest.as_millis().to_string();
        let arguments = [&*nodes.join(","), password];
        Self::run("replication_client.py", &arguments, &[("PAUSE_MS", &rest), ("KEYS", EACH_ONCE)])
    }

    /// The same as an ACL user, with a rest after each write.
    pub fn to_primary_as(nodes: &[String], user: &str, password: &str) -> Self {
        let env = [("PAUSE_MS", GENTLE_MS), ("ACL_USER", user)];
        Self::run("replication_client.py", &[&nodes.join(","), password], &env)
    }

    /// The same over TLS, trusting this authority.
    pub fn to_primary_by_tls(authority: &Path, nodes: &[String]) -> Self {
        let authority = authority.display().to_string();
        Self::run("replication_client.py", &[&nodes.join(",")], &[("TLS_CA", &authority)])
    }

    /// The same, where blank nodes are among them: a primary is one that has a replica.
    pub fn to_followed_of(nodes: &[String]) -> Self {
        Self::run("replication_client.py", &[&nodes.join(","), "", "followed"], &[])
    }

    /// One that asks Sentinels, speaks TLS and trusts this authority.
    pub fn by_sentinels_and_tls(authority: &Path, sentinels: &str, nodes: &str) -> Self {
        Self::by_sentinels(sentinels, nodes, &[("TLS_CA", &authority.display().to_string())])
    }

    /// One that asks Sentinels, with more in its environment.
    pub fn by_sentinels(sentinels: &str, nodes: &str, env: &[(&str, &str)]) -> Self {
        Self::run("sentinel_client.py", &[sentinels, NAME, nodes], env)
    }

    /// One of a library for Node.js, `ioredis` or `node-redis`.
    pub fn of_node(library: &str, sentinels: &str, env: &[(&str, &str)]) -> Self {
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/tools/sentinel_client.mjs");
        let mut client = Command::new("node");
        client.arg(script).args([library, sentinels, NAME]);
        Self::of(&mut client, env)
    }

    /// One of `redigo`, the library for Go, where its packages are there: only Debian has them.
    pub fn of_go(sentinels: &str, env: &[(&str, &str)]) -> Option<Self> {
        const LIBRARIES: &str = "/usr/share/gocode";
        if !Path::new(LIBRARIES).join("src/github.com/FZambia/sentinel").exists() {
            return None;
        }
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("client");
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/tools/sentinel_client.go");
        let built = Command::new("go")
            .args(["build", "-o"])
            .args([&program, &source])
            .envs([("GOPATH", LIBRARIES), ("GO111MODULE", "off")])
            .status();
        assert!(built.unwrap().success());
        Some(Self::of(Command::new(program).args([sentinels, NAME]), env))
    }

    fn run(script: &str, arguments: &[&str], env: &[(&str, &str)]) -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut client = Command::new(root.join(".venv/bin/python"));
        Self::of(client.arg(root.join("tests/tools").join(script)).args(arguments), env)
    }

    fn of(client: &mut Command, env: &[(&str, &str)]) -> Self {
        let mut child = client
            .envs(env.iter().copied())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut out = BufReader::new(child.stdout.take().unwrap());
        let mut line = String::new();
        out.read_line(&mut line).unwrap();
        assert_eq!(line, "ready\n");
        Self { child, out }
    }

    /// Has it stop, read everything once more, and tell.
    pub fn stop(self) -> Seen {
        let seen = self.stop_after_harm();
        assert_eq!(seen.stale_reads, 0, "{seen:?}");
        seen
    }

    /// The same where it may have read older values than it wrote.
    pub fn stop_after_harm(mut self) -> Seen {
        drop(self.child.stdin.take());
        let mut line = String::new();
        self.out.read_line(&mut line).unwrap();
        assert!(self.child.wait().unwrap().success());
        let told: Value = serde_json::from_str(&line).unwrap();
        let gaps = told["gaps_ms"].as_array().unwrap().iter().filter_map(Value::as_f64).collect();
        let takers = told["takers"].as_array();
        Seen {
            // Clients that ask Sentinels tell of takers instead.
            stale_reads: told["stale_reads"].as_u64().or(takers.map(|_| 0)).unwrap(),
            takers: takers
                .into_iter()
                .flatten()
                .filter_map(|t| Some(t.as_str()?.to_owned()))
                .collect(),
            acknowledged: told["acknowledged"].as_u64().unwrap(),
            lost: told["lost"].as_array().unwrap().clone(),
            errors: told["errors"].clone(),
            gaps_ms: gaps,
            two: told["two"].as_u64().unwrap_or(0),
        }
    }
}

impl Drop for Traffic {
    fn drop(&mut self) {
        // It may have ended.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
