//! Primaries that fail or come back while a change of members is unfinished.

use std::io::Write;
use std::net::TcpStream;

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{
    SOON, fill, fill_both, filled_pair, force_failover, found, holds, is_seen_with, pair,
    replace_slowly, told,
};
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, begin_until, carry_out, is_refused, phase, shards,
};
use crate::support::person::Person;
use crate::support::plans::{ends, id, pause, waits_for};
use crate::support::watched::Watched;
use crate::support::world::{World, client_of};
use crate::support::{assert_says, until, until_says};

async fn cancel(world: &World, plan: &str) {
    world.client.post(&format!("/v1/plans/{plan}/cancel"), &json!({})).await.unwrap();
    ends(world, plan, "cancelled", SOON).await;
}

async fn retry(world: &World, plan: &str) {
    let retried = world.client.post(&format!("/v1/plans/{plan}/retry"), &json!({})).await.unwrap();
    ends(world, &id(&retried), "succeeded", SOON).await;
}

/// Reeve's first decision on an automatic failover.
async fn decision(world: &World, is_meant: impl Fn(&Value) -> bool) -> Value {
    until("a decision", SOON, async || {
        let all = world.client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
        let meant = all["items"].as_array().unwrap().iter().find(|item| is_meant(item));
        meant.cloned().ok_or_else(|| all.to_string())
    })
    .await
}

/// A pair in two zones, whose primary was to be replaced by a node in the zone of the replica. Returns the primary, and
/// the cancelled plan.
async fn half_replaced() -> (World, usize, String) {
    let config = [("repl-diskless-sync-delay", "0"), ("repl-ping-replica-period", "1")];
    let world = World::with_lone_nodes(3, &config).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..2), "failover", failover).await;
    let primary = shards(&world).await[0].0;
    fill(&world, primary, 40, 1);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let with = json!({ "address": world.nodes[2].address(), "zone": world.node_specs()[1 - primary]["zone"] });
    let intent =
        json!({ "kind": "replace_node", "node": world.nodes[primary].address(), "with": with });
    let plan = begin_until(&world, &json!({ "intent": intent }), "sync").await;
    cancel(&world, &plan).await;
    holds(&world, 2, 40).await;
    (world, primary, plan)
}

#[tokio::test]
async fn long_a_silent_primary_that_was_to_leave_may_still_live_in_its_zone() {
    let (mut world, primary, _) = half_replaced().await;
    world.nodes[primary].signal(Signal::STOP).unwrap();
    let is_final =
        |item: &Value| item["verdict"] == "acted" || item.to_string().contains("two zones");
    let decision = decision(&world, is_final).await;
    assert_eq!(decision["verdict"], "refused", "{decision:#}");
}

#[tokio::test]
async fn guard_a_retry_does_not_give_up_the_only_copy() {
    let mut world = World::with_lone_nodes(2, &[("rdb-key-save-delay", "100000")]).await;
    world.create(&world.replication("orders", 0..1)).await;
    fill(&world, 0, 600, 1);
    let (node, with) = (world.nodes[0].address(), world.node_specs().remove(1));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    let plan = begin_until(&world, &json!({ "intent": intent }), "sync").await;
    cancel(&world, &plan).await;
    assert_eq!(world.ask(1, &["REPLICAOF", "NO", "ONE"]), "OK");
    world.nodes[0].kill();
    let retried = world.client.post(&format!("/v1/plans/{plan}/retry"), &json!({})).await.unwrap();
    waits_for(&world, &id(&retried), "node").await;
}

#[tokio::test]
async fn long_a_retry_goes_on_without_a_node_that_died_before_it_left() {
    let (mut world, primary, plan) = half_replaced().await;
    world.nodes[primary].kill();
    let failover = told(&world, "failover.completed").await;
    ends(&world, failover["data"]["plan"].as_str().unwrap(), "succeeded", SOON).await;
    retry(&world, &plan).await;
    phase(&world, "steady").await;
    assert_eq!(world.ask(2, &["DBSIZE"]), "40");
}

#[tokio::test]
async fn long_a_former_primary_that_returns_during_a_long_sync_is_demoted_at_once() {
    let (mut world, old, heir) = filled_pair(&[], 2000, 1).await;
    force_failover(&mut world, old, heir).await;
    world.add_lone_nodes(1, &[]).await;
    // The copy outlasts the test.
    assert_eq!(world.ask(heir, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let intent = json!({ "kind": "add_replica", "node": world.node_specs().remove(2) });
    let plan = begin_until(&world, &json!({ "intent": intent }), "sync").await;
    world.nodes[old].restart().await.unwrap();
    world.has_role(old, "slave", SOON).await;
    ends(&world, &plan, "running", SOON).await;
}

#[tokio::test]
async fn long_a_node_that_was_to_leave_and_took_over_is_missed_when_it_dies() {
    let (mut world, primary, replica) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    cancel(&world, &replacing).await;
    holds(&world, 2, 200).await;
    let leaver = world.nodes[replica].address();
    achieve(&world, json!({ "kind": "failover", "to": leaver })).await;
    world.nodes[replica].kill();
    let decision = decision(&world, |item| item["verdict"] == "would_act").await;
    assert_eq!(decision["suspect"], leaver, "{decision:#}");
}

#[tokio::test]
async fn a_primary_that_is_being_replaced_is_still_diagnosed_and_no_plan_passes_over_it() {
    let (mut world, primary, _) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    fill(&world, primary, 2000, 1);
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(2));
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    let plan = begin_until(&world, &json!({ "intent": intent }), "sync").await;

    let settings = json!({ "kind": "apply_settings", "settings": { "timeout": "300" } });
    let body = json!({ "intent": settings, "plan": { "supersede": true } });
    is_refused(&world, &body, &format!("{node} is the primary")).await;
    ends(&world, &plan, "running", SOON).await;

    let delete = "for n = 1, 1900 do redis.call('DEL', 'k' .. n) end";
    world.ask(primary, &["EVAL", delete, "0"]);
    assert_eq!(found(&world, "orders", "lost_data").await["evidence"]["keys_after"], 100);
}

#[tokio::test]
async fn long_a_primary_that_was_to_leave_and_cannot_save_is_reported() {
    let (world, primary, _) = half_replaced().await;
    std::fs::remove_dir_all(world.nodes[primary].dir()).unwrap();
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "save", "1 0"]), "OK");
    assert_eq!(found(&world, "orders", "failed_persistence").await["severity"], "critical");
}

/// A cluster that elects nobody, in which the removal of shard 1 was cancelled. Returns the primary and the replica of that
/// shard, and the plan.
async fn half_removed() -> (World, usize, usize, String) {
    let config = [("cluster-node-timeout", "1500"), ("cluster-replica-no-failover", "yes")];
    let world = World::with_cluster(8, 4, 1, &config).await;
    crate::moves::fill(&world, 1000).await;
    let (primary, replicas) = shards(&world).await.remove(1);
    let intent = json!({ "kind": "remove_shard", "shard": "1" });
    let removal = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    cancel(&world, &removal).await;
    (world, primary, replicas[0], removal)
}

#[tokio::test]
async fn long_a_shard_that_is_lost_while_it_is_being_removed_can_be_given_up() {
    let (mut world, primary, replica, _) = half_removed().await;
    let lost = [primary, replica];
    let ids = lost.map(|node| world.ask(node, &["CLUSTER", "MYID"]));
    world.kill_nodes(lost);
    assert_says(&found(&world, "orders", "no_primary").await["remedy"], "CLUSTER FORGET");
    for node in (0..8).filter(|node| !lost.contains(node)) {
        for id in &ids {
            assert_eq!(world.ask(node, &["CLUSTER", "FORGET", id]), "OK");
        }
    }
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&world, "steady").await;
}

#[tokio::test]
async fn long_a_shard_that_is_being_removed_is_watched_and_can_fail_over() {
    let (mut world, primary, replica, removal) = half_removed().await;
    let (dead, heir) = (world.nodes[primary].address(), world.nodes[replica].address());
    let slots = world.client.get(&format!("{TOPOLOGY}/slots")).await.unwrap();
    assert_eq!(slots["shards"][3]["primary"], dead, "{slots:#}");
    Person::of(&world)
        .says("status orders")
        .ends(0)
        .tells(&[&format!("leaving:  {dead} still serves")]);
    let loss = json!({ "fail": { "nodes": [dead, heir] } });
    let impact = world.client.post(&format!("{TOPOLOGY}/what-if"), &loss).await.unwrap();
    assert_eq!(impact["outcome"], "data_unavailable", "{impact:#}");

    world.nodes[primary].kill();
    found(&world, "orders", "no_primary").await;
    let intent = json!({ "kind": "failover", "shard": "1", "method": "force" });
    let plan = json!({ "accept": [format!("lost_writes:{dead}")] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    assert_eq!(told(&world, "failover.completed").await["data"]["new_primary"], heir);
    retry(&world, &removal).await;
    let keys = |(primary, _): (usize, _)| world.ask(primary, &["DBSIZE"]).parse::<u32>().unwrap();
    assert_eq!(shards(&world).await.into_iter().map(keys).sum::<u32>(), 1000);
}

#[tokio::test]
async fn long_an_outage_is_reported_while_a_plan_is_paused() {
    let (world, primary, _) = pair(&[]).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let plan = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    pause(&world, &plan, SOON).await;
    assert_eq!(world.ask(primary, &["CLIENT", "PAUSE", "90000", "WRITE"]), "OK");
    let mut writer = TcpStream::connect(world.nodes[primary].address()).unwrap();
    writer.write_all(b"SET k v\r\n").unwrap();
    found(&world, "orders", "paused_writes").await;
}

/// A pair with ten keys and automatic failover, whose rolling restart waits for a person. Returns the primary too.
async fn awaiting_restart() -> (World, usize) {
    let world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..2), "failover", failover).await;
    let primary = shards(&world).await[0].0;
    fill_both(&world, primary, 1 - primary, 10, 1).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let plan = world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap();
    waits_for(&world, &id(&plan), "operator").await;
    (world, primary)
}

async fn put(world: &World, body: &Value) {
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan = world.client.put(TOPOLOGY, body, tag.as_deref()).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
}

#[tokio::test]
async fn long_a_plan_that_resumes_after_a_corrected_login_holds_up_no_automatic_failover() {
    let (mut world, primary) = awaiting_restart().await;
    world.store_password("all", "word").await;
    for node in 0..2 {
        world.ask(node, &["CONFIG", "SET", "masterauth", "word", "requirepass", "word"]);
        world.ask(node, &["--no-auth-warning", "-a", "word", "CLIENT", "KILL", "TYPE", "normal"]);
    }
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"] = json!({ "admin": "all", "replication": "all" });
    put(&world, &json!({ "spec": spec })).await;
    told(&world, "plan.resumed").await;
    world.nodes[primary].kill();
    let is_final =
        |item: &Value| item["verdict"] == "acted" || item.to_string().contains("its turn");
    let decision = decision(&world, is_final).await;
    assert_eq!(decision["verdict"], "acted", "{decision:#}");
}

#[tokio::test]
async fn long_nodes_are_watched_while_a_superseding_plan_waits_for_a_silent_one() {
    let (mut world, primary) = awaiting_restart().await;
    world.add_lone_nodes(1, &[]).await;
    // The keeper stands still until the new node is dead.
    let other = world.another_server().await;
    world.server.signal(Signal::STOP).unwrap();
    let intent = json!({ "kind": "add_replica", "node": world.node_specs().remove(2) });
    let body = json!({ "intent": intent, "plan": { "supersede": true } });
    let plan = client_of(&other).post(PLANS, &body).await;
    world.nodes[2].kill();
    world.server.signal(Signal::CONT).unwrap();
    told(&world, "plan.superseded").await;
    world.nodes[primary].kill();
    // Its own patience would last for a minute.
    ends(&world, &id(&plan.unwrap()), "failed", SOON / 2).await;
    decision(&world, |item| item["verdict"] == "acted").await;
}

#[tokio::test]
async fn long_new_addresses_are_the_same_nodes_also_in_a_spec_that_supersedes_a_plan() {
    let (world, primary) = awaiting_restart().await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    for (number, node) in world.nodes.iter().enumerate() {
        spec["nodes"][number]["address"] = json!(format!("localhost:{}", node.port()));
    }
    put(&world, &json!({ "spec": spec, "plan": { "supersede": true } })).await;
    assert!(told(&world, "node.moved").await["data"]["to"].to_string().contains("localhost"));
    holds(&world, primary, 10).await;
}

#[tokio::test]
async fn long_a_new_replica_that_crashes_in_each_sync_is_not_attached_for_ever() {
    let (mut world, primary, replica) = pair(&[]).await;
    let plan = replace_slowly(&mut world, primary, replica).await;
    for round in 1..=5 {
        until("it is attached", SOON, async || {
            let path = format!("/v1/events?types=plan.step_done&plan={plan}");
            let events = world.client.get(&path).await.unwrap();
            let all = events["items"].as_array().unwrap().iter();
            let done = all.filter(|event| event.to_string().contains("follow:")).count();
            if done == round { Ok(()) } else { Err(events.to_string()) }
        })
        .await;
        world.crash_node(2).await;
    }
    let failed = ends(&world, &plan, "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "no_effect", "{failed:#}");
    holds(&world, replica, 200).await;
}

#[tokio::test]
async fn a_retry_that_was_cancelled_before_it_began_can_be_retried() {
    let (mut world, primary, plan) = half_replaced().await;
    // The look before a plan begins waits for the frozen node, so the plan is still queued.
    world.nodes[2].signal(Signal::STOP).unwrap();
    let unbegun = until("a retry is cancelled in time", SOON, async || {
        let retried = world.client.post(&format!("/v1/plans/{plan}/retry"), &json!({})).await;
        let retried = id(&retried.unwrap());
        cancel(&world, &retried).await;
        let ended = ends(&world, &retried, "cancelled", SOON).await;
        if ended["started_at"].is_null() { Ok(retried) } else { Err(ended.to_string()) }
    })
    .await;
    world.nodes[2].signal(Signal::CONT).unwrap();
    retry(&world, &unbegun).await;
    assert_eq!(world.ask(primary, &["DBSIZE"]), "0");
    assert_eq!(world.ask(2, &["DBSIZE"]), "40");
}

#[tokio::test]
async fn long_a_series_of_short_plans_does_not_put_a_finding_off() {
    let (mut world, _, replica) = pair(&[]).await;
    world.nodes[replica].kill();
    // A repair waits for a replica that does not count as dead yet. The finding takes ten seconds.
    tokio::time::sleep(std::time::Duration::from_secs(3)).await;
    until("the dead replica is reported", SOON, async || {
        carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
        let open = world.client.get("/v1/findings?rule=unreachable_node").await.unwrap();
        open["items"].get(0).map(|_| ()).ok_or_else(|| open.to_string())
    })
    .await;
}

/// Sends a command to a node with the password `word`.
fn ask_with_login(world: &World, node: usize, command: &[&str]) -> String {
    world.ask(node, &[&["--no-auth-warning", "-a", "word"], command].concat())
}

/// Gives running nodes the password of the new credential `word`, and ends Reeve's connections.
async fn lock_out(world: &World, nodes: &[usize]) {
    world.store_password("word", "word").await;
    for node in nodes {
        assert_eq!(world.ask(*node, &["CONFIG", "SET", "requirepass", "word"]), "OK");
        ask_with_login(world, *node, &["CLIENT", "KILL", "TYPE", "normal"]);
    }
}

/// Names the credential of [`lock_out`] in the spec.
async fn correct_login(world: &World) {
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"] = json!({ "admin": "word", "replication": "word" });
    put(world, &json!({ "spec": spec })).await;
}

#[tokio::test]
async fn long_a_login_is_corrected_while_the_primary_is_dead() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 1).await;
    lock_out(&world, &[replica]).await;
    world.nodes[primary].kill();
    correct_login(&world).await;
    let intent = json!({ "kind": "failover", "method": "force" });
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    assert_eq!(ask_with_login(&world, replica, &["SET", "after", "x"]), "OK");
}

#[tokio::test]
async fn long_a_login_is_corrected_while_a_watched_primary_is_dead() {
    let mut watched = Watched::start(2, 3).await;
    watched.create_with_down_after(600_000).await;
    let primary = watched.primaries()[0];
    let world = &mut watched.world;
    lock_out(world, &[1 - primary]).await;
    world.nodes[primary].kill();
    correct_login(world).await;
}

#[tokio::test]
async fn a_corrected_login_leaves_a_member_with_the_keys_of_another_deployment_alone() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, primary, 10, 1);
    fill(&world, 2, 30, 1);
    world.ask(replica, &["REPLICAOF", "127.0.0.1", &world.nodes[2].port().to_string()]);
    holds(&world, replica, 30).await;
    lock_out(&world, &[primary, replica]).await;
    correct_login(&world).await;
    assert_eq!(ask_with_login(&world, replica, &["DBSIZE"]), "30");
}

#[tokio::test]
async fn long_a_login_is_corrected_while_a_primary_is_still_to_leave() {
    for way_on in ["resume", "retry", "revert"] {
        let (mut world, primary, _) = pair(&[]).await;
        let plan = replace_slowly(&mut world, primary, primary).await;
        let (action, state) =
            if way_on == "resume" { ("pause", "paused") } else { ("cancel", "cancelled") };
        world.client.post(&format!("/v1/plans/{plan}/{action}"), &json!({})).await.unwrap();
        ends(&world, &plan, state, SOON).await;
        lock_out(&world, &[0, 1, 2]).await;
        correct_login(&world).await;

        let nodes = world.client.get("/v1/nodes?topology=orders").await.unwrap();
        assert_eq!(nodes["items"].as_array().unwrap().len(), 3, "the leaver is not released");
        assert_eq!(ask_with_login(&world, primary, &["DBSIZE"]), "200");
        ask_with_login(&world, primary, &["CONFIG", "SET", "rdb-key-save-delay", "0"]);
        ask_with_login(&world, primary, &["CLIENT", "KILL", "TYPE", "replica"]);
        if way_on == "revert" {
            carry_out(&world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
        } else {
            let next = world.client.post(&format!("/v1/plans/{plan}/{way_on}"), &json!({})).await;
            ends(&world, &id(&next.unwrap()), "succeeded", SOON).await;
        }
        let keys = [primary, 2].map(|node| ask_with_login(&world, node, &["DBSIZE"]));
        assert_eq!(keys, if way_on == "revert" { ["200", "0"] } else { ["0", "200"] });
    }
}

#[tokio::test]
async fn long_a_node_with_a_login_of_its_own_is_emptied_when_it_leaves() {
    let (mut world, primary, _) = pair(&[]).await;
    fill(&world, primary, 10, 1);
    for node in 0..2 {
        world.ask(node, &["CONFIG", "SET", "masterauth", "word"]);
    }
    lock_out(&world, &[0, 1]).await;
    let mut before = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    before["credentials"] = json!({ "admin": "word", "nodes": {} });
    put(&world, &json!({ "spec": before })).await;
    world.add_lone_nodes(1, &[("masterauth", "word")]).await;
    assert_eq!(world.ask(2, &["CONFIG", "SET", "requirepass", "own"]), "OK");
    world.store_password("own", "own").await;
    let mut spec = world.replication("orders", 0..3)["spec"].take();
    spec["credentials"] = json!({ "admin": "word", "nodes": { world.nodes[2].address(): "own" } });
    put(&world, &json!({ "spec": spec })).await;

    let intent = json!({ "kind": "replace_spec", "spec": before });
    let problem =
        world.client.post(&format!("{PLANS}/preview"), &json!({ "intent": intent })).await;
    assert!(format!("{problem:?}").contains("keep that entry until"), "{problem:?}");
    carry_out(&world, &json!({ "intent": { "kind": "revert", "version": 2 } })).await;
    let ask = |command| world.ask(2, &["--no-auth-warning", "-a", "own", command]);
    assert!(ask("ROLE").starts_with("slave\n127.0.0.1\n0\n"), "it follows nobody");
    assert_eq!(ask("DBSIZE"), "0");
}

#[tokio::test]
async fn the_removal_of_a_connected_replica_that_cannot_be_read_is_warned_of() {
    let (world, _, replica) = pair(&[]).await;
    lock_out(&world, &[replica]).await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replica].address() });
    let preview =
        world.client.post(&format!("{PLANS}/preview"), &json!({ "intent": intent })).await;
    assert_says(&preview.unwrap()["warnings"], "may go on replicating");
}

#[tokio::test]
async fn long_a_plan_that_waits_for_a_dead_primary_says_not_to_start_it() {
    let (mut world, primary, _) = filled_pair(&[], 10, 1).await;
    is_seen_with(&world, primary, 10).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let plan = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.nodes[primary].kill();
    let why = async || world.get(&format!("/v1/plans/{plan}")).await["waiting"].to_string();
    until_says("the plan warns", SOON, why, "Do not start it before").await;
}
