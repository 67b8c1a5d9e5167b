//! Key reports, the finding about an uneven shard, and what `rebalance` does about one.

use std::path::PathBuf;
use std::time::Duration;

use reeve::domain::model::key_slot;
use serde_json::{Value, json};

use crate::support::orders::{PLANS, problem_of, shards};
use crate::support::person::Person;
use crate::support::world::World;
use crate::support::{assert_says, from_conda};

const SOON: Duration = Duration::from_secs(60);
const REPORTS: &str = "/v1/topologies/orders/key-reports";
const QUICK_SYNC: &[(&str, &str)] = &[("repl-diskless-sync-delay", "0")];

/// Fewer keys than a report lists, of each type and encoding. Reading them again ends the rehashing of their tables.
const EVERY_ENCODING: &str = "
    for _, length in ipairs({1, 10, 30, 45, 100, 5000}) do
        redis.call('SET', 'text:'..length, string.rep('x', length))
    end
    redis.call('SET', 'number', 123456789, 'EX', 9999)
    for n = 1, 100 do redis.call('SADD', 'numbers', n * 1000) end
    for _, shape in ipairs({{5, 10}, {100, 10}, {1500, 10}, {5, 100}, {700, 100}}) do
        local name = shape[1]..'x'..shape[2]
        for n = 1, shape[1] do
            local word = string.sub('m'..n..string.rep('x', 100), 1, shape[2])
            redis.call('RPUSH', 'list:'..name, word)
            redis.call('SADD', 'set:'..name, word)
            redis.call('HSET', 'hash:'..name, 'field'..n, word)
            redis.call('ZADD', 'zset:'..name, n, word)
            redis.call('XADD', 'stream:'..name, n..'-0', 'field', word)
        end
        for n = 1, shape[1] do
            redis.call('SISMEMBER', 'set:'..name, n)
            redis.call('HGET', 'hash:'..name, n)
            redis.call('ZSCORE', 'zset:'..name, n)
        end
    end
    return 'OK'";

async fn report(world: &World, path: &str, body: Value) -> Value {
    let report = world.client.submit(path, &body, Some(60)).await.unwrap();
    assert_eq!(report["state"], "succeeded", "{report:#}");
    report
}

fn column(rows: &Value, fields: &[&str]) -> Value {
    let cells = |row: &Value| fields.iter().map(|field| row[field].clone()).collect::<Value>();
    rows.as_array().unwrap().iter().map(cells).collect()
}

async fn sizes_are_near_those_of(servers: &[Option<PathBuf>]) {
    let (mut world, mut wrong) = (World::new().await, Vec::new());
    for (node, server) in servers.iter().enumerate() {
        world.add_lone_nodes_of(server.clone(), 1, QUICK_SYNC, true).await;
        world.create(&world.replication(&format!("on-{node}"), node..node + 1)).await;
        world.tell([node], &["EVAL", EVERY_ENCODING, "0"]);
        let path = format!("/v1/topologies/on-{node}/key-reports");
        let report = report(&world, &path, json!({ "seconds": 0 })).await;
        assert_eq!((&report["keys"], &report["without_expiry"]), (&json!(33), &json!(32)));
        for key in report["biggest"].as_array().unwrap() {
            let name = key["key"].as_str().unwrap();
            assert_eq!(key["type"], world.ask(node, &["TYPE", name]));
            let real: u64 =
                world.ask(node, &["MEMORY", "USAGE", name, "SAMPLES", "0"]).parse().unwrap();
            if key["bytes"].as_u64().unwrap().abs_diff(real) * 5 > real {
                wrong.push(format!("server {node}, {name}: {} for {real}", key["bytes"]));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn sizes_are_within_a_fifth_of_memory_usage() {
    sizes_are_near_those_of(&[None]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_sizes_are_as_near_on_other_versions() {
    let redis = ["redis-6.2", "redis-7.4", "redis-server"]
        .map(|package| Some(from_conda(package, "redis-server")));
    sizes_are_near_those_of(
        &[&redis[..], &[Some(from_conda("valkey-server", "valkey-server"))]].concat(),
    )
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_and_a_backup_tell_prefixes_and_big_keys_and_the_stream_hot_ones() {
    let world = World::with_replication(2, QUICK_SYNC).await;
    let (primary, replicas) = shards(&world).await.remove(0);
    let fill = r"
        for n = 1, 300 do redis.call('SET', 'shop:session:'..redis.sha1hex(n)..':data', string.rep('x', 200), 'EX', 9999) end
        for n = 1, 100 do redis.call('SET', 'shop:cart:'..n, string.rep('x', 200)) end
        for n = 1, 50 do redis.call('SET', n..':visits', n) end
        for n = 1, 200 do redis.call('RPUSH', 'odd\0\27\255', n) end
        return 'OK'";
    world.tell([primary], &["EVAL", fill, "0"]);
    world.answers(replicas[0], &["DBSIZE"], "451", SOON).await;
    let backup =
        world.client.submit("/v1/topologies/orders/backups", &json!({}), Some(60)).await.unwrap();
    let syncs = || {
        world
            .ask(primary, &["INFO", "stats"])
            .lines()
            .filter(|line| line.starts_with("sync_"))
            .collect::<String>()
    };
    let syncs_before = syncs();

    let writing = async {
        loop {
            world.tell(
                [primary],
                &["MSET", "shop:cart:7", "a", "shop:cart:8", "b", "shop:cart:7", "c"],
            );
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    };
    let live = tokio::select! { live = report(&world, REPORTS, json!({ "seconds": 2 })) => live, never = writing => never };
    assert_eq!(
        column(&live["hottest"], &["key", "of"]),
        json!([["shop:cart:7", "writes"], ["shop:cart:8", "writes"]])
    );
    assert_eq!(live["shards"][0]["node"], world.nodes[replicas[0]].address());
    assert!(live["shards"][0]["ops_per_second"].as_f64().unwrap() > 0.0);
    assert_says(&live["blind_spots"], "Reads are not seen");
    assert_eq!(syncs(), syncs_before, "the primary was left alone");

    let saved = report(&world, REPORTS, json!({ "backup": backup["id"] })).await;
    world.tell([replicas[0]], &["ACL", "SETUSER", "default", "-psync"]);
    let scanned = report(&world, REPORTS, json!({ "seconds": 1 })).await;
    assert_says(&scanned["blind_spots"], "The writes of shard 0 are not seen");
    for report in [&live, &saved, &scanned] {
        assert_eq!(
            column(&report["prefixes"], &["prefix", "keys", "without_expiry"]),
            json!([
                ["shop:session:", 300, 0],
                ["shop:cart:", 100, 100],
                ["*:", 50, 50],
                ["", 1, 1]
            ])
        );
        assert_eq!(
            column(&report["biggest"], &["key", "type", "elements", "slot"])[0],
            json!([r"odd\x00\x1b\xff", "list", 200, null])
        );
    }
    Person::of(&world).says("keys orders --last").ends(0).tells(&[
        "451 keys",
        "shop:session:",
        r"odd\x00",
    ]);

    for (body, field) in
        [(json!({ "seconds": 301 }), "/seconds"), (json!({ "backup": live["id"] }), "/backup")]
    {
        assert_eq!(problem_of(&world, REPORTS, &body).await.errors[0].pointer, field);
    }
    let others = world
        .post(
            "/v1/tokens",
            &json!({ "name": "others", "role": "operator", "topologies": { "names": ["stocks"] } }),
        )
        .await;
    let others =
        reeve::client::Client::new(&world.server.url(), others["secret"].as_str().unwrap())
            .unwrap();
    let refused = others.get(&format!("/v1/key-reports/{}", live["id"].as_str().unwrap())).await;
    assert_eq!(refused.unwrap_err().code(), Some("not_found"));
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_shard_that_one_key_fills_is_found_with_its_slot_and_not_rebalanced_in_vain() {
    let mut world = World::with_cluster(3, 3, 0, QUICK_SYNC).await;
    for node in 0..3 {
        let fill = "for n = 1, 6000 do redis.pcall('SET', 'user:'..n, n) end return 'OK'";
        world.tell([node], &["EVAL", fill, "0"]);
    }
    world.ask(0, &["-c", "SETRANGE", "huge", "80000000", "x"]);
    let findings = "/v1/findings?open=true&rule=uneven_shard";
    let found = world.first_of(findings, SOON).await;
    assert_says(&found["title"], "is far fuller than the others");
    assert_says(&found["remedy"], "reeve keys orders");

    let asked = world.post(REPORTS, &json!({ "seconds": 3 })).await;
    assert_eq!(problem_of(&world, REPORTS, &json!({})).await.code.as_deref(), Some("in_use"));
    world.crash_server().await;
    let (path, slot) =
        (format!("/v1/key-reports/{}", asked["id"].as_str().unwrap()), key_slot(b"huge"));
    world.shows(&path, SOON, |report| report["state"] == "succeeded").await;
    assert_eq!(
        column(&world.get(&path).await["biggest"], &["key", "slot"])[0],
        json!(["huge", slot])
    );
    world.shows(findings, SOON, |page| page["items"][0]["evidence"]["slot"] == slot).await;
    assert!(!world.get(findings).await.to_string().contains("huge"));

    let body = json!({ "intent": { "kind": "rebalance", "by": "bytes" } });
    let preview = world.post(&format!("{PLANS}/preview"), &body).await;
    assert_says(&preview["warnings"], &format!("slot {slot}"));
    assert_eq!(preview["steps"], json!([]), "{preview:#}");
}
