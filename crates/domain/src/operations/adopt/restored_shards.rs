//! Seeds that were started from the snapshots of a cluster's shards. Each claims the slots that it has keys of, and knows
//! no other node. If one were left out of the adoption, a repair would give its slots to the others.

use std::collections::BTreeMap;

use crate::model::text::list;
use crate::model::{Address, Refusal, SlotSet};
use crate::observed::cluster::misplaced_keys::how_to_release;
use crate::observed::{ClusterView, Observation, Sighting};

/// Refuses seeds that have yet to be joined into one cluster, and says how to do that without loss.
pub(super) fn refuse_restored_shards(seeds: &[Address], seen: &Observation) -> Result<(), Refusal> {
    // Two seeds may be one node.
    let views: BTreeMap<_, _> = seeds
        .iter()
        .filter_map(|seed| seen.view(seed).map(|view| (&view.my_id, (seed, view))))
        .collect();
    let (lone, joined): (Vec<_>, Vec<_>) =
        views.into_values().partition(|(_, view)| view.peers.len() <= 1);
    let assigned = union(
        joined.iter().flat_map(|(_, view)| view.peers.values()).map(|peer| peer.slots.clone()),
    );
    let claimed = union(lone.iter().map(|(_, view)| view.my_slots()));
    if assigned == SlotSet::all() {
        return Ok(());
    }
    let are_apart = !claimed.is_empty() && lone.len() + usize::from(!joined.is_empty()) > 1;
    // A seed that is not read may be a known member, also under a host name.
    let may_be_member = |seed: &Address| {
        let peers = joined.iter().flat_map(|(_, view)| &view.peers);
        let unread = peers.filter(|(id, _)| seen.by_cluster_id(id).is_none());
        let mut addresses = unread.filter_map(|(_, peer)| peer.address.as_ref());
        addresses.any(|at| at == seed || (seed.has_name() && at.port() == seed.port()))
    };
    let is_member = |view: &ClusterView| joined.iter().any(|(_, other)| other.knows(&view.my_id));
    let unread = |seed: &Address| match seen.sighting(seed) {
        Sighting::Seen(report) => {
            let is_apart = report.loading && !report.cluster.as_ref().is_some_and(is_member);
            is_apart.then(|| format!("{seed} still loads its data"))
        }
        // A node that loads may answer too late.
        Sighting::Silent(silence) => (are_apart || silence.timed_out || silence.is_answer())
            .then(|| format!("{seed} {}", silence.described())),
        Sighting::Unknown => None,
    };
    let why = if let Some(unread) = seeds.iter().filter(|s| !may_be_member(s)).find_map(unread) {
        format!(
            "{unread}, and may have the keys of slots that no other node claims: adopt again when it can be read. Leave it out only if its data is not needed"
        )
    } else if are_apart && claimed.intersection(&assigned).is_empty() {
        how_to_join(&lone)
    } else {
        return Ok(());
    };
    Err(Refusal::Unsupported(why))
}

fn how_to_join(lone: &[(&Address, &ClusterView)]) -> String {
    for (i, (one, view)) in lone.iter().enumerate() {
        for (other, theirs) in &lone[i + 1..] {
            let shared = view.my_slots().intersection(&theirs.my_slots());
            if shared.is_empty() {
                continue;
            }
            let fewer = view.my_slots().count().min(theirs.my_slots().count());
            let cure = match shared.count() * 2 > fewer {
                true => {
                    "They seem to be copies of one shard: name only the one with the newer data"
                        .to_owned()
                }
                false => format!(
                    "If the snapshots were taken while those slots moved, send the node that was receiving them {}, which keeps its keys, and adopt again. Follow the finding `misplaced_keys` afterwards",
                    how_to_release(&shared)
                ),
            };
            return format!(
                "{one} and {other} both have keys of the slots {}, and one would drop those if they met. {cure}",
                shared.abridged()
            );
        }
    }
    let nodes: Vec<String> = lone.iter().map(|(seed, _)| seed.to_string()).collect();
    format!(
        "the seeds are not one cluster yet, as after a start from snapshots. They claim different slots, so they can join without loss: introduce {} to one and the same seed (CLUSTER MEET IP PORT). Then adopt again, and ask for a repair, which assigns the slots that have no keys",
        list(&nodes)
    )
}

fn union(sets: impl Iterator<Item = SlotSet>) -> SlotSet {
    sets.fold(SlotSet::empty(), |all, slots| all.union(&slots))
}
