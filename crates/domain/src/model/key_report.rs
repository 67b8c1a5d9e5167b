//! What is in the keys of a topology. Names of keys are data: they stay out of events, findings and metrics.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::id::{BackupId, KeyReportId, ShardId};
use super::node::Address;

/// For how many seconds writes are watched, unless the request says.
pub const USUAL_SECONDS: u32 = 5;
pub const MOST_SECONDS: u32 = 300;

/// Its lists are empty until it has succeeded. Sizes estimate what `MEMORY USAGE` says. In names, `\xNN` stands for a
/// byte that is no text, and `…` for what follows the first 200 bytes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct KeyReport {
    pub id: KeyReportId,
    pub topology: String,
    #[schema(inline)]
    pub state: KeyReportState,
    /// Null if the nodes are read.
    pub backup: Option<BackupId>,
    /// For how long writes are watched.
    pub seconds: u32,
    pub requested_by: String,
    pub created_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
    pub error: Option<String>,
    pub keys: u64,
    pub bytes: u64,
    /// How many of the keys never expire.
    pub without_expiry: u64,
    pub biggest: Vec<BiggestKey>,
    /// The largest first. Each key counts for one of them.
    pub prefixes: Vec<PrefixUsage>,
    pub types: Vec<TypeUsage>,
    pub hottest: Vec<HotKey>,
    pub shards: Vec<ShardUsage>,
    /// What this report cannot see.
    pub blind_spots: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum KeyReportState {
    Running,
    Succeeded,
    Failed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BiggestKey {
    pub key: String,
    /// As `TYPE` says it, or `other`, as for the values of modules.
    #[serde(rename = "type")]
    pub kind: String,
    pub bytes: u64,
    /// Of a string, its length.
    pub elements: u64,
    pub database: u32,
    pub shard: u16,
    /// Null outside of clusters.
    pub slot: Option<u16>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PrefixUsage {
    /// Empty for all keys that count for no other. `*` stands for a part that varies.
    pub prefix: String,
    pub keys: u64,
    pub bytes: u64,
    /// How many of the keys never expire.
    pub without_expiry: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TypeUsage {
    #[serde(rename = "type")]
    pub kind: String,
    pub keys: u64,
    pub bytes: u64,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct HotKey {
    pub key: String,
    pub per_second: f64,
    /// What was counted: `writes`.
    pub of: String,
    pub shard: u16,
    /// Null outside of clusters.
    pub slot: Option<u16>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ShardUsage {
    pub index: u16,
    pub id: Option<ShardId>,
    /// The node that was read.
    pub node: Option<Address>,
    pub keys: u64,
    pub bytes: u64,
    /// All commands of its primary while writes were watched, reads too. Null if that is not known.
    pub ops_per_second: Option<f64>,
    /// The slot with the most bytes; null outside of clusters.
    pub fullest_slot: Option<SlotShare>,
    /// The slot with the most writes.
    pub busiest_slot: Option<SlotShare>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SlotShare {
    pub slot: u16,
    /// Of all that its shard has.
    pub percent: u8,
}

/// What findings may know of the newest report: no names of keys.
#[derive(Debug, Clone, PartialEq)]
pub struct ReportedShards {
    pub at: DateTime<Utc>,
    pub shards: Vec<ShardUsage>,
}

impl KeyReport {
    /// One that is yet to be made.
    #[must_use]
    pub fn asked(id: KeyReportId, topology: String, by: String, now: DateTime<Utc>) -> Self {
        Self {
            id,
            topology,
            state: KeyReportState::Running,
            backup: None,
            seconds: 0,
            requested_by: by,
            created_at: now,
            finished_at: None,
            error: None,
            keys: 0,
            bytes: 0,
            without_expiry: 0,
            biggest: vec![],
            prefixes: vec![],
            types: vec![],
            hottest: vec![],
            shards: vec![],
            blind_spots: vec![],
        }
    }

    /// `None` unless it has succeeded, and is of the nodes as they were then.
    #[must_use]
    pub fn reported_shards(&self) -> Option<ReportedShards> {
        let is_of_nodes = self.state == KeyReportState::Succeeded && self.backup.is_none();
        is_of_nodes.then(|| ReportedShards { at: self.created_at, shards: self.shards.clone() })
    }
}
