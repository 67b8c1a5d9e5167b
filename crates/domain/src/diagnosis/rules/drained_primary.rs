//! A drained node is primary, although whoever drained it may stop it at any time. The elections of Sentinels and
//! clusters ignore drains, and a plan promotes a drained node if no other one is fit.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::Address;

#[derive(Debug, Default)]
pub struct DrainedPrimary;

impl Diagnosis for DrainedPrimary {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let drained = evidence.wanted.spec.drained();
        // A drain leaves the primary of a cluster shard without slots where it is.
        let serving = evidence.with_primary().filter(|(state, node, report)| {
            drained.contains(node) && !(report.cluster_enabled && state.slots.is_empty())
        });
        Some(serving.map(|(state, node, _)| finding(node, state.shard.index)).collect())
    }
}

fn finding(node: &Address, shard: impl std::fmt::Display) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("{node} is drained, but is a primary"),
        detail: format!("Writes to shard {shard} fail if {node} is stopped for maintenance"),
        evidence: json!({ "node": node }),
        subject: Subject::node(node),
        remedy: Remedy::by_plan(
            "If the maintenance is over, ask for undrain. Otherwise do not stop the node yet: this plan has a replica take over, if one is fit and not drained.",
            json!({ "kind": "drain", "node": node }),
        ),
    }
}
