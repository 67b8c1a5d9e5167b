//! A plan and its steps, as answers show them.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::model::hazard::{Accepted, Hazard};
use crate::domain::model::id::PlanId;
use crate::domain::model::node::Address;
use crate::domain::model::plan::{
    PlanError, PlanState, Progress, Requested, StepState, Waiting, WaitingFor,
};
use crate::domain::model::slot_moves::Estimate;
use crate::domain::model::warning::Warning;
use crate::domain::operations::Intent;
use crate::domain::plan_record::{Plan, StepRecord};

/// A plan: a long-running operation.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Plan)]
pub struct PlanView {
    id: PlanId,
    topology: String,
    intent: Intent,
    state: PlanState,
    /// What was asked of it and is granted at the next safe point.
    requested: Option<Requested>,
    waiting_for: Option<WaitingFor>,
    /// Whom it waits for, why and until when, where that is known.
    waiting: Option<Waiting>,
    from_version: i32,
    to_version: i32,
    /// A digest of what was seen of the nodes when it was made.
    fingerprint: String,
    accepted: Accepted,
    hazards: Vec<Hazard>,
    progress: PlanProgress,
    warnings: Vec<Warning>,
    /// What each node had before of the settings that the intent names.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, BTreeMap<String, String>>, required = false)]
    former_settings: BTreeMap<Address, BTreeMap<String, String>>,
    estimate: Estimate,
    /// The plan that this one tries again.
    retry_of: Option<PlanId>,
    requested_by: String,
    reason: Option<String>,
    created_at: DateTime<Utc>,
    started_at: Option<DateTime<Utc>>,
    finished_at: Option<DateTime<Utc>>,
    error: Option<PlanError>,
    /// The first 200 steps, where the plan is shown by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub steps: Option<Vec<StepView>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct PlanProgress {
    steps_done: i64,
    steps_total: i64,
    #[schema(minimum = 0, maximum = 100)]
    percent: i64,
}

/// One step.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Step)]
pub struct StepView {
    key: String,
    kind: String,
    title: String,
    nodes: Vec<Address>,
    state: StepState,
    /// How often it was begun.
    attempts: i32,
    progress: Option<Progress>,
    /// Ids of its hazards.
    hazards: Vec<String>,
    started_at: Option<DateTime<Utc>>,
    finished_at: Option<DateTime<Utc>>,
    error: Option<PlanError>,
}

impl PlanView {
    /// Adds the steps, and includes the progress of running ones in the percentage.
    #[must_use]
    pub fn with_steps(self, steps: Vec<StepView>) -> Self {
        let at_work = steps.iter().filter(|step| step.state == StepState::Running);
        let part = |step: &StepView| {
            let Progress { done, total, .. } = step.progress.as_ref()?;
            i64::try_from(done.saturating_mul(100).checked_div(*total)?.min(100)).ok()
        };
        let parts: i64 = at_work.filter_map(part).sum();
        let PlanProgress { steps_done, steps_total, percent } = self.progress;
        // The steps are read after the plan, so one may have ended in between.
        let done = steps.iter().filter(|step| step.state == StepState::Done).count();
        let steps_done = steps_done.max(i64::try_from(done).unwrap_or(0)).min(steps_total);
        let reached = (steps_done * 100 + parts) / steps_total.max(1);
        let percent = if percent == 100 { 100 } else { reached.min(99).max(percent) };
        Self {
            progress: PlanProgress { steps_done, steps_total, percent },
            steps: Some(steps),
            ..self
        }
    }
}

impl From<Plan> for PlanView {
    fn from(plan: Plan) -> Self {
        let percent = match (plan.state, plan.steps_total) {
            (PlanState::Succeeded, _) => 100,
            (_, 0) => 0,
            (_, total) => (plan.steps_done * 100 / total).min(99),
        };
        Self {
            id: plan.id,
            topology: plan.topology,
            intent: plan.intent.shown(),
            state: plan.state,
            requested: plan.stop_requested,
            waiting_for: plan.waiting_for,
            waiting: plan.waiting,
            from_version: plan.from_version,
            to_version: plan.to_version,
            fingerprint: plan.fingerprint,
            accepted: plan.accepted,
            hazards: plan.hazards,
            progress: PlanProgress {
                steps_done: plan.steps_done,
                steps_total: plan.steps_total,
                percent,
            },
            warnings: plan.warnings,
            former_settings: plan.terms.former_settings,
            estimate: plan.estimate,
            retry_of: plan.retry_of,
            requested_by: plan.requested_by,
            reason: plan.reason,
            created_at: plan.created_at,
            started_at: plan.started_at,
            finished_at: plan.finished_at,
            error: plan.error,
            steps: None,
        }
    }
}

impl From<StepRecord> for StepView {
    fn from(record: StepRecord) -> Self {
        let action = record.step.action();
        Self {
            key: record.key,
            kind: record.step.kind().to_owned(),
            title: record.title,
            nodes: action.nodes(),
            state: record.state,
            attempts: record.attempts,
            progress: record.progress,
            hazards: record.hazards,
            started_at: record.started_at,
            finished_at: record.finished_at,
            error: record.error,
        }
    }
}
