//! One turn of a move: chunk after chunk of slots is copied and switched, while the chunk before it is deleted.

use std::collections::VecDeque;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

use reeve_domain::gate::Harmless;
use reeve_domain::model::slot::key_slot;
use reeve_domain::model::slot_moves::{LISTED_PER_MS, LargeKeys};

use super::changes::Changes;
use super::copying::Copier;
use super::large_keys::Replayed;
use super::replicas::Replicas;
use super::switch::Switch;
use super::{Moved, SlotMove, cluster};
use crate::connection::{Connection, Reply};
use crate::scan;
use crate::writer::{Primary, Target, key_in_slot};

/// Each switch pauses writes and has every node save its table, while a longer one sends more clients to and fro.
const SLOTS_OF_A_CHUNK: usize = 256;
const COPIED_FOR: Duration = Duration::from_millis(250);
/// How long the source's replicas are given to hear of the new owner.
const REPLICAS_HEAR_WITHIN: Duration = Duration::from_millis(500);

struct Chunks<'a> {
    order: &'a SlotMove<'a>,
    copier: Copier<'a>,
    changes: Changes<'a>,
    /// Slots with their numbers of keys. The target imports the first `importing` of them.
    left: VecDeque<(u16, u64)>,
    importing: usize,
    switched: Sender<(Instant, Vec<u16>)>,
}

impl SlotMove<'_> {
    /// Moves slots for as long as there is time, and leaves none half-way. Returns what is known of large keys by then.
    pub fn run(&self) -> Moved<LargeKeys> {
        let (switched, to_delete) = channel();
        std::thread::scope(|scope| {
            let deleting = scope.spawn(move || self.delete_switched(&to_delete));
            let moved = self.copy_and_switch(switched);
            let deleted = deleting.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
            moved.and_then(|large| deleted.map(|()| large))
        })
    }

    fn copy_and_switch(&self, switched: Sender<(Instant, Vec<u16>)>) -> Moved<LargeKeys> {
        let writes_to = self.as_whole_target();
        let mut copier = Copier::open(self)?;
        let changes = Changes::follow(self, &mut copier.source)?;
        let counts =
            cluster::count_keys(&mut copier.source, &self.slots.iter().collect::<Vec<_>>())?;
        self.keeper
            .note_keys_left(counts.iter().fold(0, |sum, (_, keys)| keys.saturating_add(sum)));

        // Slots with large keys go last and together, since each snapshot is of the whole shard.
        let put_off = copier.large.slots();
        let (with_large_keys, ordinary): (VecDeque<_>, VecDeque<_>) =
            counts.into_iter().partition(|(slot, _)| put_off.contains(*slot));
        let mut chunks =
            Chunks { order: self, copier, changes, left: ordinary, importing: 0, switched };
        if chunks.left.is_empty() {
            chunks.left = with_large_keys;
            chunks.move_with_large_keys(&writes_to)?;
        } else {
            chunks.move_ordinary()?;
        }
        let unused: Vec<u16> =
            chunks.left.iter().take(chunks.importing).map(|(slot, _)| *slot).collect();
        cluster::set_slots(&mut chunks.copier.target, &unused, &["STABLE"])?;
        Ok(std::mem::take(&mut chunks.copier.large))
    }

    fn as_whole_target(&self) -> Target {
        let primary = Primary {
            node: self.target.address.clone(),
            slots: self.slots.clone(),
            replicas: self.target_replicas.len().try_into().unwrap_or(u32::MAX),
        };
        Target {
            permit: self.permit.clone(),
            primaries: vec![primary],
            is_cluster: false,
            capabilities: self.target_server,
        }
    }

    fn delete_switched(&self, switched: &Receiver<(Instant, Vec<u16>)>) -> Moved {
        let mut source = cluster::connect(self.nodes, &self.permit, &self.source)?;
        let mut replicas: Vec<Connection> =
            self.source_replicas.iter().filter_map(|node| self.nodes.connect(node).ok()).collect();
        for (switched_at, slots) in switched {
            cluster::await_blocked_readers(&mut source, switched_at)?;
            replicas.retain_mut(|replica| {
                slots.last().is_none_or(|slot| self.redirects_soon(replica, *slot))
            });
            cluster::erase(&mut source, &slots, &self.target, self.direct.is_none(), &|_| {})?;
        }
        // A replica that is promoted later should not have the keys still.
        let answering: Vec<_> = replicas.iter().map(|replica| replica.node.clone()).collect();
        Replicas::new(self.nodes, &answering, self.direct.is_some())
            .confirm(&mut source, 200)
            .map(drop)
    }

    /// A replica that has not heard of the new owner would answer that the deleted keys do not exist.
    fn redirects_soon(&self, replica: &mut Connection, slot: u16) -> bool {
        let began = Instant::now();
        while began.elapsed() < REPLICAS_HEAR_WITHIN {
            match self.redirects(replica, slot) {
                Ok(true) => return true,
                Ok(false) => std::thread::sleep(Duration::from_millis(1)),
                Err(_) => break,
            }
        }
        false
    }

    fn redirects(&self, replica: &mut Connection, slot: u16) -> crate::Result<bool> {
        if self.direct.is_some() {
            // This login may lack `READONLY`.
            replica.push(Harmless::ClusterNodes.alone());
            replica.send()?;
            let table = replica.reply_within(REPLICAS_HEAR_WITHIN)?;
            return Ok(cluster::slots_of(&table, &self.target).contains(slot));
        }
        replica.push(Harmless::ReadOnly.alone());
        replica.push(Harmless::Type.with(&[key_in_slot(slot)]));
        replica.send()?;
        replica.reply_within(REPLICAS_HEAR_WITHIN)?;
        Ok(matches!(replica.reply()?, Reply::Error(_)))
    }
}

impl<'a> Chunks<'a> {
    fn has_room(&self) -> bool {
        self.order.room.is_none_or(|room| self.copier.bytes <= room)
    }

    fn move_ordinary(&mut self) -> Moved {
        let mut at_most = if self.order.moves_first_slot_alone { 1 } else { SLOTS_OF_A_CHUNK };
        loop {
            let switch = self.begin(at_most)?;
            let began = Instant::now();
            let chunk = self.copy(|chunks| {
                began.elapsed() < COPIED_FOR && chunks.order.keeper.has_time() && chunks.has_room()
            })?;
            self.end(switch, chunk)?;
            if self.left.is_empty() || !self.order.keeper.has_time() || !self.has_room() {
                return Ok(());
            }
            at_most = SLOTS_OF_A_CHUNK;
        }
    }

    fn move_with_large_keys(&mut self, target: &'a Target) -> Moved {
        let Some(forks) = &self.order.forks else {
            self.copier.large.give_up(|_| true);
            return Ok(());
        };
        let switch =
            self.begin(if self.order.moves_first_slot_alone { 1 } else { SLOTS_OF_A_CHUNK })?;
        let slots = self.left.iter().take(self.importing).map(|(slot, _)| *slot).collect();
        let names = self.copier.large.names_in(&slots);
        let replayed = Replayed::load(self.order, forks, &self.changes.began_at, target, &names)?;
        self.copier.skipped = names.iter().filter(|name| replayed.has(name)).cloned().collect();
        self.changes.replayed = Some(replayed);
        let chunk = self.copy(|_| true)?;
        self.end(switch, chunk)?;
        // What was to be copied in pieces and has held its slot back all the same would do so again.
        let put_off = &self.copier.put_off;
        self.copier.large.give_up(|name| {
            put_off.contains(&key_slot(name))
                && names.contains(name)
                && !self.copier.skipped.contains(name)
        });
        Ok(())
    }

    /// Has the target import the next slots.
    fn begin(&mut self, at_most: usize) -> Moved<Switch> {
        let Copier { source, target, .. } = &mut self.copier;
        let new: Vec<u16> =
            self.left.iter().take(at_most).skip(self.importing).map(|(slot, _)| *slot).collect();
        // The request has found none, so any are copies that a failover of the target has brought back.
        cluster::epoch_as_owner(source, &new)?;
        cluster::erase(target, &new, &self.order.source, self.order.direct.is_none(), &|_| {})?;
        cluster::set_slots(target, &new, &["IMPORTING", &self.order.source.id.0])?;
        self.importing += new.len();
        // An expiry that is set later changes its key.
        let has_expiries = !source.info("keyspace")?.text("db0").contains("expires=0,");
        let switch = Switch::prepare(target)?;
        self.copier.asks_expiries = has_expiries;
        Ok(switch)
    }

    /// Copies importing slots: one, and more while it `goes_on`.
    fn copy(&mut self, goes_on: impl Fn(&Self) -> bool) -> Moved<Vec<(u16, u64)>> {
        let (mut chunk, mut crowded) = (Vec::new(), Vec::new());
        self.copier.are_changed = false;
        while self.importing > 0 && (chunk.is_empty() || goes_on(self)) {
            let mut waiting = self.copier.waiting_keys() as u64;
            while self.importing > 0
                && waiting < 3 * self.copier.batch_keys() as u64
                && let Some((slot, keys)) = self.left.pop_front()
            {
                self.changes.watch(slot);
                // A server has no cursor for a slot, so it is scanned where listing would take too long.
                let is_crowded = keys > self.order.max_latency_ms.saturating_mul(LISTED_PER_MS);
                if is_crowded && self.order.direct.is_none() {
                    crowded.push(slot);
                } else {
                    self.copier.add_slot(slot);
                    waiting += keys;
                }
                self.importing -= 1;
                chunk.push((slot, keys));
            }
            self.copier.take_turn()?;
        }
        self.copy_by_scan(&crowded)?;
        self.copier.finish()?;
        Ok(chunk)
    }

    fn copy_by_scan(&mut self, slots: &[u16]) -> Moved {
        if slots.is_empty() {
            return Ok(());
        }
        let (mut scanning, mut copied) =
            (self.order.nodes.connect(&self.order.source.address)?, Ok(()));
        let scanned = scan::batches(&mut scanning, &[b"COUNT", b"1000"], |scanning, keys| {
            self.copier.add_keys(keys.into_iter().filter(|key| slots.contains(&key_slot(key))));
            while copied.is_ok() && self.copier.waiting_keys() >= 2 * self.copier.batch_keys() {
                copied = self.copier.take_turn();
            }
            if copied.is_ok() { Ok(()) } else { Err(scanning.lost("the copy has failed")) }
        });
        copied?;
        Ok(scanned?)
    }

    /// Switches the chunk, but for the slots that were put off, whose copies are deleted.
    fn end(&mut self, switch: Switch, chunk: Vec<(u16, u64)>) -> Moved {
        let slots: Vec<u16> = chunk.iter().map(|(slot, _)| *slot).collect();
        let switched = switch.run(self.order, &mut self.copier, &mut self.changes, &slots)?;
        self.changes.forget_slots();
        let (moved, put_off): (Vec<_>, Vec<_>) =
            chunk.into_iter().partition(|(slot, _)| switched.contains(slot));
        self.order.keeper.note_moved(
            moved.len(),
            moved.iter().fold(0, |sum, (_, keys)| keys.saturating_add(sum)),
        );
        // If deleting has failed, that ends the move with its own error.
        let _ = self.switched.send((Instant::now(), switched));
        let put_off: Vec<u16> = put_off.into_iter().map(|(slot, _)| slot).collect();
        cluster::erase(
            &mut self.copier.target,
            &put_off,
            &self.order.source,
            self.order.direct.is_none(),
            &|_| {},
        )?;
        cluster::set_slots(&mut self.copier.target, &put_off, &["STABLE"])
    }
}
