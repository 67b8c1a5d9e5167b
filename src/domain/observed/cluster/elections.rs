//! The votes that a replica of a cluster can get.

use crate::domain::observed::cluster::view::{ClusterView, Peer};
use crate::domain::observed::nodes::condition::Condition;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::role::Role;

/// How many primaries that serve slots a node reaches, and how many of them are a majority.
#[must_use]
pub fn votes(view: &ClusterView, seen: &Observation) -> (usize, usize) {
    let voters = || view.peers.values().filter(|p| p.role == Role::Primary && !p.slots.is_empty());
    // An id whose address another node has taken (`noaddr`) is never pinged, and so never suspected.
    let is_lost = |p: &Peer| p.address.is_none() && !p.linked;
    // A process that has ended is suspected only after the node timeout.
    let is_gone = |node| matches!(Condition::of(node, seen), Condition::Gone(_));
    let reached = voters().filter(|p| !p.failed && !p.suspect && !is_lost(p));
    let reached = reached.filter(|p| !p.address.as_ref().is_some_and(is_gone)).count();
    (reached, voters().count() / 2 + 1)
}
