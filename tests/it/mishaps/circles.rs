//! Members that were started as replicas of each other, as `guard.conf` has them, so that nobody leads.

use std::time::Duration;

use reeve::servers::Signal;
use serde_json::json;

use super::{SOON, advises, fill, fill_both, fill_in_sight, found, holds, is_seen_with};
use crate::remedies::advice_of;
use crate::support::orders::{PLANS, TOPOLOGY, achieve, carry_out, primary_and_two, shards};
use crate::support::until;
use crate::support::watched::Watched;
use crate::support::world::World;

const LOGGING: [(&str, &str); 2] = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];

/// Starts a node that was killed, as a replica of another one.
async fn start_as_replica(world: &mut World, node: usize, of: usize) {
    let file = world.nodes[node].dir().join("redis.conf");
    let (config, port) = (std::fs::read_to_string(&file).unwrap(), world.nodes[of].port());
    std::fs::write(file, format!("{config}\nreplicaof 127.0.0.1 {port}\n")).unwrap();
    world.nodes[node].restart().await.unwrap();
}

/// The replicas stop at 100 keys and the primary at 300. Then each node starts as a replica of the next one.
async fn lose_power(world: &mut World, primary: usize, replicas: &[usize]) {
    fill(world, primary, 100, 1);
    for replica in replicas {
        holds(world, *replica, 100).await;
        world.ask(*replica, &["SHUTDOWN"]);
        world.nodes[*replica].kill();
    }
    fill(world, primary, 300, 1);
    world.nodes[primary].kill();
    let nodes = world.nodes.len();
    for node in 0..nodes {
        start_as_replica(world, node, (node + 1) % nodes).await;
    }
}

/// Sentinels that do nothing by themselves for as long as a test takes.
async fn patient_sentinels() -> (Watched, usize) {
    let watched = Watched::start(2, 3).await;
    watched.create_with_down_after(60_000).await;
    let primary = watched.primaries()[0];
    (watched, primary)
}

#[tokio::test]
async fn guard_after_a_loss_of_power_the_node_with_the_newest_files_is_to_lead() {
    let mut world = World::with_replication(3, &LOGGING).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    lose_power(&mut world, primary, &replicas).await;

    let remedy = advice_of(&found(&world, "orders", "no_primary").await);
    let to = format!("\"to\": \"{}\"", world.nodes[primary].address());
    assert!(remedy.contains(&to), "{remedy}");
    let force = |to: usize| json!({ "intent": { "kind": "failover", "method": "force", "to": world.nodes[to].address() } });
    let path = format!("{PLANS}/preview");
    let stale = world.client.post(&path, &force(replicas[0])).await.unwrap();
    assert!(stale["warnings"].to_string().contains("200 keys more"), "{stale:#}");
    let mut body = force(primary);
    let preview = world.client.post(&path, &body).await.unwrap();
    body["plan"] = json!({ "accept": preview["consent_needed"] });
    carry_out(&world, &body).await;
    for replica in replicas {
        holds(&world, replica, 300).await;
    }
}

#[tokio::test]
async fn long_a_primary_that_is_back_at_once_as_a_replica_is_replaced_without_a_person() {
    for (nodes, settings) in [(2, &LOGGING[..]), (3, &LOGGING[1..])] {
        let mut world = World::with_lone_nodes(nodes, settings).await;
        let mut body = world.replication("orders", 0..nodes);
        // The primary is back before this has passed.
        body["spec"]["failover"] = json!({ "mode": "auto", "grace_seconds": 4 });
        world.create(&body).await;
        let (primary, replicas) = shards(&world).await.remove(0);
        fill(&world, primary, 100, 1);
        for replica in &replicas {
            holds(&world, *replica, 100).await;
        }
        world.nodes[primary].kill();
        start_as_replica(&mut world, primary, replicas[0]).await;

        let new = until("a replica takes writes", SOON, async || {
            let takes = |node: &usize| world.ask(*node, &["SET", "after", "x"]) == "OK";
            replicas.iter().copied().find(takes).ok_or_else(String::new)
        })
        .await;
        for node in 0..nodes {
            holds(&world, node, 101).await;
        }
        let decisions = world.client.get("/v1/topologies/orders/decisions").await.unwrap();
        let why = format!(
            "{} has restarted as a replica, and {} is the fittest of its replicas",
            world.nodes[primary].address(),
            world.nodes[new].address()
        );
        assert_eq!(decisions["items"][0]["why"], why, "{decisions:#}");
    }
}

#[tokio::test]
async fn long_a_primary_that_is_back_as_a_replica_of_a_dead_member_is_replaced_by_the_third() {
    let mut world = World::with_lone_nodes(3, &LOGGING).await;
    let failover = json!({ "mode": "auto", "grace_seconds": 4 });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let (primary, dead, third) = primary_and_two(&world).await;
    fill_both(&world, primary, third, 100, 1).await;
    world.nodes[dead].kill();
    is_seen_with(&world, primary, 100).await;
    world.nodes[primary].kill();
    start_as_replica(&mut world, primary, dead).await;

    until("the third node takes writes", SOON, async || {
        (world.ask(third, &["SET", "after", "x"]) == "OK").then_some(()).ok_or_else(String::new)
    })
    .await;
    holds(&world, primary, 101).await;
}

#[tokio::test]
async fn long_a_primary_that_restarts_beside_a_frozen_replica_is_to_lead_again() {
    let mut world = World::with_replication(2, &LOGGING).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 100, 1);
    is_seen_with(&world, replicas[0], 100).await;
    world.nodes[replicas[0]].signal(Signal::STOP).unwrap();
    fill_in_sight(&world, primary, 150, 1).await;
    found(&world, "orders", "unreachable_node").await;
    world.nodes[primary].kill();
    start_as_replica(&mut world, primary, replicas[0]).await;

    advises(&world, "no_primary", &format!("{} led before", world.nodes[primary].address())).await;
    advises(&world, "no_primary", "may give up its own data").await;

    // Its files have lost most keys, so the replica's are worth waiting for.
    world.ask(primary, &["CONFIG", "SET", "replica-read-only", "no"]);
    world.ask(primary, &["EVAL", "for n = 1, 140 do redis.call('DEL', 'k' .. n) end", "0"]);
    advises(&world, "no_primary", "Promote no node before that").await;
}

#[tokio::test]
async fn long_a_restarted_primary_that_copies_its_waking_replica_is_told_to_have_lost_writes() {
    let mut world = World::with_replication(2, &LOGGING).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 3000, 1);
    is_seen_with(&world, replicas[0], 3000).await;
    world.nodes[replicas[0]].signal(Signal::STOP).unwrap();
    // More than the sockets hold, so that the replica never gets all of it.
    fill_in_sight(&world, primary, 3001, 10_000).await;
    // That may have been a look at the busy primary alone, and findings compare looks at all nodes.
    tokio::time::sleep(Duration::from_secs(3)).await;
    // A replica gives a copy only while it believes its own link to be up.
    let open_link = world.cut_power(primary).await;
    start_as_replica(&mut world, primary, replicas[0]).await;
    world.nodes[replicas[0]].signal(Signal::CONT).unwrap();
    holds(&world, primary, 3000).await;
    drop(open_link);

    let address = world.nodes[primary].address();
    let lost = found(&world, "orders", "lost_data").await;
    assert_eq!(
        lost["title"],
        format!("{address} lost its latest writes to a replica's older data")
    );
    let status = world.client.get(TOPOLOGY).await.unwrap()["status"].take();
    assert_eq!(status["reason"], format!("Shard 0: {address} led it and is a replica now."));
}

#[tokio::test]
async fn guard_a_replica_that_is_down_is_awaited_if_its_primary_restarts_from_an_old_snapshot() {
    let mut world = World::with_replication(2, &LOGGING[1..]).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_both(&world, primary, replicas[0], 100, 1).await;
    super::save(&world, primary).await;
    fill(&world, primary, 101, 2);
    for node in [primary, replicas[0]] {
        is_seen_with(&world, node, 101).await;
    }
    world.kill_nodes([primary, replicas[0]]);
    start_as_replica(&mut world, primary, replicas[0]).await;
    advises(&world, "no_primary", "with 100 from older files").await;
}

#[tokio::test]
async fn guard_under_sentinels_too_the_node_with_the_newest_files_is_to_lead() {
    let (mut watched, primary) = patient_sentinels().await;
    let world = &mut watched.world;
    achieve(world, json!({ "kind": "apply_settings", "settings": { "appendonly": "yes" } })).await;
    lose_power(world, primary, &[1 - primary]).await;
    let remedy = advice_of(&found(world, "orders", "no_primary").await);
    let promote = format!("-p {} REPLICAOF NO ONE", world.nodes[primary].port());
    assert!(remedy.contains(&promote), "{remedy}");
}

#[tokio::test]
async fn long_a_watched_primary_that_is_back_as_an_empty_replica_is_not_to_lead() {
    let (mut watched, primary) = patient_sentinels().await;
    let (world, replica) = (&mut watched.world, 1 - primary);
    fill_both(world, primary, replica, 100, 1).await;
    world.nodes[primary].kill();
    start_as_replica(world, primary, replica).await;

    let remedy = advice_of(&found(world, "orders", "no_primary").await);
    let (from, to) = (world.nodes[primary].address(), world.nodes[replica].address());
    assert!(remedy.contains(&format!("\"to\": \"{to}\"")), "{remedy}");
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let plan = json!({ "accept": [format!("lost_writes:{from}")] });
    carry_out(world, &json!({ "intent": intent, "plan": plan })).await;
    holds(world, primary, 100).await;
}

#[tokio::test]
async fn long_a_watched_primary_that_is_started_as_its_own_replica_gets_its_file_corrected() {
    let (mut watched, primary) = patient_sentinels().await;
    let world = &mut watched.world;
    fill_both(world, primary, 1 - primary, 100, 1).await;
    world.ask(primary, &["SHUTDOWN", "SAVE"]);
    world.nodes[primary].kill();
    start_as_replica(world, primary, primary).await;
    let address = world.nodes[primary].address();
    advises(world, "no_primary", &format!("correct the `replicaof` that {address} is started"))
        .await;
}
