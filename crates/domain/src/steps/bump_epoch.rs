//! Raises a primary's epoch. While other nodes list a former owner of its slots with an equal or
//! greater epoch, they reject its claim and the cluster stays down.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, not_yet, seen_in_cluster};
use super::command::{Command, Verb, confirmed};
use crate::model::Address;
use crate::observed::cluster::stronger_claimant;
use crate::observed::{Observation, Sighting};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BumpEpoch {
    pub node: Address,
    /// The epoch with which the former owner is shown.
    pub above: u64,
}

/// Waits while a node has outdated claims. With a new epoch they would win, and the owners would drop their keys.
pub(super) fn may_take_epoch(node: &Address, seen: &Observation) -> Check {
    match stronger_claimant(node, seen) {
        Some(owner) => {
            not_yet(node, format!("{node} has yet to give up slots that {owner} serves"))
        }
        None => Ok(Readiness::Ready),
    }
}

impl Action for BumpEpoch {
    fn title(&self) -> String {
        format!("Give {} an epoch above {}, so that all believe it", self.node, self.above)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let (_, view) = seen_in_cluster(&self.node, seen)?;
        if view.my_epoch > self.above {
            Ok(Readiness::Done)
        } else {
            may_take_epoch(&self.node, seen)
        }
    }

    fn change(&self, world: &mut Observation) {
        let epoch = self.above.saturating_add(1);
        let Some(view) = world.view(&self.node) else { return };
        let (id, slots) = (view.my_id.clone(), view.my_slots());
        for (address, sighting) in &mut world.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            let Some(view) = &mut report.cluster else { continue };
            if *address == self.node {
                view.my_epoch = epoch;
            }
            view.current_epoch = view.current_epoch.max(epoch);
            for (other, peer) in view.peers.iter_mut() {
                if *other == id {
                    peer.epoch = epoch;
                    peer.slots = slots.clone();
                } else {
                    peer.slots = peer.slots.difference(&slots);
                }
            }
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        confirmed(&self.node, seen.view(&self.node).map(|v| &v.my_id), [Verb::BumpEpoch])
    }
}
