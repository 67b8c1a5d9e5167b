//! Determines the primary outside of clusters, where there are no epochs or votes: from roles,
//! replication links, the reports of any Sentinels, and Reeve's own actions.
//!
//! A blank node also reports the primary role, so the claim needs evidence: keys, a replica, or a
//! replication history.

pub mod absent_leavers;
pub mod emptied_successors;
pub mod forgotten_roles;
pub mod last_primary;
pub mod lone_service;
pub mod new_addresses;
pub mod only_copies;
pub mod retired_members;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};

use super::marks::{DeposedMark, Mark, MarkKind};
use super::nodes::condition::Condition;
use super::observation::{Observation, Sighting, Silence};
use super::primary::{Primary, Why};
use super::report::{History, Replication, Report, Role};
use super::sentinels;
use crate::domain::model::node::Address;
use crate::domain::model::topology::Shard;

/// The primary of a single shard. A node that Reeve has replaced does not count, whatever role it
/// reports.
#[must_use]
pub fn leader(shard: &Shard, seen: &Observation) -> (Primary, Why) {
    let misses_primary =
        |node| missed_primary(node, seen).is_some_and(|primary| shard.members.contains(primary));
    // If Sentinels monitor the shard, they decide.
    if let Some(named) = sentinels::named(&shard.members, seen).filter(|n| !misses_primary(n)) {
        return (Primary::Settled(named.clone()), Why::NamedBySentinels);
    }
    let claimants = claimants(shard, seen);
    if !claimants.is_empty() && locked_primary(shard, seen).is_some() {
        return (Primary::None, Why::NothingSpeaksForIt);
    }
    let standing: Vec<&Address> =
        claimants.iter().copied().filter(|node| deposition(node, seen).is_none()).collect();
    let with_data: Vec<&Address> =
        standing.iter().copied().filter(|node| has_data(node, shard, seen)).collect();
    match (with_data.as_slice(), standing.as_slice()) {
        ([one], _) if is_bystander(one, shard, seen) || misses_primary(one) => {
            (Primary::None, Why::ClaimantHasOtherData)
        }
        ([one], _) if is_beside_switch_over(one, seen) => (Primary::None, Why::NothingSpeaksForIt),
        ([one], [_]) => (Primary::Settled((*one).clone()), Why::OnlyClaimant),
        ([one], _) => (Primary::Settled((*one).clone()), Why::OnlyOneWithData),
        ([], [one]) if may_lead(one, shard, seen) && !misses_primary(one) => {
            (Primary::Settled((*one).clone()), Why::OnlyClaimant)
        }
        ([], []) => (Primary::None, Why::NoClaimant),
        // No member has keys to lose, so the first in the layout is the primary.
        ([], [first, ..]) if standing.len() == shard.members.len() => {
            (Primary::Settled((*first).clone()), Why::FirstOfEmpty)
        }
        ([], _) => (Primary::None, Why::NothingSpeaksForIt),
        (several, _) => {
            let all = several.iter().map(|node| (*node).clone()).collect();
            (Primary::Contested(all), Why::SeveralClaimants)
        }
    }
}

/// The shard's last primary, if it does not serve now and `node` claims the role although it lacks that primary's
/// writes. `node` then does not count as primary, so that an outage sends no client to old data. This ends with a
/// failover by Reeve or the Sentinels, or when a person has a replica follow `node`.
#[must_use]
pub fn missed_primary<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let last = seen.last_primary.as_ref().filter(|last| last.is_ahead_of(node))?;
    let own = seen.report(node).filter(|own| own.serves())?;
    let held = seen.sighting(&last.node).silence().and_then(|silence| silence.led_with.as_ref());
    // It may have caught up and been promoted since Reeve looked last.
    let was_promoted = own.statistics.may_have_been_replica
        && held.and_then(|held| held.replid.as_ref()).is_some_and(|replid| own.shares(replid));
    let may_begin_anew = own.is_cache() || (own.keys == 0 && held.is_some_and(|h| h.transient));
    // A Sentinel never ends a failover whose promoted node has died, and goes on listing the old primary.
    let is_named = sentinels::naming(&last.node, seen).next().is_some()
        || seen.watches().any(|watch| watch.promoted_in(seen) == Some(&last.node));
    let is_awaited = !seen.report(&last.node).is_some_and(|last| last.serves() && !last.loading)
        && !seen.has_deposed_mark(&last.node)
        && (!seen.hears_sentinel() || is_named);
    let is_followed = seen.reports().any(|(_, report)| seen.is_followed(node, report));
    (is_awaited && !was_promoted && !may_begin_anew && !is_followed).then_some(&last.node)
}

/// A member with keys that has a [`missed_primary`] in this shard, and that primary.
#[must_use]
pub fn outdated_claimant<'a>(
    shard: &'a Shard,
    seen: &'a Observation,
) -> Option<(&'a Address, &'a Address)> {
    members_seen(shard, seen).filter(|(_, report)| report.keys > 0).find_map(|(node, _)| {
        let primary = missed_primary(node, seen)?;
        Some((node, shard.members.iter().find(|member| *member == primary)?))
    })
}

/// A member that refuses Reeve's login and is the primary all the same: Sentinels reach and name it, or it led last and
/// the other claimants merely lost their role in a restart.
#[must_use]
pub fn locked_primary<'a>(shard: &'a Shard, seen: &Observation) -> Option<&'a Address> {
    let has_only_restarted = |own: &Report, silence: &Silence| {
        let shares = silence.led_as.as_ref().is_some_and(|replid| own.shares(replid));
        let was_promoted = shares && own.statistics.may_have_been_replica;
        !silence.ran_beside(own) && !was_promoted && own.replication.connected_replicas == 0
    };
    shard.members.iter().filter(|node| seen.sighting(node).refuses_login()).find(|node| {
        let Some(silence) = seen.sighting(node).silence() else { return false };
        let gives_way = |other: &&Address| {
            let own = seen.report(other).filter(|_| still_leads(node, seen));
            own.is_some_and(|own| has_only_restarted(own, silence))
                || missed_primary(other, seen) == Some(node)
        };
        let others = claimants(shard, seen);
        sentinels::naming(node, seen).any(|watch| !watch.is_down())
            || (!others.is_empty() && others.iter().all(gives_way))
    })
}

/// Whether a node is the only claimant just because the Sentinels' primary is handing over to a third one. Nodes are not
/// read at the same instant, so both of those can show as replicas.
fn is_beside_switch_over(node: &Address, seen: &Observation) -> bool {
    let named = || seen.watches().filter_map(|watch| watch.primary_in(seen));
    named().all(|named| named != node) && named().any(|named| is_hand_over_stuck(named, seen))
}

/// Whether a primary's data is unrelated to that of the replicas: they synced from a member that is
/// now silent, and share no replication id with this node. It may have restarted with old files.
/// If Sentinels name that member, replicas that once copied this node do not vouch for it: it has been replaced since.
fn is_bystander(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let Some(own) = seen.report(node) else { return false };
    let is_missed = |other: &Address| {
        shard.members.contains(other)
            && seen.report(other).is_none()
            && !seen.has_deposed_mark(other)
    };
    let is_named = |other: &Address| sentinels::naming(other, seen).next().is_some();
    let has_other_data = |replica: &Report| {
        let link = &replica.replication;
        // A replica that has never connected since startup reports no link downtime.
        let has_connected = link.link_up || link.link_down_seconds.is_some();
        let has_moved_on = link.primary.as_ref().is_some_and(is_named);
        // Its files count too if the Sentinels agree with them, unless this node was promoted since its own start.
        let has_newer_files = has_moved_on && !own.statistics.may_have_been_replica;
        let has_copied = replica.keys > 0 && (has_connected || has_newer_files);
        let is_related = own.shares(&link.replid) || (replica.continues(own) && !has_moved_on);
        // The head of a broken chain is no bystander, unless it has lost its data.
        let has_lost_data = is_emptied(node, seen) || own.keys < replica.keys / 2;
        let awaited = if has_lost_data { link.primary.as_ref() } else { seen.source_of(replica) };
        has_copied && !is_related && awaited.is_some_and(is_missed)
    };
    !followed(shard, seen).contains_key(node)
        && members_seen(shard, seen).any(|(_, r)| r.role == Role::Replica && has_other_data(r))
}

/// The primary of a single shard, dead or alive. If none is settled: the node that most replicas
/// follow, or else the one promoted last.
#[must_use]
pub fn incumbent(shard: &Shard, seen: &Observation) -> Option<Address> {
    if let Primary::Settled(node) = leader(shard, seen).0 {
        return Some(node);
    }
    if let Some(node) = locked_primary(shard, seen) {
        return Some(node.clone());
    }
    let has_restarted = |node: &&Address| has_restarted_as_replica(node, shard, seen);
    if let Some(node) = shard.members.iter().find(has_restarted)
        && !seen.is_watched()
    {
        return Some(node.clone());
    }
    // A reachable replica has nothing to hand over, unless it has already stepped down. So among
    // nodes with equally many replicas, prefer a member, then a silent node, then one that
    // Sentinels monitor as primary, then a restarted one, then the one that was seen to lead.
    let rank = |node: &Address| {
        let views = seen.reports().filter_map(|(_, report)| report.sentinel.as_ref());
        let watches = views.flat_map(|view| view.watches.values());
        let epoch = watches.filter(|w| w.primary_in(seen) == Some(node)).map(|w| w.epoch).max();
        let report = seen.report(node);
        let is_restarted = report.is_some_and(Report::never_synced_since_start);
        let led_last = seen.last_primary.as_ref().is_some_and(|last| last.node == *node);
        (shard.members.contains(node), report.is_none(), epoch, is_restarted, led_last)
    };
    let replicas = members_seen(shard, seen).filter(|(_, report)| report.role == Role::Replica);
    let sources: Vec<&Address> =
        replicas.filter_map(|(_, report)| seen.source_of(report)).collect();
    let votes = |node: &Address| sources.iter().filter(|source| **source == node).count();
    let most = sources.iter().copied().max_by_key(|node| (votes(node), rank(node), *node));
    let missed = || Some(outdated_claimant(shard, seen)?.1);
    most.or_else(missed).or_else(|| Some(last_takeover(shard, seen)?.1)).cloned()
}

/// The last failover that the marks record, as (from, to). For shards in which only former
/// primaries accept writes.
#[must_use]
pub fn last_takeover<'a>(
    shard: &'a Shard,
    seen: &'a Observation,
) -> Option<(&'a Address, &'a Address)> {
    let successor = |node: &'a Address| Some(&deposition(node, seen)?.successor);
    let mut from = deposed_leader(shard, seen)?;
    let mut to = successor(from)?;
    // Bounded, since marks may form a cycle.
    for _ in &shard.members {
        let Some(next) = successor(to) else { break };
        (from, to) = (to, next);
    }
    Some((from, to))
}

/// The member that `node` is set to replicate from, if the shard has no primary.
#[must_use]
pub fn waits_for<'a>(node: &Address, shard: &'a Shard, seen: &Observation) -> Option<&'a Address> {
    let report = seen.report(node).filter(|r| r.role == Role::Replica && !r.loading)?;
    let followed = report.replication.primary.as_ref()?;
    let nobody_leads = leader(shard, seen).0 == Primary::None;
    shard.members.iter().find(|m| nobody_leads && *m == followed && *m != node)
}

/// Whether a node was the primary, and has restarted as a replica of one of its own replicas, as `guard.conf` makes it do.
/// It answers, but nobody takes writes until a node is promoted.
#[must_use]
pub fn has_restarted_as_replica(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    /// A replica notices a broken link within a second, and both times are rounded.
    const NOTICED_WITHIN_SECONDS: u64 = 3;
    let Some(own) = seen.report(node).filter(|own| own.never_synced_since_start()) else {
        return false;
    };
    // A node that somebody has told to step down looks the same, but its process is older.
    let copied_earlier_process = |member: &Address| {
        let replica = seen.report(member).filter(|replica| seen.is_followed(node, replica));
        let down = replica.and_then(|replica| replica.replication.link_down_seconds);
        down.is_some_and(|down| down.saturating_add(NOTICED_WITHIN_SECONDS) >= own.uptime_seconds)
    };
    let has_witness = shard.members.iter().any(copied_earlier_process);
    // Without a witness, Reeve must have seen an earlier process lead. That does not count if the node is empty, or
    // waits for the primary that it replaced or for one that only refuses Reeve: the advice is then about the other node.
    let led_as = seen.last_primary.as_ref().and_then(|last| last.run_id.as_ref());
    let was_seen_leading = led_as.is_some_and(|run_id| *run_id != own.run_id);
    let was_its_replica = |other: &Address| match seen.sighting(other).silence() {
        None => seen.follows(other, node) && has_witness,
        // A silent member cannot tell whom it followed. If it fell silent later, somebody may have promoted it.
        Some(silence) => {
            let was_down_before = own.started_at().is_some_and(|start| {
                silence.since - start <= TimeDelta::seconds(NOTICED_WITHIN_SECONDS.cast_signed())
            });
            let is_gone = matches!(Condition::of(other, seen), Condition::Gone(_));
            let is_known = has_witness
                || (own.keys > 0 && !seen.has_deposed_mark(other) && !silence.is_answer());
            was_seen_leading && is_known && (is_gone || was_down_before)
        }
    };
    waits_for(node, shard, seen).is_some_and(was_its_replica)
        && seen.last_primary.as_ref().is_none_or(|last| last.node == *node)
        && !seen.has_deposed_mark(node)
}

/// The old primary, if it restarted as a replica and the shard has no primary, as when its config
/// file has `replicaof` pointing at a sibling. It has all that the others replicated from it,
/// unless it came back with fewer keys. If equally many replicas follow another node, the old
/// primary cannot be identified.
#[must_use]
pub fn returned(shard: &Shard, seen: &Observation) -> Option<Address> {
    let mut followed = followed(shard, seen).into_iter().collect::<Vec<_>>();
    followed.sort_by_key(|(_, votes)| std::cmp::Reverse(*votes));
    let (led, votes) = followed.first().copied()?;
    let tied = followed.get(1).is_some_and(|(_, others)| *others == votes);
    let restarted = shard.members.iter().find(|node| has_restarted_as_replica(node, shard, seen));
    let led = restarted.or(Some(led).filter(|_| !tied))?;
    let report = seen.report(led).filter(|_| shard.members.contains(led))?;
    let fullest = members_seen(shard, seen).all(|(_, other)| other.keys <= report.keys);
    (fullest && waits_for(led, shard, seen).is_some()).then(|| led.clone())
}

/// The nodes that reachable replicas follow, each with its number of replicas.
fn followed<'a>(shard: &'a Shard, seen: &'a Observation) -> BTreeMap<&'a Address, usize> {
    let mut followed: BTreeMap<&Address, usize> = BTreeMap::new();
    let replicas = members_seen(shard, seen).filter(|(_, r)| r.role == Role::Replica);
    for primary in replicas.filter_map(|(_, r)| r.replication.primary.as_ref()) {
        *followed.entry(primary).or_default() += 1;
    }
    followed
}

/// The node's `Deposed` mark, if it is in effect: the successor is primary, or the shard has moved
/// on without the node.
#[must_use]
pub fn deposition<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a DeposedMark> {
    let leads = |a: &Address| seen.report(a).is_some_and(|r| r.role == Role::Primary);
    let marks = || seen.marks_on(node).filter_map(|m| m.what.deposed());
    // The successor may have been replaced in turn.
    let further = |mark: &DeposedMark| {
        let mut passed = BTreeSet::from([node]);
        let mut at = &mark.successor;
        while passed.insert(at) {
            let mut next = seen.marks_on(at).filter_map(|m| m.what.deposed());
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
    let mut marks = seen.marks_on(node).filter_map(|mark| mark.what.deposed());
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
    let is_same_process = own.run_id == *mark.last_run_id.as_ref().unwrap_or(&mark.run_id);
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

/// Detects that a former primary's address seems to belong to another deployment now: the server
/// has an unrelated replication id, and an outside replica that the former primary did not have.
/// Returns that replica. No failover has accepted the loss of this data.
#[must_use]
pub fn serves_others<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a Address> {
    let (mark, report) = (deposition(node, seen)?, seen.report(node)?);
    // A restart from an append-only file also changes the replication id. An operator decides then,
    // since a wrong guess wipes data.
    let is_unrelated = report.run_id != mark.run_id && !report.shares(&mark.replid);
    let stranger = outside_replica_except(node, &mark.outside_replicas, seen);
    stranger.filter(|_| is_unrelated && report.serves() && report.keys > 0)
}

/// Whether a failover has accepted the loss of what this node holds.
#[must_use]
pub fn is_given_up(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some_and(|mark| !mark.from_backup)
        && !has_served_alone(node, seen)
        && serves_others(node, seen).is_none()
        && !outlasts_emptied_successor(node, seen)
}

/// Whether only a restored database says that this node was replaced. It may have led again since the backup.
#[must_use]
pub fn is_deposed_in_backup(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some_and(|mark| mark.from_backup)
}

/// Whether a former primary still holds writes that it took while the shard had no other primary. The failover accepted
/// only the loss of its last writes before the failure.
#[must_use]
pub fn has_served_alone(node: &Address, seen: &Observation) -> bool {
    deposition(node, seen).is_some()
        && seen.marks_on(node).filter_map(|m| m.what.deposed()).any(|mark| mark.served_alone)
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
        (is_intact || own.keys > report.keys)
            && (mark.successor_emptied
                || was_emptied_since(other, mark, seen)
                || is_unmarked_loss(other))
    })
}

/// Whether a primary was emptied after the deposition. If the deposed node had copied this very process, it was before.
fn was_emptied_since(primary: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    is_emptied(primary, seen)
        && seen.report(primary).is_some_and(|report| report.replication.replid != mark.replid)
}

/// Sets a flag in the marks of these former primaries. Returns the marks that did not have it yet.
fn flag_deposed(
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

/// Whether a successor runs as a process that has neither loaded data nor been a replica. A shard's first primary has
/// done neither, but still has the history that the mark names. `CONFIG RESETSTAT` hides both, without a restart.
fn restarted_empty(successor: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    seen.report(successor).is_some_and(|report| {
        report.started_empty()
            && mark.successor_run_id.as_ref() != Some(&report.run_id)
            && report.replication.before.is_none()
            && !report.shares(&mark.replid)
            && !report.loading
    })
}

/// Whether a primary that was replaced while dead is back, and its successor is unreachable. It
/// lacks all writes since the failover, so only an operator may make it primary again. If there are
/// Sentinels, they decide.
fn outlives_successor(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let mut theirs = seen.marks_on(&mark.successor).filter_map(|m| m.what.deposed());
    mark.forced
        && seen.sighting(&mark.successor).is_mute()
        && seen.report(node).is_some_and(|report| report.run_id != mark.run_id)
        && !theirs.any(|back| back.successor == *node)
        && !seen.hears_sentinel()
}

/// A member that takes writes although another one has taken over from it, outside of clusters.
#[must_use]
pub fn deposed_leader<'a>(shard: &'a Shard, seen: &'a Observation) -> Option<&'a Address> {
    claimants(shard, seen).into_iter().find(|node| deposition(node, seen).is_some())
}

/// Whether replicas show that the successor did take over. By now it may be silent, or have handed over in turn and
/// lost its own mark.
fn is_left_behind(node: &Address, mark: &DeposedMark, seen: &Observation) -> bool {
    let gave_way = |other: &Address| {
        let mut marks = seen.marks_on(other).filter_map(|m| m.what.deposed());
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

/// Whether a planned failover stopped halfway: this old primary stepped down and follows its
/// successor, which still follows it. No node accepts writes then.
#[must_use]
pub fn is_hand_over_stuck(node: &Address, seen: &Observation) -> bool {
    let mut marks = seen.marks_on(node).filter_map(|m| m.what.deposed());
    marks.any(|mark| seen.follows(node, &mark.successor) && seen.follows(&mark.successor, node))
}

/// The nodes that accept writes for one shard at the same time; empty if fewer than two do.
#[must_use]
pub fn rivals(shard: &Shard, seen: &Observation) -> Vec<RivalPrimary> {
    let claimants = claimants(shard, seen);
    // A successor without keys competes with the last copy. While it is marked as emptied, that is reported instead.
    let is_outlasted = |node: &Address| {
        !is_emptied(node, seen)
            && claimants.iter().any(|other| outlasts_emptied_successor(other, seen))
    };
    let counts = |node: &&&Address| {
        (has_data(node, shard, seen) || deposition(node, seen).is_some() || is_outlasted(node))
            && !writes_are_held(node, seen)
    };
    let rivals = claimants.iter().filter(counts).filter_map(|node| RivalPrimary::of(node, seen));
    let rivals: Vec<RivalPrimary> = rivals.collect();
    if rivals.len() > 1 { rivals } else { vec![] }
}

/// One of several nodes that take writes for the same shard, and what it has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RivalPrimary {
    pub node: Address,
    pub run_id: String,
    pub replid: String,
    pub before: Option<History>,
    pub offset: u64,
    pub keys: u64,
    pub connected_clients: u64,
}

impl fmt::Display for RivalPrimary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} at offset {} of {} with {} keys and {} clients",
            self.node, self.offset, self.replid, self.keys, self.connected_clients
        )
    }
}

impl RivalPrimary {
    fn of(node: &Address, seen: &Observation) -> Option<Self> {
        let report = seen.report(node)?;
        Some(Self {
            node: node.clone(),
            run_id: report.run_id.clone(),
            replid: report.replication.replid.clone(),
            before: report.replication.before.clone(),
            offset: report.replication.offset,
            keys: report.keys,
            connected_clients: report.connected_clients,
        })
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

/// Whether a primary restarted without its data.
#[must_use]
pub fn is_emptied(node: &Address, seen: &Observation) -> bool {
    let run_id = seen.report(node).map(|r| &r.run_id);
    let of = |kind: &MarkKind| matches!(kind, MarkKind::Emptied(e) if Some(&e.run_id) == run_id);
    seen.marks_on(node).any(|m| of(&m.what))
}

/// Whether a replica gets its data by way of another replica of the shard, whose links are up.
#[must_use]
pub fn is_chained(report: &Report, shard: &Shard, seen: &Observation) -> bool {
    let up = report.role == Role::Replica && report.replication.link_up;
    let parent = report.replication.primary.as_ref().filter(|p| shard.members.contains(p));
    let parent = parent.and_then(|p| seen.report(p));
    up && parent.is_some_and(|p| p.role == Role::Replica && p.replication.link_up)
}

/// Replicas that do not answer and that the primary does not hear from either.
#[must_use]
pub fn dead_members(shard: &Shard, seen: &Observation) -> BTreeSet<Address> {
    let (primary, _) = leader(shard, seen);
    let Some(primary) = primary.settled().and_then(|p| seen.report(p)) else {
        return BTreeSet::new();
    };
    let attached = |node: &Address| primary.replication.replicas.iter().any(|r| r.address == *node);
    let dead = |node: &&Address| seen.sighting(node).is_mute() && !attached(node);
    shard.members.iter().filter(dead).cloned().collect()
}

fn members_seen<'a>(
    shard: &'a Shard,
    seen: &'a Observation,
) -> impl Iterator<Item = (&'a Address, &'a Report)> {
    shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)))
}

/// The members that say that they are primary and serve. A node in cluster mode serves no slots here,
/// and so takes no writes.
fn claimants<'a>(shard: &'a Shard, seen: &'a Observation) -> Vec<&'a Address> {
    let serves = |r: &Report| r.role == Role::Primary && !r.loading && !r.cluster_enabled;
    let claims: Vec<(&Address, &Report)> =
        members_seen(shard, seen).filter(|(_, r)| serves(r)).collect();
    let outdated = |report: &Report| claims.iter().any(|(_, other)| was_read_before(report, other));
    claims.iter().filter(|(_, report)| !outdated(report)).map(|(node, _)| *node).collect()
}

/// Whether `report` was read before `successor` took over from that node. Nodes are not read at the
/// same moment, and on a busy machine may be read seconds apart. A successor is never ahead of the
/// old primary when promoted, so a lower offset means that the report is older.
fn was_read_before(report: &Report, successor: &Report) -> bool {
    let Replication { replid, offset, .. } = &report.replication;
    let before = successor.replication.before.as_ref().filter(|before| before.replid == *replid);
    // `second_repl_offset` is one past the last shared byte.
    before.is_some_and(|before| offset.saturating_add(1) < before.offset)
}

/// Whether Reeve has paused writes on this node.
fn writes_are_held(node: &Address, seen: &Observation) -> bool {
    let Some(now) = seen.report(node).map(|r| r.observed_at) else { return false };
    let mut marks = seen.marks_on(node);
    marks.any(|m| matches!(&m.what, MarkKind::Paused(paused) if paused.until > now))
}

/// Whether a node's claim to be primary is backed by keys or a replica.
fn has_data(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let followed = || {
        let mut replicas = members_seen(shard, seen).filter(|(_, r)| r.role == Role::Replica);
        replicas.any(|(_, r)| r.replication.primary.as_ref() == Some(node))
    };
    seen.report(node).is_some_and(|r| r.keys > 0) || followed()
}

/// Whether a node without keys or replicas is the primary, rather than a blank node about to join. All must hold:
///
/// - no other reachable member is a replica;
/// - no silent member [`still_leads`];
/// - the node is the only member, or has had replicas, or all others were seen since it started.
fn may_lead(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let others = || members_seen(shard, seen).filter(|(other, _)| *other != node);
    let led_otherwise = others().any(|(_, r)| r.role == Role::Replica);
    let known = shard.members.len() == 1
        || others().count() + 1 == shard.members.len()
        || seen.report(node).is_some_and(|r| r.replication.offset > 0)
        || outlived_others(node, shard, seen);
    !led_otherwise && known && !shard.members.iter().any(|other| still_leads(other, seen))
}

/// Whether a silent node was the primary with keys, and nobody has taken over from it.
#[must_use]
pub fn still_leads(node: &Address, seen: &Observation) -> bool {
    seen.sighting(node).silence().is_some_and(|silence| silence.led_as.is_some())
        && !seen.has_deposed_mark(node)
}

/// Whether the node was already running when each silent member went silent, so that it cannot have
/// restarted empty since.
fn outlived_others(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let Some(started) = seen.report(node).map(Report::started_at) else { return false };
    let outlived = |other: &Address| match seen.sighting(other) {
        Sighting::Silent(silence) => started.is_some_and(|started| started < silence.since),
        Sighting::Seen(_) => true,
        Sighting::Unknown => false,
    };
    shard.members.iter().filter(|other| *other != node).all(outlived)
}
