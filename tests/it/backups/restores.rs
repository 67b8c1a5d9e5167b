//! Restores of whole backups and of some keys, into the same topology and into others.

use std::fs;

use serde_json::{Value, json};

use super::contents::{contents, write_every_type};
use super::{QUICK_SYNC, SOON, back_up, begin_restore, restore};
use crate::mishaps::found;
use crate::openapi::repository;
use crate::support::orders::{PLANS, carry_out, is_refused, shards};
use crate::support::person::Person;
use crate::support::plans::{call_off, ends, id};
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{assert_says, until_so};

const LIBRARY: &str = "#!lua name=shop\nredis.register_function('price', function() return 7 end)";

#[tokio::test(flavor = "multi_thread")]
async fn every_type_goes_into_a_cluster_and_by_files_back() {
    let mut world = World::with_replication(2, QUICK_SYNC).await;
    world.add_nodes(3, &[]).await;
    world.create(&world.cluster_of("wide", 2..5)).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    write_every_type(world.nodes[primary].port(), "");
    world.ask(primary, &["FUNCTION", "LOAD", LIBRARY]);
    world.mentions(replicas[0], &["FUNCTION", "LIST"], "price", SOON).await;
    let (written, person) = (contents(&world, [primary]), Person::of(&world));
    person.says("backup orders").ends(0).tells(&["21 keys", "reeve restore orders --backup"]);
    assert_eq!(
        world.get("/v1/backups").await["items"][0]["shards"][0]["node"],
        world.nodes[replicas[0]].address()
    );
    person.says("clone orders wide --yes").ends(0);
    assert_eq!(contents(&world, 2..5), written);
    assert!((2..5).all(|node| world.ask(node, &["FCALL", "price", "0"]) == "7"));

    let id = back_up(&world, "wide").await["id"].as_str().unwrap().to_owned();
    person.says(&format!("backups --verify {id}")).ends(0);
    person.says(&format!("backups --download {id} --to files")).ends(0);
    assert!(fs::read(person.home.join("files/shard-2.rdb")).unwrap().starts_with(b"REDIS"));

    world.shows("/v1/audit", SOON, |audit| audit.to_string().contains("/shards/2/rdb")).await;
    world.ask(primary, &["SET", "surplus", "1"]);
    let files = "files/shard-0.rdb files/shard-1.rdb files/shard-2.rdb";
    person.says(&format!("restore orders --yes --accept overwrite:orders --accept functions:orders --file {files}")).ends(0);
    assert_eq!(contents(&world, [primary]), written);

    person.writes("notes.rdb", "no snapshot at all");
    person
        .says("backups --upload notes.rdb")
        .ends(1)
        .tells(&["Send RDB files as a server writes them"]);
    person.says("backup /tmp/reeve.dump").ends(64).tells(&["reeve database backup FILE"]);
    person.says("backup dev1").ends(1).tells(&["reeve database backup FILE"]);
}

#[tokio::test]
async fn some_keys_come_back_while_the_others_stay() {
    let world = World::with_replication(1, QUICK_SYNC).await;
    let get = |keys: &str| {
        world
            .ask(0, &[&["MGET"], &keys.split(' ').collect::<Vec<_>>()[..]].concat())
            .replace('\n', " ")
    };
    world.ask(0, &["MSET", "cart:1", "old", "cart:2", "old", "user:1", "old"]);
    world.ask(0, &["SET", "cart:brief", "old", "PX", "3000"]);
    back_up(&world, "orders").await;
    world.answers(0, &["EXISTS", "cart:brief"], "0", SOON).await;
    for (existing, expected) in
        [("keep", "new old new new"), ("replace", "old old new new"), ("discard", "old old  new")]
    {
        world.ask(0, &["MSET", "cart:1", "new", "cart:3", "new", "user:1", "new"]);
        world.ask(0, &["DEL", "cart:2"]);
        restore(&world, "orders", json!({ "keys": ["cart:*"], "existing": existing })).await;
        assert_eq!(get("cart:1 cart:2 cart:3 user:1"), expected);
    }
    Person::of(&world)
        .says("restore orders --keys crat:* --yes --accept overwrite:orders")
        .ends(0)
        .tells(&["no key of the backup matches"]);
    assert_eq!(world.ask(0, &["DBSIZE"]), "3");
    restore(&world, "orders", json!({ "keys": ["cart:b*"], "expiries": "shifted" })).await;
    assert!((1..=3000).contains(&world.ask(0, &["PTTL", "cart:brief"]).parse::<i64>().unwrap()));
}

#[tokio::test]
async fn what_does_not_fit_is_refused_beforehand() {
    let mut world = World::with_lone_nodes(1, QUICK_SYNC).await;
    world.add_nodes(3, &[("maxmemory", "3mb")]).await;
    world.create(&world.replication("big", 0..1)).await;
    world.create(&world.cluster_of("orders", 1..4)).await;
    let restoring = |fields: Value| json!({ "intent": fields.as_object().unwrap().clone().into_iter().chain([("kind".to_owned(), json!("restore"))]).collect::<Value>() });
    is_refused(&world, &restoring(json!({})), "has no backup").await;
    world.ask(0, &["-n", "3", "SETRANGE", "far", "20000000", "x"]);
    world
        .shows("/v1/topologies/big/observation", SOON, |seen| {
            seen.to_string().contains("\"keys\":1")
        })
        .await;
    back_up(&world, "big").await;
    is_refused(&world, &restoring(json!({ "from": "big" })), "keys in database 3").await;
    is_refused(&world, &restoring(json!({ "from": "big" })), "its `maxmemory` is 3").await;
    is_refused(
        &world,
        &restoring(json!({ "from": "big", "before": "flush" })),
        "only `backup.continuous` records points",
    )
    .await;
    is_refused(
        &world,
        &restoring(json!({ "from": "big", "at": "2020-01-01T00:00:00Z" })),
        "does not cover 2020-01-01T00:00:00Z: its earliest state is the backup",
    )
    .await;

    let limited =
        json!({ "name": "shop", "role": "operator", "topologies": { "names": ["orders"] } });
    let limited = reeve::client::Client::new(
        &world.server.url(),
        world.post("/v1/tokens", &limited).await["secret"].as_str().unwrap(),
    )
    .unwrap();
    assert_eq!(limited.get("/v1/backups").await.unwrap()["items"], json!([]));
    let id = world.get("/v1/backups").await["items"][0]["id"].take();
    for foreign in [json!({ "from": "big" }), json!({ "backup": id })] {
        assert_says(&limited.post(PLANS, &restoring(foreign)).await.unwrap_err(), "there is no");
    }
}

#[tokio::test]
async fn applications_are_kept_out_until_a_killed_restore_is_complete() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(2, QUICK_SYNC).await;
    world.create(&world.replication("orders", 0..2)).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    world
        .ask(primary, &["EVAL", "for n = 1, 5000 do redis.call('SET', n, n, 'EX', 3600) end", "0"]);
    world.answers(replicas[0], &["DBSIZE"], "5000", SOON).await;
    let (backup, users) =
        (back_up(&world, "orders").await["id"].take(), world.ask(primary, &["ACL", "LIST"]));
    let is_half_way = async |world: &World| {
        world
            .shows("/v1/topologies/orders/observation", SOON, |seen| {
                seen["marks"].to_string().contains("\"restoring\"")
            })
            .await
    };
    world.ask(primary, &["CLIENT", "PAUSE", "50000", "WRITE"]);
    // Without a safety copy there is no rollback.
    let request = json!({ "intent": { "kind": "restore", "backup": backup },
        "plan": { "accept": ["overwrite:orders"], "safety_copy": false } });
    let plan = id(&world.post(PLANS, &request).await);
    is_half_way(&world).await;
    world.crash_server().await;
    assert!((0..2).all(|node| world.ask(node, &["GET", "1"]).starts_with("NOPERM")));
    call_off(&world, &plan, SOON).await;
    world.ask(primary, &["CLIENT", "UNPAUSE"]);
    found(&world, "orders", "unfinished_restore").await;
    assert!(world.ask(primary, &["SET", "1", "mine"]).starts_with("NOPERM"));
    is_refused(&world, &json!({ "intent": { "kind": "repair" } }), "half_restored:orders").await;
    carry_out(
        &world,
        &json!({ "intent": { "kind": "apply_settings", "settings": { "maxmemory": "1gb" } } }),
    )
    .await;
    assert!(world.ask(primary, &["GET", "1"]).starts_with("NOPERM"));

    world.ask(primary, &["CLIENT", "PAUSE", "3000", "WRITE"]);
    let plan = begin_restore(&world, "orders", json!({ "backup": backup })).await;
    world.crash_server().await;
    ends(&world, &plan, "succeeded", SOON).await;
    for node in 0..2 {
        assert_eq!(
            (world.ask(node, &["DBSIZE"]), world.ask(node, &["ACL", "LIST"])),
            ("5000".to_owned(), users.clone())
        );
    }
    until_so(
        "the expiry is back",
        SOON,
        async || world.ask(replicas[0], &["TTL", "77"]).parse::<i64>().unwrap(),
        |left| (3000..=3600).contains(left),
    )
    .await;
    carry_out(
        &world,
        &json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "write_pause" } }),
    )
    .await;
}

#[tokio::test]
async fn the_user_of_the_manual_has_the_rights_and_a_node_without_them_is_named() {
    let page = fs::read_to_string(repository().join("docs/access.md")).unwrap();
    let line = |start: &str| {
        page.lines().find(|line| line.starts_with(start)).unwrap().replace("PASSWORD", "narrow")
    };
    let world = World::with_lone_nodes(1, QUICK_SYNC).await;
    let grant = |rules: &str| {
        assert_eq!(
            world.ask(
                0,
                &[&["ACL", "SETUSER", "reeve"], &rules.split(' ').collect::<Vec<_>>()[..]].concat()
            ),
            "OK"
        )
    };
    grant(line("user reeve on").trim_start_matches("user reeve "));
    world.store_login("narrow", "reeve", "narrow").await;
    world
        .create_with(world.replication("orders", 0..1), "credentials", json!({ "admin": "narrow" }))
        .await;
    write_every_type(world.nodes[0].port(), "");
    let written = contents(&world, [0]);
    back_up(&world, "orders").await;

    grant("-psync -scan");
    let failed = super::try_backup(&world, "orders", &json!({})).await;
    assert_says(&failed["error"], &world.nodes[0].address());
    assert_says(&failed["error"], "psync");
    grant("+scan");
    assert_eq!(back_up(&world, "orders").await["shards"][0]["method"], "scan");
    for keys in [Value::Null, json!(["*"])] {
        world.ask(0, &["DEL", "text", "large:stream"]);
        restore(&world, "orders", json!({ "keys": keys })).await;
        assert_eq!(contents(&world, [0]), written);
    }
}
