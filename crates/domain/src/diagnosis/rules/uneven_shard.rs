//! One shard of a cluster is far fuller or busier than the others, by more than its slots explain.

use std::time::Duration;

use chrono::TimeDelta;

use crate::diagnosis::common::growth::Growth;
use crate::diagnosis::prelude::*;
use crate::model::key_report::{ShardUsage, SlotShare};
use crate::model::size::size;
use crate::model::text::grouped;

/// How many times the median of the other shards is far more.
const FAR_MORE: u64 = 2;
/// Smaller differences trouble no server.
const LEAST_BYTES: u64 = 64 << 20;
const LEAST_COMMANDS_PER_SECOND: u64 = 1000;
const LATELY: Duration = Duration::from_mins(1);
/// A slot with this share of its shard is taken for the cause.
const CAUSE_PERCENT: u8 = 10;
const REPORT_HOLDS_FOR: TimeDelta = TimeDelta::days(1);

#[derive(Debug, Default)]
pub struct UnevenShard {
    commands: Growth,
}

struct Load<'a> {
    state: &'a ShardState,
    report: &'a Report,
    bytes: u64,
    commands_per_second: u64,
}

impl Diagnosis for UnevenShard {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let mut loads = Vec::new();
        for (state, node, report) in
            evidence.with_primary().filter(|(state, ..)| !state.served.is_empty())
        {
            let commands =
                self.commands.note((node, report), report.statistics.commands, evidence.at, LATELY);
            let beside = report
                .statistics
                .backlog_used_bytes
                .saturating_add(report.memory.client_bytes.unwrap_or(0));
            let bytes = report.memory.counted_bytes().saturating_sub(beside);
            loads.push(Load {
                state,
                report,
                bytes,
                commands_per_second: commands / LATELY.as_secs(),
            });
        }
        // What a replica has done must not count as the first minute after its promotion.
        for (node, _) in evidence.members().filter(|(_, report)| !report.serves()) {
            self.commands.forget(node);
        }
        Some(loads.iter().filter_map(|load| finding(evidence, load, &loads)).collect())
    }
}

/// The median of the other shards, if this one has far more, both in all and for each slot.
fn usual(
    own: &Load<'_>,
    all: &[Load<'_>],
    amount: fn(&Load<'_>) -> u64,
    least: u64,
) -> Option<u64> {
    if amount(own) < least {
        return None;
    }
    let mut others: Vec<_> =
        all.iter().filter(|other| other.state.shard.id != own.state.shard.id).collect();
    others.sort_by_key(|other| amount(other));
    let median = others.get(others.len() / 2)?;
    let (ours, theirs) = (amount(own), amount(median));
    let slots = |load: &Load<'_>| load.state.served.count() as u64;
    let expected = theirs.max(theirs.saturating_mul(slots(own)) / slots(median));
    (ours > expected.saturating_mul(FAR_MORE) && ours - theirs >= least).then_some(theirs)
}

fn finding(evidence: &Evidence<'_>, own: &Load<'_>, all: &[Load<'_>]) -> Option<Finding> {
    let bytes = usual(own, all, |load| load.bytes, LEAST_BYTES);
    let commands = usual(own, all, |load| load.commands_per_second, LEAST_COMMANDS_PER_SECOND);
    let how = match (bytes, commands) {
        (None, None) => return None,
        (Some(_), None) => "fuller",
        (None, Some(_)) => "busier",
        (Some(_), Some(_)) => "fuller and busier",
    };
    let (shard, name) = (&own.state.shard, &evidence.wanted.name);
    let reported = evidence.key_report.filter(|report| evidence.now - report.at < REPORT_HOLDS_FOR);
    let reported: Option<&ShardUsage> =
        reported.and_then(|report| report.shards.iter().find(|usage| usage.id == Some(shard.id)));
    let is_cause =
        |share: &SlotShare| share.percent >= CAUSE_PERCENT && own.state.served.contains(share.slot);
    let fullest = bytes.and(reported).and_then(|usage| usage.fullest_slot).filter(is_cause);
    let busiest = commands.and(reported).and_then(|usage| usage.busiest_slot).filter(is_cause);
    let told = |share: SlotShare, what| {
        format!("in the last key report, slot {} had {} % of its {what}", share.slot, share.percent)
    };
    let facts = [
        bytes.map(|usual| {
            format!("it holds {}, and a usual shard {}", size(own.bytes), size(usual))
        }),
        fullest.map(|share| told(share, "data")),
        commands.map(|usual| {
            format!(
                "it runs {} commands a second, and a usual shard {}",
                grouped(own.commands_per_second),
                grouped(usual)
            )
        }),
        busiest.map(|share| told(share, "writes")),
    ];
    let slot = fullest.or(busiest).map(|share| share.slot);
    let remedy = match slot {
        Some(slot) => remedy![
            "Split the big or hot keys of slot {slot}, or give them several hash tags: a slot moves only as a whole. The report names them." => Means::Shell(format!("reeve keys {name} --last"))
        ],
        None => remedy![
            "Make a key report. It names the keys, and this finding then names the slot, if one is the cause." => Means::Shell(format!("reeve keys {name}")),
            "If no slot stands out and the shard is fuller, move slots by their size." => Means::Ask(json!({ "kind": "rebalance", "by": "bytes" }))
        ],
    };
    let memory = &own.report.memory;
    let fills_up = bytes.is_some()
        && memory.max_bytes > 0
        && memory.counted_bytes() > memory.max_bytes / 4 * 3;
    Some(Finding {
        severity: if fills_up { Severity::Warning } else { Severity::Info },
        title: format!("Shard {} is far {how} than the others", shard.index),
        detail: facts.into_iter().flatten().collect::<Vec<_>>().join("; "),
        evidence: json!({
            "bytes": own.bytes, "usual_bytes": bytes, "slot": slot,
            "commands_per_second": own.commands_per_second, "usual_commands_per_second": commands,
        }),
        subject: Subject::shard(shard.id),
        remedy,
    })
}
