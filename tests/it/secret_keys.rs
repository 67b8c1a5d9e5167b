//! The key that seals stored secrets: who has another one leaves to others what needs it, and it can be
//! changed and replaced.

use std::process::Command;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reeve::client::Client;
use reeve::servers::{Server, Signal};
use serde_json::{Value, json};

use crate::support::until;
use crate::support::world::{World, client_of};

const SOON: Duration = Duration::from_secs(15);
const PASSWORD: &str = "s3cret-pass";

fn key(byte: u8) -> String {
    STANDARD.encode([byte; 32])
}

/// `shut` has nodes that demand a password, `open` has none.
async fn world(key: &str) -> World {
    let mut world = World::with(&[("REEVE_LEASE_TTL_MS", "2000"), ("REEVE_SECRET_KEY", key)]).await;
    let login = [("requirepass", PASSWORD), ("masterauth", PASSWORD)];
    world.add_lone_nodes(2, &login).await;
    world.add_lone_nodes(2, &[]).await;
    world.store_password("shut", PASSWORD).await;
    let mut shut = world.replication("shut", 0..2);
    shut["spec"]["credentials"] = json!({ "admin": "shut" });
    world.create(&shut).await;
    world.create(&world.replication("open", 2..4)).await;
    world
}

/// What `/readyz` answers.
async fn ready(server: &Server) -> (u16, Value) {
    let answer = reqwest::get(format!("{}/readyz", server.url())).await.unwrap();
    (answer.status().as_u16(), answer.json().await.unwrap())
}

/// Waits until a topology is in a phase and kept by this server, or by nobody.
async fn until_phase(client: &Client, name: &str, phase: &str, keeper: Option<&Server>) {
    let keeper = keeper.map(|server| json!(server.address().to_string()));
    until(&format!("{name} is {phase}"), SOON, async || {
        let now = client.get(&format!("/v1/topologies/{name}")).await.map_err(|e| e.to_string())?;
        let instances = client.get("/v1/instances").await.map_err(|e| e.to_string())?;
        let status = &now["status"];
        let mut all = instances["items"].as_array().unwrap().iter();
        let by = all.find(|instance| instance["id"] == status["keeper"]);
        let so =
            status["phase"] == phase && by.map(|instance| &instance["listen"]) == keeper.as_ref();
        if so { Ok(()) } else { Err(format!("{status} {instances}")) }
    })
    .await;
}

/// Runs a command beside the servers; its output and whether it succeeded.
fn reeve(world: &World, key: &str, words: &[&str]) -> (bool, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_reeve"));
    command
        .args(words)
        .env("REEVE_DATABASE_URL", world.postgres.url())
        .env("REEVE_SECRET_KEY", key);
    let output = command.output().unwrap();
    let said = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&said).into_owned())
}

#[tokio::test]
async fn an_instance_with_another_key_leaves_to_others_what_needs_it() {
    let mut world = world(&key(1)).await;
    let wrong = world.another_server_with(&[("REEVE_SECRET_KEY", &key(2))]).await;
    let client = client_of(&wrong);
    let (status, problem) = ready(&wrong).await;
    assert_eq!((status, &problem["code"]), (503, &json!("secret_key_missing")), "{problem}");
    assert_eq!(ready(&world.server).await.0, 200);
    until("it says which key is wrong", SOON, async || {
        let list = client.get("/v1/instances").await.unwrap();
        let mut states: Vec<String> =
            list["items"].as_array().unwrap().iter().map(|i| i["secret_key"].to_string()).collect();
        states.sort();
        if states == [r#""right""#, r#""wrong""#] { Ok(()) } else { Err(list.to_string()) }
    })
    .await;
    assert!(wrong.log_tail(1000).contains("REEVE_SECRET_KEY is wrong"));
    let credential = json!({ "name": "other", "password": "x" });
    let refused = client.post("/v1/credentials", &credential).await.unwrap_err();
    assert_eq!(refused.code(), Some("secret_key_missing"));
    assert!(refused.to_string().contains("rotate-secret-key"), "{refused}");
    // All that it could have taken by now.
    tokio::time::sleep(Duration::from_secs(3)).await;
    until_phase(&client, "shut", "steady", Some(&world.server)).await;

    world.server.kill9();
    until_phase(&client, "open", "steady", Some(&wrong)).await;
    until_phase(&client, "shut", "unknown", None).await;
    assert_eq!(ready(&wrong).await.0, 200, "no other one is better");
    world.server.restart().await.unwrap();
    until_phase(&client, "shut", "steady", Some(&world.server)).await;
    assert_eq!(ready(&wrong).await.0, 503);
}

#[tokio::test]
async fn guard_the_key_is_changed_while_reeve_works_and_a_lost_one_is_replaced() {
    let (old, new) = (key(1), key(2));
    let both = format!("{new},{old}");
    let mut world = world(&old).await;
    let mut upgraded = world.another_server_with(&[("REEVE_SECRET_KEY", &both)]).await;
    let (done, said) = reeve(&world, &both, &["rotate-secret-key"]);
    assert!(!done && said.contains(&world.server.address().to_string()), "{said}");
    assert!(world.server.sigterm().await.unwrap().success());
    let (done, said) = reeve(&world, &both, &["rotate-secret-key"]);
    assert!(done && said.starts_with("1 secrets"), "{said}");
    until_phase(&client_of(&upgraded), "shut", "steady", Some(&upgraded)).await;
    let changed = world.another_server_with(&[("REEVE_SECRET_KEY", &new)]).await;
    assert!(upgraded.sigterm().await.unwrap().success());
    until_phase(&client_of(&changed), "shut", "steady", Some(&changed)).await;
    changed_is_lost(&mut world, changed).await;
}

/// Nobody has the key any more.
async fn changed_is_lost(world: &mut World, mut last: Server) {
    last.signal(Signal::KILL).unwrap();
    let third = key(3);
    let fresh = world.another_server_with(&[("REEVE_SECRET_KEY", &third)]).await;
    let client = client_of(&fresh);
    until_phase(&client, "shut", "unknown", None).await;
    // The one that was killed counts until its lease is over.
    until("the key is replaced", SOON, async || {
        let (done, said) = reeve(world, &third, &["rotate-secret-key", "--old-key-is-lost"]);
        if done && said.contains("`shut` is lost") { Ok(()) } else { Err(said) }
    })
    .await;
    let credential = json!({ "name": "shut", "password": PASSWORD });
    client.post("/v1/credentials", &credential).await.unwrap();
    until_phase(&client, "shut", "steady", Some(&fresh)).await;
    let again = client.post("/v1/credentials", &credential).await.unwrap_err();
    assert_eq!(again.code(), Some("name_taken"), "one that can be opened stays");
}
