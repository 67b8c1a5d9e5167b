//! A primary evicts keys although it has an append-only file, which suggests that they are meant to
//! be kept. Without that file it counts as a cache, where eviction is expected.

use std::time::Duration;

use crate::diagnosis::common::memory_limit::{
    GrowthAtLimit, doubled, end_hoarding_clients, is_filled_by_clients, raise,
};
use crate::diagnosis::prelude::*;

/// Evictions come in bursts, which are one finding.
const LATELY: Duration = Duration::from_mins(5);

#[derive(Debug, Default)]
pub struct EvictedKeys {
    evicted: GrowthAtLimit,
}

impl Diagnosis for EvictedKeys {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let mut findings = Vec::new();
        // A replica's counter is tracked too, so that what it evicts at its promotion is seen.
        for (node, report) in evidence.members() {
            let all = report.statistics.evicted_keys;
            let evicted = self.evicted.note((node, report), all, evidence.at, LATELY);
            let leads = || evidence.with_primary().any(|(_, primary, _)| primary == node);
            if evicted > 0 && report.persistence.aof_enabled && leads() {
                let mut found = finding(evidence, node, report, evicted);
                // A `volatile-*` policy is how people keep a cache beside lasting keys.
                if report.memory.evicts && !report.memory.evicts_all {
                    found.severity = Severity::Info;
                    found.title = format!("{node} drops keys before their time to live is over");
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

fn finding(evidence: &Evidence<'_>, node: &Address, report: &Report, evicted: u64) -> Finding {
    let refuse = "With the `maxmemory-policy` noeviction it refuses writes instead.";
    let remedy = match doubled(evidence, report) {
        _ if is_filled_by_clients(report) => end_hoarding_clients(node, report),
        Some(limit) => raise(evidence, node, limit, refuse),
        None => remedy!["Give the data more nodes, or delete some.", "{refuse}"],
    };
    Finding {
        severity: Severity::Warning,
        title: format!("{node} drops keys that are to be kept"),
        detail: format!(
            "{node} has reached its `maxmemory` and lately dropped {evicted}, though it keeps an append-only file",
            evicted = count(evicted, "key")
        ),
        evidence: json!({ "node": node, "evicted": evicted }),
        subject: Subject::node(node),
        remedy,
    }
}
