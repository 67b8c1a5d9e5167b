//! Failovers that Reeve decides on by itself, outside of clusters and Sentinels.

use std::time::{Duration, Instant};

use reeve::servers::Signal;
use serde_json::{Value, json};
use sqlx::{Connection, Executor, PgConnection};

use crate::support::orders::{TOPOLOGY, warns};
use crate::support::plans::{ends, id, waits_for};
use crate::support::traffic::Traffic;
use crate::support::watched::Watched;
use crate::support::world::{World, client_of};
use crate::support::{Dice, assert_says, repeats, until, until_says};

const SOON: Duration = Duration::from_secs(30);
const SETTINGS: &[(&str, &str)] = &[("repl-diskless-sync-delay", "0")];

/// A primary and two replicas, each in a zone of its own.
async fn orders(failover: Value) -> World {
    let world = World::with_lone_nodes(3, SETTINGS).await;
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    // After a full sync, a replica gets no writes until its first acknowledgement, up to a second later.
    world.ask(primary(&world).await.unwrap(), &["PUBLISH", "probe", "x"]);
    until("the replicas get writes", SOON, async || {
        let mut infos = (0..3).map(|node| world.ask(node, &["INFO", "commandstats"]));
        infos.find(|info| !info.contains("cmdstat_publish")).map_or(Ok(()), Err)
    })
    .await;
    world
}

/// The primary as Reeve sees it, by its place among the nodes.
async fn primary(world: &World) -> Option<usize> {
    let topology = world.client.get(TOPOLOGY).await.ok()?;
    let primary = topology["status"]["shards"][0]["primary"].as_str()?.to_owned();
    world.nodes.iter().position(|node| node.address() == primary)
}

async fn decisions(world: &World) -> Vec<Value> {
    let all = world.client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
    all["items"].as_array().unwrap().clone()
}

/// Waits for a decision with this verdict, which is the newest.
async fn decided(world: &World, verdict: &str) -> Value {
    until("it is decided", SOON, async || match decisions(world).await.first() {
        Some(newest) if newest["verdict"] == verdict => Ok(newest.clone()),
        other => Err(format!("{other:?}")),
    })
    .await
}

/// Waits until another node takes writes.
async fn succeeded(world: &World, old: usize) -> usize {
    until("another node takes writes", SOON, async || match primary(world).await {
        Some(new) if new != old && world.ask(new, &["SET", "probe", "x"]) == "OK" => Ok(new),
        other => Err(format!("{other:?}")),
    })
    .await
}

/// Waits until all three are there again, and one leads.
async fn steady(world: &World) {
    world.shows(TOPOLOGY, SOON, |now| now["status"]["phase"] == "steady").await;
}

#[tokio::test]
async fn guard_a_killed_primary_is_replaced_without_a_person() {
    let mut world = orders(json!({ "mode": "auto", "cooldown_seconds": 0 })).await;
    let addresses = world.addresses();
    let mut took = Vec::new();
    for _ in 0..repeats() {
        let traffic = Traffic::gentle_to_primary_of(&addresses);
        let old = primary(&world).await.unwrap();
        world.nodes[old].kill();
        let killed = Instant::now();
        let new = succeeded(&world, old).await;
        took.push(killed.elapsed());
        let seen = traffic.stop();
        assert_eq!(seen.two, 0, "{seen:?}");
        let decision = decided(&world, "acted").await;
        assert_eq!(decision["suspect"], addresses[old], "{decision:#}");
        let chosen = decision["candidates"].as_array().unwrap().iter();
        let mut chosen = chosen.filter(|candidate| candidate["node"] == addresses[new]);
        assert_eq!(chosen.next().unwrap()["why"], "takes over");
        let plan = decision["plan"].as_str().unwrap();
        let plan = world.client.get(&format!("/v1/plans/{plan}")).await.unwrap();
        assert_eq!(plan["requested_by"], "reeve");
        assert_eq!(plan["intent"]["kind"], "failover");
        world.nodes[old].restart().await.unwrap();
        steady(&world).await;
        assert_eq!(primary(&world).await, Some(new), "the old primary follows");
        let incidents = world.client.get(&format!("{TOPOLOGY}/incidents")).await.unwrap();
        let mut incidents = incidents["items"].as_array().unwrap().iter();
        let failover = incidents.find(|incident| incident["automatic"] == true).unwrap();
        assert_eq!(failover["cause"], "election", "{failover:#}");
    }
    took.sort_unstable();
    println!("writes are back after {:?}, at the median of {}", took[took.len() / 2], took.len());
    let acted = decisions(&world).await.into_iter().filter(|d| d["verdict"] == "acted").count();
    assert_eq!(acted as u64, repeats(), "one failover for each death");
}

#[tokio::test]
async fn guard_a_replica_that_would_evict_what_the_primary_keeps_is_left_to_a_person() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let old = primary(&world).await.unwrap();
    assert_eq!(world.ask(old, &["CONFIG", "SET", "save", "3600 1"]), "OK");
    assert_eq!(world.ask(old, &["SETRANGE", "large", "9000000", "x"]), "9000001");
    for replica in (0..3).filter(|node| *node != old) {
        world.ask(replica, &["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]);
        world.ask(replica, &["CONFIG", "SET", "maxmemory", "3mb"]);
    }
    world.first_of("/v1/findings?open=true&rule=unfit_replica", SOON).await;
    world.nodes[old].kill();
    let decision = decided(&world, "refused").await;
    assert!(decision["why"].as_str().unwrap().contains("would evict keys"), "{decision:#}");
}

#[tokio::test]
async fn a_primary_that_dies_in_a_graceful_failover_is_replaced_without_the_usual_wait() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let old = primary(&world).await.unwrap();
    let successor = (old + 1) % 3;
    // It cannot catch up, so that the plan is still at work when the primary dies.
    assert_eq!(world.ask(successor, &["CLIENT", "PAUSE", "3000", "WRITE"]), "OK");
    assert_eq!(world.ask(old, &["SET", "last", "x"]), "OK");
    let intent = json!({ "kind": "failover", "to": world.nodes[successor].address() });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } });
    let plan = world.client.post(&format!("{TOPOLOGY}/plans"), &body).await.unwrap();
    world.nodes[old].kill();
    let new = succeeded(&world, old).await;
    assert_eq!(world.ask(new, &["GET", "last"]), "x");
    ends(&world, &id(&plan), "failed", SOON).await;
}

#[tokio::test]
async fn long_a_successor_that_dies_while_its_failover_runs_is_replaced_without_the_usual_wait() {
    let mut world = World::with(&[("REEVE_WAIT_DEADLINE_MS", "600000")]).await;
    world.add_lone_nodes(4, SETTINGS).await;
    let failover = json!({ "mode": "auto", "cooldown_seconds": 0 });
    world.create_with(world.replication("orders", 0..4), "failover", failover).await;
    let old = primary(&world).await.unwrap();
    // The failover waits for this replica, which cannot connect anew.
    let straggler = (old + 1) % 4;
    let settings = ["CONFIG", "SET", "masterauth", "wrong", "replica-priority", "0"];
    assert_eq!(world.ask(straggler, &settings), "OK");
    world.nodes[old].kill();
    let heir = succeeded(&world, old).await;
    let last = (0..4).find(|node| ![old, straggler, heir].contains(node)).unwrap();
    world.answers(last, &["GET", "probe"], "x", SOON).await;
    let plan = decided(&world, "acted").await["plan"].as_str().unwrap().to_owned();
    waits_for(&world, &plan, "convergence").await;
    world.nodes[heir].kill();
    assert_eq!(succeeded(&world, heir).await, last);
}

#[tokio::test]
async fn a_queue_that_was_drained_in_the_last_moment_fails_over() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let old = primary(&world).await.unwrap();
    assert_eq!(world.ask(old, &["RPUSH", "jobs", "one"]), "1");
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.ask(old, &["LPOP", "jobs"]), "one");
    while (0..3).any(|node| world.ask(node, &["DBSIZE"]) != "0") {}
    world.nodes[old].kill();
    succeeded(&world, old).await;
}

#[tokio::test]
async fn guard_replicas_that_have_lost_keys_do_not_replace_a_primary_that_has_them_on_disk() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let old = primary(&world).await.unwrap();
    world.ask(old, &["CONFIG", "SET", "save", "3600 1"]);
    world.ask(old, &["EVAL", "for n = 1, 2000 do redis.call('SET', n, 'x') end", "0"]);
    for replica in [(old + 1) % 3, (old + 2) % 3] {
        world.answers(replica, &["DBSIZE"], "2000", SOON).await;
        world.ask(replica, &["CONFIG", "SET", "replica-read-only", "no"]);
        world.ask(replica, &["EVAL", "for n = 1, 1800 do redis.call('DEL', n) end", "0"]);
    }
    let seen = async || world.get(&format!("{TOPOLOGY}/observation")).await.to_string();
    until_says("it is noted", SOON, seen, "damaged_replicas").await;
    // The second replica may be noted a look later.
    tokio::time::sleep(Duration::from_secs(2)).await;
    // So many bytes could also have deleted the keys.
    world.ask(old, &["SET", "large", &"x".repeat(50_000)]);
    world.nodes[old].kill();
    assert_says(&decided(&world, "refused").await, "lacks many of the keys");

    world.server.sigterm().await;
    world.server.restart().await.unwrap();
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(decisions(&world).await.iter().all(|decision| decision["verdict"] == "refused"));
    let force = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&world, &force, "had 200").await;
}

/// Has the primary die, and its successor take a key, which all that are left have. Returns both.
async fn replaced_once(world: &mut World) -> (usize, usize) {
    let first = primary(world).await.unwrap();
    world.ask(first, &["SET", "earlier", "x"]);
    assert_eq!(world.ask(first, &["SAVE"]), "OK");
    world.nodes[first].kill();
    let second = succeeded(world, first).await;
    let plan = decided(world, "acted").await;
    ends(world, plan["plan"].as_str().unwrap(), "succeeded", SOON).await;
    until("the replica has the key", SOON, async || {
        match world.ask(3 - first - second, &["GET", "probe"]).as_str() {
            "x" => Ok(()),
            other => Err(other.to_owned()),
        }
    })
    .await;
    (first, second)
}

#[tokio::test]
async fn long_an_old_primary_follows_also_after_a_second_failover() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let (first, second) = replaced_once(&mut world).await;
    let body =
        json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "write_pause" } });
    let plan = world.client.post(&format!("{TOPOLOGY}/plans"), &body).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    world.nodes[first].restart().await.unwrap();
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(3 - first - second));
    assert_eq!(world.ask(first, &["GET", "probe"]), "x");
}

#[tokio::test]
async fn guard_an_old_primary_does_not_lead_because_its_successor_is_silent() {
    let mut world = orders(json!({ "mode": "auto", "silence_seconds": 120 })).await;
    let (first, second) = replaced_once(&mut world).await;
    world.nodes[second].signal(Signal::STOP).unwrap();
    world.nodes[first].restart().await.unwrap();
    for _ in 0..12 {
        tokio::time::sleep(Duration::from_millis(500)).await;
        assert_ne!(primary(&world).await, Some(first));
    }
    assert_eq!(world.ask(3 - first - second, &["GET", "probe"]), "x");
    world.nodes[second].signal(Signal::CONT).unwrap();
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(second));
}

#[tokio::test]
async fn two_primaries_are_told_while_a_plan_waits() {
    let world = orders(json!({})).await;
    let replica = (primary(&world).await.unwrap() + 1) % 3;
    assert_eq!(world.ask((replica + 2) % 3, &["SET", "probe", "x"]), "OK");
    let other = world.nodes[(replica + 1) % 3].address();
    let restart =
        json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": [other] });
    let plan = json!({ "intent": restart });
    let plan = world.client.post(&format!("{TOPOLOGY}/plans"), &plan).await.unwrap();
    waits_for(&world, &id(&plan), "operator").await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    let found = async || world.get(&format!("{TOPOLOGY}/findings")).await.to_string();
    until_says("it is told", SOON, found, "split_brain").await;
}

#[tokio::test]
async fn by_default_it_is_only_told_what_would_be_done() {
    let mut world = orders(json!({})).await;
    let _witness = world.another_server().await;
    let old = primary(&world).await.unwrap();
    world.nodes[old].kill();
    let decision = decided(&world, "would_act").await;
    assert!(decision["plan"].is_null(), "{decision:#}");
    let evidence = decision["evidence"].as_array().unwrap();
    let instances = evidence.iter().filter(|e| e["by"].as_str().unwrap().starts_with("reeve "));
    assert_eq!(instances.count(), 2, "both looked: {decision:#}");
    assert!(evidence.iter().all(|statement| statement["says"] == "dead"), "{decision:#}");
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(decisions(&world).await.len(), 1, "it is told once");
    let events = world.client.get("/v1/events?types=failover.suppressed").await.unwrap();
    assert_eq!(events["items"][0]["data"]["verdict"], "would_act", "{events:#}");
    let incidents = world.client.get(&format!("{TOPOLOGY}/incidents")).await.unwrap();
    assert!(incidents.to_string().contains("Reeve would have acted"), "{incidents:#}");
    world.nodes[old].restart().await.unwrap();
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(old));
}

#[tokio::test]
async fn long_a_primary_that_is_busy_or_heard_by_another_instance_stays() {
    let mut world = orders(json!({ "mode": "auto", "silence_seconds": 8 })).await;
    let other = world.another_server().await;
    let old = primary(&world).await.unwrap();
    // It says nothing for five seconds, and then that it is busy.
    let script = ["EVAL", "while true do end", "0"];
    let port = world.nodes[old].port();
    let mut busy = std::process::Command::new("redis-cli");
    let mut busy = busy.args(["-p", &port.to_string()]).args(script).spawn().unwrap();
    let refused = decided(&world, "refused").await;
    assert!(refused["why"].as_str().unwrap().contains("BUSY"), "{refused:#}");
    assert_eq!(world.ask(old, &["SCRIPT", "KILL"]), "OK");
    busy.wait().unwrap();
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(old));
    assert!(client_of(&other).get(&format!("{TOPOLOGY}/decisions")).await.is_ok());
}

/// Five seconds are no death, as long as it may be silent for eight.
#[tokio::test]
async fn long_a_frozen_primary_is_waited_for() {
    let mut world = orders(json!({ "mode": "auto", "silence_seconds": 8 })).await;
    let old = primary(&world).await.unwrap();
    world.nodes[old].signal(Signal::STOP).unwrap();
    tokio::time::sleep(Duration::from_secs(5)).await;
    world.nodes[old].signal(Signal::CONT).unwrap();
    steady(&world).await;
    assert_eq!((primary(&world).await, decisions(&world).await.len()), (Some(old), 0));

    // The next time it does not come back in time, and follows when it does.
    world.nodes[old].signal(Signal::STOP).unwrap();
    let new = succeeded(&world, old).await;
    world.nodes[old].signal(Signal::CONT).unwrap();
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(new));
    assert!(world.ask(old, &["ROLE"]).starts_with("slave"));
}

/// Another instance finishes what it began, or begins anew: one failover, told once.
#[tokio::test]
async fn long_the_instance_that_decides_may_die() {
    let mut world = orders(json!({ "mode": "auto", "cooldown_seconds": 0 })).await;
    let mut dice = Dice::new(7);
    for turn in 0..repeats().min(20) {
        let mut other = world.another_server().await;
        let old = primary(&world).await.unwrap();
        world.nodes[old].kill();
        tokio::time::sleep(Duration::from_millis(dice.below(2500))).await;
        world.server.kill9();
        world.client = client_of(&other);
        succeeded(&world, old).await;
        world.nodes[old].restart().await.unwrap();
        steady(&world).await;
        until("it is told once", SOON, async || {
            let path =
                "/v1/events?types=failover.started,failover.completed,primary.changed&limit=200";
            let events = world.client.get(path).await.unwrap()["items"].take();
            let of = |kind| events.as_array().unwrap().iter().filter(move |e| e["type"] == kind);
            let acted =
                decisions(&world).await.into_iter().filter(|d| d["verdict"] == "acted").count();
            let told = (of("failover.completed").count(), acted);
            let wanted = usize::try_from(turn).unwrap() + 1;
            if told == (wanted, wanted) { Ok(()) } else { Err(format!("{told:?}: {events:#}")) }
        })
        .await;
        std::mem::swap(&mut world.server, &mut other);
    }
}

/// Nobody can tell then what others see or do.
#[tokio::test]
async fn nothing_is_done_without_the_database() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let old = primary(&world).await.unwrap();
    let frozen = world.freeze_postgres();
    world.nodes[old].kill();
    tokio::time::sleep(Duration::from_secs(6)).await;
    let replicas = (0..3).filter(|node| *node != old);
    for node in replicas {
        assert!(world.ask(node, &["ROLE"]).starts_with("slave"));
    }
    drop(frozen);
    succeeded(&world, old).await;
}

#[tokio::test]
async fn the_switch_stops_all_automatic_action() {
    let mut world = orders(json!({ "mode": "auto" })).await;
    let off = json!({ "enabled": false, "reason": "the network is being rebuilt" });
    let set = world.client.put("/v1/automation", &off, None).await.unwrap();
    assert_eq!((&set["enabled"], &set["failovers_per_minute"]), (&json!(false), &json!(50)));
    let old = primary(&world).await.unwrap();
    world.nodes[old].kill();
    let refused = decided(&world, "refused").await;
    assert!(
        refused["why"].as_str().unwrap().contains("the network is being rebuilt"),
        "{refused:#}"
    );
    world.client.put("/v1/automation", &json!({ "enabled": true }), None).await.unwrap();
    succeeded(&world, old).await;
}

/// A `PUT` of the spec with some fields otherwise; the plan that came of it, or the refusal.
async fn put(world: &World, change: impl Fn(&mut Value), accept: &[&str]) -> Result<Value, String> {
    let topology = world.client.get(TOPOLOGY).await.unwrap();
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let mut spec = topology["spec"].clone();
    change(&mut spec);
    let body =
        json!({ "spec": spec, "plan": { "accept_hazard": "redundancy_loss", "accept": accept } });
    let plan =
        world.client.put(TOPOLOGY, &body, tag.as_deref()).await.map_err(|e| e.to_string())?;
    Ok(ends(world, &id(&plan), "succeeded", SOON).await)
}

/// What a spec of mode sentinel has beside one of mode replication.
const OF_SENTINELS: [&str; 5] =
    ["sentinels", "quorum", "down_after_ms", "failover_timeout_ms", "parallel_syncs"];

#[tokio::test]
async fn long_a_deployment_moves_off_its_sentinels_and_back() {
    let mut watched = Watched::created(3, 3).await;
    let before = watched.world.client.get(TOPOLOGY).await.unwrap()["spec"].clone();
    let addresses = watched.world.addresses();
    let traffic = Traffic::gentle_to_primary_of(&addresses);
    let off = |spec: &mut Value| {
        let fields = spec.as_object_mut().unwrap();
        OF_SENTINELS.iter().for_each(|field| drop(fields.remove(*field)));
        fields.insert("mode".to_owned(), json!("replication"));
        fields.insert("failover".to_owned(), json!({ "mode": "auto", "cooldown_seconds": 0 }));
    };
    put(&watched.world, off, &[]).await.unwrap();
    for sentinel in 0..3 {
        assert_eq!(watched.named(sentinel), "", "it watches no more");
    }
    let old = primary(&watched.world).await.unwrap();
    let seen = traffic.stop();
    assert_eq!((seen.two, seen.lost.len()), (0, 0), "{seen:?}");
    watched.world.nodes[old].kill();
    let new = succeeded(&watched.world, old).await;
    watched.world.nodes[old].restart().await.unwrap();
    steady(&watched.world).await;

    let traffic = Traffic::gentle_to_primary_of(&addresses);
    put(&watched.world, |spec| *spec = before.clone(), &[]).await.unwrap();
    watched.is_complete();
    let seen = traffic.stop();
    assert_eq!((seen.two, seen.lost.len()), (0, 0), "{seen:?}");
    assert_eq!(watched.named(0), addresses[new]);
}

/// The cluster itself would need more than five seconds.
#[tokio::test]
async fn long_a_cluster_is_helped_before_it_has_noticed() {
    let mut world = World::new().await;
    world
        .add_nodes(6, &[("cluster-node-timeout", "5000"), ("repl-diskless-sync-delay", "0")])
        .await;
    let failover = json!({ "mode": "auto", "assist": true, "cooldown_seconds": 0 });
    world.create_with(world.cluster("orders", 3, 1), "failover", failover).await;
    let traffic = Traffic::gentle(&world.nodes[0].address());
    let old = primary(&world).await.unwrap();
    tokio::time::sleep(Duration::from_secs(1)).await;
    world.nodes[old].kill();
    let killed = Instant::now();
    until("a replica took over", SOON, async || match primary(&world).await {
        Some(new) if new != old => Ok(()),
        other => Err(format!("{other:?}")),
    })
    .await;
    println!("a replica is primary after {:?}", killed.elapsed());
    let decision = decided(&world, "acted").await;
    assert_eq!(decision["suspect"], world.nodes[old].address(), "{decision:#}");
    world.nodes[old].restart().await.unwrap();
    steady(&world).await;
    traffic.stop();
}

#[tokio::test]
async fn a_replica_that_is_barred_from_elections_is_left_to_a_person() {
    let mut world = World::new().await;
    world
        .add_nodes(6, &[("cluster-replica-no-failover", "yes"), ("repl-diskless-sync-delay", "0")])
        .await;
    let failover = json!({ "mode": "auto", "assist": true });
    world.create_with(world.cluster("orders", 3, 1), "failover", failover).await;
    let drill = json!({ "intent": { "kind": "drill", "how": "freeze" } });
    let refusal =
        world.client.post(&format!("{TOPOLOGY}/plans/preview"), &drill).await.unwrap_err();
    assert!(format!("{refusal:?}").contains("barred from elections"), "{refusal:?}");

    let old = primary(&world).await.unwrap();
    world.nodes[old].kill();
    let all = async || json!(decisions(&world).await).to_string();
    until_says("it says why", SOON, all, "by which only a person promotes it").await;
    assert_eq!(primary(&world).await, None);
}

/// Whatever keeps a primary from answering for a while, it leads on.
#[tokio::test]
async fn long_a_primary_that_is_slow_or_comes_back_leads_on() {
    let config = [&[("save", "3600 1"), ("enable-debug-command", "yes")], SETTINGS].concat();
    let mut world = World::with_lone_nodes(3, &config).await;
    let mut body = world.replication("orders", 0..3);
    // Whoever starts it again gets five seconds for that.
    let failover = json!({ "mode": "auto", "grace_seconds": 5, "cooldown_seconds": 0 });
    body["spec"]["failover"] = failover;
    world.create(&body).await;
    let old = primary(&world).await.unwrap();
    let leads_on = async |world: &World, what: &str| {
        steady(world).await;
        let decisions = decisions(world).await;
        let acted = decisions.iter().find(|decision| decision["verdict"] != "refused");
        assert!(acted.is_none(), "{what}: {acted:#?}");
        assert_eq!(primary(world).await, Some(old), "{what}");
    };

    // As it is silent while it deletes a huge key.
    assert_eq!(world.ask(old, &["DEBUG", "SLEEP", "11"]), "OK");
    leads_on(&world, "it was busy").await;

    assert_eq!(world.ask(old, &["DEBUG", "POPULATE", "2000"]), "OK");
    assert_eq!(world.ask(old, &["SAVE"]), "OK");
    world.ask(old, &["CONFIG", "SET", "key-load-delay", "4000"]);
    world.ask(old, &["CONFIG", "REWRITE"]);
    world.nodes[old].restart().await.unwrap();
    leads_on(&world, "it took eight seconds to load its data").await;

    world.ask(old, &["CONFIG", "SET", "key-load-delay", "0"]);
    world.ask(old, &["CONFIG", "REWRITE"]);
    world.kill_nodes([1, 2, 0]);
    tokio::time::sleep(Duration::from_secs(5)).await;
    world.restart_nodes(0..3).await;
    leads_on(&world, "all had been killed at once").await;
}

#[tokio::test]
async fn guard_a_replica_that_was_frozen_for_long_is_not_promoted_even_after_a_restart_of_reeve() {
    let mut world = World::new().await;
    let hasty = [("repl-timeout", "3"), ("repl-ping-replica-period", "1")];
    world.add_lone_nodes(2, &[SETTINGS, &hasty].concat()).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..2), "failover", failover).await;
    let old = primary(&world).await.unwrap();
    let replica = 1 - old;
    assert_eq!(world.ask(old, &["SET", "stock", "9"]), "OK");
    let wait_for = async |world: &World, node, words: &[&str], text: &str| {
        let shows = async || match world.ask(node, words) {
            answer if answer.contains(text) => Ok(()),
            answer => Err(answer),
        };
        until(text, SOON, shows).await;
    };
    wait_for(&world, replica, &["GET", "stock"], "9").await;
    world.nodes[replica].signal(Signal::STOP).unwrap();
    wait_for(&world, old, &["INFO", "replication"], "connected_slaves:0").await;
    assert_eq!(world.ask(old, &["SET", "stock", "0"]), "OK");
    tokio::time::sleep(Duration::from_secs(70)).await;

    world.nodes[old].kill();
    let seen = async || world.get(&format!("{TOPOLOGY}/observation")).await.to_string();
    until_says("it is seen to be dead", SOON, seen, "led_with").await;
    world.server.kill9();
    world.nodes[replica].signal(Signal::CONT).unwrap();
    world.server.restart().await.unwrap();
    let told = async || json!(decisions(&world).await).to_string();
    until_says("the reason", SOON * 2, told, "more than a minute behind").await;
    assert!(world.ask(replica, &["ROLE"]).starts_with("slave"));
}

#[tokio::test]
async fn a_failover_is_called_off_if_the_primary_is_back_before_the_promotion() {
    let mut world = World::with_lone_nodes(3, &[SETTINGS, &[("appendonly", "yes")]].concat()).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let old = primary(&world).await.unwrap();
    assert_eq!(world.ask(old, &["SET", "before", "x"]), "OK");
    until("the replicas have the key", SOON, async || {
        let lacking = (0..3).find(|node| world.ask(*node, &["GET", "before"]) != "x");
        lacking.map_or(Ok(()), |node| Err(node.to_string()))
    })
    .await;
    // The plan cannot record its promotion, as if the database were slow.
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    db.execute("BEGIN; LOCK TABLE marks IN EXCLUSIVE MODE").await.unwrap();
    world.nodes[old].kill();
    let plan = decided(&world, "acted").await["plan"].as_str().unwrap().to_owned();
    world.nodes[old].restart().await.unwrap();
    assert_eq!(world.ask(old, &["SET", "since", "x"]), "OK");
    // Longer than a look is trusted.
    tokio::time::sleep(Duration::from_secs(5)).await;
    db.close().await.unwrap();

    ends(&world, &plan, "failed", SOON).await;
    let plan = world.client.get(&format!("/v1/plans/{plan}")).await.unwrap();
    assert_eq!(plan["error"]["code"], "old_primary_answers", "{plan:#}");
    steady(&world).await;
    assert_eq!(primary(&world).await, Some(old));
    let marks = world.client.get(&format!("{TOPOLOGY}/observation")).await.unwrap();
    assert!(!marks.to_string().contains("deposed"), "{marks:#}");

    world.nodes[old].kill();
    let new = succeeded(&world, old).await;
    assert_eq!(world.ask(new, &["GET", "since"]), "x");
}
