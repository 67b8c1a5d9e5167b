//! The host name of a primary leads to another server than the one that its replicas copy. Clients that look the name up
//! write where nothing is replicated, or where writes are refused.

use crate::diagnosis::prelude::*;
use crate::observed::moved_names::{hears_former_server, leads_elsewhere};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let seen = evidence.seen;
    let of_shard = |state: &ShardState| match state.primary.settled() {
        Some(primary) => to_another_server(primary, state, seen),
        None => to_a_known_node(state.led_last()?, seen),
    };
    Some(evidence.shards.iter().filter_map(of_shard).collect())
}

fn to_another_server(primary: &Address, state: &ShardState, seen: &Observation) -> Option<Finding> {
    let is_left = |node: &&Address| hears_former_server(node, primary, seen);
    let left: Vec<String> =
        state.shard.members.iter().filter(is_left).map(Address::to_string).collect();
    (!left.is_empty()).then(|| Finding {
        severity: Severity::Critical,
        title: format!("{primary} leads to another server than its replicas follow"),
        detail: format!(
            "The former server still runs, and is followed by {}. Clients that look the name up write to the new one, so each has writes that the other lacks",
            list(&left)
        ),
        evidence: json!({ "node": primary, "replicas": left }),
        subject: Subject::node(primary),
        remedy: remedy![
            "Do not stop the former server: its replicas would give up their data to replicate the new one.",
            "Save the keys of both (`redis-cli --rdb`): what only the other server has is lost either way, unless you write it again.",
            "If the name moved by mistake, point it back, and disconnect the clients of the new server. To go on with the new one instead, stop the former one now.",
        ],
    })
}

fn to_a_known_node(primary: &Address, seen: &Observation) -> Option<Finding> {
    let silence = seen
        .sighting(primary)
        .silence()
        .filter(|s| primary.has_name() && (leads_elsewhere(s) || s.is_foreign()))?;
    Some(Finding {
        severity: Severity::Critical,
        title: format!("The name of the primary {primary} leads to another node"),
        detail: format!(
            "Clients that look the name up do not reach the primary: {}",
            silence.message
        ),
        evidence: json!({ "node": primary, "replicas": [] }),
        subject: Subject::node(primary),
        remedy: remedy![
            "Do not stop the former server: its replicas would give up their data to replicate the other one.",
            "If the primary still runs, point the name back to it. If it is gone, follow the finding `no_primary`.",
        ],
    })
}
