//! Copies of a source, their comparisons and cut-overs, on real servers.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use serde_json::{Value, json};

use crate::backups::contents::{connect, contents, write_every_type};
use crate::mishaps::found;
use crate::support::orders::{PLANS, carry_out, is_refused, problem_of, shards};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{assert_says, from_conda, until_so};

pub const SOON: Duration = Duration::from_secs(90);
pub const QUICK_SYNC: &[(&str, &str)] =
    &[("repl-diskless-sync-delay", "0"), ("cluster-node-timeout", "2000")];

pub async fn comes_to(world: &World, name: &str, state: &str) -> Value {
    let path = format!("/v1/topologies/{name}");
    let source = async || world.get(&path).await["status"]["source"].take();
    until_so(state, SOON, source, |source| source["state"] == state).await;
    world.get(&path).await["status"]["source"].take()
}

/// Waits until the copy has what the source has now.
pub async fn catches_up(world: &World, name: &str) {
    let (path, now) = (format!("/v1/topologies/{name}"), reeve::clock::now());
    let source = async || world.get(&path).await["status"]["source"].take();
    let is_current = |source: &Value| {
        source["state"] == "following"
            && source["current_at"]
                .as_str()
                .is_some_and(|at| at.parse::<chrono::DateTime<chrono::Utc>>().unwrap() > now)
    };
    until_so("the copy is current", SOON, source, is_current).await;
}

pub async fn carry_out_accepting(world: &World, name: &str, intent: Value) {
    let plans = format!("/v1/topologies/{name}/plans");
    let preview = world.post(&format!("{plans}/preview"), &json!({ "intent": intent })).await;
    let plan = world
        .post(&plans, &json!({ "intent": intent, "plan": { "accept": preview["consent_needed"] } }))
        .await;
    ends(world, &id(&plan), "succeeded", SOON).await;
}

fn full_syncs(world: &World, nodes: Range<usize>) -> u64 {
    let of = |node| {
        world
            .ask(node, &["INFO", "stats"])
            .lines()
            .find_map(|line| line.strip_prefix("sync_full:")?.trim().parse::<u64>().ok())
    };
    nodes.filter_map(of).sum()
}

/// The answer of the node that serves the key.
fn ask_any(world: &World, nodes: Range<usize>, words: &[&str]) -> String {
    nodes.map(|node| world.ask(node, words)).find(|answer| !answer.starts_with("MOVED")).unwrap()
}

const COUNTERS: usize = 8;

/// Increments counters at whichever node takes that. Gives for each how many increments were acknowledged, and how many
/// got no answer.
fn count_on(ports: Vec<u16>, stop: Arc<AtomicBool>) -> JoinHandle<[(u64, u64); COUNTERS]> {
    std::thread::spawn(move || {
        let (mut counts, mut nodes) =
            ([(0, 0); COUNTERS], ports.iter().map(|_| None).collect::<Vec<_>>());
        for counter in (0..COUNTERS).cycle().take_while(|_| !stop.load(Ordering::Relaxed)) {
            for (node, port) in nodes.iter_mut().zip(&ports) {
                let Some(mut connection) = node.take().or_else(|| connect(*port).ok()) else {
                    continue;
                };
                match redis::cmd("INCR")
                    .arg(format!("counter:{counter}"))
                    .query::<u64>(&mut connection)
                {
                    Ok(_) => {
                        (*node, counts[counter].0) = (Some(connection), counts[counter].0 + 1);
                        break;
                    }
                    Err(error) if error.code().is_some() => *node = Some(connection),
                    Err(_) => counts[counter].1 += 1,
                }
            }
            std::thread::sleep(Duration::from_millis(20));
        }
        counts
    })
}

fn assert_counted(
    world: &World,
    nodes: Range<usize>,
    counting: JoinHandle<[(u64, u64); COUNTERS]>,
) {
    for (counter, (acknowledged, unanswered)) in counting.join().unwrap().into_iter().enumerate() {
        let value: u64 =
            ask_any(world, nodes.clone(), &["GET", &format!("counter:{counter}")]).parse().unwrap();
        assert!(
            (acknowledged..=acknowledged + unanswered).contains(&value),
            "{value} after {acknowledged} and {unanswered}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_topology_moves_into_a_cluster_through_a_kill_and_back() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(1, QUICK_SYNC).await;
    world.add_nodes(3, QUICK_SYNC).await;
    world.create(&world.replication("old", 0..1)).await;
    world.create(&world.cluster_of("orders", 1..4)).await;
    write_every_type(world.nodes[0].port(), "");
    world.ask(0, &["SET", "session", "1", "PX", "600000"]);
    ask_any(&world, 1..4, &["SET", "mine", "1"]);
    let person = Person::of(&world);

    person.says("import orders --from old --dry-run").ends(0).tells(&["overwrite:orders"]);
    person
        .says("import orders --from old --yes --accept overwrite:orders")
        .ends(0)
        .tells(&["follows its source"]);
    assert!(ask_any(&world, 1..4, &["SET", "mine", "2"]).starts_with("NOPERM"));
    person.says("dissolve old --dry-run").ends(1).tells(&["is a copy of this one"]);

    let (stop, synced) = (Arc::<AtomicBool>::default(), full_syncs(&world, 0..1));
    let counting = count_on(vec![world.nodes[0].port()], stop.clone());
    world.ask(0, &["SET", "a", "moved"]);
    world.ask(0, &["RENAME", "a", "b"]);
    world.ask(0, &["SET", "brief", "5", "PX", "60000"]);
    catches_up(&world, "orders").await;
    world.ask(0, &["PEXPIRE", "brief", "2000"]);
    tokio::time::sleep(Duration::from_millis(300)).await;
    // The copy would have let it expire while Reeve is away.
    world.server.kill9();
    world.ask(0, &["PERSIST", "brief"]);
    tokio::time::sleep(Duration::from_secs(3)).await;
    world.server.restart().await.unwrap();
    catches_up(&world, "orders").await;
    assert_eq!(full_syncs(&world, 0..1), synced);

    let person = Person::of(&world);
    person
        .says("cutover orders --reverse --yes --accept source_refuses_writes:orders --accept cross_slot:orders")
        .ends(0)
        .tells(&["RENAME", "min-replicas-to-write"]);
    stop.store(true, Ordering::Relaxed);
    assert_counted(&world, 1..4, counting);
    assert_eq!(
        ["b", "brief", "mine"].map(|key| ask_any(&world, 1..4, &["GET", key])),
        ["moved", "5", ""]
    );
    assert!(
        (1..=600).contains(&ask_any(&world, 1..4, &["TTL", "session"]).parse::<i64>().unwrap())
    );
    assert!(world.get("/v1/topologies/orders").await["spec"]["source"].is_null());

    ask_any(&world, 1..4, &["SET", "new", "1"]);
    catches_up(&world, "old").await;
    let written = contents(&world, 1..4);
    person.says("compare old").ends(0).tells(&["0 missing, 0 surplus, 0 different"]);
    person.says("cutover old --skip-comparison --yes --accept source_refuses_writes:old").ends(0);
    assert_eq!(contents(&world, [0]), written);
    assert_eq!(world.ask(0, &["SET", "new", "2"]), "OK");
    assert!(ask_any(&world, 1..4, &["SET", "new", "3"]).starts_with("NOREPLICAS"));
    assert!((0..4).all(|node| !world.ask(node, &["ACL", "USERS"]).contains("reeve")));
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_copy_goes_on_through_failovers_at_both_ends() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_nodes(6, QUICK_SYNC).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    world.add_lone_nodes(2, QUICK_SYNC).await;
    world.create(&world.replication("old", 6..8)).await;
    let stop = Arc::<AtomicBool>::default();
    let counting = count_on((6..8).map(|node| world.nodes[node].port()).collect(), stop.clone());
    Person::of(&world).says("import orders --from old --yes").ends(0);
    let synced = full_syncs(&world, 6..8);
    for shard in 0..2 {
        let failover =
            json!({ "intent": { "kind": "failover" }, "plan": { "accept_hazard": "write_pause" } });
        ends(
            &world,
            &id(&world.post("/v1/topologies/old/plans", &failover).await),
            "succeeded",
            SOON,
        )
        .await;
        catches_up(&world, "orders").await;
        carry_out(&world, &json!({ "intent": { "kind": "failover", "shard": shard.to_string() }, "plan": failover["plan"] })).await;
        world.crash_server().await;
        catches_up(&world, "orders").await;
    }
    assert_eq!(full_syncs(&world, 6..8), synced);
    let replica = shards(&world).await[0].1[0];
    world.crash_node(replica).await;
    world.mentions(replica, &["GET", "counter:1"], "NOPERM", SOON).await;
    world.shows("/v1/topologies/orders", SOON, |now| now["status"]["phase"] == "steady").await;
    is_refused(&world, &json!({ "intent": { "kind": "reshard", "moves": [{ "from": "0", "to": "1", "count": 9 }] } }), "no slots move").await;
    catches_up(&world, "orders").await;
    Person::of(&world).says("cutover orders --yes --accept source_refuses_writes:orders").ends(0);
    stop.store(true, Ordering::Relaxed);
    assert_counted(&world, 0..6, counting);
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_a_standby_outlives_an_emptied_source_and_takes_over_by_force() {
    let mut world = World::with_lone_nodes(2, QUICK_SYNC).await;
    let source = json!({ "seeds": [world.nodes[1].address()], "keys": ["cart:*"], "databases": { "2": "0" } });
    world.ask(1, &["-n", "2", "MSET", "cart:1", "1", "cart:2", "2", "user:1", "1"]);
    world.ask(1, &["SET", "cart:other", "1"]);
    world.create_with(world.replication("orders", 0..1), "source", source).await;
    world.ask(1, &["-n", "2", "MSET", "cart:3", "3", "user:2", "2"]);
    catches_up(&world, "orders").await;

    world.ask(0, &["ACL", "SETUSER", "meddler", "on", "nopass", "~*", "+@all"]);
    world.ask(0, &["--user", "meddler", "--pass", "x", "MSET", "cart:1", "changed", "extra", "1"]);
    world.ask(0, &["--user", "meddler", "--pass", "x", "DEL", "cart:2"]);
    let person = Person::of(&world);
    person
        .says("compare orders")
        .ends(1)
        .tells(&["1 equal, 1 missing, 1 surplus, 1 different", "different: cart:1"]);
    let plan = world
        .post(
            PLANS,
            &json!({ "intent": { "kind": "cut_over" }, "plan": { "accept_hazard": "outage" } }),
        )
        .await;
    assert_eq!(ends(&world, &id(&plan), "failed", SOON).await["error"]["code"], "cut_over_failed");
    assert_eq!(world.ask(1, &["-n", "2", "SET", "cart:4", "4"]), "OK");
    catches_up(&world, "orders").await;

    world.crash_node(1).await;
    assert_says(&found(&world, "orders", "lagging_copy").await["detail"], "may have lost its data");
    assert!(world.metrics().await.contains("reeve_source_following{topology=\"orders\"} 0"));
    is_refused(&world, &json!({ "intent": { "kind": "cut_over" } }), "cut over by `force`").await;
    is_refused(
        &world,
        &json!({ "intent": { "kind": "cut_over", "method": "force" } }),
        "lost_writes:orders",
    )
    .await;
    person.says("cutover orders --force --yes --accept lost_writes:orders").ends(0);
    assert_eq!(world.ask(0, &["MGET", "cart:3", "cart:4"]), "3\n4");
    assert_eq!(world.ask(0, &["DBSIZE"]), "4");
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_server_that_forbids_psync_and_config_is_scanned() {
    let mut world = World::with_replication(1, QUICK_SYNC).await;
    world.add_lone_nodes(1, &[]).await;
    write_every_type(world.nodes[1].port(), "");
    world.ask(1, &["ACL", "SETUSER", "default", "-psync", "-sync", "-replconf", "-config"]);
    let (person, from) = (Person::of(&world), world.nodes[1].address());
    person
        .says(&format!("import orders --from redis://{from} --yes"))
        .ends(0)
        .tells(&["SCAN", "by scans"]);
    assert_eq!(comes_to(&world, "orders", "following").await["method"], "scan");
    world.ask(1, &["RENAME", "text", "renamed"]);
    is_refused(
        &world,
        &json!({ "intent": { "kind": "cut_over" } }),
        "source_stays_writable:orders",
    )
    .await;
    person.says("cutover orders --yes --accept source_stays_writable:orders").ends(0);
    assert_eq!(contents(&world, [0]), contents(&world, [1]));
}

#[tokio::test]
async fn a_source_that_does_not_fit_or_is_not_the_callers_is_refused() {
    let mut world = World::with_cluster_nodes(3, &[("maxmemory", "3mb")]).await;
    world.create(&world.cluster("orders", 3, 0)).await;
    world.add_lone_nodes(1, &[]).await;
    world.ask(3, &["-n", "3", "SETRANGE", "far", "30000000", "x"]);
    let spec = world.get("/v1/topologies/orders").await["spec"].take();
    let with = |source: Value| {
        let mut spec = spec.clone();
        spec["source"] = source;
        json!({ "intent": { "kind": "replace_spec", "spec": spec } })
    };
    let seeds = |node: usize| with(json!({ "seeds": [world.nodes[node].address()] }));
    let preview = format!("{PLANS}/preview");
    for (request, why) in [
        (seeds(3), "keys in database 3"),
        (seeds(3), "its `maxmemory` is 3"),
        (seeds(0), "nodes of its own"),
        (with(json!({})), "either `topology` or `seeds`"),
        (json!({ "intent": { "kind": "cut_over" } }), "is no copy"),
    ] {
        assert_says(&format!("{:?}", problem_of(&world, &preview, &request).await), why);
    }
    let limited =
        json!({ "name": "shop", "role": "operator", "topologies": { "names": ["orders"] } });
    let secret = world.post("/v1/tokens", &limited).await["secret"].take();
    let limited =
        reeve::client::Client::new(&world.server.url(), secret.as_str().unwrap()).unwrap();
    for (request, why) in [
        (seeds(3), "only an admin"),
        (with(json!({ "topology": "other" })), "that this token covers"),
    ] {
        assert_says(&limited.post(&preview, &request).await.unwrap_err(), why);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_a_cluster_of_newer_redis_becomes_one_of_valkey_while_its_slots_move() {
    let mut world = World::new().await;
    world.add_nodes_of(Some(from_conda("redis-server", "redis-server")), 4, QUICK_SYNC).await;
    world.add_nodes_of(Some(from_conda("valkey-server", "valkey-server")), 3, QUICK_SYNC).await;
    world.create(&world.cluster_of("orders", 0..4)).await;
    world.create(&world.cluster_of("new", 4..7)).await;
    let stop = Arc::<AtomicBool>::default();
    let counting = count_on((0..4).map(|node| world.nodes[node].port()).collect(), stop.clone());
    Person::of(&world)
        .says(&format!("import new --from {} --yes", world.nodes[0].address()))
        .ends(0);
    for (hash, fields) in [("small", 2), ("large", 500)] {
        let script = "for n = 1, ARGV[1] do redis.call('HSET', KEYS[1], n, n) end return redis.call('HEXPIRE', KEYS[1], 900, 'FIELDS', 1, 1)";
        assert_eq!(ask_any(&world, 0..4, &["EVAL", script, "1", hash, &fields.to_string()]), "1");
    }
    carry_out(&world, &json!({ "intent": { "kind": "reshard", "moves": [{ "from": "0", "to": "1", "count": 3000 }] } })).await;
    catches_up(&world, "new").await;
    Person::of(&world).says("cutover new --yes --accept source_refuses_writes:new").ends(0);
    stop.store(true, Ordering::Relaxed);
    assert_counted(&world, 4..7, counting);
    for hash in ["small", "large"] {
        assert!((1..=900).contains(
            &ask_any(&world, 4..7, &["HTTL", hash, "FIELDS", "1", "1"]).parse::<i64>().unwrap()
        ));
    }
}
