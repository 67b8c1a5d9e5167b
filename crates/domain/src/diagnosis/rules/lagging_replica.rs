//! A replica is connected and yet far behind its primary: what it lacks is lost if it has to take over.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::diagnosis::prelude::*;
use crate::observed::shard_state::{ReplicaState, ReplicaStatus};

/// How long a primary's past offsets are kept.
const REMEMBERED: Duration = Duration::from_mins(1);
/// The reporting thresholds. Both must be met: a replica soon catches up on a burst of writes, and
/// a few bytes are no real loss.
const SECONDS_BEHIND: Duration = Duration::from_secs(10);
const BYTES_BEHIND: u64 = 1 << 20;

#[derive(Debug, Default)]
pub struct LaggingReplica {
    /// Each primary's replication offset at each look, oldest first.
    written: BTreeMap<Address, Vec<(Duration, u64)>>,
}

impl Diagnosis for LaggingReplica {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let at = evidence.at;
        let (mut findings, mut is_undecided) = (Vec::new(), false);
        for (state, primary, report) in evidence.with_primary() {
            let written = self.written.entry(primary.clone()).or_default();
            written.push((at, report.replication.offset));
            written.retain(|(then, _)| at.saturating_sub(*then) <= REMEMBERED);
            let behind = |replica: &ReplicaStatus| {
                let lag = replica.lag_bytes?;
                let has = report.replication.offset.saturating_sub(lag);
                // Reeve would not promote it automatically, however few bytes it lacks.
                let is_outdated = report.offset_a_minute_ago().is_some_and(|earlier| has < earlier);
                if lag < BYTES_BEHIND && !is_outdated {
                    return None;
                }
                let reached = written.iter().rev().find(|(_, offset)| *offset <= has);
                let since = reached.or(written.first()).map_or(at, |(then, _)| *then);
                let time = at.saturating_sub(since);
                // Offsets are forgotten during a plan and at a restart, though the lag may go on.
                is_undecided |= reached.is_none() && time < SECONDS_BEHIND;
                (time >= SECONDS_BEHIND).then(|| finding(&replica.address, primary, lag, time))
            };
            let online = state.replicas.iter().filter(|r| r.state == ReplicaState::Online);
            findings.extend(online.filter_map(behind));
        }
        (!is_undecided).then_some(findings)
    }
}

fn finding(node: &Address, primary: &Address, lag: u64, time: Duration) -> Finding {
    let amount = if lag < 1 << 20 { format!("{lag} bytes") } else { format!("{} MiB", lag >> 20) };
    let seconds = time.as_secs();
    Finding {
        severity: Severity::Warning,
        title: format!("{node} is far behind its primary"),
        detail: format!(
            "{node} lacks {amount} of what {primary} wrote, about the last {seconds} s: that would be lost if it had to take over now"
        ),
        evidence: json!({ "node": node, "primary": primary, "lag_bytes": lag, "lag_seconds": seconds }),
        subject: Subject::node(node),
        remedy: remedy![
            "See whether slow commands block it." => send(node, "SLOWLOG GET"),
            "If its clients were paused, end that." => send(node, "CLIENT UNPAUSE"),
            "Otherwise its network, processor or disk is too slow for what is written.",
        ],
    }
}
