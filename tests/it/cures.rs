//! Sick deployments are cured by plans that begin as they are, and no cure makes it worse.

use std::time::Duration;

use reeve::client::ClientError;
use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};

use crate::support::orders::index_of;
use crate::support::plans::{ends, id};
use crate::support::world::{World, redis_cli};
use crate::support::{assert_says, until, until_says, until_so};

const SOON: Duration = Duration::from_secs(40);

async fn topology(world: &World, name: &str) -> Value {
    world.client.get(&format!("/v1/topologies/{name}")).await.unwrap()
}

/// Asks for a plan and waits until it has succeeded.
async fn carry_out(world: &World, name: &str, intent: Value, accept: &[&str]) -> Value {
    let body = json!({ "intent": intent, "plan": { "accept": accept } });
    let path = format!("/v1/topologies/{name}/plans");
    let plan = world.client.submit(&path, &body, None).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await
}

/// Waits until the shards of a topology's layout are as is said.
async fn until_members(world: &World, name: &str, are: impl Fn(&[Vec<String>]) -> bool) -> Value {
    until("the layout", SOON, async || {
        let now = topology(world, name).await;
        let shards: Vec<Vec<String>> = now["layout"]["shards"]
            .as_array()
            .unwrap()
            .iter()
            .map(|shard| serde_json::from_value(shard["members"].clone()).unwrap())
            .collect();
        if are(&shards) {
            return Ok(now);
        }
        let plans = world.client.get(&format!("/v1/plans?topology={name}")).await.unwrap();
        Err(format!("{shards:?} {} {}", now["status"], plans["items"][0]))
    })
    .await
}

#[tokio::test]
async fn a_password_that_was_changed_by_hand_is_told_by_a_put() {
    let login = [("requirepass", "old-word"), ("masterauth", "old-word")];
    let world = World::with_lone_nodes(3, &login).await;
    for name in ["old", "new"] {
        let credential = json!({ "name": name, "password": format!("{name}-word") });
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    let mut shop = world.replication("shop", 0..3);
    shop["spec"]["credentials"] = json!({ "admin": "old", "replication": "old" });
    world.create(&shop).await;
    let as_admin = |node: usize, word: &str, words: &[&str]| {
        let login = ["--no-auth-warning", "-a", word];
        redis_cli(world.nodes[node].port(), &[&login[..], words].concat())
    };
    let primary =
        index_of(&world, &topology(&world, "shop").await["status"]["shards"][0]["primary"]);
    for node in 0..3 {
        let set = ["CONFIG", "SET", "requirepass", "new-word", "masterauth", "new-word"];
        assert_eq!(as_admin(node, "old-word", &set).trim(), "OK");
    }
    let (path, now) = ("/v1/topologies/shop", topology(&world, "shop").await);
    let put = async |login: &str| {
        let mut spec = now["spec"].clone();
        spec["credentials"] = json!({ "admin": login, "replication": login });
        let tag = world.client.etag(path).await.unwrap();
        world.client.put(path, &json!({ "spec": spec }), tag.as_deref()).await
    };
    world.store_password("wrong", "wrong-word").await;
    assert_says(&put("wrong").await.unwrap_err(), "refuses the login");
    let plan = put("new").await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;

    as_admin(primary, "new-word", &["CLIENT", "KILL", "TYPE", "replica"]);
    let replication = async || as_admin(primary, "new-word", &["INFO", "replication"]);
    until_says("the replicas are back", SOON, replication, "connected_slaves:2").await;
}

#[tokio::test]
async fn long_new_nodes_take_the_place_of_a_shard_that_is_lost() {
    let mut world = World::with_cluster_nodes(6, &[("cluster-node-timeout", "1000")]).await;
    world.create(&world.cluster("shop", 3, 1)).await;
    let shard = topology(&world, "shop").await["layout"]["shards"][1].clone();
    let old: Vec<usize> =
        shard["members"].as_array().unwrap().iter().map(|m| index_of(&world, m)).collect();
    world.add_nodes(2, &[("cluster-node-timeout", "1000")]).await;
    let with = &world.node_specs()[6..];
    let intent = json!({ "kind": "replace_shard", "shard": "1", "with": with });
    let preview = async |world: &World| {
        let path = "/v1/topologies/shop/plans/preview";
        world.client.post(path, &json!({ "intent": intent })).await
    };
    world.nodes[old[0]].kill();
    assert_says(&preview(&world).await.unwrap_err(), "its keys may not be lost");
    world.nodes[old[1]].kill();
    let shown = until("the others know that it is lost", SOON, async || {
        preview(&world).await.map_err(|error| error.to_string())
    })
    .await;
    assert_eq!(shown["consent_needed"], json!(["lost_shard:1"]), "{shown:#}");
    let body = json!({ "intent": intent });
    let refused = world.client.submit("/v1/topologies/shop/plans", &body, None).await.unwrap_err();
    assert_eq!(refused.code(), Some("consent_required"));

    let body = json!({ "intent": intent, "plan": { "accept": ["lost_shard:1"] } });
    let plan = world.client.submit("/v1/topologies/shop/plans", &body, None).await.unwrap();
    tokio::time::sleep(Duration::from_millis(150)).await;
    world.crash_server().await;
    ends(&world, &id(&plan), "succeeded", SOON).await;
    let survivor = (0..6).find(|node| !old.contains(node)).unwrap();
    world.check_cluster_of(survivor, &[]);
    // An old member that is started again has nobody left who knows it.
    world.nodes[old[0]].restart().await.unwrap();
    tokio::time::sleep(Duration::from_secs(2)).await;
    world.check_cluster_of(survivor, &[]);
}

#[tokio::test]
async fn long_what_a_cluster_and_its_people_did_becomes_what_is_wanted() {
    let mut world = World::new().await;
    let quick = [("cluster-node-timeout", "1000")];
    world.add_nodes(6, &quick).await;
    world.create(&world.cluster("shop", 3, 1)).await;

    // Somebody adds a replica with redis-cli.
    world.add_nodes(1, &quick).await;
    let (new, known) = (world.nodes[6].address(), world.nodes[0].address());
    let shards = topology(&world, "shop").await["status"]["shards"].clone();
    let primary = index_of(&world, &shards[0]["primary"]);
    let leads = world.ask(primary, &["CLUSTER", "MYID"]);
    until("the new node has joined", SOON, async || {
        let how = ["--cluster-slave", "--cluster-master-id", leads.trim()];
        let words = [&["--cluster", "add-node", &new, &known][..], &how].concat();
        let said = redis_cli(world.nodes[0].port(), &words);
        if said.contains("[OK] New node added") { Ok(()) } else { Err(said) }
    })
    .await;
    until("it is taken in", SOON, async || {
        let body = json!({ "intent": { "kind": "accept_drift" } });
        let path = "/v1/topologies/shop/plans";
        world.client.submit(path, &body, None).await.map_err(|error| error.to_string())
    })
    .await;
    until_members(&world, "shop", |shards| shards[0].contains(&new)).await;

    // The cluster gives a spare replica to a shard that has lost its only one.
    let poor = index_of(&world, &shards[1]["replicas"][0]["address"]);
    world.nodes[poor].kill();
    until_members(&world, "shop", |shards| shards[0].len() == 2 && shards[1].len() == 3).await;
    world.nodes[poor].restart().await.unwrap();

    // A replica comes back at another address.
    let moves = index_of(&world, &shards[2]["replicas"][0]["address"]);
    let (old, dir) = (world.nodes[moves].address(), world.nodes[moves].dir().to_owned());
    world.nodes[moves].kill();
    let options = RedisOptions::cluster(dir).with("cluster-node-timeout", "1000");
    world.nodes[moves] = Redis::start(options).await.unwrap();
    let now = world.nodes[moves].address();
    until_members(&world, "shop", |shards| shards[2].contains(&now)).await;
    let events = world.client.get("/v1/events?topology=shop&types=node.moved").await.unwrap();
    assert_eq!(events["items"][0]["data"], json!({ "from": old, "to": now }), "{events:#}");
    let status = async || topology(&world, "shop").await["status"].clone();
    until_so("all is well", SOON, status, |now| now["phase"] == "steady").await;
}

#[tokio::test]
async fn a_replica_is_emptied_by_the_name_that_its_credential_gives_flushall() {
    let renamed = [
        ("rename-command", "FLUSHALL wipe"),
        ("rename-command", "FLUSHDB \"\""),
        ("requirepass", "word"),
        ("masterauth", "word"),
        ("repl-diskless-sync-delay", "0"),
    ];
    let world = World::with_lone_nodes(2, &renamed).await;
    let login = json!({ "name": "admin", "password": "word", "commands": { "FLUSHALL": "wipe" } });
    world.client.post("/v1/credentials", &login).await.unwrap();
    let credentials = json!({ "admin": "admin" });
    world.create_with(world.replication("shop", 0..2), "credentials", credentials).await;
    let shop = world.client.get("/v1/topologies/shop").await.unwrap();
    let intent = json!({ "kind": "remove_replica", "node": shop["status"]["shards"][0]["replicas"][0]["address"] });
    let body = json!({ "intent": intent, "plan": { "accept": ["redundancy:shard-0"] } });
    let plan = world.client.submit("/v1/topologies/shop/plans", &body, Some(30)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
}

#[tokio::test]
async fn a_replica_leaves_hardened_nodes_unless_writes_need_it() {
    let hardened = [("rename-command", "FLUSHALL \"\""), ("min-replicas-to-write", "2")];
    let world = World::with_lone_nodes(3, &hardened).await;
    world.ask(1, &["REPLICAOF", "127.0.0.1", &world.nodes[0].port().to_string()]);
    world.ask(2, &["REPLICAOF", "127.0.0.1", &world.nodes[0].port().to_string()]);
    let said = async || world.ask(0, &["SET", "a", "1"]);
    until_so("a write is taken", SOON, said, |now| now.trim() == "OK").await;
    let adoption = json!({ "name": "shop", "seeds": [world.nodes[0].address()] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[2].address() });
    let body = json!({ "intent": intent });
    let refused = world.client.submit("/v1/topologies/shop/plans", &body, None).await;
    let Err(ClientError::Problem(problem)) = refused else { panic!("{refused:?}") };
    assert!(problem.errors[0].detail.contains("min-replicas-to-write"), "{problem:?}");
    let lower = json!({ "kind": "apply_settings", "settings": { "min-replicas-to-write": "1" } });
    carry_out(&world, "shop", lower, &[]).await;
    carry_out(&world, "shop", intent, &[]).await;
    assert_eq!(world.ask(0, &["SET", "a", "2"]).trim(), "OK");
    assert_eq!(world.ask(2, &["DBSIZE"]).trim(), "0");
}

#[tokio::test]
async fn long_a_repair_lets_a_script_that_moves_slots_finish() {
    const SLOTS: u16 = 60;
    let world = World::with_cluster_nodes(3, &[("cluster-node-timeout", "1000")]).await;
    world.create(&world.cluster("shop", 3, 0)).await;
    let shards = topology(&world, "shop").await["status"]["shards"].clone();
    let ports = [0, 1].map(|shard| {
        let address: &str = shards[shard]["primary"].as_str().unwrap();
        address.rsplit(':').next().unwrap().parse::<u16>().unwrap()
    });
    let ids = ports.map(|port| redis_cli(port, &["CLUSTER", "MYID"]));
    // Each command has a connection of its own.
    let script = tokio::task::spawn_blocking(move || {
        let ([from, to], [source, target]) = (ports, &ids);
        for slot in 0..SLOTS {
            let steps = [
                (to, "IMPORTING", source),
                (from, "MIGRATING", target),
                (to, "NODE", target),
                (from, "NODE", target),
            ];
            for (port, state, node) in steps {
                let slot = slot.to_string();
                assert_eq!(redis_cli(port, &["CLUSTER", "SETSLOT", &slot, state, node]), "OK");
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        redis_cli(to, &["CLUSTER", "NODES"])
    });
    tokio::time::sleep(Duration::from_secs(2)).await;
    let body = json!({ "intent": { "kind": "repair" } });
    let plan = world.client.submit("/v1/topologies/shop/plans", &body, None).await.unwrap();
    let nodes = script.await.unwrap();
    assert!(nodes.contains(&format!(" 0-{} ", SLOTS - 1)), "nobody took a slot back: {nodes}");
    ends(&world, &id(&plan), "succeeded", SOON).await;
    world.check_cluster(&[]);
    let slots = world.client.get("/v1/topologies/shop/slots").await.unwrap();
    assert_eq!(slots["shards"][0]["slots"], "0-5460", "{slots:#}");
}
