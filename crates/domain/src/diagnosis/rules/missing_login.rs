//! A node requires a login that Reeve does not have. Connections opened before the password was set
//! still work, for Reeve and for clients, but new ones fail.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let known = evidence.wanted.spec.credentials();
    let is_untold = |node: &Address| known.admin.is_none() && !known.nodes.contains_key(node);
    let closed =
        evidence.members().filter(|(node, report)| report.requires_login && is_untold(node));
    let closed: Vec<&Address> = closed.map(|(node, _)| node).collect();
    Some((!closed.is_empty()).then(|| finding(&closed)).into_iter().collect())
}

fn finding(closed: &[&Address]) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: "Nodes demand a login that Reeve does not have".to_owned(),
        detail: format!(
            "A password was set on {}. Connections from before still work; new ones, of clients and of Reeve, are refused until they log in",
            names(closed.iter().copied())
        ),
        evidence: json!({ "nodes": closed }),
        subject: Subject::default(),
        remedy: remedy![
            "If it was meant, see that all nodes accept that login, store it as a credential, name that in `spec.credentials.admin` and `spec.credentials.replication`, and give it to the clients.",
            "If not, take the password away with `CONFIG SET requirepass \"\"`, from a connection that still works.",
        ],
    }
}
