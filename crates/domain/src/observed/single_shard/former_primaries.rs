//! Primaries that Reeve has replaced: whether that still holds, and whether their data may be given up.
//!
//! A failover leaves a `Deposed` mark on the old primary. The nodes may have moved on since, so each look judges the
//! mark anew.

use crate::model::node::Address;
use crate::observed::ledger::key_counts::{
    are_any_missing, are_many_missing, are_nearly_all_missing, has_outgrown,
};
use crate::observed::marks::{DeposedMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::report::{Replication, Report};
use crate::observed::role::Role;
use crate::observed::sighting::Silence;
use std::collections::BTreeSet;

/// The node's `Deposed` mark, if it is in effect: the successor is primary, or the shard has moved
/// on without the node.
#[must_use]
pub fn deposition<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a DeposedMark> {
    let leads = |a: &Address| seen.report(a).is_some_and(|r| r.role == Role::Primary);
    let marks = || seen.deposed_marks(node);
    // The successor may have been replaced in turn.
    let further = |mark: &DeposedMark| {
        let mut passed = BTreeSet::from([node]);
        let mut at = &mark.successor;
        while passed.insert(at) {
            let mut next = seen.deposed_marks(at);
            match next.next() {
                _ if leads(at) => return at != node,
                Some(mark) => at = &mark.successor,
                None => return false,
            }
        }
        false
    };
    marks()
        .filter(|mark| {
            !was_promoted_again(node, mark, seen) && !never_stepped_down(node, mark, seen)
        })
        .find(|mark| {
            further(mark)
                || is_left_behind(node, mark, seen)
                || outlives_successor(node, mark, seen)
        })
}

/// Whether a graceful hand-over broke off before its first change, and the successor is a primary only because it has
/// restarted. Without Sentinels the old primary steps down first.
#[must_use]
pub fn never_stepped_down(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let primary = |node| seen.report(node).filter(|report| report.role == Role::Primary);
    let Some((own, successor)) = primary(node).zip(primary(&mark.successor)) else { return false };
    // A primary that is long without replicas also changes its replication id, but only a promotion
    // keeps the previous id.
    let is_unchanged = own.run_id == mark.run_id
        && (own.replication.replid == mark.replid || own.replication.before.is_none());
    let has_only_copy = own.keys > 0
        && successor.keys == 0
        && !successor.shares(&mark.replid)
        && !is_emptied(&mark.successor, seen);
    // From Redis 7 on, a replica that restarts as a primary from its snapshot also reports the
    // previous replication id.
    let before = successor.replication.before.as_ref();
    let was_promoted = successor.statistics.may_have_been_replica
        && before.is_some_and(|b| b.replid == mark.replid && b.offset >= mark.offset);
    !mark.forced && (is_unchanged || has_only_copy) && !was_promoted && !seen.hears_sentinel()
}

/// Whether a node has stepped down for a successor that fell silent before it was seen to lead. It
/// has never reached that successor, yet has all the data.
#[must_use]
pub fn has_just_stepped_down(node: &Address, successor: &Address, seen: &Observation) -> bool {
    // If Reeve was away for long, the successor may have led unseen.
    let was_no_primary = |silence: &Silence| {
        silence.led_with.is_none()
            && silence.reported_at.is_some_and(|at| (silence.since - at).num_minutes() < 1)
    };
    let run_id = seen.report(node).map(|report| &report.run_id);
    let mut marks = seen.deposed_marks(node);
    marks.any(|mark| !mark.forced && mark.successor == *successor && Some(&mark.run_id) == run_id)
        && seen.sighting(successor).silence().is_some_and(was_no_primary)
}

/// Whether a former primary stepped down and was later promoted again, by Sentinels or by hand. The
/// failover that left this mark did not accept the loss of the node's writes since then.
#[must_use]
pub fn was_promoted_again(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let Some(own) = seen.report(node).filter(|report| report.role == Role::Primary) else {
        return false;
    };
    let successor = seen.report(&mark.successor);
    if successor.is_some_and(|successor| successor.continues(own)) {
        return false;
    }
    let is_same_process = own.run_id == mark.replaced_run_id();
    // Each promotion creates a new replication id, and keeps the previous one. In a graceful failover both nodes had the
    // mark's id.
    let Replication { replid, before, .. } = &own.replication;
    let had = if mark.forced { mark.last_replid.as_ref() } else { Some(&mark.replid) };
    if is_same_process && before.is_some() && had.is_some_and(|had| had != replid) {
        return true;
    }
    // The successor may be down or restarted by now. But a later process that has copied another history and is a primary
    // again was promoted by somebody.
    if !is_same_process
        && own.statistics.may_have_been_replica
        && *replid != mark.replid
        && before.as_ref().is_some_and(|before| before.replid != mark.replid)
    {
        return true;
    }
    let has_copied_successor = successor.is_some_and(|successor| {
        successor.replication.replid != mark.replid && own.continues(successor)
    });
    // From Redis 7 on, a replica that restarts as a primary from its snapshot reports the same
    // previous replication id.
    has_copied_successor && (is_same_process || own.statistics.may_have_been_replica)
}

/// Whether replicas show that the successor did take over. By now it may be silent, or have handed over in turn and
/// lost its own mark.
fn is_left_behind(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let gave_way = |other: &Address| {
        let mut marks = seen.deposed_marks(other);
        seen.follows(other, node) || marks.any(|mark| mark.successor == *node)
    };
    let follows_another = |replica: &Report| {
        let primary = replica.replication.primary.as_ref();
        primary.is_some_and(|other| {
            other != node && seen.nodes.contains_key(other) && !gave_way(other)
        })
    };
    let has_later_history = |replica: &Report| {
        let Replication { replid, link_up, .. } = &replica.replication;
        // A node that started blank also has its own replication id.
        let has_copied = *link_up || replica.keys > 0;
        let is_older = seen.report(node).is_some_and(|own| own.shares(replid));
        has_copied && *replid != mark.replid && !is_older
    };
    let mut others = seen.reports().filter(|(other, _)| *other != node).map(|(_, report)| report);
    !seen.follows(&mark.successor, node)
        && others.any(|r| r.role == Role::Replica && follows_another(r) && has_later_history(r))
}

/// Whether a primary that was replaced while dead is back, and its successor is unreachable. It
/// lacks all writes since the failover, so only an operator may make it primary again. If there are
/// Sentinels, they decide.
fn outlives_successor(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let mut theirs = seen.deposed_marks(&mark.successor);
    mark.forced
        && seen.sighting(&mark.successor).is_mute()
        && seen.report(node).is_some_and(|report| report.run_id != mark.run_id)
        && !theirs.any(|back| back.successor == *node)
        && !seen.hears_sentinel()
}

/// Whether a planned failover stopped halfway: this old primary stepped down, and its
/// successor still follows it. No node accepts writes then.
#[must_use]
pub fn is_hand_over_stuck(node: &Address, seen: &Observation) -> bool {
    let mut marks = seen.deposed_marks(node);
    marks.any(|mark| seen.has_yielded(node, &mark.successor) && seen.follows(&mark.successor, node))
}

/// Whether a failover has accepted the loss of what this node holds.
#[must_use]
pub fn is_given_up(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some_and(|mark| !mark.from_backup)
        && !has_served_alone(node, seen)
        && another_server(node, seen).is_none()
        && !outlasts_emptied_successor(node, seen)
}

/// Whether only a restored database says that this node was replaced. It may have led again since the backup.
#[must_use]
pub fn is_deposed_in_backup(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some_and(|mark| mark.from_backup)
}

/// Whether a former primary still holds writes that it took [on its own](super::lone_service). The failover accepted only
/// the loss of its last writes before the failure.
#[must_use]
pub fn has_served_alone(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some()
        && seen.deposed_marks(node).any(|mark| mark.served_alone)
        && seen.report(node).is_some_and(|report| report.serves() && report.keys > 0)
}

/// Whether a former primary holds data that the present one has lost, however many keys that has taken since. The
/// failover accepted the loss of the last writes, not of all data. A cache may drop any key.
#[must_use]
pub fn outlasts_emptied_successor(node: &Address, seen: &Observation) -> bool {
    let own = seen.report(node).filter(|own| own.role == Role::Primary && !own.is_cache());
    let Some((own, mark)) = own.zip(deposition(node, seen)) else { return false };
    let is_later_process = own.run_id != mark.run_id || is_emptied(node, seen);
    let is_intact = own.has_lasting_data() && !(is_later_process && own.started_empty());
    let others = || seen.reports().filter(|(other, report)| *other != node && report.serves());
    // A restart that Reeve did not see has left no mark.
    let is_unmarked_loss = |other: &Address| {
        *other == mark.successor && others().all(|(any, _)| restarted_empty(any, mark, seen))
    };
    others().any(|(other, report)| {
        (is_intact || are_any_missing(own.keys, report.keys))
            && (mark.successor_emptied
                || was_emptied_since(other, mark, seen)
                || is_unmarked_loss(other)
                || had_more_unseen(node, other, mark, seen))
    })
}

/// Whether a former primary has many more keys than `primary`, and Reeve did not know what it held when it was replaced,
/// as after the adoption of a deployment that was down.
pub(super) fn had_more_unseen(
    node: &Address,
    primary: &Address,
    mark: &DeposedMark,
    seen: &Observation,
) -> bool {
    let reports = seen.report(node).zip(seen.report(primary).filter(|report| !report.loading));
    mark.run_id.is_empty()
        && mark.last_run_id.is_none()
        && reports.is_some_and(|(own, theirs)| are_many_missing(own.keys, theirs.keys))
}

/// Whether a primary was emptied after the deposition. If the deposed node had copied this very process, it was before.
pub(super) fn was_emptied_since(primary: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    is_emptied(primary, seen)
        && seen.report(primary).is_some_and(|report| report.replication.replid != mark.replid)
}

/// Whether a successor runs as a process that has neither loaded data nor been a replica. A shard's first primary has
/// done neither, but still has the history that the mark names. `CONFIG RESETSTAT` hides both, without a restart.
pub(super) fn restarted_empty(successor: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    seen.report(successor).is_some_and(|report| {
        report.started_empty()
            && mark.successor_run_id.as_ref() != Some(&report.run_id)
            && report.replication.before.is_none()
            && !report.shares(&mark.replid)
            && !report.loading
    })
}

/// Whether a primary restarted without its data.
#[must_use]
pub fn is_emptied(node: &Address, seen: &Observation) -> bool {
    let run_id = seen.report(node).map(|r| &r.run_id);
    let of = |kind: &MarkKind| matches!(kind, MarkKind::Emptied(e) if Some(&e.run_id) == run_id);
    seen.marks_on(node).any(|m| of(&m.what))
}

/// What shows that the server at a former primary's address is another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnotherServer<'a> {
    /// It has this replica outside the topology, which the former primary did not have.
    CopiedBy(&'a Address),
    /// It was already running before the former primary failed.
    RanBeside,
    /// It has far more keys than the former primary had, and than the shard has now.
    HasMoreKeys,
    /// It has loaded data of which nothing shows that it is the shard's.
    HasUnknownData,
}

/// Detects that a former primary's address seems to belong to another deployment now. No failover
/// has accepted the loss of that server's data.
#[must_use]
pub fn another_server<'a>(node: &'a Address, seen: &'a Observation) -> Option<AnotherServer<'a>> {
    let (mark, report) = (deposition(node, seen)?, seen.report(node)?);
    // A restart from an append-only file also changes the replication id, and a clock that is set
    // changes the uptime. An operator decides then, since a wrong guess wipes data.
    let is_unrelated = report.run_id != mark.run_id && !report.shares(&mark.replid);
    if !is_unrelated || !report.serves() || report.keys == 0 {
        return None;
    }
    let is_other_process = mark.last_run_id.as_ref() != Some(&report.run_id);
    let ran_beside = is_other_process && mark.last_seen_at.is_some_and(|at| report.ran_at(at));
    let stranger = outside_replica_except(node, &mark.outside_replicas, seen);
    let others = seen.reports().filter(|(other, _)| *other != node).map(|(_, other)| other.keys);
    let most = mark.last_keys.map(|had| others.fold(had, u64::max));
    let has_more_keys = is_other_process
        && !report.is_cache()
        && most.is_some_and(|most| has_outgrown(most, report.keys));
    stranger
        .map(AnotherServer::CopiedBy)
        .or(ran_beside.then_some(AnotherServer::RanBeside))
        .or(has_more_keys.then_some(AnotherServer::HasMoreKeys))
        .or((is_other_process
            && has_unknown_data(report, mark, seen)
            && !had_more_unseen(node, &mark.successor, mark, seen))
        .then_some(AnotherServer::HasUnknownData))
}

/// Whether a new process has loaded files that the former primary cannot have left. A snapshot names its replication
/// history from Redis 7 on; of other files, only the number of keys tells anything.
fn has_unknown_data(report: &Report, mark: &DeposedMark, seen: &Observation) -> bool {
    let had = || [mark.last_keys, mark.successor_keys].into_iter().flatten();
    // One that has served alone has a history of its own, and is kept for that reason.
    if report.is_cache() || report.started_empty() || mark.served_alone || had().next().is_none() {
        return false;
    }
    let has_gained = |had: u64| are_many_missing(report.keys, had);
    if report.persistence.aof_enabled {
        let loaded = report.keys.saturating_add(report.statistics.expired_keys);
        return had().all(|had| has_gained(had) || are_many_missing(had, loaded));
    }
    let lineage = seen.ledger.last_primary.iter().flat_map(|last| &last.lineage);
    match report.capabilities().snapshot_names_history {
        true => !lineage.chain(&mark.last_replid).any(|replid| report.shares(replid)),
        false => had().all(|had| has_gained(had) || are_nearly_all_missing(had, report.keys)),
    }
}

/// A replica of this non-cluster node that is not among the observed nodes.
#[must_use]
pub fn outside_replica<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    outside_replica_except(node, &[], seen)
}

fn outside_replica_except<'a>(
    node: &Address,
    expected: &[Address],
    seen: &'a Observation,
) -> Option<&'a Address> {
    let report = seen.report(node).filter(|report| !report.cluster_enabled)?;
    let attached = || report.replication.replicas.iter().map(|replica| &replica.address);
    // A node with an identity mark is a former member, which a repair removes.
    let was_ours = |node: &Address| seen.marks_on(node).any(|m| m.what.identity().is_some());
    let mut unknown = attached().filter(|node| {
        !seen.nodes.contains_key(*node) && !was_ours(node) && !expected.contains(node)
    });
    // A member may be listed under an address unknown to Reeve, so skip one unknown address for
    // each unlisted replica.
    let may_be_listed_otherwise = |known: &&Address| {
        let may_follow = seen.report(known).is_some_and(|r| seen.is_followed(node, r));
        may_follow && attached().all(|listed| listed != *known)
    };
    unknown.nth(seen.nodes.keys().filter(may_be_listed_otherwise).count())
}

/// Sets a flag in the marks of these former primaries. Returns the marks that did not have it yet.
pub(super) fn flag_deposed(
    nodes: &[&Address],
    seen: &mut Observation,
    flag: fn(&mut DeposedMark) -> &mut bool,
) -> Vec<Mark> {
    let mut changed = Vec::new();
    for mark in seen.marks.iter_mut().filter(|mark| nodes.contains(&&mark.node)) {
        if let MarkKind::Deposed(deposed) = &mut mark.what
            && !std::mem::replace(flag(deposed), true)
        {
            changed.push(mark.clone());
        }
    }
    changed
}
