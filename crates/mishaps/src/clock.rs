//! Time and ids that are the same in every run of one seed.

use std::cell::Cell;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
pub use reeve::clock::*;
use reeve::domain::Timestamp;
use reeve_sim::SimFleet;
use uuid::Uuid;

/// A keeper that waits looks up to fifty times a second, and looks are what a run costs. So it oversleeps, as on a busy
/// machine. The shorter pauses are those within a hand-over.
const OVERSLEEPS_FROM_MS: u64 = 20;
const OVERSLEEPS_TO_MS: u64 = 900;

thread_local! {
    static LAST_ID: Cell<u128> = const { Cell::new(0) };
}

pub fn new_id() -> Uuid {
    LAST_ID.set(LAST_ID.get() + 1);
    Uuid::from_u128(LAST_ID.get())
}

pub fn count_ids_from(first: u128) {
    LAST_ID.set(first);
}

#[derive(Debug)]
pub struct SimulatedClock(pub Arc<SimFleet>);

impl Clock for SimulatedClock {
    fn now(&self) -> Timestamp {
        self.0.now()
    }

    fn instant(&self) -> Instant {
        static BEGINNING: LazyLock<Instant> = LazyLock::new(Instant::now);
        *BEGINNING + Duration::from_millis(self.0.now_ms())
    }

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()> {
        let ms = u64::try_from(time.as_micros().div_ceil(1000)).unwrap_or(u64::MAX);
        Box::pin(async move {
            // `select!` polls its branches in a random order, so a sleep must not be over at its first poll.
            tokio::task::yield_now().await;
            self.0.advance(if ms < OVERSLEEPS_FROM_MS { ms } else { ms.max(OVERSLEEPS_TO_MS) });
        })
    }

    fn jitter(&self) -> f64 {
        0.5
    }
}
