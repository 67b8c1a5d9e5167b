//! `reeve database backup`, `reeve database restore` and `reeve doctor`, as whoever keeps an installation runs them.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use std::time::Duration;

use reeve::domain::model::event::{EventType, NewEvent};
use reeve::store::Store;
use serde_json::json;
use sqlx::{Connection, PgConnection};

use crate::support::plans::{ends, id};
use crate::support::until;
use crate::support::world::{World, client_of};

const SOON: Duration = Duration::from_secs(30);
const KEY: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";
const OTHER_KEY: &str = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=";

/// Runs a command beside the servers; whether it succeeded, and what it said.
pub fn reeve(words: &[&str], env: &[(&str, &str)]) -> (bool, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_reeve"));
    let output = command.args(words).envs(env.iter().copied()).output().unwrap();
    let said = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&said).into_owned())
}

#[tokio::test]
async fn a_backup_is_put_back_into_an_empty_database_and_reeve_goes_on() {
    let mut world = World::with(&[("REEVE_SECRET_KEY", KEY)]).await;
    world.add_lone_nodes(2, &[]).await;
    world.create(&world.replication("orders", 0..2)).await;
    world.store_password("node", "s3cret").await;
    let (old, new) = (world.postgres.url(), world.postgres.url_of("fresh"));
    let file = world.folder.join("reeve.dump");
    let path = file.to_str().unwrap();
    let run = |words: &[&str], url: &str| reeve(words, &[("REEVE_DATABASE_URL", url)]);

    // What cannot be done is said, with what to do, and changes nothing.
    let (done, said) = run(&["database", "backup", path], &new);
    assert!(!done && said.contains("\"fresh\" does not exist"), "{said}");
    let missing = [("REEVE_DATABASE_URL", &*old), ("REEVE_PG_BIN", "/nowhere")];
    let (done, said) = reeve(&["database", "backup", path], &missing);
    assert!(!done && said.contains("pg_dump is missing: install"), "{said}");
    assert!(!file.exists());
    let (done, said) = run(&["database", "backup", path], &old);
    assert!(done && said.contains("1 topology") && said.contains("REEVE_SECRET_KEY"), "{said}");
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    let (done, said) = run(&["database", "restore", path], &old);
    assert!(!done && said.contains("is not empty") && said.contains("createdb"), "{said}");

    let mut db = PgConnection::connect(&old).await.unwrap();
    sqlx::raw_sql("CREATE DATABASE fresh").execute(&mut db).await.unwrap();
    let (done, said) = run(&["database", "backup", path], &new);
    assert!(!done && said.contains("no tables of Reeve"), "{said}");
    let text = world.folder.join("notes");
    fs::write(&text, "no backup").unwrap();
    let (done, said) = run(&["database", "restore", text.to_str().unwrap()], &new);
    assert!(!done && said.contains("is no backup"), "{said}");

    let newest = world.client.get("/v1/events?limit=1&order=desc").await.unwrap();
    world.server.kill9();
    let (done, said) = run(&["database", "restore", path], &new);
    assert!(done && said.starts_with("1 topology is back, and all events up to 20"), "{said}");
    let revoke = said.lines().find(|line| line.contains("revoke-tokens --before 20")).unwrap();
    let revoke: Vec<&str> = revoke.split_whitespace().skip(1).collect();
    let (done, said) = run(&revoke, &new);
    assert!(done && said.starts_with("1 token is revoked"), "{said}");

    let (done, admin) = run(&["new-admin"], &new);
    assert!(done, "{admin}");
    let server = world.another_server_with(&[("REEVE_DATABASE_URL", &new)]).await;
    assert!(client_of(&server).get("/v1/me").await.is_err(), "a start does not bring it back");
    let client = reeve::client::Client::new(&server.url(), admin.trim()).unwrap();
    until("it looks after its nodes", SOON, async || {
        let now = client.get("/v1/topologies/orders").await.map_err(|e| e.to_string())?;
        if now["status"]["phase"] == "steady" { Ok(()) } else { Err(now["status"].to_string()) }
    })
    .await;
    // No event has the id of another one that somebody may know.
    let store = Store::new(&new, SOON).unwrap();
    crate::support::append_events(&store, &[NewEvent::new(EventType::NodeUp, json!({}))]).await;
    let later = client.get("/v1/events?limit=1&order=desc").await.unwrap();
    let id = |list: &serde_json::Value| list["items"][0]["id"].as_i64().unwrap();
    assert!(id(&later) > id(&newest) + (1 << 20), "{later}");
}

#[tokio::test]
async fn long_an_ordinary_user_restores_a_database_with_an_extension_and_a_schema_of_its_own() {
    let world = World::new().await;
    let mut admin = PgConnection::connect(&world.postgres.url()).await.unwrap();
    for sql in [
        "CREATE ROLE plain LOGIN PASSWORD 'word'",
        "CREATE DATABASE before OWNER plain",
        "CREATE DATABASE after OWNER plain",
        "CREATE DATABASE monitored OWNER plain",
    ] {
        sqlx::raw_sql(sql).execute(&mut admin).await.unwrap();
    }
    let as_admin = async |database: &str, sql: &'static str| {
        let mut admin = PgConnection::connect(&world.postgres.url_of(database)).await.unwrap();
        sqlx::raw_sql(sql).execute(&mut admin).await.unwrap();
    };
    let run = |words: &[&str], database: &str| {
        let mut url = url::Url::parse(&world.postgres.url_of(database)).unwrap();
        url.set_username("plain").and(url.set_password(Some("word"))).unwrap();
        url.query_pairs_mut().append_pair("options", "--search_path=ops");
        reeve(words, &[("REEVE_DATABASE_URL", url.as_str())])
    };
    as_admin("before", "CREATE EXTENSION pg_stat_statements").await;
    as_admin("before", "CREATE SCHEMA ops AUTHORIZATION plain").await;
    let file = world.folder.join("reeve.dump");
    let path = file.to_str().unwrap();
    for words in [&["migrate"][..], &["database", "backup", path]] {
        let (done, said) = run(words, "before");
        assert!(done, "{said}");
    }
    let (done, said) = run(&["database", "restore", path], "after");
    assert!(!done && said.contains("in the schema ops"), "{said}");
    as_admin("after", "CREATE SCHEMA ops AUTHORIZATION plain").await;
    let (done, said) = run(&["database", "restore", path], "after");
    assert!(done && said.contains("are back"), "{said}");

    // A view that needs the extension cannot be loaded without it.
    as_admin("before", "CREATE VIEW ops.calls AS SELECT calls FROM pg_stat_statements").await;
    as_admin("before", "ALTER VIEW ops.calls OWNER TO plain").await;
    std::fs::remove_file(&file).unwrap();
    assert!(run(&["database", "backup", path], "before").0);
    as_admin("monitored", "CREATE SCHEMA ops AUTHORIZATION plain").await;
    let (done, said) = run(&["database", "restore", path], "monitored");
    assert!(!done && said.contains("If only a superuser may create them"), "{said}");
    as_admin("monitored", "ALTER ROLE plain SUPERUSER").await;
    let (done, said) = run(&["database", "restore", path], "monitored");
    assert!(done, "{said}");
}

/// The backup is made while a replaced primary is down, and that node leads again by the time of the restore.
#[tokio::test]
async fn guard_an_interrupted_restore_is_finished_and_overwrites_no_node_that_leads_again() {
    let config = [("appendonly", "yes"), ("repl-diskless-sync-delay", "0")];
    let mut world = World::with_replication(2, &config).await;
    let first = (0..2).find(|node| world.ask(*node, &["SET", "old", "x"]) == "OK").unwrap();
    let second = 1 - first;
    let replace = async |world: &mut World, old: usize, new: usize| {
        until("the successor is in sync", SOON, async || {
            let info = world.ask(new, &["INFO"]);
            let has_key = world.ask(new, &["GET", "old"]) == "x";
            if has_key && info.contains("master_link_status:up") { Ok(()) } else { Err(info) }
        })
        .await;
        world.nodes[old].kill();
        let intent = json!({ "kind": "failover", "method": "force" });
        let accept = [format!("lost_writes:{}", world.nodes[old].address())];
        let body = json!({ "intent": intent, "plan": { "accept": accept } });
        let plan = world.client.post("/v1/topologies/orders/plans", &body).await.unwrap();
        ends(world, &id(&plan), "succeeded", SOON).await;
    };
    replace(&mut world, first, second).await;
    let (url, fresh) = (world.postgres.url(), world.postgres.url_of("fresh"));
    let file = world.folder.join("reeve.dump");
    let path = file.to_str().unwrap();
    assert!(reeve(&["database", "backup", path], &[("REEVE_DATABASE_URL", &url)]).0);
    world.nodes[first].restart().await.unwrap();
    until("the former primary is demoted", SOON, async || {
        let topology = world.client.get("/v1/topologies/orders").await.unwrap();
        if topology["status"]["phase"] == "steady" { Ok(()) } else { Err(topology.to_string()) }
    })
    .await;
    replace(&mut world, second, first).await;
    // After that, nothing on the node shows its promotion.
    world.nodes[first].restart().await.unwrap();
    assert_eq!(world.ask(first, &["SET", "new", "x"]), "OK");
    world.server.kill9();

    let mut db = PgConnection::connect(&url).await.unwrap();
    sqlx::raw_sql("CREATE DATABASE fresh").execute(&mut db).await.unwrap();
    assert!(reeve(&["database", "restore", path], &[("REEVE_DATABASE_URL", &fresh)]).0);
    let store = Store::new(&fresh, SOON).unwrap();
    assert_eq!(store.finish_restore().await.unwrap(), None);
    // This is left if `reeve database restore` is killed while `pg_restore` runs.
    store.begin_restore().await.unwrap();
    let newest = store.newest_event().await.unwrap();

    let server = world.another_server_with(&[("REEVE_DATABASE_URL", &fresh)]).await;
    assert!(store.newest_event().await.unwrap() > newest + (1 << 20));
    assert_eq!(store.finish_restore().await.unwrap(), None);
    world.nodes[second].restart().await.unwrap();
    let client = client_of(&server);
    until("a person is asked", SOON, async || {
        let found = client.get("/v1/findings?rule=split_brain").await.map_err(|e| e.to_string())?;
        let asks = found["items"][0]["remedy"]["actions"].to_string().contains("backup");
        if asks && found["items"][0]["remedy"]["intent"].is_null() {
            Ok(())
        } else {
            Err(found.to_string())
        }
    })
    .await;
    assert_eq!(world.ask(first, &["GET", "new"]), "x");
}

#[test]
fn a_check_of_the_settings_finds_what_the_server_would_end_on() {
    let env = [
        ("REEVE_DATABASE_URL", "postgres://127.0.0.1/none"),
        ("REEVE_NODE_ALLOW_CIDRS", "10.0.0.0/88"),
        ("REEVE_DISCOVERY_LISTEN", "127.0.0.1:26379"),
        ("REEVE_DISCOVERY_TLS_CERT", "/nowhere/reeve.crt"),
        ("REEVE_DISCOVERY_TLS_KEY", "/nowhere/reeve.key"),
    ];
    let (passes, said) = reeve(&["serve", "--check"], &env);
    assert!(!passes && said.contains("ALLOW_CIDRS") && said.contains("/nowhere/reeve"), "{said}");
}

/// The lines about something.
fn about<'a>(report: &'a str, what: &str) -> Vec<&'a str> {
    report.lines().filter(|line| line.get(9..).is_some_and(|line| line.starts_with(what))).collect()
}

#[tokio::test]
async fn the_doctor_finds_what_is_wrong() {
    let mut world = World::with(&[("REEVE_SECRET_KEY", KEY)]).await;
    let (url, listen) = (world.postgres.url(), world.server.address().to_string());
    let well =
        [("REEVE_DATABASE_URL", &*url), ("REEVE_SECRET_KEY", KEY), ("REEVE_LISTEN", &*listen)];
    let with = |name: &'static str, value: &str| {
        let mut env = well.map(|(name, value)| (name, value.to_owned())).to_vec();
        env.retain(|(known, _)| *known != name);
        env.push((name, value.to_owned()));
        let env: Vec<(&str, &str)> = env.iter().map(|(name, value)| (*name, &**value)).collect();
        reeve(&["doctor"], &env)
    };
    world.store_password("node", "x").await;
    let (works, said) = reeve(&["doctor"], &well);
    assert!(works && !said.contains("FAULT"), "{said}");
    for (what, text) in [
        ("settings", "from the environment"),
        ("database", "PostgreSQL 1"),
        ("clocks", "agree"),
        ("schema", "migrations are there"),
        ("key", "opens the stored secret"),
        ("growth", "the largest tables"),
        ("instances", "1 runs, of release"),
        ("watching", "all topologies"),
        ("files", "the instance on this machine"),
        ("port", &*format!("an instance listens on {listen}")),
    ] {
        let lines = about(&said, what);
        assert!(lines.len() == 1 && lines[0].contains(text), "{what}: {lines:?}\n{said}");
    }

    let taken = url::Url::parse(&url).unwrap().port().unwrap();
    for (name, value, what, text) in [
        ("REEVE_SECRET_KEY", OTHER_KEY, "key", "opens 0 of 1 stored secrets"),
        ("REEVE_LISTEN", &*format!("127.0.0.1:{taken}"), "port", "another program listens"),
        ("REEVE_NODE_ALLOW_CIDRS", "10.0.0.0/99", "settings", "REEVE_NODE_ALLOW_CIDRS"),
        ("REEVE_DATABASE_URL", &*world.postgres.url_of("none"), "database", "does not exist"),
        ("REEVE_SECRET_KEY", "short", "settings", "32 bytes"),
    ] {
        let (works, said) = with(name, value);
        let fault = about(&said, what).into_iter().find(|line| line.starts_with("FAULT"));
        assert!(!works && fault.is_some_and(|line| line.contains(text)), "{name}: {said}");
        assert!(said.contains("next: "), "{said}");
        assert!(!said.contains(OTHER_KEY));
    }

    let mut db = PgConnection::connect(&url).await.unwrap();
    let trouble = "INSERT INTO instances (id, host, pid, listen, version, expires_at, key_ids)
                   VALUES (gen_random_uuid(), 'elsewhere', 1, '10.0.0.9:7380', '0.0.9', 'infinity',
                           ARRAY(SELECT key_id FROM sealing_key));
                   DELETE FROM _sqlx_migrations WHERE version = (SELECT max(version) FROM _sqlx_migrations)";
    let [earlier, behind] = trouble.split(';').collect::<Vec<_>>()[..] else { unreachable!() };
    sqlx::raw_sql(earlier).execute(&mut db).await.unwrap();
    let (works, said) = reeve(&["doctor"], &well);
    let lines = about(&said, "instances");
    assert!(works && lines[0].starts_with("warning") && lines[0].contains("0.0.9"), "{said}");
    sqlx::raw_sql(behind).execute(&mut db).await.unwrap();
    let (works, said) = reeve(&["doctor"], &well);
    assert!(!works && about(&said, "schema")[0].contains("1 migration is missing"), "{said}");
    world.postgres.stop().await;
    let (works, said) = reeve(&["doctor"], &well);
    assert!(!works && said.contains("start PostgreSQL, or correct"), "{said}");
}

#[tokio::test]
async fn the_doctor_does_not_believe_the_last_heartbeat_of_a_killed_instance() {
    let mut world = World::with(&[("REEVE_LEASE_TTL_MS", "60000")]).await;
    let (url, listen) = (world.postgres.url(), world.server.address().to_string());
    world.server.kill9();
    let (_, said) = reeve(&["doctor"], &[("REEVE_DATABASE_URL", &url), ("REEVE_LISTEN", &listen)]);
    assert!(about(&said, "watching")[0].contains("no instance runs"), "{said}");
    assert!(about(&said, "port")[0].contains("is free"), "{said}");
}
