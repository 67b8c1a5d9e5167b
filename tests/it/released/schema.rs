//! How the database of a release is migrated.

use reeve::domain::model::terms::Terms;
use reeve::domain::observed::Mark;
use reeve::domain::steps::Step;
use reeve::servers::{Folder, Postgres};
use reeve::store::Store;
use reeve::store::migrations::apply;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use sqlx::migrate::{MigrateError, Migration, MigrationType, Migrator};
use sqlx::{AssertSqlSafe, Connection, PgConnection, SqlSafeStr};

use super::{SOON, compare, early_releases, recorded, releases, run_sql, upgrade};
use crate::openapi::repository;
use crate::support::until;
use crate::upkeep::reeve;

/// The rows of a query, each as a list of its values.
async fn rows(url: &str, query: &str) -> Vec<Value> {
    let mut db = PgConnection::connect(url).await.unwrap();
    let query = format!(
        "SELECT (SELECT jsonb_agg(value) FROM json_each(to_json(q))) FROM ({query}) q ORDER BY 1"
    );
    sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(&mut db).await.unwrap()
}

#[tokio::test]
async fn nothing_is_migrated_while_an_older_instance_runs() {
    for release in early_releases() {
        let (_folder, postgres) = recorded(&release).await;
        let url = postgres.url();
        let schema = "SELECT table_name, column_name, (SELECT count(*) FROM _sqlx_migrations)
                      FROM information_schema.columns WHERE table_schema = 'public'";
        let before = rows(&url, schema).await;
        for _with_and_without_leases in 0..2 {
            let (done, said) = reeve(&["migrate"], &[("REEVE_DATABASE_URL", &url)]);
            assert!(!done && said.contains("on recorded") && said.contains("Stop them"), "{said}");
            assert_eq!(rows(&url, schema).await, before);
            run_sql(&postgres, "UPDATE leases SET expires_at = '-infinity'".to_owned()).await;
        }

        upgrade(&postgres).await;
        // The programs of both releases begin with this.
        let theirs = sqlx::migrate!().iter().filter(|it| it.version <= 10).cloned().collect();
        let mut db = PgConnection::connect(&url).await.unwrap();
        let started = Migrator::with_migrations(theirs).run(&mut db).await;
        assert!(matches!(started, Err(MigrateError::VersionMissing(_))), "{started:?}");
        // The leases of this release are in nobody's way.
        let held = "UPDATE leases SET holder = gen_random_uuid(), expires_at = 'infinity'";
        run_sql(&postgres, held.to_owned()).await;
        Store::new(&url, SOON).unwrap().migrate().await.unwrap();
    }
}

#[tokio::test]
async fn the_backup_of_a_release_is_restored_although_it_has_leases() {
    for release in releases() {
        let (folder, postgres) = recorded(&release).await;
        let (old, new) = (postgres.url(), postgres.url_of("fresh"));
        run_sql(&postgres, "CREATE DATABASE fresh".to_owned()).await;
        let file = folder.join("reeve.dump");
        let run = |verb, url| {
            reeve(&["database", verb, file.to_str().unwrap()], &[("REEVE_DATABASE_URL", url)])
        };
        let (done, said) = run("backup", &old);
        assert!(done, "{said}");
        let (done, said) = run("restore", &new);
        assert!(done && said.contains("3 plans were active"), "{said}");
        assert!(Store::new(&new, SOON).unwrap().ready().await.unwrap());
        let plans = "SELECT id, intent FROM plans";
        assert_eq!(rows(&new, plans).await, rows(&old, plans).await);
    }
}

/// Readers skip the fields that they do not know, so one that was not converted would go unnoticed.
async fn is_read_whole<T: Serialize + DeserializeOwned>(url: &str, query: &str) {
    let mut lost = Vec::new();
    for row in rows(url, query).await {
        compare(query, &row[0], &json!(T::deserialize(&row[0]).unwrap()), &mut lost);
    }
    assert!(lost.is_empty(), "{lost:#?}");
}

#[tokio::test]
async fn terms_steps_and_marks_are_read_whole() {
    for release in releases() {
        let (_folder, postgres) = recorded(&release).await;
        upgrade(&postgres).await;
        let url = postgres.url();
        is_read_whole::<Terms>(&url, "SELECT terms FROM plans").await;
        is_read_whole::<Step>(&url, "SELECT step FROM steps").await;
        is_read_whole::<Mark>(&url, "SELECT mark FROM marks").await;
    }
}

#[tokio::test]
async fn terms_and_steps_are_converted() {
    for release in early_releases() {
        let (_folder, postgres) = recorded(&release).await;
        let url = postgres.url();
        let terms = "SELECT id, terms -> 'seats' a, terms -> 'seats_only' b, terms -> 'founders' c,
                            jsonb_path_query_array(terms, '$.leavers.*.bares') d FROM plans";
        let before = rows(&url, terms).await;
        upgrade(&postgres).await;
        let terms = terms.replace(
            "terms -> 'seats_only'",
            "terms #>> '{kind,name}' IN ('change_primaries', 'replace_gone_primary')
                 OR terms #> '{kind,with}' @> '{\"kind\": \"hand_over\"}' IS TRUE",
        );
        let terms =
            terms.replace("seats", "primary_changes").replace("founders", "first_primaries");
        assert_eq!(rows(&url, &terms.replace("bares", "unreplicated_shard")).await, before);
        let mistaken = "SELECT id FROM plans WHERE terms #>> '{kind,name}' <> CASE intent ->> 'kind'
            WHEN 'create' THEN 'form' WHEN 'drill' THEN 'drill' WHEN 'rolling_restart' THEN 'restart'
            WHEN 'rotate_credential' THEN 'rotate' WHEN 'reshard' THEN 'converge' END";
        assert_eq!(rows(&url, mistaken).await, Vec::<Value>::new());
        let from_settings = rows(&url, "SELECT name FROM tokens WHERE is_from_settings").await;
        assert_eq!(from_settings, [json!(["admin"])]);
    }
}

#[tokio::test]
async fn side_tables_become_columns_and_unconfirmed_automation_becomes_shadow() {
    let (_folder, postgres) = recorded(&repository().join("tests/released/8b58f9c")).await;
    let url = postgres.url();
    let apart = "TABLE plan_waits UNION ALL TABLE node_tls
                 UNION ALL SELECT plan_id, to_jsonb(token_id) FROM plan_proposers";
    let before = rows(&url, apart).await;
    upgrade(&postgres).await;
    let columns = "SELECT * FROM (SELECT id, waiting FROM plans UNION ALL SELECT id, tls FROM nodes
                   UNION ALL SELECT id, to_jsonb(proposed_by) FROM plans) a WHERE waiting IS NOT NULL";
    assert_eq!(rows(&url, columns).await, before);

    // `legacy` was never confirmed, `queue` from the start, and `sessions` with its second version.
    let versions = "SELECT t.name, spec #>> '{failover,mode}', min(v.version)
                    FROM topology_versions v JOIN topologies t ON t.id = v.topology_id
                    WHERE t.name IN ('legacy', 'queue', 'sessions') GROUP BY 1, 2";
    let expected = json!([
        ["legacy", "shadow", 1],
        ["queue", "auto", 1],
        ["sessions", "auto", 2],
        ["sessions", "shadow", 1]
    ]);
    assert_eq!(json!(rows(&url, versions).await), expected);
    let proposed = "SELECT topology, intent ->> 'kind' kind, spec #>> '{failover,mode}'
                    FROM plans JOIN plan_shapes ON plan_id = id
                    WHERE state = 'proposed' AND intent ->> 'kind' IN ('add_replica', 'remove_replica', 'revert')";
    let expected = json!([
        ["legacy", "add_replica", "shadow"],
        ["sessions", "remove_replica", "auto"],
        ["sessions", "revert", "shadow"]
    ]);
    assert_eq!(json!(rows(&url, proposed).await), expected);
    let open =
        "SELECT id FROM findings WHERE rule = 'unconfirmed_automation' AND closed_at IS NULL";
    assert!(rows(&url, open).await.is_empty());
}

fn migration(version: i64, sql: &'static str, in_transaction: bool) -> Migration {
    let sql = sql.into_sql_str();
    Migration::new(version, "a test".into(), MigrationType::Simple, sql, !in_transaction)
}

#[tokio::test]
async fn an_upgrade_waits_for_transactions_and_nobody_waits_for_the_upgrade() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let postgres = Postgres::start(&folder.join("postgres")).await.unwrap();
    let store = Store::new(&postgres.url(), SOON).unwrap();
    store.migrate().await.unwrap();
    let connect = async || PgConnection::connect(&postgres.url()).await.unwrap();
    let (mut long, mut other) = (connect().await, connect().await);
    // An attempt that was broken off leaves an index like this one.
    run_sql(&postgres, "CREATE TABLE twice AS SELECT 1 AS n FROM generate_series(1, 2)".into())
        .await;
    let index = "CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS twice_n ON twice (n)";
    sqlx::raw_sql(index).execute(&mut other).await.unwrap_err();
    sqlx::raw_sql("DELETE FROM twice").execute(&mut other).await.unwrap();

    let mut reading = long.begin().await.unwrap();
    sqlx::query("SELECT count(*) FROM tokens").execute(&mut *reading).await.unwrap();
    let migrations = vec![
        migration(9001, "ALTER TABLE tokens ADD COLUMN later text", true),
        migration(9002, index, false),
    ];
    let pool = store.pool().clone();
    let upgrade =
        tokio::spawn(async move { apply(&pool, Migrator::with_migrations(migrations)).await });
    until("the upgrade waits", SOON, async || {
        let waiting =
            "SELECT pid FROM pg_locks WHERE relation = 'tokens'::regclass AND NOT granted";
        rows(&postgres.url(), waiting).await.pop().ok_or_else(String::new)
    })
    .await;
    // This queues behind it, and would never end if it did not step back.
    sqlx::query("SELECT count(*) FROM tokens").execute(&mut other).await.unwrap();
    assert!(!upgrade.is_finished());
    reading.rollback().await.unwrap();
    upgrade.await.unwrap().unwrap();
    let valid = "SELECT indisvalid FROM pg_index WHERE indexrelid = 'twice_n'::regclass";
    assert!(sqlx::query_scalar::<_, bool>(valid).fetch_one(&mut other).await.unwrap());
}
