//! A plan that could not wait for consent has left a config file as it was, since a rewrite may break the next start.

use crate::diagnosis::prelude::*;
use crate::model::Mode;
use crate::observed::MarkKind;
use crate::observed::nodes::config_rewrites::rewrite_risk;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    Some(evidence.members().filter_map(|(node, _)| finding(node, evidence)).collect())
}

fn finding(node: &Address, evidence: &Evidence<'_>) -> Option<Finding> {
    evidence.seen.marks_on(node).find(|mark| mark.what == MarkKind::Unwritten)?;
    let risk = rewrite_risk(node, evidence.seen)?;
    let by_others = match evidence.wanted.spec.mode() {
        Mode::Sentinel => {
            ". Sentinels send it in a failover, so the lines may be there twice already"
        }
        Mode::Cluster | Mode::Replication => "",
    };
    Some(Finding {
        severity: Severity::Critical,
        title: format!("{node} may restart with an outdated role or settings"),
        detail: format!("Reeve has not written its config file: {risk}{by_others}"),
        evidence: json!({ "node": node }),
        subject: Subject { node: Some(node.clone()), shard: None },
        remedy: remedy![
            "Take those lines out of its included files and its command line.",
            "Then have a repair write the file." => plan("repair"),
        ],
    })
}
