//! Limits and pauses that keep clients from writing.

use std::io::Write;
use std::net::TcpStream;
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::{
    SOON, advises, fill, fill_both, filled_pair, finding_says, first_advises, found, holds,
    is_over, is_seen_with, pair, replace_slowly,
};
use crate::remedies::advice_of;
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, carry_out, delete, is_refused, phase, refused, shards, take_down,
    warns,
};
use crate::support::plans::{ends, id, waits_for};
use crate::support::world::World;
use crate::support::{until, until_says, until_so};

/// The keys come after the plan was made, so that nobody could accept their loss with it.
#[tokio::test]
async fn guard_a_limit_that_would_drop_keys_waits_for_consent_by_its_name() {
    let (world, primary, _) = filled_pair(&[("maxmemory-policy", "allkeys-lru")], 1, 1).await;
    let intent = json!({ "kind": "apply_settings", "settings": { "maxmemory": "5mb" } });
    let body = json!({ "intent": intent, "plan": { "start": false } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    fill(&world, primary, 1000, 10_000);
    world.client.post(&format!("/v1/plans/{plan}/start"), &json!({})).await.unwrap();
    waits_for(&world, &plan, "consent").await;
    let paused = ends(&world, &plan, "paused", SOON).await;
    let hazard = format!("evict:{}", world.nodes[primary].address());
    assert_eq!(paused["hazards"][0]["id"], hazard, "{paused:#}");
    let resume = format!("/v1/plans/{plan}/resume");
    assert!(world.client.post(&resume, &json!({})).await.is_err());
    assert_eq!(world.ask(primary, &["DBSIZE"]), "1000");
    world.client.post(&resume, &json!({ "accept": [hazard] })).await.unwrap();
    ends(&world, &plan, "succeeded", SOON).await;
}

#[tokio::test]
async fn a_spec_with_a_limit_that_would_drop_keys_needs_consent() {
    let (world, primary, _) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    fill(&world, primary, 1000, 10_000);
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    let evict = format!("evict:{}", world.nodes[primary].address());
    for (limit, needed) in [("500mb", json!([])), ("5mb", json!([evict]))] {
        spec["settings"] = json!({ "maxmemory": limit });
        let body = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        assert_eq!(preview["consent_needed"], needed, "{preview:#}");
    }
}

#[tokio::test]
async fn long_a_pause_that_somebody_left_is_told_and_a_wait_for_a_list_is_not() {
    let (world, primary, _) = pair(&[]).await;
    let send = |command: &str| {
        let mut client = TcpStream::connect(world.nodes[primary].address()).unwrap();
        client.write_all(format!("{command}\r\n").as_bytes()).unwrap();
        client
    };
    let _worker = send("BLPOP jobs 0");
    assert_eq!(world.ask(primary, &["CLIENT", "PAUSE", "100000", "WRITE"]), "OK");
    let _writer = send("SET a 1");
    let finding = found(&world, "orders", "paused_writes").await;
    assert_eq!(finding["evidence"]["clients"], 1, "{finding:#}");
}

#[tokio::test]
async fn long_a_failover_command_that_waits_for_a_dead_replica_is_told() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.nodes[replica].signal(Signal::STOP).unwrap();
    fill(&world, primary, 10, 1);
    assert_eq!(world.ask(primary, &["FAILOVER"]), "OK");
    world.nodes[replica].kill();
    first_advises(&world, "paused_writes", "FAILOVER ABORT").await;
}

#[tokio::test]
async fn long_a_replica_that_is_turned_away_is_not_waited_for_without_end() {
    let mut world = World::with(&[("REEVE_WAIT_DEADLINE_MS", "8000")]).await;
    world.add_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..3)).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "default", "-psync", "-sync"]), "OK");
    assert_eq!(world.ask(replicas[0], &["CLIENT", "KILL", "TYPE", "master"]), "1");
    let repair = json!({ "intent": { "kind": "repair" } });
    let plan = id(&world.client.post(PLANS, &repair).await.unwrap());
    let plan = ends(&world, &plan, "failed", SOON).await;
    assert!(plan["error"]["message"].to_string().contains("no replication link"), "{plan:#}");
}

#[tokio::test]
async fn a_limit_that_would_turn_all_new_clients_away_waits_for_consent() {
    let (world, primary, _) = pair(&[]).await;
    let _clients: Vec<TcpStream> =
        (0..30).map(|_| TcpStream::connect(world.nodes[primary].address()).unwrap()).collect();
    let intent = json!({ "kind": "apply_settings", "settings": { "maxclients": "20" } });
    let problem = refused(&world, &json!({ "intent": intent })).await;
    assert_eq!(problem.hazards[0].id, format!("outage:{}", world.nodes[primary].address()));
}

#[tokio::test]
async fn a_policy_that_lets_an_overfull_primary_drop_keys_waits_for_consent() {
    let (world, primary, _) = pair(&[]).await;
    fill(&world, primary, 1000, 10_000);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory", "5mb"]), "OK");
    let settings = json!({ "maxmemory-policy": "allkeys-lru" });
    let body = json!({ "intent": { "kind": "apply_settings", "settings": settings } });
    let problem = refused(&world, &body).await;
    assert_eq!(problem.hazards[0].id, format!("evict:{}", world.nodes[primary].address()));
    // None of its keys expires, so this policy drops none.
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory-policy", "volatile-lru"]), "OK");
    assert_eq!(refused(&world, &body).await.hazards[0].id, problem.hazards[0].id);
}

#[tokio::test]
async fn long_a_policy_that_leaves_a_full_cache_nothing_to_drop_waits_for_consent() {
    let (world, primary, _) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    fill(&world, primary, 1000, 10_000);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory", "8mb"]), "OK");
    for policy in ["noeviction", "volatile-lru"] {
        let settings = json!({ "maxmemory-policy": policy });
        let body = json!({ "intent": { "kind": "apply_settings", "settings": settings } });
        let problem = refused(&world, &body).await;
        assert_eq!(problem.hazards[0].id, format!("outage:{}", world.nodes[primary].address()));
    }
}

#[tokio::test]
async fn long_a_copy_that_a_plan_waits_for_in_vain_is_told_and_can_be_helped() {
    const LIMITS: &str = "client-output-buffer-limit";
    for is_in_spec in [false, true] {
        let small = [(LIMITS, "replica 1mb 1mb 1"), ("repl-backlog-size", "16kb")];
        let (mut world, primary, replica) = pair(&small).await;
        let set = |limits: &str| {
            let intent = json!({ "kind": "apply_settings", "settings": { LIMITS: limits } });
            json!({ "intent": intent, "plan": { "supersede": true } })
        };
        if is_in_spec {
            carry_out(&world, &set(small[0].1)).await;
        }
        let plan = replace_slowly(&mut world, primary, replica).await;
        assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "15000"]), "OK");
        let write = async {
            loop {
                fill(&world, primary, 200, 4000);
                sleep(Duration::from_millis(200)).await;
            }
        };
        let finding = tokio::select! {
            finding = found(&world, "orders", "endless_full_copies") => finding,
            () = write => unreachable!(),
        };
        let (remedy, raised) = (finding["remedy"].to_string(), "replica 268435456 268435456 60");
        assert!(remedy.contains(raised), "{remedy}");
        assert_eq!(remedy.contains("supersede"), is_in_spec, "{remedy}");
        assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "0"]), "OK");
        if is_in_spec {
            carry_out(&world, &set(raised)).await;
        } else {
            assert_eq!(world.ask(primary, &["CONFIG", "SET", LIMITS, raised]), "OK");
            ends(&world, &plan, "succeeded", SOON).await;
        }
        holds(&world, 2, 200).await;
    }
}

#[tokio::test]
async fn long_the_cure_for_one_full_node_suffices_and_limits_no_other() {
    let (world, primary, _) = pair(&[]).await;
    fill(&world, primary, 1000, 10_000);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory", "4mb"]), "OK");
    let remedy = found(&world, "orders", "full_memory").await["remedy"].take();
    assert!(remedy["intent"].is_null(), "{remedy:#}");
    let (_, limit) = remedy["actions"][1]["command"].as_str().unwrap().rsplit_once(' ').unwrap();
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory", limit]), "OK");
    assert_eq!(world.ask(primary, &["SET", "more", "x"]), "OK");
}

#[tokio::test]
async fn long_an_append_only_file_that_cannot_be_begun_is_told() {
    let (world, primary, _) = pair(&[("rdb-key-save-delay", "100000")]).await;
    fill(&world, primary, 30, 1);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "appendonly", "yes"]), "OK");
    let folder = world.nodes[primary].dir().join("appendonlydir");
    std::fs::remove_dir_all(&folder).unwrap();
    std::fs::write(&folder, "").unwrap();
    let finding = found(&world, "orders", "failed_persistence").await;
    assert!(finding["title"].to_string().contains("append-only file"), "{finding:#}");
    assert_eq!(finding["severity"], "warning");
}

#[tokio::test]
async fn long_where_every_node_times_out_it_may_be_reeve_that_is_cut_off() {
    let (mut world, ..) = pair(&[]).await;
    for node in &mut world.nodes {
        node.signal(Signal::STOP).unwrap();
    }
    let finding = found(&world, "orders", "no_primary").await;
    assert!(finding["detail"].to_string().contains("cannot tell"), "{finding:#}");
    assert!(finding["remedy"].to_string().contains("cut off"), "{finding:#}");
}

#[tokio::test]
async fn long_a_replica_that_only_keeps_reeve_out_still_counts_as_a_copy() {
    let (world, _, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "default", "-info"]), "OK");
    finding_says(&world, "unreachable_node", "/detail", "still replicates").await;
    let status = &world.client.get("/v1/topologies/orders").await.unwrap()["status"];
    assert!(status["reason"].to_string().contains("answers with an error (NOPERM"), "{status:#}");
}

#[tokio::test]
async fn long_a_failover_command_whose_successor_died_is_to_be_aborted() {
    let (mut world, primary, replica) = pair(&[]).await;
    // A primary streams to a new replica only after its first acknowledgement.
    fill_both(&world, primary, replica, 1, 1).await;
    world.nodes[replica].signal(Signal::STOP).unwrap();
    fill(&world, primary, 10, 1);
    let port = world.nodes[replica].port().to_string();
    let failover = ["FAILOVER", "TO", "127.0.0.1", &port, "TIMEOUT", "500", "FORCE"];
    assert_eq!(world.ask(primary, &failover), "OK");
    world.nodes[replica].kill();
    first_advises(&world, "no_primary", "FAILOVER ABORT").await;
    assert_eq!(world.ask(primary, &["FAILOVER", "ABORT"]), "OK");
    is_over(&world, "orders", "no_primary").await;
    assert_eq!(world.ask(primary, &["GETDEL", "k10"]), "x");
}

#[tokio::test]
async fn long_an_application_that_cannot_log_in_is_told_of() {
    let (world, primary, _) = pair(&[]).await;
    let application = async {
        loop {
            world.ask(primary, &["AUTH", "shop", "word"]);
            sleep(Duration::from_millis(300)).await;
        }
    };
    let operator = async {
        let finding = found(&world, "orders", "refused_logins").await;
        assert_eq!(finding["evidence"]["node"], world.nodes[primary].address());
        assert_eq!(world.ask(primary, &["ACL", "SETUSER", "shop", "on", ">word"]), "OK");
        is_over(&world, "orders", "refused_logins").await;
    };
    tokio::select! { () = application => {}, () = operator => {} }
}

#[tokio::test]
async fn long_an_application_whose_scripts_a_failover_has_lost_is_told_of() {
    let (world, primary, replica) = pair(&[]).await;
    let digest = world.ask(primary, &["SCRIPT", "LOAD", "return 1"]);
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    let application = async {
        loop {
            world.ask(replica, &["EVALSHA", &digest, "0"]);
            sleep(Duration::from_secs(1)).await;
        }
    };
    let finding = tokio::select! {
        finding = found(&world, "orders", "missing_scripts") => finding,
        () = application => unreachable!("it calls for ever"),
    };
    assert_eq!(finding["evidence"]["node"], world.nodes[replica].address());
}

#[tokio::test]
async fn long_a_setting_that_takes_a_restart_stays_out_of_the_spec_although_all_nodes_have_it() {
    let (mut world, ..) = pair(&[("tcp-backlog", "300")]).await;
    let intent = json!({ "kind": "apply_settings", "settings": { "tcp-backlog": "300" } });
    carry_out(&world, &json!({ "intent": intent })).await;
    world.add_lone_nodes(1, &[]).await;
    achieve(&world, json!({ "kind": "add_replica", "node": world.node_specs().remove(2) })).await;
    assert!(world.ask(2, &["ROLE"]).starts_with("slave"));
}

#[tokio::test]
async fn long_a_memory_limit_that_was_raised_by_hand_is_not_lowered_in_passing() {
    let (mut world, primary, replica) = pair(&[]).await;
    let settings = json!({ "maxmemory": "8mb", "maxmemory-policy": "allkeys-lru" });
    let apply = json!({ "intent": { "kind": "apply_settings", "settings": settings } });
    fill_both(&world, primary, replica, 1, 1).await;
    carry_out(&world, &apply).await;
    let proposal = json!({ "intent": { "kind": "repair" }, "plan": { "start": false } });
    let earlier = id(&world.client.post(PLANS, &proposal).await.unwrap());
    world.tell([primary, replica], &["CONFIG", "SET", "maxmemory", "90mb"]);
    fill(&world, primary, 1500, 10_000);
    world.client.post(&format!("/v1/plans/{earlier}/start"), &json!({})).await.unwrap();
    ends(&world, &earlier, "succeeded", SOON).await;
    let drift = async || found(&world, "orders", "drift").await;
    until_so("the finding offers to keep the limit", SOON, drift, |now| {
        now["remedy"]["intent"]["kind"] == "accept_drift"
    })
    .await;
    world.add_lone_nodes(1, &[]).await;
    let add = json!({ "kind": "add_replica", "node": world.node_specs().remove(2) });
    for intent in [json!({ "kind": "repair" }), add] {
        let plan = carry_out(&world, &json!({ "intent": intent })).await;
        assert!(plan["warnings"].to_string().contains("limit_spared"), "{plan:#}");
    }
    for node in [primary, replica, 2] {
        assert!(world.ask(node, &["CONFIG", "GET", "maxmemory"]).ends_with("94371840"));
    }
    assert_eq!(world.ask(primary, &["DBSIZE"]), "1500");
    assert!(refused(&world, &apply).await.hazards[0].id.starts_with("evict:"));

    world.nodes[primary].kill();
    let repair = json!({ "intent": { "kind": "repair" } });
    warns(&world, &repair, "limit_spared").await;
}

#[tokio::test]
async fn a_demand_for_replicas_counts_for_survival_although_the_spec_does_not_name_it() {
    let (world, _, replica) = pair(&[("min-replicas-to-write", "1")]).await;
    let failure = json!({ "nodes": [world.nodes[replica].address()] });
    until("the loss stops writes", SOON, async || {
        let impact =
            world.client.post(&format!("{TOPOLOGY}/what-if"), &json!({ "fail": failure })).await;
        let impact = impact.unwrap().to_string();
        if impact.contains("min-replicas-to-write") { Ok(()) } else { Err(impact) }
    })
    .await;
}

#[tokio::test]
async fn long_a_pause_is_an_outage_although_its_clients_keep_giving_up() {
    let (world, primary, _) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["CLIENT", "PAUSE", "200000", "WRITE"]), "OK");
    let application = async {
        loop {
            let mut client = TcpStream::connect(world.nodes[primary].address()).unwrap();
            client.write_all(b"INCR orders\r\n").unwrap();
            sleep(Duration::from_millis(2300)).await;
            drop(client);
            sleep(Duration::from_millis(1400)).await;
        }
    };
    let operator = async {
        found(&world, "orders", "paused_writes").await;
        phase(&world, "degraded").await;
        assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["status"]["writes"], "none");
        assert_eq!(world.ask(primary, &["CLIENT", "UNPAUSE"]), "OK");
        phase(&world, "steady").await;
    };
    tokio::select! { () = application => {}, () = operator => {} }
}

#[tokio::test]
async fn long_a_full_primary_that_was_allowed_to_evict_by_hand_goes_on_taking_writes() {
    let (world, primary, _) = pair(&[]).await;
    let settings = json!({ "maxmemory": "20mb", "maxmemory-policy": "noeviction" });
    carry_out(&world, &json!({ "intent": { "kind": "apply_settings", "settings": settings } }))
        .await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]), "OK");
    let write = ["EVAL", "redis.call('SET', redis.call('INCR', 'n'), string.rep('x', 50000))", "0"];
    world.ask(primary, &[&["-r", "600"], &write[..]].concat());
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let answers = world.ask(primary, &[&["-r", "100"], &write[..]].concat());
    assert!(!answers.contains("OOM"), "{answers}");
}

#[tokio::test]
async fn long_a_revert_removes_no_replica_that_the_primary_demands() {
    let (mut world, primary, _) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    let add = json!({ "kind": "add_replica", "node": world.node_specs().remove(2) });
    carry_out(&world, &json!({ "intent": add })).await;
    until("the primary counts the new replica too", SOON, async || {
        let info = world.ask(primary, &["INFO", "replication"]);
        if info.matches("state=online").count() == 2 { Ok(()) } else { Err(info) }
    })
    .await;
    let demand = json!({ "kind": "apply_settings", "settings": { "min-replicas-to-write": "2" } });
    carry_out(&world, &json!({ "intent": demand })).await;
    let problem = refused(&world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(format!("{problem:?}").contains("would take no writes"), "{problem:?}");
}

#[tokio::test]
async fn long_a_primary_that_serves_only_its_open_connections_is_not_called_healthy() {
    let (world, primary, _) = pair(&[]).await;
    let address = world.nodes[primary].address().to_string();
    let mut operator = TcpStream::connect(&address).unwrap();
    operator.write_all(b"CONFIG SET bind 127.0.0.77\r\n").unwrap();
    // The next probe may be this far away.
    sleep(Duration::from_secs(25)).await;
    let finding = found(&world, "orders", "refused_connections").await;
    assert_eq!(finding["evidence"]["node"], address);
    phase(&world, "degraded").await;
    assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["status"]["writes"], "some");
    let host = operator.peer_addr().unwrap().ip();
    operator.write_all(format!("CONFIG SET bind {host}\r\n").as_bytes()).unwrap();
    phase(&world, "steady").await;
    is_over(&world, "orders", "refused_connections").await;
}

#[tokio::test]
async fn long_a_primary_demands_a_new_replica_only_when_that_has_the_data() {
    demands_a_new_replica(&[], json!({ "min-replicas-to-write": "2", "timeout": "900" })).await;
}

#[tokio::test]
async fn long_a_lag_that_switches_the_demand_on_waits_for_the_new_replica_too() {
    let before = [("min-replicas-max-lag", "0"), ("min-replicas-to-write", "2")];
    let after = json!({ "min-replicas-to-write": "2", "min-replicas-max-lag": "10" });
    demands_a_new_replica(&before, after).await;
}

/// A spec adds a second replica along with settings that demand it. The primary accepts writes during the sync.
async fn demands_a_new_replica(before: &[(&str, &str)], settings: Value) {
    let (mut world, primary, _) = filled_pair(before, 50, 1).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    world.add_lone_nodes(1, &[]).await;
    let mut spec = world.replication("orders", 0..3)["spec"].take();
    spec["settings"] = settings;
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan =
        id(&world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await.unwrap());
    waits_for(&world, &plan, "sync").await;
    assert_eq!(world.ask(primary, &["SET", "meanwhile", "x"]), "OK");
    ends(&world, &plan, "succeeded", SOON).await;
    for node in 0..3 {
        assert!(world.ask(node, &["CONFIG", "GET", "min-replicas-to-write"]).ends_with('2'));
        assert!(world.ask(node, &["CONFIG", "GET", "min-replicas-max-lag"]).ends_with("10"));
    }
}

#[tokio::test]
async fn the_config_files_of_nodes_in_use_keep_their_persistence_and_limit() {
    let config = [("maxmemory", "99000000"), ("maxmemory-policy", "allkeys-lfu")];
    let (world, primary, _) = pair(&config).await;
    fill(&world, primary, 1, 1);
    until("the file is as the node runs", SOON, async || {
        let files = world.client.get(&format!("{TOPOLOGY}/config-files")).await.unwrap();
        let file = files["files"][0]["content"].as_str().unwrap();
        let kept = ["appendonly no", "maxmemory 99000000", "maxmemory-policy allkeys-lfu"];
        if kept.iter().all(|line| file.contains(line)) { Ok(()) } else { Err(file.to_owned()) }
    })
    .await;
}

#[tokio::test]
async fn guard_a_limit_that_comes_with_noeviction_evicts_nothing() {
    let (world, primary, _) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    fill(&world, primary, 3000, 10_000);
    let settings = json!({ "maxmemory": "20mb", "maxmemory-policy": "noeviction" });
    let intent = json!({ "kind": "apply_settings", "settings": settings });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    assert_eq!(world.ask(primary, &["DBSIZE"]), "3000");
}

#[tokio::test]
async fn long_what_waits_for_a_stalled_replica_does_not_fill_the_memory() {
    let (mut world, primary, replica) = pair(&[("maxmemory", "20mb")]).await;
    world.nodes[replica].signal(Signal::STOP).unwrap();
    for _ in 0..60 {
        fill(&world, primary, 1, 1 << 20);
    }
    found(&world, "orders", "unreachable_node").await;
    sleep(Duration::from_secs(5)).await;
    assert_eq!(world.get("/v1/findings?rule=full_memory").await["items"], json!([]));
}

#[tokio::test]
async fn long_the_remedy_for_one_node_keeps_the_limits_of_the_others() {
    let (world, primary, replica) = pair(&[("maxclients", "500")]).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory", "50000000"]), "OK");
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxclients", "100"]), "OK");
    let connect = |_| TcpStream::connect(world.nodes[replica].address()).unwrap();
    let _clients: Vec<TcpStream> = (0..90).map(connect).collect();
    let remedy = found(&world, "orders", "clients_near_limit").await["remedy"].take();
    assert_eq!(remedy["intent"]["settings"], json!({ "maxclients": "500" }));
    advises(&world, "unlimited_memory", "maxmemory 50000000").await;
    assert!(found(&world, "orders", "unlimited_memory").await["remedy"]["intent"].is_null());
}

#[tokio::test]
async fn long_replicas_that_cannot_save_either_are_mended_before_their_primary() {
    let (world, primary, replica) = pair(&[]).await;
    for node in [replica, primary] {
        assert_eq!(world.ask(node, &["CONFIG", "SET", "save", "3600 1"]), "OK");
        super::save(&world, node).await;
        let snapshot = world.nodes[node].dir().join("dump.rdb");
        std::fs::remove_file(&snapshot).unwrap();
        std::fs::create_dir(snapshot).unwrap();
        world.ask(node, &["BGSAVE"]);
    }
    let address = world.nodes[replica].address();
    let open = async || world.get("/v1/findings?open=true").await.to_string();
    until_says("the replica is named", SOON, open, &format!("do it on {address} first")).await;
    let settings = json!({ "stop-writes-on-bgsave-error": "no" });
    let body = json!({ "intent": { "kind": "apply_settings", "settings": settings } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    assert_eq!(preview["steps"][0]["key"], format!("configure:{address}"));
    carry_out(&world, &body).await;
    fill_both(&world, primary, replica, 1, 1).await;
}

#[tokio::test]
async fn long_nodes_in_one_folder_get_an_append_only_file_only_with_consent() {
    let (world, primary, replica) = pair(&[("enable-protected-configs", "yes")]).await;
    let settings = json!({ "kind": "apply_settings", "settings": { "appendonly": "yes" } });
    let hazards = async || {
        let (path, body) = (format!("{PLANS}/preview"), json!({ "intent": settings }));
        world.client.post(&path, &body).await.unwrap()["hazards"].take()
    };
    assert_eq!(hazards().await, json!([]));
    let dir = world.nodes[primary].dir().display().to_string();
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "dir", &dir]), "OK");
    let finding = found(&world, "orders", "shared_data_file").await;
    assert!(finding["detail"].to_string().contains("dump.rdb"), "{finding:#}");
    assert!(finding["remedy"].to_string().contains("BGSAVE once the others"), "{finding:#}");

    assert_eq!(world.ask(replica, &["CONFIG", "SET", "dbfilename", "other.rdb"]), "OK");
    is_over(&world, "orders", "shared_data_file").await;
    let hazards = hazards().await;
    assert_eq!(hazards[0]["kind"], "data_loss", "{hazards:#}");
    assert!(hazards[0]["why"].to_string().contains("`dir` of its own"), "{hazards:#}");
}

#[tokio::test]
async fn too_few_replicas_for_writes_are_warned_of_in_a_forced_failover_and_an_adoption() {
    let (mut world, primary, replica) = pair(&[("min-replicas-to-write", "1")]).await;
    take_down(&mut world, primary).await;
    let body = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&world, &body, "too_few_replicas").await;

    delete(&world).await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    let body = json!({ "name": "orders", "seeds": [world.nodes[replica].address()] });
    let preview = world.client.post("/v1/adoptions/preview", &body).await.unwrap();
    assert!(preview["warnings"].to_string().contains("NOREPLICAS"), "{preview:#}");
}

#[tokio::test]
async fn protected_mode_without_a_password_needs_consent() {
    let (world, primary, _) = pair(&[("protected-mode", "no")]).await;
    let intent = json!({ "kind": "apply_settings", "settings": { "protected-mode": "yes" } });
    let body = json!({ "intent": intent });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    let outage = format!("outage:{}", world.nodes[primary].address());
    assert_eq!(preview["consent_needed"], json!([outage]));
}

#[tokio::test]
async fn guard_a_backlog_that_would_displace_the_keys_waits_for_consent() {
    let (world, primary, _) = pair(&[("maxmemory", "40mb")]).await;
    fill(&world, primary, 1000, 10_000);
    let set = |settings| json!({ "intent": { "kind": "apply_settings", "settings": settings } });
    for (policy, hazard) in [("noeviction", "outage"), ("allkeys-lru", "evict")] {
        assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory-policy", policy]), "OK");
        let problem = refused(&world, &set(json!({ "repl-backlog-size": "35mb" }))).await;
        assert_eq!(problem.hazards[0].id, format!("{hazard}:{}", world.nodes[primary].address()));
    }
    carry_out(&world, &set(json!({ "repl-backlog-size": "35mb", "maxmemory": "80mb" }))).await;
    let problem = refused(&world, &set(json!({ "maxmemory": "40mb" }))).await;
    assert!(problem.hazards[0].why.contains("repl-backlog-size"), "{problem:?}");
}

#[tokio::test]
async fn long_a_buffer_limit_that_has_lost_its_unit_needs_consent() {
    let (world, ..) = pair(&[]).await;
    for (name, value, consents) in [
        ("client-output-buffer-limit", "normal 256 64 60", 2),
        ("client-output-buffer-limit", "normal 0 0 0 pubsub 32mb 8 60", 2),
        ("cluster-link-sendbuf-limit", "100", 2),
        ("client-output-buffer-limit", "normal 256mb 64mb 60", 0),
        ("maxmemory-clients", "10%", 0),
    ] {
        let body = json!({ "intent": { "kind": "apply_settings", "settings": { name: value } } });
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        assert_eq!(preview["consent_needed"].as_array().unwrap().len(), consents, "{preview:#}");
    }
}

#[tokio::test]
async fn the_former_name_of_a_setting_is_guarded_like_the_current_one() {
    let (world, primary, replica) = pair(&[]).await;
    let set = |name: &str, value: &str| json!({ "intent": { "kind": "apply_settings", "settings": { name: value } } });
    let problem = refused(&world, &set("min-slaves-to-write", "2")).await;
    assert_eq!(problem.code.as_deref(), Some("consent_required"), "{problem:?}");

    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["settings"] = json!({ "min-slaves-to-write": "1" });
    super::put(&world, &spec).await;
    assert_eq!(world.client.get(TOPOLOGY).await.unwrap()["spec"]["settings"], spec["settings"]);
    carry_out(&world, &set("min-replicas-to-write", "0")).await;
    let settings = world.client.get(TOPOLOGY).await.unwrap()["spec"]["settings"].take();
    assert_eq!(settings, json!({ "min-slaves-to-write": "0" }));
    for node in [primary, replica] {
        assert!(world.ask(node, &["CONFIG", "GET", "min-replicas-to-write"]).ends_with('0'));
    }
}

#[tokio::test]
async fn long_a_cluster_that_demands_replicas_for_writes_is_dissolved() {
    let config = [("min-replicas-to-write", "1"), ("appendonly", "yes")];
    let world = World::with_cluster(6, 3, 1, &config).await;
    for key in ["a", "b", "c"] {
        world.answers(0, &["-c", "SET", key, "x"], "OK", SOON).await;
    }
    for node in 0..6 {
        holds(&world, node, 1).await;
    }
    let accept: Vec<_> = world.nodes.iter().map(|n| format!("flush:{}", n.address())).collect();
    let body = json!({ "intent": { "kind": "dissolve" }, "plan": { "accept": accept } });
    let plan = id(&world.client.post(PLANS, &body).await.unwrap());
    let warnings = ends(&world, &plan, "succeeded", SOON).await["warnings"].to_string();
    assert!(!warnings.contains("keys_in_files"), "{warnings}");
    for node in 0..6 {
        assert_eq!(world.ask(node, &["DBSIZE"]), "0");
        assert!(world.ask(node, &["CONFIG", "GET", "min-replicas-to-write"]).ends_with('1'));
    }
}

#[tokio::test]
async fn guard_keys_that_a_smaller_successor_evicts_are_counted_and_their_last_copy_is_spared() {
    let config = [("appendonly", "yes"), ("maxmemory-policy", "allkeys-lru")];
    let (mut world, primary, replica) = pair(&config).await;
    fill(&world, primary, 2000, 10_000);
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxmemory", "10mb"]), "OK");
    for node in [primary, replica] {
        is_seen_with(&world, node, 2000).await;
    }
    world.nodes[primary].kill();
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    // The first look may come while it is still evicting.
    until("the evicted keys are counted", SOON, async || {
        let finding = found(&world, "orders", "evicted_keys").await;
        let evicted = finding["evidence"]["evicted"].as_u64();
        if evicted > Some(100) { Ok(()) } else { Err(finding.to_string()) }
    })
    .await;
    advises(&world, "unreachable_node", "its successor has evicted").await;
}

fn apply(name: &str, value: &str) -> Value {
    json!({ "intent": { "kind": "apply_settings", "settings": { name: value } } })
}

#[tokio::test]
async fn long_a_revert_to_a_limit_that_the_data_has_outgrown_needs_consent() {
    let (world, primary, _) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    for limit in ["5mb", "500mb"] {
        carry_out(&world, &apply("maxmemory", limit)).await;
    }
    fill(&world, primary, 1000, 10_000);
    let mut body = json!({ "intent": { "kind": "revert", "version": 2 } });
    let hazard = format!("evict:{}", world.nodes[primary].address());
    assert_eq!(refused(&world, &body).await.hazards[0].id, hazard);
    assert_eq!(world.ask(primary, &["DBSIZE"]), "1000");
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory-policy", "noeviction"]), "OK");
    let hazard = hazard.replace("evict", "outage");
    assert_eq!(refused(&world, &body).await.hazards[0].id, hazard);
    body["plan"] = json!({ "accept": [hazard] });
    carry_out(&world, &body).await;
}

#[tokio::test]
async fn long_members_that_were_told_to_ignore_a_failed_snapshot_go_on_doing_so() {
    let cases = [("stop-writes-on-bgsave-error", "yes", "no", false), ("save", "900 1", "", true)];
    for (name, strict, eased, is_primary) in cases {
        let (mut world, primary, replica) = pair(&[("save", "3600 1")]).await;
        let node = if is_primary { primary } else { replica };
        carry_out(&world, &apply(name, strict)).await;
        world.tell(0..2, &["CONFIG", "SET", name, eased]);
        super::save(&world, node).await;
        let snapshot = world.nodes[node].dir().join("dump.rdb");
        std::fs::remove_file(&snapshot).unwrap();
        std::fs::create_dir(snapshot).unwrap();
        world.ask(node, &["BGSAVE"]);
        until("the snapshot fails", SOON, async || {
            match world.ask(node, &["INFO", "persistence"]) {
                info if info.contains("rdb_last_bgsave_status:err") => Ok(()),
                info => Err(info),
            }
        })
        .await;
        carry_out(&world, &apply("hz", "20")).await;
        fill_both(&world, primary, replica, 10, 1).await;
        world.add_lone_nodes(1, &[]).await;
        achieve(&world, json!({ "kind": "add_replica", "node": world.node_specs()[2] })).await;
        let is_strict = |node| world.ask(node, &["CONFIG", "GET", name]).ends_with(strict);
        assert_eq!([0, 1, 2].map(is_strict), [false, false, true]);
        let outage = format!("outage:{}", world.nodes[node].address());
        for stops_writes in [apply(name, strict), apply("appendonly", "yes")] {
            let problem = refused(&world, &stops_writes).await;
            assert!(problem.hazards.iter().any(|hazard| hazard.id == outage), "{problem}");
        }
    }
}

#[tokio::test]
async fn long_a_replica_that_is_cut_off_or_copying_does_not_meet_a_demand() {
    let (world, primary, replica) = pair(&[]).await;
    let set = |name: &str, value: &str| json!({ "intent": { "kind": "apply_settings", "settings": { name: value } } });
    let demand = set("min-replicas-to-write", "1");
    fill_both(&world, primary, replica, 500, 1).await;
    carry_out(&world, &demand).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "min-replicas-to-write", "0"]), "OK");
    let preview = world.client.post(&format!("{PLANS}/preview"), &set("hz", "20")).await.unwrap();
    assert!(!preview["steps"].to_string().contains("min-replicas-to-write"), "{preview:#}");
    assert!(preview["warnings"].to_string().contains("limit_spared"), "{preview:#}");

    // The backlog overflows, so that the replica needs a full copy.
    fill(&world, primary, 500, 10_000);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]), "OK");
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", ""]), "OK");
    world.mentions(primary, &["INFO", "replication"], "wait_bgsave", SOON).await;
    is_refused(&world, &demand, "fewer replicas in sync").await;
}

#[tokio::test]
async fn long_a_new_node_gets_the_raised_limit_of_its_own_shard() {
    let mut world = World::with_nodes(3).await;
    let settings = json!({ "maxmemory": "8mb" });
    world.create_with(world.cluster("orders", 3, 0), "settings", settings).await;
    let led = shards(&world).await;
    for (shard, key, limit) in [(0, "b", "30000000"), (2, "a", "60000000")] {
        assert_eq!(world.ask(led[shard].0, &["CONFIG", "SET", "maxmemory", limit]), "OK");
        assert_eq!(world.ask(led[shard].0, &["SETRANGE", key, "9999999", "x"]), "10000000");
    }
    world.add_nodes(2, &[]).await;
    for (node, shard, limit) in [(3, "2", "60000000"), (4, "1", "8388608")] {
        let add =
            json!({ "kind": "add_replica", "shard": shard, "node": world.node_specs()[node] });
        carry_out(&world, &json!({ "intent": add })).await;
        assert!(world.ask(node, &["CONFIG", "GET", "maxmemory"]).ends_with(limit));
    }
}

#[tokio::test]
async fn long_drift_is_to_wait_while_the_primary_is_down() {
    let (mut world, primary, replica) = pair(&[]).await;
    let set = json!({ "kind": "apply_settings", "settings": { "hz": "20" } });
    carry_out(&world, &json!({ "intent": set })).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "hz", "30"]), "OK");
    found(&world, "orders", "drift").await;
    world.nodes[primary].kill();
    advises(&world, "drift", "follow `no_primary` first").await;
}

#[tokio::test]
async fn long_a_drain_warns_if_only_a_cut_off_replica_would_be_left_for_the_minimum() {
    let world = super::trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "min-replicas-to-write", "1"]), "OK");
    assert_eq!(world.ask(replicas[0], &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(replicas[0], &["CLIENT", "KILL", "TYPE", "master"]);
    found(&world, "orders", "cut_off_replica").await;
    let drain =
        json!({ "intent": { "kind": "drain", "node": world.nodes[replicas[1]].address() } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &drain).await.unwrap();
    for code in ["drained_not_survived", "no_replica_outside"] {
        assert!(preview["warnings"].to_string().contains(code), "{preview:#}");
    }
}

#[tokio::test]
async fn long_a_plan_that_waits_for_a_person_does_not_hide_paused_writes() {
    let (world, primary, replica) = pair(&[]).await;
    super::await_restart(&world, replica).await;
    assert_eq!(world.ask(primary, &["CLIENT", "PAUSE", "60000", "WRITE"]), "OK");
    let mut writer = TcpStream::connect(world.nodes[primary].address()).unwrap();
    writer.write_all(b"SET held 1\r\n").unwrap();
    let status = async || world.get(TOPOLOGY).await["status"].take();
    until_so("the pause is told", SOON, status, |now| now["writes"] == "none").await;
}

#[tokio::test]
async fn long_the_cure_for_full_buffers_ends_a_subscriber_that_does_not_read() {
    let (world, primary, _) = pair(&[("maxmemory", "8mb")]).await;
    let mut subscriber = TcpStream::connect(world.nodes[primary].address()).unwrap();
    subscriber.write_all(b"SUBSCRIBE news\r\n").unwrap();
    let publish = "redis.call('PUBLISH', 'news', string.rep('x', 1000000))";
    until("writes are refused", SOON, async || {
        world.ask(primary, &["EVAL", publish, "0"]);
        let answer = world.ask(primary, &["SET", "more", "x"]);
        if answer.contains("OOM") { Ok(()) } else { Err(answer) }
    })
    .await;
    let remedy = advice_of(&found(&world, "orders", "full_memory").await);
    let limits = remedy.split('"').nth(1).unwrap();
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "client-output-buffer-limit", limits]), "OK");
    world.ask(primary, &["PUBLISH", "news", "x"]);
    is_over(&world, "orders", "full_memory").await;
    assert_eq!(world.ask(primary, &["SET", "more", "x"]), "OK");
}

#[tokio::test]
async fn long_full_syncs_that_succeed_and_are_needed_again_at_once_are_reported() {
    let (world, primary, _) = pair(&[("client-output-buffer-limit", "replica 2mb 2mb 60")]).await;
    let write = async {
        loop {
            fill(&world, primary, 1, 3_000_000);
            sleep(Duration::from_secs(3)).await;
        }
    };
    let is_told = until("it is told while the replica is online", SOON, async || {
        let finding = found(&world, "orders", "endless_full_copies").await;
        let is_online = finding["detail"].to_string().contains("complete them");
        if is_online { Ok(finding) } else { Err(finding.to_string()) }
    });
    let finding = tokio::select! {
        finding = is_told => finding,
        () = write => unreachable!(),
    };
    carry_out(&world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    is_over(&world, "orders", "endless_full_copies").await;
}

#[tokio::test]
async fn long_a_revert_asks_before_it_demands_a_replica_that_is_locked_out_or_dead() {
    let (mut world, primary, replica) = pair(&[]).await;
    for least in ["1", "0"] {
        carry_out(&world, &apply("min-replicas-to-write", least)).await;
    }
    let hazard = format!("outage:{}", world.nodes[primary].address());
    let revert = json!({ "intent": { "kind": "revert", "version": 2 } });
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "unwanted"]), "OK");
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    phase(&world, "degraded").await;
    is_refused(&world, &revert, &hazard).await;

    world.nodes[replica].kill();
    found(&world, "orders", "unreachable_node").await;
    is_refused(&world, &revert, &hazard).await;
}

/// Version 2 demands both replicas. Then the demand is lifted, and a fourth node replaces the primary or a replica.
/// Returns the primary of version 2, and a replica that is in both versions.
async fn replaced_since_demand(replaces_primary: bool) -> (World, usize, usize) {
    let mut world = super::trio().await;
    for least in ["2", "0"] {
        carry_out(&world, &apply("min-replicas-to-write", least)).await;
    }
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 5, 1);
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    let node = world.nodes[if replaces_primary { primary } else { replicas[0] }].address();
    let intent =
        json!({ "kind": "replace_node", "node": node, "with": world.node_specs().remove(3) });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } }))
        .await;
    (world, primary, replicas[1])
}

#[tokio::test]
async fn long_a_revert_that_demands_replicas_does_not_count_one_that_it_removes() {
    let (mut world, primary, replica) = replaced_since_demand(false).await;
    world.nodes[replica].kill();
    found(&world, "orders", "unreachable_node").await;
    let problem = refused(&world, &json!({ "intent": { "kind": "revert", "version": 2 } })).await;
    let hazards: Vec<_> = problem.hazards.iter().map(|hazard| hazard.id.clone()).collect();
    assert_eq!(hazards, [format!("outage:{}", world.nodes[primary].address())], "{problem:?}");
}

#[tokio::test]
async fn long_a_revert_that_brings_the_demanded_replicas_back_is_no_outage() {
    for replaces_primary in [false, true] {
        let (world, ..) = replaced_since_demand(replaces_primary).await;
        let revert = json!({ "kind": "revert", "version": 2 });
        carry_out(&world, &json!({ "intent": revert, "plan": { "accept_hazard": "write_pause" } }))
            .await;
        let primary = shards(&world).await[0].0;
        assert!(world.ask(primary, &["CONFIG", "GET", "min-replicas-to-write"]).ends_with('2'));
        world.answers(primary, &["SET", "a", "1"], "OK", SOON).await;
    }
}
