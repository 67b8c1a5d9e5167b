//! Pauses a plan that [`crate::domain::admission`] has found to be out of date.

use crate::domain::admission::WORLD_AHEAD;
use crate::domain::model::event::EventType;
use crate::domain::model::plan::{PlanState, WaitingFor};
use crate::domain::model::warning::Warning;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::store::StoreError;
use crate::store::plan_states::PlanTransition;

/// Pauses the plan and records the reason.
pub async fn pause(active: ActivePlan<'_>, why: String) -> Result<(), StoreError> {
    let ActivePlan { engine, plan, .. } = active;
    // If the database was restored, all plans pause for that.
    if engine.was_restored().await? {
        return Ok(());
    }
    tracing::warn!(plan = %plan.id, why, "a plan pauses");
    let mut to = PlanTransition::to(PlanState::Paused, EventType::PlanPaused);
    to.waiting_for = Some(WaitingFor::Stale);
    to.data = serde_json::json!({ "waiting_for": WaitingFor::Stale, "why": why });
    let message = format!("{why}. Look at the topology; then resume the plan, or cancel it");
    // Store the warning with the pause: on its own it would count as already acknowledged.
    to.warning = Some(Warning { code: WORLD_AHEAD.to_owned(), message });
    active.change_state(&to).await
}
