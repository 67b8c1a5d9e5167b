//! PostgreSQL as people have it: behind PgBouncer, and managed, with sessions that turn read-only when another server
//! takes over.

use std::fs;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use reeve::client::Client;
use reeve::domain::model::lease::LeaseToken;
use reeve::domain::observed::marks::{Mark, MarkKind, SettingMark};
use reeve::servers::{Port, free_port};
use reeve::store::Store;
use reeve::store::steps::StepChanges;
use sqlx::{Connection, PgConnection};

use crate::support::until;
use crate::support::world::{World, client_of};

const SOON: Duration = Duration::from_secs(30);

/// PgBouncer with its default settings, but for where it listens and its mode.
struct Bouncer {
    process: Child,
    port: Port,
}

impl Bouncer {
    fn start(world: &World, mode: &str) -> Self {
        Self::start_at(world, mode, free_port().unwrap())
    }

    fn start_at(world: &World, mode: &str, port: Port) -> Self {
        let url = url::Url::parse(&world.postgres.url()).unwrap();
        let folder = world.folder.join(&format!("pgbouncer-{}", port.number()));
        fs::create_dir_all(&folder).unwrap();
        let file = folder.join("pgbouncer.ini");
        let config = format!(
            "[databases]\n* = host=127.0.0.1 port={} user={} password={}\n\
             [pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {}\nauth_type = any\npool_mode = {mode}\nunix_socket_dir =\n",
            url.port().unwrap(),
            url.username(),
            url.password().unwrap_or_default(),
            port.number()
        );
        fs::write(&file, config).unwrap();
        let program = if std::path::Path::new("/usr/sbin/pgbouncer").exists() {
            "/usr/sbin/pgbouncer"
        } else {
            "pgbouncer"
        };
        let mut command = Command::new(program);
        // It refuses to be root.
        if rustix::process::geteuid().is_root() {
            command.args(["-u", "nobody"]);
        }
        let process = command.arg(&file).stderr(Stdio::null()).stdout(Stdio::null()).spawn();
        Self { process: process.unwrap(), port }
    }
}

impl Drop for Bouncer {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[tokio::test]
async fn reeve_works_behind_pgbouncer() {
    let mut world = World::with_lone_nodes(2, &[]).await;
    let bouncer = Bouncer::start(&world, "session");
    let database = world.postgres.url();
    let direct = format!(":{}/", url::Url::parse(&database).unwrap().port().unwrap());
    let through = database.replace(&direct, &format!(":{}/", bouncer.port.number()));
    assert_ne!(database, through);
    world.server.kill9();
    let server = world.another_server_with(&[("REEVE_DATABASE_URL", &through)]).await;
    world.client = client_of(&server);
    world.create(&world.replication("orders", 0..2)).await;
    let plans = world.client.get("/v1/plans?topology=orders").await.unwrap();
    assert_eq!(plans["items"][0]["state"], "succeeded");
}

/// Whether the server says that it can work.
#[tokio::test]
async fn the_database_probes_idle_connections_so_that_lost_ones_do_not_pile_up() {
    let world = World::new().await;
    let store = Store::new(&world.postgres.url(), Duration::from_secs(10)).unwrap();
    let idle = sqlx::query_scalar::<_, String>("SHOW tcp_keepalives_idle");
    assert_eq!(idle.fetch_one(store.pool()).await.unwrap(), "15");
}

#[tokio::test]
async fn a_mark_that_is_settled_and_needed_again_in_one_pass_is_kept() {
    let world = World::with_lone_nodes(1, &[("replica-priority", "0")]).await;
    let plan = world.create(&world.replication("orders", 0..1)).await;
    let store = Store::new(&world.postgres.url(), Duration::from_secs(10)).unwrap();
    let plan = store.plan(serde_json::from_value(plan["id"].clone()).unwrap()).await.unwrap();
    let token = sqlx::query_scalar("SELECT token FROM leases").fetch_one(store.pool());
    let lease = LeaseToken { topology: plan.topology_id, token: token.await.unwrap() };
    let setting = SettingMark::new("replica-priority".to_owned(), "100".to_owned());
    let node = world.nodes[0].address().parse().unwrap();
    let mark = Mark { node, what: MarkKind::Setting(setting) };

    let (marks_set, marks_cleared) = (vec![mark.clone()], vec![mark.clone()]);
    let changes = StepChanges { marks_set, marks_cleared, ..StepChanges::default() };
    store.record_steps(lease, &plan, &changes, Duration::ZERO).await.unwrap();
    assert!(store.marks(plan.topology_id).await.unwrap().contains(&mark));
}

async fn is_ready(client: &Client) -> bool {
    client.get("/readyz").await.is_ok()
}

#[tokio::test]
async fn a_database_that_turns_read_only_is_an_outage() {
    let world = World::with_lone_nodes(1, &[]).await;
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let mut set = async |value: &str| {
        // The first one has it work on a connection that is read-only by now, too.
        for statement in [
            "SET default_transaction_read_only = off".to_owned(),
            format!("ALTER SYSTEM SET default_transaction_read_only = {value}"),
            "SELECT pg_reload_conf()".to_owned(),
        ] {
            sqlx::raw_sql(sqlx::AssertSqlSafe(statement)).execute(&mut database).await.unwrap();
        }
    };
    set("on").await;
    until("it is not ready", SOON, async || {
        if is_ready(&world.client).await { Err("it is ready".to_owned()) } else { Ok(()) }
    })
    .await;
    let body = world.replication("orders", 0..1);
    let refused = world.client.create_topology(&body, None).await.unwrap_err();
    assert_eq!(refused.code(), Some("database_unavailable"), "{refused}");
    set("off").await;
    until("it is ready", SOON, async || {
        if is_ready(&world.client).await { Ok(()) } else { Err("it is not".to_owned()) }
    })
    .await;
    world.create(&body).await;
}

#[tokio::test]
async fn a_pooler_in_transaction_mode_is_named_and_the_writable_of_several_hosts_is_followed() {
    let mut world = World::new().await;
    let database = world.postgres.url();
    let direct = world.postgres.address();
    let address = |bouncer: &Bouncer| format!("127.0.0.1:{}", bouncer.port.number());
    let pooled = Bouncer::start(&world, "transaction");
    let store = Store::new(&database.replace(&direct, &address(&pooled)), SOON).unwrap();
    let refusal = store.reach(SOON).await.unwrap_err().to_string();
    assert!(refusal.contains("session mode"), "{refusal}");

    // Only the second host answers at the start, and only the first in the end.
    let (first, second) = (free_port().unwrap(), Bouncer::start(&world, "session"));
    let both =
        database.replace(&direct, &format!("127.0.0.1:{},{}", first.number(), address(&second)));
    let server = world.another_server_with(&[("REEVE_DATABASE_URL", &both)]).await;
    let client = client_of(&server);
    assert!(is_ready(&client).await);
    drop(second);
    until("it is not ready", SOON, async || {
        if is_ready(&client).await { Err("it is".to_owned()) } else { Ok(()) }
    })
    .await;
    let _first = Bouncer::start_at(&world, "session", first);
    until("it is ready", SOON, async || {
        if is_ready(&client).await { Ok(()) } else { Err("it is not".to_owned()) }
    })
    .await;
}
