//! What replicas have and lack as successors, and how long a hand-over takes. [`crate::observed::successors`] judges by that.

use super::divergence::{has_lost_many, lacks_keys};
use super::shortcomings::{could_not_serve, exceeds_own_limit, falls_short, refuses_replicas};
use crate::model::node::Address;
use crate::model::spec::settings::{ANNOUNCED, PRIORITY};
use crate::model::terms::{FailoverMethod, PrimaryChange};
use crate::model::text::count;
use crate::observed::cluster::view::ClusterView;
use crate::observed::ledger::key_counts::are_any_missing;
use crate::observed::observation::Observation;
use crate::observed::report::{NO_FAILOVER, Report};
use crate::observed::role::Role;

/// The most bytes that a replica may lag when the primary pauses writes for it. Writes wait during
/// the attempt, which times out after five seconds (`CLUSTER_MF_TIMEOUT`).
pub const LAG_AT_MOST: u64 = 1 << 20;
/// The write pause of a graceful failover, without the time to catch up (`BYTES_PER_MS`). Both were
/// measured over loopback; the write gap was 44 to 52 ms.
const PAUSE_MS: u64 = 50;
/// The write pause outside of clusters, where Reeve performs the failover.
const NON_CLUSTER_PAUSE_MS: u64 = 10;
const BYTES_PER_MS: u64 = 100_000;

/// If some of these nodes answer as replicas, and all of those are configured never to be promoted: a setting that bars
/// them, and the value that would allow a promotion.
pub fn barring_setting<'a>(
    nodes: impl Iterator<Item = &'a Address>,
    seen: &Observation,
) -> Option<(&'static str, &'static str)> {
    let bar = |replica: &Report| match (replica.is_barred_from_elections(), replica.cluster_enabled)
    {
        (true, true) => Some((NO_FAILOVER, "no")),
        (true, false) => Some((PRIORITY, "100")),
        // Sentinels promote a hidden replica, but Reeve does not.
        (false, _) => (replica.is_hidden() && !seen.is_watched()).then_some((ANNOUNCED, "yes")),
    };
    let reports = nodes.filter_map(|node| seen.report(node));
    let bars: Option<Vec<_>> = reports.filter(|r| r.role == Role::Replica).map(bar).collect();
    let bars = bars?;
    // A hidden replica may have priority 0 as well, so one that is only hidden is the easier to allow.
    bars.iter().find(|(setting, _)| *setting == ANNOUNCED).or(bars.first()).copied()
}

/// Whether a replica would evict keys as soon as it is promoted.
#[must_use]
pub fn would_evict(replica: &Report) -> bool {
    replica.can_evict() && exceeds_own_limit(replica).is_some()
}

/// Whether a non-cluster replica is not attached directly to the primary. Its link state then does
/// not show how old its data is.
#[must_use]
pub fn follows_another(replica: &Report, primary: &Address) -> bool {
    replica.cluster.is_none() && replica.replication.primary.as_ref() != Some(primary)
}

/// Whether two replicas have only the data they loaded at startup, and offsets cannot show which is
/// newer: an append-only file stores no offset.
#[must_use]
pub fn lack_offsets(one: &Report, other: &Report) -> bool {
    one.never_synced_since_start()
        && other.never_synced_since_start()
        && one.replication.offset.min(other.replication.offset) <= 1
}

/// Whether `other` has loaded more keys from an append-only file than `one` holds. Such a file has
/// no offset, so either of them may have the newer data.
#[must_use]
pub fn has_loaded_more(other: &Report, one: &Report) -> bool {
    other.never_synced_since_start()
        && other.replication.offset <= 1
        && are_any_missing(other.keys, one.keys)
}

/// If [`lack_offsets`] holds, the replica with fewer keys is assumed to have stopped earlier.
#[must_use]
pub fn has_older_files(one: &Report, other: &Report) -> bool {
    lack_offsets(one, other) && are_any_missing(other.keys, one.keys)
}

/// Whether one member of a shard without a primary has older data than another, or another server's.
#[must_use]
pub fn is_behind(one: &Report, other: &Report) -> bool {
    let is_foreign = |report: &Report| report.replication.foreign_source.is_some();
    if is_foreign(one) != is_foreign(other) {
        return is_foreign(one);
    }
    match lack_offsets(one, other) {
        true => are_any_missing(other.keys, one.keys),
        false => one.replication.offset < other.replication.offset,
    }
}

/// What shows that `to` lacks much of what the silent primary `from` had, as after a long full sync.
#[must_use]
pub fn how_far_behind(from: &Address, to: &Address, seen: &Observation) -> Option<String> {
    if let Some(source) =
        seen.report(to)?.replication.foreign_source.as_ref().filter(|s| *s != from)
    {
        return Some(format!("{to} holds the data of {source}, and none of {from}"));
    }
    let (had, has) = (seen.led_with(from)?, seen.report(to)?);
    let lacks = if had.damaged_replicas.contains(to) || has_lost_many(has, had) {
        format!("it holds {}, and {from} had {}", count(has.keys, "key"), had.keys)
    } else if had.has_outrun(has) {
        format!("it lacks more than the last minute of what {from} wrote")
    } else {
        return None;
    };
    (has.keys > 0).then(|| format!("{to} is far behind: {lacks}"))
}

/// The node with the newest data, of those that answer.
pub fn with_newest_data<'a>(
    nodes: impl IntoIterator<Item = &'a Address>,
    seen: &Observation,
) -> Option<Address> {
    let nodes = nodes.into_iter().filter_map(|node| Some((node, seen.report(node)?)));
    let newest = nodes.reduce(|most, next| if is_behind(next.1, most.1) { most } else { next });
    newest.map(|(node, _)| node.clone())
}

/// Whether a replica lets clients write to it. In a cluster, replicas send writers to the primary.
#[must_use]
pub fn takes_own_writes(report: &Report) -> bool {
    report.role == Role::Replica
        && !report.cluster_enabled
        && report.replication.read_only == Some(false)
}

/// A graceful failover away from a primary that answers.
#[must_use]
pub fn graceful_change(from: &Address, to: Address, seen: &Observation) -> Option<PrimaryChange> {
    let method = FailoverMethod::Graceful;
    Some(PrimaryChange {
        from: from.clone(),
        from_id: seen.report(from)?.identity(),
        slots: seen.view(from).map(ClusterView::my_slots).unwrap_or_default(),
        expected_ms: expected(method, from, &to, seen),
        to,
        to_run_id: None,
        method,
    })
}

/// How long writes are expected to wait for a graceful failover.
#[must_use]
pub fn expected(
    method: FailoverMethod,
    from: &Address,
    to: &Address,
    seen: &Observation,
) -> Option<u64> {
    // A node that has yet to join will catch up before it takes over.
    let replica = seen.report(to).filter(|r| r.role == Role::Replica);
    let lag = replica.zip(seen.report(from)).map_or(0, |(to, from)| to.bytes_behind(from));
    let alone = seen.report(from).is_some_and(|r| !r.cluster_enabled);
    let pause = if alone { NON_CLUSTER_PAUSE_MS } else { PAUSE_MS };
    (method == FailoverMethod::Graceful).then_some(pause + lag / BYTES_PER_MS)
}

/// Why a replica is configured not to lead; continues a sentence that begins with its address.
#[must_use]
pub fn why_never_promoted(replica: &Report) -> Option<String> {
    if replica.has_priority_zero() {
        let empty = if replica.keys == 0 { "no keys, and " } else { "" };
        return Some(format!(
            "has {empty}replica-priority 0, by which it is never to be promoted: raise that first if it is to lead"
        ));
    }
    let hidden = "is hidden from clients (replica-announced no): set that to yes first";
    replica.is_hidden().then(|| hidden.to_owned())
}

/// Why a replica could not do what its living primary does; continues a sentence that begins with its address.
#[must_use]
pub fn why_cannot_stand_in(replica: &Report, primary: &Report) -> Option<String> {
    could_not_serve(replica, primary)
        .or_else(|| refuses_replicas(replica, primary))
        .or_else(|| would_lose_keys(replica, primary))
}

/// A graceful failover promises to lose nothing. Caches are exempt: they may drop any key, and
/// their replicas can be configured to do so by themselves.
#[must_use]
pub fn would_lose_keys(replica: &Report, primary: &Report) -> Option<String> {
    // A replica that lacks a database has as many keys as its primary, but in the wrong one.
    let lacks_databases =
        replica.databases().zip(primary.databases()).is_some_and(|(has, needs)| has < needs);
    let misplaces = || {
        falls_short(replica, primary).filter(|_| lacks_databases && replica.skipped_writes() > 0)
    };
    let why =
        misplaces().or_else(|| lacks_keys(replica, primary)).filter(|_| !primary.is_cache())?;
    Some(format!(
        "{why}. Follow its finding `unfit_replica` first, or ask for a failover with method force"
    ))
}
