//! Pairs of cluster nodes that both answer Reeve but do not reach each other. A node is only
//! suspected (`fail?`) for as long as most primaries reach it, so the cluster never acts on this.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::node::{Address, ClusterNodeId};
use crate::model::text::list;
use crate::observed::cluster::view::ClusterView;
use crate::observed::observation::Observation;

fn suspects(view: &ClusterView, other: &ClusterView) -> bool {
    view.peers.get(&other.my_id).is_some_and(|peer| peer.suspect)
}

fn views(seen: &Observation) -> impl Iterator<Item = (&Address, &ClusterView)> {
    seen.reports().filter_map(|(node, report)| Some((node, report.cluster.as_ref()?)))
}

fn serves_slots(view: &ClusterView) -> bool {
    view.me().is_some_and(|me| !me.slots.is_empty())
}

/// The pairs of which one suspects the other, each once.
#[must_use]
pub fn broken(seen: &Observation) -> BTreeSet<(&Address, &Address)> {
    let nodes: BTreeMap<&ClusterNodeId, _> = views(seen).map(|v| (&v.1.my_id, v)).collect();
    let suspected = seen.gossip().filter(|(_, peer)| peer.suspect).map(|(id, _)| id);
    let suspected = suspected.collect::<BTreeSet<_>>().into_iter().filter_map(|id| nodes.get(id));
    let pairs = suspected.flat_map(|&(node, view)| {
        let others = views(seen).filter(move |(_, other)| suspects(other, view));
        others.map(move |(other, _)| (node.min(other), node.max(other)))
    });
    pairs.collect()
}

/// The answering primaries with slots that have no link to this node.
fn unreached_voters<'a>(view: &ClusterView, seen: &'a Observation) -> Vec<&'a Address> {
    if !seen.gossip().any(|(_, peer)| peer.suspect) {
        return vec![];
    }
    let is_cut = |other: &ClusterView| suspects(view, other) || suspects(other, view);
    let voters = views(seen).filter(|(_, other)| is_cut(other) && serves_slots(other));
    voters.map(|(node, _)| node).collect()
}

/// Whether broken links leave a replica too few votes once its primary is dead.
#[must_use]
pub fn has_too_few_voters(replica: &Address, seen: &Observation) -> bool {
    let Some(view) = seen.view(replica).filter(|view| !serves_slots(view)) else { return false };
    let own = view.me().and_then(|me| me.primary.as_ref());
    let is_another = |voter: &&Address| seen.view(voter).map(|view| &view.my_id) != own;
    let lost = unreached_voters(view, seen).into_iter().filter(is_another).count();
    let voters = || view.peers.values().filter(|peer| !peer.slots.is_empty()).count();
    lost > 0 && (lost + 1) * 2 >= voters()
}

/// Why a replica must not be promoted while its primary is well; continues a sentence that begins
/// with its address. A primary that does not hear of it refuses its clients (`CLUSTERDOWN`).
#[must_use]
pub fn why_not_promoted(replica: &Address, seen: &Observation) -> Option<String> {
    let voters = unreached_voters(seen.view(replica)?, seen);
    let voters: Vec<String> = voters.iter().map(ToString::to_string).collect();
    (!voters.is_empty()).then(|| {
        format!(
            "has no link to {} on the cluster bus, which would not learn of its promotion: mend that first",
            list(&voters)
        )
    })
}
