//! A whole restore has emptied the topology, and did not get to its end.

use crate::diagnosis::prelude::*;
use crate::observed::marks::is_half_restored;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let finding = || {
        Finding {
        severity: Severity::Critical,
        title: "A restore is not complete".to_owned(),
        detail: "The topology has only a part of its keys, so applications are kept out until a restore succeeds".to_owned(),
        evidence: json!({}),
        subject: Subject::default(),
        remedy: remedy![
            "Resume or retry the restore's plan.",
            "Or restore something else, such as the safety copy from before it." => Means::Shell(format!("reeve backups {}", evidence.wanted.name)),
            "To let applications use what is there, ask for a repair." => ask("repair"),
        ],
    }
    };
    Some(
        (is_half_restored(&evidence.seen.marks) && !evidence.plan_running)
            .then(finding)
            .into_iter()
            .collect(),
    )
}
