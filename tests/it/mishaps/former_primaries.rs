//! Primaries that come back after another node has taken over.

use std::time::Duration;

use serde_json::json;
use sqlx::{Connection, PgConnection};

use super::{
    SOON, add_to_config, advises, fill, fill_both, fill_in_sight, filled_pair, filled_trio,
    first_advises, force_failover, found, holds, is_seen_with, pair, put, replace_slowly,
    returns_with, save, trio,
};
use crate::remedies::advice_of;
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, begin_until, carry_out, delete, phase, primary_and_two, refused,
    shards, take_down, warns,
};
use crate::support::plans::{ends, id, waits_for};
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{until, until_says, until_so};

#[tokio::test]
async fn guard_a_node_that_came_back_with_old_data_does_not_lead_when_the_primary_dies() {
    let mut world = World::new().await;
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    world.add_lone_nodes_of(None, 3, &config, false).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let (primary, stale, fresh) = primary_and_two(&world).await;
    fill_both(&world, primary, stale, 10, 1).await;
    world.nodes[stale].stop().await;
    fill_both(&world, primary, fresh, 20, 1).await;
    world.nodes[stale].restart().await.unwrap();
    found(&world, "orders", "split_brain").await;
    world.nodes[primary].kill();

    let finding = found(&world, "orders", "no_primary").await;
    let advice = advice_of(&finding);
    assert!(advice.contains(&world.nodes[fresh].address()), "{finding:#}");
    let decisions = world.client.get(&format!("{TOPOLOGY}/decisions")).await.unwrap();
    assert_eq!(decisions["items"][0]["verdict"], "refused", "{decisions:#}");
    assert_eq!(world.get("/v1/events?types=primary.changed").await["items"], json!([]));
    assert_eq!(world.ask(fresh, &["DBSIZE"]), "20");
}

#[tokio::test]
async fn long_a_former_primary_follows_although_a_plan_is_paused() {
    let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let restarting = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.client.post(&format!("/v1/plans/{restarting}/pause"), &json!({})).await.unwrap();
    ends(&world, &restarting, "paused", SOON).await;
    force_failover(&mut world, old, heir).await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    returns_with(&mut world, old, 101).await;
    ends(&world, &restarting, "paused", SOON).await;
}

#[tokio::test]
async fn guard_a_former_primary_in_maintenance_keeps_its_writes_until_somebody_asks() {
    let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
    assert_eq!(world.ask(old, &["SAVE"]), "OK");
    force_failover(&mut world, old, heir).await;
    let nodes = world.client.get("/v1/nodes").await.unwrap();
    let mut nodes = nodes["items"].as_array().unwrap().iter();
    let node = nodes.find(|node| node["address"] == world.nodes[old].address()).unwrap();
    let path = format!("/v1/nodes/{}", id(node));
    world.client.patch(&path, &json!({ "maintenance": true }), None).await.unwrap();
    world.nodes[old].restart().await.unwrap();
    let finding = found(&world, "orders", "split_brain").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert!(world.ask(old, &["ROLE"]).starts_with("master"));
    carry_out(&world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    assert!(world.ask(old, &["ROLE"]).starts_with("slave"));
}

#[tokio::test]
async fn long_a_former_primary_that_was_being_replaced_follows_although_that_plan_is_paused() {
    let (mut world, old, heir) = pair(&[]).await;
    let replacing = replace_slowly(&mut world, old, old).await;
    world.client.post(&format!("/v1/plans/{replacing}/pause"), &json!({})).await.unwrap();
    ends(&world, &replacing, "paused", SOON).await;
    // The child that writes the copy would keep the links open.
    world.ask(old, &["CLIENT", "KILL", "TYPE", "replica"]);
    assert_eq!(world.ask(old, &["CONFIG", "SET", "rdb-key-save-delay", "0"]), "OK");
    holds(&world, 2, 200).await;
    save(&world, old).await;
    force_failover(&mut world, old, heir).await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    returns_with(&mut world, old, 201).await;
}

/// A replica took over and died, and the former primary is back with 100 of its 101 keys. Returns the numbers of both.
async fn outlived() -> (World, usize, usize) {
    let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
    assert_eq!(world.ask(old, &["SAVE"]), "OK");
    force_failover(&mut world, old, heir).await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    assert_eq!(world.ask(heir, &["SAVE"]), "OK");
    world.nodes[heir].kill();
    world.nodes[old].restart().await.unwrap();
    let remedy = async || advice_of(&found(&world, "orders", "no_primary").await);
    until_says("both ways are told", SOON, remedy, "lacks all that was written since").await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    assert_eq!(endpoints["write"], json!([]), "{endpoints:#}");
    (world, old, heir)
}

#[tokio::test]
async fn long_a_former_primary_does_not_lead_while_its_successor_is_dead() {
    let (mut world, old, heir) = outlived().await;
    world.nodes[heir].restart().await.unwrap();
    holds(&world, old, 101).await;
}

#[tokio::test]
async fn long_a_former_primary_that_only_replayed_its_file_follows_by_itself() {
    let (mut world, old, heir) = pair(&[("appendonly", "yes"), ("appendfsync", "always")]).await;
    fill_both(&world, old, heir, 100, 1).await;
    force_failover(&mut world, old, heir).await;
    assert_eq!(world.ask(heir, &["DEL", "k1"]), "1");
    world.nodes[heir].kill();
    world.nodes[old].restart().await.unwrap();
    found(&world, "orders", "no_primary").await;
    tokio::time::sleep(Duration::from_secs(6)).await;
    world.nodes[heir].restart().await.unwrap();
    world.has_role(old, "slave", SOON).await;
}

#[tokio::test]
async fn guard_a_former_primary_keeps_what_it_took_while_its_successor_was_dead() {
    let (mut world, old, heir) = outlived().await;
    // Only values change, so the successor still has more keys.
    fill(&world, old, 100, 2);
    let seen = async || world.get(&format!("{TOPOLOGY}/observation")).await.to_string();
    until_says("Reeve has noticed", SOON, seen, "served_alone").await;
    // Neither restart makes Reeve forget that.
    save(&world, old).await;
    world.nodes[old].kill();
    world.server.kill9();
    world.restart_nodes([heir, old]).await;
    world.server.restart().await.unwrap();
    stays_named(&world, heir, "each may have writes that the other lacks").await;
    world.mentions(old, &["SET", "k1", "x"], "NOREPLICAS", SOON).await;
    let discard = format!("discard:{}", world.nodes[old].address());
    let repair = json!({ "intent": { "kind": "repair" } });
    let answer = async || format!("{:?}", refused(&world, &repair).await);
    until_says("the plan that fences it is over", SOON, answer, &discard).await;
    assert!(world.ask(old, &["ROLE"]).starts_with("master"));

    let intent = json!({ "kind": "failover", "method": "force", "to": world.nodes[old].address() });
    let problem = refused(&world, &json!({ "intent": intent })).await;
    let accept: Vec<_> = problem.hazards.iter().map(|hazard| &hazard.id).collect();
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    holds(&world, heir, 100).await;
}

/// A former primary restarts from its append-only file while Reeve is away, and gets this command.
async fn restarted_unseen(command: &[&str]) -> (World, usize, usize) {
    let (mut world, old, heir) = pair(&[("appendonly", "yes"), ("appendfsync", "always")]).await;
    fill_both(&world, old, heir, 100, 1).await;
    force_failover(&mut world, old, heir).await;
    assert_eq!(world.ask(heir, &["DEL", "k1"]), "1");
    world.server.kill9();
    returns_with(&mut world, old, 100).await;
    world.ask(old, command);

    world.server.restart().await.unwrap();
    (world, old, heir)
}

#[tokio::test]
async fn guard_a_former_primary_keeps_what_it_took_while_reeve_was_away() {
    let (world, old, heir) = restarted_unseen(&["SET", "k2", "new"]).await;
    stays_named(&world, heir, "each may have writes that the other lacks").await;
    world.mentions(old, &["SET", "k3", "x"], "NOREPLICAS", SOON).await;
    let idle = async || world.get(TOPOLOGY).await["status"]["active_plan"].is_null();
    until_so("the fence stands", SOON, idle, |idle| *idle).await;
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(problem.hazards[0].id, format!("discard:{}", world.nodes[old].address()));
    assert_eq!(world.ask(old, &["GET", "k2"]), "new");

    let plan = json!({ "accept": [problem.hazards[0].id] });
    carry_out(&world, &json!({ "intent": { "kind": "repair" }, "plan": plan })).await;
    holds(&world, old, 99).await;
    assert!(world.ask(old, &["CONFIG", "GET", "min-replicas-to-write"]).ends_with("\n0"));
}

#[tokio::test]
async fn long_a_fenced_former_primary_takes_writes_again_once_its_data_is_chosen() {
    let (world, old, heir) = restarted_unseen(&["SET", "own", "new"]).await;
    world.mentions(old, &["SET", "own", "new"], "NOREPLICAS", SOON).await;
    advises(&world, "split_brain", "refuse further writes").await;
    let intent = json!({ "kind": "failover", "method": "force", "to": world.nodes[old].address() });
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[heir].address())] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    assert_eq!(world.ask(old, &["SET", "since", "x"]), "OK");
    holds(&world, heir, 102).await;
}

#[tokio::test]
async fn guard_a_former_primary_that_came_back_with_a_replica_keeps_what_it_took_while_reeve_was_away()
 {
    let (mut world, old, heir, neighbour) = filled_trio(100).await;
    save(&world, old).await;
    world.nodes[neighbour].kill();
    force_failover(&mut world, old, heir).await;
    world.server.kill9();
    world.restart_nodes([old, neighbour]).await;
    holds(&world, old, 100).await;
    assert_eq!(world.ask(old, &["SET", "k2", "new"]), "OK");

    world.server.restart().await.unwrap();
    advises(&world, "split_brain", "each may have writes that the other lacks").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.ask(old, &["GET", "k2"]), "new");
}

#[tokio::test]
async fn long_a_former_primary_that_was_only_read_while_reeve_was_away_follows_by_itself() {
    let (world, old, _) = restarted_unseen(&["GET", "k2"]).await;
    holds(&world, old, 99).await;
}

#[tokio::test]
async fn guard_a_server_that_starts_at_the_address_of_a_former_primary_keeps_its_keys() {
    for keys in [5000, 100] {
        let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
        is_seen_with(&world, old, 100).await;
        force_failover(&mut world, old, heir).await;
        world.add_lone_nodes(1, &[]).await;
        fill(&world, 2, keys, 1);
        save(&world, 2).await;
        let snapshot = |node: usize| world.nodes[node].dir().join("dump.rdb");
        std::fs::copy(snapshot(2), snapshot(old)).unwrap();
        world.nodes[old].restart().await.unwrap();
        advises(&world, "unreachable_node", "Leave the server").await;
        assert_eq!(shards(&world).await[0].0, heir);
        assert_eq!(world.ask(old, &["DBSIZE"]), keys.to_string());
    }
}

#[tokio::test]
async fn long_the_return_of_a_former_primary_takes_no_replica_from_another_deployment() {
    let (mut world, old, heir, gone) = filled_trio(100).await;
    force_failover(&mut world, old, heir).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 3, 30, 1);
    let port = world.nodes[3].port().to_string();
    assert_eq!(world.ask(gone, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    is_seen_with(&world, gone, 30).await;
    fill(&world, heir, 101, 1);
    returns_with(&mut world, old, 101).await;
    super::is_over(&world, "orders", "split_brain").await;
    assert!(world.ask(gone, &["ROLE"]).contains(&port));
}

#[tokio::test]
async fn the_roles_of_a_hand_over_survive_restarts_although_the_database_fails_right_after_it() {
    let (mut world, old, heir) = pair(&[("appendonly", "yes"), ("appendfsync", "always")]).await;
    fill_both(&world, old, heir, 10, 1).await;
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let fail = "ALTER TABLE events ADD CONSTRAINT fails
        CHECK (data->>'kind' IS DISTINCT FROM 'rewrite_config') NOT VALID";
    sqlx::raw_sql(fail).execute(&mut database).await.unwrap();
    world.client.post(PLANS, &json!({ "intent": { "kind": "failover" } })).await.unwrap();
    until("both files have the new roles", SOON, async || {
        let file = |node: usize| world.nodes[node].dir().join("redis.conf");
        let follows = |node| std::fs::read_to_string(file(node)).unwrap().contains("replicaof ");
        if follows(old) && !follows(heir) { Ok(()) } else { Err("they are old".to_owned()) }
    })
    .await;
    world.server.kill9();
    world.nodes[old].kill();
    fill(&world, heir, 20, 1);
    world.nodes[heir].kill();
    world.restart_nodes([old, heir]).await;
    holds(&world, old, 20).await;
}

#[tokio::test]
async fn long_a_former_primary_leads_again_if_somebody_gives_up_its_successor() {
    let (mut world, old, heir) = outlived().await;
    force_failover(&mut world, heir, old).await;
    for key in ["one", "two"] {
        assert_eq!(world.ask(old, &["SET", key, "x"]), "OK");
    }
    returns_with(&mut world, heir, 102).await;
}

#[tokio::test]
async fn long_a_split_brain_is_not_ended_by_taking_one_of_the_two_out() {
    let (mut world, old, replica) = pair(&[]).await;
    fill(&world, old, 100, 1);
    world.add_lone_nodes(1, &[]).await;
    achieve(&world, json!({ "kind": "add_replica", "node": world.node_specs().remove(2) })).await;
    achieve(&world, json!({ "kind": "failover", "to": world.nodes[2].address() })).await;
    assert_eq!(world.ask(old, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(2, &["SET", "since", "x"]), "OK");
    found(&world, "orders", "split_brain").await;
    let problem = refused(&world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(format!("{problem:?}").contains("both take writes"), "{problem:?}");
    holds(&world, replica, 101).await;
}

/// Waits until the finding has these words, while clients are still sent to the primary. Returns its remedy.
async fn stays_named(world: &World, primary: usize, words: &str) -> String {
    let remedy = until("it is told", SOON, async || {
        let finding = found(world, "orders", "split_brain").await;
        let remedy = advice_of(&finding);
        if remedy.contains(words) { Ok(remedy) } else { Err(remedy) }
    })
    .await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    assert_eq!(endpoints["contested"], true, "{endpoints:#}");
    assert_eq!(endpoints["write"][0]["address"], world.nodes[primary].address(), "{endpoints:#}");
    // The repair that fences the other one is in the way of any request.
    tokio::time::sleep(Duration::from_secs(3)).await;
    remedy
}

/// So many nodes without config files and with 10 keys on their disks, and the number of their primary.
async fn forgetful(nodes: usize) -> (World, usize, Vec<usize>) {
    let mut world = World::new().await;
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    world.add_lone_nodes_of(None, nodes, &config, false).await;
    world.create(&world.replication("orders", 0..nodes)).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill(&world, primary, 10, 1);
    for replica in &replicas {
        holds(&world, *replica, 10).await;
        until("its file is written", SOON, async || {
            let info = world.ask(*replica, &["INFO", "persistence"]);
            let idle = ["aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"];
            if idle.iter().all(|line| info.contains(line)) { Ok(()) } else { Err(info) }
        })
        .await;
    }
    (world, primary, replicas)
}

#[tokio::test]
async fn long_a_former_primary_that_forgets_its_role_does_not_take_the_clients_away() {
    let (mut world, old, replicas) = forgetful(2).await;
    let heir = replicas[0];
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    phase(&world, "steady").await;
    world.nodes[old].stop().await;
    // The one with the old data has more keys.
    assert_eq!(world.ask(heir, &["DEL", "k1"]), "1");
    world.nodes[old].restart().await.unwrap();
    let remedy = stays_named(&world, heir, "stay with it").await;
    assert!(remedy.contains(&format!("\"to\": \"{}\"", world.nodes[heir].address())), "{remedy}");

    world.crash_server().await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    stays_named(&world, heir, "stay with it").await;
    assert!(world.ask(old, &["ROLE"]).starts_with("master"), "nobody has accepted a loss");
    let intent =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[heir].address() });
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[old].address())] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    holds(&world, old, 9).await;
}

#[tokio::test]
async fn long_two_replicas_that_forget_their_role_have_a_way_back() {
    let (mut world, primary, replicas) = forgetful(3).await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    for replica in &replicas {
        world.nodes[*replica].stop().await;
        world.nodes[*replica].restart().await.unwrap();
        stays_named(&world, primary, "stay with it").await;
    }
    let port = world.nodes[primary].port().to_string();
    let remedy = stays_named(&world, primary, &format!("REPLICAOF 127.0.0.1 {port}")).await;
    for replica in replicas {
        assert!(
            remedy.split("for n in").nth(1).unwrap().contains(&world.nodes[replica].address()),
            "{remedy}"
        );
        assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    }
    phase(&world, "steady").await;
}

#[tokio::test]
async fn long_a_repair_that_waits_does_not_keep_a_person_from_replacing_a_dead_primary() {
    let (mut world, primary, heir, refused) = filled_trio(10).await;
    // A copy that is put off keeps the repair waiting.
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "repl-diskless-sync-delay", "600"]), "OK");
    assert_eq!(world.ask(refused, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(refused, &["FLUSHALL"]), "OK");
    let body = json!({ "intent": { "kind": "repair" } });
    begin_until(&world, &body, "convergence").await;
    force_failover(&mut world, primary, heir).await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
}

#[tokio::test]
async fn guard_another_deployment_at_the_address_of_a_former_primary_keeps_its_keys() {
    let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
    force_failover(&mut world, old, heir).await;

    // While Reeve is away, the address goes to a server with other keys and a replica of its own.
    world.server.kill9();
    std::fs::remove_file(world.nodes[old].dir().join("dump.rdb")).ok();
    world.nodes[old].restart().await.unwrap();
    fill(&world, old, 7, 1);
    world.add_lone_nodes(1, &[]).await;
    world.follow(2, old);
    holds(&world, 2, 7).await;
    world.server.restart().await.unwrap();

    first_advises(&world, "split_brain", "another deployment").await;
    let problem = refused(&world, &json!({ "intent": { "kind": "repair" } })).await;
    let hazard = format!("discard:{}", world.nodes[old].address());
    assert!(format!("{problem:?}").contains(&hazard), "{problem:?}");
    assert_eq!(world.ask(old, &["SET", "eighth", "x"]), "OK");

    delete(&world).await;
    let adoption = json!({ "name": "orders", "seeds": [world.nodes[heir].address()] });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();
    phase(&world, "steady").await;
    holds(&world, 2, 8).await;
}

#[tokio::test]
async fn guard_a_server_that_ran_beside_a_former_primary_keeps_its_keys_at_that_address() {
    let (mut world, old, heir) = pair(&[]).await;
    world.add_lone_nodes(1, &[]).await;
    fill(&world, 2, 7, 1);
    // Long enough for uptimes to show that both have run at the same time.
    tokio::time::sleep(Duration::from_secs(4)).await;
    fill_both(&world, old, heir, 100, 1).await;
    is_seen_with(&world, old, 100).await;
    force_failover(&mut world, old, heir).await;

    let port = world.nodes[old].port().to_string();
    assert_eq!(world.ask(2, &["CONFIG", "SET", "port", &port]), "OK");
    advises(&world, "unreachable_node", "Leave the server").await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(world.ask(old, &["SET", "eighth", "x"]), "OK");
    holds(&world, old, 8).await;
}

/// Starts a dead replica without its role, and writes the key `own` there.
async fn restart_as_primary(world: &mut World, node: usize) {
    let file = world.nodes[node].dir().join("redis.conf");
    let config = std::fs::read_to_string(&file).unwrap();
    std::fs::write(file, config.replace("replicaof ", "# replicaof ")).unwrap();
    world.nodes[node].restart().await.unwrap();
    assert_eq!(world.ask(node, &["SET", "own", "kept"]), "OK");
}

#[tokio::test]
async fn long_a_former_primary_follows_although_a_removed_node_is_back_with_keys() {
    let (mut world, old, heir, removed) = filled_trio(100).await;
    save(&world, old).await;
    world.nodes[removed].kill();
    phase(&world, "degraded").await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[removed].address() });
    carry_out(&world, &json!({ "intent": intent })).await;
    force_failover(&mut world, old, heir).await;

    restart_as_primary(&mut world, removed).await;
    found(&world, "orders", "returned_node").await;
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    returns_with(&mut world, old, 101).await;
    assert_eq!(world.ask(removed, &["GET", "own"]), "kept");
    found(&world, "orders", "returned_node").await;
}

#[tokio::test]
async fn long_a_former_primary_that_a_backup_copies_holds_up_no_failover_and_follows_by_consent() {
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with_lone_nodes(4, &config).await;
    world.create(&world.replication("orders", 0..3)).await;
    let (old, replicas) = shards(&world).await.remove(0);
    fill_both(&world, old, replicas[0], 100, 1).await;
    force_failover(&mut world, old, replicas[0]).await;
    world.server.sigterm().await.unwrap();
    returns_with(&mut world, old, 100).await;
    world.follow(3, old);
    holds(&world, 3, 100).await;
    world.server.restart().await.unwrap();

    found(&world, "orders", "split_brain").await;
    force_failover(&mut world, replicas[0], replicas[1]).await;
    fill(&world, replicas[1], 200, 1);
    fill(&world, old, 101, 1);
    let plan = json!({ "accept": [format!("discard:{}", world.nodes[old].address())] });
    carry_out(&world, &json!({ "intent": { "kind": "repair" }, "plan": plan })).await;
    holds(&world, old, 200).await;
}

#[tokio::test]
async fn long_a_former_primary_follows_by_itself_when_the_backup_that_it_had_connects_again() {
    let (mut world, old, heir) = filled_pair(&[("appendonly", "yes")], 100, 1).await;
    world.add_lone_nodes(1, &[]).await;
    world.follow(2, old);
    found(&world, "orders", "strange_replica").await;
    force_failover(&mut world, old, heir).await;
    fill(&world, heir, 200, 1);

    // The backup is connected before Reeve sees the node again.
    world.server.kill9();
    returns_with(&mut world, old, 100).await;
    let link = async || world.ask(2, &["INFO", "replication"]);
    until_says("the backup is connected", SOON, link, "master_link_status:up").await;
    world.server.restart().await.unwrap();
    holds(&world, old, 200).await;
    holds(&world, 2, 200).await;
}

#[tokio::test]
async fn long_a_removed_node_that_takes_writes_is_told_of_while_a_plan_runs() {
    let mut world = trio().await;
    let removed = shards(&world).await[0].1[0];
    world.nodes[removed].kill();
    phase(&world, "degraded").await;
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[removed].address() });
    carry_out(&world, &json!({ "intent": intent })).await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let restarting = begin_until(&world, &json!({ "intent": intent }), "operator").await;

    restart_as_primary(&mut world, removed).await;
    assert_eq!(found(&world, "orders", "returned_node").await["severity"], "critical");
    waits_for(&world, &restarting, "operator").await;
}

#[tokio::test]
async fn long_a_node_that_is_removed_before_the_keeper_has_missed_it_is_told_of_when_it_is_back() {
    let mut world = trio().await;
    let removed = shards(&world).await[0].1[0];
    // The new process takes requests while the lease of the old one still runs.
    world.server.kill9();
    world.nodes[removed].kill();
    world.server.restart().await.unwrap();
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[removed].address() });
    carry_out(&world, &json!({ "intent": intent })).await;
    phase(&world, "steady").await;

    restart_as_primary(&mut world, removed).await;
    found(&world, "orders", "returned_node").await;
}

#[tokio::test]
async fn guard_a_former_primary_that_somebody_promotes_again_keeps_its_new_writes() {
    let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
    // The marks stay, as they do if Reeve is killed before the plan's last step.
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let keep = "CREATE TABLE kept (LIKE marks);
        CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN INSERT INTO kept VALUES (OLD.*); RETURN OLD; END';
        CREATE TRIGGER keep AFTER DELETE ON marks FOR EACH ROW EXECUTE FUNCTION keep()";
    sqlx::raw_sql(keep).execute(&mut database).await.unwrap();
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    world.server.kill9();
    let put_back = "INSERT INTO marks SELECT * FROM kept WHERE key LIKE 'deposed:%' LIMIT 1";
    assert_eq!(sqlx::raw_sql(put_back).execute(&mut database).await.unwrap().rows_affected(), 1);

    assert_eq!(world.ask(old, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&world, old, 150, 1);
    world.server.restart().await.unwrap();
    found(&world, "orders", "split_brain").await;
    tokio::time::sleep(Duration::from_secs(4)).await;
    assert_eq!(world.ask(old, &["DBSIZE"]), "150");
    let intent = json!({ "kind": "failover", "method": "force", "to": world.nodes[old].address() });
    let problem = refused(&world, &json!({ "intent": intent })).await;
    let accept: Vec<_> = problem.hazards.iter().map(|hazard| &hazard.id).collect();
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    holds(&world, heir, 150).await;
}

#[tokio::test]
async fn long_a_former_primary_that_has_followed_is_demoted_after_a_restart_but_not_after_a_promotion()
 {
    for is_promoted in [true, false] {
        let (mut world, old, heir) = filled_pair(&[], 100, 1).await;
        force_failover(&mut world, old, heir).await;
        fill(&world, heir, 120, 1);
        world.server.kill9();
        world.nodes[old].restart().await.unwrap();
        world.follow(old, heir);
        holds(&world, old, 120).await;
        if is_promoted {
            assert_eq!(world.ask(old, &["REPLICAOF", "NO", "ONE"]), "OK");
        } else {
            save(&world, old).await;
            world.crash_node(old).await;
            holds(&world, old, 120).await;
        }
        // Writes after a restart would be kept too.
        fill(&world, if is_promoted { old } else { heir }, 150, 1);
        world.server.restart().await.unwrap();
        if is_promoted {
            found(&world, "orders", "split_brain").await;
            tokio::time::sleep(Duration::from_secs(4)).await;
        }
        holds(&world, old, 150).await;
    }
}

#[tokio::test]
async fn long_nobody_is_told_to_start_a_former_primary_that_its_restarted_successor_would_copy() {
    let (mut world, old, heir) = filled_pair(&[("appendonly", "yes")], 100, 1).await;
    let file = world.nodes[heir].dir().join("redis.conf");
    let as_replica = std::fs::read(&file).unwrap();
    force_failover(&mut world, old, heir).await;
    fill(&world, heir, 150, 1);
    std::fs::write(&file, as_replica).unwrap();
    world.nodes[heir].restart().await.unwrap();
    let advice = async || advice_of(&found(&world, "orders", "no_primary").await);
    until_says("the advice", SOON, advice, "Do not start").await;
    force_failover(&mut world, old, heir).await;
    returns_with(&mut world, old, 150).await;
}

#[tokio::test]
async fn long_a_replica_that_is_down_is_started_before_a_former_primary() {
    let (mut world, old, heir, third) = filled_trio(100).await;
    let file = world.nodes[heir].dir().join("redis.conf");
    let as_replica = std::fs::read(&file).unwrap();
    force_failover(&mut world, old, heir).await;
    fill(&world, heir, 150, 1);
    super::is_seen_with(&world, heir, 150).await;
    world.nodes[third].kill();
    std::fs::write(&file, as_replica).unwrap();
    super::last_copies::restart_empty(&mut world, heir).await;
    let advice = format!("start {}, which may have a copy", world.nodes[third].address());
    advises(&world, "no_primary", &advice).await;
}

#[tokio::test]
async fn long_a_former_primary_gets_its_login_back_and_a_failed_change_stays_unfinished() {
    let config = [("repl-diskless-sync-delay", "0"), ("user", "copier on >word +@all")];
    let mut world = World::with_lone_nodes(2, &config).await;
    let files: Vec<_> = world.nodes.iter().map(|node| node.dir().join("redis.conf")).collect();
    let blank: Vec<_> = files.iter().map(|file| std::fs::read(file).unwrap()).collect();
    for name in ["copier", "shop"] {
        let credential = json!({ "name": name, "username": name, "password": "word" });
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    let mut body = world.replication("orders", 0..2);
    body["spec"]["credentials"] = json!({ "replication": "copier" });
    world.create(&body).await;
    let old = shards(&world).await[0].0;
    fill_both(&world, old, 1 - old, 10, 1).await;
    // The servers refuse this rule, so a repair that went on with it would fail too.
    body["spec"]["users"] = json!([{ "credential": "shop", "rules": "+json.get" }]);
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan =
        world.client.put(TOPOLOGY, &json!({ "spec": body["spec"] }), tag.as_deref()).await.unwrap();
    ends(&world, &id(&plan), "failed", SOON).await;

    force_failover(&mut world, old, 1 - old).await;
    fill(&world, 1 - old, 20, 1);
    std::fs::write(&files[old], &blank[old]).unwrap();
    returns_with(&mut world, old, 20).await;
    assert!(world.ask(old, &["CONFIG", "GET", "masteruser"]).ends_with("copier"));
}

#[tokio::test]
async fn long_a_split_brain_is_over_when_the_wrong_primary_is_stopped_and_removed() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    fill_both(&world, primary, replicas[0], 10, 1).await;
    assert_eq!(world.ask(replicas[0], &["REPLICAOF", "NO", "ONE"]), "OK");
    super::told(&world, "split_brain.detected").await;
    world.nodes[replicas[0]].kill();
    found(&world, "orders", "unreachable_node").await;
    assert!(world.server.sigterm().await.unwrap().success());
    world.server.restart().await.unwrap();
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[replicas[0]].address() });
    carry_out(&world, &json!({ "intent": intent })).await;
    super::told(&world, "split_brain.resolved").await;
}

#[tokio::test]
async fn long_a_restart_does_not_decide_a_split_brain_for_the_node_with_fewer_keys() {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 10, 1).await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&world, primary, 100, 1);
    found(&world, "orders", "split_brain").await;
    world.nodes[primary].kill();
    found(&world, "orders", "unreachable_node").await;
    world.nodes[primary].restart().await.unwrap();
    advises(&world, "split_brain", "instead if its data counts").await;
    let intent =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[replica].address() });
    warns(&world, &json!({ "intent": intent }), "90 keys more").await;
}

#[tokio::test]
async fn long_a_forced_failover_warns_of_a_successor_that_copies_an_outsider() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    fill(&world, 2, 30, 1);
    world.follow(replica, 2);
    holds(&world, replica, 30).await;
    take_down(&mut world, primary).await;
    let body = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&world, &body, "foreign_copy").await;
}

/// A chain of three nodes whose middle has died, after which the primary took more keys. Returns its first and last node.
async fn broken_chain() -> (World, usize, usize) {
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with_replication(3, &config).await;
    let (primary, middle, last) = primary_and_two(&world).await;
    world.follow(last, middle);
    fill_both(&world, primary, last, 9, 1).await;
    fill(&world, primary, 10, 1);
    is_seen_with(&world, middle, 10).await;
    world.nodes[middle].kill();
    fill_in_sight(&world, primary, 100, 1).await;
    found(&world, "orders", "unreachable_node").await;
    (world, primary, last)
}

#[tokio::test]
async fn long_the_head_of_a_broken_chain_still_leads_after_a_restart() {
    let (mut world, primary, last) = broken_chain().await;
    take_down(&mut world, primary).await;
    world.nodes[primary].restart().await.unwrap();
    phase(&world, "degraded").await;
    assert_eq!(shards(&world).await[0].0, primary);
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(&world, last, 100).await;
}

#[tokio::test]
async fn long_the_end_of_a_broken_chain_takes_over_from_its_head() {
    let (mut world, primary, last) = broken_chain().await;
    force_failover(&mut world, primary, last).await;
    returns_with(&mut world, primary, 10).await;
}

#[tokio::test]
async fn long_the_files_of_a_former_primary_that_was_ahead_are_to_be_copied() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]), "1");
    fill(&world, primary, 10, 1000);
    assert_eq!(world.ask(primary, &["SET", "last", "1"]), "OK");
    is_seen_with(&world, primary, 11).await;
    force_failover(&mut world, primary, replica).await;
    advises(&world, "unreachable_node", "that its successor never got").await;
}

#[tokio::test]
async fn long_the_end_of_a_broken_chain_is_known_to_be_behind() {
    let (world, ..) = broken_chain().await;
    let body = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&world, &body, "successor_behind").await;
}

#[tokio::test]
async fn guard_a_primary_that_is_told_to_follow_a_node_with_old_data_has_its_loss_in_the_incident()
{
    let (world, primary, replica) = filled_pair(&[], 10, 1).await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&world, primary, 100, 1);
    super::is_seen_with(&world, primary, 100).await;
    world.follow(primary, replica);
    super::told(&world, "failover.completed").await;
    let incidents = world.client.get("/v1/incidents").await.unwrap();
    let lost = &incidents["items"][0]["lost"];
    assert!(lost["keys"] == 90 || lost["bytes"].as_u64() > Some(1000), "{incidents:#}");
}

#[tokio::test]
async fn long_writes_during_a_split_are_reported_as_lost_when_the_rival_wins() {
    let (world, primary, rival) = filled_pair(&[], 100, 1).await;
    assert_eq!(world.ask(rival, &["REPLICAOF", "NO", "ONE"]), "OK");
    found(&world, "orders", "split_brain").await;
    fill_in_sight(&world, primary, 1000, 1).await;
    world.follow(primary, rival);
    let finding = found(&world, "orders", "lost_data").await;
    assert_eq!(finding["evidence"]["keys_before"], 1000, "{finding:#}");
}

/// Waits until one of these nodes is primary, and returns its number.
async fn promoted(world: &World, nodes: &[usize], within: Duration) -> usize {
    until("a replica takes over", within, async || {
        let leads = |node: &&usize| world.ask(**node, &["ROLE"]).starts_with("master");
        nodes.iter().find(leads).copied().ok_or_else(|| "all are replicas".to_owned())
    })
    .await
}

#[tokio::test]
async fn long_a_repair_that_preempted_a_plan_does_not_block_an_automatic_failover() {
    let mut world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    let failover = json!({ "mode": "auto", "cooldown_seconds": 0 });
    world.create_with(world.replication("orders", 0..3), "failover", failover).await;
    let (old, mut replicas) = shards(&world).await.remove(0);
    fill(&world, old, 100, 1);
    for replica in &replicas {
        holds(&world, *replica, 100).await;
    }
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let restarting = begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.client.post(&format!("/v1/plans/{restarting}/pause"), &json!({})).await.unwrap();
    ends(&world, &restarting, "paused", SOON).await;
    // With this login the former primary never connects, so that a repair must not wait for it.
    assert_eq!(world.ask(old, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(world.ask(old, &["CONFIG", "REWRITE"]), "OK");
    save(&world, old).await;
    world.nodes[old].kill();
    let heir = promoted(&world, &replicas, SOON).await;
    replicas.retain(|replica| *replica != heir);
    // Otherwise the failover would demote the former primary, and no repair would be needed.
    let decisions = world.client.get("/v1/topologies/orders/decisions").await.unwrap();
    ends(&world, decisions["items"][0]["plan"].as_str().unwrap(), "succeeded", SOON).await;
    world.nodes[old].restart().await.unwrap();
    world.has_role(old, "slave", SOON).await;

    world.nodes[heir].kill();
    promoted(&world, &replicas, Duration::from_secs(40)).await;
}

#[tokio::test]
async fn long_a_paused_plan_that_preempted_another_does_not_block_an_automatic_failover() {
    let mut world = World::with_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    let failover = json!({ "mode": "auto" });
    world.create_with(world.replication("orders", 0..2), "failover", failover).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let proposal = json!({ "intent": { "kind": "repair" }, "plan": { "start": false } });
    let first = id(&world.client.post(PLANS, &proposal).await.unwrap());
    let second = id(&world.client.post(PLANS, &proposal).await.unwrap());
    // This is how two plans stand after a restore of a backup that was made during an emergency.
    let pause = "UPDATE plans SET state = 'paused', waiting_for = 'stale', started_at = now(),
                     displaces = nullif($1::uuid, id), displaces_by = CASE WHEN id <> $1::uuid THEN 'preempt' END
                 WHERE id IN ($1::uuid, $2::uuid)";
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let paused = sqlx::query(pause).bind(&first).bind(&second).execute(&mut db).await.unwrap();
    assert_eq!(paused.rows_affected(), 2);

    world.nodes[primary].kill();
    promoted(&world, &replicas, SOON).await;
    ends(&world, &second, "cancelled", SOON).await;
    ends(&world, &first, "paused", SOON).await;
}

#[tokio::test]
async fn long_a_former_primary_is_demoted_although_a_replica_is_ahead_of_the_new_one() {
    let mut world = World::with_replication(4, &[("repl-diskless-sync-delay", "0")]).await;
    let (first, replicas) = shards(&world).await.remove(0);
    let [second, stale, ahead] = replicas[..] else { panic!("{replicas:?}") };
    fill(&world, first, 100, 1);
    for replica in replicas {
        holds(&world, replica, 100).await;
    }
    save(&world, first).await;
    force_failover(&mut world, first, second).await;
    assert_eq!(world.ask(stale, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(stale, &["CLIENT", "KILL", "TYPE", "master"]);
    fill_both(&world, second, ahead, 150, 1).await;
    world.nodes[second].kill();
    assert_eq!(world.ask(stale, &["REPLICAOF", "NO", "ONE"]), "OK");
    found(&world, "orders", "drift").await;

    world.nodes[first].restart().await.unwrap();
    world.has_role(first, "slave", SOON).await;
    assert_eq!(world.ask(ahead, &["DBSIZE"]), "150");
}

/// Restarts a node as a replica of `primary`, as an argument in a service definition does.
async fn restart_following(world: &mut World, node: usize, primary: usize) {
    let port = world.nodes[primary].port();
    add_to_config(world, node, &format!("replicaof 127.0.0.1 {port}"));
    world.nodes[node].restart().await.unwrap();
}

#[tokio::test]
async fn long_the_last_primary_is_preferred_although_it_restarts_as_a_replica_with_fewer_keys() {
    let config =
        [("appendonly", "yes"), ("appendfsync", "always"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with_replication(3, &config).await;
    let old = shards(&world).await[0].0;
    let (new, third) = ((old + 1) % 3, (old + 2) % 3);
    fill(&world, old, 100, 1);
    let intent = json!({ "kind": "failover", "to": world.nodes[new].address() });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "write_pause" } }))
        .await;
    holds(&world, old, 100).await;
    world.nodes[old].stop().await;
    assert_eq!(world.ask(new, &["FLUSHALL"]), "OK");
    fill_both(&world, new, third, 60, 1).await;
    is_seen_with(&world, new, 60).await;
    world.nodes[new].stop().await;
    restart_following(&mut world, third, old).await;
    advises(&world, "no_primary", &format!("Reeve saw {} as", world.nodes[new].address())).await;
    restart_following(&mut world, new, old).await;
    advises(&world, "no_primary", "may give up its own data to replicate it").await;

    restart_following(&mut world, old, new).await;
    advises(&world, "no_primary", &format!("{} led before", world.nodes[new].address())).await;
    let blind = json!({ "intent": { "kind": "failover", "method": "force" } });
    assert!(format!("{:?}", refused(&world, &blind).await).contains("name in `to`"));

    // Another node has taken writes that Reeve did not see.
    assert_eq!(world.ask(third, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    fill(&world, third, 500, 1);
    advises(&world, "no_primary", &format!("\"to\": \"{}", world.nodes[third].address())).await;
    assert_eq!(world.ask(third, &["FLUSHALL"]), "OK");
    advises(&world, "no_primary", &format!("{} led before", world.nodes[new].address())).await;

    // Its file no longer has what it had, as after `redis-check-aof --fix`.
    assert_eq!(world.ask(new, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    world.ask(new, &["EVAL", "for n = 1, 50 do redis.call('DEL', 'k' .. n) end", "0"]);
    advises(&world, "no_primary", "Reeve goes by their numbers of keys").await;

    // Nor is the former primary to be started if the last one is empty.
    world.nodes[old].kill();
    assert_eq!(world.ask(new, &["FLUSHALL"]), "OK");
    advises(&world, "no_primary", "has come back with 0 keys").await;
}

#[tokio::test]
async fn long_a_primary_that_sentinels_wait_for_is_not_started_beside_one_promoted_by_hand() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    let primary = watched.primaries()[0];
    fill_in_sight(&watched.world, primary, 10, 1).await;
    assert_eq!(watched.world.ask(1 - primary, &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    until("the Sentinels know the priority", SOON, async || {
        let lists = (0..3).map(|one| watched.ask(one, &["SENTINEL", "REPLICAS", "orders"]));
        let unaware = lists.into_iter().find(|list| !list.contains("slave-priority\n0"));
        unaware.map_or(Ok(()), Err)
    })
    .await;
    watched.world.nodes[primary].kill();
    assert_eq!(watched.world.ask(1 - primary, &["REPLICAOF", "NO", "ONE"]), "OK");
    let words = format!("Do not start {}", watched.world.nodes[primary].address());
    advises(&watched.world, "unreachable_node", &words).await;
    watched.tell(0..3, &["SENTINEL", "REMOVE", "orders"]);
    let repair = json!({ "intent": { "kind": "repair" } });
    let plan = until("a repair is taken", SOON, async || {
        watched.world.client.post(PLANS, &repair).await.map_err(|error| error.to_string())
    })
    .await;
    ends(&watched.world, &id(&plan), "succeeded", SOON).await;
    advises(&watched.world, "unreachable_node", "put `replicaof").await;
}

#[tokio::test]
async fn long_a_primary_that_was_replaced_by_hand_is_to_start_as_a_replica() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 10, 1);
    super::is_seen_with(&world, replica, 10).await;
    world.nodes[primary].kill();
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    let words = format!("put `replicaof 127.0.0.1 {}`", world.nodes[replica].port());
    advises(&world, "unreachable_node", &words).await;
}

#[tokio::test]
async fn long_the_return_of_a_former_primary_does_not_undo_what_people_changed_in_the_outage() {
    let (mut world, primary, replica) = pair(&[]).await;
    world.store_login("shop", "shop", "leaked").await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["settings"] = json!({ "stop-writes-on-bgsave-error": "yes" });
    spec["users"] = json!([{ "credential": "shop", "rules": "~* +get" }]);
    put(&world, &spec).await;
    fill_both(&world, primary, replica, 10, 1).await;
    force_failover(&mut world, primary, replica).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "stop-writes-on-bgsave-error", "no"]), "OK");
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "shop", "off"]), "OK");
    returns_with(&mut world, primary, 10).await;
    found(&world, "orders", "drift").await;
    assert!(world.ask(replica, &["CONFIG", "GET", "stop-writes-on-bgsave-error"]).ends_with("no"));
    assert!(world.ask(replica, &["AUTH", "shop", "leaked"]).contains("WRONGPASS"));
}

#[tokio::test]
async fn long_an_empty_outsider_is_not_taken_for_the_dead_primary_at_a_new_address() {
    let (mut world, primary, replica) = pair(&[("appendonly", "yes")]).await;
    world.add_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    // Long enough for uptimes to show that both have run at the same time.
    tokio::time::sleep(Duration::from_secs(4)).await;
    fill_both(&world, primary, replica, 100, 1).await;
    is_seen_with(&world, primary, 100).await;
    world.ask(replica, &["REPLICAOF", "127.0.0.1", &world.nodes[2].port().to_string()]);
    holds(&world, replica, 0).await;
    world.nodes[primary].stop().await;
    let [dead, outsider] = [primary, 2].map(|node| world.nodes[node].address());
    advises(&world, "no_primary", &format!("Start {dead} again")).await;
    let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].to_string();
    let spec: serde_json::Value = spec.replace(&dead, &outsider).parse().unwrap();
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let answer = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await;
    assert!(format!("{answer:?}").contains("lacks most keys"), "{answer:?}");
    // Clients with an old address write to it.
    fill_both(&world, 2, replica, 30, 1).await;
    let answer = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await;
    assert!(format!("{answer:?}").contains("It is another server"), "{answer:?}");
    world.ask(2, &["FLUSHALL"]);
    holds(&world, replica, 0).await;
    world.nodes[primary].restart().await.unwrap();
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(&world, replica, 100).await;
}

#[tokio::test]
async fn long_drift_gives_way_to_split_brain_whose_page_answers() {
    let (world, _, replica) = filled_pair(&[], 10, 1).await;
    let closed = reeve::servers::free_port().unwrap();
    let port = closed.number().to_string();
    assert_eq!(world.ask(replica, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    found(&world, "orders", "drift").await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    let split = found(&world, "orders", "split_brain").await;
    super::is_over(&world, "orders", "drift").await;
    let page = format!("{}{}", world.client.base(), split["remedy"]["doc"].as_str().unwrap());
    let page = reqwest::get(page).await.unwrap().text().await.unwrap();
    assert!(page.contains("<title>split_brain"), "{page}");
}

#[tokio::test]
async fn long_a_detached_replica_is_not_preferred_for_keys_that_its_primary_has_consumed() {
    let (world, primary, replica) = filled_pair(&[], 10, 1).await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(primary, &["DEL", "k1", "k2", "k3"]), "3");
    is_seen_with(&world, primary, 7).await;
    let example = |node: usize| format!("for example {};", world.nodes[node].address());
    advises(&world, "split_brain", &example(primary)).await;
    // Messages advance an offset, but are no data.
    world.ask(primary, &["PUBLISH", "news", &"x".repeat(1000)]);
    assert_eq!(world.ask(replica, &["SET", "own", "1"]), "OK");
    advises(&world, "split_brain", "whose data counts; what").await;
    assert_eq!(world.ask(replica, &["SET", "own", &"x".repeat(5000)]), "OK");
    advises(&world, "split_brain", &example(replica)).await;
    assert_eq!(world.ask(replica, &["DEL", "k1", "k2", "k3", "k4", "k5"]), "5");
    advises(&world, "split_brain", "whose data counts; what").await;
}

#[tokio::test]
async fn long_a_primary_that_refuses_the_login_is_not_replaced_by_a_replica_that_forgot_its_role() {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 100, 1).await;
    is_seen_with(&world, primary, 100).await;
    let address = world.nodes[primary].address();
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "requirepass", "word"]), "OK");
    world.ask(primary, &["--no-auth-warning", "-a", "word", "CLIENT", "KILL", "TYPE", "normal"]);
    found(&world, "orders", "no_primary").await;
    world.nodes[replica].stop().await;
    super::add_to_config(&world, replica, "replicaof no one");
    world.nodes[replica].restart().await.unwrap();
    fill_in_sight(&world, replica, 101, 1).await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    assert_eq!(endpoints["write"][0]["address"], address, "{endpoints:#}");
    let force =
        json!({ "kind": "failover", "method": "force", "to": world.nodes[replica].address() });
    let answer = world.client.post(PLANS, &json!({ "intent": force })).await;
    assert!(format!("{answer:?}").contains("cannot be made to step down"), "{answer:?}");

    world.store_password("new", "word").await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "requirepass", "another"]), "OK");
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"] = json!({ "admin": "new", "replication": "new" });
    super::put(&world, &spec).await;
    super::is_over(&world, "orders", "no_primary").await;
}

/// A pair whose replica has restarted as a primary with 100 keys. The primary has written 20 more since.
async fn pair_with_lost_replica() -> (World, usize, usize) {
    let (mut world, primary, replica) = filled_pair(&[("appendonly", "yes")], 100, 1).await;
    is_seen_with(&world, primary, 100).await;
    // Uptimes are whole seconds, and have to show which node started first.
    tokio::time::sleep(Duration::from_secs(2)).await;
    world.nodes[replica].stop().await;
    super::add_to_config(&world, replica, "replicaof no one");
    world.nodes[replica].restart().await.unwrap();
    fill(&world, primary, 120, 1);
    found(&world, "orders", "split_brain").await;
    (world, primary, replica)
}

async fn write_endpoints(world: &World) -> Vec<String> {
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    let all = endpoints["write"].as_array().unwrap().iter();
    all.map(|endpoint| endpoint["address"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn long_a_replica_that_forgot_its_role_gets_clients_only_by_a_forced_failover() {
    let (mut world, primary, replica) = pair_with_lost_replica().await;
    let [dead, to] = [primary, replica].map(|node| world.nodes[node].address());
    world.nodes[primary].kill();
    advises(&world, "no_primary", "since they were last in sync").await;
    world.nodes[replica].stop().await;
    world.nodes[replica].restart().await.unwrap();
    fill_in_sight(&world, replica, 101, 1).await;
    assert_eq!(write_endpoints(&world).await, [] as [String; 0]);

    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let problem = refused(&world, &json!({ "intent": intent })).await;
    assert_eq!(problem.code.as_deref(), Some("consent_required"), "{problem:?}");
    let plan = json!({ "accept": [format!("lost_writes:{dead}")] });
    carry_out(&world, &json!({ "intent": intent, "plan": plan })).await;
    super::is_over(&world, "orders", "no_primary").await;
    assert_eq!(write_endpoints(&world).await, [to]);
    world.nodes[primary].restart().await.unwrap();
    phase(&world, "steady").await;
    holds(&world, primary, 101).await;
}

#[tokio::test]
async fn long_a_primary_that_restarts_with_a_new_password_keeps_its_clients_from_a_lost_replica() {
    let (mut world, primary, replica) = pair_with_lost_replica().await;
    let address = world.nodes[primary].address();
    world.nodes[primary].stop().await;
    found(&world, "orders", "no_primary").await;
    add_to_config(&world, primary, "requirepass word");
    world.nodes[primary].restart().await.unwrap();
    advises(&world, "no_primary", "It needs no failover").await;
    assert_eq!(write_endpoints(&world).await, [address.as_str()]);

    world.store_password("new", "word").await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["credentials"] = json!({ "replication": "new", "nodes": { &address: "new" } });
    super::put(&world, &spec).await;
    found(&world, "orders", "split_brain").await;
    let intent = json!({ "kind": "failover", "method": "force", "to": address });
    let lost = format!("lost_writes:{}", world.nodes[replica].address());
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": [lost] } })).await;
    holds(&world, replica, 120).await;
}

#[tokio::test]
async fn long_a_primary_that_sentinels_replaced_gets_no_clients_while_its_successor_is_down() {
    let mut watched = Watched::created_with(3, 3, &[("appendonly", "yes")]).await;
    let first = watched.primaries()[0];
    let world = &mut watched.world;
    let others = [(first + 1) % 3, (first + 2) % 3];
    fill_in_sight(world, first, 100, 1).await;
    for node in others {
        holds(world, node, 100).await;
    }
    world.nodes[first].kill();
    super::told(world, "failover.completed").await;
    let leads = |node: &usize| world.ask(*node, &["ROLE"]).starts_with("master");
    let [second, replica] = if leads(&others[0]) { others } else { [others[1], others[0]] };
    fill_both(world, second, replica, 130, 1).await;
    is_seen_with(world, second, 130).await;
    let address = world.nodes[second].address();
    let named = async || watched.named(0);
    until_so("the first Sentinel knows", SOON, named, |now| *now == address).await;

    // With one Sentinel left there is no further election.
    let world = &mut watched.world;
    watched.sentinels[1..].iter_mut().for_each(|sentinel| sentinel.kill());
    world.nodes[replica].stop().await;
    world.nodes[second].kill();
    world.restart_nodes([replica, first]).await;
    advises(world, "no_primary", &format!("First stop {}", world.nodes[first].address())).await;
    assert_eq!(write_endpoints(world).await, [] as [String; 0]);
    let repair = json!({ "intent": { "kind": "repair" } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &repair).await;
    assert!(!format!("{preview:?}").contains("REPLICAOF"), "{preview:?}");
}

#[tokio::test]
async fn long_a_primary_that_reeve_replaced_is_to_be_started_as_a_replica() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 1).await;
    is_seen_with(&world, primary, 10).await;
    force_failover(&mut world, primary, replica).await;
    let words = format!("put `replicaof 127.0.0.1 {}`", world.nodes[replica].port());
    advises(&world, "unreachable_node", &words).await;
}

#[tokio::test]
async fn long_a_replica_that_was_down_is_not_preferred_when_all_restart_as_primaries() {
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with_replication(3, &config).await;
    let (primary, stale, fresh) = primary_and_two(&world).await;
    fill_both(&world, primary, stale, 100, 1).await;
    world.nodes[stale].stop().await;
    // The replica that is down keeps more keys than the others.
    assert_eq!(world.ask(primary, &["DEL", "k1", "k2"]), "2");
    found(&world, "orders", "unreachable_node").await;
    tokio::time::sleep(Duration::from_secs(7)).await;
    world.kill_nodes([primary, fresh]);
    found(&world, "orders", "no_primary").await;
    for node in [stale, fresh] {
        add_to_config(&world, node, "replicaof no one");
    }

    world.nodes[stale].restart().await.unwrap();
    advises(&world, "no_primary", "since they were last in sync").await;
    assert!(!write_endpoints(&world).await.contains(&world.nodes[stale].address()));
    world.restart_nodes([primary, fresh]).await;
    let words = format!("To keep {},", world.nodes[primary].address());
    advises(&world, "split_brain", &words).await;
}
