//! Sentinels that are misled, locked out or asked by somebody else.

use std::fs::OpenOptions;
use std::io::Write;
use std::net::TcpStream;
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{
    SOON, advises, fill, fill_both, fill_in_sight, finding_says, first_advises, force_failover,
    found, holds, is_over, is_seen_with, restart_without, save, survives_any_node,
};
use crate::remedies::{advice_of, command_of};
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, carry_out, is_refused, phase, refused, refused_start, take_down,
    warns,
};
use crate::support::plans::{ends, id, pause, waits_for};
use crate::support::watched::{NAME, Watched};
use crate::support::world::World;
use crate::support::{until, until_says, until_so};

/// So many data nodes, and the finding about one replica that refuses all Sentinels.
async fn with_one_replica_out_of_reach(nodes: usize) -> (Watched, Value) {
    let user = [("user", "sentinel on >word allchannels +@all")];
    let watched = Watched::created_with(nodes, 3, &user).await;
    let replica = (watched.primaries()[0] + 1) % nodes;
    assert_eq!(watched.world.ask(replica, &["ACL", "SETUSER", "sentinel", "-@all"]), "OK");
    for sentinel in 0..3 {
        let login = ["SENTINEL", "SET", NAME, "auth-user", "sentinel", "auth-pass", "word"];
        assert_eq!(watched.ask(sentinel, &login), "OK");
    }
    let finding = found(&watched.world, NAME, "hindered_sentinels").await;
    assert_eq!(finding["evidence"]["replicas"][0], watched.world.nodes[replica].address());
    (watched, finding)
}

#[tokio::test]
async fn long_sentinels_that_reach_no_replica_are_told_of_before_the_primary_dies() {
    let (mut watched, finding) = with_one_replica_out_of_reach(2).await;
    assert_eq!(finding["severity"], "critical");
    assert!(!survives_any_node(&watched.world).await);

    // The finding explains the outage, so it does not end with the primary.
    let primary = watched.primaries()[0];
    watched.world.nodes[primary].kill();
    found(&watched.world, NAME, "no_primary").await;
    let still = found(&watched.world, NAME, "hindered_sentinels").await;
    assert_eq!(still["id"], finding["id"]);
    assert!(still["detail"].as_str().unwrap().starts_with("As last seen"), "{still:#}");
    let force = json!({ "intent": { "kind": "failover", "method": "force" } });
    warns(&watched.world, &force, "sentinels_hindered").await;
    assert!(advice_of(&still).starts_with("Follow `no_primary`"), "{still:#}");
}

#[tokio::test]
async fn long_a_single_sentinel_that_does_not_reach_the_primary_is_warned_of() {
    let watched = Watched::created_with(2, 3, &[("user", "mute on >word -@all")]).await;
    let login = ["SENTINEL", "SET", NAME, "auth-user", "mute", "auth-pass", "word"];
    assert_eq!(watched.ask(2, &login), "OK");
    let finding = found(&watched.world, NAME, "hindered_sentinels").await;
    assert_eq!(finding["severity"], "warning");
    assert_eq!(finding["subject"]["node"], watched.sentinels[2].address());
}

#[tokio::test]
async fn long_sentinels_that_reach_only_one_of_two_replicas_are_warned_of() {
    let (watched, finding) = with_one_replica_out_of_reach(3).await;
    assert_eq!(finding["severity"], "warning");
    assert!(survives_any_node(&watched.world).await);
}

#[tokio::test]
async fn long_a_node_that_sentinels_promoted_from_outside_can_be_taken_in() {
    let config = [("repl-diskless-sync-delay", "0")];
    let mut watched = Watched::created_with(2, 3, &config).await;
    let settings = json!({ "kind": "apply_settings", "settings": { "slowlog-max-len": "64" } });
    carry_out(&watched.world, &json!({ "intent": settings })).await;
    let primary = watched.primaries()[0];
    let outsider = watched.add_node(&[("replica-priority", "1")]).await;
    watched.world.follow(outsider, primary);
    watched.becomes_complete(&[0, 1, 2], 2).await;
    fill_both(&watched.world, primary, outsider, 10, 1).await;
    advises(&watched.world, "strange_replica", "may promote it").await;
    assert_eq!(watched.ask(0, &["SENTINEL", "FAILOVER", NAME]), "OK");

    let (world, address) = (&watched.world, watched.world.nodes[outsider].address());
    let finding = found(world, NAME, "no_primary").await;
    assert!(finding["title"].to_string().contains(&address), "{finding:#}");
    let forced = json!({ "intent": { "kind": "failover", "method": "force" } });
    is_refused(world, &forced, "accept_drift first").await;
    let (topology, cure) = (format!("/v1/topologies/{NAME}"), &finding["remedy"]["intent"]);
    let plan = until("the old primary follows, so that the cure is taken", SOON, async || {
        let plan =
            world.client.post(&format!("{topology}/plans"), &json!({ "intent": cure })).await;
        plan.map_err(|error| error.to_string())
    })
    .await;
    ends(world, &id(&plan), "succeeded", SOON).await;
    until("it leads as a member", SOON, async || {
        let status = world.client.get(&topology).await.unwrap()["status"].take();
        let leads = status["phase"] == "steady" && status["shards"][0]["primary"] == address;
        if leads { Ok(()) } else { Err(status.to_string()) }
    })
    .await;
    assert_eq!(world.ask(outsider, &["DBSIZE"]), "10");
}

#[tokio::test]
async fn long_sentinels_that_name_a_dead_node_or_a_replica_are_set_right() {
    let mut watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    let (dead, replica) = ((primary + 1) % 3, (primary + 2) % 3);
    watched.world.nodes[dead].kill();
    for (sentinel, node) in [(0, dead), (1, dead), (2, replica)] {
        let port = watched.world.nodes[node].port().to_string();
        for words in [
            &["SENTINEL", "REMOVE", NAME][..],
            &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"],
            &["SENTINEL", "SET", NAME, "down-after-milliseconds", "2000"],
        ] {
            assert_eq!(watched.ask(sentinel, words), "OK");
        }
    }
    let finding = found(&watched.world, NAME, "misled_sentinels").await;
    assert!(advice_of(&finding).contains("Do not start"), "{finding:#}");
    carry_out(&watched.world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    for sentinel in 0..3 {
        assert_eq!(watched.named(sentinel), watched.world.nodes[primary].address());
    }
}

#[tokio::test]
async fn long_a_topology_with_a_misled_sentinel_is_degraded() {
    let watched = Watched::created(2, 3).await;
    let replica = watched.world.nodes[1 - watched.primaries()[0]].port().to_string();
    // All forget first, since one that knows better would tell the others.
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    phase(&watched.world, "degraded").await;
    let words = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &replica, "2"];
    watched.tell(0..3, &words);
    found(&watched.world, NAME, "misled_sentinels").await;
    let topology = watched.world.client.get(&format!("/v1/topologies/{NAME}")).await.unwrap();
    assert_eq!(topology["status"]["phase"], "degraded", "{topology:#}");
    assert!(topology.to_string().contains("which is not the primary"), "{topology:#}");
}

#[tokio::test]
async fn guard_under_sentinels_a_replica_does_not_copy_the_emptied_primary_that_it_replaces() {
    let mut watched = Watched::with(None, &[], 0, 3, &[]).await;
    for _ in 0..2 {
        watched.add_node(&[("repl-diskless-sync-delay", "8"), ("save", "")]).await;
    }
    let mut body = watched.body();
    body["spec"]["down_after_ms"] = json!(20_000);
    watched.world.create_with(body, "failover", json!({ "mode": "off" })).await;
    let primary = watched.primaries()[0];
    let world = &mut watched.world;
    fill_both(world, primary, 1 - primary, 300, 1).await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    world.nodes[primary].kill();
    let _ = std::fs::remove_file(world.nodes[primary].dir().join("dump.rdb"));
    world.nodes[primary].restart().await.unwrap();
    found(world, NAME, "emptied_primary").await;
    let intent = json!({ "kind": "failover", "method": "force" });
    let plan = json!({ "accept": [format!("lost_writes:{}", world.nodes[primary].address())] });
    let plan = carry_out(world, &json!({ "intent": intent, "plan": plan })).await;
    assert!(plan["steps"].to_string().contains("repl-diskless-sync-delay to 604800"), "{plan:#}");
    assert_eq!(world.ask(1 - primary, &["DBSIZE"]), "300");
}

#[tokio::test]
async fn long_sentinels_promote_another_replica_than_the_one_that_is_always_preferred() {
    let watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    let (preferred, to) = ((primary + 1) % 3, (primary + 2) % 3);
    let world = &watched.world;
    assert_eq!(world.ask(preferred, &["CONFIG", "SET", "replica-priority", "1"]), "OK");
    let intent = json!({ "kind": "failover", "to": world.nodes[to].address() });
    carry_out(world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    assert_eq!(watched.primaries(), [to]);
    assert!(world.ask(preferred, &["CONFIG", "GET", "replica-priority"]).ends_with('1'));
}

#[tokio::test]
async fn long_a_replica_that_is_never_promoted_is_no_help_until_its_priority_is_raised() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let (world, replica) = (&mut watched.world, 1 - primary);
    fill_both(world, primary, replica, 100, 1).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    assert_eq!(found(world, NAME, "no_eligible_replica").await["severity"], "warning");
    assert!(!survives_any_node(world).await);
    world.nodes[primary].kill();
    let remedy = advice_of(&found(world, NAME, "no_primary").await);
    assert!(remedy.contains("CONFIG SET replica-priority 100"), "{remedy}");
}

#[tokio::test]
async fn long_a_failover_by_a_sentinel_that_somebody_asked_for_may_lose_writes() {
    let watched = Watched::created(2, 3).await;
    fill(&watched.world, watched.primaries()[0], 10, 1);
    let answer = async || watched.ask(0, &["SENTINEL", "FAILOVER", NAME]);
    until_so("a Sentinel begins", SOON, answer, |answer| answer == "OK").await;
    let told = super::told(&watched.world, "failover.completed").await;
    assert_eq!(told["data"]["cause"], "external", "{told:#}");
    assert!(told["data"]["possibly_lost"].is_object(), "{told:#}");
}

#[tokio::test]
async fn long_sentinels_that_watch_nothing_while_the_primary_is_dead_have_a_way_out() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 10, 1).await;
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    watched.world.nodes[primary].kill();
    found(&watched.world, NAME, "sentinels_lack_quorum").await;
    let remedy = advice_of(&found(&watched.world, NAME, "no_primary").await);
    assert!(remedy.contains("watch nothing") && remedy.contains("REPLICAOF NO ONE"), "{remedy}");
    assert_eq!(watched.world.ask(1 - primary, &["REPLICAOF", "NO", "ONE"]), "OK");
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.named(0), watched.world.nodes[1 - primary].address());
}

#[tokio::test]
async fn long_sentinels_that_were_reset_while_the_primary_is_dead_have_a_way_out() {
    let mut watched = Watched::start(2, 3).await;
    watched.create_with_down_after(60_000).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 10, 1).await;
    watched.world.nodes[primary].kill();
    assert!((0..3).all(|sentinel| watched.ask(sentinel, &["SENTINEL", "RESET", NAME]) == "1"));
    super::advises(&watched.world, "no_primary", "is unknown to the Sentinels").await;
    let force = json!({ "intent": { "kind": "failover", "method": "force" } });
    is_refused(&watched.world, &force, "SENTINEL REMOVE").await;

    assert!((0..3).all(|sentinel| watched.ask(sentinel, &["SENTINEL", "REMOVE", NAME]) == "OK"));
    assert_eq!(watched.world.ask(1 - primary, &["REPLICAOF", "NO", "ONE"]), "OK");
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.named(0), watched.world.nodes[1 - primary].address());
}

#[tokio::test]
async fn long_a_replica_that_lacks_commands_is_told_of_before_sentinels_need_them() {
    let mut watched = Watched::created(2, 3).await;
    let replica = 1 - watched.primaries()[0];
    let node = &mut watched.world.nodes[replica];
    let mut file = OpenOptions::new().append(true).open(node.dir().join("redis.conf")).unwrap();
    writeln!(file, "\nrename-command SLAVEOF \"\"\nrename-command CLIENT \"\"").unwrap();
    node.restart().await.unwrap();
    let finding = found(&watched.world, NAME, "config_renamed").await;
    let address = watched.world.nodes[replica].address();
    assert_eq!(
        finding["evidence"],
        json!({ "nodes": [address], "commands": ["CLIENT", "SLAVEOF"] })
    );
}

#[tokio::test]
async fn long_a_sentinel_that_turns_clients_away_is_told() {
    let mut watched = Watched::start(2, 2).await;
    let small = watched.add_sentinel_with(&[("maxclients", "30")]).await;
    watched.create().await;
    let address = watched.sentinels[small].address();
    let _clients: Vec<_> = (0..30).map(|_| TcpStream::connect(&address).unwrap()).collect();
    let finding = found(&watched.world, NAME, "clients_near_limit").await;
    assert_eq!(finding["subject"]["node"], address, "{finding:#}");
}

#[tokio::test]
async fn long_sentinels_that_list_a_replica_twice_are_mended_before_a_failover() {
    let mut watched = Watched::start(0, 3).await;
    for _ in 0..2 {
        watched.add_node(&[("bind", "127.0.0.1 127.0.0.2")]).await;
    }
    watched.create().await;
    let (world, replica) = (&watched.world, 1 - watched.primaries()[0]);
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-announce-ip", "127.0.0.2"]), "OK");
    assert_eq!(world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]), "1");
    finding_says(world, "drift", "/detail", "not twice").await;
    carry_out(
        world,
        &json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "outage" } }),
    )
    .await;
    // A Sentinel that had listed it twice would have had it follow itself by now.
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(watched.primaries(), [replica]);
}

#[tokio::test]
async fn long_nobody_is_told_to_just_start_a_successor_whose_writes_the_former_primary_lacks() {
    let mut watched = Watched::created(2, 3).await;
    let old = watched.primaries()[0];
    let (world, heir) = (&mut watched.world, 1 - old);
    fill_both(world, old, heir, 100, 1).await;
    save(world, old).await;
    world.nodes[old].kill();
    let remedy = async |world: &World, node: usize| {
        until("it is missed", SOON, async || {
            let finding = found(world, NAME, "unreachable_node").await;
            let is_meant = finding["subject"]["node"] == world.nodes[node].address();
            if is_meant { Ok(advice_of(&finding)) } else { Err(finding.to_string()) }
        })
        .await
    };
    let harmless = remedy(world, old).await;
    assert!(!harmless.contains("Copy the files"), "{harmless}");
    assert_eq!(world.ask(heir, &["SET", "since", "x"]), "OK");
    world.nodes[heir].kill();
    world.nodes[old].restart().await.unwrap();
    let careful = remedy(world, heir).await;
    assert!(careful.contains("Copy the files"), "{careful}");
}

#[tokio::test]
async fn long_sentinels_that_are_locked_out_are_no_help_in_a_failure() {
    let watched = Watched::created(2, 3).await;
    let survives = async |expected: bool| {
        let path = format!("/v1/topologies/{NAME}/survivability");
        let judged = async || watched.world.get(&path).await;
        until_so("it is judged", SOON, judged, |now| now["survives"]["any_node"] == expected).await;
    };
    survives(true).await;
    for node in 0..2 {
        let user = ["ACL", "SETUSER", "watcher", "on", ">word", "-@all"];
        assert_eq!(watched.world.ask(node, &user), "OK");
    }
    let login = ["SENTINEL", "SET", NAME, "auth-user", "watcher", "auth-pass", "word"];
    watched.tell(0..2, &login);
    survives(false).await;
}

#[tokio::test]
async fn long_nobody_is_told_to_just_start_a_primary_whose_successor_has_the_data_of_a_stranger() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let stranger = watched.add_node(&[("repl-diskless-sync-delay", "0")]).await;
    let world = &mut watched.world;
    fill(world, primary, 10, 1);
    fill(world, stranger, 20, 1);
    world.follow(1 - primary, stranger);
    holds(world, 1 - primary, 20).await;
    phase(world, "degraded").await;
    world.nodes[primary].kill();
    first_advises(world, "unreachable_node", "Copy the files").await;
}

#[tokio::test]
async fn long_a_failover_ends_well_although_the_sentinels_may_not_promote() {
    let watched = Watched::created(2, 3).await;
    let (world, old) = (&watched.world, watched.primaries()[0]);
    fill(world, old, 10, 1);
    world.tell(0..2, &["ACL", "SETUSER", "default", "-slaveof"]);
    let plan = json!({ "accept_hazard": "write_pause" });
    carry_out(world, &json!({ "intent": { "kind": "failover" }, "plan": plan })).await;
    assert_eq!(watched.primaries(), [1 - old]);
    assert_eq!(watched.named(0), world.nodes[1 - old].address());
    assert_eq!(world.ask(1 - old, &["DBSIZE"]), "10");
}

#[tokio::test]
async fn long_rights_that_sentinels_lack_are_told_of_before_the_primary_dies() {
    let watched = Watched::created(2, 3).await;
    let (world, replica) = (&watched.world, 1 - watched.primaries()[0]);
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "default", "-slaveof"]), "OK");
    let finding = found(world, NAME, "hindered_sentinels").await;
    let nodes = [world.nodes[replica].address()];
    let evidence = json!({ "nodes": nodes, "user": "default", "commands": ["slaveof"] });
    assert_eq!(finding["evidence"], evidence);
    assert!(!survives_any_node(world).await);
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "default", "+slaveof"]), "OK");
    is_over(world, NAME, "hindered_sentinels").await;
}

#[tokio::test]
async fn long_a_missing_quorum_is_told_before_patient_sentinels_notice() {
    let mut watched = Watched::start(2, 3).await;
    watched.create_with_down_after(600_000).await;
    watched.sentinels[1].kill();
    watched.sentinels[2].kill();
    finding_says(&watched.world, "sentinels_lack_quorum", "/detail", "it takes 2 to agree").await;
}

/// Sets an option on all three Sentinels.
fn set_on_all(watched: &Watched, option: &str, value: &str) {
    watched.tell(0..3, &["SENTINEL", "SET", NAME, option, value]);
}

#[tokio::test]
async fn long_sentinels_that_take_the_primary_for_a_replica_are_told_of() {
    let watched = Watched::created(2, 3).await;
    let (world, old) = (&watched.world, watched.primaries()[0]);
    set_on_all(&watched, "down-after-milliseconds", "120000");
    let new = &world.nodes[1 - old];
    assert_eq!(world.ask(1 - old, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(old, &["REPLICAOF", "127.0.0.1", &new.port().to_string()]), "OK");
    let finding = found(world, NAME, "misled_sentinels").await;
    phase(world, "degraded").await;
    assert_eq!(world.get(&format!("/v1/topologies/{NAME}")).await["status"]["writes"], "some");
    assert!(advice_of(&finding).contains("SENTINEL REMOVE"), "{finding:#}");
    is_refused(world, &json!({ "intent": { "kind": "repair" } }), "SENTINEL REMOVE").await;
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.named(0), new.address());
}

#[tokio::test]
async fn long_a_repair_leaves_sentinels_their_replicas_although_those_announce_a_wrong_address() {
    let watched = Watched::created(3, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    for replica in (0..3).filter(|node| *node != primary) {
        assert_eq!(world.ask(replica, &["CONFIG", "SET", "replica-announce-port", "1"]), "OK");
    }
    world.ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]);
    let known = |sentinel| watched.ask(sentinel, &["SENTINEL", "REPLICAS", NAME]);
    until("they miss that address", SOON, async || {
        (0..3).map(known).find(|known| !known.contains("s_down")).map_or(Ok(()), Err)
    })
    .await;
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    let replica = world.nodes[(primary + 1) % 3].address();
    assert!((0..3).map(known).all(|known| known.contains(&replica)));
    assert_eq!(found(world, NAME, "hindered_sentinels").await["severity"], "warning");
}

#[tokio::test]
async fn long_an_empty_node_that_sentinels_promote_is_told_of_before_and_after() {
    let mut watched = Watched::created(2, 3).await;
    let full = watched.primaries()[0];
    let empty = 1 - full;
    // The test decides when they switch.
    set_on_all(&watched, "down-after-milliseconds", "120000");
    fill(&watched.world, full, 500, 1);
    save(&watched.world, full).await;
    watched.world.nodes[full].kill();
    assert_eq!(watched.world.ask(empty, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(watched.world.ask(empty, &["FLUSHALL"]), "OK");
    assert_eq!(watched.world.ask(empty, &["CONFIG", "REWRITE"]), "OK");
    watched.world.nodes[empty].kill();
    std::fs::remove_file(watched.world.nodes[empty].dir().join("dump.rdb")).ok();
    tokio::time::sleep(Duration::from_secs(4)).await;
    watched.world.nodes[empty].restart().await.unwrap();
    let advises = async |world: &World, rule, words| {
        let remedy = async || advice_of(&found(world, NAME, rule).await);
        until_says(words, SOON, remedy, words).await;
    };
    advises(&watched.world, "no_primary", "First stop").await;

    watched.world.nodes[full].restart().await.unwrap();
    phase(&watched.world, "degraded").await;
    let (world, port) = (&watched.world, watched.world.nodes[empty].port().to_string());
    for words in
        [&["SENTINEL", "REMOVE", NAME][..], &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]]
    {
        (0..3).for_each(|sentinel| assert_eq!(watched.ask(sentinel, words), "OK"));
    }
    assert_eq!(world.ask(empty, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(empty, &["SET", "since", "x"]), "OK");
    advises(world, "split_brain", "will not settle this").await;
    assert_eq!(world.ask(full, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    assert_eq!(found(world, NAME, "emptied_primary").await["evidence"]["keys_before"], 500);
}

#[tokio::test]
async fn long_sentinels_that_may_not_ask_for_votes_are_told_of_and_mended_after_the_primary_died() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    for words in [
        "ACL SETUSER peer on >word +@all -sentinel",
        "SENTINEL CONFIG SET sentinel-user peer",
        "SENTINEL CONFIG SET sentinel-pass word",
    ] {
        let words: Vec<&str> = words.split(' ').collect();
        assert!((0..3).all(|sentinel| watched.ask(sentinel, &words) == "OK"));
    }
    let finding = found(&watched.world, NAME, "hindered_sentinels").await;
    assert_eq!(finding["severity"], "critical", "{finding:#}");
    assert!(!survives_any_node(&watched.world).await);

    take_down(&mut watched.world, primary).await;
    let right = format!("+{}", finding["evidence"]["commands"][0].as_str().unwrap());
    assert!(
        (0..3).all(|sentinel| watched.ask(sentinel, &["ACL", "SETUSER", "peer", &right]) == "OK")
    );
    is_over(&watched.world, NAME, "hindered_sentinels").await;
    until("the replica takes over", SOON, async || match watched.named(0) {
        named if named == watched.world.nodes[1 - primary].address() => Ok(()),
        named => Err(named),
    })
    .await;
}

#[tokio::test]
async fn long_a_forced_failover_succeeds_although_sentinels_count_too_many_that_are_gone() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let port = watched.world.nodes[primary].port().to_string();
    for _ in 0..3 {
        let ghost = watched.add_sentinel().await;
        assert_eq!(
            watched.ask(ghost, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]),
            "OK"
        );
    }
    watched.becomes_complete(&[0, 1, 2, 3, 4, 5], 1).await;
    watched.sentinels[3..].iter_mut().for_each(reeve::servers::Redis::kill);
    force_failover(&mut watched.world, primary, 1 - primary).await;
    assert_eq!(watched.world.ask(1 - primary, &["SET", "k", "v"]), "OK");
}

#[tokio::test]
async fn long_a_primary_that_sentinels_have_forgotten_is_not_told_to_follow_a_stale_one() {
    let watched = Watched::created(2, 3).await;
    let (world, real) = (&watched.world, watched.primaries()[0]);
    fill_both(world, real, 1 - real, 200, 1).await;
    assert!((0..3).all(|sentinel| watched.ask(sentinel, &["SENTINEL", "REMOVE", NAME]) == "OK"));
    assert_eq!(world.ask(1 - real, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(world, real, 300, 1);
    let stale = world.nodes[1 - real].port().to_string();
    let monitor = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &stale, "2"];
    assert!((0..3).all(|sentinel| watched.ask(sentinel, &monitor) == "OK"));
    watched.becomes_complete(&[0, 1, 2], 0).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    let finding = found(world, NAME, "split_brain").await;
    let advice = advice_of(&finding);
    assert!(advice.contains("not settle this") && !advice.contains("REPLICAOF 127"), "{advice}");
}

#[tokio::test]
async fn long_a_replica_with_foreign_data_is_told_of_before_sentinels_promote_it() {
    let mut watched = Watched::start(2, 3).await;
    let mut body = watched.body();
    // For so long the Sentinels leave such a replica alone.
    body["spec"]["failover_timeout_ms"] = json!(180_000);
    watched.world.create(&body).await;
    let replica = 1 - watched.primaries()[0];
    let outsider = watched.add_node(&[("repl-diskless-sync-delay", "0")]).await;
    let world = &watched.world;
    fill(world, 1 - replica, 10, 1);
    fill(world, outsider, 50, 1);
    world.follow(replica, outsider);
    assert_eq!(found(world, NAME, "unfit_replica").await["severity"], "critical");
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(world, replica, 10).await;
}

#[tokio::test]
async fn long_sentinels_that_share_an_id_are_told_so() {
    let mut watched = Watched::created(2, 3).await;
    let file = |watched: &Watched, n: usize| watched.sentinels[n].dir().join("redis.conf");
    let id = watched.ask(0, &["SENTINEL", "MYID"]);
    watched.sentinels.iter_mut().for_each(reeve::servers::Redis::kill);
    for n in 0..3 {
        let config = std::fs::read_to_string(file(&watched, n)).unwrap();
        let is_kept = |line: &&str| !line.contains("myid") && !line.contains("known-sentinel");
        let kept = config.lines().filter(is_kept).collect::<Vec<_>>().join("\n");
        std::fs::write(file(&watched, n), format!("{kept}\nsentinel myid {id}\n")).unwrap();
        watched.sentinels[n].restart().await.unwrap();
    }
    first_advises(&watched.world, "sentinels_lack_quorum", "sentinel myid").await;
}

#[tokio::test]
async fn long_an_outsider_is_taken_in_while_the_old_primary_is_dead_and_a_member_still_waits_for_it()
 {
    let mut watched = Watched::created_with(3, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let settings = json!({ "kind": "apply_settings", "settings": { "slowlog-max-len": "64" } });
    carry_out(&watched.world, &json!({ "intent": settings })).await;
    let primary = watched.primaries()[0];
    let outsider = watched.add_node(&[("replica-priority", "1")]).await;
    let port = watched.world.nodes[primary].port().to_string();
    assert_eq!(watched.world.ask(outsider, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    watched.becomes_complete(&[0, 1, 2], 3).await;
    fill_both(&watched.world, primary, outsider, 10, 1).await;
    watched.world.nodes[primary].kill();
    let (world, late) = (&watched.world, (primary + 1) % 3);
    until("the outsider leads", SOON, async || {
        match world.ask(outsider, &["INFO", "replication"]) {
            info if info.matches("state=online").count() == 2 => Ok(()),
            info => Err(info),
        }
    })
    .await;
    found(world, NAME, "no_primary").await;
    let body = json!({ "intent": { "kind": "accept_drift" } });
    let preview = until("the cure is possible", SOON, async || {
        world.ask(late, &["REPLICAOF", "127.0.0.1", &port]);
        let preview =
            world.client.post(&format!("/v1/topologies/{NAME}/plans/preview"), &body).await;
        preview.map_err(|error| error.to_string())
    })
    .await;
    assert_eq!(preview["steps"], json!([]), "it changes no node");
    let proposal = json!({ "intent": body["intent"], "plan": { "start": false } });
    let plan = until("a proposal can be started", SOON, async || {
        let plan = world.client.post(&format!("/v1/topologies/{NAME}/plans"), &proposal).await;
        let start = format!("/v1/plans/{}/start", id(&plan.map_err(|error| error.to_string())?));
        world.client.post(&start, &json!({})).await.map_err(|error| error.to_string())
    })
    .await;
    ends(world, &id(&plan), "succeeded", SOON).await;
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(world.ask(outsider, &["CONFIG", "GET", "slowlog-max-len"]).ends_with("64"));
    fill_both(world, outsider, late, 20, 1).await;
}

#[tokio::test]
async fn long_while_no_sentinel_runs_a_failover_is_refused_with_a_recipe_that_works() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    let heir = 1 - primary;
    fill_both(&watched.world, primary, heir, 10, 1).await;
    watched.sentinels.iter_mut().for_each(reeve::servers::Redis::kill);
    watched.world.nodes[primary].kill();
    first_advises(&watched.world, "no_primary", "No Sentinel runs").await;
    let force = json!({ "intent": { "kind": "failover", "method": "force" } });
    is_refused(&watched.world, &force, "No Sentinel runs").await;

    assert_eq!(watched.world.ask(heir, &["REPLICAOF", "NO", "ONE"]), "OK");
    for sentinel in &mut watched.sentinels {
        let file = sentinel.dir().join("redis.conf");
        let config = std::fs::read_to_string(&file).unwrap();
        let kept: Vec<_> = config.lines().filter(|line| !line.contains(NAME)).collect();
        std::fs::write(file, kept.join("\n") + "\n").unwrap();
        sentinel.restart().await.unwrap();
    }
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    assert_eq!(watched.named(0), watched.world.nodes[heir].address());
    holds(&watched.world, heir, 10).await;
}

#[tokio::test]
async fn long_no_change_of_sentinels_leaves_too_few_votes_and_a_lost_majority_is_replaced() {
    let mut watched = Watched::created(2, 3).await;
    for (dead, leaver) in [(2, 0), (1, 1)] {
        watched.sentinels[dead].kill();
        let intent =
            json!({ "kind": "remove_sentinel", "node": watched.sentinels[leaver].address() });
        let told =
            async || format!("{:?}", refused(&watched.world, &json!({ "intent": intent })).await);
        until_says("the votes are counted", SOON, told, "only 1 of 2 Sentinels").await;
    }
    found(&watched.world, NAME, "sentinels_lack_quorum").await;
    let all = [0, watched.add_sentinel().await, watched.add_sentinel().await];
    let mut spec = watched.body()["spec"].take();
    spec["sentinels"] = json!(all.map(|sentinel| watched.sentinel_spec(sentinel)));
    let (client, path) = (&watched.world.client, "/v1/topologies/orders");
    let tag = client.etag(path).await.unwrap();
    let plan = client.put(path, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&watched.world, &id(&plan), "succeeded", SOON).await;
    watched.complete(&all, 1).unwrap();
}

#[tokio::test]
async fn long_a_dead_sentinel_is_removed_although_the_other_one_has_no_majority() {
    let mut watched = Watched::created(2, 2).await;
    watched.sentinels[1].kill();
    found(&watched.world, NAME, "sentinels_lack_quorum").await;
    let intent = json!({ "kind": "remove_sentinel", "node": watched.sentinels[1].address() });
    let plan = carry_out(&watched.world, &json!({ "intent": intent })).await;
    assert!(plan["warnings"].to_string().contains("may still watch"), "{plan:#}");
    watched.complete(&[0], 1).unwrap();
}

#[tokio::test]
async fn long_a_failover_does_not_wait_for_a_sentinel_that_watches_nothing() {
    let watched = Watched::created(2, 3).await;
    let old = watched.primaries()[0];
    assert_eq!(watched.ask(2, &["SENTINEL", "REMOVE", NAME]), "OK");
    let body =
        json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "write_pause" } });
    carry_out(&watched.world, &body).await;
    assert_eq!(watched.primaries(), [1 - old]);
}

#[tokio::test]
async fn long_replacing_a_primary_that_cannot_save_is_an_election() {
    let watched = Watched::created_with(2, 3, &[("save", "3600 1")]).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    fill(world, primary, 10, 1);
    save(world, primary).await;
    let snapshot = world.nodes[primary].dir().join("dump.rdb");
    std::fs::remove_file(&snapshot).unwrap();
    std::fs::create_dir(&snapshot).unwrap();
    world.ask(primary, &["BGSAVE"]);
    let told = super::told(world, "failover.completed").await;
    assert_eq!(told["data"]["cause"], "election", "{told:#}");
    let backwards = format!("REPLICAOF 127.0.0.1 {}", world.nodes[primary].port());
    until("the remedy names the risk", SOON, async || {
        let remedy = found(world, NAME, "split_brain").await["remedy"].to_string();
        assert!(!remedy.contains(&backwards), "{remedy}");
        if remedy.contains("may crash") { Ok(()) } else { Err(remedy) }
    })
    .await;
}

#[tokio::test]
async fn long_sentinels_that_do_not_watch_are_no_help_in_a_failure() {
    let watched = Watched::created(2, 3).await;
    watched.tell(0..2, &["SENTINEL", "REMOVE", NAME]);
    until("the primary's loss is not survived", SOON, async || {
        if survives_any_node(&watched.world).await { Err(String::new()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn long_a_stale_entry_of_the_sentinels_holds_up_no_failover_and_no_restart() {
    let mut watched = Watched::created(2, 3).await;
    let port = watched.world.nodes[watched.primaries()[0]].port().to_string();
    let ghost = watched.add_sentinel().await;
    assert_eq!(watched.ask(ghost, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]), "OK");
    watched.becomes_complete(&[0, 1, 2, 3], 1).await;
    watched.sentinels[ghost].kill();
    let plan = json!({ "accept_hazard": "write_pause" });
    carry_out(&watched.world, &json!({ "intent": { "kind": "failover" }, "plan": plan })).await;

    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let body = json!({ "intent": intent, "plan": plan });
    let restart = until("the Sentinels have missed it", SOON, async || {
        watched.world.client.post(PLANS, &body).await.map_err(|error| error.to_string())
    })
    .await;
    // Each Sentinel needs up to ten seconds after its reset.
    until("they have forgotten it", SOON, async || watched.complete(&[0, 1, 2], 1)).await;
    waits_for(&watched.world, &id(&restart), "operator").await;
}

#[tokio::test]
async fn long_no_sentinel_is_restarted_whose_vote_is_needed() {
    let mut watched = Watched::created(2, 3).await;
    watched.sentinels[2].kill();
    found(&watched.world, NAME, "unreachable_node").await;
    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let problem = format!("{:?}", refused(&watched.world, &json!({ "intent": intent })).await);
    assert!(problem.contains("the Sentinels could not fail over while"), "{problem}");
}

#[tokio::test]
async fn long_sentinels_that_go_by_host_names_are_given_that_of_the_primary() {
    let watched = Watched::with(None, &[], 2, 3, &[("replica-announce-ip", "localhost")]).await;
    for sentinel in 0..3 {
        for setting in ["resolve-hostnames", "announce-hostnames"] {
            assert_eq!(watched.ask(sentinel, &["SENTINEL", "CONFIG", "SET", setting, "yes"]), "OK");
        }
    }
    watched.create().await;
    let primary = watched.primaries()[0];
    assert_eq!(watched.named(0), format!("localhost:{}", watched.world.nodes[primary].port()));
}

#[tokio::test]
async fn long_a_node_that_a_sentinel_last_saw_as_a_primary_leaves_once_and_for_all() {
    let watched = Watched::created(3, 5).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    let leaver = (primary + 1) % 3;
    assert_eq!(world.ask(leaver, &["REPLICAOF", "NO", "ONE"]), "OK");
    let listed = async || watched.ask(4, &["SENTINEL", "REPLICAS", NAME]);
    until_says("the last Sentinel sees it", SOON, listed, "role-reported\nmaster").await;
    world.ask(leaver, &["REPLICAOF", "127.0.0.1", &world.nodes[primary].port().to_string()]);
    // That Sentinel's next poll is then too near for five resets.
    tokio::time::sleep(Duration::from_secs(4)).await;
    assert_eq!(world.ask(leaver, &["CONFIG", "RESETSTAT"]), "OK");
    let intent = json!({ "kind": "remove_replica", "node": world.nodes[leaver].address() });
    carry_out(world, &json!({ "intent": intent })).await;
    watched.complete(&[0, 1, 2, 3, 4], 1).unwrap();
    // Sentinels attach a node with SLAVEOF, and Reeve sends REPLICAOF.
    let commands = world.ask(leaver, &["INFO", "commandstats"]);
    assert!(!commands.contains("cmdstat_slaveof"), "{commands}");
}

#[tokio::test]
async fn long_a_replica_leaves_although_a_dead_sentinel_and_a_stale_entry_have_taken_the_majority()
{
    let mut watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    let port = watched.world.nodes[primary].port().to_string();
    let ghost = watched.add_sentinel().await;
    assert_eq!(watched.ask(ghost, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]), "OK");
    watched.becomes_complete(&[0, 1, 2, 3], 2).await;
    watched.sentinels[2..].iter_mut().for_each(reeve::servers::Redis::kill);
    found(&watched.world, NAME, "sentinels_lack_quorum").await;
    let leaver = watched.world.nodes[(primary + 1) % 3].address();
    achieve(&watched.world, json!({ "kind": "remove_replica", "node": leaver })).await;
    watched.complete(&[0, 1], 1).unwrap();
}

#[tokio::test]
async fn long_a_primary_that_no_sentinel_reaches_is_not_steady() {
    let user = [("user", "sentinel on >word -@all")];
    let watched = Watched::created_with(2, 3, &user).await;
    for sentinel in 0..3 {
        let login = ["SENTINEL", "SET", NAME, "auth-user", "sentinel", "auth-pass", "word"];
        assert_eq!(watched.ask(sentinel, &login), "OK");
    }
    phase(&watched.world, "degraded").await;
}

#[tokio::test]
async fn long_a_successor_that_has_no_data_yet_is_not_the_first_choice_of_sentinels() {
    let mut watched = Watched::created(2, 3).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 2000, 1).await;
    assert_eq!(
        watched.world.ask(primary, &["CONFIG", "SET", "rdb-key-save-delay", "100000"]),
        "OK"
    );
    let mut spec = watched.body()["spec"].take();
    for _ in 0..2 {
        watched.add_node(&[]).await;
    }
    spec["nodes"] = json!(watched.world.node_specs()[2..]);
    let body = json!({ "spec": spec, "plan": { "accept_hazard": "write_pause" } });
    let (client, path) = (&watched.world.client, "/v1/topologies/orders");
    client.put(path, &body, client.etag(path).await.unwrap().as_deref()).await.unwrap();
    watched.becomes_complete(&[0, 1, 2], 2).await;
    watched.world.nodes[primary].kill();
    let elected = until("the Sentinels have chosen", SOON, async || {
        let named = watched.named(0);
        if named == watched.world.nodes[primary].address() { Err(named) } else { Ok(named) }
    })
    .await;
    assert_eq!(elected, watched.world.nodes[1 - primary].address());
}

/// The primary and two Sentinels are dead. Returns the numbers of that primary and of its replica too.
async fn lost_site() -> (Watched, usize, usize) {
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    let mut watched = Watched::created_with(2, 3, &config).await;
    let old = watched.primaries()[0];
    let new = 1 - old;
    fill_both(&watched.world, old, new, 10, 1).await;
    is_seen_with(&watched.world, old, 10).await;
    watched.sentinels[0].kill();
    watched.sentinels[1].kill();
    take_down(&mut watched.world, old).await;
    (watched, old, new)
}

#[tokio::test]
async fn long_the_sentinels_of_a_lost_site_are_held_back_also_after_restarts_of_the_nodes() {
    let (mut watched, old, new) = lost_site().await;
    watched.world.nodes[new].restart().await.unwrap();
    assert_eq!(watched.world.ask(new, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&watched.world, new, 50, 1);
    advises(&watched.world, "sentinels_lack_quorum", "delete all lines").await;
    watched.world.nodes[old].restart().await.unwrap();
    assert_eq!(watched.ask(2, &["SENTINEL", "REMOVE", NAME]), "OK");
    advises(&watched.world, "unreachable_node", "Settle `split_brain`").await;
}

#[tokio::test]
async fn long_a_lost_site_comes_back_without_undoing_a_promotion_by_hand() {
    let (mut watched, old, new) = lost_site().await;
    assert_eq!(watched.world.ask(new, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&watched.world, new, 50, 1);
    let follow = format!("replicaof 127.0.0.1 {}", watched.world.nodes[new].port());
    for rule in ["sentinels_lack_quorum", "misled_sentinels", "unreachable_node"] {
        advises(&watched.world, rule, &follow).await;
    }

    for sentinel in &mut watched.sentinels[..2] {
        let path = sentinel.dir().join("redis.conf");
        let text = std::fs::read_to_string(&path).unwrap();
        let kept = text.lines().filter(|line| !line.split(' ').any(|word| word == NAME));
        std::fs::write(&path, kept.collect::<Vec<_>>().join("\n")).unwrap();
        sentinel.restart().await.unwrap();
    }
    let node = &mut watched.world.nodes[old];
    let mut file = OpenOptions::new().append(true).open(node.dir().join("redis.conf")).unwrap();
    writeln!(file, "\n{follow}").unwrap();
    node.restart().await.unwrap();
    assert_eq!(watched.ask(2, &["SENTINEL", "REMOVE", NAME]), "OK");
    holds(&watched.world, old, 50).await;
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    phase(&watched.world, "steady").await;
    assert_eq!(watched.primaries(), [new]);
}

#[tokio::test]
async fn long_blank_sentinels_are_repaired_although_one_is_dead() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    watched.sentinels[0].kill();
    for sentinel in [1, 2] {
        assert_eq!(watched.ask(sentinel, &["SENTINEL", "REMOVE", NAME]), "OK");
    }
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(watched.ask(1, &["SENTINEL", "CKQUORUM", NAME]).starts_with("OK"));
}

#[tokio::test]
async fn long_settings_are_applied_although_most_sentinels_are_dead() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    watched.sentinels[0].kill();
    watched.sentinels[1].kill();
    let answer = async || watched.ask(2, &["SENTINEL", "CKQUORUM", NAME]);
    until_so("both are missed", SOON, answer, |answer| answer.contains("NOQUORUM")).await;
    let intent = json!({ "kind": "apply_settings", "settings": { "maxmemory": "100mb" } });
    carry_out(&watched.world, &json!({ "intent": intent })).await;
    found(&watched.world, "orders", "sentinels_lack_quorum").await;
}

#[tokio::test]
async fn long_a_dead_replica_in_the_lists_of_sentinels_does_not_keep_their_quorum_away() {
    let mut watched = Watched::start(3, 3).await;
    watched.world.create_with(watched.body(), "quorum", json!(3)).await;
    let dead = (watched.primaries()[0] + 1) % 3;
    watched.world.nodes[dead].kill();
    watched.sentinels[2].kill();
    found(&watched.world, NAME, "sentinels_lack_quorum").await;
    found(&watched.world, NAME, "unreachable_node").await;
    let remove = json!({ "kind": "remove_replica", "node": watched.world.nodes[dead].address() });
    carry_out(&watched.world, &json!({ "intent": remove })).await;
    // A Sentinel needs no quorum to make whatever runs at a listed address a replica.
    for sentinel in 0..2 {
        let listed = watched.ask(sentinel, &["SENTINEL", "REPLICAS", NAME]);
        assert!(!listed.contains(&watched.world.nodes[dead].address()), "{listed}");
    }

    let new = watched.add_sentinel().await;
    let add = json!({ "kind": "add_sentinel", "node": watched.sentinel_spec(new) });
    carry_out(&watched.world, &json!({ "intent": add })).await;
    assert!(watched.ask(0, &["SENTINEL", "CKQUORUM", NAME]).starts_with("OK"));
}

#[tokio::test]
async fn long_a_revert_does_not_leave_a_silent_sentinel_watching() {
    let mut watched = Watched::with(None, &[], 2, 3, &[]).await;
    let world = &watched.world;
    world.create(&world.replication("orders", 0..2)).await;
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let body = json!({ "spec": watched.body()["spec"] });
    let plan = world.client.put(TOPOLOGY, &body, tag.as_deref()).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
    watched.sentinels[2].kill();
    let problem = refused(world, &json!({ "intent": { "kind": "revert", "version": 1 } })).await;
    assert!(problem.errors[0].detail.contains("stop watching"), "{problem:?}");
}

#[tokio::test]
async fn long_sentinels_that_announce_closed_ports_are_no_help_in_a_failure() {
    let watched = Watched::created_with(2, 3, &[]).await;
    let closed = [0, 1, 2].map(|_| reeve::servers::free_port().unwrap());
    for (sentinel, port) in closed.iter().enumerate() {
        let announce = ["SENTINEL", "CONFIG", "SET", "announce-port", &port.number().to_string()];
        assert_eq!(watched.ask(sentinel, &announce), "OK");
    }
    advises(&watched.world, "sentinels_lack_quorum", "announce-port").await;
    assert!(!survives_any_node(&watched.world).await);
}

#[tokio::test]
async fn long_no_graceful_failover_begins_beside_a_group_of_foreign_sentinels() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    let port = watched.world.nodes[watched.primaries()[0]].port().to_string();
    let plan = json!({ "start": false, "accept_hazard": "write_pause" });
    let proposal = json!({ "intent": { "kind": "failover" }, "plan": plan });
    let proposed = id(&watched.world.client.post(PLANS, &proposal).await.unwrap());
    for _ in 0..2 {
        let foreign = watched.add_sentinel().await;
        assert_eq!(
            watched.ask(foreign, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"]),
            "OK"
        );
    }
    watched.becomes_complete(&[0, 1, 2, 3, 4], 1).await;
    let problem = refused(&watched.world, &json!({ "intent": { "kind": "failover" } })).await;
    assert!(format!("{problem:?}").contains("another deployment"), "{problem:?}");
    let problem = refused_start(&watched.world, &proposed).await;
    assert!(format!("{problem:?}").contains("another deployment"), "{problem:?}");
    let drain = json!({ "kind": "drain", "node": format!("127.0.0.1:{port}") });
    refused(&watched.world, &json!({ "intent": drain })).await;
    let forced = json!({ "intent": { "kind": "failover", "method": "force" } });
    let preview = watched.world.client.post(&format!("{PLANS}/preview"), &forced).await.unwrap();
    assert!(preview["warnings"].to_string().contains("foreign_sentinels"), "{preview:#}");
    let hazard = format!("other_deployment:{NAME}");
    assert!(preview["consent_needed"].to_string().contains(&hazard), "{preview:#}");
}

#[tokio::test]
async fn long_sentinels_of_another_deployment_stop_a_failover_even_after_they_were_accepted() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    let replica = watched.world.nodes[1 - watched.primaries()[0]].port().to_string();
    let other = watched.add_node(&[]).await;
    let port = watched.world.nodes[other].port().to_string();
    // The other deployment once had a replica at an address that is now this one's.
    for _ in 0..2 {
        let lines = [
            ("sentinel", format!("monitor {NAME} 127.0.0.1 {port} 2")),
            ("sentinel", format!("known-replica {NAME} 127.0.0.1 {replica}")),
        ];
        watched.add_sentinel_with(&lines.each_ref().map(|(name, line)| (*name, &**line))).await;
    }
    let world = &watched.world;
    let drift = found(world, "orders", "drift").await;
    assert!(drift["detail"].as_str().unwrap().contains("wipes"), "{drift:#}");
    let known = async || watched.ask(0, &["SENTINEL", "SENTINELS", NAME]).matches("runid").count();
    until_so("both are known", SOON, known, |now| *now == 4).await;
    advises(world, "hindered_sentinels", "SENTINEL REMOVE").await;
    let plan = carry_out(world, &json!({ "intent": { "kind": "accept_drift" } })).await;
    assert!(plan["warnings"].to_string().contains("foreign_sentinels"), "{plan:#}");
    is_refused(world, &json!({ "intent": { "kind": "failover" } }), "another deployment").await;
}

#[tokio::test]
async fn long_an_outsider_that_took_over_from_the_only_member_can_be_taken_in() {
    let mut watched = Watched::created_with(1, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let outsider = watched.add_node(&[]).await;
    watched.world.follow(outsider, 0);
    watched.becomes_complete(&[0, 1, 2], 1).await;
    fill_both(&watched.world, 0, outsider, 10, 1).await;
    watched.world.nodes[0].kill();

    let (world, address) = (&watched.world, watched.world.nodes[outsider].address());
    advises(world, "no_primary", &format!("Do not stop or empty {address}")).await;
    let status = world.client.get(TOPOLOGY).await.unwrap()["status"].take();
    assert_eq!(status["phase"], "degraded", "{status:#}");
    assert_ne!(status["writes"], "none", "{status:#}");
    is_over(world, NAME, "strange_replica").await;
    carry_out(world, &json!({ "intent": { "kind": "accept_drift" } })).await;
    is_over(world, NAME, "no_primary").await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    assert_eq!(endpoints["write"][0]["address"], address, "{endpoints:#}");
    assert_eq!(world.ask(outsider, &["DBSIZE"]), "10");
}

#[tokio::test]
async fn long_the_loss_is_reported_if_sentinels_promote_an_outsider_with_older_data() {
    let mut watched = Watched::created_with(1, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let outsider = watched.add_node(&[]).await;
    let port = watched.world.nodes[0].port().to_string();
    let follow = ["REPLICAOF", "127.0.0.1", &port];
    assert_eq!(watched.world.ask(outsider, &follow), "OK");
    watched.becomes_complete(&[0, 1, 2], 1).await;
    fill_both(&watched.world, 0, outsider, 10, 1).await;
    // Like a former primary that cannot copy its successor, it has a replication history of its own.
    assert_eq!(watched.world.ask(outsider, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(watched.world.ask(outsider, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(watched.world.ask(outsider, &follow), "OK");
    fill_in_sight(&watched.world, 0, 11, 2).await;
    watched.world.nodes[0].kill();

    let (world, address) = (&watched.world, watched.world.nodes[outsider].address());
    advises(world, "no_primary", &format!("Do not stop or empty {address}")).await;
    carry_out(world, &json!({ "intent": { "kind": "accept_drift" } })).await;
    let finding = found(world, NAME, "lost_data").await;
    assert_eq!(finding["subject"]["node"], address);
    assert!(finding["title"].to_string().contains("older data"), "{finding:#}");
}

#[tokio::test]
async fn long_a_replica_from_outside_becomes_a_member_with_its_data() {
    let mut watched = Watched::created_with(1, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let outsider = watched.add_node(&[]).await;
    let (world, port) = (&watched.world, watched.world.nodes[0].port().to_string());
    fill(world, 0, 10, 1);
    assert_eq!(world.ask(outsider, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    advises(world, "strange_replica", "do not empty it").await;
    let node = world.node_specs().remove(outsider);
    carry_out(world, &json!({ "intent": { "kind": "add_replica", "node": node } })).await;
    is_over(world, NAME, "strange_replica").await;
    assert!(world.ask(0, &["INFO", "stats"]).contains("sync_full:1\r"));
}

#[tokio::test]
async fn long_a_sentinel_that_missed_a_removal_is_not_to_start_with_its_old_file() {
    let mut watched = Watched::created(3, 3).await;
    let leaver = watched.world.nodes[(watched.primaries()[0] + 1) % 3].address();
    watched.sentinels[2].kill();
    advises(&watched.world, "unreachable_node", "again").await;
    let removal = json!({ "intent": { "kind": "remove_replica", "node": leaver } });
    let plan = carry_out(&watched.world, &removal).await;
    assert!(plan["warnings"].to_string().contains("leaver_stays_listed"), "{plan:#}");
    advises(&watched.world, "unreachable_node", &format!("may still list {leaver}")).await;
}

#[tokio::test]
async fn long_when_all_data_nodes_are_down_the_last_primary_is_to_start_first() {
    let config = [("repl-diskless-sync-delay", "0"), ("appendonly", "yes")];
    let mut watched = Watched::created_with(2, 3, &config).await;
    let first = watched.primaries()[0];
    let last = 1 - first;
    fill_both(&watched.world, first, last, 10, 1).await;
    is_seen_with(&watched.world, first, 10).await;
    watched.world.nodes[first].kill();
    watched.world.has_role(last, "master", SOON).await;
    let port = watched.world.nodes[last].port().to_string();
    for sentinel in 0..3 {
        let watch = async || watched.ask(sentinel, &["INFO", "sentinel"]);
        until_says("the Sentinels name it", SOON, watch, &format!(":{port},")).await;
    }
    fill_in_sight(&watched.world, last, 20, 1).await;
    watched.world.nodes[last].kill();
    let address = watched.world.nodes[last].address();
    advises(
        &watched.world,
        "no_primary",
        &format!("{address} as primary last, with an append-only file"),
    )
    .await;
}

#[tokio::test]
async fn long_the_incident_of_a_failover_by_hand_covers_the_time_with_two_primaries() {
    let watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let (world, old) = (&watched.world, watched.primaries()[0]);
    fill_both(world, old, 1 - old, 10, 1).await;
    assert_eq!(watched.ask(0, &["SENTINEL", "FAILOVER", NAME]), "OK");
    super::told(world, "split_brain.detected").await;
    super::told(world, "failover.completed").await;
    fill(world, old, 2010, 1);
    super::told(world, "split_brain.resolved").await;
    let incidents = world.client.get("/v1/incidents").await.unwrap();
    let counts_all = |incident: &Value| incident["lost"]["keys"] == 2000;
    assert!(incidents["items"].as_array().unwrap().iter().any(counts_all), "{incidents:#}");
    // Sentinels demote the old primary after eight seconds at the earliest.
    assert!(incidents["items"][0]["lost"]["seconds"].as_u64() >= Some(5), "{incidents:#}");
}

#[tokio::test]
async fn long_a_primary_that_is_paused_for_a_failover_by_hand_is_no_rival_and_loses_nothing() {
    let watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let (world, old) = (&watched.world, watched.primaries()[0]);
    fill_both(world, old, 1 - old, 10, 1).await;
    assert_eq!(world.ask(old, &["CLIENT", "PAUSE", "22000", "WRITE"]), "OK");
    let mut client = TcpStream::connect(world.nodes[old].address()).unwrap();
    client.write_all(b"SET held x\r\n").unwrap();
    assert_eq!(watched.ask(0, &["SENTINEL", "FAILOVER", NAME]), "OK");
    super::told(world, "failover.completed").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(world.get("/v1/events?types=split_brain.detected").await["items"], json!([]));
    assert_eq!(world.get("/v1/findings?rule=split_brain").await["items"], json!([]));
}

#[tokio::test]
async fn long_sentinels_in_tilt_are_not_counted_on() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    assert!(survives_any_node(&watched.world).await);
    watched.sentinels.iter_mut().for_each(|sentinel| sentinel.signal(Signal::STOP).unwrap());
    tokio::time::sleep(Duration::from_secs(3)).await;
    watched.sentinels.iter_mut().for_each(|sentinel| sentinel.signal(Signal::CONT).unwrap());
    until("their state is seen", SOON, async || {
        let seen = watched.world.client.get(&format!("{TOPOLOGY}/observation")).await.unwrap();
        let tilted = seen.to_string().matches(r#""tilt":true"#).count();
        if tilted == 3 { Ok(()) } else { Err(seen.to_string()) }
    })
    .await;
    assert!(!survives_any_node(&watched.world).await);
}

#[tokio::test]
async fn guard_sentinels_do_not_promote_a_replica_that_was_just_emptied() {
    let mut watched = Watched::created_with(3, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let primary = watched.primaries()[0];
    let (leaver, other) = ((primary + 1) % 3, (primary + 2) % 3);
    fill_both(&watched.world, primary, other, 100, 1).await;
    assert_eq!(watched.world.ask(leaver, &["CONFIG", "SET", "replica-priority", "1"]), "OK");
    until("the Sentinels prefer it", SOON, async || {
        let prefers = |n| watched.ask(n, &["SENTINEL", "REPLICAS", NAME]).contains("priority\n1\n");
        if (0..3).all(prefers) { Ok(()) } else { Err("not yet".to_owned()) }
    })
    .await;
    let intent = json!({ "kind": "remove_replica", "node": watched.world.nodes[leaver].address() });
    watched.world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap();
    watched.world.answers(leaver, &["DBSIZE"], "0", SOON).await;
    watched.world.server.kill9();
    watched.world.nodes[primary].kill();
    // Sentinels that were reset may know no replica, so one that was not has to lead.
    until("a replica is promoted", SOON, async || {
        match watched.ask(2, &["SENTINEL", "FAILOVER", NAME]) {
            said if said == "OK" || said.contains("INPROG") => Ok(()),
            said => Err(said),
        }
    })
    .await;
    let dead = watched.world.nodes[primary].address();
    let named = until("it is named", SOON, async || match watched.named(2) {
        named if named == dead => Err(named),
        named => Ok(named),
    })
    .await;
    assert_eq!(named, watched.world.nodes[other].address());
    assert_eq!(watched.world.ask(other, &["DBSIZE"]), "100");
}

#[tokio::test]
async fn long_the_refusal_to_adopt_a_circle_of_replicas_names_the_one_with_the_data() {
    let mut watched = Watched::with(None, &[], 2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let [first, second] = [0, 1].map(|node| watched.world.nodes[node].port().to_string());
    assert_eq!(watched.world.ask(1, &["REPLICAOF", "127.0.0.1", &first]), "OK");
    fill_both(&watched.world, 0, 1, 10, 1).await;
    // The Sentinels promote no replica with this priority.
    assert_eq!(watched.world.ask(1, &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    let monitor = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &first, "2"];
    watched.tell(0..3, &monitor);
    watched.becomes_complete(&[0, 1, 2], 1).await;
    watched.world.nodes[0].kill();
    let file = watched.world.nodes[0].dir().join("redis.conf");
    let mut file = OpenOptions::new().append(true).open(file).unwrap();
    writeln!(file, "replicaof 127.0.0.1 {second}").unwrap();
    watched.world.nodes[0].restart().await.unwrap();

    let request = json!({ "name": NAME, "seeds": [watched.sentinels[0].address()] });
    let refusal = watched.world.client.post("/v1/adoptions", &request).await.unwrap_err();
    let promotion = format!("127.0.0.1:{second} has the newest data");
    assert!(format!("{refusal:?}").contains(&promotion), "{refusal:?}");
}

#[tokio::test]
async fn long_a_leaver_may_be_promoted_again_when_the_node_that_replaces_it_dies() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let (leaver, new) = (1 - watched.primaries()[0], watched.add_node(&[]).await);
    let world = &watched.world;
    let (node, with) = (world.nodes[leaver].address(), world.node_specs().remove(new));
    let intent = json!({ "kind": "replace_node", "node": node, "with": with });
    world.client.post(PLANS, &json!({ "intent": intent })).await.unwrap();
    let has_priority = async |world: &World, wanted: &str| {
        let said = async || world.ask(leaver, &["CONFIG", "GET", "replica-priority"]);
        until_so("the priority", SOON, said, |now| now.lines().last() == Some(wanted)).await;
    };
    has_priority(world, "0").await;
    watched.world.nodes[new].kill();
    has_priority(&watched.world, "100").await;
}

#[tokio::test]
async fn long_a_quorum_above_the_number_of_sentinels_is_repaired() {
    let watched = Watched::created(2, 3).await;
    set_on_all(&watched, "quorum", "4");
    let finding = found(&watched.world, NAME, "sentinels_lack_quorum").await;
    carry_out(&watched.world, &json!({ "intent": finding["remedy"]["intent"] })).await;
    is_over(&watched.world, NAME, "sentinels_lack_quorum").await;
}

#[tokio::test]
async fn long_sentinels_that_know_only_former_addresses_are_told_from_hindered_ones() {
    let mut watched = Watched::created_with(2, 3, &[]).await;
    let gone = watched.add_node(&[]).await;
    watched.world.nodes[gone].kill();
    let port = watched.world.nodes[gone].port().to_string();
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    for sentinel in 0..3 {
        let monitor = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"];
        assert_eq!(watched.ask(sentinel, &monitor), "OK");
        watched.ask(sentinel, &["SENTINEL", "SET", NAME, "down-after-milliseconds", "1000"]);
    }
    let finding = found(&watched.world, "orders", "misled_sentinels").await;
    assert!(
        finding["detail"].to_string().contains(&format!("names 127.0.0.1:{port}")),
        "{finding:#}"
    );
    advises(&watched.world, "misled_sentinels", "former addresses").await;
    assert!(!survives_any_node(&watched.world).await);

    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    is_over(&watched.world, "orders", "misled_sentinels").await;
}

#[tokio::test]
async fn long_advice_to_overrule_the_sentinels_warns_of_the_one_that_is_down() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let old = watched.primaries()[0];
    set_on_all(&watched, "down-after-milliseconds", "120000");
    fill_both(&watched.world, old, 1 - old, 500, 1).await;
    save(&watched.world, old).await;
    watched.world.nodes[old].kill();
    watched.sentinels[0].kill();
    advises(&watched.world, "no_primary", "by hand as the manual says").await;
    let page = include_str!("../../../docs/findings/no_primary.md");
    assert!(page.contains("Keep one that is down stopped"));

    // The old primary comes back all the same, while Sentinels name it.
    assert_eq!(watched.world.ask(1 - old, &["REPLICAOF", "NO", "ONE"]), "OK");
    fill(&watched.world, 1 - old, 600, 1);
    watched.world.nodes[old].restart().await.unwrap();
    advises(&watched.world, "split_brain", "holds 600 keys, more than").await;
}

#[tokio::test]
async fn long_members_that_all_follow_a_dead_address_are_given_a_way_out() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let old = watched.primaries()[0];
    set_on_all(&watched, "down-after-milliseconds", "120000");
    fill_both(&watched.world, old, 1 - old, 100, 1).await;
    let dead = watched.add_node(&[]).await;
    watched.world.nodes[dead].kill();
    let world = &watched.world;
    let follow = |node: usize, other: usize| {
        world.follow(node, other);
    };
    follow(1 - old, dead);
    fill(world, old, 110, 1);
    follow(old, dead);
    let to = world.nodes[old].address();
    let promote = format!("REPLICAOF NO ONE to {to}");
    advises(world, "no_primary", &format!("-p {} REPLICAOF NO ONE", world.nodes[old].port())).await;
    let intent = json!({ "kind": "failover", "method": "force", "to": to });
    is_refused(world, &json!({ "intent": intent }), &promote).await;

    (0..3).for_each(|one| assert_eq!(watched.ask(one, &["SENTINEL", "REMOVE", NAME]), "OK"));
    assert_eq!(world.ask(old, &["REPLICAOF", "NO", "ONE"]), "OK");
    follow(1 - old, old);
    carry_out(world, &json!({ "intent": { "kind": "repair" } })).await;
    holds(world, 1 - old, 110).await;
}

#[tokio::test]
async fn long_a_failover_that_the_sentinels_know_nothing_of_is_not_called_short() {
    let watched = Watched::created(2, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    fill(world, primary, 10, 1);
    super::is_seen_with(world, 1 - primary, 10).await;
    assert_eq!(world.ask(primary, &["FAILOVER"]), "OK");
    let told = super::told(world, "failover.completed").await;
    assert_eq!(told["data"]["cause"], "external", "{told:#}");
    assert!(told["data"]["unavailable_ms"].is_null(), "{told:#}");
}

#[tokio::test]
async fn long_a_primary_that_wakes_up_gets_no_clients_when_its_successor_dies() {
    let mut watched = Watched::created(3, 3).await;
    let old = watched.primaries()[0];
    fill_in_sight(&watched.world, old, 10, 1).await;
    watched.world.nodes[old].signal(Signal::STOP).unwrap();
    let new = until("all Sentinels name another", 2 * SOON, async || {
        let is_named = |node: &usize| {
            let port = format!(":{},", watched.world.nodes[*node].port());
            (0..3).all(|sentinel| watched.ask(sentinel, &["INFO", "sentinel"]).contains(&port))
        };
        (0..3).filter(|node| *node != old).find(is_named).ok_or_else(|| watched.named(0))
    })
    .await;
    fill_both(&watched.world, new, 3 - old - new, 15, 1).await;
    // This puts the next election off.
    watched.tell(0..3, &["SENTINEL", "SET", NAME, "quorum", "9"]);
    let world = &mut watched.world;
    world.nodes[new].kill();
    world.nodes[old].signal(Signal::CONT).unwrap();
    advises(world, "no_primary", &format!("First stop {}", world.nodes[old].address())).await;
    let endpoints = world.client.get(&format!("{TOPOLOGY}/endpoints")).await.unwrap();
    assert_eq!(endpoints["write"], json!([]), "{endpoints:#}");
}

#[tokio::test]
async fn long_a_paused_plan_does_not_hide_that_no_sentinel_watches() {
    let watched = Watched::created(2, 3).await;
    let world = &watched.world;
    let plan = super::await_restart(world, 1 - watched.primaries()[0]).await;
    pause(world, &plan, SOON).await;
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    found(world, NAME, "sentinels_lack_quorum").await;
    phase(world, "degraded").await;
}

#[tokio::test]
async fn long_a_forced_failover_succeeds_where_the_sentinels_have_no_quorum() {
    let mut watched = Watched::created_with(2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    let primary = watched.primaries()[0];
    fill_both(&watched.world, primary, 1 - primary, 10, 1).await;
    watched.tell(0..3, &["SENTINEL", "SET", NAME, "quorum", "4"]);
    force_failover(&mut watched.world, primary, 1 - primary).await;
    assert_eq!(watched.world.ask(1 - primary, &["SET", "since", "x"]), "OK");
}

#[tokio::test]
async fn long_no_graceful_failover_rivals_an_election_that_reeve_could_not_see() {
    let mut watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    let (address, beyond) = (watched.world.nodes[primary].address(), (primary + 1) % 3);
    let intents = [json!({ "kind": "failover" }), json!({ "kind": "drain", "node": address })];
    let plan = json!({ "accept_hazard": "write_pause" });
    // From Reeve's side, dead servers look like those beyond a firewall that rejects connections.
    watched.sentinels[1..].iter_mut().for_each(|sentinel| sentinel.kill());
    watched.world.nodes[beyond].kill();
    found(&watched.world, NAME, "unreachable_node").await;
    advises(&watched.world, "sentinels_lack_quorum", "may have made it primary").await;
    for intent in &intents {
        let problem = refused(&watched.world, &json!({ "intent": intent, "plan": plan })).await;
        assert!(format!("{problem:?}").contains("may have made it primary"), "{problem:?}");
    }
    // Removing the replica on this side changes nothing on the other.
    let removal =
        json!({ "kind": "remove_replica", "node": watched.world.nodes[beyond].address() });
    carry_out(&watched.world, &json!({ "intent": removal })).await;
    let problem = refused(&watched.world, &json!({ "intent": intents[0], "plan": plan })).await;
    assert!(format!("{problem:?}").contains("may have made it primary"), "{problem:?}");

    // With all data nodes in sight, Reeve would see any other primary.
    watched.world.nodes[beyond].restart().await.unwrap();
    until("a failover is possible", SOON, async || {
        let body = json!({ "intent": intents[0] });
        watched
            .world
            .client
            .post(&format!("{PLANS}/preview"), &body)
            .await
            .map_err(|why| why.to_string())
    })
    .await;
}

#[tokio::test]
async fn long_a_forced_failover_on_the_side_of_the_minority_needs_consent_for_a_primary_beyond() {
    let mut watched = Watched::created(3, 3).await;
    let primary = watched.primaries()[0];
    let [old, beyond, near] = [0, 1, 2].map(|n| watched.world.nodes[(primary + n) % 3].address());
    watched.sentinels[1..].iter_mut().for_each(|sentinel| sentinel.signal(Signal::STOP).unwrap());
    watched.world.nodes[(primary + 1) % 3].signal(Signal::STOP).unwrap();
    watched.world.nodes[primary].kill();
    found(&watched.world, NAME, "no_primary").await;
    let intent = json!({ "kind": "failover", "method": "force", "to": near });
    let plan = json!({ "accept": [format!("lost_writes:{old}")] });
    let problem = refused(&watched.world, &json!({ "intent": intent, "plan": plan })).await;
    assert!(format!("{problem:?}").contains(&format!("lost_writes:{beyond}")), "{problem:?}");

    let plan = json!({ "accept": [format!("lost_writes:{old}"), format!("lost_writes:{beyond}")] });
    watched.world.client.post(PLANS, &json!({ "intent": intent, "plan": plan })).await.unwrap();
    until("it takes writes", SOON, async || {
        match watched.world.ask((primary + 2) % 3, &["SET", "k", "v"]) {
            answer if answer == "OK" => Ok(()),
            answer => Err(answer),
        }
    })
    .await;
}

#[tokio::test]
async fn long_a_switchover_warns_if_writes_depend_on_the_old_primary_following() {
    let watched = Watched::created_with(2, 3, &[("min-replicas-to-write", "1")]).await;
    let body = json!({ "intent": { "kind": "failover" } });
    warns(&watched.world, &body, "old_primary_needed").await;
}

#[tokio::test]
async fn long_a_primary_that_sentinels_watch_at_a_new_address_is_not_abandoned() {
    let mut watched = Watched::with(None, &[], 2, 3, &[("repl-diskless-sync-delay", "0")]).await;
    watched.create_with_down_after(30_000).await;
    let (old, moved) = (watched.primaries()[0], watched.add_node(&[]).await);
    fill(&watched.world, moved, 20, 1);
    watched.world.nodes[old].kill();
    let (world, port) = (&watched.world, watched.world.nodes[moved].port().to_string());
    for sentinel in 0..3 {
        assert_eq!(watched.ask(sentinel, &["SENTINEL", "REMOVE", NAME]), "OK");
        let monitor = ["SENTINEL", "MONITOR", NAME, "127.0.0.1", &port, "2"];
        assert_eq!(watched.ask(sentinel, &monitor), "OK");
    }
    advises(world, "no_primary", &format!("send REPLICAOF 127.0.0.1 {port} to the other")).await;

    assert_eq!(world.ask(1 - old, &["REPLICAOF", "127.0.0.1", &port]), "OK");
    advises(world, "no_primary", "This plan makes it a member").await;
    carry_out(world, &json!({ "intent": { "kind": "accept_drift" } })).await;
    is_over(world, NAME, "no_primary").await;
    holds(world, 1 - old, 20).await;
}

#[tokio::test]
async fn long_a_repair_asks_before_it_lets_sentinels_elect_a_replica_that_locks_clients_out() {
    let watched = Watched::created_with(2, 3, &[("save", "3600 1")]).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    watched.tell(0..3, &["SENTINEL", "REMOVE", NAME]);
    let snapshot = world.nodes[primary].dir().join("dump.rdb");
    let _ = std::fs::remove_file(&snapshot);
    std::fs::create_dir_all(snapshot.join("in-the-way")).unwrap();
    let repair = json!({ "intent": { "kind": "repair" } });
    until("a preview warns", SOON, async || {
        world.ask(primary, &["BGSAVE"]);
        let preview = world.client.post(&format!("{PLANS}/preview"), &repair).await.unwrap();
        assert_eq!(preview["consent_needed"], json!([]));
        let warnings = preview["warnings"].to_string();
        if warnings.contains("sentinels_may_fail_over") { Ok(()) } else { Err(warnings) }
    })
    .await;

    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "shop", "on", ">word", "+@all"]), "OK");
    let hazard = refused(world, &repair).await.hazards.remove(0);
    assert_eq!(hazard.id, format!("outage:{}", world.nodes[1 - primary].address()));
    assert!(hazard.why.contains("`shop`"), "{hazard:?}");
}

#[tokio::test]
async fn long_a_failover_to_a_replica_that_would_refuse_writes_is_not_counted_as_survived() {
    let watched = Watched::created(2, 3).await;
    let (world, primary) = (&watched.world, watched.primaries()[0]);
    fill_both(world, primary, 1 - primary, 100, 100_000).await;
    assert!(survives_any_node(world).await);
    until("it is not survived", SOON, async || {
        // It is only a few percent over its limit. Its buffers may still shrink.
        let info = world.ask(1 - primary, &["INFO", "memory"]);
        let used = info.lines().find_map(|line| line.strip_prefix("used_memory:")).unwrap();
        let limit = (used.trim().parse::<u64>().unwrap() / 100 * 94).to_string();
        assert_eq!(world.ask(1 - primary, &["CONFIG", "SET", "maxmemory", &limit]), "OK");
        tokio::time::sleep(Duration::from_secs(2)).await;
        if survives_any_node(world).await { Err(info) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn long_a_sentinel_that_cannot_save_its_file_is_set_right_with_a_warning() {
    let watched = Watched::created(2, 3).await;
    assert_eq!(watched.ask(0, &["SENTINEL", "REMOVE", NAME]), "OK");
    std::fs::remove_dir_all(watched.sentinels[0].dir()).unwrap();
    let plan = carry_out(&watched.world, &json!({ "intent": { "kind": "repair" } })).await;
    let warning = format!("{} cannot write its config file", watched.sentinels[0].address());
    assert!(plan["warnings"].to_string().contains(&warning), "{plan:#}");
    watched.is_complete();
}

#[tokio::test]
async fn long_a_spec_that_replaces_sentinels_with_scripts_gets_a_warning() {
    let mut watched = Watched::created(2, 3).await;
    watched.sentinels[0].kill();
    let path = watched.sentinels[0].dir().join("redis.conf");
    let mut file = OpenOptions::new().append(true).open(path).unwrap();
    writeln!(file, "\nsentinel client-reconfig-script {NAME} /bin/true").unwrap();
    watched.sentinels[0].restart().await.unwrap();
    watched.becomes_complete(&[0, 1, 2], 1).await;
    let body = watched.body();
    let new = watched.add_sentinel().await;
    for (replaced, words) in [(0, "no failover runs them"), (1, "that a new Sentinel leads")] {
        let mut spec = body["spec"].clone();
        spec["sentinels"][replaced] = watched.sentinel_spec(new);
        let request = json!({ "intent": { "kind": "replace_spec", "spec": spec } });
        let preview = watched.world.client.post(&format!("{PLANS}/preview"), &request).await;
        let warnings = preview.unwrap()["warnings"].to_string();
        assert!(warnings.contains(words), "{warnings}");
    }
}

#[tokio::test]
async fn long_an_adoption_tells_of_sentinels_that_the_primary_turns_away() {
    let watched = Watched::created_with(2, 3, &[("user", "mute on >word -@all")]).await;
    let client = &watched.world.client;
    let tag = client.etag(TOPOLOGY).await.unwrap();
    client.delete(TOPOLOGY, tag.as_deref()).await.unwrap();
    let login = ["SENTINEL", "SET", NAME, "auth-user", "mute", "auth-pass", "word"];
    watched.tell(0..3, &login);
    let adoption = json!({ "name": NAME, "seeds": [watched.sentinels[0].address()] });
    until("the warnings and the checklist tell", SOON, async || {
        let preview = client.post("/v1/adoptions/preview", &adoption).await;
        let preview = preview.map_err(|error| format!("{error:?}"))?;
        let tells = |part: &str| preview[part].to_string().contains("down, although it answers");
        if tells("warnings") && tells("checklist") { Ok(()) } else { Err(preview.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn long_an_adoption_names_a_sentinel_that_watches_under_another_name() {
    let mut watched = Watched::created(2, 3).await;
    let odd = watched.add_sentinel().await;
    let (client, primary) = (&watched.world.client, &watched.world.nodes[watched.primaries()[0]]);
    let tag = client.etag(TOPOLOGY).await.unwrap();
    client.delete(TOPOLOGY, tag.as_deref()).await.unwrap();
    let port = primary.port().to_string();
    assert_eq!(watched.ask(odd, &["SENTINEL", "MONITOR", "odrers", "127.0.0.1", &port, "2"]), "OK");
    let adoption =
        json!({ "name": NAME, "seeds": [watched.sentinels[0].address(), primary.address()] });
    let said = format!(
        "{} watches `odrers`. These nodes are watched under two",
        watched.sentinels[odd].address()
    );
    let answer = async || format!("{:?}", client.post("/v1/adoptions/preview", &adoption).await);
    until_says("the refusal names it", SOON, answer, &said).await;
    assert_eq!(watched.ask(odd, &["SENTINEL", "REMOVE", "odrers"]), "OK");
    let seeds = [watched.sentinels[0].address(), watched.sentinels[odd].address()];
    let mistaken = json!({ "name": NAME, "seeds": seeds });
    let answer = format!("{:?}", client.post("/v1/adoptions/preview", &mistaken).await);
    assert!(answer.contains("watches nothing. Name only Sentinels of this"), "{answer}");
    client.post("/v1/adoptions", &adoption).await.unwrap();
}

#[tokio::test]
async fn long_sentinels_that_may_not_even_set_their_name_are_known_to_lack_rights() {
    let rules = "watch on >word &* +ping +info +role +subscribe +publish +multi +exec +slaveof +config|rewrite";
    let watched = Watched::with(
        None,
        &[],
        2,
        3,
        &[("user", rules), ("user", "app on >word &* +@pubsub +info")],
    )
    .await;
    watched.create().await;
    let login = ["SENTINEL", "SET", NAME, "auth-user", "watch", "auth-pass", "word"];
    watched.tell(0..3, &login);
    let world = &watched.world;
    let mut application = super::logged_in(world, 1 - watched.primaries()[0], "app", "word");
    let mut subscriber = application.as_pubsub();
    subscriber.subscribe("news").unwrap();
    let evidence = found(world, NAME, "hindered_sentinels").await["evidence"].take();
    assert_eq!(evidence["user"], "watch");
    assert_eq!(evidence["commands"], json!(["client|kill"]));
    assert!(!survives_any_node(world).await);
}

#[tokio::test]
async fn long_sentinels_still_fail_over_after_a_command_has_got_its_name_back() {
    let mut watched = Watched::created_with(2, 3, &[("rename-command", "CONFIG tuning")]).await;
    let tell = ["SENTINEL", "SET", NAME, "rename-command", "CONFIG", "tuning"];
    watched.tell(0..3, &tell);
    let finding = found(&watched.world, "orders", "config_renamed").await;
    let old = watched.primaries()[0];
    for node in [1 - old, old] {
        let file = watched.world.nodes[node].dir().join("redis.conf");
        let text = std::fs::read_to_string(&file).unwrap().replace("rename-command", "#");
        let role = if node == old {
            "no one".to_owned()
        } else {
            format!("127.0.0.1 {}", watched.world.nodes[old].port())
        };
        std::fs::write(&file, format!("{text}\nreplicaof {role}\n")).unwrap();
        watched.world.nodes[node].restart().await.unwrap();
    }
    let undo = command_of(&finding, "SENTINEL SET");
    let undo = undo[undo.find("SENTINEL").unwrap()..].trim_end_matches("; done");
    for sentinel in 0..3 {
        assert_eq!(watched.ask(sentinel, &undo.split(' ').collect::<Vec<_>>()), "OK");
    }
    until("the replica is promoted", SOON, async || {
        let asked = watched.ask(0, &["SENTINEL", "FAILOVER", NAME]);
        let role = watched.world.ask(1 - old, &["ROLE"]);
        if role.starts_with("master") { Ok(()) } else { Err(asked) }
    })
    .await;
}

#[tokio::test]
async fn long_a_sentinel_whose_command_is_renamed_is_told_to_take_that_back() {
    let mut watched = Watched::created(2, 3).await;
    let sentinel = &mut watched.sentinels[2];
    sentinel.kill();
    let file = sentinel.dir().join("redis.conf");
    let mut file = OpenOptions::new().append(true).open(file).unwrap();
    writeln!(file, "rename-command SENTINEL HUSH").unwrap();
    sentinel.restart().await.unwrap();
    let finding = async || found(&watched.world, NAME, "unreachable_node").await.to_string();
    until_says("the cause is named", SOON, finding, "`rename-command SENTINEL`").await;
}

#[tokio::test]
async fn long_a_backup_goes_to_the_node_that_took_over_from_an_emptied_primary() {
    let config = [("repl-diskless-sync-delay", "0"), ("save", "")];
    let mut watched = Watched::with(None, &[], 2, 3, &config).await;
    watched.create_with_down_after(4_000).await;
    let primary = watched.primaries()[0];
    let world = &mut watched.world;
    fill_in_sight(world, primary, 300, 1).await;
    restart_without(world, &[primary], &["dump.rdb"]).await;
    holds(world, 1 - primary, 0).await;
    let restore_to = |node: usize| format!("and then {}", world.nodes[node].address());
    let (before, after) = (restore_to(primary), restore_to(1 - primary));
    advises(world, "emptied_primary", &before).await;
    world.nodes[primary].kill();
    advises(world, "emptied_primary", &after).await;
}

/// Submits a create of a pair, and freezes Reeve while the plan waits for the Sentinels to find each other. With
/// `empties`, both nodes have a key that the plan may delete. Returns the plan.
async fn create_until_watched(watched: &mut Watched, empties: bool) -> String {
    let mut body = watched.body();
    if empties {
        watched.world.tell(0..2, &["SET", "old", "1"]);
        body["reset_nodes"] = json!(true);
        let nodes = watched.world.nodes.iter();
        let flushes: Vec<String> = nodes.map(|node| format!("flush:{}", node.address())).collect();
        body["plan"] = json!({ "accept": flushes });
    }
    let plan = id(&watched.world.client.post("/v1/topologies", &body).await.unwrap());
    let idle = || (0..3).find(|sentinel| !watched.named(*sentinel).contains(':'));
    until("all Sentinels watch", SOON, async || match idle() {
        Some(sentinel) => Err(format!("{sentinel} does not")),
        None => Ok(()),
    })
    .await;
    watched.world.server.signal(Signal::STOP).unwrap();
    plan
}

#[tokio::test]
async fn long_a_create_goes_on_with_the_primary_that_the_sentinels_have_elected_meanwhile() {
    for empties in [false, true] {
        let mut watched = Watched::start(2, 3).await;
        let plan = create_until_watched(&mut watched, empties).await;
        watched.becomes_complete(&[0, 1, 2], 1).await;
        let elected = 1 - watched.primaries()[0];
        assert_eq!(watched.ask(0, &["SENTINEL", "FAILOVER", NAME]), "OK");
        let primaries = async || watched.primaries();
        until_so("the failover", SOON, primaries, |now| *now == [elected]).await;
        assert_eq!(watched.world.ask(elected, &["MSET", "a", "1", "b", "2"]), "OK");
        watched.world.server.signal(Signal::CONT).unwrap();

        ends(&watched.world, &plan, "succeeded", SOON).await;
        assert_eq!(watched.primaries(), [elected]);
        holds(&watched.world, 1 - elected, 2).await;
    }
}

#[tokio::test]
async fn guard_a_create_does_not_take_new_keys_for_those_that_it_was_to_delete() {
    for is_retried in [false, true] {
        let mut watched = Watched::start(2, 3).await;
        let mut plan = create_until_watched(&mut watched, true).await;
        let primary = watched.primaries()[0];
        assert_eq!(watched.world.ask(primary, &["SET", "new", "1"]), "OK");
        holds(&watched.world, 1 - primary, 1).await;
        if is_retried {
            // A frozen Sentinel keeps the plan from ending before it is cancelled.
            watched.sentinels[2].signal(Signal::STOP).unwrap();
            watched.world.server.signal(Signal::CONT).unwrap();
            let (client, path) = (&watched.world.client, format!("/v1/plans/{plan}"));
            client.post(&format!("{path}/cancel"), &json!({})).await.unwrap();
            ends(&watched.world, &plan, "cancelled", SOON).await;
            watched.sentinels[2].signal(Signal::CONT).unwrap();
            let retry = watched.world.client.post(&format!("{path}/retry"), &json!({})).await;
            plan = id(&retry.unwrap());
        } else {
            watched.world.server.signal(Signal::CONT).unwrap();
        }
        ends(&watched.world, &plan, "succeeded", SOON).await;
        assert_eq!(watched.world.ask(primary, &["GET", "new"]), "1");
    }
}
