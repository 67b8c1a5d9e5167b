//! A primary answers on the connections that are open, and new ones fail. Applications go down one by one as they
//! reconnect, and nothing fails over, since replicas and Sentinels keep their connections too.

use std::time::Duration;

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::model::Address;

#[derive(Debug, Default)]
pub struct RefusedConnections;

impl Diagnosis for RefusedConnections {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let refusing = evidence
            .with_primary()
            .filter_map(|(_, node, report)| Some(finding(node, report.connect_error.as_ref()?)));
        Some(refusing.collect())
    }

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::Judges
    }

    /// A report shows it only after several attempts have failed.
    fn opens_after(&self) -> Duration {
        Duration::ZERO
    }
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
        remedy: Remedy::by_hand(format!(
            "Run {} on an application's host, to see whether only Reeve is affected. Check DNS, firewall rules and the connection-tracking table, the server's limit of open files, and its settings `maxclients`, `bind`, `port` and `protected-mode`.",
            command(node, "PING")
        )),
    }
}
