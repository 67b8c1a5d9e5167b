//! The restart delay of a server, derived from the failover timeouts.

use super::assumptions::Assumptions;
pub use crate::execution::takeover_time::*;
use crate::model::Mode;

/// How long to delay a server's restart so that failover completes within the predicted time.
///
/// With Sentinel, a primary that restarts immediately boots as a replica, which the Sentinels
/// notice only after two more polls (measured: 35.8 s until writes resume, instead of 6.2 s). In a
/// cluster, a primary without persistence must not come back empty before a replica is elected.
pub(crate) fn restart_seconds(mode: Mode, assume: &Assumptions) -> u64 {
    const SPARE: u64 = 5;
    let after = |bounds: MillisecondBounds| bounds.at_most_ms / 1000 + SPARE;
    match mode {
        Mode::Sentinel => after(sentinel(assume.down_after_ms)),
        Mode::Cluster if !assume.persistence => after(cluster(assume.node_timeout_ms)),
        Mode::Cluster | Mode::Replication => 1,
    }
}
