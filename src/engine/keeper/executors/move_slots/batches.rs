//! Moves the keys of open slots, batch by batch, until the source lists none.
//!
//! While a batch is in flight, the target's replicas acknowledge the ones before it.

use std::collections::VecDeque;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::join;

use super::job::{BigKeys, Job, MovedBigKey, SHORT};
use super::key_mover::{KeyMover, KeyQueues, ListedKeys};
use crate::domain::execution::node_requests::{ConnectionPurpose, Key, NodeAnswer, NodeRequest};
use crate::domain::execution::{slot_chunk, standstill};
use crate::domain::model::fault::{Fault, TARGET_FULL, UNREACHABLE};
use crate::domain::model::slot_moves::BigKey;
use crate::domain::steps::move_slots::LISTED_OF_A_SLOT;

/// The number of consecutive failed batches that aborts the move.
const FAILURES: u32 = 3;
/// Slots whose keys are listed with one batch of requests. The server answers all of them before it
/// serves others.
pub const SLOTS_LISTED_AT_ONCE: usize = 4;

/// The worst-case time of a batch on the source. `stall_ms` is the expected stall of its big key.
#[must_use]
pub fn takes_at_most(stall_ms: u64) -> Duration {
    Duration::from_millis(standstill::MOST_MS + 4000 + stall_ms.saturating_mul(4))
}

/// Keys that are sent together.
#[derive(Default)]
struct Batch {
    /// By slot.
    keys: Vec<(u16, Vec<Key>)>,
    /// The size in bytes of each key.
    sizes: Vec<u64>,
    /// A big key is a batch of its own.
    big: Option<BigKey>,
}

impl KeyMover<'_> {
    /// Moves the keys of open slots, and returns the slots that are now empty. A slot stays open if
    /// it holds an unaccepted big key, or if time runs out.
    pub async fn move_keys(
        &self,
        mut slots: Vec<u16>,
        mut queues: KeyQueues,
        big_keys: &mut BigKeys,
    ) -> Result<Vec<u16>, Fault> {
        let (mut failures, mut last_fault) = (0, None);
        let mut slots_at_once = self.job.standstill.slots_at_once();
        while let Some(batch) = self.next_batch(slots_at_once, &mut queues, big_keys) {
            if !self.slice.may_finish(batch.takes_at_most()) {
                // Without the fault, the step would seem to have had no effect for no reason.
                last_fault.map_or(Ok(()), Err)?;
                break;
            }
            let listed = match self.send(batch, &queues, big_keys).await? {
                Ok(listed) => {
                    (failures, last_fault) = (0, None);
                    listed
                }
                Err(fault) => {
                    failures += 1;
                    // Each further attempt would block the source for just as long.
                    if failures >= FAILURES || !self.target_answers().await {
                        return Err(fault);
                    }
                    (slots_at_once, last_fault) = (1, Some(fault));
                    // It is unknown which keys of the batch were migrated.
                    let open: Vec<u16> = queues.keys().copied().collect();
                    self.list(&open, SLOTS_LISTED_AT_ONCE).await?
                }
            };
            self.queue(listed, &mut queues).await?;
        }
        slots.retain(|slot| !queues.contains_key(slot));
        Ok(slots)
    }

    async fn target_answers(&self) -> bool {
        let ping = [NodeRequest::Ping];
        self.job.target.ask(ConnectionPurpose::Control, SHORT, &ping).await.is_ok()
    }

    /// Queues what the source listed. A slot of which it listed nothing is done.
    pub async fn queue(&self, listed: ListedKeys, queues: &mut KeyQueues) -> Result<(), Fault> {
        let (empty, listed): (ListedKeys, ListedKeys) =
            listed.into_iter().partition(|(_, keys)| keys.is_empty());
        for (slot, _) in empty {
            queues.remove(&slot);
        }
        for (slot, keys) in self.measure(listed).await? {
            queues.insert(slot, keys.into());
        }
        Ok(())
    }

    /// The next batch, from at most `slots_at_once` slots. If only big keys are left, returns one
    /// of them, or `None` if none may move.
    fn next_batch(
        &self,
        slots_at_once: usize,
        queues: &mut KeyQueues,
        big_keys: &mut BigKeys,
    ) -> Option<Batch> {
        let mut usual = queues
            .values()
            .flatten()
            .filter(|key| key.stall_ms.is_none())
            .map(|key| key.bytes)
            .peekable();
        if usual.peek().is_none() {
            return self.next_big_key(queues, big_keys);
        }
        let mut room = slot_chunk::batch_size(usual, self.job.max_latency_ms);
        let mut batch = Batch::default();
        for (&slot, queue) in queues.iter_mut() {
            if batch.keys.len() == slots_at_once || room == 0 {
                break;
            }
            let mut keys = Vec::new();
            let mut kept = VecDeque::new();
            while keys.len() < room
                && let Some(measured) = queue.pop_front()
            {
                if measured.stall_ms.is_some() {
                    kept.push_back(measured);
                } else {
                    batch.sizes.push(measured.bytes);
                    keys.push(measured.key);
                }
            }
            queue.append(&mut kept);
            room -= keys.len();
            if !keys.is_empty() {
                batch.keys.push((slot, keys));
            }
        }
        Some(batch)
    }

    fn next_big_key(&self, queues: &mut KeyQueues, big_keys: &mut BigKeys) -> Option<Batch> {
        let mut unaccepted = Vec::new();
        for (&slot, queue) in queues.iter_mut() {
            for i in 0..queue.len() {
                let Some(big) = queue.get(i).and_then(|key| key.as_big_key(slot)) else { continue };
                if !self.may_move(&big) {
                    unaccepted.push(big);
                } else if let Some(measured) = queue.remove(i) {
                    let keys = vec![(slot, vec![measured.key])];
                    return Some(Batch { keys, sizes: vec![measured.bytes], big: Some(big) });
                }
            }
        }
        big_keys.unaccepted.append(&mut unaccepted);
        None
    }

    /// Migrates a batch, and relists the slots whose queues it empties. The inner error may be
    /// transient.
    async fn send(
        &self,

        mut batch: Batch,
        queues: &KeyQueues,
        big_keys: &mut BigKeys,
    ) -> Result<Result<ListedKeys, Fault>, Fault> {
        let job = self.job;
        let takes_at_most = batch.takes_at_most();
        // The target may take as long for a big key as the source.
        let expected_ms = batch.big.as_ref().map_or(0, |big| big.expected_ms.saturating_mul(2));
        let within_ms = expected_ms.saturating_add(job.standstill.each_ms(batch.keys.len()));
        let keys = batch.keys.iter().flat_map(|(_, keys)| keys);
        let asks_replicas = job.target_replicas.note_sending(keys, batch.bytes());
        let (mut requests, mut emptied) = (Vec::new(), Vec::new());
        for (slot, keys) in std::mem::take(&mut batch.keys) {
            let to = job.target_seen_by_source.clone();
            requests.push(NodeRequest::Migrate { to, keys, within_ms, replace: false });
            if queues.get(&slot).is_none_or(VecDeque::is_empty) {
                requests.push(NodeRequest::ListKeys { slot, at_most: LISTED_OF_A_SLOT });
                emptied.push(slot);
            }
        }
        let migrating = async {
            let began = self.slice.clock.instant();
            let answers = self.migrate(takes_at_most, requests).await;
            (answers, self.slice.clock.since(began))
        };
        let catching_up = async {
            match asks_replicas {
                true => job.target_replicas.catch_up(&job.target, ConnectionPurpose::Bulk).await,
                false => Ok(()),
            }
        };
        let (caught_up, (answers, took)) = Box::pin(join(catching_up, migrating)).await;
        job.target_replicas.note_answered();

        let answers = answers?;
        let (mut failed, mut listed) = (None, ListedKeys::new());
        let mut emptied = emptied.into_iter();
        for answer in answers {
            match answer {
                NodeAnswer::Keys(keys) => listed.extend(emptied.next().map(|slot| (slot, keys))),
                NodeAnswer::Refused { code, message } if code == "IOERR" => {
                    let source = job.source.address();
                    let why = format!(
                        "{source} cannot hand keys over to it, for which it connects to its data port: {message}"
                    );
                    failed = Some(Fault::new(UNREACHABLE, why, job.target.address()));
                }
                answer => job.source.done(answer).map_err(|fault| full_target(job, fault))?,
            }
        }
        if let Some(fault) = failed {
            return Ok(Err(fault));
        }
        self.count(&batch);
        if let Some(key) = batch.big {
            big_keys.moved.push(MovedBigKey {
                key,
                actual_ms: u64::try_from(took.as_millis()).unwrap_or(u64::MAX),
            });
        }
        caught_up?;
        Ok(Ok(listed))
    }

    /// Sends a batch. A frozen source runs it on waking, perhaps long after its replica has moved
    /// the same keys and clients have written to them. So `REPLACE` is used only after the source
    /// has just reported that a key exists on both nodes, in which case clients use its copy.
    async fn migrate(
        &self,
        within: Duration,
        mut requests: Vec<NodeRequest>,
    ) -> Result<Vec<NodeAnswer>, Fault> {
        let (source, purpose) = (&self.job.source, ConnectionPurpose::Bulk);
        let mut answers = source.ask(purpose, within, &requests).await?;
        let timed_out =
            |a: &NodeAnswer| matches!(a, NodeAnswer::Refused { code, .. } if code == "IOERR");
        if !answers.iter().any(is_busy) || answers.iter().any(timed_out) {
            // After a timeout the keys are relisted and resent anyway.
            answers.retain(|answer| !is_busy(answer));
            return Ok(answers);
        }
        self.counters.replaced.store(true, Ordering::Relaxed);
        for request in &mut requests {
            if let NodeRequest::Migrate { replace, .. } = request {
                *replace = true;
            }
        }
        source.ask(purpose, within, &requests).await
    }

    fn count(&self, batch: &Batch) {
        let keys = batch.sizes.len() as u64;
        let counters = self.counters;
        counters.bytes.fetch_add(batch.bytes(), Ordering::Relaxed);
        counters.keys.fetch_add(keys, Ordering::Relaxed);
        let left = counters.keys_left.load(Ordering::Relaxed).saturating_sub(keys);
        counters.keys_left.store(left, Ordering::Relaxed);
    }
}

/// Whether the target has one of the keys already.
fn is_busy(answer: &NodeAnswer) -> bool {
    matches!(answer, NodeAnswer::Refused { message, .. } if message.contains("BUSYKEY"))
}

/// Attributes an `OOM` error to the target: the source only relays it.
fn full_target(job: &Job<'_>, fault: Fault) -> Fault {
    if fault.code != "OOM" {
        return fault;
    }
    let target = job.target.address();
    let why = format!("{target} takes no more keys: {}", fault.message);
    Fault::new(TARGET_FULL, why, target)
}

impl Batch {
    fn bytes(&self) -> u64 {
        self.sizes.iter().copied().fold(0, u64::saturating_add)
    }

    fn takes_at_most(&self) -> Duration {
        takes_at_most(self.big.as_ref().map_or(0, |big| big.expected_ms))
    }
}
