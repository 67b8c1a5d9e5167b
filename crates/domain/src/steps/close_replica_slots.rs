//! Closes slots that only a replica still shows as half-moved.
//!
//! A Valkey replica learns of open slots from its primary, and misses their closing if it takes a
//! full sync at that moment. It takes no `SETSLOT` itself, so its primary passes one on.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use super::move_slots::End;
use crate::model::Address;
use crate::model::SlotSet;
use crate::observed::{Observation, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseReplicaSlots {
    pub primary: End,
    pub replica: Address,
}

impl CloseReplicaSlots {
    /// The slots that are open on the replica, and on no primary.
    #[must_use]
    pub fn slots(&self, seen: &Observation) -> SlotSet {
        let is_linked = seen.report(&self.replica).is_some_and(|report| report.replication.link_up);
        let view = seen.view(&self.replica).filter(|view| is_linked && !view.open.is_empty());
        let Some(view) = view.filter(|_| seen.follows(&self.replica, &self.primary.address)) else {
            return SlotSet::empty();
        };
        let primaries = seen.reports().filter(|(_, report)| report.role == Role::Primary);
        let moving = primaries.flat_map(|(_, report)| &report.cluster).flat_map(|view| &view.open);
        let open: SlotSet = view.open.iter().map(|open| open.slot).collect();
        open.difference(&moving.map(|open| open.slot).collect())
    }
}

impl Action for CloseReplicaSlots {
    fn title(&self) -> String {
        format!(
            "Have {} close the slots that are open only on its replica {}",
            self.primary.address, self.replica
        )
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.primary.address.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.primary.address, seen)?;
        Ok(if self.slots(seen).is_empty() { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        let slots = self.slots(world);
        let nodes = world.nodes.keys().filter(|node| world.follows(node, &self.primary.address));
        for replica in nodes.cloned().collect::<Vec<_>>() {
            if let Some(view) = world.view_mut(&replica) {
                view.open.retain(|open| !slots.contains(open.slot));
            }
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let slots = self.slots(seen);
        confirmed(
            &self.primary.address,
            Some(&self.primary.id),
            slots.iter().map(Verb::SetSlotStable),
        )
    }
}
