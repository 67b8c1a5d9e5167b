//! A copy does not keep up with its source, or a cut-over did not get to its end.

use chrono::TimeDelta;

use crate::Timestamp;
use crate::backups::recovery::shown;
use crate::diagnosis::prelude::*;
use crate::model::source::{CopyState, CopyStatus};
use crate::observed::MarkKind;
use crate::observed::marks::copy_of;

/// Longer than a failover at either end, or the take-over by another instance.
const BEHIND_AFTER: TimeDelta = TimeDelta::seconds(30);

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let (name, marks) = (&evidence.wanted.name, &evidence.seen.marks);
    let finding = |title: &str, detail: String, remedy| {
        vec![Finding {
            severity: Severity::Warning,
            title: title.to_owned(),
            detail,
            evidence: json!({}),
            subject: Subject::default(),
            remedy,
        }]
    };
    let Some(copy) = copy_of(marks) else {
        if evidence.plan_running || marks.iter().all(|mark| mark.what != MarkKind::ExpiriesHeld) {
            return Some(vec![]);
        }
        let detail =
            "Some keys still have the expiries of a copy, which are centuries away".to_owned();
        return Some(finding(
            "A cut-over is not complete",
            detail,
            remedy!["Ask for a repair." => ask("repair")],
        ));
    };
    let (status, source) = (evidence.copy?, copy.source.described());
    let has = match status.current_at.filter(|_| status.is_whole) {
        Some(at) => format!("It has the writes to {source} until {}", shown(at)),
        None => format!("It has only a part of the keys of {source}"),
    };
    let is_old = |at: Timestamp| evidence.now - at > BEHIND_AFTER;
    if status.awaits_decision() {
        return Some(vec![stopped(name, &has, status)]);
    }
    Some(match status.state {
        CopyState::Interrupted if is_old(status.since) => finding(
            "The copy does not follow its source",
            format!("{has}: {}", status.error.as_deref().unwrap_or("it is interrupted")),
            remedy![
                "Mend what it names. Reeve then goes on by itself.",
                "If the source is gone for good, see what a forced cut-over would lose." => Means::Shell(format!("reeve cutover {name} --force --dry-run")),
            ],
        ),
        CopyState::Following
            if !status.is_by_scan
                && is_old(status.since)
                && status.current_at.is_none_or(is_old) =>
        {
            finding(
                "The copy lags behind its source",
                has,
                remedy![
                    "Unless a comparison is running, check the link between the two, and the load on this topology's primaries."
                ],
            )
        }
        CopyState::Copying
        | CopyState::Following
        | CopyState::Interrupted
        | CopyState::Diverged => vec![],
    })
}

/// The copy may be all that is left of some data, and protects no new writes until somebody decides.
fn stopped(name: &str, has: &str, status: &CopyStatus) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: "The copy has stopped to keep its keys".to_owned(),
        detail: format!("{has}: {}", status.error.as_deref().unwrap_or_default()),
        evidence: json!({}),
        subject: Subject::default(),
        remedy: remedy![
            "To use its keys, cut over by force." => Means::Shell(format!("reeve cutover {name} --force --dry-run")),
            "To give them up and follow the source again, repeat the `reeve import`. They are saved first, if that can be done.",
        ],
    }
}
