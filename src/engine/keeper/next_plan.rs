//! Picks which plan of a topology runs. Usually there is one; a second may be waiting to preempt or
//! supersede it.

use crate::domain::Timestamp;
use crate::domain::admission::why_automatic_plan_gives_up;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::plan::{Displacement, PlanState, Requested, WaitingFor};
use crate::domain::plan_record::Plan;
use crate::store::{Store, StoreError};

/// The plan whose turn it is, if there is anything to do. A plan that is to make way for another
/// goes on only until it is at a safe point.
pub async fn next_plan(
    store: &Store,
    lease: LeaseToken,
    now: Timestamp,
) -> Result<Option<Plan>, StoreError> {
    let Some(first) = store.oldest_active_plan(lease.topology).await? else { return Ok(None) };
    let first = fail_if_unattended(store, lease, first, now).await?;
    let Some(second) = first.displaced_by else {
        // The plan was preempted by an emergency that is now over.
        if first.state == PlanState::Paused && first.waiting_for == Some(WaitingFor::Preempted) {
            store.resume_preempted_plan(lease, &first).await?;
            return Ok(Some(store.plan(first.id).await?).filter(has_work));
        }
        return Ok(Some(first).filter(has_work));
    };
    let second = fail_if_unattended(store, lease, store.plan(second).await?, now).await?;
    let Some(displaces) = second.displaces else { return Ok(Some(second).filter(has_work)) };
    match displaces.by {
        Displacement::Preempt if is_undoing_restore(&first) => Ok(Some(second).filter(has_work)),
        Displacement::Preempt if first.is_winding_down() => Ok(Some(first).filter(has_work)),
        Displacement::Preempt => match first.state {
            PlanState::Queued | PlanState::Paused => Ok(Some(second).filter(has_work)),
            PlanState::Proposed
            | PlanState::Running
            | PlanState::Succeeded
            | PlanState::Failed
            | PlanState::Cancelled
            | PlanState::Superseded => {
                let why = Some(WaitingFor::Preempted);
                store.request_stop_as_keeper(lease, &first, Requested::Pause, why).await?;
                Ok(Some(store.plan(first.id).await?))
            }
        },
        Displacement::Supersede => Ok(Some(first).filter(has_work)),
    }
}

/// Undoing a restore takes long and needs every primary, so an emergency must not wait for it.
fn is_undoing_restore(plan: &Plan) -> bool {
    plan.is_winding_down() && plan.terms.kind.restore().is_some()
}

/// Has an automatic plan fail instead of waiting for a person. Returns the plan as it is then.
async fn fail_if_unattended(
    store: &Store,
    lease: LeaseToken,
    plan: Plan,
    now: Timestamp,
) -> Result<Plan, StoreError> {
    let Some(error) = why_automatic_plan_gives_up(&plan, now) else { return Ok(plan) };
    store.begin_plan_failure(lease, &plan, &error, &[]).await?;
    store.plan(plan.id).await
}

/// Whether the plan being executed should continue, given its reloaded record.
pub async fn goes_on(store: &Store, plan: &Plan, now: Timestamp) -> Result<bool, StoreError> {
    let makes_way = match plan.displaced_by {
        None => false,
        Some(other) if is_undoing_restore(plan) => {
            store.plan(other).await?.displaces.is_some_and(|it| it.by == Displacement::Preempt)
        }
        Some(_) => !plan.is_winding_down(),
    };
    Ok(has_work(plan) && !makes_way && why_automatic_plan_gives_up(plan, now).is_none())
}

/// Whether a plan needs its keeper. One that is paused only waits, unless it is to end.
fn has_work(plan: &Plan) -> bool {
    match plan.state {
        PlanState::Queued | PlanState::Running => true,
        PlanState::Paused => plan.is_winding_down(),
        PlanState::Proposed
        | PlanState::Succeeded
        | PlanState::Failed
        | PlanState::Cancelled
        | PlanState::Superseded => false,
    }
}
