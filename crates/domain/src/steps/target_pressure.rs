//! Whether a node can take more keys right now. A move waits if the node is full, since it would
//! refuse them, or if its replicas lag, since a failure would lose them.

use super::action::Wait;
use crate::model::{Address, ClusterNodeId, WaitingFor};
use crate::observed::{ClusterView, Observation, Peer, Report};

/// The maximum replica lag: well below the point where the primary disconnects the replica
/// (`client-output-buffer-limit`, 64 MiB for a minute).
const LAG_BYTES: u64 = 32 << 20;
/// How long a replica may go without hearing from its primary, which pings every ten seconds.
const LAG_SECONDS: u64 = 15;

/// A wait, if this node cannot take more keys now.
pub fn wait_for_target(to: &Address, id: &ClusterNodeId, seen: &Observation) -> Option<Wait> {
    let report = seen.report(to)?;
    let memory = || {
        let why = format!(
            "{to} is full: it uses {} bytes of its maxmemory of {}",
            report.memory.used_bytes, report.memory.max_bytes
        );
        (room(report) == Some(0)).then(|| Wait::for_node(to, WaitingFor::Memory, why))
    };
    memory().or_else(|| behind(to, id, report, seen))
}

/// How many more bytes a node should take; `None` if unlimited. Leaves headroom for client writes.
#[must_use]
pub fn room(report: &Report) -> Option<u64> {
    let memory = &report.memory;
    let limited = memory.max_bytes > 0 && !report.can_evict();
    let kept_free = memory.max_bytes / 50;
    limited.then(|| memory.max_bytes.saturating_sub(memory.used_bytes).saturating_sub(kept_free))
}

/// A wait, if a reachable replica of the node lags. Unreachable replicas are ignored, since they
/// may never return.
fn behind(to: &Address, id: &ClusterNodeId, report: &Report, seen: &Observation) -> Option<Wait> {
    let follows = |v: &ClusterView| v.me().and_then(|me: &Peer| me.primary.as_ref()) == Some(id);
    let mut replicas = seen.reports().filter(|(_, r)| r.cluster.as_ref().is_some_and(follows));
    let of = |(node, replica): (&Address, &Report)| {
        let link = &replica.replication;
        let lag = replica.bytes_behind(report);
        let silence = link.last_io_seconds.unwrap_or(0);
        if link.sync_in_progress {
            let why = format!("{node} takes a full copy from {to}");
            Some(Wait::for_node(node, WaitingFor::Sync, why))
        } else if !link.link_up {
            let why = format!("{node} has no replication link to {to}");
            Some(Wait::for_node(node, WaitingFor::ReplicaLag, why))
        } else if lag > LAG_BYTES {
            let why = format!("{node} is {lag} bytes behind {to}");
            Some(Wait::for_node(node, WaitingFor::ReplicaLag, why))
        } else if lag > 0 && silence > LAG_SECONDS {
            let why = format!("{node} has not heard of {to} for {silence} seconds");
            Some(Wait::for_node(node, WaitingFor::ReplicaLag, why))
        } else {
            None
        }
    };
    replicas.find_map(of)
}
