//! A primary answers on the connections that are open, and new ones fail. Applications go down one by one as they
//! reconnect, and nothing fails over, since replicas and Sentinels keep their connections too.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let refusing = evidence
        .with_primary()
        .filter_map(|(_, node, report)| Some(finding(node, report.connect_error.as_ref()?)));
    Some(refusing.collect())
}

fn finding(node: &Address, error: &str) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("New connections to {node} fail"),
        detail: format!(
            "{node} answers Reeve on an open connection, but new ones fail ({error}). Clients that reconnect are probably locked out"
        ),
        evidence: json!({ "node": node, "error": error }),
        subject: Subject::node(node),
        remedy: remedy![
            "Try from an application's host whether only Reeve is affected." => send(node, "PING"),
            "Check DNS, firewall rules and the connection-tracking table, the server's limit of open files, and its settings `maxclients`, `bind`, `port` and `protected-mode`.",
        ],
    }
}
