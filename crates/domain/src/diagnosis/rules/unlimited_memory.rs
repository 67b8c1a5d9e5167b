//! Nodes have no memory limit: they grow until the operating system kills them.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;

/// The percentage of a machine's memory that its nodes may use together. Snapshot forks and buffers
/// need the rest.
const OF_MACHINE: u64 = 60;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let unlimited = evidence.members().filter(|(_, report)| report.memory.max_bytes == 0);
    let unlimited: Vec<&Address> = unlimited.map(|(node, _)| node).collect();
    let finding = || finding(&unlimited, remedy(evidence));
    Some((!unlimited.is_empty()).then(finding).into_iter().collect())
}

/// A limit in MiB that suits all nodes, if there is one: with it, each could hold twice what it has.
fn sensible(evidence: &Evidence<'_>) -> Option<u64> {
    let places = evidence.wanted.places();
    let mut machines: BTreeMap<&str, (u64, Option<u64>)> = BTreeMap::new();
    let mut most = 0;
    // A node that is down needs its share when it is back.
    for node in evidence.wanted.layout.members() {
        let machine = places.get(node).map_or(node.host(), |place| place.machine());
        let (nodes, there) = machines.entry(machine).or_default();
        *nodes += 1;
        if let Some(report) = evidence.seen.report(node) {
            *there = Some(report.statistics.machine_bytes);
            most = most.max(report.memory.used_bytes);
        }
    }
    let limits =
        machines.values().filter_map(|(nodes, there)| Some((*there)? / 100 * OF_MACHINE / nodes));
    limits.min().filter(|limit| *limit >= most * 2).map(|limit| limit >> 20).filter(|mib| *mib > 0)
}

/// A plan sets one limit on all nodes, so none is offered that would replace a limit somebody chose.
fn remedy(evidence: &Evidence<'_>) -> Remedy {
    let text = "Set `maxmemory` below what the machine has for each node";
    let limits = evidence.members().map(|(node, report)| (report.memory.max_bytes, node));
    if let Some((bytes, node)) = limits.max().filter(|(bytes, _)| *bytes > 0) {
        let has_room =
            evidence.members().all(|(_, report)| report.memory.used_bytes < bytes / 10 * 9);
        let text = format!("{text}. {node} has `maxmemory {bytes}`");
        return match has_room {
            true => {
                remedy!["{text}: give all nodes that, if it suits them." => Means::Ask(setting("maxmemory", bytes))]
            }
            false => {
                remedy!["{text}: some node needs nearly that or more, so give all a higher one." => template("apply_settings", None)]
            }
        };
    }
    match sensible(evidence) {
        Some(mib) => {
            let text = format!(
                "{text}: this plan gives each {mib} MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less."
            );
            Remedy::by_setting(text, "maxmemory", format!("{mib}mb"))
        }
        None => remedy!["{text}. The machines have little room left: add memory."],
    }
}

fn finding(unlimited: &[&Address], remedy: Remedy) -> Finding {
    Finding {
        severity: Severity::Info,
        title: "Nodes have no memory limit".to_owned(),
        detail: format!(
            "`maxmemory` is 0 on {}: memory grows until the system ends the process",
            list(&unlimited.iter().map(ToString::to_string).collect::<Vec<_>>())
        ),
        evidence: json!({ "nodes": unlimited }),
        subject: Subject::default(),
        remedy,
    }
}
