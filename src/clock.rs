//! The only source of time, new ids and chance. Everything else takes them as values, so that tests
//! can choose them. Leases and the order of events depend on the database's clock instead, which
//! all instances share.

use std::fmt::Debug;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use chrono::{DateTime, TimeDelta, Utc};
use futures::future::BoxFuture;
use rustix::time::{ClockId, clock_gettime};
use uuid::Uuid;

/// The machine's clock may be this far off the expected time before it counts as set.
const CLOCK_JUMP: TimeDelta = TimeDelta::seconds(1);
/// A clock that was set is followed after this time.
const FOLLOWED_AFTER: Duration = Duration::from_mins(1);

static CLOCK: Mutex<Option<SteadyClock>> = Mutex::new(None);

/// The time by which the engine decides about nodes. Simulated servers bring their own.
///
/// Time limits on I/O do not go by it: a simulated minute must not cut a real query short.
pub trait Clock: Debug + Send + Sync {
    fn now(&self) -> DateTime<Utc>;

    /// A moment to measure from. Only those of one clock can be compared.
    fn instant(&self) -> Instant;

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()>;

    /// A number between 0 and 1, by which a pause is varied.
    fn jitter(&self) -> f64;

    fn since(&self, earlier: Instant) -> Duration {
        self.instant().saturating_duration_since(earlier)
    }
}

#[derive(Debug)]
pub struct MachineClock;

impl Clock for MachineClock {
    fn now(&self) -> DateTime<Utc> {
        now()
    }

    fn instant(&self) -> Instant {
        Instant::now()
    }

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()> {
        Box::pin(tokio::time::sleep(time))
    }

    fn jitter(&self) -> f64 {
        jitter()
    }
}

/// The time. When somebody sets the machine's clock, that shows a minute later: a primary that dies at that moment
/// must not look as if it had been silent for an hour, or had answered in the future.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "the one place that reads the clock")]
pub fn now() -> DateTime<Utc> {
    let (machine, running) = (Utc::now(), running());
    let mut clock = CLOCK.lock().unwrap_or_else(PoisonError::into_inner);
    clock.get_or_insert_with(|| SteadyClock::new(machine, running)).read(machine, running)
}

/// For how long the machine has run, the time with it that it slept.
fn running() -> Duration {
    #[cfg(target_os = "linux")]
    let clock = ClockId::Boottime;
    #[cfg(not(target_os = "linux"))]
    let clock = ClockId::Monotonic;
    let time = clock_gettime(clock);
    let part = |part: i64| part.unsigned_abs();
    Duration::from_secs(part(time.tv_sec)) + Duration::from_nanos(part(time.tv_nsec))
}

/// The machine's clock without its jumps.
#[derive(Debug)]
struct SteadyClock {
    /// What the machine's clock said when it was last followed.
    followed: (DateTime<Utc>, Duration),
    /// Since when it has said something else.
    set_since: Option<Duration>,
}

impl SteadyClock {
    fn new(machine: DateTime<Utc>, at: Duration) -> Self {
        Self { followed: (machine, at), set_since: None }
    }

    fn read(&mut self, machine: DateTime<Utc>, at: Duration) -> DateTime<Utc> {
        let (time, since) = self.followed;
        let passed = TimeDelta::from_std(at.saturating_sub(since)).unwrap_or_default();
        let expected = time + passed;
        if (machine - expected).abs() > CLOCK_JUMP {
            let set_since = *self.set_since.get_or_insert(at);
            if at.saturating_sub(set_since) < FOLLOWED_AFTER {
                return expected;
            }
        }
        *self = Self::new(machine, at);
        machine
    }
}

/// A new id (UUID v7, RFC 9562): ascending by time.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "the one place that makes ids")]
pub fn new_id() -> Uuid {
    Uuid::now_v7()
}

/// A number between 0 and 1, for jitter.
#[must_use]
pub fn jitter() -> f64 {
    let mut bytes = [0u8; 4];
    // Where the machine gives no random numbers, there is no jitter, which does no harm.
    match getrandom::fill(&mut bytes) {
        Ok(()) => f64::from(u32::from_le_bytes(bytes)) / f64::from(u32::MAX),
        Err(_) => 0.5,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_set_shows_a_minute_later() {
        let (time, start) = (DateTime::UNIX_EPOCH, Duration::from_hours(5));
        let mut clock = SteadyClock::new(time, start);
        let mut read = |after: u64, set_by: i64| {
            let passed = TimeDelta::seconds(after.try_into().unwrap());
            let shown = clock.read(
                time + passed + TimeDelta::seconds(set_by),
                start + Duration::from_secs(after),
            );
            (shown - time).num_seconds()
        };
        assert_eq!(read(10, 0), 10);
        assert_eq!(read(20, 3600), 20, "an hour ahead");
        assert_eq!(read(70, -3600), 70, "and an hour behind");
        assert_eq!(read(75, 0), 75, "and right again");
        assert_eq!(read(80, 3600), 80, "what was before counts no more");
        assert_eq!(read(139, 3600), 139);
        assert_eq!(read(140, 3600), 3740, "so it is right");
        assert_eq!(read(141, 3600), 3741);
    }
}
