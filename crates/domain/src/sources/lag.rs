//! How far a copy is behind. The stream has no times, so the source is asked for its offsets, and the copy is as recent as
//! the last answer that it has reached.

use std::collections::VecDeque;

use chrono::{DateTime, Utc};

use crate::model::backup::Position;

/// A copy that is this many answers behind is told with less precision.
const MOST_SAMPLES: usize = 600;

#[derive(Debug, Default)]
pub struct Lag {
    /// When the source was asked, and how far each shard was by then.
    unreached: VecDeque<(DateTime<Utc>, Vec<Position>)>,
}

#[must_use]
pub fn has_reached(applied: Option<&Position>, end: &Position) -> bool {
    applied.is_some_and(|applied| applied.history == end.history && applied.offset >= end.offset)
}

impl Lag {
    /// When the source first had something that the copy still lacks.
    #[must_use]
    pub fn first_unreached(&self) -> Option<DateTime<Utc>> {
        self.unreached.front().map(|(at, _)| *at)
    }

    pub fn note(&mut self, asked_at: DateTime<Utc>, ends: Vec<Position>) {
        if self.unreached.len() >= MOST_SAMPLES {
            self.unreached = self.unreached.drain(..).step_by(2).collect();
        }
        self.unreached.push_back((asked_at, ends));
    }

    /// The latest time up to which the copy has everything, if there is a new one.
    pub fn reached(&mut self, applied: &[Option<Position>]) -> Option<DateTime<Utc>> {
        let last = self.unreached.iter().rposition(|(_, ends)| {
            ends.len() == applied.len()
                && ends.iter().zip(applied).all(|(end, applied)| has_reached(applied.as_ref(), end))
        })?;
        self.unreached.drain(..=last).next_back().map(|(at, _)| at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_is_as_recent_as_its_slowest_shard_in_the_same_history() {
        let at = |history: &str, offset| Position { history: history.to_owned(), offset };
        let time = |second| DateTime::from_timestamp(second, 0).unwrap();
        let mut lag = Lag::default();
        (1..=3).for_each(|second| {
            lag.note(
                time(second),
                vec![at("a", second.unsigned_abs()), at("b", second.unsigned_abs())],
            )
        });
        assert_eq!(lag.reached(&[Some(at("a", 9)), None]), None);
        assert_eq!(lag.reached(&[Some(at("a", 9)), Some(at("c", 9))]), None);
        assert_eq!(lag.reached(&[Some(at("a", 9)), Some(at("b", 2))]), Some(time(2)));
        assert_eq!(lag.reached(&[Some(at("a", 9)), Some(at("b", 2))]), None);
    }
}
