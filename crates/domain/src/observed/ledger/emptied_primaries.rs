//! Detects primaries that restarted without their keys.

use std::collections::BTreeSet;
use std::mem;

use super::data_copy::DataCopy;
use super::entries::{Leader, Ledger};
use super::key_counts::{are_many_missing, are_most_missing};
use crate::model::node::Address;
use crate::model::topology::{Layout, Shard};
use crate::observed::marks::{EmptiedMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::shard_state::ShardState;

/// Where a primary runs, compared with the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Place {
    SameNode,
    OtherNode,
}

impl DataCopy {
    /// Clients write right after a restart, so an emptied node is rarely seen with no keys.
    fn has_far_more_than(&self, later: &Self, place: Place) -> bool {
        let kept = self.kept_by(later, place);
        // Another node that has never replicated has none of these keys, however few they are.
        let is_unrelated = place == Place::OtherNode && later.offset == 0;
        are_most_missing(self.keys, kept) && (are_many_missing(self.keys, kept) || is_unrelated)
    }

    fn kept_by(&self, later: &Self, place: Place) -> u64 {
        if place == Place::SameNode { self.kept_after_restart(later) } else { later.keys }
    }

    /// Whether a later primary has lost all or most of this primary's keys.
    fn is_lost_by(&self, later: &Self, place: Place) -> bool {
        self.run_id != later.run_id
            && !self.replica
            && !later.replica
            && self.keys > 0
            && (self.kept_by(later, place) == 0
                || self.has_far_more_than(later, place)
                || (place == Place::SameNode && self.is_lost_by_files_of(later)))
    }

    /// The mark of a process that lacks this data.
    pub(super) fn emptied_mark(&self, run_id: &str) -> EmptiedMark {
        let Self { keys, offset, appended, .. } = *self;
        EmptiedMark {
            run_id: run_id.to_owned(),
            keys,
            offset,
            appended,
            retired: false,
            held_back: false,
        }
    }

    fn mark_if_lost(&self, node: &Address, later: &Self, place: Place) -> Option<Mark> {
        let what = MarkKind::Emptied(self.emptied_mark(&later.run_id));
        self.is_lost_by(later, place).then(|| Mark { node: node.clone(), what })
    }
}

impl Leader {
    fn place_of(&self, node: &Address) -> Place {
        if self.node == *node { Place::SameNode } else { Place::OtherNode }
    }
}

impl Ledger {
    /// Records the copies of one look, and returns marks for primaries that came back without their keys. Outside of
    /// clusters, the mark keeps other nodes from being made its replicas and losing their keys. `shards` include the nodes
    /// that are still to leave, unlike the wanted `layout`.
    pub fn note_copies(
        &mut self,
        layout: &Layout,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Vec<Mark> {
        let (wanted, mut marks) = (layout.members(), Vec::new());
        shards.iter().for_each(|state| self.recall_silent(state, seen));
        let mut earlier = mem::take(&mut self.copies);
        for state in shards {
            let is_in_cluster = !state.slots.is_empty() || !state.served.is_empty();
            for node in &state.shard.members {
                let (before, now) = (earlier.remove(node), seen.copy_at(node));
                if let Some((before, now)) = before.as_ref().zip(now.as_ref())
                    && !is_in_cluster
                {
                    marks.extend(before.mark_if_lost(node, now, Place::SameNode));
                }
                self.copies.extend(now.or(before).map(|copy| (node.clone(), copy)));
            }
            let of_leader = match is_in_cluster {
                true => self.note_cluster_leader(state, &wanted, seen),
                false => self.note_single_leader(state, seen),
            };
            marks.extend(of_leader.filter(|new| marks.iter().all(|mark| mark.node != new.node)));
        }
        marks
    }

    /// Enters the silent primaries that this keeper has never seen.
    fn recall_silent(&mut self, state: &ShardState, seen: &Observation) {
        let members = &state.shard.members;
        for node in members {
            let Some(silence) = seen.sighting(node).silence() else { continue };
            let is_gone = !silence.timed_out && !silence.is_answer();
            let copied = left_with_replicas(node, state, seen).filter(|_| is_gone);
            let leads = silence.led_as.is_some() || copied.is_some();
            let Some(copy) = silence.led_with.as_deref().or(copied.as_ref()) else { continue };
            if leads {
                self.leaders.entry(state.shard.id).or_insert_with(|| Leader {
                    node: node.clone(),
                    copy: copy.clone(),
                    beside: run_ids(members, seen),
                    slots: state.slots.clone(),
                });
            }
            self.copies.entry(node.clone()).or_insert_with(|| copy.clone());
        }
    }

    /// A cluster fails over by itself, possibly to a replica that has also restarted.
    fn note_cluster_leader(
        &mut self,
        state: &ShardState,
        wanted: &BTreeSet<&Address>,
        seen: &Observation,
    ) -> Option<Mark> {
        let serves = state.primary.settled().filter(|_| !state.served.is_empty());
        // A primary that restarted without its files has no slots, but its replicas still sync from it.
        let led = self.leaders.get(&state.shard.id).map(|leader| &leader.node);
        let is_alone = |node: &&Address| seen.view(node).is_some_and(|view| view.peers.len() <= 1);
        let node = serves.or(led.filter(is_alone))?.clone();
        self.follow_swap(&node, state, seen);
        let (before, mut now) = self.note_leader(&node, state, seen)?;
        let place = before.place_of(&node);
        let is_explained = match (place, before.beside.contains(&now.run_id)) {
            (Place::SameNode, _) => false,
            // New nodes that replace a lost shard are empty by consent.
            (Place::OtherNode, false) => !wanted.contains(&before.node),
            // A replica that had copied everything has lost nothing, though keys may have moved away since the last look.
            (Place::OtherNode, true) => before.copy.offset > 0 && now.offset >= before.copy.offset,
        };
        let is_restarted = place == Place::SameNode && before.copy.run_id != now.run_id;
        if is_restarted && snapshot_owner(&node, &state.shard, seen).is_some() {
            now.keys = 0;
        }
        before.copy.mark_if_lost(&node, &now, place).filter(|_| !is_explained)
    }

    /// After a swap of addresses, `node` serves the slots of another shard. Exchanges what is remembered of the two, so
    /// that it is compared with the primary that had those slots. The files have moved with each process.
    fn follow_swap(&mut self, node: &Address, state: &ShardState, seen: &Observation) {
        let Some(mut own) = self.leaders.remove(&state.shard.id) else { return };
        let had_them = |leader: &Leader| !leader.slots.intersection(&state.served).is_empty();
        let is_new =
            |now: &Report| !own.beside.contains(&now.run_id) && now.run_id != own.copy.run_id;
        if seen.report(node).is_some_and(is_new)
            && !had_them(&own)
            && let Some(other) = self.leaders.values_mut().find(|other| had_them(other))
        {
            mem::swap(&mut own.copy, &mut other.copy);
            mem::swap(&mut own.slots, &mut other.slots);
        }
        self.leaders.insert(state.shard.id, own);
    }

    /// A node that was away for long may come back while the primary is dead, and take its place.
    fn note_single_leader(&mut self, state: &ShardState, seen: &Observation) -> Option<Mark> {
        let node = state.primary.settled()?;
        let (before, now) = self.note_leader(node, state, seen)?;
        let place = before.place_of(node);
        let is_outdated =
            !before.beside.contains(&now.run_id) && before.copy.has_far_more_than(&now, place);
        before.copy.mark_if_lost(node, &now, place).filter(|_| is_outdated)
    }

    /// Records the current primary, and returns the previous one with the current one's copy. One that has left the shard
    /// counts no more.
    fn note_leader(
        &mut self,
        node: &Address,
        state: &ShardState,
        seen: &Observation,
    ) -> Option<(Leader, DataCopy)> {
        let (members, copy) = (&state.shard.members, seen.copy_at(node)?);
        let (beside, slots) = (run_ids(members, seen), state.served.clone());
        let leader = Leader { node: node.clone(), copy: copy.clone(), beside, slots };
        let before = self.leaders.insert(state.shard.id, leader)?;
        (members.contains(&before.node) && members.contains(node)).then_some((before, copy))
    }
}

/// Estimates a primary's data from the replicas that still wait for it. This is the only source for a primary that was down
/// when its deployment was adopted.
fn left_with_replicas(node: &Address, state: &ShardState, seen: &Observation) -> Option<DataCopy> {
    let waiting = state.shard.members.iter().filter(|member| seen.follows(member, node));
    let waiting = waiting.filter_map(|member| seen.report(member));
    let newest = waiting.max_by_key(|report| report.replication.offset)?;
    let is_replaced = state.primary.settled().is_some_and(|primary| primary != node);
    let (keys, link) = (newest.keys, &newest.replication);
    (keys > 0 && !link.link_up && !is_replaced).then(|| DataCopy {
        keys,
        offset: link.offset,
        ..DataCopy::default()
    })
}

fn run_ids(members: &[Address], seen: &Observation) -> BTreeSet<String> {
    let reports = members.iter().filter_map(|node| seen.report(node));
    let took_part = reports.filter(|report| report.role == Role::Replica || report.keys > 0);
    took_part.map(|report| report.run_id.clone()).collect()
}

/// The primary of another shard whose snapshot this node loaded at startup. This happens if two
/// servers write to the same file.
#[must_use]
pub fn snapshot_owner<'a>(
    node: &Address,
    shard: &Shard,
    seen: &'a Observation,
) -> Option<&'a Address> {
    let loaded = seen.report(node)?.replication.before.as_ref()?;
    let mut others = seen.reports().filter(|(other, _)| !shard.members.contains(other));
    let is_owner = |report: &Report| {
        report.cluster_enabled && report.serves() && report.shares(&loaded.replid)
    };
    others.find(|(_, report)| is_owner(report)).map(|(other, _)| other)
}

#[cfg(test)]
mod tests {
    use super::Place::{OtherNode, SameNode};
    use super::*;
    use crate::observed::report::History;

    fn copy(run_id: &str, keys: u64) -> DataCopy {
        DataCopy { run_id: run_id.to_owned(), keys, ..DataCopy::default() }
    }

    #[test]
    fn the_first_writes_do_not_hide_that_a_primary_was_emptied() {
        let is_lost = |had, has| copy("old", had).is_lost_by(&copy("new", has), SameNode);
        assert!(is_lost(3, 0) && is_lost(5000, 40));
        assert!(!is_lost(3, 1) && !is_lost(5000, 4900) && !is_lost(10, 5000));
        assert!(copy("old", 50).is_lost_by(&copy("new", 1), OtherNode));

        let with_aof = |run_id, loaded_nothing, bytes| {
            let mut copy = DataCopy { aof_bytes: Some(bytes), ..copy(run_id, 2) };
            copy.since_start.loaded_nothing = loaded_nothing;
            copy
        };
        let queue = with_aof("old", true, 9000);
        assert!(queue.is_lost_by(&with_aof("new", true, 70), SameNode));
        assert!(!queue.is_lost_by(&with_aof("new", true, 8900), SameNode), "it has no base");
        assert!(!queue.is_lost_by(&with_aof("new", false, 70), SameNode), "it was rewritten");
        let cache = DataCopy { cache: true, ..queue };
        assert!(!cache.is_lost_by(&with_aof("new", true, 70), SameNode));

        let old = DataCopy { offset: 900, ..copy("old", 5000) };
        let all_expired = |offset| {
            let mut copy = copy("new", 0);
            copy.since_start.expired_keys = 5000;
            copy.since_start.former_history = Some(History { replid: String::new(), offset });
            copy
        };
        assert!(!old.is_lost_by(&all_expired(901), SameNode));
        assert!(old.is_lost_by(&all_expired(200), SameNode), "the snapshot is old");
    }
}
