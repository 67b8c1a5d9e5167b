//! Cluster members that have left their addresses, as containers do when they restart. A node is recognised by its
//! cluster id.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Address, ClusterNodeId, Layout, Topology};
use crate::observed::cluster::identity_at;
use crate::observed::cluster::swapped_addresses::regrouped;
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// What to do if a member runs at another member's address, and the node that it displaced is not found.
pub const ADOPT_ANEW: &str = "if the node that had that address is down, start it, anywhere. If this lasts, keep a copy of the spec, delete the topology, which changes no node, adopt it anew with all running nodes as seeds, and follow the findings";

/// Where the node that last ran at this silent address runs now.
#[must_use]
pub fn runs_elsewhere<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let silence = seen.sighting(node).silence()?;
    if !has_witness(seen) {
        return silence.moved_to.as_ref().filter(|now| !seen.nodes.contains_key(*now));
    }
    present_address(identity_at(node, seen)?, seen).filter(|now| *now != node)
}

/// Remembers where silent nodes have moved. Once the last member has left its address too, nobody can be asked.
pub fn note_moves(seen: &mut Observation) {
    let silent = seen.nodes.keys().filter(|node| seen.sighting(node).silence().is_some());
    let moves: Vec<_> =
        silent.map(|node| (node.clone(), runs_elsewhere(node, seen).cloned())).collect();
    for (node, now) in moves {
        if let Some(Sighting::Silent(silence)) = seen.nodes.get_mut(&node) {
            silence.moved_to = now;
        }
    }
}

/// Whether some node that answers knows others.
fn has_witness(seen: &Observation) -> bool {
    seen.views().any(|view| view.peers.len() > 1)
}

/// Where a node answers, or else the address on which all peers that are connected to it agree.
#[must_use]
pub fn present_address<'a>(id: &ClusterNodeId, seen: &'a Observation) -> Option<&'a Address> {
    seen.by_cluster_id(id).or_else(|| {
        let peers = seen.views().filter_map(|view| view.peers.get(id));
        let mut shown = peers.filter(|p| p.linked && !p.failed).filter_map(|p| p.address.as_ref());
        let now = shown.next()?;
        shown.all(|other| other == now).then_some(now)
    })
}

/// Maps each address that members have left to the one that takes its place. [`after_moves`] applies the result.
#[must_use]
pub fn moved(layout: &Layout, seen: &Observation) -> BTreeMap<Address, Address> {
    let members = layout.members();
    let now_at = |node: &&Address| Some(((*node).clone(), runs_elsewhere(node, seen)?.clone()));
    let all: BTreeMap<Address, Address> = members.iter().filter_map(now_at).collect();
    let is_free = |now: &Address| !members.contains(now) || all.contains_key(now);
    let (direct, onto_others): (BTreeMap<_, _>, BTreeMap<_, _>) =
        all.clone().into_iter().partition(|(_, now)| is_free(now));
    if onto_others.is_empty() {
        return direct;
    }
    // Each node that took another one's address has displaced that one. It is not known which, so these addresses are
    // paired in any order, and only if the shard of every node can be found afterwards.
    let Some(displaced) = displaced(&members, seen).filter(|all| all.len() == onto_others.len())
    else {
        return direct;
    };
    let paired = onto_others.into_keys().zip(displaced.into_iter().cloned());
    let whole = direct.clone().into_iter().chain(paired).collect();
    if regrouped(&layout.renamed(&whole), seen).is_some() { whole } else { direct }
}

/// Whether the host name `old` may still come to lead to its node at `new`.
#[must_use]
pub fn awaits_dns(old: &Address, new: &Address) -> bool {
    old.has_name() && old.port() == new.port()
}

/// Like [`moved`], but empty while a member [`awaits_dns`]. Replacing its name would drop that from the spec for good.
#[must_use]
pub fn moved_for_good(layout: &Layout, seen: &Observation) -> BTreeMap<Address, Address> {
    let moved = moved(layout, seen);
    if moved.iter().any(|(old, new)| awaits_dns(old, new)) { BTreeMap::new() } else { moved }
}

/// Whether one of these moves stands for a node that took another member's address, which then moved on.
#[must_use]
pub fn has_displaced(moved: &BTreeMap<Address, Address>, seen: &Observation) -> bool {
    moved.iter().any(|(old, new)| runs_elsewhere(old, seen).is_some_and(|at| at != new))
}

/// The topology with these addresses replaced. If nodes have displaced others, each is listed in the shard that it
/// serves or copies, so that no plan moves its data.
#[must_use]
pub fn after_moves(
    now: &Topology,
    moved: &BTreeMap<Address, Address>,
    seen: &Observation,
) -> Topology {
    let renamed = now.renamed(moved);
    match has_displaced(moved, seen).then(|| regrouped(&renamed.layout, seen)).flatten() {
        Some(layout) => Topology { layout, ..renamed },
        None => renamed,
    }
}

/// The addresses of the cluster's nodes that no member's address stands for. `None` unless all of them run elsewhere.
fn displaced<'a>(
    members: &BTreeSet<&Address>,
    seen: &'a Observation,
) -> Option<BTreeSet<&'a Address>> {
    let listed: BTreeSet<_> = members.iter().filter_map(|node| identity_at(node, seen)).collect();
    let others = seen.gossip().filter(|(id, peer)| !peer.handshake && !listed.contains(id));
    let ids: BTreeSet<&ClusterNodeId> = others.map(|(id, _)| id).collect();
    ids.into_iter().map(|id| present_address(id, seen).filter(|at| !members.contains(at))).collect()
}
