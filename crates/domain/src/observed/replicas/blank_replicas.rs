//! Replicas that lack their primary's data: they have not synced yet, or were emptied for a sync that failed. Elections
//! go by how long a link has been down, not by keys. If such a replica wins, the other members copy it and lose their
//! data.

use crate::model::spec::settings::PRIORITY;
use crate::model::{Address, Shard, Topology};
use crate::observed::ledger::key_counts::are_most_missing;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sentinels::{SentinelGroup, TOLERATED_PERIODS};

/// Whether a replica without a link lacks all of its primary's keys, or most of them if it has never synced.
#[must_use]
pub fn is_blank_replica(replica: &Report, primary: &Report) -> bool {
    let lacks_keys = are_most_missing(primary.keys, replica.keys)
        && (replica.keys == 0 || replica.never_synced_since_start());
    replica.role == Role::Replica && !replica.replication.link_up && !replica.loading && lacks_keys
}

/// The outside node that a replica syncs from, if Sentinels may promote that replica: they do not
/// check its source.
#[must_use]
pub fn source_of_electable_stray<'a>(
    replica: &'a Report,
    primary: &Report,
    wanted: &Topology,
    seen: &Observation,
) -> Option<&'a Address> {
    let link = &replica.replication;
    let is_eligible = wanted.layout.has_sentinels() && !replica.is_barred_from_elections();
    let is_foreign = link.link_up && !primary.shares(&link.replid);
    link.primary
        .as_ref()
        .filter(|other| is_eligible && is_foreign && !seen.nodes.contains_key(*other))
}

/// Whether a node has `replica-priority 0` because a plan set that for a while.
#[must_use]
pub fn is_barred_by_plan(node: &Address, seen: &Observation) -> bool {
    let mut changed = seen.marks_on(node).filter_map(|mark| mark.what.setting());
    let priority = seen.report(node).and_then(|report| report.settings.get(PRIORITY));
    changed.any(|setting| setting.name == PRIORITY) && priority.is_some_and(|now| now == "0")
}

/// Whether a plan has barred a replica that still has no link to its primary.
#[must_use]
pub fn is_barred_for_sync(node: &Address, seen: &Observation) -> bool {
    let is_unlinked = |report: &Report| report.role == Role::Replica && !report.replication.link_up;
    is_barred_by_plan(node, seen) && seen.report(node).is_some_and(is_unlinked)
}

/// The blank replica that the Sentinels or the cluster would promote if the primary failed now. Sentinels go by priority
/// first; among equals, and in a cluster, a replica with data wins. One with foreign data counts as blank, but may win
/// among equals, since its offset can be any.
#[must_use]
pub fn blank_successor<'a>(
    wanted: &Topology,
    shard: &'a Shard,
    primary: &Address,
    seen: &Observation,
) -> Option<&'a Address> {
    let leads = seen.report(primary)?;
    let group = SentinelGroup::of(wanted);
    let rank = |node: &'a Address| {
        let report = seen.report(node).filter(|r| !r.is_barred_from_elections())?;
        let priority = report.replication.priority.filter(|_| group.is_some());
        let is_foreign = source_of_electable_stray(report, leads, wanted, seen).is_some();
        (node != primary && stands_for_election(node, report, group.as_ref(), seen))
            .then(|| (priority, !is_foreign, is_foreign || is_blank_replica(report, leads), node))
    };
    let (_, _, is_blank, first) = shard.members.iter().filter_map(rank).min()?;
    is_blank.then_some(first)
}

/// Sentinels accept a replica that never had a link; a cluster does not.
fn stands_for_election(
    node: &Address,
    report: &Report,
    group: Option<&SentinelGroup>,
    seen: &Observation,
) -> bool {
    let link = &report.replication;
    let is_recent = |timeout_ms: u64| {
        let grace = timeout_ms.saturating_mul(TOLERATED_PERIODS) / 1000;
        link.link_up || link.link_down_seconds.is_some_and(|down| down <= grace)
    };
    match group {
        Some(group) => {
            // Sentinels do not show a replica with `replica-announced no`, but do promote it.
            let is_known = link.announced == Some(false)
                || group.sentinels.iter().any(|sentinel| group.may_choose(sentinel, node, seen));
            is_known
                && (report.never_synced_since_start()
                    || group.down_after_ms(seen).is_some_and(is_recent))
        }
        None => report.cluster_enabled && is_recent(report.node_timeout_ms().unsigned_abs()),
    }
}
