//! The deployment with which a run begins.

use reeve::domain::model::{Address, Flavor, Mode, Spec, Version};
use reeve_sim::{SimFleet, SimOptions};
use serde_json::{Value, json};

use crate::dice::Dice;

pub const NAME: &str = "orders";
const SPARES: u8 = 2;
const SENTINELS: u8 = 3;

#[derive(Debug, Clone, PartialEq)]
pub struct Setup {
    pub mode: Mode,
    release: (Flavor, Version),
    persistence: Persistence,
    pub failover: &'static str,
    pub keys: u64,
    replicas: u8,
    guarded: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Persistence {
    None,
    Snapshots,
    AppendOnly,
}

fn address(net: u8, host: u8) -> Address {
    format!("127.0.{net}.{host}:7000").parse().expect("an address")
}

/// A server of another deployment.
pub fn outsider() -> Address {
    address(9, 1)
}

pub fn node_spec(node: &Address) -> Value {
    json!({ "address": node, "zone": node.host() })
}

impl Setup {
    pub fn random(dice: &mut Dice) -> Self {
        use Mode::{Cluster, Replication, Sentinel};
        let mode =
            dice.one_of([Replication, Replication, Replication, Sentinel, Sentinel, Cluster]);
        let is_cluster = mode == Cluster;
        Self {
            mode,
            release: dice.one_of([
                (Flavor::Redis, Version::new(6, 2, 14)),
                (Flavor::Redis, Version::new(7, 0, 15)),
                (Flavor::Redis, Version::new(8, 4, 0)),
                (Flavor::Valkey, Version::new(9, 0, 0)),
            ]),
            persistence: dice.one_of([
                Persistence::None,
                Persistence::Snapshots,
                Persistence::AppendOnly,
            ]),
            failover: dice.one_of(["off", "shadow", "shadow", "auto", "auto"]),
            keys: if is_cluster { 90 } else { dice.one_of([40, 150]) },
            replicas: if is_cluster { 1 } else { dice.one_of([1, 2, 2]) },
            guarded: !is_cluster && dice.percent(30),
        }
    }

    fn members(&self) -> u8 {
        (self.replicas + 1) * if self.mode == Mode::Cluster { 3 } else { 1 }
    }

    /// The first members, and then the spares.
    pub fn data_nodes(&self) -> Vec<Address> {
        (1..=self.members() + SPARES).map(|host| address(0, host)).collect()
    }

    pub fn sentinels(&self) -> Vec<Address> {
        let count = if self.mode == Mode::Sentinel { SENTINELS } else { 0 };
        (1..=count).map(|host| address(1, host)).collect()
    }

    /// Of a server that somebody else has installed.
    pub fn plain_options(&self) -> SimOptions {
        let (flavor, version) = self.release;
        SimOptions { cluster: false, ..SimOptions::of(flavor, version) }
    }

    pub fn options(&self) -> SimOptions {
        let (cluster, guarded) = (self.mode == Mode::Cluster, self.guarded);
        let options = SimOptions { cluster, guarded, ..self.plain_options() };
        let options = options.with("cluster-node-timeout", "3000");
        match self.persistence {
            Persistence::None => options,
            Persistence::Snapshots => options.with("save", "20 1"),
            Persistence::AppendOnly => options.with("appendonly", "yes"),
        }
    }

    pub fn install(&self, sim: &SimFleet) {
        let (flavor, version) = self.release;
        self.data_nodes().iter().for_each(|node| sim.add_node(node, &self.options()));
        for node in self.sentinels() {
            sim.add_node(&node, &SimOptions::watching(flavor, version));
        }
    }

    /// Its delays are short, so that more happens in a run.
    pub fn spec(&self) -> Spec {
        let nodes = self.data_nodes().into_iter().take(self.members().into());
        let nodes: Vec<Value> = nodes.map(|node| node_spec(&node)).collect();
        let mut spec = match self.mode {
            Mode::Replication => json!({ "replicas": self.replicas }),
            Mode::Cluster => json!({ "shards": 3, "replicas_per_shard": self.replicas }),
            Mode::Sentinel => json!({
                "replicas": self.replicas,
                "master_name": NAME,
                "sentinels": self.sentinels().iter().map(node_spec).collect::<Vec<_>>(),
                "down_after_ms": 3000,
                "failover_timeout_ms": 10_000,
            }),
        };
        (spec["mode"], spec["nodes"]) = (json!(self.mode), json!(nodes));
        spec["failover"] = json!({ "mode": self.failover, "cooldown_seconds": 5 });
        serde_json::from_value(spec).expect("a spec")
    }
}
