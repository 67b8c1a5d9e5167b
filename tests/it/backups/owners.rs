//! Data stays with its owner when a name is used again or labels change.

use reeve::client::Client;
use serde_json::{Value, json};

use super::{QUICK_SYNC, RECOVERY, SOON, archive_continuously, back_up};
use crate::sources::catches_up;
use crate::support::orders::{TOPOLOGY, delete};
use crate::support::plans::{ends, id};
use crate::support::world::World;
use crate::support::{assert_says, until_so};

async fn operator(world: &World, limits: Value) -> Client {
    let body = json!({ "name": limits.to_string(), "role": "operator", "topologies": limits });
    let token = world.post("/v1/tokens", &body).await;
    Client::new(&world.server.url(), token["secret"].as_str().unwrap()).unwrap()
}

async fn team(world: &World, name: &str) -> Client {
    operator(world, json!({ "labels": { "team": name } })).await
}

fn topology_of(world: &World, team: &str, name: &str, node: usize) -> Value {
    let mut body = world.replication(name, node..node + 1);
    body["labels"] = json!({ "team": team });
    body
}

async fn hand_over(world: &World, name: &str, team: &str) {
    let path = format!("/v1/topologies/{name}");
    let (body, etag) = (json!({ "labels": { "team": team } }), world.client.etag(&path).await);
    world.client.patch(&path, &body, etag.unwrap().as_deref()).await.unwrap();
}

async fn backup_ids(client: &Client) -> Vec<String> {
    client.get("/v1/backups").await.unwrap()["items"].as_array().unwrap().iter().map(id).collect()
}

fn restore_of(mut intent: Value) -> Value {
    intent["kind"] = json!("restore");
    json!({ "intent": intent })
}

#[tokio::test]
async fn a_token_for_a_reused_name_gets_neither_backups_nor_nodes_of_the_former_topology() {
    let world = World::with_lone_nodes(2, QUICK_SYNC).await;
    world.create(&topology_of(&world, "pay", "orders", 0)).await;
    world.create(&topology_of(&world, "shop", "staging", 1)).await;
    world.ask(0, &["SET", "card", "1"]);
    let backup = id(&back_up(&world, "orders").await);
    let earlier = operator(&world, json!({ "names": ["orders"] })).await;
    assert_eq!(backup_ids(&earlier).await, [backup.as_str()]);
    delete(&world).await;

    let later = operator(&world, json!({ "names": ["orders", "staging"] })).await;
    assert!(backup_ids(&later).await.is_empty());
    for intent in [json!({ "backup": backup }), json!({ "from": "orders" })] {
        let refused = later.post("/v1/topologies/staging/plans", &restore_of(intent)).await;
        assert_says(&refused.unwrap_err(), "there is no");
    }
    assert_eq!(backup_ids(&team(&world, "pay").await).await, [backup]);

    let adoption = json!({ "name": "orders", "seeds": [world.nodes[0].address()] });
    assert_eq!(later.post("/v1/adoptions", &adoption).await.unwrap_err().code(), Some("forbidden"));
    earlier.post("/v1/adoptions", &adoption).await.unwrap();
}

#[tokio::test]
async fn guard_new_labels_divide_backups_reports_and_the_archive_between_the_owners() {
    let world = World::with_lone_nodes(2, QUICK_SYNC).await;
    world.create(&topology_of(&world, "pay", "orders", 0)).await;
    world.create(&topology_of(&world, "pay", "ledger", 1)).await;
    let (pay, shop) = (team(&world, "pay").await, team(&world, "shop").await);
    archive_continuously(&world, json!({})).await;
    let reports = format!("{TOPOLOGY}/key-reports");
    let report = id(&pay.submit(&reports, &json!({ "seconds": 0 }), Some(60)).await.unwrap());
    world.ask(0, &["SET", "owner", "pay"]);
    let is_archived = async || {
        let now = reeve::clock::now();
        let end = async || world.get(RECOVERY).await["windows"][0]["to"].take();
        let is_later = |end: &Value| {
            end.as_str().unwrap().parse::<chrono::DateTime<chrono::Utc>>().unwrap()
                > now + chrono::TimeDelta::seconds(1)
        };
        until_so("the write is archived", SOON, end, is_later).await;
    };
    is_archived().await;
    let backups = backup_ids(&pay).await;

    hand_over(&world, "orders", "shop").await;
    world.ask(0, &["SET", "owner", "shop"]);
    is_archived().await;
    assert_eq!((backup_ids(&pay).await, backup_ids(&shop).await), (backups.clone(), vec![]));
    assert_eq!(shop.get(RECOVERY).await.unwrap()["windows"], json!([]));
    assert_eq!(shop.get(&reports).await.unwrap()["items"], json!([]));
    shop.get(&format!("/v1/key-reports/{report}")).await.unwrap_err();
    shop.post(&reports, &json!({ "backup": backups[0] })).await.unwrap_err();
    for intent in [json!({ "backup": backups[0] }), json!({})] {
        let refused = shop.post(&format!("{TOPOLOGY}/plans/preview"), &restore_of(intent)).await;
        assert_says(&refused.unwrap_err(), "no backup");
    }

    // The former owner gets the newest state that was its own.
    delete(&world).await;
    let clone = restore_of(json!({ "from": "orders" }));
    let plan = pay.post("/v1/topologies/ledger/plans", &clone).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(world.ask(1, &["GET", "owner"]), "pay");
}

#[tokio::test]
async fn guard_a_standby_stops_when_its_source_changes_hands() {
    let world = World::with_lone_nodes(3, QUICK_SYNC).await;
    world.create(&topology_of(&world, "shop", "orders", 0)).await;
    let _shop = team(&world, "shop").await;
    let standby = topology_of(&world, "shop", "standby", 1);
    world.create_with(standby, "source", json!({ "topology": "orders" })).await;
    catches_up(&world, "standby").await;
    let stops = async |why: &str| {
        let error =
            async || world.get("/v1/topologies/standby").await["status"]["source"]["error"].take();
        until_so(why, SOON, error, |error| error.to_string().contains(why)).await;
    };

    hand_over(&world, "orders", "pay").await;
    world.ask(0, &["SET", "card", "1"]);
    stops("change of labels").await;
    assert_eq!(
        world.ask(1, &["INFO", "keyspace"]).matches("keys=1,").count(),
        1,
        "only its position"
    );
    hand_over(&world, "standby", "pay").await;
    catches_up(&world, "standby").await;
    assert_eq!(world.ask(1, &["INFO", "keyspace"]).matches("keys=2,").count(), 1);

    delete(&world).await;
    world.create(&topology_of(&world, "other", "orders", 2)).await;
    stops("is another topology").await;
}
