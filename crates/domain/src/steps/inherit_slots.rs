//! Gives a primary the [stranded slots](crate::observed::cluster::stranded_slots) of the node that it replaced.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, not_yet, seen_in_cluster};
use super::bump_epoch::may_take_epoch;
use super::command::{Command, Verb, confirmed};
use super::move_slots::End;
use crate::losses::PlannedLoss;
use crate::model::{Address, Hazard, SlotSet};
use crate::observed::Observation;
use crate::observed::cluster::stranded_slots::{ascribed_to_failed, left_by};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InheritSlots {
    pub heir: End,
    pub dead: Address,
    pub slots: SlotSet,
}

impl InheritSlots {
    fn remaining(&self, seen: &Observation) -> SlotSet {
        self.slots.intersection(&left_by(&self.dead, seen))
    }
}

impl Action for InheritSlots {
    fn title(&self) -> String {
        let Self { heir, dead, slots } = self;
        format!("Give slots {} of the failed {dead} to {}", slots.abridged(), heir.address)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.heir.address.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let Self { heir, dead, slots } = self;
        vec![PlannedLoss::InheritedSlots { heir: &heir.address, dead, slots }.hazard(self.key())]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_in_cluster(&self.heir.address, seen)?;
        if !self.remaining(seen).is_empty() {
            return may_take_epoch(&self.heir.address, seen);
        }
        // The slots must not move on before all nodes have heard this by gossip. In Redis 7.0, a node that skips it may
        // accept the outdated claim of the dead node when that returns, and delete its own keys (redis/redis#12564).
        if self.slots.intersection(&ascribed_to_failed(&self.dead, seen)).is_empty() {
            return Ok(Readiness::Done);
        }
        not_yet(&self.heir.address, format!("some nodes still assign the slots to {}", self.dead))
    }

    fn change(&self, world: &mut Observation) {
        world.reassign_slots(|_| true, &self.slots, &self.heir.id);
    }

    /// The epoch comes first, so that the other nodes believe the claim even if Reeve stops halfway.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let slots = self.remaining(seen);
        let claims = slots.iter().map(|slot| Verb::SetSlotOwner(slot, self.heir.id.clone()));
        let verbs = [Verb::BumpEpoch].into_iter().chain(claims);
        confirmed(&self.heir.address, Some(&self.heir.id), verbs)
    }
}
