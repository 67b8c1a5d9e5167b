//! Pools from the command line, the console, and the example of a portal.

use std::fs;
use std::process::{Command, Stdio};

use reeve::servers::free_port;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};

use super::{QUICK_SYNC, SOON, ask_as, comes_to_have, make_pool, pool_of, team};
use crate::openapi::{repository, said, tool};
use crate::support::world::World;
use crate::support::{assert_says, receiver};

#[tokio::test]
async fn the_commands_lead_from_blank_nodes_to_a_login() {
    let world = World::with_lone_nodes(2, QUICK_SYNC).await;
    fs::write(world.folder.join("nodes.yaml"), json!(world.node_specs()).to_string()).unwrap();
    let short = "{name: carts, spec: {pool: shared, size: 80mb}}";
    fs::write(world.folder.join("carts.yaml"), short).unwrap();
    let reeve = |line: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_reeve"));
        command.env("REEVE_URL", world.server.url()).env("REEVE_TOKEN", world.server.token());
        said(command.current_dir(world.folder.path()).args(line.split(' ')))
    };
    reeve("pools add shared --node-memory 136mb");
    assert_says(&reeve("pools add-nodes shared -f nodes.yaml"), "2 nodes registered");
    reeve("create carts --pool shared --size 64mb --purpose cache --yes");
    assert_says(&reeve("users carts add app"), "REDIS_PASSWORD=");
    reeve("resize carts 80mb --yes");
    reeve("diff -f carts.yaml");
    assert_says(&reeve("users carts"), "read_write");
}

#[tokio::test]
async fn long_foreign_portal_orders_hears_and_gives_back() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(2, QUICK_SYNC).await;
    make_pool(&world, json!({ "node_memory": "8gb" })).await;
    let (package, script) =
        (world.folder.join("python"), repository().join("examples/portal/portal.py"));
    assert!(fs::read_to_string(&script).unwrap().lines().count() < 150);
    let mut generator = tool(".venv/bin/openapi-python-client");
    generator.args(["generate", "--path"]).arg(repository().join("openapi/reeve.json"));
    said(generator.arg("--output-path").arg(&package).current_dir(world.folder.path()));
    let (shop, port) = (team(&world, "shop").await, free_port().unwrap());
    let port = port.number();
    let hook =
        json!({ "url": format!("http://127.0.0.1:{port}/"), "events": ["topology.deleted"] });
    let hook = world.post("/v1/webhooks", &hook).await;
    let portal = |line: &str| {
        let mut portal = tool(".venv/bin/python");
        portal.arg(&script).args(line.split(' ')).env("PYTHONPATH", &package);
        portal.env("REEVE_URL", world.server.url()).env("REEVE_TOKEN", shop.token());
        portal.env("WEBHOOK_SECRET", hook["secret"].as_str().unwrap());
        portal
    };
    let mut listener = tokio::process::Command::from(portal(&format!("listen {port}")));
    let mut listener = listener.stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();

    let told = said(&mut portal("order carts shop shared 2gb"));
    let login: Value = serde_json::from_str(told.lines().next().unwrap()).unwrap();
    assert_eq!(ask_as(&login, &login, &["SET", "a", "1"]), "OK");
    said(&mut portal("give-back carts"));
    let mut heard = BufReader::new(listener.stdout.take().unwrap()).lines();
    let heard = tokio::time::timeout(SOON, heard.next_line()).await.unwrap();
    assert_says(&heard.unwrap().unwrap(), "topology.deleted");
    comes_to_have(&world, 2, "free").await;
}

#[tokio::test]
async fn long_foreign_browser_orders_in_the_console() {
    let world = pool_of(2, json!({ "node_memory": "136mb" })).await;
    let about = json!({ "url": world.server.url(), "token": world.server.token(), "nodes": {} });
    let mut script = Command::new("node");
    script.arg(repository().join("tests/console/pools.test.mjs"));
    said(
        script.env("REEVE_CONSOLE_WORLD", about.to_string()).env("NO_PROXY", "127.0.0.1,localhost"),
    );
}
