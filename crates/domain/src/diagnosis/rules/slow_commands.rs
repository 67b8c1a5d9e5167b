//! A command blocked a node for a second or longer. The node answers nobody meanwhile, and a longer
//! block makes others consider it dead.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;
use crate::observed::statistics::SlowCommand;

/// How long the finding stays open after the last occurrence.
const LATELY_SECONDS: i64 = 600;
/// Slot migration commands are ignored: a plan says in advance how long its keys will take.
const OF_PLANS: [&str; 3] = ["MIGRATE", "RESTORE", "RESTORE-ASKING"];
/// How far apart a command and its replicated form may be logged, given lag and different clocks.
const REPLICATED_WITHIN_SECONDS: u64 = 60;

#[derive(Debug, Default)]
pub struct SlowCommands {
    /// The recent slow commands of each node. On a busy one, shorter commands soon push them out of what is read.
    recent: BTreeMap<Address, Vec<SlowCommand>>,
}

impl Diagnosis for SlowCommands {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let mut findings = Vec::new();
        self.recent.retain(|node, _| evidence.seen.nodes.contains_key(node));
        for (node, report) in evidence.members() {
            let read = &report.statistics.slow_commands;
            let recent = self.recent.entry(node.clone()).or_default();
            // A log that was read whole lacks a command only after a reset or a restart.
            recent.retain(|slow| report.statistics.slow_log_goes_on && !read.contains(slow));
            recent.extend_from_slice(read);
            recent.retain(|slow| {
                let at = i64::try_from(slow.at).unwrap_or(i64::MAX);
                report.observed_at.timestamp() - at < LATELY_SECONDS
                    && !OF_PLANS.contains(&slow.command.as_str())
                    && !deletes_moved_key(slow, report, evidence.seen)
            });
            let slowest = recent.iter().max_by_key(|slow| slow.milliseconds);
            findings.extend(slowest.map(|slow| finding(node, report, slow, recent.len())));
        }
        Some(findings)
    }

    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }
}

/// Whether this is the `DEL` that a primary sends its replicas in place of a `MIGRATE`.
fn deletes_moved_key(slow: &SlowCommand, replica: &Report, seen: &Observation) -> bool {
    let primary = replica.replication.primary.as_ref().and_then(|primary| seen.report(primary));
    let is_cause = |theirs: &SlowCommand| {
        theirs.command == "MIGRATE" && theirs.at.abs_diff(slow.at) <= REPLICATED_WITHIN_SECONDS
    };
    slow.command == "DEL"
        && primary.is_some_and(|p| p.statistics.slow_commands.iter().any(is_cause))
}

fn finding(node: &Address, report: &Report, slow: &SlowCommand, times: usize) -> Finding {
    let instead = match slow.command.as_str() {
        "KEYS" => "`SCAN` finds the same in small steps",
        "DEL" => "`UNLINK` does the same without blocking",
        "SAVE" => "`BGSAVE` does not block",
        "FLUSHALL" | "FLUSHDB" => "with `ASYNC` it does not block",
        "EVAL" | "EVALSHA" | "FCALL" => "let each script do less",
        _ => "let it ask for less at once",
    };
    let source = report.replication.primary.as_ref().map(ToString::to_string);
    let sender = match source.filter(|primary| *primary == slow.client) {
        Some(primary) => format!("that sent it to the primary {primary}"),
        None => format!("at {}", slow.client),
    };
    let (name, ms) = (&slow.command, slow.milliseconds);
    let advice = match name.as_str() {
        "PSYNC" | "SYNC" | "BGSAVE" | "BGREWRITEAOF" => {
            "The server was slow to fork: turn off transparent huge pages on its machine, or give the data more nodes".to_owned()
        }
        _ => format!("Change the application {sender}: {instead}"),
    };
    Finding {
        severity: Severity::Warning,
        title: format!("{name} blocked {node} for {}.{} s", ms / 1000, ms % 1000 / 100),
        detail: format!(
            "{node} answered nobody while it ran {name} for {}; slow commands within ten minutes: {times}",
            slow.client
        ),
        evidence: json!({
            "node": node, "command": name, "milliseconds": ms, "client": slow.client, "at": slow.at,
        }),
        subject: Subject::node(node),
        remedy: remedy![
            "{advice}.",
            "Close this finding, unless the slow log fills again at once." => send(node, "SLOWLOG RESET"),
        ],
    }
}
