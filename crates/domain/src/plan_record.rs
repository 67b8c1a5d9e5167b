//! A plan and its steps as they are stored.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};

use super::model::hazard::{Accepted, Hazard};
use super::model::id::{PlanId, TopologyId};
use super::model::node::Address;
use super::model::plan::{
    Displaces, PlanError, PlanState, Progress, Requested, StepState, Waiting, WaitingFor,
};
use super::model::policy::Policy;
use super::model::slot_moves::Estimate;
use super::model::terms::Terms;
use super::model::topology::Layout;
use super::model::warning::Warning;
use super::operations::Intent;
use super::steps::Step;
use super::steps::action::StepKey;

/// An intent made concrete.
#[derive(Debug, Clone, PartialEq)]
pub struct Plan {
    pub id: PlanId,
    pub topology_id: TopologyId,
    /// The topology's name.
    pub topology: String,
    pub intent: Intent,
    pub terms: Terms,
    pub state: PlanState,
    pub stop_requested: Option<Requested>,
    pub waiting_for: Option<WaitingFor>,
    /// Details of `waiting_for`, if known.
    pub waiting: Option<Waiting>,
    /// 0 if there was no earlier version.
    pub from_version: i32,
    pub to_version: i32,
    pub fingerprint: String,
    /// Each node's part of the fingerprint.
    pub prints: BTreeMap<Address, String>,
    pub accepted: Accepted,
    pub hazards: Vec<Hazard>,
    pub warnings: Vec<Warning>,
    pub estimate: Estimate,
    pub retry_of: Option<PlanId>,
    /// The active plan that this one displaces, until that plan has given way for good.
    pub displaces: Option<Displaces>,
    /// The plan that displaces this one.
    pub displaced_by: Option<PlanId>,
    pub requested_by: String,
    /// Whether Reeve began it by itself, so that no person is waiting for it.
    pub is_automatic: bool,
    pub reason: Option<String>,
    /// Set as soon as the plan is bound to fail; `state` follows once the nodes are cleaned up.
    pub error: Option<PlanError>,
    pub created_at: DateTime<Utc>,
    pub started_at: Option<DateTime<Utc>>,
    pub finished_at: Option<DateTime<Utc>>,
    pub steps_done: i64,
    pub steps_total: i64,
}

impl Plan {
    /// Whether the plan continues only to undo its temporary changes on nodes, because it was asked
    /// to stop or is failing.
    #[must_use]
    pub fn is_winding_down(&self) -> bool {
        self.stop_requested.is_some() || self.error.is_some()
    }

    /// The policy for this plan after it has run for `at_work`.
    #[must_use]
    pub fn policy(&self, usual: &Policy, layout: &Layout, at_work: Duration) -> Policy {
        match self.intent {
            // Not with Sentinels: they end a failover only when the replicas have synced, and start
            // no other until then.
            Intent::Failover(_) if !layout.has_sentinels() => usual.for_failover_after(at_work),
            _ => usual.after(at_work),
        }
    }
}

/// One step of a plan, with its progress.
#[derive(Debug, Clone, PartialEq)]
pub struct StepRecord {
    pub key: StepKey,
    pub position: i32,
    /// As it was worded when the step was stored, like the events of the step.
    pub title: String,
    pub step: Step,
    /// The ids of its hazards when it was last begun, or as they were foreseen.
    pub hazards: Vec<String>,
    pub state: StepState,
    /// How often it was begun.
    pub attempts: i32,
    pub progress: Option<Progress>,
    pub error: Option<PlanError>,
    pub started_at: Option<DateTime<Utc>>,
    pub finished_at: Option<DateTime<Utc>>,
}
