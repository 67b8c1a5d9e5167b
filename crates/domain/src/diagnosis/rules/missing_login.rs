//! A node requires a login that Reeve does not have. Connections opened before the password was set
//! still work, for Reeve and for clients, but new ones fail.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::node::Address;
use crate::model::text::list;

#[derive(Debug, Default)]
pub struct MissingLogin;

impl Diagnosis for MissingLogin {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let known = evidence.wanted.spec.credentials();
        let is_untold = |node: &Address| known.admin.is_none() && !known.nodes.contains_key(node);
        let closed =
            evidence.members().filter(|(node, report)| report.requires_login && is_untold(node));
        let closed: Vec<&Address> = closed.map(|(node, _)| node).collect();
        Some((!closed.is_empty()).then(|| finding(&closed)).into_iter().collect())
    }
}

fn finding(closed: &[&Address]) -> Finding {
    let names: Vec<String> = closed.iter().map(ToString::to_string).collect();
    Finding {
        severity: Severity::Warning,
        title: "Nodes demand a login that Reeve does not have".to_owned(),
        detail: format!(
            "A password was set on {}. Connections from before still work; new ones, of clients and of Reeve, are refused until they log in",
            list(&names)
        ),
        evidence: json!({ "nodes": closed }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(
            "If it was meant: see that all nodes accept that login, store it (POST /v1/credentials), name it in `spec.credentials.admin` and `spec.credentials.replication` (PUT), and give it to the clients. If not: take the password away, for example with `CONFIG SET requirepass \"\"`, from a connection that still works.",
        ),
    }
}
