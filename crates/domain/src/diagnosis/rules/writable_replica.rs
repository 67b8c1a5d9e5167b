//! A replica accepts writes. They are on no other node, and vanish with its next full sync.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::node::Address;
use crate::model::text::list;
use crate::observed::replicas::candidates::takes_own_writes;

#[derive(Debug, Default)]
pub struct WritableReplica;

impl Diagnosis for WritableReplica {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let writable = evidence.members().filter(|(_, report)| takes_own_writes(report));
        let writable: Vec<&Address> = writable.map(|(node, _)| node).collect();
        Some((!writable.is_empty()).then(|| finding(&writable)).into_iter().collect())
    }
}

fn finding(nodes: &[&Address]) -> Finding {
    let names: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    Finding {
        severity: Severity::Info,
        title: "Replicas take writes".to_owned(),
        detail: format!(
            "`replica-read-only` is `no` on {}: what a client writes there is on no other node, and vanishes",
            list(&names)
        ),
        evidence: json!({ "nodes": nodes }),
        subject: Subject::default(),
        remedy: Remedy::by_setting(
            "This plan has replicas refuse writes. What clients wrote there stays on those nodes alone, and shows when one of them takes over: first save those keys, and delete them there.",
            "replica-read-only",
            "yes",
        ),
    }
}
