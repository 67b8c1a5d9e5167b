//! What commonly goes wrong where people run Redis: it is told, and what is offered mends it without harm.

mod addresses;
mod automatic_plans;
mod circles;
mod clusters;
mod config_rewrites;
mod former_primaries;
mod guard_blank_replicas;
mod guard_broken_failovers;
mod guard_emptied_primaries;
mod guard_foreign_copies;
mod guard_foreign_nodes;
mod guard_replaced_by_sentinels;
mod guard_reported_losses;
mod host_names;
mod inherited;
mod last_copies;
mod leavers;
mod limits;
mod long_dropped_connections;
mod long_full_disks;
mod long_versions;
mod lost_shards;
mod open_slots;
mod passwords;
mod restarts;
mod sentinels;
mod stale_choices;
mod successors;
mod true_answers;
mod unfinished;

use std::fs::OpenOptions;
use std::io::Write;
use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};

use crate::remedies::advice_of;
use crate::support::orders::{
    PLANS, TOPOLOGY, begin_until, carry_out, primary_and_two, shards, take_down,
};
use crate::support::plans::{ends, id};
use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(70);

pub async fn found(world: &World, topology: &str, rule: &str) -> Value {
    let path = format!("/v1/findings?topology={topology}&open=true&rule={rule}");
    until(rule, SOON, async || {
        let open = world.client.get(&path).await.map_err(|error| error.to_string())?;
        open["items"].get(0).cloned().ok_or_else(|| open.to_string())
    })
    .await
}

/// The first finding of a rule about `orders` has these words, where the pointer leads.
async fn finding_says(world: &World, rule: &str, pointer: &str, words: &str) {
    let finding = found(world, "orders", rule).await;
    assert!(finding.pointer(pointer).unwrap().to_string().contains(words), "{finding:#}");
}

/// The remedy of the first finding of a rule about `orders` has these words.
async fn first_advises(world: &World, rule: &str, words: &str) {
    let finding = found(world, "orders", rule).await;
    assert!(advice_of(&finding).contains(words), "{finding:#}");
}

/// Waits until a rule has findings about `orders`, and the remedy of each has these words.
async fn advises(world: &World, rule: &str, words: &str) {
    let path = format!("/v1/findings?topology=orders&open=true&rule={rule}");
    until(words, SOON, async || {
        let open = world.client.get(&path).await.map_err(|error| error.to_string())?;
        let findings = open["items"].as_array().unwrap();
        let says = |finding: &Value| advice_of(finding).contains(words);
        if !findings.is_empty() && findings.iter().all(says) {
            Ok(())
        } else {
            Err(open.to_string())
        }
    })
    .await;
}

/// The connection of an application that has logged in to a node.
fn logged_in(world: &World, node: usize, user: &str, password: &str) -> redis::Connection {
    let url = format!("redis://{user}:{password}@{}", world.nodes[node].address());
    redis::Client::open(url).unwrap().get_connection().unwrap()
}

/// Waits until Reeve has seen so many keys at a node.
async fn is_seen_with(world: &World, node: usize, keys: usize) {
    until("its keys are seen", SOON, async || {
        let nodes = world.client.get("/v1/nodes").await.map_err(|error| error.to_string())?;
        let mut all = nodes["items"].as_array().unwrap().iter();
        let seen = all.find(|seen| seen["address"] == world.nodes[node].address()).unwrap();
        if seen["report"]["keys"] == keys { Ok(()) } else { Err(seen.to_string()) }
    })
    .await;
}

/// The first event of a type.
async fn told(world: &World, kind: &str) -> Value {
    world.first_of(&format!("/v1/events?types={kind}"), SOON).await
}

async fn is_over(world: &World, topology: &str, rule: &str) {
    let path = format!("/v1/findings?topology={topology}&open=true&rule={rule}");
    world.shows(&path, SOON, |open| open["items"] == json!([])).await;
}

/// Sends another spec, and waits until its plan has succeeded.
async fn put(world: &World, spec: &Value) {
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
}

/// A primary and a replica, and the numbers of these two.
async fn pair(config: &[(&str, &str)]) -> (World, usize, usize) {
    let world =
        World::with_replication(2, &[config, &[("repl-diskless-sync-delay", "0")]].concat()).await;
    let primary = shards(&world).await[0].0;
    (world, primary, 1 - primary)
}

/// The same, both with so many keys of so many bytes.
async fn filled_pair(config: &[(&str, &str)], keys: usize, bytes: usize) -> (World, usize, usize) {
    let (world, primary, replica) = pair(config).await;
    fill_both(&world, primary, replica, keys, bytes).await;
    (world, primary, replica)
}

/// A primary and two replicas.
async fn trio() -> World {
    World::with_replication(3, &[("repl-diskless-sync-delay", "0")]).await
}

/// The same with their numbers, when the primary and the first replica have so many keys.
async fn filled_trio(keys: usize) -> (World, usize, usize, usize) {
    let world = trio().await;
    let (primary, first, second) = primary_and_two(&world).await;
    fill_both(&world, primary, first, keys, 1).await;
    (world, primary, first, second)
}

/// Writes so many keys of so many bytes.
fn fill(world: &World, node: usize, keys: usize, bytes: usize) {
    let script = "for n = 1, ARGV[1] do redis.call('SET', 'k' .. n, string.rep('x', ARGV[2])) end";
    world.ask(node, &["EVAL", script, "0", &keys.to_string(), &bytes.to_string()]);
    assert_eq!(world.ask(node, &["DBSIZE"]), keys.to_string());
}

/// Fills a primary, and waits until a replica has it all.
async fn fill_both(world: &World, primary: usize, replica: usize, keys: usize, bytes: usize) {
    fill(world, primary, keys, bytes);
    holds(world, replica, keys).await;
}

/// Fills a node, and waits until Reeve has seen that.
async fn fill_in_sight(world: &World, node: usize, keys: usize, bytes: usize) {
    fill(world, node, keys, bytes);
    is_seen_with(world, node, keys).await;
}

async fn holds(world: &World, node: usize, keys: usize) {
    let held = async || world.ask(node, &["DBSIZE"]);
    until_so("it has the keys", SOON, held, |now| *now == keys.to_string()).await;
}

/// Starts a node again, and waits until it has so many keys.
async fn returns_with(world: &mut World, node: usize, keys: usize) {
    world.nodes[node].restart().await.unwrap();
    holds(world, node, keys).await;
}

/// Has a node write a snapshot, as soon as it writes no other.
async fn save(world: &World, node: usize) {
    world.answers(node, &["SAVE"], "OK", SOON).await;
}

/// Ends cluster nodes, and starts them without these files.
async fn restart_without(world: &mut World, nodes: &[usize], files: &[&str]) {
    for node in nodes {
        world.nodes[*node].kill();
    }
    for node in nodes {
        for file in files {
            let _ = std::fs::remove_file(world.nodes[*node].dir().join(file));
        }
        world.nodes[*node].restart().await.unwrap();
    }
}

/// Restarts all nodes of a cluster at other ports, and puts those into `spec`. Keep the returned former nodes: they hold
/// their ports, which no other node is to get.
async fn move_all_nodes(
    world: &mut World,
    spec: &mut String,
    config: &[(&str, &str)],
) -> Vec<Redis> {
    world.nodes.iter_mut().for_each(Redis::kill);
    let mut former = Vec::new();
    for node in &mut world.nodes {
        let options =
            RedisOptions::cluster(node.dir().to_owned()).with("cluster-node-timeout", "1500");
        let options = config.iter().fold(options, |all, (name, value)| all.with(name, value));
        let moved = Redis::start(options).await.unwrap();
        *spec =
            spec.replace(&json!(node.address()).to_string(), &json!(moved.address()).to_string());
        former.push(std::mem::replace(node, moved));
    }
    former
}

/// Writes so many keys that share a slot of the cluster's primary `node`, and waits until Reeve has seen them.
async fn fill_shard(world: &World, node: usize, keys: usize) {
    let script = "for n = 1, ARGV[1] do redis.call('SET', KEYS[1] .. n, 'x') end return 'filled'";
    let count = keys.to_string();
    let mut tags = ["{a}", "{b}", "{c}"].into_iter();
    assert!(tags.any(|tag| world.ask(node, &["EVAL", script, "1", tag, &count]) == "filled"));
    is_seen_with(world, node, keys).await;
}

/// Waits until no plan is active and a node has none of the settings by which Reeve contains it.
async fn is_released(world: &World, node: usize) {
    world.shows(TOPOLOGY, SOON, |topology| topology["status"]["active_plan"].is_null()).await;
    world
        .answers(
            node,
            &["CONFIG", "GET", "min-replicas-to-write"],
            "min-replicas-to-write\n0",
            SOON,
        )
        .await;
    let delay = async || world.ask(node, &["CONFIG", "GET", "repl-diskless-sync-delay"]);
    until_so("it syncs replicas again", SOON, delay, |delay| !delay.contains("604800")).await;
}

async fn quick_cluster() -> World {
    World::with_cluster(6, 3, 1, &[("cluster-node-timeout", "1500")]).await
}

/// Begins to replace a node of a pair by a third one, whose copy takes for ever. Returns the plan.
async fn replace_slowly(world: &mut World, primary: usize, node: usize) -> String {
    world.add_lone_nodes(1, &[]).await;
    fill_both(world, primary, 1 - primary, 200, 1).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    let (node, with) = (world.nodes[node].address(), world.node_specs().remove(2));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    world.has_role(2, "slave", SOON).await;
    plan
}

/// Ends a primary, and has a replica take over.
async fn force_failover(world: &mut World, primary: usize, to: usize) {
    take_down(world, primary).await;
    let (dead, to) = (world.nodes[primary].address(), world.nodes[to].address());
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let plan = json!({ "accept": [format!("lost_writes:{dead}")] });
    carry_out(world, &json!({ "intent": intent, "plan": plan })).await;
}

async fn survives_any_node(world: &World) -> bool {
    let judged = world.client.get("/v1/topologies/orders/survivability").await.unwrap();
    judged["survives"]["any_node"].as_bool().unwrap()
}

fn add_to_config(world: &World, node: usize, line: &str) {
    let file = world.nodes[node].dir().join("redis.conf");
    writeln!(OpenOptions::new().append(true).open(file).unwrap(), "\n{line}").unwrap();
}

/// Begins a rolling restart that waits for a person to restart this replica. Returns the plan.
async fn await_restart(world: &World, replica: usize) -> String {
    let nodes = [world.nodes[replica].address()];
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": nodes });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "outage" } });
    begin_until(world, &body, "operator").await
}
