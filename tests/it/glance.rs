//! The fleet at a glance: how topologies are, and what happened lately.

use serde_json::{Value, json};

use crate::support::plans::{ends, id};
use crate::support::world::World;

#[tokio::test]
async fn the_fleet_and_its_incidents_are_told_in_short() {
    let world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    let mut shop = world.replication("shop", 0..2);
    shop["labels"] = json!({ "team": "shop" });
    world.create(&shop).await;
    world.create(&world.replication("cart", 2..3)).await;
    let get = async |path: &str| world.client.get(path).await.unwrap();
    let names = |list: &Value| -> Vec<String> {
        let items = list["items"].as_array().unwrap().iter();
        items.map(|item| item["name"].as_str().unwrap().to_owned()).collect()
    };

    let body = json!({ "intent": { "kind": "failover", "shard": "0" },
                       "plan": { "accept_hazard": "write_pause" } });
    let plan = world.client.submit("/v1/topologies/shop/plans", &body, None).await.unwrap();
    ends(&world, &id(&plan), "succeeded", std::time::Duration::from_secs(30)).await;
    let incidents = get("/v1/topologies/shop/incidents").await;
    let incident = &incidents["items"][0];
    assert_eq!((&incident["cause"], &incident["lost"]), (&json!("planned"), &Value::Null));
    assert!(incident["ended_at"].is_string() && incident["new_primary"] != incident["old_primary"]);
    assert_eq!(incident["left_to_do"], json!([]));
    assert_eq!(get("/v1/incidents").await, incidents);
    assert_eq!(get("/v1/topologies/cart/incidents").await["items"], json!([]));

    assert_eq!(names(&get("/v1/fleet").await), ["cart", "shop"]);
    for path in ["/v1/fleet", "/v1/topologies"] {
        assert_eq!(names(&get(&format!("{path}?label=team=shop")).await), ["shop"]);
        assert_eq!(names(&get(&format!("{path}?phase=down")).await), Vec::<String>::new());
        for wrong in ["phase=well", "label=team"] {
            assert!(world.client.get(&format!("{path}?{wrong}")).await.is_err(), "{path} {wrong}");
        }
    }
    let cart = &get("/v1/fleet").await["items"][0];
    assert_eq!((&cart["mode"], &cart["nodes"]), (&json!("replication"), &json!(1)), "{cart:#}");

    let ids = |list: &Value| -> Vec<i64> {
        list["items"].as_array().unwrap().iter().map(|e| e["id"].as_i64().unwrap()).collect()
    };
    let mut all = ids(&get("/v1/events?limit=200&since=-1h").await);
    let newest = get("/v1/events?order=desc&limit=3").await;
    let next = newest["next_cursor"].as_str().unwrap();
    let older = get(&format!("/v1/events?order=desc&limit=3&cursor={next}")).await;
    all.reverse();
    assert_eq!([ids(&newest), ids(&older)].concat(), all[..6]);
    assert_eq!(ids(&get("/v1/events?until=2020-01-01").await), Vec::<i64>::new());
    assert!(world.client.get("/v1/events?since=yesterday").await.is_err());
}
