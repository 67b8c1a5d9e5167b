//! Passwords of nodes go only where they belong. All of 127.0.0.0/8 is this machine, so 127.9.0.1 is an
//! address in another network that no packet leaves for.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use reeve::client::ClientError;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

use crate::support::until;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(20);

/// A server of the test's own that demands a login, as a locked Redis does, and keeps all that it hears.
struct Listener {
    address: String,
    heard: Arc<Mutex<String>>,
}

impl Listener {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.9.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let heard = Arc::<Mutex<String>>::default();
        let told = heard.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(converse(stream, told.clone()));
            }
        });
        Self { address, heard }
    }

    fn heard(&self, text: &str) -> bool {
        self.heard.lock().unwrap().contains(text)
    }
}

async fn converse(mut stream: TcpStream, heard: Arc<Mutex<String>>) {
    let mut bytes = [0; 4096];
    while let Ok(length @ 1..) = stream.read(&mut bytes).await {
        heard.lock().unwrap().push_str(&String::from_utf8_lossy(&bytes[..length]));
        let answer = b"-NOAUTH Authentication required.\r\n";
        if stream.write_all(answer).await.is_err() {
            return;
        }
    }
}

/// The refusal must name the call that allows it.
fn assert_refused(asked: Result<Value, ClientError>, what: &str) {
    let refusal = asked.expect_err(what);
    assert_eq!(refusal.code(), Some("credential_not_allowed"), "{what}: {refusal}");
    let call = r#"PATCH /v1/credentials/shared {"allowed": ["127.0.0.0/16", "127.9.0.0/16"]}"#;
    assert!(refusal.to_string().contains(call), "{what}: {refusal}");
}

async fn add_replica(world: &World, path: &str, address: &str) -> Result<Value, ClientError> {
    let node = json!({ "address": address, "zone": "c" });
    let plan = json!({ "accept": [format!("rewrite:{address}")] });
    let body = json!({ "intent": { "kind": "add_replica", "node": node }, "plan": plan });
    world.client.submit(&format!("/v1/topologies/orders/{path}"), &body, Some(60)).await
}

async fn allow(world: &World, ranges: Value) -> Value {
    let body = json!({ "allowed": ranges });
    world.client.patch("/v1/credentials/shared", &body, None).await.unwrap()
}

#[tokio::test]
async fn nobody_gets_a_password_by_naming_a_node_of_their_own() {
    let config = [("requirepass", "s3cret"), ("repl-diskless-sync-delay", "0")];
    let world = World::with_lone_nodes(2, &config).await;
    let credential = json!({ "name": "shared", "password": "s3cret" });
    let stored = world.client.post("/v1/credentials", &credential).await.unwrap();
    assert!(stored.get("allowed").is_none(), "released clients do not know the field: {stored}");
    let logins = json!({ "admin": "shared", "replication": "shared" });
    let mut body = world.replication("orders", 0..2);
    body["spec"]["credentials"] = logins.clone();
    world.create(&body).await;

    let listener = Listener::start().await;
    let own = json!({ "address": listener.address, "zone": "a" });
    let spec =
        json!({ "mode": "replication", "replicas": 0, "nodes": [own], "credentials": logins });
    let lure = json!({ "name": "lure", "spec": spec });
    let adoption = json!({ "name": "lure", "seeds": [listener.address], "credentials": logins });
    let mut node = own.clone();
    node["credential"] = json!("shared");
    for (path, body) in [
        ("/v1/topologies/preview", &lure),
        ("/v1/topologies", &lure),
        ("/v1/adoptions/preview", &adoption),
        ("/v1/adoptions", &adoption),
        ("/v1/nodes", &node),
    ] {
        assert_refused(world.client.post(path, body).await, path);
    }
    for path in ["plans/preview", "plans"] {
        assert_refused(add_replica(&world, path, &listener.address).await, path);
    }
    // Without the credential the node may be registered, and gets it no more than before.
    let registered = world.client.post("/v1/nodes", &own).await.unwrap();
    let path = format!("/v1/nodes/{}", registered["id"].as_str().unwrap());
    let change = json!({ "credential": "shared" });
    assert_refused(world.client.patch(&path, &change, None).await, "PATCH of a node");
    assert!(listener.heard("CLIENT") && !listener.heard("s3cret"));

    // An admin may see it otherwise.
    let allowed = allow(&world, json!(["127.0.0.0/16", "127.9.0.0/16"])).await;
    assert_eq!(allowed["allowed"], json!(["127.0.0.0/16", "127.9.0.0/16"]));
    world.client.patch(&path, &change, None).await.unwrap();
    until("the login", SOON, async || {
        if listener.heard("s3cret") { Ok(()) } else { Err("not heard".to_owned()) }
    })
    .await;
}

#[tokio::test]
async fn a_replica_in_another_network_needs_an_admin_first() {
    let mut world = World::new().await;
    let quick = ("repl-diskless-sync-delay", "0");
    world.add_lone_nodes(2, &[quick]).await;
    let elsewhere = [quick, ("bind", "127.0.0.1 127.9.0.1"), ("replica-announce-ip", "127.9.0.1")];
    world.add_lone_nodes(1, &elsewhere).await;
    // Who does not log in may do everything here too, so the nodes can be looked at either way.
    for node in 0..3 {
        let user = ["ACL", "SETUSER", "reeve", "on", ">reeve-pw", "~*", "&*", "+@all"];
        assert_eq!(world.ask(node, &user), "OK");
    }
    world.store_login("shared", "reeve", "reeve-pw").await;
    let credentials = json!({ "admin": "shared" });
    world.create_with(world.replication("orders", 0..2), "credentials", credentials).await;

    let third = format!("127.9.0.1:{}", world.nodes[2].port());
    let preview = add_replica(&world, "plans/preview", &third).await.unwrap();
    let codes = preview["warnings"].as_array().unwrap().iter().map(|w| &w["code"]);
    assert!(codes.clone().any(|code| code == "credential_not_allowed"), "{preview:#}");
    assert_refused(add_replica(&world, "plans", &third).await, "a plan");

    allow(&world, json!(["127.0.0.0/16", "127.9.0.1"])).await;
    let plan = add_replica(&world, "plans", &third).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    // Where nobody states ranges, those hold in which nodes use it, and by now this is one.
    assert!(allow(&world, Value::Null).await.get("allowed").is_none());
    let again = add_replica(&world, "plans/preview", "127.9.0.1:1").await.unwrap_err();
    assert_eq!(again.code(), Some("nodes_unfit"), "{again}");

    // What is taken back holds for connections that are open, too.
    allow(&world, json!(["127.0.0.0/16"])).await;
    until("the node is not logged in to", SOON, async || {
        let nodes = world.client.get("/v1/nodes?topology=orders").await.unwrap();
        let node = nodes["items"].as_array().unwrap().iter().find(|n| n["address"] == third);
        let silence = node.unwrap()["silence"].to_string();
        if silence.contains("may not be sent to 127.9.0.1") { Ok(()) } else { Err(silence) }
    })
    .await;
}

#[tokio::test]
async fn ranges_are_checked() {
    let world = World::new().await;
    let credential = |allowed: Value| json!({ "name": "c", "password": "x", "allowed": allowed });
    for (allowed, field) in
        [(json!([]), "/allowed"), (json!(["10.0.0.0/8", "everywhere"]), "/allowed/1")]
    {
        let refused = world.client.post("/v1/credentials", &credential(allowed)).await.unwrap_err();
        assert!(refused.to_string().contains(field), "{refused}");
    }
    let made = credential(json!(["10.7.1.9/16", "10.9.0.1"]));
    let made = world.client.post("/v1/credentials", &made).await.unwrap();
    assert_eq!(made["allowed"], json!(["10.7.0.0/16", "10.9.0.1/32"]));
    let listed = world.client.get("/v1/credentials").await.unwrap();
    assert_eq!(listed["items"][0]["allowed"], made["allowed"]);
    let nobody = world.client.patch("/v1/credentials/d", &json!({ "allowed": null }), None).await;
    assert_eq!(nobody.unwrap_err().code(), Some("not_found"));
}

#[tokio::test]
async fn only_an_admin_has_a_password_sent_to_a_new_address() {
    let world = World::new().await;
    world.store_password("word", "for-members-alone").await;
    let token = json!({ "name": "ops", "role": "operator" });
    let token = world.client.post("/v1/tokens", &token).await.unwrap();
    let operator =
        reeve::client::Client::new(&world.server.url(), token["secret"].as_str().unwrap()).unwrap();
    let stranger = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    stranger.set_nonblocking(true).unwrap();
    let address = stranger.local_addr().unwrap().to_string();
    let credentials = json!({ "admin": "word" });
    let nodes = json!([{ "address": address, "zone": "a" }]);
    let spec =
        json!({ "mode": "replication", "replicas": 0, "nodes": nodes, "credentials": credentials });
    for (path, body) in [
        ("/v1/topologies/preview", json!({ "name": "orders", "spec": spec })),
        (
            "/v1/adoptions/preview",
            json!({ "name": "orders", "seeds": [address], "credentials": credentials }),
        ),
        ("/v1/nodes", json!({ "address": address, "zone": "a", "credential": "word" })),
    ] {
        let refused = format!("{:?}", operator.post(path, &body).await.unwrap_err());
        assert!(refused.contains("no admin has named that node"), "{path}: {refused}");
    }
    assert!(stranger.accept().is_err(), "nobody has connected");
    drop(stranger);
    let ranges = json!({ "allowed": ["127.0.0.0/8"] });
    world.client.patch("/v1/credentials/word", &ranges, None).await.unwrap();
    operator
        .post("/v1/nodes", &json!({ "address": address, "zone": "a", "credential": "word" }))
        .await
        .unwrap();
}

#[tokio::test]
async fn an_operator_pairs_no_credential_with_nodes_that_did_not_have_it() {
    let world = World::with_lone_nodes(2, &[("requirepass", "own-word")]).await;
    world.store_password("own", "own-word").await;
    world.store_password("replica", "own-word").await;
    world.store_login("production", "app", "for-members-alone").await;
    let mut body = world.replication("orders", 0..1);
    body["spec"]["credentials"] = json!({ "admin": "own", "replication": "replica" });
    world.create(&body).await;
    let mut free = world.node_specs().remove(1);
    free["credential"] = json!("own");
    world.post("/v1/nodes", &free).await;
    let token = world.post("/v1/tokens", &json!({ "name": "ops", "role": "operator" })).await;
    let operator =
        reeve::client::Client::new(&world.server.url(), token["secret"].as_str().unwrap()).unwrap();
    let is_refused = async |path: &str, body: Value| {
        let refusal = operator.post(path, &body).await.unwrap_err();
        let text = format!("{refusal:?}");
        assert!(text.contains("`production` may not be sent"), "{path} {body}: {text}");
    };

    let preview = "/v1/topologies/orders/plans/preview";
    let spec = world.get("/v1/topologies/orders").await["spec"].take();
    let member = world.nodes[0].address().to_string();
    let with = |field: &str, value: Value| {
        let mut spec = spec.clone();
        spec[field] = value;
        json!({ "intent": { "kind": "replace_spec", "spec": spec } })
    };
    for request in [
        with("credentials", json!({ "admin": "production" })),
        with("credentials", json!({ "admin": "own", "replication": "production" })),
        with("credentials", json!({ "admin": "own", "nodes": { member: "production" } })),
        with("users", json!([{ "credential": "production", "rules": "+get" }])),
    ] {
        is_refused(preview, request).await;
    }
    let rotation = json!({ "kind": "rotate_credential", "role": "admin", "to": "production" });
    is_refused(preview, json!({ "intent": rotation })).await;
    is_refused("/v1/rollouts", json!({ "select": { "all": true }, "intent": rotation })).await;

    // That a node has one credential entitles it to no other.
    for role in ["replication", "former"] {
        let mut body = world.replication("mine", 1..2);
        body["spec"]["credentials"] = json!({ "admin": "own", role: "production" });
        is_refused("/v1/topologies/preview", body).await;
    }
    let logins = json!({ "admin": "own", "sentinel": "production" });
    let adoption = json!({ "name": "mine", "seeds": [free["address"]], "credentials": logins });
    is_refused("/v1/adoptions/preview", adoption).await;

    // A node that an admin has registered with the topology's login gets all that its members have.
    let node = json!({ "address": free["address"], "zone": "b" });
    let addition = json!({ "intent": { "kind": "add_replica", "node": node } });
    operator.post(preview, &addition).await.unwrap();
    let ranges = json!({ "allowed": ["127.0.0.0/8"] });
    world.client.patch("/v1/credentials/production", &ranges, None).await.unwrap();
    let user = with("users", json!([{ "credential": "production", "rules": "+get" }]));
    operator.post(preview, &user).await.unwrap();
}
