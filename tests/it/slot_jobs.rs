//! Slot migrations that the servers run themselves.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::orders::{PLANS, achieve, carry_out, is_refused, shards};
use crate::support::plans::{ends, id, plan};
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{from_conda, until, until_says};

const SOON: Duration = Duration::from_secs(60);

async fn cluster(package: &str, replicas: u16, env: &[(&str, &str)]) -> World {
    let mut world = World::with(env).await;
    let config = [("repl-diskless-sync-delay", "0")];
    world
        .add_nodes_of(Some(from_conda(package, package)), 3 * usize::from(replicas + 1), &config)
        .await;
    world.create(&world.cluster("orders", 3, replicas)).await;
    world.write_keys(900);
    world
}

fn reshard() -> Value {
    json!({ "intent": { "kind": "reshard", "moves": [{ "from": 0, "to": 1, "count": 500 }] } })
}

#[tokio::test]
async fn guard_valkey_9_needs_a_login_and_rights_that_a_preview_names() {
    let world = cluster("valkey-server", 0, &[]).await;
    let all = shards(&world).await;
    let (source, target) = (all[0].0, all[1].0);
    world.tell([source], &["CONFIG", "SET", "masteruser", "copier", "masterauth", "word"]);
    is_refused(&world, &reshard(), "has no user `copier`").await;
    world.tell([target], &["ACL", "SETUSER", "copier", "on", ">word", "+psync", "+replconf"]);
    is_refused(&world, &reshard(), "lacks `+cluster|syncslots +select +@write ~*`").await;
    world.tell(
        [target],
        &["ACL", "SETUSER", "copier", "+cluster|syncslots", "+select", "+@write", "~*"],
    );
    // A user that the spec does not name is read at most every three seconds.
    until("its rights are seen", SOON, async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &reshard()).await;
        preview.map_err(|error| error.to_string())
    })
    .await;
    carry_out(&world, &reshard()).await;
}

async fn ends_behind_a_slow_snapshot(package: &str, state: &str) {
    let world = cluster(package, 0, &[("REEVE_WAIT_DEADLINE_MS", "8000")]).await;
    let source = shards(&world).await[0].0;
    let keys = world.ask(source, &["DBSIZE"]);
    world.tell([source], &["CONFIG", "SET", "rdb-key-save-delay", "60000"]);
    world.ask(source, &["BGSAVE"]);
    world.tell([source], &["CONFIG", "SET", "rdb-key-save-delay", "0"]);
    let plan = world.client.submit(PLANS, &reshard(), None).await.unwrap();
    let error = &ends(&world, &id(&plan), "failed", SOON).await["error"];
    assert_eq!(error["code"], "slot_job_failed");
    assert!(error["message"].as_str().unwrap().contains(state), "{error}");
    // A job that was left behind would begin when the snapshot ends.
    world.mentions(source, &["INFO", "persistence"], "rdb_bgsave_in_progress:0", 3 * SOON).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.ask(source, &["DBSIZE"]), keys);
}

#[tokio::test]
async fn long_valkey_9_has_a_deadline_for_its_first_key() {
    ends_behind_a_slow_snapshot("valkey-server", "waiting-to-snapshot").await;
}

#[tokio::test]
async fn long_redis_8_8_has_a_deadline_for_its_first_key() {
    ends_behind_a_slow_snapshot("redis-server", "wait-bgsave-start").await;
}

#[tokio::test]
async fn guard_valkey_9_has_a_repair_close_a_slot_that_only_a_replica_shows_as_open() {
    let mut world = cluster("valkey-server", 1, &[]).await;
    let all = shards(&world).await;
    let (source, replica) = (all[0].0, all[0].1[0]);
    let target = world.ask(all[1].0, &["CLUSTER", "MYID"]);
    let is_open = async |world: &World, wanted: bool| {
        until("the replica's slot", SOON, async || {
            let nodes = world.ask(replica, &["CLUSTER", "NODES"]);
            if nodes.contains("[7->-") == wanted { Ok(()) } else { Err(nodes) }
        })
        .await;
    };
    world.tell([source], &["CLUSTER", "SETSLOT", "7", "MIGRATING", &target]);
    // A primary does not pass `SETSLOT` on to a replica that is in a full sync.
    world.tell([source], &["CONFIG", "SET", "rdb-key-save-delay", "20000"]);
    world.kill_nodes([replica]);
    let _ = std::fs::remove_file(world.nodes[replica].dir().join("dump.rdb"));
    world.restart_nodes([replica]).await;
    world.mentions(source, &["INFO", "persistence"], "rdb_bgsave_in_progress:1", SOON).await;
    world.tell([source], &["CONFIG", "SET", "rdb-key-save-delay", "0"]);
    world.tell([source], &["CLUSTER", "SETSLOT", "7", "STABLE"]);
    world.mentions(replica, &["INFO", "replication"], "master_link_status:up", SOON).await;
    is_open(&world, true).await;
    achieve(&world, json!({ "kind": "repair" })).await;
    is_open(&world, false).await;
}

async fn waits_for_the_replica_of_the_target(package: &str) {
    let mut world = cluster(package, 1, &[SHORT_LEASE]).await;
    let (target, replicas) = shards(&world).await.remove(1);
    let (replica, before) = (replicas[0], world.ask(target, &["DBSIZE"]));
    // Without pings in the stream, the replica is up to date when the migration begins.
    world.tell([target], &["CONFIG", "SET", "repl-ping-replica-period", "3600"]);
    world.tell([replica], &["CONFIG", "SET", "repl-timeout", "7200"]);
    world.answers(replica, &["DBSIZE"], &before, SOON).await;
    // It answers polls, but applies nothing that its primary sends.
    world.tell([replica], &["CLIENT", "PAUSE", "100000", "WRITE"]);

    let moving = id(&world.post(PLANS, &reshard()).await);
    let shown = async || plan(&world, &moving).await.unwrap().to_string();
    until_says("it waits", SOON, shown, "does not acknowledge").await;
    let arrived = world.ask(target, &["DBSIZE"]);
    assert_ne!(arrived, before);
    world.crash_server().await;
    tokio::time::sleep(Duration::from_secs(4)).await;
    assert_eq!(plan(&world, &moving).await.unwrap()["state"], "running");

    world.tell([replica], &["CLIENT", "UNPAUSE"]);
    ends(&world, &moving, "succeeded", SOON).await;
    assert_eq!(world.ask(replica, &["DBSIZE"]), arrived);
}

#[tokio::test]
async fn guard_valkey_9_is_not_done_before_the_replica_of_the_target_has_the_keys() {
    waits_for_the_replica_of_the_target("valkey-server").await;
}

#[tokio::test]
async fn guard_redis_8_8_is_not_done_before_the_replica_of_the_target_has_the_keys() {
    waits_for_the_replica_of_the_target("redis-server").await;
}
