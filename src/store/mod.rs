//! Postgres through sqlx: the only state that instances share.
//!
//! There is a file for each family of tables. [`locks`] says in which order transactions lock rows,
//! [`journal`] how events are written, and [`leases`] how an instance proves that it still keeps a
//! topology.
//!
//! There is no trait around the store. Row locks, transactions and constraints are its logic, and a
//! second implementation could only pretend to have them; tests use a real database.
//!
//! To add a query, write it in the file of its tables and run `make sqlx`.

pub mod access;
pub mod audit;
mod columns;
pub mod credential_networks;
pub mod credentials;
pub mod decisions;
pub mod deliveries;
mod discovery;
pub mod drills;
mod event_pages;
pub mod examine;
pub mod findings;
pub mod history;
pub mod idempotency;
pub mod instances;
pub mod journal;
pub mod key_rotation;
pub mod leases;
mod locks;
mod marks;
pub mod migrations;
pub mod nodes;
pub mod notifications;
mod observation_format;
pub mod observations;
pub mod plan_creation;
mod plan_displacement;
pub mod plan_states;
pub mod plans;
pub mod predictions;
pub mod restore;
pub mod retention;
pub mod rollouts;
mod sealing_key;
pub mod secret_key;
pub mod steps;
pub mod tokens;
pub mod topologies;
pub mod topology_creation;
mod topology_deletion;
mod topology_nodes;
pub mod webhooks;

use std::borrow::Cow;
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use sqlx::postgres::{PgConnectOptions, PgDatabaseError, PgPoolOptions, PgSeverity};
use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};
use tokio::sync::OnceCell;
use tokio::time::timeout;
use uuid::Uuid;

use crate::domain::model::refusal::Refusal;

/// The pause between two attempts to reach a database that does not answer.
const RETRY_EVERY: Duration = Duration::from_millis(500);
/// How long the database may take to let a connection in.
const ANSWERS_WITHIN: Duration = Duration::from_secs(5);

/// The database. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Store {
    pool: PgPool,
    /// Its one connection is for heartbeats and leases alone, which must not wait until another
    /// query is done.
    lease_pool: PgPool,
    installation: Arc<OnceCell<Uuid>>,
}

#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// What was asked for contradicts what is stored.
    #[error(transparent)]
    Refused(#[from] Refusal),
    #[error("the database failed")]
    Database(#[from] sqlx::Error),
    #[error("migrating the database failed")]
    Migrate(#[from] sqlx::migrate::MigrateError),
    #[error("{table}.{column} holds something that this version cannot read")]
    Inconsistent { table: &'static str, column: &'static str, source: serde_json::Error },
    /// A row was not as the caller had read it; nothing was written.
    #[error("{0} changed in the meantime")]
    Changed(&'static str),
    /// Another instance may keep the topology by now; nothing was written.
    #[error("the lease of the topology is lost")]
    LeaseLost,
    #[error("what is stored was sealed with another REEVE_SECRET_KEY than this instance has")]
    WrongSecretKey,
}

impl StoreError {
    /// Whether the database itself cannot be used, whatever it is asked. Class 57P is operator
    /// intervention (shutdown, crash recovery), class 08 a broken connection, class 53 a lack of disk, memory or
    /// connections, 25006 a database that takes no writes any more, since another one has taken over from it.
    #[must_use]
    pub fn is_outage(&self) -> bool {
        let broken = matches!(self, Self::Database(error) if is_outage(error));
        broken || self.sqlstate().is_some_and(|c| is_lost(&c))
    }

    /// Whether another transaction was in the way, so that the same may well succeed a moment
    /// later: a lock was not granted in time (55P03), a statement or a transaction took too long
    /// (57014, 25P03), or there was a deadlock or a conflict (class 40).
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let state = self.sqlstate();
        state.is_some_and(|c| matches!(&*c, "55P03" | "57014" | "25P03") || c.starts_with("40"))
    }

    /// Whether a value was one that the database cannot hold, such as a year before time began
    /// (class 22: data exception).
    #[must_use]
    pub fn is_out_of_range(&self) -> bool {
        self.sqlstate().is_some_and(|c| c.starts_with("22"))
    }

    /// The code of the database's error (appendix A of PostgreSQL's manual).
    #[must_use]
    pub fn sqlstate(&self) -> Option<Cow<'_, str>> {
        match self {
            Self::Database(sqlx::Error::Database(e)) => e.code(),
            Self::Database(_)
            | Self::Refused(_)
            | Self::Migrate(_)
            | Self::Inconsistent { .. }
            | Self::Changed(_)
            | Self::LeaseLost
            | Self::WrongSecretKey => None,
        }
    }
}

impl Store {
    /// Does not connect yet: the first query does.
    ///
    /// An instance that freezes in the middle of a transaction keeps its locks. The database
    /// therefore ends a transaction that is idle for a third of a lease's time, and nobody waits
    /// longer than that for a lock. It is never less than two seconds, for which a busy machine may
    /// pause a process.
    pub fn new(url: &str, lease_ttl: Duration) -> Result<Self, StoreError> {
        let third = format!("{}ms", (lease_ttl / 3).max(Duration::from_secs(2)).as_millis());
        // PgBouncer refuses parameters at the start that it does not track, so that they are set afterwards.
        let options = url.parse::<PgConnectOptions>()?.extra_float_digits(None);
        // A statement that hangs must not hold up for ever whoever waits for it. All queries are short: PostgreSQL
        // would spend a second on compiling those for which it expects many rows, as it does of tables that it has not
        // analysed yet. What a filter leaves out matters more than the time to plan: one plan for all filters would
        // read millions of rows for some, and so would sorting what an index has in half of the order.
        let settings = format!(
            "SET statement_timeout = '15s'; SET lock_timeout = '{third}';
             SET idle_in_transaction_session_timeout = '{third}'; SET jit = off;
             SET plan_cache_mode = force_custom_plan; SET enable_incremental_sort = off"
        );
        let settings: Arc<str> = settings.into();
        let pool = |connections, options| {
            let settings = settings.clone();
            PgPoolOptions::new()
                .max_connections(connections)
                .acquire_timeout(ANSWERS_WITHIN)
                .after_connect(move |connection, _| {
                    let settings = settings.clone();
                    Box::pin(async move {
                        sqlx::raw_sql(AssertSqlSafe(&*settings)).execute(&mut *connection).await?;
                        if takes_writes(connection).await? { Ok(()) } else { Err(read_only()) }
                    })
                })
                // This is what it would be tried with otherwise, and says as much.
                .test_before_acquire(false)
                .before_acquire(|connection, _| Box::pin(takes_writes(connection)))
                .connect_lazy_with(options)
        };
        let installation = Arc::default();
        Ok(Self { pool: pool(16, options.clone()), lease_pool: pool(1, options), installation })
    }

    /// Waits until the database answers, but not longer than this. It may start at the same time as
    /// Reeve.
    pub async fn reach(&self, within: Duration) -> Result<(), StoreError> {
        let (began, mut told) = (Instant::now(), None);
        loop {
            let error = match self.connect_once().await {
                Ok(()) => return Ok(()),
                Err(error) => error,
            };
            if !error.is_outage() || began.elapsed() >= within {
                return Err(error);
            }
            let cause = innermost(&error);
            if told.as_ref() != Some(&cause) {
                let options = self.pool.connect_options();
                let (host, port) = (options.get_host(), options.get_port());
                tracing::warn!("waiting for the database at {host}:{port}: {cause}");
                told = Some(cause);
            }
            tokio::time::sleep(RETRY_EVERY).await;
        }
    }

    /// A pool that is refused connections goes on trying, and then says only that it took too long.
    async fn connect_once(&self) -> Result<(), StoreError> {
        let options = self.pool.connect_options();
        let connecting = timeout(ANSWERS_WITHIN, PgConnection::connect_with(&options));
        let mut connection = connecting.await.map_err(|_| sqlx::Error::PoolTimedOut)??;
        if !takes_writes(&mut connection).await? {
            return Err(read_only().into());
        }
        connection.close().await?;
        self.pool.acquire().await?;
        Ok(())
    }

    /// What tells this installation from others. It stays the same, also after a restore.
    pub async fn installation(&self) -> Result<Uuid, StoreError> {
        let read = || sqlx::query_scalar!("SELECT id FROM installation").fetch_one(&self.pool);
        Ok(*self.installation.get_or_try_init(read).await?)
    }

    #[must_use]
    pub fn pool(&self) -> &PgPool {
        &self.pool
    }

    pub async fn close(&self) {
        self.lease_pool.close().await;
        self.pool.close().await;
    }
}

/// What lies at the bottom of an error.
fn innermost(error: &dyn std::error::Error) -> String {
    error.source().map_or_else(|| error.to_string(), innermost)
}

fn is_lost(sqlstate: &str) -> bool {
    ["57P", "08", "53", "25006"].iter().any(|class| sqlstate.starts_with(class))
}

/// Whether a connection leads to a database that can be written to. After a failover of a managed database it may lead
/// to the former primary, and is closed then.
async fn takes_writes(connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
    let answer = sqlx::query_scalar::<_, String>("SHOW transaction_read_only");
    Ok(answer.persistent(false).fetch_one(connection).await? == "off")
}

fn read_only() -> sqlx::Error {
    let why = "the database takes no writes: it is a replica, or read-only";
    sqlx::Error::Io(io::Error::new(io::ErrorKind::ReadOnlyFilesystem, why))
}

fn is_outage(error: &sqlx::Error) -> bool {
    // On a full disk, PostgreSQL 15 ends new sessions with an "internal error".
    if let Some(error) =
        error.as_database_error().and_then(|e| e.try_downcast_ref::<PgDatabaseError>())
    {
        return error.code() == "XX000" && error.severity() == PgSeverity::Fatal;
    }
    matches!(
        error,
        sqlx::Error::Io(_)
            | sqlx::Error::Tls(_)
            | sqlx::Error::PoolTimedOut
            | sqlx::Error::PoolClosed
            | sqlx::Error::WorkerCrashed
    )
}
