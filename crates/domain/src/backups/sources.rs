//! Which node of a shard is read, and how.

use std::collections::BTreeMap;

use crate::model::{Address, Mode, SlotSet, Topology};
use crate::observed::{Observation, Report, ShardState};

/// The backlog is to hold the writes of this time, so that the archive goes on after Reeve was away.
const BACKLOG_SECONDS: u64 = 60;
const LARGEST_BACKLOG: u64 = 1 << 30;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Method {
    /// A replication connection: the server forks, and the snapshot is of one instant.
    Tap,
    Scan,
}

/// The nodes that have all of a shard's data, the best first: replicas that keep up, then the primary.
#[must_use]
pub fn candidates<'a>(
    shard: &'a ShardState,
    seen: &'a Observation,
) -> Vec<(&'a Address, &'a Report)> {
    let Some((primary, theirs)) =
        shard.primary.settled().and_then(|node| Some((node, seen.report(node)?)))
    else {
        return vec![];
    };
    let keeps_up = |(node, own): &(&Address, &Report)| {
        let is_linked = seen.follows(node, primary)
            && own.replication.link_up
            && own.replication.replid == theirs.replication.replid;
        // A primary that lists its replicas under other addresses cannot vouch for them.
        let is_listed = theirs.replication.replicas.iter().any(|listed| listed.address == **node);
        is_linked
            && (!is_listed || theirs.is_acknowledged_by(node))
            && own.replication.read_only != Some(false)
            && !theirs.replication.damaged_replicas.contains(node)
    };
    let replicas = shard
        .shard
        .members
        .iter()
        .filter_map(|node| Some((node, seen.report(node)?)))
        .filter(keeps_up);
    replicas.chain([(primary, theirs)]).filter(|(_, report)| !report.loading).collect()
}

/// A primary would count a tap as one of the replicas that `min-replicas-to-write` demands.
#[must_use]
pub fn may_be_tapped(report: &Report) -> bool {
    if report.serves() {
        report.statistics.good_replicas.is_none()
    } else {
        report.replication.primary.is_none() || report.replication.link_up
    }
}

/// The ways to read a node, the best first. Where a fork may not fit into the machine's memory, there is none.
#[must_use]
pub fn methods(node: &Address, wanted: &Topology, seen: &Observation) -> &'static [Method] {
    let (places, Some(report)) = (wanted.places(), seen.report(node)) else { return &[] };
    let machine =
        |node: &Address| places.get(node).map_or(node.host(), |place| place.machine()).to_owned();
    let neighbours = seen.reports().filter(|(other, _)| machine(other) == machine(node));
    let used = neighbours.map(|(_, other)| other.memory.used_bytes).fold(0, u64::saturating_add);
    // The server copies the pages that are written while its child saves: half of them is a heavy load.
    let fits = report.statistics.machine_bytes == 0
        || used.saturating_add(report.memory.used_bytes / 2) <= report.statistics.machine_bytes;
    if fits && may_be_tapped(report) { &[Method::Tap, Method::Scan] } else { &[Method::Scan] }
}

/// Which shard has which slots, by the index of each; `None` while any slot moves or has no primary that says so.
#[must_use]
pub fn settled_slots(
    wanted: &Topology,
    shards: &[ShardState],
    seen: &Observation,
) -> Option<BTreeMap<u16, SlotSet>> {
    let slots = shards.iter().map(|state| (state.shard.index, state.served.clone()));
    let covers_all =
        || shards.iter().map(|state| state.served.count()).sum::<usize>() == SlotSet::all().count();
    (wanted.spec.mode() != Mode::Cluster || (!are_slots_moving(seen) && covers_all()))
        .then(|| slots.collect())
}

#[must_use]
pub fn are_slots_moving(seen: &Observation) -> bool {
    let primaries = seen.reports().filter(|(_, report)| report.serves());
    let mut views = primaries.filter_map(|(_, report)| report.cluster.as_ref());
    !seen.slots_opened_by_reeve().is_empty()
        || views.any(|view| !view.open.is_empty() || !view.jobs.is_empty() || view.trims)
}

/// The size to which a node's backlog should grow, if it is too small for this many bytes a second. A backlog counts
/// against `maxmemory`, so it takes at most a quarter of the room.
#[must_use]
pub fn larger_backlog(report: &Report, bytes_per_second: u64) -> Option<u64> {
    let limit = [report.memory.max_bytes, report.statistics.machine_bytes / 2]
        .into_iter()
        .find(|limit| *limit > 0)?;
    let (now, room) =
        (report.statistics.backlog_bytes, limit.saturating_sub(report.memory.counted_bytes()));
    let needed = bytes_per_second.saturating_mul(BACKLOG_SECONDS).min(LARGEST_BACKLOG);
    let possible = needed.next_power_of_two().min(room / 4);
    (now < needed && possible >= now.saturating_mul(2)).then_some(possible)
}
