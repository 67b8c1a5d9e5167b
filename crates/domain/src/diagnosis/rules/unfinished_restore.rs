//! A whole restore has emptied the topology, did not get to its end, and was not rolled back.

use crate::diagnosis::prelude::*;
use crate::observed::marks::is_half_restored;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let (name, marks) = (&evidence.wanted.name, &evidence.seen.marks);
    if !is_half_restored(marks) || evidence.plan_running {
        return Some(vec![]);
    }
    let safety_copy = marks.iter().find_map(|mark| mark.what.restoring()?.safety_copy);
    let other_data = match safety_copy {
        Some(id) => remedy![
            "Or put the former keys back from their safety copy." => Means::Ask(json!({ "kind": "restore", "backup": id })),
        ],
        None => {
            remedy!["Or restore something else." => Means::Shell(format!("reeve backups {name}"))]
        }
    };
    Some(vec![Finding {
        severity: Severity::Critical,
        title: "A restore is not complete".to_owned(),
        detail: "The topology has only a part of its keys, so applications are kept out until a restore succeeds".to_owned(),
        evidence: json!({ "safety_copy": safety_copy }),
        subject: Subject::default(),
        remedy: remedy!["Resume or retry the restore's plan."]
            + other_data
            + remedy!["To let applications use what is there, ask for a repair." => ask("repair")],
    }])
}
