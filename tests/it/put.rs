//! A topology's spec is replaced, on real nodes.

use std::time::Duration;

use reeve::client::{ClientError, Problem};
use serde_json::{Value, json};

use crate::support::orders::{PLANS, TOPOLOGY, delete, index_of, is_blank};
use crate::support::plans::{ends, id};
use crate::support::traffic::Traffic;
use crate::support::world::World;
use crate::support::{repeats, until};

const SOON: Duration = Duration::from_secs(40);

/// A cluster of three shards with a replica each on the first six nodes.
async fn orders(others: usize) -> World {
    let config = [("cluster-node-timeout", "1000"), ("repl-diskless-sync-delay", "0")];
    let world = World::with_cluster_nodes(6 + others, &config).await;
    let nodes = Value::Array(world.node_specs()[..6].to_vec());
    world.create_with(world.cluster("orders", 3, 1), "nodes", nodes).await;
    world.write_keys(30);
    world
}

async fn put(world: &World, spec: &Value) -> Result<Value, Problem> {
    let tag = world.client.etag(TOPOLOGY).await.unwrap().unwrap();
    put_at(world, &json!({ "spec": spec }), Some(&tag)).await
}

async fn put_at(world: &World, body: &Value, tag: Option<&str>) -> Result<Value, Problem> {
    match world.client.put(TOPOLOGY, body, tag).await {
        Ok(plan) => Ok(plan),
        Err(ClientError::Problem(problem)) => Err(*problem),
        Err(other) => panic!("{other:#?}"),
    }
}

/// Puts the spec and waits for the plan's end.
async fn carry_out(world: &World, spec: &Value) -> Value {
    let plan = put(world, spec).await.unwrap();
    assert_eq!(plan["intent"]["kind"], "replace_spec");
    ends(world, &id(&plan), "succeeded", SOON).await
}

/// What GET gives is put without a step and without a version.
async fn puts_back(world: &World) {
    let now = world.get(TOPOLOGY).await;
    let plan = until("it is settled", SOON, async || {
        put(world, &now["spec"]).await.map_err(|p| format!("{p:?}"))
    })
    .await;
    let plan = ends(world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(plan["steps"], json!([]), "{plan:#}");
    let after = world.get(TOPOLOGY).await;
    assert_eq!((&after["version"], &after["layout"]), (&now["version"], &now["layout"]));
}

#[tokio::test]
async fn long_nodes_come_and_go_in_one_put_under_writes() {
    let world = orders(2).await;
    puts_back(&world).await;
    let (spec, _) = replaced(&world, [6, 7]).await;
    let body = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
    let untouched = world.untouched();
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    let kinds: Vec<_> =
        preview["steps"].as_array().unwrap().iter().map(|s| s["kind"].as_str().unwrap()).collect();
    assert_eq!(kinds.iter().filter(|k| **k == "leave").count(), 2, "{kinds:?}");
    assert_eq!(untouched, world.untouched());

    let now = world.get(TOPOLOGY).await;
    let traffic = Traffic::start(now["status"]["shards"][2]["primary"].as_str().unwrap());
    let (turns, enough) = if repeats() > 3 { (8, 10_000) } else { (1, 100) };
    let mut blank = [6, 7];
    for turn in 0..turns {
        let (spec, left) = replaced(&world, blank).await;
        carry_out(&world, &spec).await;
        blank = left;
        assert!(blank.into_iter().all(|node| is_blank(&world, node)));
        let after = world.get(TOPOLOGY).await;
        assert_eq!((&after["spec"], &after["version"]), (&spec, &json!(turn + 2)));
    }
    let seen = traffic.stop();
    println!(
        "{} writes, longest gap {} ms, errors {}",
        seen.acknowledged, seen.gaps_ms[0], seen.errors
    );
    assert!(seen.lost.is_empty() && seen.acknowledged > enough, "{seen:?}");
    let member = (0..8).find(|node| !blank.contains(node)).unwrap();
    world.check_cluster_of(member, &[]);
    let free = world.client.get("/v1/nodes?unassigned=true").await.unwrap();
    assert_eq!(free["items"].as_array().unwrap().len(), 2);
    puts_back(&world).await;
}

#[tokio::test]
async fn long_a_cluster_moves_to_new_nodes_without_a_failed_attempt_at_a_failover() {
    let mut world = World::new().await;
    // Gossip is slow with this timeout, so a new replica is in sync before its primary has heard of its role.
    world
        .add_nodes(12, &[("cluster-node-timeout", "15000"), ("repl-diskless-sync-delay", "0")])
        .await;
    let mut cluster = world.cluster("orders", 3, 1);
    cluster["spec"]["nodes"] = json!(world.node_specs()[..6]);
    world.create(&cluster).await;
    let mut spec = world.get(TOPOLOGY).await["spec"].clone();
    spec["nodes"] = json!(world.node_specs()[6..]);
    let plan = put(&world, &spec).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON * 3).await;
    let events = world.client.get("/v1/events?types=failover.started").await.unwrap();
    assert_eq!(events["items"].as_array().unwrap().len(), 3, "{events:#}");
    assert!((0..6).all(|node| is_blank(&world, node)));
}

/// The spec with these nodes in the place of a primary and of another shard's replica; and who leaves.
async fn replaced(world: &World, comers: [usize; 2]) -> (Value, [usize; 2]) {
    let now = world.get(TOPOLOGY).await;
    let shards = &now["status"]["shards"];
    let leavers = [&shards[0]["primary"], &shards[1]["replicas"][0]["address"]];
    let leavers = leavers.map(|address| index_of(world, address));
    let mut spec = now["spec"].clone();
    let nodes = spec["nodes"].as_array_mut().unwrap();
    for (old, new) in leavers.into_iter().zip(comers) {
        let node = nodes.iter_mut().find(|n| n["address"] == world.nodes[old].address()).unwrap();
        node["address"] = json!(world.nodes[new].address());
    }
    (spec, leavers)
}

#[tokio::test]
async fn long_settings_are_put_and_replicas_are_added() {
    let world = orders(3).await;
    let mut spec = world.get(TOPOLOGY).await["spec"].clone();
    spec["settings"] = json!({ "maxmemory": "64mb" });
    let plan = carry_out(&world, &spec).await;
    let kinds: Vec<_> =
        plan["steps"].as_array().unwrap().iter().map(|s| s["kind"].clone()).collect();
    assert!(kinds.iter().all(|k| k == "configure" || k == "rewrite_config"), "{kinds:?}");
    for node in 0..6 {
        assert_eq!(world.ask(node, &["CONFIG", "GET", "maxmemory"]), "maxmemory\n67108864");
    }
    puts_back(&world).await;
    spec["replicas_per_shard"] = json!(2);
    spec["nodes"].as_array_mut().unwrap().extend(world.node_specs()[6..].to_vec());
    carry_out(&world, &spec).await;
    assert_eq!(world.ask(8, &["CONFIG", "GET", "maxmemory"]), "maxmemory\n67108864");
    world.check_cluster(&[]);
    puts_back(&world).await;
}

#[tokio::test]
async fn long_what_get_gave_plans_nothing_after_other_plans() {
    let world = orders(1).await;
    let add = json!({ "intent": { "kind": "add_replica", "node": world.node_specs()[6] } });
    let plan = world.client.submit(PLANS, &add, Some(40)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    puts_back(&world).await;
    let drain = json!({ "intent": { "kind": "drain", "node": world.nodes[0].address() } });
    let plan = world.client.submit(PLANS, &drain, Some(40)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    puts_back(&world).await;
    // Forgotten and taken over as it is.
    delete(&world).await;
    let adopt = json!({ "name": "orders", "seeds": [world.nodes[0].address()] });
    world.client.post("/v1/adoptions", &adopt).await.unwrap();
    puts_back(&world).await;
}

#[tokio::test]
async fn what_cannot_work_is_refused_and_touches_nothing() {
    let world = orders(1).await;
    let spec = world.get(TOPOLOGY).await["spec"].clone();
    let tag = world.client.etag(TOPOLOGY).await.unwrap().unwrap();
    let untouched = world.untouched();
    let without = put_at(&world, &json!({ "spec": spec }), None).await.unwrap_err();
    assert_eq!((without.status, without.code.as_deref()), (428, Some("precondition_required")));
    let stale = put_at(&world, &json!({ "spec": spec }), Some("\"7-1\"")).await.unwrap_err();
    assert_eq!((stale.status, stale.code.as_deref()), (412, Some("precondition_failed")));
    let with = |change: &dyn Fn(&mut Value)| {
        let mut spec = spec.clone();
        change(&mut spec);
        spec
    };
    let dead = json!({ "address": "127.0.0.1:1", "zone": "a" });
    let cases = [
        (with(&|s| s["shards"] = json!(4)), 422, "invalid_body", "need 8 nodes"),
        (
            with(&|s| *s = json!({ "mode": "replication", "replicas": 1, "nodes": s["nodes"] })),
            422,
            "invalid_body",
            "/spec/mode",
        ),
        (with(&|s| s["nodes"][0]["zone"] = json!("")), 422, "invalid_body", "/spec/nodes/0/zone"),
        (with(&|s| s["colour"] = json!(1)), 422, "invalid_body", "/spec/colour"),
        (
            with(&|s| {
                s["nodes"].as_array_mut().unwrap().pop();
            }),
            422,
            "invalid_body",
            "need 6 nodes",
        ),
        (with(&|s| s["nodes"][0] = dead.clone()), 409, "nodes_unfit", "does not answer"),
        (
            with(&|s| s["overrides"] = json!({ "drained": ["127.0.0.1:1"] })),
            422,
            "invalid_body",
            "/spec/overrides/drained/0",
        ),
        (
            with(&|s| s["credentials"]["replication"] = json!("nobody")),
            422,
            "invalid_body",
            "/spec/credentials/replication",
        ),
    ];
    for (spec, status, code, word) in cases {
        let problem = put(&world, &spec).await.unwrap_err();
        let told = format!("{} {:?}", problem.detail.as_deref().unwrap_or(""), problem.errors);
        assert_eq!((problem.status, problem.code.as_deref()), (status, Some(code)), "{told}");
        assert!(told.contains(word), "{told}");
    }
    // By POST it can only be previewed, and what is wrong is told where that body has it.
    let bad =
        json!({ "intent": { "kind": "replace_spec", "spec": with(&|s| s["shards"] = json!(2)) } });
    match world.client.post(&format!("{PLANS}/preview"), &bad).await {
        Err(ClientError::Problem(p)) => {
            assert!(format!("{:?}", p.errors).contains("/intent/spec/shards"), "{p:?}");
        }
        other => panic!("{other:?}"),
    }
    match world.client.post(PLANS, &bad).await {
        Err(ClientError::Problem(p)) => assert_eq!(p.status, 422),
        other => panic!("{other:?}"),
    }
    assert_eq!(untouched, world.untouched());
    assert_eq!(world.get(TOPOLOGY).await["version"], 1);
    // Labels change the revision, and with it what may be put.
    let labels = json!({ "labels": { "team": "shop" } });
    world.client.patch(TOPOLOGY, &labels, Some(&tag)).await.unwrap();
    let stale = put_at(&world, &json!({ "spec": spec }), Some(&tag)).await.unwrap_err();
    assert_eq!(stale.status, 412);
}

#[tokio::test]
async fn only_a_rotation_changes_the_former_credential() {
    let world = World::with_lone_nodes(1, &[("requirepass", "older")]).await;
    for name in ["older", "newer"] {
        let credential = json!({ "name": name, "password": name });
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    let mut body = world.replication("orders", 0..1);
    body["spec"]["credentials"] = json!({ "admin": "older" });
    world.create(&body).await;
    let intent = json!({ "kind": "rotate_credential", "role": "admin", "to": "newer" });
    let rotation = json!({ "intent": intent, "plan": { "accept": ["old_password:newer"] } });
    crate::support::orders::carry_out(&world, &rotation).await;

    let person = crate::support::person::Person::of(&world);
    for credentials in [json!({ "admin": "newer" }), json!({ "admin": "newer", "former": "x" })] {
        body["spec"]["credentials"] = credentials;
        person.writes("orders.json", &body.to_string());
        person.says("diff -f orders.json").ends(0);
        let tag = world.client.etag(TOPOLOGY).await.unwrap();
        let sent = json!({ "spec": body["spec"] });
        let plan = world.client.put(TOPOLOGY, &sent, tag.as_deref()).await.unwrap();
        assert_eq!(plan["from_version"], plan["to_version"], "{plan:#}");
        ends(&world, &id(&plan), "succeeded", SOON).await;
    }
    assert_eq!(world.get(TOPOLOGY).await["spec"]["credentials"]["former"], "older");
}
