//! When Reeve stops a loss that the servers are about to cause, without promoting a node.

use crate::losses::emptied_primary::{delays_full_syncs, is_to_be_rescued, needs_sync_delay};
use crate::model::{Address, Topology};
use crate::observed::Observation;

/// Why a plan of the kind `Contain` is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Containment {
    /// The node is an emptied primary, and none of its replicas has been promoted.
    DelaySync,
    /// No replica needs that delay any more.
    EndSyncDelay,
}

impl Containment {
    /// The first member that needs it, and for what.
    #[must_use]
    pub fn due<'a>(wanted: &'a Topology, seen: &Observation) -> Option<(&'a Address, Self)> {
        let mut members = wanted.layout.members().into_iter();
        members.find_map(|node| Some((node, Self::of(node, wanted, seen)?)))
    }

    fn of(node: &Address, wanted: &Topology, seen: &Observation) -> Option<Self> {
        if delays_full_syncs(node, seen) {
            let is_over = seen.has_temporary_setting(node)
                && !is_to_be_rescued(node, seen)
                && !seen.has_deposed_mark(node);
            return is_over.then_some(Self::EndSyncDelay);
        }
        needs_sync_delay(&wanted.spec, node, seen).then_some(Self::DelaySync)
    }

    /// The plan's reason.
    #[must_use]
    pub fn reason(self, node: &Address) -> String {
        match self {
            Self::DelaySync => {
                format!("{node} has restarted without its keys, and a replica still has them")
            }
            Self::EndSyncDelay => format!("{node} need not put off full syncs any more"),
        }
    }
}
