//! Checks whether a change slowed nodes down, before the next topology gets it.

use std::cmp::Reverse;
use std::time::Duration;

use super::rollout::{Member, MemberState, Rollout};

/// Latency samples per node.
pub const SAMPLES: usize = 5;
/// The highest configurable limit, in milliseconds. A slower node misses looks, which raises a
/// finding anyway.
pub const HIGHEST_MS: u64 = 1000;

/// The topologies to measure before the rollout advances to `next`: all changed ones at the start
/// of a wave, otherwise only the latest. Skips those for which the rollout has paused since.
#[must_use]
pub fn to_measure<'a>(before: &Rollout, next: &'a Rollout) -> Vec<&'a Member> {
    let mut pairs = before.members.iter().zip(&next.members);
    let begins = pairs.find(|(was, is)| was.plan.is_none() && is.plan.is_some());
    let Some((_, new)) = begins else { return vec![] };
    let counts = |m: &&Member| m.state == MemberState::Succeeded && m.ended_at > m.reported_at;
    let mut changed: Vec<&Member> = next.members.iter().filter(counts).collect();
    if before.members.iter().any(|m| m.wave == new.wave && m.began_at.is_some()) {
        changed.sort_by_key(|member| Reverse(member.ended_at));
        changed.truncate(usize::try_from(next.rules.at_once).unwrap_or(usize::MAX));
    }
    changed
}

/// Whether most samples exceed the limit; a single outlier means little.
#[must_use]
pub fn is_slow(samples: &[Duration], limit: Duration) -> bool {
    samples.iter().filter(|took| **took > limit).count() * 2 > SAMPLES
}
