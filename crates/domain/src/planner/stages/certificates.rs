//! Loads new certificates one node at a time, so that each node is a canary for the next: shard by
//! shard, the primary last.

use crate::model::Address;
use crate::planner::situation::{Situation, Steps};
use crate::steps::Step;
use crate::steps::load_certificates::LoadCertificates;

/// The step for the next node that has not loaded the certificates.
pub fn load(q: &Situation) -> Steps {
    let Some(change) = q.terms.kind.certificates() else { return Ok(vec![]) };
    let nodes = q.shards.iter().flat_map(|shard| {
        let mut members: Vec<&Address> = shard.wanted.members.iter().collect();
        members.sort_by_key(|node| shard.primary.as_ref() == Some(*node));
        members
    });
    let mut steps = nodes.map(|node| {
        Step::LoadCertificates(LoadCertificates {
            node: node.clone(),
            asked_at: change.asked_at,
            files: change.files.clone(),
            former_files: q.terms.former_settings.get(node).cloned().unwrap_or_default(),
            former_end: change.former_ends.get(node).copied(),
        })
    });
    Ok(steps.find(|step| !step.action().is_done(q.seen)).into_iter().collect())
}
