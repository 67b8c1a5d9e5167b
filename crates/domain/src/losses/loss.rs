//! The ways in which data can be lost.

use crate::model::Address;

/// Data that a command would destroy. What Reeve cannot rule out counts as lost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Loss {
    /// All that a primary holds.
    OwnKeys { keys: u64 },
    /// What a disconnected replica has kept, and its primary has lost.
    OnlyCopy { keys: u64 },
    /// What another replica has long had, and drops when it follows a successor that lacks it.
    FullerReplica { replica: Address, keys: u64 },
    /// Writes since its history and the primary's went apart.
    Tail { bytes: u64 },
    /// A copy of a server outside the topology.
    ForeignCopy { keys: u64, source: Address },
    /// What clients wrote to a replica. `surplus` is a lower bound: changed values do not show.
    WrittenToReplica { surplus: u64 },
    /// What clients will write to a primary after it has become a writable replica.
    WrittenAfterDemotion,
    /// The snapshot of another node, which has the same file.
    SharedSnapshot { owner: Address, path: String },
    /// The keys beyond the `maxmemory` that a replica obeys once it is promoted.
    Eviction { held_bytes: u64, limit: u64 },
}
