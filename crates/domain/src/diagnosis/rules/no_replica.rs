//! The layout gives some shards no replica, so losing one node loses its data.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let alone = evidence.shards.iter().filter(|state| state.shard.members.len() == 1);
    let alone: Vec<String> = alone.map(|state| state.shard.index.to_string()).collect();
    Some((!alone.is_empty()).then(|| finding(&alone)).into_iter().collect())
}

fn finding(shards: &[String]) -> Finding {
    Finding {
        severity: Severity::Info,
        title: "Shards have no replica".to_owned(),
        detail: format!(
            "When the node of shard {} fails, no other member has its data",
            list(shards)
        ),
        evidence: json!({ "shards": shards }),
        subject: Subject::default(),
        remedy: remedy![
            "Give each a replica: a new node, or a spare one." => template("add_replica", None),
            "If the data may be lost, mute this.",
        ],
    }
}
