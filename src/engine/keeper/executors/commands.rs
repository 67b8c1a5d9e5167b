//! Carries out a step that is a few commands. The domain lays them out from what was seen, and
//! decides what an error means ([`crate::domain::execution::command_errors`]).

use std::collections::BTreeMap;

use super::context::StepContext;
use crate::domain::execution::command_errors::{outcome, unwritten_config};
use crate::domain::model::fault::Fault;
use crate::domain::model::node::Address;
use crate::domain::model::warning::Warning;
use crate::domain::steps::Step;
use crate::domain::steps::command::{Command, Verb};
use crate::domain::steps::reset_node::{keeps_keys_in_files, with_min_replicas_disabled};
use crate::fleet::Target;

pub async fn execute(context: &StepContext<'_>, step: &Step) -> Result<Option<Warning>, Fault> {
    let sent = send_required(context, step).await;
    if sent.as_ref().err().is_none_or(|fault| unwritten_config(step, fault).is_some()) {
        for Command { node, verb } in step.action().optional_commands(context.seen) {
            if let Err(fault) = send(context, &node, &[verb]).await {
                tracing::debug!(?fault, %node, "a node refuses an optional command");
            }
        }
    }
    sent.or_else(|fault| outcome(step, fault, &context.active.plan.terms))
}

/// Stops at the first error.
async fn send_required(context: &StepContext<'_>, step: &Step) -> Result<Option<Warning>, Fault> {
    for Command { node, verb } in step.action().first_commands(context.seen) {
        send(context, &node, &[verb]).await?;
    }
    let mut by_node: BTreeMap<Address, Vec<Verb>> = BTreeMap::new();
    for Command { node, verb } in step.action().commands(context.seen) {
        by_node.entry(node).or_default().push(verb);
    }
    for (node, verbs) in by_node {
        send(context, &node, &verbs).await?;
        if verbs.contains(&Verb::ResetHard) && keeps_keys_in_files(&node, context.seen) {
            return Ok(empty_files(context, &node).await);
        }
    }
    Ok(None)
}

/// Call only after a successful reset: a newly elected primary refuses the reset, and must keep its
/// keys.
async fn empty_files(context: &StepContext<'_>, node: &Address) -> Option<Warning> {
    let flush = with_min_replicas_disabled(node, context.seen, [Verb::FlushAll]);
    let fault = send(context, node, &flush).await.err()?;
    let message = format!(
        "{node} still has its keys in its files ({}): delete those before it is started again",
        fault.message
    );
    Some(Warning::new("keys_in_files", message))
}

/// Sends commands to a node, one after the other.
pub async fn send(context: &StepContext<'_>, node: &Address, verbs: &[Verb]) -> Result<(), Fault> {
    send_to(context, &context.target(node), verbs).await
}

/// Like `send`, for commands that involve credentials other than the spec's.
pub async fn send_to(
    context: &StepContext<'_>,
    target: &Target,
    verbs: &[Verb],
) -> Result<(), Fault> {
    Ok(context.active.engine.fleet.send(target, context.permit.command(verbs)).await?)
}
