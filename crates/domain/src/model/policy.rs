//! Limits for retries, waiting and consent.

use std::time::Duration;

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Policy {
    /// How often a failed command is sent again after its first attempt.
    pub max_retries: u32,
    /// The first pause before a retry, in milliseconds; each further one is twice as long.
    pub backoff_base_ms: u64,
    /// How long a plan waits for nodes to answer or agree before it fails, in milliseconds.
    pub wait_deadline_ms: u64,
    /// Write pauses expected to be shorter than this many milliseconds need no consent.
    pub free_pause_ms: u64,
    /// `cluster-node-timeout` while an empty cluster forms, in milliseconds. Gossip pings a peer
    /// every half timeout, and a primary leaves the `fail` state after one timeout (at least 500
    /// ms).
    pub forming_node_timeout_ms: u64,
    /// Whether a plan waits for replicas to finish a full sync.
    pub awaits_full_copies: bool,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            max_retries: 5,
            backoff_base_ms: 1000,
            wait_deadline_ms: 60_000,
            free_pause_ms: 250,
            forming_node_timeout_ms: 500,
            awaits_full_copies: true,
        }
    }
}

/// If a cluster has not formed by then, the short node timeout may be the cause: handshakes take
/// longer on busy hosts or slow links.
const FORMS_WITHIN: Duration = Duration::from_secs(10);
const PATIENT_NODE_TIMEOUT_MS: u64 = 5_000;
/// How long a failover waits for full syncs. They may take hours, and an active failover blocks the
/// next one.
const FAILOVER_AWAITS_COPIES: Duration = Duration::from_secs(15);

impl Policy {
    /// The policy for a plan that has been running for `at_work`.
    #[must_use]
    pub fn after(&self, at_work: Duration) -> Self {
        if at_work < FORMS_WITHIN { self.clone() } else { self.patient() }
    }

    /// The policy for a failover that has been running for `at_work`.
    #[must_use]
    pub fn for_failover_after(&self, at_work: Duration) -> Self {
        Self { awaits_full_copies: at_work < FAILOVER_AWAITS_COPIES, ..self.clone() }
    }

    /// The policy that leaves the nodes of a new cluster time for slow handshakes.
    #[must_use]
    pub fn patient(&self) -> Self {
        let forming_node_timeout_ms = self.forming_node_timeout_ms.max(PATIENT_NODE_TIMEOUT_MS);
        Self { forming_node_timeout_ms, ..self.clone() }
    }

    /// The delay before retry number `retry` (from 1), in milliseconds. It grows exponentially;
    /// `jitter` (0 to 1) subtracts up to half, so that plans that failed together do not retry
    /// together.
    #[must_use]
    pub fn backoff_ms(&self, retry: u32, jitter: f64) -> u64 {
        let whole = self.backoff_base_ms.saturating_mul(1 << retry.saturating_sub(1).min(16));
        let half = whole / 2;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            clippy::cast_precision_loss,
            reason = "the product lies between 0 and half"
        )]
        let taken = (half as f64 * jitter.clamp(0.0, 1.0)) as u64;
        whole - taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cluster_that_forms_slowly_gets_more_time_for_handshakes() {
        let timeout = |s| Policy::default().after(Duration::from_secs(s)).forming_node_timeout_ms;
        assert_eq!((timeout(2), timeout(11)), (500, 5_000));
    }

    #[test]
    fn backoff_doubles_and_jitter_takes_at_most_half() {
        let policy = Policy::default();
        let waits: Vec<_> = (1..=5).map(|n| policy.backoff_ms(n, 0.0)).collect();
        assert_eq!(waits, [1000, 2000, 4000, 8000, 16000]);
        assert_eq!(policy.backoff_ms(1, 1.0), 500);
    }
}
