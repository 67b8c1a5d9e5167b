//! The web console in a real browser. What it has to do stands in `tests/console/`, and the servers are started here.

use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::process::Child;

use crate::openapi::{repository, said, tool};
use crate::support::world::World;

/// The whole run takes one to two minutes; on a machine that does much else, several times that.
const WITHIN: Duration = Duration::from_secs(600);

/// A cluster with a spare node, and a primary with two replicas.
async fn world() -> World {
    let mut world = World::new().await;
    let soon = [("repl-diskless-sync-delay", "0"), ("cluster-node-timeout", "2000")];
    world.add_nodes(7, &soon).await;
    world.add_lone_nodes(3, &soon[..1]).await;
    let orders = json!({
        "name": "orders", "labels": { "team": "shop" },
        "spec": { "mode": "cluster", "shards": 3, "replicas_per_shard": 1, "nodes": world.node_specs()[..7] },
    });
    let logins = world.replication("logins", 7..10);
    tokio::join!(world.create(&orders), world.create(&logins));
    world
}

/// Starts one of the scripts in `tests/console/`.
fn script(name: &str, world: &Value) -> Child {
    let mut script = tokio::process::Command::new("node");
    script.arg(repository().join("tests/console").join(name));
    script.env("REEVE_CONSOLE_WORLD", world.to_string()).env("NO_PROXY", "127.0.0.1,localhost");
    script.stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap()
}

#[tokio::test]
async fn long_people_can_look_after_their_deployments() {
    let mut world = world().await;
    let nodes = world.nodes.iter().map(|node| (node.address(), json!(node.pid())));
    let nodes: Value = nodes.collect::<serde_json::Map<_, _>>().into();
    let about = json!({ "url": world.server.url(), "token": world.server.token(), "nodes": nodes });
    let mut tests = script("console.test.mjs", &about);
    let mut lines = BufReader::new(tests.stdout.take().unwrap()).lines();
    let run = async {
        while let Some(line) = lines.next_line().await.unwrap() {
            println!("{line}");
            match line.as_str() {
                "server: stop" => _ = world.server.sigterm().await,
                "server: start" => world.server.restart().await.unwrap(),
                _ => {}
            }
        }
        tests.wait().await.unwrap()
    };
    let ended = tokio::time::timeout(WITHIN, run).await.expect("the tests of the console end");
    assert!(ended.success(), "{ended}");
}

#[tokio::test]
async fn long_its_pages_stay_true_when_things_go_wrong() {
    let mut world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("logins", 0..3)).await;
    world.add_lone_nodes(2, &[]).await;
    let blank = &world.addresses()[3..];
    let about = json!({ "url": world.server.url(), "token": world.server.token(), "nodes": {}, "blank": blank });
    succeeds(script("mishaps.test.mjs", &about)).await;
}

#[tokio::test]
async fn people_can_sign_in_with_openid_connect() {
    let mut provider = script("openid_provider.mjs", &Value::Null);
    let mut lines = BufReader::new(provider.stdout.take().unwrap()).lines();
    let issuer = lines.next_line().await.unwrap().expect("the provider says where it is");
    let world = World::with(&[
        ("REEVE_OIDC_ISSUER", &issuer),
        ("REEVE_OIDC_CLIENT_ID", "reeve"),
        ("REEVE_OIDC_CLIENT_SECRET", "not/so secret+"),
        ("REEVE_OIDC_ROLES", "groups=sre:operator, groups=staff:viewer"),
        ("NO_PROXY", "localhost"),
    ])
    .await;
    let about = json!({ "url": world.server.url(), "token": world.server.token(), "nodes": {}, "issuer": issuer });
    succeeds(script("openid.test.mjs", &about)).await;
}

/// Waits for the end of some tests, and shows what they say if one has failed.
async fn succeeds(mut tests: Child) {
    let mut told = String::new();
    tests.stdout.take().unwrap().read_to_string(&mut told).await.unwrap();
    println!("{told}");
    assert!(tests.wait().await.unwrap().success(), "{told}");
}

#[tokio::test]
async fn long_the_page_stays_as_small_over_an_hour_of_events() {
    let world = world().await;
    let about = json!({ "url": world.server.url(), "token": world.server.token(), "nodes": {} });
    succeeds(script("soak.test.mjs", &about)).await;
}

#[test]
fn the_types_of_its_scripts_fit_those_of_the_api() {
    let types = repository().join("target/console/reeve-api.d.ts");
    let command =
        |name: &str| -> Command { tool(&format!("tests/tools/node_modules/.bin/{name}")) };
    said(
        command("openapi-typescript")
            .arg(repository().join("openapi/reeve.json"))
            .arg("-o")
            .arg(types),
    );
    said(command("tsc").arg("-p").arg(repository().join("tests/console/tsconfig.json")));
}

#[tokio::test]
async fn browsers_get_its_files_and_may_stay_signed_in() {
    let world = World::new().await;
    let browser = reqwest::Client::builder().no_proxy().build().unwrap();
    let url = |path: &str| format!("{}{path}", world.server.url());
    let get = async |path: &str| browser.get(url(path)).send().await.unwrap();
    let page = get("/").await;
    assert!(
        page.headers()["content-security-policy"]
            .to_str()
            .unwrap()
            .starts_with("default-src 'self'")
    );
    let known = page.headers()["etag"].clone();
    let again = browser.get(url("/")).header("if-none-match", known).send().await.unwrap();
    assert_eq!(again.status(), 304);
    assert_eq!(get("/docs/access").await.status(), 200);
    for nothing in ["/console/none", "/docs/none", "/none"] {
        let answer = get(nothing).await;
        assert_eq!(answer.status(), 404, "{nothing}");
        assert_eq!(answer.headers()["content-type"], "application/problem+json");
    }

    let code = world.client.post("/v1/session-codes", &json!({})).await.unwrap();
    let code = code["code"].as_str().unwrap();
    let begin = async || {
        let request = browser.post(url("/v1/session")).bearer_auth(code);
        request.header("origin", "https://reeve.example").send().await.unwrap()
    };
    let signed_in = begin().await;
    assert_eq!(signed_in.status(), 201);
    let cookie = signed_in.headers()["set-cookie"].to_str().unwrap();
    for part in ["; HttpOnly", "; SameSite=Strict", "; Secure"] {
        assert!(cookie.contains(part), "{cookie}");
    }
    assert_eq!(begin().await.status(), 401, "a code serves once");
    let cookie = cookie.split(';').next().unwrap();
    let send = async |method: reqwest::Method, path: &str, header: &str| {
        let request = browser.request(method, url(path)).header("cookie", cookie);
        request.header(header, "1").send().await.unwrap().status().as_u16()
    };
    assert_eq!(send(reqwest::Method::GET, "/v1/me", "x-reeve-console").await, 200);
    let without_key =
        browser.get(url("/v1/me")).header("cookie", cookie).header("x-reeve-console", "another");
    assert_eq!(
        without_key.send().await.unwrap().status(),
        401,
        "as another port of the host could ask"
    );
    // As a page of another site could have the browser send it.
    assert_eq!(send(reqwest::Method::GET, "/v1/me", "x-anything").await, 401);
    assert_eq!(send(reqwest::Method::DELETE, "/v1/session", "x-reeve-console").await, 204);
    assert_eq!(send(reqwest::Method::GET, "/v1/me", "x-reeve-console").await, 401);
}
