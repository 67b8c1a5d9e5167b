//! Estimates from the configured timeouts how long it takes to replace a dead primary.

use serde::Serialize;
use utoipa::ToSchema;

/// Between these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
pub struct MillisecondBounds {
    pub at_least_ms: u64,
    pub at_most_ms: u64,
}

impl MillisecondBounds {
    #[must_use]
    pub fn new(at_least: f64, at_most: f64) -> Self {
        Self { at_least_ms: at_least.max(0.0) as u64, at_most_ms: at_most.max(0.0) as u64 }
    }
}

/// How long a cluster takes to detect a dead primary. A ping must go unanswered for the node
/// timeout, and pings are sent at least every half timeout. Then one node needs failure reports
/// from a majority, which arrive with their next pings.
#[must_use]
pub fn cluster_detects(node_timeout_ms: f64) -> MillisecondBounds {
    MillisecondBounds::new(node_timeout_ms, node_timeout_ms * 2.0 + 500.0)
}

/// How long until a cluster accepts writes again. After detection, a replica waits a random 0.5 to
/// 1 s, plus 1 s for each replica ahead of it; then it is elected and the result spreads. (Measured
/// with a timeout of 5000 ms: 7.2 to 9.2 s; with 1000 ms on a busy machine: 2.6 to 3.9 s.)
#[must_use]
pub fn cluster(node_timeout_ms: f64) -> MillisecondBounds {
    let MillisecondBounds { at_least_ms, at_most_ms } = cluster_detects(node_timeout_ms);
    MillisecondBounds { at_least_ms: at_least_ms + 500, at_most_ms: at_most_ms + 1_500 }
}

/// How long it takes a quorum of Sentinels to find a primary down: each pings it every second, and
/// asks the others every second.
#[must_use]
pub fn sentinel_detects(down_after_ms: f64) -> MillisecondBounds {
    MillisecondBounds::new(down_after_ms, down_after_ms + 2_000.0)
}

/// How long it takes until writes are taken again: the Sentinels elect a leader, which promotes a
/// replica. (Measured with 5000 ms: 5.4 s, and 6.2 s until a client that asks Sentinels writes
/// again.)
#[must_use]
pub fn sentinel(down_after_ms: f64) -> MillisecondBounds {
    let MillisecondBounds { at_least_ms, at_most_ms } = sentinel_detects(down_after_ms);
    MillisecondBounds { at_least_ms: at_least_ms + 200, at_most_ms: at_most_ms + 2_000 }
}
