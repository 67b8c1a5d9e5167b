//! Restarts one node. The node first persists its role. If that fails, Reeve does not shut it down,
//! unless it is a cluster node that is not serving.

use super::commands;
use super::context::StepContext;
use crate::domain::execution::command_errors::NO_ACL_FILE;
use crate::domain::execution::node_requests::ConnectionPurpose;
use crate::domain::execution::restart::unwritten_config;
use crate::domain::model::fault::UNREACHABLE;
use crate::domain::model::fault::{Fault, NO_REPLY, ROLE_CHANGED, Retry, TRY_AGAIN};
use crate::domain::model::node::{ClusterNodeId, NodeKind};
use crate::domain::model::plan_kind::RestartMethod;
use crate::domain::model::warning::Warning;
use crate::domain::observed::report::Report;
use crate::domain::observed::role::Role;
use crate::domain::steps::command::Verb;
use crate::domain::steps::restart_node::RestartNode;
use crate::store::steps::StepChanges;

pub async fn execute(
    context: &StepContext<'_>,
    step: &RestartNode,
) -> Result<Option<Warning>, Fault> {
    match restart(context, step).await {
        // A node that shuts down does not reply, and a look can still show it while it saves. The next one tells.
        Err(fault)
            if step.how == RestartMethod::Shutdown
                && [NO_REPLY, UNREACHABLE].contains(&fault.code.as_str()) =>
        {
            Ok(None)
        }
        done => done,
    }
}

async fn restart(context: &StepContext<'_>, step: &RestartNode) -> Result<Option<Warning>, Fault> {
    let Some(report) = context.seen.report(&step.node) else { return Ok(None) };
    if report.kind == NodeKind::Data && !step.alone {
        refuse_primary(context, step, report).await?;
    }
    let unsaved_users = save_users(context, step, report).await?;
    let unwritten_role = match RestartNode::writes_config(report) {
        None => None,
        Some(verb) => match send(context, step, verb).await {
            Ok(()) => None,
            Err(fault) if fault.retry() == Retry::Later => return Err(fault),
            Err(fault) => Some(unwritten_config(step, report, &fault)?),
        },
    };
    let stays_replica = unwritten_role
        .as_ref()
        .and_then(|_| step.stays_replica_mark(&context.active.plan.accepted, context.seen));
    // A full or read-only disk causes both.
    let warning = match (unwritten_role, unsaved_users) {
        (Some(mut role), Some(users)) => {
            role.message = format!("{}. {}", role.message, users.message);
            Some(role)
        }
        (role, users) => role.or(users),
    };
    if step.how == RestartMethod::Shutdown {
        return match send(context, step, Verb::Shutdown).await {
            Err(fault) if fault.code == NO_REPLY => Ok(warning),
            sent => sent.map(|()| warning),
        };
    }
    // The event and its mark share one transaction, so the restart is requested exactly once.
    let changes = StepChanges {
        marks_set: stays_replica.into_iter().chain([step.due_mark()]).collect(),
        events: step.due_event(report).into_iter().collect(),
        ..StepChanges::default()
    };
    context.active.record(&changes).await.map(|()| warning).map_err(|error| {
        tracing::warn!(error = &error as &dyn std::error::Error, "a restart cannot be asked for");
        Fault::new(TRY_AGAIN, "the database did not take it", &step.node)
    })
}

/// `CONFIG REWRITE` does not save users that are kept in an ACL file. The reply to `ACL SAVE` shows
/// whether the node has one.
async fn save_users(
    context: &StepContext<'_>,
    step: &RestartNode,
    report: &Report,
) -> Result<Option<Warning>, Fault> {
    // A login that may not list users may not save them either.
    if report.kind != NodeKind::Data || report.user_names.is_none() {
        return Ok(None);
    }
    match send(context, step, Verb::SaveUsers).await {
        Ok(()) => Ok(None),
        Err(fault) if fault.retry() == Retry::Later => Err(fault),
        Err(fault) if fault.code == "NOPERM" || fault.message.contains(NO_ACL_FILE) => Ok(None),
        Err(fault) => {
            let message = format!(
                "{} cannot write its ACL file ({}): users that are not in it are gone after the restart",
                step.node, fault.message
            );
            Ok(Some(Warning::new("not_persisted", message)))
        }
    }
}

/// Fails if the node has been promoted since the look.
async fn refuse_primary(
    context: &StepContext<'_>,
    step: &RestartNode,
    report: &Report,
) -> Result<(), Fault> {
    // The step's check has excluded serving primaries, so one that was a primary at the look has no slots.
    let was_slotless_primary = report.role == Role::Primary;
    let node = context.client_of(&step.node, ClusterNodeId(step.run_id.clone()));
    let within = context.active.engine.commands_within;
    let role = node.ask_replication(ConnectionPurpose::Control, within).await?.role;
    if role == Role::Primary && !was_slotless_primary {
        return Err(Fault::new(ROLE_CHANGED, "it is primary now", &step.node));
    }
    Ok(())
}

async fn send(context: &StepContext<'_>, step: &RestartNode, verb: Verb) -> Result<(), Fault> {
    commands::send(context, &step.node, &[step.confirm(), verb]).await
}
