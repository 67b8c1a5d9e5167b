//! Nodes that fail while one is being replaced or removed.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::json;

use super::{
    SOON, fill, fill_both, filled_pair, found, holds, is_seen_with, pair, replace_slowly,
    returns_with, save, trio,
};
use crate::remedies::advice_of;
use crate::support::orders::{
    PLANS, achieve, carry_out, is_refused, phase, primary_and_two, refused, shards,
};
use crate::support::plans::{call_off, ends, id, waits_for};
use crate::support::watched::{NAME, Watched};
use crate::support::world::{SHORT_LEASE, World, client_of};
use crate::support::{until, until_says};

#[tokio::test]
async fn long_a_primary_that_is_to_be_replaced_is_not_missed_while_it_is_copied() {
    let (mut world, primary, _) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    // The copy takes 16 seconds, and a missing primary is told after 10.
    fill(&world, primary, 160, 1);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(2));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    let plan = world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(world.get("/v1/findings?rule=no_primary").await["items"], json!([]));
}

#[tokio::test]
async fn a_dissolve_that_a_dead_replica_stops_names_a_way_on_that_works() {
    let (mut world, _, replica) = pair(&[]).await;
    let node = world.nodes[replica].address();
    world.nodes[replica].kill();
    let dissolve = json!({ "intent": { "kind": "dissolve" } });
    let problem = refused(&world, &dissolve).await;
    assert!(problem.offers.is_empty(), "{problem:?}");
    assert!(format!("{problem:?}").contains("(remove_replica)"), "{problem:?}");
    let (intent, plan) = (
        json!({ "kind": "remove_replica", "node": node }),
        json!({ "accept": ["redundancy:shard-0"] }),
    );
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    carry_out(&world, &dissolve).await;
}

/// A replica was being replaced when its primary died, and has taken over. Returns the numbers of both, and that plan.
async fn led_by_a_leaver() -> (World, usize, usize, String) {
    let (mut world, primary, replica) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    call_off(&world, &replacing, SOON).await;
    world.nodes[primary].kill();
    let (dead, heir) = (world.nodes[primary].address(), world.nodes[replica].address());
    // The child that writes the copy keeps the links open for a while, so that the primary seems to hang at first.
    let advice = async || advice_of(&found(&world, "orders", "no_primary").await);
    until_says("the replica is named", SOON, advice, &heir).await;

    let intent = json!({ "kind": "failover", "shard": "0", "method": "force", "to": heir });
    let plan = json!({ "accept": [format!("lost_writes:{dead}")] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    phase(&world, "degraded").await;
    (world, primary, replica, replacing)
}

#[tokio::test]
async fn long_a_replica_that_is_being_replaced_takes_over_from_a_primary_that_dies() {
    let (world, _, replica, _) = led_by_a_leaver().await;
    let intent = json!({ "kind": "revert", "version": 1 });
    let problem = refused(&world, &json!({ "intent": intent })).await;
    assert_eq!(problem.hazards[0].id, "redundancy:shard-0", "the new node is the last replica");
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    assert_eq!(shards(&world).await[0].0, replica);
    assert_eq!(world.ask(replica, &["DBSIZE"]), "200");
}

#[tokio::test]
async fn long_an_old_primary_follows_the_node_that_took_over_although_that_was_to_leave() {
    let (mut world, old, heir, replacing) = led_by_a_leaver().await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    returns_with(&mut world, old, 201).await;
    phase(&world, "steady").await;
    assert_eq!(shards(&world).await[0].0, heir);

    let settings = json!({ "kind": "apply_settings", "settings": { "maxmemory": "1gb" } });
    let problem = format!("{:?}", refused(&world, &json!({ "intent": settings })).await);
    assert!(problem.contains("was to take it out") && problem.contains(&replacing), "{problem}");
    let retry = format!("/v1/plans/{replacing}/retry");
    let plan = world.client.post(&retry, &json!({})).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(world.ask(shards(&world).await[0].0, &["DBSIZE"]), "201");
    assert_eq!(world.ask(heir, &["DBSIZE"]), "0");
}

#[tokio::test]
async fn long_a_proposal_that_is_cancelled_brings_no_node_back() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 10, 1);
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replicas[0]].address() });
    let proposal = json!({ "intent": intent, "plan": { "start": false } });
    let proposal = id(&world.client.post(PLANS, &proposal).await.unwrap());
    carry_out(&world, &json!({ "intent": intent })).await;
    assert_eq!(world.ask(replicas[0], &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&world, replicas[0], 20, 1);
    world.client.post(&format!("/v1/plans/{proposal}/cancel"), &json!({})).await.unwrap();
    tokio::time::sleep(Duration::from_secs(4)).await;
    assert_eq!(shards(&world).await, [(primary, vec![replicas[1]])]);
}

#[tokio::test]
async fn long_a_revert_does_not_leave_fewer_replicas_than_writes_need() {
    let (mut world, primary, replica) = pair(&[("min-replicas-to-write", "1")]).await;
    world.add_lone_nodes(1, &[]).await;
    achieve(&world, json!({ "kind": "add_replica", "node": world.node_specs().remove(2) })).await;
    world.nodes[replica].kill();
    phase(&world, "degraded").await;
    let body = json!({ "intent": { "kind": "revert", "version": 1 }, "plan": { "accept_hazard": "outage" } });
    is_refused(&world, &body, "would take no writes").await;
    assert_eq!(world.ask(primary, &["SET", "still", "x"]), "OK");
}

#[tokio::test]
async fn guard_a_replica_with_the_only_copy_is_not_emptied_when_it_is_replaced() {
    let (mut world, primary, replica) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    // It cannot log in any more, and so does not copy the emptiness.
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masteruser", "nobody"]), "OK");
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.nodes[primary].kill();
    let _ = std::fs::remove_file(world.nodes[primary].dir().join("dump.rdb"));
    world.nodes[primary].restart().await.unwrap();
    let failed = ends(&world, &replacing, "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "node_has_keys", "{failed:#}");
    assert_eq!(world.ask(replica, &["DBSIZE"]), "200");
}

#[tokio::test]
async fn long_a_replica_that_is_cut_off_can_be_replaced() {
    let (mut world, primary, replica) = filled_pair(&[], 100, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masteruser", "nobody"]), "OK");
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    phase(&world, "degraded").await;
    world.add_lone_nodes(1, &[]).await;
    let (node, with) = (world.nodes[replica].address(), world.node_specs().remove(2));
    achieve(&world, json!({ "kind": "replace_node", "node": node, "with": with })).await;
    holds(&world, 2, 100).await;
}

#[tokio::test]
async fn guard_the_last_replica_is_not_emptied_while_its_primary_is_dead() {
    let (mut world, primary, replica) = filled_pair(&[], 100, 1).await;
    assert_eq!(world.ask(primary, &["SAVE"]), "OK");
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replica].address() });
    let body = json!({ "intent": intent, "plan": { "accept": ["redundancy:shard-0"] } });
    // Another instance takes the request, and begins with it when the lease of the first has run out.
    let second = world.another_server().await;
    world.server.kill9();
    world.client = client_of(&second);
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    world.nodes[primary].kill();
    until("the plan waits", SOON, async || {
        let plan = crate::support::plans::plan(&world, &plan).await?;
        if plan["waiting_for"] == "node" { Ok(()) } else { Err(plan.to_string()) }
    })
    .await;
    assert_eq!(world.ask(replica, &["DBSIZE"]), "100");
    world.nodes[primary].restart().await.unwrap();
    ends(&world, &plan, "succeeded", SOON).await;
    assert_eq!([primary, replica].map(|node| world.ask(node, &["DBSIZE"])), ["100", "0"]);
}

#[tokio::test]
async fn long_the_last_replica_that_lives_leaves_with_a_warning() {
    let mut world = trio().await;
    let (_, replicas) = shards(&world).await.remove(0);
    world.nodes[replicas[0]].kill();
    phase(&world, "degraded").await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replicas[1]].address() });
    let plan = carry_out(&world, &json!({ "intent": intent })).await;
    assert!(plan["warnings"].to_string().contains("keeps are dead"), "{plan:#}");
}

#[tokio::test]
async fn guard_a_backup_that_copies_a_node_is_not_emptied_with_it() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    fill_both(&world, primary, replica, 100, 1).await;
    world.follow(2, replica);
    holds(&world, 2, 100).await;

    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replica].address() });
    let remove = json!({ "intent": intent, "plan": { "accept_hazard": "redundancy_loss" } });
    let problem = refused(&world, &remove).await;
    assert!(problem.errors[0].detail.contains("would be emptied with it"), "{problem:?}");
    assert_eq!(world.ask(2, &["REPLICAOF", "NO", "ONE"]), "OK");
    carry_out(&world, &remove).await;
    assert_eq!(world.ask(2, &["DBSIZE"]), "100");
}

#[tokio::test]
async fn long_a_backup_is_not_taken_for_a_dead_member() {
    let mut world = trio().await;
    let replicas = shards(&world).await.remove(0).1;
    world.add_lone_nodes(1, &[]).await;
    fill(&world, shards(&world).await[0].0, 100, 1);
    let port = world.nodes[replicas[0]].port().to_string();
    assert_eq!(world.ask(3, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    holds(&world, 3, 100).await;
    world.nodes[replicas[1]].kill();
    phase(&world, "degraded").await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replicas[0]].address() });
    let remove = json!({ "intent": intent, "plan": { "accept_hazard": "redundancy_loss" } });
    let problem = refused(&world, &remove).await;
    assert!(problem.errors[0].detail.contains("would be emptied with it"), "{problem:?}");
}

#[tokio::test]
async fn long_a_backup_that_sentinels_know_follows_the_successor_of_a_replaced_primary() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let backup = watched.add_node(&[("replica-priority", "0")]).await;
    let newcomer = watched.add_node(&[]).await;
    let world = &watched.world;
    fill(world, primary, 100, 1);
    world.follow(backup, primary);
    holds(world, backup, 100).await;
    watched.becomes_complete(&[0, 1, 2], 2).await;
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(newcomer));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    carry_out(world, &json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } }))
        .await;
    assert_eq!(world.ask(backup, &["DBSIZE"]), "100");
}

/// Removes a replica while one client goes on writing to it and another one listens there.
async fn remove_with_stale_clients(world: &World, primary: usize, leaver: usize) {
    fill_both(world, primary, leaver, 5, 1).await;
    let node = world.nodes[leaver].address();
    let mut subscriber = TcpStream::connect(&node).unwrap();
    subscriber.write_all(b"SUBSCRIBE news\r\n").unwrap();
    let (stop, stopped) = mpsc::channel::<()>();
    let address = node.clone();
    let writer = thread::spawn(move || {
        for number in 0.. {
            if stopped.recv_timeout(Duration::from_millis(5)) != Err(RecvTimeoutError::Timeout) {
                return;
            }
            let mut client = TcpStream::connect(&address).unwrap();
            _ = write!(client, "SET stale{number} x\r\nQUIT\r\n");
            _ = client.read_to_end(&mut vec![]);
        }
    });
    achieve(world, json!({ "kind": "remove_replica", "node": node })).await;
    drop(stop);
    writer.join().unwrap();
    assert_eq!([primary, leaver].map(|node| world.ask(node, &["EXISTS", "k1"])), ["1", "0"]);
    assert_eq!(world.ask(leaver, &["DBSIZE"]), "0");
    assert!(world.ask(leaver, &["SET", "stale", "x"]).contains("READONLY"));
    subscriber.set_read_timeout(Some(SOON)).unwrap();
    subscriber.read_to_end(&mut vec![]).unwrap();
    phase(world, "steady").await;
}

#[tokio::test]
async fn long_clients_that_stay_with_a_leaver_do_not_make_it_a_second_primary() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    remove_with_stale_clients(&world, primary, replicas[0]).await;

    let watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    remove_with_stale_clients(&watched.world, primary, (primary + 1) % 3).await;
}

#[tokio::test]
async fn long_a_leaver_that_would_write_over_the_snapshot_of_another_node_needs_consent() {
    let config = [("enable-protected-configs", "yes"), ("save", "3600 1")];
    let world = World::with_replication(3, &config).await;
    let (primary, leaver, _) = primary_and_two(&world).await;
    fill_both(&world, primary, leaver, 10, 1).await;
    let dir = world.nodes[primary].dir().display().to_string();
    assert_eq!(world.ask(leaver, &["CONFIG", "SET", "dir", &dir]), "OK");
    let node = world.nodes[leaver].address();
    let body = json!({ "intent": { "kind": "remove_replica", "node": node } });
    assert_eq!(refused(&world, &body).await.hazards[0].id, format!("snapshot:{node}"));
}

#[tokio::test]
async fn long_a_replica_that_never_had_a_link_leaves_although_clients_write_to_it() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let leaver = replicas[0];
    fill_both(&world, primary, leaver, 5, 1).await;
    save(&world, leaver).await;
    assert_eq!(world.ask(leaver, &["CONFIG", "SET", "masterauth", "refused"]), "OK");
    assert_eq!(world.ask(leaver, &["CONFIG", "REWRITE"]), "OK");
    world.nodes[leaver].restart().await.unwrap();
    remove_with_stale_clients(&world, primary, leaver).await;
}

#[tokio::test]
async fn the_removal_of_a_writable_replica_needs_consent_to_its_own_keys() {
    let world = trio().await;
    let replica = shards(&world).await[0].1[0];
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    fill(&world, replica, 10, 1);
    let body =
        json!({ "intent": { "kind": "remove_replica", "node": world.nodes[replica].address() } });
    is_refused(&world, &body, "holds 10 keys more than").await;
}

#[tokio::test]
async fn long_a_full_primary_is_succeeded_by_the_larger_node_that_replaces_it() {
    let (mut world, primary, replica) = filled_pair(&[], 1000, 10_000).await;
    world.tell([primary, replica], &["CONFIG", "SET", "maxmemory", "8mb"]);
    world.add_lone_nodes(1, &[("maxmemory", "64mb")]).await;
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(2));
    achieve(&world, json!({ "kind": "replace_node", "node": node, "with": with })).await;
    assert_eq!(world.ask(2, &["SET", "since", "x"]), "OK");
    holds(&world, replica, 1001).await;
}

#[tokio::test]
async fn long_an_old_removal_is_not_retried_on_a_node_that_another_topology_has_by_now() {
    let (mut world, primary, replica) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    call_off(&world, &replacing, SOON).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 3, 7, 1);
    world.follow(replica, 3);
    holds(&world, replica, 7).await;
    holds(&world, 2, 200).await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let adoption = json!({ "name": "other", "seeds": [world.nodes[3].address()] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    let retried = world.client.post(&format!("/v1/plans/{replacing}/retry"), &json!({})).await;
    assert_eq!(retried.unwrap_err().code(), Some("unsettled"));
    assert_eq!(world.ask(replica, &["DBSIZE"]), "7");
}

#[tokio::test]
async fn long_a_primary_that_was_to_leave_counts_for_survival_and_is_emptied_by_a_dissolve() {
    let (mut world, primary, _) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, primary).await;
    call_off(&world, &replacing, SOON).await;
    holds(&world, 2, 200).await;
    let failure = json!({ "fail": { "zones": [world.node_specs()[primary]["zone"]] } });
    let impact = world.client.post("/v1/topologies/orders/what-if", &failure).await.unwrap();
    assert!(impact["why"].to_string().contains("holds the primary"), "{impact:#}");

    let accept: Vec<_> =
        world.nodes.iter().map(|node| format!("flush:{}", node.address())).collect();
    let body =
        json!({ "intent": { "kind": "dissolve" }, "plan": { "accept": accept, "start": false } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    // Keys go on expiring after the applications were stopped.
    assert_eq!(world.ask(primary, &["PEXPIRE", "k1", "50"]), "1");
    holds(&world, 2, 199).await;
    world.client.post(&format!("/v1/plans/{plan}/start"), &json!({})).await.unwrap();
    for node in 0..3 {
        holds(&world, node, 0).await;
    }
}

#[tokio::test]
async fn long_nobody_is_told_to_flush_a_returned_node_that_others_copy() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 1).await;
    super::save(&world, primary).await;
    super::force_failover(&mut world, primary, replica).await;
    world.add_lone_nodes(2, &[]).await;
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(2));
    achieve(&world, json!({ "kind": "replace_node", "node": node, "with": with })).await;
    world.nodes[primary].restart().await.unwrap();
    world.follow(3, primary);
    let remedy = found(&world, "orders", "returned_node").await["remedy"].to_string();
    assert!(remedy.contains("Do not empty") && !remedy.contains("FLUSHALL"), "{remedy}");
}

#[tokio::test]
async fn with_fewer_replicas_the_dead_one_leaves() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world.nodes[replicas[0]].kill();
    phase(&world, "degraded").await;
    let mut spec = world.client.get("/v1/topologies/orders").await.unwrap()["spec"].take();
    spec["replicas"] = json!(1);
    // Only the dead one is in another zone than the primary.
    spec["nodes"][replicas[1]]["zone"] = spec["nodes"][primary]["zone"].clone();
    let body = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    let members = preview["layout"].to_string();
    assert!(members.contains(&world.nodes[replicas[1]].address()), "{preview:#}");
}

#[tokio::test]
async fn long_a_node_that_was_to_leave_is_remembered_after_a_drill() {
    let config = [("cluster-node-timeout", "1500"), ("enable-debug-command", "yes")];
    let world = World::with_cluster_nodes(7, &config).await;
    let mut body = world.cluster("orders", 3, 1);
    let with = body["spec"]["nodes"].as_array_mut().unwrap().pop();
    world.create(&body).await;
    let (primary, other) = (shards(&world).await[0].0, shards(&world).await[1].0);
    // The key `b` is in the first third of the slots, and its copy takes half a minute.
    assert_eq!(world.ask(primary, &["SET", "b", "1"]), "OK");
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "30000000"]), "OK");
    let node = world.nodes[primary].address();
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    crate::support::plans::waits_for(&world, &plan, "sync").await;
    call_off(&world, &plan, SOON).await;

    let intent = json!({ "kind": "drill", "how": "freeze", "shard": "1" });
    let accept = [format!("lost_writes:{}", world.nodes[other].address())];
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    let status = world.client.get("/v1/topologies/orders").await.unwrap()["status"].take();
    assert_eq!(status["shards"][0]["primary"], node, "{status:#}");
}

#[tokio::test]
async fn long_no_password_is_rotated_past_a_node_that_was_to_leave() {
    let mut world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    // The user `default` takes any password while it has none.
    for name in ["old", "new"] {
        world.store_login(name, "default", name).await;
    }
    let credentials = json!({ "admin": "old" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    let primary = shards(&world).await[0].0;
    let replica = 1 - primary;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    call_off(&world, &replacing, SOON).await;
    let intent = json!({ "kind": "rotate_credential", "role": "admin", "to": "new" });
    is_refused(&world, &json!({ "intent": intent }), "before a password changes").await;
}

#[tokio::test]
async fn long_a_change_after_a_cancelled_removal_warns_that_the_node_is_forgotten() {
    let (mut world, primary, replica) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, primary, replica).await;
    call_off(&world, &replacing, SOON).await;
    let body = json!({ "intent": { "kind": "apply_settings", "settings": { "timeout": "300" } } });
    // The change is refused until the new replica has its copy.
    let preview = until("the change is possible", SOON, async || {
        world.client.post(&format!("{PLANS}/preview"), &body).await.map_err(|e| e.to_string())
    })
    .await;
    assert!(preview["warnings"].to_string().contains("leaver_forgotten"), "{preview:#}");
}

#[tokio::test]
async fn long_a_revert_does_not_put_a_dead_node_in_the_place_of_its_replacement() {
    let (mut world, _, replica) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    world.nodes[replica].kill();
    phase(&world, "degraded").await;
    let (node, with) = (world.nodes[replica].address(), world.node_specs().remove(2));
    carry_out(&world, &json!({ "intent": { "kind": "replace_node", "node": node, "with": with } }))
        .await;
    let problem = refused(&world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(format!("{problem:?}").contains(&format!("start {node} first")), "{problem:?}");
}

#[tokio::test]
async fn a_replica_with_the_only_copy_is_not_restarted() {
    let (mut world, primary, replica) = filled_pair(&[], 200, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.nodes[primary].kill();
    let _ = std::fs::remove_file(world.nodes[primary].dir().join("dump.rdb"));
    world.nodes[primary].restart().await.unwrap();
    let nodes = [world.nodes[replica].address()];
    let body =
        json!({ "intent": { "kind": "rolling_restart", "how": "shutdown", "nodes": nodes } });
    let answer =
        async || format!("{:?}", world.client.post(&format!("{PLANS}/preview"), &body).await);
    until_says("it is refused for its data", SOON, answer, "which a restart drops").await;
}

#[tokio::test]
async fn long_a_shard_whose_primary_dies_while_it_is_removed_gives_up_all_of_its_keys() {
    const KEYS: u32 = 40_000;
    let mut world = World::with_cluster(8, 4, 1, &[("cluster-node-timeout", "2000")]).await;
    crate::moves::fill(&world, KEYS).await;
    let (primary, replicas) = shards(&world).await.remove(1);
    let keys = |world: &World, node| world.ask(node, &["DBSIZE"]).parse::<usize>().unwrap();
    let before = keys(&world, primary);
    holds(&world, replicas[0], before).await;
    let intent = json!({ "kind": "remove_shard", "shard": "1" });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    until("keys move", SOON, async || {
        if keys(&world, primary) < before { Ok(()) } else { Err(String::new()) }
    })
    .await;
    world.nodes[primary].kill();
    ends(&world, &plan, "succeeded", SOON).await;
    let left = shards(&world).await.into_iter().map(|(primary, _)| keys(&world, primary));
    assert_eq!(left.sum::<usize>(), KEYS as usize);
}

#[tokio::test]
async fn long_a_replica_that_is_being_replaced_in_a_cluster_takes_over_from_its_dead_primary() {
    let config = [("cluster-node-timeout", "2000"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_nodes(6, &config).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    world.add_nodes(1, &config).await;
    crate::moves::fill(&world, 1000).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let keys = world.ask(primary, &["DBSIZE"]).parse().unwrap();
    holds(&world, replicas[0], keys).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let (node, with) = (world.nodes[replicas[0]].address(), world.node_specs().remove(6));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap();
    world.mentions(primary, &["INFO", "persistence"], "rdb_bgsave_in_progress:1", SOON).await;
    // The election is held back, so that a new server drafts the plan again while the shard has no primary.
    let old = replicas[0];
    assert_eq!(world.ask(old, &["CONFIG", "SET", "cluster-replica-no-failover", "yes"]), "OK");
    world.server.kill9();
    world.nodes[primary].kill();
    world.server.restart().await.unwrap();
    tokio::time::sleep(Duration::from_secs(6)).await;
    assert_eq!(world.ask(old, &["DBSIZE"]), keys.to_string());
    assert_eq!(world.ask(old, &["CONFIG", "SET", "cluster-replica-no-failover", "no"]), "OK");
    holds(&world, 6, keys).await;
}

/// With the data of the moment at which it stepped down, the Sentinels would still promote it.
#[tokio::test]
async fn a_primary_that_has_stepped_down_for_a_cancelled_removal_gets_later_writes() {
    let watched = Watched::with(None, &[], 3, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let mut body = watched.body();
    // The mode in which Reeve does least by itself.
    body["spec"]["failover"] = json!({ "mode": "off" });
    watched.world.create(&body).await;
    let (world, leaver) = (&watched.world, watched.primaries()[0]);
    world.ask(leaver, &["SET", "earlier", "1"]);
    let mut spec = world.get("/v1/topologies/orders").await["spec"].take();
    spec["nodes"]
        .as_array_mut()
        .unwrap()
        .retain(|node| node["address"] != world.nodes[leaver].address());
    spec["replicas"] = json!(1);
    let body = json!({ "spec": spec, "plan": { "accept_hazard": "redundancy_loss" } });
    let etag = world.client.etag("/v1/topologies/orders").await.unwrap();
    let plan =
        id(&world.client.put("/v1/topologies/orders", &body, etag.as_deref()).await.unwrap());
    let link = async || world.ask(leaver, &["INFO", "replication"]);
    until_says("it steps down", SOON, link, "master_port:0").await;
    call_off(world, &plan, SOON).await;
    until_says("it is a replica again", SOON, link, "master_link_status:up").await;
    world.ask(watched.primaries()[0], &["SET", "later", "2"]);
    world.answers(leaver, &["GET", "later"], "2", SOON).await;
    let advice =
        async || world.get("/v1/findings?rule=strange_replica&open=true").await.to_string();
    until_says("it is remembered", SOON, advice, "retry that plan").await;
}

#[tokio::test]
async fn long_sentinels_forget_a_node_that_was_emptied_before_its_removal_was_cancelled() {
    let watched = Watched::created_with(3, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let (world, leaver) = (&watched.world, (watched.primaries()[0] + 1) % 3);
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[leaver].address() });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    let link = async || world.ask(leaver, &["INFO", "replication"]);
    until_says("it follows nobody", SOON, link, "master_port:0").await;
    call_off(world, &plan, SOON).await;
    watched.becomes_complete(&[0, 1, 2], 1).await;
    assert!(link().await.contains("master_port:0"));
}

#[tokio::test]
async fn guard_a_shard_is_not_removed_with_the_last_copy_of_a_function_library() {
    let world = World::with_cluster(4, 4, 0, &[]).await;
    let load = |node: usize, name: &str| {
        let code = format!("#!lua name={name}\nredis.register_function('{name}', function() end)");
        assert_eq!(world.ask(node, &["FUNCTION", "LOAD", &code]), name);
    };
    (0..4).for_each(|node| load(node, "tally"));
    load(3, "coupons");
    let body = json!({ "intent": { "kind": "remove_shard", "primary": world.nodes[3].address() } });
    is_refused(&world, &body, "lost with it: coupons.").await;
    load(0, "coupons");
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    assert_eq!(preview["warnings"].to_string().matches("(coupons)").count(), 2, "{preview:#}");
}

#[tokio::test]
async fn long_a_hidden_replica_is_barred_before_it_is_emptied() {
    let watched = Watched::created(3, 3).await;
    let (world, leaver) = (&watched.world, (watched.primaries()[0] + 1) % 3);
    assert_eq!(world.ask(leaver, &["CONFIG", "SET", "replica-announced", "no"]), "OK");
    let node = world.nodes[leaver].address();
    until("the Sentinels hide it", SOON, async || {
        let port = world.nodes[leaver].port().to_string();
        let mut lists = (0..3).map(|one| watched.ask(one, &["SENTINEL", "REPLICAS", NAME]));
        lists.find(|list| list.lines().any(|line| line == port)).map_or(Ok(()), Err)
    })
    .await;
    let plan =
        carry_out(world, &json!({ "intent": { "kind": "remove_replica", "node": node } })).await;
    assert!(
        plan["steps"].to_string().contains(&format!("replica-priority to 0 on {node}")),
        "{plan:#}"
    );
    assert_eq!(
        world.ask(leaver, &["CONFIG", "GET", "replica-priority"]).lines().last(),
        Some("100")
    );
}

#[tokio::test]
async fn guard_the_replica_of_another_deployment_at_a_members_address_is_left_alone() {
    let mut world = trio().await;
    let (primary, taken, successor) = primary_and_two(&world).await;
    fill_both(&world, primary, successor, 20, 1).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 3, 7, 1);
    let port = world.nodes[3].port().to_string();
    assert_eq!(world.ask(taken, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    holds(&world, taken, 7).await;
    is_seen_with(&world, taken, 7).await;
    let [node, old] = [taken, primary].map(|node| world.nodes[node].address());

    world.nodes[primary].kill();
    let force = json!({ "kind": "failover", "method": "force" });
    let accept = json!({ "accept": [format!("lost_writes:{old}")] });
    carry_out(&world, &json!({ "intent": force, "plan": accept })).await;
    assert!(world.ask(taken, &["ROLE"]).contains(&port), "the failover does not take it along");

    let remove = json!({ "intent": { "kind": "remove_replica", "node": node } });
    let hazards = refused(&world, &remove).await.hazards;
    assert!(hazards.iter().any(|hazard| hazard.id == format!("discard:{node}")), "{hazards:#?}");
    assert_eq!(world.ask(taken, &["DBSIZE"]), "7");
}

#[tokio::test]
async fn long_a_replica_that_loses_its_identity_while_its_shard_is_removed_is_forgotten() {
    let mut world = World::with_cluster(8, 4, 1, &[]).await;
    let all = shards(&world).await;
    let replica = all[3].1[0];
    let old = world.ask(replica, &["CLUSTER", "MYID"]);
    // The keeper stands still until the replica is back.
    let other = world.another_server().await;
    world.server.signal(Signal::STOP).unwrap();
    let body = json!({ "intent": { "kind": "remove_shard", "shard": "3" } });
    let plan = client_of(&other).post(PLANS, &body).await;
    world.nodes[replica].kill();
    std::fs::remove_file(world.nodes[replica].dir().join("nodes.conf")).unwrap();
    world.nodes[replica].restart().await.unwrap();
    world.server.signal(Signal::CONT).unwrap();
    let plan = id(&plan.unwrap());
    waits_for(&world, &plan, "stale").await;
    world.client.post(&format!("/v1/plans/{plan}/resume"), &json!({})).await.unwrap();
    ends(&world, &plan, "succeeded", SOON).await;
    assert!(!world.ask(all[0].0, &["CLUSTER", "NODES"]).contains(&old));
}

#[tokio::test]
async fn guard_a_primary_whose_files_name_a_leaver_does_not_copy_it() {
    let mut world = World::with_replication(3, &[("appendonly", "yes")]).await;
    let (primary, leaver, other) = primary_and_two(&world).await;
    fill_both(&world, primary, other, 10, 1).await;
    let (node, port) = (world.nodes[leaver].address(), world.nodes[leaver].port());
    achieve(&world, json!({ "kind": "remove_replica", "node": node })).await;
    world.crash_node(leaver).await;
    world.nodes[primary].stop().await;
    super::add_to_config(&world, primary, &format!("replicaof 127.0.0.1 {port}"));
    world.nodes[primary].restart().await.unwrap();
    tokio::time::sleep(Duration::from_secs(12)).await;
    assert_eq!([primary, other].map(|node| world.ask(node, &["DBSIZE"])), ["10", "10"]);
}

#[tokio::test]
async fn long_a_node_that_was_removed_while_it_hung_is_told_as_long_as_it_keeps_a_stale_copy() {
    let (mut world, _, replica, _) = super::filled_trio(200).await;
    let node = world.nodes[replica].address();
    // As a primary is left when its hand-over breaks off. The node hangs before Reeve can attach it.
    world.ask(replica, &["REPLICAOF", "127.0.0.1", "0"]);
    world.nodes[replica].signal(Signal::STOP).unwrap();
    phase(&world, "degraded").await;
    achieve(&world, json!({ "kind": "remove_replica", "node": node })).await;
    world.nodes[replica].signal(Signal::CONT).unwrap();
    let finding = found(&world, "orders", "returned_node").await;
    assert_eq!(finding["subject"]["node"], json!(node), "{finding:#}");
    achieve(&world, finding["remedy"]["intent"].clone()).await;
    holds(&world, replica, 0).await;
}
