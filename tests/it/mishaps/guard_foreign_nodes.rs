//! Servers of other deployments that get the address of a member.

use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::json;

use super::{SOON, advises, fill, fill_in_sight, fill_shard, found, holds, save};
use crate::support::orders::{TOPOLOGY, achieve, carry_out, phase, primary_and_two, shards};
use crate::support::watched::Watched;
use crate::support::world::World;

/// Redis waits five seconds before a full sync.
const DEFAULT_DELAY: [(&str, &str); 1] = [("repl-diskless-sync-delay", "5")];
/// Longer than replicas take to sync, and Sentinels to attach a node.
const LONG_ENOUGH: Duration = Duration::from_secs(25);

/// Ends a member, and starts a server at its address from a snapshot with 150 other keys. `world.ask` then reaches that one.
async fn take_address(world: &mut World, node: usize, config: &[(&str, &str)]) -> Redis {
    world.add_lone_nodes(1, &[]).await;
    let other = world.nodes.len() - 1;
    fill(world, other, 150, 3);
    save(world, other).await;
    world.kill_nodes([other, node]);
    let (dir, port) = (world.nodes[other].dir().to_owned(), Some(world.nodes[node].port()));
    let options = RedisOptions { dir, port, ..RedisOptions::default() };
    let options = config.iter().fold(options, |all, (name, value)| all.with(name, value));
    Redis::start(options).await.unwrap()
}

async fn filled(world: &World) -> (usize, usize, usize) {
    let (primary, first, second) = primary_and_two(world).await;
    fill_in_sight(world, primary, 1000, 1).await;
    holds(world, first, 1000).await;
    holds(world, second, 1000).await;
    (primary, first, second)
}

async fn is_replaced_and_left_alone(world: &World, address: usize, replicas: &[usize], keys: &str) {
    tokio::time::sleep(LONG_ENOUGH).await;
    let primary = world.get(TOPOLOGY).await["status"]["shards"][0]["primary"].take();
    assert!(replicas.iter().any(|node| primary == world.nodes[*node].address()), "{primary}");
    for replica in replicas {
        assert_eq!(world.ask(*replica, &["DBSIZE"]), keys);
    }
    assert_eq!(world.ask(address, &["DBSIZE"]), "150");
    assert_eq!(world.ask(address, &["SET", "its", "own"]), "OK");
    advises(world, "unreachable_node", "Leave the server").await;
}

#[tokio::test]
async fn a_foreign_node_does_not_stop_an_automatic_failover() {
    let mut world = World::with_lone_nodes(3, &DEFAULT_DELAY).await;
    world
        .create_with(world.replication("orders", 0..3), "failover", json!({ "mode": "auto" }))
        .await;
    let (primary, first, second) = filled(&world).await;
    let _foreign = take_address(&mut world, primary, &DEFAULT_DELAY).await;
    is_replaced_and_left_alone(&world, primary, &[first, second], "1000").await;

    // A person says that it is a member after all.
    let successor = shards(&world).await[0].0;
    world.follow(primary, successor);
    phase(&world, "steady").await;
}

#[tokio::test]
async fn replicas_are_parked_beside_a_foreign_node_until_a_person_decides() {
    let mut world = World::with_replication(3, &DEFAULT_DELAY).await;
    let (primary, first, second) = filled(&world).await;
    let _foreign = take_address(&mut world, primary, &DEFAULT_DELAY).await;
    tokio::time::sleep(LONG_ENOUGH).await;
    assert!(world.get(TOPOLOGY).await["status"]["shards"][0]["primary"].is_null());
    let finding = found(&world, "orders", "no_primary").await;
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    let intent = json!({ "kind": "failover", "method": "force" });
    assert!(finding.to_string().contains("leaves the server"), "{finding:#}");
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    is_replaced_and_left_alone(&world, primary, &[first, second], "1000").await;
}

#[tokio::test]
async fn sentinels_replace_a_primary_and_forget_the_foreign_node_at_its_address() {
    let mut watched = Watched::with(None, &[], 3, 3, &DEFAULT_DELAY).await;
    watched.create_with_down_after(20_000).await;
    let world = &mut watched.world;
    let (primary, first, second) = filled(world).await;
    let _foreign = take_address(world, primary, &DEFAULT_DELAY).await;
    tokio::time::sleep(LONG_ENOUGH).await;
    is_replaced_and_left_alone(world, primary, &[first, second], "1000").await;
}

#[tokio::test]
async fn sentinels_forget_a_foreign_node_at_the_address_of_a_replica() {
    let mut watched = Watched::created(3, 3).await;
    let world = &mut watched.world;
    let (primary, first, second) = filled(world).await;
    let _foreign = take_address(world, first, &[]).await;
    is_replaced_and_left_alone(world, first, &[primary, second], "1000").await;
}

#[tokio::test]
async fn a_replica_of_a_cluster_takes_over_from_a_foreign_node() {
    let mut world =
        World::with_cluster(6, 3, 1, &[DEFAULT_DELAY[0], ("cluster-node-timeout", "15000")]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_shard(&world, primary, 500).await;
    holds(&world, replicas[0], 500).await;
    let _foreign = take_address(&mut world, primary, &DEFAULT_DELAY).await;
    is_replaced_and_left_alone(&world, primary, &replicas, "500").await;
}

#[tokio::test]
async fn a_foreign_node_keeps_its_keys_when_its_address_is_removed() {
    let mut world = World::with_replication(3, &[]).await;
    let (_, first, _) = filled(&world).await;
    let _foreign = take_address(&mut world, first, &[("replicaof", "127.0.0.1 1")]).await;
    advises(&world, "unreachable_node", "Leave the server").await;
    achieve(&world, json!({ "kind": "remove_replica", "node": world.nodes[first].address() }))
        .await;
    phase(&world, "steady").await;
    world.answers(first, &["DBSIZE"], "150", SOON).await;
}
