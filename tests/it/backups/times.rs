//! Going back to before a flush, or to any second.

use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::lanes::{Writers, assert_state_between};
use super::{QUICK_SYNC, RECOVERY, SOON, archive_continuously, restore};
use crate::mishaps::found;
use crate::support::orders::{TOPOLOGY, achieve, carry_out, is_refused, phase, shards};
use crate::support::person::Person;
use crate::support::watched::Watched;
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{Dice, until};

fn ports(world: &World) -> Vec<u16> {
    world.nodes.iter().map(|node| node.port()).collect()
}

async fn undoes_a_flush(world: &World) {
    let writers = Writers::start(&ports(world));
    archive_continuously(world, json!({})).await;
    sleep(Duration::from_secs(2)).await;
    let primaries: Vec<usize> = shards(world).await.iter().map(|(primary, _)| *primary).collect();
    let before = reeve::clock::now();
    world.tell(primaries.clone(), &["FLUSHALL"]);
    let (after, lanes) = (reeve::clock::now(), writers.stop());
    let detail = format!("in {} shard", primaries.len());
    world
        .shows(RECOVERY, SOON, |recovery| {
            recovery["points"][0]["detail"].to_string().contains(&detail)
        })
        .await;
    is_refused(world, &json!({ "intent": { "kind": "restore" } }), "may be the accident").await;

    let person = Person::of(world);
    person.says("backups orders").ends(0).tells(&[
        "scheduled",
        "--at any time from",
        "--before flush-",
    ]);
    person
        .says("restore orders --before flush --yes")
        .ends(3)
        .tells(&["--accept overwrite:orders", "A copy is saved first"]);
    person.says("restore orders --before flush --yes --accept overwrite:orders").ends(0);
    assert_state_between(&ports(world), &lanes, before, after);
    phase(world, "steady").await;
    assert!(world.get(TOPOLOGY).await["status"]["backup"]["restorable_until"].is_string());
    world.shows(RECOVERY, SOON, |recovery| recovery["points"][1]["what"] == "restore").await;
    // A flush that is noticed only after the restore was asked for stays reported.
    let is_harmless =
        |finding: &Value| finding["severity"] == "info" || finding["rule"] == "lost_data";
    world
        .shows("/v1/findings?open=true", SOON, |open| {
            open["items"].as_array().unwrap().iter().all(is_harmless)
        })
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_a_flush_of_a_primary_with_replicas_is_undone() {
    undoes_a_flush(&World::with_replication(2, QUICK_SYNC).await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_flush_under_sentinels_is_undone() {
    let watched = Watched::created(2, 3).await;
    undoes_a_flush(&watched.world).await;
    watched.is_complete();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_flush_of_a_cluster_is_undone() {
    let world = World::with_cluster_nodes(3, QUICK_SYNC).await;
    world.create(&world.cluster("orders", 3, 0)).await;
    undoes_a_flush(&world).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_gap_is_told_and_a_new_base_follows() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(1, &[("repl-backlog-size", "16384")]).await;
    world.create(&world.replication("orders", 0..1)).await;
    archive_continuously(&world, json!({})).await;
    world.server.kill9();
    world.ask(
        0,
        &["EVAL", "for n = 1, 200 do redis.call('SET', n, string.rep('x', 1000)) end", "0"],
    );
    world.ask(0, &["SET", "last", "write"]);
    world.server.restart().await.unwrap();
    assert_eq!(found(&world, "orders", "archive_gap").await["title"], "The archive has a gap");
    world.shows(RECOVERY, SOON, |recovery| recovery["windows"][1].is_object()).await;
    world.ask(0, &["DEL", "last"]);
    restore(&world, "orders", json!({ "at": world.get(RECOVERY).await["windows"][1]["from"] }))
        .await;
    assert_eq!(world.ask(0, &["DBSIZE"]), "201");
}

#[tokio::test(flavor = "multi_thread")]
async fn long_any_second_of_a_rough_run_is_restored() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_nodes(6, QUICK_SYNC).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    archive_continuously(&world, json!({})).await;
    let writers = Writers::start(&ports(&world));
    for round in 0..5 {
        sleep(Duration::from_secs(6)).await;
        match round {
            1 => drop(carry_out(&world, &json!({ "intent": { "kind": "failover", "shard": 1 }, "plan": { "accept_hazard": "write_pause" } })).await),
            3 => achieve(&world, json!({ "kind": "reshard", "moves": [{ "from": 0, "to": 2, "slots": "3200-3400" }] })).await,
            _ => {}
        }
        sleep(Duration::from_secs(3)).await;
        world.crash_server().await;
    }
    sleep(Duration::from_secs(8)).await;
    let (stopped_at, lanes) = (reeve::clock::now(), writers.stop());
    let time = |value: &Value| value.as_str().unwrap().parse::<DateTime<Utc>>().unwrap();
    let recovery = until("the archive has caught up", SOON, async || {
        let recovery = world.get(RECOVERY).await;
        let has_all = recovery["windows"]
            .as_array()
            .unwrap()
            .iter()
            .any(|window| time(&window["to"]) >= stopped_at);
        if has_all { Ok(recovery) } else { Err(recovery.to_string()) }
    })
    .await;
    assert!(recovery["points"].to_string().contains("failover"), "{recovery:#}");
    let windows: Vec<_> = recovery["windows"]
        .as_array()
        .unwrap()
        .iter()
        .map(|window| (time(&window["from"]), time(&window["to"])))
        .collect();
    let covered: i64 = windows.iter().map(|(from, to)| (*to - *from).num_seconds()).sum();
    assert!(covered >= 25, "{recovery:#}");

    world.add_lone_nodes(1, &[]).await;
    world.create(&world.replication("past", 6..7)).await;
    let mut dice = Dice::new(85);
    for (from, to) in windows.iter().cycle().take(50) {
        let at = *from
            + TimeDelta::milliseconds(
                dice.below((*to - *from).num_milliseconds().unsigned_abs() + 1).cast_signed(),
            );
        restore(&world, "past", json!({ "from": "orders", "at": at })).await;
        assert_state_between(
            &[world.nodes[6].port()],
            &lanes,
            at - TimeDelta::seconds(1),
            at + TimeDelta::milliseconds(1),
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_waiting_worker_gets_nothing_of_a_restore_and_no_window_lies_in_it() {
    let world = World::with_replication(1, QUICK_SYNC).await;
    world.ask(0, &["RPUSH", "jobs", "first", "second", "third"]);
    archive_continuously(&world, json!({})).await;
    world.ask(0, &["ZADD", "2", "1", "member"]);
    world.ask(0, &["ZUNIONSTORE", "total", "2", "1", "2"]);
    world.ask(0, &["LPOP", "jobs"]);
    sleep(Duration::from_secs(1)).await;
    restore(&world, "orders", json!({ "at": reeve::clock::now(), "keys": ["total"] })).await;
    world.ask(0, &["FLUSHALL"]);
    let port = world.nodes[0].port();
    let wait = move || {
        redis::cmd("BLPOP")
            .arg("jobs")
            .arg(50)
            .query::<(String, String)>(&mut super::contents::connect(port)?)
    };
    let worker = std::thread::spawn(wait);
    world.mentions(0, &["INFO", "clients"], "blocked_clients:1", SOON).await;
    world.shows(RECOVERY, SOON, |recovery| recovery["points"].to_string().contains("flush")).await;
    restore(&world, "orders", json!({ "before": "flush" })).await;
    assert!(worker.join().unwrap().is_err());
    assert_eq!(world.ask(0, &["LRANGE", "jobs", "0", "-1"]), "second\nthird");
    assert_eq!(world.ask(0, &["ZCARD", "total"]), "1");
    world.shows(RECOVERY, SOON, |recovery| recovery["windows"][1].is_object()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn what_cannot_be_replayed_is_found_before_the_flush() {
    let mut world = World::with_replication(1, QUICK_SYNC).await;
    world.add_nodes(3, &[]).await;
    world.create(&world.cluster_of("wide", 1..4)).await;
    archive_continuously(&world, json!({})).await;
    world.ask(0, &["RPUSH", "ids", "1"]);
    world.ask(0, &["SORT", "ids", "BY", "weight:*", "STORE", "sorted"]);
    world.ask(0, &["FLUSHALL"]);
    world.shows(RECOVERY, SOON, |recovery| recovery["points"][0].is_object()).await;
    let plan =
        super::begin_restore(&world, "wide", json!({ "from": "orders", "before": "flush" })).await;
    let failed = crate::support::plans::ends(&world, &plan, "failed", SOON).await;
    crate::support::assert_says(&failed["error"]["message"], "a SORT by other keys");
    assert_eq!(world.ask(1, &["-c", "SET", "still", "open"]), "OK");
}
