//! How long a plan waits while none of its steps is ready, and how soon it looks again.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use crate::clock::Clock;
use crate::domain::steps::action::StepKey;

/// The initial and maximum delay between looks while a plan waits.
const FIRST_POLL: Duration = Duration::from_millis(20);
pub const LONGEST_POLL: Duration = Duration::from_millis(250);
/// The delay between looks that list all clients of the nodes.
pub const CLIENTS_POLL: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub struct Patience {
    clock: Arc<dyn Clock>,
    /// When the plan last made progress.
    changed_at: Instant,
    /// The high-water mark of wait progress. Only exceeding it counts, so that flapping nodes
    /// cannot extend the wait forever.
    reached: usize,
    /// The steps that were seen to be done since commands were last sent. Each counts once, for the same reason.
    done: BTreeSet<StepKey>,
    poll: Duration,
}

impl Patience {
    #[must_use]
    pub fn begin(clock: Arc<dyn Clock>) -> Self {
        Self {
            changed_at: clock.instant(),
            clock,
            reached: 0,
            done: BTreeSet::new(),
            poll: FIRST_POLL,
        }
    }

    /// Records progress, which resets the deadline and the poll delay.
    pub fn renew(&mut self) {
        self.changed_at = self.clock.instant();
        self.poll = FIRST_POLL;
    }

    pub fn note_commands(&mut self) {
        self.done.clear();
        self.renew();
    }

    pub fn note_done(&mut self, step: &StepKey) {
        if self.done.insert(step.clone()) {
            self.renew();
        }
    }

    /// Records how many nodes have reached the awaited state.
    pub fn note_reached(&mut self, nodes: usize) {
        if nodes > self.reached {
            self.reached = nodes;
            self.renew();
        }
    }

    /// The deadline counts from now on.
    pub fn put_off_deadline(&mut self) {
        self.changed_at = self.clock.instant();
    }

    #[must_use]
    pub fn unchanged_for(&self) -> Duration {
        self.clock.since(self.changed_at)
    }

    /// How long to pause before the next look.
    pub fn next_poll(&mut self) -> Duration {
        let poll = self.poll;
        self.poll = (poll * 5 / 4).min(LONGEST_POLL);
        poll
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::MachineClock;

    #[test]
    fn a_wait_that_ends_again_and_again_does_not_put_off_the_deadline() {
        let (mut patience, step) =
            (Patience::begin(Arc::new(MachineClock)), "await_choice".to_owned());
        patience.note_done(&step);
        patience.changed_at -= Duration::from_millis(1);
        let renewed_at = patience.changed_at;
        patience.note_done(&step);
        assert_eq!(patience.changed_at, renewed_at);
    }
}
