//! Keys of slots that nobody owns. If another node than the one with the keys is given such a slot, it serves the slot
//! empty, and nobody is told.

use std::collections::BTreeMap;

use crate::domain::model::slot::SlotRange;
use crate::domain::model::{Address, SlotSet};
use crate::domain::observed::{Observation, Role};
use crate::domain::steps::Step;

/// The slots without an owner that a plan assigns, by the node that gets them.
#[derive(Debug)]
pub struct Claims<'a>(BTreeMap<&'a Address, SlotSet>);

impl<'a> Claims<'a> {
    #[must_use]
    pub fn of(steps: &[&'a Step], seen: &Observation) -> Self {
        let claims = steps.iter().filter_map(|step| match step {
            Step::ClaimSlots(step) if !step.slots.is_empty() => Some(step),
            _ => None,
        });
        let unowned = |slots: &SlotSet| {
            seen.gossip().fold(slots.clone(), |left, (_, peer)| left.difference(&peer.slots))
        };
        Self(claims.map(|step| (&step.node, unowned(&step.slots))).collect())
    }

    /// The primaries with keys, each with those of the slots that go to another node.
    #[must_use]
    pub fn to_count<'s>(&self, seen: &'s Observation) -> Vec<(&'s Address, SlotSet)> {
        let holders = seen.reports().filter(|(_, r)| r.role == Role::Primary && r.keys > 0);
        let of_others = |node: &Address| {
            let others = self.0.iter().filter(|(claimant, _)| **claimant != node);
            others.fold(SlotSet::empty(), |all, (_, slots)| all.union(slots))
        };
        let all = holders.map(|(node, _)| (node, of_others(node)));
        all.filter(|(_, slots)| !slots.is_empty()).collect()
    }
}

/// What to do about the first node that holds such keys. `counts` has the keys in each slot that nodes were asked for.
#[must_use]
pub fn advice(counts: &BTreeMap<&Address, BTreeMap<u16, u64>>) -> Option<String> {
    let with_keys = |counts: &BTreeMap<u16, u64>| -> SlotSet {
        counts.iter().filter(|(_, keys)| **keys > 0).map(|(slot, _)| *slot).collect()
    };
    let (node, own) = counts.iter().find(|(_, own)| !with_keys(own).is_empty())?;
    let words = |range: &SlotRange| match (range.first(), range.last()) {
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("$(seq {first} {last})"),
    };
    let slots: Vec<String> = with_keys(own).ranges().iter().map(words).collect();
    let (host, port, keys) = (node.host(), node.port(), own.values().sum::<u64>());
    Some(format!(
        "{node} holds keys ({keys}) of slots that nobody serves, and this plan would have another node serve them empty. First give it those slots: `redis-cli -h {host} -p {port} CLUSTER ADDSLOTS {}`. Then ask for accept_drift to keep them there, or for a repair to move them with their keys",
        slots.join(" ")
    ))
}
