//! `reeve database restore`: loads a backup into an empty database and prepares it for use.

use std::fmt::{self, Display, Formatter};
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use chrono::{DateTime, SecondsFormat, TimeDelta, Utc};

use super::postgres_client::{Client, ClientError};
use crate::domain::model::id::PlanId;
use crate::store::examine::{Contents, Examined};
use crate::store::restore::UNFINISHED_RESTORE;
use crate::store::{Store, StoreError};

/// What files of `pg_dump --format=custom` begin with.
const MAGIC: &[u8; 5] = b"PGDMP";

#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    #[error("the database (REEVE_DATABASE_URL, or the private one) cannot be used: {0}")]
    Store(#[from] StoreError),
    #[error(
        "the database {database} is not empty, it has tables such as {}: nothing was changed. Make a new one (`sudo -u postgres createdb --owner reeve NAME`), and name it in REEVE_DATABASE_URL or as `database_url` in reeve.toml; for a private PostgreSQL, move its folder `postgres` away. Reeve must not run meanwhile (systemctl stop reeve.path reeve)", .there.join(", ")
    )]
    NotEmpty { database: String, there: Vec<String> },
    #[error("{} is no backup of Reeve's database, as `reeve database backup` writes it", .0.display())]
    NoBackup(PathBuf),
    #[error(
        "the backup has its tables in the schema {0}, which this connection does not use: nothing was changed. Create that schema for Reeve's user, and put it first in `search_path`, as it was for the backup"
    )]
    OtherSchema(String),
    #[error("{} cannot be read: {source}", path.display())]
    File { path: PathBuf, source: std::io::Error },
    #[error("nothing was changed: {0}")]
    Client(#[from] ClientError),
    #[error(
        "nothing was changed. With the backup's extensions, {whole}\nWithout them, {without}\nIf only a superuser may create them, have one do that in the new database first"
    )]
    NeitherWay { whole: ClientError, without: ClientError },
    #[error(
        "the backup was loaded, but the restore did not finish: {0}. Reeve finishes it when it starts; the manual has the other steps (operations.md, \"Backup and restore\")"
    )]
    Unfinished(StoreError),
}

/// What was put back.
#[derive(Debug)]
pub struct Restored {
    pub contents: Contents,
    /// The time of the restore, by the database's clock. Older tokens may have been revoked after
    /// the backup.
    pub at: DateTime<Utc>,
    /// The plans that were active.
    pub paused: Vec<PlanId>,
}

impl Display for Restored {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let verb = if self.contents.topologies == 1 { "is" } else { "are" };
        write!(f, "{} {verb} back", self.contents.topologies())?;
        if let Some(at) = self.contents.newest_at {
            write!(f, ", and all events up to {}", at.format("%F %T UTC"))?;
        }
        // Round up to the next second, so that no token is missed.
        let before = (self.at + TimeDelta::seconds(1)).to_rfc3339_opts(SecondsFormat::Secs, true);
        write!(
            f,
            ".

Before you start Reeve, with the same settings as for this command:
  1. Tokens that were revoked after the backup are valid again. Void them all:
     reeve revoke-tokens --before {before}
     If applications ask Reeve for their primary, add --keep-viewers, or they are locked out.
     That voids REEVE_ADMIN_TOKEN too. For a new admin's token: reeve new-admin
  2. See whether REEVE_SECRET_KEY opens the passwords of the backup (that no instance runs is expected now):
     reeve doctor
Afterwards:
  3. Reeve does not know of members that were added or replaced since the backup. Where there were any:
     reeve accept-drift for a cluster. Otherwise save the spec (reeve get), reeve forget, and adopt the
     present primary; then apply the saved spec with the present nodes, or its failover mode, users and zones are gone"
        )?;
        let paused = match self.paused.len() {
            0 => return Ok(()),
            1 => "1 plan was active in the backup and is".to_owned(),
            n => format!("{n} plans were active in the backup and are"),
        };
        write!(
            f,
            "
  4. {paused} paused, since the nodes may be further.
     Look at each, then resume or cancel it: reeve plans --state paused"
        )
    }
}

/// Loads a backup in one transaction, and prepares the database for use.
pub async fn load(url: &str, file: &Path) -> Result<Restored, RestoreError> {
    let mut database = Examined::connect(url).await?;
    let server = database.server().await?;
    let mut there = database.relations().await?;
    there.retain(|table| table != UNFINISHED_RESTORE);
    if !there.is_empty() {
        return Err(RestoreError::NotEmpty { database: server.database, there });
    }
    let client = Client::find("pg_restore", url, server.major)?;
    let archive = Archive::read(&client, file).await?;
    if database.current_schema().await?.as_ref() != Some(&archive.schema) {
        return Err(RestoreError::OtherSchema(archive.schema));
    }
    let store = Store::new(url, Duration::from_secs(30))?;
    store.begin_restore().await?;
    if let Err(error) = archive.load(&client).await {
        // If this fails too, the next restore or start removes the table.
        let _ = store.end_restore().await;
        return Err(error);
    }
    prepare(store, database).await.map_err(RestoreError::Unfinished)
}

/// Migrates a database that was just loaded, and pauses its plans.
async fn prepare(store: Store, mut database: Examined) -> Result<Restored, StoreError> {
    database.analyze().await?;
    // The backup may be of an earlier release.
    store.migrate().await?;
    let contents = database.contents().await?;
    let paused = store.finish_restore().await?.unwrap_or_default();
    let at = database.server().await?.time;
    store.close().await;
    Ok(Restored { contents, at, paused })
}

/// A file that is known to be a backup of Reeve's database.
struct Archive {
    /// As an argument for `pg_restore`.
    path: String,
    /// The schema that holds Reeve's tables.
    schema: String,
    /// The output of `pg_restore --list`, with lines such as `215; 1259 16385 TABLE public plans reeve`.
    entries: String,
}

impl Archive {
    async fn read(client: &Client, file: &Path) -> Result<Self, RestoreError> {
        let failed = |source| RestoreError::File { path: file.to_owned(), source };
        let mut begin = Vec::new();
        let opened = File::open(file).map_err(failed)?;
        opened.take(MAGIC.len() as u64).read_to_end(&mut begin).map_err(failed)?;
        let path = file.canonicalize().map_err(failed)?;
        let no_backup = || RestoreError::NoBackup(file.to_owned());
        let path = path.to_str().ok_or_else(no_backup)?.to_owned();
        if begin != MAGIC {
            return Err(no_backup());
        }
        let list = client.run_without_database(&["--list", &path]).await?;
        let entries = String::from_utf8_lossy(&list.stdout).into_owned();
        let schema_of = |table: &str| {
            let mut tables = entries.lines().filter_map(|line| object(line).strip_prefix("TABLE "));
            tables.find_map(|rest| Some(rest.split_once(&format!(" {table} "))?.0.to_owned()))
        };
        let schema = schema_of("_sqlx_migrations").and(schema_of("topology_versions"));
        Ok(Self { path, schema: schema.ok_or_else(no_backup)?, entries })
    }

    /// Loads all of it or, failing that, all but its extensions: Reeve needs none, and its user may rarely create them.
    async fn load(&self, client: &Client) -> Result<(), RestoreError> {
        // Reeve's schema exists already.
        let own_schema = format!("SCHEMA - {} ", self.schema);
        let mut entries: Vec<&str> = self.entries.lines().collect();
        entries.retain(|line| !object(line).starts_with(&own_schema));
        let Err(whole) = self.load_entries(client, &entries).await else { return Ok(()) };
        let all = entries.len();
        entries.retain(|line| !object(line).starts_with("EXTENSION "));
        if entries.len() == all {
            return Err(whole.into());
        }
        let loaded = self.load_entries(client, &entries).await;
        loaded.map_err(|without| RestoreError::NeitherWay { whole, without })
    }

    async fn load_entries(&self, client: &Client, entries: &[&str]) -> Result<(), ClientError> {
        let arguments = [
            "--single-transaction",
            "--exit-on-error",
            "--no-owner",
            "--no-privileges",
            "--no-comments",
            "--use-list=/dev/stdin",
            &self.path,
        ];
        client.run_with_input(&arguments, &(entries.join("\n") + "\n")).await.map(drop)
    }
}

/// The kind, schema, name and owner in a line of `pg_restore --list`.
fn object(line: &str) -> &str {
    line.splitn(4, ' ').nth(3).unwrap_or_default()
}
