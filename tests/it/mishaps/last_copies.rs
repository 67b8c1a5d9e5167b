//! A node comes to have the only copy of data, and no plan empties it without consent.

use std::fs;
use std::io::Write;
use std::net::TcpStream;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{
    SOON, add_to_config, advises, fill, fill_both, fill_in_sight, filled_pair, finding_says,
    force_failover, found, holds, is_seen_with, pair, returns_with, save, trio,
};
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, begin_until, carry_out, is_refused, phase, primary_and_two, shards,
};
use crate::support::plans::{ends, id, pause, waits_for};
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{assert_says, until, until_says, until_so};

async fn consent_needed(world: &World, intent: Value) -> Value {
    let body = json!({ "intent": intent });
    world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap()["consent_needed"].take()
}

#[tokio::test]
async fn guard_a_rolling_restart_stops_at_a_replica_that_skips_writes_since_its_restart() {
    let (mut world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["HSET", "order", "state", "open"]), "1");
    holds(&world, replica, 1).await;
    save(&world, replica).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let plan = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    pause(&world, &plan, SOON).await;
    add_to_config(&world, replica, "rename-command HSET \"\"");
    returns_with(&mut world, replica, 1).await;
    assert_eq!(world.ask(primary, &["HSET", "order", "state", "paid"]), "0");
    assert_eq!(world.ask(primary, &["SET", "later", "x"]), "OK");
    holds(&world, replica, 2).await;

    world.client.post(&format!("/v1/plans/{plan}/resume"), &json!({})).await.unwrap();
    assert_eq!(ends(&world, &plan, "failed", SOON).await["error"]["code"], "would_be_emptied");
    assert_eq!(shards(&world).await[0].0, primary);
}

#[tokio::test]
async fn guard_a_former_primary_is_not_emptied_for_a_successor_that_lost_its_keys() {
    // This policy does not make it a cache, since its keys have no TTL.
    let (mut world, old, new) =
        pair(&[("maxmemory", "200mb"), ("maxmemory-policy", "volatile-lru")]).await;
    fill_both(&world, old, new, 1000, 10).await;
    save(&world, old).await;
    // Its snapshot lacks most keys, so that it comes back emptied too.
    fill_in_sight(&world, old, 2500, 10).await;
    holds(&world, new, 2500).await;
    force_failover(&mut world, old, new).await;
    is_seen_with(&world, new, 2500).await;
    world.nodes[new].kill();
    let _ = fs::remove_file(world.nodes[new].dir().join("dump.rdb"));
    world.nodes[new].restart().await.unwrap();
    found(&world, "orders", "emptied_primary").await;

    world.nodes[old].restart().await.unwrap();
    is_seen_with(&world, old, 1000).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(world.ask(old, &["ROLE"]).starts_with("master"));
    advises(&world, "emptied_primary", "Decide whose data counts").await;
    // New keys do not bring the old ones back, however many they are.
    fill_in_sight(&world, new, 3000, 1).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert_eq!(world.ask(old, &["DBSIZE"]), "1000");
    let discard = format!("discard:{}", world.nodes[old].address());
    assert_eq!(consent_needed(&world, json!({ "kind": "repair" })).await, json!([discard]));
}

#[tokio::test]
async fn guard_a_former_primary_is_kept_whatever_the_append_only_files_show() {
    // With a preamble, a second restart hides that a file is new. Without one, an intact file looks like a new one.
    for preamble in ["yes", "no"] {
        let config = [("appendonly", "yes"), ("aof-use-rdb-preamble", preamble)];
        let (mut world, old, new) = pair(&config).await;
        assert_eq!(world.ask(old, &["RPUSH", "jobs", &"job".repeat(500), "last"]), "2");
        holds(&world, new, 1).await;
        force_failover(&mut world, old, new).await;
        is_seen_with(&world, new, 1).await;
        world.nodes[new].kill();
        fs::remove_dir_all(world.nodes[new].dir().join("appendonlydir")).unwrap();
        world.nodes[new].restart().await.unwrap();
        found(&world, "orders", "emptied_primary").await;
        world.nodes[new].restart().await.unwrap();
        let keys = if preamble == "yes" { 0 } else { 500 };
        fill_in_sight(&world, new, keys, 1).await;

        world.nodes[old].restart().await.unwrap();
        advises(&world, "split_brain", "has the last copy").await;
        assert_eq!(world.ask(old, &["LINDEX", "jobs", "1"]), "last", "preamble {preamble}");
    }
}

#[tokio::test]
async fn guard_an_earlier_loss_of_the_primary_does_not_keep_a_restarted_replica_from_following() {
    let mut world = World::new().await;
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    world.add_lone_nodes_of(None, 2, &config, false).await;
    world.create(&world.replication("orders", 0..2)).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let (replica, address) = (replicas[0], world.nodes[replicas[0]].address());
    fill_in_sight(&world, primary, 5000, 1).await;
    world.nodes[primary].kill();
    fs::remove_dir_all(world.nodes[primary].dir().join("appendonlydir")).unwrap();
    world.nodes[primary].restart().await.unwrap();
    fill(&world, primary, 10, 1);
    is_seen_with(&world, replica, 10).await;
    found(&world, "orders", "emptied_primary").await;

    let intent =
        json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": [address] });
    let body =
        json!({ "intent": intent, "plan": { "accept": [format!("lost_writes:{address}")] } });
    let plan = begin_until(&world, &body, "operator").await;
    world.nodes[replica].stop().await;
    world.nodes[replica].restart().await.unwrap();
    ends(&world, &plan, "succeeded", SOON).await;
}

/// Restarts a primary without its files. Its only key is back before Reeve looks.
async fn lose_queue(world: &mut World, node: usize) {
    is_seen_with(world, node, 1).await;
    world.server.signal(Signal::STOP).unwrap();
    world.nodes[node].kill();
    let _ = fs::remove_file(world.nodes[node].dir().join("dump.rdb"));
    let _ = fs::remove_dir_all(world.nodes[node].dir().join("appendonlydir"));
    world.nodes[node].restart().await.unwrap();
    assert_eq!(world.ask(node, &["RPUSH", "jobs", "new"]), "1");
    world.server.signal(Signal::CONT).unwrap();
}

#[tokio::test]
async fn guard_the_loss_of_a_queue_is_noticed_by_a_reeve_that_restarted_meanwhile() {
    let mut world = World::with_replication(1, &[("appendonly", "yes")]).await;
    assert_eq!(world.ask(0, &["RPUSH", "jobs", &"job".repeat(500), "last"]), "2");
    is_seen_with(&world, 0, 1).await;
    world.nodes[0].kill();
    found(&world, "orders", "no_primary").await;
    world.server.sigterm().await;
    world.server.restart().await.unwrap();
    // It has to see the node down once.
    tokio::time::sleep(Duration::from_secs(3)).await;

    world.server.signal(Signal::STOP).unwrap();
    fs::remove_dir_all(world.nodes[0].dir().join("appendonlydir")).unwrap();
    world.nodes[0].restart().await.unwrap();
    assert_eq!(world.ask(0, &["RPUSH", "jobs", "new"]), "1");
    world.server.signal(Signal::CONT).unwrap();
    finding_says(&world, "lost_data", "/title", "lost all its data").await;
}

#[tokio::test]
async fn guard_the_loss_of_a_queue_is_noticed_although_its_key_is_back_at_once() {
    for appendonly in ["no", "yes"] {
        let (mut world, old, new) = pair(&[("appendonly", appendonly)]).await;
        assert_eq!(world.ask(old, &["RPUSH", "jobs", &"job".repeat(500), "last"]), "2");
        holds(&world, new, 1).await;
        save(&world, old).await;
        force_failover(&mut world, old, new).await;
        lose_queue(&mut world, new).await;
        finding_says(&world, "lost_data", "/title", "lost all its data").await;

        // Another restart, now with its files, does not make Reeve forget the loss.
        let seen = async || world.get(&format!("{TOPOLOGY}/observation")).await.to_string();
        until_says("it is noted", SOON, seen, "successor_emptied").await;
        save(&world, new).await;
        world.restart_nodes([new, old]).await;
        advises(&world, "split_brain", "Decide whose data counts").await;
        tokio::time::sleep(Duration::from_secs(3)).await;
        assert_eq!(world.ask(old, &["LINDEX", "jobs", "1"]), "last");
        let intent =
            json!({ "kind": "failover", "method": "force", "to": world.nodes[old].address() });
        let accept = consent_needed(&world, intent.clone()).await;
        carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
        until("the queue is copied", SOON, async || {
            match world.ask(new, &["LINDEX", "jobs", "1"]) {
                job if job == "last" => Ok(()),
                job => Err(job),
            }
        })
        .await;
    }
}

#[tokio::test]
async fn guard_a_former_primary_keeps_its_keys_if_its_successor_was_emptied_while_reeve_was_down() {
    let (mut world, old, new) = filled_pair(&[], 100, 1).await;
    save(&world, old).await;
    force_failover(&mut world, old, new).await;
    world.server.kill9();
    world.nodes[new].kill();
    let _ = fs::remove_file(world.nodes[new].dir().join("dump.rdb"));
    world.restart_nodes([new, old]).await;
    fill(&world, new, 200, 1);
    world.server.restart().await.unwrap();
    advises(&world, "split_brain", "Decide whose data counts").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.ask(old, &["DBSIZE"]), "100");
    let discard = format!("discard:{}", world.nodes[old].address());
    let (intent, plan) = (json!({ "kind": "repair" }), json!({ "accept": [discard] }));
    assert_eq!(consent_needed(&world, intent.clone()).await, plan["accept"]);
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    holds(&world, old, 200).await;
}

#[tokio::test]
async fn guard_a_successor_whose_statistics_were_reset_is_not_taken_for_restarted() {
    let (mut world, old, new) = filled_pair(&[("repl-backlog-ttl", "1")], 100, 1).await;
    save(&world, old).await;
    force_failover(&mut world, old, new).await;
    fill(&world, new, 200, 1);
    world.mentions(new, &["INFO", "replication"], "repl_backlog_active:0", SOON).await;
    assert_eq!(world.ask(new, &["CONFIG", "RESETSTAT"]), "OK");
    returns_with(&mut world, old, 200).await;
}

#[tokio::test]
async fn a_replica_that_is_ahead_of_one_promoted_by_hand_leaves_only_by_consent() {
    let mut world = trio().await;
    let (primary, behind, ahead) = primary_and_two(&world).await;
    fill_both(&world, primary, behind, 100, 10).await;
    world.nodes[behind].signal(Signal::STOP).unwrap();
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    fill_both(&world, primary, ahead, 1000, 10).await;
    world.nodes[primary].kill();
    world.nodes[behind].signal(Signal::CONT).unwrap();
    assert_eq!(world.ask(behind, &["REPLICAOF", "NO", "ONE"]), "OK");
    let seen = async || shards(&world).await[0].0;
    until_so("the promotion is seen", SOON, seen, |now| *now == behind).await;
    let node = world.nodes[ahead].address();
    let needed = consent_needed(&world, json!({ "kind": "remove_replica", "node": node })).await;
    assert!(needed.to_string().contains(&format!("discard:{node}")), "{needed}");
}

#[tokio::test]
async fn guard_an_append_only_file_that_a_primary_did_not_read_is_replaced_only_by_consent() {
    let mut world = World::with_replication(1, &[("save", "")]).await;
    fill(&world, 0, 1000, 10);
    achieve(&world, json!({ "kind": "apply_settings", "settings": { "appendonly": "yes" } })).await;
    is_seen_with(&world, 0, 1000).await;
    add_to_config(&world, 0, "appendonly no");
    world.nodes[0].restart().await.unwrap();
    found(&world, "orders", "emptied_primary").await;
    let discard = format!("discard:{}", world.nodes[0].address());
    assert_eq!(consent_needed(&world, json!({ "kind": "repair" })).await, json!([discard]));
}

#[tokio::test]
async fn guard_a_primary_is_replaced_while_one_of_its_replicas_is_dead() {
    let mut world = trio().await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 100, 10);
    world.nodes[replicas[0]].kill();
    phase(&world, "degraded").await;
    let (old, new) = (world.nodes[primary].address(), world.node_specs().remove(3));
    let intent = json!({ "kind": "replace_node", "node": old, "with": new });
    let plan = carry_out(&world, &json!({ "intent": intent })).await;
    assert!(plan["warnings"].to_string().contains("left_apart"), "{plan:#}");
    holds(&world, 3, 100).await;
}

/// Restarts a primary without its keys, as a replica of whatever is at `port`.
async fn restart_empty_as_replica(world: &mut World, primary: usize, port: u16, advice: &str) {
    fill_both(world, primary, 1 - primary, 100, 10).await;
    world.nodes[primary].kill();
    add_to_config(world, primary, &format!("replicaof 127.0.0.1 {port}"));
    world.nodes[primary].restart().await.unwrap();
    let words = format!("{advice} {}", world.nodes[1 - primary].address());
    advises(world, "no_primary", &words).await;
}

#[tokio::test]
async fn guard_no_advice_promotes_a_primary_that_came_back_empty_with_a_stale_replicaof() {
    let (mut world, primary, replica) = pair(&[]).await;
    let closed = reeve::servers::free_port().unwrap();
    restart_empty_as_replica(&mut world, primary, closed.number(), "Go on with").await;
    let intent =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[replica].address() });
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    holds(&world, primary, 100).await;
}

#[tokio::test]
async fn guard_no_advice_promotes_a_primary_that_came_back_empty_as_its_own_replica() {
    let mut watched = Watched::start(2, 3).await;
    watched.create_with_down_after(60_000).await;
    let primary = watched.primaries()[0];
    let own = watched.world.nodes[primary].port();
    restart_empty_as_replica(&mut watched.world, primary, own, "force a failover to").await;
}

#[tokio::test]
async fn guard_updates_that_a_former_primary_undoes_are_told_of() {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 100, 10).await;
    force_failover(&mut world, primary, replica).await;
    fill(&world, replica, 100, 20);
    tokio::time::sleep(Duration::from_secs(4)).await;
    // Both start with the roles of their original files.
    world.nodes[replica].kill();
    add_to_config(&world, replica, &format!("replicaof 127.0.0.1 {}", world.nodes[primary].port()));
    world.restart_nodes([replica, primary]).await;
    finding_says(&world, "lost_data", "/title", "older data").await;
}

/// A node is such a member from the request that adds it until its plan has attached it.
#[tokio::test]
async fn guard_a_blank_member_does_not_lead_because_the_primary_dies() {
    let (mut world, primary, blank) = pair(&[("appendonly", "yes")]).await;
    assert_eq!(world.ask(blank, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(blank, &["CONFIG", "REWRITE"]), "OK");
    world.nodes[blank].kill();
    let _ = fs::remove_file(world.nodes[blank].dir().join("dump.rdb"));
    world.nodes[blank].restart().await.unwrap();
    fill_in_sight(&world, primary, 100, 1).await;
    // A server tells its uptime in whole seconds.
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.nodes[primary].kill();
    found(&world, "orders", "no_primary").await;
    assert_eq!(world.get("/v1/topologies/orders/endpoints").await["write"], json!([]));
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[primary].address() });
    is_refused(&world, &json!({ "intent": intent }), "would go on empty").await;
}

#[tokio::test]
async fn guard_nobody_is_asked_to_restart_a_primary_that_is_silent_out_of_turn() {
    let (mut world, primary, _) = pair(&[]).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let plan = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.nodes[primary].signal(Signal::STOP).unwrap();
    let waiting = waits_for(&world, &plan, "node").await;
    assert_eq!(waiting["waiting"]["nodes"], json!([world.nodes[primary].address()]));
}

#[tokio::test]
async fn guard_a_dead_node_without_replicas_is_replaced_only_if_it_kept_nothing_on_disk() {
    for appends in ["yes", "no"] {
        let mut world = World::with_lone_nodes(2, &[("appendonly", appends)]).await;
        world.create(&world.replication("orders", 0..1)).await;
        fill_in_sight(&world, 0, 100, 1).await;
        if appends == "no" {
            found(&world, "orders", "no_persistence").await;
        }
        world.nodes[0].kill();
        found(&world, "orders", "no_primary").await;
        let (dead, new) = (world.nodes[0].address(), world.node_specs().remove(1));
        let body = json!({ "intent": { "kind": "replace_node", "node": dead, "with": new } });
        if appends == "yes" {
            is_refused(&world, &body, "would go on empty").await;
        } else {
            carry_out(&world, &body).await;
        }
    }
}

/// Kills a node, and starts it without its data files.
pub(super) async fn restart_empty(world: &mut World, node: usize) {
    world.nodes[node].kill();
    let dir = world.nodes[node].dir();
    let _ = fs::remove_file(dir.join("dump.rdb"));
    let _ = fs::remove_file(dir.join("appendonly.aof"));
    let _ = fs::remove_dir_all(dir.join("appendonlydir"));
    world.nodes[node].restart().await.unwrap();
}

/// Asks for the user `copier` as the replication login, and returns the refusal.
pub(super) async fn refused_to_set_login(world: &World) -> String {
    world.store_login("copier", "copier", "word").await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"] = json!({ "replication": "copier" });
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let answer = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await;
    format!("{:?}", answer.unwrap_err())
}

#[tokio::test]
async fn guard_a_locked_out_replica_stays_the_only_copy_however_much_its_emptied_primary_takes() {
    for appends in ["no", "yes"] {
        let config = [("appendonly", appends), ("user", "copier on >word +@all")];
        // In any other mode the replica is held back.
        let mut world = World::with_lone_nodes(2, &config).await;
        let off = json!({ "mode": "off" });
        world.create_with(world.replication("orders", 0..2), "failover", off).await;
        let primary = shards(&world).await[0].0;
        let replica = 1 - primary;
        fill_both(&world, primary, replica, 100, 1).await;
        is_seen_with(&world, primary, 100).await;
        assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
        restart_empty(&mut world, primary).await;
        found(&world, "orders", "emptied_primary").await;
        fill(&world, primary, 300, 2);
        let problem = refused_to_set_login(&world).await;
        let discard = format!("discard:{}", world.nodes[replica].address());
        assert!(problem.contains(&discard), "{problem}");
    }
}

#[tokio::test]
async fn guard_a_replica_that_has_copied_its_emptied_primary_is_no_only_copy_after_a_restart() {
    let (mut world, primary, replica) = pair(&[("appendonly", "yes")]).await;
    fill_in_sight(&world, primary, 100, 1).await;
    restart_empty(&mut world, primary).await;
    found(&world, "orders", "emptied_primary").await;
    fill_both(&world, primary, replica, 20, 1).await;
    world.nodes[replica].stop().await;
    add_to_config(&world, replica, "masterauth outdated");
    world.nodes[replica].restart().await.unwrap();
    found(&world, "orders", "cut_off_replica").await;
    let finding = found(&world, "orders", "emptied_primary").await;
    assert!(!finding["remedy"].to_string().contains("take over"), "{finding:#}");
}

#[tokio::test]
async fn guard_a_locked_out_replica_that_was_down_stays_the_only_copy_when_its_sibling_has_copied()
{
    let config = [
        ("appendonly", "yes"),
        ("repl-diskless-sync-delay", "0"),
        ("user", "copier on >word +@all"),
    ];
    let mut world = World::with_replication(3, &config).await;
    let (primary, locked_out, sibling) = primary_and_two(&world).await;
    fill_both(&world, primary, locked_out, 100, 1).await;
    is_seen_with(&world, primary, 100).await;
    world.nodes[locked_out].stop().await;
    restart_empty(&mut world, primary).await;
    found(&world, "orders", "emptied_primary").await;
    fill_both(&world, primary, sibling, 80, 2).await;

    add_to_config(&world, locked_out, "masterauth outdated");
    world.nodes[locked_out].restart().await.unwrap();
    advises(&world, "emptied_primary", "take over").await;
    let problem = refused_to_set_login(&world).await;
    let discard = format!("discard:{}", world.nodes[locked_out].address());
    assert!(problem.contains(&discard), "{problem}");
}

#[tokio::test]
async fn guard_a_stale_replica_is_no_only_copy_because_its_primary_was_seen_loading() {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 5000, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    world.ask(primary, &["BGREWRITEAOF"]);
    until("the file is rewritten", SOON, async || {
        match world.ask(primary, &["INFO", "persistence"]) {
            info if info.contains("aof_rewrite_in_progress:0")
                && info.contains("aof_rewrite_scheduled:0") =>
            {
                Ok(())
            }
            info => Err(info),
        }
    })
    .await;
    world.nodes[primary].stop().await;
    add_to_config(
        &world,
        primary,
        "key-load-delay 700\nloading-process-events-interval-bytes 1024",
    );
    returns_with(&mut world, primary, 5000).await;
    advises(&world, "cut_off_replica", "It logs in with `masterauth`").await;
}

/// A request to create a deployment of one node, whose only key may be deleted.
async fn create_over_one_key() -> (World, Value) {
    let world = World::with_lone_nodes(1, &[]).await;
    assert_eq!(world.ask(0, &["SET", "visits", "1000000"]), "OK");
    let mut body = world.replication("orders", 0..1);
    body["reset_nodes"] = json!(true);
    body["plan"] = json!({ "accept": [format!("flush:{}", world.nodes[0].address())] });
    (world, body)
}

#[tokio::test]
async fn a_create_empties_its_primary_once_although_a_client_keeps_writing() {
    let (world, body) = create_over_one_key().await;
    let (address, (stop, stopped)) = (world.nodes[0].address(), mpsc::channel::<()>());
    let writer = thread::spawn(move || {
        while stopped.recv_timeout(Duration::from_millis(1)) == Err(RecvTimeoutError::Timeout) {
            // The reset closes connections, so errors are expected.
            let _ =
                TcpStream::connect(&address).and_then(|mut to| to.write_all(b"INCR visits\r\n"));
        }
    });
    let plan = world.client.create_topology(&body, Some(60)).await;
    drop(stop);
    writer.join().unwrap();
    assert_eq!(plan.unwrap()["state"], "succeeded");
    assert_says(&world.ask(0, &["INFO", "commandstats"]), "cmdstat_flushall:calls=1,");
}

#[tokio::test]
async fn a_corrected_spec_keeps_what_was_written_after_a_failed_create() {
    let (world, mut body) = create_over_one_key().await;
    body["spec"]["settings"] = json!({ "maxmemory-policy": "oldest-first" });
    let plan = id(&world.client.post("/v1/topologies", &body).await.unwrap());
    ends(&world, &plan, "failed", SOON).await;
    assert_eq!(world.ask(0, &["INCR", "visits"]), "1");

    body["spec"]["settings"] = json!({ "maxmemory-policy": "allkeys-lru" });
    super::put(&world, &body["spec"]).await;
    assert_eq!(world.ask(0, &["GET", "visits"]), "1");
}
