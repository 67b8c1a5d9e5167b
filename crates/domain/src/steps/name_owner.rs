//! Tells a primary who owns the slots that it imports, after their source has failed over.
//!
//! Redis ignores all news about a slot while it imports it. So it keeps the dead source as the owner, takes the cluster for
//! down, and refuses the clients of its own shard too. The slots stay open, and no key moves.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use super::move_slots::End;
use crate::model::{Address, SlotSet};
use crate::observed::Observation;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NameOwner {
    pub node: End,
    pub owner: End,
}

impl NameOwner {
    /// The slots that the node imports and the owner serves, unknown to the node.
    #[must_use]
    pub fn slots(&self, seen: &Observation) -> SlotSet {
        let view = |end: &End| seen.view(&end.address).filter(|view| view.my_id == end.id);
        let Some((own, theirs)) = view(&self.node).zip(view(&self.owner)) else {
            return SlotSet::empty();
        };
        let Some(known) = own.peers.get(&self.owner.id) else { return SlotSet::empty() };
        let imported = own.imported_slots().difference(&own.my_slots());
        imported.intersection(&theirs.my_slots()).difference(&known.slots)
    }
}

impl Action for NameOwner {
    fn title(&self) -> String {
        format!(
            "Tell {} that {} has the slots that it imports",
            self.node.address, self.owner.address
        )
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.address.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.node.address, seen)?;
        Ok(if self.slots(seen).is_empty() { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        let slots = self.slots(world);
        world.reassign_slots(|node| *node == self.node.address, &slots, &self.owner.id);
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let slots = self.slots(seen);
        let verbs = slots.iter().map(|slot| Verb::SetSlotOwner(slot, self.owner.id.clone()));
        confirmed(&self.node.address, Some(&self.node.id), verbs)
    }
}
