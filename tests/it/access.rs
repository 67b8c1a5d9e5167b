//! Who may do what: every request with every kind of token, against the table in docs/access.md; and what
//! tokens with limits do not get at by roundabout ways.

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use reeve::client::{Client, ClientError};
use reqwest::Method;
use serde_json::{Value, json};

use crate::openapi::repository;
use crate::support::orders::{PLANS, carry_out, shards};
use crate::support::watched::Watched;
use crate::support::world::{World, redis_cli};

const NOBODY: &str = "00000000-0000-0000-0000-000000000000";

/// What each request needs by the page, and what it is to tokens with limits.
fn rules() -> BTreeMap<String, (String, String)> {
    let page = fs::read_to_string(repository().join("docs/access.md")).unwrap();
    let (_, table) = page.split_once("| requests | role | with limits |\n").unwrap();
    let rules = |row: &str| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let rule = (cells[2].to_owned(), cells[3].to_owned());
        let requests = cells[1].split(", ").map(|request| request.trim_matches('`').to_owned());
        requests.map(|request| (request, rule.clone())).collect::<Vec<_>>()
    };
    let usual = |(method, path): (Method, String)| {
        let role = if method == Method::GET { "viewer" } else { "operator" };
        (format!("{method} {path}"), (role.to_owned(), "what it covers".to_owned()))
    };
    operations().into_iter().map(usual).chain(table.lines().skip(1).flat_map(rules)).collect()
}

/// Every operation of the API's document.
fn operations() -> Vec<(Method, String)> {
    let document = fs::read(repository().join("openapi/reeve.json")).unwrap();
    let document: Value = serde_json::from_slice(&document).unwrap();
    let paths = document["paths"].as_object().unwrap().iter();
    let of = |(path, methods): (&String, &Value)| {
        let methods = methods.as_object().unwrap().keys();
        let method = |method: &String| method.to_uppercase().parse().unwrap();
        methods.map(|m| (method(m), path.clone())).collect::<Vec<_>>()
    };
    paths.flat_map(of).collect()
}

async fn token(client: &Client, role: &str, limits: Value) -> String {
    let body = json!({ "name": format!("{role} {limits}"), "role": role, "topologies": limits });
    let made = client.post("/v1/tokens", &body).await.unwrap();
    made["secret"].as_str().unwrap().to_owned()
}

async fn limited(world: &World, role: &str, limits: Value) -> Client {
    Client::new(&world.server.url(), &token(&world.client, role, limits).await).unwrap()
}

/// A topology, with what paths and bodies need of it.
struct Object {
    name: &'static str,
    plan: String,
    node: String,
    spec: Value,
}

impl Object {
    fn path(&self, pattern: &str) -> String {
        let id = match pattern.split('/').nth(2) {
            Some("plans") => &self.plan,
            Some("nodes") => &self.node,
            _ => NOBODY,
        };
        let name = if pattern.contains("/credentials/") { "nobody" } else { self.name };
        pattern
            .replace("{index}", "0")
            .replace("{user}", "app")
            .replace("{name}", name)
            .replace("{id}", id)
            .replace("{n}", "1")
    }

    /// A body that makes sense where the object is in it, or must be read before it is looked up.
    fn body(&self, pattern: &str) -> Value {
        match pattern {
            "/v1/topologies" | "/v1/topologies/preview" => {
                json!({ "name": self.name, "spec": self.spec })
            }
            "/v1/adoptions" | "/v1/adoptions/preview" => {
                json!({ "name": self.name, "seeds": ["127.0.0.1:1"] })
            }
            "/v1/topologies/{name}" => json!({ "spec": self.spec }),
            "/v1/topologies/{name}/plans" | "/v1/topologies/{name}/plans/preview" => {
                json!({ "intent": { "kind": "revert", "version": 9 } })
            }
            "/v1/rollouts" | "/v1/rollouts/preview" => json!({
                "select": { "topologies": [self.name] }, "intent": { "kind": "repair" },
                "plan": { "start": false },
            }),
            "/v1/topologies/{name}/drills" => json!({ "kind": "hand_over" }),
            "/v1/topologies/{name}/users" => json!({ "name": "default" }),
            "/v1/topologies/{name}/what-if" => json!({ "fail": {} }),
            "/v1/topologies/{name}/findings/{id}/mute" => {
                let until = reeve::clock::now() + chrono::TimeDelta::days(1);
                json!({ "until": until, "reason": "planned" })
            }
            _ => json!({}),
        }
    }
}

/// Two topologies that one Sentinel watches.
async fn neighbours() -> (Watched, [Object; 2]) {
    let watched = Watched::start(2, 1).await;
    let mut objects = Vec::new();
    for (i, name) in ["orders", "stocks"].into_iter().enumerate() {
        let (nodes, sentinels) = (&watched.world.node_specs()[i..=i], [watched.sentinel_spec(0)]);
        let spec = json!({ "mode": "sentinel", "master_name": name, "replicas": 0, "nodes": nodes,
                           "sentinels": sentinels });
        let plan = watched.world.create(&json!({ "name": name, "spec": spec })).await;
        let address = watched.world.nodes[i].address();
        let all = watched.world.client.get("/v1/nodes").await.unwrap();
        let node = all["items"].as_array().unwrap().iter().find(|n| n["address"] == address);
        let text = |value: &Value| value["id"].as_str().unwrap().to_owned();
        objects.push(Object { name, plan: text(&plan), node: text(node.unwrap()), spec });
    }
    (watched, objects.try_into().ok().unwrap())
}

/// What the table says of a request: a status, or nothing where it is let through.
fn verdict(
    rule: &(String, String),
    caller: Option<(&str, bool)>,
    covered: bool,
    path: &str,
) -> Option<u16> {
    let rank = |role: &str| ["none", "viewer", "operator", "admin"].iter().position(|r| *r == role);
    let ((needs, with_limits), Some((role, limited))) = (rule, caller) else {
        return (rule.0 != "none").then_some(401);
    };
    let names_it = path.contains("/{name}") || path.contains("/{id}");
    match with_limits.as_str() {
        _ if rank(role) < rank(needs) => Some(403),
        "no" if limited => Some(403),
        "what it covers" if limited && !covered && names_it => Some(404),
        // What is not seen is as if it did not exist.
        "what it covers"
            if limited && !covered && needs == "operator" && path.starts_with("/v1/rollouts") =>
        {
            Some(422)
        }
        // Who creates one names it in the body.
        "what it covers" if limited && !covered && needs == "operator" => Some(403),
        _ => None,
    }
}

#[tokio::test]
async fn every_request_is_answered_as_the_page_says() {
    let (watched, objects) = neighbours().await;
    let (world, rules) = (&watched.world, rules());
    let mut callers = vec![(None, String::new())];
    for role in ["viewer", "operator", "admin"] {
        for (limited, limits) in [(false, Value::Null), (true, json!({ "names": ["orders"] }))] {
            callers.push((Some((role, limited)), token(&world.client, role, limits).await));
        }
    }
    let http = reqwest::Client::builder().no_proxy().build().unwrap();
    let mut wrong = Vec::new();
    for (method, pattern) in operations() {
        let rule = &rules[&format!("{method} {pattern}")];
        for (caller, token) in &callers {
            for (object, covered) in objects.iter().zip([true, false]) {
                let url = format!("{}{}", world.server.url(), object.path(&pattern));
                // No change gets through with this version.
                let mut request = http.request(method.clone(), url).header("if-match", "\"9-9\"");
                if !token.is_empty() {
                    request = request.bearer_auth(token);
                }
                if method != Method::GET {
                    request = request.json(&match method.as_str() {
                        "PATCH" if pattern == "/v1/topologies/{name}" => json!({ "labels": {} }),
                        _ => object.body(&pattern),
                    });
                }
                let answer = request.send().await.unwrap();
                let status = answer.status().as_u16();
                let expected = verdict(rule, *caller, covered, &pattern);
                let is_limited = caller.is_some_and(|(_, limited)| limited);
                let fits = match expected {
                    Some(expected) => status == expected,
                    None if is_limited
                        && covered
                        && pattern.starts_with("/v1/topologies/{name}") =>
                    {
                        ![401, 403].contains(&status)
                    }
                    None => ![401, 403].contains(&status) && status < 500,
                };
                let what = format!("{method} {pattern} of {} as {caller:?}: {status}", object.name);
                if !fits {
                    wrong.push(format!("{what} instead of {expected:?}"));
                }
                // Nothing of others shows in what is the token's own, such as the Sentinel that they share.
                if is_limited && covered && !pattern.ends_with("/stream") {
                    let text = answer.text().await.unwrap();
                    if text.contains("stocks") || text.contains(&watched.world.nodes[1].address()) {
                        wrong.push(format!("{what} tells of others: {text}"));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn code(refused: Result<Value, ClientError>) -> String {
    refused.unwrap_err().code().unwrap_or_default().to_owned()
}

async fn delete(world: &World, name: &str) {
    let path = format!("/v1/topologies/{name}");
    let tag = world.client.etag(&path).await.unwrap();
    world.client.delete(&path, tag.as_deref()).await.unwrap();
}

/// The events and plans that a client sees under a name, by the topology's first plan.
async fn seen(client: &Client, plan: &Value) -> (bool, bool) {
    let id = plan["id"].as_str().unwrap();
    let events = client.get("/v1/events?topology=orders&limit=200").await.unwrap().to_string();
    let plans = client.get("/v1/plans?topology=orders").await.unwrap().to_string();
    let there = client.get(&format!("/v1/plans/{id}")).await.is_ok();
    assert_eq!((plans.contains(id), there), (there, there));
    (events.contains(id), there)
}

#[tokio::test]
async fn a_name_that_is_used_again_does_not_show_what_was_before() {
    let world = World::with_lone_nodes(1, &[]).await;
    let first = world.create(&world.replication("orders", 0..1)).await;
    let by_name = limited(&world, "viewer", json!({ "names": ["orders"] })).await;
    let by_label = limited(&world, "viewer", json!({ "labels": { "team": "new" } })).await;
    assert_eq!(seen(&by_name, &first).await, (true, true));
    let old_tag = world.client.etag("/v1/topologies/orders").await.unwrap();
    delete(&world, "orders").await;
    assert_eq!(seen(&by_name, &first).await, (true, true), "what became of it can still be read");
    let mut body = world.replication("orders", 0..1);
    body["labels"] = json!({ "team": "new" });
    let second = world.create(&body).await;
    for client in [&by_name, &by_label] {
        assert_eq!(seen(client, &first).await, (false, false));
        assert_eq!(seen(client, &second).await, (true, true));
    }
    assert_eq!(seen(&world.client, &first).await, (true, true), "without limits all can be read");
    let outdated = world.client.delete("/v1/topologies/orders", old_tag.as_deref()).await;
    assert_eq!(code(outdated), "precondition_failed");
}

#[tokio::test]
async fn limits_hold_for_nodes_of_others() {
    let world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    let operator = limited(&world, "operator", json!({ "labels": { "team": "shop" } })).await;
    let request = |name: &str, node: usize| {
        let mut body = world.replication(name, node..node + 1);
        body["labels"] = json!({ "team": "shop" });
        let flush = format!("flush:{}", world.nodes[node].address());
        body["reset_nodes"] = json!(true);
        body["plan"] = json!({ "accept": [flush] });
        body
    };
    // Node 0 was a stranger's, node 1 the team's own, and both hold a key.
    world.create(&world.replication("stocks", 0..1)).await;
    let taken = operator.post("/v1/topologies/preview", &request("orders", 0)).await.unwrap_err();
    assert_eq!(taken.code(), Some("node_taken"));
    assert!(!taken.to_string().contains("stocks"), "{taken}");
    delete(&world, "stocks").await;
    operator.create_topology(&request("orders", 1), Some(60)).await.unwrap();
    delete(&world, "orders").await;
    world.tell(0..3, &["SET", "a", "1"]);
    for node in [0, 2] {
        for path in ["/v1/topologies/preview", "/v1/topologies"] {
            assert_eq!(
                code(operator.post(path, &request("orders", node)).await),
                "forbidden",
                "{node}"
            );
        }
        assert_eq!(world.ask(node, &["DBSIZE"]), "1");
    }
    let plan = operator.create_topology(&request("orders", 1), Some(60)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    assert_eq!(world.ask(1, &["DBSIZE"]).as_str(), "0", "{plan:#}");

    // Ranges of nodes in the limits hold both ways.
    let elsewhere = json!({ "labels": { "team": "shop" }, "nodes": ["10.7.0.0/16"] });
    let elsewhere = limited(&world, "operator", elsewhere).await;
    redis_cli(world.nodes[0].port(), &["FLUSHALL"]);
    assert_eq!(code(elsewhere.post("/v1/topologies", &request("carts", 0)).await), "forbidden");
    let here = json!({ "labels": { "team": "shop" }, "nodes": ["127.0.0.0/8"] });
    let here = limited(&world, "operator", here).await;
    let plan = here.create_topology(&request("carts", 2), Some(60)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
}

#[tokio::test]
async fn going_back_does_not_bring_nodes_from_outside_the_ranges_of_a_token() {
    let world = World::with_replication(2, &[("repl-diskless-sync-delay", "0")]).await;
    let replica = world.nodes[shards(&world).await[0].1[0]].address();
    let intent = json!({ "kind": "remove_replica", "node": replica });
    carry_out(&world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    let back = json!({ "intent": { "kind": "revert", "version": 1 } });
    let preview = async |range: &str| {
        let limits = json!({ "names": ["orders"], "nodes": [range] });
        limited(&world, "operator", limits).await.post(&format!("{PLANS}/preview"), &back).await
    };
    assert_eq!(code(preview("10.7.0.0/16").await), "forbidden");
    preview("127.0.0.0/8").await.unwrap();
}

#[tokio::test]
async fn a_ticket_opens_only_streams_even_if_a_topology_is_called_so() {
    let world = World::with_lone_nodes(1, &[]).await;
    world.create(&world.replication("stream", 0..1)).await;
    let made = world.client.post("/v1/stream-tickets", &json!({})).await.unwrap();
    let ticket = made["ticket"].as_str().unwrap();
    let url = format!("{}/v1/topologies/stream?ticket={ticket}", world.server.url());
    assert_eq!(reqwest::get(url).await.unwrap().status(), 401);
}

#[tokio::test]
async fn the_rollouts_of_others_do_not_use_up_a_page() {
    let world = World::with_lone_nodes(2, &[]).await;
    world.create(&world.replication("orders", 0..1)).await;
    world.create(&world.replication("stocks", 1..2)).await;
    for name in ["orders", "stocks", "stocks", "stocks"] {
        let intent = json!({ "kind": "apply_settings", "settings": { "hz": "20" } });
        let body = json!({ "intent": intent, "select": { "topologies": [name] }, "plan": { "start": false } });
        let made = world.client.post("/v1/rollouts", &body).await.unwrap();
        let cancel = format!("/v1/rollouts/{}/cancel", made["id"].as_str().unwrap());
        world.client.post(&cancel, &json!({})).await.unwrap();
    }
    let viewer = limited(&world, "viewer", json!({ "names": ["orders"] })).await;
    let page = viewer.get("/v1/rollouts?limit=1").await.unwrap();
    assert_eq!((page["items"].as_array().unwrap().len(), &page["next_cursor"]), (1, &Value::Null));
}

#[tokio::test]
async fn going_back_does_not_choose_credentials() {
    let world = World::with_lone_nodes(1, &[]).await;
    let user = ["ACL", "SETUSER", "reeve", "on", ">old", ">new", "~*", "&*", "+@all"];
    assert_eq!(world.ask(0, &user), "OK");
    for name in ["old", "new"] {
        world.store_login(name, "reeve", name).await;
    }
    let mut body = world.replication("orders", 0..1);
    body["spec"]["credentials"] = json!({ "admin": "old" });
    world.create(&body).await;
    let path = "/v1/topologies/orders";
    let tag = world.client.etag(path).await.unwrap();
    body["spec"]["credentials"] = json!({ "admin": "new" });
    let plan =
        world.client.put(path, &json!({ "spec": body["spec"] }), tag.as_deref()).await.unwrap();
    let id = plan["id"].as_str().unwrap();
    crate::support::plans::ends(&world, id, "succeeded", Duration::from_secs(30)).await;

    let operator = limited(&world, "operator", json!({ "names": ["orders"] })).await;
    let back = json!({ "intent": { "kind": "revert", "version": 1 } });
    for path in ["plans/preview", "plans"] {
        let path = format!("/v1/topologies/orders/{path}");
        assert_eq!(code(operator.post(&path, &back).await), "forbidden");
        world.client.post(&path, &back).await.unwrap();
    }
}

#[tokio::test]
async fn a_limited_token_adopts_only_what_it_was_given() {
    let world = World::with_lone_nodes(1, &[]).await;
    world.ask(0, &["SET", "somebody-elses", "1"]);
    let adoption = json!({ "name": "mine", "seeds": [world.nodes[0].address()] });
    let stranger = limited(&world, "operator", json!({ "names": ["mine"] })).await;
    assert_eq!(code(stranger.post("/v1/adoptions", &adoption).await), "forbidden");
    let owner =
        limited(&world, "operator", json!({ "names": ["mine"], "nodes": ["127.0.0.0/8"] })).await;
    owner.post("/v1/adoptions", &adoption).await.unwrap();
}
