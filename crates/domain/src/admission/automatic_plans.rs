//! When a plan that Reeve began by itself gives up. Nobody expects such a plan, so nobody would resume it, and while it is
//! active the topology takes no other change.

use chrono::TimeDelta;

use crate::Timestamp;
use crate::model::plan::{PlanError, PlanState, WaitingFor};
use crate::plan_record::Plan;

/// How long an automatic plan may last while it waits for something without a deadline. A full sync goes on without the plan.
const LONGEST_AUTOMATIC_PLAN: TimeDelta = TimeDelta::hours(3);

/// The error with which an automatic plan fails where another plan would wait for a person. A plan that a person has paused
/// is left to that person.
#[must_use]
pub fn why_automatic_plan_gives_up(plan: &Plan, now: Timestamp) -> Option<PlanError> {
    if !plan.is_automatic || plan.is_winding_down() {
        return None;
    }
    let is_overdue = plan.started_at.is_some_and(|start| now - start > LONGEST_AUTOMATIC_PLAN);
    let why = match (plan.state, plan.waiting_for?) {
        (PlanState::Paused, WaitingFor::Consent) => {
            let lacking = plan.accepted.lacking(&plan.hazards, 0);
            let lacking = lacking.iter().map(|hazard| format!("{} ({})", hazard.id, hazard.why));
            format!("it needs consent to {}", lacking.collect::<Vec<_>>().join("; "))
        }
        (PlanState::Paused, WaitingFor::Stale) => {
            "the nodes or the database have changed unexpectedly".to_owned()
        }
        (PlanState::Paused, WaitingFor::Node) => "a node has not come back".to_owned(),
        (PlanState::Running, WaitingFor::Sync | WaitingFor::Hold) if is_overdue => {
            format!("it still waits after {} hours", LONGEST_AUTOMATIC_PLAN.num_hours())
        }
        _ => return None,
    };
    Some(PlanError {
        code: "needs_attention".to_owned(),
        message: format!("Reeve began this plan by itself and cannot finish it: {why}"),
        node: None,
        recovery: "Look at the topology and its findings. If the change is still needed, retry the plan, and accept the hazards that it names.".to_owned(),
    })
}
