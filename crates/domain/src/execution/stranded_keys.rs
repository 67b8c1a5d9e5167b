//! Keys that a plan would leave out of clients' reach: in an unowned slot that it assigns to another
//! node, or at the target of a move that it gives up.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Address, Layout, SlotSet};
use crate::observed::cluster::misplaced_keys::{on_their_way, open_at_primaries};
use crate::observed::cluster::served;
use crate::observed::{Observation, Report};
use crate::steps::Step;
use crate::steps::move_slots::{MoveMethod, MoveSlots};

/// How to end an outage if hidden keys keep Reeve from assigning slots.
pub const ASSIGN_BY_HAND: &str = "To end the outage first, send `CLUSTER ADDSLOTS` with the slots that nobody serves to the primary that had them, which deletes no key";

/// For each node, how many keys it holds in each slot.
pub type KeyCounts<'a> = BTreeMap<&'a Address, BTreeMap<u16, u64>>;

/// The primaries that hide keys in foreign slots (Redis 8.4), and whose hidden keys these steps could affect: the targets
/// of moves, and all others if slots that nobody serves get an owner.
#[must_use]
pub fn may_hide_keys(steps: &[&Step], seen: &Observation) -> BTreeSet<Address> {
    let moves = || steps.iter().filter_map(|step| step.moves());
    let (served, claims) = (served(seen), Claims::of(steps, seen));
    let moves_unserved = moves().any(|step| !step.slots.difference(&served).is_empty());
    // The hidden keys of a half-moved slot are those that have moved already. Closing it gives them back to clients.
    let half_way = on_their_way(seen);
    let closes = |step: &MoveSlots| {
        step.how == MoveMethod::Keys && step.slots.difference(&half_way).is_empty()
    };
    let is_affected = |node: &Address| {
        moves_unserved
            || moves().any(|step| step.to.address == *node && !closes(step))
            || claims.by_node.iter().any(|(other, slots)| *other != node && !slots.is_empty())
    };
    let hiding = seen.reports().filter(|(_, report)| report.may_hide_keys());
    hiding.map(|(node, _)| node.clone()).filter(is_affected).collect()
}

/// The unfinished moves that a change from `now` to `next` gives up: the slots, by each node that may have received
/// some of their keys. After a failover of both ends no node shows such a slot as open, so its keys have to be counted.
/// Slots that are open are left out, since the planner closes those.
#[must_use]
pub fn abandoned_moves<'a>(
    now: &'a Layout,
    next: &Layout,
    seen: &Observation,
) -> BTreeMap<&'a Address, SlotSet> {
    let (Layout::Cluster { shards }, Layout::Cluster { shards: next }) = (now, next) else {
        return BTreeMap::new();
    };
    let (served, open) = (served(seen), open_at_primaries(seen));
    // A replica counts while its primary does not answer: it may have the only copy.
    let stands_for_shard = |report: &Report| {
        let followed = report.cluster.as_ref().and_then(|view| view.me()?.primary.as_ref());
        report.keys > 0 && followed.is_none_or(|id| seen.by_cluster_id(id).is_none())
    };
    let mut targets = BTreeMap::new();
    for (shard, wanted) in shards {
        let kept = next.iter().find(|(other, _)| other.id == shard.id).map(|(_, slots)| slots);
        let given_up = wanted.difference(kept.unwrap_or(&SlotSet::empty())).intersection(&served);
        for node in shard.members.iter().filter(|m| seen.report(m).is_some_and(stands_for_shard)) {
            let Some(view) = seen.view(node) else { continue };
            // The planner finds the successor of a dead target only in a shard that stays.
            let imported = view.open.iter().map(|open| open.slot).collect();
            let closed = if kept.is_some() { &open } else { &imported };
            targets.insert(
                node,
                given_up
                    .difference(&view.my_slots())
                    .difference(closed)
                    .difference(&seen.slots_copied_by_reeve()),
            );
        }
    }
    targets.retain(|_, slots| !slots.is_empty());
    targets
}

/// The slots that nobody serves and a plan assigns, by the node that gets them.
#[derive(Debug)]
pub struct Claims<'a> {
    by_node: BTreeMap<&'a Address, SlotSet>,
    /// Those of the slots that some nodes already assign to the node that gets them.
    remembered: SlotSet,
}

impl<'a> Claims<'a> {
    #[must_use]
    pub fn of(steps: &[&'a Step], seen: &Observation) -> Self {
        let steps = steps.iter().filter_map(|step| match step {
            Step::ClaimSlots(step) if !step.slots.is_empty() => Some(step),
            _ => None,
        });
        let mut claims = Self { by_node: BTreeMap::new(), remembered: SlotSet::empty() };
        // A remembered slot strands no keys if it is served already, or open: closing it gathers its keys.
        let in_use = served(seen).union(&open_at_primaries(seen));
        for step in steps {
            let claimant = seen.view(&step.node).map(|view| &view.my_id);
            let (mut left, mut remembered) = (step.slots.clone(), SlotSet::empty());
            for (id, peer) in seen.gossip().filter(|(_, peer)| !peer.slots.is_empty()) {
                if Some(id) == claimant {
                    remembered = remembered.union(&peer.slots);
                } else {
                    left = left.difference(&peer.slots);
                }
            }
            let left = left.difference(&remembered.intersection(&in_use));
            claims.remembered = claims.remembered.union(&remembered.intersection(&left));
            claims.by_node.insert(&step.node, left);
        }
        claims
    }

    #[must_use]
    pub fn slots(&self) -> SlotSet {
        self.by_node.values().fold(SlotSet::empty(), |all, slots| all.union(slots))
    }

    /// What to do instead, if a slot would go to another node than the one with most of its keys.
    #[must_use]
    pub fn advice(&self, counts: &KeyCounts) -> Option<String> {
        let holder = |slot: u16| {
            let held = counts.iter().filter_map(|(node, own)| Some((*own.get(&slot)?, *node)));
            let holders = held.filter(|(keys, _)| *keys > 0);
            // If a remembered owner has keys of the slot, those of other nodes are leftovers.
            let rank = |&(keys, node): &(u64, &Address)| (self.is_remembered(node, slot), keys);
            holders.max_by_key(rank).map(|(_, node)| node)
        };
        let (slot, stranded) = self.by_node.iter().find_map(|(claimant, slots)| {
            slots.iter().find_map(|slot| Some((slot, holder(slot).filter(|n| n != claimant)?)))
        })?;
        // An empty slot goes with the one before it, which keeps the ranges few.
        let all = self.slots();
        let mut node = all.iter().find_map(holder)?;
        let mut shares: BTreeMap<&Address, Vec<u16>> = BTreeMap::new();
        for slot in all.iter() {
            node = holder(slot).unwrap_or(node);
            shares.entry(node).or_default().push(slot);
        }
        let commands: Vec<String> = shares
            .into_iter()
            .map(|(node, slots)| self.how_to_assign(node, &slots.into_iter().collect()))
            .collect();
        Some(format!(
            "{stranded} holds keys of slot {slot}, which nobody serves, and this plan would have another node serve it empty. Give the slots to the nodes with their keys: {}. Then ask for accept_drift",
            commands.join(", ")
        ))
    }

    /// Whether this node gets the slot, and some nodes assign it to that node already.
    fn is_remembered(&self, node: &Address, slot: u16) -> bool {
        self.remembered.contains(slot)
            && self.by_node.get(node).is_some_and(|own| own.contains(slot))
    }

    fn how_to_assign(&self, node: &Address, slots: &SlotSet) -> String {
        let cli = format!("redis-cli -h {} -p {} CLUSTER", node.host(), node.port());
        let words: Vec<String> = slots.ranges().iter().map(|range| range.for_shell()).collect();
        let words = words.join(" ");
        if slots.intersection(&self.remembered).is_empty() {
            return format!("`{cli} ADDSLOTS {words}`");
        }
        // Without the highest epoch, the node would lose the slots to the remembered owner, and delete their keys.
        format!(
            "`{cli} BUMPEPOCH && id=$({cli} MYID) && for slot in {words}; do {cli} SETSLOT $slot NODE $id; done`"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes() -> [Address; 2] {
        ["10.0.0.1:6379", "10.0.0.2:6379"].map(|node| node.parse().unwrap())
    }

    #[test]
    fn each_slot_goes_to_the_node_with_its_keys() {
        let [a, b] = nodes();
        let by_node = [(&a, (90..=210u16).collect())].into();
        let claims = Claims { by_node, remembered: SlotSet::empty() };
        let mut counts: KeyCounts = [(&a, [(150, 4)].into()), (&b, [(100, 0)].into())].into();
        assert_eq!(claims.advice(&counts), None);
        counts.insert(&b, [(100, 1), (200, 1)].into());
        let advice = claims.advice(&counts).unwrap();
        assert!(advice.contains("10.0.0.1 -p 6379 CLUSTER ADDSLOTS $(seq 150 199)`"), "{advice}");
        assert!(advice.contains("ADDSLOTS $(seq 90 149) $(seq 200 210)`"), "{advice}");
    }

    #[test]
    fn a_remembered_owner_gets_back_the_slots_of_which_it_has_any_keys() {
        let [a, b] = nodes();
        let slots: SlotSet = (90..=210u16).collect();
        let claims = Claims { by_node: [(&a, slots.clone())].into(), remembered: slots };
        let mut counts: KeyCounts = [(&a, [(150, 4)].into()), (&b, [(100, 9)].into())].into();
        assert!(claims.advice(&counts).unwrap().contains("10.0.0.2 -p 6379 CLUSTER BUMPEPOCH"));
        counts.insert(&a, [(100, 1)].into());
        assert_eq!(claims.advice(&counts), None);
    }
}
