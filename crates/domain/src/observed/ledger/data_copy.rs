//! A shard's data in the memory of one process, at one look.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::node::Address;
use crate::observed::report::{History, PastOffset, Report};
use crate::observed::role::Role;
use crate::observed::statistics::DataFiles;

/// What the process of a node had when it answered last. A later one may have lost that.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[schema(as = LastHeld)]
pub struct DataCopy {
    pub run_id: String,
    pub keys: u64,
    /// When that was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seen_at: Option<DateTime<Utc>>,
    /// How many of the keys have a time to live.
    #[serde(default)]
    pub expiring_keys: u64,
    pub offset: u64,
    /// The replication id that the offset belongs to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replid: Option<String>,
    /// Whether it followed another node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub replica: bool,
    /// The servers that copied it, by the addresses that it listed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub replicas: Vec<Address>,
    /// The replicas that kept up, and yet lacked many of its keys.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub damaged_replicas: Vec<Address>,
    /// The offset that it had a minute earlier; null if it was not watched for that long.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier_offset: Option<u64>,
    /// Its offsets at earlier looks, which go on if the same process answers again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub past_offsets: Vec<PastOffset>,
    /// Whether it wrote an append-only file, from which it would load all of that again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub appended: bool,
    /// The size of that file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aof_bytes: Option<u64>,
    /// Whether it was a cache, or wrote neither snapshots nor an append-only file.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub transient: bool,
    /// Whether it was free to evict any of its keys.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub cache: bool,
    /// Whether only a restored database says so. Plans may have run since.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_backup: bool,
    #[serde(skip)]
    pub since_start: SinceStart,
}

/// How a process came by its keys, and lost some. That explains a difference between two looks in a row, and is not stored.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SinceStart {
    /// Its replication history before it was promoted, or that of the snapshot from which it started.
    pub former_history: Option<History>,
    pub loaded_nothing: bool,

    pub uptime_seconds: u64,
    pub unsaved_changes: u64,
    pub expired_keys: u64,
    pub expired_fields: u64,
    pub evicted_keys: u64,
    /// Writes of its primary that it could not carry out while it was a replica.
    pub skipped_writes: u64,
}

/// What the process at an address is to the one that was there before.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Identity {
    Same,
    Restarted,
    /// Another server, since both ran at the same time.
    Replaced,
}

impl DataCopy {
    #[must_use]
    pub fn of(report: &Report) -> Self {
        let (link, statistics) = (&report.replication, &report.statistics);
        Self {
            run_id: report.run_id.clone(),
            keys: report.keys,
            seen_at: Some(report.observed_at),
            expiring_keys: statistics.expiring_keys,
            offset: link.offset,
            replid: Some(link.replid.clone()),
            replica: report.role != Role::Primary,
            replicas: link.replicas.iter().map(|replica| replica.address.clone()).collect(),
            damaged_replicas: link.damaged_replicas.clone(),
            earlier_offset: report.offset_a_minute_ago(),
            past_offsets: link.past_offsets.clone(),
            appended: report.persistence.aof_enabled && !report.fails_to_append(),
            aof_bytes: statistics.files.aof_bytes,
            cache: report.is_cache(),
            transient: report.is_cache()
                || (!report.persistence.aof_enabled && report.saves_snapshots() == Some(false)),
            from_backup: false,
            since_start: SinceStart {
                former_history: link.before.clone(),
                loaded_nothing: statistics.files.loaded_nothing,

                uptime_seconds: report.uptime_seconds,
                unsaved_changes: statistics.unsaved_changes,
                expired_keys: statistics.expired_keys,
                expired_fields: statistics.expired_fields,
                evicted_keys: statistics.evicted_keys,
                skipped_writes: report.skipped_writes(),
            },
        }
    }

    /// Who answers at the same address now.
    #[must_use]
    pub fn identity_of(&self, now: &Report) -> Identity {
        if now.run_id == self.run_id {
            Identity::Same
        } else if self.seen_at.is_some_and(|seen_at| now.ran_at(seen_at)) {
            Identity::Replaced
        } else {
            Identity::Restarted
        }
    }

    #[must_use]
    pub fn lasting_keys(&self) -> u64 {
        self.keys.saturating_sub(self.expiring_keys)
    }

    /// Whether this is a copy of the replication history `replid`.
    #[must_use]
    pub fn is_of(&self, replid: &str) -> bool {
        self.replid.as_deref() == Some(replid)
    }

    /// Whether a node's present or former replication history is that of this copy.
    #[must_use]
    pub fn is_related_to(&self, node: &Report) -> bool {
        self.replid.as_ref().is_some_and(|replid| node.shares(replid))
    }

    /// Whether a replica lacks more than the last minute of what this primary wrote.
    #[must_use]
    pub fn has_outrun(&self, replica: &Report) -> bool {
        self.earlier_offset.is_some_and(|earlier| replica.replication.offset < earlier)
    }

    /// Whether a later process of the same node began without any of this data, which was to be kept.
    #[must_use]
    pub fn is_lost_by_files_of(&self, later: &Self) -> bool {
        // An unknown size counts as zero, which shows no loss.
        let aof_bytes = self.aof_bytes.or(self.appended.then_some(0));
        let loaded_nothing = later.since_start.loaded_nothing;
        let files = DataFiles { loaded_nothing, aof_bytes: later.aof_bytes };
        self.lasting_keys() > 0
            && !self.cache
            && files.are_lost_since(DataFiles { loaded_nothing: false, aof_bytes })
    }

    /// How many of these keys a later process of the same node has kept. Expired ones count, unless it has loaded an old
    /// snapshot: all keys of that may have expired, while the newer ones are lost.
    #[must_use]
    pub fn kept_after_restart(&self, later: &Self) -> u64 {
        let SinceStart { former_history, expired_keys, .. } = &later.since_start;
        let has_loaded_all = later.appended
            || former_history.as_ref().is_some_and(|loaded| loaded.offset >= self.offset);
        later.keys.saturating_add(if has_loaded_all { *expired_keys } else { 0 })
    }
}
