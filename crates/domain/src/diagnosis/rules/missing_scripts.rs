//! Clients keep calling scripts that a primary does not have. From Redis 7 on, scripts are neither
//! replicated nor saved, so a client that loads them only once fails after a failover or restart.

use std::time::Duration;

use crate::diagnosis::common::growth::Growth;
use crate::diagnosis::prelude::*;

/// The window in which errors are counted.
const LATELY: Duration = Duration::from_secs(10);

#[derive(Debug, Default)]
pub struct MissingScripts {
    missed: Growth,
    loads: Growth,
}

impl Diagnosis for MissingScripts {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let missing = evidence.with_primary().filter_map(|(_, node, report)| {
            let errors = report.statistics.errors.get("NOSCRIPT").copied().unwrap_or(0);
            let missed = self.missed.note((node, report), errors, evidence.at, LATELY);
            // Most clients answer the error by sending the script, which the node then keeps.
            let kept = report.memory.script_bytes;
            let loaded = self.loads.note((node, report), kept, evidence.at, LATELY);
            (missed > 0 && loaded == 0).then(|| finding(node, missed))
        });
        Some(missing.collect())
    }

    /// Most plans do not change what clients send, and what one of them causes is over before a finding opens.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }
}

fn finding(node: &Address, missed: u64) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("Clients call scripts that the primary {node} does not have"),
        detail: format!(
            "{node} keeps answering NOSCRIPT, {missed} times within ten seconds, and nobody loads a script. Scripts do not outlast a failover or a restart"
        ),
        evidence: json!({ "node": node, "missed": missed }),
        subject: Subject::node(node),
        remedy: Remedy::by_hand(
            "Restart the applications, or load their scripts there (SCRIPT LOAD). To prevent this, have them send EVAL when EVALSHA fails, or use functions, which are replicated.",
        ),
    }
}
