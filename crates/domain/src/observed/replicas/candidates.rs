//! Which replica can take over from a primary, and at what cost.

use std::cmp::Reverse;

use super::divergence::{has_fewer_keys, has_lost_many, lacks_keys, skipped_count, skipped_writes};
use super::foreign_copies::is_foreign_copy;
use super::shortcomings::{
    Coming, ITS_PRIMARY, could_not_serve, differences, exceeds_own_limit, falls_short,
    locks_clients_out, refuses_replicas,
};
use crate::model::node::{Address, ClusterNodeId};
use crate::model::spec::Spec;
use crate::model::spec::settings::{ANNOUNCED, PRIORITY};
use crate::model::terms::{FailoverMethod, PrimaryChange};
use crate::model::text::count;
use crate::observed::announcements::{Borrowed, borrowed, mistaken_for};
use crate::observed::cluster::bus_links;
use crate::observed::cluster::view::ClusterView;
use crate::observed::cluster::{is_disowned, primary_that_forgot};
use crate::observed::moved_names::copies_former_server;
use crate::observed::nodes::condition::{Condition, DEFAULT_PING_GAP};
use crate::observed::observation::Observation;
use crate::observed::report::{NO_FAILOVER, Report};
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;

/// The most bytes that a replica may lag when the primary pauses writes for it. Writes wait during
/// the attempt, which times out after five seconds (`CLUSTER_MF_TIMEOUT`).
pub const LAG_AT_MOST: u64 = 1 << 20;
/// The write pause of a graceful failover, without the time to catch up (`BYTES_PER_MS`). Both were
/// measured over loopback; the write gap was 44 to 52 ms.
const PAUSE_MS: u64 = 50;
/// The write pause outside of clusters, where Reeve performs the failover.
const NON_CLUSTER_PAUSE_MS: u64 = 10;
const BYTES_PER_MS: u64 = 100_000;
/// Links that broke within this many seconds of each other are assumed to share a cause.
const TOGETHER_SECONDS: u64 = 2;

/// The member that should take over from a primary, or why each one cannot. A drained member is
/// chosen only if no other fit member has the shard's data.
pub fn best(
    members: &[Address],
    spec: &Spec,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Result<Address, Vec<String>> {
    let is_preferred = |m: &&Address| !spec.drained().contains(m) && !is_foreign_copy(m, seen);
    let standing: Vec<Address> = members.iter().filter(is_preferred).cloned().collect();
    fittest(&standing, Some(spec), from, from_id, method, seen)
        .or_else(|_| fittest(members, Some(spec), from, from_id, method, seen))
}

/// The best of these nodes to take over from a primary, or why each one cannot. Among equals, the preference of `spec`
/// decides.
pub fn fittest(
    members: &[Address],
    spec: Option<&Spec>,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Result<Address, Vec<String>> {
    let others = || members.iter().filter(|m| *m != from);
    let fit = others().filter(|m| why_cannot_take_over(m, from, from_id, method, seen).is_none());
    // Another server's data is the last resort, and its offset and keys are no measure for the others.
    let are_all_foreign = fit.clone().all(|m| is_foreign_copy(m, seen));
    let fit = fit.filter(|m| are_all_foreign || !is_foreign_copy(m, seen));
    let reports = || fit.clone().filter_map(|m| seen.report(m));
    let last_connected = reports().map(seconds_without_link).min().unwrap_or(0);
    let newest = reports().map(|r| r.replication.offset).max().unwrap_or(0);
    let was_cut_off = |report: &Report| {
        let lost_link_first =
            seconds_without_link(report) > last_connected.saturating_add(TOGETHER_SECONDS);
        report.replication.offset < newest && (lost_link_first || follows_another(report, from))
    };
    let has_lost_keys = |report: &Report| {
        let siblings = reports().filter(|sibling| !takes_own_writes(sibling));
        siblings.clone().any(|other| has_older_files(report, other))
            || siblings.chain(seen.report(from)).any(|other| has_fewer_keys(report, other))
    };
    // Under write load, the offsets of caught-up replicas differ only by when each was polled. A
    // graceful failover waits for the remaining bytes, so they rank equally, and the plan picks the
    // same replica as its preview.
    let living = seen.report(from).filter(|_| method == FailoverMethod::Graceful);
    let acknowledged = living.and_then(|r| r.replication.replicas.iter().map(|a| a.offset).max());
    let keeps_up = acknowledged.filter(|offset| *offset > 0).unwrap_or(u64::MAX);
    // A dead primary cannot be compared with, so its replicas are compared with each other.
    let models = seen.report(from).map_or_else(|| reports().collect(), |primary| vec![primary]);
    let misannounced = borrowed(seen);
    // A drawback is the smaller loss if all replicas without it are far behind.
    let has_needlessly = |report: &Report, has_drawback: fn(&Report) -> bool| {
        let is_close = |other: &Report| other.bytes_behind(report) <= LAG_AT_MOST;
        has_drawback(report) && reports().any(|other| !has_drawback(other) && is_close(other))
    };
    // Replicas that lost keys, or lost their link before the others, rank last; then those that
    // nobody would vote for, those that would evict keys, and those that are barred from elections.
    // Next comes `replica-priority` (outside of clusters), and in a forced failover the offset. Ties go to a read-only
    // replica that skipped no writes, then to one that could serve and be found, then to one that locks no clients out and
    // persists like the primary, then to the preferred one. Last come the offset, the fewest differences, a config file,
    // and the order of the layout.
    let rank = |m: &&Address| {
        let report = seen.report(m);
        let alone = report.filter(|r| r.cluster.is_none());
        let priority = alone.and_then(|r| r.replication.priority).unwrap_or(100);
        let offset = report.map_or(0, |r| r.replication.offset.min(keeps_up));
        let is_whole = !report.is_some_and(|r| has_lost_keys(r) || was_cut_off(r));
        let is_faithful =
            !report.is_some_and(|r| takes_own_writes(r) || skipped_writes(r).is_some());
        let (locks_out, persists_less, differences) =
            report.map(|r| drawbacks(r, &models)).unwrap_or_default();
        let keeps_keys = !report.is_some_and(|r| has_needlessly(r, would_evict));
        let could_serve = !misannounced.contains_key(*m)
            && report
                .is_some_and(|r| models.iter().all(|model| could_not_serve(r, model).is_none()));
        (
            is_whole,
            !is_disowned(m, seen) && !bus_links::has_too_few_voters(m, seen),
            keeps_keys,
            !report.is_some_and(|r| has_needlessly(r, Report::is_barred_from_elections)),
            Reverse(priority),
            method.is_forced().then_some(offset),
            (is_faithful, could_serve, !locks_out, !persists_less),
            spec.map(|spec| spec.preference_for(m)),
            offset,
            Reverse(differences),
            !report.is_some_and(Report::forgets_its_role),
        )
    };
    let found = fit.clone().rev().max_by_key(rank).cloned();
    found.ok_or_else(|| {
        let why =
            |m| Some(format!("{m} {}", why_cannot_take_over(m, from, from_id, method, seen)?));
        others().filter_map(why).collect()
    })
}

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

/// How this replica is worse for clients than `models`, most serious first: whether it locks some
/// out, whether its persistence is weaker, and the number of differences. Only a primary shows
/// which users clients need.
fn drawbacks(replica: &Report, models: &[&Report]) -> (bool, bool, usize) {
    let count =
        |model: &&Report| differences(replica, model, ITS_PRIMARY, &Coming::default()).len();
    let durability = |r: &Report| {
        (r.persistence.aof_enabled, r.persistence.aof_enabled || r.saves_snapshots() != Some(false))
    };
    (
        models.iter().any(|model| model.role == Role::Primary && locks_clients_out(replica, model)),
        models.iter().any(|model| durability(replica) < durability(model)),
        models.iter().map(count).sum(),
    )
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
    other.never_synced_since_start() && other.replication.offset <= 1 && other.keys > one.keys
}

/// If [`lack_offsets`] holds, the replica with fewer keys is assumed to have stopped earlier.
#[must_use]
pub fn has_older_files(one: &Report, other: &Report) -> bool {
    lack_offsets(one, other) && one.keys < other.keys
}

/// Whether one member of a shard without a primary has older data than another, or another server's.
#[must_use]
pub fn is_behind(one: &Report, other: &Report) -> bool {
    let is_foreign = |report: &Report| report.replication.foreign_source.is_some();
    if is_foreign(one) != is_foreign(other) {
        return is_foreign(one);
    }
    match lack_offsets(one, other) {
        true => one.keys < other.keys,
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
    let (had, has) = (seen.sighting(from).silence()?.led_with.as_deref()?, seen.report(to)?);
    let lacks = if had.damaged_replicas.contains(to) || has_lost_many(has, had.keys, had.offset) {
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

/// `u64::MAX` if it never had a link.
fn seconds_without_link(replica: &Report) -> u64 {
    let link = &replica.replication;
    // A link whose packets are dropped is shown as up for a minute more.
    // Rarer pings do not matter here, since replicas are only compared with each other.
    let gap = u64::from(DEFAULT_PING_GAP);
    let quiet = link.last_io_seconds.filter(|seconds| *seconds > gap);
    if link.link_up { quiet.unwrap_or(0) } else { link.link_down_seconds.unwrap_or(u64::MAX) }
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

/// Why a node cannot take over, if it cannot; continues a sentence that begins with its address.
#[must_use]
pub fn why_cannot_take_over(
    node: &Address,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Option<String> {
    let report = match seen.sighting(node) {
        Sighting::Seen(report) => report,
        Sighting::Silent(s) => return Some(s.described()),
        Sighting::Unknown => return Some("was not looked at".to_owned()),
    };
    let follows = match &report.cluster {
        Some(view) => view.me().and_then(|me| me.primary.as_ref()) == Some(from_id),
        None => {
            report.replication.primary.as_ref() == Some(from)
                || (method.is_forced() && seen.may_have_data_of(report, from))
        }
    };
    let lag = seen.report(from).map_or(0, |primary| report.bytes_behind(primary));
    if report.loading {
        Some("still loads its data: try again when it is done".to_owned())
    } else if !follows
        && report.cluster.is_none()
        && let Some(other) = &report.replication.primary
        && seen.is_followed(from, report)
    {
        Some(format!(
            "follows {from} at another address, {other}: have it follow {from} (REPLICAOF), and any Sentinels watch that"
        ))
    } else if report.role != Role::Replica || !follows {
        Some(format!("is no replica of {from}"))
    } else if seen.takes_full_copy(report, Some(from)) {
        Some(format!("still takes a full copy from {from}: try again when it is done"))
    } else if let Some(why) = why_never_promoted(report) {
        Some(why)
    } else if method == FailoverMethod::Graceful
        && let Condition::Refuses(silence) = Condition::of(from, seen)
    {
        Some(format!(
            "cannot take over gracefully while {from} answers Reeve with an error ({}): mend that first",
            silence.answer()
        ))
    } else if method == FailoverMethod::Graceful && *seen.sighting(from) == Sighting::Unknown {
        Some(format!("follows {from}, which is no node of this topology and may be taking writes"))
    } else if method == FailoverMethod::Graceful && seen.report(from).is_none() {
        Some(format!(
            "cannot take over gracefully while {from} does not answer: ask for method force"
        ))
    } else if method == FailoverMethod::Graceful && !report.replication.link_up {
        let has_all = seen.report(from).is_some_and(|primary| {
            lag == 0 && report.keys == primary.keys && primary.shares(&report.replication.replid)
        });
        let or =
            if has_all { ", or ask for method force, since it lacks no write so far" } else { "" };
        Some(format!("has no replication link to {from}: mend that first{or}"))
    } else if method == FailoverMethod::Graceful && copies_former_server(node, from, seen) {
        Some(format!(
            "copies another server than {from} leads to now: follow the finding `moved_name` first"
        ))
    } else if method == FailoverMethod::Graceful && lag > LAG_AT_MOST {
        Some(format!(
            "is {lag} bytes behind {from}, and at most {LAG_AT_MOST} may be left when writes pause: try again when it has caught up"
        ))
    } else if method == FailoverMethod::Graceful
        && let Some(Borrowed { address, .. }) = borrowed(seen).get(node)
    {
        Some(format!(
            "announces {address}, which is not its own address, so that clients and replicas could be sent there: follow its finding `odd_announcement` first"
        ))
    } else if method == FailoverMethod::Graceful
        && let Some(other) = mistaken_for(node, seen).first()
    {
        Some(format!(
            "would be told by the Sentinels to follow itself, since {other} announces its address: follow the finding `odd_announcement` first"
        ))
    } else if method == FailoverMethod::Graceful {
        why_cannot_stand_in(report, seen.report(from)?)
            .or_else(|| bus_links::why_not_promoted(node, seen))
            .or_else(|| why_forgotten(node, seen))
    } else if seen.report(from).is_some_and(Report::serves) {
        why_forgotten(node, seen)
    } else {
        None
    }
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

fn why_forgotten(replica: &Address, seen: &Observation) -> Option<String> {
    Some(format!(
        "is unknown to {}: if it has just joined, try again in some seconds. After a CLUSTER FORGET, wait for a minute and ask for a repair first",
        primary_that_forgot(replica, seen)?
    ))
}

/// A graceful failover promises to lose nothing. Caches are exempt: they may drop any key, and
/// their replicas can be configured to do so by themselves.
#[must_use]
pub fn would_lose_keys(replica: &Report, primary: &Report) -> Option<String> {
    // A replica that lacks a database has as many keys as its primary, but in the wrong one.
    let lacks_databases =
        replica.databases().zip(primary.databases()).is_some_and(|(has, needs)| has < needs);
    let misplaces =
        || falls_short(replica, primary).filter(|_| lacks_databases && skipped_count(replica) > 0);
    let why =
        misplaces().or_else(|| lacks_keys(replica, primary)).filter(|_| !primary.is_cache())?;
    Some(format!(
        "{why}. Follow its finding `unfit_replica` first, or ask for a failover with method force"
    ))
}
