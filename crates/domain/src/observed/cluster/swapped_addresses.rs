//! Cluster members that were restarted at each other's addresses, as containers are. Each keeps its id, its slots and its
//! keys, so the shards are whole: only the layout lists them under the wrong addresses.

use std::collections::BTreeMap;

use crate::model::{Address, Layout, Shards, SlotSet};
use crate::observed::cluster::{identity_at, slots_of};
use crate::observed::observation::Observation;

/// The [`regrouped`] layout, if a primary has exactly the slots of another shard than the one that lists it.
#[must_use]
pub fn layout_after_swap(layout: &Layout, seen: &Observation) -> Option<Layout> {
    let Layout::Cluster { shards } = layout else { return None };
    let shard_with = shard_by_slots(shards);
    let serves = |node| shard_with(&seen.view(node)?.me()?.slots);
    let is_misplaced = |(node, listed)| serves(node).is_some_and(|shard| shard != listed);
    listed(shards).any(is_misplaced).then(|| regrouped(layout, seen))?
}

/// The layout with each member in the shard that it serves or copies. `None` unless every shard is found with its number
/// of members.
#[must_use]
pub fn regrouped(layout: &Layout, seen: &Observation) -> Option<Layout> {
    let Layout::Cluster { shards } = layout else { return None };
    let shard_with = shard_by_slots(shards);
    // A misplaced member leaves the shard that lists it, and arrives in its own. That of a silent one may be unknown.
    let (mut leaving, mut arriving, mut unknown) = (Vec::new(), Vec::new(), Vec::new());
    for (node, listed) in listed(shards) {
        match shard_slots(node, seen).and_then(|slots| shard_with(&slots)) {
            Some(shard) if shard == listed => {}
            Some(shard) => {
                leaving.push((listed, node));
                arriving.push((shard, node));
            }
            None if seen.report(node).is_none() => unknown.push((listed, node)),
            None => return None,
        }
    }
    // A swap takes two. One misplaced member is a replica that has moved to another shard, and was elected there.
    if arriving.len() == 1 {
        return None;
    }
    // A dead primary that was replaced shows no shard any more. It makes room if need be, and takes a place that is left.
    let mut swaps = BTreeMap::new();
    let mut displaced = Vec::new();
    for (shard, node) in arriving {
        let place = take(&mut leaving, shard)
            .or_else(|| take(&mut unknown, shard).inspect(|dead| displaced.push(*dead)))?;
        swaps.insert(place.clone(), node.clone());
    }
    swaps.extend(
        leaving.into_iter().zip(displaced).map(|((_, place), dead)| (place.clone(), dead.clone())),
    );
    Some(layout.renamed(&swaps))
}

/// Each member with the position of the shard that lists it.
fn listed(shards: &Shards) -> impl Iterator<Item = (&Address, usize)> {
    let shards = shards.iter().enumerate();
    shards.flat_map(|(shard, (own, _))| own.members.iter().map(move |node| (node, shard)))
}

/// Finds the position of the shard that has exactly the given slots.
fn shard_by_slots(shards: &Shards) -> impl Fn(&SlotSet) -> Option<usize> {
    let first = |slots: &SlotSet| slots.iter().next();
    let by_first_slot: BTreeMap<u16, (usize, &SlotSet)> = shards
        .iter()
        .enumerate()
        .filter_map(|(shard, (_, slots))| Some((first(slots)?, (shard, slots))))
        .collect();
    move |slots| {
        let (shard, wanted) = by_first_slot.get(&first(slots)?)?;
        (*wanted == slots).then_some(*shard)
    }
}

/// The slots that a node serves or copies, by its own word or else by gossip.
fn shard_slots(node: &Address, seen: &Observation) -> Option<SlotSet> {
    let id = identity_at(node, seen)?;
    // If a silent node's last id answers elsewhere, it is not known who has that address now.
    let is_silent_id = || seen.by_cluster_id(id).is_none();
    let told = || seen.views().find_map(|view| view.peers.get(id)).filter(|_| is_silent_id());
    let entry = seen.view(node).and_then(|view| view.me()).or_else(told)?;
    Some(slots_of(entry.primary.as_ref().unwrap_or(id), seen))
}

/// Removes one node of this shard from the list.
fn take<'a>(nodes: &mut Vec<(usize, &'a Address)>, shard: usize) -> Option<&'a Address> {
    let position = nodes.iter().position(|(listed, _)| *listed == shard)?;
    Some(nodes.remove(position).1)
}
