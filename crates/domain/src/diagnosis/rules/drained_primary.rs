//! A drained node is primary, although whoever drained it may stop it at any time. The elections of Sentinels and
//! clusters ignore drains, and a plan promotes a drained node if no other one is fit.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let drained = evidence.wanted.spec.drained();
    // A drain leaves the primary of a cluster shard without slots where it is.
    let serving = evidence.with_primary().filter(|(state, node, report)| {
        drained.contains(node) && !(report.cluster_enabled && state.slots.is_empty())
    });
    Some(serving.map(|(state, node, _)| finding(node, state.shard.index)).collect())
}

fn finding(node: &Address, shard: impl std::fmt::Display) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("{node} is drained, but is a primary"),
        detail: format!("Writes to shard {shard} fail if {node} is stopped for maintenance"),
        evidence: json!({ "node": node }),
        subject: Subject::node(node),
        remedy: remedy![
            "Do not stop the node yet: this plan has a replica take over, if one is fit and not drained." => Means::Plan(json!({ "kind": "drain", "node": node })),
            "If the maintenance is over, undrain it instead." => Means::Ask(json!({ "kind": "undrain", "node": node })),
        ],
    }
}
