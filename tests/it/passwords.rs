//! A password in the place of another one, while an application writes with the old one and nodes are started again.

use std::path::PathBuf;
use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use crate::support::orders::{PLANS, TOPOLOGY, achieve, carry_out, is_refused, phase, refused};
use crate::support::person::Person;
use crate::support::plans::{ends, id, terminal_events, waits_for};
use crate::support::supervisor::supervisor;
use crate::support::traffic::Traffic;
use crate::support::watched::Watched;
use crate::support::world::{SHORT_LEASE, World, redis_cli};
use crate::support::{Dice, until};
use crate::versions::servers;

const SOON: Duration = Duration::from_secs(60);
const OLD: &str = "old-word";
const NEW: &str = "new-word";
const LOCKED: [(&str, &str); 3] =
    [("requirepass", OLD), ("masterauth", OLD), ("repl-diskless-sync-delay", "0")];

fn rotate(role: &str, to: &str) -> Value {
    json!({ "intent": { "kind": "rotate_credential", "role": role, "to": to } })
}

/// The same with consent to the end of the old password.
fn end(role: &str, to: &str) -> Value {
    watching(1, rotate(role, to), &format!("old_password:{to}"))
}

/// A watch that only a refusal or a person ends.
const LONG: u32 = 600;

fn watching(seconds: u32, mut body: Value, hazard: &str) -> Value {
    body["intent"]["watch_seconds"] = seconds.into();
    body["plan"] = json!({ "accept": [hazard] });
    body
}

async fn store(world: &World, name: &str, username: Option<&str>, password: &str) {
    let credential = json!({ "name": name, "username": username, "password": password });
    world.client.post("/v1/credentials", &credential).await.unwrap();
}

fn ask_as(port: u16, password: &str, words: &[&str]) -> String {
    let login = ["--no-auth-warning", "-a", password];
    redis_cli(port, &[&login[..], words].concat()).trim().to_owned()
}

fn lets_in(port: u16, password: &str) -> bool {
    ask_as(port, password, &["PING"]) == "PONG"
}

/// Every node is ended, and comes back with what its files say.
async fn start_all_again(world: &World) {
    achieve(world, json!({ "kind": "rolling_restart", "how": "shutdown" })).await;
}

#[tokio::test]
async fn long_both_passwords_are_valid_until_somebody_says_otherwise() {
    let mut world = World::new().await;
    let program = supervisor(&world.folder.join(""));
    world.add_lone_nodes_of(Some(program), 3, &LOCKED, true).await;
    store(&world, "old", None, OLD).await;
    store(&world, "new", None, NEW).await;
    let credentials = json!({ "admin": "old", "replication": "old" });
    world.create_with(world.replication("orders", 0..3), "credentials", credentials).await;
    let ports: Vec<u16> = world.nodes.iter().map(|node| node.port()).collect();
    let addresses = world.addresses();

    let traffic = Traffic::to_primary_of(&addresses, Some(OLD));
    let plan = carry_out(&world, &rotate("admin", "new")).await;
    assert_eq!(plan["warnings"][0]["code"], "old_password_stays", "{plan:#}");
    assert!(!plan.to_string().contains("-word"), "{plan:#}");
    assert!(ports.iter().all(|port| lets_in(*port, OLD) && lets_in(*port, NEW)));
    start_all_again(&world).await;
    assert!(ports.iter().all(|port| lets_in(*port, OLD) && lets_in(*port, NEW)));
    let seen = traffic.stop();
    assert!(seen.lost.is_empty() && seen.acknowledged > 100, "{seen:?}");

    let refusal = refused(&world, &rotate("admin", "new")).await;
    assert_eq!(refusal.code.as_deref(), Some("consent_required"));
    let traffic = Traffic::to_primary_of(&addresses, Some(NEW));
    carry_out(&world, &end("admin", "new")).await;
    assert!(ports.iter().all(|port| !lets_in(*port, OLD) && lets_in(*port, NEW)));
    // Neither the version before the rotation nor the one in its middle brings the old password back.
    for version in [1, 2] {
        carry_out(&world, &json!({ "intent": { "kind": "revert", "version": version } })).await;
    }
    start_all_again(&world).await;
    assert!(ports.iter().all(|port| !lets_in(*port, OLD)));
    phase(&world, "steady").await;
    let seen = traffic.stop();
    assert!(seen.lost.is_empty(), "{seen:?}");
}

#[tokio::test]
async fn users_of_their_own_keep_their_passwords_in_their_file() {
    let mut world = World::new().await;
    let users = world.folder.join("users.acl");
    let lines = format!(
        "user default on >{OLD} ~* &* +@all\nuser reeve on >{OLD} ~* &* +@all\nuser replica on >{OLD} +psync +replconf +ping\n"
    );
    std::fs::write(&users, lines).unwrap();
    let users = users.display().to_string();
    let config = [
        ("aclfile", users.as_str()),
        ("masteruser", "replica"),
        ("masterauth", OLD),
        ("repl-diskless-sync-delay", "0"),
    ];
    world.add_lone_nodes(2, &config).await;
    store(&world, "reeve", Some("reeve"), OLD).await;
    store(&world, "replica", Some("replica"), OLD).await;
    store(&world, "replica-2", Some("replica"), NEW).await;
    store(&world, "nobody", Some("nobody"), NEW).await;
    let credentials = json!({ "admin": "reeve", "replication": "replica" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    let refusal = refused(&world, &rotate("replication", "nobody")).await;
    assert_eq!(refusal.code.as_deref(), Some("nodes_unfit"));

    carry_out(&world, &rotate("replication", "replica-2")).await;
    carry_out(&world, &end("replication", "replica-2")).await;
    let is_in = |port: u16, password: &str| {
        let words = ["--no-auth-warning", "--user", "replica", "--pass", password, "PING"];
        redis_cli(port, &words).trim() == "PONG"
    };
    for node in &world.nodes {
        assert!(is_in(node.port(), NEW) && !is_in(node.port(), OLD));
        ask_as(node.port(), OLD, &["ACL", "LOAD"]);
        assert!(is_in(node.port(), NEW) && !is_in(node.port(), OLD), "the file has it");
        ask_as(node.port(), OLD, &["CLIENT", "KILL", "TYPE", "replica"]);
    }
    phase(&world, "steady").await;
}

#[tokio::test]
async fn long_sentinels_change_over_too() {
    let watched = Watched::with(None, &[], 2, 3, &LOCKED).await;
    store(&watched.world, "old", None, OLD).await;
    store(&watched.world, "new", None, NEW).await;
    add_user(&watched.world, "reeve", "on ~* &* +@all").await;
    let credentials = json!({ "admin": "old", "replication": "old" });
    watched.world.create_with(watched.body(), "credentials", credentials).await;
    carry_out(&watched.world, &rotate("admin", "new")).await;
    carry_out(&watched.world, &end("admin", "new")).await;
    for node in &watched.world.nodes {
        // Sentinels have to log in anew.
        ask_as(node.port(), NEW, &["CLIENT", "KILL", "TYPE", "normal"]);
        ask_as(node.port(), NEW, &["CLIENT", "KILL", "TYPE", "pubsub"]);
    }
    watched.becomes_complete(&[0, 1, 2], 1).await;
    carry_out(&watched.world, &rotate("admin", "reeve")).await;
    carry_out(&watched.world, &watching(2, rotate("admin", "reeve"), "user_goes:default")).await;
    let mut failover = json!({ "intent": { "kind": "failover" } });
    failover["plan"] = json!({ "accept_hazard": "write_pause" });
    carry_out(&watched.world, &failover).await;
    watched.becomes_complete(&[0, 1, 2], 1).await;
}

/// Whatever Reeve was about to do, it goes on from what it sees.
#[tokio::test]
async fn long_the_server_is_killed_while_passwords_change() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    for number in 0..6 {
        let dir = world.folder.join(&format!("node-{number}"));
        let options = RedisOptions { with_config_file: true, ..RedisOptions::cluster(dir) };
        let options = LOCKED.iter().fold(options, |all, (name, value)| all.with(name, value));
        world.nodes.push(Redis::start(options).await.unwrap());
    }
    store(&world, "word-0", None, OLD).await;
    let mut body = world.cluster("orders", 3, 1);
    body["spec"]["credentials"] = json!({ "admin": "word-0", "replication": "word-0" });
    world.create(&body).await;
    let mut dice = Dice::new(78);
    for round in 1..4 {
        let (name, password) = (format!("word-{round}"), format!("{NEW}-{round}"));
        store(&world, &name, None, &password).await;
        for body in [rotate("admin", &name), end("admin", &name)] {
            let plan = world.client.submit(PLANS, &body, None).await.unwrap();
            for _ in 0..2 {
                tokio::time::sleep(Duration::from_millis(dice.below(300))).await;
                world.crash_server().await;
            }
            ends(&world, &id(&plan), "succeeded", SOON).await;
            assert_eq!(terminal_events(&world, &id(&plan)).await, 1);
        }
        let is_in = |port| lets_in(port, &password) && !lets_in(port, OLD);
        assert!(world.nodes.iter().all(|node| is_in(node.port())), "round {round}");
        phase(&world, "steady").await;
    }
}

fn addresses(nodes: &[Redis]) -> Vec<String> {
    nodes.iter().map(Redis::address).collect()
}

fn ask_as_user(node: &Redis, user: &str, password: &str, words: &[&str]) -> String {
    ask_as(node.port(), password, &[&["--user", user], words].concat())
}

async fn submit(world: &World, body: &Value) -> String {
    id(&world.client.submit(PLANS, body, None).await.unwrap())
}

async fn is_missed(world: &World, plan: &str) {
    let error = ends(world, plan, "failed", SOON).await["error"].take();
    assert_eq!(error["code"], "old_login_in_use", "{error:#}");
    assert!(error["message"].as_str().unwrap().contains("clients at 127.0.0.1 were"), "{error:#}");
}

fn was_never_refused(traffic: Traffic) {
    let seen = traffic.stop();
    println!("{} writes, errors: {}", seen.acknowledged, seen.errors);
    assert!(seen.lost.is_empty() && seen.acknowledged > 0, "{seen:?}");
    assert!(!seen.errors.to_string().contains("Auth"), "{seen:?}");
}

/// Two nodes that demand the password `old` of the user `default`.
async fn locked_pair(binary: Option<PathBuf>, replication: &str) -> World {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes_of(binary, 2, &LOCKED, true).await;
    for (name, password) in [("old", OLD), ("also-old", OLD), ("new", NEW)] {
        store(&world, name, None, password).await;
    }
    let credentials = json!({ "admin": "old", "replication": replication });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    world
}

/// A user on all nodes, and a credential of the same name.
async fn add_user(world: &World, name: &str, rules: &str) {
    store(world, name, Some(name), NEW).await;
    let line = format!("ACL SETUSER {name} >{NEW} {rules}");
    for node in &world.nodes {
        assert_eq!(ask_as(node.port(), OLD, &line.split(' ').collect::<Vec<_>>()), "OK");
    }
}

#[tokio::test]
async fn long_a_password_that_is_missed_comes_back_although_the_server_is_killed() {
    let mut world = locked_pair(None, "old").await;
    carry_out(&world, &rotate("admin", "new")).await;
    let traffic = Traffic::to_primary_as(&addresses(&world.nodes), "default", NEW);
    let ports: Vec<u16> = world.nodes.iter().map(Redis::port).collect();
    let long = watching(LONG, rotate("admin", "new"), "old_password:new");

    let plan = submit(&world, &long).await;
    waits_for(&world, &plan, "hold").await;
    world.server.kill9();
    assert!(!lets_in(ports[0], OLD));
    world.server.restart().await.unwrap();
    is_missed(&world, &plan).await;
    let replica = ports.iter().position(|port| ask_as(*port, NEW, &["ROLE"]).starts_with("slave"));
    let replica = &mut world.nodes[replica.unwrap()];
    replica.kill();
    replica.restart().await.unwrap();
    until("the files have both", SOON, async || {
        let both = ports.iter().all(|port| lets_in(*port, OLD) && lets_in(*port, NEW));
        both.then_some(()).ok_or_else(|| "one is refused".to_owned())
    })
    .await;

    // The refusal of before does not count again, and a plan that stops leaves the password.
    let plan = submit(&world, &long).await;
    let tell =
        async |what| world.client.post(&format!("/v1/plans/{plan}/{what}"), &json!({})).await;
    for (stop, state) in [("pause", "paused"), ("cancel", "cancelled")] {
        waits_for(&world, &plan, "hold").await;
        tell(stop).await.unwrap();
        ends(&world, &plan, state, SOON).await;
        assert!(ports.iter().all(|port| lets_in(*port, OLD)), "{state}");
        if stop == "pause" {
            tell("resume").await.unwrap();
        }
    }

    // Somebody who was never connected is told of, and brings nothing back.
    let stranger = tokio::spawn(log_in_from_elsewhere(ports[0]));
    let plan = carry_out(&world, &watching(5, rotate("admin", "new"), "old_password:new")).await;
    stranger.abort();
    assert!(plan["warnings"].to_string().contains("clients at 127.0.0.9 were"), "{plan:#}");
    assert!(ports.iter().all(|port| !lets_in(*port, OLD)));
    was_never_refused(traffic);
}

/// Tries the old password from another address of this machine, as soon as the node has only one.
async fn log_in_from_elsewhere(port: u16) {
    while ask_as(port, NEW, &["ACL", "LIST"]).matches('#').count() > 1 {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, 9], 0).into()).unwrap();
    let mut stream = socket.connect(([127, 0, 0, 1], port).into()).await.unwrap();
    stream.write_all(format!("AUTH {OLD}\r\n").as_bytes()).await.unwrap();
    assert_eq!(stream.read_u8().await.unwrap(), b'-');
}

/// The oldest server and the newest.
fn oldest_and_newest() -> [Option<PathBuf>; 2] {
    let all = servers();
    [all.first(), all.last()].map(|server| server.unwrap().1.clone())
}

#[tokio::test]
async fn long_an_old_user_goes_when_nobody_uses_it() {
    for binary in oldest_and_newest() {
        let world = locked_pair(binary, "old").await;
        for name in ["first", "second"] {
            add_user(&world, name, "on ~* &* +@all").await;
        }
        let traffic = Traffic::to_primary_as(&addresses(&world.nodes), "second", NEW);
        carry_out(&world, &rotate("admin", "first")).await;
        carry_out(&world, &watching(1, rotate("admin", "first"), "user_goes:default")).await;
        assert!(world.nodes.iter().all(|node| !lets_in(node.port(), OLD)));

        let url = format!("redis://first:{NEW}@{}", world.nodes[0].address());
        let mut billing = redis::Client::open(url).unwrap().get_connection().unwrap();
        redis::cmd("CLIENT").arg("SETNAME").arg("billing").exec(&mut billing).unwrap();
        let body = rotate("admin", "second");
        carry_out(&world, &body).await;
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        let named = "from 127.0.0.1 (billing):";
        assert!(preview["warnings"].to_string().contains(named), "{preview:#}");
        assert_eq!(refused(&world, &body).await.code.as_deref(), Some("consent_required"));
        let plan = submit(&world, &watching(LONG, body.clone(), "user_goes:first")).await;
        let waiting = waits_for(&world, &plan, "operator").await;
        assert!(waiting["waiting"].to_string().contains(named), "{waiting:#}");
        redis::cmd("PING").exec(&mut billing).unwrap();
        drop(billing);

        // One that connects only for a moment was not seen.
        let is_in = |node| ask_as_user(node, "first", NEW, &["PING"]) == "PONG";
        waits_for(&world, &plan, "hold").await;
        assert!(!is_in(&world.nodes[1]));
        is_missed(&world, &plan).await;
        assert!(world.nodes.iter().all(is_in));

        carry_out(&world, &watching(1, body, "user_goes:first")).await;
        for node in &world.nodes {
            assert_eq!(ask_as_user(node, "second", NEW, &["ACL", "USERS"]), "default\nsecond");
            let file = std::fs::read_to_string(node.dir().join("redis.conf")).unwrap();
            assert!(file.contains("user default off") && !file.contains("user first"), "{file}");
        }
        phase(&world, "steady").await;
        was_never_refused(traffic);
    }
}

#[tokio::test]
async fn a_user_that_is_needed_stays_and_one_that_is_unfit_is_refused() {
    let world = locked_pair(None, "also-old").await;
    let why = async |body: &Value| format!("{:?}", refused(&world, body).await);
    add_user(&world, "unfit", "off +ping +replconf").await;
    assert!(why(&rotate("replication", "unfit")).await.contains("lacks `on +psync`"));
    assert!(why(&rotate("sentinel", "new")).await.contains("has no Sentinels"));
    let too_long = watching(3601, rotate("admin", "new"), "old_password:new");
    assert!(why(&too_long).await.contains("/intent/watch_seconds"));

    add_user(&world, "reeve", "on ~* &* +@all -acl|log").await;
    carry_out(&world, &rotate("admin", "reeve")).await;
    let plan = carry_out(&world, &rotate("admin", "reeve")).await;
    assert_eq!(plan["warnings"][0]["code"], "old_user_stays", "{plan:#}");
    assert!(world.nodes.iter().all(|node| lets_in(node.port(), OLD)));

    carry_out(&world, &rotate("replication", "new")).await;
    assert!(why(&end("replication", "new")).await.contains("+acl|log"));
    carry_out(&world, &watching(0, rotate("replication", "new"), "old_password:new")).await;
    assert!(world.nodes.iter().all(|node| !lets_in(node.port(), OLD)));
}

/// Data nodes without a password, and three Sentinels that demand `old`.
async fn locked_sentinels(binary: Option<PathBuf>) -> Watched {
    let mut watched = Watched::with(binary, &[], 2, 0, &LOCKED[2..]).await;
    for _ in 0..3 {
        watched.add_sentinel_with(&LOCKED[..1]).await;
    }
    store(&watched.world, "old", None, OLD).await;
    store(&watched.world, "new", None, NEW).await;
    watched.world.create_with(watched.body(), "credentials", json!({ "sentinel": "old" })).await;
    watched
}

#[tokio::test]
async fn long_sentinels_get_a_password_of_their_own() {
    for binary in oldest_and_newest() {
        let mut watched = locked_sentinels(binary).await;
        let [sentinels, nodes] =
            [&watched.sentinels, &watched.world.nodes].map(|all| addresses(all).join(","));
        let traffic =
            |word| Traffic::by_sentinels(&sentinels, &nodes, &[("SENTINEL_PASSWORD", word)]);
        let ports: Vec<u16> = watched.sentinels.iter().map(Redis::port).collect();

        let before = traffic(OLD);
        let line = "rotate-credential orders sentinel --to new --watch-seconds 1 --yes";
        Person::of(&watched.world).runs(&line.split(' ').collect::<Vec<_>>()).ends(0);
        let before = before.stop();
        let after = traffic(NEW);
        let long = watching(LONG, rotate("sentinel", "new"), "old_password:new");
        let plan = submit(&watched.world, &long).await;
        waits_for(&watched.world, &plan, "hold").await;
        assert!(!lets_in(ports[0], OLD));
        is_missed(&watched.world, &plan).await;
        watched.sentinels[0].kill();
        watched.sentinels[0].restart().await.unwrap();
        assert!(ports.iter().all(|port| lets_in(*port, OLD) && lets_in(*port, NEW)));

        carry_out(&watched.world, &end("sentinel", "new")).await;
        for sentinel in &mut watched.sentinels {
            sentinel.kill();
            sentinel.restart().await.unwrap();
        }
        // Only who has logged in can give itself a name.
        until("each is logged in to the others", SOON, async || {
            let lists = ports.iter().map(|port| ask_as(*port, NEW, &["CLIENT", "LIST"]));
            let lists: String = lists.collect();
            if lists.matches("name=sentinel-").count() == 6 { Ok(()) } else { Err(lists) }
        })
        .await;
        assert!(ports.iter().all(|port| !lets_in(*port, OLD)));
        phase(&watched.world, "steady").await;
        for seen in [before, after.stop()] {
            println!("{} writes, errors: {}", seen.acknowledged, seen.errors);
            assert!(seen.lost.is_empty() && seen.acknowledged > 0, "{seen:?}");
        }
    }
}

#[tokio::test]
async fn long_a_topology_with_the_same_sentinels_is_not_locked_out() {
    let mut watched = locked_sentinels(None).await;
    let mut body = watched.body();
    for _ in 0..2 {
        watched.add_node(&LOCKED[2..]).await;
    }
    let world = &watched.world;
    (body["name"], body["spec"]["master_name"]) = (json!("carts"), json!("carts"));
    body["spec"]["nodes"] = json!(world.node_specs()[2..]);
    body["spec"]["credentials"] = json!({ "sentinel": "old" });
    world.create(&body).await;

    let first = rotate("sentinel", "new");
    carry_out(world, &first).await;
    is_refused(world, &end("sentinel", "new"), "the topology `carts`").await;
    let plan = world.client.submit("/v1/topologies/carts/plans", &first, None).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    carry_out(world, &end("sentinel", "new")).await;
    assert!(watched.sentinels.iter().all(|sentinel| !lets_in(sentinel.port(), OLD)));

    // One more watches `carts`, which a plan of `orders` would not reach.
    let primary =
        ask_as(watched.sentinels[0].port(), NEW, &["SENTINEL", "GET-MASTER-ADDR-BY-NAME", "carts"]);
    let (host, port) = primary.split_once('\n').unwrap();
    let other = watched.add_sentinel_with(&[("requirepass", NEW)]).await;
    ask_as(
        watched.sentinels[other].port(),
        NEW,
        &["SENTINEL", "MONITOR", "carts", host, port, "3"],
    );
    until("it is named", SOON, async || {
        let (path, back) = (format!("{PLANS}/preview"), rotate("sentinel", "old"));
        let said = format!("{:?}", watched.world.client.post(&path, &back).await);
        if said.contains("watches `carts` together with") { Ok(()) } else { Err(said) }
    })
    .await;
}

#[tokio::test]
async fn a_node_that_joins_with_only_the_new_password_is_told_of() {
    let mut world = locked_pair(None, "old").await;
    carry_out(&world, &rotate("admin", "new")).await;
    world.add_lone_nodes(1, &[("requirepass", NEW)]).await;
    world.add_lone_nodes(1, &[("requirepass", OLD)]).await;
    for (node, is_told) in [(2, true), (3, false)] {
        let body = json!({ "intent": { "kind": "add_replica", "node": world.node_specs()[node] } });
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        let warnings = preview["warnings"].to_string();
        assert_eq!(warnings.contains("refuses the old password"), is_told, "{preview:#}");
    }
}

#[tokio::test]
async fn a_login_that_the_primary_refuses_is_not_given_to_the_sentinels() {
    let watched = Watched::with(None, &[], 2, 3, &LOCKED).await;
    let world = &watched.world;
    store(world, "old", None, OLD).await;
    store(world, "new", None, NEW).await;
    let credentials = json!({ "admin": "old", "replication": "old" });
    world.create_with(watched.body(), "credentials", credentials).await;
    let mut ports: Vec<u16> = world.nodes.iter().map(Redis::port).collect();
    ports.sort_by_key(|port| ask_as(*port, OLD, &["ROLE"]).starts_with("master"));
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"]["admin"] = json!("new");
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let put_after_change_at = async |port| {
        assert_eq!(ask_as(port, OLD, &["ACL", "SETUSER", "default", &format!(">{NEW}")]), "OK");
        world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await
    };
    let answer = put_after_change_at(ports[0]).await;
    assert!(format!("{answer:?}").contains("refuses the login of that spec"), "{answer:?}");
    let plan = put_after_change_at(ports[1]).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(ask_as(ports[1], NEW, &["ACL", "SETUSER", "default", &format!("<{OLD}")]), "OK");
    let problem = refused(world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(format!("{problem:?}").contains("refuses the login of that spec"), "{problem:?}");
}

#[tokio::test]
async fn sentinels_are_not_given_a_password_with_which_they_could_not_start() {
    let watched = Watched::with(None, &[], 2, 3, &LOCKED).await;
    let world = &watched.world;
    store(world, "old", None, OLD).await;
    store(world, "spaced", None, "two words").await;
    store(world, "quoted", None, "it's").await;
    let mut body = watched.body();
    body["spec"]["credentials"] = json!({ "admin": "spaced" });
    let answer = world.client.post("/v1/topologies/preview", &body).await;
    assert!(format!("{answer:?}").contains("`spaced` has a space or a quote"), "{answer:?}");
    body["spec"]["credentials"] = json!({ "admin": "old", "replication": "old" });
    world.create(&body).await;
    let problem = refused(world, &rotate("admin", "quoted")).await;
    assert!(problem.to_string().contains("`quoted` has a space or a quote"), "{problem:?}");
}
