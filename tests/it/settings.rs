//! Settings of nodes that a spec asks for: what no node takes, what loads code and what is secret is refused, and
//! what an earlier version stored stays.

use std::time::Duration;

use reeve::client::{Client, ClientError};
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};

use crate::support::plans::{ends, id};
use crate::support::until_so;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(30);

#[tokio::test]
async fn what_no_topology_may_get_is_refused_with_what_to_do_instead() {
    let world = World::with_lone_nodes(2, &[]).await;
    let body = world.replication("orders", 0..2);
    for (name, value, cure) in [
        ("maxmemory", "2 GB", "2gb"),
        ("max-memory", "2gb", "write maxmemory"),
        ("maxmemory-policy", "LRU", "allkeys-lru"),
        ("maxmemory-policy", "allkeys-lur", "allkeys-lru"),
        ("appendonly", "true", "write yes"),
        ("hz", "ten", "no whole number"),
        ("foobar", "1", "knows no such setting"),
        ("loadmodule", "/tmp/x.so", "on each node"),
        ("include", "/etc/passwd", "on each node"),
        ("rename-command", "CONFIG x", "on each node"),
        ("tls-key-file-pass", "s3cret", "on each node"),
        ("save", "900 1\nloadmodule /tmp/x.so", "one line"),
    ] {
        let mut body = body.clone();
        body["spec"]["settings"] = json!({ name: value });
        for path in ["/v1/topologies/preview", "/v1/topologies"] {
            let Err(ClientError::Problem(problem)) = world.client.post(path, &body).await else {
                panic!("{name} is taken");
            };
            let error = &problem.errors[0];
            assert_eq!(problem.status, 422);
            assert_eq!(&*error.pointer, &*format!("/spec/settings/{name}"));
            assert!(error.detail.contains(cure), "{name}: {}", error.detail);
            assert!(!error.detail.contains("s3cret"));
        }
    }
}

/// A value that no server knows shows when it is set: then another spec is taken, and nobody begins anew.
#[tokio::test]
async fn a_creation_that_failed_for_a_setting_takes_a_corrected_spec() {
    let world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let mut body = world.replication("orders", 0..2);
    body["spec"]["settings"] = json!({ "maxmemory-policy": "first-come" });
    let plan = world.client.submit("/v1/topologies", &body, None).await.unwrap();
    ends(&world, &id(&plan), "failed", SOON).await;

    let path = "/v1/topologies/orders";
    let mut spec = world.client.get(path).await.unwrap()["spec"].take();
    spec["settings"] = json!({ "maxmemory-policy": "allkeys-lru" });
    let tag = world.client.etag(path).await.unwrap();
    let plan = world.client.put(path, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    let status = async || world.get(path).await["status"].clone();
    until_so("it is made", SOON, status, |now| now["phase"] == "steady").await;
}

#[tokio::test]
async fn a_stored_secret_is_not_shown_and_stays_when_it_is_sent_back() {
    let world = World::with_replication(2, &[("repl-diskless-sync-delay", "0")]).await;
    // As an earlier version took it.
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let stored = "UPDATE topology_versions SET spec = jsonb_set(spec, '{settings}',
                  '{\"tls-key-file-pass\": \"s3cret\"}')";
    sqlx::query(stored).execute(&mut db).await.unwrap();
    let body = json!({ "name": "reader", "role": "viewer" });
    let token = world.client.post("/v1/tokens", &body).await.unwrap();
    let viewer = Client::new(&world.server.url(), token["secret"].as_str().unwrap()).unwrap();
    for path in ["", "/versions", "/versions/1", "/config-files", "/observation"] {
        let shown = viewer.get(&format!("/v1/topologies/orders{path}")).await.unwrap().to_string();
        assert!(!shown.contains("s3cret"), "{path}: {shown}");
    }

    let path = "/v1/topologies/orders";
    let mut spec = viewer.get(path).await.unwrap()["spec"].take();
    assert_eq!(spec["settings"]["tls-key-file-pass"], "***");
    spec["settings"]["maxmemory"] = json!("100mb");
    let preview = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
    let preview = world.client.post(&format!("{path}/plans/preview"), &preview).await.unwrap();
    let tag = world.client.etag(path).await.unwrap();
    let plan = world.client.put(path, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    let plans = viewer.get("/v1/plans").await.unwrap();
    let events = viewer.get("/v1/events?limit=200").await.unwrap();
    for shown in [preview, plan, plans, events] {
        assert!(!shown.to_string().contains("s3cret"), "{shown:#}");
    }
    let kept = "SELECT spec->'settings'->>'tls-key-file-pass' FROM topology_versions ORDER BY version DESC";
    assert_eq!(sqlx::query_scalar::<_, String>(kept).fetch_one(&mut db).await.unwrap(), "s3cret");
    let memory: Value = world.ask(0, &["CONFIG", "GET", "maxmemory"]).into();
    assert!(memory.to_string().contains("104857600"), "{memory}");
}
