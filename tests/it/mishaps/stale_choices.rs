//! What was decided on one state of things is not carried out on another.

use std::time::Duration;

use serde_json::json;
use sqlx::{Connection, PgConnection};

use super::{
    SOON, advises, fill, fill_both, fill_in_sight, found, holds, is_over, pair, put, returns_with,
};
use crate::support::assert_says;
use crate::support::orders::{
    PLANS, TOPOLOGY, carry_out, is_refused, primary_and_two, refused, shards, take_down, warns,
};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::world::World;

/// A primary and its replicas, whose plans do not wait long for a dead node.
async fn impatient(nodes: usize) -> World {
    let mut world = World::with(&[("REEVE_WAIT_DEADLINE_MS", "8000")]).await;
    world.add_lone_nodes(nodes, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..nodes)).await;
    world
}

#[tokio::test]
async fn guard_a_retry_does_not_promote_a_successor_that_came_back_from_older_files() {
    let mut world = impatient(3).await;
    let (primary, chosen, other) = primary_and_two(&world).await;
    fill_both(&world, primary, chosen, 100, 10).await;
    assert_eq!(world.ask(chosen, &["SAVE"]), "OK");
    fill_both(&world, primary, chosen, 1000, 10).await;
    holds(&world, other, 1000).await;
    take_down(&mut world, primary).await;

    // The successor crashes before it is promoted: no command is sent until its marks are stored.
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    let to = world.nodes[chosen].address();
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    sqlx::raw_sql("BEGIN; LOCK marks IN EXCLUSIVE MODE").execute(&mut database).await.unwrap();
    let body = json!({ "intent": intent, "plan": { "accept": accept } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    world.nodes[chosen].kill();
    database.close().await.unwrap();
    ends(&world, &plan, "failed", SOON).await;
    returns_with(&mut world, chosen, 100).await;

    let body = json!({ "accept": accept });
    let retried = world.client.post(&format!("/v1/plans/{plan}/retry"), &body).await;
    assert_says(&format!("{:?}", retried.unwrap_err()), "now has newer data");
    let intent = json!({ "kind": "failover", "method": "force" });
    carry_out(&world, &json!({ "intent": intent, "plan": body })).await;
    holds(&world, chosen, 1000).await;
}

#[tokio::test]
async fn long_a_preview_is_not_carried_out_on_a_spec_that_was_changed_since() {
    let (world, primary, _) = pair(&[]).await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].clone();
    spec["settings"] = json!({ "maxmemory-policy": "allkeys-lru" });
    put(&world, &spec).await;
    let intent = json!({ "kind": "revert", "version": 1 });
    let body = json!({ "intent": intent });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    spec["settings"]["maxmemory"] = json!("200mb");
    put(&world, &spec).await;

    let plan = json!({ "expect_version": preview["from_version"] });
    let problem = refused(&world, &json!({ "intent": intent, "plan": plan })).await;
    assert_eq!(problem.code.as_deref(), Some("stale_fingerprint"));
    assert!(world.ask(primary, &["CONFIG", "GET", "maxmemory"]).ends_with("209715200"));
}

#[tokio::test]
async fn long_a_primary_that_was_replaced_after_a_backup_is_told_of_after_the_restore() {
    let mut world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..1)).await;
    fill_in_sight(&world, 0, 100, 10).await;
    world.back_up().await;
    let (old, new) = (world.nodes[0].address(), world.node_specs().remove(1));
    let intent = json!({ "kind": "replace_node", "node": old, "with": new });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;

    world.server.kill9();
    world.put_back().await;
    world.postgres.restart().await.unwrap();
    world.server.restart().await.unwrap();
    advises(&world, "emptied_primary", "adopt its present primary").await;
    is_refused(&world, &json!({ "intent": { "kind": "accept_drift" } }), "reeve forget").await;
}

#[tokio::test]
async fn long_applying_a_file_again_fails_while_its_plan_has_not_succeeded() {
    let mut world = impatient(2).await;
    let primary = shards(&world).await[0].0;
    world.add_lone_nodes(1, &[]).await;
    fill_both(&world, primary, 1 - primary, 200, 1).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "300000"]), "OK");
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].clone();
    spec["nodes"][1 - primary] = world.node_specs().remove(2);
    let person = Person::of(&world);
    person.writes("orders.json", &json!({ "name": "orders", "spec": spec }).to_string());
    person.says("apply -f orders.json --yes --no-wait --overwrite").ends(0);
    world.has_role(2, "slave", Duration::from_secs(30)).await;
    person.says("apply -f orders.json --dry-run").ends(4).tells(&["is running", "reeve watch"]);

    let plan = world.client.get(TOPOLOGY).await.unwrap()["status"]["active_plan"].clone();
    world.nodes[2].kill();
    ends(&world, plan.as_str().unwrap(), "failed", SOON).await;
    let said = person.says("apply -f orders.json --yes");
    assert!(said.status != 0 && said.err.contains("reeve "), "{}{}", said.out, said.err);
}

#[tokio::test]
async fn long_a_proposed_limit_that_the_data_has_outgrown_waits_for_consent() {
    let (world, primary, _) = pair(&[]).await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["settings"] = json!({ "maxmemory": "8mb", "maxmemory-policy": "allkeys-lru" });
    fill_both(&world, primary, 1 - primary, 10, 1).await;
    let person = Person::of(&world);
    person.writes("orders.json", &json!({ "name": "orders", "spec": spec }).to_string());
    person.says("apply -f orders.json --yes --propose").ends(0);
    fill(&world, primary, 2000, 10_000);
    person.says("start orders --yes").ends(3).tells(&["--accept evict:"]);
    assert_eq!(world.ask(primary, &["DBSIZE"]), "2000");
}

#[tokio::test]
async fn long_a_pipeline_neither_overlooks_a_proposal_nor_starts_that_of_somebody_else() {
    let world = World::with_lone_nodes(2, &[]).await;
    let person = Person::of(&world);
    person.writes("orders.json", &world.replication("orders", 0..2).to_string());
    for _ in 0..2 {
        person.says("apply -f orders.json --yes --propose").ends(0).tells(&["reeve start"]);
    }
    person.says("apply -f orders.json --yes").ends(4).tells(&["is proposed", "reeve start"]);
    person.says("start orders --yes").ends(0);
    for setting in ["hz=30", "timeout=5"] {
        person.says(&format!("set orders {setting} --yes --propose")).ends(0);
    }
    person.says("start orders --yes").ends(64).tells(&["several proposed plans"]);
    person.says("cancel orders").ends(64).tells(&["several proposed plans", "reeve cancel"]);
}

#[tokio::test]
async fn long_a_drained_node_does_not_become_primary_or_lose_its_drain_in_silence() {
    let (world, _, replica) = pair(&[]).await;
    let (person, node) = (Person::of(&world), world.nodes[replica].address());
    carry_out(&world, &json!({ "intent": { "kind": "drain", "node": node } })).await;
    person.says("status orders").ends(0).tells(&["drained:"]);
    for (intent, code) in [
        (json!({ "kind": "rolling_restart", "how": "shutdown" }), "successor_drained"),
        (json!({ "kind": "revert", "version": 1 }), "drain_changes"),
    ] {
        let body = json!({ "intent": intent });
        warns(&world, &body, code).await;
    }
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    let finding = found(&world, "orders", "drained_primary").await;
    carry_out(&world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    assert!(world.ask(replica, &["ROLE"]).starts_with("slave"));
    is_over(&world, "orders", "drained_primary").await;
}

#[tokio::test]
async fn long_the_next_shift_sees_that_automation_is_off_and_why() {
    let world = super::trio().await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["failover"] = json!({ "mode": "auto" });
    super::put(&world, &spec).await;
    let person = Person::of(&world);
    person.says("automation off --reason recabling").ends(0);
    person.says("automation off").ends(0).tells(&["recabling"]);
    person.says("status orders").ends(0).tells(&["switched off"]);
}

#[tokio::test]
async fn the_dry_run_of_a_rollout_that_would_be_refused_fails() {
    let (world, ..) = pair(&[]).await;
    Person::of(&world)
        .says("rollout drain --zone moon --all --dry-run")
        .ends(1)
        .tells(&["--except"]);
}

#[tokio::test]
async fn long_a_revert_takes_no_replica_from_the_deployment_that_has_it_now() {
    let mut world = super::trio().await;
    let (primary, replicas) = crate::support::orders::shards(&world).await.remove(0);
    let replica = replicas[0];
    fill(&world, primary, 3, 1);
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replica].address() });
    carry_out(&world, &json!({ "intent": intent })).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 3, 10, 1);
    world.ask(replica, &["REPLICAOF", "127.0.0.1", &world.nodes[3].port().to_string()]);
    holds(&world, replica, 10).await;
    let person = Person::of(&world);
    person.says("revert orders 1 --yes").ends(1).tells(&["not listed here"]);
    world.nodes[3].kill();
    person.says("revert orders 1 --yes").ends(1).tells(&["not listed here"]);
    world.ask(replica, &["REPLICAOF", "NO", "ONE"]);
    person.says("revert orders 1 --yes").ends(1).tells(&["holds 10 keys"]);
}

#[tokio::test]
async fn long_a_new_node_takes_over_rather_than_a_drained_replica() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    let person = Person::of(&world);
    let [old, drained, new] = [primary, replica, 2].map(|node| world.nodes[node].address());
    person.says(&format!("drain orders --node {drained} --yes")).ends(0);
    person.says("failover orders --dry-run").ends(0).tells(&["is drained"]);
    person.says(&format!("replace orders {old} --with {new}=a --yes")).ends(0);
    assert!(world.ask(2, &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn long_a_revert_that_changes_the_name_for_discovery_warns() {
    let (world, ..) = pair(&[]).await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["master_name"] = json!("till");
    super::put(&world, &spec).await;
    Person::of(&world).says("revert orders 1 --dry-run").ends(0).tells(&["ask for `till`"]);
}

#[tokio::test]
async fn a_rolling_restart_warns_of_a_primary_that_stays_writable() {
    let (world, ..) = pair(&[("replica-read-only", "no")]).await;
    let restart = "rolling-restart orders --how wait-for-operator --dry-run";
    Person::of(&world).says(restart).ends(0).tells(&["goes on accepting writes"]);
}
