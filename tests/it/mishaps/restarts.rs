//! Nodes that start again with less than they had.

use std::time::Duration;

use chrono::{DateTime, Utc};
use reeve::servers::Signal;
use serde_json::json;
use sqlx::{Connection, PgConnection};

use super::{
    SOON, advises, fill, fill_both, filled_pair, filled_trio, finding_says, first_advises,
    force_failover, found, holds, is_over, is_seen_with, pair, returns_with, save, trio,
};
use crate::remedies::advice_of;
use crate::support::orders::{PLANS, TOPOLOGY, begin_until, carry_out, phase, shards};
use crate::support::plans::{ends, id, waits_for};
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{until, until_so};

#[tokio::test]
async fn long_a_write_after_a_restart_does_not_hide_that_the_keys_are_gone() {
    let (mut world, primary, _) = pair(&[]).await;
    fill(&world, primary, 1000, 10);
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.crash_node(primary).await;
    assert_eq!(world.ask(primary, &["SET", "first", "x"]), "OK");
    let finding = found(&world, "orders", "emptied_primary").await;
    assert_eq!(finding["evidence"]["keys_before"], 1000, "{finding:#}");
    assert_eq!(world.ask(primary, &["DEL", "first"]), "1");
    fill(&world, primary, 1000, 10);
    is_over(&world, "orders", "emptied_primary").await;
}

#[tokio::test]
async fn long_nobody_is_told_to_start_a_dead_primary_whose_replica_has_its_keys() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 100, 10);
    until("the replica has them", SOON, async || match world.ask(replica, &["DBSIZE"]).as_str() {
        "100" => Ok(()),
        keys => Err(keys.to_owned()),
    })
    .await;
    world.nodes[primary].kill();
    let finding = found(&world, "orders", "no_primary").await;
    let remedy = advice_of(&finding);
    assert!(remedy.starts_with("Force a failover"), "{remedy}");
    assert_eq!(finding["remedy"]["intent"]["method"], "force", "{remedy}");
    assert!(remedy.contains("only after a replica has taken over"), "{remedy}");
}

#[tokio::test]
async fn long_a_replication_whose_primary_is_dead_is_adopted_and_failed_over() {
    let mut world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    let (old, behind, ahead) = (0, 1, 2);
    let port = world.nodes[old].port().to_string();
    fill(&world, old, 100, 1);
    for replica in [behind, ahead] {
        assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.1", &port]), "OK");
        holds(&world, replica, 100).await;
    }
    assert_eq!(world.ask(behind, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(behind, &["CLIENT", "KILL", "TYPE", "master"]);
    fill_both(&world, old, ahead, 200, 1).await;
    let seeds = [behind, ahead].map(|node| world.nodes[node].address());
    let adoption = json!({ "name": "orders", "seeds": seeds });

    world.nodes[old].signal(Signal::STOP).unwrap();
    let refusal = world.client.post("/v1/adoptions", &adoption).await.unwrap_err().to_string();
    assert!(refusal.contains(&format!("although {} is connected", seeds[1])), "{refusal}");

    world.nodes[old].kill();
    assert_eq!(world.ask(behind, &["CONFIG", "SET", "masterauth", ""]), "OK");
    let adopted = world.client.post("/v1/adoptions", &adoption).await.unwrap().to_string();
    assert!(adopted.contains("Do not just start it"), "{adopted}");
    assert!(adopted.contains("name all of them as seeds"), "{adopted}");
    advises(&world, "no_primary", &format!("{} takes over", seeds[1])).await;
    let intent = json!({ "kind": "failover", "method": "force" });
    let accept = [format!("lost_writes:{}", world.nodes[old].address())];
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    assert_eq!(world.ask(ahead, &["SET", "after", "x"]), "OK");
    holds(&world, behind, 201).await;
    returns_with(&mut world, old, 201).await;
}

#[tokio::test]
async fn long_a_replica_that_comes_back_empty_and_follows_the_dead_primary_is_repaired() {
    let (mut world, old, heir, late) = filled_trio(100).await;
    world.nodes[late].kill();
    let _ = std::fs::remove_file(world.nodes[late].dir().join("dump.rdb"));
    force_failover(&mut world, old, heir).await;
    world.nodes[late].restart().await.unwrap();
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(&world, late, 100).await;
}

#[tokio::test]
async fn guard_after_a_power_cut_a_replica_with_an_old_snapshot_does_not_take_over() {
    let mut world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let mut orders = world.replication("orders", 0..2);
    orders["spec"]["failover"] = json!({ "mode": "auto" });
    world.create(&orders).await;
    let primary = shards(&world).await[0].0;
    let replica = 1 - primary;
    fill_both(&world, primary, replica, 100, 1).await;
    assert_eq!(world.ask(replica, &["SAVE"]), "OK");
    fill(&world, primary, 500, 1);
    assert_eq!(world.ask(primary, &["SAVE"]), "OK");
    world.server.kill9();
    world.kill_nodes([replica, primary]);
    world.nodes[replica].restart().await.unwrap();
    world.server.restart().await.unwrap();
    let remedy = advice_of(&found(&world, "orders", "no_primary").await);
    assert!(remedy.contains("only the 100 keys that its files had"), "{remedy}");
    world.nodes[primary].restart().await.unwrap();
    holds(&world, replica, 500).await;
}

#[tokio::test]
async fn long_keys_that_expired_while_a_primary_was_down_are_no_loss() {
    let (mut world, primary, replica) = pair(&[("appendonly", "yes")]).await;
    let script = "for n = 1, 1000 do redis.call('SET', 'session' .. n, 'x', 'EX', 6) end";
    fill(&world, primary, 10, 1);
    world.ask(primary, &["EVAL", script, "0"]);
    holds(&world, replica, 1010).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.nodes[primary].kill();
    tokio::time::sleep(Duration::from_secs(4)).await;
    world.nodes[primary].restart().await.unwrap();
    holds(&world, replica, 10).await;
    phase(&world, "steady").await;
    assert_eq!(world.get("/v1/findings?rule=emptied_primary").await["items"], json!([]));
}

#[tokio::test]
async fn long_snapshots_alone_are_a_risk_for_the_replicas_too() {
    // This policy does not make it a cache, since its keys have no TTL.
    let (world, primary, _) =
        pair(&[("save", "3600 1"), ("maxmemory-policy", "volatile-lru")]).await;
    fill(&world, primary, 10, 1);
    finding_says(&world, "no_persistence", "/detail", "after its last snapshot").await;
}

#[tokio::test]
async fn long_a_node_without_the_append_only_file_of_the_others_is_warned_of_as_it_joins_and_leads()
{
    let (mut world, primary, _) = pair(&[("appendonly", "yes")]).await;
    fill(&world, primary, 10, 1);
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    let node = world.node_specs().remove(2);
    let plan =
        carry_out(&world, &json!({ "intent": { "kind": "add_replica", "node": node } })).await;
    assert!(plan["warnings"].to_string().contains("replica_differs"), "{plan:#}");
    let failover = json!({ "kind": "failover", "to": world.nodes[2].address() });
    carry_out(&world, &json!({ "intent": failover, "plan": { "accept_hazard": "write_pause" } }))
        .await;
    assert_eq!(found(&world, "orders", "no_persistence").await["severity"], "warning");
}

#[tokio::test]
async fn guard_a_crash_before_the_first_append_only_file_is_complete_loses_no_snapshot() {
    let (world, primary, _) = pair(&[]).await;
    crash_while_appending_begins(world, primary).await;
}

#[tokio::test]
async fn long_a_crash_while_appending_is_switched_on_again_loads_no_old_file() {
    let (world, primary, _) = pair(&[("appendonly", "yes")]).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "appendonly", "no"]), "OK");
    assert_eq!(world.ask(primary, &["CONFIG", "REWRITE"]), "OK");
    crash_while_appending_begins(world, primary).await;
}

async fn crash_while_appending_begins(mut world: World, primary: usize) {
    fill(&world, primary, 100, 1);
    save(&world, primary).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "50000"]), "OK");
    let intent = json!({ "kind": "apply_settings", "settings": { "appendonly": "yes" } });
    let plan = id(&world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap());
    until("the primary writes its file", SOON, async || {
        match world.ask(primary, &["INFO", "persistence"]) {
            info if info.contains("aof_rewrite_in_progress:1") => Ok(()),
            info => Err(info),
        }
    })
    .await;
    waits_for(&world, &plan, "sync").await;
    world.crash_node(primary).await;
    holds(&world, primary, 100).await;
    ends(&world, &plan, "succeeded", SOON).await;
    world.crash_node(primary).await;
    assert!(world.ask(primary, &["INFO", "persistence"]).contains("aof_enabled:1"));
    holds(&world, primary, 100).await;
}

#[tokio::test]
async fn long_keys_that_are_gone_are_told_of_although_reeve_was_restarted_during_the_outage() {
    let (mut world, primary, replica) = filled_pair(&[("save", "")], 500, 1).await;
    // Reeve has to see the keys.
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.kill_nodes([replica, primary]);
    found(&world, "orders", "no_primary").await;
    world.crash_server().await;
    world.nodes[primary].restart().await.unwrap();
    found(&world, "orders", "emptied_primary").await;
}

#[tokio::test]
async fn long_an_outage_of_all_nodes_begins_when_they_went_silent() {
    let (mut world, primary, replica) = pair(&[("save", "")]).await;
    fill(&world, primary, 500, 1);
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.kill_nodes([replica, primary]);
    found(&world, "orders", "no_primary").await;
    world.nodes[primary].restart().await.unwrap();
    until("the incident covers the outage", SOON, async || {
        let all = world.client.get("/v1/incidents").await.unwrap();
        let time = |name: &str| all["items"][0][name].as_str()?.parse::<DateTime<Utc>>().ok();
        let lasted = time("ended_at").zip(time("began_at")).map(|(ended, began)| ended - began);
        if lasted.is_some_and(|lasted| lasted.num_seconds() >= 8) {
            Ok(())
        } else {
            Err(all.to_string())
        }
    })
    .await;
}

#[tokio::test]
async fn long_a_forced_failover_to_a_replica_that_is_behind_its_sibling_says_so() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(world.ask(replicas[0], &["CONFIG", "SET", "masterauth", "refused"]), "OK");
    assert_eq!(world.ask(replicas[0], &["CLIENT", "KILL", "TYPE", "master"]), "1");
    fill_both(&world, primary, replicas[1], 10, 1).await;
    world.nodes[primary].kill();
    for (to, is_behind) in [(replicas[0], true), (replicas[1], false)] {
        let intent =
            json!({ "kind": "failover", "method": "force", "to": world.nodes[to].address() });
        let preview =
            world.client.post(&format!("{PLANS}/preview"), &json!({ "intent": intent })).await;
        let warnings = preview.unwrap()["warnings"].to_string();
        assert_eq!(warnings.contains("successor_behind"), is_behind, "{warnings}");
    }
}

#[tokio::test]
async fn nobody_is_told_to_empty_nodes_that_came_back_at_other_addresses() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.kill_nodes([primary, replica]);
    // After a start from append-only files, each has a history of its own.
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 2, 101, 1);
    fill(&world, 3, 100, 1);
    let follow = |node: usize| {
        world.follow(3, node);
    };
    follow(primary);
    let spec = world.replication("orders", 2..4)["spec"].take();
    let (body, tag) = (json!({ "spec": spec }), world.client.etag(TOPOLOGY).await.unwrap());
    let put = async || world.client.put(TOPOLOGY, &body, tag.as_deref()).await;
    let problem = format!("{:?}", put().await.unwrap_err());
    assert!(problem.contains("do not empty it") && !problem.contains("FLUSHALL"), "{problem}");
    follow(2);
    holds(&world, 3, 101).await;
    ends(&world, &id(&put().await.unwrap()), "succeeded", SOON).await;
    holds(&world, 2, 101).await;
}

#[tokio::test]
async fn long_of_two_replicas_of_an_emptied_primary_the_newer_one_is_named() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    for (replica, keys) in replicas.iter().zip([200, 300]) {
        fill_both(&world, primary, *replica, keys, 1).await;
        assert_eq!(world.ask(*replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
        world.ask(*replica, &["CLIENT", "KILL", "TYPE", "master"]);
    }
    phase(&world, "degraded").await;
    world.crash_node(primary).await;
    let [stale, newer] = [0, 1].map(|n| world.nodes[replicas[n]].address());
    first_advises(&world, "emptied_primary", &newer).await;
    let body = json!({ "intent": { "kind": "failover", "method": "force", "to": stale } });
    until("a preview warns", SOON, async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await;
        let warnings = preview.map_err(|error| error.to_string())?["warnings"].to_string();
        if warnings.contains("successor_behind") { Ok(()) } else { Err(warnings) }
    })
    .await;
}

#[tokio::test]
async fn long_a_crash_that_undoes_a_few_writes_is_told_of_and_a_clean_restart_is_not() {
    let (mut world, primary, replica) = pair(&[("save", "3600 1")]).await;
    fill(&world, primary, 1000, 1);
    // Reeve has to see the writes, here and below.
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.ask(primary, &["SHUTDOWN"]);
    world.crash_node(primary).await;
    holds(&world, primary, 1000).await;
    assert_eq!(world.ask(primary, &["SET", "last", "x"]), "OK");
    holds(&world, replica, 1001).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.client.get("/v1/findings?rule=lost_data").await.unwrap()["items"], json!([]));

    world.crash_node(primary).await;
    finding_says(&world, "lost_data", "/detail", "from 1001 keys to 1000").await;
}

#[tokio::test]
async fn long_a_flush_is_told_of_even_after_a_restart_of_reeve() {
    let (mut world, primary, _) = pair(&[]).await;
    fill(&world, primary, 2000, 1);
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.ask(primary, &["FLUSHALL"]), "OK");
    let finding = found(&world, "orders", "lost_data").await;
    assert_eq!(finding["evidence"]["keys_before"], 2000, "{finding:#}");
    world.crash_server().await;
    let restarted = reeve::clock::now();
    until("it is still open", SOON, async || {
        let open = found(&world, "orders", "lost_data").await;
        let seen: DateTime<Utc> = open["last_seen_at"].as_str().unwrap().parse().unwrap();
        let is_kept = open["id"] == finding["id"] && (seen - restarted).num_seconds() > 8;
        if is_kept { Ok(()) } else { Err(open.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn a_topology_that_nobody_can_keep_is_not_called_steady() {
    let (mut world, ..) = pair(&[]).await;
    phase(&world, "steady").await;
    assert!(world.server.sigterm().await.unwrap().success());
    // The last look is years old, and writes fail as on a full disk.
    let sql = r#"
        UPDATE topologies SET observed_at = '2020-01-01',
            observation = regexp_replace(observation::text, '"observed_at": "\d{4}-\d\d-\d\d', '"observed_at": "2020-01-01', 'g')::jsonb;
        ALTER TABLE leases ADD CHECK (holder IS NULL) NOT VALID"#;
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    sqlx::raw_sql(sql).execute(&mut database).await.unwrap();
    world.server.restart().await.unwrap();
    let status = world.client.get("/v1/topologies/orders").await.unwrap()["status"].take();
    assert_eq!(status["phase"], "unknown", "{status:#}");
    assert_eq!(status["writes"], json!(null), "{status:#}");
    assert!(status["observed_at"].as_str().unwrap().starts_with("2020"), "{status:#}");
}

#[tokio::test]
async fn guard_advice_on_a_refused_login_warns_of_the_only_copy() {
    let mut world =
        World::with_lone_nodes(2, &[("save", ""), ("user", "copier on >word +@all")]).await;
    world.store_login("copier", "copier", "word").await;
    let credentials = json!({ "replication": "copier" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    let primary = shards(&world).await[0].0;
    fill_both(&world, primary, 1 - primary, 100, 1).await;
    assert_eq!(world.ask(primary, &["ACL", "DELUSER", "copier"]), "1");
    assert_eq!(world.ask(primary, &["CONFIG", "REWRITE"]), "OK");
    world.nodes[primary].kill();
    std::fs::remove_file(world.nodes[primary].dir().join("dump.rdb")).ok();
    world.nodes[primary].restart().await.unwrap();
    finding_says(&world, "refused_replication_login", "/remedy", "only copy").await;
}

#[tokio::test]
async fn guard_a_rolling_restart_stops_when_a_primary_has_come_back_without_its_keys() {
    let mut world = World::with_cluster(3, 3, 0, &[("save", "3600 1")]).await;
    for key in ["a", "b", "c"] {
        assert_eq!(world.ask(0, &["-c", "SET", key, "x"]), "OK");
    }
    for node in 0..3 {
        is_seen_with(&world, node, 1).await;
    }
    let accept: Vec<_> = world.nodes.iter().map(|n| format!("outage:{}", n.address())).collect();
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let body = json!({ "intent": intent, "plan": { "accept": accept } });
    let plan = begin_until(&world, &body, "operator").await;
    let waiting = world.client.get(&format!("/v1/plans/{plan}")).await.unwrap()["waiting"].take();
    let first = world.nodes.iter().position(|node| waiting["nodes"][0] == node.address()).unwrap();
    super::last_copies::restart_empty(&mut world, first).await;
    let failed = ends(&world, &plan, "failed", SOON).await;
    assert_eq!(failed["error"]["code"], "would_be_emptied", "{failed:#}");
}

#[tokio::test]
async fn long_a_rolling_restart_pauses_before_it_promotes_a_replica_that_came_back_with_less() {
    let (mut world, primary, replica) = pair(&[("appendonly", "yes")]).await;
    let file = world.nodes[replica].dir().join("redis.conf");
    let template = std::fs::read_to_string(&file).unwrap() + "\nappendonly no\n";
    let user = ["ACL", "SETUSER", "shop", "on", ">word", "~*", "+@all"];
    for node in [primary, replica] {
        assert_eq!(world.ask(node, &user), "OK");
    }
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } });
    let plan = begin_until(&world, &body, "operator").await;
    world.nodes[replica].kill();
    std::fs::write(&file, template).unwrap();
    world.nodes[replica].restart().await.unwrap();

    let hazards = waits_for(&world, &plan, "consent").await["hazards"].to_string();
    let ids =
        ["outage", "persistence"].map(|id| format!("{id}:{}", world.nodes[replica].address()));
    assert!(hazards.contains("`shop`") && ids.iter().all(|id| hazards.contains(id)), "{hazards}");
    assert!(world.ask(primary, &["ROLE"]).starts_with("master"));
    let resume = format!("/v1/plans/{plan}/resume");
    // What was mended needs no consent, but the rest still does.
    assert_eq!(world.ask(replica, &user), "OK");
    world.client.post(&resume, &json!({})).await.unwrap();
    waits_for(&world, &plan, "consent").await;
    assert!(world.ask(primary, &["ROLE"]).starts_with("master"));
    world.client.post(&resume, &json!({ "accept": [ids[1]] })).await.unwrap();
    waits_for(&world, &plan, "operator").await;
    assert!(world.ask(replica, &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn guard_a_replica_that_is_down_is_saved_before_it_copies_an_older_or_empty_primary() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 300, 1);
    save(&world, primary).await;
    fill_both(&world, primary, replica, 400, 1).await;
    world.nodes[replica].kill();
    found(&world, "orders", "unreachable_node").await;
    world.crash_node(primary).await;
    super::advises(&world, "unreachable_node", "restarted without an append-only file").await;

    is_seen_with(&world, primary, 300).await;
    world.nodes[primary].kill();
    phase(&world, "down").await;
    super::last_copies::restart_empty(&mut world, primary).await;
    let words = format!("First copy the files of {}", world.nodes[replica].address());
    super::advises(&world, "no_primary", &words).await;
}

#[tokio::test]
async fn long_a_refilled_cluster_primary_stays_emptied_while_its_replica_is_down() {
    let mut world = super::quick_cluster().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let write = |world: &World, keys: usize| {
        let script = "for n = 1, ARGV[1] do redis.call('SET', KEYS[1] .. n, 'x') end";
        world.ask(primary, &["EVAL", script, "1", "{b}", &keys.to_string()]);
        world.ask(primary, &["DBSIZE"])
    };
    assert_eq!(write(&world, 50), "50");
    is_seen_with(&world, primary, 50).await;
    world.nodes[replicas[0]].kill();
    super::last_copies::restart_empty(&mut world, primary).await;
    found(&world, "orders", "emptied_primary").await;
    let keys = async || write(&world, 80);
    until_so("it takes writes", SOON, keys, |now| *now == "80").await;
    is_seen_with(&world, primary, 80).await;
    tokio::time::sleep(Duration::from_secs(12)).await;
    found(&world, "orders", "emptied_primary").await;
    super::advises(&world, "unreachable_node", "Copy the files").await;
    world.nodes[replicas[0]].restart().await.unwrap();
    is_over(&world, "orders", "emptied_primary").await;
}

/// Has a plan restart the primary of a pair, which comes back with the config file that it had as primary. Returns
/// the plan.
async fn restart_from_template(world: &mut World, old: usize) -> String {
    fill_both(world, old, 1 - old, 100, 1).await;
    save(world, old).await;
    let file = world.nodes[old].dir().join("redis.conf");
    let template = std::fs::read_to_string(&file).unwrap();
    let nodes = [world.nodes[old].address()];
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator", "nodes": nodes });
    let body = json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } });
    let plan = begin_until(world, &body, "operator").await;
    let calls = world.client.get("/v1/events?types=node.restart_due").await.unwrap();
    assert_eq!(calls["items"], json!([]), "no job is to go ahead of the person");
    fill(world, 1 - old, 150, 1);
    // Nodes tell their uptime in whole seconds, and the successor has to be the older one by that.
    tokio::time::sleep(Duration::from_secs(2)).await;
    world.nodes[old].kill();
    std::fs::write(&file, template).unwrap();
    world.nodes[old].restart().await.unwrap();
    plan
}

async fn is_demoted_by(world: &World, plan: &str, old: usize) {
    let ended = ends(world, plan, "succeeded", SOON).await;
    assert!(ended["steps"].to_string().contains("as a second primary"), "{ended:#}");
    holds(world, old, 150).await;
    assert!(world.ask(old, &["SET", "stale", "x"]).contains("READONLY"));
}

#[tokio::test]
async fn long_a_rolling_restart_asks_before_it_demotes_a_node_that_its_template_makes_a_primary() {
    let (mut world, primary, _) = pair(&[]).await;
    let plan = restart_from_template(&mut world, primary).await;
    assert_eq!(world.ask(primary, &["SET", "own", "x"]), "OK");
    assert_eq!(ends(&world, &plan, "paused", SOON).await["waiting_for"], "consent");
    assert_eq!(world.ask(primary, &["GET", "own"]), "x");
    // One consent is enough, however long a person takes to give it.
    tokio::time::sleep(Duration::from_secs(31)).await;
    let accept = json!({ "accept": [format!("lost_writes:{}", world.nodes[primary].address())] });
    world.client.post(&format!("/v1/plans/{plan}/resume"), &accept).await.unwrap();
    is_demoted_by(&world, &plan, primary).await;
}

#[tokio::test]
async fn long_a_restart_that_paused_at_a_second_primary_gives_way_to_the_advised_failover() {
    let (mut world, primary, heir) = pair(&[]).await;
    let plan = restart_from_template(&mut world, primary).await;
    ends(&world, &plan, "paused", SOON).await;
    let intent =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[heir].address() });
    let accept = json!({ "accept": [format!("lost_writes:{}", world.nodes[primary].address())] });
    carry_out(&world, &json!({ "intent": intent, "plan": accept })).await;
    holds(&world, primary, 150).await;
}

#[tokio::test]
async fn long_a_rolling_restart_does_not_leave_a_second_primary_to_the_sentinels() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let primary = watched.primaries()[0];
    let plan = restart_from_template(&mut watched.world, primary).await;
    is_demoted_by(&watched.world, &plan, primary).await;
}

#[tokio::test]
async fn long_repairs_between_its_crashes_do_not_hide_a_restarting_node() {
    let (mut world, primary, replica) = pair(&[]).await;
    for round in 1..=3 {
        carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
        fill(&world, primary, 2 * round - 1, 1);
        is_seen_with(&world, replica, 2 * round - 1).await;
        world.crash_node(replica).await;
        fill(&world, primary, 2 * round, 1);
        is_seen_with(&world, replica, 2 * round).await;
    }
    assert_eq!(found(&world, "orders", "restarting_node").await["evidence"]["starts"], 3);
}

#[tokio::test]
async fn long_slots_that_come_back_during_a_plan_while_reeve_is_away_are_told() {
    let mut world = World::with_cluster(3, 3, 0, &[("cluster-require-full-coverage", "no")]).await;
    super::await_restart(&world, 0).await;
    world.nodes[0].kill();
    super::told(&world, "slots.uncovered").await;
    world.server.kill9();
    world.nodes[0].restart().await.unwrap();
    world.server.restart().await.unwrap();
    super::told(&world, "slots.covered").await;
}

#[tokio::test]
async fn long_a_second_shard_that_goes_down_gets_an_incident_too() {
    let mut world = World::with_cluster(3, 3, 0, &[]).await;
    for (dead, node) in (1..).zip([0, 1]) {
        world.nodes[node].kill();
        until("each dead shard has its incident", SOON, async || {
            let told = world.client.get(&format!("{TOPOLOGY}/incidents")).await.unwrap();
            let all = told["items"].as_array().unwrap();
            if all.len() == dead { Ok(()) } else { Err(told.to_string()) }
        })
        .await;
    }
}
