//! Members of different shards that claim the same slots, and have yet to meet.
//!
//! A node that starts without its `nodes.conf` claims every slot that it has keys of. When two claimants meet, the one with
//! the lower epoch drops its keys of those slots, although it may hold the only copy, as in the middle of a move.

use std::collections::BTreeMap;

use crate::model::{Address, ShardId, SlotSet};
use crate::observed::cluster::misplaced_keys::how_to_release;
use crate::observed::cluster::served;
use crate::observed::{ClusterView, Role};
use crate::planner::situation::{Situation, Steps};
use crate::steps::action::Blocker;

struct Claimant<'a> {
    shard: ShardId,
    node: &'a Address,
    view: &'a ClusterView,
    slots: SlotSet,
    has_keys: bool,
}

struct Contest<'a> {
    /// The claimant whose epoch is not the higher one.
    weaker: &'a Address,
    stronger: &'a Address,
    slots: SlotSet,
    /// Whether the weaker one is sure to lose. Of two primaries with one epoch, one takes a new epoch above all others.
    is_decided: bool,
}

/// The members that are sure to drop keys when they join, each with the commands that would save them.
#[must_use]
pub fn lost_claims(q: &Situation) -> BTreeMap<Address, String> {
    let mut lost: BTreeMap<&Address, SlotSet> = BTreeMap::new();
    for contest in contests(q).into_iter().filter(|contest| contest.is_decided) {
        let slots = lost.entry(contest.weaker).or_default();
        *slots = slots.union(&contest.slots);
    }
    let with_commands = |(node, slots): (&Address, SlotSet)| {
        let first = how_to_keep_a_slot(q, node, &slots).map(|add| format!("{add} and then "));
        (node.clone(), first.unwrap_or_default() + &how_to_release(&slots))
    };
    lost.into_iter().map(with_commands).collect()
}

/// Stops a plan if chance would decide whose keys are dropped: nobody can accept that loss by its name.
pub fn refuse_undecided(q: &Situation) -> Steps {
    let Some(contest) = contests(q).into_iter().find(|contest| !contest.is_decided) else {
        return Ok(vec![]);
    };
    let Contest { weaker, stronger, slots, .. } = contest;
    let first =
        |node| Some(format!("; {node} needs {} before that", how_to_keep_a_slot(q, node, &slots)?));
    let first: String = [weaker, stronger].into_iter().filter_map(first).collect();
    Err(vec![Blocker {
        code: "slots_taken",
        node: Some(weaker.clone()),
        why: format!(
            "{weaker} and {stronger} claim the same slots, as after a start without nodes.conf, and either may drop its keys of those when they meet. One of them has to give up its claim first, with {}{first}",
            how_to_release(&slots)
        ),
        recovery: "That node keeps its keys. Choose the one that was receiving the slots in a move, or else the one whose keys of them are outdated (CLUSTER COUNTKEYSINSLOT). Then ask again, and follow the finding `misplaced_keys` if it opens.",
    }])
}

/// The command that gives a node one of its shard's unserved slots, if it would have none left. A node with keys
/// and without slots is not taken for a primary.
fn how_to_keep_a_slot(q: &Situation, node: &Address, released: &SlotSet) -> Option<String> {
    q.seen.view(node).filter(|view| view.my_slots().difference(released).is_empty())?;
    let shard = q.shards.iter().find(|shard| shard.wanted.members.contains(node))?;
    let slot = shard.slots.difference(&served(q.seen)).iter().next()?;
    Some(format!("`CLUSTER ADDSLOTS {slot}`"))
}

/// Stops a plan before it introduces a member that claims slots with a higher epoch than their owner in the cluster, as
/// one does that was to replace a lost shard. The owner would drop its keys.
pub fn refuse_stronger_outsider(q: &Situation) -> Steps {
    for shard in q.shards.iter().filter(|_| q.is_cluster()) {
        let others = q.shards.iter().filter(|other| other.wanted.id != shard.wanted.id);
        let others = others.flat_map(|other| &other.wanted.members);
        let is_inside = |view: &ClusterView| {
            others.clone().filter_map(|m| q.seen.view(m)).any(|other| other.knows(&view.my_id))
        };
        for node in &shard.wanted.members {
            let is_reset_first = |view: &ClusterView| {
                q.terms.resets.get(node).is_some_and(|t| t.identity == view.my_id)
            };
            let claims = |view: &&ClusterView| {
                !view.my_slots().is_empty() && !is_inside(view) && !is_reset_first(view)
            };
            let Some(claim) = q.seen.view(node).filter(claims) else { continue };
            let would_lose = |view: &ClusterView| {
                view.my_epoch < claim.my_epoch
                    && !view.my_slots().intersection(&claim.my_slots()).is_empty()
                    && is_inside(view)
            };
            let mut holders = q.seen.reports().filter(|(_, report)| report.keys > 0);
            let Some((owner, _)) =
                holders.find(|(_, r)| r.cluster.as_ref().is_some_and(would_lose))
            else {
                continue;
            };
            return Err(vec![Blocker {
                code: "slots_taken",
                node: Some(node.clone()),
                why: format!(
                    "{node} runs outside of the cluster and claims slots of {owner}, which would drop their keys when it joins"
                ),
                recovery: "Save any keys of the node outside that you need. Send it FLUSHALL and CLUSTER RESET HARD, and ask again.",
            }]);
        }
    }
    Ok(vec![])
}

fn contests<'a>(q: &Situation<'a>) -> Vec<Contest<'a>> {
    let claimants = claimants_of_contested_slots(q);
    let shares_epoch = |one: &Claimant| {
        let leavers = q.reachable_cluster_leavers().map(|(node, _)| node);
        let others = q.participants().into_iter().chain(leavers).filter(|node| *node != one.node);
        let mut views = others.filter(|node| q.is_primary(node)).filter_map(|n| q.seen.view(n));
        views.any(|view| view.my_epoch == one.view.my_epoch)
    };
    let mut contests = Vec::new();
    for (i, weaker) in claimants.iter().enumerate() {
        for stronger in claimants[i + 1..].iter().filter(|other| other.shard != weaker.shard) {
            let slots = weaker.slots.intersection(&stronger.slots);
            let have_met =
                weaker.view.knows(&stronger.view.my_id) && stronger.view.knows(&weaker.view.my_id);
            if slots.is_empty() || have_met {
                continue;
            }
            let is_decided = !shares_epoch(weaker);
            if weaker.has_keys || (stronger.has_keys && !is_decided) {
                let (weaker, stronger) = (weaker.node, stronger.node);
                contests.push(Contest { weaker, stronger, slots, is_decided });
            }
        }
    }
    contests
}

/// The nodes that claim a slot which another one claims too, from the lowest epoch up.
fn claimants_of_contested_slots<'a>(q: &Situation<'a>) -> Vec<Claimant<'a>> {
    let seen = q.seen;
    let members = q.shards.iter().flat_map(|shard| {
        let wanted = shard.wanted;
        wanted.members.iter().map(move |node| (wanted.id, node))
    });
    // While a shard is removed, its primary is the source of every move.
    let leavers = q.reachable_cluster_leavers().map(|(node, leaver)| (leaver.shard, node));
    let is_introduced = |(_, node): &(ShardId, &Address)| {
        seen.view(node).is_some_and(|own| {
            seen.views().any(|view| view.my_id != own.my_id && view.knows(&own.my_id))
        })
    };
    let claimant = |(shard, node): (ShardId, &'a Address)| {
        let report = seen.report(node).filter(|report| report.role == Role::Primary)?;
        let view = report.cluster.as_ref()?;
        let is_reset_first = q.terms.resets.get(node).is_some_and(|t| t.identity == view.my_id);
        let (slots, has_keys) = (view.my_slots(), report.keys > 0);
        (!is_reset_first).then_some(Claimant { shard, node, view, slots, has_keys })
    };
    let mut claimants: Vec<Claimant> =
        members.chain(leavers.filter(is_introduced)).filter_map(claimant).collect();
    let (mut claimed, mut contested) = (SlotSet::empty(), SlotSet::empty());
    for Claimant { slots, .. } in &claimants {
        contested = contested.union(&claimed.intersection(slots));
        claimed = claimed.union(slots);
    }
    claimants.retain(|claimant| !claimant.slots.intersection(&contested).is_empty());
    claimants.sort_by_key(|claimant| claimant.view.my_epoch);
    claimants
}
