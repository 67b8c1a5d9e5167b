//! Looks for the keys that were on their way when the target of a move failed, so that a plan which lost some does not succeed.

use crate::domain::execution::acknowledgement::{UnacknowledgedKeys, keys_lost};
use crate::domain::execution::node_requests::{ConnectionPurpose, Key, NodeAnswer, NodeRequest};
use crate::domain::gate::NodeCommand;
use crate::domain::model::Address;
use crate::domain::model::plan::PlanError;
use crate::domain::observed::Observation;
use crate::engine::shared::Engine;
use crate::fleet::{Recipient, Target};

/// The plan's error, if keys are missing. Those that their node does not answer for stay in doubt.
pub async fn find(
    engine: &Engine,
    target: impl Fn(&Address) -> Target,
    seen: &Observation,
    unacknowledged: &mut UnacknowledgedKeys,
) -> Option<PlanError> {
    for (owner, keys) in unacknowledged.in_doubt(seen) {
        let ask = |key: &Key| NodeRequest::Size { key: key.clone() };
        let requests: Vec<NodeRequest> = keys.iter().map(ask).collect();
        let recipient = Recipient {
            target: &target(&owner),
            purpose: ConnectionPurpose::Control,
            identity: &seen.report(&owner)?.identity(),
            within: engine.commands_within,
        };
        let answers = engine.fleet.pipeline(&recipient, NodeCommand::reading(&requests)?).await;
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
