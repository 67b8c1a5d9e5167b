//! Schema migrations.
//!
//! Migrations that only add are applied while other instances keep running, and those may restart
//! afterwards. [`ONE_FORMAT`] converts, so it needs all older instances stopped.

use std::time::{Duration, Instant};

use sqlx::migrate::{MigrateError, Migration, Migrator};
use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};

use super::locks::Advisory;
use super::restore::UNFINISHED_RESTORE;
use super::{RETRY_EVERY, Store, StoreError, is_outage};

static MIGRATIONS: Migrator = sqlx::migrate!();

/// The first migration that the programs of formats 1 and 2 cannot work with.
const ONE_FORMAT: i64 = 300;
/// How long a migration waits for a table lock. All other queries on the table queue behind it, so
/// it then backs off and retries.
const LOCK_TIMEOUT: &str = "1s";
/// How long to retry while the database refuses connections.
const MIGRATES_WITHIN: Duration = Duration::from_secs(20);
/// How often to log that the migration is blocked.
const SAY_EVERY: Duration = Duration::from_secs(10);

/// A database's migration status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Schema {
    pub applied: usize,
    pub missing: usize,
    /// Applied by a later release.
    pub unknown: usize,
}

impl Store {
    /// Brings the schema up to date.
    pub async fn migrate(&self) -> Result<(), StoreError> {
        apply(self.pool(), Migrator::with_migrations(MIGRATIONS.iter().cloned().collect())).await
    }

    /// Whether the database answers and has every migration that this release needs.
    pub async fn ready(&self) -> Result<bool, StoreError> {
        let applied = sqlx::query_scalar("SELECT version FROM _sqlx_migrations WHERE success");
        let applied = applied.fetch_all(self.pool()).await;
        let applied: Vec<i64> = match applied {
            // The table is missing.
            Err(error) if sqlstate(&error).as_deref() == Some("42P01") => return Ok(false),
            applied => applied?,
        };
        Ok(MIGRATIONS.iter().all(|migration| applied.contains(&migration.version)))
    }
}

/// Applies the missing migrations, however long that takes. Refused connections are retried for a
/// limited time.
pub async fn apply(pool: &PgPool, mut migrations: Migrator) -> Result<(), StoreError> {
    // A later release may have migrated already.
    migrations.set_ignore_missing(true).set_locking(false);
    let (began, mut said) = (Instant::now(), None::<Instant>);
    loop {
        match attempt(pool, &migrations).await {
            Ok(true) => return Ok(()),
            Err(error) if is_refused(&error) && began.elapsed() < MIGRATES_WITHIN => {}
            Err(error) if !is_held_up(&error) => return Err(error),
            Ok(false) | Err(_) => {
                if said.is_none_or(|at| at.elapsed() >= SAY_EVERY) {
                    tracing::info!("the schema is in use; it is updated as soon as that ends");
                    said = Some(Instant::now());
                }
            }
        }
        tokio::time::sleep(RETRY_EVERY).await;
    }
}

/// Applies what is missing. Returns false where another instance is doing so.
async fn attempt(pool: &PgPool, migrations: &Migrator) -> Result<bool, StoreError> {
    // Detached so that it is closed afterwards, which releases its locks.
    let mut connection = pool.acquire().await?.detach();
    sqlx::raw_sql("SET statement_timeout = 0").execute(&mut connection).await?;
    set_lock_timeout(&mut connection, LOCK_TIMEOUT).await?;
    // Never block on this lock: `CREATE INDEX CONCURRENTLY` would wait for the blocked query to
    // end.
    let alone: bool = sqlx::query_scalar("SELECT pg_try_advisory_lock($1)")
        .bind(Advisory::Migrations as i64)
        .fetch_one(&mut connection)
        .await?;
    if alone {
        take_over(&mut connection).await?;
        for migration in migrations.iter() {
            if migration.no_tx {
                prepare_concurrent_index(&mut connection, migration).await?;
            }
            migrations.run_direct(Some(migration.version), &mut connection, false).await?;
            set_lock_timeout(&mut connection, LOCK_TIMEOUT).await?;
        }
    }
    connection.close().await?;
    Ok(alone)
}

/// Takes over a database of format 1 or 2, unless their instances still run. This is no
/// migration, since it must come before all that are missing.
async fn take_over(connection: &mut PgConnection) -> Result<(), StoreError> {
    if !has_table(connection, "leases").await? {
        return Ok(());
    }
    // The leases in a backup are nobody's.
    if !has_table(connection, UNFINISHED_RESTORE).await? {
        let holders: Vec<String> = sqlx::query_scalar(
            "SELECT DISTINCT coalesce(i.listen || ' on ' || i.host, l.holder::text)
             FROM leases l FULL JOIN instances i ON i.id = l.holder
             WHERE (i.expires_at > clock_timestamp() OR l.holder IS NOT NULL AND l.expires_at > clock_timestamp())
               AND NOT EXISTS (SELECT FROM _sqlx_migrations WHERE version = $1) ORDER BY 1",
        )
        .bind(ONE_FORMAT)
        .fetch_all(&mut *connection)
        .await?;
        if !holders.is_empty() {
            return Err(StoreError::OlderInstances(holders));
        }
    }
    // Format 2 recorded its migrations apart. Older programs refuse to start once they find them
    // in their own table. The two statements are one transaction.
    if has_table(connection, "newer_migrations").await? {
        let merge = "INSERT INTO _sqlx_migrations SELECT * FROM newer_migrations;
                     DROP TABLE newer_migrations";
        sqlx::raw_sql(merge).execute(connection).await?;
    }
    Ok(())
}

pub(super) async fn has_table(
    connection: &mut PgConnection,
    name: &str,
) -> Result<bool, sqlx::Error> {
    sqlx::query_scalar("SELECT to_regclass($1) IS NOT NULL").bind(name).fetch_one(connection).await
}

/// Prepares for `CREATE INDEX CONCURRENTLY`, the only kind of migration without a transaction. It
/// blocks no other query, so the lock time-out is lifted. Drops the invalid index that an
/// interrupted attempt leaves behind.
async fn prepare_concurrent_index(
    connection: &mut PgConnection,
    migration: &Migration,
) -> Result<(), MigrateError> {
    set_lock_timeout(connection, "0").await?;
    let broken: Vec<String> = sqlx::query_scalar(
        "SELECT quote_ident(c.relname) FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid
         WHERE NOT i.indisvalid AND c.relnamespace = current_schema()::regnamespace",
    )
    .fetch_all(&mut *connection)
    .await?;
    for index in broken.iter().filter(|index| migration.sql.as_str().contains(*index)) {
        let drop = AssertSqlSafe(format!("DROP INDEX CONCURRENTLY {index}"));
        sqlx::raw_sql(drop).execute(&mut *connection).await?;
    }
    Ok(())
}

async fn set_lock_timeout(connection: &mut PgConnection, to: &str) -> Result<(), sqlx::Error> {
    let set = sqlx::query("SELECT set_config('lock_timeout', $1, false)").bind(to);
    set.execute(connection).await.map(drop)
}

/// How the migrations that a database has compare with those of this release.
pub(super) fn compare(applied: &[i64]) -> Schema {
    let known: Vec<i64> = MIGRATIONS.iter().map(|migration| migration.version).collect();
    let missing = known.iter().filter(|version| !applied.contains(version)).count();
    let unknown = applied.iter().filter(|version| !known.contains(version)).count();
    Schema { applied: applied.len(), missing, unknown }
}

fn cause(error: &StoreError) -> Option<&sqlx::Error> {
    match error {
        StoreError::Database(cause)
        | StoreError::Migrate(
            MigrateError::Execute(cause) | MigrateError::ExecuteMigration(cause, _),
        ) => Some(cause),
        _ => None,
    }
}

fn is_refused(error: &StoreError) -> bool {
    cause(error).is_some_and(is_outage)
}

/// Whether a lock was not granted in time (55P03), or there was a deadlock (40P01).
fn is_held_up(error: &StoreError) -> bool {
    let state = cause(error).and_then(sqlstate);
    matches!(state.as_deref(), Some("55P03" | "40P01"))
}

fn sqlstate(error: &sqlx::Error) -> Option<String> {
    error.as_database_error()?.code().map(|code| code.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What would keep others from a table until all its rows were read or written, and what to do
    /// instead.
    fn holds_up(migration: &str) -> Vec<(&str, &'static str)> {
        let code = migration.lines().map(|line| line.split("--").next().unwrap_or_default());
        let code = code.collect::<Vec<_>>().join(" ").to_lowercase();
        let words = |text: &str| {
            text.split_whitespace().filter(|word| *word != "unlogged").collect::<Vec<_>>().join(" ")
        };
        let new: Vec<String> = words(&code)
            .split("create table ")
            .skip(1)
            .filter_map(|rest| Some(rest.split([' ', '(']).next()?.to_owned()))
            .collect();
        let judge = |statement: &'_ str| {
            let text = words(&statement.to_lowercase());
            let on = if text.starts_with("create") { " on " } else { "alter table " };
            let table = text.split(on).nth(1)?.split([' ', '(']).next()?.to_owned();
            let has = |words: &str| text.contains(words);
            if new.contains(&table) || text.starts_with("create table") {
                None
            } else if has(" index ") && !has(" index concurrently if not exists ") {
                Some(
                    "CREATE INDEX CONCURRENTLY IF NOT EXISTS, alone in a file that begins with `-- no-transaction`",
                )
            } else if [" check ", " references ", " add constraint "].iter().any(|word| has(word))
                && !has(" not valid")
            {
                Some("add the constraint by itself, as NOT VALID")
            } else if has("alter column") && has(" type ") {
                Some("add another column")
            } else {
                None
            }
        };
        migration.split(';').filter_map(|part| Some((part, judge(part)?))).collect()
    }

    #[test]
    fn no_migration_keeps_others_from_a_table_for_long() {
        // Those before are applied while no instance runs.
        for migration in MIGRATIONS.iter().filter(|migration| migration.version >= ONE_FORMAT + 20)
        {
            let found = holds_up(migration.sql.as_str());
            assert!(found.is_empty(), "{}: {found:?}", migration.description);
        }
    }

    #[test]
    fn what_keeps_others_from_a_table_is_recognised() {
        for long in [
            "CREATE UNIQUE INDEX events_by_type ON events (type);",
            "ALTER TABLE plans\n  ADD CHECK (state <> 'x');",
            "-- Why.\nALTER TABLE tokens ALTER COLUMN name SET DATA TYPE varchar;",
        ] {
            assert_eq!(holds_up(long).len(), 1, "{long}");
        }
        for short in [
            "ALTER TABLE tokens ADD COLUMN nodes jsonb NOT NULL DEFAULT '{}';",
            "-- no-transaction\nCREATE INDEX CONCURRENTLY IF NOT EXISTS by_type ON events (type);",
            "CREATE TABLE places (id uuid PRIMARY KEY); CREATE INDEX place ON places (id);",
        ] {
            assert_eq!(holds_up(short), vec![], "{short}");
        }
    }
}
