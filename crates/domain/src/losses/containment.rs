//! When Reeve stops a loss that the servers are about to cause, without promoting a node.

use super::emptied_primary::{delays_full_syncs, is_to_be_rescued, needs_sync_delay};
use super::foreign_primary::endangered_replicas;
use crate::model::{Address, FailoverMode, Topology};
use crate::observed::Observation;
use crate::observed::sentinels::{is_listed_as_replica, named};
use crate::observed::single_shard::fences::{is_fenced, needs_fence, needs_fence_under_sentinels};
use crate::observed::single_shard::replaced_by_sentinels::continuing_successor;

/// Why a plan of the kind `Contain` is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Containment {
    /// The node is an emptied primary, and none of its replicas has been promoted.
    DelaySync,
    /// No replica needs that delay any more.
    EndSyncDelay,
    /// The node is a replica, and about to sync from a foreign node.
    Park,
    /// A foreign node has this address, and the Sentinels would make it a replica.
    Forget,
    /// The Sentinels have replaced the node, and it still takes writes.
    Fence,
    /// It is fenced, and its successor has turned out to continue its history.
    Demote,
    /// It is a replica by now, or the primary again.
    LiftFence,
}

impl Containment {
    /// The member that needs it most urgently, and for what.
    #[must_use]
    pub fn due<'a>(wanted: &'a Topology, seen: &Observation) -> Option<(&'a Address, Self)> {
        let members = wanted.layout.members().into_iter();
        let all = members.filter_map(|node| Some((node, Self::of(node, wanted, seen)?)));
        all.min_by_key(|(_, due)| !due.is_urgent())
    }

    fn of(node: &Address, wanted: &Topology, seen: &Observation) -> Option<Self> {
        if delays_full_syncs(node, seen) {
            let is_over = seen.has_temporary_setting(node)
                && !is_to_be_rescued(node, seen)
                && !seen.has_deposed_mark(node);
            return is_over.then_some(Self::EndSyncDelay);
        }
        if needs_sync_delay(&wanted.spec, node, seen) {
            return Some(Self::DelaySync);
        }
        let shard = wanted.layout.single_shard()?;
        if wanted.spec.failover().mode != FailoverMode::Off {
            if endangered_replicas(shard, seen).contains(&node) {
                return Some(Self::Park);
            }
            let is_listed = seen.sighting(node).is_foreign() && is_listed_as_replica(node, seen);
            if is_listed && named(&shard.members, seen).is_some() {
                return Some(Self::Forget);
            }
        }
        Self::under_sentinels(node, wanted, seen)
    }

    /// A primary that one of Reeve's own failovers has replaced gets an ordinary repair instead.
    fn under_sentinels(node: &Address, wanted: &Topology, seen: &Observation) -> Option<Self> {
        let shard = wanted.layout.single_shard().filter(|_| wanted.layout.has_sentinels())?;
        if seen.has_deposed_mark(node) {
            return None;
        }
        let may_act = wanted.spec.failover().mode != FailoverMode::Off;
        match (is_fenced(node, seen), needs_fence_under_sentinels(node, shard, seen)) {
            (false, true) => may_act.then_some(Self::Fence),
            (true, true) => {
                continuing_successor(node, seen).filter(|_| may_act).map(|_| Self::Demote)
            }
            (true, false) => (seen.has_temporary_setting(node) && !needs_fence(node, seen))
                .then_some(Self::LiftFence),
            (false, false) => None,
        }
    }

    /// Whether it takes a node out of service, which maintenance forbids.
    #[must_use]
    pub fn stops_writes(self) -> bool {
        matches!(self, Self::Fence | Self::Demote)
    }

    /// Whether it goes before an active plan.
    #[must_use]
    pub fn is_urgent(self) -> bool {
        matches!(self, Self::Fence | Self::Park | Self::Forget)
    }

    /// The plan's reason.
    #[must_use]
    pub fn reason(self, node: &Address) -> String {
        match self {
            Self::DelaySync => {
                format!("{node} has restarted without its keys, and a replica still has them")
            }
            Self::EndSyncDelay => format!("{node} need not put off full syncs any more"),
            Self::Park => format!("{node} is about to sync from a server that is no member"),
            Self::Forget => {
                format!("another server answers at {node}, and the Sentinels would overwrite it")
            }
            Self::Fence => format!("{node} takes writes, and the Sentinels have replaced it"),
            Self::Demote => format!("{node} is fenced, and its successor answers"),
            Self::LiftFence => format!("{node} need not refuse writes any more"),
        }
    }
}
