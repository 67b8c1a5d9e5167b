//! Requests to a node while slots move or a shard is handed over, and their answers. Several
//! requests go out in one batch, and each has its answer.

use std::fmt;

use crate::model::slot_moves::printable;
use crate::model::{Address, ClusterNodeId, SlotSet};
use crate::observed::{Replication, Role};
use crate::steps::command::Verb;

/// A key's name, which may be any bytes.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub Vec<u8>);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&printable(&self.0))
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

/// How many changes may wait for distant replicas at the same time.
pub const CONFIRMATIONS: usize = 16;

/// What a connection to a node is for. A server answers the requests of one connection in order, so
/// whatever must not wait behind a long `MIGRATE` has a connection of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConnectionPurpose {
    /// Slot state changes and other quick commands.
    Control,
    /// One of several connections for concurrent changes, each of which waits for distant replicas
    /// to confirm it.
    Confirmation(u8),
    /// Keys, and what follows their way.
    Bulk,
}

/// One request to a node: a command, or several that only make sense together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeRequest {
    /// `CLUSTER SETSLOT`.
    SetSlot { slot: u16, state: SlotState },
    /// An empty `MULTI`/`EXEC`, to test whether the login may use transactions.
    TryTransaction,
    /// In one `MULTI`, the node bumps its epoch and takes these importing slots. The last slot
    /// triggers the broadcast to other nodes.
    TakeSlots { slots: Vec<u16>, itself: ClusterNodeId },
    /// `CLUSTER COUNTKEYSINSLOT`: a number.
    CountKeys { slot: u16 },
    /// `CLUSTER GETKEYSINSLOT`: keys.
    ListKeys { slot: u16, at_most: u32 },
    /// `MEMORY USAGE` with five samples: a number of bytes, or `Nothing` if the key is gone.
    Size { key: Key },
    /// `TYPE`: a text, or `Nothing` if the key is gone.
    TypeOf { key: Key },
    /// `MIGRATE … KEYS …` for keys of one slot, with the topology's login; `Nothing` if none of
    /// them exists. Without `replace`, keys already on the target stay, and the reply is `BUSYKEY`.
    Migrate { to: Address, keys: Vec<Key>, within_ms: u64, replace: bool },
    /// `INFO commandstats`: the number of keys that `MIGRATE` has brought since the server's start.
    CountMigratedIn,
    /// `PING`.
    Ping,
    /// `PUBSUB NUMSUB`: a number.
    CountListeners { channel: String },
    /// `FUNCTION DUMP`: bytes.
    DumpFunctions,
    /// `FUNCTION RESTORE … REPLACE`, of what another node dumped.
    RestoreFunctions(Vec<u8>),
    /// `FUNCTION DELETE`, of a library.
    DeleteLibrary(String),
    /// `CLUSTER MIGRATESLOTS` (Valkey 9): the server moves the slots by itself, as one job.
    MigrateSlots { slots: SlotSet, to: ClusterNodeId },
    /// `CLUSTER GETSLOTMIGRATIONS` (Valkey 9): jobs.
    SlotJobs,
    /// `CLUSTER CANCELSLOTMIGRATIONS` (Valkey 9): all jobs in which this node gives slots away.
    CancelSlotJobs,
    /// `CLUSTER MIGRATION IMPORT` (Redis 8.4): the server takes the slots by itself, as one job.
    ImportSlots { slots: SlotSet },
    /// `CLUSTER MIGRATION STATUS ALL` (Redis 8.4): jobs.
    Imports,
    /// `CLUSTER MIGRATION CANCEL` (Redis 8.4) for the named job: the number of cancelled jobs.
    CancelImport { name: String },
    /// `INFO replication`.
    ReplicationInfo,
    /// A command that changes the node.
    Command(Verb),
}

impl NodeRequest {
    /// Whether data is lost if `recipient` freezes, is replaced, and runs this request when it wakes
    /// up. Claiming slots raises its epoch, so that it can take its shard back with old data; `REPLACE`
    /// overwrites what clients have written since.
    #[must_use]
    pub fn must_not_run_late(&self, recipient: &ClusterNodeId) -> bool {
        match self {
            Self::TakeSlots { .. } | Self::Migrate { replace: true, .. } => true,
            Self::SetSlot { state: SlotState::Node(owner), .. } => owner == recipient,
            _ => false,
        }
    }
}

/// What `CLUSTER SETSLOT` makes of a slot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SlotState {
    /// The node takes it from another one.
    Importing(ClusterNodeId),
    /// The node gives it to another one.
    Migrating(ClusterNodeId),
    /// The given node owns the slot.
    Node(ClusterNodeId),
    /// It is not moving any more.
    Stable,
}

/// What a node answered to one request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeAnswer {
    Done,
    /// What was asked for is not there.
    Nothing,
    Number(u64),
    Keys(Vec<Key>),
    Text(String),
    Bytes(Vec<u8>),
    Jobs(Vec<SlotJob>),
    ReplicationInfo(Box<ReplicationInfo>),
    /// An error; the code is its first word.
    Refused {
        code: String,
        message: String,
    },
}

/// The role of a node, and its replication.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReplicationInfo {
    pub role: Role,
    pub replication: Replication,
}

/// An atomic slot migration (Valkey 9, Redis 8.4), as its source or target reports it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlotJob {
    pub name: String,
    /// Whether this node gives the slots away.
    pub giving: bool,
    pub slots: SlotSet,
    /// The other node.
    pub other: Option<ClusterNodeId>,
    pub state: JobState,
    /// The server's own word for its state.
    pub stage: String,
    /// When it was created, by the server's clock: Unix time in milliseconds.
    pub created_ms: Option<i64>,
    pub message: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JobState {
    Running,
    Succeeded,
    /// Redis 8.4 tries such a job again, unless its target is told to cancel it.
    Failed,
    Cancelled,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_shown_in_printable_ascii() {
        assert_eq!(Key(b"user:1\\ \xff\n".to_vec()).to_string(), r"user:1\\ \xff\x0a");
    }
}
