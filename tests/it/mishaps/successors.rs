//! What was changed at one node by hand, and would show only after a failover.

use std::fs::{OpenOptions, Permissions};
use std::io::Write;
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use super::{
    SOON, add_to_config, advises, fill, fill_both, filled_pair, filled_trio, finding_says,
    first_advises, force_failover, found, holds, is_over, is_seen_with, logged_in, pair, put,
    quick_cluster, save, told, trio,
};
use crate::remedies::advice_of;
use crate::support::hosts::{ALL, Host, within_own_network};
use crate::support::orders::{
    PLANS, achieve, carry_out, comes_to_warn, is_refused, primary_and_two, refused, refused_start,
    shards, warns,
};
use crate::support::plans::id;
use crate::support::until;
use crate::support::watched::Watched;
use crate::support::world::World;

fn failover() -> Value {
    json!({ "intent": { "kind": "failover" } })
}

async fn refusal(world: &World) -> String {
    format!("{:?}", refused(world, &failover()).await)
}

#[tokio::test]
async fn long_a_replica_that_would_refuse_writes_is_not_promoted_gracefully() {
    let (world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "min-replicas-to-write", "2"]), "OK");
    assert!(refusal(&world).await.contains("min-replicas-to-write"));
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "min-replicas-to-write", "1"]), "OK");
    // That is enough for a graceful failover, but not after a crash.
    finding_says(&world, "unfit_replica", "/detail", "min-replicas-to-write").await;

    fill_both(&world, primary, replica, 1000, 10_000).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]), "OK");
    world.tell([primary, replica], &["CONFIG", "SET", "maxmemory", "8mb"]);
    assert!(refusal(&world).await.contains("maxmemory-policy"));
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]), "OK");
    carry_out(&world, &failover()).await;
}

#[tokio::test]
async fn long_a_password_that_was_changed_at_the_primary_alone_is_told_of() {
    let (world, primary, replica) = pair(&[]).await;
    for (node, password) in [(primary, ">newer"), (replica, ">older")] {
        let rules = ["ACL", "SETUSER", "shop", "on", password, "~cart:*", "+@all"];
        assert_eq!(world.ask(node, &rules), "OK");
    }
    finding_says(&world, "unfit_replica", "/detail", "`shop` has other passwords").await;
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "shop", ">newer"]), "OK");
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "shop", "~user:*"]), "OK");
    comes_to_warn(&world, &failover(), "other key patterns", SOON).await;
}

#[tokio::test]
async fn long_a_repair_asks_before_a_renamed_watch_gets_its_old_name_too() {
    let watched = Watched::created(2, 3).await;
    let port = watched.world.nodes[watched.primaries()[0]].port().to_string();
    assert_eq!(watched.ask(1, &["SENTINEL", "MONITOR", "renamed", "127.0.0.1", &port, "2"]), "OK");
    assert_eq!(watched.ask(1, &["SENTINEL", "REMOVE", "orders"]), "OK");
    let repair = json!({ "intent": { "kind": "repair" } });
    is_refused(&watched.world, &repair, "watched_twice:renamed").await;
}

#[tokio::test]
async fn long_sentinels_that_watch_under_two_names_are_told_of_and_not_asked_to_fail_over() {
    let watched = Watched::created(2, 3).await;
    let port = watched.world.nodes[watched.primaries()[0]].port().to_string();
    assert_eq!(watched.ask(1, &["SENTINEL", "MONITOR", "old-name", "127.0.0.1", &port, "2"]), "OK");
    first_advises(&watched.world, "watched_twice", "REMOVE old-name").await;
    let mut body = failover();
    body["plan"] = json!({ "accept_hazard": "write_pause" });
    is_refused(&watched.world, &body, "old-name").await;
    assert_eq!(watched.ask(1, &["SENTINEL", "REMOVE", "old-name"]), "OK");
    until("it may fail over", SOON, async || {
        watched.world.client.submit(PLANS, &body, Some(0)).await.map_err(|why| why.to_string())
    })
    .await;
}

#[tokio::test]
async fn long_a_replica_that_skips_commands_of_its_primary_is_told_of() {
    let (mut world, primary, replica) = pair(&[]).await;
    add_to_config(&world, replica, "rename-command APPEND HIDDEN_APPEND");
    world.nodes[replica].restart().await.unwrap();
    assert_eq!(world.ask(primary, &["SET", "greeting", "good"]), "OK");
    holds(&world, replica, 1).await;
    assert_eq!(world.ask(primary, &["APPEND", "greeting", " day"]), "8");

    let finding = found(&world, "orders", "unfit_replica").await;
    assert_eq!(world.ask(replica, &["GET", "greeting"]), "good");
    assert!(finding["detail"].to_string().contains("has skipped writes"), "{finding:#}");
    let body = json!({ "intent": { "kind": "failover" }, "plan": { "start": false } });
    let plan = world.client.post(PLANS, &body).await.unwrap();
    assert!(plan["warnings"].to_string().contains("has skipped writes"), "{plan:#}");
}

#[tokio::test]
async fn long_commands_that_failed_while_a_replica_loaded_its_own_file_are_no_skipped_writes() {
    let (mut world, primary, replica) = pair(&[("appendonly", "yes")]).await;
    assert_eq!(world.ask(primary, &["SET", "greeting", "good"]), "OK");
    holds(&world, replica, 1).await;
    let node = &mut world.nodes[replica];
    node.stop().await;
    let files = std::fs::read_dir(node.dir().join("appendonlydir")).unwrap();
    let files = files.map(|file| file.unwrap().path());
    let log = files.filter(|file| file.to_string_lossy().ends_with(".incr.aof")).max().unwrap();
    let commands =
        "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n*3\r\n$5\r\nLPUSH\r\n$1\r\na\r\n$1\r\nb\r\n";
    write!(OpenOptions::new().append(true).open(log).unwrap(), "{commands}").unwrap();
    node.restart().await.unwrap();
    holds(&world, replica, 1).await;
    assert!(world.ask(replica, &["INFO", "stats"]).contains("unexpected_error_replies:1"));
    let warnings = async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &failover()).await;
        preview.map(|preview| preview["warnings"].to_string()).map_err(|why| why.to_string())
    };
    let before = until("a failover is possible", SOON, &warnings).await;
    assert!(!before.contains("skipped"), "{before}");

    // The same error counts when the command comes from the primary.
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    assert_eq!(world.ask(replica, &["SET", "queue", "text"]), "OK");
    assert_eq!(world.ask(primary, &["LPUSH", "queue", "job"]), "1");
    advises(&world, "unfit_replica", "== CRITICAL ==").await;
}

#[tokio::test]
async fn long_nothing_is_handed_to_a_replica_with_too_little_memory() {
    let (world, primary, replica) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxmemory", "5mb"]), "OK");
    fill(&world, primary, 1000, 10_000);
    let finding = found(&world, "orders", "unfit_replica").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replica].address());
    let body = json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "outage" } });
    is_refused(&world, &body, "maxmemory").await;
}

#[tokio::test]
async fn long_a_user_that_only_the_primary_has_is_told_of_before_a_failover() {
    let (world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]), "OK");
    let finding = found(&world, "orders", "unfit_replica").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replica].address());
    assert!(finding["detail"].as_str().unwrap().contains("`billing`"), "{finding:#}");
    let body = json!({ "intent": { "kind": "failover" } });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    assert!(preview["warnings"].to_string().contains("successor_differs"), "{preview:#}");
    assert!(!preview["hazards"].to_string().contains("outage"), "{preview:#}");

    // Once an application uses it, a warning is not enough.
    let proposal = json!({ "intent": body["intent"], "plan": { "start": false } });
    let proposed = id(&world.client.post(PLANS, &proposal).await.unwrap());
    let _application = logged_in(&world, primary, "billing", "word");
    let started = world.client.post(&format!("/v1/plans/{proposed}/start"), &json!({})).await;
    assert!(format!("{started:?}").contains("consent_required"), "{started:?}");
    let drain = json!({ "intent": { "kind": "drain", "node": world.nodes[primary].address() } });
    let lockout = format!("outage:{}", world.nodes[replica].address());
    for body in [&body, &drain] {
        let hazards = refused(&world, body).await.hazards;
        assert!(
            hazards.iter().any(|h| h.id == lockout && h.why.contains("`billing`")),
            "{hazards:?}"
        );
    }
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]), "OK");
    carry_out(&world, &body).await;
}

#[tokio::test]
async fn every_plan_that_promotes_a_writable_replica_warns_of_it() {
    let (world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    assert_eq!(world.ask(replica, &["SET", "own", "x"]), "OK");
    let drain = json!({ "intent": { "kind": "drain", "node": world.nodes[primary].address() } });
    for body in [failover(), drain] {
        warns(&world, &body, "successor_writable").await;
    }
}

#[tokio::test]
async fn long_a_successor_that_keeps_nothing_on_disk_is_told_of() {
    let (mut world, primary, replica) = pair(&[("save", "")]).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "appendonly", "yes"]), "OK");
    let finding = found(&world, "orders", "unfit_replica").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replica].address());
    world.add_lone_nodes(1, &[("save", "")]).await;
    let (node, with) = (world.nodes[primary].address(), world.node_specs().remove(2));
    let replace = json!({ "kind": "replace_node", "node": node, "with": with });
    for intent in [json!({ "kind": "failover" }), replace] {
        let body = json!({ "intent": intent });
        warns(&world, &body, "nothing on disk").await;
    }
}

#[tokio::test]
async fn long_a_replica_that_cannot_save_is_not_handed_the_writes() {
    let (world, _, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "save", "3600 1"]), "OK");
    std::fs::remove_dir_all(world.nodes[replica].dir()).unwrap();
    world.ask(replica, &["BGSAVE"]);
    found(&world, "orders", "failed_persistence").await;
    is_refused(&world, &json!({ "intent": { "kind": "failover" } }), "would refuse writes").await;
}

#[tokio::test]
async fn guard_a_replica_that_has_lost_keys_is_promoted_only_with_consent() {
    let (world, primary, replica) = filled_pair(&[("replica-read-only", "no")], 100, 1).await;
    assert_eq!(world.ask(replica, &["FLUSHALL"]), "OK");
    finding_says(&world, "unfit_replica", "/detail", "holds 0 keys").await;
    assert!(refusal(&world).await.contains("loses the others"));
    let intent = json!({ "kind": "failover", "method": "force" });
    let accept = format!("lost_writes:{}", world.nodes[primary].address());
    let plan =
        carry_out(&world, &json!({ "intent": intent, "plan": { "accept": [accept] } })).await;
    assert!(plan["warnings"].to_string().contains("loses the others"), "{plan:#}");
}

#[tokio::test]
async fn long_keyspace_notifications_that_only_the_primary_sends_are_told_of() {
    let (world, primary, _) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "notify-keyspace-events", "Egx"]), "OK");
    let finding = found(&world, "orders", "unfit_replica").await;
    assert!(
        finding["detail"].as_str().unwrap().contains("`notify-keyspace-events gxE`"),
        "{finding:#}"
    );
}

#[tokio::test]
async fn long_a_replica_that_would_turn_clients_away_is_told_of() {
    let (world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxclients", "20"]), "OK");
    let connect = |_| TcpStream::connect(world.nodes[primary].address()).unwrap();
    let _clients: Vec<TcpStream> = (0..30).map(connect).collect();
    let finding = found(&world, "orders", "unfit_replica").await;
    assert!(finding["detail"].as_str().unwrap().contains("`maxclients`"), "{finding:#}");
}

#[tokio::test]
async fn long_a_replica_that_would_refuse_the_login_of_replicas_is_told_of_and_not_promoted() {
    let mut world = World::new().await;
    let user = ("user", "copier on >present +psync +replconf +ping");
    world.add_lone_nodes(2, &[user, ("repl-diskless-sync-delay", "0")]).await;
    world.store_login("copier", "copier", "present").await;
    let credentials = json!({ "replication": "copier" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    let replica = 1 - shards(&world).await[0].0;
    let acl = |words: &[&str]| world.ask(replica, &[&["ACL"], words].concat());

    assert_eq!(acl(&["SETUSER", "copier", "-psync"]), "OK");
    assert!(refusal(&world).await.contains("lacks `+psync`"));
    assert_eq!(acl(&["SETUSER", "copier", "+psync", "resetpass", ">outdated"]), "OK");
    assert!(refusal(&world).await.contains("another password"));
    assert_eq!(acl(&["DELUSER", "copier"]), "1");
    let finding = found(&world, "orders", "refused_replication_login").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replica].address());
    assert!(refusal(&world).await.contains("no user `copier`"));

    let rules = ["SETUSER", "copier", "on", ">present", "+psync", "+replconf", "+ping"];
    assert_eq!(acl(&rules), "OK");
    is_over(&world, "orders", "refused_replication_login").await;
    carry_out(&world, &failover()).await;
}

#[tokio::test]
async fn long_a_replica_that_alone_announces_another_port_is_told_of_before_it_is_promoted() {
    let world = quick_cluster().await;
    let replica = shards(&world).await[0].1[0];
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "cluster-announce-port", "1"]), "OK");
    finding_says(&world, "unfit_replica", "/detail", "announces the port 1,").await;
    let intent = json!({ "kind": "failover", "to": world.nodes[replica].address() });
    let preview =
        world.client.post(&format!("{PLANS}/preview"), &json!({ "intent": intent })).await;
    assert!(preview.unwrap()["warnings"].to_string().contains("announces the port 1,"));
}

#[tokio::test]
async fn long_a_long_full_copy_does_not_keep_a_failover_active() {
    let (world, old, heir, slow) = filled_trio(1000).await;
    world.tell([old, heir], &["CONFIG", "SET", "rdb-key-save-delay", "100000"]);
    // With a history of its own it needs a full copy.
    world.ask(slow, &["REPLICAOF", "NO", "ONE"]);
    world.ask(slow, &["REPLICAOF", "127.0.0.1", &world.nodes[old].port().to_string()]);
    achieve(&world, json!({ "kind": "failover", "to": world.nodes[heir].address() })).await;
    let link = world.ask(slow, &["INFO", "replication"]);
    assert!(link.contains(&format!("master_port:{}", world.nodes[heir].port())), "{link}");
    assert!(link.contains("master_link_status:down"), "{link}");
}

#[tokio::test]
async fn long_the_newest_copy_is_named_although_its_priority_bars_it() {
    let mut world = trio().await;
    let (primary, stale, barred) = primary_and_two(&world).await;
    assert_eq!(world.ask(barred, &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    fill_both(&world, primary, stale, 50, 1).await;
    super::save(&world, stale).await;
    world.nodes[stale].kill();
    fill_both(&world, primary, barred, 300, 1).await;
    world.nodes[primary].kill();
    world.nodes[stale].restart().await.unwrap();
    let advice = advice_of(&found(&world, "orders", "no_primary").await);
    assert!(
        advice.contains(&format!("{} has the newest data", world.nodes[barred].address())),
        "{advice}"
    );
    assert_eq!(world.ask(barred, &["CONFIG", "SET", "replica-priority", "1"]), "OK");
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[primary].address())] });
    carry_out(
        &world,
        &json!({ "intent": { "kind": "failover", "method": "force" }, "plan": plan }),
    )
    .await;
    holds(&world, stale, 300).await;
}

#[tokio::test]
async fn long_a_failover_warns_of_a_protected_successor_and_of_a_primary_that_may_crash() {
    let (world, primary, replica) = pair(&[]).await;
    for (node, value) in [(primary, "no"), (replica, "yes")] {
        assert_eq!(world.ask(node, &["CONFIG", "SET", "protected-mode", value]), "OK");
    }
    std::fs::remove_dir_all(world.nodes[primary].dir()).unwrap();
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "save", "1 0"]), "OK");
    let body = json!({ "intent": { "kind": "failover" } });
    until("both are warned of", SOON, async || {
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        let warnings = preview["warnings"].to_string();
        let has_both = warnings.contains("protected-mode") && warnings.contains("may crash");
        if has_both { Ok(()) } else { Err(warnings) }
    })
    .await;
}

#[tokio::test]
async fn long_clients_that_send_no_password_are_reported() {
    let (world, primary, _) = pair(&[]).await;
    // Reeve and the replica keep their connections.
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "requirepass", "new"]), "OK");
    let write = async {
        loop {
            world.ask(primary, &["-r", "50", "SET", "k", "v"]);
            tokio::time::sleep(std::time::Duration::from_secs(1)).await;
        }
    };
    tokio::select! {
        () = write => {}
        finding = found(&world, "orders", "refused_logins") => {
            assert!(finding["detail"].to_string().contains("NOAUTH"), "{finding:#}");
        }
    }
}

#[tokio::test]
async fn long_a_failover_gives_the_old_primary_its_login_and_waits_for_no_replica_that_was_cut_off()
{
    let config = [("repl-diskless-sync-delay", "0"), ("requirepass", "word")];
    let world = World::with_lone_nodes(3, &config).await;
    world.store_password("all", "word").await;
    let credentials = json!({ "admin": "all", "replication": "all" });
    world.create_with(world.replication("orders", 0..3), "credentials", credentials).await;
    let ask = |node, words: &[&str]| {
        world.ask(node, &[&["--no-auth-warning", "-a", "word"], words].concat())
    };
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(ask(primary, &["CONFIG", "SET", "masterauth", ""]), "OK");
    assert_eq!(ask(replicas[1], &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(ask(replicas[1], &["CLIENT", "KILL", "TYPE", "master"]), "1");
    achieve(&world, json!({ "kind": "failover", "to": world.nodes[replicas[0]].address() })).await;
    assert!(ask(primary, &["INFO", "replication"]).contains("master_link_status:up"));
}

#[tokio::test]
async fn long_a_replica_with_snapshots_alone_is_passed_over_beside_append_only_files() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(world.ask(replicas[0], &["CONFIG", "SET", "save", "3600 1"]), "OK");
    world.tell([replicas[1], primary], &["CONFIG", "SET", "appendonly", "yes"]);
    let finding = found(&world, "orders", "unfit_replica").await;
    assert_eq!(finding["subject"]["node"], world.nodes[replicas[0]].address());
    assert!(finding["detail"].to_string().contains("no append-only file"), "{finding:#}");
    carry_out(&world, &failover()).await;
    assert!(world.ask(replicas[1], &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn long_a_replica_that_lacks_a_user_is_passed_over() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world.tell([replicas[1], primary], &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]);
    found(&world, "orders", "unfit_replica").await;
    carry_out(&world, &failover()).await;
    assert!(world.ask(replicas[1], &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn long_the_user_that_a_new_primary_lacks_is_named_while_it_refuses_logins() {
    let (world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]), "OK");
    carry_out(&world, &failover()).await;
    until("the user is named", SOON, async || {
        assert!(world.ask(replica, &["AUTH", "billing", "word"]).contains("WRONGPASS"));
        let open = world.client.get("/v1/findings?open=true&rule=refused_logins").await.unwrap();
        let open = open.to_string();
        if open.contains("lacks the ACL user `billing`") { Ok(()) } else { Err(open) }
    })
    .await;
}

#[tokio::test]
async fn long_clients_that_a_lost_user_of_the_spec_locks_out_get_in_after_the_remedy() {
    let (world, primary, _) = pair(&[]).await;
    world.store_login("billing", "billing", "word").await;
    let mut spec = world.client.get("/v1/topologies/orders").await.unwrap()["spec"].take();
    spec["users"] = json!([{ "credential": "billing", "rules": "~* +@read" }]);
    put(&world, &spec).await;
    assert_eq!(world.ask(primary, &["ACL", "DELUSER", "billing"]), "1");
    let intent = until("the remedy is a plan", SOON, async || {
        assert!(world.ask(primary, &["AUTH", "billing", "word"]).contains("WRONGPASS"));
        let open = world.client.get("/v1/findings?open=true&rule=refused_logins").await.unwrap();
        let intent = &open["items"][0]["remedy"]["intent"];
        if intent.is_object() { Ok(intent.clone()) } else { Err(open.to_string()) }
    })
    .await;
    carry_out(&world, &json!({ "intent": intent })).await;
    assert_eq!(world.ask(primary, &["AUTH", "billing", "word"]), "OK");
}

#[tokio::test]
async fn long_a_replica_with_too_few_databases_is_told_to_take_a_full_copy() {
    let (mut world, primary, replica) = pair(&[]).await;
    add_to_config(&world, replica, "databases 4");
    world.nodes[replica].restart().await.unwrap();
    fill_both(&world, primary, replica, 1, 1).await;
    assert_eq!(world.ask(primary, &["-n", "9", "SET", "misplaced", "1"]), "OK");
    holds(&world, replica, 2).await;
    let finding = found(&world, "orders", "unfit_replica").await.to_string();
    assert!(
        finding.contains("`databases 16`") && finding.contains("delete its snapshot"),
        "{finding}"
    );
    is_refused(&world, &json!({ "intent": { "kind": "failover" } }), "into a wrong one").await;
}

#[tokio::test]
async fn long_a_replica_that_lacks_a_user_of_its_sibling_is_passed_over_after_a_crash() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world.tell([replicas[1], primary], &["ACL", "SETUSER", "billing", "on", ">word", "+@all"]);
    fill_both(&world, primary, replicas[1], 5, 1).await;
    world.nodes[primary].kill();
    let to = format!("{} takes over", world.nodes[replicas[1]].address());
    advises(&world, "no_primary", &to).await;
}

#[tokio::test]
async fn a_successor_that_demands_fewer_replicas_is_told_of() {
    let (world, primary, _) = pair(&[]).await;
    assert_eq!(world.ask(primary, &["CONFIG", "SET", "min-replicas-to-write", "1"]), "OK");
    comes_to_warn(&world, &failover(), "`min-replicas-to-write` 0", SOON).await;
}

#[tokio::test]
async fn long_a_user_of_one_replica_counts_less_than_the_append_only_file_of_another() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    assert_eq!(world.ask(replicas[0], &["ACL", "SETUSER", "analyst", "on", ">word"]), "OK");
    assert_eq!(world.ask(replicas[1], &["CONFIG", "SET", "appendonly", "yes"]), "OK");
    fill_both(&world, primary, replicas[1], 5, 1).await;
    world.nodes[primary].kill();
    let to = format!("{} takes over", world.nodes[replicas[1]].address());
    advises(&world, "no_primary", &to).await;
}

#[tokio::test]
async fn long_the_advice_to_promote_says_how_far_behind_the_replica_is() {
    let (mut world, primary, replica) = filled_pair(&[], 10, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]), "1");
    fill(&world, primary, 500, 1);
    super::is_seen_with(&world, primary, 500).await;
    world.nodes[primary].kill();
    advises(&world, "no_primary", "far behind: it holds 10 keys").await;
    let forced = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&world, &forced, "far behind").await;
}

#[tokio::test]
async fn guard_writes_that_an_old_primary_goes_on_accepting_need_consent_and_are_told() {
    let (world, old, _) = pair(&[("replica-read-only", "no")]).await;
    let (mut body, hazard) = (failover(), format!("lost_writes:{}", world.nodes[old].address()));
    assert_eq!(refused(&world, &body).await.hazards[0].id, hazard);
    body["plan"] = json!({ "accept": [hazard] });
    carry_out(&world, &body).await;
    fill(&world, old, 50, 1);
    advises(&world, "writes_to_replica", "First save them").await;
}

/// Proposes a failover. Returns the plan, and the replica that it would promote.
async fn propose_failover(world: &World) -> (String, usize) {
    let plan = json!({ "start": false, "accept_hazard": "write_pause" });
    let proposal = json!({ "intent": { "kind": "failover" }, "plan": plan });
    let plan = world.client.post(PLANS, &proposal).await.unwrap();
    // Equal replicas rank in the order of the layout.
    let chosen = shards(world).await[0].1[0];
    assert!(
        plan["steps"][0]["title"].to_string().contains(&world.nodes[chosen].address()),
        "{plan:#}"
    );
    (id(&plan), chosen)
}

#[tokio::test]
async fn long_a_proposed_failover_does_not_start_once_its_successor_is_barred() {
    let world = trio().await;
    let (plan, chosen) = propose_failover(&world).await;
    assert_eq!(world.ask(chosen, &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    let problem = refused_start(&world, &plan).await;
    assert!(format!("{problem:?}").contains("is a better successor"), "{problem:?}");
}

#[tokio::test]
async fn guard_a_proposed_failover_does_not_start_once_the_only_replica_has_lost_keys() {
    // In a cache lost keys refuse no failover, so only the warning that is new stops this one.
    let cache = [("maxmemory", "100mb"), ("maxmemory-policy", "allkeys-lru")];
    let (world, _, replica) = filled_pair(&cache, 1000, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-read-only", "no"]), "OK");
    let (plan, _) = propose_failover(&world).await;
    let delete = "for n = 1, 600 do redis.call('DEL', 'k' .. n) end";
    world.ask(replica, &["EVAL", delete, "0"]);
    holds(&world, replica, 400).await;
    let problem = refused_start(&world, &plan).await;
    assert!(format!("{problem:?}").contains("since this plan was proposed"), "{problem:?}");
}

#[tokio::test]
async fn long_a_replica_that_announces_its_primary_is_passed_over() {
    let world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let port = world.nodes[primary].port().to_string();
    assert_eq!(world.ask(replicas[0], &["CONFIG", "SET", "replica-announce-port", &port]), "OK");
    carry_out(&world, &failover()).await;
    assert!(world.ask(replicas[1], &["ROLE"]).starts_with("master"));
}

#[tokio::test]
async fn long_after_a_crash_a_replica_that_would_evict_keys_is_passed_over_or_warned_of() {
    let mut world = trio().await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let [small, large] = [0, 1].map(|n| world.nodes[replicas[n]].address());
    fill(&world, primary, 1000, 10_000);
    for replica in &replicas {
        holds(&world, *replica, 1000).await;
    }
    let limit = ["CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "5mb"];
    assert_eq!(world.ask(replicas[0], &limit), "OK");
    world.nodes[primary].kill();
    advises(&world, "no_primary", &format!("{large} takes over")).await;
    let forced = json!({ "intent": { "kind": "failover", "method": "force", "to": small } });
    warns(&world, &forced, "would drop keys").await;
    world.nodes[replicas[1]].kill();
    advises(&world, "no_primary", "would drop keys as primary").await;
}

#[tokio::test]
async fn long_a_last_primary_that_keeps_nothing_on_disk_is_not_to_start_first() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 10, 1);
    super::is_seen_with(&world, primary, 10).await;
    world.kill_nodes([replica, primary]);
    advises(&world, "no_primary", "without an append-only file").await;
}

#[tokio::test]
async fn long_a_proposed_forced_failover_does_not_start_once_its_successor_is_too_small() {
    let (mut world, primary, replica) = pair(&[("maxmemory-policy", "allkeys-lru")]).await;
    fill_both(&world, primary, replica, 1000, 10_000).await;
    world.nodes[primary].kill();
    found(&world, "orders", "no_primary").await;
    let accept = [format!("lost_writes:{}", world.nodes[primary].address())];
    let intent = json!({ "kind": "failover", "method": "force" });
    let proposal = json!({ "intent": intent, "plan": { "start": false, "accept": accept } });
    let plan = id(&world.client.post(PLANS, &proposal).await.unwrap());
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "maxmemory", "5mb"]), "OK");
    let problem = refused_start(&world, &plan).await;
    assert!(format!("{problem:?}").contains("would drop keys"), "{problem:?}");
}

/// The codes of the warnings that a preview has.
async fn warned(world: &World, intent: &Value) -> Vec<String> {
    let body = json!({ "intent": intent });
    let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    let warnings = preview["warnings"].as_array().unwrap().iter();
    warnings.map(|warning| warning["code"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn removing_the_last_replica_that_may_be_promoted_is_warned_of() {
    let world = trio().await;
    let replicas = shards(&world).await.remove(0).1;
    assert_eq!(world.ask(replicas[0], &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    for (node, is_last) in [(replicas[0], false), (replicas[1], true)] {
        let intent = json!({ "kind": "remove_replica", "node": world.nodes[node].address() });
        let codes = warned(&world, &intent).await;
        assert_eq!(codes.iter().any(|code| code == "no_eligible_replica"), is_last, "{codes:?}");
    }
}

#[tokio::test]
async fn long_a_new_node_with_too_little_memory_is_warned_of() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 1000, 10_000);
    world.add_lone_nodes(1, &[]).await;
    let (node, with) = (world.nodes[replica].address(), world.node_specs().remove(2));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    for (limit, is_small) in [("5mb", true), ("50mb", false)] {
        assert_eq!(world.ask(2, &["CONFIG", "SET", "maxmemory", limit]), "OK");
        let codes = warned(&world, &intent).await;
        assert_eq!(codes.iter().any(|code| code == "replica_too_small"), is_small, "{codes:?}");
    }
}

/// A program that runs a server whose clock is an hour ahead.
fn server_an_hour_ahead(folder: &Path) -> PathBuf {
    const LIBRARY: &str = "
        #include <sys/syscall.h>
        #include <sys/time.h>
        #include <unistd.h>
        int gettimeofday(struct timeval *now, void *zone) {
            int failed = syscall(SYS_gettimeofday, now, zone);
            now->tv_sec += 3600;
            return failed;
        }";
    let [source, library, program] = ["ahead.c", "ahead.so", "ahead"].map(|name| folder.join(name));
    std::fs::write(&source, LIBRARY).unwrap();
    let built =
        Command::new("cc").args(["-shared", "-fPIC", "-o"]).args([&library, &source]).status();
    assert!(built.unwrap().success());
    let script =
        format!("#!/bin/sh\nLD_PRELOAD='{}' exec redis-server \"$@\"\n", library.display());
    std::fs::write(&program, script).unwrap();
    std::fs::set_permissions(&program, Permissions::from_mode(0o755)).unwrap();
    program
}

#[tokio::test]
async fn long_a_replica_whose_clock_is_ahead_is_not_handed_keys_that_expire() {
    let mut world = World::with_lone_nodes(1, &[("repl-diskless-sync-delay", "0")]).await;
    let ahead = server_an_hour_ahead(&world.folder.join(""));
    world.add_lone_nodes_of(Some(ahead), 1, &[("repl-diskless-sync-delay", "0")], true).await;
    world.create(&world.replication("orders", 0..2)).await;
    // The clock does no harm while no key expires.
    if shards(&world).await[0].0 != 0 {
        carry_out(&world, &failover()).await;
    }
    world.client.post(&format!("{PLANS}/preview"), &failover()).await.unwrap();

    assert_eq!(world.ask(0, &["SET", "session", "anna", "EX", "900"]), "OK");
    assert!(refusal(&world).await.contains("too early"));
    advises(&world, "unfit_replica", "NTP").await;
    assert_eq!(world.ask(0, &["GET", "session"]), "anna");
}

#[tokio::test]
async fn guard_a_replica_that_is_ahead_of_one_promoted_by_hand_is_overwritten_only_with_consent() {
    let (mut world, primary, stale, ahead) = filled_trio(100).await;
    assert_eq!(world.ask(stale, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    world.ask(stale, &["CLIENT", "KILL", "TYPE", "master"]);
    fill_both(&world, primary, ahead, 150, 1).await;
    world.nodes[primary].kill();
    assert_eq!(world.ask(stale, &["CONFIG", "SET", "masterauth", ""]), "OK");
    assert_eq!(world.ask(stale, &["REPLICAOF", "NO", "ONE"]), "OK");

    let repair = found(&world, "orders", "drift").await["remedy"]["intent"].take();
    is_refused(&world, &json!({ "intent": repair }), "save them first").await;
    assert_eq!(world.ask(ahead, &["DBSIZE"]), "150");
    let accept = format!("discard:{}", world.nodes[ahead].address());
    carry_out(&world, &json!({ "intent": repair, "plan": { "accept": [accept] } })).await;
    holds(&world, ahead, 100).await;
}

/// A primary with 1000 keys, and a replica that keeps up but has only 600.
async fn pair_with_missing_keys() -> (World, usize, usize) {
    let (world, primary, replica) = filled_pair(&[("replica-read-only", "no")], 1000, 1).await;
    world.ask(replica, &["EVAL", "for n = 1, 400 do redis.call('DEL', 'k' .. n) end", "0"]);
    found(&world, "orders", "unfit_replica").await;
    (world, primary, replica)
}

#[tokio::test]
async fn long_keys_that_a_failover_plan_loses_are_reported() {
    let (mut world, primary, replica) = pair_with_missing_keys().await;
    force_failover(&mut world, primary, replica).await;
    assert_eq!(found(&world, "orders", "lost_data").await["evidence"]["keys_after"], 600);
}

#[tokio::test]
async fn long_keys_that_a_successor_lacks_although_it_kept_up_are_reported_as_lost() {
    let (mut world, primary, replica) = pair_with_missing_keys().await;
    world.nodes[primary].kill();
    advises(&world, "no_primary", "it holds 600 keys").await;
    assert_eq!(world.ask(replica, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(found(&world, "orders", "lost_data").await["evidence"]["keys_after"], 600);
    assert_eq!(told(&world, "failover.completed").await["data"]["missing_keys"], 400);
    advises(&world, "unreachable_node", "Copy the files").await;
}

/// Compiles a module that has nothing but its name, and returns its path.
fn module(folder: &Path) -> String {
    const SOURCE: &str = r#"
        int RedisModule_OnLoad(void *context) {
            int (*look_up)(const char *, void *) = ((void **)context)[0];
            void (*describe)(void *, const char *, int, int);
            look_up("RedisModule_SetModuleAttribs", &describe);
            describe(context, "ledger", 1, 1);
            return 0;
        }"#;
    std::fs::write(folder.join("ledger.c"), SOURCE).unwrap();
    let mut compile = Command::new("cc");
    compile.args(["-shared", "-fPIC", "-o", "ledger.so", "ledger.c"]).current_dir(folder);
    assert!(compile.status().unwrap().success());
    folder.join("ledger.so").display().to_string()
}

#[tokio::test]
async fn long_a_replica_without_a_module_of_its_primary_is_found_and_warned_of() {
    let (world, primary, replica) = pair(&[("enable-module-command", "yes")]).await;
    let module = module(world.nodes[primary].dir());
    assert_eq!(world.ask(primary, &["MODULE", "LOAD", &module]), "OK");
    let finding = found(&world, "orders", "unfit_replica").await;
    assert!(finding["detail"].as_str().unwrap().contains("`ledger`"), "{finding:#}");
    let (plan, _) = propose_failover(&world).await;
    let plan = world.client.get(&format!("/v1/plans/{plan}")).await.unwrap();
    assert!(plan["warnings"].to_string().contains("`ledger`"), "{plan:#}");

    assert_eq!(world.ask(replica, &["MODULE", "LOAD", &module]), "OK");
    is_over(&world, "orders", "unfit_replica").await;
}

#[tokio::test]
async fn long_a_protected_replica_on_another_host_is_not_promoted() {
    if !within_own_network(
        "mishaps::successors::long_a_protected_replica_on_another_host_is_not_promoted",
    ) {
        return;
    }
    let mut world = World::with(&[("REEVE_NODE_ALLOW_CIDRS", ALL)]).await;
    let hosts = [Host::start(0).await, Host::start(1).await];
    for host in &hosts {
        world.nodes.push(host.redis(world.folder.path(), &[]).await);
    }
    world.create(&world.replication("orders", 0..2)).await;
    let replica = shards(&world).await[0].1[0];
    // Connections that are open, such as Reeve's, stay open.
    assert_eq!(hosts[replica].ask(&world.nodes[replica], "CONFIG SET protected-mode yes"), "OK");
    is_refused(&world, &failover(), "give it the same `protected-mode`").await;
}

#[tokio::test]
async fn long_a_successor_that_brings_lost_keys_back_is_no_second_loss() {
    let (mut world, primary, replica) = pair(&[]).await;
    fill(&world, primary, 700, 1);
    save(&world, primary).await;
    fill_both(&world, primary, replica, 1000, 1).await;
    is_seen_with(&world, primary, 1000).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "outdated"]), "OK");
    world.crash_node(primary).await;
    found(&world, "orders", "lost_data").await;
    force_failover(&mut world, primary, replica).await;
    found(&world, "orders", "unreachable_node").await;
    let all = world.client.get("/v1/findings?rule=lost_data").await.unwrap();
    assert_eq!(all["items"].as_array().unwrap().len(), 1, "{all:#}");
}

#[tokio::test]
async fn long_a_cache_is_not_handed_to_a_node_without_a_memory_limit_unawares() {
    let (world, primary, _) = pair(&[]).await;
    for (name, value) in [("maxmemory", "50mb"), ("maxmemory-policy", "allkeys-lru")] {
        assert_eq!(world.ask(primary, &["CONFIG", "SET", name, value]), "OK");
    }
    let body = json!({ "intent": { "kind": "failover" } });
    warns(&world, &body, "has no `maxmemory`").await;
    finding_says(&world, "unfit_replica", "/detail", "`maxmemory-policy`").await;
}

#[tokio::test]
async fn long_without_sentinels_a_hidden_replica_is_known_not_to_take_over() {
    let (mut world, primary, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-announced", "no"]), "OK");
    let finding = found(&world, "orders", "no_eligible_replica").await;
    assert_eq!(finding["evidence"]["setting"], "replica-announced");
    carry_out(&world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    is_over(&world, "orders", "no_eligible_replica").await;
    force_failover(&mut world, primary, replica).await;
}

#[tokio::test]
async fn guard_a_forced_failover_asks_for_and_saves_what_another_replica_has_long_had() {
    let (mut world, primary, emptier, fuller) = filled_trio(1000).await;
    world.tell([emptier], &["CONFIG", "SET", "masterauth", "outdated"]);
    world.ask(emptier, &["CLIENT", "KILL", "TYPE", "master"]);
    fill_both(&world, primary, fuller, 5000, 1).await;
    crate::support::orders::take_down(&mut world, primary).await;
    let [dead, to, other] = [primary, emptier, fuller].map(|node| world.nodes[node].address());
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    let accept = [format!("lost_writes:{dead}"), format!("discard:{other}")];
    let problem =
        refused(&world, &json!({ "intent": intent, "plan": { "accept": accept[..1] } })).await;
    assert_eq!(problem.hazards[0].id, accept[1]);

    carry_out(&world, &json!({ "intent": intent, "plan": { "accept": accept } })).await;
    assert_eq!(world.get("/v1/backups?kind=safety").await["items"][0]["keys"], 5000);
}
