//! Host names that move or vanish while the servers behind them go on running.

use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::json;

use super::{SOON, advises, fill, fill_both, found, holds, is_over};
use crate::support::hosts::{resolve_by, within_own_network};
use crate::support::orders::{TOPOLOGY, carry_out, is_refused, phase, take_down};
use crate::support::world::{World, redis_cli};
use crate::support::{assert_says, until};

fn let_name_lead_to(world: &World, ip: Option<&str>) {
    write_hosts(world, &ip.map(|ip| format!("{ip} first.test\n")).unwrap_or_default());
}

fn write_hosts(world: &World, entries: &str) {
    std::fs::write(world.folder.join("hosts"), format!("127.0.0.1 localhost\n{entries}")).unwrap();
}

async fn leads_to_member_of(world: &World, topology: &str, other: &str) {
    until("it says where the address leads", SOON, async || {
        let answer = world.client.get(&format!("/v1/topologies/{topology}")).await.unwrap();
        let status = answer["status"].to_string();
        assert!(!status.contains(&format!("`{other}`")), "a limited token may read this: {status}");
        if status.contains("a member of another topology") { Ok(()) } else { Err(status) }
    })
    .await;
}

/// A primary that is known by a name, and its replica, with 100 keys.
async fn named_pair() -> World {
    let mut world = World::new().await;
    let_name_lead_to(&world, Some("127.0.0.1"));
    resolve_by(&world.folder.join("hosts"));
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let port = world.nodes[0].port().to_string();
    assert_eq!(world.ask(1, &["REPLICAOF", "first.test", &port]), "OK");
    fill_both(&world, 0, 1, 100, 1).await;
    let adoption = json!({ "name": "orders", "seeds": [format!("first.test:{port}")] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    keys_are_seen(&world, "orders", &format!("first.test:{port}"), 100).await;
    world
}

async fn keys_are_seen(world: &World, topology: &str, node: &str, keys: u64) {
    until("its keys are seen", SOON, async || {
        let seen = world.client.get(&format!("/v1/topologies/{topology}/observation")).await;
        let seen = seen.map_err(|error| error.to_string())?;
        if seen["nodes"][node]["keys"] == keys { Ok(()) } else { Err(seen.to_string()) }
    })
    .await;
}

/// A blank server with the port of the primary, at another IP address.
async fn other_server(world: &World) -> Redis {
    let (dir, port) = (world.folder.join("other"), Some(world.nodes[0].port()));
    let options = RedisOptions { dir, ip: "127.0.0.2".parse().ok(), port, ..Default::default() };
    Redis::start(options).await.unwrap()
}

fn ask(server: &Redis, words: &[&str]) -> String {
    redis_cli(server.port(), &[&["-h", "127.0.0.2"], words].concat())
}

#[tokio::test]
async fn guard_a_name_that_moves_is_noticed_and_no_failover_drops_either_side() {
    if !within_own_network(
        "mishaps::host_names::guard_a_name_that_moves_is_noticed_and_no_failover_drops_either_side",
    ) {
        return;
    }
    let world = named_pair().await;
    let other = other_server(&world).await;
    assert_eq!(ask(&other, &["SET", "new", "x"]), "OK");
    let_name_lead_to(&world, Some("127.0.0.2"));
    advises(&world, "moved_name", "Do not stop the former server").await;
    is_refused(&world, &json!({ "intent": { "kind": "failover" } }), "nodes_unfit").await;

    let_name_lead_to(&world, Some("127.0.0.1"));
    is_over(&world, "orders", "moved_name").await;
    phase(&world, "steady").await;
    holds(&world, 1, 100).await;
    assert_eq!(ask(&other, &["GET", "new"]), "x");
}

#[tokio::test]
async fn guard_a_former_primarys_name_that_moves_to_another_topology_does_not_empty_that() {
    if !within_own_network(
        "mishaps::host_names::guard_a_former_primarys_name_that_moves_to_another_topology_does_not_empty_that",
    ) {
        return;
    }
    let mut world = named_pair().await;
    let other = other_server(&world).await;
    assert_eq!(ask(&other, &["SET", "theirs", "x"]), "OK");
    let adoption = json!({ "name": "carts", "seeds": [other.address()] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    take_down(&mut world, 0).await;
    let plan = json!({ "accept": [format!("lost_writes:first.test:{}", other.port())] });
    carry_out(
        &world,
        &json!({ "intent": { "kind": "failover", "method": "force" }, "plan": plan }),
    )
    .await;

    let_name_lead_to(&world, Some("127.0.0.2"));
    leads_to_member_of(&world, "orders", "carts").await;
    super::advises(&world, "unreachable_node", "Leave the server at first.test").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(ask(&other, &["GET", "theirs"]), "x");
    assert!(ask(&other, &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn long_topologies_that_swap_the_names_of_their_primaries_both_notice() {
    if !within_own_network(
        "mishaps::host_names::long_topologies_that_swap_the_names_of_their_primaries_both_notice",
    ) {
        return;
    }
    let world = named_pair().await;
    let other = other_server(&world).await;
    // It stays empty: a server without keys must be recognised too.
    let as_adopted = "127.0.0.1 first.test\n127.0.0.2 second.test\n";
    write_hosts(&world, as_adopted);
    let node = format!("second.test:{}", other.port());
    world.client.post("/v1/adoptions", &json!({ "name": "carts", "seeds": [node] })).await.unwrap();
    keys_are_seen(&world, "carts", &node, 0).await;

    write_hosts(&world, "127.0.0.2 first.test\n127.0.0.1 second.test\n");
    leads_to_member_of(&world, "orders", "carts").await;
    leads_to_member_of(&world, "carts", "orders").await;

    write_hosts(&world, as_adopted);
    phase(&world, "steady").await;
    keys_are_seen(&world, "carts", &node, 0).await;
    holds(&world, 1, 100).await;
}

#[tokio::test]
async fn long_a_name_that_is_gone_is_reported_while_the_node_is_still_watched() {
    if !within_own_network(
        "mishaps::host_names::long_a_name_that_is_gone_is_reported_while_the_node_is_still_watched",
    ) {
        return;
    }
    let world = named_pair().await;
    let_name_lead_to(&world, None);
    let finding = found(&world, "orders", "refused_connections").await;
    assert_eq!(finding["evidence"]["error"], "its name does not resolve");
    assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["status"]["writes"], "some");
    let_name_lead_to(&world, Some("127.0.0.1"));
    is_over(&world, "orders", "refused_connections").await;
}

#[tokio::test]
async fn long_a_name_with_both_ip_versions_leads_to_a_server_that_listens_on_one() {
    if !within_own_network(
        "mishaps::host_names::long_a_name_with_both_ip_versions_leads_to_a_server_that_listens_on_one",
    ) {
        return;
    }
    let mut world = World::new().await;
    write_hosts(&world, "::1 both.test\n127.0.0.1 both.test\n");
    resolve_by(&world.folder.join("hosts"));
    world.add_lone_nodes(1, &[]).await;
    fill(&world, 0, 100, 1);
    let node = format!("both.test:{}", world.nodes[0].port());
    let adoption = json!({ "name": "orders", "seeds": [node] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    keys_are_seen(&world, "orders", &node, 100).await;
    world.nodes[0].kill();
    assert_says(&found(&world, "orders", "no_primary").await, &node);
}
