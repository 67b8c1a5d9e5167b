//! Opens slots, has their keys moved, and closes them.
//!
//! This order keeps data safe, wherever the move is interrupted:
//!
//! 1. Each slot is set to `IMPORTING` on the target, and only then to `MIGRATING` on the source.
//!    Otherwise clients would be redirected to a node that redirects them back.
//! 2. Keys are migrated until the source lists none. It no longer accepts new keys in the slot.
//! 3. Once the target's replicas have the keys, the slot is assigned (`NODE`) on the target first, with a
//!    higher epoch that convinces all other nodes. The source would drop any keys it still had at that point.
//!
//! The move can stop between any two batches. Slots left open are marked, and are handled first
//! when the move resumes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::Ordering;

use futures::future::{join_all, join3};

use super::batches::SLOTS_LISTED_AT_ONCE;
use super::job::{BigKeys, Counters, Job, SHORT, TimeSlice};
use super::key_mover::{KeyMover, KeyQueues};
use crate::domain::execution::node_requests::{
    ConnectionPurpose, NodeAnswer, NodeRequest, SlotState,
};
use crate::domain::execution::{slot_announcement, slot_chunk};
use crate::domain::model::fault::{Fault, KEYS_LEFT_BEHIND};
use crate::domain::model::slot::SlotSet;
use crate::domain::model::slot_moves::BigKey;
use crate::engine::keeper::executors::node_client::NodeClient;

/// Short requests per pipeline. The server answers all of them before serving other clients.
const ASKED_AT_ONCE: usize = 400;
/// Moves slots for as long as the time slice lasts.
pub async fn run(
    job: &Job<'_>,
    slice: &TimeSlice<'_>,
    counters: &Counters,
    big_keys: &mut BigKeys,
) -> Result<(), Fault> {
    let announces_together = job.announces_together && may_use_transactions(job).await?;
    // Skip the timing if no replica has to confirm: a busy machine must not look like a distant
    // replica.
    let may_be_slow =
        |confirms: bool| if confirms { OnceLock::new() } else { OnceLock::from(false) };
    let source_confirms_slowly = may_be_slow(job.source_asks_replicas);
    let target_confirms_slowly = may_be_slow(job.target_asks_replicas);
    let keys = KeyMover { job, slice, counters, source_confirms_slowly, target_confirms_slowly };
    SlotMover { keys: &keys, job, announces_together }.run(big_keys).await
}

/// Whether the login may use `MULTI` on the target.
async fn may_use_transactions(job: &Job<'_>) -> Result<bool, Fault> {
    let request = [NodeRequest::TryTransaction];
    let answers = job.target.ask(ConnectionPurpose::Control, SHORT, &request).await?;
    Ok(answers == [NodeAnswer::Done])
}

struct SlotMover<'a> {
    keys: &'a KeyMover<'a>,
    job: &'a Job<'a>,
    announces_together: bool,
}

/// The slots that are left to move.
struct SlotsLeft {
    /// How many keys each holds.
    keys: BTreeMap<u16, u64>,
    /// Those that are half-way already.
    open: BTreeSet<u16>,
    /// Those with big keys move alone, and as soon as they are found: the next time slice would have to find them again.
    with_big_keys: Vec<u16>,
}

/// Slots that are to be opened together.
struct NextSlots {
    slots: Vec<u16>,
    /// The slots whose keys must be inspected before opening.
    unknown: Vec<u16>,
}

/// Slots that are open together.
#[derive(Default)]
struct OpenSlots {
    slots: Vec<u16>,
    queues: KeyQueues,
    /// Slots that were not opened, since they have big keys.
    with_big_keys: Vec<u16>,
    /// Big keys that may not move. Their slots were not opened and stay where they are.
    unaccepted: Vec<BigKey>,
}

impl SlotsLeft {
    /// The next slots to open. Slots that are already open skip the inspection of their keys.
    fn next(&mut self) -> Option<NextSlots> {
        if let Some(slot) = self.with_big_keys.pop() {
            return Some(NextSlots { slots: vec![slot], unknown: vec![] });
        }
        let slots = slot_chunk::next(&self.keys, &self.open);
        if slots.is_empty() {
            return None;
        }
        let mut unknown = Vec::new();
        for slot in &slots {
            let keys = self.keys.remove(slot);
            if !self.open.remove(slot) && keys.is_some_and(|keys| keys > 0) {
                unknown.push(*slot);
            }
        }
        Some(NextSlots { slots, unknown })
    }
}

impl SlotMover<'_> {
    /// While the keys of some slots go over, the next slots are opened and the ones before are
    /// closed, so that the servers need not wait for that.
    async fn run(&self, big_keys: &mut BigKeys) -> Result<(), Fault> {
        let (keys, open) = (self.count_keys().await?, self.job.open.clone());
        let is_stranded =
            |(slot, count): &(&u16, &u64)| **count > 0 && self.job.given_away.contains(**slot);
        let stranded: Vec<u16> = keys.iter().filter(is_stranded).map(|(slot, _)| *slot).collect();
        if !stranded.is_empty() {
            return self.reopen_as_importing(&stranded).await;
        }
        self.refuse_keys_elsewhere().await?;
        // All at once: the target refuses every key while it knows no owner for one of them.
        self.start_moving(&self.job.inherited().collect::<Vec<_>>()).await?;
        let mut left = SlotsLeft { keys, open, with_big_keys: vec![] };
        let (mut opened, mut emptied) = (OpenSlots::default(), Vec::new());
        loop {
            left.with_big_keys.append(&mut opened.with_big_keys);
            big_keys.unaccepted.append(&mut opened.unaccepted);
            let next = if self.may_open() { left.next() } else { None };
            if opened.slots.is_empty() && next.is_none() {
                return self.close(&emptied).await;
            }
            let moving = self.keys.move_keys(opened.slots, opened.queues, big_keys);
            let (moved, next, closed) = join3(moving, self.open(next), self.close(&emptied)).await;
            closed?;
            (emptied, opened) = (moved?, next?);
            // Finding only slots with big keys must not use up the time for moving one of them.
            if !opened.slots.is_empty() || opened.with_big_keys.is_empty() {
                self.keys.slice.start();
            }
        }
    }

    /// The source holds keys of unserved slots, left by an unfinished move to it. Setting the slots
    /// to `IMPORTING` again makes the next pass finish that move first.
    async fn reopen_as_importing(&self, slots: &[u16]) -> Result<(), Fault> {
        let Job { source, target, open, .. } = self.job;
        if let Some(slot) = slots.iter().find(|slot| open.contains(slot)) {
            let why =
                format!("{} holds keys of slot {slot}, which it has given away", source.address());
            return Err(Fault::new(KEYS_LEFT_BEHIND, why, source.address()));
        }
        let requests = set_slots(slots, &SlotState::Importing(target.identity.clone()));
        let answers = self.keys.ask_confirmed(source, &requests).await?;
        answers.into_iter().try_for_each(|answer| source.done(answer))
    }

    /// A third node may hold the keys of an unserved slot. Assigning the slot to the target would
    /// lose them silently.
    async fn refuse_keys_elsewhere(&self) -> Result<(), Fault> {
        let unserved = self.job.given_away.intersection(&self.job.slots);
        for node in &self.job.others {
            let counts = self.count_keys_at(node, &unserved).await?;
            if let Some((slot, count)) = counts.into_iter().find(|(_, count)| *count > 0) {
                let address = node.address();
                let why =
                    format!("{address} holds keys of slot {slot} ({count}), which nobody serves");
                return Err(Fault::new(KEYS_LEFT_BEHIND, why, address));
            }
        }
        Ok(())
    }

    /// Whether more slots may be opened.
    fn may_open(&self) -> bool {
        let taken = self.keys.counters.bytes.load(Ordering::Relaxed);
        self.keys.slice.may_begin(SHORT) && self.job.room.is_none_or(|room| taken <= room)
    }

    /// How many keys the source holds in each slot.
    async fn count_keys(&self) -> Result<BTreeMap<u16, u64>, Fault> {
        let counts = self.count_keys_at(&self.job.source, &self.job.slots).await?;
        let all = counts.values().fold(0u64, |sum, n| sum.saturating_add(*n));
        self.keys.counters.keys_left.store(all, Ordering::Relaxed);
        Ok(counts)
    }

    async fn count_keys_at(
        &self,
        node: &NodeClient<'_>,
        slots: &SlotSet,
    ) -> Result<BTreeMap<u16, u64>, Fault> {
        let slots: Vec<u16> = slots.iter().collect();
        let mut counts = BTreeMap::new();
        for some in slots.chunks(ASKED_AT_ONCE) {
            let requests: Vec<NodeRequest> =
                some.iter().map(|&slot| NodeRequest::CountKeys { slot }).collect();
            for (slot, answer) in some.iter().zip(self.keys.ask(node, &requests).await?) {
                counts.insert(*slot, node.number(answer)?);
            }
        }
        Ok(counts)
    }

    /// Inspects the slots' keys, then opens the slots. A slot with a big key is deferred or stays
    /// closed. The keys already listed move first; later writes appear in the next listing.
    async fn open(&self, next: Option<NextSlots>) -> Result<OpenSlots, Fault> {
        let Some(NextSlots { slots, unknown }) = next else { return Ok(OpenSlots::default()) };
        let mut opened = OpenSlots { slots, ..OpenSlots::default() };
        self.look_at_keys(&unknown, &mut opened).await?;
        let moving = self.start_moving(&opened.slots).await?;
        // Slots that the target already owned go first, since the last slot announces all of them
        // to the other nodes.
        opened.slots.sort_by_key(|slot| moving.contains(slot));
        opened.queues.retain(|slot, queue| !queue.is_empty() && moving.contains(slot));
        let unlisted = moving.iter().filter(|slot| !opened.queues.contains_key(slot));
        // These held no key a moment ago, or are few.
        let unlisted: Vec<u16> = unlisted.copied().collect();
        let listed = self.keys.list(&unlisted, ASKED_AT_ONCE).await?;
        self.keys.queue(listed, &mut opened.queues).await?;
        Ok(opened)
    }

    /// Queues the keys of slots that are still closed, and takes out the slots that have big ones.
    async fn look_at_keys(&self, slots: &[u16], opened: &mut OpenSlots) -> Result<(), Fault> {
        for (slot, keys) in
            self.keys.measure(self.keys.list(slots, SLOTS_LISTED_AT_ONCE).await?).await?
        {
            let big: Vec<BigKey> = keys.iter().filter_map(|key| key.as_big_key(slot)).collect();
            if big.is_empty() {
                opened.queues.insert(slot, keys.into());
                continue;
            }
            opened.slots.retain(|s| *s != slot);
            let unaccepted: Vec<BigKey> =
                big.into_iter().filter(|big| !self.keys.may_move(big)).collect();
            if unaccepted.is_empty() {
                opened.with_big_keys.push(slot);
            }
            opened.unaccepted.extend(unaccepted);
        }
        Ok(())
    }

    /// Sets the slots to `IMPORTING` on the target and `MIGRATING` on the source. The source then
    /// accepts no new keys in them, so only a later listing can prove a slot empty. Returns the
    /// opened slots; the target already owned the others, or the source had given them away.
    async fn start_moving(&self, slots: &[u16]) -> Result<Vec<u16>, Fault> {
        let Job { source, target, .. } = self.job;
        self.introduce_source(slots).await?;
        let importing = SlotState::Importing(source.identity.clone());
        let requests = set_slots(slots, &importing);
        let mut moving = Vec::new();
        for (&slot, answer) in slots.iter().zip(self.keys.ask_confirmed(target, &requests).await?) {
            match answer {
                // The slot was moved before, but not closed everywhere.
                NodeAnswer::Refused { message, .. } if message.contains("already the owner") => {}
                answer => {
                    target.done(answer)?;
                    moving.push(slot);
                }
            }
        }
        let migrating = SlotState::Migrating(target.identity.clone());
        let requests = set_slots(&moving, &migrating);
        let answers = self.keys.ask_confirmed(source, &requests).await?;
        let mut opened = Vec::new();
        for (slot, answer) in moving.into_iter().zip(answers) {
            match answer {
                // The slot was closed on the source first. The count showed no keys left there.
                NodeAnswer::Refused { message, .. }
                    if self.job.given_away.contains(slot) && message.contains("not the owner") => {}
                answer => {
                    source.done(answer)?;
                    opened.push(slot);
                }
            }
        }
        Ok(opened)
    }

    /// After a failover of the source, a target that was importing from the old source considers
    /// those slots unassigned. Before Valkey 8 it then serves nothing and refuses their keys, until
    /// it is told their owner.
    async fn introduce_source(&self, slots: &[u16]) -> Result<(), Fault> {
        let Job { source, target, unknown_to_target, .. } = self.job;
        let unknown: Vec<u16> =
            slots.iter().filter(|slot| unknown_to_target.contains(slot)).copied().collect();
        let requests = set_slots(&unknown, &SlotState::Node(source.identity.clone()));
        for answer in self.keys.ask_confirmed(target, &requests).await? {
            target.done(answer)?;
        }
        Ok(())
    }

    /// Gives slots without keys to the target: there first, then everywhere.
    async fn close(&self, slots: &[u16]) -> Result<(), Fault> {
        if slots.is_empty() {
            return Ok(());
        }
        let Job { source, target, target_replicas, others, .. } = self.job;
        if target_replicas.may_lack_keys() {
            Box::pin(target_replicas.catch_up(target, ConnectionPurpose::Control)).await?;
        }
        let taken = slot_announcement::requests(slots, &target.identity, self.announces_together);
        let mut answers = self.keys.ask_confirmed(target, &taken).await?;
        // A node that is out of memory refuses to queue commands, which aborts the transaction.
        let is_full =
            |a: &NodeAnswer| matches!(a, NodeAnswer::Refused { code, .. } if code == "OOM");
        if answers.iter().any(is_full) {
            let each = slot_announcement::requests(slots, &target.identity, false);
            answers = self.keys.ask_confirmed(target, &each).await?;
        }
        for answer in answers {
            target.done(answer)?;
        }
        let requests = set_slots(slots, &SlotState::Node(target.identity.clone()));
        for answer in self.keys.ask_confirmed(source, &requests).await? {
            match answer {
                // The source gave away its last slot and is already a replica of the new owner.
                NodeAnswer::Refused { message, .. }
                    if self.job.empties_source && message.contains("SETSLOT only with") => {}
                NodeAnswer::Refused { message, .. } if message.contains("still hold keys") => {
                    return Err(Fault::new(KEYS_LEFT_BEHIND, message, source.address()));
                }
                answer => source.done(answer)?,
            }
        }
        // The others would learn it from gossip. Told now, they send clients to the right node at
        // once.
        let requests = &requests;
        let tell = |node| async move { drop(self.keys.ask(node, requests).await) };
        join_all(others.iter().map(tell)).await;
        self.keys.counters.slots.fetch_add(slots.len() as u64, Ordering::Relaxed);
        Ok(())
    }
}

fn set_slots(slots: &[u16], state: &SlotState) -> Vec<NodeRequest> {
    slots.iter().map(|&slot| NodeRequest::SetSlot { slot, state: state.clone() }).collect()
}
