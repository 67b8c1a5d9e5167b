//! Whether a node can take more keys right now. A move waits if the node is full, since it would
//! refuse them, or if its replicas lag or are gone, since a failure would lose them.

use std::collections::BTreeSet;

use super::action::Wait;
use crate::model::{Address, ClusterNodeId, WaitingFor};
use crate::observed::cluster::{has_failed, identity_at};
use crate::observed::sighting::Sighting;
use crate::observed::{ClusterView, Observation, Report};

/// The maximum replica lag: well below the point where the primary disconnects the replica
/// (`client-output-buffer-limit`, 64 MiB for a minute).
const LAG_BYTES: u64 = 32 << 20;
/// How long a replica may go without hearing from its primary, which pings every ten seconds.
const LAG_SECONDS: u64 = 15;

/// A wait, if this node has no room for more keys.
pub fn wait_for_memory(to: &Address, seen: &Observation) -> Option<Wait> {
    let report = seen.report(to).filter(|report| room(report) == Some(0))?;
    let why = format!(
        "{to} is full: it uses {} bytes of its maxmemory of {}",
        report.memory.used_bytes, report.memory.max_bytes
    );
    Some(Wait::for_node(to, WaitingFor::Memory, why))
}

/// How many more bytes a node should take; `None` if unlimited. Leaves headroom for client writes.
#[must_use]
pub fn room(report: &Report) -> Option<u64> {
    let memory = &report.memory;
    let limited = memory.max_bytes > 0 && !report.can_evict();
    let kept_free = memory.max_bytes / 50;
    limited.then(|| memory.max_bytes.saturating_sub(memory.used_bytes).saturating_sub(kept_free))
}

/// The replicas that have to acknowledge the keys of a target. A silent one counts if it `is_expected` back, unless the
/// cluster has given it up and another replica answers: that one would be elected.
pub fn replicas_to_await(
    target: &ClusterView,
    is_expected: impl Fn(&Address) -> bool,
    seen: &Observation,
) -> BTreeSet<Address> {
    let follows = |view: &ClusterView, id: &ClusterNodeId| {
        view.peers.get(id).is_some_and(|peer| peer.primary.as_ref() == Some(&target.my_id))
    };
    // Most nodes share the target's table, which is searched once.
    let listed =
        target.peers.iter().filter(|(_, peer)| peer.primary.as_ref() == Some(&target.my_id));
    let listed: Vec<&ClusterNodeId> = listed.map(|(id, _)| id).collect();
    let is_replica = |own: &ClusterView| match own.peers.id() == target.peers.id() {
        true => listed.contains(&&own.my_id),
        false => follows(own, &own.my_id),
    };
    let answering =
        seen.reports().filter(|(_, report)| report.cluster.as_ref().is_some_and(is_replica));
    let answering: BTreeSet<&Address> = answering.map(|(node, _)| node).collect();
    let is_missed = |node: &&Address| {
        let counts = |id| follows(target, id) && (answering.is_empty() || !has_failed(id, seen));
        identity_at(node, seen).is_some_and(counts) && is_expected(node)
    };
    let unseen = seen.nodes.iter().filter(|(_, sighting)| !matches!(sighting, Sighting::Seen(_)));
    unseen
        .map(|(node, _)| node)
        .filter(is_missed)
        .chain(answering.iter().copied())
        .cloned()
        .collect()
}

/// Whether a replica answers, and gets what its primary writes.
#[must_use]
pub fn is_linked(replica: &Address, seen: &Observation) -> bool {
    seen.report(replica).is_some_and(|report| report.replication.link_up)
}

/// A wait, if this replica of the target `to` would not acknowledge keys soon.
pub fn wait_for_replica(node: &Address, to: &Address, seen: &Observation) -> Option<Wait> {
    let lags = |why| Some(Wait::for_node(node, WaitingFor::ReplicaLag, why));
    let Some(replica) = seen.report(node) else {
        return lags(format!(
            "{node} does not answer, so keys that move to {to} would lack its copy"
        ));
    };
    let link = &replica.replication;
    let lag = replica.bytes_behind(seen.report(to)?);
    let silence = link.last_io_seconds.unwrap_or(0);
    if link.sync_in_progress {
        let why = format!("{node} takes a full sync from {to}");
        Some(Wait::for_node(node, WaitingFor::Sync, why))
    } else if !link.link_up {
        lags(format!("{node} has no replication link to {to}"))
    } else if lag > LAG_BYTES {
        lags(format!("{node} is {lag} bytes behind {to}"))
    } else if lag > 0 && silence > LAG_SECONDS {
        lags(format!("{node} has not heard of {to} for {silence} seconds"))
    } else {
        None
    }
}
