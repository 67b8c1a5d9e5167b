//! What the rules about `maxmemory` share: counting what a limit causes, and raising it.

use std::collections::BTreeMap;
use std::time::Duration;

use super::growth::Growth;
use crate::diagnosis::prelude::*;

/// The share of a machine's memory that its nodes' limits may add up to, in percent.
const OF_MACHINE: u64 = 80;
/// The server's soft limit for a subscriber's output buffer, which a remedy must not raise.
const DEFAULT_PUBSUB_MB: u64 = 8;

/// A [`Growth`] that starts over for a node whose limit or eviction policy changes, since that may be the cure.
#[derive(Debug, Default)]
pub struct GrowthAtLimit {
    growth: Growth,
    /// Each node's `maxmemory`, whether it evicts, and whether it evicts any key.
    limits: BTreeMap<Address, (u64, bool, bool)>,
}

impl GrowthAtLimit {
    /// See [`Growth::note`].
    pub fn note(
        &mut self,
        (node, report): (&Address, &Report),
        value: u64,
        at: Duration,
        within: Duration,
    ) -> u64 {
        let limit = (report.memory.max_bytes, report.memory.evicts, report.memory.evicts_all);
        if self.limits.insert(node.clone(), limit) != Some(limit) {
            self.growth.forget(node);
        }
        self.growth.note((node, report), value, at, within)
    }
}

/// The remedy that raises a node's limit. A plan sets it on all nodes, so none is offered if some
/// node has a higher limit or no limit.
pub fn raise(evidence: &Evidence<'_>, node: &Address, limit: u64, otherwise: &str) -> Remedy {
    let mib = limit >> 20;
    let raise = if evidence.members().all(|(_, r)| (1..=limit).contains(&r.memory.max_bytes)) {
        Remedy::by_setting("This plan raises `maxmemory`.", "maxmemory", limit)
    } else {
        remedy!["Raise the limit of this node, and keep that with CONFIG REWRITE. Its replicas need as much." => send(node, format!("CONFIG SET maxmemory {limit}"))]
    };
    remedy![
        "See that the memory limit of its container or service, if any, is well above {mib} MiB, or the node is killed."
    ] + raise
        + Remedy::by_hand(otherwise)
}

/// Twice a node's limit, or twice its usage if that is far above the limit. `None` if the
/// topology's machines lack the memory.
pub fn doubled(evidence: &Evidence<'_>, report: &Report) -> Option<u64> {
    let (allowed, used) = (report.memory.max_bytes, report.memory.counted_bytes());
    let limit = if used / 3 > allowed / 2 { used } else { allowed }.saturating_mul(2);
    let places = evidence.wanted.places();
    let mut machines: BTreeMap<&str, (u64, u64)> = BTreeMap::new();
    for (node, report) in evidence.members() {
        let machine = places.get(node).map_or(node.host(), |place| place.machine());
        let (taken, there) = machines.entry(machine).or_default();
        *taken = taken.saturating_add(limit);
        *there = report.statistics.machine_bytes;
    }
    let fits = |(taken, there): &(u64, u64)| *taken <= there / 100 * OF_MACHINE;
    (allowed > 0 && machines.values().all(fits)).then_some(limit)
}

/// Whether the buffers of clients take most of a node's memory, so that a higher limit would not help.
pub fn is_filled_by_clients(report: &Report) -> bool {
    report.memory.client_bytes.unwrap_or(0) > report.memory.used_bytes / 2
}

/// The remedy for a node that [`is_filled_by_clients`].
pub fn end_hoarding_clients(node: &Address, report: &Report) -> Remedy {
    // One client may then take a quarter of the limit at most.
    let buffer_mb = (report.memory.max_bytes >> 24).clamp(1, 64);
    let limits = |class: &str, soft_mb: u64| format!("{class} {}mb {soft_mb}mb 60", soft_mb * 4);
    let (normal, pubsub) =
        (limits("normal", buffer_mb), limits("pubsub", buffer_mb.min(DEFAULT_PUBSUB_MB)));
    remedy![
        "Most of its memory holds the buffers of clients: see whose (omem, qbuf), and end them with CLIENT KILL ID." => send(node, "CLIENT LIST"),
        "Have the node end those that do not read, subscribers too." => send(node, format!("CONFIG SET client-output-buffer-limit \"{normal} {pubsub}\"")),
    ]
}
