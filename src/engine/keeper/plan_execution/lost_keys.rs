//! Looks for the keys that were on their way when the target of a move failed, so that a plan which lost some does not succeed.

use crate::domain::execution::acknowledgement::{UnacknowledgedKeys, keys_lost};
use crate::domain::execution::node_requests::{ConnectionPurpose, Key, NodeAnswer, NodeRequest};
use crate::domain::model::plan::PlanError;
use crate::engine::keeper::executors::context::StepContext;

/// The plan's error, if keys are missing. Those that their node does not answer for stay in doubt.
pub async fn find(
    context: &StepContext<'_>,
    unacknowledged: &mut UnacknowledgedKeys,
) -> Option<PlanError> {
    for (owner, keys) in unacknowledged.in_doubt(context.seen) {
        let ask = |key: &Key| NodeRequest::Size { key: key.clone() };
        let requests: Vec<NodeRequest> = keys.iter().map(ask).collect();
        let within = context.active.engine.commands_within;
        let answers =
            context.client(&owner)?.ask(ConnectionPurpose::Control, within, &requests).await;
        let mut missing = Vec::new();
        for (key, answer) in keys.into_iter().zip(answers.unwrap_or_default()) {
            match answer {
                NodeAnswer::Number(_) => unacknowledged.forget(&key),
                NodeAnswer::Nothing => missing.push(key),
                _ => {}
            }
        }
        if !missing.is_empty() {
            return Some(keys_lost(&owner, &missing));
        }
    }
    None
}
