//! Single functions that a large cluster would make slow, for a cluster of 500 nodes.
//!
//! `cargo bench --features bench` runs them, and says what changed since the last run.

use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use reeve::domain::model::{Layout, Policy, SlotSet, Spec, Terms, Topology, TopologyId};
use reeve::domain::observed::{Observation, Role};
use reeve::domain::operations::operation::{Context, Operation};
use reeve::domain::operations::{CreateIntent, Intent};
use reeve::domain::planner::fixtures::{node, spec, world};
use reeve::domain::planner::{Forecast, Goal, Question, forecast};
use reeve::fleet::redis::read_cluster_nodes;
use serde_json::json;

const SHARDS: u16 = 125;
const REPLICAS: u16 = 3;

/// A cluster that is to be created, with its blank nodes.
fn large() -> (Topology, Terms, Observation) {
    let nodes = (0..SHARDS * (REPLICAS + 1)).map(|n| node(n, &format!("z{}", n % 3)));
    let spec: Spec = spec(SHARDS, REPLICAS, nodes.collect());
    let seen = world(&spec, 0);
    let (id, name) = (TopologyId(uuid::Uuid::from_u128(7)), "large".to_owned());
    let nothing = Topology { id, name, version: 0, spec, layout: Layout::Gone };
    let create = CreateIntent { reset_nodes: false };
    let amendment = create.amend(&Context::new(&nothing, &seen)).expect("it can be created");
    (Topology { version: 1, layout: amendment.layout, ..nothing }, amendment.terms, seen)
}

fn planner(c: &mut Criterion) {
    let (want, terms, blank) = large();
    let policy = Policy::default();
    let ask = |seen, terms| {
        forecast(&Question { want: &want, seen, terms, policy: &policy, goal: Goal::Converge })
    };
    let made = ask(&blank, &terms).world;
    let none = Terms::default();
    let mut group = c.benchmark_group("plan for 500 nodes");
    group.sample_size(10);
    group.bench_function("create them", |b| b.iter(|| ask(black_box(&blank), &terms)));
    group.bench_function("see that all is well", |b| b.iter(|| ask(black_box(&made), &none)));
    let shards = want.layout.shards();
    let is_replica = |node: &&_| made.report(node).is_some_and(|r| r.role == Role::Replica);
    let replica = shards[0].0.members.iter().find(is_replica);
    for intent in [
        json!({ "kind": "failover", "shard": "0" }),
        json!({ "kind": "reshard", "moves": [{ "from": "0", "to": "1", "count": 100 }] }),
        json!({ "kind": "remove_replica", "node": replica }),
        json!({ "kind": "remove_shard", "shard": "0" }),
    ] {
        let intent: Intent = serde_json::from_value(intent).expect("an intent");
        group.bench_function(intent.kind(), |b| b.iter(|| change(&want, &made, &intent)));
    }
    group.finish();
}

/// All that a preview computes for an intent.
fn change(now: &Topology, seen: &Observation, intent: &Intent) -> Forecast {
    let amendment = intent.amend(&Context::new(now, seen)).expect("it is possible");
    let spec = amendment.spec.unwrap_or_else(|| now.spec.clone());
    let want = &Topology { spec, layout: amendment.layout, ..now.clone() };
    let (terms, policy) = (&amendment.terms, &Policy::default());
    forecast(&Question { want, seen, terms, policy, goal: Goal::Converge })
}

fn slots(c: &mut Criterion) {
    // Every second slot, and every third: as scattered as slots get.
    let every = |nth: u16| -> SlotSet { (0..16_384).filter(|slot| slot % nth == 0).collect() };
    let (second, third) = (every(2), every(3));
    let mut group = c.benchmark_group("scattered slots");
    group.bench_function("union", |b| b.iter(|| black_box(&second).union(&third)));
    group.bench_function("difference", |b| b.iter(|| black_box(&second).difference(&third)));
    group.finish();
}

/// What each node of a large cluster answers at each look.
fn parsing(c: &mut Criterion) {
    let line = |n: u16| {
        let flags = if n == 0 { "myself,master" } else { "master" };
        let (first, last) = (n * 32, n * 32 + 31);
        format!(
            "{n:040x} 10.0.0.{}:7000@17000 {flags} - 0 1767225600000 {n} connected {first}-{last}\n",
            n % 250
        )
    };
    let answer: String = (0..500).map(line).collect();
    c.bench_function("read CLUSTER NODES of 500 nodes", |b| {
        b.iter(|| read_cluster_nodes(black_box(&answer)));
    });
}

criterion_group!(functions, planner, slots, parsing);
criterion_main!(functions);
