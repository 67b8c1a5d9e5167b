//! What Reeve tells of the past and the present is what it saw.

use chrono::{DateTime, SecondsFormat, Utc};
use serde_json::{Value, json};

use super::{SOON, filled_pair, force_failover, found, is_over, is_seen_with, pair, told};
use crate::support::orders::{achieve, phase};
use crate::support::world::World;

const TOPOLOGY: &str = "/v1/topologies/orders";

async fn events(world: &World, types: &str) -> Vec<Value> {
    world.get(&format!("/v1/events?types={types}")).await["items"].as_array().unwrap().clone()
}

async fn incidents(world: &World) -> Vec<Value> {
    world.get(&format!("{TOPOLOGY}/incidents")).await["items"].as_array().unwrap().clone()
}

/// Waits for a status, and returns a time at which it still held.
async fn moment(world: &World, is_wanted: impl Fn(&Value) -> bool) -> (String, Value) {
    world.shows(TOPOLOGY, SOON, |now| is_wanted(&now["status"]["shards"][0])).await;
    tokio::time::sleep(std::time::Duration::from_secs(3)).await;
    let status = world.get(TOPOLOGY).await["status"].take();
    assert!(is_wanted(&status["shards"][0]), "{status:#}");
    let at: DateTime<Utc> = status["observed_at"].as_str().unwrap().parse().unwrap();
    (at.to_rfc3339_opts(SecondsFormat::Millis, true), status["shards"][0].clone())
}

#[tokio::test]
async fn long_the_past_is_what_the_status_was_in_a_broken_link_a_resync_and_a_failover() {
    let (mut world, primary, replica) = filled_pair(&[], 200, 10).await;
    let is = |state: &'static str| move |shard: &Value| shard["replicas"][0]["state"] == state;
    world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]);
    world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]);
    let broken = moment(&world, is("link_down")).await;
    world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "50000"]);
    world.ask(primary, &["SETRANGE", "beyond-the-backlog", "0", &"x".repeat(20_000)]);
    world.ask(primary, &["CONFIG", "SET", "repl-backlog-size", "16384"]);
    world.ask(
        primary,
        &[
            "EVAL",
            "for i=1,9 do redis.call('SET', 'beyond-the-backlog', string.rep('x', 20000)) end",
            "0",
        ],
    );
    world.ask(replica, &["CONFIG", "SET", "masterauth", ""]);
    let syncing = moment(&world, is("syncing")).await;
    let online = moment(&world, is("online")).await;
    force_failover(&mut world, primary, replica).await;
    let successor = world.nodes[replica].address();
    let replaced = moment(&world, |shard| shard["primary"] == *successor).await;
    for (at, live) in [broken, syncing, online, replaced] {
        let then = world.get(&format!("{TOPOLOGY}/observation?at={at}")).await["shards"][0].take();
        for pointer in ["/primary", "/writes", "/replicas/0/state"] {
            assert_eq!(then.pointer(pointer), live.pointer(pointer), "{pointer} at {at}: {then:#}");
        }
    }
}

#[tokio::test]
async fn a_former_primary_that_took_no_write_is_no_split_brain_and_a_flush_is_an_incident() {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 2000, 10).await;
    force_failover(&mut world, primary, replica).await;
    world.restart_nodes([primary]).await;
    world.has_role(primary, "slave", SOON).await;
    phase(&world, "steady").await;
    assert_eq!(events(&world, "failover.writes_lost").await, [] as [Value; 0]);
    let all = incidents(&world).await;
    assert_eq!(all.iter().map(|one| &one["cause"]).collect::<Vec<_>>(), ["planned"], "{all:#?}");

    is_seen_with(&world, replica, 2000).await;
    world.ask(replica, &["FLUSHALL"]);
    told(&world, "data.deleted").await;
    let flush = incidents(&world).await.remove(0);
    assert_eq!(
        (&flush["cause"], &flush["lost"]["keys"]),
        (&json!("deletion"), &json!(2000)),
        "{flush:#}"
    );
}

#[tokio::test]
async fn a_failover_that_reeve_did_not_watch_lies_between_its_looks() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 10).await;
    world.server.kill9();
    world.ask(replica, &["REPLICAOF", "NO", "ONE"]);
    world.follow(primary, replica);
    tokio::time::sleep(std::time::Duration::from_secs(20)).await;
    world.server.restart().await.unwrap();
    told(&world, "failover.completed").await;
    let incident = incidents(&world).await.remove(0);
    let time = |field: &str| incident[field].as_str().unwrap().parse::<DateTime<Utc>>().unwrap();
    assert_eq!(incident["unwatched"], true, "{incident:#}");
    assert!((time("ended_at") - time("began_at")).num_seconds() >= 20, "{incident:#}");
}

#[tokio::test]
async fn long_a_mute_ends_at_new_drift_and_a_node_in_maintenance_pages_nobody() {
    let (mut world, primary, replica) = pair(&[]).await;
    achieve(&world, json!({ "kind": "apply_settings", "settings": { "hz": 20 } })).await;
    world.ask(primary, &["CONFIG", "SET", "hz", "30"]);
    let drift = found(&world, "orders", "drift").await;
    let opened = drift["opened_at"].as_str().unwrap().parse::<DateTime<Utc>>().unwrap();
    let mute = json!({ "until": opened + chrono::TimeDelta::days(1), "reason": "a trial" });
    world.post(&format!("{TOPOLOGY}/findings/{}/mute", drift["id"].as_str().unwrap()), &mute).await;
    tokio::time::sleep(std::time::Duration::from_secs(7)).await;
    assert_eq!(events(&world, "finding.unmuted").await.len(), 0);
    world.ask(replica, &["CONFIG", "SET", "hz", "30"]);
    told(&world, "finding.unmuted").await;
    assert_eq!(events(&world, "finding.opened").await.len(), 2);
    achieve(&world, json!({ "kind": "repair" })).await;
    is_over(&world, "orders", "drift").await;

    let nodes = world.get("/v1/nodes").await;
    let node = nodes["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|node| node["address"] == *world.nodes[replica].address());
    let node = format!("/v1/nodes/{}", node.unwrap()["id"].as_str().unwrap());
    world.client.patch(&node, &json!({ "maintenance": true }), None).await.unwrap();
    world.nodes[replica].kill();
    found(&world, "orders", "unreachable_node").await;
    assert_eq!(events(&world, "finding.opened").await.len(), 2);
    world.client.patch(&node, &json!({ "maintenance": false }), None).await.unwrap();
    world.shows("/v1/events?types=finding.opened", SOON, |page| page["items"][2].is_object()).await;
}

#[tokio::test]
async fn long_a_limit_above_the_machine_and_half_a_rotation_are_findings() {
    let (world, primary, _) = pair(&[]).await;
    world.ask(primary, &["CONFIG", "SET", "maxmemory", "900000gb"]);
    assert_eq!(found(&world, "orders", "excessive_memory_limit").await["severity"], "warning");

    let world = World::with_lone_nodes(2, &[("requirepass", "old"), ("masterauth", "old")]).await;
    world.store_password("word", "old").await;
    world
        .create_with(
            world.replication("orders", 0..2),
            "credentials",
            json!({ "admin": "word", "replication": "word" }),
        )
        .await;
    let add = |node| {
        world.ask(node, &["-a", "old", "--no-auth-warning", "ACL", "SETUSER", "default", ">new"])
    };
    assert_eq!(add(0), "OK");
    assert_eq!(found(&world, "orders", "unfinished_rotation").await["severity"], "warning");
    add(1);
    super::advises(&world, "unfinished_rotation", "revokes the others").await;
}
