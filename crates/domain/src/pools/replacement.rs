//! Whether a member has been dead for so long that its pool gives another.

use std::time::Duration;

use crate::Timestamp;
use crate::model::{Address, FailoverMode, NO_REPLY, Topology, UNREACHABLE};
use crate::observed::{Observation, ShardState};

/// A node that answers with an error is alive, and a shard without a serving primary may still need this member's data.
#[must_use]
pub fn is_due_for_replacement(
    node: &Address,
    wanted: &Topology,
    seen: &Observation,
    after: Duration,
    now: Timestamp,
) -> bool {
    let is_long_dead = seen.sighting(node).silence().is_some_and(|silence| {
        [UNREACHABLE, NO_REPLY].contains(&&*silence.code)
            && (now - silence.since).to_std().is_ok_and(|dead| dead >= after)
    });
    let is_served = |state: &ShardState| {
        let primary = state.primary.settled().and_then(|primary| seen.report(primary));
        state.shard.members.contains(node)
            && state.rivals.is_empty()
            && primary.is_some_and(|report| report.serves())
    };
    wanted.spec.failover().mode == FailoverMode::Auto
        && is_long_dead
        && ShardState::all(&wanted.layout, seen).iter().any(is_served)
}
