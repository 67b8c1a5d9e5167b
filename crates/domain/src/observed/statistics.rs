//! A server's own gauges, and its counters since startup.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Parts of `INFO` that findings are told from. What the server does not say reads as 0 or null.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(default)]
#[schema(as = NodeStatistics)]
pub struct Statistics {
    /// Commands that it has carried out.
    pub commands: u64,
    /// How many clients may be connected at once.
    pub max_clients: u64,
    /// Connections of its cluster's other nodes, which count as clients for that.
    pub cluster_connections: u64,
    /// Clients that were turned away, since there were too many.
    pub rejected_connections: u64,
    /// Keys that were dropped to make room.
    pub evicted_keys: u64,
    /// Full copies that replicas began to take of it.
    pub full_syncs: u64,
    /// Answers that were errors, by their first word.
    pub errors: BTreeMap<String, u64>,
    /// Memory that the system gave to the process.
    pub resident_bytes: u64,
    /// Memory of the machine.
    pub machine_bytes: u64,
    /// What it keeps of its latest writes, for replicas that were cut off.
    pub backlog_bytes: u64,
    /// Replicas that are near enough to count for `min-replicas-to-write`; null where that is not set.
    pub good_replicas: Option<u64>,
    /// Whether the last write to its append-only file succeeded.
    pub aof_write_ok: Option<bool>,
    /// What its clock showed when it answered: Unix time in milliseconds (Redis 7.0 and later).
    pub clock_ms: Option<i64>,
    /// Commands that blocked the server for a second or longer, the latest first, as far as its slow log
    /// goes back.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub slow_commands: Vec<SlowCommand>,
    /// Whether the slow log has more entries than were read; never stored.
    #[serde(skip)]
    pub slow_log_goes_on: bool,
    /// Clients whose commands wait because the server is paused; never stored.
    #[serde(skip)]
    pub held_clients: usize,
    /// How many commands Reeve had sent on the connection of this look before it; never stored.
    #[serde(skip)]
    pub own_commands: u64,
    /// Stays the same while the node's settings, users and functions do; `None` if that is unknown; never stored.
    #[serde(skip)]
    pub change_sign: Option<u64>,
    /// Writes since its start, where a look has asked for them; never stored.
    #[serde(skip)]
    pub client_writes: u64,
    /// `FLUSHALL` and `FLUSHDB` commands since its start, where a look has asked for them; never stored.
    #[serde(skip)]
    pub flushes: Option<u64>,
    /// The ACL users that applications are logged in as, if a request asked a primary for them; never stored.
    #[serde(skip)]
    pub users_in_use: BTreeSet<String>,
    /// Whether it keeps no replication backlog, as one that has not replicated since its start; never stored.
    #[serde(skip)]
    pub lacks_backlog: bool,
    /// How much memory its backlog takes now; from Redis 7 on it grows as it fills; never stored.
    #[serde(skip)]
    pub backlog_used_bytes: u64,
    /// Keys whose time ran out, also while its snapshot waited to be loaded; never stored.
    #[serde(skip)]
    pub expired_keys: u64,
    /// Fields of hashes whose time ran out. A hash goes with its last field; never stored.
    #[serde(skip)]
    pub expired_fields: u64,
    /// Commands from its primary that failed here; never stored.
    #[serde(skip)]
    pub rejected_writes: u64,
    /// Changes to the data since its last snapshot; never stored.
    #[serde(skip)]
    pub unsaved_changes: u64,
    /// Whether this process has received replication data, or does not say; never stored.
    #[serde(skip)]
    pub may_have_been_replica: bool,
    /// Whether a field of a hash has a time to live, as Valkey tells; never stored.
    #[serde(skip)]
    pub has_expiring_fields: bool,
    /// Keys that have a time to live; never stored.
    #[serde(skip)]
    pub expiring_keys: u64,
    /// The number of keys in each database that has any; never stored.
    #[serde(skip)]
    pub keys_by_database: BTreeMap<u32, u64>,
    /// Keys in slots that are not its own, if it does not say in which (Redis 8.4); never stored.
    #[serde(skip)]
    pub hidden_keys: u64,
    /// Whether the attempt to count `hidden_keys` failed; never stored.
    #[serde(skip)]
    pub hidden_keys_unknown: bool,
    /// How far its first append-only file is, until that is complete; never stored.
    #[serde(skip)]
    pub first_aof: Option<FirstAof>,
    /// Whether the last rewrite of its append-only file failed; never stored.
    #[serde(skip)]
    pub aof_rewrite_failed: bool,
    /// For how many seconds a child process has been writing a snapshot or rewriting the append-only file; never stored.
    #[serde(skip)]
    pub saving_for_seconds: Option<u64>,
    /// What it says of its data files; never stored.
    #[serde(skip)]
    pub files: DataFiles,
}

/// Shows a start without data where the number of keys does not, since clients soon recreate a few big keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct DataFiles {
    /// Whether it has got no key from a snapshot, the base of an append-only file, or a primary (Redis 7.0 and later).
    pub loaded_nothing: bool,
    /// The size of its append-only file, if that is on.
    pub aof_bytes: Option<u64>,
}

impl DataFiles {
    /// Whether this process started without any data of the one before it. An append-only file may have no base, but
    /// then it only grows.
    #[must_use]
    pub fn are_lost_since(self, earlier: Self) -> bool {
        let sizes = self.aof_bytes.zip(earlier.aof_bytes);
        self.loaded_nothing && sizes.is_none_or(|(now, before)| now < before / 2)
    }
}

/// An append-only file that was switched on, and does not have the data yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirstAof {
    BeingWritten,
    /// Writing it failed; the server keeps retrying.
    Failed,
    /// Either an ordinary rewrite, or the file was switched off and on again. The server shows no difference.
    Rewritten {
        is_retried: bool,
    },
}

/// A command that blocked the server for long.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SlowCommand {
    /// Its number in the slow log, which counts from the start of the server.
    pub id: u64,
    /// Unix time in seconds.
    pub at: u64,
    pub milliseconds: u64,
    /// Its name; keys and values are not read.
    pub command: String,
    /// The address of the client that sent it.
    pub client: String,
}

impl Statistics {
    /// [`Self::client_writes`], if this look has counted them.
    #[must_use]
    pub fn counted_writes(&self) -> Option<u64> {
        self.flushes.map(|flushes| flushes.saturating_add(self.client_writes))
    }

    /// Whether it has keys in another database than 0.
    #[must_use]
    pub fn uses_other_databases(&self) -> bool {
        self.keys_by_database.keys().any(|database| *database > 0)
    }
}
