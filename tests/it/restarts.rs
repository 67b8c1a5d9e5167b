//! Nodes that are started again while they serve: by a supervisor, by a person, and by a job that a webhook tells.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::orders::{PLANS, carry_out, is_refused, phase, shards};
use crate::support::plans::{call_off, ends, id, plan, terminal_events, waits_for};
use crate::support::receiver::{self, Receiver};
use crate::support::supervisor::{later_server, supervisor};
use crate::support::traffic::Traffic;
use crate::support::watched::Watched;
use crate::support::world::{SHORT_LEASE, World, redis_cli};
use crate::support::{Dice, repeats, until, until_says};

const SOON: Duration = Duration::from_secs(60);
const CLUSTER: [(&str, &str); 2] =
    [("cluster-node-timeout", "2000"), ("repl-diskless-sync-delay", "0")];
const LONE: [(&str, &str); 1] = [("repl-diskless-sync-delay", "0")];

fn restart(how: &str) -> Value {
    json!({ "intent": { "kind": "rolling_restart", "how": how } })
}

/// The process at a port, as the server names it.
fn run_id(port: u16) -> String {
    let info = redis_cli(port, &["INFO", "server"]);
    let line = info.lines().find_map(|line| line.trim().strip_prefix("run_id:"));
    line.unwrap_or_default().to_owned()
}

fn run_ids(world: &World) -> Vec<String> {
    world.nodes.iter().map(|node| run_id(node.port())).collect()
}

/// Another process answers at each of them, none of which was left out.
fn all_are_new(before: &[String], now: &[String]) {
    for (before, now) in before.iter().zip(now) {
        assert!(!now.is_empty() && before != now, "{before} {now}");
    }
}

#[tokio::test]
async fn long_a_cluster_is_restarted_under_writes_and_its_primaries_go_back() {
    let mut world = World::new().await;
    let program = supervisor(&world.folder.join(""));
    world.add_nodes_of(Some(program), 6, &CLUSTER).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    let (before, led) = (run_ids(&world), shards(&world).await);
    let traffic = Traffic::start(&world.nodes[0].address());
    let plan = carry_out(&world, &restart("shutdown")).await;
    all_are_new(&before, &run_ids(&world));
    let steps = plan["steps"].as_array().unwrap();
    let ended = steps.iter().filter(|step| step["kind"] == "restart_node");
    assert_eq!(ended.count(), 6, "{plan:#}");
    let now = shards(&world).await;
    assert!(led.iter().zip(&now).all(|(then, now)| then.0 == now.1[0]), "{led:?} {now:?}");
    carry_out(&world, &json!({ "intent": { "kind": "move_primaries" } })).await;
    assert_eq!(shards(&world).await, led);
    let seen = traffic.stop();
    println!("{} writes, errors {}, gaps {:?}", seen.acknowledged, seen.errors, &seen.gaps_ms[..6]);
    assert!(seen.lost.is_empty() && seen.acknowledged > 500, "{seen:?}");
    world.check_cluster(&[]);
    let again = json!({ "intent": { "kind": "move_primaries" } });
    let again = world.client.post(&format!("{PLANS}/preview"), &again).await.unwrap();
    assert_eq!(again["steps"], json!([]));
}

/// Whatever Reeve was about to do, it goes on from what it sees.
#[tokio::test]
async fn long_the_server_is_killed_while_nodes_are_restarted() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    let program = supervisor(&world.folder.join(""));
    world.add_lone_nodes_of(Some(program), 3, &LONE, true).await;
    world.create(&world.replication("orders", 0..3)).await;
    let mut dice = Dice::new(77);
    let traffic = Traffic::to_primary_of(&world.addresses(), None);
    for _ in 0..if repeats() > 3 { 10 } else { 2 } {
        let before = run_ids(&world);
        let plan = world.client.submit(PLANS, &restart("shutdown"), None).await.unwrap();
        for _ in 0..3 {
            tokio::time::sleep(Duration::from_millis(dice.below(900))).await;
            world.crash_server().await;
        }
        ends(&world, &id(&plan), "succeeded", SOON).await;
        assert_eq!(terminal_events(&world, &id(&plan)).await, 1);
        all_are_new(&before, &run_ids(&world));
        phase(&world, "steady").await;
    }
    let seen = traffic.stop();
    assert!(seen.lost.is_empty() && seen.two == 0, "{seen:?}");
}

#[tokio::test]
async fn long_sentinels_are_restarted_before_those_that_they_watch() {
    let folder = reeve::servers::Folder::fresh("reeve-test").unwrap();
    let program = supervisor(&folder.join(""));
    let watched = Watched::with(Some(program), &[], 3, 3, &LONE).await;
    watched.create().await;
    let sentinels = || watched.sentinels.iter().map(|s| run_id(s.port())).collect::<Vec<_>>();
    let (before, guards) = (run_ids(&watched.world), sentinels());
    let traffic = watched.traffic();
    let mut body = restart("shutdown");
    body["plan"] = json!({ "accept_hazard": "write_pause" });
    let plan = carry_out(&watched.world, &body).await;
    all_are_new(&before, &run_ids(&watched.world));
    all_are_new(&guards, &sentinels());
    let first = plan["steps"].as_array().unwrap().iter().find(|s| s["kind"] == "restart_node");
    assert_eq!(first.unwrap()["nodes"][0], watched.sentinels[0].address());
    let seen = traffic.stop();
    assert!(seen.lost.is_empty(), "{seen:?}");
    watched.is_complete();
}

/// Nobody starts the first node again: no other is stopped.
#[tokio::test]
async fn long_the_first_node_is_a_trial() {
    let mut world = World::with(&[("REEVE_WAIT_DEADLINE_MS", "3000")]).await;
    world.add_lone_nodes(3, &LONE).await;
    world.create(&world.replication("orders", 0..3)).await;
    let before = run_ids(&world);
    let submitted = world.client.submit(PLANS, &restart("shutdown"), None).await.unwrap();
    let paused = ends(&world, &id(&submitted), "paused", SOON).await;
    assert_eq!(paused["waiting_for"], "node", "{paused:#}");
    let gone: Vec<usize> = (0..3).filter(|n| run_id(world.nodes[*n].port()).is_empty()).collect();
    let [gone] = gone[..] else { panic!("{gone:?}") };
    assert_eq!(paused["waiting"]["nodes"], json!([world.nodes[gone].address()]), "{paused:#}");
    assert!((0..3).all(|n| n == gone || run_id(world.nodes[n].port()) == before[n]));
    // A person starts it, and the next two when they end.
    world.nodes[gone].restart().await.unwrap();
    let path = format!("/v1/plans/{}/resume", id(&submitted));
    world.client.post(&path, &json!({})).await.unwrap();
    for _ in 0..2 {
        let down = until("the next one ends", SOON, async || {
            let down = (0..3).find(|n| run_id(world.nodes[*n].port()).is_empty());
            down.ok_or("all run".to_owned())
        })
        .await;
        world.nodes[down].restart().await.unwrap();
    }
    ends(&world, &id(&submitted), "succeeded", SOON).await;
    all_are_new(&before, &run_ids(&world));
}

#[tokio::test]
async fn a_person_is_told_whose_turn_it_is() {
    let mut world = World::with_replication(3, &LONE).await;
    restart_by_hand(&mut world, &[]).await;
}

/// As where the file is read-only, or its disk is full.
#[tokio::test]
async fn long_nodes_that_come_back_as_primaries_with_their_data_follow_again() {
    let mut world = World::new().await;
    world.add_lone_nodes_of(None, 3, &[LONE[0], ("appendonly", "yes")], false).await;
    world.create(&world.replication("orders", 0..3)).await;
    let primary = shards(&world).await[0].0;
    assert_eq!(world.ask(primary, &["SET", "order", "1"]), "OK");
    let accept: Vec<_> =
        world.nodes.iter().map(|node| format!("lost_writes:{}", node.address())).collect();
    restart_by_hand(&mut world, &accept).await;
    phase(&world, "steady").await;
    (0..3).for_each(|node| assert_eq!(world.ask(node, &["GET", "order"]), "1"));
}

/// Restarts each of three nodes when a plan says that it is its turn.
async fn restart_by_hand(world: &mut World, accept: &[String]) {
    let before = run_ids(world);
    let mut body = restart("wait_for_operator");
    body["plan"] = json!({ "accept": accept });
    let submitted = world.client.submit(PLANS, &body, None).await.unwrap();
    let mut turns = Vec::new();
    while turns.len() < 3 {
        let waiting = until("whose turn it is", SOON, async || {
            let now = plan(world, &id(&submitted)).await?;
            let node = now["waiting"]["nodes"][0].as_str().unwrap_or_default().to_owned();
            let is_next = now["waiting_for"] == "operator" && !turns.contains(&node);
            if is_next && !node.is_empty() { Ok(now) } else { Err(now["waiting"].to_string()) }
        })
        .await;
        let node = waiting["waiting"]["nodes"][0].as_str().unwrap().to_owned();
        assert!(waiting["waiting"]["why"].to_string().contains("the turn of"), "{waiting:#}");
        assert_eq!(waiting["state"], "running");
        assert_eq!(&waiting["waiting"]["until"], &Value::Null);
        let number = world.nodes.iter().position(|n| n.address() == node).unwrap();
        assert!(world.ask(number, &["ROLE"]).starts_with("slave"), "no primary is restarted");
        world.nodes[number].restart().await.unwrap();
        turns.push(node);
    }
    ends(world, &id(&submitted), "succeeded", SOON).await;
    all_are_new(&before, &run_ids(world));
}

#[tokio::test]
async fn a_job_is_told_once_for_each_node() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(2, &LONE).await;
    world.create(&world.replication("orders", 0..2)).await;
    is_refused(&world, &restart("hook"), "no webhook gets node.restart_due").await;
    let job = Receiver::start().await;
    let webhook = receiver::subscribe(&world, &job, &["node.restart_due"]).await;
    let before = run_ids(&world);
    let submitted = world.client.submit(PLANS, &restart("hook"), None).await.unwrap();
    for turn in 1..=2 {
        let calls = receiver::takes(&job, turn, SOON).await;
        let due = &calls[turn - 1].json["data"]["data"];
        assert_eq!((&due["host"], &due["flavor"]), (&json!("127.0.0.1"), &json!("redis")), "{due}");
        let number = world.nodes.iter().position(|n| due["node"] == n.address()).unwrap();
        assert_eq!(due["run_id"], run_id(world.nodes[number].port()));
        world.nodes[number].restart().await.unwrap();
    }
    ends(&world, &id(&submitted), "succeeded", SOON).await;
    all_are_new(&before, &run_ids(&world));
    assert_eq!(job.calls().len(), 2);
    receiver::verify(&job.calls(), webhook["secret"].as_str().unwrap());
}

fn version(port: u16) -> String {
    let info = redis_cli(port, &["INFO", "server"]);
    let line = info.lines().find_map(|line| line.trim().strip_prefix("redis_version:"));
    line.unwrap_or_default().to_owned()
}

/// Whose turn a call says it is, to be upgraded to this version.
fn due(world: &World, call: &Value, to: &str) -> usize {
    let data = &call["data"]["data"];
    assert_eq!(data["to"]["version"], to);
    world.nodes.iter().position(|node| data["node"] == node.address()).unwrap()
}

#[tokio::test]
async fn long_a_job_installs_another_version() {
    let mut world = receiver::world().await;
    let server = world.folder.join("redis-server");
    let (later, then) = later_server(&server);
    world.add_lone_nodes_of(Some(server.clone()), 3, &LONE, true).await;
    world.create(&world.replication("orders", 0..3)).await;
    let job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.restart_due"]).await;
    let intent = |to: &str| json!({ "intent": { "kind": "upgrade", "to": to, "how": "hook" } });
    is_refused(&world, &intent("6.2.7"), "cannot load what").await;

    let traffic = Traffic::to_primary_of(&world.addresses(), None);
    let submitted = world.client.submit(PLANS, &intent(&then), None).await.unwrap();
    // The first time it forgets to install it.
    let calls = receiver::takes(&job, 1, SOON).await;
    let first = due(&world, &calls[0].json, &then);
    world.nodes[first].restart().await.unwrap();
    let failed = ends(&world, &id(&submitted), "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "another_version", "{failed:#}");

    let new = world.folder.join("new-server");
    std::fs::write(&new, later).unwrap();
    std::fs::set_permissions(&new, std::fs::metadata(&server).unwrap().permissions()).unwrap();
    std::fs::rename(&new, &server).unwrap();
    let path = format!("/v1/plans/{}/retry", id(&submitted));
    let again = world.client.post(&path, &json!({})).await.unwrap();
    for turn in 2..=4 {
        let calls = receiver::takes(&job, turn, SOON).await;
        let number = due(&world, &calls[turn - 1].json, &then);
        world.nodes[number].restart().await.unwrap();
    }
    ends(&world, &id(&again), "succeeded", SOON).await;
    assert!(world.nodes.iter().all(|node| version(node.port()) == then));
    let seen = traffic.stop();
    assert!(seen.lost.is_empty(), "{seen:?}");
}

#[tokio::test]
async fn long_a_job_starts_nodes_with_settings_that_take_a_restart() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(2, &LONE).await;
    world.create(&world.replication("orders", 0..2)).await;
    world.ask(1, &["CONFIG", "SET", "hz", "15"]);
    let job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.restart_due"]).await;
    let body = |how: Option<&str>| {
        let settings = json!({ "tcp-backlog": "100", "hz": "20" });
        json!({ "intent": { "kind": "apply_settings", "settings": settings, "how": how } })
    };
    for (name, value) in [("databases", "1"), ("databases", "abc"), ("min-replicas-to-write", "1")]
    {
        let mut harmful = body(Some("hook"));
        harmful["intent"]["settings"][name] = json!(value);
        is_refused(&world, &harmful, &format!("/settings/{name}")).await;
    }
    for how in [None, Some("shutdown")] {
        is_refused(&world, &body(how), "/intent/how").await;
    }
    let traffic = Traffic::gentle_to_primary_of(&world.addresses());
    let mut submitted = world.client.submit(PLANS, &body(Some("hook")), None).await.unwrap();
    let had = &submitted["former_settings"][world.nodes[1].address()];
    assert_eq!(*had, json!({ "tcp-backlog": "511", "hz": "15" }));
    assert!(submitted["warnings"].to_string().contains("settings_differ"), "{submitted:#}");
    for turn in 1..=3 {
        let calls = receiver::takes(&job, turn, SOON).await;
        let due = &calls[turn - 1].json["data"]["data"];
        assert_eq!(due["settings"], json!({ "tcp-backlog": "100" }));
        let node = world.nodes.iter_mut().find(|node| due["node"] == node.address()).unwrap();
        // The first time it forgets the file.
        if turn > 1 {
            let file = node.dir().join("redis.conf");
            let lines = std::fs::read_to_string(&file).unwrap() + "tcp-backlog 100\n";
            std::fs::write(file, lines).unwrap();
        }
        node.restart().await.unwrap();
        if turn == 1 {
            let failed = ends(&world, &id(&submitted), "failed", SOON).await;
            assert_eq!(failed["error"]["code"], "other_settings", "{failed:#}");
            // What is half done holds up no other plan.
            carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
            let retry = format!("/v1/plans/{}/retry", id(&submitted));
            submitted = world.client.post(&retry, &json!({})).await.unwrap();
        }
    }
    ends(&world, &id(&submitted), "succeeded", SOON).await;
    for node in 0..2 {
        assert_eq!(world.ask(node, &["CONFIG", "GET", "tcp-backlog"]), "tcp-backlog\n100");
        assert_eq!(world.ask(node, &["CONFIG", "GET", "hz"]), "hz\n20");
    }
    let seen = traffic.stop();
    assert!(seen.lost.is_empty(), "{seen:?}");
}

/// One that could not come back as what it is, is left alone.
#[tokio::test]
async fn nodes_that_forget_their_role_are_not_shut_down() {
    let mut world = World::new().await;
    world.add_lone_nodes_of(None, 2, &LONE, false).await;
    world.create(&world.replication("orders", 0..2)).await;
    let before = run_ids(&world);
    is_refused(&world, &restart("shutdown"), "without a config file").await;
    assert_eq!(run_ids(&world), before);

    // Its file cannot be written, which shows only when it is tried.
    let world = World::with_replication(2, &LONE).await;
    let before = run_ids(&world);
    for node in &world.nodes {
        std::fs::remove_dir_all(node.dir()).unwrap();
    }
    let submitted = world.client.submit(PLANS, &restart("shutdown"), None).await.unwrap();
    let failed = ends(&world, &id(&submitted), "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "role_not_written", "{failed:#}");
    assert_eq!(run_ids(&world), before);
    waits_for_nothing(&world, &id(&submitted)).await;
}

async fn waits_for_nothing(world: &World, id: &str) {
    let ended = plan(world, id).await.unwrap();
    assert_eq!(ended["waiting_for"], Value::Null);
}

#[tokio::test]
async fn long_a_job_that_was_away_is_not_called_for_a_plan_that_was_cancelled() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(2, &LONE).await;
    world.create(&world.replication("orders", 0..2)).await;
    let job = Receiver::answering(receiver::Manner::Status(503)).await;
    let webhook = receiver::subscribe(&world, &job, &["node.restart_due"]).await;
    let body = json!({ "intent": { "kind": "rolling_restart", "how": "hook" } });
    let plan = id(&world.client.submit(PLANS, &body, None).await.unwrap());
    until("it was called", SOON, async || job.calls().pop().ok_or_else(String::new)).await;
    call_off(&world, &plan, SOON).await;
    job.answer(receiver::Manner::Status(200));
    let all =
        async || world.get(&format!("/v1/webhooks/{}/deliveries", id(&webhook))).await.to_string();
    until_says("it is not made again", SOON, all, "does not run").await;
    assert!(job.taken().is_empty());
}

#[tokio::test]
async fn long_a_user_that_was_made_by_hand_outlasts_the_restart_of_a_cluster() {
    let mut world = World::new().await;
    let program = supervisor(&world.folder.join(""));
    let config = [CLUSTER[0], CLUSTER[1], ("cluster-enabled", "yes")];
    world.add_lone_nodes_of(Some(program), 6, &config, true).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    users_outlast_a_restart(&world).await;
}

#[tokio::test]
async fn users_that_no_file_can_keep_are_told_of_before_a_restart() {
    let world = World::with_cluster(6, 3, 1, &CLUSTER).await;
    assert_eq!(world.ask(0, &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]), "OK");
    let path = format!("{PLANS}/preview");
    let preview = world.client.post(&path, &restart("wait_for_operator")).await.unwrap();
    assert!(preview["warnings"].to_string().contains("ACL users that are neither"), "{preview:#}");
}

#[tokio::test]
async fn a_user_that_is_not_in_its_file_yet_outlasts_a_restart() {
    let mut world = World::new().await;
    let program = supervisor(&world.folder.join(""));
    for node in 0..2 {
        let file = world.folder.join(&format!("users-{node}.acl"));
        std::fs::write(&file, "").unwrap();
        let config = [LONE[0], ("aclfile", file.to_str().unwrap())];
        world.add_lone_nodes_of(Some(program.clone()), 1, &config, true).await;
    }
    world.create(&world.replication("orders", 0..2)).await;
    users_outlast_a_restart(&world).await;
}

async fn users_outlast_a_restart(world: &World) {
    world.tell(0..world.nodes.len(), &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]);
    let before = run_ids(world);
    carry_out(world, &restart("shutdown")).await;
    all_are_new(&before, &run_ids(world));
    world.tell(0..world.nodes.len(), &["AUTH", "billing", "word"]);
}

#[tokio::test]
async fn long_a_job_is_not_told_again_to_restart_a_replica_while_its_primary_is_dead() {
    let mut world = receiver::world().await;
    world.add_lone_nodes(2, &[&LONE[..], &[("appendonly", "yes")]].concat()).await;
    world.create(&world.replication("orders", 0..2)).await;
    let primary = usize::from(world.ask(1, &["ROLE"]).starts_with("master"));
    let mut job = Receiver::start().await;
    receiver::subscribe(&world, &job, &["node.restart_due"]).await;
    job.go_down().await;
    let plan = id(&world.client.submit(PLANS, &restart("hook"), None).await.unwrap());
    waits_for(&world, &plan, "operator").await;
    world.nodes[primary].kill();
    waits_for(&world, &plan, "node").await;
    job.come_back().await;
    // The next attempt is due within this time.
    tokio::time::sleep(Duration::from_secs(8)).await;
    assert!(job.calls().is_empty());
    world.nodes[primary].restart().await.unwrap();
    receiver::takes(&job, 1, SOON).await;
}
