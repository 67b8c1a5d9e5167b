//! What a release stored and promised holds in every later one. `tests/released` has a folder for each
//! release; its README tells what is in there and how it is made.

mod document;
mod schema;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use futures::future::join_all;
use reeve::client::Client;
use reeve::servers::{
    Folder, Port, Postgres, Redis, RedisOptions, Server, ServerOptions, free_port,
};
use reeve::store::Store;
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use crate::openapi::{repository, said, tool};
use crate::support::receiver::{Receiver, takes, verify};
use crate::support::until;
use crate::support::world::{World, redis_cli};

const SOON: Duration = Duration::from_secs(60);

/// The OpenAPI document from which clients may have been generated.
const DOCUMENT: &str = "tests/released/8b58f9c/openapi.json";

/// What stood still in the recording goes on: the instance that kept all topologies is gone, those with
/// unfinished plans are free to be taken over, and the delivery is due. The nodes of the other topologies
/// are not there, so nobody is to look after them.
const TIME_GOES_ON: &str = "
    UPDATE instances SET expires_at = clock_timestamp();
    UPDATE leases SET expires_at = '-infinity' WHERE topology_id IN
        (SELECT topology_id FROM plans WHERE state IN ('running', 'paused'));
    UPDATE deliveries SET next_attempt_at = clock_timestamp() WHERE type = 'topology.deleted'";

/// The answers were recorded just after a look. From an old one, the status is `unknown`, and a standby is `interrupted`.
const LOOKS_ARE_FRESH: &str = "UPDATE topologies SET observed_at = clock_timestamp() + interval '1 hour' WHERE observed_at IS NOT NULL;
    UPDATE copies SET written_at = clock_timestamp() + interval '1 hour'";

fn releases() -> Vec<PathBuf> {
    let all = fs::read_dir(repository().join("tests/released")).unwrap();
    let all = all.map(|entry| entry.unwrap().path());
    let folders: Vec<PathBuf> = all.filter(|path| path.join("database.sql").exists()).collect();
    assert!(!folders.is_empty());
    folders
}

/// The releases from before the change of format, which converted their plans and needed their instances stopped.
fn early_releases() -> [PathBuf; 2] {
    ["574054b", "8b58f9c"].map(|name| repository().join("tests/released").join(name))
}

/// The present server on the database of a release.
struct Successor {
    release: PathBuf,
    settings: Value,
    /// What `GET` answered: by who asked, and by path.
    answers: Value,
    ports: Ports,
    receiver: Receiver,
    folder: Folder,
    postgres: Postgres,
    server: Server,
    client: Client,
}

impl Successor {
    async fn start(release: PathBuf) -> Self {
        let read = |name: &str| fs::read_to_string(release.join(name)).unwrap();
        let settings: Value = serde_json::from_str(&read("settings.json")).unwrap();
        let receiver = Receiver::start().await;
        let ports = Ports::claim(&settings, &receiver);
        let answers = serde_json::from_str(&ports.filled_in(&read("answers.json"))).unwrap();
        let folder = Folder::fresh("reeve-test").unwrap();
        let postgres = Postgres::start(&folder.join("postgres")).await.unwrap();
        run_sql(&postgres, ports.filled_in(&read("database.sql"))).await;
        // With its leases back, nobody looks at nodes while the answers are compared.
        run_sql(&postgres, "CREATE TABLE held AS TABLE leases".to_owned()).await;
        upgrade(&postgres).await;
        let back = "DELETE FROM leases; INSERT INTO leases TABLE held; DROP TABLE held;
                    UPDATE instances SET expires_at = '2999-01-01Z'";
        run_sql(&postgres, back.to_owned()).await;
        let binary = PathBuf::from(env!("CARGO_BIN_EXE_reeve"));
        let options = ServerOptions::new(binary, folder.join("reeve"), postgres.url()).unwrap();
        let options = ServerOptions {
            token: settings["token"].as_str().unwrap().to_owned(),
            secret_key: settings["secret_key"].as_str().unwrap().to_owned(),
            ..options
        };
        let options = options.with("REEVE_NODE_ALLOW_CIDRS", "127.0.0.0/8");
        let options = options.with("REEVE_WEBHOOK_ALLOW_CIDRS", "127.0.0.0/8");
        if release.join("backups").exists() {
            let data = folder.join("reeve/data");
            fs::create_dir_all(&data).unwrap();
            said(Command::new("cp").arg("-r").arg(release.join("backups")).arg(data));
        }
        let server = Server::start(options).await.unwrap();
        let client = Client::new(&server.url(), server.token()).unwrap();
        Self { release, settings, answers, ports, receiver, folder, postgres, server, client }
    }

    /// What was answered once is answered now; there may be more fields.
    async fn answers_the_same(&self) {
        // Observations show when they were stored, so they are compared before that time is changed.
        self.answers_the_same_at(|path| path.contains("/observation")).await;
        run_sql(&self.postgres, LOOKS_ARE_FRESH.to_owned()).await;
        self.answers_the_same_at(|path| !path.contains("/observation")).await;
    }

    async fn answers_the_same_at(&self, is_meant: fn(&str) -> bool) {
        let limited = self.settings["repeated"]["answer"]["secret"].as_str().unwrap();
        let mut differences = Vec::new();
        for (caller, token) in [("admin", self.server.token()), ("limited", limited)] {
            let client = Client::new(&self.server.url(), token).unwrap();
            for (path, was) in
                self.answers[caller].as_object().unwrap().iter().filter(|(path, _)| is_meant(path))
            {
                let at = format!("{caller}: GET {path}");
                match client.get(path).await {
                    Err(error) => differences.push(format!("{at}: {error}")),
                    Ok(is) => compare(&at, was, &without_itself(is), &mut differences),
                }
            }
        }
        assert!(differences.is_empty(), "{}", differences.join("\n"));
    }

    /// A request that was carried out is not carried out again.
    async fn repeats_an_answer(&self) {
        let request = &self.settings["repeated"];
        let text = |name: &str| request[name].as_str().unwrap().to_owned();
        let repeat = reqwest::Client::new().post(self.server.url() + &text("path"));
        let repeat = repeat.bearer_auth(self.server.token()).header("idempotency-key", text("key"));
        let repeat = repeat.header("content-type", "application/json").body(text("body"));
        let answer: Value = repeat.send().await.unwrap().json().await.unwrap();
        assert_eq!(answer, request["answer"]);
    }

    /// Starts the nodes that the unfinished plans are about, with the files that they had.
    async fn start_nodes(&self) -> Vec<Redis> {
        let folders = fs::read_dir(self.release.join("nodes")).unwrap();
        let start = |from: PathBuf| async move {
            let port = self.ports.filled_in(from.file_name().unwrap().to_str().unwrap());
            let dir = self.folder.join(&port);
            fs::create_dir(&dir).unwrap();
            let read = |name: &str| fs::read_to_string(from.join(name));
            let here = format!("dir {0}\nlogfile {0}/redis.log\n", dir.display());
            let config = self.ports.filled_in(&read("redis.conf").unwrap()) + &here;
            fs::write(dir.join("redis.conf"), &config).unwrap();
            if let Ok(cluster) = read("nodes.conf") {
                fs::write(dir.join("nodes.conf"), self.ports.filled_in(&cluster)).unwrap();
            }
            if from.join("dump.rdb").exists() {
                fs::copy(from.join("dump.rdb"), dir.join("dump.rdb")).unwrap();
            }
            let (port, sentinel) = (port.parse().ok(), config.contains("\nsentinel "));
            let options = RedisOptions { dir, port, sentinel, ..RedisOptions::default() };
            Redis::start(RedisOptions { with_config_file: true, ..options }).await.unwrap()
        };
        join_all(folders.map(|folder| start(folder.unwrap().path()))).await
    }

    /// The plans that were in this state when the release was recorded, by their paths.
    fn plans(&self, state: &str) -> Vec<String> {
        let plans = self.answers["admin"]["/v1/plans?limit=200"]["items"].as_array().unwrap();
        let plans: Vec<_> = plans.iter().filter(|plan| plan["state"] == state).collect();
        assert!(!plans.is_empty(), "no plan was {state}");
        plans.iter().map(|plan| format!("/v1/plans/{}", plan["id"].as_str().unwrap())).collect()
    }

    async fn ask(&self, plan: &str, action: &str) {
        self.client.post(&format!("{plan}/{action}"), &json!({})).await.unwrap();
    }

    /// No slot of its topology is half-way any more, and every key is there.
    async fn is_whole(&self, plan: &str) {
        let plan = self.client.get(plan).await.unwrap();
        let path = format!("/v1/topologies/{}/slots", plan["topology"].as_str().unwrap());
        let keys = |slots: &Value| -> Option<u64> {
            slots["shards"].as_array()?.iter().map(|shard| shard["keys"].as_u64()).sum()
        };
        let was = keys(&self.answers["admin"][&path]);
        until(&path, SOON, async || {
            let now = self.client.get(&path).await.map_err(|e| e.to_string())?;
            let whole = now["open"] == json!([]) && now["uncovered"] == "" && keys(&now) == was;
            if whole { Ok(()) } else { Err(format!("{was:?} keys before, now {now:#}")) }
        })
        .await;
    }

    async fn becomes(&self, plan: &str, state: &str) {
        until(plan, SOON, async || {
            let now = self.client.get(plan).await.map_err(|e| e.to_string())?;
            if now["state"] == state { Ok(()) } else { Err(format!("{now:#}")) }
        })
        .await;
    }
}

/// A list of instances without the one that answers, which is another one each time.
fn without_itself(mut answer: Value) -> Value {
    if let Some(items) = answer.get_mut("items").and_then(Value::as_array_mut) {
        items.retain(|item| item["this"] != true);
    }
    answer
}

async fn run_sql(postgres: &Postgres, statements: String) {
    let mut db = PgConnection::connect(&postgres.url()).await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(statements)).execute(&mut db).await.unwrap();
}

/// The database of a release, as its instance left it: with leases that still last.
async fn recorded(release: &Path) -> (Folder, Postgres) {
    let folder = Folder::fresh("reeve-test").unwrap();
    let postgres = Postgres::start(&folder.join("postgres")).await.unwrap();
    run_sql(&postgres, fs::read_to_string(release.join("database.sql")).unwrap()).await;
    (folder, postgres)
}

/// Migrates the database of a release, once its instance counts as gone.
async fn upgrade(postgres: &Postgres) {
    let ends = |table| format!("UPDATE {table} SET expires_at = clock_timestamp();");
    run_sql(postgres, ends("leases") + &ends("instances")).await;
    let store = Store::new(&postgres.url(), SOON).unwrap();
    store.migrate().await.unwrap();
    assert!(store.ready().await.unwrap());
}

/// Free ports in the place of those that the recorded servers had.
struct Ports {
    free: BTreeMap<String, String>,
    _claims: Vec<Port>,
}

impl Ports {
    fn claim(settings: &Value, receiver: &Receiver) -> Self {
        let recorded = settings["ports"].as_array().unwrap();
        let mut claims: Vec<Port> = recorded.iter().map(|_| free_port().unwrap()).collect();
        // Answers list nodes by their addresses: the order stays.
        claims.sort_by_key(Port::number);
        let mut free =
            BTreeMap::from([(settings["webhook"].to_string(), receiver.port.to_string())]);
        for (recorded, port) in recorded.iter().zip(&claims) {
            // Each has the port of its cluster bus.
            for bus in [0, 10_000] {
                let recorded = recorded.as_u64().unwrap() + bus;
                free.insert(recorded.to_string(), (u64::from(port.number()) + bus).to_string());
            }
        }
        Self { free, _claims: claims }
    }

    /// The text with the free ports, wherever one of the others stands by itself.
    fn filled_in(&self, text: &str) -> String {
        let mut filled = String::with_capacity(text.len());
        for part in text.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
            let word = part.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
            // Not the fraction of a second.
            let port = self.free.get(word).filter(|_| !filled.ends_with('.'));
            filled.push_str(port.map_or(word, String::as_str));
            filled.push_str(&part[word.len()..]);
        }
        filled
    }
}

/// Whether a config file differs only in comments, and in wrong results that were corrected: the first release switched
/// the append-only file on for nodes that run without one, guards named a sibling, and clusters moved replicas.
fn is_corrected_file(was: &str, is: &str) -> bool {
    let counts =
        |line: &&str| !line.starts_with('#') && *line != "cluster-allow-replica-migration no";
    let [was, is] = [was, is].map(|file| file.lines().filter(counts).collect::<Vec<_>>());
    let is_guard =
        was.len() == 1 && is.iter().chain(&was).all(|line| line.starts_with("replicaof "));
    let fits = |(was, is)| was == is || (was, is) == ("appendonly yes", "appendonly no");
    was.len() == is.len() && (is_guard || was.into_iter().zip(is).all(fits))
}

/// Whether a difference is one that the changelog announces. `schema.rs` checks what has become of the rows.
fn is_converted(at: &str, was: &Value, is: &Value) -> bool {
    match (was.as_str(), is.as_str()) {
        (Some("finding.detected"), Some("finding.opened"))
        | (Some("finding.resolved"), Some("finding.closed")) => true,
        // The folder of `local` is a setting of the server.
        (Some("file:/recorded/data/backups"), Some(is)) => is.ends_with("/data/backups"),
        (Some("auto"), Some("shadow")) => at.ends_with("spec failover mode"),
        (Some(was), Some(is)) => at.contains("/config-files") && is_corrected_file(was, is),
        _ => {
            at.contains("status findings")
                || (at.contains("unconfirmed_automation") && was.is_null() != is.is_null())
                || (*was == json!(["finding.opened", "finding.detected"])
                    && *is == json!(["finding.opened"]))
        }
    }
}

/// Adds a line for all that was there and is not there in the same way.
fn compare(at: &str, was: &Value, is: &Value, differences: &mut Vec<String>) {
    match (was, is) {
        // These two have `failover.mode: auto`, which is taken into account now.
        _ if ["queue", "sessions"]
            .iter()
            .any(|name| at.ends_with(&format!("/{name}/survivability"))) => {}
        (Value::Object(was), Value::Object(is)) => {
            // The shards of a standby now say that applications are kept out.
            let is_standby =
                at.ends_with(" status") && was.get("source").is_some_and(Value::is_object);
            for (name, was) in was.iter().filter(|(name, _)| !is_standby || *name != "shards") {
                match is.get(name) {
                    Some(is) => compare(&format!("{at} {name}"), was, is, differences),
                    None => differences.push(format!("{at} {name} is gone")),
                }
            }
        }
        // Lists of findings have those of more rules now.
        (Value::Array(was), Value::Array(is)) if at.ends_with("/findings?limit=200 items") => {
            for was in was {
                let is = is.iter().find(|is| is["id"] == was["id"]).unwrap_or(&Value::Null);
                compare(&format!("{at} {}", was["rule"]), was, is, differences);
            }
        }
        (Value::Array(was), Value::Array(is)) if was.len() == is.len() => {
            for (i, (was, is)) in was.iter().zip(is).enumerate() {
                compare(&format!("{at} {i}"), was, is, differences);
            }
        }
        _ if was == is || is_converted(at, was, is) => {}
        _ => differences.push(format!("{at} was {was}, and is {is}")),
    }
}

#[tokio::test]
async fn what_a_release_stored_answers_the_same_and_goes_on() {
    for release in releases() {
        println!("{}", release.display());
        let now = Successor::start(release).await;
        now.answers_the_same().await;
        now.repeats_an_answer().await;

        for plan in now.plans("proposed") {
            now.ask(&plan, "cancel").await;
            now.becomes(&plan, "cancelled").await;
        }
        let _nodes = now.start_nodes().await;
        run_sql(&now.postgres, TIME_GOES_ON.to_owned()).await;
        let paused = now.plans("paused");
        for plan in &paused {
            now.ask(plan, "resume").await;
        }
        for plan in paused.iter().chain(&now.plans("running")) {
            now.becomes(plan, "succeeded").await;
            now.is_whole(plan).await;
        }
        let calls = takes(&now.receiver, 1, SOON).await;
        verify(&calls, now.settings["webhook_secret"].as_str().unwrap());
    }
}

#[tokio::test]
async fn the_backups_safety_copy_and_archive_of_a_release_are_restored() {
    let now = Successor::start(repository().join("tests/released/d68d247")).await;
    let dir = now.folder.join("target");
    let node = Redis::start(RedisOptions { dir, ..RedisOptions::default() }).await.unwrap();
    let spec = json!({ "mode": "replication", "replicas": 0, "nodes": [{ "address": node.address(), "zone": "a" }] });
    let topology = json!({ "name": "restored", "spec": spec });
    let created = now.client.create_topology(&topology, Some(60)).await.unwrap();
    assert_eq!(created["state"], "succeeded", "{created:#}");

    let plans = "/v1/topologies/restored/plans";
    for restore in now.settings["restores"].as_array().unwrap() {
        let mut body = json!({ "intent": restore["intent"] });
        body["intent"]["kind"] = json!("restore");
        let preview = now.client.post(&format!("{plans}/preview"), &body).await.unwrap();
        body["plan"] = json!({ "accept": preview["consent_needed"] });
        let plan = now.client.submit(plans, &body, Some(60)).await.unwrap();
        assert_eq!(plan["state"], "succeeded", "{plan:#}");
        let ask = |words: &[&str]| redis_cli(node.port(), words);
        let names = ask(&["KEYS", "*"]);
        let keys: BTreeMap<_, _> = names.lines().map(|key| (key, ask(&["GET", key]))).collect();
        assert_eq!(json!(keys), restore["keys"], "{body}");
    }
}

#[tokio::test]
async fn a_client_that_was_generated_from_the_released_document_reads_all() {
    let world = World::with_nodes(6).await;
    world.create(&world.cluster("orders", 3, 1)).await;
    let package = world.folder.join("client");
    let mut generator = tool(".venv/bin/openapi-python-client");
    generator.current_dir(world.folder.path()).args(["generate", "--path"]);
    generator.arg(repository().join(DOCUMENT)).arg("--output-path").arg(&package);
    said(&mut generator);
    let mut script = tool(".venv/bin/python");
    script.arg(repository().join("tests/tools/read_everything.py"));
    script.args([&world.server.url(), "orders"]);
    script.env("PYTHONPATH", &package).env("REEVE_TOKEN", world.server.token());
    said(&mut script);
}
