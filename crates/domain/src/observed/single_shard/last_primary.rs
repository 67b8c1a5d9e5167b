//! Which member was the primary last, outside of clusters. The nodes forget that: a promoted replica may restart with its
//! old `replicaof`, and then waits for a node with older data.

use crate::model::{Address, Layout, Shard};
use crate::observed::aliases::names;
use crate::observed::ledger::entries::LastPrimary;
use crate::observed::ledger::key_counts::is_share_missing;
use crate::observed::observation::Observation;
use crate::observed::replicas::candidates::{is_behind, lack_offsets};
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;
use crate::observed::single_shard::{has_restarted_as_replica, leader};

/// Sets `last_primary`, or keeps it from the previous look.
pub fn note(shard: &Shard, before: &Observation, seen: &mut Observation) {
    seen.ledger.last_primary.clone_from(&before.ledger.last_primary);
    let (primary, _) = leader(shard, seen);
    let present = primary.settled().and_then(|node| {
        // An empty primary may have lost its data. It counts only once all other members are empty replicas of it.
        let is_empty_replica = |member: &Address| {
            seen.report(member)
                .is_some_and(|other| other.keys == 0 && seen.is_followed(node, other))
        };
        let all_are_empty =
            before.ledger.last_primary.as_ref().is_some_and(|last| last.node != *node)
                && shard.members.iter().all(|member| member == node || is_empty_replica(member));
        let counts = |own: &&Report| own.keys > 0 || all_are_empty;
        let own = seen.report(node).filter(|report| report.serves()).filter(counts)?;
        let earlier = |member| before.ledger.last_primary.as_ref()?.keys.get(member).copied();
        let keys =
            |member| seen.report(member).map(|report| report.keys).or_else(|| earlier(member));
        let keys = shard.members.iter().filter_map(|m| Some((m.clone(), keys(m)?))).collect();
        let epoch = seen.watches().map(|watch| watch.epoch).max().unwrap_or(0);
        let former = before
            .ledger
            .last_primary
            .iter()
            .flat_map(|last| last.outdated.iter().chain([&last.node]));
        let outdated = former.cloned().collect();
        let (run_id, offset) = (own.run_id.clone(), own.replication.offset);
        let seen_at = own.observed_at;
        let left_behind =
            before.ledger.last_primary.iter().flat_map(|last| last.left_behind.clone()).collect();
        let displaced = displaced_by(node, own, shard, seen);
        let node = node.clone();
        Some(LastPrimary {
            node,
            run_id,
            seen_at,
            offset,
            keys,
            epoch,
            outdated,
            left_behind,
            displaced,
            lineage: lineage(own, before.ledger.last_primary.as_ref()),
        })
    });
    let mut last = present.or_else(|| before.ledger.last_primary.clone());
    if let Some(last) = &mut last {
        note_outdated(last, shard, seen);
        note_left_behind(last, shard, before, seen);
        last.outdated.retain(|node| Some(node) != primary.settled());
        last.left_behind.retain(|node| Some(node) != primary.settled());
        last.displaced.take_if(|node| seen.report(node).is_some_and(|own| own.replication.link_up));
    }
    seen.ledger.last_primary = last;
}

fn lineage(primary: &Report, last: Option<&LastPrimary>) -> Vec<String> {
    /// A snapshot that is older than so many failovers and restarts counts as another server's.
    const KEPT: usize = 32;
    let link = &primary.replication;
    let mut all = last.map(|last| last.lineage.clone()).unwrap_or_default();
    for replid in link.before.iter().map(|before| &before.replid).chain([&link.replid]) {
        if !all.contains(replid) {
            all.push(replid.clone());
        }
    }
    all.split_off(all.len().saturating_sub(KEPT))
}

/// The previous primary, if `node` leads without having taken over from it: `node` is known to lack its writes, or was
/// started only after its end. `seen` still has the last primary of the previous look.
fn displaced_by(
    node: &Address,
    own: &Report,
    shard: &Shard,
    seen: &Observation,
) -> Option<Address> {
    let last = seen.ledger.last_primary.as_ref()?;
    if last.node == *node {
        return last.displaced.clone();
    }
    let is_displaced = |last: &&LastPrimary| last.ended_before(own) || last.is_ahead_of(node);
    let earlier = last.displaced.clone().filter(|earlier| earlier != node);
    earlier.or_else(|| Some(unreplaced(shard, seen).filter(is_displaced)?.node.clone()))
}

/// A member stays outdated through restarts, until it is a replica or the primary again.
fn note_outdated(last: &mut LastPrimary, shard: &Shard, seen: &Observation) {
    let process = seen.report(&last.node).map(|report| &report.run_id);
    let is_outdated = |node: &&Address| match seen.report(node) {
        Some(own) if own.role == Role::Replica => false,
        Some(own) if own.forgot_replica_role && own.started_beside.as_ref() == process => true,
        Some(_) | None => last.outdated.contains(node),
    };
    last.outdated = shard.members.iter().filter(is_outdated).cloned().collect();
}

/// A member that was down may start as a primary, if its file lacks `replicaof`. Nothing in its report shows then that its
/// data is old.
fn note_left_behind(
    last: &mut LastPrimary,
    shard: &Shard,
    before: &Observation,
    seen: &Observation,
) {
    /// The nodes of a deployment that is shut down as a whole do not end at the same instant.
    const DOWN_SECONDS: u64 = 5;
    let primary =
        seen.report(&last.node).filter(|own| own.serves() && own.observed_at == last.seen_at);
    let is_left_behind = |node: &&Address| match (seen.sighting(node), primary) {
        (Sighting::Seen(own), _) => {
            // One that was only cut off may have been promoted on the other side.
            let was_cut_off = before.sighting(node).silence().is_some_and(|silence| {
                silence.led_with.is_none() && silence.run_id.as_ref() == Some(&own.run_id)
            });
            // New keys do not make up for those that a member has started without.
            let lacks_writes = last.left_behind.contains(node)
                || (!own.loading && super::has_started_with_less(node, seen));
            own.role == Role::Primary && !was_cut_off && lacks_writes
        }
        (Sighting::Silent(silence), Some(primary)) => {
            let mut links = primary.replication.replicas.iter();
            let copies = links
                .any(|link| link.lag_seconds <= DOWN_SECONDS && names(&link.address, node, seen));
            let is_long =
                (primary.observed_at - silence.since).num_seconds() >= DOWN_SECONDS.cast_signed();
            !copies && (is_long || last.left_behind.contains(node))
        }
        (Sighting::Silent(_) | Sighting::Unknown, _) => last.left_behind.contains(node),
    };
    last.left_behind = shard.members.iter().filter(is_left_behind).cloned().collect();
}

/// The last primary, unless Reeve or the Sentinels have replaced it since. Sentinels that were started from older files
/// have no higher epoch.
#[must_use]
pub fn unreplaced<'a>(shard: &Shard, seen: &'a Observation) -> Option<&'a LastPrimary> {
    let last =
        seen.ledger.last_primary.as_ref().filter(|last| shard.members.contains(&last.node))?;
    let newer = seen.watches().filter(|watch| watch.epoch > last.epoch);
    let named = newer.max_by_key(|watch| watch.epoch).and_then(|watch| watch.primary_in(seen));
    let was_replaced =
        seen.has_deposed_mark(&last.node) || named.is_some_and(|named| *named != last.node);
    (!was_replaced).then_some(last)
}

/// The last primary, if it runs as a replica that has copied from nobody since, and nothing speaks for newer data
/// elsewhere. Keys are deleted too, so it does not matter that another member has more, unless that one has gained them
/// since Reeve saw it, or the append-only file lacks a share of those that the primary had.
#[must_use]
pub fn demoted_by_restart<'a>(shard: &Shard, seen: &'a Observation) -> Option<&'a Address> {
    let LastPrimary { node, keys, offset, .. } = unreplaced(shard, seen)?;
    let had = |member: &Address| keys.get(member).copied().unwrap_or(0);
    let waits = |own: &&Report| own.never_synced_since_start() && own.keys > 0 && !own.loading;
    let own = seen.report(node).filter(waits)?;
    let is_whole = own.persistence.aof_enabled && !is_share_missing(had(node), own.keys);
    let is_newer = |member: &Address| {
        seen.report(member).is_some_and(|other| {
            let has_gained = is_share_missing(other.keys, had(member));
            // The primary's own offset is gone, since an append-only file keeps none.
            let had_fallen_behind =
                seen.follows(member, node) && other.replication.offset < *offset;
            let is_outdated =
                is_whole && (lack_offsets(own, other) || had_fallen_behind) && !has_gained;
            is_behind(own, other) && !is_outdated
        })
    };
    (!shard.members.iter().any(is_newer)).then_some(node)
}

/// The primary of a replication, if it [has restarted as a replica](has_restarted_as_replica).
#[must_use]
pub fn restarted_as_replica<'a>(layout: &'a Layout, seen: &Observation) -> Option<&'a Address> {
    let shard = layout.single_shard().filter(|_| matches!(layout, Layout::Replication { .. }))?;
    shard.members.iter().find(|node| has_restarted_as_replica(node, shard, seen))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::ledger::data_copy::DataCopy;
    use crate::observed::primary::Primary;
    use crate::observed::sighting::Silence;
    use crate::planner::made;

    /// A shard whose replica is an outdated primary with so many keys; the true primary; and that replica.
    fn with_outdated(keys: u64) -> (Shard, Observation, [Address; 2]) {
        let (wanted, mut seen) = made(1, 2);
        let shard = wanted.layout.single_shard().unwrap().clone();
        let primary = leader(&shard, &seen).0.settled().unwrap().clone();
        let stale = shard.members.iter().find(|node| **node != primary).unwrap().clone();
        seen.report_mut(&primary).unwrap().keys = 10;
        let own = seen.report_mut(&stale).unwrap();
        (own.role, own.keys, own.replication.primary) = (Role::Primary, keys, None);
        own.replication.offset = 1;
        own.statistics.may_have_been_replica = false;
        let (run_id, seen_at) = (own.run_id.clone(), own.observed_at);
        let (node, outdated) = (primary.clone(), [stale.clone()].into());
        seen.ledger.last_primary = Some(LastPrimary {
            node,
            run_id,
            seen_at,
            offset: 0,
            keys: [].into(),
            epoch: 0,
            outdated,
            left_behind: [].into(),
            displaced: None,
            lineage: vec![],
        });
        (shard, seen, [primary, stale])
    }

    #[test]
    fn a_node_whose_keys_were_flushed_for_a_new_deployment_is_not_its_last_primary() {
        let (wanted, mut seen) = made(2, 3);
        for node in wanted.layout.members() {
            seen.report_mut(node).unwrap().keys = 0;
        }
        let (shard, mut before) = (wanted.layout.single_shard().unwrap().clone(), seen.clone());
        let flushed =
            shard.members.iter().find(|m| !seen.report(m).unwrap().serves()).unwrap().clone();
        before.ledger.last_primary = with_outdated(1).1.ledger.last_primary;
        before.ledger.last_primary.as_mut().unwrap().node = flushed.clone();
        note(&shard, &before, &mut seen);
        let primary = leader(&shard, &seen).0.settled().cloned().unwrap();
        assert_eq!(seen.ledger.last_primary.as_ref().unwrap().node, primary);

        // A member that is down may have the only copy.
        let third = shard.members.iter().find(|m| ![&primary, &flushed].contains(m)).unwrap();
        let silence = Silence::refused(crate::Timestamp::UNIX_EPOCH);
        seen.nodes.insert(third.clone(), Sighting::Silent(silence));
        note(&shard, &before, &mut seen);
        assert_eq!(seen.ledger.last_primary.unwrap().node, flushed);
    }

    #[test]
    fn a_primary_with_an_append_only_file_is_preferred_to_a_replica_that_had_fallen_behind() {
        for (copied, is_preferred) in [(400, true), (900, false)] {
            let (shard, mut seen, [primary, replica]) = with_outdated(10);
            seen.report_mut(&primary).unwrap().replication.offset = 900;
            for (node, other, offset) in [(&replica, &primary, copied), (&primary, &replica, 1)] {
                if *node == primary {
                    note(&shard, &seen.clone(), &mut seen);
                }
                let own = seen.report_mut(node).unwrap();
                (own.role, own.persistence.aof_enabled) = (Role::Replica, true);
                let link = &mut own.replication;
                (link.primary, link.offset, link.link_up) = (Some(other.clone()), offset, false);
                link.link_down_seconds = (*node == replica).then_some(2);
            }
            assert_eq!(demoted_by_restart(&shard, &seen), is_preferred.then_some(&primary));
        }
    }

    #[test]
    fn a_replica_that_was_down_for_long_does_not_lead_after_a_restart() {
        for (down_seconds, is_restarted, leads) in
            [(60, true, false), (1, true, true), (60, false, true)]
        {
            let (shard, mut seen, [primary, stale]) = with_outdated(5);
            seen.ledger.last_primary = None;
            let mut back = seen.report(&stale).unwrap().clone();
            let since = back.observed_at - chrono::TimeDelta::seconds(down_seconds);
            let silence = Silence { run_id: Some(back.run_id.clone()), ..Silence::refused(since) };
            seen.nodes.insert(stale.clone(), Sighting::Silent(silence));
            seen.report_mut(&primary).unwrap().replication.replicas.clear();
            note(&shard, &seen.clone(), &mut seen);

            let before = seen.clone();
            seen.nodes.insert(primary, Sighting::Silent(Silence::refused(back.observed_at)));
            if is_restarted {
                back.run_id.push('2');
            }
            seen.nodes.insert(stale.clone(), Sighting::Seen(Box::new(back)));
            note(&shard, &before, &mut seen);
            assert_eq!(leader(&shard, &seen).0.settled(), leads.then_some(&stale));
        }
    }

    #[test]
    fn a_member_that_starts_first_does_not_lead_without_many_keys_of_the_primary() {
        for (keys, led_to_its_end, leads) in
            [(1, true, false), (1700, true, false), (1990, true, true), (1, false, true)]
        {
            let (shard, mut seen, [primary, first]) = with_outdated(keys);
            let old = seen.report(&primary).unwrap();
            let (led, held) = (old.observed_at, DataCopy::of(old));
            let last = seen.ledger.last_primary.as_mut().unwrap();
            (last.seen_at, last.keys) = (led, [(primary.clone(), 2000)].into());
            last.outdated.clear();
            let held = Box::new(DataCopy { keys: 2000, transient: false, ..held });
            let silence =
                Silence { led_with: led_to_its_end.then_some(held), ..Silence::refused(led) };
            seen.nodes.insert(primary, Sighting::Silent(silence));
            seen.report_mut(&first).unwrap().observed_at += chrono::TimeDelta::seconds(60);
            for keys in [keys, 5000] {
                seen.report_mut(&first).unwrap().keys = keys;
                note(&shard, &seen.clone(), &mut seen);
                assert_eq!(leader(&shard, &seen).0.settled(), leads.then_some(&first), "{keys}");
            }
        }
    }

    #[test]
    fn an_outdated_member_does_not_lead_while_the_primary_loads() {
        let (shard, mut seen, [primary, _]) = with_outdated(5);
        seen.report_mut(&primary).unwrap().loading = true;
        note(&shard, &seen.clone(), &mut seen);
        assert_eq!(leader(&shard, &seen).0, Primary::None);
        assert_eq!(seen.ledger.last_primary.unwrap().node, primary);
    }

    #[test]
    fn an_empty_member_leads_only_if_the_primary_kept_nothing_and_then_for_good() {
        for transient in [false, true] {
            let (shard, mut seen, [primary, stale]) = with_outdated(0);
            let report = seen.report(&primary).unwrap();
            let led_with = Some(Box::new(DataCopy { transient, ..DataCopy::of(report) }));
            let silence = Silence { led_with, ..Silence::refused(report.observed_at) };
            seen.nodes.insert(primary, Sighting::Silent(silence));
            for keys in [0, 1] {
                seen.report_mut(&stale).unwrap().keys = keys;
                note(&shard, &seen.clone(), &mut seen);
                assert_eq!(leader(&shard, &seen).0.settled(), transient.then_some(&stale));
            }
        }
    }
}
