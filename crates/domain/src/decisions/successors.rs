//! Which replicas may take over without a person's consent, and which of them is best.
//!
//! A topology's policy accepts only the loss of the last writes. So a replica that may lack more than those is left to a
//! person, although a forced failover could promote it.

use chrono::TimeDelta;

use super::case::Case;
use super::case_file::Candidate;
use super::evidence::lost_link_long_before;
use crate::losses::emptied_primary::{has_kept_keys, is_to_be_rescued};
use crate::losses::{Discard, Loss};
use crate::model::{Address, ClusterNodeId, FailoverMethod};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::single_shard::has_just_stepped_down;
use crate::observed::successors::assessment::Successor;
use crate::observed::successors::choice::best;
use crate::observed::successors::defect::{Defect, Promotion};
use crate::observed::zones::zone_of;
use crate::observed::{Report, ShardState};

/// The other members, each with whether it may take over.
pub(super) fn candidates(case: &Case<'_>, suspect: &Address) -> Vec<Candidate> {
    let identity = identity(case.shard);
    let candidate = |node: &Address| {
        let report = case.seen.report(node);
        let from_history = report.map(|own| defects_from_history(case, suspect, node, own));
        let successor = Successor::new(node, (suspect, &identity), Promotion::Automatic, case.seen);
        let why =
            Successor { from_history: &from_history.unwrap_or_default(), ..successor }.why_barred();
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

/// What the suspect's past shows of a replica: that promoting it may lose more than the last writes.
fn defects_from_history(
    case: &Case<'_>,
    suspect: &Address,
    node: &Address,
    own: &Report,
) -> Vec<Defect> {
    let seen = case.seen;
    // A snapshot may have more keys only because it is old.
    let reloaded = case.returned.filter(|back| back.persistence.aof_enabled);
    let losses = Discard::Promote { node, from: suspect }.losses(seen);
    let loses = |is_meant: fn(&Loss) -> bool| losses.iter().any(is_meant);
    [
        (Defect::Empty, own.keys == 0 && should_have_keys(case, suspect, node)),
        (
            Defect::HasNotKeptKeys,
            is_to_be_rescued(suspect, seen) && !has_kept_keys(node, suspect, seen),
        ),
        // The suspect's last observed state does not help here: Reeve may have been down too.
        (
            Defect::NeverSynced,
            own.never_synced_since_start() && !has_just_stepped_down(node, suspect, seen),
        ),
        (Defect::CutOffLongBefore, lost_link_long_before(own, case.last_alive(suspect))),
        (Defect::MinuteBehind, case.held_by(suspect).is_some_and(|held| held.has_outrun(own))),
        (Defect::WouldEvictLastingKeys, loses(|loss| matches!(loss, Loss::Eviction { .. }))),
        (Defect::LacksOldWrites, loses(|loss| matches!(loss, Loss::FullerReplica { .. }))),
        (
            Defect::LacksStoredKeys,
            is_damaged(case, suspect, node) && kept_keys_on_disk(case, suspect),
        ),
        (
            Defect::LacksAppendedKeys,
            reloaded.is_some_and(|back| are_many_missing(back.keys, own.keys)),
        ),
    ]
    .into_iter()
    .filter_map(|(defect, has)| has.then_some(defect))
    .collect()
}

/// Whether a replica was known to lack many of the suspect's keys for another reason than lag.
fn is_damaged(case: &Case<'_>, suspect: &Address, node: &Address) -> bool {
    let held = [case.seen.led_with(suspect), case.last_of(suspect).map(|last| &last.held)];
    held.into_iter().flatten().any(|held| held.damaged_replicas.contains(node))
}

/// Whether an empty replica lacks keys, as after an interrupted full sync. If the suspect's key count is unknown, it is
/// assumed to have had some.
fn should_have_keys(case: &Case<'_>, suspect: &Address, node: &Address) -> bool {
    let has_keys = |node: &Address| case.seen.report(node).is_some_and(|report| report.keys > 0);
    let members = || case.shard.shard.members.iter();
    let there_were_keys =
        members().any(has_keys) || case.last_of(suspect).is_none_or(|last| last.held.keys > 0);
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
            && replica.replication.offset > last.held.offset
            && case.timeline.quiet_since - last.at <= MOMENT
    })
}

fn kept_keys_on_disk(case: &Case<'_>, suspect: &Address) -> bool {
    case.seen.led_with(suspect).is_some_and(|held| !held.transient)
        || case.returned.is_some_and(|own| own.keys > 0 && !own.is_cache())
}

fn identity(shard: &ShardState) -> ClusterNodeId {
    let known = shard.incumbent.as_ref().and_then(|incumbent| incumbent.identity.clone());
    known.unwrap_or(ClusterNodeId::UNKNOWN)
}
