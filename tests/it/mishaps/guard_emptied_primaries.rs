//! Primaries that restart without their keys, and are seen before their replicas have synced.

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{SOON, fill, fill_in_sight, fill_shard, found, holds, is_released, restart_without};
use crate::remedies::advice_of;
use crate::support::orders::{carry_out, phase, primary_and_two, refused, shards};
use crate::support::plans::id;
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{assert_says, until_says};

/// Redis waits five seconds before a full sync.
const DEFAULT_DELAY: [(&str, &str); 1] = [("repl-diskless-sync-delay", "5")];

async fn empty_the_primary(world: &mut World) -> usize {
    let (primary, replicas) = shards(world).await.remove(0);
    fill_in_sight(world, primary, 500, 1).await;
    for replica in replicas {
        holds(world, replica, 500).await;
    }
    world.crash_node(primary).await;
    primary
}

async fn replication(failover: Value) -> World {
    let world = World::with_lone_nodes(3, &DEFAULT_DELAY).await;
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    world
}

#[tokio::test]
async fn with_automatic_failover_a_replica_takes_over_with_the_keys() {
    let mut world = replication(json!({ "mode": "auto", "grace_seconds": 30 })).await;
    let emptied = empty_the_primary(&mut world).await;
    holds(&world, emptied, 500).await;
    phase(&world, "steady").await;
    assert_ne!(shards(&world).await[0].0, emptied);
}

/// Restarts a primary while Reeve is frozen, so that it has surely taken a write before it is fenced.
async fn empty_and_write(world: &mut World, primary: usize, key: &str) {
    world.server.signal(Signal::STOP).unwrap();
    world.crash_node(primary).await;
    world.answers(primary, &["SET", key, "new"], "OK", SOON).await;
    world.server.signal(Signal::CONT).unwrap();
}

async fn keys_in_safety_copy(world: &World) -> Value {
    let path = "/v1/backups?kind=safety";
    world.shows(path, SOON, |all| all["items"][0]["state"] == "succeeded").await;
    world.get(path).await["items"][0]["keys"].take()
}

async fn slow_cluster() -> World {
    World::with_cluster(6, 3, 1, &[DEFAULT_DELAY[0], ("cluster-node-timeout", "15000")]).await
}

#[tokio::test]
async fn by_default_sentinels_are_made_to_promote_a_replica_and_new_keys_are_saved() {
    let mut watched = Watched::with(None, &[], 3, 3, &DEFAULT_DELAY).await;
    watched.create_with_down_after(20_000).await;
    let world = &mut watched.world;
    let (emptied, first, second) = primary_and_two(world).await;
    fill_in_sight(world, emptied, 500, 1).await;
    holds(world, first, 500).await;
    holds(world, second, 500).await;
    empty_and_write(world, emptied, "since").await;
    holds(world, emptied, 500).await;
    assert_eq!(keys_in_safety_copy(world).await, 1);
    is_released(world, emptied).await;
    assert_ne!(watched.primaries(), [emptied]);
}

#[tokio::test]
async fn by_default_a_replica_of_a_cluster_takes_over_and_new_keys_are_saved() {
    let mut world = slow_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_shard(&world, primary, 500).await;
    holds(&world, replicas[0], 500).await;
    // This tag is in the first third of the slots.
    empty_and_write(&mut world, primary, "{b}since").await;
    holds(&world, primary, 500).await;
    world.has_role(replicas[0], "master", SOON).await;
    assert_eq!(keys_in_safety_copy(&world).await, 1);
    is_released(&world, primary).await;
}

#[tokio::test]
async fn primaries_of_a_cluster_that_restart_together_are_all_rescued() {
    let mut world = slow_cluster().await;
    let emptied = shards(&world).await[..2].to_vec();
    for (primary, replicas) in &emptied {
        fill_shard(&world, *primary, 500).await;
        holds(&world, replicas[0], 500).await;
    }
    restart_without(&mut world, &[emptied[0].0, emptied[1].0], &["dump.rdb"]).await;
    for (primary, _) in &emptied {
        holds(&world, *primary, 500).await;
        is_released(&world, *primary).await;
    }
}

#[tokio::test]
async fn a_primary_of_a_cluster_that_has_lost_all_its_files_is_replaced() {
    let mut world = slow_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_shard(&world, primary, 500).await;
    holds(&world, replicas[0], 500).await;
    restart_without(&mut world, &[primary], &["dump.rdb", "nodes.conf"]).await;
    world.has_role(replicas[0], "master", SOON).await;
    is_released(&world, primary).await;
    assert_eq!(world.ask(replicas[0], &["DBSIZE"]), "500");
}

#[tokio::test]
async fn with_automation_off_nobody_is_promoted_and_the_replica_keeps_the_keys() {
    let mut world = slow_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_shard(&world, primary, 500).await;
    holds(&world, replicas[0], 500).await;
    world.client.put("/v1/automation", &json!({ "enabled": false }), None).await.unwrap();
    world.crash_node(primary).await;
    found(&world, "orders", "emptied_primary").await;
    tokio::time::sleep(std::time::Duration::from_secs(15)).await;
    world.has_role(replicas[0], "slave", SOON).await;
    assert_eq!(world.ask(replicas[0], &["DBSIZE"]), "500");
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(problem.hazards[0].id, format!("discard:{}", world.nodes[replicas[0]].address()));

    world.client.put("/v1/automation", &json!({ "enabled": true }), None).await.unwrap();
    holds(&world, primary, 500).await;
    is_released(&world, primary).await;
}

#[tokio::test]
async fn a_primary_in_maintenance_is_not_replaced() {
    let mut watched = Watched::with(None, &[], 2, 3, &DEFAULT_DELAY).await;
    watched.create_with_down_after(20_000).await;
    let (primary, world) = (watched.primaries()[0], &mut watched.world);
    let nodes = world.get("/v1/nodes").await;
    let mut nodes = nodes["items"].as_array().unwrap().iter();
    let node = nodes.find(|node| node["address"] == world.nodes[primary].address()).unwrap();
    let path = format!("/v1/nodes/{}", id(node));
    world.client.patch(&path, &json!({ "maintenance": true }), None).await.unwrap();
    empty_the_primary(world).await;
    tokio::time::sleep(std::time::Duration::from_secs(15)).await;
    assert_eq!(world.ask(primary, &["SET", "by", "hand"]), "OK");
    assert_eq!(world.ask(1 - primary, &["DBSIZE"]), "500");

    let discard = format!("discard:{}", world.nodes[1 - primary].address());
    carry_out(world, &json!({ "intent": { "kind": "repair" }, "plan": { "accept": [discard] } }))
        .await;
    holds(world, 1 - primary, 1).await;
}

#[tokio::test]
async fn a_cache_begins_anew_and_a_lost_race_is_reported() {
    let cache = [DEFAULT_DELAY[0], ("maxmemory", "100mb"), ("maxmemory-policy", "allkeys-lru")];
    for (config, is_cache) in [(&cache[..], true), (&[("repl-diskless-sync-delay", "0")], false)] {
        let mut watched = Watched::with(None, &[], 2, 3, config).await;
        watched.create_with_down_after(20_000).await;
        let (primary, world) = (watched.primaries()[0], &mut watched.world);
        fill_in_sight(world, primary, 500, 1).await;
        holds(world, 1 - primary, 500).await;
        world.server.signal(if is_cache { Signal::CONT } else { Signal::STOP }).unwrap();
        world.crash_node(primary).await;
        holds(world, 1 - primary, 0).await;
        world.server.signal(Signal::CONT).unwrap();
        if !is_cache {
            let finding = found(world, "orders", "emptied_primary").await;
            assert_says(&finding["detail"], "no replica has them any more");
        }
        assert_eq!(watched.primaries(), [primary]);
    }
}

#[tokio::test]
async fn by_default_one_replica_is_held_back_until_a_person_decides() {
    let mut world = replication(json!({})).await;
    let (_, first, second) = primary_and_two(&world).await;
    let emptied = empty_the_primary(&mut world).await;
    found(&world, "orders", "emptied_primary").await;
    fill(&world, emptied, 7, 1);
    tokio::time::sleep(std::time::Duration::from_secs(10)).await;
    let has = |node: usize, keys: &str| world.ask(node, &["DBSIZE"]) == keys;
    let (held, other) = if has(first, "500") { (first, second) } else { (second, first) };
    assert!(has(held, "500") && has(other, "7"));

    let to = world.nodes[held].address();
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(problem.hazards[0].id, format!("discard:{to}"));
    let finding = found(&world, "orders", "emptied_primary").await;
    assert!(advice_of(&finding).contains(&to), "{finding:#}");
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[emptied].address())] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    holds(&world, emptied, 500).await;
    holds(&world, other, 500).await;
}

#[tokio::test]
async fn a_replica_stays_held_back_through_more_restarts_of_a_store_that_evicts_expiring_keys() {
    let config = [DEFAULT_DELAY[0], ("maxmemory", "100mb"), ("maxmemory-policy", "volatile-lru")];
    let mut world = World::with_replication(2, &config).await;
    let emptied = empty_the_primary(&mut world).await;
    let held = 1 - emptied;
    let link = async || world.ask(held, &["INFO", "replication"]);
    until_says("it is held back", SOON, link, "master_port:0").await;
    world.crash_node(emptied).await;
    fill_in_sight(&world, emptied, 600, 2).await;
    tokio::time::sleep(std::time::Duration::from_secs(15)).await;
    holds(&world, held, 500).await;
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let discard = format!("discard:{}", world.nodes[held].address());
    assert!(problem.hazards.iter().any(|hazard| hazard.id == discard), "{problem:?}");
}

#[tokio::test]
async fn a_replica_that_a_person_has_attached_again_is_not_held_back_twice() {
    let mut world = World::with_replication(2, &DEFAULT_DELAY).await;
    let emptied = empty_the_primary(&mut world).await;
    let link = async || world.ask(1 - emptied, &["INFO", "replication"]);
    until_says("it is held back", SOON, link, "master_port:0").await;
    tokio::time::sleep(std::time::Duration::from_secs(12)).await;
    world.follow(1 - emptied, emptied);
    holds(&world, 1 - emptied, 0).await;
}
