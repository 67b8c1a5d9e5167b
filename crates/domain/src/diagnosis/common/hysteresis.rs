//! Hysteresis for a rule that tracks many items: each is confirmed once it has shown at every look
//! for a while, and dropped once it has been absent as long.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a change must persist; enough for gossip to spread.
const LASTS: Duration = Duration::from_secs(1);

/// The confirmed items, and pending changes to them.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Hysteresis<T> {
    counts: BTreeSet<T>,
    /// Items that are confirmed but not seen, or seen but not confirmed, and since when.
    turning: BTreeMap<T, Duration>,
}

impl<T: Ord + Clone> Hysteresis<T> {
    /// Resumes from previously confirmed items.
    #[must_use]
    pub fn resume(counts: BTreeSet<T>) -> Self {
        Self { counts, turning: BTreeMap::new() }
    }

    /// Records a look at the monotonic time `at`. Returns the confirmed items.
    pub fn note(&mut self, at: Duration, seen: &BTreeSet<T>) -> &BTreeSet<T> {
        let turned = |t: &&T| seen.contains(t) != self.counts.contains(t);
        let turned: BTreeSet<T> = seen.union(&self.counts).filter(turned).cloned().collect();
        self.turning.retain(|t, _| turned.contains(t));
        for it in turned {
            let since = *self.turning.entry(it.clone()).or_insert(at);
            if at.saturating_sub(since) >= LASTS {
                self.turning.remove(&it);
                if !self.counts.remove(&it) {
                    self.counts.insert(it);
                }
            }
        }
        &self.counts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(confirmed: &mut Hysteresis<char>, ms: u64, seen: &str) -> String {
        confirmed.note(Duration::from_millis(ms), &seen.chars().collect()).iter().collect()
    }

    #[test]
    fn what_lasts_counts_and_what_flaps_does_not() {
        let mut confirmed = Hysteresis::resume(BTreeSet::new());
        assert_eq!(at(&mut confirmed, 0, "a"), "");
        assert_eq!(at(&mut confirmed, 250, "ab"), "");
        assert_eq!(at(&mut confirmed, 999, "a"), "");
        assert_eq!(at(&mut confirmed, 1000, "ab"), "a", "b began anew");
        assert_eq!(at(&mut confirmed, 1500, "b"), "a");
        assert_eq!(at(&mut confirmed, 2000, "b"), "ab");
        assert_eq!(at(&mut confirmed, 2400, "ab"), "ab", "a came back in time");
        assert_eq!(at(&mut confirmed, 3000, ""), "ab");
        assert_eq!(at(&mut confirmed, 4000, ""), "");
    }
}
