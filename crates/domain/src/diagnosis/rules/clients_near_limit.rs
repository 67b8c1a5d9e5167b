//! A node is close to `maxclients`. At the limit it rejects new connections, including Reeve's.

use crate::diagnosis::prelude::*;
use crate::model::node::NodeKind;

/// A server needs so many open files besides those of its clients.
const RESERVED_FILES: u64 = 32;
/// Default limits of open files that are too low for the default `maxclients`.
const USUAL_FILE_LIMITS: [u64; 4] = [1024, 2048, 4096, 8192];

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let limits = evidence.members().map(|(_, report)| report.statistics.max_clients);
    let highest = limits.max().unwrap_or(0);
    let sentinels = evidence.wanted.layout.sentinels().iter();
    let sentinels = sentinels.filter_map(|node| Some((node, evidence.seen.report(node)?)));
    Some(
        evidence
            .members()
            .chain(sentinels)
            .filter(|(_, report)| report.is_near_max_clients())
            .map(|(node, report)| finding(node, report, highest))
            .collect(),
    )
}

/// The plan sets one limit on all nodes, so it must not be below the `highest` that any has.
fn finding(node: &Address, report: &Report, highest: u64) -> Finding {
    let (limit, there) = (report.statistics.max_clients, report.connections());
    let who = remedy!["See who the clients are: an application that opens one connection after the other needs a pool." => send(node, "CLIENT LIST")];
    let raised = highest.max(limit * 2);
    let (files, needed) = (limit + RESERVED_FILES, raised + RESERVED_FILES);
    let remedy = match report.kind {
        NodeKind::Data if USUAL_FILE_LIMITS.contains(&files) => {
            who + remedy![
                "The node has probably lowered `maxclients` to fit its limit of {files} open files: raise that first (`LimitNOFILE` of its service, or `ulimit -n`), which takes a restart."
            ]
        }
        NodeKind::Data => {
            remedy![
                "This plan raises `maxclients` to {raised}. It fails on a node that may not open {needed} files (`LimitNOFILE`): revert it then." => Means::Plan(setting("maxclients", raised))
            ] + who
        }
        NodeKind::Sentinel => {
            who + remedy!["Or raise `maxclients` in its configuration file, and restart it."]
        }
    };
    // `refused_connections` reports a primary that is at the limit.
    let turns_away = report.kind == NodeKind::Sentinel && there >= limit;
    let nearly = if there < limit { "nearly " } else { "" };
    Finding {
        severity: if turns_away { Severity::Critical } else { Severity::Warning },
        title: format!("{node} has {nearly}as many clients as it takes"),
        detail: format!(
            "{there} connections are open, and `maxclients` is {limit}: others are turned away then"
        ),
        evidence: json!({
            "node": node, "connected_clients": report.connected_clients, "connections": there, "maxclients": limit,
            "rejected_connections": report.statistics.rejected_connections,
        }),
        subject: Subject::node(node),
        remedy,
    }
}

#[cfg(test)]
mod tests {
    use crate::planner::made;

    /// A small limit is reached by them alone.
    #[test]
    fn replicas_and_the_rest_of_the_cluster_count() {
        let (_, mut seen) = made(2, 3);
        let node = seen.nodes.keys().next().unwrap().clone();
        let report = seen.report_mut(&node).unwrap();
        (report.connected_clients, report.replication.connected_replicas) = (25, 1);
        report.statistics.cluster_connections = 10;
        assert_eq!(report.connections(), 36);
    }
}
