//! Deployments that were unwell before they were adopted.

use reeve::servers::Redis;
use std::time::Duration;

use serde_json::{Value, json};

use super::last_copies::{refused_to_set_login, restart_empty};
use super::{
    SOON, advises, fill, fill_both, filled_pair, first_advises, found, holds, is_seen_with, pair,
    put, quick_cluster, save, trio,
};
use crate::support::orders::{PLANS, carry_out, delete, refused, shards};
use crate::support::watched::{NAME, Watched};
use crate::support::world::World;
use crate::support::{assert_says, until, until_says, until_so};

fn repair() -> Value {
    json!({ "intent": { "kind": "repair" } })
}

/// Has Reeve forget the topology, which leaves its nodes as they are.
async fn forget(world: &World) {
    delete(world).await;
}

async fn adopt(world: &World, seeds: &[String]) -> Value {
    world.client.post("/v1/adoptions", &json!({ "name": "orders", "seeds": seeds })).await.unwrap()
}

/// A primary with keys, a replica and three Sentinels that Reeve does not know; and the number of the primary.
async fn watched() -> (Watched, usize) {
    let watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 100, 1).await;
    forget(&watched.world).await;
    (watched, primary)
}

/// Has a Sentinel watch this node, as it would after a start from an old file.
fn mislead(watched: &Watched, sentinel: usize, node: usize) {
    let port = watched.world.nodes[node].port().to_string();
    assert_eq!(watched.ask(sentinel, &["SENTINEL", "REMOVE", NAME]), "OK");
    let monitor = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"];
    assert_eq!(watched.ask(sentinel, &monitor), "OK");
}

#[tokio::test]
async fn long_a_dead_primary_that_too_few_sentinels_are_left_to_replace_is_adopted() {
    let (mut watched, primary) = watched().await;
    watched.sentinels[1].kill();
    watched.sentinels[2].kill();
    watched.world.nodes[primary].kill();
    let body = json!({ "name": "orders", "seeds": [watched.sentinels[0].address()] });
    let adopted = until("the Sentinel has noticed", SOON, async || {
        let answer = watched.world.client.post("/v1/adoptions", &body).await;
        let refusal = answer.as_ref().err().map(ToString::to_string).unwrap_or_default();
        assert!(!refusal.contains("start it"), "{refusal}");
        answer.map_err(|_| refusal)
    })
    .await;
    assert_eq!(adopted["spec"]["sentinels"].as_array().unwrap().len(), 3, "{adopted:#}");
    assert!(adopted["warnings"].to_string().contains("Do not just start it"), "{adopted:#}");
    found(&watched.world, "orders", "no_primary").await;

    // A service manager starts it all the same.
    std::fs::remove_file(watched.world.nodes[primary].dir().join("dump.rdb")).ok();
    watched.world.nodes[primary].restart().await.unwrap();
    let finding = found(&watched.world, "orders", "emptied_primary").await;
    assert_eq!(finding["evidence"]["keys_before"], 100, "{finding:#}");
}

#[tokio::test]
async fn long_replicas_that_refuse_the_login_are_not_said_to_have_left_their_dead_primary() {
    let (mut watched, primary) = watched().await;
    watched.sentinels[1].kill();
    watched.sentinels[2].kill();
    watched.world.nodes[primary].kill();
    let world = &watched.world;
    assert_eq!(world.ask(1 - primary, &["CONFIG", "SET", "requirepass", "secret"]), "OK");
    world.ask(1 - primary, &["-a", "secret", "CLIENT", "KILL", "TYPE", "normal"]);
    let body = json!({ "name": "orders", "seeds": [watched.sentinels[0].address()] });
    let said = async || format!("{:?}", world.client.post("/v1/adoptions/preview", &body).await);
    until_so("the login is named", SOON, said, |now| {
        now.contains("its replica") && now.contains("credentials.admin")
    })
    .await;
}

#[tokio::test]
async fn long_sentinels_that_all_name_a_replica_are_found_and_set_right() {
    let (watched, primary) = watched().await;
    let world = &watched.world;
    for sentinel in 0..3 {
        mislead(&watched, sentinel, 1 - primary);
    }
    let known = async || watched.ask(0, &["SENTINEL", "SENTINELS", NAME]);
    until_so("they know each other", SOON, known, |now| now.matches("runid").count() == 2).await;
    adopt(world, &[world.nodes[primary].address()]).await;
    let finding = found(world, "orders", "misled_sentinels").await;
    carry_out(world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    assert_eq!(watched.named(0), world.nodes[primary].address());
}

#[tokio::test]
async fn long_one_sentinel_with_a_stale_primary_does_not_outvote_two() {
    let (mut watched, primary) = watched().await;
    let stale = watched.add_node(&[]).await;
    fill(&watched.world, stale, 10, 1);
    // Of Sentinels with equal epochs, neither the first nor the last address may count for more.
    let last = (0..3).max_by_key(|n| watched.sentinels[*n].port()).unwrap();
    mislead(&watched, last, stale);
    let seeds: Vec<String> = watched.sentinels.iter().map(Redis::address).collect();
    let adopted = adopt(&watched.world, &seeds).await;
    assert_eq!(
        adopted["layout"]["shards"][0]["members"][0],
        watched.world.nodes[primary].address()
    );
    assert!(adopted["warnings"].to_string().contains("sends clients to"), "{adopted:#}");
}

#[tokio::test]
async fn long_one_sentinel_with_a_stale_primary_does_not_outvote_two_whose_primary_is_dead() {
    let (mut watched, primary) = watched().await;
    let stale = watched.add_node(&[]).await;
    mislead(&watched, 2, stale);
    watched.tell(0..2, &["SENTINEL", "SET", NAME, "quorum", "3"]);
    watched.world.nodes[primary].kill();
    until("the Sentinels have noticed", SOON, async || {
        let told = [0, 1].map(|sentinel| watched.ask(sentinel, &["SENTINEL", "MASTER", NAME]));
        if told.iter().all(|told| told.contains("s_down")) { Ok(()) } else { Err(told.concat()) }
    })
    .await;
    let seeds: Vec<String> = watched.sentinels.iter().map(Redis::address).collect();
    let adopted = adopt(&watched.world, &seeds).await;
    let members = adopted["layout"]["shards"][0]["members"].to_string();
    assert!(!members.contains(&watched.world.nodes[stale].address()), "{adopted:#}");
    found(&watched.world, "orders", "no_primary").await;
}

#[tokio::test]
async fn long_the_quorum_of_one_sentinel_is_not_adopted_for_all() {
    let (watched, _) = watched().await;
    let seeds: Vec<String> = watched.sentinels.iter().map(Redis::address).collect();
    let first = (0..seeds.len()).min_by_key(|i| watched.sentinels[*i].port()).unwrap();
    assert_eq!(watched.ask(first, &["SENTINEL", "SET", NAME, "quorum", "1"]), "OK");
    let adopted = adopt(&watched.world, &seeds[first..=first]).await;
    assert!(adopted["spec"]["quorum"].is_null(), "{adopted:#}");
}

#[tokio::test]
async fn guard_a_replica_with_the_only_copy_is_not_left_to_sentinels_that_would_pass_it_over() {
    let watched = Watched::created(3, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    let (keeper, other) = ((primary + 1) % 3, (primary + 2) % 3);
    fill_both(world, primary, keeper, 100, 1).await;
    assert_eq!(world.ask(keeper, &["CONFIG", "SET", "masterauth", "refused"]), "OK");
    assert_eq!(world.ask(keeper, &["CLIENT", "KILL", "TYPE", "master"]), "1");
    // As if it had started empty before Reeve saw its keys: it has another history.
    assert_eq!(world.ask(primary, &["FLUSHALL"]), "OK");
    tokio::time::sleep(Duration::from_secs(3)).await;
    is_seen_with(world, primary, 0).await;
    for words in [["REPLICAOF", "127.0.0.1", "1"], ["REPLICAOF", "NO", "ONE"]].repeat(2) {
        assert_eq!(world.ask(primary, &words), "OK");
    }
    first_advises(world, "cut_off_replica", "SENTINEL REMOVE").await;
    let intent =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[keeper].address() });
    let preview = format!("{PLANS}/preview");
    let told =
        async || format!("{:?}", world.client.post(&preview, &json!({ "intent": intent })).await);
    until_says("it is refused", SOON, told, "Sentinels promote no such replica").await;

    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    assert_eq!(world.ask(keeper, &["REPLICAOF", "NO", "ONE"]), "OK");
    let port = world.nodes[keeper].port().to_string();
    world.tell([primary, other], &["REPLICAOF", "127.0.0.1", &port]);
    carry_out(world, &repair()).await;
    holds(world, other, 100).await;
    assert_eq!(watched.named(0), world.nodes[keeper].address());
}

#[tokio::test]
async fn guard_a_cut_off_replica_with_the_only_copy_is_not_simply_reconnected() {
    let (mut world, primary, replica) = filled_pair(&[("save", "")], 100, 1).await;
    forget(&world).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    world.crash_node(primary).await;
    fill(&world, primary, 5, 1);

    let [old, heir] = [primary, replica].map(|node| world.nodes[node].address());
    let adopted = adopt(&world, &[heir.clone(), old.clone()]).await;
    assert!(adopted["warnings"].to_string().contains("only copy"), "{adopted:#}");
    let finding = found(&world, "orders", "cut_off_replica").await;
    assert_eq!(finding["severity"], "critical", "{finding:#}");

    world.store_login("copier", "default", "any").await;
    forget(&world).await;
    let credentials = json!({ "replication": "copier" });
    let body = json!({ "name": "orders", "seeds": [&heir, &old], "credentials": credentials });
    world.client.post("/v1/adoptions", &body).await.unwrap();
    let problem = refused(&world, &repair()).await;
    assert_eq!(problem.hazards.len(), 1, "{problem:?}");
    assert_eq!(problem.hazards[0].id, format!("discard:{heir}"), "{problem:?}");

    let intent = json!({ "kind": "failover", "method": "force", "to": heir });
    let plan = json!({ "accept": [format!("lost_writes:{old}")] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    holds(&world, primary, 100).await;
}

/// Keeps a replica from its primary by a login that this one refuses.
fn lock_out(world: &World, replica: usize) {
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    assert_eq!(world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]), "1");
}

/// The primary has restarted from a snapshot of `saved` keys, and its replica, which is locked out, holds 300.
async fn behind_its_replica(saved: usize) -> (World, usize, usize) {
    let (mut world, primary, replica) = pair(&[("save", "")]).await;
    fill(&world, primary, saved, 1);
    save(&world, primary).await;
    fill(&world, primary, 300, 2);
    world.answers(replica, &["GET", "k300"], "xx", SOON).await;
    lock_out(&world, replica);
    found(&world, "orders", "cut_off_replica").await;
    world.crash_node(primary).await;
    (world, primary, replica)
}

#[tokio::test]
async fn guard_writes_that_a_restarted_primary_lacks_are_not_dropped_without_consent() {
    // With 300 the later writes have only changed values.
    for saved in [200, 300] {
        let (world, primary, replica) = behind_its_replica(saved).await;
        let [old, heir] = [primary, replica].map(|node| world.nodes[node].address());
        forget(&world).await;
        world.store_login("copier", "default", "any").await;
        let credentials = json!({ "replication": "copier" });
        let body = json!({ "name": "orders", "seeds": [&heir, &old], "credentials": credentials });
        let adopted = world.client.post("/v1/adoptions", &body).await.unwrap();
        assert!(adopted["warnings"].to_string().contains("only copy"), "{adopted:#}");
        assert_eq!(refused(&world, &repair()).await.hazards[0].id, format!("discard:{heir}"));

        let intent = json!({ "kind": "failover", "method": "force", "to": heir });
        let plan = json!({ "accept": [format!("lost_writes:{old}")] });
        carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
        assert_eq!(world.ask(primary, &["GET", "k300"]), "xx");
    }
}

#[tokio::test]
async fn long_a_replica_is_not_removed_with_keys_that_its_restarted_primary_lacks() {
    let (world, primary, replica) = behind_its_replica(200).await;
    fill(&world, primary, 900, 1);
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replica].address() });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "outage" } });
    let hazard = format!("discard:{}", world.nodes[replica].address());
    assert_eq!(refused(&world, &body).await.hazards[0].id, hazard);
    let plan = json!({ "accept_hazard": "outage", "accept": [hazard] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
}

#[tokio::test]
async fn long_a_replica_is_still_known_to_be_ahead_after_its_own_restart() {
    let (mut world, primary, replica) = behind_its_replica(200).await;
    fill(&world, primary, 200, 500);
    save(&world, replica).await;
    assert_eq!(world.ask(replica, &["CONFIG", "REWRITE"]), "OK");
    world.nodes[replica].restart().await.unwrap();
    forget(&world).await;
    adopt(&world, &world.nodes.iter().map(Redis::address).collect::<Vec<_>>()).await;
    let finding = found(&world, "orders", "cut_off_replica").await;
    assert_eq!(finding["severity"], "critical", "{finding:#}");
}

#[tokio::test]
async fn long_a_replica_is_still_known_to_be_ahead_after_a_second_restart_of_its_primary() {
    let (mut world, primary, replica) = behind_its_replica(200).await;
    fill(&world, primary, 200, 500);
    save(&world, primary).await;
    world.nodes[primary].restart().await.unwrap();
    let node = world.nodes[replica].address();
    let intent = json!({ "kind": "remove_replica", "node": node });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "outage" } });
    assert_eq!(refused(&world, &body).await.hazards[0].id, format!("discard:{node}"));
}

#[tokio::test]
async fn long_a_replica_that_is_ahead_of_a_small_snapshot_is_known_to_hold_the_keys() {
    let (world, _, replica) = behind_its_replica(10).await;
    let finding = found(&world, "orders", "emptied_primary").await;
    assert_eq!(finding["evidence"]["nodes_with_keys"], json!([world.nodes[replica].address()]));
}

#[tokio::test]
async fn long_of_two_cut_off_replicas_the_newer_one_is_to_take_over() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    forget(&world).await;
    for (replica, keys) in replicas.iter().zip([200, 300]) {
        fill_both(&world, primary, *replica, keys, 1).await;
        lock_out(&world, *replica);
    }
    world.crash_node(primary).await;
    adopt(&world, &world.nodes.iter().map(Redis::address).collect::<Vec<_>>()).await;
    let advice = format!("To go on with {}", world.nodes[replicas[1]].address());
    let told = async || world.get("/v1/findings?rule=cut_off_replica").await.to_string();
    until_so("both findings name it", SOON, told, |now| now.matches(&advice).count() == 2).await;
}

/// Accepts what is seen, as soon as the nodes agree on it.
async fn accept_drift(world: &World) {
    let accept = json!({ "intent": { "kind": "accept_drift" } });
    until("the nodes agree", SOON, async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &accept).await;
        preview.map_err(|error| error.to_string())
    })
    .await;
    carry_out(world, &accept).await;
}

/// A cluster that Reeve does not know, in which the key `b` has a value; and the node that serves it.
async fn cluster_with_a_key() -> (World, usize) {
    let world = quick_cluster().await;
    let primaries: Vec<usize> = shards(&world).await.iter().map(|shard| shard.0).collect();
    let holder = primaries.into_iter().find(|node| world.ask(*node, &["SET", "b", "kept"]) == "OK");
    forget(&world).await;
    (world, holder.unwrap())
}

#[tokio::test]
async fn guard_a_slot_without_an_owner_is_not_served_empty_while_a_node_has_its_keys() {
    let (world, holder) = cluster_with_a_key().await;
    // It keeps the end of its range, so that the gap seems to be that of another shard.
    let lose = ["CLUSTER", "DELSLOTSRANGE", "0", "3400"];
    for node in [holder].into_iter().chain((0..6).filter(|node| *node != holder)) {
        assert_eq!(world.ask(node, &lose), "OK");
    }
    let other = (0..6).find(|n| *n != holder && world.ask(*n, &["ROLE"]).starts_with("master"));
    let other = other.unwrap();
    assert_eq!(world.ask(other, &["CLUSTER", "ADDSLOTS", "0"]), "OK");
    adopt(&world, &[world.nodes[holder].address()]).await;

    let problem = refused(&world, &repair()).await;
    assert!(problem.errors[0].detail.contains("ADDSLOTS $(seq 1 3400)`"), "{problem:?}");
    assert_eq!(world.ask(holder, &["CLUSTER", "ADDSLOTSRANGE", "1", "3400"]), "OK");
    accept_drift(&world).await;
    assert_eq!(world.ask(holder, &["GET", "b"]), "kept");
}

#[tokio::test]
async fn guard_a_slot_is_not_served_empty_by_the_node_that_the_holder_of_its_keys_takes_for_its_owner()
 {
    let world = quick_cluster().await;
    let primaries: Vec<usize> = shards(&world).await.iter().map(|shard| shard.0).collect();
    let (source, holder) = (primaries[0], primaries[1]);
    assert_eq!(world.ask(source, &["SET", "b", "kept"]), "OK");
    // The key has moved, but neither end serves its slot.
    let slot = world.ask(source, &["CLUSTER", "KEYSLOT", "b"]);
    let (id, port) = (world.ask(source, &["CLUSTER", "MYID"]), world.nodes[holder].port());
    assert_eq!(world.ask(holder, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", &id]), "OK");
    let migrate = ["MIGRATE", "127.0.0.1", &port.to_string(), "b", "0", "5000"];
    assert_eq!(world.ask(source, &migrate), "OK");
    assert_eq!(world.ask(holder, &["CLUSTER", "SETSLOT", &slot, "STABLE"]), "OK");
    assert_eq!(world.ask(source, &["CLUSTER", "DELSLOTS", &slot]), "OK");
    found(&world, "orders", "unassigned_slots").await;

    let problem = refused(&world, &repair()).await;
    let script = problem.errors[0].detail.split('`').nth(1).unwrap();
    let ran = std::process::Command::new("bash").args(["-c", script]).output().unwrap();
    assert!(ran.stdout.ends_with(b"OK\n"), "{ran:?}");
    accept_drift(&world).await;
    assert_eq!(world.ask(holder, &["GET", "b"]), "kept");
}

#[tokio::test]
async fn long_a_move_to_a_new_primary_that_broke_off_before_its_first_slot_is_repaired() {
    let (mut world, holder) = cluster_with_a_key().await;
    world.add_nodes(1, &[("cluster-node-timeout", "1500")]).await;
    let port = world.nodes[6].port().to_string();
    world.tell(0..6, &["CLUSTER", "MEET", "127.0.0.1", &port]);
    world.mentions(6, &["CLUSTER", "INFO"], "cluster_state:ok", SOON).await;
    let [from, to] = [holder, 6].map(|node| world.ask(node, &["CLUSTER", "MYID"]));
    for (node, state, other) in [(6, "IMPORTING", &from), (holder, "MIGRATING", &to)] {
        world.answers(node, &["CLUSTER", "SETSLOT", "3300", state, other], "OK", SOON).await;
    }
    world.answers(holder, &["MIGRATE", "127.0.0.1", &port, "b", "0", "5000"], "OK", SOON).await;
    adopt(&world, &[world.nodes[holder].address()]).await;
    carry_out(&world, &repair()).await;
    assert_eq!(world.ask(holder, &["GET", "b"]), "kept");
}

#[tokio::test]
async fn long_of_two_dead_primaries_each_is_started_by_its_own_advice_and_a_loss_is_told() {
    let mut world = quick_cluster().await;
    let shards = shards(&world).await;
    for ((primary, replicas), key) in shards.iter().zip(["b", "c"]) {
        assert_eq!(world.ask(*primary, &["SET", key, "x"]), "OK");
        holds(&world, replicas[0], 1).await;
    }
    forget(&world).await;
    let dead = [shards[0].0, shards[1].0];
    world.kill_nodes(dead);
    adopt(&world, &[world.nodes[shards[2].0].address()]).await;
    let remedy = found(&world, "orders", "no_primary").await["remedy"].to_string();
    let is_to_start =
        |node: usize| remedy.contains(&format!("Start {}", world.nodes[node].address()));
    assert!(remedy.contains("SAVE") && is_to_start(dead[0]) != is_to_start(dead[1]), "{remedy}");

    std::fs::remove_file(world.nodes[dead[0]].dir().join("dump.rdb")).ok();
    world.nodes[dead[0]].restart().await.unwrap();
    let finding = found(&world, "orders", "emptied_primary").await;
    assert_eq!(finding["subject"]["node"], world.nodes[dead[0]].address(), "{finding:#}");
}

#[tokio::test]
async fn long_an_adoption_names_the_dead_replica_that_it_leaves_out() {
    let (mut watched, primary) = watched().await;
    watched.world.nodes[1 - primary].kill();
    let body = json!({ "name": "orders", "seeds": [watched.sentinels[0].address()] });
    let words =
        format!("{}, which is down and is left out", watched.world.nodes[1 - primary].address());
    let preview =
        async || format!("{:?}", watched.world.client.post("/v1/adoptions/preview", &body).await);
    until_says("it is named", SOON, preview, &words).await;
}

#[tokio::test]
async fn guard_a_locked_out_replica_stays_the_only_copy_if_its_primary_was_emptied_before_the_adoption()
 {
    let config = [("appendonly", "yes"), ("user", "copier on >word +@all")];
    let (mut world, primary, replica) = filled_pair(&config, 100, 1).await;
    forget(&world).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    restart_empty(&mut world, primary).await;
    adopt(&world, &[world.nodes[primary].address(), world.nodes[replica].address()]).await;
    advises(&world, "cut_off_replica", "Do not mend the connection yet").await;

    fill(&world, primary, 300, 2);
    advises(&world, "cut_off_replica", "has 300.").await;
    let problem = refused_to_set_login(&world).await;
    assert!(problem.contains(&format!("discard:{}", world.nodes[replica].address())), "{problem}");
}

#[tokio::test]
async fn long_a_quorum_above_the_sentinels_that_were_found_hints_at_more() {
    let watched = Watched::start(2, 1).await;
    let (world, port) = (&watched.world, watched.world.nodes[0].port().to_string());
    world.ask(1, &["REPLICAOF", "127.0.0.1", &port]);
    assert_eq!(watched.ask(0, &["SENTINEL", "MONITOR", "orders", "127.0.0.1", &port, "2"]), "OK");
    assert_says(&adopt(world, &[watched.sentinels[0].address()]).await, "sentinels_missing");
    super::advises(world, "sentinels_lack_quorum", "Look for more").await;
    super::advises(world, "drift", "A repair would lower the quorum").await;
}

#[tokio::test]
async fn long_a_topology_that_is_forgotten_while_it_is_down_leaves_no_page_open() {
    let (mut world, primary, _) = super::pair(&[]).await;
    world.nodes[primary].kill();
    let finding = found(&world, "orders", "no_primary").await;
    super::told(&world, "failover.detected").await;
    let tag = world.client.etag(super::TOPOLOGY).await.unwrap();
    world.client.delete(super::TOPOLOGY, tag.as_deref()).await.unwrap();

    let events = world.client.get("/v1/events?order=desc&topology=orders").await.unwrap();
    let events = events["items"].as_array().unwrap();
    assert_eq!(events[0]["type"], "topology.deleted");
    let closes = |event: &&serde_json::Value| {
        let data = &event["data"];
        event["type"] == "finding.closed"
            && data["finding"] == finding["id"]
            && data["topology_deleted"] == true
    };
    assert_eq!(events.iter().filter(closes).count(), 1, "{events:#?}");
    let incidents = world.client.get("/v1/incidents").await.unwrap();
    assert!(incidents["items"][0]["ended_at"].is_string(), "{incidents:#}");
}

#[tokio::test]
async fn long_a_primary_whose_files_are_unknown_is_not_to_be_started_before_its_dead_replica() {
    let mut world = quick_cluster().await;
    let shards = shards(&world).await;
    forget(&world).await;
    world.kill_nodes([shards[0].1[0], shards[0].0]);
    adopt(&world, &[world.nodes[shards[1].0].address()]).await;
    advises(&world, "no_primary", "start the one with the newest data first").await;
}

#[tokio::test]
async fn long_a_half_moved_slot_does_not_keep_a_new_password_out_of_the_spec() {
    let (world, holder) = cluster_with_a_key().await;
    let other = (0..6).find(|n| *n != holder && world.ask(*n, &["ROLE"]).starts_with("master"));
    let other = other.unwrap();
    let [from, to] = [holder, other].map(|node| world.ask(node, &["CLUSTER", "MYID"]));
    assert_eq!(world.ask(other, &["CLUSTER", "SETSLOT", "3300", "IMPORTING", &from]), "OK");
    assert_eq!(world.ask(holder, &["CLUSTER", "SETSLOT", "3300", "MIGRATING", &to]), "OK");
    let mut spec = adopt(&world, &[world.nodes[holder].address()]).await["spec"].clone();
    for node in 0..6 {
        let set = ["CONFIG", "SET", "requirepass", "by hand", "masterauth", "by hand"];
        assert_eq!(world.ask(node, &set), "OK");
        let login = ["--no-auth-warning", "-a", "by hand"];
        world.ask(node, &[&login[..], &["CLIENT", "KILL", "TYPE", "normal"]].concat());
    }
    world.store_password("by-hand", "by hand").await;
    spec["credentials"] = json!({ "admin": "by-hand" });
    put(&world, &spec).await;
    carry_out(&world, &repair()).await;
    assert_eq!(world.ask(holder, &["--no-auth-warning", "-a", "by hand", "GET", "b"]), "kept");
}

#[tokio::test]
async fn long_an_adoption_warns_that_it_cannot_find_sentinels_that_are_locked_out() {
    let (watched, primary) = watched().await;
    let world = &watched.world;
    world.tell([primary, 1 - primary], &["ACL", "SETUSER", "default", "resetchannels"]);
    let body = json!({ "name": "orders", "seeds": [world.nodes[primary].address()] });
    until("the preview warns", SOON, async || {
        let preview = world.client.post("/v1/adoptions/preview", &body).await;
        let preview = preview.map_err(|error| error.to_string())?.to_string();
        if preview.contains("sentinels_unknown") { Ok(()) } else { Err(preview) }
    })
    .await;
    let seed = watched.sentinels[0].address();
    assert_eq!(adopt(world, &[seed]).await["spec"]["mode"], "sentinel");
}

#[tokio::test]
async fn long_an_adoption_warns_of_one_sentinel_that_is_locked_out_and_forgotten() {
    let (watched, primary) = watched().await;
    let world = &watched.world;
    for node in [primary, 1 - primary] {
        let deaf = ["ACL", "SETUSER", "deaf", "on", ">secret", "+@all", "resetchannels"];
        assert_eq!(world.ask(node, &deaf), "OK");
    }
    let login = ["SENTINEL", "SET", NAME, "auth-user", "deaf", "auth-pass", "secret"];
    assert_eq!(watched.ask(2, &login), "OK");
    // Sentinels that know each other also greet each other directly.
    for sentinel in [2, 1, 0] {
        assert_eq!(watched.ask(sentinel, &["SENTINEL", "RESET", NAME]), "1");
    }
    let body = json!({ "name": "orders", "seeds": [watched.sentinels[0].address()] });
    until("the preview warns", SOON, async || {
        let preview = world.client.post("/v1/adoptions/preview", &body).await;
        let preview = preview.map_err(|error| error.to_string())?.to_string();
        if preview.contains("more Sentinels than were found") { Ok(()) } else { Err(preview) }
    })
    .await;
}

#[tokio::test]
async fn long_only_the_connection_for_looking_outlasts_an_adoption() {
    let world = World::with_lone_nodes(1, &[]).await;
    adopt(&world, &[world.nodes[0].address()]).await;
    until("the others are closed", Duration::from_secs(40), async || {
        // The other one is that of this question.
        let clients = world.ask(0, &["CLIENT", "LIST"]);
        if clients.lines().count() == 2 { Ok(()) } else { Err(clients) }
    })
    .await;
}

#[tokio::test]
async fn guard_a_primary_that_was_dead_when_it_was_adopted_keeps_the_keys_that_its_successor_lacks()
{
    let (mut world, old, heir) = filled_pair(&[("appendonly", "yes")], 10, 1).await;
    forget(&world).await;
    world.nodes[heir].stop().await;
    fill(&world, old, 1000, 1);
    world.nodes[old].stop().await;
    world.nodes[heir].restart().await.unwrap();
    adopt(&world, &[world.nodes[heir].address()]).await;
    super::force_failover(&mut world, old, heir).await;
    world.nodes[old].restart().await.unwrap();
    advises(&world, "split_brain", "has the last copy").await;
    let discard = format!("discard:{}", world.nodes[old].address());
    assert_eq!(refused(&world, &repair()).await.hazards[0].id, discard);
    assert_eq!(world.ask(old, &["DBSIZE"]), "1000");
}

#[tokio::test]
async fn long_shards_that_were_started_from_snapshots_become_a_cluster_again() {
    let mut world = World::with_cluster(3, 3, 0, &[]).await;
    let keys = || (0..60).map(|number| format!("key-{number}"));
    keys().for_each(|key| assert_eq!(world.ask(0, &["-c", "SET", &key, "kept"]), "OK"));
    forget(&world).await;
    world.tell(0..3, &["SAVE"]);
    world.nodes.iter_mut().for_each(Redis::kill);
    for node in &mut world.nodes {
        std::fs::remove_file(node.dir().join("nodes.conf")).unwrap();
        node.restart().await.unwrap();
    }
    let seeds = world.addresses();
    let adoption = json!({ "name": "orders", "seeds": seeds });
    let refusal = async |body: &Value| {
        format!("{:?}", world.client.post("/v1/adoptions", body).await.unwrap_err())
    };
    let told = refusal(&json!({ "name": "orders", "seeds": [seeds[0]] })).await;
    assert!(told.contains("name them all as seeds"), "{told}");
    let told = refusal(&adoption).await;
    assert!(told.contains("can join without loss"), "{told}");

    for other in &world.nodes[1..] {
        let meet = ["CLUSTER", "MEET", "127.0.0.1", &other.port().to_string()];
        assert_eq!(world.ask(0, &meet), "OK");
    }
    until("they are adopted", SOON, async || {
        world.client.post("/v1/adoptions", &adoption).await.map_err(|error| error.to_string())
    })
    .await;
    carry_out(&world, &repair()).await;
    keys().for_each(|key| assert_eq!(world.ask(0, &["-c", "GET", &key]), "kept"));
}

#[tokio::test]
async fn long_a_seed_that_hangs_is_not_left_out_because_some_replica_is_dead() {
    let mut world = super::quick_cluster().await;
    let (primary, replicas) = crate::support::orders::shards(&world).await.remove(0);
    forget(&world).await;
    world.nodes[replicas[0]].kill();
    world.tell((0..6).filter(|node| *node != replicas[0]), &["CLUSTER", "DELSLOTS", "0"]);
    world.add_nodes(1, &[]).await;
    world.nodes[6].signal(reeve::servers::Signal::STOP).unwrap();
    let seeds = [primary, 6].map(|node| world.nodes[node].address());
    let adoption = json!({ "name": "orders", "seeds": seeds });
    let told = format!("{:?}", world.client.post("/v1/adoptions", &adoption).await.unwrap_err());
    assert!(told.contains("may have the keys of slots"), "{told}");
}

#[tokio::test]
async fn long_a_cluster_that_was_adopted_after_all_nodes_moved_takes_their_new_addresses() {
    let mut world = super::quick_cluster().await;
    let shards = crate::support::orders::shards(&world).await;
    let primary = shards[1].0;
    assert_eq!(world.ask(primary, &["SET", "c", "kept"]), "OK");
    super::save(&world, primary).await;
    forget(&world).await;
    let former = super::move_all_nodes(&mut world, &mut String::new(), &[]).await;
    // A replica is the harder seed: its primary is known only by the old address.
    let seed = world.nodes[shards[0].1[0]].address();
    let adoption = json!({ "name": "orders", "seeds": [seed] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    let mut spec = world.client.get("/v1/topologies/orders").await.unwrap()["spec"].to_string();
    for (old, new) in former.iter().zip(&world.nodes) {
        spec = spec.replace(&old.address(), &new.address());
    }
    super::put(&world, &serde_json::from_str(&spec).unwrap()).await;
    assert_eq!(world.ask(primary, &["-c", "GET", "c"]), "kept");
}
