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
pub mod backups;
mod columns;
pub mod copies;
pub mod credential_networks;
pub mod credentials;
pub mod decisions;
pub mod deliveries;
mod discovery;
pub mod drills;
mod event_pages;
pub mod examine;
pub mod findings;
mod folder_requests;
mod generated_credentials;
pub mod history;
pub mod hosts;
pub mod idempotency;
pub mod instances;
pub mod journal;
mod key_reports;
pub mod key_rotation;
pub mod leases;
mod locks;
pub mod marks;
pub mod migrations;
mod neighbours;
pub mod nodes;
pub mod notifications;
mod observation_format;
pub mod observations;
mod ownership;
pub mod plan_creation;
mod plan_displacement;
pub mod plan_states;
pub mod plans;
pub mod pool_loans;
pub mod pools;
pub mod predictions;
pub mod repositories;
pub mod restore;
pub mod retention;
mod rewrite_clearances;
pub mod rollouts;
mod sealing_key;
pub mod secret_key;
pub mod steps;
pub mod timelines;
pub mod tokens;
pub mod topologies;
pub mod topology_creation;
mod topology_deletion;
mod topology_nodes;
pub mod webhooks;
mod writable_host;

use std::borrow::Cow;
use std::sync::Arc;
use std::time::{Duration, Instant};

use sqlx::postgres::{PgDatabaseError, PgPoolOptions, PgSeverity};
use sqlx::{AssertSqlSafe, Connection, PgPool, Row};
use tokio::sync::OnceCell;
use tokio::time::timeout;
use uuid::Uuid;

use crate::domain::model::refusal::Refusal;
use hosts::{ANSWERS_WITHIN, read_only, stalled, takes_writes};

/// Has Cargo expand the queries anew when `scripts/sqlx.sh` names a folder for what they describe.
const _: Option<&str> = option_env!("SQLX_OFFLINE_DIR");

/// The pause between two attempts to reach a database that does not answer.
const RETRY_EVERY: Duration = Duration::from_millis(500);
/// A few statements have ended or timed out by then, unless their connection is dead.
pub const STALLED_AFTER: Duration = Duration::from_secs(20);

/// The database. Cheap to clone.
#[derive(Clone)]
pub struct Store {
    pool: PgPool,
    /// One connection reserved for heartbeats and leases, which must not queue behind other
    /// queries.
    lease_pool: PgPool,
    installation: Arc<OnceCell<Uuid>>,
    /// It may name several hosts.
    url: Arc<str>,
}

/// Shows nothing of the URL, which has the password.
impl std::fmt::Debug for Store {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Store")
    }
}

#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    #[error(
        "a pooler lends its connections by transaction, which breaks notifications and time-outs: put it in session mode (`pool_mode = session`), or connect directly"
    )]
    TransactionPooler,
    /// What was asked for contradicts what is stored.
    #[error(transparent)]
    Refused(#[from] Refusal),
    #[error("the database failed")]
    Database(#[from] sqlx::Error),
    #[error("migrating the database failed")]
    Migrate(#[from] sqlx::migrate::MigrateError),
    #[error(
        "instances of an earlier release still run ({}), and cannot run beside this one: nothing was changed. Stop them all and try again; one that was killed counts as running for REEVE_LEASE_TTL_MS", .0.join(", ")
    )]
    OlderInstances(Vec<String>),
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
    /// Whether the database is unusable for any query. Class 57P is operator intervention
    /// (shutdown, crash recovery), class 08 a broken connection, class 53 a lack of disk, memory or
    /// connections, and 25006 a database that is read-only after a failover.
    #[must_use]
    pub fn is_outage(&self) -> bool {
        let broken = matches!(self, Self::Database(error) if is_outage(error));
        broken || self.sqlstate().is_some_and(|c| is_lost(&c))
    }

    /// Whether another transaction was in the way, so a retry may succeed: a lock time-out (55P03),
    /// a statement or transaction time-out (57014, 25P03), or a deadlock or conflict (class 40).
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let state = self.sqlstate();
        state.is_some_and(|c| matches!(&*c, "55P03" | "57014" | "25P03") || c.starts_with("40"))
    }

    /// Whether the database cannot represent a value, such as an out-of-range year (class 22: data
    /// exception).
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
            | Self::TransactionPooler
            | Self::OlderInstances(_)
            | Self::WrongSecretKey => None,
        }
    }
}

impl Store {
    /// Does not connect yet: the first query does.
    ///
    /// An instance that freezes inside a transaction keeps its locks. So idle transactions and lock
    /// waits time out after a third of the lease TTL, but at least two seconds, since a busy
    /// machine may pause a process that long.
    pub fn new(url: &str, lease_ttl: Duration) -> Result<Self, StoreError> {
        let third = format!("{}ms", (lease_ttl / 3).max(Duration::from_secs(2)).as_millis());
        let all = hosts::urls_of_hosts(url)
            .iter()
            .map(|url| hosts::options(url))
            .collect::<Result<Vec<_>, _>>();
        let options = all?.swap_remove(0);
        // A hung statement must not block its caller for ever. JIT is off because all queries are
        // short, and PostgreSQL would spend a second compiling those it expects many rows from, as
        // with unanalysed tables. Custom plans are worth their planning time: a generic plan would
        // read millions of rows for some filters, and so would an incremental sort over a partly
        // matching index.
        //
        // The server does not learn of connections that Reeve gives up while the network is down, or that die with its
        // host. Without early keepalives they would fill `max_connections` for two hours.
        let settings = format!(
            "SET statement_timeout = '15s'; SET lock_timeout = '{third}';
             SET idle_in_transaction_session_timeout = '{third}'; SET jit = off;
             SET plan_cache_mode = force_custom_plan; SET enable_incremental_sort = off;
             SET tcp_keepalives_idle = 15; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 6"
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
                // `takes_writes` replaces the default ping, and tests the connection just as well.
                .test_before_acquire(false)
                .before_acquire(|connection, _| Box::pin(takes_writes(connection)))
                // sqlx pings a returned connection without a time limit. One whose query was given
                // up would keep its place in the pool for as long as it stays silent.
                .after_release(|connection, _| {
                    Box::pin(async move {
                        timeout(ANSWERS_WITHIN, connection.ping())
                            .await
                            .map_err(|_| stalled())??;
                        Ok(true)
                    })
                })
                .connect_lazy_with(options)
        };
        let installation = Arc::default();
        Ok(Self {
            pool: pool(15, options.clone()),
            lease_pool: pool(1, options),
            installation,
            url: url.into(),
        })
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

    /// Connects directly first: a pool retries refused connections and then reports only a
    /// time-out.
    async fn connect_once(&self) -> Result<(), StoreError> {
        self.choose_host().await?;
        let options = self.pool.connect_options();
        let mut first = hosts::connect_to_writable(&options).await?;
        let mut second = hosts::connect_to_writable(&options).await?;
        let mut processes = Vec::new();
        for _ in 0..2 {
            for connection in [&mut first, &mut second] {
                let row = sqlx::raw_sql("SELECT pg_backend_pid()").fetch_one(connection).await?;
                processes.push(row.try_get::<i32, _>(0)?);
            }
        }
        // Each connection has to have a server process of its own, and keep it.
        if processes[0] == processes[1] || processes[..2] != processes[2..] {
            return Err(StoreError::TransactionPooler);
        }
        tokio::try_join!(first.close(), second.close())?;
        self.pool.acquire().await?;
        Ok(())
    }

    /// This installation's unique id. It survives a restore.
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

/// Gives up work on the database after `limit`, which rolls back an open transaction. Every
/// background task needs this: if a connection is dropped silently, as in a failover of the
/// database, its query gets neither an answer nor an error, and sqlx offers no TCP keepalive.
pub fn within<T>(
    limit: Duration,
    work: impl Future<Output = Result<T, StoreError>>,
) -> impl Future<Output = Result<T, StoreError>> {
    let work = Box::pin(work);
    async move { timeout(limit, work).await.map_err(|_| stalled())? }
}

/// The root cause of an error.
fn innermost(error: &dyn std::error::Error) -> String {
    error.source().map_or_else(|| error.to_string(), innermost)
}

fn is_lost(sqlstate: &str) -> bool {
    ["57P", "08", "53", "25006"].iter().any(|class| sqlstate.starts_with(class))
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
