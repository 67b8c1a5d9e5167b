//! Tokens that come from the settings, and those that are revoked by a command.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;
use std::time::Duration;

use reeve::client::Client;
use reeve::servers::{Folder, Postgres, free_port};
use serde_json::{Value, json};

use crate::support::until;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(15);

async fn make(client: &Client, name: &str) -> String {
    let token = client.post("/v1/tokens", &json!({ "name": name, "role": "admin" })).await.unwrap();
    token["secret"].as_str().unwrap().to_owned()
}

async fn is_valid(world: &World, token: &str) -> bool {
    Client::new(&world.server.url(), token).unwrap().get("/v1/me").await.is_ok()
}

#[tokio::test]
async fn a_start_revokes_only_what_came_from_the_settings() {
    let mut world = World::new().await;
    let named_so = make(&world.client, "settings").await;
    let by_it = make(&Client::new(&world.server.url(), &named_so).unwrap(), "admin").await;
    world.server.restart().await.unwrap();
    assert!(is_valid(&world, &named_so).await && is_valid(&world, &by_it).await);
    let other = "another-token-of-the-settings";
    let second = world.another_server_with(&[("REEVE_ADMIN_TOKEN", other)]).await;
    assert!(is_valid(&world, other).await && is_valid(&world, &by_it).await);
    assert!(!is_valid(&world, world.server.token()).await, "the setting had it before");
    drop(second);
}

#[tokio::test]
async fn one_command_revokes_all_tokens_made_before_a_time() {
    let world = World::new().await;
    let early = make(&world.client, "early").await;
    let viewer = json!({ "name": "application", "role": "viewer" });
    let viewer = world.client.post("/v1/tokens", &viewer).await.unwrap();
    tokio::time::sleep(Duration::from_millis(50)).await;
    let time = reeve::clock::now().to_rfc3339();
    let late = make(&world.client, "late").await;
    let mut command = Command::new(env!("CARGO_BIN_EXE_reeve"));
    command.args(["revoke-tokens", "--before", &time, "--keep-viewers"]);
    let output = command.env("REEVE_DATABASE_URL", world.postgres.url()).output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(said.starts_with("2 tokens are revoked"), "{said}");
    assert!(!is_valid(&world, &early).await && !is_valid(&world, world.server.token()).await);
    assert!(is_valid(&world, &late).await);
    assert!(is_valid(&world, viewer["secret"].as_str().unwrap()).await);
}

#[tokio::test]
async fn metrics_need_a_token_unless_they_are_opened() {
    let mut world = World::new().await;
    let open = world.another_server_with(&[("REEVE_METRICS_OPEN", "true")]).await;
    for (url, status) in [(world.server.url(), 401), (open.url(), 200)] {
        assert_eq!(reqwest::get(format!("{url}/metrics")).await.unwrap().status(), status);
    }
}

#[tokio::test]
async fn the_first_token_is_written_to_a_file_that_only_its_owner_reads() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let postgres = Postgres::start(&folder.join("postgres")).await.unwrap();
    let (file, port) = (folder.join("token"), free_port().unwrap());
    fs::write(&file, "an older one").unwrap();
    let listen = format!("127.0.0.1:{}", port.number());
    let log = fs::File::create(folder.join("log")).unwrap();
    let mut server = Command::new(env!("CARGO_BIN_EXE_reeve"))
        .arg("serve")
        .env("REEVE_DATABASE_URL", postgres.url())
        .env("REEVE_LISTEN", &listen)
        .env("REEVE_ADMIN_TOKEN_FILE", &file)
        .stdout(log.try_clone().unwrap())
        .stderr(log)
        .spawn()
        .unwrap();
    let me = until("the token in the file is valid", SOON, async || -> Result<Value, String> {
        let token = fs::read_to_string(&file).map_err(|e| e.to_string())?;
        let client =
            Client::new(&format!("http://{listen}"), token.trim()).map_err(|e| e.to_string())?;
        client.get("/v1/me").await.map_err(|e| e.to_string())
    })
    .await;
    server.kill().unwrap();
    server.wait().unwrap();
    assert_eq!(me["role"], "admin");
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    let (log, token) = (fs::read_to_string(folder.join("log")), fs::read_to_string(&file).unwrap());
    let log = log.unwrap();
    assert!(log.contains("is in") && !log.contains(token.trim()), "{log}");
}
