//! An HAProxy checks with a file that was written for other members, or for another way to reach them.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let wanted = evidence.wanted;
    let finding = || {
        Finding {
        severity: Severity::Warning,
        title: "An HAProxy runs with an outdated file".to_owned(),
        detail: "The members, their login or TLS have changed since it was written. Its clients cannot write while a node that it lacks is primary".to_owned(),
        evidence: json!({ "members": wanted.layout.members() }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(format!(
            "Write the file again with `reeve haproxy {}` and the same options as before, and reload each HAProxy.",
            wanted.name
        )),
    }
    };
    Some(evidence.haproxy_is_outdated.then(finding).into_iter().collect())
}
