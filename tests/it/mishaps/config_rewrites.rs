//! Nodes that `CONFIG REWRITE` would keep from starting, since an included file defines one of their users.

use std::fs::{read_to_string, write};

use serde_json::json;

use super::{SOON, add_to_config, fill_both, found, holds, is_over, put};
use crate::support::orders::{TOPOLOGY, achieve, carry_out, phase, refused};
use crate::support::plans::{ends, id};
use crate::support::world::World;

/// Node 0 leads the others, and all include a user.
async fn adopted(nodes: usize) -> World {
    let mut world = World::with_lone_nodes(nodes, &[("repl-diskless-sync-delay", "0")]).await;
    for node in 0..nodes {
        let included = world.nodes[node].dir().join("users.conf");
        write(&included, "user shop on >word +@all\n").unwrap();
        add_to_config(&world, node, &format!("include {}", included.display()));
        world.crash_node(node).await;
    }
    for node in 1..nodes {
        world.follow(node, 0);
        world.mentions(node, &["INFO", "replication"], "master_link_status:up", SOON).await;
    }
    let adoption = json!({ "name": "orders", "seeds": world.addresses() });
    let adopted = world.post("/v1/adoptions", &adoption).await;
    assert!(adopted["warnings"].to_string().contains("rewrite_needs_consent"), "{adopted:#}");
    phase(&world, "steady").await;
    world
}

async fn with_automatic_failover(nodes: usize) -> World {
    let world = adopted(nodes).await;
    let mut spec = world.get(TOPOLOGY).await["spec"].take();
    spec["failover"] = json!({ "mode": "auto", "cooldown_seconds": 0 });
    put(&world, &spec).await;
    world
}

fn config(world: &World, node: usize) -> String {
    read_to_string(world.nodes[node].dir().join("redis.conf")).unwrap()
}

#[tokio::test]
async fn the_first_rewrite_needs_consent_which_outlasts_a_restart() {
    let mut world = adopted(1).await;
    let set =
        |length| json!({ "kind": "apply_settings", "settings": { "slowlog-max-len": length } });
    let hazard = format!("rewrite:{}", world.nodes[0].address());
    let restart = json!({ "kind": "rolling_restart", "how": "shutdown" });
    for intent in [set("7"), restart] {
        let problem = refused(&world, &json!({ "intent": intent })).await;
        assert!(problem.hazards.iter().any(|it| it.id == hazard), "{problem:#?}");
    }
    assert!(!config(&world, 0).contains("user shop"));

    write(world.nodes[0].dir().join("users.conf"), "").unwrap();
    carry_out(&world, &json!({ "intent": set("7"), "plan": { "accept": [hazard] } })).await;
    assert!(config(&world, 0).contains("user shop"));
    world.crash_node(0).await;
    achieve(&world, set("8")).await;
    assert!(config(&world, 0).contains("slowlog-max-len 8"));
}

#[tokio::test]
async fn long_an_automatic_failover_leaves_such_files_to_a_repair() {
    let mut world = with_automatic_failover(3).await;
    world.nodes[0].kill();
    let failover = world.first_of("/v1/plans?kind=failover", SOON).await;
    let failover = ends(&world, &id(&failover), "succeeded", SOON).await;
    assert!(!failover["hazards"].to_string().contains("rewrite:"), "{failover:#}");
    let finding = found(&world, "orders", "unwritten_config").await;
    assert_eq!(finding["severity"], "critical");
    assert!((1..3).all(|node| !config(&world, node).contains("user shop")));

    let accept: Vec<_> = world.addresses().iter().map(|node| format!("rewrite:{node}")).collect();
    let repair = json!({ "kind": "repair" });
    assert_eq!(refused(&world, &json!({ "intent": repair })).await.hazards.len(), 2);
    carry_out(&world, &json!({ "intent": repair, "plan": { "accept": accept } })).await;
    assert!((1..3).all(|node| config(&world, node).contains("user shop")));
    is_over(&world, "orders", "unwritten_config").await;
}

#[tokio::test]
async fn long_a_former_primary_whose_file_stays_unwritten_is_demoted_and_takes_over_again() {
    let mut world = with_automatic_failover(2).await;
    fill_both(&world, 0, 1, 10, 1).await;
    world.nodes[0].kill();
    world.has_role(1, "master", SOON).await;
    found(&world, "orders", "unwritten_config").await;
    world.nodes[0].restart().await.unwrap();
    holds(&world, 0, 10).await;
    phase(&world, "steady").await;
    world.nodes[1].kill();
    world.has_role(0, "master", SOON).await;
    assert!((0..2).all(|node| !config(&world, node).contains("user shop")));
}
