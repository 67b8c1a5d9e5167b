//! The audit: who asked for what, from where, and what came of it, also where it was refused.

use std::time::Duration;

use reeve::client::Client;
use reqwest::{Method, Response};
use serde_json::{Value, json};

use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(20);
const PASSWORD: &str = "s3cret-of-a-node";

/// A request with headers of its own.
async fn send(
    world: &World,
    method: Method,
    path: &str,
    token: &str,
    headers: &[(&str, &str)],
    body: &Value,
) -> Response {
    let url = format!("{}{path}", world.server.url());
    let request = reqwest::Client::new().request(method, url).bearer_auth(token).json(body);
    let request = headers
        .iter()
        .fold(request, |request, (name, value)| request.header(*name, value.as_bytes()));
    request.send().await.unwrap()
}

async fn token(world: &World, name: &str, role: &str, topologies: &Value) -> String {
    let body = json!({ "name": name, "role": role, "topologies": topologies });
    let made = world.client.post("/v1/tokens", &body).await.unwrap();
    made["secret"].as_str().unwrap().to_owned()
}

/// The lines that a filter gives, once there are so many.
async fn lines(client: &Client, filter: &str, count: usize) -> Vec<Value> {
    until(&format!("{count} lines of {filter}"), SOON, async || {
        let list = client.get(&format!("/v1/audit?limit=200&{filter}")).await.unwrap();
        let lines = list["items"].as_array().unwrap().clone();
        if lines.len() == count { Ok(lines) } else { Err(format!("{list:#}")) }
    })
    .await
}

#[tokio::test]
async fn who_asked_for_what_is_told_with_what_came_of_it() {
    let key = ("REEVE_SECRET_KEY", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=");
    let mut world = World::with(&[key]).await;
    world.add_lone_nodes(2, &[]).await;
    let portal = token(&world, "portal", "admin", &Value::Null).await;
    let named = json!({ "names": ["orders"] });
    let owner = token(&world, "owner", "admin", &named).await;
    let reader = token(&world, "reader", "viewer", &Value::Null).await;

    // Behind a shared token stands a person, whose client repeats the token where it does not belong.
    let behalf = format!("Jürgen {portal}");
    let headers = [
        ("Reeve-On-Behalf-Of", &*behalf),
        ("X-Forwarded-For", "10.9.8.7"),
        ("Idempotency-Key", "once"),
    ];
    let orders = world.replication("orders", 0..2);
    for count in 1..=2 {
        let made = send(&world, Method::POST, "/v1/topologies", &portal, &headers, &orders).await;
        assert_eq!(made.status(), 202, "{}", made.text().await.unwrap());
        lines(&world.client, "topology=orders", count).await;
    }
    let made = lines(&world.client, "topology=orders", 2).await;
    let [first, again] = [0, 1].map(|n| &made[n]);
    for (field, value) in [
        ("token", "portal"),
        ("on_behalf_of", "Jürgen ***"),
        ("address", "127.0.0.1"),
        ("forwarded_for", "10.9.8.7"),
        ("method", "POST"),
        ("path", "/v1/topologies"),
        ("outcome", "done"),
    ] {
        assert_eq!(first[field], value, "{first:#}");
    }
    assert_eq!((&first["status"], &again["outcome"]), (&json!(202), &json!("repeated")));
    assert_eq!(
        lines(&world.client, &format!("plan={}", first["plan"].as_str().unwrap()), 2).await,
        made
    );

    // A secret in a body is nowhere.
    let credential = json!({ "name": "node", "password": PASSWORD });
    world.client.post("/v1/credentials", &credential).await.unwrap();
    let long = "x".repeat(201);
    let long = [("Reeve-On-Behalf-Of", &*long)];
    let refused = send(&world, Method::POST, "/v1/credentials", &portal, &long, &credential).await;
    assert_eq!(refused.status(), 400);
    let admin = lines(&world.client, "token=admin&since=-1d", 4).await;
    assert!(admin.iter().any(|line| line["path"] == "/v1/credentials"));
    assert!(!json!(admin).to_string().contains(PASSWORD));

    what_is_refused_is_told_too(&world, &reader).await;
    limits_hold(&world, &owner, &reader).await;
}

async fn what_is_refused_is_told_too(world: &World, reader: &str) {
    for _ in 0..3 {
        let refused =
            send(world, Method::DELETE, "/v1/topologies/orders", reader, &[], &json!({})).await;
        assert_eq!(refused.status(), 403);
    }
    let look = async || lines(&world.client, "token=reader", 1).await.remove(0);
    let refused = until_so("they are one line", SOON, look, |now| now["count"] == 3).await;
    assert_eq!((&refused["outcome"], &refused["code"]), (&json!("refused"), &json!("forbidden")));
    assert_eq!(refused["path"], "/v1/topologies/orders");

    // Strangers choose nothing of what is kept of them, and take no room.
    for n in 0..150 {
        let behalf = format!("me {n}");
        let headers = [("Reeve-On-Behalf-Of", &*behalf)];
        let path = format!("/v1/topologies/{n}");
        let refused =
            send(world, Method::DELETE, &path, "no-token-at-all", &headers, &json!({})).await;
        assert_eq!(refused.status(), 401);
    }
    until("they are one line", SOON, async || {
        let list = world.client.get("/v1/audit?outcome=refused&order=desc").await.unwrap();
        let all = list["items"].as_array().unwrap();
        let strangers: Vec<&Value> =
            all.iter().filter(|line| line["code"] == "unauthorized").collect();
        let [line] = strangers[..] else { return Err(list.to_string()) };
        let is_bare = line["token"].is_null() && line["on_behalf_of"].is_null();
        assert!(is_bare && line["path"] == "/v1/topologies/{name}", "{line:#}");
        if line["count"] == 150 { Ok(()) } else { Err(line.to_string()) }
    })
    .await;
}

async fn limits_hold(world: &World, owner: &str, reader: &str) {
    let [owner, reader] =
        [owner, reader].map(|secret| Client::new(&world.server.url(), secret).unwrap());
    assert_eq!(reader.get("/v1/audit").await.unwrap_err().code(), Some("forbidden"));
    // That is a line as well.
    lines(&world.client, "token=reader", 2).await;
    let seen = owner.get("/v1/audit").await.unwrap();
    let seen = seen["items"].as_array().unwrap();
    assert_eq!(seen.len(), 3, "{seen:#?}");
    assert!(seen.iter().all(|line| line["topology"] == "orders"), "{seen:#?}");

    // Page by page it is the same as at once, from either end.
    let all = world.client.get("/v1/audit?limit=200").await.unwrap()["items"].clone();
    for order in ["asc", "desc"] {
        let (mut paged, mut next) = (Vec::new(), String::new());
        loop {
            let list = world.get(&format!("/v1/audit?limit=3&order={order}{next}")).await;
            paged.extend(list["items"].as_array().unwrap().iter().map(|line| line["id"].clone()));
            let Some(cursor) = list["next_cursor"].as_str() else { break };
            next = format!("&cursor={cursor}");
        }
        if order == "desc" {
            paged.reverse();
        }
        let ids: Vec<Value> =
            all.as_array().unwrap().iter().map(|line| line["id"].clone()).collect();
        assert_eq!(paged, ids);
    }
}
