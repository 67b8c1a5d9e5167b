//! A node keeps restarting: something kills it, and something else brings it back.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::diagnosis::prelude::*;

/// `MANY` restarts within `WINDOW` are too many. Maintenance restarts a node once or twice, and Kubernetes waits up to five
/// minutes between two starts.
const MANY: usize = 3;
const WINDOW: Duration = Duration::from_mins(15);
/// A node is stable again once its uptime reaches both `LIVES` times its average restart interval
/// and `AT_LEAST`, or `WINDOW`.
const LIVES: u32 = 5;
const AT_LEAST: Duration = Duration::from_secs(20);

#[derive(Debug, Default)]
pub struct RestartingNode {
    /// Each node's run id, if it has been seen since the last plan, and the times at which it changed.
    nodes: BTreeMap<Address, (Option<String>, Vec<Duration>)>,
    /// The findings of another process, whose restart times are lost.
    resumed: Vec<Finding>,
}

impl Diagnosis for RestartingNode {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let at = evidence.at;
        let members = evidence.wanted.layout.members();
        for node in members.iter().copied() {
            let Some(report) = evidence.seen.report(node) else { continue };
            let (run_id, starts) = self.nodes.entry(node.clone()).or_default();
            if run_id.replace(report.run_id.clone()).is_some_and(|old| old != report.run_id) {
                starts.push(at);
                starts.retain(|start| at.saturating_sub(*start) < WINDOW);
            }
        }
        self.nodes.retain(|node, _| members.contains(node));
        // A node that is down between two restarts counts too.
        let again = self.nodes.iter().filter(|(_, (_, starts))| goes_on(starts, at));
        let mut found: Vec<Finding> =
            again.map(|(node, (_, starts))| finding(node, starts)).collect();
        self.resumed.retain(|open| {
            found.iter().all(|new| new.subject != open.subject) && still_holds(open, evidence)
        });
        found.extend(self.resumed.iter().cloned());
        Some(found)
    }

    fn resume(&mut self, found: &[Finding]) {
        self.resumed = found.to_vec();
    }

    /// Restarts during a plan may be its own. Those before it still count: a crash often leads to a plan.
    fn keeps_state_across_plan(&mut self) -> bool {
        self.nodes.values_mut().for_each(|(run_id, _)| *run_id = None);
        true
    }
}

/// Whether these restart times suggest that the node will restart again.
fn goes_on(starts: &[Duration], now: Duration) -> bool {
    starts.len() >= MANY
        && starts.last().is_some_and(|last| now.saturating_sub(*last) < stable_after(starts))
}

/// The uptime at which a node with these restart times counts as stable.
fn stable_after(starts: &[Duration]) -> Duration {
    let [first, .., last] = starts else { return AT_LEAST };
    let between = (*last - *first) / u32::try_from(starts.len() - 1).unwrap_or(1);
    (between * LIVES).clamp(AT_LEAST, WINDOW)
}

/// Whether the node of a resumed finding is not stable yet. After one window, this process has its own restart times.
fn still_holds(open: &Finding, evidence: &Evidence<'_>) -> bool {
    let members = evidence.wanted.layout.members();
    let node = open.subject.node.as_ref().filter(|node| members.contains(node));
    let Some((node, stable)) = node.zip(open.fact::<u64>("stable_after_seconds")) else {
        return false;
    };
    let uptime = evidence.seen.report(node).map_or(0, |report| report.uptime_seconds);
    evidence.at < WINDOW && uptime < stable
}

fn finding(node: &Address, starts: &[Duration]) -> Finding {
    let (stable, starts) = (stable_after(starts).as_secs(), starts.len());
    Finding {
        severity: Severity::Warning,
        title: format!("{node} starts again and again"),
        detail: format!("{node} was started {starts} times within 15 minutes"),
        evidence: json!({ "node": node, "starts": starts, "stable_after_seconds": stable }),
        subject: Subject::node(node),
        remedy: remedy![
            "Read in its log what ends it, in the last lines before a start." => send(node, "CONFIG GET logfile"),
            "Where they end abruptly, the system may have killed it for its memory (`dmesg`).",
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_is_well_again_when_it_has_lived_long() {
        let at = |seconds: &[u64]| -> Vec<Duration> {
            seconds.iter().map(|s| Duration::from_secs(*s)).collect()
        };
        let goes_on = |starts: &[u64], now| goes_on(&at(starts), Duration::from_secs(now));
        assert!(!goes_on(&[], 5) && !goes_on(&[1, 3], 5));
        assert!(goes_on(&[1, 3, 5], 24) && !goes_on(&[1, 3, 5], 25));
        assert!(goes_on(&[0, 120, 240], 800) && !goes_on(&[0, 120, 240], 840));
    }

    #[test]
    fn a_slow_crash_loop_is_one_finding() {
        let (wanted, mut seen) = crate::planner::made(1, 2);
        let node = seen.nodes.keys().next().unwrap().clone();
        let mut rule = RestartingNode::default();
        for seconds in (0..3000).step_by(10) {
            seen.report_mut(&node).unwrap().run_id = (seconds / 310).to_string();
            let at = Duration::from_secs(seconds);
            let found = crate::diagnosis::for_tests::judge_at(at, &mut rule, false, &wanted, &seen);
            assert_eq!(found.unwrap().len(), usize::from(seconds >= 930), "{seconds}");
        }
    }
}
