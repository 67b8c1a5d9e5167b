//! Discovers a node's cluster: the nodes that know each other, plus the unreachable nodes that they
//! know.
//!
//! Discovery stops at a node that is known but knows none of the others: it was reset, and may
//! belong to another cluster by now.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Address, ClusterNodeId};
use crate::observed::{ClusterView, Observation, Peer, Report, Sighting};

/// A cluster's membership, according to its nodes.
#[derive(Debug)]
pub(crate) struct Membership<'a> {
    /// In the order of their addresses.
    pub known_nodes: Vec<KnownNode<'a>>,
    /// Known, without an address.
    pub nameless: BTreeSet<&'a ClusterNodeId>,
    /// Known and reachable, but they know no node of the cluster.
    pub outsiders: BTreeSet<&'a Address>,
    /// Known at an address that another node of the cluster now has.
    pub ghosts: BTreeMap<&'a ClusterNodeId, &'a Address>,
    /// Still in a handshake.
    pub greeting: BTreeSet<&'a Address>,
}

/// A node of the cluster.
#[derive(Debug, Clone)]
pub(crate) struct KnownNode<'a> {
    pub id: &'a ClusterNodeId,
    /// The address that its peers list, if it answers there; otherwise the one where it answers.
    pub address: &'a Address,
    /// Its own report; `None` if it is unreachable.
    pub answer: Option<(&'a Report, &'a ClusterView)>,
    /// Its entries in the other nodes' `CLUSTER NODES`.
    pub entries: Vec<&'a Peer>,
}

impl<'a> Membership<'a> {
    /// The cluster of a node that answers.
    pub fn around(first: &'a ClusterNodeId, seen: &'a Observation) -> Self {
        let answers = answers(seen);
        let core = core(first, &answers);
        let mut membership = Self {
            known_nodes: vec![],
            nameless: BTreeSet::new(),
            outsiders: BTreeSet::new(),
            ghosts: BTreeMap::new(),
            greeting: BTreeSet::new(),
        };
        let mut entries: BTreeMap<&ClusterNodeId, Vec<&Peer>> = BTreeMap::new();
        for view in core.iter().filter_map(|id| answers.get(id)).map(|v| v.view) {
            for (id, peer) in view.peers.iter().filter(|(id, _)| **id != view.my_id) {
                if peer.handshake {
                    membership.greeting.extend(&peer.address);
                } else {
                    entries.entry(id).or_default().push(peer);
                }
            }
        }
        for id in &core {
            let Some(answer) = answers.get(id) else { continue };
            let entries = entries.remove(id).unwrap_or_default();
            let known = most_common(entries.iter().filter_map(|p| p.address.as_ref()));
            let here = known.filter(|a| answer.at.contains(a)).or(answer.at.first().copied());
            let Some(address) = here else { continue };
            let answer = Some((answer.report, answer.view));
            membership.known_nodes.push(KnownNode { id, address, answer, entries });
        }
        // If several ids share an address, prefer one that has not failed, then the highest epoch.
        let mut silent: Vec<_> = entries.into_iter().collect();
        silent.sort_by_key(|(_, entries)| {
            std::cmp::Reverse(entries.iter().map(|p| (!p.failed, p.epoch)).max())
        });
        for (id, entries) in silent {
            let address = most_common(entries.iter().filter_map(|p| p.address.as_ref()));
            match (address, answers.get(id)) {
                (_, Some(answer)) => membership.outsiders.extend(answer.at.first()),
                (None, None) => {
                    membership.nameless.insert(id);
                }
                (Some(address), None)
                    if membership.known_nodes.iter().any(|p| p.address == address) =>
                {
                    membership.ghosts.insert(id, address);
                }
                (Some(address), None) => {
                    membership.known_nodes.push(KnownNode { id, address, answer: None, entries });
                }
            }
        }
        membership.known_nodes.sort_by_key(|p| p.address);
        let met: BTreeSet<&Address> = membership.known_nodes.iter().map(|p| p.address).collect();
        membership.greeting.retain(|a| !met.contains(a));
        membership
    }
}

/// The addresses known to the nodes of `first`'s cluster.
pub(crate) fn known<'a>(
    first: &'a ClusterNodeId,
    seen: &'a Observation,
) -> impl Iterator<Item = &'a Address> {
    let answers = answers(seen);
    let views = core(first, &answers).into_iter().filter_map(move |id| Some(answers.get(id)?.view));
    let peers = views.flat_map(|v| v.peers.values()).filter(|p| !p.handshake);
    peers.filter_map(|p| p.address.as_ref())
}

/// One node's report, and the addresses at which it answered.
struct Answer<'a> {
    at: Vec<&'a Address>,
    report: &'a Report,
    view: &'a ClusterView,
}

fn answers(seen: &Observation) -> BTreeMap<&ClusterNodeId, Answer<'_>> {
    let mut answers: BTreeMap<&ClusterNodeId, Answer> = BTreeMap::new();
    for (address, sighting) in &seen.nodes {
        let report = match sighting {
            Sighting::Seen(report) => report,
            Sighting::Silent(_) | Sighting::Unknown => continue,
        };
        let Some(view) = &report.cluster else { continue };
        let answer = Answer { at: vec![], report, view };
        answers.entry(&view.my_id).or_insert(answer).at.push(address);
    }
    answers
}

/// The nodes connected to `first` through peers that know each other.
fn core<'a>(
    first: &'a ClusterNodeId,
    answers: &BTreeMap<&'a ClusterNodeId, Answer<'a>>,
) -> BTreeSet<&'a ClusterNodeId> {
    let mut core = BTreeSet::from([first]);
    let mut next = vec![first];
    while let Some(id) = next.pop() {
        let Some(answer) = answers.get(id) else { continue };
        for (other, _) in answer.view.peers.iter().filter(|(_, p)| !p.handshake) {
            let knows = |v: &Answer| v.view.peers.get(id).is_some_and(|p| !p.handshake);
            if answers.get(other).is_some_and(knows) && core.insert(other) {
                next.push(other);
            }
        }
    }
    core
}

/// Ties go to the lowest address.
fn most_common<'a>(addresses: impl Iterator<Item = &'a Address>) -> Option<&'a Address> {
    let mut count: BTreeMap<&Address, usize> = BTreeMap::new();
    for address in addresses {
        *count.entry(address).or_default() += 1;
    }
    let best = count.into_iter().max_by_key(|(a, n)| (*n, std::cmp::Reverse(*a)));
    best.map(|(address, _)| address)
}
