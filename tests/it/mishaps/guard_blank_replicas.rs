//! A replica without the data is promoted, and the data is lost. Reeve prevents that, or tells of it.

use std::time::Duration;

use rustix::process::Signal;
use serde_json::json;
use tokio::time::sleep;

use super::last_copies::restart_empty;
use super::{SOON, add_to_config, advises, fill, fill_both, holds, is_seen_with, save};
use crate::support::orders::{PLANS, TOPOLOGY, begin_until, carry_out, shards};
use crate::support::plans::{call_off, ends, id};
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{assert_says, until_so};

/// A primary with keys, a replica and three Sentinels; and the number of the primary.
async fn filled() -> (Watched, usize) {
    let config = [("repl-diskless-sync-delay", "0"), ("save", "")];
    let watched = Watched::created_with(2, 3, &config).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 100, 1).await;
    is_seen_with(&watched.world, primary, 100).await;
    (watched, primary)
}

fn priority(watched: &Watched, node: usize) -> String {
    let answer = watched.world.ask(node, &["CONFIG", "GET", "replica-priority"]);
    answer.lines().last().unwrap().to_owned()
}

/// Begins to add a replica whose first sync takes fifteen seconds; returns it and the plan.
async fn add_slowly(watched: &mut Watched, primary: usize) -> (usize, String) {
    let new = watched.add_node(&[]).await;
    let world = &watched.world;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "150000"]), "OK");
    let node = json!({ "address": world.nodes[new].address(), "zone": "c" });
    let body = json!({ "intent": { "kind": "add_replica", "node": node } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    world.mentions(new, &["INFO", "replication"], "master_sync_in_progress:1", SOON).await;
    (new, plan)
}

#[tokio::test]
async fn a_new_replica_cannot_be_promoted_before_it_has_the_data() {
    let (mut watched, primary) = filled().await;
    let (new, plan) = add_slowly(&mut watched, primary).await;
    assert_eq!(priority(&watched, new), "0");
    ends(&watched.world, &plan, "succeeded", SOON).await;
    assert_eq!(priority(&watched, new), "100");
}

#[tokio::test]
async fn a_new_replica_stays_barred_beyond_its_plan_until_it_has_the_data() {
    let (mut watched, primary) = filled().await;
    let (new, plan) = add_slowly(&mut watched, primary).await;
    call_off(&watched.world, &plan, SOON).await;
    assert_eq!(priority(&watched, new), "0");

    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.world.ask(new, &["DBSIZE"]), "100");
    assert_eq!(priority(&watched, new), "100");
}

#[tokio::test]
async fn a_replica_that_a_rolling_restart_brings_back_empty_is_barred() {
    is_barred_after_its_restart(false).await;
}

#[tokio::test]
async fn a_replica_that_a_rolling_restart_brings_back_with_an_old_snapshot_is_barred() {
    is_barred_after_its_restart(true).await;
}

async fn is_barred_after_its_restart(keeps_snapshot: bool) {
    let (mut watched, primary) = filled().await;
    let replica = 1 - primary;
    let world = &mut watched.world;
    save(world, replica).await;
    // These writes overflow the backlog, so that the snapshot needs a full sync.
    fill_both(world, primary, replica, 300, 10_000).await;
    let nodes = [world.nodes[replica].address()];
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": nodes });
    let plan = begin_until(world, &json!({ "intent": intent }), "operator").await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "50000"]), "OK");
    if keeps_snapshot {
        world.crash_node(replica).await;
    } else {
        restart_empty(world, replica).await;
    }
    let now = async || priority(&watched, replica);
    until_so("it is barred", SOON, now, |now| *now == "0").await;
    ends(&watched.world, &plan, "succeeded", SOON).await;
    assert_eq!(priority(&watched, replica), "100");
}

#[tokio::test]
async fn a_cluster_replica_that_was_emptied_for_a_sync_that_fails_is_told_as_a_danger() {
    let world = World::with_cluster(6, 3, 1, &[]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    for number in 0..10 {
        assert_eq!(world.ask(primary, &["SET", &format!("{{b}}{number}"), "x"]), "OK");
    }
    holds(&world, replicas[0], 10).await;
    // This leaves it as a snapshot does that it cannot load: without keys and without a link.
    for words in [
        &["CONFIG", "SET", "masterauth", "outdated"][..],
        &["CLIENT", "KILL", "TYPE", "master"],
        &["CONFIG", "SET", "replica-read-only", "no"],
        &["FLUSHALL"],
    ] {
        world.ask(replicas[0], words);
    }
    holds(&world, replicas[0], 0).await;
    advises(&world, "unfit_replica", "cluster-replica-no-failover yes").await;
    let failure = json!({ "fail": { "nodes": [world.nodes[primary].address()] } });
    let answer = world.client.post(&format!("{TOPOLOGY}/what-if"), &failure).await.unwrap();
    assert!(answer.to_string().contains("and the data is lost"), "{answer:#}");
}

async fn restart_locked_out(world: &mut World, replica: usize) {
    world.nodes[replica].kill();
    let _ = std::fs::remove_file(world.nodes[replica].dir().join("dump.rdb"));
    add_to_config(world, replica, "masterauth outdated");
    world.nodes[replica].restart().await.unwrap();
}

#[tokio::test]
async fn a_blank_replica_is_told_as_a_danger_although_it_stalls_again_and_again() {
    let (mut watched, primary) = filled().await;
    let (world, replica) = (&mut watched.world, 1 - primary);
    restart_locked_out(world, replica).await;
    for _ in 0..8 {
        sleep(Duration::from_secs(2)).await;
        world.nodes[replica].signal(Signal::STOP).unwrap();
        sleep(Duration::from_secs(4)).await;
        let open = world.client.get("/v1/findings?rule=unfit_replica&open=true").await.unwrap();
        if open.to_string().contains("CONFIG SET replica-priority 0") {
            return;
        }
        world.nodes[replica].signal(Signal::CONT).unwrap();
    }
    panic!("the stalls hide that the replica is empty");
}

#[tokio::test]
async fn a_replica_that_came_back_empty_and_cannot_sync_is_told_as_a_danger() {
    let (mut watched, primary) = filled().await;
    restart_locked_out(&mut watched.world, 1 - primary).await;
    advises(&watched.world, "unfit_replica", "CONFIG SET replica-priority 0").await;

    let failure = json!({ "fail": { "nodes": [watched.world.nodes[primary].address()] } });
    let path = format!("{TOPOLOGY}/what-if");
    assert_says(&watched.world.client.post(&path, &failure).await.unwrap(), "and the data is lost");
}

#[tokio::test]
async fn a_new_replica_that_is_still_barred_can_be_removed() {
    let (mut watched, primary) = filled().await;
    let new = watched.add_node(&[("masterauth", "outdated")]).await;
    let (world, node) = (&watched.world, watched.world.nodes[new].address());
    let body =
        json!({ "intent": { "kind": "add_replica", "node": { "address": node, "zone": "c" } } });
    let plan = begin_until(world, &body, "convergence").await;
    call_off(world, &plan, SOON).await;
    assert_eq!(priority(&watched, new), "0");
    carry_out(world, &json!({ "intent": { "kind": "remove_replica", "node": node } })).await;
    assert_eq!(priority(&watched, new), "100");
    assert_eq!(world.ask(primary, &["DBSIZE"]), "100");
}

#[tokio::test]
async fn a_what_if_tells_that_a_replica_with_foreign_data_would_be_promoted() {
    let (mut watched, primary) = filled().await;
    let outsider = watched.add_node(&[("repl-diskless-sync-delay", "0")]).await;
    for sentinel in 0..3 {
        // After this time they would take the replica back.
        watched.ask(sentinel, &["SENTINEL", "SET", "orders", "failover-timeout", "180000"]);
    }
    let (world, port) = (&watched.world, watched.world.nodes[outsider].port().to_string());
    fill(world, outsider, 300, 1);
    assert_eq!(world.ask(1 - primary, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    advises(world, "unfit_replica", "another deployment").await;
    let failure = json!({ "fail": { "nodes": [world.nodes[primary].address()] } });
    let answer = world.client.post(&format!("{TOPOLOGY}/what-if"), &failure).await.unwrap();
    assert!(answer.to_string().contains("and the data is lost"), "{answer:#}");
}
