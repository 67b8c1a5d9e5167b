//! Lists, measures and dumps keys at the source, and restores them at the target. Each works on one batch while Reeve
//! handles the other's.

use std::collections::{BTreeSet, HashSet, VecDeque};

use reeve_domain::model::Fault;
use reeve_domain::model::fault::REPLICA_LAG;
use reeve_domain::model::slot::key_slot;
use reeve_domain::model::slot_moves::{KeyKind, LargeKeys, is_big, may_be_big, predicted_stall_ms};

use super::replicas::Replicas;
use super::{Moved, SlotMove, cluster, migrating};
use crate::connection::{PermittedConnection, Reply};

/// A batch of so many keys or bytes for each millisecond of the allowed latency takes a server a fifth of that.
const KEYS_PER_MS: u64 = 50;
const BYTES_PER_MS: u64 = 32 << 10;
/// Beyond this, a server gains nothing.
const LARGEST_BATCH_MS: u64 = 20;
/// A primary drops a replica for which it has buffered 64 MB for a minute.
const WAIT_FOR_REPLICAS_EVERY: u64 = 16 << 20;
const WAIT_FOR_REPLICAS_MS: u64 = 1000;

pub(super) struct Copier<'a> {
    order: &'a SlotMove<'a>,
    pub source: PermittedConnection,
    pub target: PermittedConnection,
    pub large: LargeKeys,
    /// The slots in which a large key has turned up. No more of their keys are copied.
    pub put_off: BTreeSet<u16>,
    /// Large keys that are copied in another way.
    pub skipped: HashSet<Vec<u8>>,
    /// Whether a key that has not changed may have an expiry.
    pub asks_expiries: bool,
    /// Whether the keys may have been copied before.
    pub are_changed: bool,
    /// How long the source's writes are paused for, while they are.
    pub pause_ms: Option<u64>,
    pub bytes: u64,
    replicas: Replicas<'a>,
    unlisted: Vec<u16>,
    unmeasured: VecDeque<Vec<u8>>,
    undumped: VecDeque<(Vec<u8>, u64)>,
    /// Each key with its dump and time to live.
    unrestored: Vec<(Vec<u8>, Reply, i64)>,
    unanswered: usize,
    unconfirmed_bytes: u64,
}

impl<'a> Copier<'a> {
    pub fn open(order: &'a SlotMove<'a>) -> Moved<Self> {
        Ok(Self {
            order,
            source: cluster::connect(order.nodes, &order.permit, &order.source)?,
            target: cluster::connect(order.nodes, &order.permit, &order.target)?,
            large: order.large.clone(),
            put_off: BTreeSet::new(),
            skipped: HashSet::new(),
            asks_expiries: true,
            are_changed: false,
            pause_ms: None,
            bytes: 0,
            replicas: Replicas::new(order.nodes, &order.target_replicas, order.direct.is_some()),
            unlisted: Vec::new(),
            unmeasured: VecDeque::new(),
            undumped: VecDeque::new(),
            unrestored: Vec::new(),
            unanswered: 0,
            unconfirmed_bytes: 0,
        })
    }

    fn batch_ms(&self) -> u64 {
        self.order.max_latency_ms.clamp(1, LARGEST_BATCH_MS)
    }

    pub fn batch_keys(&self) -> usize {
        (self.batch_ms() * KEYS_PER_MS) as usize
    }

    pub fn waiting_keys(&self) -> usize {
        self.unmeasured.len() + self.undumped.len()
    }

    pub fn add_slot(&mut self, slot: u16) {
        self.unlisted.push(slot);
    }

    pub fn add_keys(&mut self, keys: impl IntoIterator<Item = Vec<u8>>) {
        self.unmeasured.extend(keys.into_iter().filter(|key| !self.skipped.contains(key)));
    }

    /// Returns when the target has all keys that were added.
    pub fn finish(&mut self) -> Moved {
        while !(self.unlisted.is_empty() && self.waiting_keys() == 0) {
            self.take_turn()?;
        }
        self.restore()?;
        self.check_answers(0)
    }

    /// Takes one batch through each stage.
    pub fn take_turn(&mut self) -> Moved {
        let listed = std::mem::take(&mut self.unlisted);
        let count = if self.undumped.len() < self.batch_keys() { self.batch_keys() } else { 0 };
        let measured: Vec<_> = self.unmeasured.drain(..count.min(self.unmeasured.len())).collect();
        let mut dumped = self.next_dumps();
        if self.order.direct.is_some() {
            self.transfer_directly(std::mem::take(&mut dumped))?;
        }
        let asks_expiries = self.asks_expiries || self.are_changed;
        cluster::push_for_each(&mut self.source, "GETKEYSINSLOT", &listed, &["100000000"]);
        measured.iter().for_each(|key| self.source.push(&[&b"MEMORY"[..], b"USAGE", key]));
        for key in &dumped {
            self.source.push(&[&b"DUMP"[..], key]);
            if asks_expiries {
                self.source.push(&[&b"PTTL"[..], key]);
            }
        }
        self.source.send()?;
        self.restore()?;

        for _ in listed {
            let keys = self.source.success()?;
            self.add_keys(keys.items().iter().map(|key| key.bytes().to_vec()));
        }
        let mut suspects = Vec::new();
        for key in measured {
            match self.source.success()?.number().unwrap_or(0).unsigned_abs() {
                bytes if may_be_big(bytes, self.order.max_latency_ms) => {
                    suspects.push((key, bytes))
                }
                bytes => self.undumped.push_back((key, bytes)),
            }
        }
        for key in dumped {
            let dump = self.source.success()?;
            let lives_ms =
                if asks_expiries { self.source.success()?.number().unwrap_or(-1) } else { -1 };
            self.unrestored.push((key, dump, lives_ms));
        }
        suspects.into_iter().try_for_each(|(key, bytes)| self.judge(key, bytes))
    }

    fn transfer_directly(&mut self, mut keys: Vec<Vec<u8>>) -> Moved {
        let Some(direct) = self.order.direct.as_ref().filter(|_| !keys.is_empty()) else {
            return Ok(());
        };
        if self.are_changed {
            migrating::expire(&mut self.target, keys.iter().map(Vec::as_slice))?;
        }
        direct.copy(&mut self.source, &self.order.target.address, &mut keys, self.pause_ms)
    }

    fn next_dumps(&mut self) -> Vec<Vec<u8>> {
        let (mut keys, mut room) = (Vec::new(), self.batch_ms() * BYTES_PER_MS);
        while keys.len() < self.batch_keys()
            && let Some((key, bytes)) =
                self.undumped.pop_front_if(|(_, bytes)| keys.is_empty() || *bytes <= room)
        {
            if self.put_off.is_empty() || !self.put_off.contains(&key_slot(&key)) {
                (room, self.bytes) = (room.saturating_sub(bytes), self.bytes.saturating_add(bytes));
                if self.order.direct.is_some() {
                    // A key that is gone has no size, but its deletion has to be confirmed too.
                    self.unconfirmed_bytes = self.unconfirmed_bytes.saturating_add(bytes.max(1));
                }
                keys.push(key);
            }
        }
        keys
    }

    fn judge(&mut self, key: Vec<u8>, bytes: u64) -> Moved {
        let kind = self.source.ask(&[&b"TYPE"[..], &key])?;
        let stall_ms =
            predicted_stall_ms(KeyKind::of(&String::from_utf8_lossy(kind.bytes())), bytes);
        if is_big(stall_ms, self.order.max_latency_ms) {
            self.put_off.insert(key_slot(&key));
            self.large.note(key, bytes, stall_ms);
        } else {
            self.undumped.push_back((key, bytes));
        }
        Ok(())
    }

    fn restore(&mut self) -> Moved {
        let (mut count, mut time) = (0, itoa::Buffer::new());
        for (key, dump, lives_ms) in self.unrestored.drain(..) {
            if dump != Reply::Nil && lives_ms >= -1 {
                // Relative, as MIGRATE sends it, so that the nodes' clocks may differ. Zero means for ever.
                let lives_ms =
                    time.format(if lives_ms < 0 { 0 } else { lives_ms.max(1) }).as_bytes();
                self.target.push(&[
                    &b"RESTORE-ASKING"[..],
                    &key,
                    lives_ms,
                    dump.bytes(),
                    b"REPLACE",
                ]);
                count += 1;
            } else if self.are_changed {
                self.target.push(&["ASKING"]);
                self.target.push(&[&b"UNLINK"[..], &key]);
                count += 2;
            }
        }
        self.unconfirmed_bytes += self.target.unsent_bytes() as u64;
        self.target.send()?;
        self.check_answers(count)?;
        if self.unconfirmed_bytes >= WAIT_FOR_REPLICAS_EVERY {
            self.check_answers(0)?;
            self.wait_for_replicas()?;
        }
        Ok(())
    }

    /// Reads the answers to all but the `newest` commands.
    fn check_answers(&mut self, newest: usize) -> Moved {
        Ok((0..std::mem::replace(&mut self.unanswered, newest))
            .try_for_each(|_| self.target.success().map(drop))?)
    }

    pub fn wait_for_replicas(&mut self) -> Moved {
        if self.do_replicas_confirm(WAIT_FOR_REPLICAS_MS)? {
            Ok(())
        } else {
            Err(self.lagging_replica())
        }
    }

    pub fn lagging_replica(&self) -> Fault {
        let target = &self.order.target.address;
        Fault::new(
            REPLICA_LAG,
            format!("a replica does not acknowledge the keys that move to {target}"),
            target,
        )
    }

    pub fn do_replicas_confirm(&mut self, within_ms: u64) -> Moved<bool> {
        if self.unconfirmed_bytes > 0 && !self.replicas.confirm(&mut self.target, within_ms)? {
            return Ok(false);
        }
        self.unconfirmed_bytes = 0;
        Ok(true)
    }
}
