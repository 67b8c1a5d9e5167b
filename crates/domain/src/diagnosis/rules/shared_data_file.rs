//! Two nodes seem to write to one snapshot or append-only file. After a restart, one of them has
//! the data of the other.

use crate::diagnosis::prelude::*;
use crate::observed::nodes::shared_files;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let mut members = evidence.members();
    let first = members.find_map(|(node, report)| finding(node, report, evidence.seen));
    Some(first.into_iter().collect())
}

fn finding(node: &Address, report: &Report, seen: &Observation) -> Option<Finding> {
    let (other, path) = if report.persistence.aof_enabled {
        let writes_it = |other| seen.report(other).is_some_and(|r| r.persistence.aof_enabled);
        shared_files::append_only_file(node, seen).filter(|(other, _)| writes_it(*other))?
    } else {
        // A node loads its snapshot at a start even if it never saves one.
        shared_files::snapshot(node, seen)?
    };
    let identity = match report.cluster_enabled {
        true => {
            " Move its `cluster-config-file` along, or it comes back as a new node outside the cluster."
        }
        false => "",
    };
    let rewrite = if report.persistence.aof_enabled { "BGREWRITEAOF" } else { "BGSAVE" };
    Some(Finding {
        severity: Severity::Info,
        title: "Nodes on one host name the same data file".to_owned(),
        detail: format!(
            "{node} and {other} both use {path}. Unless they have separate disks, they overwrite each other's data, and a restart loads the wrong keys"
        ),
        evidence: json!({ "nodes": [node, other], "path": path }),
        subject: Subject::default(),
        remedy: remedy![
            "Give each node a `dir` of its own, and restart it there while it is a replica: it then replicates its primary.{identity}",
            "A node that stays in the old `dir` has the other's files, even after this finding closes: send it {rewrite} once the others have left.",
            "If the nodes run in containers with their own volumes, mute this.",
        ],
    })
}
