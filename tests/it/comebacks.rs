//! Nodes that come back otherwise than they went: at other addresses, out of place, or with another password. Nothing
//! that is offered for them costs data.

use std::time::Duration;

use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};

use crate::remedies::advice_of;
use crate::support::plans::{ends, id};
use crate::support::watched::{NAME, Watched};
use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(40);
const SHOP: &str = "/v1/topologies/shop";

async fn lone_nodes(config: &[(&str, &str)]) -> World {
    let config = [&[("repl-diskless-sync-delay", "0"), ("save", "3600 1")], config].concat();
    World::with_lone_nodes(3, &config).await
}

/// The primary, as Reeve sees it.
async fn primary(world: &World) -> usize {
    let shop = world.client.get(SHOP).await.unwrap();
    let primary = &shop["status"]["shards"][0]["primary"];
    world.nodes.iter().position(|node| *primary == node.address()).unwrap()
}

async fn becomes(world: &World, path: &str, phase: &str) {
    let status = async || world.get(path).await["status"].clone();
    until_so(phase, SOON, status, |now| now["phase"] == phase).await;
}

/// Waits until a finding names this node.
async fn found(world: &World, node: &str) -> Value {
    until("a finding", SOON, async || {
        let found = world.client.get("/v1/findings?topology=shop&open=true").await.unwrap();
        let mut all = found["items"].as_array().unwrap().iter();
        all.find(|f| f["subject"]["node"] == node).cloned().ok_or_else(|| found.to_string())
    })
    .await
}

async fn carry_out(world: &World, path: &str, intent: &Value, accept: &[&str]) {
    let body = json!({ "intent": intent, "plan": { "accept": accept } });
    let plan = world.client.submit(&format!("{path}/plans"), &body, None).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await;
}

/// Sends the spec with other nodes.
async fn put(world: &World, path: &str, change: impl Fn(&mut Value)) -> Result<Value, String> {
    let (tag, mut spec) = (
        world.client.etag(path).await.unwrap(),
        world.client.get(path).await.unwrap()["spec"].take(),
    );
    change(&mut spec);
    let put = world.client.put(path, &json!({ "spec": spec }), tag.as_deref()).await;
    put.map_err(|error| format!("{error:#?}"))
}

/// As containers with volumes do that are all made anew.
#[tokio::test]
async fn all_nodes_of_a_deployment_may_move_with_their_data() {
    let mut world = lone_nodes(&[]).await;
    world.create(&world.replication("shop", 0..3)).await;
    let leads = primary(&world).await;
    assert_eq!(world.ask(leads, &["SET", "order", "1"]), "OK");
    until("all have it", SOON, async || {
        let has = |node| world.ask(node, &["DBSIZE"]) == "1";
        if (0..3).all(has) { Ok(()) } else { Err(String::new()) }
    })
    .await;
    world.tell(0..3, &["SAVE"]);
    for node in 0..3 {
        world.nodes[node].kill();
        let dir = world.nodes[node].dir().to_owned();
        world.nodes[node] =
            Redis::start(RedisOptions { dir, ..RedisOptions::default() }).await.unwrap();
    }
    let port = world.nodes[leads].port().to_string();
    world.tell((0..3).filter(|node| *node != leads), &["REPLICAOF", "127.0.0.1", &port]);
    becomes(&world, SHOP, "down").await;
    let plan = put(&world, SHOP, |spec| spec["nodes"] = json!(world.node_specs())).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    becomes(&world, SHOP, "steady").await;
    assert_eq!((primary(&world).await, world.ask(leads, &["DBSIZE"]).as_str()), (leads, "1"));
}

#[tokio::test]
async fn a_primary_that_was_taken_out_is_told_when_it_takes_writes_again() {
    let mut world = lone_nodes(&[]).await;
    world.create(&world.replication("shop", 0..3)).await;
    let old = primary(&world).await;
    let address = world.nodes[old].address();
    assert_eq!(world.ask(old, &["SET", "order", "1"]), "OK");
    world.nodes[old].kill();
    becomes(&world, SHOP, "down").await;
    let failover = json!({ "kind": "failover", "method": "force" });
    carry_out(&world, SHOP, &failover, &[&format!("lost_writes:{address}")]).await;
    carry_out(&world, SHOP, &json!({ "kind": "remove_replica", "node": address }), &[]).await;
    becomes(&world, SHOP, "steady").await;

    world.nodes[old].restart().await.unwrap();
    assert_eq!(world.ask(old, &["SET", "order", "2"]), "OK", "nobody keeps it from that");
    let finding = found(&world, &address).await;
    assert_eq!(finding["rule"], "returned_node");
    assert_eq!(finding["severity"], "critical");
    assert_eq!(world.ask(old, &["GET", "order"]), "2", "what it alone has stays");
}

#[tokio::test]
async fn a_replica_that_refuses_the_login_is_not_taken_out() {
    let world = lone_nodes(&[("requirepass", "old"), ("masterauth", "old")]).await;
    world.store_password("old", "old").await;
    let credentials = json!({ "admin": "old", "replication": "old" });
    world.create_with(world.replication("shop", 0..3), "credentials", credentials).await;
    let leads = primary(&world).await;
    let replica = (leads + 1) % 3;
    let login = ["--no-auth-warning", "-a", "old"];
    let set = ["CONFIG", "SET", "requirepass", "new"];
    assert_eq!(world.ask(replica, &[&login[..], &set].concat()), "OK");
    // Those that are logged in already stay so.
    let login = ["--no-auth-warning", "-a", "new"];
    world.ask(replica, &[&login[..], &["CLIENT", "KILL", "TYPE", "normal"]].concat());
    let finding = found(&world, &world.nodes[replica].address()).await;
    assert_eq!(finding["remedy"]["intent"], Value::Null, "{finding:#}");
    assert!(advice_of(&finding).starts_with("It lives"), "{finding:#}");
}

/// As containers without a fixed address do.
#[tokio::test]
async fn long_a_sentinel_that_was_made_anew_elsewhere_takes_the_place_of_the_old_one() {
    let mut watched = Watched::created(2, 3).await;
    let path = format!("/v1/topologies/{NAME}");
    let gone = watched.sentinels[2].address();
    watched.sentinels[2].kill();
    let new = watched.add_sentinel().await;
    let primary = watched.world.nodes[watched.primaries()[0]].port().to_string();
    assert_eq!(watched.ask(new, &["SENTINEL", "MONITOR", NAME, "127.0.0.1", &primary, "2"]), "OK");
    until("the others know it", SOON, async || {
        let known = watched.ask(0, &["SENTINEL", "SENTINELS", NAME]);
        let address = watched.sentinels[new].port().to_string();
        if known.contains(&address) { Ok(()) } else { Err(known) }
    })
    .await;
    let listed = watched.sentinel_spec(new);
    let plan = until("it is taken in", SOON, async || {
        put(&watched.world, &path, |spec| {
            let sentinels = spec["sentinels"].as_array_mut().unwrap();
            sentinels.retain(|sentinel| sentinel["address"] != gone);
            sentinels.push(listed.clone());
        })
        .await
    })
    .await;
    ends(&watched.world, &id(&plan), "succeeded", SOON).await;
    becomes(&watched.world, &path, "steady").await;
}
