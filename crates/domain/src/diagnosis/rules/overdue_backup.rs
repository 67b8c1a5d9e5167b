//! The last backup has failed, or the next is long overdue.

use chrono::TimeDelta;

use crate::backups::recovery::shown;
use crate::diagnosis::prelude::*;

/// A large backup takes its time, and waits for the others on its hosts.
const OVERDUE_AFTER: TimeDelta = TimeDelta::hours(2);

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    if evidence.wanted.spec.backup().is_none() {
        return Some(vec![]);
    }
    let (standing, name) = (evidence.backups?, &evidence.wanted.name);
    let (title, why) = match (&standing.last_error, standing.due_since) {
        (Some(error), _) => ("The last backup has failed", error.clone()),
        (None, Some(due)) if evidence.now - due > OVERDUE_AFTER => {
            ("A backup is overdue", format!("one was due at {}", shown(due)))
        }
        (None, _) => return Some(vec![]),
    };
    let newest = standing.newest_at.map_or("There is no good one".to_owned(), |at| {
        format!("The newest good one is of {}", shown(at))
    });
    Some(vec![Finding {
        severity: Severity::Warning,
        title: title.to_owned(),
        detail: format!("{newest}: {why}"),
        evidence: json!({ "newest_at": standing.newest_at, "error": standing.last_error }),
        subject: Subject::default(),
        remedy: remedy!["Mend what it names. Reeve tries again by itself, ever more slowly; this tries at once." => Means::Shell(format!("reeve backup {name}"))],
    }])
}
