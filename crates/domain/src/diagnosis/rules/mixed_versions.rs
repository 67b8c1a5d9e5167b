//! Nodes run different versions. That is normal during an upgrade; if it persists, a replica may
//! one day be unable to load a newer primary's data.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;
use crate::observed::replicas::data_formats::cannot_load;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let mut versions: BTreeMap<String, Vec<&Address>> = BTreeMap::new();
    for (node, report) in evidence.members() {
        let version = format!("{:?} {}", report.flavor, report.version);
        versions.entry(version).or_default().push(node);
    }
    let unread = evidence.with_primary().find_map(|(state, primary, _)| {
        let mut replicas = state.replicas.iter();
        replicas.find_map(|replica| cannot_load(&replica.address, primary, evidence.seen))
    });
    Some((versions.len() > 1).then(|| finding(&versions, unread)).into_iter().collect())
}

fn finding(versions: &BTreeMap<String, Vec<&Address>>, unread: Option<String>) -> Finding {
    let all: Vec<String> =
        versions.iter().map(|(version, nodes)| format!("{version} on {}", nodes.len())).collect();
    let severity = if unread.is_some() { Severity::Warning } else { Severity::Info };
    let then = unread.map(|why| format!(". {why}: it takes no full sync")).unwrap_or_default();
    Finding {
        severity,
        title: "The nodes run different versions".to_owned(),
        detail: format!("There is {}{then}", all.join(", ")),
        evidence: json!({ "versions": versions }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(
            "Bring all to one version: for an upgrade first the replicas, one after the other, and each primary last, when a replica has taken over from it.",
        ),
    }
}
