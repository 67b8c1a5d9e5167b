//! The topology `orders`, as tests ask about it and plan on it.

use std::time::Duration;

use reeve::client::{ClientError, Problem};
use serde_json::{Value, json};

use super::plans::{ends, id, terminal_events};
use super::until_so;
use super::world::World;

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

/// Sentinels take two failover timeouts to mend a chain of replicas.
pub async fn phase(world: &World, wanted: &str) {
    let status = async || world.get(TOPOLOGY).await["status"].clone();
    until_so("the phase", Duration::from_secs(90), status, |now| now["phase"] == wanted).await;
}

/// Submits a plan and sees it succeed.
pub async fn carry_out(world: &World, body: &Value) -> Value {
    let plan = world.client.submit(PLANS, body, Some(50)).await.unwrap();
    // Sentinels take their time: one after the other forgets, and asks around for ten seconds.
    let plan = ends(world, &id(&plan), "succeeded", Duration::from_secs(120)).await;
    assert_eq!(terminal_events(world, &id(&plan)).await, 1);
    plan
}

pub async fn refused(world: &World, body: &Value) -> Problem {
    match world.client.post(PLANS, body).await {
        Err(ClientError::Problem(problem)) => *problem,
        other => panic!("{body}: {other:#?}"),
    }
}

/// Asks to start a proposed plan, which is refused.
pub async fn refused_start(world: &World, plan: &str) -> Problem {
    match world.client.post(&format!("/v1/plans/{plan}/start"), &json!({})).await {
        Err(ClientError::Problem(problem)) => *problem,
        other => panic!("{plan}: {other:#?}"),
    }
}

pub fn is_blank(world: &World, node: usize) -> bool {
    let info = world.ask(node, &["CLUSTER", "INFO"]);
    info.contains("cluster_known_nodes:1\r") && world.ask(node, &["DBSIZE"]) == "0"
}
