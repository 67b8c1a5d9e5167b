//! One change on many topologies: waves, limits, windows, what stops it, and the way back.

use std::time::Duration;

use futures::StreamExt;
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};

use crate::support::orders::problem_of;
use crate::support::person::{Person, plain};
use crate::support::supervisor::supervisor;
use crate::support::traffic::Traffic;
use crate::support::world::{SHORT_LEASE, World, redis_cli};
use crate::support::{assert_says, until, until_says, until_so};

const ROLLOUTS: &str = "/v1/rollouts";
const SOON: Duration = Duration::from_secs(90);
const LONE: [(&str, &str); 1] = [("repl-diskless-sync-delay", "0")];

/// Topologies of a primary and a replica, each on machines of its own.
async fn fleet(world: &World, names: &[&str]) {
    for (number, name) in names.iter().enumerate() {
        let mut body = world.replication(name, 2 * number..2 * number + 2);
        body["labels"] = json!({ "team": "shop" });
        for (node, spec) in body["spec"]["nodes"].as_array_mut().unwrap().iter_mut().enumerate() {
            spec["host"] = json!(format!("{name}-{node}"));
        }
        world.create(&body).await;
    }
}

async fn rollout(world: &World, id: &Value) -> Value {
    world.client.get(&format!("{ROLLOUTS}/{}", id.as_str().unwrap())).await.unwrap()
}

async fn comes_to(world: &World, id: &Value, state: &str) -> Value {
    let now = async || rollout(world, id).await;
    until_so("the rollout's state", SOON, now, |now| now["state"] == state).await
}

fn states(rollout: &Value) -> Vec<&str> {
    let topologies = rollout["topologies"].as_array().unwrap().iter();
    topologies.map(|topology| topology["state"].as_str().unwrap()).collect()
}

fn policy(world: &World, node: usize) -> String {
    let answer = redis_cli(world.nodes[node].port(), &["CONFIG", "GET", "maxmemory-policy"]);
    answer.lines().last().unwrap_or_default().to_owned()
}

fn settings(value: &str) -> Value {
    json!({ "kind": "apply_settings", "settings": { "maxmemory-policy": value } })
}

async fn problem(world: &World, path: &str, body: &Value) -> (String, String) {
    let problem = problem_of(world, path, body).await;
    (problem.code.clone().unwrap_or_default(), format!("{problem:?}"))
}

#[tokio::test]
async fn guard_settings_go_from_wave_to_wave_and_back() {
    let world = World::with_lone_nodes(6, &LONE).await;
    fleet(&world, &["carts", "logins", "orders"]).await;
    let body = json!({
        "select": { "labels": { "team": "shop" }, "topologies": ["orders"] },
        "intent": settings("allkeys-lru"), "waves": ["1", "rest"], "pause_seconds": 0,
    });
    let preview = world.client.post(&format!("{ROLLOUTS}/preview"), &body).await.unwrap();
    let order: Vec<_> = preview["topologies"]
        .as_array()
        .unwrap()
        .iter()
        .map(|t| (&t["topology"], &t["wave"]))
        .collect();
    assert_eq!(json!(order), json!([["orders", 1], ["carts", 2], ["logins", 2]]));
    assert_eq!(policy(&world, 0), "noeviction");

    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    let done = comes_to(&world, &begun["id"], "succeeded").await;
    assert!((0..6).all(|node| policy(&world, node) == "allkeys-lru"), "{done:#}");
    let plans = done["topologies"].as_array().unwrap().iter().map(|t| t["plan"].to_string());
    assert_eq!(plans.collect::<std::collections::BTreeSet<_>>().len(), 3);
    let told = world.client.get("/v1/events?types=rollout.*").await.unwrap();
    let told: Vec<_> =
        told["items"].as_array().unwrap().iter().map(|event| event["type"].clone()).collect();
    assert_eq!(
        json!(told),
        json!(["rollout.started", "rollout.wave_done", "rollout.wave_done", "rollout.succeeded"])
    );

    let revert = format!("{ROLLOUTS}/{}/revert", begun["id"].as_str().unwrap());
    let proposed = json!({ "plan": { "start": false } });
    let back = world.client.post(&revert, &proposed).await.unwrap();
    assert_eq!(back["reverts"], begun["id"]);
    let ask = async |what: &str| {
        let path = format!("{ROLLOUTS}/{}/{what}", back["id"].as_str().unwrap());
        world.client.post(&path, &json!({})).await.unwrap()
    };
    let preview = ask("preview").await;
    let each = preview["topologies"].as_array().unwrap();
    let settings = each.iter().map(|one| &one["intent"]["settings"]["maxmemory-policy"]);
    assert!(settings.eq(["noeviction"; 3].iter()), "{preview:#}");
    let open = world.client.get(&format!("{ROLLOUTS}?open=true")).await.unwrap();
    let over = world.client.get(&format!("{ROLLOUTS}?open=false")).await.unwrap();
    assert_eq!((&open["items"][0]["id"], &over["items"][0]["id"]), (&back["id"], &begun["id"]));
    ask("start").await;
    comes_to(&world, &back["id"], "succeeded").await;
    assert!((0..6).all(|node| policy(&world, node) == "noeviction"));
}

#[tokio::test]
async fn what_makes_no_sense_names_its_field() {
    let world = World::with_lone_nodes(2, &LONE).await;
    fleet(&world, &["orders"]).await;
    let usual = json!({ "select": { "all": true }, "intent": settings("allkeys-lru") });
    for (field, value, told) in [
        ("select", json!({}), "say which topologies"),
        ("select", json!({ "topologies": ["orders", "nobody"] }), "/select/topologies/1"),
        ("select", json!({ "labels": { "team": "none" } }), "no topology is like that"),
        ("intent", json!({ "kind": "failover", "shard": "0" }), "one topology"),
        ("waves", json!(["1", "ten"]), "/waves/1"),
        ("limits", json!({ "at_once": 0 }), "/limits"),
        ("windows", json!(["Sat 02:00"]), "/windows/0"),
        ("stop_on", json!({ "finding": "bad" }), "/stop_on/finding"),
        ("stop_on", json!({ "latency_ms": 0 }), "/stop_on/latency_ms"),
        ("stop_on", json!({ "hook_seconds": 0 }), "/stop_on/hook_seconds"),
        ("pause_seconds", json!(90_000), "/pause_seconds"),
        ("plan", json!({ "supersede": true }), "/plan"),
    ] {
        let mut body = usual.clone();
        body[field] = value;
        let (code, detail) = problem(&world, ROLLOUTS, &body).await;
        assert_eq!(code, "invalid_body", "{detail}");
        assert!(detail.contains(told), "{told}: {detail}");
    }
    assert_eq!(world.get(ROLLOUTS).await["items"], json!([]));
}

#[tokio::test]
async fn long_a_slow_node_stops_the_next_wave() {
    let world = World::with_lone_nodes(6, &[LONE[0], ("enable-debug-command", "yes")]).await;
    fleet(&world, &["carts", "logins", "orders"]).await;
    // It ends with its node at the latest.
    let mut hog = std::process::Command::new("redis-cli")
        .args(["-p", &world.nodes[3].port().to_string(), "-r", "-1", "DEBUG", "SLEEP", "0.1"])
        .stdout(std::process::Stdio::null())
        .spawn()
        .unwrap();
    let body = json!({
        "select": { "all": true }, "intent": settings("allkeys-lru"), "waves": ["1", "1", "rest"],
        "pause_seconds": 0, "stop_on": { "finding": "none", "latency_ms": 50 },
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    let stopped = comes_to(&world, &begun["id"], "paused").await;
    let why = format!("{} takes more than 50 ms", world.nodes[3].address());
    assert!(stopped["why"].to_string().contains(&why), "{stopped:#}");
    assert_eq!(states(&stopped), ["succeeded", "succeeded", "waiting"]);
    // Whoever has it go on has seen that.
    let resume = format!("{ROLLOUTS}/{}/resume", begun["id"].as_str().unwrap());
    world.client.post(&resume, &json!({})).await.unwrap();
    comes_to(&world, &begun["id"], "succeeded").await;
    hog.kill().unwrap();
    hog.wait().unwrap();
}

/// Nothing begins while its window is closed, and a person can still end it.
#[tokio::test]
async fn it_waits_for_its_window() {
    let world = World::with_lone_nodes(2, &LONE).await;
    fleet(&world, &["orders"]).await;
    // A window that was open an hour ago for a minute.
    let hour = (reeve::clock::now() - chrono::TimeDelta::hours(1)).format("%H").to_string();
    let body = json!({
        "select": { "all": true }, "intent": settings("allkeys-lru"),
        "windows": [format!("daily {hour}:00-{hour}:01 UTC")],
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    until("why nothing begins", SOON, async || {
        let now = rollout(&world, &begun["id"]).await;
        let waits = now["why"].to_string().contains("when its window opens");
        if waits && states(&now) == ["waiting"] { Ok(()) } else { Err(now.to_string()) }
    })
    .await;
    let cancel = format!("{ROLLOUTS}/{}/cancel", begun["id"].as_str().unwrap());
    world.client.post(&cancel, &json!({})).await.unwrap();
    comes_to(&world, &begun["id"], "cancelled").await;
    assert_eq!(policy(&world, 0), "noeviction");
}

/// Deployments restart under writes, while Reeve is killed again and again.
#[tokio::test]
async fn long_the_server_is_killed_while_a_fleet_restarts() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    let program = supervisor(&world.folder.join(""));
    world.add_lone_nodes_of(Some(program), 6, &LONE, true).await;
    fleet(&world, &["carts", "logins", "orders"]).await;
    let run_id = |node: usize| {
        let info = redis_cli(world.nodes[node].port(), &["INFO", "server"]);
        info.lines().find(|line| line.starts_with("run_id")).unwrap_or_default().to_owned()
    };
    let before: Vec<String> = (0..6).map(run_id).collect();
    let addresses = world.addresses();
    let traffic: Vec<_> = addresses.chunks(2).map(Traffic::gentle_to_primary_of).collect();
    let body = json!({
        "select": { "all": true }, "intent": { "kind": "rolling_restart", "how": "shutdown" },
        "waves": ["1", "rest"], "pause_seconds": 0,
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    for _ in 0..4 {
        tokio::time::sleep(Duration::from_millis(1300)).await;
        world.crash_server().await;
    }
    comes_to(&world, &begun["id"], "succeeded").await;
    let plans = world.client.get("/v1/plans?kind=rolling_restart").await.unwrap();
    assert_eq!(plans["items"].as_array().unwrap().len(), 3, "one for each topology");
    for (node, before) in before.iter().enumerate() {
        let info = redis_cli(world.nodes[node].port(), &["INFO", "server"]);
        assert!(info.contains("run_id") && !info.contains(before.as_str()), "node {node}");
    }
    for traffic in traffic {
        let seen = traffic.stop();
        println!("{} writes, gaps {:?}", seen.acknowledged, &seen.gaps_ms[..2]);
        assert!(seen.lost.is_empty() && seen.two == 0, "{seen:?}");
    }
}

/// A node that does not come back stops the wave. The others are as they were, and the rest goes on without it.
#[tokio::test]
async fn guard_a_node_that_never_returns_stops_the_wave() {
    let mut world = World::with(&[("REEVE_WAIT_DEADLINE_MS", "3000")]).await;
    // Nobody starts the nodes of the first one again.
    world.add_lone_nodes(2, &LONE).await;
    let program = supervisor(&world.folder.join(""));
    world.add_lone_nodes_of(Some(program), 4, &LONE, true).await;
    fleet(&world, &["carts", "logins", "orders"]).await;
    let body = json!({
        "select": { "all": true }, "intent": { "kind": "rolling_restart", "how": "shutdown" },
        "waves": ["1", "rest"], "pause_seconds": 0,
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    let stopped = comes_to(&world, &begun["id"], "paused").await;
    assert!(stopped["why"].to_string().contains("carts"), "{stopped:#}");
    assert_eq!(states(&stopped), ["running", "waiting", "waiting"]);
    let path = |verb: &str| format!("{ROLLOUTS}/{}/{verb}", begun["id"].as_str().unwrap());
    world.client.post(&path("resume"), &json!({ "skip": ["carts"] })).await.unwrap();
    let done = comes_to(&world, &begun["id"], "succeeded").await;
    assert_eq!(states(&done), ["skipped", "succeeded", "succeeded"]);
}

/// A person at a terminal begins one, sees it stop, leaves one out, and takes it back.
#[tokio::test]
async fn long_a_person_changes_a_fleet_from_a_terminal() {
    let world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["logins", "orders"]).await;
    let person = Person::of(&world);
    person.says("rollout").ends(0).tells(&["There was no rollout yet"]);
    person.says("rollout pause").ends(1).tells(&["there is no rollout yet"]);
    let set = "rollout set maxmemory-policy=allkeys-lru --label team=shop --waves 1,rest";
    person.says(&format!("{set} --dry-run")).ends(0).tells(&["wave", "logins", "orders", "step"]);
    let restart = "rollout rolling-restart --how wait-for-operator --all --dry-run";
    person.says(restart).ends(0).tells(&["logins, orders: while a node of shard 0"]);
    person.says(set).ends(3).tells(&["add --yes"]);
    assert_eq!(policy(&world, 0), "noeviction");
    let propose = format!("{set} --propose --yes");
    person.says(&propose).ends(0).tells(&["nothing was changed", "reeve rollout start"]);
    person.says("rollout start").ends(3).tells(&[
        "maxmemory-policy=allkeys-lru",
        "orders",
        "--yes",
    ]);
    person.says("rollout cancel").ends(0);

    let said = person.types(80, &format!("{set} --pause-seconds 1 --yes")).ends(0);
    let told = plain(&said.out);
    assert!(
        told.contains("wave 1  logins  done") && told.contains("wave 2  orders  done"),
        "{told}"
    );
    assert_eq!(policy(&world, 3), "allkeys-lru");
    person.says("rollout").ends(0).tells(&["apply_settings", "2 of 2", "cancelled"]);
    person.says("rollout revert").ends(3).tells(&["--yes"]);
    person.says("rollout revert --yes --except orders").ends(0).tells(&["logins", "Done."]);
    person.says("rollout revert --yes").ends(64).tells(&["is a revert already"]);
    person.says("rollout").ends(0).tells(&["revert of apply_settings"]);
    assert_eq!((policy(&world, 0), policy(&world, 3)), ("noeviction".into(), "allkeys-lru".into()));
    let late = "rollout set maxmemory-policy=allkeys-lfu --all --supersede --yes";
    person.says(late).ends(64).tells(&["leave --supersede out"]);
}

#[tokio::test]
async fn long_who_had_another_plan_at_its_turn_goes_back_too() {
    let world = World::with_lone_nodes(2, &LONE).await;
    fleet(&world, &["orders"]).await;
    let person = Person::of(&world);
    let restart = json!({
        "intent": { "kind": "rolling_restart", "how": "wait_for_operator" },
        "plan": { "accept_hazard": "write_pause" },
    });
    world.client.post("/v1/topologies/orders/plans", &restart).await.unwrap();
    person.says("rollout repair --all --dry-run").ends(0).tells(&["waits for plan"]);
    let body = json!({ "select": { "all": true }, "intent": settings("allkeys-lru") });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    let now = async || rollout(&world, &begun["id"]).await;
    until_so("its turn", SOON, now, |now| now.to_string().contains("is active")).await;
    person.says("cancel orders").ends(0);
    comes_to(&world, &begun["id"], "succeeded").await;
    person.says("rollout revert --yes").ends(0);
    assert_eq!(policy(&world, 0), "noeviction");
}

#[tokio::test]
async fn long_what_others_changed_since_stays() {
    let world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["logins", "orders"]).await;
    let person = Person::of(&world);
    person.says("rollout set maxmemory-policy=allkeys-lru --all --pause-seconds 0 --yes").ends(0);
    person.says("set orders maxmemory-policy=allkeys-lfu --yes").ends(0);
    person.says("rollout revert --yes --except login").ends(1).tells(&["not in this rollout"]);
    person.says("rollout revert --yes").ends(0);
    assert_eq!((policy(&world, 0), policy(&world, 3)), ("noeviction".into(), "allkeys-lfu".into()));
}

#[tokio::test]
async fn guard_a_replica_that_dies_after_its_change_stops_the_next_wave() {
    let mut world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["carts", "orders"]).await;
    let begun = first_wave(&world, &settings("allkeys-lru")).await;
    let replica = (0..2).find(|node| world.ask(*node, &["ROLE"]).starts_with("slave")).unwrap();
    world.nodes[replica].kill();
    let stopped = comes_to(&world, &begun["id"], "paused").await;
    assert!(stopped["why"].to_string().contains("does not answer"), "{stopped:#}");
}

/// Begins a rollout that rests for long after its first wave, and waits until that is over.
async fn first_wave(world: &World, intent: &Value) -> Value {
    let body = json!({
        "select": { "all": true }, "intent": intent, "waves": ["1", "rest"], "pause_seconds": 600,
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    let now = async || rollout(world, &begun["id"]).await;
    until_so("the first wave is over", SOON, now, |now| states(now)[0] == "succeeded").await;
    begun
}

#[tokio::test]
async fn guard_a_warning_that_becomes_critical_after_the_change_stops_the_next_wave() {
    let world = World::with_lone_nodes(4, &[LONE[0], ("maxmemory", "100mb")]).await;
    fleet(&world, &["carts", "orders"]).await;
    let primary = (0..2).find(|node| world.ask(*node, &["ROLE"]).starts_with("master")).unwrap();
    let grow = || {
        let script =
            "for _ = 1, 10 do redis.call('SETRANGE', redis.call('INCR', 'n'), 200000, 'x') end";
        world.ask(primary, &["EVAL", script, "0"])
    };
    let used =
        || world.ask(primary, &["MEMORY", "STATS"]).lines().nth(3).unwrap().parse::<u64>().unwrap();
    while used() < 93 << 20 {
        grow();
    }
    let open = async || world.get("/v1/findings?open=true&rule=full_memory").await;
    until_so("the warning", SOON, open, |now| now["items"][0]["severity"] == "warning").await;
    let intent = json!({ "kind": "apply_settings", "settings": { "timeout": "900" } });
    let begun = first_wave(&world, &intent).await;
    assert_eq!(rollout(&world, &begun["id"]).await["state"], "running");
    while !grow().contains("OOM") {}
    comes_to(&world, &begun["id"], "paused").await;
}

#[tokio::test]
async fn guard_a_rollout_that_was_cancelled_after_a_backup_does_not_go_on_after_the_restore() {
    let mut world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["carts", "orders"]).await;
    let begun = first_wave(&world, &settings("allkeys-lru")).await;
    world.back_up().await;
    // An instance notices a restore by events that it has read as they came. A replay would not show that it has.
    let mut events = world.client.events("/v1/events/stream?types=rollout.*", Some("0".to_owned()));
    events.next().await.unwrap().unwrap();
    let cancel = format!("{ROLLOUTS}/{}/cancel", begun["id"].as_str().unwrap());
    until("it is cancelled", SOON, async || {
        world.client.post(&cancel, &json!({})).await.map_err(|error| error.to_string())
    })
    .await;
    comes_to(&world, &begun["id"], "cancelled").await;
    while events.next().await.unwrap().unwrap().event != "rollout.cancelled" {}
    world.put_back().await;
    world.postgres.restart().await.unwrap();
    world.shows(ROLLOUTS, SOON, |all| all["items"][0]["state"] == "paused").await;
}

#[tokio::test]
async fn long_a_restore_is_noticed_although_the_event_ids_did_not_go_back() {
    let world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["carts", "orders"]).await;
    let begun = first_wave(&world, &settings("allkeys-lru")).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    // PostgreSQL skips ids when it starts from a disk snapshot, so only the lost events show the restore.
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let lose = "DELETE FROM events WHERE id > (SELECT max(id) - 5 FROM events)";
    sqlx::query(lose).execute(&mut db).await.unwrap();
    assert_says(&comes_to(&world, &begun["id"], "paused").await, "put back to an older state");
}

#[tokio::test]
async fn long_what_others_change_while_an_undo_waits_stays() {
    let world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["logins", "orders"]).await;
    let person = Person::of(&world);
    person.says("rollout set maxmemory-policy=allkeys-lru --all --pause-seconds 0 --yes").ends(0);
    let ask = async |rollout: &Value, what: &str, body: Value| {
        let path = format!("{ROLLOUTS}/{}/{what}", rollout["id"].as_str().unwrap());
        world.client.post(&path, &body).await.unwrap()
    };
    let done = world.client.get(ROLLOUTS).await.unwrap()["items"][0].take();
    let undo = ask(&done, "revert", json!({ "plan": { "start": false } })).await;
    person.says("set orders maxmemory-policy=allkeys-lfu --yes").ends(0);
    ask(&undo, "start", json!({})).await;
    assert_eq!(states(&comes_to(&world, &undo["id"], "succeeded").await), ["skipped", "succeeded"]);
    assert_eq!((policy(&world, 0), policy(&world, 3)), ("noeviction".into(), "allkeys-lfu".into()));
}

#[tokio::test]
async fn long_trouble_during_a_pause_is_reported_once_before_the_next_wave() {
    let mut world = World::with_lone_nodes(4, &LONE).await;
    fleet(&world, &["carts", "orders"]).await;
    let begun = first_wave(&world, &settings("allkeys-lru")).await;
    let replica = (0..2).find(|node| world.ask(*node, &["ROLE"]).starts_with("slave")).unwrap();
    Person::of(&world).says("rollout pause").ends(0);
    world.nodes[replica].kill();
    let open = async || world.get("/v1/findings?open=true&rule=unreachable_node").await;
    until_so("the finding", SOON, open, |now| now["items"] != json!([])).await;
    let resume = format!("{ROLLOUTS}/{}/resume", begun["id"].as_str().unwrap());
    world.client.post(&resume, &json!({})).await.unwrap();
    let stopped = comes_to(&world, &begun["id"], "paused").await;
    assert!(stopped["why"].to_string().contains("does not answer"), "{stopped:#}");
    world.client.post(&resume, &json!({})).await.unwrap();
    let why = async || rollout(&world, &begun["id"]).await["why"].to_string();
    until_says("it rests again", SOON, why, "wave 2 begins").await;
}

#[tokio::test]
async fn long_a_plan_that_its_rollout_has_paused_asks_for_no_restart_and_points_to_the_rollout() {
    let world = World::with_lone_nodes(2, &LONE).await;
    fleet(&world, &["orders"]).await;
    let plan_is = async |state: &str, waits: bool| {
        until(state, SOON, async || {
            let plans = world.client.get("/v1/plans?kind=rolling_restart").await.unwrap();
            let plan = &plans["items"][0];
            let fits = plan["state"] == state && (plan["waiting"]["for"] == "operator") == waits;
            if fits { Ok(()) } else { Err(plan.to_string()) }
        })
        .await;
    };
    let body = json!({
        "select": { "all": true }, "intent": { "kind": "rolling_restart", "how": "wait_for_operator" },
    });
    let begun = world.client.post(ROLLOUTS, &body).await.unwrap();
    plan_is("running", true).await;
    let person = Person::of(&world);
    person.says("rollout pause").ends(0);
    plan_is("paused", false).await;
    person.says("resume orders").ends(1).tells(&["reeve rollout resume"]);
    let resume = format!("{ROLLOUTS}/{}/resume", begun["id"].as_str().unwrap());
    world.client.post(&resume, &json!({})).await.unwrap();
    plan_is("running", true).await;
}
