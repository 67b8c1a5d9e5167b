//! The writes of a drill's client, and the evaluation of their replies.
//!
//! It writes ascending numbers to some thousand keys in turn. Each write returns what the key held before, and the keys
//! are read at the end: a number that was acknowledged and is neither there nor followed by a later one is a lost write.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::model::{DrillMeasured, SlotSet, key_slot};

/// Keys are reused after this many writes, which is more than can be lost in half a minute.
pub const KEYS: u64 = 6_000;
/// The keys expire in case Reeve cannot delete them.
const EXPIRE_SECONDS: &str = "600";

/// The keys, all in one slot of the shard under test.
#[derive(Debug, Clone)]
pub struct DrillKeys {
    prefix: String,
}

impl DrillKeys {
    /// Keys that hash to one of `slots`, or to any slot if the set is empty, as outside cluster
    /// mode.
    #[must_use]
    pub fn within(slots: &SlotSet) -> Self {
        let prefix = |n: u32| format!("reeve:drill:{{{n}}}:");
        let fits = |n: &u32| slots.is_empty() || slots.contains(key_slot(prefix(*n).as_bytes()));
        Self { prefix: prefix((0..1_000_000).find(fits).unwrap_or_default()) }
    }

    #[must_use]
    pub fn name(&self, number: u64) -> String {
        format!("{}{}", self.prefix, number % KEYS)
    }

    /// One number for each key written up to write `last`. Includes unanswered writes, since a
    /// frozen node executes them later.
    #[must_use]
    pub fn written(last: u64) -> Vec<u64> {
        (0..KEYS.min(last.saturating_add(1))).collect()
    }

    /// The command that writes a number, and returns what its key held.
    #[must_use]
    pub fn write(&self, number: u64) -> Vec<String> {
        let words = ["SET", &self.name(number), &number.to_string(), "EX", EXPIRE_SECONDS, "GET"];
        words.map(str::to_owned).to_vec()
    }
}

/// The results of the writes so far. Times are relative to the first write.
#[derive(Debug, Default)]
pub struct DrillWrites {
    /// The last number that was acknowledged, by key.
    acknowledged: BTreeMap<u64, u64>,
    writes: u64,
    errors: BTreeMap<String, u64>,
    lost: u64,
    last: Duration,
    longest: Duration,
}

impl DrillWrites {
    /// A write was acknowledged; `before` is what its key held.
    pub fn acknowledge(&mut self, number: u64, before: Option<&str>, now: Duration) {
        self.read(number, before);
        self.acknowledged.insert(number % KEYS, number);
        self.writes += 1;
        self.pass(now);
        self.last = now;
    }

    pub fn fail(&mut self, error: &str) {
        *self.errors.entry(error.to_owned()).or_default() += 1;
    }

    /// Compares what the key of a number holds with what was acknowledged. A write that was not acknowledged may have
    /// been carried out all the same.
    pub fn read(&mut self, number: u64, held: Option<&str>) {
        let held = held.and_then(|held| held.parse::<u64>().ok()).unwrap_or_default();
        let last = self.acknowledged.get(&(number % KEYS));
        self.lost += u64::from(last.is_some_and(|last| held < *last));
    }

    /// Extends the current gap between acknowledged writes to `now`.
    pub fn pass(&mut self, now: Duration) {
        self.longest = self.longest.max(now.saturating_sub(self.last));
    }

    /// The figures; `is_read` is whether all keys could be read at the end.
    #[must_use]
    pub fn measured(self, is_read: bool) -> DrillMeasured {
        DrillMeasured {
            unavailable_ms: u64::try_from(self.longest.as_millis()).unwrap_or(u64::MAX),
            writes: self.writes,
            errors: self.errors,
            lost_writes: is_read.then_some(self.lost),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    #[test]
    fn all_keys_lie_in_one_slot_of_the_shard() {
        let slots: SlotSet = "16000-16100".parse().unwrap();
        let keys = DrillKeys::within(&slots);
        let slot = |number| key_slot(keys.name(number).as_bytes());
        assert!(slots.contains(slot(1)) && slot(1) == slot(4_711), "{keys:?}");
        assert_eq!(DrillKeys::within(&SlotSet::empty()).name(KEYS + 7), "reeve:drill:{0}:7");
    }

    #[test]
    fn the_longest_time_without_a_write_counts() {
        let mut writes = DrillWrites::default();
        for (number, ms) in [(1, 5), (2, 10), (3, 250), (4, 255)] {
            writes.acknowledge(number, None, at(ms));
        }
        writes.fail("READONLY");
        let measured = writes.measured(true);
        assert_eq!(
            (measured.unavailable_ms, measured.writes, measured.lost_writes),
            (240, 4, Some(0))
        );
        assert_eq!(measured.errors, [("READONLY".to_owned(), 1)].into());
    }

    #[test]
    fn a_number_that_is_gone_was_lost() {
        let mut writes = DrillWrites::default();
        writes.acknowledge(1, None, at(1));
        writes.acknowledge(2, None, at(2));
        writes.acknowledge(3, None, at(3));
        // An older number is there instead of the first, and nothing instead of the second. In the place of the third
        // is one that was not acknowledged.
        writes.acknowledge(1 + KEYS, Some("0"), at(4));
        writes.read(2, None);
        writes.read(3, Some(&(3 + KEYS).to_string()));
        assert_eq!(writes.measured(true).lost_writes, Some(2));
    }
}
