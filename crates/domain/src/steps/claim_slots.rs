//! Gives one blank node its own configuration epoch and, if it is to be a primary, its slots.
//!
//! With distinct epochs from the start, the nodes do not have to resolve collisions after they have met.
//! It has to happen before that: a node that knows others refuses `CLUSTER SET-CONFIG-EPOCH`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, not_yet, seen_in_cluster};
use super::command::{Command, Verb};
use crate::losses::PlannedLoss;
use crate::model::text::count;
use crate::model::{Address, ClusterNodeId, Hazard, SlotSet};
use crate::observed::cluster::{is_still_assigned, served, unfit_backup};
use crate::observed::{ClusterView, NodeTable, Observation, Peer, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimSlots {
    pub node: Address,
    /// The epoch to set, if any. Only applied while the node knows no other node.
    pub epoch: Option<u64>,
    pub slots: SlotSet,
    /// The permanently lost shard that the slots are taken from, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost: Option<LostShard>,
}

/// A shard that survives only in other nodes' tables.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostShard {
    pub index: u16,
    pub members: BTreeMap<ClusterNodeId, Address>,
    /// How many keys the new primary has loaded from a backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restored_keys: Option<u64>,
}

impl ClaimSlots {
    /// The `missing` slots that another node owns in any node's view. If both claimed them, the one
    /// with the smaller epoch would lose and drop its keys. This node's view is not enough: before
    /// joining, it knows no other owners.
    fn owned_by_others(
        &self,
        mine: &ClusterView,
        missing: &SlotSet,
        seen: &Observation,
    ) -> SlotSet {
        if missing.is_empty() {
            return SlotSet::empty();
        }
        let counts = |id: &ClusterNodeId| *id != mine.my_id && !self.is_lost(id);
        let others = seen.gossip().filter(|(id, peer)| !peer.slots.is_empty() && counts(id));
        others.fold(SlotSet::empty(), |all, (_, p)| all.union(&p.slots.intersection(missing)))
    }

    fn is_lost(&self, id: &ClusterNodeId) -> bool {
        self.lost.as_ref().is_some_and(|shard| shard.members.contains_key(id))
    }

    fn needs_epoch(&self, view: &ClusterView) -> bool {
        self.epoch.is_some() && view.my_epoch == 0 && view.peers.len() <= 1
    }
}

/// Whether gossip assigns these slots to reachable nodes that do not claim them. A look is not
/// atomic: it may see the source after a move and the target before it.
fn are_changing_owner(slots: &SlotSet, seen: &Observation) -> bool {
    let peers = seen.gossip();
    let mut owners = peers.filter(|(_, peer)| !peer.slots.intersection(slots).is_empty());
    served(seen).intersection(slots).is_empty()
        && owners.all(|(id, _)| seen.by_cluster_id(id).is_some())
}

impl Action for ClaimSlots {
    fn title(&self) -> String {
        if self.slots.is_empty() {
            format!("Give {} an epoch of its own", self.node)
        } else {
            format!("Assign slots {} to {}", self.slots.abridged(), self.node)
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let Some(LostShard { index, members, restored_keys }) = &self.lost else { return vec![] };
        let members: Vec<String> = members.values().map(ToString::to_string).collect();
        let loss = PlannedLoss::LostShard {
            index: *index,
            heir: &self.node,
            members: members.join(" and "),
            restored_keys: *restored_keys,
        };
        vec![loss.hazard(self.key())]
    }

    fn check(&self, seen: &Observation) -> Check {
        let (report, view) = seen_in_cluster(&self.node, seen)?;
        let missing = self.slots.difference(&view.my_slots());
        if missing.is_empty() && !self.needs_epoch(view) {
            return Ok(Readiness::Done);
        }
        let is_restored = self.lost.is_some() && report.keys > 0 && self.needs_epoch(view);
        if is_restored && let Some(why) = unfit_backup(&self.node, &self.slots, seen) {
            let why = format!("{} {why}", self.node);
            return blocked(&self.node, "node_has_keys", why, "Then retry the plan.");
        }
        let taken = self.owned_by_others(view, &missing, seen);
        if !taken.is_empty() && are_changing_owner(&taken, seen) {
            let why = format!("slots {taken} are on their way from one node to another");
            return not_yet(&self.node, why);
        }
        if !taken.is_empty() {
            return blocked(
                &self.node,
                "slots_taken",
                format!("{} is to serve slots {taken}, but another node owns them", self.node),
                "Slots that somebody owns are not moved by this plan. Look at GET …/slots and at CLUSTER NODES of the nodes; move the slots, or ask for a layout that leaves them where they are (accept_drift).",
            );
        }
        if report.role == Role::Replica {
            return blocked(
                &self.node,
                "wrong_role",
                format!("{} is a replica and cannot take slots", self.node),
                "Reset the node (CLUSTER RESET HARD) if it holds nothing that is needed and retry the plan, or delete the topology and create it anew.",
            );
        }
        // With its first slots, keys that the node held before would appear to clients. If it has
        // only dropped its slots, those are the shard's keys.
        let is_new =
            || view.my_slots().is_empty() && !is_still_assigned(&self.node, &missing, seen);
        if report.keys > 0 && is_new() {
            return blocked(
                &self.node,
                "node_has_keys",
                format!("{} holds {}", self.node, count(report.keys, "key")),
                "Save its keys (BGSAVE, and copy the snapshot) and empty it, or create the topology with reset_nodes and accept its flush hazard.",
            );
        }
        Ok(Readiness::Ready)
    }

    fn slots(&self) -> Option<&SlotSet> {
        Some(&self.slots)
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if self.lost.is_some() {
            let given_up = |peers: &mut NodeTable<Peer>| {
                for (_, peer) in peers.iter_mut().filter(|(id, _)| self.is_lost(id)) {
                    peer.slots = peer.slots.difference(&self.slots);
                }
            };
            world.change_tables(|_| true, given_up);
        }
        let Some(view) = world.view_mut(&self.node) else { return };
        if let (true, Some(epoch)) = (self.needs_epoch(view), self.epoch) {
            view.my_epoch = epoch;
            view.current_epoch = view.current_epoch.max(epoch);
        }
        let epoch = view.my_epoch;
        if let Some(me) = view.peers.get_mut(&view.my_id) {
            me.slots = me.slots.union(&self.slots);
            me.epoch = epoch;
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let Some(view) = seen.view(&self.node) else { return vec![] };
        let mut verbs = Vec::new();
        if let (true, Some(epoch)) = (self.needs_epoch(view), self.epoch) {
            verbs.push(Verb::SetConfigEpoch(epoch));
        }
        let missing = self.slots.difference(&view.my_slots());
        if !missing.is_empty() {
            verbs.push(Verb::AddSlots(missing));
        }
        verbs.into_iter().map(|v| Command::new(&self.node, v)).collect()
    }
}
