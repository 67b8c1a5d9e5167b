//! A small server among clients and nodes that behave badly: whoever has a token is answered as before.

use std::collections::VecDeque;
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::PermissionsExt;
use std::time::{Duration, Instant};

use reeve::client::{Client, ClientError};
use reeve::servers::Folder;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};

use crate::support::world::{World, client_of};
use crate::support::{memory, until_so};

/// What the server may have.
const MEGABYTES: u64 = 256;
const FILES: u64 = 256;
/// How many connections come, and how many at once.
const CONNECTIONS: usize = 10_000;
const AT_ONCE: usize = 50;
/// The pause between those. It is not the question how many a second a server takes that was built for tests.
const PAUSE: Duration = Duration::from_millis(100);
const SOON: Duration = Duration::from_secs(30);

/// A server that gets no more memory and open files than this.
async fn small_world(folder: &Folder) -> World {
    let program = folder.join("small-reeve");
    let limits = format!("ulimit -d {}; ulimit -n {FILES}", MEGABYTES << 10);
    let binary = env!("CARGO_BIN_EXE_reeve");
    std::fs::write(&program, format!("#!/bin/sh\n{limits}\nexec {binary} \"$@\"\n")).unwrap();
    std::fs::set_permissions(&program, PermissionsExt::from_mode(0o755)).unwrap();
    World::of(program, &[]).await
}

/// What the n-th connection sends, and then nothing more.
fn nuisance(n: usize) -> String {
    match n % 6 {
        0 => String::new(),
        1 => "GET /v1/topologies HTTP/1.1\r\nhost: re".to_owned(),
        2 => "POST /v1/topologies HTTP/1.1\r\nhost: reeve\r\ncontent-length: 100000\r\n\r\n{"
            .to_owned(),
        3 => format!("ODD{n} /v1/topologies HTTP/1.1\r\nhost: reeve\r\n\r\n"),
        4 => {
            format!("GET /v1/me HTTP/1.1\r\nhost: reeve\r\nauthorization: Bearer wrong-{n}\r\n\r\n")
        }
        _ => {
            format!("GET / HTTP/1.1\r\nhost: reeve\r\nx-request-id: {}\r\n\r\n", "x".repeat(60_000))
        }
    }
}

/// Opens a connection from one of many addresses of this machine.
async fn disturb(server: SocketAddr, n: usize) -> Option<TcpStream> {
    let socket = TcpSocket::new_v4().unwrap();
    let from = Ipv4Addr::new(127, 0, 1, 1 + (n % 200) as u8);
    socket.bind((from, 0).into()).ok()?;
    let mut stream = socket.connect(server).await.ok()?;
    // The server may have closed it already.
    let _ = stream.write_all(nuisance(n).as_bytes()).await;
    Some(stream)
}

/// A node whose answer never ends. It says which kind of value it sends by the first bytes.
async fn endless_node(begin: &'static [u8]) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            tokio::spawn(async move {
                let _ = stream.read(&mut [0; 4096]).await;
                let _ = stream.write_all(begin).await;
                while stream.write_all(&[b'x'; 1 << 14]).await.is_ok() {}
            });
        }
    });
    address
}

/// Reads a topology until told to stop, each time on a connection of its own and on one that is kept. Returns
/// the longest time that an answer took.
async fn read_on(
    url: String,
    token: String,
    mut stop: tokio::sync::watch::Receiver<()>,
) -> Duration {
    let (kept, mut longest) = (Client::new(&url, &token).unwrap(), Duration::ZERO);
    while !stop.has_changed().unwrap() {
        let fresh = Client::new(&url, &token).unwrap();
        for client in [&fresh, &kept] {
            let began = Instant::now();
            client.get("/v1/topologies/orders").await.unwrap();
            longest = longest.max(began.elapsed());
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    stop.mark_unchanged();
    longest
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn long_nobody_keeps_others_from_a_small_server() {
    let hard = getrlimit(Resource::Nofile).maximum;
    setrlimit(Resource::Nofile, Rlimit { current: hard, maximum: hard }).unwrap();
    let keeps = hard.map_or(CONNECTIONS, |files| CONNECTIONS.min(files as usize / 2));
    let folder = Folder::fresh("reeve-test").unwrap();
    let mut world = small_world(&folder).await;
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..2)).await;
    let (server, pid) = (world.server.address(), world.server.pid());
    let before = memory(pid, "VmRSS:");
    let (stop, stopped) = tokio::sync::watch::channel(());
    let reading = read_on(world.server.url(), world.server.token().to_owned(), stopped);
    let reading = tokio::spawn(reading);

    for begin in [&b"+"[..], b"$900000000\r\n", b"*900000000\r\n", b"-ERR "] {
        let node = json!({ "address": endless_node(begin).await, "zone": "a" });
        let node = world.client.post("/v1/nodes", &node).await.unwrap();
        let why = node["silence"].as_str().unwrap();
        assert!(why.contains("too long") || why.contains("protocol"), "{why}");
    }
    let mut open = VecDeque::new();
    for first in (0..CONNECTIONS).step_by(AT_ONCE) {
        let more = (first..first + AT_ONCE).map(|n| disturb(server, n));
        open.extend(futures::future::join_all(more).await.into_iter().flatten());
        while open.len() > keeps {
            open.pop_front();
        }
        tokio::time::sleep(PAUSE).await;
    }
    tokio::time::sleep(Duration::from_secs(2)).await;
    stop.send(()).unwrap();
    let longest = reading.await.unwrap();
    assert!(longest < Duration::from_secs(1), "an answer took {longest:?}");
    let peak = memory(pid, "VmHWM:");
    assert!(peak < MEGABYTES << 10, "{peak} KiB");
    assert!(client_of(&world.server).get("/v1/me").await.is_ok());

    drop(open);
    let now = async || memory(pid, "VmRSS:");
    until_so("memory returns to where it was", SOON, now, |now| *now < before + (24 << 10)).await;
    let metrics = world.metrics().await;
    assert!(metrics.contains(r#"method="(other)""#) && !metrics.contains("ODD"));
    println!("longest answer {longest:?}, memory {before} KiB, at most {peak} KiB");
}

#[tokio::test]
async fn texts_that_nobody_needs_are_refused_and_stored_ones_stay() {
    let world = World::with_lone_nodes(1, &[]).await;
    let mut topology = world.replication("orders", 0..1);
    let many = json!({ "note": "x".repeat(20_000) });
    topology["labels"] = many.clone();
    let address = world.nodes[0].address();
    let token = |field: &str, value: Value| {
        let mut token = json!({ "name": "ops", "role": "viewer" });
        token[field] = value;
        token
    };
    for (path, body, pointer) in [
        ("/v1/topologies", topology, "/labels"),
        ("/v1/nodes", json!({ "address": address, "zone": "a\nb" }), "/zone"),
        ("/v1/nodes", json!({ "address": address, "zone": "a", "host": "a\nb" }), "/host"),
        ("/v1/nodes", json!({ "address": address, "zone": "a", "labels": many }), "/labels"),
        ("/v1/tokens", token("name", json!("ops\nadmin")), "/name"),
        ("/v1/tokens", token("expires_at", json!("2020-01-01T00:00:00Z")), "/expires_at"),
        ("/v1/tokens", token("topologies", json!({ "labels": many })), "/topologies/labels"),
    ] {
        let refused = world.client.post(path, &body).await;
        let Err(ClientError::Problem(problem)) = refused else { panic!("{path} takes {pointer}") };
        assert_eq!((problem.status, &*problem.errors[0].pointer), (422, pointer));
    }

    // As an earlier version took them.
    world.create(&world.replication("orders", 0..1)).await;
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let stored = sqlx::query("UPDATE topologies SET labels = $1").bind(&many);
    stored.execute(&mut db).await.unwrap();
    let path = "/v1/topologies/orders";
    let tag = world.client.etag(path).await.unwrap();
    world.client.patch(path, &json!({ "labels": many }), tag.as_deref()).await.unwrap();

    let url = format!("{}/healthz", world.server.url());
    let http = reqwest::Client::builder().no_proxy().build().unwrap();
    for (given, repeated) in [("a-b".to_owned(), true), ("x".repeat(300), false)] {
        let answer = http.get(&url).header("x-request-id", &given).send().await.unwrap();
        assert_eq!(answer.headers()["x-request-id"] == *given, repeated);
    }
}
