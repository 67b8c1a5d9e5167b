//! The terms of a restore: exactly what is written, fixed when it is previewed.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::id::{BackupId, TimelineId};
use super::key_pattern::KeyPatterns;

/// The ACL user as which Reeve writes while all others are kept from the keys.
pub const RESTORE_USER: &str = "reeve-restore";

/// What becomes of the keys that are there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ExistingKeys)]
pub enum Existing {
    /// They are deleted, as far as they match `keys`.
    Discard,
    /// Those that the backup has too are overwritten.
    Replace,
    /// They stay as they are.
    Keep,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RestoredExpiries)]
pub enum Expiries {
    /// Keys expire when they would have, so some may be gone at once.
    #[default]
    Original,
    /// Each key has as long to live as it had at the restored time.
    Shifted,
}

/// Where a replay ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    /// After the last command that had arrived by then, in milliseconds since 1970.
    AtTime(i64),
    /// Before the command at this offset.
    AtOffset(u64),
}

impl Stop {
    /// Whether a command that arrived at this time and offset is replayed.
    #[must_use]
    pub fn is_after(self, at: i64, offset: u64) -> bool {
        match self {
            Self::AtTime(last) => at <= last,
            Self::AtOffset(end) => offset < end,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    pub timeline: TimelineId,
    pub stop: Stop,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreTerm {
    /// Tells this restore from others.
    pub asked_at: DateTime<Utc>,
    pub backup: BackupId,
    /// What follows the snapshots, by the index of their shards.
    #[serde(with = "replays_as_list")]
    pub replays: BTreeMap<u16, Replay>,
    /// The time whose state is restored.
    pub state_of: DateTime<Utc>,
    /// What is restored, as a sentence names it.
    pub described: String,
    pub keys: KeyPatterns,
    pub existing: Existing,
    pub expiries: Expiries,
    /// Whether the data came from this topology, whose applications then go on writing.
    pub is_in_place: bool,
    /// Whether Reeve may change ACL users, and so keep applications out.
    pub keeps_clients_out: bool,
    pub has_foreign_functions: bool,
    /// Whether keys that stay may be evicted for those that come.
    pub may_evict: bool,
    /// Whether Reeve may change `maxmemory` for a while.
    #[serde(default)]
    pub may_raise_memory_limit: bool,
    /// Whether its plan fails, or was cancelled or superseded. A plan that only pauses keeps what it has written.
    #[serde(skip)]
    pub is_given_up: bool,
}

/// Numbers cannot be keys of an object inside a tagged enum.
mod replays_as_list {
    use std::collections::BTreeMap;

    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<S: Serializer, T: Serialize>(
        replays: &BTreeMap<u16, T>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(replays)
    }

    pub fn deserialize<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
        deserializer: D,
    ) -> Result<BTreeMap<u16, T>, D::Error> {
        Vec::deserialize(deserializer).map(BTreeMap::from_iter)
    }
}

impl RestoreTerm {
    /// Whether it replaces all that the topology holds.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.keys.is_empty() && self.existing == Existing::Discard
    }
}
