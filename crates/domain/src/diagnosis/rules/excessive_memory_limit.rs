//! A node's `maxmemory` is above the memory of its machine, so the system ends the process before the limit has any effect.

use serde_json::json;

use crate::diagnosis::prelude::*;
use crate::model::size::size;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let is_above = |own: &Report| (1..own.memory.max_bytes).contains(&own.statistics.machine_bytes);
    let above: Vec<(&Address, &Report)> =
        evidence.members().filter(|(_, own)| is_above(own)).collect();
    let finding = |(node, own): &(&Address, &Report)| Finding {
        severity: Severity::Warning,
        title: "The memory limit is above what the machines have".to_owned(),
        detail: format!(
            "`maxmemory` is {} on {node}, whose machine has {}: memory grows until the system ends the process",
            size(own.memory.max_bytes),
            size(own.statistics.machine_bytes)
        ),
        evidence: json!({ "nodes": above.iter().map(|(node, _)| node).collect::<Vec<_>>() }),
        subject: Subject::default(),
        remedy: remedy!["Set `maxmemory` to at most 60 % of what the machine has for each node, or add memory." => template("apply_settings", None)],
    };
    Some(above.first().map(finding).into_iter().collect())
}
