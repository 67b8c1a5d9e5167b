//! ACL users as a part of what is wanted: equal on all nodes, given to whoever comes, taken from whoever leaves, and never
//! cut off unasked.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use reeve::client::{Client, ClientError, Problem};
use reeve::domain::gate::NodeCommand;
use reeve::domain::model::acl::user::AclUser;
use reeve::domain::model::credential::Credential;
use reeve::domain::observed::access::users::SeenUsers;
use reeve::domain::steps::command::Verb;
use reeve::fleet::redis::{AllowedRanges, RedisFleet, Timeouts};
use reeve::fleet::{AskedUsers, Fleet, LookOptions, Target};
use reeve::servers::{Folder, Redis, RedisOptions};
use serde_json::{Value, json};

use crate::support::orders::{PLANS, TOPOLOGY, carry_out, delete, phase, shards};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::traffic::Traffic;
use crate::support::until;
use crate::support::world::{World, redis_cli};
use crate::versions::servers;

const SOON: Duration = Duration::from_secs(60);
const RULES: &str = "~orders:* +@read +@write +@connection -@dangerous";
const FAST: [(&str, &str); 1] = [("repl-diskless-sync-delay", "0")];

async fn store(world: &World, name: &str, username: Option<&str>) {
    let credential = json!({ "name": name, "username": username, "password": "app-word" });
    world.client.post("/v1/credentials", &credential).await.unwrap();
}

fn user(credential: &str, rules: &str) -> Value {
    json!({ "credential": credential, "rules": rules })
}

/// A world with this many nodes outside of clusters, which know no user yet.
async fn lone_world(nodes: usize) -> World {
    let world = World::with_lone_nodes(nodes, &FAST).await;
    store(&world, "orders-app", Some("app")).await;
    world
}

async fn create_with(world: &World, users: &Value) {
    let users = users.clone();
    world.create_with(world.replication("orders", 0..world.nodes.len()), "users", users).await;
}

fn as_user(world: &World, node: usize, words: &[&str]) -> String {
    let login = ["--user", "app", "--pass", "app-word"];
    redis_cli(world.nodes[node].port(), &[&login[..], words].concat())
}

fn is_in(world: &World, node: usize) -> bool {
    as_user(world, node, &["GET", "orders:1"]).is_empty()
        && as_user(world, node, &["GET", "other"]).contains("NOPERM")
}

fn has_user(world: &World, node: usize) -> bool {
    world.ask(node, &["ACL", "USERS"]).lines().any(|name| name == "app")
}

/// Sends the present spec again with other users.
async fn put(client: &Client, users: Option<Value>, plan: Value) -> Result<Value, ClientError> {
    let mut spec = client.get(TOPOLOGY).await.unwrap()["spec"].take();
    match users {
        Some(users) => spec["users"] = users,
        None => _ = spec.as_object_mut().unwrap().remove("users"),
    }
    let tag = client.etag(TOPOLOGY).await.unwrap();
    client.put(TOPOLOGY, &json!({ "spec": spec, "plan": plan }), tag.as_deref()).await
}

async fn put_well(world: &World, users: Value, plan: Value) -> Value {
    let plan = put(&world.client, Some(users), plan).await.unwrap();
    ends(world, &id(&plan), "succeeded", SOON).await
}

fn problem(answer: Result<Value, ClientError>) -> Problem {
    match answer {
        Err(ClientError::Problem(problem)) => *problem,
        other => panic!("{other:#?}"),
    }
}

async fn drift(world: &World) -> Value {
    until("drift is told", SOON, async || {
        let found = world.client.get(&format!("{TOPOLOGY}/findings")).await.unwrap();
        let mut items = found["items"].as_array().unwrap().iter();
        let drift = items.find(|found| found["rule"] == "drift" && found["closed_at"].is_null());
        drift.cloned().ok_or_else(|| found.to_string())
    })
    .await
}

/// A connection that stays open.
fn stay_connected(world: &World, node: usize) -> redis::Connection {
    let url = format!("redis://app:app-word@{}", world.nodes[node].address());
    redis::Client::open(url).unwrap().get_connection().unwrap()
}

fn reads(connection: &mut redis::Connection) -> bool {
    redis::cmd("GET").arg("orders:1").query::<Option<String>>(connection).is_ok()
}

#[tokio::test]
async fn long_all_nodes_have_the_users_and_keep_them() {
    let mut world = lone_world(3).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    assert!((0..3).all(|node| is_in(&world, node)));
    let shown = world.client.get(TOPOLOGY).await.unwrap();
    assert_eq!(shown["spec"]["users"], json!([user("orders-app", RULES)]));
    let plans = world.client.get("/v1/plans").await.unwrap().to_string();
    assert!(!plans.contains("app-word") && plans.contains("user_changes"), "{plans}");

    let used = problem(world.client.delete("/v1/credentials/orders-app", None).await);
    assert_eq!(used.code.as_deref(), Some("in_use"));

    // What their files say is what they come back with.
    world.nodes[2].restart().await.unwrap();
    assert!(is_in(&world, 2));
    until("its replicas are back, or it is", SOON, async || {
        let repair = json!({ "intent": { "kind": "repair" } });
        let path = format!("{TOPOLOGY}/plans/preview");
        let preview = world.client.post(&path, &repair).await.map_err(|e| e.to_string())?;
        if preview["steps"] == json!([]) { Ok(()) } else { Err(preview["steps"].to_string()) }
    })
    .await;

    until("the stored observation has the mark", SOON, async || {
        let seen = world.get(&format!("{TOPOLOGY}/observation")).await;
        let is_marked = seen["marks"][0]["what"] == json!({ "mark": "user", "user": "app" });
        if is_marked { Ok(()) } else { Err(format!("{seen:#}")) }
    })
    .await;

    // Whoever does not know the field takes no user away, though nobody is connected as it.
    let refusal = problem(put(&world.client, None, json!({ "accept_hazard": "outage" })).await);
    assert_eq!(refusal.code.as_deref(), Some("consent_required"));
    let proposed = put(&world.client, None, json!({ "start": false })).await.unwrap();
    let start = format!("/v1/plans/{}/start", id(&proposed));
    assert_eq!(problem(world.client.post(&start, &json!({})).await).hazards, refusal.hazards);
    world.client.post(&start, &json!({ "accept": ["field_goes:users"] })).await.unwrap();
    ends(&world, &id(&proposed), "succeeded", SOON).await;
    assert!((0..3).all(|node| !has_user(&world, node)));
    let spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    assert_eq!(spec.get("users"), Some(&Value::Null));
}

#[tokio::test]
async fn long_what_somebody_changed_is_told_and_mended() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    for tampered in [
        &["ACL", "DELUSER", "app"][..],
        &["ACL", "SETUSER", "app", "off"],
        &["ACL", "SETUSER", "app", "-get"],
        &["ACL", "SETUSER", "app", "resetpass", ">other"],
        &["ACL", "SETUSER", "app", "+config|get"],
    ] {
        world.ask(1, tampered);
        let found = drift(&world).await;
        assert!(found["detail"].as_str().unwrap().contains("user of `orders-app`"), "{found:#}");
        assert_eq!(found["remedy"]["intent"]["kind"], "repair", "{found:#}");
        carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
        assert!(is_in(&world, 1), "{tampered:?}");
        until("it is over", SOON, async || {
            let status = world.client.get(TOPOLOGY).await.unwrap()["status"].clone();
            let left = status["findings"]["warning"].as_u64();
            if left == Some(0) { Ok(()) } else { Err(status.to_string()) }
        })
        .await;
    }
}

#[tokio::test]
async fn nobody_who_is_connected_loses_anything_unasked() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    let mut connection = stay_connected(&world, 0);

    // To give more needs no consent, and nobody notices.
    put_well(&world, json!([user("orders-app", &format!("{RULES} +info"))]), json!({})).await;
    assert!(reads(&mut connection));

    let less = || json!([user("orders-app", "~orders:* +get +@connection -@dangerous")]);
    let refusal =
        problem(put(&world.client, Some(less()), json!({ "accept_hazard": "outage" })).await);
    assert_eq!(refusal.code.as_deref(), Some("consent_required"));
    let told = format!("{:?}", refusal.hazards);
    assert!(told.contains("user_loses:orders-app") && told.contains("@hash"), "{told}");
    put_well(&world, less(), json!({ "accept": ["user_loses:orders-app"] })).await;
    assert!(reads(&mut connection));

    let refusal = problem(put(&world.client, Some(json!([])), json!({})).await);
    assert_eq!(refusal.code.as_deref(), Some("consent_required"));
    assert!(reads(&mut connection));
    put_well(&world, json!([]), json!({ "accept": ["user_goes:app"] })).await;
    assert!(!reads(&mut connection) && !has_user(&world, 0) && !has_user(&world, 1));
}

#[tokio::test]
async fn long_a_user_has_both_passwords_while_applications_change_over() {
    let world = lone_world(2).await;
    let second = json!({ "name": "orders-app-2", "username": "app", "password": "next-word" });
    world.client.post("/v1/credentials", &second).await.unwrap();
    let [old, new] = ["orders-app", "orders-app-2"]
        .map(|name| user(name, "~* +@read +@write +@connection -@dangerous +role"));
    create_with(&world, &json!([old])).await;
    let nodes = world.addresses();
    let accepting = |password: &str| {
        let ping = ["--user", "app", "--pass", password, "ACL", "WHOAMI"];
        // Who is refused stays `default`, which may ask that.
        world.nodes.iter().filter(|node| redis_cli(node.port(), &ping).contains("NOPERM")).count()
    };

    let before = Traffic::to_primary_as(&nodes, "app", "app-word");
    put_well(&world, json!([old, new]), json!({})).await;
    assert_eq!(["app-word", "next-word"].map(accepting), [2, 2]);
    let before = before.stop();
    let after = Traffic::to_primary_as(&nodes, "app", "next-word");
    let _connected = stay_connected(&world, 0);
    let refusal = problem(put(&world.client, Some(json!([new])), json!({})).await);
    assert_eq!(refusal.code.as_deref(), Some("consent_required"));
    put_well(&world, json!([new]), json!({ "accept": ["user_loses:orders-app-2"] })).await;
    assert_eq!(["app-word", "next-word"].map(accepting), [0, 2]);
    for seen in [before, after.stop()] {
        assert!(seen.lost.is_empty() && seen.acknowledged > 0, "{seen:?}");
        assert!(!seen.errors.to_string().contains("Auth"), "{seen:?}");
    }
}

/// Whoever connects after the preview is not cut off either.
#[tokio::test]
async fn a_plan_waits_for_consent_where_somebody_came_meanwhile() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    let plan = put(&world.client, Some(json!([])), json!({ "start": false })).await.unwrap();
    let _connection = stay_connected(&world, 1);
    world.client.post(&format!("/v1/plans/{}/start", id(&plan)), &json!({})).await.unwrap();
    let paused = ends(&world, &id(&plan), "paused", SOON).await;
    assert_eq!(paused["waiting_for"], "consent", "{paused:#}");
    assert!(has_user(&world, 1));
    let accept = json!({ "accept": ["user_goes:app"] });
    world.client.post(&format!("/v1/plans/{}/resume", id(&plan)), &accept).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    assert!(!has_user(&world, 1));
}

#[tokio::test]
async fn who_may_write_specs_gets_no_hold_of_nodes() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    let token = async |body: Value| {
        let made = world.client.post("/v1/tokens", &body).await.unwrap();
        Client::new(&world.server.url(), made["secret"].as_str().unwrap()).unwrap()
    };
    let operator = token(json!({ "name": "ops", "role": "operator" })).await;
    let limited = json!({ "names": ["orders", "mine"] });
    let limited = token(json!({ "name": "team", "role": "operator", "topologies": limited })).await;
    let rotation =
        json!({ "intent": { "kind": "rotate_credential", "role": "sentinel", "to": "x" } });
    let refusal = limited.post("/v1/topologies/orders/plans", &rotation).await.unwrap_err();
    assert_eq!(refusal.code(), Some("forbidden"));
    for rules in ["+@all", "+config|get", "+acl|setuser", "+@slow", "~* +@write", "+replicaof"] {
        let refusal =
            problem(put(&operator, Some(json!([user("orders-app", rules)])), json!({})).await);
        assert_eq!((refusal.status, refusal.errors.len()), (403, 1), "{rules}: {refusal:?}");
        assert!(refusal.detail.unwrap().contains("admin"), "{rules}");
    }
    let harmless = || Some(json!([user("orders-app", "~orders:* +get")]));
    assert_eq!(problem(put(&limited, harmless(), json!({})).await).status, 403);
    assert_eq!(problem(put(&limited, Some(Value::Null), json!({})).await).status, 403);
    let mut body = world.replication("mine", 0..2);
    body["spec"]["users"] = harmless().unwrap();
    assert_eq!(problem(limited.post("/v1/topologies/preview", &body).await).status, 403);

    // An admin gives more. Whoever may not takes neither that back into use, nor changes it.
    put_well(&world, json!([user("orders-app", "~* +config|get")]), json!({})).await;
    put_well(&world, json!([user("orders-app", "~orders:* +get")]), json!({})).await;
    let back = json!({ "intent": { "kind": "revert", "version": 2 } });
    for client in [&operator, &limited] {
        assert_eq!(problem(client.post(PLANS, &back).await).status, 403);
    }
    let plan = put(&operator, Some(json!([user("orders-app", "~orders:* +get +set")])), json!({}));
    ends(&world, &id(&plan.await.unwrap()), "succeeded", SOON).await;
    let same = json!([user("orders-app", "~orders:* +get +set")]);
    assert!(put(&limited, Some(same), json!({})).await.is_ok(), "what stays is no change");
}

#[tokio::test]
async fn what_cannot_be_given_is_refused_before_any_node_is_touched() {
    let world = lone_world(2).await;
    store(&world, "anybody", None).await;
    store(&world, "reeve", Some("reeve")).await;
    store(&world, "twin", Some("app")).await;
    for node in 0..2 {
        world.ask(node, &["ACL", "SETUSER", "reeve", "on", ">app-word", "~*", "&*", "+@all"]);
    }
    let before: Vec<String> = (0..2).map(|node| world.ask(node, &["ACL", "LIST"])).collect();
    let mut body = world.replication("orders", 0..2);
    body["spec"]["credentials"] = json!({ "admin": "reeve" });
    for (users, field, why) in [
        (json!([user("anybody", "+get")]), "/spec/users/0/credential", "`default`"),
        (json!([user("reeve", "+get")]), "/spec/users/0/credential", "log in as the user `reeve`"),
        (json!([user("nobody", "+get")]), "/spec/users/0/credential", "no credential `nobody`"),
        (
            json!([user("orders-app", "+get"), user("twin", "+set")]),
            "/spec/users/1/credential",
            "same rules",
        ),
        (json!([user("orders-app", "+get >x")]), "/spec/users/0/rules", "passwords"),
        (json!([user("orders-app", "(~a +get)")]), "/spec/users/0/rules", "selectors"),
        (json!([user("orders-app", "+gett")]), "/spec/users/0/rules", "does not know gett"),
        (json!([user("orders-app", "+@json")]), "/spec/users/0/rules", "does not know @json"),
    ] {
        body["spec"]["users"] = users;
        for path in ["/v1/topologies/preview", "/v1/topologies"] {
            let refusal = problem(world.client.post(path, &body).await);
            assert_eq!((refusal.status, &*refusal.errors[0].pointer), (422, field), "{refusal:?}");
            assert!(refusal.errors[0].detail.contains(why), "{refusal:?}");
        }
    }
    let after: Vec<String> = (0..2).map(|node| world.ask(node, &["ACL", "LIST"])).collect();
    assert_eq!(before, after);
}

/// Commands of modules are not in any list, so that the first node is the proof.
#[tokio::test]
async fn long_a_rule_that_a_server_refuses_stops_at_the_first_node() {
    let world = lone_world(3).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    let before: Vec<String> = (0..3).map(|node| world.ask(node, &["ACL", "LIST"])).collect();
    let users = json!([user("orders-app", &format!("{RULES} +json.get"))]);
    let plan = put(&world.client, Some(users), json!({})).await.unwrap();
    let plan = ends(&world, &id(&plan), "failed", SOON).await;
    assert_eq!(plan["error"]["code"], "rules_refused", "{plan:#}");
    assert!(plan["error"]["message"].as_str().unwrap().contains("'+json.get'"), "{plan:#}");
    let after: Vec<String> = (0..3).map(|node| world.ask(node, &["ACL", "LIST"])).collect();
    assert_eq!(before, after);
    // A failover does not finish that plan.
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    // A pipeline that runs once more finds its spec stored, and must fail once more.
    let person = Person::of(&world);
    person.writes("orders.yaml", &person.says("get orders").ends(0).out);
    person.says("apply -f orders.yaml --yes").ends(1).tells(&["reeve retry"]);
    put_well(&world, json!([user("orders-app", &format!("{RULES} +info"))]), json!({})).await;
    phase(&world, "steady").await;
}

#[tokio::test]
async fn a_file_takes_away_a_field_that_it_lacks_only_by_consent() {
    let world = lone_world(2).await;
    let (person, mut body) = (Person::of(&world), world.replication("orders", 0..2));
    body["spec"]["failover"] = json!({ "mode": "off", "silence_seconds": 9 });
    person.writes("orders.json", &body.to_string());
    person.says("apply -f orders.json --yes").ends(0);
    body["spec"]["failover"] = json!({ "mode": "off" });
    person.writes("orders.json", &body.to_string());
    let accept = "--accept field_goes:failover.silence_seconds";
    person.says("apply -f orders.json --yes").ends(3).tells(&[accept]);
    person.says(&format!("apply -f orders.json --yes {accept}")).ends(0);
    person.says("diff -f orders.json").ends(0);
}

/// A login that does not see the users never takes that for equal.
#[tokio::test]
async fn a_right_that_reeve_lacks_is_named() {
    let world = lone_world(2).await;
    store(&world, "reeve", Some("reeve")).await;
    let rights = |node: usize, more: &str| {
        let rules = ["reeve", "on", ">app-word", "~*", "&*", "+@all", more];
        world.ask(node, &[&["ACL", "SETUSER"], &rules[..]].concat());
    };
    (0..2).for_each(|node| rights(node, "-acl|cat"));
    let mut body = world.replication("orders", 0..2);
    body["spec"]["credentials"] = json!({ "admin": "reeve" });
    body["spec"]["users"] = json!([user("orders-app", RULES)]);
    let refusal = problem(world.client.post("/v1/topologies/preview", &body).await);
    assert!(refusal.detail.unwrap().contains("+acl|cat"));
    (0..2).for_each(|node| rights(node, "+acl|cat"));
    world.create(&body).await;
    rights(1, "-acl|getuser");
    let found = drift(&world).await;
    assert!(found["detail"].as_str().unwrap().contains("+acl|getuser"), "{found:#}");
    // What is not about users goes on.
    let settings = json!({ "kind": "apply_settings", "settings": { "maxmemory": "100mb" } });
    carry_out(&world, &json!({ "intent": settings })).await;
}

#[tokio::test]
async fn guard_whoever_comes_has_them_and_whoever_leaves_does_not() {
    let mut world = World::new().await;
    for number in 0..5 {
        let dir = world.folder.join(&format!("node-{number}"));
        let options = RedisOptions { with_config_file: true, ..RedisOptions::cluster(dir) };
        world.nodes.push(Redis::start(options.with(FAST[0].0, FAST[0].1)).await.unwrap());
    }
    store(&world, "orders-app", Some("app")).await;
    let users = json!([user("orders-app", RULES)]);
    world.create_with(world.cluster_of("orders", 0..3), "users", users).await;
    assert!((0..3).all(|node| has_user(&world, node)) && !has_user(&world, 3));

    let new = world.node_specs()[3].clone();
    carry_out(&world, &json!({ "intent": { "kind": "add_replica", "shard": "0", "node": new } }))
        .await;
    assert!(has_user(&world, 3));
    let with = world.node_specs()[4].clone();
    let old = world.nodes[3].address();
    carry_out(&world, &json!({ "intent": { "kind": "replace_node", "node": old, "with": with } }))
        .await;
    assert!(has_user(&world, 4) && !has_user(&world, 3));
    let file = std::fs::read_to_string(world.folder.join("node-3/redis.conf")).unwrap();
    assert!(!file.contains("user app"), "{file}");

    let dissolve =
        json!({ "intent": { "kind": "dissolve" }, "plan": { "accept_hazard": "outage" } });
    carry_out(&world, &dissolve).await;
    assert!((0..5).all(|node| !has_user(&world, node)));
}

#[tokio::test]
async fn a_forgotten_topology_leaves_the_users_where_they_are() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    delete(&world).await;
    assert!((0..2).all(|node| is_in(&world, node)));
    // Nor does whoever has the nodes next take them away.
    let seeds = json!([world.nodes[0].address()]);
    world.client.post("/v1/adoptions", &json!({ "name": "orders", "seeds": seeds })).await.unwrap();
    phase(&world, "steady").await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!((0..2).all(|node| is_in(&world, node)));
}

#[tokio::test]
async fn a_node_that_was_silent_gets_them_when_it_is_back() {
    let mut world = lone_world(3).await;
    create_with(&world, &json!([])).await;
    let silent = shards(&world).await[0].1[0];
    world.nodes[silent].kill();
    phase(&world, "degraded").await;
    put_well(&world, json!([user("orders-app", RULES)]), json!({})).await;
    assert!((0..3).all(|node| node == silent || has_user(&world, node)));
    world.nodes[silent].restart().await.unwrap();
    let found = drift(&world).await;
    assert!(found["detail"].as_str().unwrap().contains("user of `orders-app`"), "{found:#}");
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    assert!(is_in(&world, silent));
}

/// The rules that the manual recommends to applications.
fn documented() -> String {
    let page = include_str!("../../docs/access.md");
    let rules = page.split("\"rules\": \"").nth(1).unwrap();
    rules.split('"').next().unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[tokio::test]
async fn long_clients_work_with_the_documented_rules() {
    let mut world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", &documented())])).await;
    let client = |mode: &str, port: u16| {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut python = Command::new(root.join(".venv/bin/python"));
        python.arg(root.join("tests/tools/user_client.py")).args([mode, &port.to_string()]);
        let tried = python.args(["app", "app-word"]).output().unwrap();
        assert!(tried.status.success(), "{mode}: {}", String::from_utf8_lossy(&tried.stderr));
    };
    client("single", world.nodes[shards(&world).await[0].0].port());
    world.add_nodes(3, &FAST).await;
    let users = json!([user("orders-app", &documented())]);
    world.create_with(world.cluster_of("shop", 2..5), "users", users).await;
    client("cluster", world.nodes[2].port());
}

/// Each version writes rules in its own way. What was given is recognised by all, and so is what is otherwise.
#[tokio::test]
async fn every_version_says_what_it_was_told() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let fleet = RedisFleet::new(Timeouts::default(), AllowedRanges::default(), reeve::clock::now);
    for (i, (name, binary)) in servers().into_iter().enumerate() {
        let dir = folder.join(&i.to_string());
        let node =
            Redis::start(RedisOptions { dir, binary, ..RedisOptions::default() }).await.unwrap();
        for rules in [
            &documented(),
            RULES,
            "~* &* +@all",
            "~a ~b +@all -@dangerous -@admin +info",
            "+@slow -config +config|get -@write",
            "~a &b &c +client|setname -client +client|id +@hash -hgetall",
            "+get",
        ] {
            let wanted = AclUser { credential: "app".to_owned(), rules: rules.to_owned() };
            let credential = Credential::new(Some("app".to_owned()), "app-word".to_owned());
            let users: BTreeMap<_, _> = [(wanted.clone(), Arc::new(credential))].into();
            let target = Target {
                address: node.address().parse().unwrap(),
                login: None,
                replication: None,
                users: Arc::new(users),
                tls: None,
                fence: None,
            };
            let asked = Some(AskedUsers { anew: true, ..AskedUsers::default() });
            let options = LookOptions { users: asked, ..LookOptions::default() };
            let change = async || {
                let seen = fleet.look(&target, &options).await.unwrap().users;
                let Some(SeenUsers::Shown(seen)) = seen else { panic!("{name}: {seen:?}") };
                assert_eq!(seen.wanted[&wanted].unknown, Vec::<String>::new(), "{name}: {rules}");
                seen.wanted[&wanted].change.clone()
            };
            fleet
                .send(&target, NodeCommand::by_hand(&[Verb::GiveUser(wanted.clone())]))
                .await
                .unwrap();
            assert!(change().await.is_none(), "{name}: {rules}: {:?}", change().await);
            redis_cli(node.port(), &["ACL", "SETUSER", "app", "-get", "-hset", "+xadd"]);
            assert!(!change().await.is_none(), "{name}: {rules}");
        }
    }
}

#[tokio::test]
async fn a_user_that_becomes_the_login_of_replicas_stays() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", "~* &* +@all")])).await;
    let mut spec = world.client.get(TOPOLOGY).await.unwrap()["spec"].take();
    spec["users"] = json!([]);
    spec["credentials"] = json!({ "replication": "orders-app" });
    let tag = world.client.etag(TOPOLOGY).await.unwrap();
    let plan = world.client.put(TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await.unwrap();
    ends(&world, &id(&plan), "succeeded", SOON).await;
    carry_out(&world, &json!({ "intent": { "kind": "repair" } })).await;
    carry_out(&world, &json!({ "intent": { "kind": "failover" } })).await;
    assert!(has_user(&world, 0) && has_user(&world, 1));
    phase(&world, "steady").await;
}

#[tokio::test]
async fn a_revert_asks_before_it_takes_from_a_user_whose_clients_come_and_go() {
    let world = lone_world(2).await;
    create_with(&world, &json!([])).await;
    for rules in ["~orders:* +get", RULES] {
        put_well(&world, json!([user("orders-app", rules)]), json!({})).await;
    }
    for (version, hazard) in [(2, "user_loses:orders-app"), (1, "user_goes:app")] {
        let mut body = json!({ "intent": { "kind": "revert", "version": version } });
        assert_eq!(problem(world.client.post(PLANS, &body).await).hazards[0].id, hazard);
        body["plan"] = json!({ "accept": [hazard] });
        carry_out(&world, &body).await;
    }
    assert!(!has_user(&world, 0));
}

#[tokio::test]
async fn long_a_user_that_was_locked_out_by_hand_is_not_let_in_by_the_way() {
    let mut world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    world.tell(0..2, &["ACL", "SETUSER", "app", "off"]);
    let person = Person::of(&world);
    person.says("accept-drift orders --yes").ends(0).tells(&["that is not kept"]);
    world.add_lone_nodes(1, &FAST).await;
    let new = world.nodes[2].address();
    person.says(&format!("add-replica orders {new}=c --yes")).ends(0);
    person.says(&format!("failover orders --to {new} --yes")).ends(0);
    person.says("set orders hz=20 --yes").ends(0);
    assert!((0..3).all(|node| !is_in(&world, node)));
    person.says("repair orders --yes").ends(0);
    assert!((0..3).all(|node| is_in(&world, node)));
}

#[tokio::test]
async fn a_failover_warns_of_a_successor_whose_user_differs_from_that_of_the_primary() {
    let world = lone_world(2).await;
    create_with(&world, &json!([user("orders-app", RULES)])).await;
    let primary = usize::from(world.ask(1, &["ROLE"]).starts_with("master"));
    let person = Person::of(&world);
    assert_eq!(world.ask(1 - primary, &["ACL", "DELUSER", "app"]), "1");
    person.says("failover orders --dry-run").ends(0).tells(&["`app`", "repair"]);
    let drain = format!("drain orders --node {} --dry-run", world.nodes[primary].address());
    person.says(&drain).ends(0).tells(&["leaves that to"]);
    person.says("repair orders --yes").ends(0);
    assert_eq!(world.ask(primary, &["ACL", "SETUSER", "app", "resetpass", ">fresh"]), "OK");
    person.says("failover orders --dry-run").ends(0).tells(&["`app`", "beyond"]);
}
