//! Whatever makes a primary look dead while it lives, it leads on: an error is an answer, and being slow is no death.

use std::io::Write;
use std::net::TcpStream;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tokio::time::sleep;

use crate::support::orders::TOPOLOGY;
use crate::support::world::{World, client_of};
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(60);

async fn status(world: &World) -> Value {
    world.client.get(TOPOLOGY).await.unwrap()["status"].clone()
}

async fn orders(config: &[(&str, &str)]) -> World {
    let world =
        World::with_lone_nodes(3, &[&[("repl-diskless-sync-delay", "0")], config].concat()).await;
    let failover = json!({ "mode": "auto", "cooldown_seconds": 0 });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    world
}

async fn leader(world: &World) -> usize {
    let status = status(world).await;
    let leads = |node: &usize| status["shards"][0]["primary"] == world.nodes[*node].address();
    (0..3).find(leads).unwrap()
}

/// The same node leads when all is well again, and nobody was promoted in between.
async fn leads_on(world: &World, leader: usize, what: &str) {
    let status = async || status(world).await;
    until_so(what, SOON, status, |now| now["phase"] == "steady").await;
    let decisions = world.client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
    let mut decisions = decisions["items"].as_array().unwrap().iter();
    let acted = decisions.find(|decision| decision["verdict"] != "refused");
    assert!(acted.is_none(), "{what}: {acted:#?}");
    assert!(world.ask(leader, &["ROLE"]).starts_with("master"), "{what}");
}

#[tokio::test]
async fn a_primary_that_refuses_or_is_overloaded_leads_on() {
    let world = orders(&[("enable-debug-command", "yes"), ("save", "3600 1")]).await;
    let old = leader(&world).await;
    let ask = |words: &str| world.ask(old, &words.split(' ').collect::<Vec<_>>());
    let drop_clients = || ask("CLIENT KILL TYPE normal");
    let while_so = Duration::from_secs(5);

    ask("CONFIG SET maxmemory 1");
    assert!(ask("SET key value").starts_with("OOM"));
    sleep(while_so).await;
    ask("CONFIG SET maxmemory 0");
    leads_on(&world, old, "its memory was full").await;

    // Nothing can be saved where the file should be.
    let file = world.nodes[old].dir().join("dump.rdb");
    drop(std::fs::remove_file(&file));
    std::fs::create_dir(&file).unwrap();
    assert!(ask("BGSAVE").starts_with("Background"));
    let answer = async || ask("SET key value");
    until_so("it refuses writes", SOON, answer, |now| now.starts_with("MISCONF")).await;
    sleep(while_so).await;
    std::fs::remove_dir(&file).unwrap();
    assert_eq!(ask("SAVE"), "OK");
    leads_on(&world, old, "its disk was full").await;

    // Each place is taken, so that nobody else is let in.
    ask("CONFIG SET maxclients 20");
    drop_clients();
    let port = world.nodes[old].port();
    let crowd: Vec<TcpStream> =
        (0..60).map(|_| TcpStream::connect(("127.0.0.1", port)).unwrap()).collect();
    sleep(while_so).await;
    drop(crowd);
    let answer = async || ask("CONFIG SET maxclients 1000");
    until_so("it lets clients in", SOON, answer, |now| *now == "OK").await;
    leads_on(&world, old, "strangers had taken all connections").await;

    ask("CONFIG SET requirepass secret");
    drop_clients();
    sleep(while_so).await;
    world.ask(old, &["-a", "secret", "CONFIG", "SET", "requirepass", ""]);
    leads_on(&world, old, "it refused the login").await;

    // It answers each question a second late, as under commands that take long.
    let until = Instant::now() + Duration::from_secs(12);
    let mut busy = TcpStream::connect(("127.0.0.1", port)).unwrap();
    while Instant::now() < until {
        busy.write_all(b"DEBUG SLEEP 0.95\r\n").unwrap();
        sleep(Duration::from_secs(1)).await;
    }
    leads_on(&world, old, "it was overloaded").await;

    ask("CLIENT PAUSE 9000 ALL");
    sleep(Duration::from_secs(9)).await;
    leads_on(&world, old, "somebody had all clients wait").await;
}

/// The library that tells a program another time, where it is installed.
fn other_time() -> Option<PathBuf> {
    let folders = std::fs::read_dir("/usr/lib").unwrap().flatten();
    let mut libraries = folders.map(|folder| folder.path().join("faketime/libfaketimeMT.so.1"));
    libraries.find(|library| library.exists())
}

#[tokio::test]
async fn a_clock_that_jumps_is_no_reason_to_act_or_not_to() {
    let library = other_time().expect("libfaketime is installed");
    let mut world = orders(&[]).await;
    let clock = world.folder.join("clock");
    let jump = |by: &str| std::fs::write(&clock, by).unwrap();
    jump("+3600");
    let env = [
        ("LD_PRELOAD", library.to_str().unwrap()),
        ("FAKETIME_TIMESTAMP_FILE", clock.to_str().unwrap()),
        ("FAKETIME_NO_CACHE", "1"),
        // It never jumps on a real machine either.
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
    ];
    // Two instances, and both have the wrong time.
    let (first, _second) =
        (world.another_server_with(&env).await, world.another_server_with(&env).await);
    world.server.kill9();
    world.client = client_of(&first);
    let old = leader(&world).await;
    until("it goes by its own clock", SOON, async || {
        let nodes = world.client.get("/v1/nodes").await.unwrap()["items"].take();
        let seen: chrono::DateTime<chrono::Utc> =
            serde_json::from_value(nodes[0]["report"]["observed_at"].clone()).unwrap();
        let ahead = (seen - reeve::clock::now()).num_minutes();
        if ahead > 50 { Ok(()) } else { Err(format!("{ahead} minutes ahead")) }
    })
    .await;
    for by in ["+0", "-7200", "+40d", "+0"] {
        jump(by);
        sleep(Duration::from_secs(4)).await;
        leads_on(&world, old, by).await;
    }
    jump("-3600");
    world.nodes[old].kill();
    let new = until("another node takes writes", SOON, async || {
        let takes = |node: &usize| *node != old && world.ask(*node, &["SET", "a", "b"]) == "OK";
        (0..3).find(takes).ok_or_else(String::new)
    })
    .await;
    jump("+3600");
    world.nodes[old].restart().await.unwrap();
    let status = async || status(&world).await;
    until_so("the old one follows", SOON, status, |now| now["phase"] == "steady").await;
    assert_eq!(leader(&world).await, new);
}
