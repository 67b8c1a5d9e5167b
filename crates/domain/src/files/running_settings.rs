//! Settings of a running node that its generated file must preserve unless the spec sets them. A
//! server first started with `appendonly yes` ignores its snapshot and comes up empty.

use std::collections::BTreeMap;

use crate::model::{Address, Topology};
use crate::observed::{Observation, Report};

/// The preserved settings that must be read from the nodes' config. `INFO` shows the others.
pub const SETTINGS: [&str; 2] = ["save", "maxmemory-policy"];

/// The topology with this node's running settings added. An empty or unreachable node gets those of
/// a member that has keys.
pub(super) fn as_running(topology: &Topology, node: &Address, seen: &Observation) -> Topology {
    let nodes = [node].into_iter().chain(topology.layout.members());
    let in_use = nodes.filter_map(|node| seen.report(node)).find(|report| report.keys > 0);
    let mut settings =
        in_use.map(of_report).or_else(|| of_last_primary(topology, seen)).unwrap_or_default();
    settings.extend(topology.spec.settings().clone());
    Topology { spec: topology.spec.clone().with_settings(settings), ..topology.clone() }
}

/// What is known of the persistence while all nodes with keys are down, when the files are needed to start them.
fn of_last_primary(topology: &Topology, seen: &Observation) -> Option<BTreeMap<String, String>> {
    let members = topology.layout.members();
    let held =
        members.into_iter().find_map(|node| seen.sighting(node).silence()?.led_with.as_ref())?;
    Some([append_only(held.appended)].into())
}

fn append_only(is_on: bool) -> (String, String) {
    ("appendonly".to_owned(), if is_on { "yes" } else { "no" }.to_owned())
}

fn of_report(report: &Report) -> BTreeMap<String, String> {
    let mut settings: BTreeMap<String, String> = report.settings.clone();
    settings.retain(|name, _| SETTINGS.contains(&name.as_str()));
    settings.extend([append_only(report.persistence.aof_enabled)]);
    // `maxmemory` without the eviction policy would make a full cache refuse writes.
    if !report.memory.evicts || settings.contains_key("maxmemory-policy") {
        settings.insert("maxmemory".to_owned(), report.memory.max_bytes.to_string());
    }
    settings
}
