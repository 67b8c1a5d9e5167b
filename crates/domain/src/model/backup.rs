//! Backups, as the database and the manifests in a repository have them.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use uuid::Uuid;

use super::capabilities::Capabilities;
use super::id::{BackupId, PlanId, ShardId, TopologyId};
use super::node::Address;
use super::node::Labels;
use super::slot::SlotSet;
use super::words::words;

/// The repository that needs no set-up.
pub const LOCAL: &str = "local";
/// Begins the names under which a restore builds keys before it renames them.
pub const STAGING_PREFIX: &str = "reeve-restore:";
/// The port that Reeve's replication connections announce. Sentinels ignore a replica with it, since no port is so high.
pub const TAP_PORT: &str = "65536";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backup {
    pub id: BackupId,
    /// `None` for files that somebody has brought.
    pub origin: Option<Origin>,
    pub kind: BackupKind,
    pub state: BackupState,
    pub storage: Storage,
    /// When it was asked for and, once it has succeeded, when its last shard was read.
    pub taken_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
    pub verified_at: Option<DateTime<Utc>>,
    pub expires_at: DateTime<Utc>,
    pub shards: Vec<ShardBackup>,
    pub salvage: Option<Salvage>,
    /// The plan whose loss it guards against.
    pub plan: Option<PlanId>,
    pub reason: Option<String>,
    pub requested_by: String,
    pub error: Option<String>,
}

/// The topology of a backup as it was then. Its name may be another's by now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    pub id: TopologyId,
    pub name: String,
    pub labels: Labels,
}

/// Where something is archived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Storage {
    pub repository: String,
    /// Each instance has its own `local`, unless they share a disk.
    pub folder: Option<LocalFolder>,
    /// Whether a scan has found it, for a topology that is not here. The Reeve that wrote it may still need it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_foreign: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalFolder {
    /// What a file in the folder says.
    pub id: Uuid,
    pub host: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum BackupKind {
    Scheduled,
    Manual,
    /// Of nodes whose data a plan then discarded.
    Safety,
    /// The commands that a former primary had not replicated.
    Salvage,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum BackupState {
    Running,
    Succeeded,
    Failed,
}

words!(BackupKind, BackupState);

/// The RDB file of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShardBackup {
    pub index: u16,
    pub shard: Option<ShardId>,
    pub node: Option<Address>,
    /// `None` if all of its keys count, whatever their slots.
    pub slots: Option<SlotSet>,
    /// Of the server, such as `Redis 7.0.15`.
    pub version: String,
    pub modules: BTreeSet<String>,
    pub taken_at: DateTime<Utc>,
    /// `None` for a scan or an upload, which no stream continues.
    pub position: Option<Position>,
    /// Its name in the repository.
    pub object: String,
    pub bytes: u64,
    pub stored_bytes: u64,
    /// What the data took in the server's memory.
    pub memory_bytes: u64,
    pub contents: Contents,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Salvage {
    pub node: Address,
    pub commands: u64,
    pub object: String,
    pub bytes: u64,
    pub stored_bytes: u64,
}

/// A place in a replication stream.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    /// The replication id.
    pub history: String,
    /// How many bytes lie before it.
    pub offset: u64,
}

/// What reading a file back has found.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    /// The RDB version.
    pub format: u16,
    pub keys: u64,
    pub highest_database: u32,
    pub features: BTreeSet<Feature>,
}

/// What not every server can be given.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Feature {
    Functions,
    ExpiringFields,
    ReleasedEntries,
    Arrays,
    Bitmaps,
    ExpiringMembers,
    RateLimiters,
    PathHashes,
    ModuleValues,
    ModuleData,
    UnknownTypes,
}

impl Feature {
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Functions => "functions",
            Self::ExpiringFields => "hash fields with an expiry",
            Self::ReleasedEntries => "stream entries that were released by XNACK",
            Self::Arrays => "arrays",
            Self::Bitmaps => "compressed bitmaps",
            Self::ExpiringMembers => "set members with an expiry",
            Self::RateLimiters => "GCRA rate limiters",
            Self::PathHashes => "path hashes",
            Self::ModuleValues => "values of modules",
            Self::ModuleData => "data of modules beside their keys, such as search indexes",
            Self::UnknownTypes => "types that this Reeve does not know",
        }
    }

    /// Whether a restore into such a server goes through. Modules are compared apart from this.
    #[must_use]
    pub fn fits(self, server: Capabilities) -> bool {
        let redis_since = |format| (format..80).contains(&server.rdb_version);
        match self {
            Self::Functions => server.functions,
            Self::ExpiringFields => server.rdb_version >= 12,
            Self::ReleasedEntries | Self::Arrays => redis_since(14),
            Self::Bitmaps => redis_since(16),
            Self::ExpiringMembers | Self::RateLimiters => redis_since(17),
            Self::PathHashes => server.rdb_version >= 81,
            Self::ModuleValues | Self::ModuleData => true,
            Self::UnknownTypes => false,
        }
    }
}

impl Backup {
    /// One that is yet to be taken.
    #[must_use]
    pub fn asked(
        id: BackupId,
        kind: BackupKind,
        origin: Option<Origin>,
        storage: Storage,
        now: DateTime<Utc>,
        keep: chrono::TimeDelta,
    ) -> Self {
        Self {
            id,
            origin,
            kind,
            state: BackupState::Running,
            storage,
            taken_at: now,
            finished_at: None,
            verified_at: None,
            expires_at: now + keep,
            shards: vec![],
            salvage: None,
            plan: None,
            reason: None,
            requested_by: "reeve".to_owned(),
            error: None,
        }
    }

    #[must_use]
    pub fn topology(&self) -> Option<TopologyId> {
        self.origin.as_ref().map(|origin| origin.id)
    }

    /// Whether it has a whole topology, and was not only made in passing.
    #[must_use]
    pub fn is_regular(&self) -> bool {
        matches!(self.kind, BackupKind::Scheduled | BackupKind::Manual)
    }

    #[must_use]
    pub fn is_good(&self) -> bool {
        self.is_regular() && self.state == BackupState::Succeeded
    }

    #[must_use]
    pub fn keys(&self) -> u64 {
        self.shards.iter().map(|shard| shard.contents.keys).sum()
    }

    /// Its size, and what that takes in the repository.
    #[must_use]
    pub fn bytes(&self) -> (u64, u64) {
        let shards = self.shards.iter().map(|shard| (shard.bytes, shard.stored_bytes));
        let all = shards.chain(self.salvage.iter().map(|it| (it.bytes, it.stored_bytes)));
        all.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
    }
}
