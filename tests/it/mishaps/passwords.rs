//! Passwords that were changed by hand.

use std::path::PathBuf;
use std::time::Duration;

use reeve::servers::Redis;
use serde_json::json;

use super::{SOON, fill_both, found, is_over, pair, trio};
use crate::remedies::advice_of;
use crate::support::orders::{
    PLANS, TOPOLOGY, achieve, begin_until, carry_out, is_refused, refused, shards, warns,
};
use crate::support::plans::{ends, id};
use crate::support::until_says;
use crate::support::watched::Watched;
use crate::support::world::World;

fn config_file(server: &Redis) -> String {
    std::fs::read_to_string(server.dir().join("redis.conf")).unwrap()
}

/// Puts a folder in the place of the file, since not even root can write over that. Returns its path.
fn make_config_unwritable(server: &Redis) -> PathBuf {
    let file = server.dir().join("redis.conf");
    std::fs::remove_file(&file).unwrap();
    std::fs::create_dir(&file).unwrap();
    file
}

#[tokio::test]
async fn long_sentinels_get_the_password_of_a_new_spec() {
    let watched = Watched::with(None, &[], 2, 3, &[("requirepass", "older")]).await;
    let (world, mut body) = (&watched.world, watched.body());
    for name in ["older", "newer"] {
        let credential = json!({ "name": name, "password": name });
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    body["spec"]["credentials"] = json!({ "admin": "older", "replication": "older" });
    world.create(&body).await;
    for node in 0..2 {
        let change = ["--no-auth-warning", "-a", "older", "CONFIG", "SET", "requirepass", "newer"];
        assert_eq!(world.ask(node, &change), "OK");
    }
    body["spec"]["credentials"] = json!({ "admin": "newer", "replication": "newer" });
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan = world.client.put(TOPOLOGY, &json!({ "spec": body["spec"] }), tag.as_deref()).await;
    ends(world, &id(&plan.unwrap()), "succeeded", SOON).await;
    for file in watched.sentinels.iter().map(config_file) {
        assert!(file.contains("auth-pass orders newer"), "{file}");
    }
}

#[tokio::test]
async fn long_sentinels_keep_their_own_login_when_they_are_reset() {
    let config = [("requirepass", "older"), ("user", "watcher on >watches ~* &* +@all")];
    let watched = Watched::with(None, &[], 3, 3, &config).await;
    let (world, mut body) = (&watched.world, watched.body());
    world.store_password("older", "older").await;
    body["spec"]["credentials"] = json!({ "admin": "older", "replication": "older" });
    world.create(&body).await;
    let set = ["SENTINEL", "SET", "orders", "auth-user", "watcher", "auth-pass", "watches"];
    watched.tell(0..3, &set);
    watched.becomes_complete(&[0, 1, 2], 2).await;
    let replica = world.nodes[shards(world).await[0].1[0]].address();
    carry_out(world, &json!({ "intent": { "kind": "remove_replica", "node": replica } })).await;
    for file in watched.sentinels.iter().map(config_file) {
        assert!(file.contains("auth-user orders watcher"), "{file}");
    }
}

#[tokio::test]
async fn long_a_repair_keeps_a_replication_password_that_works() {
    let world = World::with_lone_nodes(2, &[("user", "copier on >older +@all")]).await;
    world.store_login("copier", "copier", "older").await;
    let mut body = world.replication("orders", 0..2);
    body["spec"]["credentials"] = json!({ "replication": "copier" });
    world.create(&body).await;
    // Users are not replicated, and only the primary's count for the link.
    let primary = shards(&world).await[0].0;
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "copier", "<older", ">newer"]), "OK");
    world.tell(0..2, &["CONFIG", "SET", "masterauth", "newer"]);
    found(&world, "orders", "refused_replication_login").await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    for node in 0..2 {
        assert!(world.ask(node, &["CONFIG", "GET", "masterauth"]).ends_with("newer"));
    }

    let mistyped = json!({ "name": "mistyped", "username": "copier", "password": "nwer" });
    world.client.post("/v1/credentials", &mistyped).await.unwrap();
    body["spec"]["credentials"] = json!({ "replication": "mistyped" });
    let intent = json!({ "intent": { "kind": "replace_spec", "spec": body["spec"] } });
    warns(&world, &intent, "cannot reconnect").await;
}

#[tokio::test]
async fn long_an_outdated_masterauth_is_found_while_the_link_lasts() {
    let config =
        [("requirepass", "older"), ("masterauth", "older"), ("user", "admin on >a +@all ~* &*")];
    let world = World::with_lone_nodes(2, &config).await;
    world.store_login("admin", "admin", "a").await;
    let credentials = json!({ "admin": "admin" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    let set_on_both = |name: &str| {
        for node in 0..2 {
            let login = ["--no-auth-warning", "--user", "admin", "--pass", "a"];
            let set = [&login[..], &["CONFIG", "SET", name, "newer"]].concat();
            assert_eq!(world.ask(node, &set), "OK");
        }
    };
    set_on_both("requirepass");
    let finding = found(&world, "orders", "refused_replication_login").await;
    assert_eq!(finding["evidence"]["nodes"].as_array().unwrap().len(), 2, "{finding:#}");
    assert!(!finding.to_string().contains("older"), "{finding:#}");
    let failover = json!({ "intent": { "kind": "failover" } });
    is_refused(&world, &failover, "could not follow").await;
    set_on_both("masterauth");
    is_over(&world, "orders", "refused_replication_login").await;
    carry_out(&world, &failover).await;
}

#[tokio::test]
async fn long_a_replica_that_cannot_log_in_is_warned_of_and_not_awaited_for_long() {
    let config = [("repl-diskless-sync-delay", "0")];
    let mut cluster = World::new().await;
    cluster.add_nodes(6, &config).await;
    cluster.create(&cluster.cluster("orders", 3, 1)).await;
    for world in [pair(&config).await.0, cluster] {
        let replica = shards(&world).await[0].1[0];
        let warnings = async || {
            let (path, repair) = (format!("{PLANS}/preview"), json!({ "kind": "repair" }));
            let preview = world.client.post(&path, &json!({ "intent": repair })).await.unwrap();
            preview["warnings"].to_string()
        };
        assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "unwanted"]), "OK");
        assert_eq!(warnings().await, "[]", "its link lasts");

        world.ask(replica, &["CLIENT", "KILL", "TYPE", "master"]);
        let (said, address) = (warnings().await, world.nodes[replica].address());
        assert!(said.contains(&format!("`masterauth` of {address} does not fit")), "{said}");
        let repair = json!({ "intent": { "kind": "repair" } });
        let plan = id(&world.client.post(PLANS, &repair).await.unwrap());
        // Other waits last a minute.
        let failed = ends(&world, &plan, "failed", Duration::from_secs(45)).await;
        assert!(failed["error"]["message"].to_string().contains("does not fit"), "{failed:#}");

        assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", ""]), "OK");
        assert_eq!(warnings().await, "[]");
    }
}

#[tokio::test]
async fn long_a_replica_is_not_said_to_lack_a_login_because_reeve_may_not_read_the_users() {
    let config =
        [("user", "reeve on >word ~* &* +@all -acl|getuser"), ("repl-diskless-sync-delay", "0")];
    let world = World::with_lone_nodes(2, &config).await;
    let follow = ["REPLICAOF", "127.0.0.1", &world.nodes[0].port().to_string()];
    assert_eq!(world.ask(1, &follow), "OK");
    fill_both(&world, 0, 1, 10, 1).await;
    world.store_login("word", "reeve", "word").await;
    let seeds = [world.nodes[0].address()];
    let adoption = json!({ "name": "orders", "seeds": seeds, "credentials": { "admin": "word" } });
    world.client.post("/v1/adoptions", &adoption).await.unwrap();

    // The next full copy begins later than a plan would give up on a login.
    assert_eq!(world.ask(0, &["CONFIG", "SET", "repl-diskless-sync-delay", "15"]), "OK");
    assert_eq!(world.ask(1, &["REPLICAOF", "NO", "ONE"]), "OK");
    assert_eq!(world.ask(1, &["FLUSHALL"]), "OK");
    assert_eq!(world.ask(1, &follow), "OK");
    let plan = carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(!plan["warnings"].to_string().contains("cannot replicate"), "{plan:#}");
}

#[tokio::test]
async fn long_a_replication_user_that_has_lost_its_rights_is_found_while_the_link_lasts() {
    let user = ("user", "copier on >c +psync +replconf +ping");
    let (world, _, replica) = pair(&[user, ("masteruser", "copier"), ("masterauth", "c")]).await;
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "copier", "-psync"]), "OK");
    let finding = found(&world, "orders", "refused_replication_login").await;
    let remedy = advice_of(&finding);
    assert!(remedy.contains("ACL SETUSER copier +psync"), "{finding:#}");
    let failover = json!({ "intent": { "kind": "failover" } });
    is_refused(&world, &failover, "lacks `+psync").await;
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "copier", "+psync"]), "OK");
    is_over(&world, "orders", "refused_replication_login").await;
    carry_out(&world, &failover).await;
}

#[tokio::test]
async fn long_nodes_whose_password_was_removed_are_not_said_to_take_no_writes() {
    let world = World::with_lone_nodes(2, &[("requirepass", "gone"), ("masterauth", "gone")]).await;
    world.store_password("admin", "gone").await;
    let credentials = json!({ "admin": "admin" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    for node in 0..2 {
        let remove = ["--no-auth-warning", "-a", "gone", "CONFIG", "SET", "requirepass", ""];
        assert_eq!(world.ask(node, &remove), "OK");
        world.ask(node, &["CLIENT", "KILL", "TYPE", "normal"]);
    }
    let finding = found(&world, "orders", "no_primary").await.to_string();
    assert!(!finding.contains("nobody takes its writes"), "{finding}");
    assert!(finding.contains("take the credential out"), "{finding}");
}

#[tokio::test]
async fn a_preview_warns_of_a_new_replica_whose_login_does_not_fit() {
    let (mut world, ..) = pair(&[]).await;
    world.add_lone_nodes(1, &[("masterauth", "unwanted")]).await;
    let intent = json!({ "kind": "add_replica", "node": world.node_specs()[2] });
    let body = json!({ "intent": intent });
    warns(&world, &body, "does not fit").await;
}

#[tokio::test]
async fn long_a_masterauth_for_a_primary_without_a_password_is_found() {
    let (world, _, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["CONFIG", "SET", "masterauth", "unwanted"]), "OK");
    let finding = found(&world, "orders", "refused_replication_login").await;
    assert_eq!(finding["evidence"]["nodes"], json!([world.nodes[replica].address()]));
    assert!(finding["detail"].as_str().unwrap().contains("has no password"), "{finding:#}");
}

#[tokio::test]
async fn long_a_replication_password_that_sentinels_use_comes_back() {
    let config = [("requirepass", "older"), ("user", "keeper on >keeps ~* &* +@all")];
    let watched = Watched::with(None, &[], 2, 3, &config).await;
    let (world, mut body) = (&watched.world, watched.body());
    for (name, user) in [("keeps", "keeper"), ("older", "default"), ("newer", "default")] {
        let credential = json!({ "name": name, "username": user, "password": name });
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    body["spec"]["credentials"] = json!({ "admin": "keeps", "replication": "older" });
    world.create(&body).await;
    let log_in_with = |password: &str| {
        let set = ["SENTINEL", "SET", "orders", "auth-user", "default", "auth-pass", password];
        watched.tell(0..3, &set);
    };
    log_in_with("older");
    let intent = json!({ "kind": "rotate_credential", "role": "replication", "to": "newer", "watch_seconds": 8 });
    let first = carry_out(world, &json!({ "intent": intent })).await;
    assert!(first["warnings"].to_string().contains("auth-pass"), "{first:#}");

    let second = json!({ "intent": intent, "plan": { "accept": ["old_password:newer"] } });
    let plan = id(&world.client.post(PLANS, &second).await.unwrap());
    assert_eq!(ends(world, &plan, "failed", SOON).await["error"]["code"], "old_login_in_use");
    assert_eq!(world.ask(0, &["--no-auth-warning", "-a", "older", "PING"]), "PONG");
}

/// A pair that replicates with the credential `older`, while `newer` is only stored.
async fn pair_with_two_passwords() -> World {
    let world = World::with_lone_nodes(2, &[("user", "copier on >older +@all")]).await;
    for name in ["older", "newer"] {
        world.store_login(name, "copier", name).await;
    }
    let credentials = json!({ "replication": "older" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    world
}

#[tokio::test]
async fn long_sentinels_log_in_again_at_a_node_that_was_restarted_with_the_old_password() {
    let config = [("requirepass", "older"), ("masterauth", "older")];
    let mut watched = Watched::with(None, &[], 2, 3, &config).await;
    let mut body = watched.body();
    body["spec"]["credentials"] = json!({ "admin": "older", "replication": "older" });
    for name in ["older", "newer"] {
        let credential = json!({ "name": name, "password": name });
        watched.world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    watched.world.create(&body).await;
    let replica = shards(&watched.world).await[0].1[0];
    let world = &mut watched.world;
    let outdated = config_file(&world.nodes[replica]);
    achieve(world, json!({ "kind": "rotate_credential", "role": "admin", "to": "newer" })).await;

    let mut intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    let preview = json!({ "intent": intent });
    let preview = world.client.post(&format!("{PLANS}/preview"), &preview).await.unwrap();
    assert!(!preview["hazards"].to_string().contains("full_disk"), "{preview:#}");
    intent["nodes"] = json!([world.nodes[replica].address()]);
    let plan = begin_until(world, &json!({ "intent": intent }), "operator").await;
    // The Sentinels connect before Reeve can give the node the new password.
    world.server.sigterm().await;
    world.nodes[replica].kill();
    std::fs::write(world.nodes[replica].dir().join("redis.conf"), outdated).unwrap();
    world.nodes[replica].restart().await.unwrap();
    let log = async || world.ask(replica, &["--no-auth-warning", "-a", "older", "ACL", "LOG"]);
    until_says("it has refused a Sentinel", SOON, log, "auth").await;
    world.server.restart().await.unwrap();
    let ended = ends(world, &plan, "succeeded", SOON * 2).await;
    assert!(ended["steps"].to_string().contains("reconnect_sentinels"), "{ended:#}");
}

#[tokio::test]
async fn long_a_default_user_that_may_not_replicate_is_found_while_the_link_lasts() {
    let (world, _, replica) = pair(&[]).await;
    assert_eq!(world.ask(replica, &["ACL", "SETUSER", "default", "-psync"]), "OK");
    let finding = found(&world, "orders", "refused_replication_login").await;
    assert!(finding.to_string().contains("ACL SETUSER default +psync"), "{finding:#}");
}

#[tokio::test]
async fn long_a_rolling_restart_gives_a_node_the_new_password_that_its_file_lacks() {
    let mut world = pair_with_two_passwords().await;
    let replica = shards(&world).await[0].1[0];
    let outdated = config_file(&world.nodes[replica]);
    let intent = json!({ "kind": "rotate_credential", "role": "replication", "to": "newer" });
    carry_out(&world, &json!({ "intent": intent })).await;

    let intent = json!({ "kind": "rolling_restart", "how": "wait_for_operator" });
    begin_until(&world, &json!({ "intent": intent }), "operator").await;
    world.nodes[replica].kill();
    std::fs::write(world.nodes[replica].dir().join("redis.conf"), outdated).unwrap();
    world.nodes[replica].restart().await.unwrap();
    world.answers(replica, &["AUTH", "copier", "newer"], "OK", SOON).await;
}

#[tokio::test]
async fn long_the_old_password_stays_while_a_file_lacks_the_new_one() {
    let world = pair_with_two_passwords().await;
    let text = config_file(&world.nodes[0]);
    let file = make_config_unwritable(&world.nodes[0]);

    let rotation = json!({ "kind": "rotate_credential", "role": "replication", "to": "newer", "watch_seconds": 0 });
    let fails = async |body| {
        let plan = id(&world.client.post(PLANS, &body).await.unwrap());
        let error = ends(&world, &plan, "failed", SOON).await["error"].to_string();
        assert!(error.contains("may not know the new password"), "{error}");
        plan
    };
    fails(json!({ "intent": rotation })).await;
    let repair = carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(repair["warnings"].to_string().contains("not_persisted"), "{repair:#}");
    let second =
        fails(json!({ "intent": rotation, "plan": { "accept": ["old_password:newer"] } })).await;
    world.tell(0..2, &["AUTH", "copier", "older"]);

    std::fs::remove_dir(&file).unwrap();
    std::fs::write(&file, text).unwrap();
    let retry = format!("/v1/plans/{second}/retry");
    let retried = world.client.post(&retry, &json!({ "accept": ["old_password:newer"] })).await;
    ends(&world, &id(&retried.unwrap()), "succeeded", SOON).await;
    assert!(world.ask(0, &["AUTH", "copier", "older"]).contains("WRONGPASS"));
    assert!(config_file(&world.nodes[0]).contains("newer"));
}

#[tokio::test]
async fn a_repeated_rotation_keeps_the_old_login_while_a_file_lacks_the_new_one() {
    let world = World::with_lone_nodes(2, &[("user", "keeper on >older ~* &* +@all")]).await;
    for name in ["older", "newer"] {
        world.store_login(name, "keeper", name).await;
    }
    let credentials = json!({ "admin": "older" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;
    make_config_unwritable(&world.nodes[0]);
    let intent = json!({ "kind": "rotate_credential", "role": "admin", "to": "newer" });
    let rotation = json!({ "intent": intent, "plan": { "accept": ["old_password:newer"] } });
    for _ in 0..2 {
        let plan = id(&world.client.post(PLANS, &rotation).await.unwrap());
        ends(&world, &plan, "failed", SOON).await;
        let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
        assert_eq!(spec["credentials"]["former"], "older");
    }
}

#[tokio::test]
async fn long_a_failover_is_refused_if_another_replica_could_not_log_in_afterwards() {
    let mut world = trio().await;
    let replicas = shards(&world).await.remove(0).1;
    assert_eq!(world.ask(replicas[1], &["CONFIG", "SET", "masterauth", "unwanted"]), "OK");
    let intent = json!({ "kind": "failover", "to": world.nodes[replicas[0]].address() });
    let problem = format!("{:?}", refused(&world, &json!({ "intent": intent })).await);
    let why = format!("{} could not follow", world.nodes[replicas[1]].address());
    assert!(problem.contains(&why), "{problem}");

    // The same goes for a primary that leaves, unless that replica can take over itself.
    assert_eq!(world.ask(replicas[1], &["CONFIG", "SET", "replica-priority", "0"]), "OK");
    world.add_lone_nodes(1, &[]).await;
    let (primary, new) = (&world.nodes[shards(&world).await[0].0], &world.nodes[3]);
    let with = json!({ "address": new.address(), "zone": "a" });
    let intent = json!({ "kind": "replace_node", "node": primary.address(), "with": with });
    is_refused(&world, &json!({ "intent": intent }), &why).await;
    assert_eq!(world.ask(replicas[1], &["CONFIG", "SET", "replica-priority", "200"]), "OK");
    carry_out(&world, &json!({ "intent": intent })).await;
    assert_eq!(shards(&world).await[0].0, replicas[1]);
}

#[tokio::test]
async fn long_the_old_credential_is_kept_while_a_rotation_may_have_to_put_it_back() {
    let world = pair_with_two_passwords().await;
    let intent = json!({ "kind": "rotate_credential", "role": "replication", "to": "newer", "watch_seconds": 10 });
    carry_out(&world, &json!({ "intent": intent })).await;
    let second = json!({ "intent": intent, "plan": { "accept": ["old_password:newer"] } });
    let plan = id(&world.client.post(PLANS, &second).await.unwrap());
    assert!(world.client.delete("/v1/credentials/older", None).await.is_err());
    ends(&world, &plan, "succeeded", SOON).await;
    world.client.delete("/v1/credentials/older", None).await.unwrap();
}

#[tokio::test]
async fn long_the_advice_for_a_first_password_of_sentinels_works() {
    let mut watched = Watched::created(2, 3).await;
    let client = &watched.world.client;
    let credential = json!({ "name": "watchers", "password": "first" });
    client.post("/v1/credentials", &credential).await.unwrap();
    let intent = json!({ "kind": "rotate_credential", "role": "sentinel", "to": "watchers" });
    let told = format!("{:?}", refused(&watched.world, &json!({ "intent": intent })).await);
    for command in [
        "SENTINEL CONFIG SET sentinel-pass PASSWORD",
        "ACL SETUSER default >PASSWORD",
        "SENTINEL FLUSHCONFIG",
    ] {
        assert!(told.contains(command), "{told}");
        let command =
            format!("--no-auth-warning -a first {}", command.replace("PASSWORD", "first"));
        let words: Vec<&str> = command.split(' ').collect();
        let words = if command.contains("FLUSHCONFIG") { &words[..] } else { &words[3..] };
        (0..3).for_each(|sentinel| assert_eq!(watched.ask(sentinel, words), "OK"));
    }
    watched.sentinels[0].restart().await.unwrap();
    assert!(watched.ask(0, &["SENTINEL", "MYID"]).contains("NOAUTH"));
    let mut spec = watched.body()["spec"].take();
    spec["credentials"] = json!({ "sentinel": "watchers" });
    super::put(&watched.world, &spec).await;
}

#[tokio::test]
async fn long_a_primary_with_an_outdated_password_is_not_held_up_as_the_example() {
    let (world, primary, replica) = pair(&[]).await;
    for (node, password) in [(primary, ">old"), (replica, ">new")] {
        assert_eq!(world.ask(node, &["ACL", "SETUSER", "app", "on", password, "+@all"]), "OK");
    }
    let log_in = async {
        loop {
            world.ask(primary, &["AUTH", "app", "new"]);
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    };
    tokio::select! {
        () = log_in => {}
        finding = found(&world, "orders", "refused_logins") => {
            assert!(finding["detail"].to_string().contains("has other passwords"), "{finding:#}");
        }
    }
    super::advises(&world, "unfit_replica", "it may be the one to correct").await;
}

#[tokio::test]
async fn long_a_cluster_that_hides_its_settings_is_not_said_to_lack_masterauth() {
    let mut world = World::new().await;
    let hardened =
        [("requirepass", "shared"), ("masterauth", "shared"), ("rename-command", "CONFIG \"\"")];
    world.add_nodes(6, &hardened).await;
    world.store_password("shared", "shared").await;
    let mut body = world.cluster("orders", 3, 1);
    body["spec"]["credentials"] = json!({ "admin": "shared" });
    let preview = world.client.post("/v1/topologies/preview", &body).await.unwrap();
    assert!(preview["warnings"].to_string().contains("unknown_replication_login"), "{preview:#}");
    world.create(&body).await;
    let successor = shards(&world).await[0].1[0];
    carry_out(&world, &json!({ "intent": { "kind": "failover", "shard": "0" } })).await;
    assert_eq!(shards(&world).await[0].0, successor);
}

#[tokio::test]
async fn long_sentinels_get_the_login_that_replaces_the_default_user() {
    let watched = Watched::created(2, 3).await;
    let world = &watched.world;
    let user = ["ACL", "SETUSER", "warden", "on", ">word", "~*", "&*", "+@all"];
    for node in 0..2 {
        assert_eq!(world.ask(node, &user), "OK");
        assert_eq!(world.ask(node, &["ACL", "SETUSER", "default", "off"]), "OK");
    }
    world.store_login("warden", "warden", "word").await;
    let mut spec = watched.body()["spec"].take();
    spec["credentials"] = json!({ "admin": "warden", "replication": "warden" });
    super::put(world, &spec).await;
    for sentinel in &watched.sentinels {
        let files = std::fs::read_dir(sentinel.dir()).unwrap().map(|file| file.unwrap().path());
        let mut texts = files.filter_map(|file| std::fs::read_to_string(file).ok());
        assert!(texts.any(|text| text.contains("sentinel auth-user orders warden")));
    }
}
