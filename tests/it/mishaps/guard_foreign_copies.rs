//! Members that were pointed at another server by mistake, and hold its data.

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{SOON, advises, fill, fill_both, found, holds, is_seen_with, pair, told, trio};
use crate::support::orders::{PLANS, carry_out, shards};
use crate::support::until;
use crate::support::world::World;

const QUICK: (&str, &str) = ("repl-diskless-sync-delay", "0");

fn follow(world: &World, node: usize, source: usize) {
    world.follow(node, source);
}

/// A deployment that fails over by itself, with 200 keys. Returns its primary and its two replicas; node 3 is a stranger.
async fn automatic_trio() -> (World, usize, usize, usize) {
    let world = World::with_lone_nodes(4, &[QUICK]).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_both(&world, primary, replicas[0], 200, 10).await;
    holds(&world, replicas[1], 200).await;
    (world, primary, replicas[0], replicas[1])
}

/// Has a replica copy 3000 keys from node 3, and points it back at its primary, which delays the new copy.
async fn go_astray(world: &World, stray: usize, primary: usize) {
    follow(world, stray, 3);
    fill(world, 3, 3000, 100);
    is_seen_with(world, stray, 3000).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "repl-diskless-sync-delay", "600"]), "OK");
    follow(world, stray, primary);
}

async fn has_foreign_source(world: &World, node: usize, source: &Value) {
    until("its source is seen", SOON, async || {
        let nodes = world.client.get("/v1/nodes").await.map_err(|error| error.to_string())?;
        let mut all = nodes["items"].as_array().unwrap().iter();
        let seen = all.find(|seen| seen["address"] == world.nodes[node].address()).unwrap();
        let link = &seen["report"]["replication"];
        if link["foreign_source"] == *source { Ok(()) } else { Err(link.to_string()) }
    })
    .await;
}

async fn is_passed_over(world: &World, stray: usize, faithful: usize) {
    holds(world, stray, 200).await;
    assert!(world.ask(faithful, &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn a_replica_that_still_has_the_data_of_a_stranger_does_not_take_over() {
    let (mut world, primary, stray, faithful) = automatic_trio().await;
    go_astray(&world, stray, primary).await;
    world.nodes[primary].kill();
    is_passed_over(&world, stray, faithful).await;
}

#[tokio::test]
async fn the_way_back_from_another_deployment_includes_its_sentinels() {
    let (world, _, stray, _) = automatic_trio().await;
    fill(&world, 3, 10, 1);
    follow(&world, stray, 3);
    let other = world.nodes[3].address();
    advises(&world, "drift", &format!("If Sentinels watch {other}, send them SENTINEL RESET"))
        .await;
}

#[tokio::test]
async fn foreign_data_is_remembered_while_its_replica_is_silent() {
    let (mut world, primary, stray, faithful) = automatic_trio().await;
    go_astray(&world, stray, primary).await;
    world.nodes[stray].signal(Signal::STOP).unwrap();
    told(&world, "node.down").await;
    world.nodes[stray].signal(Signal::CONT).unwrap();
    told(&world, "node.recovered").await;
    world.nodes[primary].kill();
    is_passed_over(&world, stray, faithful).await;
}

#[tokio::test]
async fn a_copy_that_was_split_off_from_the_primary_is_a_stranger_too() {
    let (mut world, primary, stray, faithful) = automatic_trio().await;
    follow(&world, 3, primary);
    holds(&world, 3, 200).await;
    assert_eq!(world.ask(3, &["REPLICAOF", "NO", "ONE"]), "OK");
    go_astray(&world, stray, primary).await;
    world.nodes[primary].kill();
    is_passed_over(&world, stray, faithful).await;
}

#[tokio::test]
async fn a_copy_that_the_primary_has_handed_over_to_has_the_data_of_the_shard() {
    let (world, primary, first, _) = automatic_trio().await;
    follow(&world, 3, primary);
    holds(&world, 3, 200).await;
    assert_eq!(world.ask(3, &["REPLICAOF", "NO", "ONE"]), "OK");
    follow(&world, first, 3);
    has_foreign_source(&world, first, &json!(world.nodes[3].address())).await;
    follow(&world, primary, 3);
    has_foreign_source(&world, first, &json!(null)).await;
}

#[tokio::test]
async fn a_stray_replica_does_not_make_the_replicas_of_its_source_foreign() {
    let mut world =
        World::with_cluster(6, 3, 1, &[QUICK, ("cluster-replica-no-failover", "yes")]).await;
    let all = shards(&world).await;
    let (source, own, primary, stray) = (all[0].0, all[0].1[0], all[1].0, all[1].1[0]);
    assert_eq!(world.ask(source, &["MSET", "{b}1", "x", "{b}2", "x"]), "OK");
    assert_eq!(world.ask(primary, &["SET", "{c}", "x"]), "OK");
    let id = world.ask(source, &["CLUSTER", "MYID"]);
    assert_eq!(world.ask(stray, &["CLUSTER", "REPLICATE", &id]), "OK");
    is_seen_with(&world, stray, 2).await;
    world.nodes[source].kill();
    found(&world, "orders", "no_primary").await;
    has_foreign_source(&world, stray, &json!(world.nodes[source].address())).await;
    has_foreign_source(&world, own, &json!(null)).await;
}

#[tokio::test]
async fn a_forced_failover_prefers_a_drained_replica_to_the_data_of_a_stranger() {
    let mut world = trio().await;
    world.add_lone_nodes(1, &[QUICK]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let (stray, drained) = (replicas[0], world.nodes[replicas[1]].address());
    carry_out(&world, &json!({ "intent": { "kind": "drain", "node": drained } })).await;
    fill(&world, primary, 20, 10);
    fill(&world, 3, 300, 10);
    follow(&world, stray, 3);
    is_seen_with(&world, stray, 300).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "repl-diskless-sync-delay", "600"]), "OK");
    follow(&world, stray, primary);
    world.nodes[primary].kill();
    advises(&world, "no_primary", &drained).await;
    let force = json!({ "intent": { "kind": "failover", "shard": "0", "method": "force" } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &force).await.unwrap();
    assert_eq!(preview["successor"], drained, "{preview:#}");
}

#[tokio::test]
async fn the_snapshot_of_a_replica_that_copies_another_shard_is_not_offered() {
    let mut world = World::with_cluster(6, 3, 1, &[QUICK]).await;
    let all = shards(&world).await;
    let (other, primary, stray) = (all[0].0, all[1].0, all[1].1[0]);
    // These tags belong to the first and the second shard.
    assert_eq!(world.ask(other, &["MSET", "{b}1", "x", "{b}2", "x"]), "OK");
    assert_eq!(world.ask(primary, &["SET", "{c}", "x"]), "OK");
    let id = world.ask(other, &["CLUSTER", "MYID"]);
    assert_eq!(world.ask(stray, &["CLUSTER", "REPLICATE", &id]), "OK");
    is_seen_with(&world, stray, 2).await;
    world.nodes[primary].kill();
    advises(&world, "no_primary", &format!("Start {}", world.nodes[primary].address())).await;
    let finding = found(&world, "orders", "no_primary").await;
    assert!(!finding["remedy"].to_string().contains("SAVE"), "{finding:#}");
}

#[tokio::test]
async fn the_snapshot_of_a_replica_that_copies_a_stranger_is_not_offered() {
    let (mut world, primary, stray) = pair(&[]).await;
    world.add_lone_nodes(1, &[QUICK]).await;
    fill(&world, primary, 20, 10);
    fill(&world, 2, 300, 10);
    follow(&world, stray, 2);
    is_seen_with(&world, stray, 300).await;
    is_seen_with(&world, primary, 20).await;
    world.nodes[primary].kill();
    advises(&world, "no_primary", &format!("Start {}", world.nodes[primary].address())).await;
    let finding = found(&world, "orders", "no_primary").await;
    assert!(!finding["remedy"].to_string().contains("SAVE"), "{finding:#}");
}

#[tokio::test]
async fn a_primary_that_has_copied_a_stranger_with_more_keys_has_lost_its_data() {
    let (mut world, primary, _) = pair(&[]).await;
    world.add_lone_nodes(1, &[QUICK]).await;
    fill(&world, primary, 20, 10);
    fill(&world, 2, 300, 10);
    is_seen_with(&world, primary, 20).await;
    follow(&world, primary, 2);
    let finding = found(&world, "orders", "lost_data").await;
    assert!(finding["title"].to_string().contains(&world.nodes[2].address()), "{finding:#}");
}
