//! Queries for `reeve doctor`, `backup` and `restore`. The database may be empty, from another
//! release, read-only or unhealthy, so they use a dedicated connection without session settings.

use std::io;
use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use sqlx::migrate::Migrate as _;
use sqlx::{ConnectOptions as _, PgConnection};
use tokio::time::timeout;

use super::hosts::ANSWERS_WITHIN;
use super::migrations::Schema;
use super::secret_key::SecretKeys;
use super::{StoreError, migrations};

/// A connection to a database of unknown contents.
pub struct Examined {
    connection: PgConnection,
    /// The server's host and port, or its socket path.
    pub place: String,
}

/// Facts about the PostgreSQL server.
#[derive(Debug, Clone, PartialEq)]
pub struct ServerFacts {
    /// Such as `15.14`.
    pub version: String,
    /// Such as 15.
    pub major: u32,
    pub database: String,
    pub encoding: String,
    pub takes_writes: bool,
    pub max_connections: i32,
    /// Connections that are open, not counting this one.
    pub connections: i64,
    /// The server's time, and how long the answer took.
    pub time: DateTime<Utc>,
    pub took: Duration,
}

/// A transaction that has been open for long.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LongTransaction {
    pub pid: i32,
    pub client: String,
    pub hours: i64,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableSize {
    pub name: String,
    pub bytes: i64,
    /// As the server estimates it.
    pub rows: i64,
    pub dead_rows: i64,
}

/// How many secrets are stored, and how many of them the given keys decrypt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StoredSecrets {
    pub stored: usize,
    pub opened: usize,
}

/// A summary of a Reeve database, for display.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contents {
    pub topologies: i64,
    pub newest_event: i64,
    pub newest_at: Option<DateTime<Utc>>,
}

impl Contents {
    /// How many topologies there are, in words.
    #[must_use]
    pub fn topologies(&self) -> String {
        match self.topologies {
            1 => "1 topology".to_owned(),
            n => format!("{n} topologies"),
        }
    }
}

impl Examined {
    pub async fn connect(url: &str) -> Result<Self, StoreError> {
        let options = super::hosts::options(&super::hosts::writable_url(url).await)?;
        let place = match options.get_socket() {
            Some(socket) => socket.display().to_string(),
            None => format!("{}:{}", options.get_host(), options.get_port()),
        };
        let connecting = timeout(ANSWERS_WITHIN, options.connect());
        let late = || io::Error::new(io::ErrorKind::TimedOut, format!("{place} does not answer"));
        let connection = connecting.await.map_err(|_| sqlx::Error::Io(late()))??;
        Ok(Self { connection, place })
    }

    pub async fn server(&mut self) -> Result<ServerFacts, StoreError> {
        let asked = Instant::now();
        let time = sqlx::query_scalar!("SELECT clock_timestamp() AS \"time!\"");
        let time = time.fetch_one(&mut self.connection).await?;
        let took = asked.elapsed();
        let row = sqlx::query!(
            "SELECT current_setting('server_version') AS \"version!\",
                    current_setting('server_version_num')::integer / 10000 AS \"major!\",
                    current_database()::text AS \"database!\",
                    current_setting('server_encoding') AS \"encoding!\",
                    current_setting('transaction_read_only') = 'off' AS \"takes_writes!\",
                    current_setting('max_connections')::integer AS \"max_connections!\",
                    (SELECT count(*) FROM pg_stat_activity
                     WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()) AS \"connections!\""
        )
        .fetch_one(&mut self.connection)
        .await?;
        Ok(ServerFacts {
            version: row.version.split(' ').next().unwrap_or_default().to_owned(),
            major: u32::try_from(row.major).unwrap_or_default(),
            database: row.database,
            encoding: row.encoding,
            takes_writes: row.takes_writes,
            max_connections: row.max_connections,
            connections: row.connections,
            time,
            took,
        })
    }

    /// Transactions on this database that have been open for more than an hour.
    pub async fn long_transactions(&mut self) -> Result<Vec<LongTransaction>, StoreError> {
        let long = sqlx::query_as!(
            LongTransaction,
            "SELECT pid AS \"pid!\", coalesce(nullif(application_name, ''), usename, '') AS \"client!\",
                    (extract(epoch FROM clock_timestamp() - xact_start) / 3600)::bigint AS \"hours!\"
             FROM pg_stat_activity
             WHERE datname = current_database() AND xact_start < clock_timestamp() - interval '1 hour'
               AND backend_type = 'client backend'
             ORDER BY xact_start LIMIT 3"
        );
        Ok(long.fetch_all(&mut self.connection).await?)
    }

    /// The migration status; `None` if the database has no migrations table.
    pub async fn schema(&mut self) -> Result<Option<Schema>, StoreError> {
        if !migrations::has_table(&mut self.connection, "_sqlx_migrations").await? {
            return Ok(None);
        }
        let applied = self.connection.list_applied_migrations("_sqlx_migrations").await?;
        let applied: Vec<i64> = applied.iter().map(|migration| migration.version).collect();
        Ok(Some(migrations::compare(&applied)))
    }

    /// The names of some tables, views and the like that are neither the system's nor of an extension.
    pub async fn relations(&mut self) -> Result<Vec<String>, StoreError> {
        let names = sqlx::query_scalar!(
            "SELECT c.relname::text AS \"name!\" FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'
               AND c.relkind IN ('r', 'p', 'v', 'm', 'f', 'S')
               AND NOT EXISTS (SELECT 1 FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                               AND d.objid = c.oid AND d.deptype = 'e')
             ORDER BY c.relkind <> 'r', c.relname LIMIT 4"
        );
        Ok(names.fetch_all(&mut self.connection).await?)
    }

    /// The schema in which tables are created; `None` if `search_path` names none that exists.
    pub async fn current_schema(&mut self) -> Result<Option<String>, StoreError> {
        let schema = sqlx::query_scalar("SELECT current_schema()::text");
        Ok(schema.fetch_one(&mut self.connection).await?)
    }

    /// The largest tables, with their indexes.
    pub async fn tables(&mut self) -> Result<Vec<TableSize>, StoreError> {
        let tables = sqlx::query_as!(
            TableSize,
            "SELECT c.relname::text AS \"name!\", pg_total_relation_size(c.oid) AS \"bytes!\",
                    greatest(c.reltuples, 0)::bigint AS \"rows!\", coalesce(s.n_dead_tup, 0) AS \"dead_rows!\"
             FROM pg_class c LEFT JOIN pg_stat_user_tables s ON s.relid = c.oid
             WHERE c.relkind = 'r' AND c.relnamespace = current_schema()::regnamespace
             ORDER BY 2 DESC LIMIT 8"
        );
        Ok(tables.fetch_all(&mut self.connection).await?)
    }

    /// Counts the stored secrets, and those that these keys decrypt.
    pub async fn secrets(
        &mut self,
        keys: Option<&SecretKeys>,
    ) -> Result<StoredSecrets, StoreError> {
        let rows = sqlx::query!(
            "SELECT name AS \"name!\", nonce AS \"nonce!\", ciphertext AS \"sealed!\" FROM credentials
             UNION ALL SELECT 'webhook:' || id, nonce, secret FROM webhooks
             UNION ALL SELECT 'repository:' || name, nonce, secret FROM repositories"
        );
        let rows = rows.fetch_all(&mut self.connection).await?;
        let opens = |keys: &SecretKeys| {
            rows.iter().filter(|row| keys.open(&row.name, &row.nonce, &row.sealed).is_ok()).count()
        };
        Ok(StoredSecrets { stored: rows.len(), opened: keys.map_or(0, opens) })
    }

    /// The topologies whose nodes nobody has looked at for a minute.
    pub async fn unwatched(&mut self) -> Result<Vec<String>, StoreError> {
        let names = sqlx::query_scalar!(
            "SELECT name FROM topologies
             WHERE coalesce(observed_at, created_at) < clock_timestamp() - interval '1 minute' ORDER BY name"
        );
        Ok(names.fetch_all(&mut self.connection).await?)
    }

    pub async fn contents(&mut self) -> Result<Contents, StoreError> {
        let row = sqlx::query!(
            "SELECT (SELECT count(*) FROM topologies) AS \"topologies!\",
                    (SELECT coalesce(max(id), 0) FROM events) AS \"newest_event!\",
                    (SELECT at FROM events ORDER BY id DESC LIMIT 1) AS newest_at"
        );
        let row = row.fetch_one(&mut self.connection).await?;
        let (topologies, newest_event) = (row.topologies, row.newest_event);
        Ok(Contents { topologies, newest_event, newest_at: row.newest_at })
    }

    /// Updates the planner statistics, so that queries get good plans right away.
    pub async fn analyze(&mut self) -> Result<(), StoreError> {
        sqlx::raw_sql("ANALYZE").execute(&mut self.connection).await?;
        Ok(())
    }
}
