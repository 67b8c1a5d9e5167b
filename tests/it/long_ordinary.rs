//! What people do every day, under load, opens no finding and alarms nobody.

use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};

use crate::support::traffic::Traffic;
use crate::support::watched::Watched;
use crate::support::{repeats, until};

const SOON: Duration = Duration::from_secs(30);
/// The longest time that a rule waits before it tells, with some to spare.
const RULES_HAVE_SPOKEN: Duration = Duration::from_secs(20);
/// Nothing about these nodes is a risk that is told.
const KEPT: &[(&str, &str)] = &[
    ("maxmemory", "64mb"),
    ("appendonly", "yes"),
    ("repl-diskless-sync-delay", "0"),
    ("cluster-node-timeout", "5000"),
];
const CACHE: &[(&str, &str)] =
    &[("maxmemory", "8mb"), ("maxmemory-policy", "allkeys-lru"), ("save", "")];

/// A deployment with Sentinels (nodes 0 to 2), a cluster (3 to 8) and a cache (9 and 10).
struct Fleet(Watched);

impl Fleet {
    async fn start() -> Self {
        let mut watched = Watched::created_with(3, 3, KEPT).await;
        watched.world.add_nodes(6, KEPT).await;
        watched.world.add_lone_nodes(2, CACHE).await;
        let world = &watched.world;
        // A zone for each, lest a failover leave two primaries in one, which is a finding with reason.
        let nodes = world.nodes[3..9].iter().enumerate();
        let nodes: Vec<Value> = nodes
            .map(|(n, node)| json!({ "address": node.address(), "zone": format!("z{n}") }))
            .collect();
        let spec =
            json!({ "mode": "cluster", "shards": 3, "replicas_per_shard": 1, "nodes": nodes });
        world.create(&json!({ "name": "shop", "spec": spec })).await;
        world.create(&world.replication("cache", 9..11)).await;
        Self(watched)
    }

    async fn shards(&self, name: &str) -> Vec<Value> {
        let path = format!("/v1/topologies/{name}");
        let topology = self.0.world.client.get(&path).await.unwrap();
        topology["status"]["shards"].as_array().unwrap().clone()
    }

    async fn carry_out(&self, name: &str, intent: Value) {
        let path = format!("/v1/topologies/{name}/plans");
        let body = json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } });
        let plan = until("the plan is taken", SOON, async || {
            let client = &self.0.world.client;
            client.submit(&path, &body, Some(60)).await.map_err(|error| error.to_string())
        })
        .await;
        assert_eq!(plan["state"], "succeeded", "{plan:#}");
    }

    /// Clients that write to a primary as fast as they can, for a few seconds.
    async fn benchmark(&self, name: &str) -> Child {
        let primary = self.shards(name).await[0]["primary"].as_str().unwrap().to_owned();
        let (host, port) = primary.rsplit_once(':').unwrap();
        let load = ["-t", "set,get,incr,sadd", "-r", "20000", "-d", "200", "-n", "30000"];
        let mut command = Command::new("redis-benchmark");
        command.args(["-h", host, "-p", port, "-c", "20", "-q"]).args(load);
        if name == "shop" {
            command.arg("--cluster");
        }
        command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap()
    }

    /// One thing that people do.
    async fn operate(&mut self, turn: u64) {
        let shard = (turn / 8) % 3;
        match turn % 8 {
            0 => self.carry_out("orders", json!({ "kind": "failover" })).await,
            1 => {
                let shard = shard.to_string();
                self.carry_out("shop", json!({ "kind": "failover", "shard": shard })).await;
            }
            2 => self.carry_out("cache", json!({ "kind": "failover" })).await,
            3 => {
                let (from, to) = (shard.to_string(), ((shard + 1) % 3).to_string());
                let moves = json!([{ "from": from, "to": to, "count": 300 }]);
                self.carry_out("shop", json!({ "kind": "reshard", "moves": moves })).await;
            }
            4 => {
                let names = ["orders", "shop", "cache"];
                self.restart_a_replica(names[usize::try_from(shard).unwrap()], turn).await;
            }
            5 => {
                for node in 0..self.0.world.nodes.len() {
                    self.0.world.ask(node, &["BGSAVE", "SCHEDULE"]);
                }
            }
            6 => {
                for node in 0..9 {
                    self.0.world.ask(node, &["BGREWRITEAOF"]);
                }
            }
            _ => {
                let mut load = Vec::new();
                for name in ["orders", "shop", "cache"] {
                    load.push(self.benchmark(name).await);
                }
                let waits = move || load.iter_mut().all(|child| child.wait().is_ok());
                assert!(tokio::task::spawn_blocking(waits).await.unwrap());
            }
        }
    }

    async fn restart_a_replica(&mut self, name: &str, turn: u64) {
        let shards = self.shards(name).await;
        let replicas = shards.iter().flat_map(|shard| shard["replicas"].as_array().unwrap());
        let replicas: Vec<&Value> = replicas.map(|replica| &replica["address"]).collect();
        let replica = replicas[usize::try_from(turn / 24).unwrap() % replicas.len()].clone();
        let node = self.0.world.nodes.iter_mut().find(|node| replica == node.address());
        node.unwrap().restart().await.unwrap();
    }

    /// The findings that are open.
    async fn findings(&self) -> Vec<Value> {
        let all = self.0.world.client.get("/v1/findings?open=true&limit=200").await.unwrap();
        all["items"].as_array().unwrap().clone()
    }
}

#[tokio::test]
async fn what_people_do_every_day_opens_no_finding() {
    let mut fleet = Fleet::start().await;
    let address = |range: std::ops::Range<usize>| -> Vec<String> {
        fleet.0.world.nodes[range].iter().map(|node| node.address()).collect()
    };
    let clients = [
        Traffic::gentle_to_primary_of(&address(0..3)),
        Traffic::gentle(&address(3..4)[0]),
        Traffic::gentle_to_primary_of(&address(9..11)),
    ];
    tokio::time::sleep(RULES_HAVE_SPOKEN).await;
    let rules = |found: &[Value]| -> Vec<String> {
        found.iter().map(|f| format!("{} {}", f["topology"], f["rule"])).collect()
    };
    let before = fleet.findings().await;
    // Each of the eight operations at least once, and an hour with the counts of `make soak`.
    for turn in 0..(repeats() * repeats()).max(8) {
        fleet.operate(turn).await;
        tokio::time::sleep(Duration::from_secs(5)).await;
        let now = fleet.findings().await;
        assert_eq!(rules(&now), rules(&before), "after turn {turn}: {now:#?}");
    }
    tokio::time::sleep(RULES_HAVE_SPOKEN).await;
    let told = fleet.0.world.client.get("/v1/events?types=finding.*").await.unwrap();
    assert_eq!(told["items"], json!([]), "{told:#}");
    let [orders, shop, _] = clients.map(Traffic::stop);
    for seen in [orders, shop] {
        assert_eq!(seen.lost, Vec::<Value>::new(), "{} acknowledged", seen.acknowledged);
    }
}
