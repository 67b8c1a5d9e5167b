//! Counts the writes to each key in one shard's replication stream.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::time::{Duration, Instant};

use reeve_domain::model::key_report::{HotKey, SlotShare};

use super::names::{kept, shown};
use super::slots::BySlot;
use crate::Result;
use crate::resp::{number, upper};
use crate::stream::Stream;

/// With more keys than this, the colder half is forgotten.
const REMEMBERED: usize = 20_000;

pub struct Writes {
    /// Each key's count and slot.
    counts: HashMap<Vec<u8>, (u64, Option<u16>)>,
    slots: BySlot,
    time: Duration,
}

/// The keys that a replicated command changes.
fn written<'a>(words: &[&'a [u8]]) -> impl Iterator<Item = &'a [u8]> {
    let (first, step, most) = match upper(words[0]).as_str() {
        "SELECT" | "SWAPDB" | "FLUSHALL" | "FLUSHDB" | "PING" | "REPLCONF" | "PUBLISH"
        | "SPUBLISH" | "SCRIPT" | "FUNCTION" | "CLUSTER" | "TRIMSLOTS" => (1, 1, 0),
        "DEL" | "UNLINK" => (1, 1, usize::MAX),
        "MSET" | "MSETNX" => (1, 2, usize::MAX),
        "MSETEX" => (2, 2, words.get(1).and_then(|count| number(count)).unwrap_or(0)),
        "EVAL" | "EVALSHA" => (3, 1, words.get(2).and_then(|count| number(count)).unwrap_or(0)),
        "RENAME" | "RENAMENX" | "SMOVE" | "LMOVE" | "RPOPLPUSH" => (1, 1, 2),
        "XGROUP" | "BITOP" | "COPY" | "PFDEBUG" => (2, 1, 1),
        _ => (1, 1, 1),
    };
    words.iter().copied().skip(first).step_by(step).take(most)
}

impl Writes {
    pub fn watch(mut stream: Stream, time: Duration, is_cluster: bool) -> Result<Self> {
        let mut writes = Self { counts: HashMap::new(), slots: BySlot::new(is_cluster), time };
        let mut count = |words: &[&[u8]], _| {
            written(words).for_each(|key| writes.add(key));
            Ok(())
        };
        let begun = Instant::now();
        while let Some(left) = time.checked_sub(begun.elapsed()).filter(|left| !left.is_zero()) {
            stream.read(left, u64::MAX, &mut count)?;
        }
        // What has arrived in time counts, however far behind the counting is.
        let end = stream.received();
        while stream.read(Duration::ZERO, end, &mut count)? {}
        Ok(writes)
    }

    fn add(&mut self, key: &[u8]) {
        let slot = self.slots.add(key, 1);
        if let Some((count, _)) = self.counts.get_mut(kept(key)) {
            return *count += 1;
        }
        if self.counts.len() == REMEMBERED {
            let mut all: Vec<_> = self.counts.drain().collect();
            all.select_nth_unstable_by_key(REMEMBERED / 2, |(_, (count, _))| Reverse(*count));
            self.counts.extend(all.into_iter().take(REMEMBERED / 2));
        }
        self.counts.insert(kept(key).to_vec(), (1, slot));
    }

    #[must_use]
    pub fn busiest_slot(&self) -> Option<SlotShare> {
        self.slots.largest()
    }

    /// The hottest first.
    #[must_use]
    pub fn hottest(&self, shard: u16, most: usize) -> Vec<HotKey> {
        let mut all: Vec<_> = self.counts.iter().collect();
        all.sort_by_key(|(key, (count, _))| (Reverse(*count), *key));
        let hot = |(key, (count, slot)): (&Vec<u8>, &(u64, Option<u16>))| HotKey {
            key: shown(key),
            per_second: *count as f64 / self.time.as_secs_f64(),
            of: "writes".to_owned(),
            shard,
            slot: *slot,
        };
        all.into_iter().take(most).map(hot).collect()
    }
}
