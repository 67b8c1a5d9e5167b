//! The times by which the wait for a missing primary is measured.

use chrono::TimeDelta;

use crate::Timestamp;
use crate::observed::nodes::condition::Condition;
use crate::observed::sighting::Silence;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timeline {
    /// Since when the shard has had no reachable primary.
    pub missing_since: Timestamp,
    /// Since when the suspect has given no sign of life.
    pub quiet_since: Timestamp,
    /// Until when the suspect may have taken writes that Reeve did not see.
    pub served_until: Timestamp,
}

impl Timeline {
    /// Begins with the suspect's silence, which an earlier keeper may have recorded. That one's clock may be ahead.
    #[must_use]
    pub fn begin(silence: Option<&Silence>, now: Timestamp) -> Self {
        let missing_since = silence.map_or(now, |silence| silence.since.min(now));
        let served_at = silence.and_then(|silence| silence.served_at);
        let alive_at = served_at.map_or(missing_since, |at| at.clamp(missing_since, now));
        Self { missing_since, quiet_since: alive_at, served_until: alive_at }
    }

    /// Records the signs of life that a look shows.
    pub fn note(&mut self, suspect: &Condition<'_>, now: Timestamp) {
        if suspect.shows_sign_of_life() {
            self.quiet_since = now;
        }
        if suspect.may_serve_unseen() {
            self.served_until = now;
        }
    }

    /// Follows a jump of the wall clock.
    pub fn shift(&mut self, by: TimeDelta) {
        self.missing_since += by;
        self.quiet_since += by;
        self.served_until += by;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: i64) -> Timestamp {
        Timestamp::UNIX_EPOCH + TimeDelta::seconds(seconds)
    }

    #[test]
    fn a_new_keeper_waits_from_the_last_sign_of_life() {
        let silence = Silence { served_at: Some(at(598)), ..Silence::refused(at(0)) };
        let timeline = Timeline::begin(Some(&silence), at(600));
        assert_eq!((timeline.missing_since, timeline.quiet_since), (at(0), at(598)));
    }

    #[test]
    fn times_from_a_clock_that_is_ahead_count_as_now() {
        let silence = Silence { served_at: Some(at(30)), ..Silence::refused(at(20)) };
        assert_eq!(Timeline::begin(Some(&silence), at(10)), Timeline::begin(None, at(10)));
    }
}
