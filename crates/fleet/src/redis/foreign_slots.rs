//! Counts the keys that a cluster primary holds in slots it does not own. No single command reports
//! that, so the slots are swept, some per look.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use redis::Value;

use super::errors::is_forbidden;
use reeve_domain::model::slot::{SLOTS, SlotSet};
use reeve_domain::observed::cluster::view::ClusterView;

/// Maximum number of slots swept per look. That takes a server about a millisecond.
const AT_ONCE: usize = 1000;
/// Maximum number of slots known to have keys that are recounted each time.
const RECOUNTED: usize = 200;
/// Minimum interval between counts; looks in between count nothing.
const COUNT_EVERY: Duration = Duration::from_millis(400);
/// A migration may start and be abandoned between two looks, so the sweep repeats this often.
const SWEEP_EVERY: Duration = Duration::from_mins(10);
/// Replaces `SWEEP_EVERY` while the node has counted no command of a migration.
const SWEEP_UNTOUCHED_EVERY: Duration = Duration::from_hours(24);

/// What one connection has counted.
#[derive(Default)]
pub(super) struct ForeignSlots(Mutex<Sweep>);

#[derive(Default)]
struct Sweep {
    /// When the last sweep began, and which slots the node owned or had half-way then.
    began: Option<(Instant, SlotSet)>,
    /// See [`super::signs::arrivals`]; as it was then.
    arrivals: Option<u64>,
    left: SlotSet,
    counted_at: Option<Instant>,
    keys: BTreeMap<u16, u64>,
    /// Whether any sweep has come to its end.
    has_ended: bool,
    /// Whether the login was denied the command, which is then not sent again.
    is_refused: bool,
}

impl Sweep {
    /// The slots to count now.
    fn due(&mut self, view: &ClusterView, arrivals: Option<u64>) -> Vec<u16> {
        let is_untouched = arrivals.is_some() && arrivals == self.arrivals;
        let every = if is_untouched { SWEEP_UNTOUCHED_EVERY } else { SWEEP_EVERY };
        let open: SlotSet = view.open.iter().map(|open| open.slot).collect();
        let own = view.my_slots().union(&open);
        let is_current = |(at, then): &(Instant, SlotSet)| {
            *then == own && (!self.left.is_empty() || at.elapsed() < every)
        };
        if !self.began.as_ref().is_some_and(is_current) {
            // Slots that it imports count too: their source may have forgotten the move.
            self.left = view.my_slots().complement();
            self.keys.retain(|slot, _| self.left.contains(*slot));
            self.began = Some((Instant::now(), own));
            self.arrivals = arrivals;
        }
        // Start with one slot, to test the permission. After that, count fewer slots in a large
        // cluster, which has more primaries to ask.
        let many = match self.counted_at {
            None => 1,
            Some(at) if at.elapsed() < COUNT_EVERY => return vec![],
            Some(_) => (usize::from(SLOTS) / view.peers.len().max(1)).clamp(1, AT_ONCE),
        };
        self.keys.keys().copied().take(RECOUNTED).chain(self.left.iter().take(many)).collect()
    }

    fn note(&mut self, slots: &[u16], answers: &[Value]) {
        for (slot, answer) in slots.iter().zip(answers) {
            self.is_refused |= is_forbidden(answer);
            match answer {
                Value::Int(keys @ 1..) => self.keys.insert(*slot, keys.unsigned_abs()),
                _ => self.keys.remove(slot),
            };
        }
        self.left = self.left.difference(&slots.iter().copied().collect());
        self.counted_at = Some(Instant::now());
    }
}

impl ForeignSlots {
    /// Continues the sweep of a working connection that is being replaced, which happens often
    /// while a certificate is about to expire.
    pub fn go_on_from(&self, old: &Self) {
        let sweep = std::mem::take(&mut *old.lock());
        if !sweep.is_refused {
            *self.lock() = sweep;
        }
    }

    /// The slots to count now. `keys` is how many the node has in all.
    pub fn due(&self, view: &ClusterView, keys: u64, arrivals: Option<u64>) -> Vec<u16> {
        let mut sweep = self.lock();
        if keys == 0 || sweep.is_refused {
            *sweep = Sweep { is_refused: sweep.is_refused, has_ended: true, ..Sweep::default() };
            return vec![];
        }
        sweep.due(view, arrivals)
    }

    /// Records the replies for these slots. Returns the key count of each non-empty foreign slot;
    /// `None` until a key is found or a sweep completes.
    pub fn note(&self, slots: &[u16], answers: &[Value]) -> Option<BTreeMap<u16, u64>> {
        let mut sweep = self.lock();
        if !slots.is_empty() {
            sweep.note(slots, answers);
        }
        sweep.has_ended |= sweep.left.is_empty();
        (sweep.has_ended || !sweep.keys.is_empty()).then(|| sweep.keys.clone())
    }

    fn lock(&self) -> MutexGuard<'_, Sweep> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(super) fn questions(slots: &[u16]) -> redis::Pipeline {
    let mut batch = redis::pipe();
    slots.iter().for_each(|slot| _ = batch.cmd("CLUSTER").arg("COUNTKEYSINSLOT").arg(slot));
    batch
}
