//! A primary is at its memory limit and cannot evict: it refuses writes, or is about to. A full
//! cache that evicts is fine.

use std::time::Duration;

use crate::diagnosis::common::memory_limit::{
    GrowthAtLimit, doubled, end_hoarding_clients, is_filled_by_clients, raise,
};
use crate::diagnosis::prelude::*;

/// How long an OOM error counts as recent.
const LATELY: Duration = Duration::from_secs(10);
/// How long a node that stays nearly full counts as refusing writes. Each rise in severity pages somebody again.
const BETWEEN_BURSTS: Duration = Duration::from_mins(5);
/// The share of `maxmemory` at which to report, in percent.
const NEARLY: u64 = 90;
/// Below this share of `maxmemory`, in percent, the data is not why writes are refused.
const ROOMY: u64 = 40;

#[derive(Debug, Default)]
pub struct FullMemory {
    refused: GrowthAtLimit,
    refused_in_bursts: GrowthAtLimit,
}

impl Diagnosis for FullMemory {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let mut findings = Vec::new();
        for (_, primary, report) in evidence.with_primary() {
            let errors = report.statistics.errors.get("OOM").copied().unwrap_or(0);
            let refused = self.refused.note((primary, report), errors, evidence.at, LATELY);
            let earlier =
                self.refused_in_bursts.note((primary, report), errors, evidence.at, BETWEEN_BURSTS);
            let memory = &report.memory;
            let full = !report.can_evict() && memory.counted_bytes() >= memory.max_bytes;
            let nearly = !report.can_make_room()
                && memory.counted_bytes() >= memory.max_bytes / 100 * NEARLY;
            if memory.max_bytes > 0 && (refused > 0 || nearly) {
                let mut found = finding(evidence, primary, report, refused > 0 || full);
                if earlier > 0 && found.severity != Severity::Critical {
                    found.severity = Severity::Critical;
                    found.detail.push_str(", as it has within the last five minutes");
                }
                findings.push(found);
            }
        }
        Some(findings)
    }

    /// Most plans leave the limit as it is.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }
}

/// How many keys a `volatile-*` policy may drop.
fn evictable_keys(report: &Report) -> u64 {
    if report.memory.evicts { report.statistics.expiring_keys } else { 0 }
}

fn finding(evidence: &Evidence<'_>, primary: &Address, report: &Report, refuses: bool) -> Finding {
    let memory = &report.memory;
    let percent = memory.counted_bytes().saturating_mul(100) / memory.max_bytes.max(1);
    let room = "Delete keys, or give the data more nodes";
    let remedy = match doubled(evidence, report) {
        _ if is_filled_by_clients(report) => end_hoarding_clients(primary, report),
        _ if memory.script_bytes > memory.used_bytes / 2 => remedy![
            "Most of it is Lua scripts, which are kept for ever. Have applications pass values as arguments, and not within the script.",
            "Drop all scripts; clients then have to load theirs again." => send(primary, "SCRIPT FLUSH"),
        ],
        _ if memory.bus_bytes > memory.used_bytes / 2 => remedy![
            "Most of it is messages for other cluster nodes: see which one does not read (send-buffer-used)." => send(primary, "CLUSTER LINKS"),
            "Mend that node, or publish less, as with SPUBLISH.",
        ],
        _ if percent < ROOMY => remedy![
            "Unless you have just made room, single requests or bursts exceed the limit for a moment, and deleting keys does not help. See how high the use went (used_memory_peak)." => send(primary, "INFO memory"),
            "Send smaller values and pipelines, or raise `maxmemory` above that.",
        ],
        Some(limit) => raise(evidence, primary, limit, &format!("Or {}.", room.to_lowercase())),
        None => remedy!["{room}: its machine has no room for a higher limit."],
    };
    let (severity, then) = match refuses {
        true if percent < NEARLY => (Severity::Critical, "it has just refused writes (OOM)"),
        true => (Severity::Critical, "it refuses writes (OOM)"),
        false => (Severity::Warning, "at 100 % it refuses writes"),
    };
    let eviction = match evictable_keys(report) {
        few @ 1.. if !refuses => format!(
            "may drop only keys with a time to live, {few} of {}. Once those are gone,",
            report.keys
        ),
        _ => "can drop no key to make room:".to_owned(),
    };
    Finding {
        severity,
        title: match percent < ROOMY {
            true => format!("{primary} has run out of memory for a moment"),
            false => format!("The memory of {primary} is full"),
        },
        detail: format!("{primary} uses {percent} % of its `maxmemory` and {eviction} {then}"),
        evidence: json!({
            "node": primary, "used_bytes": memory.used_bytes, "max_bytes": memory.max_bytes,
            "refuses_writes": refuses,
        }),
        subject: Subject::node(primary),
        remedy,
    }
}
