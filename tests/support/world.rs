//! A private PostgreSQL, a Reeve server as a process of its own, and as many Redis nodes as a test
//! wants. All of it ends with the test.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use futures::future::join_all;
use reeve::client::Client;
use reeve::servers::{Folder, Postgres, Redis, RedisOptions, Server, ServerOptions, Signal};
use serde_json::{Value, json};

pub use super::redis_cli::redis_cli;
use super::{database, until, until_says, until_so};

/// Lets a server take over soon from one that was killed. Other tests keep the default: on a busy machine a short lease
/// runs out again and again, and each new keeper restarts the delays of findings and the deadlines of waits.
pub const SHORT_LEASE: (&str, &str) = ("REEVE_LEASE_TTL_MS", "2000");

pub struct World {
    pub folder: Folder,
    pub postgres: Postgres,
    pub server: Server,
    pub client: Client,
    pub nodes: Vec<Redis>,
    options: ServerOptions,
    servers: usize,
}

impl World {
    /// A server on an empty database, without nodes.
    pub async fn new() -> Self {
        Self::with(&[]).await
    }

    /// The same with more settings, by the names of their variables.
    pub async fn with(env: &[(&str, &str)]) -> Self {
        // A release build leaves more of the machine to many servers.
        let named = std::env::var_os("REEVE_TEST_BINARY").map(PathBuf::from);
        Self::of(named.unwrap_or_else(|| env!("CARGO_BIN_EXE_reeve").into()), env).await
    }

    /// The same with another program as the server.
    pub async fn of(binary: PathBuf, env: &[(&str, &str)]) -> Self {
        let folder = Folder::fresh("reeve-test").unwrap();
        let postgres = database::start_migrated(&folder.join("postgres")).await;
        let mut options = ServerOptions::new(binary, folder.join("reeve"), postgres.url()).unwrap();
        options = options.with("REEVE_NODE_ALLOW_CIDRS", "127.0.0.0/8,::1/128");
        // No test calls a public server, and reading the machine's certificates is a good part of a start.
        options = options.with("SSL_CERT_FILE", "/dev/null");
        for (name, value) in env {
            options = options.with(name, value);
        }
        let server = Server::start(options.clone()).await.unwrap();
        let client = client_of(&server);
        Self { folder, postgres, server, client, nodes: Vec::new(), options, servers: 1 }
    }

    /// One more server on the same database, with the same settings and a port of its own.
    pub async fn another_server(&mut self) -> Server {
        self.another_server_with(&[]).await
    }

    /// The same of another program, which later ones are of as well.
    pub async fn another_server_of(&mut self, binary: PathBuf, env: &[(&str, &str)]) -> Server {
        self.options.binary = binary;
        self.another_server_with(env).await
    }

    /// The same with some settings otherwise.
    pub async fn another_server_with(&mut self, env: &[(&str, &str)]) -> Server {
        let more = |all: ServerOptions, (name, value): &(&str, &str)| all.with(name, value);
        let mut options = env.iter().fold(self.options.clone(), more);
        options.dir = self.folder.join(&format!("reeve-{}", self.servers));
        self.servers += 1;
        Server::start(options).await.unwrap()
    }

    /// With blank cluster nodes.
    pub async fn with_nodes(count: usize) -> Self {
        Self::with_cluster_nodes(count, &[]).await
    }

    /// The same with further lines of configuration.
    pub async fn with_cluster_nodes(count: usize, config: &[(&str, &str)]) -> Self {
        let mut world = Self::new().await;
        world.add_nodes(count, config).await;
        world
    }

    /// With blank nodes outside of clusters.
    pub async fn with_lone_nodes(count: usize, config: &[(&str, &str)]) -> Self {
        let mut world = Self::new().await;
        world.add_lone_nodes(count, config).await;
        world
    }

    /// With `orders`, a cluster of so many nodes.
    pub async fn with_cluster(
        nodes: usize,
        shards: u16,
        replicas: u16,
        config: &[(&str, &str)],
    ) -> Self {
        let world = Self::with_cluster_nodes(nodes, config).await;
        world.create(&world.cluster("orders", shards, replicas)).await;
        world
    }

    /// With `orders`, one primary and its replicas, of so many nodes.
    pub async fn with_replication(nodes: usize, config: &[(&str, &str)]) -> Self {
        let world = Self::with_lone_nodes(nodes, config).await;
        world.create(&world.replication("orders", 0..nodes)).await;
        // The primary counts its replicas as in sync a little later than they do.
        let primary = super::orders::shards(&world).await[0].0;
        until("the replicas are online", Duration::from_secs(30), async || {
            let info = world.ask(primary, &["INFO", "replication"]);
            let is_copying = info.contains("state=wait_bgsave") || info.contains("state=send_bulk");
            if is_copying { Err(info) } else { Ok(()) }
        })
        .await;
        world
    }

    /// Starts blank cluster nodes with further lines of configuration.
    pub async fn add_nodes(&mut self, count: usize, config: &[(&str, &str)]) {
        self.add_nodes_of(None, count, config).await;
    }

    /// The same of another program than the usual one.
    pub async fn add_nodes_of(
        &mut self,
        binary: Option<PathBuf>,
        count: usize,
        config: &[(&str, &str)],
    ) {
        let start = |number: usize| {
            let options = RedisOptions {
                binary: binary.clone(),
                ..RedisOptions::cluster(self.folder.join(&format!("node-{number}")))
            };
            let options = config.iter().fold(options, |all, (name, value)| all.with(name, value));
            async move { Redis::start(options).await.unwrap() }
        };
        let numbers = self.nodes.len()..self.nodes.len() + count;
        let started = join_all(numbers.map(start)).await;
        self.nodes.extend(started);
    }

    /// Starts blank nodes outside of clusters, which can rewrite their config files.
    pub async fn add_lone_nodes(&mut self, count: usize, config: &[(&str, &str)]) {
        self.add_lone_nodes_of(None, count, config, true).await;
    }

    /// The same of another program, and with or without a file.
    pub async fn add_lone_nodes_of(
        &mut self,
        binary: Option<PathBuf>,
        count: usize,
        config: &[(&str, &str)],
        with_config_file: bool,
    ) {
        let start = |number: usize| {
            let options = RedisOptions {
                binary: binary.clone(),
                dir: self.folder.join(&format!("node-{number}")),
                with_config_file,
                ..RedisOptions::default()
            };
            let options = config.iter().fold(options, |all, (name, value)| all.with(name, value));
            async move { Redis::start(options).await.unwrap() }
        };
        let numbers = self.nodes.len()..self.nodes.len() + count;
        let started = join_all(numbers.map(start)).await;
        self.nodes.extend(started);
    }

    /// A request for one primary with replicas, of these nodes.
    pub fn replication(&self, name: &str, nodes: Range<usize>) -> Value {
        let (replicas, nodes) = (nodes.len() - 1, &self.node_specs()[nodes]);
        json!({
            "name": name,
            "spec": { "mode": "replication", "replicas": replicas, "nodes": nodes },
        })
    }

    pub fn addresses(&self) -> Vec<String> {
        self.nodes.iter().map(Redis::address).collect()
    }

    /// All nodes as a spec lists them, zones a, b and c in turn.
    pub fn node_specs(&self) -> Vec<Value> {
        let zones = ["a", "b", "c"];
        let spec =
            |(i, node): (usize, &Redis)| json!({ "address": node.address(), "zone": zones[i % 3] });
        self.nodes.iter().enumerate().map(spec).collect()
    }

    /// A request for a cluster of all nodes.
    pub fn cluster(&self, name: &str, shards: u16, replicas: u16) -> Value {
        json!({
            "name": name,
            "spec": { "mode": "cluster", "shards": shards, "replicas_per_shard": replicas,
                      "nodes": self.node_specs() },
        })
    }

    /// A request for a cluster of some of the nodes, each a primary.
    pub fn cluster_of(&self, name: &str, nodes: Range<usize>) -> Value {
        let (shards, nodes) = (nodes.len(), &self.node_specs()[nodes]);
        json!({
            "name": name,
            "spec": { "mode": "cluster", "shards": shards, "replicas_per_shard": 0, "nodes": nodes },
        })
    }

    /// Creates it and waits for the end.
    pub async fn create(&self, body: &Value) -> Value {
        let mut body = body.clone();
        // The nodes of tests define their users in the main config file alone.
        let mut accept = body["plan"]["accept"].as_array().cloned().unwrap_or_default();
        let nodes = body["spec"]["nodes"].as_array().into_iter().flatten();
        accept.extend(
            nodes.map(|node| json!(format!("rewrite:{}", node["address"].as_str().unwrap()))),
        );
        body["plan"]["accept"] = accept.into();
        let plan = self.client.create_topology(&body, Some(60)).await.unwrap();
        assert_eq!(plan["state"], "succeeded", "{plan:#}");
        // It may read `degraded` for a moment, which tests would take for the effect of their faults. Some create
        // deployments that stay so.
        let path = format!("/v1/topologies/{}", body["name"].as_str().unwrap());
        for _ in 0..15 {
            if self.get(&path).await["status"]["phase"] != "degraded" {
                break;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        plan
    }

    /// The same with one field of the spec set.
    pub async fn create_with(&self, mut body: Value, field: &str, value: Value) {
        body["spec"][field] = value;
        self.create(&body).await;
    }

    /// What Reeve answers, which must be no error.
    pub async fn get(&self, path: &str) -> Value {
        self.client.get(path).await.unwrap()
    }

    pub async fn post(&self, path: &str, body: &Value) -> Value {
        self.client.post(path, body).await.unwrap()
    }

    /// Waits until Reeve answers, and as wanted.
    pub async fn shows(&self, path: &str, within: Duration, is_wanted: impl Fn(&Value) -> bool) {
        until(path, within, async || match self.client.get(path).await {
            Ok(answer) if is_wanted(&answer) => Ok(()),
            other => Err(format!("{other:?}")),
        })
        .await;
    }

    /// Waits until a list has an item.
    pub async fn first_of(&self, path: &str, within: Duration) -> Value {
        let list = async || self.get(path).await["items"].take();
        until_so(path, within, list, |items| items.get(0).is_some()).await[0].take()
    }

    pub async fn metrics(&self) -> String {
        let answer = reqwest::Client::new().get(format!("{}/metrics", self.server.url()));
        answer
            .bearer_auth(self.server.token())
            .send()
            .await
            .unwrap()
            .error_for_status()
            .unwrap()
            .text()
            .await
            .unwrap()
    }

    pub async fn store_password(&self, name: &str, password: &str) {
        let credential = json!({ "name": name, "password": password });
        self.client.post("/v1/credentials", &credential).await.unwrap();
    }

    pub async fn store_login(&self, name: &str, username: &str, password: &str) {
        let credential = json!({ "name": name, "username": username, "password": password });
        self.client.post("/v1/credentials", &credential).await.unwrap();
    }

    /// Kills Reeve and starts it again.
    pub async fn crash_server(&mut self) {
        self.server.kill9();
        self.server.restart().await.unwrap();
    }

    pub fn kill_nodes(&mut self, nodes: impl IntoIterator<Item = usize>) {
        nodes.into_iter().for_each(|node| self.nodes[node].kill());
    }

    /// One after the other.
    pub async fn restart_nodes(&mut self, nodes: impl IntoIterator<Item = usize>) {
        for node in nodes {
            self.nodes[node].restart().await.unwrap();
        }
    }

    /// Kills a node and starts it again.
    pub async fn crash_node(&mut self, node: usize) {
        self.nodes[node].kill();
        self.nodes[node].restart().await.unwrap();
    }

    /// One command to one node, as text; errors too.
    pub fn ask(&self, node: usize, words: &[&str]) -> String {
        redis_cli(self.nodes[node].port(), words)
    }

    /// One command to several nodes, each of which must take it.
    pub fn tell(&self, nodes: impl IntoIterator<Item = usize>, words: &[&str]) {
        for node in nodes {
            assert_eq!(self.ask(node, words), "OK", "{words:?} on node {node}");
        }
    }

    /// Makes a node the replica of another, past Reeve.
    pub fn follow(&self, node: usize, primary: usize) {
        self.tell([node], &["REPLICAOF", "127.0.0.1", &self.nodes[primary].port().to_string()]);
    }

    /// Repeats a command until this is its answer.
    pub async fn answers(&self, node: usize, words: &[&str], wanted: &str, within: Duration) {
        let what = format!("node {node} answers {words:?} with {wanted}");
        until_so(&what, within, async || self.ask(node, words), |answer| answer == wanted).await;
    }

    /// The same until this is a part of its answer.
    pub async fn mentions(&self, node: usize, words: &[&str], part: &str, within: Duration) {
        let what = format!("node {node} mentions {part} in {words:?}");
        until_says(&what, within, async || self.ask(node, words), part).await;
    }

    /// Waits until a node says that it is `master` or `slave`.
    pub async fn has_role(&self, node: usize, role: &str, within: Duration) {
        let (what, told) = (format!("node {node} is {role}"), async || self.ask(node, &["ROLE"]));
        until_so(&what, within, told, |told| told.starts_with(role)).await;
    }

    /// Writes `key:0` and so on into the cluster of the first node.
    pub fn write_keys(&self, count: usize) {
        for n in 0..count {
            let set = self.ask(0, &["-c", "SET", &format!("key:{n}"), "x"]);
            assert!(set.ends_with("OK"), "{set}");
        }
    }

    /// Everything about the nodes that a refused request must leave alone.
    pub fn untouched(&self) -> Vec<String> {
        let of = |i: usize| {
            let nodes = self.ask(i, &["CLUSTER", "NODES"]);
            // Ping and pong times move by themselves.
            let nodes: Vec<String> = nodes
                .lines()
                .map(|l| {
                    let words: Vec<_> = l.split(' ').collect();
                    [&words[..4.min(words.len())], &words[6.min(words.len())..]].concat().join(" ")
                })
                .collect();
            let keys = self.ask(i, &["DBSIZE"]);
            let timeout = self.ask(i, &["CONFIG", "GET", "cluster-node-timeout"]);
            let delay = self.ask(i, &["CONFIG", "GET", "repl-diskless-sync-delay"]);
            format!("{} {keys} {timeout} {delay}", nodes.join("; "))
        };
        (0..self.nodes.len()).map(of).collect()
    }

    /// How often each node was given each command that changes something.
    pub fn commands(&self) -> Vec<BTreeMap<String, u64>> {
        let of = |node: usize| {
            let stats = self.ask(node, &["INFO", "commandstats"]);
            let lines = stats.lines().filter_map(|line| {
                let (name, rest) = line.trim().strip_prefix("cmdstat_")?.split_once(":calls=")?;
                let changes = CHANGING.contains(&name).then(|| name.to_owned())?;
                Some((changes, rest.split(',').next()?.parse().ok()?))
            });
            lines.collect()
        };
        (0..self.nodes.len()).map(of).collect()
    }

    /// Freezes PostgreSQL with all its processes, until the value is dropped.
    pub fn freeze_postgres(&self) -> Frozen {
        let postmaster = self.postgres.pid().unwrap();
        signal(postmaster, Signal::STOP);
        let children: Vec<u32> = children(postmaster);
        children.iter().for_each(|child| signal(*child, Signal::STOP));
        Frozen([vec![postmaster], children].concat())
    }

    /// Kills a node as a loss of power does: its peers are not told until the value is dropped. A child process that
    /// is frozen in the middle of a snapshot keeps the connections open.
    pub async fn cut_power(&mut self, node: usize) -> Orphans {
        self.ask(node, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]);
        let pid = self.nodes[node].pid();
        let started = async || self.ask(node, &["BGSAVE"]);
        until_so("it saves", Duration::from_secs(30), started, |now| now.ends_with("started"))
            .await;
        let orphans = Orphans(children(pid));
        for child in &orphans.0 {
            // By then it has given up the port.
            let snapshot = self.nodes[node].dir().join(format!("temp-{child}.rdb"));
            until("it writes", Duration::from_secs(30), async || {
                fs::metadata(&snapshot).map_err(|error| error.to_string())
            })
            .await;
            signal(*child, Signal::STOP);
        }
        self.nodes[node].kill();
        orphans
    }

    /// Keeps the database as it is, for [`World::put_back`].
    pub async fn back_up(&mut self) {
        self.postgres.stop().await;
        copy(&self.folder.join("postgres/data"), &self.folder.join("postgres/backup"));
        self.postgres.restart().await.unwrap();
    }

    /// Puts the database back to what it was at the backup. It does not run afterwards.
    pub async fn put_back(&mut self) {
        self.postgres.stop().await;
        let data = self.folder.join("postgres/data");
        fs::remove_dir_all(&data).unwrap();
        copy(&self.folder.join("postgres/backup"), &data);
    }

    /// Settings that a create changes for a while are as they were.
    pub fn settings_are_back(&self) {
        for node in 0..self.nodes.len() {
            for (name, value) in
                [("cluster-node-timeout", "15000"), ("repl-diskless-sync-delay", "5")]
            {
                let now = self.ask(node, &["CONFIG", "GET", name]);
                assert_eq!(now, format!("{name}\n{value}"), "on node {node}");
            }
        }
    }

    /// What `redis-cli --cluster check` says, which must be nothing bad.
    pub fn check_cluster(&self, login: &[&str]) {
        self.check_cluster_of(0, login);
    }

    /// The same of the cluster that this node is a member of.
    pub fn check_cluster_of(&self, node: usize, login: &[&str]) {
        let address = self.nodes[node].address();
        let output = Command::new("redis-cli")
            .args(login)
            .args(["--cluster", "check", &address])
            .output()
            .unwrap();
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success(), "{text}");
        assert!(text.contains("[OK] All nodes agree about slots configuration."), "{text}");
        assert!(text.contains("[OK] All 16384 slots covered."), "{text}");
        assert!(!text.contains("[ERR]") && !text.contains("[WARNING]"), "{text}");
    }
}

const CHANGING: &[&str] = &[
    "config|set",
    "config|rewrite",
    "flushall",
    "cluster|addslots",
    "cluster|addslotsrange",
    "cluster|forget",
    "cluster|meet",
    "cluster|replicate",
    "cluster|reset",
    "cluster|set-config-epoch",
];

/// Processes that stand still.
pub struct Frozen(Vec<u32>);

impl Drop for Frozen {
    fn drop(&mut self) {
        self.0.iter().for_each(|pid| signal(*pid, Signal::CONT));
    }
}

/// Processes whose parent was killed. They end when this is dropped.
pub struct Orphans(Vec<u32>);

impl Drop for Orphans {
    fn drop(&mut self) {
        self.0.iter().for_each(|pid| signal(*pid, Signal::KILL));
    }
}

fn signal(pid: u32, signal: Signal) {
    let pid = rustix::process::Pid::from_raw(pid.try_into().unwrap()).unwrap();
    // It may have ended.
    let _ = rustix::process::kill_process(pid, signal);
}

fn children(parent: u32) -> Vec<u32> {
    let all = fs::read_dir("/proc").unwrap().flatten();
    let pids = all.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok());
    let parent_of = |pid: u32| -> Option<u32> {
        let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
        stat.rsplit_once(')')?.1.split_whitespace().nth(1)?.parse().ok()
    };
    pids.filter(|pid| parent_of(*pid) == Some(parent)).collect()
}

fn copy(from: &std::path::Path, to: &std::path::Path) {
    let status = Command::new("cp").arg("-a").args([from, to]).status().unwrap();
    assert!(status.success());
}

pub fn client_of(server: &Server) -> Client {
    Client::new(&server.url(), server.token()).unwrap()
}
