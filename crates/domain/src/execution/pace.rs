//! Sizes batches of keys so that each takes less than the allowed client latency.
//!
//! A server runs all `MIGRATE`s of a batch before it serves other clients, so the batch's total
//! cost counts. Key costs are learned from batch times. Measured on Redis 7.0 over loopback: 100 µs
//! per slot, since each needs its own `MIGRATE`, 6 µs per key and 30 µs per KiB.

use std::time::Duration;

use super::batch_cost::BatchCost;

const SLOT_US: f64 = 100.0;
const KEY_US: f64 = 6.0;
const KIB_US: f64 = 30.0;
/// Pairs of a maximum key count and the fraction of the allowed latency that such a batch aims for.
/// The fraction is small, since the target processes the same batches, and a redirected client may
/// wait at both nodes and for a CPU. But source and target only work in parallel on several keys,
/// which justifies a longer batch if keys are large.
const AIMS: [(usize, f64); 3] = [(2, 0.42), (12, 0.2), (usize::MAX, 0.14)];
/// Backoff stops at this fraction of the aim: below it, the batch is not what is slow.
const LEAST: f64 = 0.05;
/// The minimum time budget of a batch.
const LEAST_US: f64 = 200.0;
/// Every second batch gets this fraction of the budget: only batches of different sizes reveal the
/// cost of keys.
const SMALLER: f64 = 0.7;
/// A late ping cuts the budget by a fifth, and a hundred prompt ones restore it. So the pace
/// settles at 1% late pings, but not below a third of the budget: at that point the batch is not
/// what delays clients.
const AFTER_LATE_PING: f64 = 0.8;
const AFTER_PROMPT_PING: f64 = 1.00225;
const SLOWEST: f64 = 1.0 / 3.0;

/// Controls the batch size, which grows by a quarter and backs off by half. Additive increase would
/// recover too slowly.
#[derive(Debug, Clone, PartialEq)]
pub struct Pace {
    limit_us: f64,
    /// Between [`LEAST`] and 1.
    factor: f64,
    cost: BatchCost,
    is_smaller: bool,
    /// The fraction of the budget left after late pings, between [`SLOWEST`] and 1.
    speed: f64,
}

impl Pace {
    #[must_use]
    pub fn new(max_latency_ms: u64) -> Self {
        let limit_us = u32::try_from(max_latency_ms.max(1)).map_or(f64::MAX, f64::from) * 1000.0;
        Self { limit_us, factor: 0.5, cost: BatchCost::default(), is_smaller: false, speed: 1.0 }
    }

    /// The pace for resuming a move after a look. Key costs are relearned: a load spike may have
    /// made batches too small to ever reveal a lower cost.
    #[must_use]
    pub fn resumed(self) -> Self {
        Self { cost: BatchCost::default(), ..self }
    }

    /// How many of these keys, each given by its slot and its size in bytes, go in the next batch:
    /// at least one.
    #[must_use]
    pub fn batch_size(&self, keys: impl IntoIterator<Item = (u16, u64)>) -> usize {
        // With a high fixed cost per batch, as on a busy machine, fewer batches delay clients less.
        let min_budget_us = (self.cost.fixed_us / 3.0).min(self.limit_us / 2.0);
        let part = if self.is_smaller { SMALLER } else { 1.0 };
        let room = |aim: f64| {
            let room = (self.limit_us * aim * self.factor * self.speed).max(min_budget_us);
            (room / self.cost.scale).max(LEAST_US)
        };
        let rooms =
            AIMS.map(|(keys, aim)| (keys, room(aim) * if keys == usize::MAX { part } else { 1.0 }));
        let fits = |(before, sum): &(usize, f64)| {
            rooms.iter().any(|(keys, room)| before < keys && sum <= room)
        };
        sums(keys).enumerate().take_while(fits).count().max(1)
    }

    /// Records how long a batch of these keys took.
    pub fn batch_took(&mut self, keys: impl IntoIterator<Item = (u16, u64)>, wall: Duration) {
        let usual_us = sums(keys).last().unwrap_or(0.0);
        self.cost.learn(usual_us, wall.as_secs_f64() * 1e6);
        self.is_smaller = !self.is_smaller;
        if self.cost.scale * usual_us > self.limit_us {
            self.back_off();
        } else {
            self.factor = (self.factor * 1.25).min(1.0);
        }
    }

    /// Records the latency of a ping on another connection, which is what clients experience.
    pub fn ping_waited(&mut self, wait: Duration) {
        let is_late = wait.as_secs_f64() * 1e6 > self.limit_us;
        let change = if is_late { AFTER_LATE_PING } else { AFTER_PROMPT_PING };
        self.speed = (self.speed * change).clamp(SLOWEST, 1.0);
    }

    /// Whether batches are less than half of their size because clients waited too long.
    #[must_use]
    pub fn is_slowed_down(&self) -> bool {
        self.speed < 0.5
    }

    fn back_off(&mut self) {
        self.factor = (self.factor / 2.0).max(LEAST);
    }
}

/// The cumulative costs of the keys.
fn sums(keys: impl IntoIterator<Item = (u16, u64)>) -> impl Iterator<Item = f64> {
    let mut last = None;
    let mut sum = 0.0;
    keys.into_iter().map(move |(slot, bytes)| {
        #[expect(clippy::cast_precision_loss, reason = "sizes are far below 2^52")]
        let size = KEY_US + bytes as f64 / 1024.0 * KIB_US;
        let call = if last.replace(slot) == Some(slot) { 0.0 } else { SLOT_US };
        sum += call + size;
        sum
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// So many small keys, all of one slot.
    fn keys(n: usize) -> impl Iterator<Item = (u16, u64)> {
        std::iter::repeat_n((1, 100), n)
    }

    fn batch(pace: &Pace) -> usize {
        pace.batch_size(keys(100_000))
    }

    fn wall(keys: usize) -> Duration {
        Duration::from_micros(100 + 9 * keys as u64)
    }

    /// Small keys on a server that takes what was measured.
    fn settled(max_latency_ms: u64) -> Pace {
        let mut pace = Pace::new(max_latency_ms);
        for _ in 0..50 {
            let n = batch(&pace);
            pace.batch_took(keys(n), wall(n));
        }
        pace
    }

    #[test]
    fn a_batch_stays_below_what_clients_may_wait() {
        for limit in [1, 5, 20] {
            let took = wall(batch(&settled(limit)));
            let limit = Duration::from_millis(limit);
            assert!(took <= limit / 2 && took >= limit / 8, "{limit:?}: {took:?}");
        }
    }

    #[test]
    fn few_keys_of_many_slots_cost_more_than_many_of_few() {
        let pace = settled(5);
        let sparse = pace.batch_size((0..1000).flat_map(|slot| [(slot, 100); 10]));
        assert!(sparse * 3 / 2 < batch(&pace), "{sparse}");
    }

    /// The mean size of the last ten of so many batches.
    fn after(pace: &mut Pace, batches: u32, wall: impl Fn(usize) -> Duration) -> usize {
        let mut sizes = Vec::new();
        for _ in 0..batches {
            let n = batch(pace);
            pace.batch_took(keys(n), wall(n));
            sizes.push(n);
        }
        sizes.iter().rev().take(10).sum::<usize>() / 10
    }

    #[test]
    fn it_backs_off_when_keys_cost_more_and_comes_back() {
        let mut pace = settled(5);
        let usual = after(&mut pace, 10, wall);
        let slow = after(&mut pace, 100, |n| wall(n) * 20);
        assert!(slow * 4 <= usual, "{slow} of {usual}");
        let again = after(&mut pace, 200, wall);
        assert!(again * 10 > usual * 8, "{again} of {usual}");
    }

    #[test]
    fn it_backs_off_when_clients_wait() {
        let mut pace = settled(5);
        let usual = batch(&pace);
        let mut one_is_late_of = |pings: u32| {
            for n in 0..2000 {
                pace.ping_waited(Duration::from_millis(if n % pings == 0 { 6 } else { 1 }));
            }
            (pace.is_slowed_down(), batch(&pace))
        };
        let (is_slowed_down, keys) = one_is_late_of(50);
        assert!(is_slowed_down && keys * 2 < usual, "{keys} of {usual}");
        assert_eq!(one_is_late_of(400), (false, usual));
    }

    #[test]
    fn where_every_batch_takes_long_there_are_few() {
        let mut pace = settled(5);
        let usual = batch(&pace);
        let busy = |n| Duration::from_millis(30) + wall(n);
        let large = after(&mut pace, 200, busy);
        assert!(
            large * 10 > usual * 13 && wall(large) < Duration::from_millis(4),
            "{large} of {usual}"
        );
    }

    #[test]
    fn one_batch_that_stood_still_is_no_measure() {
        let mut pace = settled(5);
        let usual = after(&mut pace, 10, wall);
        pace.batch_took(keys(usual), Duration::from_millis(500));
        let next = after(&mut pace, 10, wall);
        assert!(next * 10 > usual * 8 && next * 10 < usual * 13, "{next} of {usual}");
    }

    #[test]
    fn large_keys_go_several_at_once_within_what_clients_may_wait() {
        let batch = |limit, bytes| settled(limit).batch_size([(1, bytes); 100]);
        assert_eq!([2, 24, 64].map(|kib| batch(5, kib << 10)), [12, 2, 1]);
        assert_eq!(batch(1, 24 << 10), 1);
    }

    #[test]
    fn keys_that_cost_less_than_their_size_suggests_do_not_stay_alone() {
        let (mut pace, sets) = (Pace::new(5), [(1, 64 << 10); 10]);
        assert_eq!(pace.batch_size(sets), 1);
        for _ in 0..20 {
            let n = pace.batch_size(sets);
            pace.batch_took(sets[..n].to_vec(), Duration::from_micros(100 + 600 * n as u64));
        }
        assert_eq!(pace.batch_size(sets), 2);
    }

    #[test]
    fn a_key_that_is_too_big_goes_alone() {
        assert_eq!(Pace::new(5).batch_size([(1, 100_000_000), (1, 100)]), 1);
        assert_eq!(Pace::new(5).batch_size([(1, 100_000_000)]), 1);
    }
}
