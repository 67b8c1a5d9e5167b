//! The nodes of a cluster have very different `cluster-node-timeout`s. A primary counts as failed only
//! when most primaries have timed out on it, so one patient node can hold up a failover. Or a node has
//! one of a few milliseconds, which was meant as seconds.

use crate::diagnosis::prelude::*;
use crate::model::spec::settings::{LEAST_NODE_TIMEOUT_MS, NODE_TIMEOUT};
use crate::observed::NODE_TIMEOUT_MS;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let known = evidence
        .members()
        .filter(|(_, r)| r.cluster_enabled && r.settings.contains_key(NODE_TIMEOUT));
    let mut timeouts: Vec<_> = known.map(|(node, r)| (r.node_timeout_ms(), node)).collect();
    timeouts.sort_unstable();
    // If the spec names the setting, another value is drift.
    let is_named = evidence.wanted.spec.settings().contains_key(NODE_TIMEOUT);
    let uneven = || uneven(&timeouts).filter(|_| !is_named);
    Some(too_short(&timeouts).or_else(uneven).into_iter().collect())
}

/// `timeouts` are in ascending order.
fn too_short(timeouts: &[(i64, &Address)]) -> Option<Finding> {
    let is_short = |ms: &i64| ms.unsigned_abs() < LEAST_NODE_TIMEOUT_MS;
    let ((shortest, quick), (longest, _)) = (timeouts.first()?, timeouts.last()?);
    let usual = timeouts.iter().map(|(ms, _)| *ms).find(|ms| !is_short(ms));
    let usual = usual.unwrap_or(NODE_TIMEOUT_MS);
    is_short(shortest).then(|| Finding {
        severity: Severity::Warning,
        title: "Cluster nodes time out within milliseconds".to_owned(),
        detail: format!(
            "`{NODE_TIMEOUT}` is {shortest} on {quick}, and counts milliseconds, not seconds: living nodes are taken for dead, which causes failovers and outages"
        ),
        evidence: json!({ "shortest_ms": shortest, "longest_ms": longest }),
        subject: Subject::default(),
        remedy: Remedy::by_setting(
            format!("Give the nodes a few seconds: this plan sets {usual} ms."),
            NODE_TIMEOUT,
            usual.to_string(),
        ),
    })
}

/// `timeouts` are in ascending order.
fn uneven(timeouts: &[(i64, &Address)]) -> Option<Finding> {
    let ((shortest, quick), (longest, slow)) = (timeouts.first()?, timeouts.last()?);
    let (median, _) = timeouts.get(timeouts.len() / 2)?;
    (*longest > shortest.saturating_mul(2)).then(|| Finding {
        severity: Severity::Info,
        title: "Cluster nodes time out differently".to_owned(),
        detail: format!(
            "`{NODE_TIMEOUT}` is {shortest} ms on {quick} and {longest} ms on {slow}: a failover may take as long as the longer one"
        ),
        evidence: json!({ "shortest_ms": shortest, "longest_ms": longest }),
        subject: Subject::default(),
        remedy: Remedy::by_setting(
            format!("Give all nodes the same value: this plan sets their median, {median} ms."),
            NODE_TIMEOUT,
            median.to_string(),
        ),
    })
}
