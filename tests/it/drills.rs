//! Failovers that are rehearsed, with what a client of Reeve's own measures meanwhile.

use std::time::Duration;

use reeve::client::Problem;
use serde_json::{Value, json};

use crate::support::orders::{TOPOLOGY, phase, problem_of, shards};
use crate::support::plans::{ends, id, waits_for};
use crate::support::receiver::{self, Receiver};
use crate::support::until_so;
use crate::support::watched::Watched;
use crate::support::world::{SHORT_LEASE, World};

const SOON: Duration = Duration::from_secs(60);
const DRILLS: &str = "/v1/topologies/orders/drills";
const CLUSTER: [(&str, &str); 3] = [
    ("cluster-node-timeout", "1000"),
    ("repl-diskless-sync-delay", "0"),
    ("enable-debug-command", "yes"),
];
const LONE: [(&str, &str); 2] =
    [("repl-diskless-sync-delay", "0"), ("enable-debug-command", "yes")];

async fn newest(world: &World) -> Value {
    world.client.get(DRILLS).await.unwrap()["items"][0].clone()
}

async fn refused(world: &World, body: &Value) -> Problem {
    problem_of(world, DRILLS, body).await
}

/// The keys of drills that are on any node.
fn left(world: &World) -> Vec<String> {
    let keys = (0..world.nodes.len()).map(|node| world.ask(node, &["KEYS", "reeve:drill:*"]));
    keys.flat_map(|keys| keys.lines().map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// Carries a drill out to its end, and returns what came of it.
async fn drill(world: &World, body: &Value) -> Value {
    let plan = world.client.submit(DRILLS, body, Some(50)).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    let drill = newest(world).await;
    println!("{drill:#}");
    assert_eq!((&drill["plan"], &drill["outcome"]), (&plan["id"], &json!("taken_over")));
    // A former primary has its own until it has taken a copy of the new one.
    let keys = async || left(world);
    until_so("its keys are deleted", SOON, keys, |now| now.is_empty()).await;
    let told = world.client.get("/v1/events?types=drill.completed&order=desc").await.unwrap();
    assert_eq!(told["items"][0]["data"]["measured"], drill["measured"], "{told:#}");
    drill
}

/// Nothing is lost, and writes are back within this time.
fn is_gentle(drill: &Value, within_ms: u64) {
    let measured = &drill["measured"];
    assert_eq!(measured["lost_writes"], 0, "{drill:#}");
    assert!(measured["writes"].as_u64().unwrap() > 10, "{drill:#}");
    assert!(measured["unavailable_ms"].as_u64().unwrap() < within_ms, "{drill:#}");
}

#[tokio::test]
async fn long_a_cluster_hands_over_and_then_freezes() {
    let world = World::with_cluster(6, 3, 1, &CLUSTER).await;
    let led = shards(&world).await;
    is_gentle(&drill(&world, &json!({ "kind": "hand_over", "shard": "1" })).await, 2_000);
    let now = shards(&world).await;
    assert_eq!((now[0].0, now[1].0), (led[0].0, led[1].1[0]));

    let mut body = json!({ "kind": "freeze", "shard": "2" });
    let problem = refused(&world, &body).await;
    assert_eq!(problem.code.as_deref(), Some("consent_required"), "{problem:?}");
    let old = now[2].0;
    let hazard = format!("lost_writes:{}", world.nodes[old].address());
    assert_eq!(problem.hazards[0].id, hazard, "{problem:?}");
    body["plan"] = json!({ "accept": [hazard] });
    let frozen = drill(&world, &body).await;
    assert!(frozen["measured"]["unavailable_ms"].as_u64().unwrap() >= 1_000, "{frozen:#}");
    assert!(!frozen["measured"]["errors"].as_object().unwrap().is_empty(), "{frozen:#}");
    assert!(world.ask(old, &["ROLE"]).starts_with("slave"), "it is back");
    phase(&world, "steady").await;
    let all = world.client.get(&format!("{DRILLS}?limit=1")).await.unwrap();
    assert!(all["next_cursor"].is_string(), "{all:#}");
}

#[tokio::test]
async fn long_sentinels_hand_over_without_a_loss() {
    let watched = Watched::created_with(3, 3, &LONE).await;
    let body = json!({ "kind": "hand_over", "plan": { "accept_hazard": "write_pause" } });
    let drill = drill(&watched.world, &body).await;
    is_gentle(&drill, 10_000);
    assert_eq!(drill["foretold_ms"], json!({ "at_least": 500, "at_most": 2000 }));
}

/// The job kills the process; Reeve itself has another node take over, and the drill's plan gives way to that.
#[tokio::test]
async fn long_a_job_kills_a_primary_that_reeve_replaces() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(3, &LONE).await;
    let failover = json!({ "mode": "auto", "cooldown_seconds": 0 });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    is_gentle(&drill(&world, &json!({ "kind": "hand_over" })).await, 2_000);

    let old = shards(&world).await[0].0;
    let accept = [format!("lost_writes:{}", world.nodes[old].address())];
    let body = json!({ "kind": "kill", "plan": { "accept": accept } });
    let problem = refused(&world, &body).await;
    assert!(format!("{problem:?}").contains("no webhook gets node.kill_due"), "{problem:?}");
    let job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.kill_due"]).await;
    let plan = world.client.submit(DRILLS, &body, None).await.unwrap();
    let calls = receiver::takes(&job, 1, SOON).await;
    let due = &calls[0].json["data"]["data"];
    assert_eq!(due["node"], world.nodes[old].address(), "{due}");
    let waiting = waits_for(&world, &id(&plan), "operator").await;
    assert!(waiting["waiting"]["why"].to_string().contains("told to kill"), "{waiting:#}");
    world.nodes[old].kill();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    let drill = newest(&world).await;
    println!("{drill:#}");
    assert_eq!(drill["outcome"], "taken_over", "{drill:#}");
    assert!(drill["measured"]["unavailable_ms"].as_u64().unwrap() > 500, "{drill:#}");
    assert_eq!(job.calls().len(), 1);
    world.nodes[old].restart().await.unwrap();
    phase(&world, "steady").await;
}

#[tokio::test]
async fn what_nobody_would_take_over_from_is_refused() {
    let mut world = World::with_replication(2, &[("repl-diskless-sync-delay", "0")]).await;
    let says = async |body: Value, told: &str| {
        let problem = refused(&world, &body).await;
        assert!(format!("{problem:?}").contains(told), "{told}: {problem:?}");
    };
    says(json!({ "kind": "freeze" }), "enable-debug-command yes").await;
    says(json!({ "kind": "hand_over", "seconds": 3 }), "only a freeze lasts").await;
    says(json!({ "kind": "freeze", "seconds": 99 }), "from 1 to 50").await;
    says(json!({ "kind": "hand_over", "shard": "7" }), "there is no shard").await;
    says(json!({ "kind": "burn" }), "unknown variant").await;

    world.add_lone_nodes(2, &LONE).await;
    let mut body = world.replication("carts", 2..4);
    world.create(&body).await;
    let carts = "/v1/topologies/carts/drills";
    let refused = world.client.post(carts, &json!({ "kind": "freeze" })).await.unwrap_err();
    assert!(refused.to_string().contains("failover"), "{refused}");
    let refused = format!("{refused:?}");
    assert!(refused.contains("nobody would take over") && refused.contains("auto"), "{refused}");

    world.add_lone_nodes(1, &LONE).await;
    body = world.replication("alone", 4..5);
    world.create(&body).await;
    let alone = "/v1/topologies/alone/drills";
    let refused = world.client.post(alone, &json!({ "kind": "hand_over" })).await.unwrap_err();
    assert!(format!("{refused:?}").contains("has no replica"), "{refused:?}");
}

/// Its client ends with it, and nobody can tell any more what became of the writes.
#[tokio::test]
async fn long_a_drill_ends_when_the_server_is_killed() {
    let env = [SHORT_LEASE, ("REEVE_WEBHOOK_ALLOW_CIDRS", "127.0.0.0/8")];
    let mut world = World::with(&env).await;
    world.add_nodes(6, &CLUSTER).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    let job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.kill_due"]).await;
    let led = shards(&world).await;
    let accept = [format!("lost_writes:{}", world.nodes[led[0].0].address())];
    let body = json!({ "kind": "kill", "plan": { "accept": accept } });
    let plan = world.client.submit(DRILLS, &body, None).await.unwrap();
    receiver::takes(&job, 1, SOON).await;
    world.crash_server().await;
    ends(&world, &id(&plan), "cancelled", SOON).await;
    let drill = newest(&world).await;
    assert_eq!((&drill["outcome"], &drill["measured"]), (&json!("interrupted"), &Value::Null));
    assert!(drill["ended_at"].is_string(), "{drill:#}");
    let key = left(&world).into_iter().next().expect("nobody was left to delete them");
    let expires: i64 = world.ask(led[0].0, &["TTL", &key]).parse().unwrap();
    assert!((1..=600).contains(&expires), "{key} {expires}");
    // Another one begins anew.
    world.shows(TOPOLOGY, SOON, |topology| topology["status"]["active_plan"].is_null()).await;
    is_gentle(&self::drill(&world, &json!({ "kind": "hand_over" })).await, 3_000);
}

#[tokio::test]
async fn a_drill_that_starts_later_freezes_nobody_while_too_few_sentinels_answer() {
    let mut watched = Watched::created_with(2, 3, &LONE).await;
    let primary = shards(&watched.world).await[0].0;
    let accept = [format!("lost_writes:{}", watched.world.nodes[primary].address())];
    let body = json!({ "kind": "freeze", "plan": { "accept": accept, "start": false } });
    let plan = id(&watched.world.client.post(DRILLS, &body).await.unwrap());
    watched.sentinels[0].kill();
    watched.sentinels[1].kill();
    let world = &watched.world;
    let started = world.client.post(&format!("/v1/plans/{plan}/start"), &json!({})).await;
    assert!(format!("{started:?}").contains("stale_fingerprint"), "{started:?}");
    assert!(!world.ask(primary, &["INFO", "commandstats"]).contains("cmdstat_debug"));
}

#[tokio::test]
async fn long_a_drill_does_not_go_on_after_automation_was_switched_off() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(3, &LONE).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let mut job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.kill_due"]).await;
    job.go_down().await;
    let accept = [format!("lost_writes:{}", world.nodes[shards(&world).await[0].0].address())];
    let body = json!({ "kind": "kill", "plan": { "accept": accept } });
    let plan = id(&world.client.submit(DRILLS, &body, None).await.unwrap());
    waits_for(&world, &plan, "operator").await;
    world.client.put("/v1/automation", &json!({ "enabled": false }), None).await.unwrap();
    job.come_back().await;
    // The next attempt to call the job is due within this time.
    tokio::time::sleep(std::time::Duration::from_secs(8)).await;
    assert!(job.calls().is_empty());
    let path = format!("/v1/plans/{plan}");
    world.client.post(&format!("{path}/pause"), &json!({})).await.unwrap();
    let now = async || world.get(&path).await;
    until_so("it is paused", SOON, now, |now| now["state"] == "paused").await;
    let error = world.client.post(&format!("{path}/resume"), &json!({})).await.unwrap_err();
    assert!(format!("{error:?}").contains("switched off"), "{error:?}");
}

#[tokio::test]
async fn long_a_late_call_to_kill_is_held_back_while_nobody_would_take_over() {
    let mut world = receiver::world().await;
    world.add_nodes(6, &CLUSTER).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    let mut job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.kill_due"]).await;
    job.go_down().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    let body = json!({ "kind": "kill", "plan": { "accept": accept } });
    let plan = id(&world.client.submit(DRILLS, &body, None).await.unwrap());
    waits_for(&world, &plan, "operator").await;
    world.nodes[replicas[0]].kill();
    waits_for(&world, &plan, "node").await;
    job.come_back().await;
    // The next attempt to call the job is due within this time.
    tokio::time::sleep(std::time::Duration::from_secs(8)).await;
    assert!(job.calls().is_empty());
    world.nodes[replicas[0]].restart().await.unwrap();
    receiver::takes(&job, 1, SOON).await;
}

#[tokio::test]
async fn no_primary_is_frozen_while_the_sentinels_would_promote_a_replica_without_the_data() {
    let watched = Watched::created_with(3, 3, &LONE).await;
    let world = &watched.world;
    let (primary, replicas) = shards(world).await.remove(0);
    world.ask(primary, &["DEBUG", "POPULATE", "1000"]);
    // Its keys never reach this replica, which is the first choice.
    let port = world.nodes[primary].port().to_string();
    world.ask(replicas[0], &["CONFIG", "SET", "replica-priority", "10"]);
    world.ask(replicas[0], &["CONFIG", "SET", "masterauth", "unwanted"]);
    world.ask(replicas[0], &["REPLICAOF", "NO", "ONE"]);
    world.ask(replicas[0], &["REPLICAOF", "127.0.0.1", &port]);
    world.ask(replicas[1], &["DEBUG", "POPULATE", "1000"]);
    let problem = format!("{:?}", refused(world, &json!({ "kind": "freeze" })).await);
    assert!(problem.contains("without its data"), "{problem}");
}
