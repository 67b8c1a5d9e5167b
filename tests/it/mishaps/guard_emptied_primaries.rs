//! Primaries that restart without their keys, and are seen before their replicas have synced.

use serde_json::{Value, json};

use super::{SOON, fill, fill_in_sight, found, holds};
use crate::remedies::advice_of;
use crate::support::orders::{carry_out, phase, primary_and_two, refused, shards};
use crate::support::until_says;
use crate::support::watched::Watched;
use crate::support::world::World;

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

#[tokio::test]
async fn with_automatic_failover_sentinels_are_made_to_promote_a_replica() {
    let mut watched = Watched::with(None, &[], 2, 3, &DEFAULT_DELAY).await;
    watched.world.create_with(watched.body(), "failover", json!({ "mode": "auto" })).await;
    let emptied = empty_the_primary(&mut watched.world).await;
    holds(&watched.world, emptied, 500).await;
    assert_eq!(watched.primaries(), [1 - emptied]);
}

#[tokio::test]
async fn with_automatic_failover_a_replica_of_a_cluster_takes_over() {
    let mut world = World::with_cluster_nodes(6, &DEFAULT_DELAY).await;
    world.create_with(world.cluster("orders", 3, 1), "failover", json!({ "mode": "auto" })).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    // This tag is in the first third of the slots.
    let script = "for n = 1, 500 do redis.call('SET', '{b}' .. n, 'x') end";
    world.ask(primary, &["EVAL", script, "1", "{b}"]);
    super::is_seen_with(&world, primary, 500).await;
    holds(&world, replicas[0], 500).await;
    world.crash_node(primary).await;
    holds(&world, primary, 500).await;
    world.has_role(replicas[0], "master", SOON).await;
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
