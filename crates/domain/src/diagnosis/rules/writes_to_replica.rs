//! Clients keep writing to a replica, which refuses that or keeps the writes to itself. Usually it
//! was the primary before a failover, and they never looked up the new one. A cluster redirects
//! them instead.

use std::time::Duration;

use crate::diagnosis::common::growth::Growth;
use crate::diagnosis::prelude::*;
use crate::observed::replicas::candidates::takes_own_writes;
use crate::observed::replicas::divergence::surplus_keys;
use crate::observed::topology_state::misled_sentinel;

/// The shortest window in which refusals are counted.
const LATELY: Duration = Duration::from_secs(5);
/// How long refusals are remembered: three of a client that writes once a minute.
const REMEMBERED: Duration = Duration::from_secs(200);

#[derive(Debug, Default)]
pub struct WritesToReplica {
    refused: Growth,
}

impl WritesToReplica {
    /// How long after its last refusal a node's clients count as still writing. One that writes seldom is given twice
    /// its pause, once it has paused twice.
    fn window(&self, node: &Address) -> Duration {
        let latest: Vec<Duration> = self.refused.steps(node).take(3).map(|(at, _)| at).collect();
        let [last, second, third] = latest[..] else { return LATELY };
        LATELY.max(last.saturating_sub(second).min(second.saturating_sub(third)) * 2)
    }
}

impl Diagnosis for WritesToReplica {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let Some(state) = evidence.single_shard() else { return Some(vec![]) };
        // Clients are not at fault if Sentinels send them there; `misled_sentinels` reports that.
        let is_misled = misled_sentinel(evidence.shards, evidence.seen).is_some();
        let primary = state.primary.settled().filter(|_| !is_misled);
        let mut findings = Vec::new();
        for (node, report) in evidence.members() {
            let errors = report.statistics.errors.get("READONLY").copied().unwrap_or(0);
            self.refused.note((node, report), errors, evidence.at, REMEMBERED);
            let window = self.window(node);
            let is_recent =
                |(then, _): &(Duration, u64)| evidence.at.saturating_sub(*then) < window;
            let refused = self.refused.steps(node).take_while(is_recent).map(|(_, by)| by).sum();
            let Some(primary) = primary.filter(|_| report.role == Role::Replica) else { continue };
            let theirs = evidence.seen.report(primary).filter(|_| takes_own_writes(report));
            let kept = theirs.map_or(0, |theirs| surplus_keys(report, theirs));
            if kept > 0 {
                findings.push(with_own_keys(node, primary, kept));
            } else if refused > 0 {
                findings.push(finding(node, primary, refused, window));
            }
        }
        Some(findings)
    }

    /// Most plans do not change what clients send, and what one of them causes is over before a finding opens.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }
}

fn finding(node: &Address, primary: &Address, refused: u64, window: Duration) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("Clients write to {node}, which is a replica"),
        detail: format!(
            "{node} refused {} within {} seconds (READONLY): these clients take it for the primary, which is {primary}",
            count(refused, "write"),
            window.as_secs()
        ),
        evidence: json!({ "node": node, "primary": primary, "refused": refused }),
        subject: Subject::node(node),
        remedy: remedy![
            "Disconnect its clients: those that ask for the primary when they connect find the right one." => send(node, "CLIENT KILL TYPE normal"),
            "Others have a fixed address: correct it there.",
        ],
    }
}

fn with_own_keys(node: &Address, primary: &Address, keys: u64) -> Finding {
    Finding {
        detail: format!(
            "{node} has `replica-read-only` no, and holds {keys} keys or more that its primary {primary} lacks. They vanish with its next full sync"
        ),
        evidence: json!({ "node": node, "primary": primary, "keys": keys }),
        remedy: remedy![
            "First save them, and write those that count to {primary}. If they are meant to be there, mute this." => send(node, "--rdb FILE"),
            "Then point the clients at the primary, and have replicas refuse writes." => Means::Ask(setting("replica-read-only", "yes")),
        ],
        ..finding(node, primary, 0, LATELY)
    }
}
