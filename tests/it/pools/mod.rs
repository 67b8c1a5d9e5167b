//! Ordering from pools, and users with generated passwords, on real servers.

mod cleaning;
mod doors;
mod orders;
mod users;

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use reeve::client::{Client, ClientError};
use serde_json::{Value, json};

use crate::support::until;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);
const POOL: &str = "/v1/pools/shared";
const QUICK_SYNC: &[(&str, &str)] = &[("repl-diskless-sync-delay", "0")];

/// Registers all nodes, and makes the pool `shared` of them. With 136mb, each holds 100mb.
pub async fn make_pool(world: &World, mut pool: Value) {
    (pool["name"], pool["labels"]) = (json!("shared"), json!({ "pool": "shared" }));
    for mut node in world.node_specs() {
        (node["labels"], node["credential"]) =
            (pool["labels"].clone(), pool["credentials"]["admin"].clone());
        world.post("/v1/nodes", &node).await;
    }
    world.post("/v1/pools", &pool).await;
}

async fn pool_of(nodes: usize, pool: Value) -> World {
    let world = World::with_lone_nodes(nodes, QUICK_SYNC).await;
    make_pool(&world, pool).await;
    world
}

/// An operator who is limited to the label `team`.
async fn team(world: &World, name: &str) -> Client {
    let token =
        json!({ "name": name, "role": "operator", "topologies": { "labels": { "team": name } } });
    let token = world.post("/v1/tokens", &token).await;
    Client::new(&world.server.url(), token["secret"].as_str().unwrap()).unwrap()
}

pub fn order(name: &str, size: &str) -> Value {
    json!({ "name": name, "labels": { "team": "shop" }, "spec": { "pool": "shared", "size": size } })
}

fn succeeded(plan: Result<Value, ClientError>) -> Value {
    let plan = plan.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    plan
}

#[track_caller]
fn is_refused(answer: Result<Value, ClientError>, code: &str, words: &str) {
    let error = answer.unwrap_err();
    assert!(error.code() == Some(code) && format!("{error:?}").contains(words), "{error:?}");
}

async fn change(client: &Client, name: &str, spec: Value) -> Result<Value, ClientError> {
    let path = format!("/v1/topologies/{name}");
    client.put(&path, &json!({ "spec": spec }), client.etag(&path).await?.as_deref()).await
}

async fn dissolve(client: &Client, name: &str, wait: Option<u8>) -> Result<Value, ClientError> {
    let (plans, mut body) =
        (format!("/v1/topologies/{name}/plans"), json!({ "intent": { "kind": "dissolve" } }));
    let preview = client.post(&format!("{plans}/preview"), &body).await?;
    body["plan"] = json!({ "accept": preview["consent_needed"], "safety_copy": false });
    client.submit(&plans, &body, wait).await
}

async fn comes_to_have(world: &World, nodes: usize, standing: &str) {
    let count = |pool: &Value| -> u64 {
        pool["zones"].as_array().unwrap().iter().map(|zone| zone[standing].as_u64().unwrap()).sum()
    };
    world.shows(POOL, SOON * 3, |pool| count(pool) == nodes as u64).await;
}

/// Sends a command to the node at the connection's URL, with a login that Reeve has answered with.
fn ask_as(connection: &Value, login: &Value, words: &[&str]) -> String {
    let port = connection["url"].as_str().unwrap().rsplit(':').next().unwrap().parse().unwrap();
    let [user, password] = ["username", "password"].map(|field| login[field].as_str().unwrap());
    let words = [&["-c", "--user", user, "--pass", password], words].concat();
    crate::support::world::redis_cli(port, &words)
}

/// All that a tenant could have left on each node.
fn states(world: &World, login: &[&str]) -> Vec<BTreeMap<String, String>> {
    let state = |node: usize| {
        let ask = |words: &[&str]| world.ask(node, &[login, words].concat());
        // The last value may be empty, and is trimmed away then.
        let settings = ask(&["CONFIG", "GET", "*"]) + "\n\n";
        let settings: Vec<&str> = settings.lines().collect();
        let mut state: BTreeMap<String, String> =
            settings.chunks_exact(2).map(|pair| (pair[0].to_owned(), pair[1].to_owned())).collect();
        for words in [&["ACL", "LIST"][..], &["DBSIZE"], &["FUNCTION", "LIST"]] {
            state.insert(words.join(" "), ask(words).replace(" sanitize-payload", ""));
        }
        state.insert("role".to_owned(), ask(&["ROLE"]).lines().take(1).collect());
        state.remove("");
        state
    };
    (0..world.nodes.len()).map(state).collect()
}

async fn all_come_back_as_new(world: &World, new: &[BTreeMap<String, String>], login: &[&str]) {
    comes_to_have(world, world.nodes.len(), "free").await;
    for (now, new) in states(world, login).iter().zip(new) {
        let differences: Vec<_> =
            new.iter().filter(|(name, it)| now.get(*name) != Some(it)).collect();
        assert!(differences.is_empty(), "{differences:?} in {now:?}");
    }
    until("the generated credentials go", SOON * 3, async || {
        let all = world.get("/v1/credentials").await["items"].take();
        let is_own = |one: &Value| one["name"] == "pool";
        all.as_array().unwrap().iter().all(is_own).then_some(()).ok_or_else(|| all.to_string())
    })
    .await;
}

/// Whether any file below a folder has these bytes.
pub fn is_on_disk(folder: &std::path::Path, text: &str) -> bool {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).any(|path| {
        match fs::read(&path) {
            Ok(bytes) => bytes.windows(text.len()).any(|part| part == text.as_bytes()),
            Err(_) => path.is_dir() && is_on_disk(&path, text),
        }
    })
}
