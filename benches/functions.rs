//! Single functions that a large cluster would make slow, for a cluster of 500 nodes.
//!
//! `cargo bench --features bench` runs them, and says what changed since the last run.

use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use reeve::domain::model::SlotSet;
use reeve::fleet::redis::read_cluster_nodes;

#[path = "../src/bin/reeve-bench/large_plans.rs"]
mod large_plans;

fn planner(c: &mut Criterion) {
    let mut group = c.benchmark_group("plan for 500 nodes");
    group.sample_size(10);
    for (kind, plan) in large_plans::all(500).expect("the cluster can be created") {
        group.bench_function(kind, |b| b.iter(|| plan().expect("it is possible")));
    }
    group.finish();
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
