//! A keeper that is stepped through the time of simulated servers: its delays pass, and nobody waits.

use std::collections::BTreeSet;
use std::sync::Arc;

use reeve::domain::model::node::{Address, Labels};
use reeve::domain::model::policy::Policy;
use reeve::engine::Engine;
use reeve::engine::keeper::Keeper;
use reeve::engine::requests::create::CreateRequest;
use reeve::servers::{Folder, Postgres};
use reeve::store::Store;
use reeve::store::findings::FindingFilter;
use reeve_sim::SimFleet;
use serde_json::{Value, json};

use crate::support::database;
use crate::support::instance::{TTL, keeper, options, options_of_nodes, simulated_engine};

/// One primary with two replicas, and a key.
struct Stepped {
    sim: Arc<SimFleet>,
    engine: Arc<Engine>,
    keeper: Keeper,
    /// The primary is the first.
    nodes: Vec<Address>,
    _postgres: (Postgres, Folder),
}

impl Stepped {
    async fn with_failover(failover: Value) -> Self {
        let folder = Folder::fresh("reeve-test").unwrap();
        let postgres = database::start_migrated(&folder.join("postgres")).await;
        let store = Store::new(&postgres.url(), TTL).unwrap();
        let sim = SimFleet::new(1);
        let address = |n| format!("10.0.0.{n}:7000").parse().unwrap();
        let nodes: Vec<Address> = (1..=3).map(address).collect();
        nodes.iter().for_each(|node| sim.add_node(node, &options_of_nodes(false)));
        let zoned = |node: &Address| json!({ "address": node, "zone": node.host() });
        let zoned: Vec<Value> = nodes.iter().map(zoned).collect();
        let spec =
            json!({ "mode": "replication", "replicas": 2, "nodes": zoned, "failover": failover });
        let request = CreateRequest {
            name: "orders".to_owned(),
            labels: Labels::new(),
            spec: serde_json::from_value(spec).unwrap(),
            reset_nodes: false,
            options: options(BTreeSet::new()),
        };
        let engine = simulated_engine(&store, sim.clone(), &sim, Policy::default());
        engine.create(&request, "test").await.unwrap();
        let keeper = keeper(&engine, &store).await.unwrap();
        let mut stepped = Self { sim, engine, keeper, nodes, _postgres: (postgres, folder) };
        stepped.pass_seconds(10).await;
        stepped.nodes.sort_by_key(|node| !stepped.sim.inspect(node).unwrap().primary);
        stepped.sim.put_on(&stepped.nodes[0], "key").unwrap();
        stepped.pass_seconds(1).await;
        stepped
    }

    async fn pass_seconds(&mut self, seconds: u64) {
        let until = self.sim.now_ms() + seconds * 1000;
        while self.sim.now_ms() < until {
            let pause = Box::pin(self.keeper.reconcile()).await.unwrap().unwrap();
            self.engine.clock.sleep(pause).await;
        }
    }

    async fn has_finding(&self, rule: &str) -> bool {
        let open = FindingFilter { open: Some(true), ..FindingFilter::default() };
        let findings = self.engine.store.findings(&open, None, i64::MAX).await.unwrap();
        findings.iter().any(|finding| json!(finding.rule) == rule)
    }

    /// For each running primary, whether it has the key.
    fn primaries(&self) -> Vec<bool> {
        let all = self.nodes.iter().map(|node| self.sim.inspect(node).unwrap());
        all.filter(|node| node.running && node.primary)
            .map(|node| node.keys.contains("key"))
            .collect()
    }
}

#[tokio::test]
async fn a_finding_opens_after_its_delay_and_closes_when_its_cause_is_gone() {
    let mut stepped = Stepped::with_failover(json!({ "mode": "off" })).await;
    stepped.sim.kill(&stepped.nodes[1]);
    stepped.pass_seconds(8).await;
    assert!(!stepped.has_finding("unreachable_node").await);
    stepped.pass_seconds(6).await;
    assert!(stepped.has_finding("unreachable_node").await);
    stepped.sim.restart(&stepped.nodes[1]);
    stepped.pass_seconds(30).await;
    assert!(!stepped.has_finding("unreachable_node").await);
}

#[tokio::test]
async fn a_dead_primary_is_replaced_after_its_grace_and_follows_when_it_is_back() {
    let mut stepped = Stepped::with_failover(json!({ "mode": "auto", "grace_seconds": 20 })).await;
    stepped.sim.kill(&stepped.nodes[0]);
    stepped.pass_seconds(18).await;
    assert!(stepped.primaries().is_empty());
    stepped.pass_seconds(7).await;
    assert_eq!(stepped.primaries(), [true]);
    stepped.sim.restart(&stepped.nodes[0]);
    stepped.pass_seconds(15).await;
    assert_eq!(stepped.primaries(), [true]);
    assert!(stepped.sim.inspect(&stepped.nodes[0]).unwrap().keys.contains("key"));
}
