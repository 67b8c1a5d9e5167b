//! The votes that a replica of a cluster can get.

use crate::model::Address;
use crate::observed::cluster::view::{ClusterView, Peer};
use crate::observed::nodes::condition::Condition;
use crate::observed::observation::Observation;
use crate::observed::role::Role;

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

/// A node that lists this replica in its former role, and so would hold up its graceful failover: its own primary would
/// ignore the request, and too many other primaries would deny their votes. News of a new replica can take half the node
/// timeout to reach them.
#[must_use]
pub fn unaware_of_role<'a>(replica: &ClusterView, seen: &'a Observation) -> Option<&'a Address> {
    let primary = replica.me()?.primary.as_ref()?;
    let is_unaware = |view: &ClusterView| {
        view.peers.get(&replica.my_id).is_some_and(|peer| peer.primary.as_ref() != Some(primary))
    };
    let views = seen.reports().filter_map(|(node, report)| Some((node, report.cluster.as_ref()?)));
    let voters = views.filter(|(_, view)| view.my_id == *primary || !view.my_slots().is_empty());
    let (unaware, aware): (Vec<_>, Vec<_>) = voters.partition(|(_, view)| is_unaware(view));
    let lacks_votes = aware.len() < votes(replica, seen).1;
    unaware
        .into_iter()
        .find(|(_, view)| lacks_votes || view.my_id == *primary)
        .map(|(node, _)| node)
}
