//! A deployment becomes another and goes back, under stock clients, with failovers at both ends and kills of Reeve.

use std::io::{BufRead, BufReader};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use crate::sources::{QUICK_SYNC, SOON, carry_out_accepting, catches_up};
use crate::support::from_conda;
use crate::support::person::Person;
use crate::support::watched::Watched;
use crate::support::world::{SHORT_LEASE, World};

/// Creates a cluster with a replica for each shard, and returns its nodes.
async fn cluster(
    world: &mut World,
    name: &str,
    shards: usize,
    binary: Option<PathBuf>,
) -> Range<usize> {
    let nodes = world.nodes.len()..world.nodes.len() + 2 * shards;
    world.add_nodes_of(binary, nodes.len(), QUICK_SYNC).await;
    let spec = json!({ "mode": "cluster", "shards": shards, "replicas_per_shard": 1, "nodes": world.node_specs()[nodes.clone()] });
    world.create(&json!({ "name": name, "spec": spec })).await;
    nodes
}

async fn there_and_back(world: &mut World, old: Range<usize>, new: Range<usize>) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut clients = Command::new(root.join(".venv/bin/python"))
        .arg(root.join("tests/tools/migrating_clients.py"))
        .args([old, new].map(|nodes| world.addresses()[nodes].join(",")))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut said = BufReader::new(clients.stdout.take().unwrap()).lines();
    assert_eq!(said.next().unwrap().unwrap(), "ready");
    Person::of(world).says("import new --from old --yes").ends(0);
    for name in ["old", "new"] {
        carry_out_accepting(world, name, json!({ "kind": "failover", "shard": "0" })).await;
        world.crash_server().await;
        catches_up(world, "new").await;
    }
    carry_out_accepting(world, "new", json!({ "kind": "cut_over", "reverse": true })).await;
    sleep(Duration::from_secs(3)).await;
    catches_up(world, "old").await;
    world.shows("/v1/topologies/old", SOON, |old| old["status"]["active_plan"].is_null()).await;
    carry_out_accepting(world, "old", json!({ "kind": "cut_over" })).await;
    sleep(Duration::from_secs(2)).await;
    drop(clients.stdin.take());
    let seen: Value = serde_json::from_str(&said.next().unwrap().unwrap()).unwrap();
    clients.wait().unwrap();
    println!("{seen}");
    assert!(
        seen["wrong"] == json!([])
            && seen["taken"][0].as_u64() > Some(100)
            && seen["taken"][1].as_u64() > Some(20),
        "{seen}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn redis_7_4_becomes_a_cluster_of_valkey_9() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world
        .add_lone_nodes_of(Some(from_conda("redis-7.4", "redis-server")), 2, QUICK_SYNC, true)
        .await;
    world.create(&world.replication("old", 0..2)).await;
    let new =
        cluster(&mut world, "new", 3, Some(from_conda("valkey-server", "valkey-server"))).await;
    there_and_back(&mut world, 0..2, new).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_deployment_with_sentinels_becomes_a_cluster() {
    let mut watched = Watched::with(None, &[SHORT_LEASE], 2, 3, QUICK_SYNC).await;
    let mut body = watched.body();
    body["name"] = json!("old");
    watched.world.create(&body).await;
    let new = cluster(&mut watched.world, "new", 3, None).await;
    there_and_back(&mut watched.world, 0..2, new).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_of_five_shards_becomes_one_of_three() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    let (old, new) =
        (cluster(&mut world, "old", 5, None).await, cluster(&mut world, "new", 3, None).await);
    there_and_back(&mut world, old, new).await;
}
