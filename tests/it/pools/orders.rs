//! Orders, changes of size, returns and replacements.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;
use reeve::servers::Signal;
use serde_json::{Value, json};

use super::{
    POOL, QUICK_SYNC, SOON, all_come_back_as_new, ask_as, change, comes_to_have, dissolve,
    is_on_disk, is_refused, make_pool, order, pool_of, states, succeeded, team,
};
use crate::mishaps::found;
use crate::support::orders::{PLANS, TOPOLOGY, phase, shards};
use crate::support::plans::{ends, id};
use crate::support::traffic::Traffic;
use crate::support::world::{SHORT_LEASE, World};
use crate::support::{assert_says, repeats, until};

const USERS: &str = "/v1/topologies/orders/users";
const CONNECTION: &str = "/v1/topologies/orders/connection";
const PASSWORD: &str = "of-the-pool";
const LOGIN: &[&str] = &["-a", PASSWORD];

#[tokio::test]
async fn two_requests_give_a_login_and_the_nodes_come_back_as_new() {
    let quota = json!({ "label": "team", "size": "3gb" });
    let world = pool_of(3, json!({ "node_memory": "8gb", "quota": quota })).await;
    let (new, shop) = (states(&world, &[]), team(&world, "shop").await);
    succeeded(shop.create_topology(&order("orders", "2gb"), Some(60)).await);
    let login = shop.post(USERS, &json!({ "name": "app" })).await.unwrap();
    let connection = shop.get(CONNECTION).await.unwrap();
    assert_eq!(ask_as(&connection, &login, &["SET", "of-the-tenant", "1"]), "OK");
    assert_says(&ask_as(&connection, &login, &["CONFIG", "GET", "*"]), "NOPERM");
    let (primary, replicas) = shards(&world).await.remove(0);
    for node in [primary, replicas[0]] {
        assert_says(&world.ask(node, &["DBSIZE"]), "NOAUTH");
    }

    let short = |size| json!({ "pool": "shared", "size": size });
    let same = change(&shop, "orders", short("2gb")).await.unwrap();
    assert_eq!((&same["steps"], &same["to_version"]), (&json!([]), &same["from_version"]));
    ends(&world, &id(&same), "succeeded", SOON).await;
    is_refused(change(&shop, "orders", short("4gb")).await, "quota_exceeded", "team=shop");
    is_refused(change(&shop, "orders", short("7gb")).await, "pool_exhausted", "`source`");
    let more =
        json!({ "intent": { "kind": "apply_settings", "settings": { "maxmemory": "7gb" } } });
    is_refused(shop.post(PLANS, &more).await, "invalid_body", "follows from `size`");
    ends(&world, &id(&change(&shop, "orders", short("3gb")).await.unwrap()), "succeeded", SOON)
        .await;
    assert_says(&ask_as(&connection, &login, &["INFO", "memory"]), "maxmemory_human:3.00G");

    // Nobody takes a node past the pool.
    let free = 3 - primary - replicas[0];
    let named = world.replication("other", free..free + 1);
    is_refused(world.client.create_topology(&named, None).await, "node_taken", "the pool `shared`");
    let adoption = json!({ "name": "other", "seeds": [world.nodes[free].address()] });
    is_refused(
        world.client.post("/v1/adoptions", &adoption).await,
        "node_taken",
        "the pool `shared`",
    );
    let operator =
        world.post("/v1/tokens", &json!({ "name": "operator", "role": "operator" })).await;
    let operator =
        reeve::client::Client::new(&world.server.url(), operator["secret"].as_str().unwrap());
    let own = json!({ "address": world.nodes[free].address(), "zone": "a", "labels": { "pool": "shared" } });
    is_refused(operator.unwrap().post("/v1/nodes", &own).await, "forbidden", "only an admin");
    is_refused(
        shop.create_topology(&order("two", "1gb"), None).await,
        "pool_exhausted",
        "free are",
    );

    succeeded(dissolve(&shop, "orders", Some(60)).await);
    all_come_back_as_new(&world, &new, &[]).await;
    assert!(!world.nodes.iter().any(|node| is_on_disk(node.dir(), "of-the-tenant")));
}

async fn orders_at_once(nodes: usize, orders: usize) {
    let world = pool_of(nodes, json!({ "node_memory": "136mb" })).await;
    let bodies: Vec<Value> = (0..orders).map(|n| order(&format!("cache-{n}"), "64mb")).collect();
    let answers =
        join_all(bodies.iter().map(|body| world.client.create_topology(body, None))).await;
    let (mut taken, mut made) = (BTreeSet::new(), 0);
    for answer in answers {
        if answer.is_err() {
            is_refused(answer, "pool_exhausted", "free are");
            continue;
        }
        let plan = ends(&world, &id(&answer.unwrap()), "succeeded", SOON * 3).await;
        let topology =
            world.get(&format!("/v1/topologies/{}", plan["topology"].as_str().unwrap())).await;
        let nodes = topology["spec"]["nodes"].as_array().unwrap();
        assert_ne!(nodes[0]["zone"], nodes[1]["zone"]);
        assert!(nodes.iter().all(|node| taken.insert(node["address"].to_string())), "{topology:#}");
        made += 1;
    }
    assert_eq!(made, nodes / 2);
}

#[tokio::test]
async fn orders_at_once_share_no_node() {
    orders_at_once(4, 5).await;
}

#[tokio::test]
async fn long_fifty_orders_at_once_from_a_hundred_nodes() {
    orders_at_once(100, 55).await;
}

#[tokio::test]
async fn long_every_node_is_as_new_after_orders_and_returns_with_kills() {
    let mut world = World::with(&[SHORT_LEASE]).await;
    world.add_lone_nodes(6, QUICK_SYNC).await;
    make_pool(&world, json!({ "node_memory": "136mb" })).await;
    let new = states(&world, &[]);
    for round in 0..repeats() * 10 {
        // Each round kills Reeve at another moment of an order, and of the return.
        let moment = Duration::from_millis(round * 37 % 400);
        let ordered = order("orders", "64mb");
        let _ =
            tokio::time::timeout(moment, world.client.create_topology(&ordered, Some(60))).await;
        world.crash_server().await;
        let login = until("a login", SOON * 3, async || {
            let _ = world.client.create_topology(&ordered, Some(60)).await;
            world.client.post(USERS, &json!({ "name": "app" })).await.map_err(|e| e.to_string())
        })
        .await;
        ends(&world, &id(&login["plan"]), "succeeded", SOON).await;
        let connection = world.get(CONNECTION).await;
        assert_eq!(ask_as(&connection, &login, &["INCR", "of-the-tenant"]), "1");
        // A new replica gets its first writes up to a second late, and consent is for the keys that each node has.
        tokio::time::sleep(Duration::from_secs(2)).await;
        let plan = dissolve(&world.client, "orders", None).await.unwrap();
        tokio::time::sleep(moment * 6).await;
        world.crash_server().await;
        ends(&world, &id(&plan), "succeeded", SOON).await;
    }
    all_come_back_as_new(&world, &new, &[]).await;
    assert!(!world.nodes.iter().any(|node| is_on_disk(node.dir(), "of-the-tenant")));
}

#[tokio::test]
async fn long_a_cluster_grows_by_size_under_a_foreign_writer() {
    let config = [QUICK_SYNC[0], ("requirepass", PASSWORD)];
    let world = World::with_cluster_nodes(10, &config).await;
    world.store_password("pool", PASSWORD).await;
    make_pool(&world, json!({ "node_memory": "136mb", "credentials": { "admin": "pool" } })).await;
    let (new, shop) = (states(&world, LOGIN), team(&world, "shop").await);
    succeeded(shop.create_topology(&order("orders", "300mb"), Some(60)).await);
    let login = shop.submit(USERS, &json!({ "name": "app" }), Some(60)).await.unwrap();
    ends(&world, &id(&login["plan"]), "succeeded", SOON).await;
    let seed = world.nodes[shards(&world).await[0].0].address();
    assert_eq!(shards(&world).await.len(), 3);
    let traffic = Traffic::seldom_with(&seed, PASSWORD, Duration::from_millis(20));
    let plan = change(&shop, "orders", json!({ "pool": "shared", "size": "500mb" })).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON * 4).await;
    let seen = traffic.stop();
    assert!(seen.acknowledged > 0 && seen.lost.is_empty());
    assert_eq!(shards(&world).await.len(), 5);
    succeeded(dissolve(&shop, "orders", Some(60)).await);
    all_come_back_as_new(&world, &new, LOGIN).await;
}

#[tokio::test]
async fn long_a_member_that_stays_dead_is_replaced_and_then_held() {
    let mut world = pool_of(4, json!({ "node_memory": "136mb", "replace_after": "20s" })).await;
    let new = states(&world, &[]);
    succeeded(world.client.create_topology(&order("orders", "64mb"), Some(60)).await);
    let login = world.post(USERS, &json!({ "name": "app" })).await;
    ask_as(&world.get(CONNECTION).await, &login, &["SET", "a", "1"]);
    phase(&world, "steady").await;
    // Only zone a has a second node, which shows that the zone answers.
    let (primary, replicas) = shards(&world).await.remove(0);
    let dead = [primary, replicas[0]].into_iter().find(|node| node % 3 == 0).unwrap();
    let address = world.nodes[dead].address();

    world.nodes[dead].kill();
    let is_whole = |it: &Value| {
        it["status"]["phase"] == "steady" && !it["spec"].to_string().contains(&address)
    };
    world.shows(TOPOLOGY, SOON * 2, is_whole).await;
    assert_eq!(ask_as(&world.get(CONNECTION).await, &login, &["GET", "a"]), "1");

    found(&world, "orders", "low_pool").await;
    world.restart_nodes([dead]).await;
    succeeded(dissolve(&world.client, "orders", Some(60)).await);
    comes_to_have(&world, 3, "free").await;
    assert_says(&world.get(POOL).await["unavailable"], "replaced while it was dead");
    world.post(&format!("{POOL}/release"), &json!({ "address": address })).await;
    all_come_back_as_new(&world, &new, &[]).await;
}

#[tokio::test]
async fn a_replacement_ends_although_the_member_is_back_when_it_begins() {
    let mut world = pool_of(6, json!({ "node_memory": "136mb", "replace_after": "5s" })).await;
    succeeded(world.client.create_topology(&order("orders", "64mb"), Some(60)).await);
    phase(&world, "steady").await;
    let replica = shards(&world).await[0].1[0];

    // Polling the frozen node delays the start of the plan, so the node is back by then.
    world.nodes[replica].signal(Signal::STOP).unwrap();
    let replacement = world.first_of("/v1/plans?kind=replace_node", SOON).await;
    world.nodes[replica].signal(Signal::CONT).unwrap();

    ends(&world, &id(&replacement), "succeeded", SOON).await;
    let intent = json!({ "kind": "apply_settings", "settings": { "slowlog-max-len": "256" } });
    succeeded(world.client.submit(PLANS, &json!({ "intent": intent }), Some(60)).await);
}
