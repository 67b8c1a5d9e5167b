//! A replica accepts writes. They are on no other node, and vanish with its next full sync.

use crate::diagnosis::prelude::*;
use crate::observed::replicas::candidates::takes_own_writes;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let writable = evidence.members().filter(|(_, report)| takes_own_writes(report));
    let writable: Vec<&Address> = writable.map(|(node, _)| node).collect();
    Some((!writable.is_empty()).then(|| finding(&writable)).into_iter().collect())
}

fn finding(nodes: &[&Address]) -> Finding {
    Finding {
        severity: Severity::Info,
        title: "Replicas take writes".to_owned(),
        detail: format!(
            "`replica-read-only` is `no` on {}: what a client writes there is on no other node, and vanishes",
            names(nodes.iter().copied())
        ),
        evidence: json!({ "nodes": nodes }),
        subject: Subject::default(),
        remedy: remedy![
            "First save the keys that clients wrote there, and delete them: they stay on those nodes alone, and show when one of them takes over.",
            "This plan has replicas refuse writes." => Means::Plan(setting("replica-read-only", "yes")),
        ],
    }
}
