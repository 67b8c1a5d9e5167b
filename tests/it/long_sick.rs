//! Deployments that are not well: what people are told, and that nothing is offered which harms.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::{Value, json};

use crate::remedies::advice_of;
use crate::support::orders::{PLANS, TOPOLOGY, phase, shards};
use crate::support::plans::{ends, id};
use crate::support::until_so;
use crate::support::watched::{NAME, Watched};
use crate::support::world::{World, client_of};
use crate::support::{until, until_says};

const SOON: Duration = Duration::from_secs(30);

async fn status(world: &World, name: &str) -> Value {
    world.client.get(&format!("/v1/topologies/{name}")).await.unwrap()["status"].clone()
}

/// Waits until the fields that are expected are so.
async fn shows(world: &World, name: &str, expected: Value) -> Value {
    until(name, SOON, async || {
        let status = status(world, name).await;
        let now = |(field, value): (&String, &Value)| match field.as_str() {
            "error" => status["shards"][0]["error"] == *value,
            field => status[field] == *value,
        };
        // The time is known when the database has it.
        if expected.as_object().unwrap().iter().all(now) && status["since"].is_string() {
            Ok(status)
        } else {
            Err(status.to_string())
        }
    })
    .await
}

async fn found(world: &World, name: &str, rule: &str) -> Value {
    until(rule, SOON, async || {
        let path = format!("/v1/topologies/{name}/findings");
        let all = world.client.get(&path).await.map_err(|e| e.to_string())?;
        let mut items = all["items"].as_array().unwrap().iter();
        let open = items.find(|f| f["rule"] == rule && f["closed_at"].is_null());
        open.cloned().ok_or_else(|| all.to_string())
    })
    .await
}

/// Three deployments of a primary and a replica, with these settings.
async fn three(names: [&str; 3], config: [&[(&str, &str)]; 3]) -> (World, [usize; 3]) {
    let mut world = World::new().await;
    for config in config {
        let config = [config, &[("repl-diskless-sync-delay", "0")]].concat();
        world.add_lone_nodes(2, &config).await;
    }
    let mut primaries = [0; 3];
    for (i, name) in names.iter().enumerate() {
        world.create(&world.replication(name, 2 * i..2 * i + 2)).await;
        let status =
            shows(&world, name, json!({ "phase": "steady", "writes": "all", "reads": "all" }))
                .await;
        let primary = &status["shards"][0]["primary"];
        primaries[i] = world.nodes.iter().position(|node| *primary == node.address()).unwrap();
    }
    (world, primaries)
}

/// Connections that a server took, until it takes no more.
fn crowd(port: u16) -> Vec<TcpStream> {
    let mut crowd = Vec::new();
    loop {
        let mut client = TcpStream::connect(("127.0.0.1", port)).unwrap();
        let _ = client.write_all(b"PING\r\n");
        let mut answer = String::new();
        let _ = BufReader::new(&client).read_line(&mut answer);
        if !answer.starts_with('+') {
            return crowd;
        }
        crowd.push(client);
    }
}

fn endless_script(port: u16) -> Child {
    let script = ["-p", &port.to_string(), "EVAL", "while true do end", "0"];
    Command::new("redis-cli").args(script).stdout(Stdio::null()).spawn().unwrap()
}

#[tokio::test]
async fn a_primary_that_lives_is_not_taken_for_dead() {
    let names = ["full", "busy", "frozen"];
    let settings: [&[(&str, &str)]; 3] =
        [&[("maxclients", "40")], &[("lua-time-limit", "100")], &[]];
    let (mut world, [full, busy, frozen]) = three(names, settings).await;
    // Who is connected is served; Reeve comes too late.
    world.server.kill9();
    tokio::time::sleep(Duration::from_millis(300)).await;
    let mut clients = crowd(world.nodes[full].port());
    world.server.restart().await.unwrap();
    let mut script = endless_script(world.nodes[busy].port());
    world.nodes[frozen].signal(Signal::STOP).unwrap();

    let status =
        shows(&world, "full", json!({ "phase": "degraded", "writes": "some", "error": "ERR" }))
            .await;
    assert_eq!(status["shards"][0]["primary"], world.nodes[full].address(), "{status:#}");
    shows(
        &world,
        "busy",
        json!({ "phase": "down", "writes": "none", "reads": "all", "error": "BUSY" }),
    )
    .await;
    shows(&world, "frozen", json!({ "phase": "down", "writes": "none", "error": null })).await;
    for (name, says) in names.iter().zip(["maxclients", "SCRIPT KILL", "may go on at any moment"]) {
        let finding = found(&world, name, "no_primary").await;
        assert!(advice_of(&finding).contains(says), "{finding:#}");
        assert!(!advice_of(&finding).contains("\"kind\""), "no force: {finding:#}");
        assert_eq!(finding["remedy"]["intent"], Value::Null);
    }
    let failovers = world.client.get("/v1/events?topology=full&types=failover.*,node.down").await;
    assert_eq!(failovers.unwrap()["items"], json!([]));
    clients[0].write_all(b"SET a 1\r\n").unwrap();
    let mut answer = String::new();
    BufReader::new(&clients[0]).read_line(&mut answer).unwrap();
    assert_eq!(answer, "+OK\r\n");

    clients.clear();
    assert_eq!(world.ask(busy, &["SCRIPT", "KILL"]), "OK");
    script.wait().unwrap();
    world.nodes[frozen].signal(Signal::CONT).unwrap();
    for name in names {
        let well = json!({ "phase": "steady", "writes": "all", "reason": null });
        shows(&world, name, well).await;
        // A finding is over a moment after its fault.
        let open = async || self::status(&world, name).await["findings"].take();
        until_so(name, SOON, open, |open| open["critical"] == 0).await;
    }
}

#[tokio::test]
async fn refused_writes_show() {
    let names = ["disk", "memory", "replicas"];
    let settings: [&[(&str, &str)]; 3] =
        [&[("save", "3600 1")], &[], &[("min-replicas-to-write", "1")]];
    let (mut world, [disk, memory, guarded]) = three(names, settings).await;
    let obstacle = world.nodes[disk].dir().join("dump.rdb");
    let _ = std::fs::remove_file(&obstacle);
    std::fs::create_dir_all(obstacle.join("is-a-folder")).unwrap();
    world.ask(disk, &["BGSAVE"]);
    world.ask(memory, &["CONFIG", "SET", "maxmemory", "1000"]);
    let replica = if guarded == 4 { 5 } else { 4 };
    world.nodes[replica].kill();
    for (name, node, error) in
        [("disk", disk, "MISCONF"), ("memory", memory, "OOM"), ("replicas", guarded, "NOREPLICAS")]
    {
        let refused =
            json!({ "phase": "degraded", "writes": "none", "reads": "all", "error": error });
        let status = shows(&world, name, refused).await;
        let reason = status["reason"].as_str().unwrap();
        assert!(
            reason.contains(&world.nodes[node].address()) && reason.contains(error),
            "{reason}"
        );
        assert!(status["since"].is_string(), "{status:#}");
        let answer = world.ask(node, &["SET", "a", "1"]);
        assert!(answer.starts_with(error), "{answer}");
    }
    std::fs::remove_dir_all(&obstacle).unwrap();
    world.ask(disk, &["BGSAVE"]);
    world.ask(memory, &["CONFIG", "SET", "maxmemory", "0"]);
    world.nodes[replica].restart().await.unwrap();
    for name in names {
        shows(&world, name, json!({ "phase": "steady", "writes": "all", "error": null })).await;
    }
}

/// A service restarts a node so fast that its cluster elects nobody, and its replica copies what is left.
#[tokio::test]
async fn a_cluster_primary_without_its_keys_is_told() {
    let mut world = World::with_cluster(6, 3, 1, &[]).await;
    let port = world.nodes[0].port().to_string();
    let fill = || {
        for key in 0..60 {
            let set = ["-c", "-p", &port, "SET", &format!("k{key}"), "1"];
            assert!(Command::new("redis-cli").args(set).output().unwrap().status.success());
        }
    };
    fill();
    let (primary, _) = shards(&world).await[0].clone();
    phase(&world, "steady").await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    world.crash_node(primary).await;
    let finding = found(&world, "orders", "emptied_primary").await;
    assert_eq!(finding["severity"], "critical");
    assert_eq!(finding["subject"]["node"], world.nodes[primary].address(), "{finding:#}");
    // Whoever has the keys writes them again, also when the node refused them as it came back.
    until("it is over", SOON, async || {
        fill();
        let open = status(&world, "orders").await["findings"]["critical"].clone();
        if open == 0 { Ok(()) } else { Err(open.to_string()) }
    })
    .await;
}

/// A node that was told to take over does so within the next seconds, whatever becomes of the plan.
#[tokio::test]
async fn a_plan_that_supersedes_a_failover_finds_it_over() {
    let world = World::with_cluster_nodes(6, &[("cluster-node-timeout", "1500")]).await;
    let settings = json!({ "maxclients": "4000" });
    world.create_with(world.cluster("orders", 3, 1), "settings", settings).await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].clone();
    spec["settings"]["maxclients"] = json!("5000");
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    for (shard, pause, version) in [(0, 0, 1), (1, 30, 2), (2, 100, 1)] {
        let failover = json!({ "intent": { "kind": "failover", "shard": shard.to_string() } });
        world.client.post(PLANS, &failover).await.unwrap();
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let revert = json!({ "intent": { "kind": "revert", "version": version },
                             "plan": { "supersede": true } });
        let plan = world.client.post(PLANS, &revert).await.unwrap();
        ends(&world, &id(&plan), "succeeded", SOON).await;
        phase(&world, "steady").await;
    }
    let alarms = world.get("/v1/events?types=failover.failed,slots.uncovered").await;
    assert_eq!(alarms["items"], json!([]), "{alarms:#}");
}

#[tokio::test]
async fn a_primary_that_loads_its_data_is_waited_for() {
    let slow = [
        ("key-load-delay", "2000"),
        ("loading-process-events-interval-bytes", "1024"),
        ("repl-diskless-sync-delay", "0"),
    ];
    let mut world = World::with_replication(2, &slow).await;
    let (primary, _) = shards(&world).await[0].clone();
    let fill = "for i = 1, 3000 do redis.call('SET', 'k' .. i, string.rep('x', 100)) end";
    world.ask(primary, &["EVAL", fill, "0"]);
    assert_eq!(world.ask(primary, &["SAVE"]), "OK");
    let (client, address) = (client_of(&world.server), world.nodes[primary].address());
    world.nodes[primary].kill();
    let told = until("it loads", Duration::from_secs(9), async || {
        let status = client.get("/v1/topologies/orders").await.unwrap()["status"].clone();
        if status["shards"][0]["error"] == "LOADING" { Ok(status) } else { Err(status.to_string()) }
    });
    let (restarted, status) = tokio::join!(world.nodes[primary].restart(), told);
    restarted.unwrap();
    let reason = status["reason"].as_str().unwrap();
    assert!(reason.contains(&format!("{address} loads its data, for about")), "{reason}");
    assert_eq!(status["phase"], "down", "{status:#}");
    assert_eq!(status["writes"], "none", "{status:#}");
    phase(&world, "steady").await;
}

/// All looks well until the primary dies, and then nobody is promoted.
#[tokio::test]
async fn what_sentinels_may_not_do_is_named() {
    let user = "sentinel on >word allchannels +multi +ping +exec +subscribe +role +publish +info +client +script";
    let mut watched = Watched::created_with(2, 3, &[("user", user)]).await;
    for sentinel in 0..3 {
        for (option, value) in [("auth-user", "sentinel"), ("auth-pass", "word")] {
            assert_eq!(watched.ask(sentinel, &["SENTINEL", "SET", NAME, option, value]), "OK");
        }
    }
    let primary = watched.primaries()[0];
    watched.world.nodes[primary].kill();
    let told = async || found(&watched.world, NAME, "no_primary").await["remedy"].to_string();
    until_says("the rights are named", SOON, told, "+slaveof").await;
}
