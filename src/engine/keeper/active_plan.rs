//! The active plan as read by one pass, and the database writes that concern it.
//!
//! Every write carries the lease, so a keeper that lost it writes nothing. A state change is also
//! refused if the plan was modified since it was read.

use std::time::{Duration, Instant};

use crate::domain::model::Spec;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::plan::{PlanError, PlanState, Progress, Requested, Waiting, WaitingFor};
use crate::domain::model::warning::Warning;
use crate::domain::observed::marks::is_lasting_among;

use crate::domain::plan_record::Plan;
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;
use crate::engine::events::progress::StepProgress;
use crate::engine::leases::Lease;
use crate::engine::logins::LoginError;
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::plan_states::PlanTransition;
use crate::store::steps::StepChanges;

#[derive(Clone, Copy)]
pub struct ActivePlan<'a> {
    pub engine: &'a Engine,
    pub lease: &'a Lease,
    pub plan: &'a Plan,
}

impl ActivePlan<'_> {
    #[must_use]
    pub fn is_winding_down(&self) -> bool {
        self.plan.is_winding_down()
    }

    /// Stores the step changes, if there are any.
    pub async fn record(&self, changes: &StepChanges) -> Result<(), StoreError> {
        if changes.is_empty() {
            return Ok(());
        }
        self.engine.store.record_steps(self.lease.token, self.plan, changes, Duration::ZERO).await
    }

    /// Stores the step changes before commands are sent, and extends the lease to cover
    /// `commands_within`.
    pub async fn record_before_commands(
        &self,
        changes: &StepChanges,
        commands_within: Duration,
    ) -> Result<(), StoreError> {
        let asked = Instant::now();
        let store = &self.engine.store;
        store.record_steps(self.lease.token, self.plan, changes, commands_within).await?;
        self.lease.extended(asked, commands_within);
        self.lease.note_progress(commands_within);
        Ok(())
    }

    /// Stores what the plan is waiting for, if that has changed.
    pub async fn set_waiting(&self, waiting: Option<Waiting>) -> Result<(), StoreError> {
        let is_told = match (&self.plan.waiting, &waiting) {
            (Some(told), Some(now)) => told.is_like(now),
            (None, None) => self.plan.waiting_for.is_none(),
            (Some(_), None) | (None, Some(_)) => false,
        };
        // A plan that is winding down keeps the reason set by the stop request.
        if is_told || self.is_winding_down() {
            return Ok(());
        }
        self.engine.store.set_waiting(self.lease.token, self.plan.id, waiting.as_ref()).await
    }

    pub async fn warn(&self, warning: &Warning) -> Result<(), StoreError> {
        self.engine.store.add_plan_warning(self.lease.token, self.plan.id, warning).await
    }

    /// How far a step has come, as the plan's stream shows it.
    #[must_use]
    pub fn step_progress(
        &self,
        step: StepKey,
        progress: Progress,
        note: Option<String>,
    ) -> StepProgress {
        StepProgress {
            kind: "progress",
            plan: Some(self.plan.id),
            step,
            steps_done: self.plan.steps_done,
            steps_total: self.plan.steps_total,
            progress,
            note,
        }
    }

    /// Stores progress and publishes it to the plan's followers. Nothing depends on it, so a failed
    /// write is ignored.
    pub async fn tell_progress(&self, told: StepProgress) {
        let (store, token) = (&self.engine.store, self.lease.token);
        let kept = store.record_progress(token, self.plan.id, &told.step, &told.progress).await;
        if let Err(error) = kept {
            tracing::debug!(error = &error as &dyn std::error::Error, "progress is not kept");
        }
        self.engine.progress.send(told);
    }

    pub async fn start(&self) -> Result<(), StoreError> {
        self.change_state(&PlanTransition::to(PlanState::Running, EventType::PlanStarted)).await
    }

    /// Requests a pause at the next safe point, because a step has an unaccepted hazard.
    pub async fn pause_for_consent(&self) -> Result<(), StoreError> {
        let (store, token) = (&self.engine.store, self.lease.token);
        let why = Some(WaitingFor::Consent);
        store.request_stop_as_keeper(token, self.plan, Requested::Pause, why).await
    }

    /// Requests a pause because a node did not come back.
    pub async fn pause_for_node(&self, why: Waiting) -> Result<(), StoreError> {
        let (store, token) = (&self.engine.store, self.lease.token);
        store.set_waiting(token, self.plan.id, Some(&why)).await?;
        let reason = Some(WaitingFor::Node);
        store.request_stop_as_keeper(token, self.plan, Requested::Pause, reason).await
    }

    /// Starts failing the plan. It ends only after its temporary changes on nodes are undone.
    /// `step` is the step that caused the failure, if any.
    pub async fn fail(&self, step: Option<&Step>, error: &PlanError) -> Result<(), StoreError> {
        let event = step.map(|step| {
            let data = serde_json::json!({ "step": step.action().key(), "kind": step.kind(),
                "error": error, "final": true });
            NewEvent::new(EventType::PlanStepFailed, data).of_plan(self.plan.id).by("reeve")
        });
        let (store, token) = (&self.engine.store, self.lease.token);
        store.begin_plan_failure(token, self.plan, error, event.as_slice()).await
    }

    /// Ends the plan, or pauses it if requested, once nothing is left to do. `warning` describes
    /// how a successful plan deviated from what was intended.
    pub async fn end(
        &self,
        warning: Option<Warning>,
        corrected_spec: Option<Spec>,
    ) -> Result<(), StoreError> {
        let mut to = PlanTransition { corrected_spec, ..ending(self.plan, warning) };
        to.data["marks_left"] = self.marks_left().await?.into();
        self.change_state(&to).await?;
        let (kind, state) = (self.plan.intent.kind(), to.state.as_str());
        metrics::counter!("reeve_plans_total", "kind" => kind, "state" => state).increment(1);
        Ok(())
    }

    /// Ends a plan whose credentials can no longer be loaded. Its marks stay.
    pub async fn end_without_login(&self, why: &LoginError) -> Result<(), StoreError> {
        let error = PlanError {
            code: "secret_key_missing".to_owned(),
            message: why.to_string(),
            node: None,
            recovery: "Start Reeve with the REEVE_SECRET_KEY that sealed the credential, or store the credential again under its name; then retry the plan.".to_owned(),
        };
        let (state, event) = match self.plan.stop_requested {
            Some(Requested::Cancel) => (PlanState::Cancelled, EventType::PlanCancelled),
            Some(Requested::Pause | Requested::Supersede) | None => {
                (PlanState::Failed, EventType::PlanFailed)
            }
        };
        let mut to = PlanTransition::to(state, event);
        to.data = serde_json::json!({ "error": error, "marks_left": self.marks_left().await? });
        to.error = Some(error);
        self.change_state(&to).await
    }

    /// How many temporary changes are still on nodes.
    async fn marks_left(&self) -> Result<usize, StoreError> {
        let marks = self.engine.store.marks(self.plan.topology_id).await?;
        Ok(marks
            .iter()
            .filter(|mark| mark.what.is_leftover() && !is_lasting_among(&marks, mark))
            .count())
    }

    pub async fn change_state(&self, to: &PlanTransition) -> Result<(), StoreError> {
        self.engine.store.change_plan_state(Some(self.lease.token), self.plan, to, "reeve").await
    }
}

/// The transition for a plan that has nothing left to do.
fn ending(plan: &Plan, warning: Option<Warning>) -> PlanTransition {
    if let Some(error) = &plan.error {
        let mut to = PlanTransition::to(PlanState::Failed, EventType::PlanFailed);
        to.data = serde_json::json!({ "error": error });
        return to;
    }
    match plan.stop_requested {
        Some(Requested::Cancel) => {
            PlanTransition::to(PlanState::Cancelled, EventType::PlanCancelled)
        }
        Some(Requested::Supersede) => {
            PlanTransition::to(PlanState::Superseded, EventType::PlanSuperseded)
        }
        Some(Requested::Pause) => {
            let waiting_for = match plan.waiting_for {
                Some(WaitingFor::Preempted) => WaitingFor::Preempted,
                Some(WaitingFor::Consent) => WaitingFor::Consent,
                Some(WaitingFor::Node) => WaitingFor::Node,
                Some(_) | None => WaitingFor::Operator,
            };
            let mut to = PlanTransition::to(PlanState::Paused, EventType::PlanPaused);
            to.waiting_for = Some(waiting_for);
            to.data = serde_json::json!({ "waiting_for": waiting_for });
            to
        }
        None => {
            let mut to = PlanTransition::to(PlanState::Succeeded, EventType::PlanSucceeded);
            if let Some(warning) = &warning {
                to.data = serde_json::json!({ "warnings": [warning] });
            }
            to.warning = warning;
            to
        }
    }
}
