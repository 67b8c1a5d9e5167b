//! A second server has the node id of a cluster member, for example after starting from a copy of
//! its `nodes.conf`. For a primary, the cluster sends clients to either, and both accept writes. For
//! a replica, votes go to either, so that neither wins an election.
//!
//! Peers listing a node at another address proves nothing, since a machine may have several. The
//! proof for a primary is a replica that is connected to that address and has a different
//! replication id. The proof for a replica is that its primary has a replica at both addresses.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;
use chrono::TimeDelta;

/// Answers to one look come within this time, unless a node is slow.
const SAME_LOOK: TimeDelta = TimeDelta::milliseconds(300);

#[derive(Debug, Default)]
pub struct ClonedNode {
    /// Each replica with its proven clone. The proof ends with the primary, when it matters most.
    of_replicas: BTreeMap<Address, Address>,
}

impl Diagnosis for ClonedNode {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let cloned = evidence.with_primary().filter_map(|(state, primary, report)| {
            let mut members = state.shard.members.iter();
            let clone = members.find_map(|node| followed_clone(node, report, evidence.seen))?;
            Some(finding(primary, clone))
        });
        let seen = evidence.seen;
        for (state, _, primary) in evidence.with_primary() {
            for replica in state.replicas.iter().map(|replica| &replica.address) {
                if let Some(clone) = replicating_clone(replica, primary, seen) {
                    self.of_replicas.insert(replica.clone(), clone.clone());
                } else if self
                    .of_replicas
                    .get(replica)
                    .is_some_and(|old| !primary.is_acknowledged_by(old))
                {
                    self.of_replicas.remove(replica);
                }
            }
        }
        let of_replicas = self.of_replicas.iter();
        let listed = of_replicas.filter(|(replica, clone)| is_listed_at(replica, clone, seen));
        Some(cloned.chain(listed.map(|(replica, clone)| of_replica(replica, clone))).collect())
    }

    fn resume(&mut self, found: &[Finding]) {
        let of_replicas = found.iter().filter(|open| open.fact("is_replica") == Some(true));
        self.of_replicas =
            of_replicas.filter_map(|open| open.fact("node").zip(open.fact("clone"))).collect();
    }
}

/// The server that a replica mistakes for this primary and replicates from.
fn followed_clone<'a>(
    replica: &Address,
    primary: &Report,
    seen: &'a Observation,
) -> Option<&'a Address> {
    let (report, id) = (seen.report(replica)?, &primary.cluster.as_ref()?.my_id);
    let link = &report.replication;
    let means_it = report.cluster.as_ref()?.me()?.primary.as_ref() == Some(id);
    // While a primary shuts down, its earlier report stays, and it may be back at another address already.
    let is_current = report.observed_at - primary.observed_at < SAME_LOOK;
    let is_other = is_current && means_it && link.link_up && !primary.shares(&link.replid);
    link.primary.as_ref().filter(|address| is_other && !seen.nodes.contains_key(*address))
}

/// A second server that replicates from this primary, and that peers know by the replica's id.
fn replicating_clone<'a>(
    replica: &Address,
    primary: &'a Report,
    seen: &Observation,
) -> Option<&'a Address> {
    let attached = primary.replication.replicas.iter().map(|attached| &attached.address);
    let mut outsiders =
        attached.filter(|node| !seen.nodes.contains_key(*node) && primary.is_acknowledged_by(node));
    outsiders.find(|node| primary.is_acknowledged_by(replica) && is_listed_at(replica, node, seen))
}

/// Whether any node is connected to the id of `member` at another address.
fn is_listed_at(member: &Address, address: &Address, seen: &Observation) -> bool {
    let Some(id) = seen.view(member).map(|view| &view.my_id) else { return false };
    let mut entries = seen.views().filter_map(|view| view.peers.get(id));
    entries.any(|peer| peer.linked && peer.address.as_ref() == Some(address))
}

fn of_replica(replica: &Address, clone: &Address) -> Finding {
    Finding {
        detail: format!(
            "Both have the same node id, as after a copy of `nodes.conf` or of a whole machine. Votes go to either, so {replica} cannot take over from its primary, even in a forced failover"
        ),
        remedy: remedy!["Stop {clone}. Delete its `nodes.conf` before it is started again.",],
        evidence: json!({ "node": replica, "clone": clone, "is_replica": true }),
        ..finding(replica, clone)
    }
}

fn finding(primary: &Address, clone: &Address) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{clone} passes for {primary} in the cluster"),
        detail: format!(
            "Both have the same node id and other data, as after a copy of `nodes.conf` or of a whole machine. Clients are sent to either, and what they write to {clone} is not on {primary}"
        ),
        evidence: json!({ "node": primary, "clone": clone }),
        subject: Subject::node(primary),
        remedy: remedy![
            "Save the keys of {clone}. Ask for no failover until it is stopped: replicas may have its data." => send(clone, "--rdb FILE"),
            "Stop it. Delete its `nodes.conf` before it is started again.",
        ],
    }
}
