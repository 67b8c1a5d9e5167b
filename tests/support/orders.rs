//! The topology `orders`, as tests ask about it and plan on it.

use std::time::Duration;

use reeve::client::{ClientError, Problem};
use serde_json::{Value, json};

use super::plans::{ends, id, terminal_events, waits_for};
use super::world::World;
use super::{until_says, until_so};

pub const TOPOLOGY: &str = "/v1/topologies/orders";
pub const PLANS: &str = "/v1/topologies/orders/plans";

/// Each shard's primary and replicas, as numbers of nodes.
pub async fn shards(world: &World) -> Vec<(usize, Vec<usize>)> {
    let topology = world.client.get(TOPOLOGY).await.unwrap();
    let shards = topology["status"]["shards"].as_array().unwrap().clone();
    // While a shard has no primary, that is no node's number.
    let number =
        |a: &Value| world.nodes.iter().position(|n| *a == n.address()).unwrap_or(usize::MAX);
    let replicas = |s: &Value| {
        s["replicas"].as_array().unwrap().iter().map(|r| number(&r["address"])).collect()
    };
    shards.iter().map(|s| (number(&s["primary"]), replicas(s))).collect()
}

/// The primary of the first shard and its first two replicas.
pub async fn primary_and_two(world: &World) -> (usize, usize, usize) {
    let (primary, replicas) = shards(world).await.remove(0);
    (primary, replicas[0], replicas[1])
}

/// The number of the node with this address.
pub fn index_of(world: &World, address: &Value) -> usize {
    world.nodes.iter().position(|node| *address == node.address()).unwrap()
}

/// Sentinels take two failover timeouts to mend a chain of replicas.
pub async fn phase(world: &World, wanted: &str) {
    let status = async || world.get(TOPOLOGY).await["status"].clone();
    until_so("the phase", Duration::from_secs(90), status, |now| now["phase"] == wanted).await;
}

/// Kills a node without which nobody is served, and waits until Reeve says so.
pub async fn take_down(world: &mut World, node: usize) {
    world.nodes[node].kill();
    phase(world, "down").await;
}

/// Submits a plan and sees it succeed.
pub async fn carry_out(world: &World, body: &Value) -> Value {
    let plan = world.client.submit(PLANS, body, Some(50)).await.unwrap();
    // Sentinels take their time: one after the other forgets, and asks around for ten seconds.
    let plan = ends(world, &id(&plan), "succeeded", Duration::from_secs(120)).await;
    assert_eq!(terminal_events(world, &id(&plan)).await, 1);
    plan
}

/// The same of an intent that needs no consent.
pub async fn achieve(world: &World, intent: Value) {
    carry_out(world, &json!({ "intent": intent })).await;
}

pub async fn refused(world: &World, body: &Value) -> Problem {
    problem_of(world, PLANS, body).await
}

/// A plan is refused with these words.
pub async fn is_refused(world: &World, body: &Value, words: &str) {
    let problem = format!("{:?}", refused(world, body).await);
    assert!(problem.contains(words), "{problem}");
}

/// Why a request is refused.
pub async fn problem_of(world: &World, path: &str, body: &Value) -> Problem {
    match world.client.post(path, body).await {
        Err(ClientError::Problem(problem)) => *problem,
        other => panic!("{path} {body}: {other:#?}"),
    }
}

/// The preview of a plan warns with these words.
pub async fn warns(world: &World, body: &Value, words: &str) {
    let preview = world.post(&format!("{PLANS}/preview"), body).await;
    assert!(preview["warnings"].to_string().contains(words), "{preview:#}");
}

/// The same, sooner or later.
pub async fn comes_to_warn(world: &World, body: &Value, words: &str, within: Duration) {
    let path = format!("{PLANS}/preview");
    let warnings = async || world.post(&path, body).await["warnings"].to_string();
    until_says(words, within, warnings, words).await;
}

/// Submits a plan, and returns its id when it waits for this.
pub async fn begin_until(world: &World, body: &Value, what: &str) -> String {
    let plan = id(&world.post(PLANS, body).await);
    waits_for(world, &plan, what).await;
    plan
}

pub async fn delete(world: &World) {
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    world.client.delete(TOPOLOGY, tag.as_deref()).await.unwrap();
}

/// Asks to start a proposed plan, which is refused.
pub async fn refused_start(world: &World, plan: &str) -> Problem {
    problem_of(world, &format!("/v1/plans/{plan}/start"), &json!({})).await
}

pub fn is_blank(world: &World, node: usize) -> bool {
    let info = world.ask(node, &["CLUSTER", "INFO"]);
    info.contains("cluster_known_nodes:1\r") && world.ask(node, &["DBSIZE"]) == "0"
}
