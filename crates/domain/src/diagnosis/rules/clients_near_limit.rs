//! A node is close to `maxclients`. At the limit it rejects new connections, including Reeve's.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::model::node::{Address, NodeKind};
use crate::observed::report::Report;

/// A server needs so many open files besides those of its clients.
const RESERVED_FILES: u64 = 32;
/// Default limits of open files that are too low for the default `maxclients`.
const USUAL_FILE_LIMITS: [u64; 4] = [1024, 2048, 4096, 8192];

#[derive(Debug, Default)]
pub struct ClientsNearLimit;

impl Diagnosis for ClientsNearLimit {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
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

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::JudgesWhileIdle
    }
}

/// The plan sets one limit on all nodes, so it must not be below the `highest` that any has.
fn finding(node: &Address, report: &Report, highest: u64) -> Finding {
    let (limit, there) = (report.statistics.max_clients, report.connections());
    let who = format!(
        "{} shows who the clients are: an application that opens one connection after the other needs a pool.",
        command(node, "CLIENT LIST")
    );
    let raised = highest.max(limit * 2);
    let remedy = match report.kind {
        NodeKind::Data if USUAL_FILE_LIMITS.contains(&(limit + RESERVED_FILES)) => {
            Remedy::by_hand(format!(
                "{who} The node has probably lowered `maxclients` to fit its limit of {} open files: raise that first (`LimitNOFILE` of its service, or `ulimit -n`), which takes a restart.",
                limit + RESERVED_FILES
            ))
        }
        NodeKind::Data => Remedy::by_setting(
            format!(
                "This plan raises `maxclients` to {raised}. It fails on a node that may not open {} files (`LimitNOFILE`): revert it then. {who}",
                raised + RESERVED_FILES
            ),
            "maxclients",
            raised,
        ),
        NodeKind::Sentinel => Remedy::by_hand(format!(
            "Clients that a Sentinel turns away do not learn who is primary. {who} Or raise `maxclients` in its configuration file, and restart it."
        )),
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
