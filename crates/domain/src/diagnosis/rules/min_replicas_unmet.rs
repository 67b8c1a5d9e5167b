//! A primary refuses all writes, since it has fewer up-to-date replicas than
//! `min-replicas-to-write` requires.

use crate::diagnosis::prelude::*;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::observed::cut_over_fence::is_fenced_by_cut_over;
use crate::observed::shard_state::{ReplicaState, ReplicaStatus};

const BRING_BACK: &str = "Bring the replicas back, and follow their own findings if they have any: a former primary may hold writes that no other node has.";

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let unmet = evidence.with_primary().filter_map(|(state, primary, report)| {
        let good = report
            .statistics
            .good_replicas
            .filter(|_| !is_fenced_by_cut_over(primary, evidence.seen))?;
        match report.least_replicas().map(u64::from) {
            Some(least) => (good < least).then(|| finding(state, primary, least, good)),
            None => report
                .recurring_errors
                .contains_key("NOREPLICAS")
                .then(|| with_hidden_setting(primary, good)),
        }
    });
    Some(unmet.collect())
}

fn finding(state: &ShardState, primary: &Address, least: u64, good: u64) -> Finding {
    let is_astray =
        |r: &&ReplicaStatus| matches!(r.state, ReplicaState::Detached | ReplicaState::Chained);
    let repair = state.replicas.iter().find(is_astray).map(|ReplicaStatus { address, .. }| {
        remedy!["{address} runs, but does not follow {primary}: a repair attaches it." => ask("repair")]
    });
    Finding {
        detail: format!(
            "`{MIN_REPLICAS}` is {least}, and {good} are connected and up to date: {primary} answers each write with NOREPLICAS"
        ),
        evidence: json!({ "node": primary, MIN_REPLICAS: least, "good_replicas": good }),
        remedy: remedy!["{BRING_BACK}"]
            + repair
            + remedy![
                "To have writes taken until then, with fewer replicas, this plan sets `{MIN_REPLICAS}` to {good}. It stays so until you set it back to {least}." => Means::Plan(setting(MIN_REPLICAS, good)),
            ],
        ..with_hidden_setting(primary, good)
    }
}

/// If `CONFIG` is renamed, only the errors that clients get show the fault.
fn with_hidden_setting(primary: &Address, good: u64) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("{primary} refuses writes for lack of replicas"),
        detail: format!(
            "{good} are connected and up to date, fewer than `{MIN_REPLICAS}` demands: {primary} answers each write with NOREPLICAS"
        ),
        evidence: json!({ "node": primary, "good_replicas": good }),
        subject: Subject::node(primary),
        remedy: remedy![
            "{BRING_BACK}",
            "To have writes taken until then, set `{MIN_REPLICAS}` to {good} yourself, since the node does not let Reeve use `CONFIG`.",
        ],
    }
}
