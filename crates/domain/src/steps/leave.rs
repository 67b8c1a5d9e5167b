//! Takes a node out of the topology: it drops its copy of the data, forgets the other nodes and is blank
//! again.
//!
//! Outside of clusters it ends as a replica of nobody. As an empty primary it would take the writes of stale clients, and be
//! copied by any member whose files still name it.
//!
//! In a cluster the others forget it right afterwards ([`super::forget`]). It is reset first: from Valkey
//! 8.1 on, a node that still knows the others joins them again by itself.

use serde::{Deserialize, Serialize};

use super::action::{
    Action, Check, Readiness, blocked, new_mark, not_yet, seen_in_cluster, seen_or_wait,
};
use super::command::{Command, Verb};
use super::reset_node::{blank_out, empty_commands, least_replicas_mark, reset_commands};
use crate::losses::Discard;
use crate::model::{Address, ClusterNodeId, Hazard, HazardKind};
use crate::observed::cluster::served;
use crate::observed::leavers::has_left;
use crate::observed::replicas::divergence::is_forked;
use crate::observed::sentinels::is_listed_as_replica;
use crate::observed::single_shard::{is_emptied, outside_replica};
use crate::observed::{ClusterView, IdentityMark, Mark, MarkKind, Observation, Peer, Report, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leave {
    pub node: Address,
    /// Its identity when the plan was made: the cluster id, or else the run id. A cluster node has left once its id
    /// changes, any other once it was emptied.
    pub identity: ClusterNodeId,
    /// The shard's index, if this node is its last replica.
    pub unreplicated_shard: Option<u16>,
    /// The primary that keeps the shard's data, outside of clusters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub primary: Option<Address>,
}

impl Action for Leave {
    fn title(&self) -> String {
        format!("Take {} out of the topology", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let node = &self.node;
        let last = self.unreplicated_shard.map(|index| {
            let why = format!("{node} is the last replica of shard {index}: when its primary fails, nobody takes over");
            self.hazard(format!("redundancy:shard-{index}"), HazardKind::RedundancyLoss, why)
        });
        last.into_iter().collect()
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        vec![Discard::Empty { node: &self.node, primary: self.primary.as_ref() }]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        if let Some(primary) = lost_its_keys(report, seen) {
            return blocked(
                &self.node,
                "node_has_keys",
                format!(
                    "{} holds {} keys that its primary {primary} has lost, and that nobody else may have",
                    self.node, report.keys
                ),
                "Save them first (SAVE), since the node drops them when it replicates its primary. Where they are not needed, empty the node (REPLICAOF NO ONE, FLUSHALL); then retry the plan.",
            );
        }
        if !report.cluster_enabled {
            return self.check_single(report, seen);
        }
        let (_, view) = seen_in_cluster(&self.node, seen)?;
        if view.my_id != self.identity {
            Ok(Readiness::Done)
        } else if report.role == Role::Primary && !view.my_slots().is_empty() {
            let why = format!("{} still serves slots", self.node);
            not_yet(&self.node, why)
        } else if report.role == Role::Primary && report.keys > 0 {
            has_keys(&self.node, report.keys)
        } else if let Some(primary) = missing_primary(view, seen) {
            if let Some(address) = primary.address.as_ref().filter(|a| seen.nodes.contains_key(*a))
            {
                seen_or_wait(address, seen)?;
            }
            let why =
                format!("{} may have the only copy of slots that no primary serves", self.node);
            not_yet(&self.node, why)
        } else if let Some(source) = half_way_from(view, seen).filter(|_| report.keys > 0) {
            let why = format!(
                "{} may have the only copy of keys from the half-moved slots of {source}",
                self.node
            );
            let primary = silent_primary_id(view, seen).and_then(|id| view.peers.get(id));
            if primary.is_some_and(|primary| !primary.failed && primary.address.is_some()) {
                return not_yet(&self.node, why);
            }
            blocked(
                &self.node,
                "node_has_keys",
                why,
                "Save them first (SAVE). Then bring its primary back with its data; or give the keys up, with CLUSTER SETSLOT SLOT STABLE for each of these slots at their source. Then retry the plan.",
            )
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        blank_out(&self.node, world);
        if let Some(report) = world.report_mut(&self.node).filter(|r| !r.cluster_enabled) {
            (report.role, report.replication.primary) = (Role::Replica, Some(self.node.clone()));
            report.replication.follows_itself = true;
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if let Some(report) = seen.report(&self.node).filter(|r| !r.cluster_enabled) {
            return empty_commands(
                &self.node,
                &report.identity(),
                Some(Verb::ReplicaOfNobody),
                seen,
            );
        }
        reset_commands(&self.node, &self.identity, false, seen)
    }

    /// Subscribers send nothing, so they would not notice that no more messages come.
    fn optional_commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::DropSubscribers)]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let alone = seen.report(&self.node).is_some_and(|r| !r.cluster_enabled);
        let unwritten = new_mark(&self.node, MarkKind::Unwritten, seen).filter(|_| alone);
        let identity = MarkKind::Identity(IdentityMark { id: self.identity.clone() });
        let identity = new_mark(&self.node, identity, seen);
        let setting = least_replicas_mark(&self.node, seen);
        [unwritten, identity, setting].into_iter().flatten().collect()
    }
}

impl Leave {
    /// The check for a non-cluster node. While leaving, it is briefly a primary with data; the mark
    /// distinguishes it from a primary with data of its own.
    fn check_single(&self, report: &Report, seen: &Observation) -> Check {
        // Only the process that Reeve began to empty may be finished as a primary. A dead leaver has no known run id.
        let is_meant = self.identity.is_unknown() || report.identity() == self.identity;
        let is_marked = |m: &Mark| m.what.identity() == Some(&self.identity);
        let begun = || is_meant && seen.marks_on(&self.node).any(is_marked);
        // Keys that clients wrote after the flush stay.
        let was_written_to = begun() && report.keys > 0 && has_left(report, &self.identity);
        if (report.is_blank() && report.replication.follows_itself) || was_written_to {
            Ok(Readiness::Done)
        } else if let Some(stranger) = outside_replica(&self.node, seen) {
            let why = format!(
                "{stranger} replicates {}, and would be emptied with it: detach it (REPLICAOF NO ONE)",
                self.node
            );
            not_yet(&self.node, why)
        } else if report.role == Role::Primary && report.keys > 0 && !begun() {
            if is_listed_as_replica(&self.node, seen) {
                let why = format!("{} is to be made a replica by the Sentinels first", self.node);
                return not_yet(&self.node, why);
            }
            has_keys(&self.node, report.keys)
        } else if report.role == Role::Replica && is_about_to_be_converted(&self.node, seen) {
            let why = format!(
                "a Sentinel has not yet seen that {} is a replica again, and would attach it once more",
                self.node
            );
            not_yet(&self.node, why)
        } else {
            Ok(Readiness::Ready)
        }
    }
}

/// The primary of a replica in a cluster, if it has slots that no answering node serves. The replica may have to take over.
fn missing_primary<'a>(replica: &'a ClusterView, seen: &Observation) -> Option<&'a Peer> {
    let id = silent_primary_id(replica, seen)?;
    replica.peers.get(id).filter(|primary| !primary.slots.difference(&served(seen)).is_empty())
}

/// A node that is migrating slots to this replica's primary, if that primary is unreachable.
fn half_way_from<'a>(replica: &ClusterView, seen: &'a Observation) -> Option<&'a Address> {
    let id = silent_primary_id(replica, seen)?;
    let gives = |view: &ClusterView| view.open.iter().any(|open| open.giving && open.other == *id);
    seen.nodes.keys().find(|node| seen.view(node).is_some_and(gives))
}

fn silent_primary_id<'a>(
    replica: &'a ClusterView,
    seen: &Observation,
) -> Option<&'a ClusterNodeId> {
    replica.me()?.primary.as_ref().filter(|id| seen.by_cluster_id(id).is_none())
}

/// This replica's primary, if it came back empty and the replica still has the keys because it has
/// not resynced.
fn lost_its_keys<'a>(replica: &'a Report, seen: &Observation) -> Option<&'a Address> {
    let link = &replica.replication;
    let primary = link.primary.as_ref().filter(|_| replica.keys > 0 && !link.link_up)?;
    let theirs =
        seen.report(primary).filter(|r| r.role == Role::Primary && is_forked(replica, r))?;
    // In a cluster a primary that has given its slots away is empty for a reason.
    let is_empty = is_emptied(primary, seen) || (theirs.keys == 0 && !theirs.cluster_enabled);
    is_empty.then_some(primary)
}

/// A Sentinel makes a listed node a replica when two polls in a row, ten seconds apart, show a primary. If the last poll
/// showed one already, too little time is left for all Sentinels to forget the node.
fn is_about_to_be_converted(node: &Address, seen: &Observation) -> bool {
    let mut entries = seen.watches().flat_map(|w| &w.replicas);
    entries.any(|r| r.address_in(seen) == node && r.reported_primary && !r.is_overdue())
}

fn has_keys(node: &Address, keys: u64) -> Check {
    blocked(
        node,
        "node_has_keys",
        format!("{node} serves nobody, but holds {keys} keys that nobody else may have"),
        "Look at what it holds. Where the keys are not needed, empty the node (FLUSHALL); then retry the plan.",
    )
}
