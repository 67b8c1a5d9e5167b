//! Detects primaries that restarted without their keys. A single look cannot show this, so each
//! node's previous state is remembered.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use crate::model::id::ShardId;
use crate::model::node::Address;
use crate::model::slot::SlotSet;
use crate::model::topology::{Layout, Shard};
use crate::observed::marks::{EmptiedMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::shard_state::ShardState;
use crate::observed::sighting::LastHeld;
use crate::observed::statistics::DataFiles;

/// Clients write right after a restart, so an emptied node is rarely seen with no keys. It also
/// counts as emptied if it lost half of its keys, and at least this many.
const MANY: u64 = 100;

/// The state of each node when it last answered.
#[derive(Debug, Default)]
pub struct EmptiedPrimaries {
    nodes: BTreeMap<Address, Process>,
    leaders: BTreeMap<ShardId, Leader>,
}

/// The last known primary of a shard.
#[derive(Debug)]
struct Leader {
    node: Address,
    process: Process,
    /// The run ids of the members reachable then, except empty primaries, which had replicated
    /// nothing.
    beside: BTreeSet<String>,
    slots: SlotSet,
}

/// A server process, from its start to its end.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Process {
    node: Address,
    run_id: String,
    is_primary: bool,
    keys: u64,
    expired: u64,
    loaded_up_to: Option<u64>,
    offset: u64,
    appended: bool,
    /// Whether it has keys that may neither expire nor be evicted.
    has_lasting_data: bool,
    files: DataFiles,
}

impl Process {
    /// The process at this address, once it has loaded its data.
    fn at(node: &Address, seen: &Observation) -> Option<Self> {
        let report = seen.report(node).filter(|report| !report.loading)?;
        Some(Self {
            node: node.clone(),
            loaded_up_to: report.loaded_up_to(),
            run_id: report.run_id.clone(),
            is_primary: report.role == Role::Primary,
            keys: report.keys,
            expired: report.statistics.expired_keys,
            offset: report.replication.offset,
            appended: report.persistence.aof_enabled,
            has_lasting_data: report.has_lasting_data(),
            files: report.statistics.files,
        })
    }

    /// How many of this process's keys `later` still has. Expired keys count as kept, unless
    /// `later` loaded an old snapshot: all of its keys may have expired, while the newer ones are
    /// lost.
    fn kept_by(&self, later: &Self) -> u64 {
        let has_loaded_all = later.node == self.node && later.loaded_up_to >= Some(self.offset);
        later.keys.saturating_add(if has_loaded_all { later.expired } else { 0 })
    }

    fn has_far_more_than(&self, other: &Self) -> bool {
        let kept = self.kept_by(other);
        // Another node that has never replicated has none of these keys, however few they are.
        let is_unrelated = other.node != self.node && other.offset == 0 && self.keys > 0;
        kept <= self.keys / 2 && (self.keys - kept >= MANY || is_unrelated)
    }

    /// A mark for `node` if its current process has lost all or most of this process's keys.
    fn lost_by(&self, now: &Self, node: &Address) -> Option<Mark> {
        let has_lost_files =
            now.node == self.node && self.has_lasting_data && now.files.are_lost_since(self.files);
        let emptied = self.run_id != now.run_id
            && self.is_primary
            && now.is_primary
            && self.keys > 0
            && (self.kept_by(now) == 0 || self.has_far_more_than(now) || has_lost_files);
        let (run_id, keys, offset) = (now.run_id.clone(), self.keys, self.offset);
        let what = MarkKind::Emptied(EmptiedMark {
            run_id,
            keys,
            offset,
            appended: self.appended,
            retired: false,
            held_back: false,
        });
        emptied.then(|| Mark { node: node.clone(), what })
    }
}

impl EmptiedPrimaries {
    /// Records one look, and returns marks for primaries that came back without their keys. Outside
    /// of clusters, the mark keeps other nodes from being made its replicas and losing their keys.
    /// `shards` include the nodes that are still to leave, unlike the wanted `layout`.
    pub fn note(
        &mut self,
        layout: &Layout,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Vec<Mark> {
        let wanted = layout.members();
        shards.iter().for_each(|state| self.recall_silent(state, seen));
        let note = |state: &ShardState| match state.slots.is_empty() && state.served.is_empty() {
            true => self.note_single_shard(state, seen),
            false => self.note_cluster_shard(state, &wanted, seen).into_iter().collect(),
        };
        shards.iter().flat_map(note).collect()
    }

    /// Restores the last known state of silent primaries that this Reeve process has never seen.
    fn recall_silent(&mut self, state: &ShardState, seen: &Observation) {
        let members = &state.shard.members;
        for node in members {
            let Some(silence) = seen.sighting(node).silence() else { continue };
            let is_gone = !silence.timed_out && !silence.is_answer();
            let copied = left_with_replicas(node, state, seen).filter(|_| is_gone);
            let leads = silence.led_as.is_some() || copied.is_some();
            let held = silence.led_with.as_deref().cloned().or(copied);
            let Some(held) = held else { continue };
            let files = held.files();
            let LastHeld { run_id, keys, offset, appended, transient, .. } = held;
            let (node, is_primary) = (node.clone(), true);
            let process = Process {
                node,
                run_id,
                is_primary,
                keys,
                expired: 0,
                loaded_up_to: None,
                offset,
                appended,
                has_lasting_data: !transient,
                files,
            };
            if leads {
                self.leaders.entry(state.shard.id).or_insert_with(|| Leader {
                    node: process.node.clone(),
                    process: process.clone(),
                    beside: run_ids(members, seen),
                    slots: state.slots.clone(),
                });
            }
            self.nodes.entry(process.node.clone()).or_insert(process);
        }
    }

    /// A cluster fails over by itself, possibly to a replica that has also restarted.
    fn note_cluster_shard(
        &mut self,
        state: &ShardState,
        wanted: &BTreeSet<&Address>,
        seen: &Observation,
    ) -> Option<Mark> {
        let serves = state.primary.settled().filter(|_| !state.served.is_empty());
        // A primary that restarted without its files has no slots, but its replicas still sync from
        // it.
        let led = self.leaders.get(&state.shard.id).map(|leader| &leader.node);
        let is_alone = |node: &&Address| seen.view(node).is_some_and(|view| view.peers.len() <= 1);
        let node = serves.or(led.filter(is_alone))?.clone();
        self.follow_swap(&node, state, seen);
        let (before, now) = self.note_leader(&node, state, seen)?;
        // New nodes that replace a lost shard are empty by consent.
        if before.node != node
            && !wanted.contains(&before.node)
            && !before.beside.contains(&now.run_id)
        {
            return None;
        }
        // A replica that had copied everything has lost nothing, though keys may have moved away since the last look.
        if before.node != node
            && before.beside.contains(&now.run_id)
            && before.process.offset > 0
            && now.offset >= before.process.offset
        {
            return None;
        }
        let is_restarted = before.node == node && before.process.run_id != now.run_id;
        let has_foreign_keys = is_restarted && snapshot_owner(&node, &state.shard, seen).is_some();
        let now = Process { keys: if has_foreign_keys { 0 } else { now.keys }, ..now };
        before.process.lost_by(&now, &node)
    }

    /// After a swap of addresses, `node` serves the slots of another shard. Exchanges what is
    /// remembered of the two, so that it is compared with the primary that had those slots.
    fn follow_swap(&mut self, node: &Address, state: &ShardState, seen: &Observation) {
        let Some(mut own) = self.leaders.remove(&state.shard.id) else { return };
        let had_them = |leader: &Leader| !leader.slots.intersection(&state.served).is_empty();
        if seen.report(node).is_some_and(|report| {
            !own.beside.contains(&report.run_id) && report.run_id != own.process.run_id
        }) && !had_them(&own)
            && let Some(other) = self.leaders.values_mut().find(|other| had_them(other))
        {
            mem::swap(&mut own.process, &mut other.process);
            // The files have moved with each process, so it counts as having run at its new address.
            mem::swap(&mut own.process.node, &mut other.process.node);
            mem::swap(&mut own.slots, &mut other.slots);
        }
        self.leaders.insert(state.shard.id, own);
    }

    fn note_single_shard(&mut self, state: &ShardState, seen: &Observation) -> Vec<Mark> {
        let mut marks = Vec::new();
        for node in &state.shard.members {
            let Some(now) = Process::at(node, seen) else { continue };
            let before = self.nodes.insert(node.clone(), now.clone());
            marks.extend(before.and_then(|before| before.lost_by(&now, node)));
        }
        // A node that was away for long may come back while the primary is dead, and take its place.
        if let Some(node) = state.primary.settled()
            && let Some((before, now)) = self.note_leader(node, state, seen)
            && !before.beside.contains(&now.run_id)
            && before.process.has_far_more_than(&now)
            && !marks.iter().any(|mark| mark.node == *node)
        {
            marks.extend(before.process.lost_by(&now, node));
        }
        marks
    }

    /// Records the current primary, and returns the previous one with the current one's process.
    /// One that has left the shard counts no more.
    fn note_leader(
        &mut self,
        node: &Address,
        state: &ShardState,
        seen: &Observation,
    ) -> Option<(Leader, Process)> {
        let (members, process) = (&state.shard.members, Process::at(node, seen)?);
        let beside = run_ids(members, seen);
        let leader = Leader {
            node: node.clone(),
            process: process.clone(),
            beside,
            slots: state.served.clone(),
        };
        let before = self.leaders.insert(state.shard.id, leader)?;
        (members.contains(&before.node) && members.contains(node)).then_some((before, process))
    }
}

/// Estimates a primary's data from the replicas that still wait for it. This is the only source for
/// a primary that was down when its deployment was adopted.
fn left_with_replicas(node: &Address, state: &ShardState, seen: &Observation) -> Option<LastHeld> {
    let waiting = state.shard.members.iter().filter(|member| seen.follows(member, node));
    let waiting = waiting.filter_map(|member| seen.report(member));
    let newest = waiting.max_by_key(|report| report.replication.offset)?;
    let is_replaced = state.primary.settled().is_some_and(|primary| primary != node);
    let (keys, link) = (newest.keys, &newest.replication);
    (keys > 0 && !link.link_up && !is_replaced).then(|| LastHeld {
        run_id: String::new(),
        keys,
        offset: link.offset,
        replid: None,
        replicas: vec![],
        damaged_replicas: vec![],
        earlier_offset: None,
        past_offsets: vec![],
        appended: false,
        aof_bytes: None,
        transient: false,
        cache: false,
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
    use super::*;

    #[test]
    fn the_first_writes_do_not_hide_that_a_primary_was_emptied() {
        let process = |run_id: &str, keys| Process {
            node: "a:1".parse().unwrap(),
            loaded_up_to: None,
            run_id: run_id.to_owned(),
            is_primary: true,
            keys,
            expired: 0,
            offset: 0,
            appended: false,
            has_lasting_data: true,
            files: DataFiles::default(),
        };
        let node: Address = "a:1".parse().unwrap();
        let is_lost = |had, has| process("old", had).lost_by(&process("new", has), &node).is_some();
        assert!(is_lost(3, 0) && is_lost(5000, 40));
        assert!(!is_lost(3, 1) && !is_lost(5000, 4900) && !is_lost(10, 5000));
        let blank = Process { node: "b:1".parse().unwrap(), ..process("new", 1) };
        assert!(process("old", 50).lost_by(&blank, &blank.node).is_some());

        let with_aof = |run_id, loaded_nothing, bytes| Process {
            files: DataFiles { loaded_nothing, aof_bytes: Some(bytes) },
            ..process(run_id, 2)
        };
        let queue = with_aof("old", true, 9000);
        assert!(queue.lost_by(&with_aof("new", true, 70), &node).is_some());
        assert!(queue.lost_by(&with_aof("new", true, 8900), &node).is_none(), "it has no base");
        assert!(queue.lost_by(&with_aof("new", false, 70), &node).is_none(), "it was rewritten");
        let cache = Process { has_lasting_data: false, ..queue };
        assert!(cache.lost_by(&with_aof("new", true, 70), &node).is_none());

        let old = Process { offset: 900, ..process("old", 5000) };
        let all_expired =
            |loaded_up_to| Process { expired: 5000, loaded_up_to, ..process("new", 0) };
        assert!(old.lost_by(&all_expired(Some(901)), &node).is_none());
        assert!(old.lost_by(&all_expired(Some(200)), &node).is_some(), "the snapshot is old");
    }
}
