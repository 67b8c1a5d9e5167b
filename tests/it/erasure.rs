//! Nodes that are dissolved, removed or emptied for a new topology keep nothing of the data.

use std::time::Duration;

use serde_json::{Value, json};

use crate::pools::is_on_disk;
use crate::support::assert_says;
use crate::support::orders::{PLANS, carry_out, shards};
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(30);
const SECRET: &str = "4111-1111-1111-1111";
const READABLE_FILES: [(&str, &str); 2] =
    [("repl-diskless-sync-delay", "0"), ("rdbcompression", "no")];

async fn carry_out_accepting(world: &World, intent: Value) -> Value {
    let preview = world.post(&format!("{PLANS}/preview"), &json!({ "intent": intent })).await;
    let plan = json!({ "accept": preview["consent_needed"], "safety_copy": false });
    carry_out(world, &json!({ "intent": intent, "plan": plan })).await
}

fn replication_field(world: &World, node: usize, field: &str) -> u64 {
    let info = world.ask(node, &["INFO", "replication"]);
    let value = info.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
    value.unwrap().trim().parse().unwrap()
}

#[tokio::test]
async fn guard_removed_and_dissolved_nodes_keep_no_writes() {
    let config = [&READABLE_FILES[..], &[("appendonly", "yes")]].concat();
    let world = World::with_replication(3, &config).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world.ask(primary, &["SET", "card", SECRET]);
    for replica in &replicas {
        world.answers(*replica, &["GET", "card"], SECRET, SOON).await;
    }
    for node in 0..3 {
        world.ask(node, &["SAVE"]);
        world.ask(node, &["SCRIPT", "LOAD", &format!("return '{SECRET}'")]);
    }
    let settings = |node| {
        ["repl-backlog-size", "repl-backlog-ttl", "min-replicas-to-write"]
            .map(|name| world.ask(node, &["CONFIG", "GET", name]))
    };
    let (removed, before) = (replicas[0], settings(primary));
    let written_up_to = replication_field(&world, removed, "master_repl_offset");

    let removal = json!({ "kind": "remove_replica", "node": world.nodes[removed].address() });
    let plan = carry_out_accepting(&world, removal).await;
    assert!(!plan["warnings"].to_string().contains("data_remains"), "{plan:#}");
    assert!(replication_field(&world, removed, "repl_backlog_first_byte_offset") > written_up_to);
    assert_says(&world.ask(removed, &["INFO", "replication"]), "master_port:0");

    let plan = carry_out_accepting(&world, json!({ "kind": "dissolve" })).await;
    assert!(!plan["warnings"].to_string().contains("data_remains"), "{plan:#}");
    for node in [primary, replicas[1]] {
        assert_eq!(replication_field(&world, node, "repl_backlog_active"), 0);
    }
    for node in 0..3 {
        assert!(!is_on_disk(world.nodes[node].dir(), SECRET), "{node}");
        assert_says(&world.ask(node, &["INFO", "memory"]), "number_of_cached_scripts:0");
        assert_eq!(settings(node), before);
    }
}

#[tokio::test]
async fn guard_a_dissolved_cluster_keeps_no_writes() {
    let world = World::with_cluster(6, 3, 1, &READABLE_FILES).await;
    world.ask(0, &["-c", "SET", "card", SECRET]);
    let holders = async || (0..6).filter(|node| world.ask(*node, &["DBSIZE"]) == "1").count();
    crate::support::until_so("the replica has the key", SOON, holders, |count| *count == 2).await;
    for node in 0..6 {
        world.ask(node, &["SAVE"]);
    }
    carry_out_accepting(&world, json!({ "kind": "dissolve" })).await;
    for node in 0..6 {
        assert_eq!(replication_field(&world, node, "repl_backlog_active"), 0);
        assert!(!is_on_disk(world.nodes[node].dir(), SECRET), "{node}");
    }
}

#[tokio::test]
async fn a_snapshot_that_may_be_another_servers_stays_and_the_plan_says_so() {
    let mut world = World::with_lone_nodes(1, &READABLE_FILES).await;
    world.ask(0, &["SET", "card", SECRET]);
    world.ask(0, &["SAVE"]);
    world.crash_node(0).await;
    world.post("/v1/adoptions", &json!({ "name": "orders", "seeds": world.addresses() })).await;
    let plan = carry_out_accepting(&world, json!({ "kind": "dissolve" })).await;
    assert_says(&plan["warnings"], "may still have its former data in its snapshot file");
    assert!(is_on_disk(world.nodes[0].dir(), SECRET));
}

#[tokio::test]
async fn guard_a_node_that_is_emptied_for_a_new_topology_keeps_no_writes() {
    let world = World::with_lone_nodes(2, &READABLE_FILES).await;
    world.follow(1, 0);
    world.mentions(1, &["INFO", "replication"], "master_link_status:up", SOON).await;
    world.ask(0, &["SET", "card", SECRET]);
    world.ask(0, &["SAVE"]);
    world.ask(1, &["REPLICAOF", "NO", "ONE"]);
    world.mentions(0, &["INFO", "replication"], "connected_slaves:0", SOON).await;
    let written_up_to = replication_field(&world, 0, "master_repl_offset");
    let mut body = world.replication("orders", 0..1);
    body["reset_nodes"] = json!(true);
    body["plan"] =
        json!({ "accept": [format!("flush:{}", world.nodes[0].address())], "safety_copy": false });
    let plan = world.create(&body).await;
    assert!(!plan["warnings"].to_string().contains("data_remains"), "{plan:#}");
    assert!(replication_field(&world, 0, "repl_backlog_first_byte_offset") > written_up_to);
    assert!(!is_on_disk(world.nodes[0].dir(), SECRET));
}
