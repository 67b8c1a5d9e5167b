//! Which replicas may take over without a person's consent, and which of them is best.
//!
//! A topology's policy accepts only the loss of the last writes. So a replica that may lack more than those is left to a
//! person, although a forced failover could promote it.

use chrono::TimeDelta;

use super::case::Case;
use super::case_file::Candidate;
use super::evidence::lost_link_long_before;
use super::zones::zone_of;
use crate::losses::Discard;
use crate::losses::emptied_primary::{has_kept_keys, is_to_be_rescued};
use crate::model::{Address, ClusterNodeId, FailoverMethod};
use crate::observed::key_counts::are_many_missing;
use crate::observed::replicas::candidates::{best, follows_another, why_cannot_take_over};
use crate::observed::report::NO_FAILOVER;
use crate::observed::single_shard::has_just_stepped_down;
use crate::observed::{LastHeld, Report, ShardState};

/// The other members, each with whether it may take over.
pub(super) fn candidates(case: &Case<'_>, suspect: &Address) -> Vec<Candidate> {
    let identity = identity(case.shard);
    let candidate = |node: &Address| {
        let report = case.seen.report(node);
        let why = why_cannot_take_over(node, suspect, &identity, FailoverMethod::Force, case.seen)
            .or_else(|| why_barred(report?))
            .or_else(|| why_it_may_lose_more(case, suspect, node, report?));
        Candidate {
            node: node.clone(),
            zone: zone_of(case.wanted, node).map(str::to_owned),
            offset: report.map(|report| report.replication.offset),
            priority: report.and_then(|report| report.replication.priority),
            eligible: why.is_none(),
            why,
        }
    };
    case.shard.shard.members.iter().filter(|node| *node != suspect).map(candidate).collect()
}

/// The best eligible candidate, or why each candidate is ineligible.
pub(super) fn choose(
    candidates: &[Candidate],
    case: &Case<'_>,
    suspect: &Address,
) -> Result<Address, String> {
    let fit = candidates.iter().filter(|candidate| candidate.eligible);
    let mut fit: Vec<Address> = fit.map(|candidate| candidate.node.clone()).collect();
    // A damaged replica is eligible only if the data is not kept anyway, and then it comes last.
    if !fit.iter().all(|node| is_damaged(case, suspect, node)) {
        fit.retain(|node| !is_damaged(case, suspect, node));
    }

    let identity = identity(case.shard);
    let found = best(&fit, &case.wanted.spec, suspect, &identity, FailoverMethod::Force, case.seen);
    found.map_err(|_| {
        let lacks =
            candidates.iter().filter_map(|c| Some(format!("{} {}", c.node, c.why.as_ref()?)));
        match lacks.collect::<Vec<_>>().join("; ") {
            lacks if lacks.is_empty() => format!("{suspect} has no replica"),
            lacks => format!("nobody can take over: {lacks}"),
        }
    })
}

/// A person may force a cluster's barred replica to take over, but no automatic reaction does.
fn why_barred(replica: &Report) -> Option<String> {
    let why = || format!("has `{NO_FAILOVER} yes`, by which only a person promotes it");
    replica.is_barred_from_elections().then(why)
}

/// Why promoting a replica may lose more than the last writes. Continues a sentence that begins with its address.
fn why_it_may_lose_more(
    case: &Case<'_>,
    suspect: &Address,
    node: &Address,
    report: &Report,
) -> Option<String> {
    // A snapshot may have more keys only because it is old.
    let reloaded = case.returned.filter(|own| own.persistence.aof_enabled);
    let why = if report.keys == 0 && should_have_keys(case, suspect, node) {
        "holds no keys, while others have or had some".to_owned()
    } else if is_to_be_rescued(suspect, case.seen) && !has_kept_keys(node, suspect, case.seen) {
        format!("has not kept the keys that {suspect} has lost")
    } else if report.never_synced_since_start() && !has_just_stepped_down(node, suspect, case.seen)
    {
        // The suspect's last observed state does not help here: Reeve may have been down too.
        format!("has not reached {suspect} since it was started, and its files may be old")
    } else if let Some(source) = &report.replication.foreign_source {
        format!("holds the data of {source}")
    } else if lost_link_long_before(report, case.last_alive(suspect)) {
        format!("had lost its link to {suspect} long before that fell silent")
    } else if offset_a_minute_earlier(case, suspect).is_some_and(|o| report.replication.offset < o)
    {
        format!("was more than a minute behind {suspect} when that fell silent")
    } else if follows_another(report, suspect) {
        format!("copied {suspect} through another replica, and may be far behind")
    } else if !(Discard::Promote { node, from: suspect }).losses(case.seen).is_empty() {
        "holds more than its own `maxmemory`, and would evict keys".to_owned()
    } else if is_damaged(case, suspect, node) && kept_keys_on_disk(case, suspect) {
        format!("lacks many of the keys that {suspect} kept on disk, although it kept up")
    } else if reloaded.is_some_and(|own| are_many_missing(own.keys, report.keys)) {
        format!("lacks many of the keys in the append-only file of {suspect}")
    } else {
        return None;
    };
    Some(why)
}

/// Whether a replica was known to lack many of the suspect's keys for another reason than lag.
fn is_damaged(case: &Case<'_>, suspect: &Address, node: &Address) -> bool {
    last_held(case, suspect).is_some_and(|held| held.damaged_replicas.contains(node))
        || case.last_of(suspect).is_some_and(|last| last.damaged.contains(node))
}

/// Whether an empty replica lacks keys, as after an interrupted full sync. If the suspect's key count is unknown, it is
/// assumed to have had some.
fn should_have_keys(case: &Case<'_>, suspect: &Address, node: &Address) -> bool {
    let has_keys = |node: &Address| case.seen.report(node).is_some_and(|report| report.keys > 0);
    let members = || case.shard.shard.members.iter();
    let there_were_keys =
        members().any(has_keys) || case.last_of(suspect).is_none_or(|last| last.keys > 0);
    let were_consumed = !members().filter(|node| *node != suspect).any(has_keys)
        && has_copied_last_writes(case, suspect, node);
    there_were_keys && !were_consumed
}

/// Whether a replica had the suspect's keys at its last report, and received writes in the moment
/// after it. They may have deleted its last keys, as in a queue.
fn has_copied_last_writes(case: &Case<'_>, suspect: &Address, node: &Address) -> bool {
    /// No link breaks and begins a full sync, which empties a replica, in so short a time.
    const MOMENT: TimeDelta = TimeDelta::seconds(3);
    let led_as = case.seen.sighting(suspect).silence().and_then(|silence| silence.led_as.as_ref());
    let last = case.last_of(suspect).filter(|last| last.copies.contains(node));
    last.zip(case.seen.report(node)).is_some_and(|(last, replica)| {
        led_as == Some(&replica.replication.replid)
            && replica.replication.offset > last.offset
            && case.timeline.quiet_since - last.at <= MOMENT
    })
}

/// The suspect's offset a minute before its last report. Its silence keeps that across keepers, but ends when it restarts.
fn offset_a_minute_earlier(case: &Case<'_>, suspect: &Address) -> Option<u64> {
    match last_held(case, suspect) {
        Some(held) => held.earlier_offset,
        None => case.last_of(suspect)?.earlier_offset,
    }
}

fn kept_keys_on_disk(case: &Case<'_>, suspect: &Address) -> bool {
    last_held(case, suspect).is_some_and(|held| !held.transient)
        || case.returned.is_some_and(|own| own.keys > 0 && !own.is_cache())
}

fn last_held<'a>(case: &Case<'a>, suspect: &Address) -> Option<&'a LastHeld> {
    case.seen.sighting(suspect).silence()?.led_with.as_deref()
}

fn identity(shard: &ShardState) -> ClusterNodeId {
    let known = shard.incumbent.as_ref().and_then(|incumbent| incumbent.identity.clone());
    known.unwrap_or(ClusterNodeId::UNKNOWN)
}
