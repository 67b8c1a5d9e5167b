//! Assigns config epochs and unowned slots.

use std::collections::{BTreeMap, BTreeSet};

use super::slots::{moves, open_slots};
use crate::model::{Address, ClusterNodeId, ShardId, SlotSet};
use crate::observed::cluster::stranded_slots::{ascribed_to_failed, is_heir};
use crate::observed::{ClusterView, cluster};
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::Step;
use crate::steps::action::{Action, Blocker, Readiness};
use crate::steps::claim_slots::{ClaimSlots, LostShard};
use crate::steps::inherit_slots::InheritSlots;
use crate::steps::move_slots::End;

/// Assigns epochs (to all nodes while a cluster forms, later only to primaries named in the terms),
/// and gives primaries those of their slots that have no owner.
#[must_use]
pub fn claims(q: &Situation) -> Vec<Step> {
    q.cached.claims.get_or_init(|| find_claims(q)).clone()
}

fn find_claims(q: &Situation) -> Vec<Step> {
    if !q.is_cluster() {
        return vec![];
    }
    let mut slots_of: BTreeMap<&Address, SlotSet> = BTreeMap::new();
    let moving = moves(q).iter().fold(SlotSet::empty(), |all, step| all.union(&step.slots));
    // An unreachable node's slots are moved once it or its successor is reachable.
    let peers = q.seen.gossip();
    let is_lost = |id: &ClusterNodeId| {
        q.shards
            .iter()
            .filter_map(|shard| lost(q, shard))
            .any(|shard| shard.members.contains_key(id))
    };
    let answering: BTreeSet<&ClusterNodeId> = q.seen.views().map(|view| &view.my_id).collect();
    let owners = peers.filter(|(_, peer)| !peer.slots.is_empty());
    let silent = owners.filter(|(id, _)| !answering.contains(id) && !is_lost(id));
    let unseen = silent.fold(SlotSet::empty(), |all, (_, peer)| all.union(&peer.slots));
    let inherited: Vec<SlotSet> = q.shards.iter().map(|shard| inherited(q, shard)).collect();
    let taken = inherited.iter().fold(moving, |all, slots| all.union(slots));
    for (shard, inherited) in q.shards.iter().zip(&inherited) {
        if let Some(primary) = &shard.primary {
            let slots = shard.slots.difference(&taken).union(inherited);
            slots_of.insert(primary, slots.difference(&unseen));
        }
    }
    // In a cluster that has epochs already, a new primary needs one above all others.
    let top = q.seen.views().map(|v| v.current_epoch).max();
    let named: BTreeSet<&Address> = q.terms.primaries.values().collect();
    let claim = |(i, node): (usize, &Address)| {
        let slots = slots_of.remove(node).unwrap_or_default();
        let next = i as u64 + 1;
        let epoch = if q.terms.kind.is_forming() {
            Some(next)
        } else {
            named.contains(node).then(|| top.unwrap_or(0).saturating_add(next))
        };
        // A primary that lacks a few of its slots is shown to get only those.
        let missing = q.seen.view(node).map(|view| slots.difference(&view.my_slots()));
        let slots = missing.filter(|slots| epoch.is_none() && !slots.is_empty()).unwrap_or(slots);
        (epoch.is_some() || !slots.is_empty()).then(|| {
            let led = q.shards.iter().find(|shard| shard.primary.as_ref() == Some(node));
            let lost = led.and_then(|shard| lost(q, shard));
            Step::ClaimSlots(ClaimSlots { node: node.clone(), epoch, slots, lost })
        })
    };
    q.members().into_iter().enumerate().filter_map(claim).collect()
}

/// The slots that a lost shard still owns. Its new primary takes them all, also those that were about to move to another
/// shard: only a node that joins with a higher epoch can take slots from a dead owner.
fn inherited(q: &Situation, shard: &PlannedShard) -> SlotSet {
    let Some(lost) = lost(q, shard) else { return SlotSet::empty() };
    let owned = lost.members.keys().map(|id| cluster::slots_of(id, q.seen));
    let served = cluster::served_by(q.seen, |node| Some(node) != shard.primary.as_ref());
    owned.fold(SlotSet::empty(), |all, slots| all.union(&slots)).difference(&served)
}

/// In a repair, gives the slots that a dead member was left with to its successor, which has their keys.
pub fn inherit_stranded(q: &Situation) -> Steps {
    let step = |(dead, shard): (&Address, &ShardId)| {
        let shard = q.shards.iter().find(|other| other.wanted.id == *shard)?;
        let primary = shard.state.primary.settled()?;
        let served_by_others = cluster::served_by(q.seen, |node| node != primary);
        let slots = ascribed_to_failed(dead, q.seen).difference(&served_by_others);
        let own = q.seen.view(primary).filter(|own| !slots.is_empty() && is_heir(own, &slots))?;
        let heir = End { address: primary.clone(), id: own.my_id.clone() };
        Some(Step::InheritSlots(InheritSlots { heir, dead: dead.clone(), slots }))
    };
    let lost = q.terms.lost.iter().filter(|_| q.terms.moving.closes_foreign);
    Ok(lost.filter_map(step).collect())
}

/// A cluster that is down migrates no keys, so unowned slots are reassigned to their primaries
/// before open slots are finished.
pub fn before_close(q: &Situation) -> Steps {
    let open = open_slots(q);
    if open.is_empty() || q.seen.views().all(|view| view.state_ok) {
        return Ok(vec![]);
    }
    let mut steps = claims(q);
    steps.retain_mut(|step| {
        let Step::ClaimSlots(claim) = step else { return false };
        claim.slots = claim.slots.difference(&open);
        let serves = q.seen.view(&claim.node).is_some_and(|view| !view.my_slots().is_empty());
        serves && matches!(claim.check(q.seen), Ok(Readiness::Ready))
    });
    Ok(steps)
}

/// Whether the new primary of a lost shard and the other primaries have yet to meet.
#[must_use]
pub fn awaits_new_primary(q: &Situation) -> bool {
    let has_joined = |new: &ClusterView| {
        let mut others =
            q.seen.views().filter(|v| v.my_id != new.my_id && !v.my_slots().is_empty());
        others.all(|other| other.knows(&new.my_id) && new.knows(&other.my_id))
    };
    let replaced = q.shards.iter().filter(|shard| lost(q, shard).is_some());
    let mut primaries = replaced.filter_map(|shard| shard.primary.as_ref());
    primaries.any(|new| !q.seen.view(new).is_some_and(has_joined))
}

/// A shard whose members are all permanently gone, if a new primary is to replace them.
fn lost(q: &Situation, shard: &PlannedShard) -> Option<LostShard> {
    let primary = q.terms.primaries.get(&shard.wanted.id)?;
    let restored_keys = q.seen.report(primary).map(|report| report.keys).filter(|keys| *keys > 0);
    let leavers = q.terms.leavers.iter().filter(|(_, leaver)| leaver.shard == shard.wanted.id);
    let members: BTreeMap<ClusterNodeId, Address> =
        leavers.map(|(node, leaver)| (leaver.identity.clone(), node.clone())).collect();
    let is_gone = |(id, node): (&ClusterNodeId, &Address)| {
        q.seen.report(node).is_none() && !cluster::is_heard(id, q.seen)
    };
    let all_gone = !members.is_empty() && members.iter().all(is_gone);
    all_gone.then_some(LostShard { index: shard.wanted.index, members, restored_keys })
}

/// Stops the replacement of a shard that is not lost after all, while the new primary has its slots and has met nobody.
/// It would win them by its epoch, and the old members would delete their keys.
pub fn refuse_returned_shard(q: &Situation) -> Steps {
    for (node, leaver) in q.reachable_cluster_leavers() {
        let Some(new) = q.terms.primaries.get(&leaver.shard) else { continue };
        let is_alone =
            q.seen.view(new).is_some_and(|v| v.peers.len() <= 1 && !v.my_slots().is_empty());
        if is_alone && q.seen.report(node).is_some_and(|report| report.keys > 0 || report.loading) {
            return Err(vec![Blocker {
                code: "slots_taken",
                node: Some(new.clone()),
                why: format!("{node} is back with its keys, and would lose them when {new} joins"),
                recovery: "To keep the old shard, stop the new nodes, and revert a minute later. To replace it all the same, stop its nodes and retry the plan.",
            }]);
        }
    }
    Ok(vec![])
}
