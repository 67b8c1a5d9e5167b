//! Writes to a primary were paused, as scripts do before stopping it, and never resumed.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let paused = evidence.with_primary().filter_map(|(_, node, report)| {
        match (&report.replication.failover, report.statistics.held_clients) {
            (Some(state), _) => Some(of_failover(node, state)),
            (None, 0) if report.paused_since.is_none() => None,
            (None, clients) => Some(of_pause(node, clients)),
        }
    });
    Some(paused.collect())
}

/// Without a time-out, `FAILOVER` waits for ever for a replica that has died.
fn of_failover(node: &Address, state: &str) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("Writes to {node} wait"),
        detail: format!("{node} was sent FAILOVER, and that has not come to its end ({state})"),
        evidence: json!({ "node": node, "failover": state }),
        subject: Subject::node(node),
        remedy: remedy!["Let writes go on." => send(node, "FAILOVER ABORT")],
    }
}

fn of_pause(node: &Address, clients: usize) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("Writes to {node} wait"),
        detail: format!("{node} holds the commands of clients back, as it does after CLIENT PAUSE"),
        evidence: json!({ "node": node, "clients": clients }),
        subject: Subject::node(node),
        remedy: remedy![
            "Unless somebody is about to replace this primary, let writes go on." => send(node, "CLIENT UNPAUSE"),
            "If it was told to shut down and waits for a replica, end that instead." => send(node, "SHUTDOWN ABORT"),
        ],
    }
}
