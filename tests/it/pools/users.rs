//! Users with generated passwords, and the lines for clients.

use std::process::Command;

use serde_json::{Value, json};

use super::{QUICK_SYNC, SOON, ask_as, is_refused, team};
use crate::openapi::{repository, said, tool};
use crate::support::assert_says;
use crate::support::orders::TOPOLOGY;
use crate::support::plans::{ends, id};
use crate::support::watched::Watched;
use crate::support::world::World;

const USERS: &str = "/v1/topologies/orders/users";
const CONNECTION: &str = "/v1/topologies/orders/connection";

#[tokio::test]
async fn a_limited_token_makes_rotates_and_removes_a_user() {
    let world = World::with_lone_nodes(1, &[]).await;
    let mut body = world.replication("orders", 0..1);
    body["labels"] = json!({ "team": "shop" });
    world.create(&body).await;
    let (shop, connection) = (team(&world, "shop").await, world.get(CONNECTION).await);
    let reads = |login: &Value| ask_as(&connection, login, &["ACL", "WHOAMI"]).contains("NOPERM");

    let first = shop.post(USERS, &json!({ "name": "app", "access": "read_only" })).await.unwrap();
    assert_says(&ask_as(&connection, &first, &["SET", "a", "1"]), "NOPERM");
    let second = shop.post(&format!("{USERS}/app/rotate"), &json!({})).await.unwrap();
    assert!(reads(&first) && reads(&second));
    let plan = shop.delete(&format!("{USERS}/app/old-password"), None).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert!(!reads(&first) && reads(&second));
    let password = second["password"].as_str().unwrap();
    for path in [TOPOLOGY, USERS, CONNECTION, "/v1/events", "/v1/plans"] {
        assert!(!world.get(path).await.to_string().contains(password), "{path}");
    }

    let own_rules = json!({ "name": "root", "rules": "~* +@all" });
    is_refused(shop.post(USERS, &own_rules).await, "forbidden", "limited");
    world.post(USERS, &own_rules).await;
    is_refused(
        shop.post(&format!("{USERS}/root/rotate"), &json!({})).await,
        "forbidden",
        "limited",
    );
    world.ask(0, &["ACL", "SETUSER", "exporter", "on", ">by-hand"]);
    for name in ["app", "exporter", "default"] {
        is_refused(shop.post(USERS, &json!({ "name": name })).await, "name_taken", name);
    }
    let plan = shop.delete(&format!("{USERS}/app"), None).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert!(!reads(&second));
    world.shows("/v1/credentials", SOON, |all| all["items"].as_array().unwrap().len() == 1).await;
}

/// Each client adds one to a key, with the lines as they are.
async fn run_the_lines(world: &World) {
    let login = world.post(USERS, &json!({ "name": "app" })).await;
    ends(world, &id(&login["plan"]), "succeeded", SOON).await;
    let examples = world.get(CONNECTION).await["examples"].take();
    let clients = [
        ("redis-cli", Command::new("sh"), "-c", " INCR a"),
        ("redis-py", tool(".venv/bin/python"), "-c", "\nprint(client.incr('a'))"),
        (
            "ioredis",
            Command::new("node"),
            "-e",
            "\nclient.incr('a').then((n) => { console.log(n); process.exit(); });",
        ),
    ];
    assert_eq!(examples.as_object().unwrap().len(), clients.len());
    for (before, (client, mut command, flag, rest)) in clients.into_iter().enumerate() {
        command.arg(flag).arg(examples[client].as_str().unwrap().to_owned() + rest);
        command.env("REDIS_USER", "app").env("REDIS_PASSWORD", login["password"].as_str().unwrap());
        command.current_dir(repository().join("tests/tools"));
        assert_eq!(said(&mut command).trim(), (before + 1).to_string(), "{client}");
    }
}

#[tokio::test]
async fn long_foreign_clients_connect_to_a_primary() {
    run_the_lines(&World::with_replication(1, QUICK_SYNC).await).await;
}

#[tokio::test]
async fn long_foreign_clients_connect_to_a_cluster_and_by_sentinels() {
    run_the_lines(&World::with_cluster(3, 3, 0, &[]).await).await;
    run_the_lines(&Watched::created(2, 3).await.world).await;
}
