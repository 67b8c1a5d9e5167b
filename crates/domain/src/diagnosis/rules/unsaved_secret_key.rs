//! Backups lie elsewhere, and only Reeve's machine has the key that opens them.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Some(backup) = evidence.wanted.spec.backup() else { return Some(vec![]) };
    if !evidence.backups?.depends_on_unsaved_key {
        return Some(vec![]);
    }
    Some(vec![Finding {
        severity: Severity::Warning,
        title: "The backups would be unreadable after the loss of Reeve's machine".to_owned(),
        detail: format!(
            "The repository {} has no recipient, and nobody has fetched the secret key that was generated at the installation",
            backup.repository
        ),
        evidence: json!({ "repository": backup.repository }),
        subject: Subject::default(),
        remedy: remedy![
            "Have an admin run `reeve secret-key` on Reeve's machine, and keep the key elsewhere."
        ],
    }])
}
