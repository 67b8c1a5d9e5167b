//! Recomputes a superseding plan before it starts, since its inputs went stale while it waited for
//! the superseded plan to end.

use std::time::{Duration, Instant};

use crate::domain::model::FailoverMode;
use crate::domain::model::event::EventType;
use crate::domain::model::id::PlanId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::plan::{Displacement, PlanError, PlanState};
use crate::domain::model::refusal::Refusal;
use crate::domain::observed::Observation;
use crate::domain::observed::topology_state::is_uncovered;
use crate::domain::plan_record::Plan;
use crate::engine::requests::error::RequestError;
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::plan_states::PlanTransition;
use crate::store::topologies::StoredTopology;

/// Between attempts while a node does not answer.
const TRY_AGAIN_AFTER: Duration = Duration::from_millis(250);

/// Whether a plan waited for another to end, and did not begin yet.
#[must_use]
pub fn is_waiting(plan: &Plan) -> bool {
    plan.state == PlanState::Queued
        && plan.displaces.is_some_and(|d| d.by == Displacement::Supersede)
}

#[derive(Debug, Default)]
pub struct Redraft {
    /// The waiting plan, and the time of the first attempt.
    since: Option<(PlanId, Instant)>,
}

impl Redraft {
    /// Recomputes the plan from the current state, or fails it before it has done anything. Waits
    /// for silent nodes first. Returns the delay before the next attempt, if one is needed.
    pub async fn attempt(
        &mut self,
        engine: &Engine,
        lease: LeaseToken,
        stored: &StoredTopology,
        plan: &Plan,
        last_seen: Option<&Observation>,
    ) -> Result<Option<Duration>, StoreError> {
        self.since.take_if(|(waiting, _)| *waiting != plan.id);
        let (_, since) = self.since.get_or_insert_with(|| (plan.id, engine.clock.instant()));
        let has_time =
            engine.clock.since(*since) < Duration::from_millis(engine.policy.wait_deadline_ms);
        // Nothing can preempt this plan, so it would hold up an automatic failover.
        let is_in_the_way = stored.failover_mode() == FailoverMode::Auto
            && last_seen.is_some_and(|seen| is_uncovered(&stored.shards(seen), seen));
        let refusal = match engine.redraft(lease, stored, plan, has_time && !is_in_the_way).await {
            Ok(true) => return Ok(None),
            Ok(false) => return Ok(Some(TRY_AGAIN_AFTER)),
            Err(RequestError::Refused(Refusal::ConsentRequired(hazards))) => {
                let told = hazards.iter().map(|hazard| format!("{} ({})", hazard.id, hazard.why));
                format!("it now needs consent to {}", told.collect::<Vec<_>>().join("; "))
            }
            Err(
                RequestError::Store(StoreError::Refused(refusal)) | RequestError::Refused(refusal),
            ) => refusal.to_string(),
            Err(
                error @ (RequestError::NoSecretKey
                | RequestError::Store(StoreError::WrongSecretKey)),
            ) => error.to_string(),
            Err(RequestError::Store(error) | RequestError::Unread { source: error, .. }) => {
                return Err(error);
            }
        };
        let error = PlanError {
            code: "refused".to_owned(),
            message: match is_in_the_way {
                true => format!("{refusal}; the plan did not wait, since a primary is missing and may have to be replaced"),
                false => refusal,
            },
            node: None,
            recovery: "The plan that it superseded has ended. See how the topology stands, then ask for what is wanted now.".to_owned(),
        };
        let mut to = PlanTransition::to(PlanState::Failed, EventType::PlanFailed);
        to.data = serde_json::json!({ "error": error });
        to.error = Some(error);
        engine.store.change_plan_state(Some(lease), plan, &to, "reeve").await?;
        Ok(None)
    }
}
