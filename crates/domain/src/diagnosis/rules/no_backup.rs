//! A topology has data to keep, and no backups. Replicas and append-only files repeat a deletion within moments.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let has_data = evidence.with_primary().any(|(.., report)| report.has_lasting_data());
    let name = &evidence.wanted.name;
    let finding = || {
        Finding {
        severity: Severity::Info,
        title: "The data has no backup".to_owned(),
        detail: "Replicas and append-only files follow a FLUSHALL or a faulty release at once, and the spec asks for no backups".to_owned(),
        evidence: json!({}),
        subject: Subject::default(),
        remedy: remedy![
            "Add `backup: {{}}` to the spec for one each night, or `backup: {{continuous: true}}` to get back any second." => Means::Shell(format!("reeve backup {name} --schedule '0 2 * * *'")),
            "If other tools back it up, or the data may be lost, mute this.",
        ],
    }
    };
    Some(
        (has_data
            && evidence.wanted.spec.source().is_none()
            && evidence.wanted.spec.backup().is_none())
        .then(finding)
        .into_iter()
        .collect(),
    )
}
