//! The latest writes of a topology with continuous backups cannot be restored, or some earlier ones.

use chrono::TimeDelta;

use crate::backups::recovery::shown;
use crate::diagnosis::prelude::*;

/// Longer than a failover, or the take-over by another instance.
const BEHIND_AFTER: TimeDelta = TimeDelta::seconds(45);
/// No later look shows whether somebody has noticed a gap.
const GAP_IS_TOLD_FOR: TimeDelta = TimeDelta::minutes(10);

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    if evidence.wanted.spec.backup().is_none_or(|backup| !backup.continuous) {
        return Some(vec![]);
    }
    let standing = evidence.backups?;
    let gap = standing.last_gap.as_ref().filter(|(at, _)| evidence.now - *at < GAP_IS_TOLD_FOR);
    let is_behind = standing.archived_until.is_none_or(|until| evidence.now - until > BEHIND_AFTER);
    let until =
        standing.archived_until.map_or("Only whole backups can be restored".to_owned(), |at| {
            format!("The newest time that can be restored is {}", shown(at))
        });
    let (title, detail, remedy) = match (standing.archive_error.as_ref().filter(|_| is_behind), gap)
    {
        (Some(why), _) => (
            "Writes are not being archived",
            format!("{until}: {why}"),
            remedy![
                "Mend what it names. Reeve then catches up by itself, or begins with a new backup."
            ],
        ),
        (None, Some((at, why))) => (
            "The archive has a gap",
            format!("The time from {} until the next backup cannot be restored: {why}", shown(*at)),
            remedy![
                "Reeve takes a new backup by itself. If gaps repeat, raise `repl-backlog-size` and `client-output-buffer-limit` for replicas."
            ],
        ),
        (None, None) => return Some(vec![]),
    };
    let evidence = json!({ "restorable_until": standing.archived_until });
    Some(vec![Finding {
        severity: Severity::Warning,
        title: title.to_owned(),
        detail,
        evidence,
        subject: Subject::default(),
        remedy,
    }])
}
