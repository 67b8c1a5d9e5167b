//! Whether a node can take more keys just now. A node that is full refuses them. One whose replicas are
//! behind would lose them if it failed. Both are waited for.

use super::action::Wait;
use crate::domain::model::{Address, ClusterNodeId, WaitingFor};
use crate::domain::observed::{ClusterView, Memory, Observation, Peer, Report};

/// How far a replica may be behind: well below what a server keeps for it before it cuts it off
/// (`client-output-buffer-limit`, 64 MiB for a minute).
const LAG_BYTES: u64 = 32 << 20;
/// For how long it may not have heard of its primary, which speaks to it at least each ten seconds.
const LAG_SECONDS: u64 = 15;

/// The wait before this node is given more keys; none where it can take them.
pub fn wait_for_target(to: &Address, id: &ClusterNodeId, seen: &Observation) -> Option<Wait> {
    let report = seen.report(to)?;
    let memory = || {
        let why = format!(
            "{to} is full: it uses {} bytes of its maxmemory of {}",
            report.memory.used_bytes, report.memory.max_bytes
        );
        (room(&report.memory) == Some(0)).then(|| Wait::for_node(to, WaitingFor::Memory, why))
    };
    memory().or_else(|| behind(to, id, report, seen))
}

/// How many more bytes a node should take; none where nothing limits it. A part stays free for what its
/// clients write meanwhile.
#[must_use]
pub fn room(memory: &Memory) -> Option<u64> {
    let limited = memory.max_bytes > 0 && !memory.evicts;
    let kept_free = memory.max_bytes / 50;
    limited.then(|| memory.max_bytes.saturating_sub(memory.used_bytes).saturating_sub(kept_free))
}

/// The wait for a replica of the node that answers and is behind. One that does not answer may never come
/// back, so that it is not waited for.
fn behind(to: &Address, id: &ClusterNodeId, report: &Report, seen: &Observation) -> Option<Wait> {
    let follows = |v: &ClusterView| v.me().and_then(|me: &Peer| me.primary.as_ref()) == Some(id);
    let mut replicas = seen.reports().filter(|(_, r)| r.cluster.as_ref().is_some_and(follows));
    let of = |(node, replica): (&Address, &Report)| {
        let link = &replica.replication;
        let lag = report.replication.offset.saturating_sub(link.offset);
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
