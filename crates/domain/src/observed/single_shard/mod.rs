//! Determines the primary outside of clusters, where there are no epochs or votes: from roles,
//! replication links, the reports of any Sentinels, and Reeve's own actions.
//!
//! A blank node also reports the primary role, so the claim needs evidence: keys, a replica, or a
//! replication history.

pub mod absent_leavers;
mod claimants;
pub mod emptied_successors;
pub mod fences;
pub mod forgotten_roles;
mod former_primaries;
pub mod last_primary;
pub mod lone_service;
pub mod new_addresses;
pub mod replaced_by_sentinels;
mod rivals;

use std::collections::{BTreeMap, BTreeSet};

use chrono::TimeDelta;

use self::claimants::{claimants, has_data, members_seen};
pub use self::former_primaries::{
    AnotherServer, another_server, deposition, has_just_stepped_down, has_served_alone,
    is_deposed_in_backup, is_emptied, is_given_up, is_hand_over_stuck, never_stepped_down,
    outlasts_emptied_successor, outside_replica, was_promoted_again,
};
pub use self::rivals::{RivalPrimary, is_paused_for_successor, rivals};
use super::nodes::condition::Condition;
use super::observation::Observation;
use super::primary::{Primary, Why};
use super::report::Report;
use super::role::Role;
use super::sentinels;
use super::sighting::{Sighting, Silence};
use crate::model::node::Address;
use crate::model::topology::Shard;
use crate::observed::ledger::key_counts::{are_any_missing, are_many_missing, are_most_missing};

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
    let last = seen.ledger.last_primary.as_ref()?;
    let own = seen.report(node).filter(|own| own.serves())?;
    let held = seen.led_with(&last.node);
    if !last.is_ahead_of(node) && !has_started_with_less(node, seen) {
        return None;
    }
    // It may have caught up and been promoted since Reeve looked last.
    let was_promoted =
        own.statistics.may_have_been_replica && held.is_some_and(|held| held.is_related_to(own));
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

/// Whether `node` was started after the last primary went down, and without many of the keys that this one's files may
/// still have.
fn has_started_with_less(node: &Address, seen: &Observation) -> bool {
    let (Some(last), Some(own)) = (&seen.ledger.last_primary, seen.report(node)) else {
        return false;
    };
    // `last_primary` is not updated while a shard has no keys, so it counts only if that node did lead to its end.
    let had = match seen.sighting(&last.node) {
        Sighting::Silent(silence) => {
            silence.led_with.as_ref().filter(|held| !held.transient).map(|held| held.keys)
        }
        Sighting::Seen(back) if back.loading && back.role == Role::Primary => {
            last.keys.get(&last.node).copied()
        }
        Sighting::Seen(_) | Sighting::Unknown => None,
    };
    *node != last.node
        && last.ended_before(own)
        && had.is_some_and(|had| are_many_missing(had, own.keys))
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
        let has_lost_data = is_emptied(node, seen) || are_most_missing(replica.keys, own.keys);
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
    // Its replicas may be parked, and then no longer show whom they followed.
    let is_foreign = |node: &&Address| seen.sighting(node).is_foreign() && still_leads(node, seen);
    if let Some(node) = shard.members.iter().find(is_foreign) {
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
        let epoch =
            seen.watches().filter(|w| w.primary_in(seen) == Some(node)).map(|w| w.epoch).max();
        let report = seen.report(node);
        let is_restarted = report.is_some_and(Report::never_synced_since_start);
        let led_last = seen.ledger.last_primary.as_ref().is_some_and(|last| last.node == *node);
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

/// The member that `node` is set to replicate from, if the shard has no primary. One that follows itself waits for any
/// other, most likely for one of its replicas.
#[must_use]
pub fn waits_for<'a>(node: &Address, shard: &'a Shard, seen: &Observation) -> Option<&'a Address> {
    let report = seen.report(node).filter(|r| r.role == Role::Replica && !r.loading)?;
    let followed = report.replication.primary.as_ref()?;
    let nobody_leads = leader(shard, seen).0 == Primary::None;
    let mut others = shard.members.iter().filter(|member| nobody_leads && *member != node);
    match report.replication.follows_itself {
        true => {
            others.min_by_key(|other| (!seen.follows(other, node), seen.report(other).is_none()))
        }
        false => others.find(|other| *other == followed),
    }
}

/// Whether a node was the primary, and has restarted as a replica of itself or of one of its own replicas, by its `guard.conf`.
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
    let led_as = seen.ledger.last_primary.as_ref().map(|last| &last.run_id);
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
        && seen.ledger.last_primary.as_ref().is_none_or(|last| last.node == *node)
        && !seen.has_deposed_mark(node)
}

/// The old primary, if it restarted as a replica and the shard has no primary, as when its config
/// file has `replicaof` pointing at a sibling. It has all that the others replicated from it,
/// unless it came back with fewer keys. If equally many replicas follow another node, the old
/// primary cannot be identified.
#[must_use]
pub fn primary_restarted_as_replica(shard: &Shard, seen: &Observation) -> Option<Address> {
    let mut followed = followed(shard, seen).into_iter().collect::<Vec<_>>();
    followed.sort_by_key(|(_, votes)| std::cmp::Reverse(*votes));
    let (led, votes) = followed.first().copied()?;
    let tied = followed.get(1).is_some_and(|(_, others)| *others == votes);
    let restarted = shard.members.iter().find(|node| has_restarted_as_replica(node, shard, seen));
    let led = restarted.or(Some(led).filter(|_| !tied))?;
    let report = seen.report(led).filter(|_| shard.members.contains(led))?;
    let fullest =
        members_seen(shard, seen).all(|(_, other)| !are_any_missing(other.keys, report.keys));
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

/// A member that takes writes although another one has taken over from it, outside of clusters.
#[must_use]
pub fn deposed_leader<'a>(shard: &'a Shard, seen: &'a Observation) -> Option<&'a Address> {
    claimants(shard, seen).into_iter().find(|node| deposition(node, seen).is_some())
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

/// Whether a node without keys or replicas is the primary, rather than a blank node about to join. All must hold:
///
/// - no other reachable member is a replica;
/// - no silent member [`still_leads`];
/// - the node is the only member, or has had replicas, or all others were seen since it started.
fn may_lead(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let others = || members_seen(shard, seen).filter(|(other, _)| *other != node);
    // A node that follows itself has no other primary. But if it has the keys, only a known loss explains an empty one.
    let waits =
        |r: &Report| r.replication.follows_itself && (r.keys == 0 || is_emptied(node, seen));
    let led_otherwise = others().any(|(_, r)| r.role == Role::Replica && !waits(r));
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
