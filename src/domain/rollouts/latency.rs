//! Whether a change made nodes slow, which is found out before another topology gets it.

use std::cmp::Reverse;
use std::time::Duration;

use super::rollout::{Member, MemberState, Rollout};

/// How often each node is asked.
pub const SAMPLES: usize = 5;
/// The highest limit, in milliseconds. A node that is slower misses looks, which is a finding.
pub const HIGHEST_MS: u64 = 1000;

/// The topologies to measure before a rollout goes on to `next`: all that were changed when a wave begins, and within a
/// wave the last ones. Those that a person has looked at since count no more.
#[must_use]
pub fn to_measure<'a>(before: &Rollout, next: &'a Rollout) -> Vec<&'a Member> {
    let mut pairs = before.members.iter().zip(&next.members);
    let begins = pairs.find(|(was, is)| was.plan.is_none() && is.plan.is_some());
    let Some((_, new)) = begins else { return vec![] };
    let counts = |m: &&Member| m.state == MemberState::Succeeded && m.ended_at > next.judged_from;
    let mut changed: Vec<&Member> = next.members.iter().filter(counts).collect();
    if before.members.iter().any(|m| m.wave == new.wave && m.began_at.is_some()) {
        changed.sort_by_key(|member| Reverse(member.ended_at));
        changed.truncate(usize::try_from(next.rules.at_once).unwrap_or(usize::MAX));
    }
    changed
}

/// Whether most answers took too long: a single one says little.
#[must_use]
pub fn is_slow(samples: &[Duration], limit: Duration) -> bool {
    samples.iter().filter(|took| **took > limit).count() * 2 > SAMPLES
}
