//! The part of a topology's lease that is needed outside the store.

use super::id::TopologyId;

/// The fencing token of a topology's lease: a number that grows with each new holder.
///
/// It accompanies everything a holder writes to the database or sends to nodes. A holder that was
/// frozen and lost its lease is recognised by its lower number, and rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct LeaseToken {
    pub topology: TopologyId,
    pub token: i64,
}
