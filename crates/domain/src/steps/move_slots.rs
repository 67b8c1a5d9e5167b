//! Moves slots with their keys from one primary to another.
//!
//! One turn of the keeper moves slots for a limited time, and may stop with some of them half-way. The next look
//! shows which slots are left, and those that are half-way go first.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::action::{
    Action, Check, Obstacle, Readiness, StepKey, Wait, blocked, not_yet, seen_or_wait,
};
use super::await_trim::wait_for_trim;
use super::bump_epoch::may_take_epoch;
use super::command::ShownCommand;
use super::target_pressure::{wait_for_memory, wait_for_replica};
use crate::losses::PlannedLoss;
use crate::model::{Address, BigKey, ClusterNodeId, Hazard, HazardKind, SlotSet};
use crate::observed::cluster::address_of;
use crate::observed::cluster::gossip::tables;
use crate::observed::{
    ClusterView, Mark, MarkKind, NodeTable, Observation, OpenSlotsMark, Peer, Role, Sighting,
};

/// How many keys of a slot are listed at a time.
pub const LISTED_OF_A_SLOT: u32 = 2000;

/// What to do about a half-moved slot in a cluster with several databases.
pub const FINISH_BY_HAND: &str = "If nobody is still at it, finish each half-moved slot by hand: send CLUSTER SETSLOT with IMPORTING to the target and with MIGRATING to the source. In each database of the source (SELECT), MIGRATE the keys that CLUSTER GETKEYSINSLOT lists to the same database of the target, until none is left. Only then send CLUSTER SETSLOT with NODE to the target and to the source, and ask for repair.";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveSlots {
    pub from: End,
    pub to: End,
    pub slots: SlotSet,
    pub how: MoveMethod,
    /// The latency that the move may cause on either node, in milliseconds. Big keys are exempt.
    pub max_latency_ms: u64,
    /// Keys that are known to stall their node for longer.
    pub big: Vec<BigKey>,
    /// Whether the source has keys outside database 0.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub other_databases: bool,
    /// Whether the keys move one by one only because the target has keys outside database 0.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub target_has_databases: bool,
    /// Whether the source sends the copies of a move by copy.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub copies_directly: bool,
    /// The target's replicas that have to acknowledge the keys. Not stored, since each look finds them anew.
    #[serde(skip)]
    pub replicas: BTreeSet<Address>,
    /// Set if the slots have arrived, and only the replicas have to confirm the keys. These marks end with that.
    #[serde(skip)]
    pub confirms: Vec<Mark>,
}

/// The source or target of a move, with its expected cluster id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct End {
    pub address: Address,
    pub id: ClusterNodeId,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveMethod {
    /// Reeve copies the keys, switches the owner, and deletes them at the source.
    Copy,
    /// Reeve opens each slot, has its keys migrated, and closes it.
    Keys,
    /// The source moves the slots as a whole (Valkey 9).
    Atomic,
    /// The target moves the slots as a whole (Redis 8.4).
    Import,
}

/// The rights with which the source can be made to send copies, where those of [`RIGHTS_TO_COPY`] are lacking.
pub const RIGHTS_TO_COPY_DIRECTLY: &str =
    "client|pause client|unpause cluster|delslots exec migrate multi psync replconf restore-asking";

/// The rights with which Reeve copies keys itself. The writes stand for all that a big key may need.
pub const RIGHTS_TO_COPY: &str = "asking client|pause client|unpause cluster|delslots command discard dump exec hset multi \
    pexpire psync pttl replconf restore rpush sadd scan unlink wait xadd zadd";

impl End {
    /// Its replicas that get what it writes.
    #[must_use]
    pub fn linked_replicas(&self, seen: &Observation) -> Vec<Address> {
        let linked = seen.reports().filter(|(_, report)| {
            report.replication.link_up && seen.is_followed(&self.address, report)
        });
        linked.map(|(node, _)| node.clone()).collect()
    }
}

/// The marks of atomic migrations whose slots have arrived at a primary, and whose keys its replicas may still lack. Servers
/// do not wait for those.
pub fn unconfirmed_arrivals(seen: &Observation) -> impl Iterator<Item = (&Mark, &OpenSlotsMark)> {
    seen.marks.iter().filter_map(|mark| {
        let open = mark.what.open_slots().filter(|open| open.unconfirmed)?;
        let target = seen.view(&mark.node).filter(|view| view.my_id == open.to)?;
        let has_arrived = open.slots.difference(&target.my_slots()).is_empty();
        (has_arrived && address_of(&open.from, seen).is_some()).then_some((mark, open))
    })
}

impl MoveSlots {
    fn awaits_confirmation(&self, seen: &Observation) -> bool {
        unconfirmed_arrivals(seen)
            .any(|(_, open)| (&open.from, &open.to) == (&self.from.id, &self.to.id))
    }

    fn wait_for_replicas(&self, seen: &Observation) -> Option<Wait> {
        self.replicas.iter().find_map(|replica| wait_for_replica(replica, &self.to.address, seen))
    }

    /// Whether the target may take several slots in one transaction, see
    /// [`crate::execution::slot_announcement`].
    #[must_use]
    pub fn together(&self, seen: &Observation) -> bool {
        let slots = |end| self.view_of(end, seen).map(ClusterView::my_slots).unwrap_or_default();
        let gives_all = slots(&self.from).difference(&self.slots).is_empty();
        let all_to_a_new_one = gives_all && slots(&self.to).is_empty();
        let report = seen.report(&self.to.address);
        report.is_some_and(|r| !r.capabilities().tracks_open_slots) && !all_to_a_new_one
    }

    /// Its slots that have not moved yet: `from` still has them, or either end shows them as half-way.
    #[must_use]
    pub fn left(&self, seen: &Observation) -> SlotSet {
        let (from, to) = (self.view_of(&self.from, seen), self.view_of(&self.to, seen));
        let held = from.map(|v| v.my_slots().intersection(&self.slots)).unwrap_or_default();
        let left = held.union(&self.open(seen));
        match to {
            Some(view) => left.union(&self.slots.difference(&view.my_slots())),
            None => self.slots.clone(),
        }
    }

    /// Whether Reeve began to move some of its slots from another node, which the source has replaced since.
    #[must_use]
    pub fn has_new_source(&self, seen: &Observation) -> bool {
        let mut marked = seen.marks.iter().filter_map(|mark| mark.what.open_slots());
        marked.any(|mark| {
            ![&mark.from, &mark.to].contains(&&self.from.id)
                && !mark.slots.intersection(&self.slots).is_empty()
        })
    }

    /// Its slots that either end shows as half-way.
    fn open(&self, seen: &Observation) -> SlotSet {
        let views = [&self.from, &self.to].into_iter().filter_map(|end| self.view_of(end, seen));
        let open = views.flat_map(|view| &view.open).map(|open| open.slot);
        open.filter(|slot| self.slots.contains(*slot)).collect()
    }

    /// Keys are moved one by one in database 0 only, and a node deletes what it still has of a slot that it loses.
    fn check_databases(&self, seen: &Observation) -> Check {
        let (from, to) = (&self.from.address, &self.to.address);
        let held =
            self.view_of(&self.from, seen).map(|view| view.my_slots().intersection(&self.slots));
        let has_others = seen.report(from).is_some_and(|r| r.statistics.uses_other_databases());
        match held.filter(|held| {
            matches!(self.how, MoveMethod::Keys | MoveMethod::Copy)
                && has_others
                && !held.is_empty()
        }) {
            None => Ok(Readiness::Ready),
            Some(slots) => blocked(
                from,
                "open_slot",
                format!(
                    "slots {slots} would move key by key from {from} to {to}, and lose what they have outside database 0"
                ),
                FINISH_BY_HAND,
            ),
        }
    }

    fn shown_by_copy(&self, each: &str) -> Vec<ShownCommand> {
        let (from, to) = (&self.from, &self.to);
        let again = "<each key, and again if the replication stream shows a change>";
        let (host, port) = (to.address.host(), to.address.port());
        let (read, delete) = match self.copies_directly {
            true => (
                format!("MIGRATE {host} {port} \"\" 0 <timeout> COPY KEYS {again}"),
                "RESTORE-ASKING <each key> <expired> REPLACE",
            ),
            false => (format!("DUMP {again}"), "UNLINK <each key>"),
        };
        let commands = [
            (to, format!("CLUSTER SETSLOT {each} IMPORTING {}", from.id)),
            (from, format!("CLUSTER GETKEYSINSLOT {each} <all>")),
            (from, "MEMORY USAGE <each key>".to_owned()),
            (from, read),
            (to, "RESTORE-ASKING <each key>".to_owned()),
            (from, "CLIENT PAUSE 250 WRITE".to_owned()),
            (from, format!("CLUSTER DELSLOTS {each}")),
            (from, format!("CLUSTER SETSLOT {each} NODE {}", to.id)),
            (to, format!("CLUSTER SETSLOT {each} NODE {}", to.id)),
            (from, "CLIENT UNPAUSE".to_owned()),
            (from, format!("CLUSTER SETSLOT {each} IMPORTING {}", to.id)),
            (from, delete.to_owned()),
            (from, format!("CLUSTER SETSLOT {each} STABLE")),
        ];
        commands
            .into_iter()
            .map(|(end, command)| ShownCommand { node: end.address.clone(), command })
            .collect()
    }

    fn view_of<'a>(&self, end: &End, seen: &'a Observation) -> Option<&'a ClusterView> {
        seen.view(&end.address).filter(|v| v.my_id == end.id)
    }
}

impl Action for MoveSlots {
    fn key(&self) -> StepKey {
        format!("move_slots:{}:{}", self.from.address, self.to.address)
    }

    fn title(&self) -> String {
        let (from, to) = (&self.from.address, &self.to.address);
        match self.slots.count() {
            1 => format!("Move slot {} from {from} to {to}", self.slots),
            n => format!("Move {n} slots from {from} to {to}"),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.from.address.clone(), self.to.address.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let hazard = |big: &BigKey| Hazard {
            id: format!("stall:{}:{}", big.slot, big.key),
            kind: HazardKind::WritePause,
            step: self.key(),
            why: format!(
                "key {} in slot {} takes {} bytes: while it moves, {} answers nobody, and is taken for dead if that outlasts cluster-node-timeout",
                big.key, big.slot, big.bytes, self.from.address
            ),
            expected_ms: Some(big.expected_ms),
        };
        let (from, to) = (&self.from.address, &self.to.address);
        // Seen with Valkey 9.1.2, also where the command is sent by hand.
        let misplaces = (self.other_databases && self.how == MoveMethod::Atomic)
            .then_some(PlannedLoss::MisplacedWrites { from, to });
        let drops = self.target_has_databases.then_some(PlannedLoss::DroppedWrites { from, to });
        let losses = misplaces.into_iter().chain(drops).map(|loss| loss.hazard(self.key()));
        self.big.iter().map(hazard).chain(losses).collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        if self.awaits_confirmation(seen)
            && (!self.confirms.is_empty() || self.left(seen).is_empty())
        {
            let wait = self.wait_for_replicas(seen);
            return wait.map_or(Ok(Readiness::Ready), |wait| Err(Obstacle::Waiting(wait)));
        }
        if !self.confirms.is_empty() {
            return Ok(Readiness::Done);
        }
        for end in [&self.from, &self.to] {
            seen_or_wait(&end.address, seen)?;
        }
        if self.left(seen).is_empty() {
            return Ok(Readiness::Done);
        }
        // After an election, or where a node came back with another id, the next plan has another step.
        for end in [&self.from, &self.to] {
            let meant = |v: &ClusterView| v.me().is_some_and(|me| me.role == Role::Primary);
            if !self.view_of(end, seen).is_some_and(meant) {
                let why = format!("{} is not the primary any more that it was", end.address);
                return not_yet(&end.address, why);
            }
        }
        self.check_databases(seen)?;
        // A node that has just joined with old claims gives them up once it hears of the higher epoch. Nothing is to be copied.
        let claimed = |end| self.view_of(end, seen).map(ClusterView::my_slots).unwrap_or_default();
        let contested =
            claimed(&self.from).intersection(&claimed(&self.to)).intersection(&self.slots);
        if self.how == MoveMethod::Copy && !contested.is_empty() {
            let why = format!(
                "{} and {} both claim slots {contested}",
                self.from.address, self.to.address
            );
            return not_yet(&self.from.address, why);
        }
        let knows = |a: &End, b: &End| {
            self.view_of(a, seen).is_some_and(|v| v.peers.get(&b.id).is_some_and(|p| !p.handshake))
        };
        for (one, other) in [(&self.from, &self.to), (&self.to, &self.from)] {
            if !knows(one, other) {
                let why = format!("{} does not know {} yet", one.address, other.address);
                return not_yet(&one.address, why);
            }
        }
        // A node also reports the cluster down while it knows no live owner of some slot. If it
        // missed a failover, this step tells it the owner, so there is nothing to wait for. A node
        // that has just joined, however, learns all owners shortly.
        for end in [&self.from, &self.to] {
            let owned = |v: &ClusterView| {
                let former = |(id, p): &(_, &Peer)| p.failed && *id != &self.from.id;
                let missed =
                    v.peers.iter().filter(former).map(|(_, p)| p.slots.intersection(&self.slots));
                let all = v.peers.values().fold(SlotSet::empty(), |all, p| all.union(&p.slots));
                missed.fold(all, |all, missed| all.difference(&missed))
            };
            let new = |v: &ClusterView| v.my_slots().is_empty() && v.open.is_empty();
            let down = |v: &ClusterView| !v.state_ok && (new(v) || owned(v) == SlotSet::all());
            if self.view_of(end, seen).is_some_and(down) {
                let why =
                    format!("the cluster is down as {} sees it: keys are refused", end.address);
                return not_yet(&end.address, why);
            }
        }
        // On taking slots, the target bumps its epoch above all it knows. If it has just joined,
        // that may be too low, and it would lose the slots again and drop their keys.
        let epochs = |v: &ClusterView| {
            v.peers.values().map(|p| p.epoch).fold(v.current_epoch.max(v.my_epoch), u64::max)
        };
        let top =
            self.view_of(&self.from, seen).and_then(|source| highest_epoch_around(source, seen));
        if self.view_of(&self.to, seen).map(epochs) < top {
            let why = format!("{} does not know the cluster's epoch yet", self.to.address);
            return not_yet(&self.to.address, why);
        }
        may_take_epoch(&self.to.address, seen)?;
        let to = &self.to.address;
        // Slots that are half-way are finished, however full the target is.
        let fresh = if self.how == MoveMethod::Copy {
            self.open(seen).is_empty()
        } else {
            !self.left(seen).difference(&self.open(seen)).is_empty()
        };
        let trim =
            || [&self.from, &self.to].into_iter().find_map(|end| wait_for_trim(&end.address, seen));
        let lag = || self.wait_for_replicas(seen);
        let wait = wait_for_memory(to, seen).or_else(trim).filter(|_| fresh).or_else(lag);
        wait.map_or(Ok(Readiness::Ready), |wait| Err(Obstacle::Waiting(wait)))
    }

    fn slots(&self) -> Option<&SlotSet> {
        Some(&self.slots)
    }

    /// Adds no marks: the open-slot marks are gone once the slots have moved.
    fn effect(&self, world: &mut Observation) {
        if !self.confirms.is_empty() {
            world.marks.retain(|mark| !self.confirms.contains(mark));
            return;
        }
        let epochs = world.views().map(|v| v.current_epoch);
        let epoch = epochs.max().unwrap_or(0).saturating_add(1);
        let keys = |end: &End| world.report(&end.address).map_or(0, |r| r.keys);
        let owned = self.view_of(&self.from, world).map_or(0, |v| v.my_slots().count() as u64);
        let moved = self.slots.count() as u64;
        // The forecast assumes that the keys are spread evenly over the slots.
        let share = keys(&self.from) * moved.min(owned) / owned.max(1);
        for (address, sighting) in &mut world.nodes {
            let Sighting::Seen(report) = sighting else { continue };
            if *address == self.from.address {
                report.keys = report.keys.saturating_sub(share);
            } else if *address == self.to.address {
                report.keys = report.keys.saturating_add(share);
            }
            let Some(view) = &mut report.cluster else { continue };
            view.current_epoch = view.current_epoch.max(epoch);
            view.open.retain(|open| !self.slots.contains(open.slot));
            if view.my_id == self.to.id {
                view.my_epoch = epoch;
            }
        }
        let moved = |peers: &mut NodeTable<Peer>| {
            for (id, peer) in peers.iter_mut() {
                if *id == self.to.id {
                    peer.slots = peer.slots.union(&self.slots);
                    peer.epoch = epoch;
                } else if !peer.slots.intersection(&self.slots).is_empty() {
                    peer.slots = peer.slots.difference(&self.slots);
                }
            }
        };
        world.change_tables(|_| true, moved);
    }

    /// The actual commands depend on the slots' contents; `engine/keeper/executors/move_slots`
    /// determines them as it runs.
    fn shown(&self, seen: &Observation) -> Vec<ShownCommand> {
        if !self.confirms.is_empty() {
            return vec![];
        }
        let (from, to) = (&self.from, &self.to);
        let slots = self.left(seen);
        let shown = |node: &Address, command: String| ShownCommand { node: node.clone(), command };
        let ranges = slots.ranges().iter().map(|r| format!("{} {}", r.first(), r.last()));
        let ranges = ranges.collect::<Vec<String>>().join(" ");
        match self.how {
            MoveMethod::Atomic => {
                let command = format!("CLUSTER MIGRATESLOTS SLOTSRANGE {ranges} NODE {}", to.id);
                return vec![shown(&from.address, command)];
            }
            MoveMethod::Import => {
                return vec![shown(&to.address, format!("CLUSTER MIGRATION IMPORT {ranges}"))];
            }
            MoveMethod::Copy => return self.shown_by_copy(&braces(&slots)),
            MoveMethod::Keys => {}
        }
        let each = braces(&slots);
        let (host, port) = (to.address.host(), to.address.port());
        let everybody = seen.nodes.keys().filter(|a| **a != from.address && **a != to.address);
        let primaries = everybody
            .filter(|a| seen.report(a).is_some_and(|r| r.role == Role::Primary))
            .filter(|a| seen.view(a).is_some_and(|v| v.peers.contains_key(&to.id)));
        let told = [&from.address].into_iter().chain(primaries);
        let closed = format!("CLUSTER SETSLOT {each} NODE {}", to.id);
        let mut commands = vec![
            shown(&to.address, format!("CLUSTER SETSLOT {each} IMPORTING {}", from.id)),
            shown(&from.address, format!("CLUSTER SETSLOT {each} MIGRATING {}", to.id)),
            shown(&from.address, format!("CLUSTER GETKEYSINSLOT {each} {LISTED_OF_A_SLOT}")),
            shown(&from.address, format!("MIGRATE {host} {port} \"\" 0 <timeout> KEYS <its keys>")),
        ];
        // The last slot is not made `STABLE` first: taking it makes the target broadcast all its
        // slots.
        let stable = format!("CLUSTER SETSLOT {each} STABLE");
        let together = ["MULTI", "CLUSTER BUMPEPOCH", &stable, &closed, "EXEC"];
        let taken = if self.together(seen) { &together[..] } else { &[closed.as_str()] };
        commands.extend(taken.iter().map(|command| shown(&to.address, (*command).to_owned())));
        commands.extend(told.map(|node| shown(node, closed.clone())));
        commands
    }

    fn clears(&self) -> Vec<Mark> {
        self.confirms.clone()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let (slots, copied) = (self.left(seen), self.how == MoveMethod::Copy);
        let covered = |node: &Address| {
            let open = seen.marks_on(node).filter_map(|m| m.what.open_slots());
            let same =
                open.filter(|o| (&o.from, &o.to, o.copied) == (&self.from.id, &self.to.id, copied));
            same.fold(SlotSet::empty(), |all, o| all.union(&o.slots))
        };
        let is_atomic = matches!(self.how, MoveMethod::Atomic | MoveMethod::Import);
        let mark = |end: &End| Mark {
            node: end.address.clone(),
            what: MarkKind::OpenSlots(OpenSlotsMark {
                slots: slots.clone(),
                from: self.from.id.clone(),
                to: self.to.id.clone(),
                copied,
                unconfirmed: is_atomic && *end == self.to && !self.replicas.is_empty(),
            }),
        };
        let lacking = |end: &&End| !slots.difference(&covered(&end.address)).is_empty();
        [&self.from, &self.to].into_iter().filter(lacking).map(mark).collect()
    }
}

/// Slots in shell brace-expansion syntax.
pub(super) fn braces(slots: &SlotSet) -> String {
    let ranges: Vec<String> = slots
        .ranges()
        .iter()
        .map(|r| match r.count() {
            1 => r.first().to_string(),
            _ => format!("{{{}..{}}}", r.first(), r.last()),
        })
        .collect();
    match ranges.as_slice() {
        [one] => one.clone(),
        several => format!("{{{}}}", several.join(",")),
    }
}

/// The highest epoch among the nodes that `source` knows. Members never learn the epoch of a node that they have
/// forgotten, and that has come back.
fn highest_epoch_around(source: &ClusterView, seen: &Observation) -> Option<u64> {
    let members = || seen.views().filter(|view| source.knows(&view.my_id));
    let own = members().map(|view| view.current_epoch.max(view.my_epoch));
    let peers = tables(members()).into_iter().flat_map(|(table, _)| table.values());
    own.chain(peers.map(|peer| peer.epoch)).max()
}
