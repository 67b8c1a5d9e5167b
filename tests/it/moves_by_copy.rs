//! Slots move by copy and switch: clients notice nothing, and no failure loses, revives or doubles a key.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use std::time::Duration;

use redis::Commands;
use reeve::domain::model::slot::key_slot;
use reeve::servers::Signal;
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::long_configurations::documented_user;
use crate::moves::{CONFIG, fill, is_well, none_is_open, over};
use crate::support::orders::{PLANS, carry_out, shards};
use crate::support::plans::{ends, id};
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{Dice, from_conda, repeats, until_so};

const SOON: Duration = Duration::from_secs(60);

pub async fn orders(
    binary: Option<PathBuf>,
    replicas: u16,
    config: &[(&str, &str)],
    keys: u32,
) -> World {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_nodes_of(binary, usize::from(3 + 3 * replicas), config).await;
    world.create(&world.cluster("orders", 3, replicas)).await;
    fill(&world, keys).await;
    world
}

fn reshard(from: usize, to: usize, slots: &str) -> Value {
    json!({ "intent": { "kind": "reshard", "moves": [{ "from": from.to_string(), "to": to.to_string(), "slots": slots }] } })
}

/// Hash tags whose slots are below `slots`.
pub fn tags(slots: u16) -> impl Iterator<Item = String> {
    (0..).map(|n: u32| n.to_string()).filter(move |tag| key_slot(tag.as_bytes()) < slots)
}

fn connect(world: &World, node: usize) -> redis::Connection {
    redis::Client::open(format!("redis://{}/", world.nodes[node].address()))
        .unwrap()
        .get_connection()
        .unwrap()
}

/// Each shard's number of keys, once its replicas have as many.
async fn keys_of_shards(world: &World) -> Vec<u64> {
    let mut counts = Vec::new();
    for (primary, replicas) in shards(world).await {
        for replica in replicas {
            let both = async || [primary, replica].map(|node| world.ask(node, &["DBSIZE"]));
            until_so("a replica has its primary's keys", SOON, both, |[one, other]| one == other)
                .await;
        }
        counts.push(world.ask(primary, &["DBSIZE"]).parse().unwrap());
    }
    counts
}

/// A program, its script, and how many keys that leaves for each hash tag.
type Clients = (&'static str, &'static str, u64);
const OF_PYTHON: Clients =
    (concat!(env!("CARGO_MANIFEST_DIR"), "/.venv/bin/python"), "moving_clients.py", 9);

/// The user that the manual of d68d247 prescribed for moving slots. It may neither read nor delete a key.
const MIGRATING_USER: &str = "reeve on >narrow -@all +ping +info +client|info +client|setname +client|list +client|kill \
    +cluster +config|get +config|set +config|rewrite +acl|getuser +command|info +function|stats +function|list \
    +function|dump +function|restore +function|delete +flushall +replicaof +client|pause +client|unpause +function|flush \
    +slowlog|get +acl|users +psync +replconf ~* +migrate +memory|usage +type +select +restore-asking +multi +exec";

fn give_user(world: &World, node: usize, user: &str) {
    let rules: Vec<&str> = ["ACL", "SETUSER"].into_iter().chain(user.split(' ')).collect();
    world.tell([node], &rules);
}

/// A cluster with replicas, to which Reeve logs in as this ACL user.
async fn orders_with_user(user: &str, keys: u32) -> World {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_nodes_of(None, 6, CONFIG).await;
    (0..6).for_each(|node| give_user(&world, node, user));
    world.store_login("narrow", "reeve", "narrow").await;
    let mut body = world.cluster("orders", 3, 1);
    body["spec"]["credentials"] = json!({ "admin": "narrow" });
    body["plan"] = json!({ "accept_hazard": "outage" });
    world.create(&body).await;
    fill(&world, keys).await;
    world
}

async fn clients_notice_nothing(binary: Option<PathBuf>, clients: Clients) {
    let world = orders(binary, 1, CONFIG, 3000).await;
    move_under_clients(&world, clients).await;
    assert!(!has_run_migrate(&world));
}

fn has_run_migrate(world: &World) -> bool {
    (0..6).any(|node| world.ask(node, &["INFO", "commandstats"]).contains("cmdstat_migrate"))
}

async fn move_under_clients(world: &World, (program, script, keys): Clients) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut clients = Command::new(program)
        .arg(root.join("tests/tools").join(script))
        .arg(world.nodes[0].address())
        .args(tags(600).take(3))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut said = BufReader::new(clients.stdout.take().unwrap()).lines();
    assert_eq!(said.next().unwrap().unwrap(), "ready");
    for (from, to) in [(0, 1), (1, 2), (2, 0)] {
        let plan = carry_out(world, &reshard(from, to, "0-599")).await;
        assert_eq!(plan["warnings"][0]["code"], "slots_switch", "{plan:#}");
        sleep(Duration::from_millis(100)).await;
    }
    drop(clients.stdin.take());
    let seen: Value = serde_json::from_str(&said.next().unwrap().unwrap()).unwrap();
    clients.wait().unwrap();
    assert!(seen["wrong"] == json!([]) && seen["rounds"].as_u64() > Some(3), "{seen}");
    assert_eq!(keys_of_shards(world).await.iter().sum::<u64>(), 3000 + 3 * keys);
    none_is_open(world);
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_notice_nothing_if_reeve_may_only_migrate() {
    let world = orders_with_user(MIGRATING_USER, 3000).await;
    move_under_clients(&world, OF_PYTHON).await;
    assert!(has_run_migrate(&world));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_user_of_the_manual_copies_keys_itself() {
    let world = orders_with_user(&documented_user(), 3000).await;
    move_under_clients(&world, OF_PYTHON).await;
    assert!(!has_run_migrate(&world));
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_no_key_dies_with_a_target_while_reeve_is_down_and_may_only_migrate() {
    let mut world = orders_with_user(MIGRATING_USER, 30_000).await;
    let (target, replicas) = shards(&world).await.remove(1);
    let replica = replicas[0];
    let before = keys_of_shards(&world).await[1].to_string();
    // It answers polls, but leaves what its primary sends unread, and drops that with the link.
    world.tell([replica], &["CLIENT", "PAUSE", "100000", "WRITE"]);
    let moving = id(&world.post(PLANS, &reshard(0, 1, "0-4999")).await);
    let held = async || world.ask(target, &["DBSIZE"]);
    until_so("keys arrive", SOON, held, |now| *now != before).await;

    world.server.kill9();
    world.nodes[target].kill();
    world.mentions(replica, &["INFO", "replication"], "master_link_status:down", SOON).await;
    world.tell([replica], &["CLIENT", "UNPAUSE"]);
    world.server.restart().await.unwrap();
    world.has_role(replica, "master", SOON).await;
    world.nodes[target].restart().await.unwrap();
    give_user(&world, target, MIGRATING_USER);

    ends(&world, &moving, "succeeded", 3 * SOON).await;
    assert_eq!(keys_of_shards(&world).await.iter().sum::<u64>(), 30_000);
    none_is_open(&world);
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_with_several_keys_notice_nothing() {
    clients_notice_nothing(None, OF_PYTHON).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_clients_of_node_js_notice_nothing() {
    clients_notice_nothing(None, ("node", "moving_clients.mjs", 2)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_clients_of_other_versions_notice_nothing() {
    let others = std::env::var("REEVE_TEST_SERVERS").unwrap_or_default();
    let known = ["redis-6.2", "redis-7.4"].map(|package| from_conda(package, "redis-server"));
    for binary in known.into_iter().chain(others.split_terminator(':').map(PathBuf::from)) {
        clients_notice_nothing(Some(binary), OF_PYTHON).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn big_keys_and_a_crowded_slot_move_under_writes_without_consent() {
    let world = orders(None, 0, &[], 100).await;
    let [source, target, _] =
        shards(&world).await.into_iter().map(|(primary, _)| primary).collect::<Vec<_>>()[..]
    else {
        panic!()
    };
    let [hash, list, work, crowd] = [(0, "hash"), (1, "list"), (1, "work"), (2, "")]
        .map(|(n, name)| format!("{{{}}}{name}", tags(100).nth(n).unwrap()));
    let fill = |key: &str, command: &str| {
        let script = format!("for n = 1, 20000 do redis.call({command}) end");
        assert_eq!(world.ask(source, &["EVAL", &script, "1", key]), "");
    };
    fill(&hash, "'HSET', KEYS[1], n, redis.sha1hex(n) .. redis.sha1hex(-n)");
    fill(&list, "'RPUSH', KEYS[1], n .. string.rep('x', 60)");
    fill(&crowd, "'SET', KEYS[1] .. n, n");
    assert_eq!(world.ask(source, &["EXPIRE", &hash, "5000"]), "1");
    let before: u64 = keys_of_shards(&world).await.iter().sum();

    let moving = id(&world.post(PLANS, &reshard(0, 1, "0-99")).await);
    let ask = |words: &[&str]| {
        world.ask(source, &[&["-c"], words].concat()).lines().last().unwrap().to_owned()
    };
    let mut turns = 0;
    while world.get(&format!("/v1/plans/{moving}")).await["state"] != "succeeded" {
        turns += 1;
        assert_eq!(ask(&["HINCRBY", &hash, "turns", "1"]), turns.to_string());
        assert_eq!(
            ask(&["LMOVE", &list, &work, "LEFT", "RIGHT"]),
            format!("{turns}{}", "x".repeat(60))
        );
        assert!(turns < 2000, "{:#}", world.get(&format!("/v1/plans/{moving}")).await);
        sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(world.ask(target, &["HLEN", &hash]), "20001");
    assert_eq!(world.ask(target, &["HGET", &hash, "turns"]), turns.to_string());
    assert!((4000..=5000).contains(&world.ask(target, &["TTL", &hash]).parse().unwrap()));
    assert_eq!(
        [&list, &work].map(|key| world.ask(target, &["LLEN", key])),
        [20_000 - turns, turns].map(|n| n.to_string())
    );
    assert_eq!(keys_of_shards(&world).await.iter().sum::<u64>(), before + 1);
    assert!(world.ask(target, &["INFO", "commandstats"]).contains("cmdstat_hset"));
    assert!(!world.ask(source, &["INFO", "commandstats"]).contains("cmdstat_migrate"));
    none_is_open(&world);
}

/// Each key of `fill` is at exactly one primary, which serves it.
async fn assert_each_is_once(world: &World, keys: u32) {
    let mut found = Vec::new();
    for (primary, _) in shards(world).await {
        let mut node = connect(world, primary);
        let names: Vec<String> = node.keys("fill:*").unwrap();
        let mut reads = redis::pipe();
        names.iter().for_each(|name| _ = reads.strlen(name));
        assert!(reads.query::<Vec<u64>>(&mut node).unwrap().iter().all(|length| *length == 100));
        found.extend(names.iter().map(|name| name[5..].parse::<u32>().unwrap()));
    }
    found.sort_unstable();
    assert!(found.iter().copied().eq(0..keys), "{} keys instead of {keys}", found.len());
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_whoever_is_killed_or_frozen_no_key_is_lost_or_doubled() {
    const KEYS: u32 = 30_000;
    let (mut dice, mut world) = (Dice::new(86), orders(None, 1, CONFIG, KEYS).await);
    for turn in 0..10 * repeats().min(10) {
        let (all, (from, to)) = (shards(&world).await, if turn % 2 == 0 { (0, 1) } else { (1, 0) });
        let (before, ends_of_move) =
            (keys_of_shards(&world).await, [all[from].0, all[to].0, all[from].1[0], all[to].1[0]]);
        let moving = id(&world.post(PLANS, &reshard(from, to, "0-2999")).await);
        let wanted = before[to] + dice.below(5000);
        while world.ask(all[to].0, &["DBSIZE"]).parse::<u64>().unwrap() <= wanted {
            sleep(Duration::from_millis(1)).await;
        }
        let (victim, freezes) =
            (ends_of_move.get(usize::try_from(turn / 2 % 5).unwrap()), dice.below(2) == 0);
        println!("turn {turn}: {victim:?} of {ends_of_move:?}, frozen: {freezes}");
        match victim.copied() {
            None => world.crash_server().await,
            Some(node) if freezes => {
                world.nodes[node].signal(Signal::STOP).unwrap();
                sleep(Duration::from_secs(6)).await;
                world.nodes[node].signal(Signal::CONT).unwrap();
            }
            Some(node) => {
                world.nodes[node].kill();
                sleep(Duration::from_secs(6)).await;
                world.nodes[node].restart().await.unwrap();
            }
        }
        let plan = over(&world, &moving).await;
        if plan["state"] == "failed" {
            println!("{}", plan["error"]);
            sleep(Duration::from_secs(3)).await;
            let again = world.post(&format!("/v1/plans/{moving}/retry"), &json!({})).await;
            ends(&world, &id(&again), "succeeded", SOON).await;
        }
        is_well(&world).await;
        assert_each_is_once(&world, KEYS).await;
        none_is_open(&world);
        sleep(Duration::from_secs(5)).await;
    }
}

/// Begins a move, and kills Reeve once the target has some copies.
async fn break_off(world: &mut World) -> (String, usize, usize) {
    let all = shards(world).await;
    let (source, target) = (all[0].0, all[1].0);
    let (had, mut body) = (world.ask(target, &["DBSIZE"]), reshard(0, 1, "0-4999"));
    body["intent"]["max_latency_ms"] = json!(1);
    let moving = id(&world.post(PLANS, &body).await);
    while world.ask(target, &["DBSIZE"]) == had {
        tokio::task::yield_now().await;
    }
    world.server.kill9();
    (moving, source, target)
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_what_somebody_migrates_while_reeve_is_dead_is_not_taken_for_a_copy() {
    let mut world = orders(None, 0, CONFIG, 30_000).await;
    let key = tags(5000).find(|tag| key_slot(tag.as_bytes()) == 4999).unwrap();
    world.tell([shards(&world).await[0].0], &["SET", &key, "only here"]);
    let (moving, source, target) = break_off(&mut world).await;
    let [from, to] = [source, target].map(|node| world.ask(node, &["CLUSTER", "MYID"]));
    world.tell([target], &["CLUSTER", "SETSLOT", "4999", "IMPORTING", &from]);
    world.tell([source], &["CLUSTER", "SETSLOT", "4999", "MIGRATING", &to]);
    let port = world.nodes[target].port().to_string();
    world.tell([source], &["MIGRATE", "127.0.0.1", &port, &key, "0", "5000"]);
    world.server.restart().await.unwrap();
    assert_eq!(ends(&world, &moving, "failed", 4 * SOON).await["error"]["code"], "open_slot");
    assert_eq!(world.ask(target, &["CLUSTER", "COUNTKEYSINSLOT", "4999"]), "1");
    assert_eq!(keys_of_shards(&world).await.iter().sum::<u64>(), 30_001);
}
