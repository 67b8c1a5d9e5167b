//! The newest servers that conda-forge has: Redis 8.8 and Valkey 9.1.

use std::path::PathBuf;
use std::time::Duration;

use serde_json::{Value, json};

use crate::support::orders::{PLANS, achieve, carry_out, is_refused, phase, shards};
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{from_conda, until};

const SOON: Duration = Duration::from_secs(60);
const CONFIG: &[(&str, &str)] =
    &[("repl-diskless-sync-delay", "0"), ("cluster-node-timeout", "2000")];
const KEYS: usize = 2000;

fn redis() -> Option<PathBuf> {
    Some(from_conda("redis-server", "redis-server"))
}

fn valkey() -> Option<PathBuf> {
    Some(from_conda("valkey-server", "valkey-server"))
}

async fn keys(world: &World) -> usize {
    let count = |(primary, _): &(usize, Vec<usize>)| {
        world.ask(*primary, &["DBSIZE"]).parse::<usize>().unwrap()
    };
    shards(world).await.iter().map(count).sum()
}

async fn cluster(server: Option<PathBuf>, replicas: u16) -> World {
    let mut world = World::new().await;
    world.add_nodes_of(server, 3 * usize::from(replicas + 1), CONFIG).await;
    world.create(&world.cluster("orders", 3, replicas)).await;
    world.write_keys(KEYS);
    world
}

async fn moves_slots(world: &World) {
    let before = world.ask(shards(world).await[1].0, &["DBSIZE"]);
    achieve(world, json!({ "kind": "reshard", "moves": [{ "from": 0, "to": 1, "count": 2000 }] }))
        .await;
    assert_ne!(world.ask(shards(world).await[1].0, &["DBSIZE"]), before);
    until("each key is there once", SOON, async || match keys(world).await {
        KEYS => Ok(()),
        keys => Err(keys.to_string()),
    })
    .await;
    world.check_cluster(&[]);
}

#[tokio::test]
async fn long_slots_move_on_redis_8_8() {
    moves_slots(&cluster(redis(), 0).await).await;
}

#[tokio::test]
async fn long_slots_move_on_the_newest_valkey() {
    moves_slots(&cluster(valkey(), 0).await).await;
}

#[tokio::test]
async fn redis_is_refused_as_the_replica_of_a_valkey_whose_fields_expire() {
    let mut world = World::new().await;
    world.add_lone_nodes_of(valkey(), 1, CONFIG, true).await;
    world.add_lone_nodes_of(redis(), 1, CONFIG, true).await;
    world.create(&world.replication("orders", 0..1)).await;
    let body = json!({ "intent": { "kind": "add_replica", "node": world.node_specs()[1] } });
    world.ask(0, &["HSET", "cart", "coupon", "spring"]);
    world.post(&format!("{PLANS}/preview"), &body).await;
    world.ask(0, &["HEXPIRE", "cart", "3600", "FIELDS", "1", "coupon"]);
    is_refused(&world, &body, "fields of its hashes have an expiry").await;
}

/// A setting, a new replica, a failover, a crash of the primary, its return, and the removal of a replica.
async fn lives(world: &mut World, server: Option<PathBuf>, is_cluster: bool) {
    let of_shard = |mut intent: Value| {
        if is_cluster {
            intent["shard"] = json!(0);
        }
        json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } })
    };
    achieve(world, json!({ "kind": "apply_settings", "settings": { "appendonly": "yes" } })).await;
    match is_cluster {
        true => world.add_nodes_of(server, 1, CONFIG).await,
        false => world.add_lone_nodes_of(server, 1, CONFIG, true).await,
    }
    let newcomer = world.node_specs().pop().unwrap();
    carry_out(world, &of_shard(json!({ "kind": "add_replica", "node": newcomer }))).await;
    let first = shards(world).await[0].0;
    carry_out(world, &of_shard(json!({ "kind": "failover" }))).await;
    let second = shards(world).await[0].0;
    assert_ne!(first, second);
    phase(world, "steady").await;

    world.nodes[second].kill();
    let address = world.nodes[second].address();
    world
        .shows("/v1/topologies/orders", SOON, |now| {
            now["status"]["shards"][0]["primary"].as_str().is_some_and(|it| it != address)
        })
        .await;
    world.restart_nodes([second]).await;
    world.has_role(second, "slave", SOON).await;
    phase(world, "steady").await;
    let leaver = json!({ "intent": { "kind": "remove_replica", "node": address } });
    carry_out(world, &leaver).await;
    assert_eq!(keys(world).await, KEYS);
}

async fn in_each_mode(server: Option<PathBuf>) {
    let fill = async |world: &World| {
        let script = format!("for i=1,{KEYS} do redis.call('SET', 'key:'..i, i) end");
        world.ask(shards(world).await[0].0, &["EVAL", &script, "0"]);
    };
    let mut world = cluster(server.clone(), 1).await;
    moves_slots(&world).await;
    Box::pin(lives(&mut world, server.clone(), true)).await;

    let mut world = World::new().await;
    world.add_lone_nodes_of(server.clone(), 2, CONFIG, true).await;
    world
        .create_with(world.replication("orders", 0..2), "failover", json!({ "mode": "auto" }))
        .await;
    fill(&world).await;
    Box::pin(lives(&mut world, server.clone(), false)).await;

    let mut watched = Watched::with(server.clone(), &[], 2, 3, CONFIG).await;
    watched.create().await;
    fill(&watched.world).await;
    Box::pin(lives(&mut watched.world, server, false)).await;
}

#[tokio::test]
async fn long_ordinary_life_on_redis_8_8() {
    Box::pin(in_each_mode(redis())).await;
}

#[tokio::test]
async fn long_ordinary_life_on_the_newest_valkey() {
    Box::pin(in_each_mode(valkey())).await;
}
