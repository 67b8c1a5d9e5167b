//! Two-person approval: one person proposes a change, another starts it.

use super::access::Caller;
use super::error::ApiError;
use super::lookup::last_seen;
use super::state::AppState;
use crate::domain::model::access::{KnownTopology, Role};
use crate::domain::model::approval::ApprovalLabel;
use crate::domain::model::node::Labels;
use crate::domain::observed::marks::copy_of;
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;
use crate::engine::requests::draft::PlanOptions;
use crate::store::topologies::StoredTopology;

/// Refuses the immediate start of a change that needs approval.
pub async fn refuse_unapproved_start(
    app: &AppState,
    stored: &StoredTopology,
    intent: &Intent,
    options: &PlanOptions,
) -> Result<(), ApiError> {
    refuse_unapproved_source(app, stored, intent).await?;
    let label = app.approval_label.as_deref().filter(|label| label.covers(&stored.labels));
    let Some(label) = label.filter(|_| options.start) else { return Ok(()) };
    if is_emergency(app, stored, intent).await? { Ok(()) } else { Err(needs_two(label)) }
}

/// A graceful cut-over changes the source too, by a plan of the copy.
async fn refuse_unapproved_source(
    app: &AppState,
    stored: &StoredTopology,
    intent: &Intent,
) -> Result<(), ApiError> {
    let is_graceful = matches!(intent, Intent::CutOver(cut_over) if !cut_over.is_forced());
    if !is_graceful
        || app.approval_label.as_deref().is_none_or(|label| label.covers(&stored.labels))
    {
        return Ok(());
    }
    let marks = app.engine.store.marks(stored.wanted.id).await?;
    let source = copy_of(&marks).and_then(|copy| copy.source.topology.clone());
    label_of_any(app, |known| source.as_ref() == Some(&known.name)).await?.map_or(Ok(()), |label| {
        Err(ApiError::new(
            "forbidden",
            format!(
                "changes of the source take two people: give this topology the label `{label}` too"
            ),
        ))
    })
}

/// Refuses the immediate start of a rollout if any of these topologies needs approval.
pub async fn refuse_unapproved_rollout(
    app: &AppState,
    topologies: impl Fn(&KnownTopology) -> bool,
) -> Result<(), ApiError> {
    label_of_any(app, topologies).await?.map_or(Ok(()), |label| Err(needs_two(label)))
}

/// Refuses if any of these topologies needs approval. Called when a rollout's own proposer starts
/// or resumes it.
pub async fn refuse_rollout_by_proposer(
    app: &AppState,
    topologies: impl Fn(&KnownTopology) -> bool,
) -> Result<(), ApiError> {
    label_of_any(app, topologies).await?.map_or(Ok(()), |_| Err(another_person()))
}

/// The approval label, if one of these topologies has it.
async fn label_of_any(
    app: &AppState,
    topologies: impl Fn(&KnownTopology) -> bool,
) -> Result<Option<&ApprovalLabel>, ApiError> {
    let Some(label) = app.approval_label.as_deref() else { return Ok(None) };
    let known = app.engine.store.known_topologies().await?;
    Ok(known.iter().any(|t| topologies(t) && label.covers(&t.labels)).then_some(label))
}

/// In an emergency nobody has to wait for a second person.
async fn is_emergency(
    app: &AppState,
    stored: &StoredTopology,
    intent: &Intent,
) -> Result<bool, ApiError> {
    let seen = last_seen(app, stored.wanted.id).await?;
    Ok(stored.candidate(intent).is_emergency(&stored.shards(&seen), &seen))
}

fn needs_two(label: &ApprovalLabel) -> ApiError {
    let why = format!(
        "changes of topologies with the label `{label}` take two people: send the same with `plan.start: false`, and have somebody else start it"
    );
    ApiError::new("approval_required", why)
}

/// Refuses to let the proposer of a plan approve it.
pub async fn refuse_self_approval(
    app: &AppState,
    caller: &Caller,
    plan: &Plan,
) -> Result<(), ApiError> {
    let Some(label) = &app.approval_label else { return Ok(()) };
    let store = &app.engine.store;
    let stored = store.topology(&plan.topology).await?;
    if !label.covers(&stored.labels) || is_emergency(app, &stored, &plan.intent).await? {
        return Ok(());
    }
    // Plans that predate the approval setting record only the requester's name.
    let is_own = match store.proposer(plan.id).await? {
        Some(proposer) => proposer == caller.token.id,
        None => plan.requested_by == caller.name(),
    };
    if is_own { Err(another_person()) } else { Ok(()) }
}

/// The error for approving one's own change.
pub fn another_person() -> ApiError {
    let why = "you asked for this change, and it takes two people: have somebody with another token start it";
    ApiError::new("approval_required", why)
}

/// Lets only admins remove the approval label or delete a topology that has it.
pub fn refuse_approval_label_removal(
    app: &AppState,
    caller: &Caller,
    before: &Labels,
    after: &Labels,
) -> Result<(), ApiError> {
    let lifts = |label: &&ApprovalLabel| label.covers(before) && !label.covers(after);
    match app.approval_label.as_deref().filter(lifts) {
        Some(label) if caller.token.role < Role::Admin => {
            let why = format!(
                "only an admin takes the label `{label}` away, or deletes a topology that has it"
            );
            Err(ApiError::new("forbidden", why))
        }
        Some(_) | None => Ok(()),
    }
}
