//! Addresses that lead to another node than they seem to, or nowhere.

use std::process::Command;
use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};

use super::{
    SOON, advises, fill_both, filled_pair, finding_says, force_failover, found, is_over, pair, put,
    survives_any_node, trio,
};
use crate::remedies::{advice_of, command_of};
use crate::support::forwarder::Forwarder;
use crate::support::orders::{
    PLANS, TOPOLOGY, begin_until, carry_out, phase, primary_and_two, refused, shards, take_down,
};
use crate::support::plans::ends;
use crate::support::watched::{NAME, Watched};
use crate::support::world::World;
use crate::support::{until, until_says, until_so};

#[tokio::test(flavor = "multi_thread")]
async fn long_a_virtual_address_that_moves_to_the_new_primary_is_not_taken_for_the_old_one() {
    let mut world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let service = Forwarder::to(&world.nodes[0]).await;
    let address = service.address();
    let (host, port) = address.split_once(':').unwrap();
    assert_eq!(world.ask(1, &["REPLICAOF", host, port]), "OK");
    fill_both(&world, 0, 1, 100, 1).await;
    let request = json!({ "name": "orders", "seeds": [world.nodes[0].address()] });
    let preview = world.client.post("/v1/adoptions/preview", &request).await.unwrap();
    assert!(preview["warnings"].to_string().contains("second_address"), "{preview:#}");
    world.client.post("/v1/adoptions", &request).await.unwrap();

    take_down(&mut world, 0).await;
    let intent = json!({ "kind": "failover", "method": "force" });
    let plan = json!({ "accept": [format!("lost_writes:{address}")] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    service.move_to(&world.nodes[1]);
    let seen = async || world.get(&format!("{TOPOLOGY}/observation")).await.to_string();
    until_says("the address is recognised", SOON, seen, "leads to the same process").await;
    let intent = json!({ "kind": "remove_replica", "node": address });
    let plan = json!({ "accept_hazard": "redundancy_loss" });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&world, "steady").await;
    assert_eq!(world.ask(1, &["SET", "still", "primary"]), "OK");
    assert_eq!(world.ask(1, &["DBSIZE"]), "101");
}

#[tokio::test]
async fn long_no_graceful_failover_goes_to_a_replica_that_announces_its_primary() {
    let (world, primary, replica) = pair(&[]).await;
    let announce =
        |port: &str| world.ask(replica, &["CONFIG", "SET", "replica-announce-port", port]);
    assert_eq!(announce(&world.nodes[primary].port().to_string()), "OK");
    let failover = json!({ "intent": { "kind": "failover" } });
    let problem = refused(&world, &failover).await;
    assert!(problem.errors[0].detail.contains("not its own address"), "{problem:?}");
    let finding = found(&world, "orders", "odd_announcement").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replica].address(), "{finding:#}");
    assert_eq!(announce("0"), "OK");
    carry_out(&world, &failover).await;
}

#[tokio::test]
async fn long_sentinels_find_a_replica_that_announced_another_one_after_the_cure() {
    let watched = Watched::created(3, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    let (replica, other) = ((primary + 1) % 3, (primary + 2) % 3);
    let announce =
        |port: &str| world.ask(replica, &["CONFIG", "SET", "replica-announce-port", port]);
    assert_eq!(announce(&world.nodes[other].port().to_string()), "OK");
    assert_eq!(world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]), "1");
    let finding = found(world, NAME, "odd_announcement").await;
    for sentinel in 0..3 {
        assert_eq!(watched.ask(sentinel, &["SENTINEL", "RESET", NAME]), "1");
    }
    assert_eq!(announce("0"), "OK");
    let command = command_of(&finding, "redis-cli");
    assert_eq!(Command::new("sh").args(["-c", command]).output().unwrap().stdout, b"1\n");
    watched.becomes_complete(&[0, 1, 2], 2).await;
}

#[tokio::test]
async fn long_a_forced_failover_sends_nobody_to_the_dead_primary_that_its_successor_announces() {
    let mut world = trio().await;
    let (primary, heir, other) = primary_and_two(&world).await;
    let port = world.nodes[primary].port().to_string();
    assert_eq!(world.ask(heir, &["CONFIG", "SET", "replica-announce-port", &port]), "OK");
    found(&world, "orders", "odd_announcement").await;
    force_failover(&mut world, primary, heir).await;
    fill_both(&world, heir, other, 10, 1).await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    let leader = &endpoints["write"][0];
    assert_eq!(leader["address"], world.nodes[heir].address(), "{endpoints:#}");
    assert_eq!(leader["client_address"], Value::Null, "{endpoints:#}");
}

#[tokio::test]
async fn long_a_sentinel_that_gives_out_the_loopback_address_is_told_of() {
    let watched = Watched::start(2, 3).await;
    let (world, mut body) = (&watched.world, watched.body());
    for (number, node) in world.nodes.iter().enumerate() {
        assert_eq!(world.ask(number, &["CONFIG", "SET", "bind", "127.0.0.1 127.0.0.3"]), "OK");
        body["spec"]["nodes"][number]["address"] = json!(format!("127.0.0.3:{}", node.port()));
    }
    world.create(&body).await;
    let port = world.nodes[watched.primaries()[0]].port().to_string();
    assert_eq!(watched.ask(0, &["SENTINEL", "REMOVE", NAME]), "OK");
    assert_eq!(watched.ask(0, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]), "OK");
    let finding = found(world, NAME, "odd_announcement").await;
    assert_eq!(finding["evidence"]["sentinels"], json!([watched.sentinels[0].address()]));
    assert_eq!(watched.ask(0, &["SENTINEL", "REMOVE", NAME]), "OK");
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.named(0), format!("127.0.0.3:{port}"));
    is_over(world, NAME, "odd_announcement").await;
}

/// Runs the `redis-cli` command that a finding's remedy has.
fn follow(finding: &Value) {
    let command = command_of(finding, "redis-cli");
    let output = Command::new("sh").args(["-c", command]).output().unwrap();
    assert_eq!(output.stdout, b"OK\n", "{command}");
}

#[tokio::test]
async fn long_a_cluster_node_that_has_moved_and_gives_out_its_old_ip_is_told_of() {
    let config = [("repl-diskless-sync-delay", "0"), ("protected-mode", "no")];
    let mut world = World::with_cluster(6, 3, 1, &config).await;
    let node = shards(&world).await[0].1[0];
    world.nodes[node].kill();
    let (old, port) = (world.nodes[node].address(), world.nodes[node].port());
    let options = RedisOptions {
        ip: Some([127, 0, 0, 3].into()),
        port: Some(port),
        ..RedisOptions::cluster(world.nodes[node].dir().to_owned())
    };
    let options = options.with("bind-source-addr", "127.0.0.3");
    let _moved = Redis::start(options).await.unwrap();
    let finding = found(&world, "orders", "odd_announcement").await;
    assert!(finding["detail"].as_str().unwrap().contains(&old), "{finding:#}");
    follow(&finding);
    is_over(&world, "orders", "odd_announcement").await;
}

#[tokio::test]
async fn long_primaries_with_one_host_name_and_port_are_told_of() {
    let mut world = World::new().await;
    let named = [
        ("cluster-preferred-endpoint-type", "hostname"),
        ("cluster-announce-hostname", "localhost"),
    ];
    world.add_nodes(3, &named).await;
    world.create(&world.cluster("orders", 3, 0)).await;
    let port = world.nodes[0].port().to_string();
    assert_eq!(world.ask(1, &["CONFIG", "SET", "cluster-announce-port", &port]), "OK");
    let finding = found(&world, "orders", "missing_hostname").await;
    assert_eq!(finding["title"], format!("Several nodes announce localhost:{port}"));
    assert_eq!(finding["severity"], "critical");
    assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["status"]["writes"], "some");
}

#[tokio::test]
async fn long_a_node_without_a_host_name_gets_no_clients_where_they_are_redirected_by_names() {
    let mut world = World::new().await;
    let by_name = ("cluster-preferred-endpoint-type", "hostname");
    world.add_nodes(6, &[by_name, ("cluster-announce-hostname", "localhost")]).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    world.add_nodes(1, &[by_name]).await;
    let is_refused = async |intent: Value| {
        let problem = refused(&world, &json!({ "intent": intent })).await;
        assert!(
            format!("{problem:?}").contains("has no `cluster-announce-hostname`"),
            "{problem:?}"
        );
    };
    let new = world.node_specs().remove(6);
    is_refused(json!({ "kind": "add_shard", "nodes": [new] })).await;
    is_refused(json!({ "kind": "add_replica", "node": new })).await;

    let (primary, replicas) = shards(&world).await.remove(0);
    let unname = |node| world.ask(node, &["CONFIG", "SET", "cluster-announce-hostname", ""]);
    assert_eq!(unname(replicas[0]), "OK");
    is_refused(json!({ "kind": "failover", "shard": "0" })).await;
    assert_eq!(unname(primary), "OK");
    is_refused(
        json!({ "kind": "reshard", "moves": [{ "from": "2", "to": "0", "slots": "16383" }] }),
    )
    .await;
    let status = async || world.get(TOPOLOGY).await["status"].take();
    until_so("some clients are sent nowhere", SOON, status, |now| now["writes"] == "some").await;
}

#[tokio::test]
async fn replicas_follow_the_second_ip_that_their_new_primary_announces() {
    let (world, primary, replica) = pair(&[]).await;
    let set = ["CONFIG", "SET", "bind", "127.0.0.1 127.0.0.3", "replica-announce-ip", "127.0.0.3"];
    assert_eq!(world.ask(replica, &set), "OK");
    // Any request that names the second address has Reeve look at it.
    let second = format!("127.0.0.3:{}", world.nodes[replica].port());
    let add = json!({ "kind": "add_replica", "node": { "address": second, "zone": "c" } });
    let problem = refused(&world, &json!({ "intent": add })).await;
    assert!(format!("{problem:?}").contains("same"), "{problem:?}");
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    assert!(world.ask(primary, &["INFO", "replication"]).contains("master_host:127.0.0.3"));
}

#[tokio::test]
async fn long_a_primary_that_has_moved_alone_is_taken_in_at_its_new_address() {
    let config = [("appendonly", "yes"), ("protected-mode", "no")];
    let (mut world, primary, replica) = filled_pair(&config, 100, 1).await;
    // A spare that is listed first dies too, and must not be taken for the node that has moved.
    world.add_lone_nodes(1, &config).await;
    let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    let mut with_spare = spec.clone();
    with_spare["nodes"].as_array_mut().unwrap().insert(0, world.node_specs().remove(2));
    put(&world, &with_spare).await;
    world.kill_nodes([2, primary]);
    let (old, port) = (world.nodes[primary].address(), world.nodes[primary].port());
    let options = RedisOptions {
        ip: Some([127, 0, 0, 3].into()),
        port: Some(port),
        dir: world.nodes[primary].dir().to_owned(),
        ..RedisOptions::default()
    };
    let options = options.with("appendonly", "yes").with("repl-diskless-sync-delay", "0");
    let moved = Redis::start(options).await.unwrap();
    assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.3", &port.to_string()]), "OK");
    advises(&world, "no_primary", "at a new address").await;

    let spec = spec.to_string().replace(&old, &moved.address());
    let spec: Value = serde_json::from_str(&spec).unwrap();
    put(&world, &spec).await;
    phase(&world, "steady").await;
    let topology = world.client.get(TOPOLOGY).await.unwrap();
    assert_eq!(topology["status"]["shards"][0]["primary"], moved.address());
    assert_eq!(world.ask(replica, &["DBSIZE"]), "100");
}

#[tokio::test]
async fn long_sentinels_that_announce_the_ports_of_data_nodes_are_told_of() {
    let watched = Watched::created(3, 3).await;
    let world = &watched.world;
    let announce = |sentinel: usize, port: u16| {
        let set = ["SENTINEL", "CONFIG", "SET", "announce-port", &port.to_string()];
        assert_eq!(watched.ask(sentinel, &set), "OK");
    };
    (0..3).for_each(|sentinel| announce(sentinel, world.nodes[sentinel].port()));
    let finding = found(world, NAME, "hindered_sentinels").await;
    assert_eq!(finding["severity"], "critical", "{finding:#}");
    assert!(advice_of(&finding).contains("announce-port"), "{finding:#}");
    assert!(!survives_any_node(world).await);
    (0..3).for_each(|sentinel| announce(sentinel, watched.sentinels[sentinel].port()));
    is_over(world, NAME, "hindered_sentinels").await;
}

#[tokio::test]
async fn long_an_unknown_replica_that_announces_its_primary_is_told_of() {
    let mut watched = Watched::created(2, 3).await;
    let port = watched.world.nodes[watched.primaries()[0]].port().to_string();
    let outsider = watched.add_node(&[("replica-announce-port", &port)]).await;
    // Running Sentinels could demote the primary before the finding has opened.
    watched.sentinels.iter_mut().for_each(Redis::kill);
    assert_eq!(watched.world.ask(outsider, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    advises(&watched.world, "odd_announcement", "replica-announce-port").await;

    for sentinel in &mut watched.sentinels {
        sentinel.restart().await.unwrap();
    }
    advises(&watched.world, "no_primary", "replica-announce-port").await;
}

#[tokio::test]
async fn long_a_rolling_restart_does_not_wait_for_a_cluster_node_that_is_back_at_another_ip() {
    let config = [("repl-diskless-sync-delay", "0"), ("protected-mode", "no")];
    let mut world = World::with_cluster(6, 3, 1, &config).await;
    let node = shards(&world).await[0].1[0];
    let (old, port) = (world.nodes[node].address(), world.nodes[node].port());
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": [old] });
    let plan = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.nodes[node].kill();
    let options = RedisOptions {
        ip: Some([127, 0, 0, 3].into()),
        port: Some(port),
        ..RedisOptions::cluster(world.nodes[node].dir().to_owned())
    };
    let options = options.with("bind-source-addr", "127.0.0.3").with("protected-mode", "no");
    let moved = Redis::start(options).await.unwrap();
    let error = ends(&world, &plan, "failed", SOON).await["error"].to_string();
    assert!(error.contains(&moved.address()), "{error}");
    let spec = async || world.get(TOPOLOGY).await["spec"].to_string();
    until_so("the address is recorded", SOON, spec, |now| now.contains(&moved.address())).await;
}

#[tokio::test]
async fn long_no_plan_has_a_watched_replica_follow_the_node_whose_address_it_announces() {
    let watched = Watched::created(3, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    let (heir, odd) = ((primary + 1) % 3, (primary + 2) % 3);
    let port = |node: usize| world.nodes[node].port().to_string();
    let announce = |port: &str| world.ask(odd, &["CONFIG", "SET", "replica-announce-port", port]);
    let is_refused = async |intent: Value| {
        let problem = format!("{:?}", refused(world, &json!({ "intent": intent })).await);
        assert!(problem.contains("to follow itself"), "{problem}");
    };
    assert_eq!(announce(&port(heir)), "OK");
    is_refused(json!({ "kind": "failover", "to": world.nodes[heir].address() })).await;
    let forced =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[heir].address() });
    let preview =
        world.client.post(&format!("{PLANS}/preview"), &json!({ "intent": forced })).await;
    assert!(preview.unwrap()["warnings"].to_string().contains("to follow itself"));

    let announce_at_primary =
        |port: &str| world.ask(primary, &["CONFIG", "SET", "replica-announce-port", port]);
    assert_eq!(announce_at_primary(&port(heir)), "OK");
    is_refused(forced).await;
    assert_eq!(announce_at_primary("0"), "OK");

    assert_eq!(world.ask(odd, &["REPLICAOF", "127.0.0.1", &port(heir)]), "OK");
    assert_eq!(announce(&port(primary)), "OK");
    is_refused(json!({ "kind": "repair" })).await;
    assert_eq!(announce("0"), "OK");
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
}

#[tokio::test]
async fn long_a_replica_that_was_sent_to_a_dead_announced_address_is_told_why_it_is_cut_off() {
    let (world, primary, replica) = pair(&[]).await;
    let announce = |ip: &str| world.ask(primary, &["CONFIG", "SET", "replica-announce-ip", ip]);
    assert_eq!(announce("127.0.0.99"), "OK");
    let port = world.nodes[primary].port().to_string();
    assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.99", &port]), "OK");
    advises(&world, "cut_off_replica", "announces 127.0.0.99").await;
    advises(&world, "cut_off_replica", &format!("REPLICAOF 127.0.0.1 {port}")).await;
    assert_eq!(announce(""), "OK");
    assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    is_over(&world, "orders", "cut_off_replica").await;
    assert!(world.ask(replica, &["INFO", "replication"]).contains("master_link_status:up"));
}

#[tokio::test]
async fn long_a_replica_that_sentinels_know_only_at_a_dead_address_is_corrected_before_its_promotion()
 {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let (world, replica) = (&watched.world, 1 - primary);
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-announce-ip", "127.0.0.99"]), "OK");
    assert_eq!(world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]), "1");
    for sentinel in 0..3 {
        assert_eq!(watched.ask(sentinel, &["SENTINEL", "RESET", NAME]), "1");
    }
    finding_says(world, "odd_announcement", "/detail", "announces 127.0.0.99").await;
    watched.world.nodes[primary].kill();
    advises(&watched.world, "no_primary", "correct `replica-announce-ip`").await;
}

#[tokio::test]
async fn guard_a_node_of_another_cluster_at_the_address_of_a_member_is_left_alone() {
    let mut world = World::with_cluster(6, 3, 1, &[]).await;
    let taken = shards(&world).await[0].1[0];
    world.add_nodes(1, &[]).await;
    // Otherwise Reeve may meet the node while it is blank, and take it for the member.
    world.server.signal(reeve::servers::Signal::STOP).unwrap();
    super::restart_without(&mut world, &[taken], &["nodes.conf"]).await;
    let port = world.nodes[6].port().to_string();
    assert_eq!(world.ask(taken, &["CLUSTER", "MEET", "127.0.0.1", &port]), "OK");
    world.mentions(6, &["CLUSTER", "INFO"], "cluster_known_nodes:2", SOON).await;
    world.server.signal(reeve::servers::Signal::CONT).unwrap();
    advises(&world, "unreachable_node", "Leave the server").await;

    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[taken].address() });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    world.mentions(taken, &["CLUSTER", "INFO"], "cluster_known_nodes:2", SOON).await;
}

/// Restarts a cluster node from its files, at this port or at a new one. Keep the returned former node, which holds its
/// port.
async fn restart_at(world: &mut World, node: usize, port: Option<u16>) -> Redis {
    let options = RedisOptions::cluster(world.nodes[node].dir().to_owned());
    let moved = Redis::start(RedisOptions { port, ..options }).await.unwrap();
    std::mem::replace(&mut world.nodes[node], moved)
}

async fn cluster_with_cart() -> (World, Vec<(usize, Vec<usize>)>) {
    let world = World::with_cluster(6, 3, 1, &[("repl-diskless-sync-delay", "0")]).await;
    let shards = shards(&world).await;
    assert_eq!(world.ask(shards[0].0, &["SET", "{b}cart", "full"]), "OK");
    super::save(&world, shards[0].0).await;
    (world, shards)
}

#[tokio::test]
async fn long_a_node_that_takes_the_address_of_one_that_moves_on_keeps_its_shard() {
    for is_primary in [true, false] {
        let (mut world, before) = cluster_with_cart().await;
        let (taker, displaced) =
            (if is_primary { before[0].0 } else { before[0].1[0] }, before[1].1[0]);
        let taken = world.nodes[displaced].port();
        world.kill_nodes([taker, displaced]);
        let _former = [
            restart_at(&mut world, displaced, None).await,
            restart_at(&mut world, taker, Some(taken)).await,
        ];
        let (new, repair) =
            (world.nodes[displaced].address(), json!({ "intent": { "kind": "repair" } }));
        until("the addresses are recorded", SOON, async || {
            // A repair is refused until the cluster knows them.
            let _ = world.client.post(PLANS, &repair).await;
            let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].to_string();
            if spec.contains(&new) { Ok(()) } else { Err(spec) }
        })
        .await;
        phase(&world, "steady").await;
        assert_eq!(shards(&world).await, before);
        assert_eq!(world.ask(before[0].0, &["GET", "{b}cart"]), "full");
    }
}

#[tokio::test]
async fn long_a_primary_at_the_address_of_a_dead_member_is_no_dead_end() {
    let (mut world, shards) = cluster_with_cart().await;
    let (primary, dead) = (shards[0].0, shards[1].1[0]);
    let taken = world.nodes[dead].port();
    world.kill_nodes([primary, dead]);
    let _former = restart_at(&mut world, primary, Some(taken)).await;
    advises(&world, "no_primary", "adopt it anew").await;
    let problem = refused(&world, &json!({ "intent": { "kind": "accept_drift" } })).await;
    assert!(format!("{problem:?}").contains("adopt it anew"), "{problem:?}");
}

#[tokio::test]
async fn long_a_member_that_takes_the_address_of_a_spare_is_listed_once() {
    let mut world = World::with_cluster(7, 3, 1, &[("repl-diskless-sync-delay", "0")]).await;
    let all = shards(&world).await;
    let is_member = |node: &usize| all.iter().any(|(p, rest)| p == node || rest.contains(node));
    let (replica, spare) = (all[0].1[0], (0..7).find(|node| !is_member(node)).unwrap());
    let taken = world.nodes[spare].port();
    world.kill_nodes([replica, spare]);
    let former = restart_at(&mut world, replica, Some(taken)).await;
    let nodes = until("the address is recorded", SOON, async || {
        // A repair is refused until the cluster knows it.
        let _ = world.client.post(PLANS, &json!({ "intent": { "kind": "repair" } })).await;
        let nodes = world.client.get(TOPOLOGY).await.unwrap()["spec"]["nodes"].take();
        if nodes.to_string().contains(&former.address()) {
            Err(nodes.to_string())
        } else {
            Ok(nodes)
        }
    })
    .await;
    assert_eq!(nodes.as_array().unwrap().len(), 6, "{nodes}");
    phase(&world, "steady").await;
}

/// Restarts all nodes at new addresses and without their settings, faster than Reeve records a move.
async fn restart_all_elsewhere(world: &mut World) -> Vec<Redis> {
    let mut former = Vec::new();
    for node in 0..6 {
        world.nodes[node].kill();
        former.push(restart_at(world, node, None).await);
        if node == 0 {
            until("Reeve has heard of one move", SOON, async || {
                let seen = world.client.get(&format!("{TOPOLOGY}/observation")).await.unwrap();
                if seen.to_string().contains("moved_to") { Ok(()) } else { Err(seen.to_string()) }
            })
            .await;
        }
        let (id, last) = (world.ask(node, &["CLUSTER", "MYID"]), (node + 5) % 6);
        let entry = format!("{id} {}@", world.nodes[node].address());
        world.mentions(last, &["CLUSTER", "NODES"], &entry, SOON).await;
    }
    former
}

#[tokio::test]
async fn long_a_cluster_is_followed_through_a_quick_rolling_restart_at_new_addresses() {
    let (mut world, before) = cluster_with_cart().await;
    let settings = json!({ "maxmemory": "100mb" });
    carry_out(&world, &json!({ "intent": { "kind": "apply_settings", "settings": settings } }))
        .await;
    let _former = restart_all_elsewhere(&mut world).await;
    let spec = until("the addresses are recorded", SOON, async || {
        let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
        let has_all = world.nodes.iter().all(|node| spec.to_string().contains(&node.address()));
        if has_all { Ok(spec) } else { Err(spec.to_string()) }
    })
    .await;
    assert_eq!(spec["settings"], settings);
    found(&world, "orders", "drift").await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&world, "steady").await;
    assert!(world.ask(0, &["CONFIG", "GET", "maxmemory"]).contains("104857600"));
    assert_eq!(shards(&world).await, before);
    assert_eq!(world.ask(before[0].0, &["GET", "{b}cart"]), "full");
}

#[tokio::test]
async fn long_a_slot_that_was_moved_by_hand_is_not_accepted_together_with_new_addresses() {
    let (mut world, before) = cluster_with_cart().await;
    let taker = world.ask(before[1].0, &["CLUSTER", "MYID"]);
    world.ask(
        before[1].0,
        &["CLUSTER", "SETSLOT", "0", "IMPORTING", &world.ask(before[0].0, &["CLUSTER", "MYID"])],
    );
    for shard in [1, 0, 2] {
        assert_eq!(world.ask(before[shard].0, &["CLUSTER", "SETSLOT", "0", "NODE", &taker]), "OK");
    }
    let _former = restart_all_elsewhere(&mut world).await;
    advises(&world, "no_primary", "If it is down there too").await;
    // Longer than Reeve waits before it records a move.
    tokio::time::sleep(Duration::from_secs(12)).await;
    assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["version"], 1);
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&world, "steady").await;
    assert_eq!(world.ask(before[0].0, &["GET", "{b}cart"]), "full");
}

#[tokio::test]
async fn a_replica_that_connects_from_another_address_is_told_from_a_foreign_one() {
    let config = [("bind-source-addr", "127.0.0.3"), ("protected-mode", "no")];
    let (mut world, primary, replica) = filled_pair(&config, 10, 1).await;
    assert!(world.ask(primary, &["INFO", "replication"]).contains("ip=127.0.0.3"));
    let mut dissolve = json!({ "intent": { "kind": "dissolve" } });

    world.add_lone_nodes(1, &config).await;
    world.follow(2, primary);
    world.answers(2, &["DBSIZE"], "10", SOON).await;
    let problem = refused(&world, &dissolve).await.to_string();
    assert!(
        problem.contains("2 replicas are connected") && problem.contains("only 1"),
        "{problem}"
    );

    world.nodes[2].kill();
    world.mentions(primary, &["INFO", "replication"], "connected_slaves:1", SOON).await;
    let preview = world.post(&format!("{PLANS}/preview"), &dissolve).await;
    dissolve["plan"] = json!({ "accept": preview["consent_needed"], "safety_copy": false });
    carry_out(&world, &dissolve).await;
    assert_eq!(world.ask(replica, &["DBSIZE"]), "0");
}
