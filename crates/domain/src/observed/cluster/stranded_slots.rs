//! Slots that a dead primary still owns after its shard has failed over. A replica takes over only the slots that it has
//! heard of, so it misses those that arrived just before the failure, although it has copied their keys.

use super::{has_failed, identity_at, served};
use crate::model::{Address, SlotSet};
use crate::observed::{ClusterView, Observation, ShardState};

/// The unserved slots of a failed member whose shard has another primary.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StrandedSlots<'a> {
    pub dead: &'a Address,
    pub primary: &'a Address,
    pub slots: SlotSet,
}

impl<'a> StrandedSlots<'a> {
    fn of(dead: &'a Address, primary: &'a Address, seen: &Observation) -> Option<Self> {
        let slots = left_by(dead, seen);
        (!slots.is_empty()).then_some(Self { dead, primary, slots })
    }

    pub fn all(shards: &'a [ShardState], seen: &'a Observation) -> impl Iterator<Item = Self> {
        let led = shards.iter().filter_map(|state| Some((state, state.primary.settled()?)));
        led.flat_map(|(state, primary)| {
            state.silent.iter().filter_map(|dead| Self::of(dead, primary, seen))
        })
    }

    /// Whether the primary [`is_heir`].
    #[must_use]
    pub fn has_heir(&self, seen: &Observation) -> bool {
        seen.view(self.primary).is_some_and(|view| is_heir(view, &self.slots))
    }
}

/// Whether a primary looks like the successor of a dead member with these slots. One with fewer slots may be its
/// predecessor, back with old data.
#[must_use]
pub fn is_heir(primary: &ClusterView, slots: &SlotSet) -> bool {
    primary.my_slots().count() > slots.count()
}

/// The slots that the cluster assigns to this node, if it has failed and nobody serves them.
#[must_use]
pub fn left_by(node: &Address, seen: &Observation) -> SlotSet {
    let owned = ascribed_to_failed(node, seen);
    if owned.is_empty() { owned } else { owned.difference(&served(seen)) }
}

/// The slots that any node still assigns to this one, if it has failed. A node hears nothing about a slot that it imports.
#[must_use]
pub fn ascribed_to_failed(node: &Address, seen: &Observation) -> SlotSet {
    let is_mute = seen.sighting(node).is_mute();
    let Some(id) = identity_at(node, seen).filter(|id| is_mute && has_failed(id, seen)) else {
        return SlotSet::empty();
    };
    let shown =
        seen.views().filter_map(|v| Some(v.peers.get(id)?.slots.difference(&v.imported_slots())));
    shown.fold(SlotSet::empty(), |all, slots| all.union(&slots))
}
