//! Topologies as files in git, beside what on-call does to them.

use std::time::Duration;

use reeve::client::Client;
use serde_json::json;

use crate::support::orders::{PLANS, achieve, problem_of, shards};
use crate::support::person::Person;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);
const TOPOLOGY: &str = "/v1/topologies/orders";

#[tokio::test(flavor = "multi_thread")]
async fn a_file_is_held_against_the_nodes_and_leaves_alone_what_is_no_part_of_it() {
    let world = World::with_lone_nodes(3, &[]).await;
    let mut person = Person::of(&world);
    let mut file = world.replication("orders", 0..3);
    (file["labels"], file["spec"]["settings"]) =
        (json!({ "team": "shop" }), json!({ "maxclients": 5000 }));
    let mut unplaceable = file.clone();
    unplaceable["spec"]["replicas"] = json!(5);
    person.writes("new.json", &unplaceable.to_string());
    person.says("diff -f new.json").ends(1).tells(&["replicas"]);
    person.writes("orders.json", &file.to_string());
    person.says("diff -f orders.json").ends(2).tells(&["orders: new"]);
    person.says("apply -f orders.json --yes").ends(0);

    let replica = world.nodes[shards(&world).await[0].1[0]].address();
    achieve(&world, json!({ "kind": "drain", "node": replica })).await;
    let now = world.get(TOPOLOGY).await;
    let (labels, etag) = (
        json!({ "team": "shop", "cost": "4711" }),
        format!("{}-{}", now["version"], now["revision"]),
    );
    world.client.patch(TOPOLOGY, &json!({ "labels": labels }), Some(&etag)).await.unwrap();
    world.tell(0..3, &["CONFIG", "SET", "maxclients", "4000"]);
    world.first_of("/v1/findings?rule=drift&open=true", SOON).await;
    person.says("diff -f orders.json").ends(2).tells(&["maxclients"]);
    person.says("apply -f orders.json --yes").ends(0);
    assert!(world.ask(0, &["CONFIG", "GET", "maxclients"]).ends_with("5000"));
    let now = world.get(TOPOLOGY).await;
    assert_eq!(
        (&now["labels"], &now["spec"]["overrides"]["drained"]),
        (&labels, &json!([replica]))
    );

    // Whoever edits a fresh export knows what others have changed.
    achieve(&world, json!({ "kind": "apply_settings", "settings": { "maxclients": 6000 } })).await;
    person.writes("fresh.yaml", &person.says("get orders").ends(0).out.replace("6000", "5000"));
    person.says("apply -f orders.json --yes").ends(3).tells(&["--overwrite"]);
    person.says("apply -f fresh.yaml --yes").ends(0);

    let viewer =
        world.post("/v1/tokens", &json!({ "name": "pull-requests", "role": "viewer" })).await;
    let secret = viewer["secret"].as_str().unwrap();
    person.set("REEVE_TOKEN", secret);
    world.ask(shards(&world).await[0].0, &["SETRANGE", "big", "8000000", "x"]);
    file["spec"]["settings"] = json!({ "maxmemory": "4mb", "maxmemory-policy": "allkeys-lru" });
    person.writes("smaller.json", &file.to_string());
    person.says("diff -f smaller.json").ends(2).tells(&["evict:"]);
    let viewer = Client::new(&world.server.url(), secret).unwrap();
    let probe = json!({ "intent": { "kind": "add_replica", "node": { "address": "127.0.0.1:9", "zone": "a" } } });
    assert_eq!(
        viewer.post(&format!("{PLANS}/preview"), &probe).await.unwrap_err().code(),
        Some("forbidden")
    );
}

#[tokio::test]
async fn long_a_setting_that_servers_refuse_does_not_stay_and_limits_come_first() {
    let world = World::with_replication(2, &[]).await;
    // Only a server knows that the first is immutable, and what the second takes.
    for settings in [
        json!({ "appendfilename": "other.aof", "hz": 20 }),
        json!({ "rdbcompression": "lz4", "hz": 30 }),
        json!({ "lfu-log-factor": -1, "maxmemory-samples": 0, "hz": 40 }),
    ] {
        let body = json!({ "intent": { "kind": "apply_settings", "settings": settings } });
        let plan = world.client.submit(PLANS, &body, Some(60)).await.unwrap();
        assert_eq!(plan["state"], "failed", "{plan:#}");
        let kept = world.get(TOPOLOGY).await["spec"]["settings"].take();
        assert!(kept.as_object().unwrap().keys().all(|name| name == "hz"), "{kept}");
        achieve(&world, json!({ "kind": "repair" })).await;
    }
    let refusal = async |settings| {
        problem_of(
            &world,
            PLANS,
            &json!({ "intent": { "kind": "apply_settings", "settings": settings } }),
        )
        .await
    };
    let hidden = refusal(json!({ "notify-keyspace-events": "KEAn" })).await;
    assert!(hidden.errors[0].detail.ends_with("write KEg$lshzxetn"), "{hidden:?}");
    achieve(&world, json!({ "kind": "apply_settings", "settings": { "notify-keyspace-events": "KEg$lshzxetn" } })).await;
    let flood = refusal((0..60_000).map(|n| (format!("s{n}"), "1")).collect()).await;
    assert_eq!(flood.errors.len(), 1);
    let zones: Vec<String> = (0..70_000).map(|n| n.to_string()).collect();
    let advice = problem_of(
        &world,
        "/v1/advice",
        &json!({ "data_size_gb": 1, "ops_per_second": 1, "zones": zones }),
    )
    .await;
    assert_eq!(advice.errors.len(), 1);
}
