//! A restore succeeds, or leaves the former data in service.

use serde_json::{Value, json};

use super::contents::contents;
use super::{QUICK_SYNC, SOON, back_up, begin_restore, restore};
use crate::mishaps::found;
use crate::sources::carry_out_accepting;
use crate::support::assert_says;
use crate::support::orders::{TOPOLOGY, is_refused, shards};
use crate::support::plans::{call_off, ends};
use crate::support::world::{SHORT_LEASE, World};

const LIBRARY: &str =
    "#!lua name=billing\nredis.register_function('charge', function() return 7 end)";

fn write_many(world: &World, node: usize, count: usize, command: &str) {
    let script = format!("for n = 1, {count} do redis.call({command}) end");
    assert_eq!(world.ask(node, &["EVAL", &script, "0"]), "");
}

/// A backup of node 0 whose hashes take ten times the memory on a server with default settings, which no preview can know.
async fn backup_that_grows(world: &World) -> Value {
    world.ask(0, &["CONFIG", "SET", "hash-max-ziplist-entries", "1000"]);
    write_many(world, 0, 200 * 900, "'HSET', 'bucket:' .. n % 200, n, n");
    back_up(world, "other").await["id"].take()
}

/// `orders` on node 1, and `other` on node 0.
async fn two_topologies(config_of_orders: &[(&str, &str)]) -> World {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(1, QUICK_SYNC).await;
    world.add_lone_nodes(1, &[QUICK_SYNC, config_of_orders].concat()).await;
    world.create(&world.replication("other", 0..1)).await;
    world.create(&world.replication("orders", 1..2)).await;
    world
}

/// Begins a restore into `orders` that is held up at its first write.
async fn begin_stalled_restore(world: &World, primary: usize, intent: Value) -> String {
    world.ask(primary, &["CLIENT", "PAUSE", "50000", "WRITE"]);
    let plan = begin_restore(world, "orders", intent).await;
    let has_begun = |seen: &Value| seen["marks"].to_string().contains("\"restoring\"");
    world.shows("/v1/topologies/orders/observation", SOON, has_begun).await;
    plan
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_that_fails_after_the_flush_puts_the_former_data_back() {
    let world = two_topologies(&[("maxmemory", "6mb")]).await;
    let intent = json!({ "backup": backup_that_grows(&world).await });

    let plan = begin_restore(&world, "orders", intent.clone()).await;
    assert_says(&ends(&world, &plan, "failed", SOON).await["warnings"], "rolled_back");
    assert_eq!(world.ask(1, &["DBSIZE"]), "0");

    world.ask(1, &["FUNCTION", "LOAD", LIBRARY]);
    let unasked = json!({ "intent": { "kind": "restore", "backup": intent["backup"] } });
    is_refused(&world, &unasked, "overwrite:orders").await;
    write_many(&world, 1, 300, "'SET', 'session:' .. n, n, 'EX', 3600");
    let before = contents(&world, [1]);
    let plan = begin_restore(&world, "orders", intent).await;
    assert_says(&ends(&world, &plan, "failed", SOON).await["warnings"], "rolled_back");

    assert_eq!(contents(&world, [1]), before);
    assert_eq!(world.ask(1, &["FCALL", "charge", "0"]), "7");
    assert_eq!(world.ask(1, &["CONFIG", "GET", "maxmemory"]), "maxmemory\n6291456");
    assert_eq!(world.ask(1, &["ACL", "USERS"]), "default");
    let is_well =
        |now: &Value| now["status"]["phase"] == "steady" && now["status"]["writes"] == "all";
    world.shows(TOPOLOGY, SOON, is_well).await;
    assert_eq!(world.get(TOPOLOGY).await["status"]["findings"]["critical"], 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cancelled_restore_is_rolled_back_across_a_kill() {
    let mut world = two_topologies(&[]).await;
    write_many(&world, 0, 10, "'SET', 'new:' .. n, n");
    write_many(&world, 1, 300, "'SET', 'old:' .. n, n");
    let (before, backup) = (contents(&world, [1]), back_up(&world, "other").await["id"].take());
    let plan = begin_stalled_restore(&world, 1, json!({ "backup": backup })).await;
    let status = world.get(TOPOLOGY).await["status"].take();
    assert_eq!([&status["writes"], &status["reads"]], ["none", "none"]);

    world.post(&format!("/v1/plans/{plan}/cancel"), &json!({})).await;
    let rolls_back = |steps: &Value| steps.to_string().contains("roll_back");
    world.shows(&format!("/v1/plans/{plan}/steps"), SOON, rolls_back).await;
    world.server.kill9();
    world.ask(1, &["CLIENT", "UNPAUSE"]);
    // The flush of the restore may or may not have run. This takes no right to keys.
    assert_eq!(world.ask(1, &["FLUSHALL"]), "OK");
    world.server.restart().await.unwrap();

    ends(&world, &plan, "cancelled", SOON).await;
    assert_eq!(contents(&world, [1]), before);
}

#[tokio::test(flavor = "multi_thread")]
async fn what_applications_wrote_after_a_restart_is_neither_rolled_back_nor_flushed_unasked() {
    let mut world = two_topologies(&[]).await;
    write_many(&world, 0, 10, "'SET', 'new:' .. n, n");
    write_many(&world, 1, 300, "'SET', 'old:' .. n, n");
    let backup = back_up(&world, "other").await["id"].take();
    let plan = begin_stalled_restore(&world, 1, json!({ "backup": backup })).await;
    world.post(&format!("/v1/plans/{plan}/pause"), &json!({})).await;
    ends(&world, &plan, "paused", SOON).await;
    world.shows(TOPOLOGY, SOON, |now| now["status"]["phase"] == "down").await;

    world.crash_node(1).await;
    assert_eq!(world.ask(1, &["SET", "acknowledged", "1"]), "OK");
    call_off(&world, &plan, SOON).await;

    assert_eq!(world.ask(1, &["GET", "acknowledged"]), "1");
    let copy =
        found(&world, "orders", "unfinished_restore").await["evidence"]["safety_copy"].take();
    is_refused(
        &world,
        &json!({ "intent": { "kind": "restore", "backup": backup } }),
        "overwrite:orders",
    )
    .await;
    restore(&world, "orders", json!({ "backup": copy })).await;
    assert_eq!(world.ask(1, &["DBSIZE"]), "300");
}

#[tokio::test(flavor = "multi_thread")]
async fn some_keys_that_do_not_fit_evict_nothing_and_leave_nothing() {
    let world = two_topologies(&[("maxmemory", "8mb"), ("maxmemory-policy", "volatile-lru")]).await;
    let backup = backup_that_grows(&world).await;
    write_many(&world, 1, 500, "'SET', 'session:' .. n, string.rep('s', 2000), 'EX', 3600");
    world.ask(1, &["SET", "reeve-restore:mine", "1"]);
    let before = contents(&world, [1]);

    let intent = json!({ "backup": backup, "keys": ["bucket:*"], "existing": "keep" });
    let plan = begin_restore(&world, "orders", intent).await;
    let failed = ends(&world, &plan, "failed", SOON).await;
    assert_eq!(failed["hazards"], json!([]));
    assert_says(&failed["error"]["message"], "has no room");
    assert_eq!(contents(&world, [1]), before);

    restore(
        &world,
        "orders",
        json!({ "backup": backup, "keys": ["bucket:7"], "existing": "keep" }),
    )
    .await;
    assert_eq!(world.ask(1, &["DBSIZE"]), "502");
    assert_eq!(world.ask(1, &["CONFIG", "GET", "maxmemory"]), "maxmemory\n8388608");
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_a_failover_does_not_wait_for_a_rollback_that_needs_it() {
    let mut world = World::with_replication(2, QUICK_SYNC).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    write_many(&world, primary, 10, "'SET', 'old:' .. n, n");
    world.answers(replicas[0], &["DBSIZE"], "10", SOON).await;
    let backup = back_up(&world, "orders").await["id"].take();
    write_many(&world, primary, 300, "'SET', 'new:' .. n, n");
    let before = contents(&world, [primary]);
    let plan = begin_stalled_restore(&world, primary, json!({ "backup": backup })).await;
    world.kill_nodes([primary]);
    world.post(&format!("/v1/plans/{plan}/cancel"), &json!({})).await;
    world.shows(TOPOLOGY, SOON, |now| now["status"]["phase"] == "down").await;

    carry_out_accepting(&world, "orders", json!({ "kind": "failover", "method": "force" })).await;
    assert_says(&ends(&world, &plan, "cancelled", SOON).await["warnings"], "rolled_back");
    assert_eq!(contents(&world, [replicas[0]]), before);
}

#[tokio::test]
async fn a_target_that_refuses_writes_is_not_touched() {
    let world = World::with_replication(1, QUICK_SYNC).await;
    back_up(&world, "orders").await;
    world.ask(0, &["CONFIG", "SET", "min-replicas-to-write", "1"]);
    is_refused(&world, &json!({ "intent": { "kind": "restore" } }), "refuses writes (NOREPLICAS)")
        .await;
}
