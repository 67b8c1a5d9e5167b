//! Starts, pauses, resumes, cancels and retries plans.
//!
//! A running plan is only asked to stop. Its keeper first brings it to a safe point, so the
//! response may still say `running`.

use std::collections::BTreeSet;

use super::credential_check::Misdirected;
use super::draft::{Draft, PlanOptions};
use super::error::RequestError;
use super::observe::Newcomers;
use crate::clock;
use crate::domain::admission::{forgotten_leavers, terms_of_retry};
use crate::domain::admission::{
    warnings_of_successor, why_nothing_to_retry, why_retry_is_outdated,
};
use crate::domain::finished_resets::FinishedResets;
use crate::domain::model::Terms;
use crate::domain::model::access::Covered;
use crate::domain::model::event::EventType;
use crate::domain::model::hazard::Accepted;
use crate::domain::model::id::PlanId;
use crate::domain::model::plan::{Displacement, PlanState, Requested, WaitingFor};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::observed::Observation;
use crate::domain::operations::Intent;
use crate::domain::operations::operation::Amendment;
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::domain::steps::primary_changes::Shortfalls;
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::plan_states::PlanTransition;
use crate::store::topologies::StoredTopology;

/// Retries if the plan was modified between reading and writing. (A macro, since futures of async
/// closures are not known to be `Send`.)
macro_rules! retry_on_conflict {
    ($attempt:expr) => {{
        for _ in 0..5 {
            match $attempt.await {
                Err(RequestError::Store(StoreError::Changed(_))) => {}
                done => return done,
            }
        }
        $attempt.await
    }};
}

impl Engine {
    /// Starts a proposed plan, if the topology and its nodes are unchanged since, and it is still safe.
    pub async fn start_plan(
        &self,
        id: PlanId,
        accept: &BTreeSet<String>,
        limits: Option<Covered>,
        actor: &str,
    ) -> Result<Plan, RequestError> {
        let plan = self.store.plan(id).await?;
        if plan.state != PlanState::Proposed {
            return Err(wrong_state(&plan, "start"));
        }
        let accepted = accept_more(&plan.accepted, accept);
        let lacking = accepted.lacking(&plan.hazards, self.policy.free_pause_ms);
        if !lacking.is_empty() {
            return Err(Refusal::ConsentRequired(lacking).into());
        }
        self.require_webhook_for(plan.intent.required_webhook_event(), &plan.topology).await?;
        let stored = self.store.topology(&plan.topology).await?;
        // A create plan's version was made with it.
        if !is_at(&stored, &plan, plan.from_version.max(1)) {
            return Err(outdated().into());
        }
        self.refuse_unattended(&stored, &plan.terms).await?;
        // The fingerprint covers every node looked at, so repeat the original request's look.
        let (now, past) = (&stored.wanted, self.past(&stored, Some(&plan.intent)).await?);
        let by = plan.intent.spec_for_look(&now.spec);
        let seen = match Box::pin(self.look_for(&plan.intent, now, &by, &past, None)).await {
            // That refusal names a topology which the caller may not be allowed to see.
            Err(RequestError::Refused(Refusal::NodeTaken(_))) => return Err(outdated().into()),
            looked => looked?.permitted()?,
        };
        let fingerprint = plan.terms.fingerprint(&seen);
        if fingerprint != plan.fingerprint {
            let (expected, seen) = (plan.fingerprint, fingerprint);
            return Err(Refusal::StaleFingerprint { expected, seen }.into());
        }
        // While another plan is active, the store refuses this one for that reason.
        if stored.created && stored.active_plan.is_none() {
            Box::pin(self.refuse_if_unsafe_now(&stored, &plan, &accepted, past, &seen, limits))
                .await?;
        }
        self.store.queue_plan(&plan, &accepted, actor).await?;
        self.wake_keeper(plan.topology_id);
        self.stored_plan(id).await
    }

    /// Asks a plan to pause at its next safe point.
    pub async fn pause_plan(&self, id: PlanId, actor: &str) -> Result<Plan, RequestError> {
        retry_on_conflict!(self.pause_once(id, actor))
    }

    async fn pause_once(&self, id: PlanId, actor: &str) -> Result<Plan, RequestError> {
        let plan = self.store.plan(id).await?;
        match plan.state {
            PlanState::Running if plan.stop_requested.is_none() && plan.error.is_none() => {
                self.store.request_stop(&plan, Requested::Pause).await?;
                self.wake_keeper(plan.topology_id);
            }
            // A preempted plan would resume automatically. Make it wait for an operator instead.
            PlanState::Paused
                if plan.waiting_for == Some(WaitingFor::Preempted)
                    && plan.stop_requested.is_none() =>
            {
                let mut to = PlanTransition::to(PlanState::Paused, EventType::PlanPaused);
                to.waiting_for = Some(WaitingFor::Operator);
                to.data = serde_json::json!({ "waiting_for": WaitingFor::Operator });
                self.store.change_plan_state(None, &plan, &to, actor).await?;
            }
            PlanState::Running
                if plan.stop_requested == Some(Requested::Pause)
                    && plan.waiting_for == Some(WaitingFor::Preempted) =>
            {
                self.store.request_stop(&plan, Requested::Pause).await?;
            }
            // A plan that is paused already stays so.
            PlanState::Paused => {}
            PlanState::Running if plan.stop_requested == Some(Requested::Pause) => {}
            PlanState::Running
            | PlanState::Proposed
            | PlanState::Queued
            | PlanState::Succeeded
            | PlanState::Failed
            | PlanState::Cancelled
            | PlanState::Superseded => return Err(wrong_state(&plan, "pause")),
        }
        self.stored_plan(id).await
    }

    pub async fn resume_plan(
        &self,
        id: PlanId,
        accept: &BTreeSet<String>,
        actor: &str,
    ) -> Result<Plan, RequestError> {
        retry_on_conflict!(self.resume_once(id, accept, actor))
    }

    async fn resume_once(
        &self,
        id: PlanId,
        accept: &BTreeSet<String>,
        actor: &str,
    ) -> Result<Plan, RequestError> {
        let plan = self.store.plan(id).await?;
        if plan.state != PlanState::Paused || plan.stop_requested.is_some() {
            return Err(wrong_state(&plan, "resume"));
        }
        let accepted = accept_more(&plan.accepted, accept);
        let mut lacking = accepted.lacking(&plan.hazards, self.policy.free_pause_ms);
        lacking.retain(|hazard| !Shortfalls::gave_rise_to(hazard));
        if !lacking.is_empty() {
            return Err(Refusal::ConsentRequired(lacking).into());
        }
        self.refuse_unattended_resume(&plan).await?;
        // A superseding plan that never started is requeued, so that it is recomputed first.
        let never_started = plan.started_at.is_none()
            && plan.displaces.is_some_and(|d| d.by == Displacement::Supersede);
        let state = if never_started { PlanState::Queued } else { PlanState::Running };
        let mut to = PlanTransition::to(state, EventType::PlanResumed);
        to.accepted = Some(accepted);
        self.store.change_plan_state(None, &plan, &to, actor).await?;
        self.wake_keeper(plan.topology_id);
        self.stored_plan(id).await
    }

    /// Cancels a plan: immediately if it has not started, otherwise at its next safe point.
    pub async fn cancel_plan(&self, id: PlanId, actor: &str) -> Result<Plan, RequestError> {
        retry_on_conflict!(self.cancel_once(id, actor))
    }

    async fn cancel_once(&self, id: PlanId, actor: &str) -> Result<Plan, RequestError> {
        let plan = self.store.plan(id).await?;
        match plan.state {
            PlanState::Proposed | PlanState::Queued => {
                let to = PlanTransition::to(PlanState::Cancelled, EventType::PlanCancelled);
                self.store.change_plan_state(None, &plan, &to, actor).await?;
                if plan.state == PlanState::Proposed && matches!(plan.intent, Intent::Create(_)) {
                    self.forget_proposed_topology(&plan, actor).await?;
                }
            }
            PlanState::Running | PlanState::Paused => {
                self.store.request_stop(&plan, Requested::Cancel).await?;
                self.wake_keeper(plan.topology_id);
            }
            PlanState::Cancelled => {}
            PlanState::Succeeded | PlanState::Failed | PlanState::Superseded => {
                return Err(wrong_state(&plan, "cancel"));
            }
        }
        self.stored_plan(id).await
    }

    /// Frees the name and the nodes that a cancelled proposal to create a topology has reserved. The topology stays
    /// if another plan has taken it further.
    async fn forget_proposed_topology(&self, plan: &Plan, actor: &str) -> Result<(), StoreError> {
        let stored = self.store.topology(&plan.topology).await?;
        if stored.created || stored.active_plan.is_some() || !is_at(&stored, plan, 1) {
            return Ok(());
        }
        self.store.delete_topology(plan.topology_id, 1, stored.revision, actor).await
    }

    /// Creates a plan that continues an unsuccessful one, with the id `new_id` if given.
    pub async fn retry_plan(
        &self,
        new_id: Option<PlanId>,
        id: PlanId,
        accept: &BTreeSet<String>,
        actor: &str,
    ) -> Result<Plan, RequestError> {
        let Retry { old, stored, options, preview } = self.draft_retry(id, accept).await?;
        if !preview.lacking.is_empty() {
            return Err(Refusal::ConsentRequired(preview.lacking).into());
        }
        let new_id = new_id.unwrap_or_else(|| PlanId(clock::new_id()));
        let accepted = options.accepted();
        let wanted = stored.wanted.clone();
        let misdirected = Misdirected::default();
        let draft = Draft { wanted, reshapes: false, preview, displaces: None, misdirected };
        let mut plan = draft.as_new_plan(new_id, &accepted, &options, actor);
        plan.retry_of = Some(old.id);
        plan.proposed_by = self.store.proposer(old.id).await?;
        self.store.add_plan(&plan).await?;
        self.wake_keeper(stored.wanted.id);
        self.stored_plan(new_id).await
    }

    /// What [`Self::retry_plan`] would do.
    pub async fn preview_retry(
        &self,
        id: PlanId,
        accept: &BTreeSet<String>,
    ) -> Result<Preview, RequestError> {
        Ok(self.draft_retry(id, accept).await?.preview)
    }

    /// Previews the remaining work of an unsuccessful plan.
    pub(super) async fn draft_retry(
        &self,
        id: PlanId,
        accept: &BTreeSet<String>,
    ) -> Result<Retry, RequestError> {
        let old = self.store.plan(id).await?;
        if !matches!(old.state, PlanState::Failed | PlanState::Cancelled | PlanState::Superseded) {
            return Err(wrong_state(&old, "retry"));
        }
        self.require_webhook_for(old.intent.required_webhook_event(), &old.topology).await?;
        let stored = self.store.topology(&old.topology).await?;
        if let Some(active) = stored.active_plan {
            return Err(Refusal::PlanActive(active).into());
        }
        self.refuse_past_plan(&stored, &old).await?;
        let overlooked = Box::pin(self.leavers_unknown_to(&stored, &old)).await?;
        let all = old.terms.others().map(|node| (node.clone(), String::new())).collect();
        let others = Newcomers { all, sentinels: old.terms.unwatch.clone() };
        // Settings that take a restart are not in the spec, and have to be read as well.
        let by = Box::new(match old.terms.kind.restarts() {
            Some(_) => old.intent.spec_for_look(&stored.wanted.spec).into_owned(),
            None => stored.wanted.spec.clone(),
        });
        let (rotation, intent) = (old.terms.kind.rotation(), Some(&old.intent));
        let seen = self.observe(&stored.wanted, &by, None, others, rotation, intent).await?;
        let seen = seen.permitted()?;
        if let Some(rotation) = old.terms.kind.rotation() {
            // A retry does not know which topologies its caller may see.
            let describe = |_: &str| "another topology".to_owned();
            Box::pin(self.refuse_locking_others_out(&stored.wanted, rotation, &seen, describe))
                .await?;
        }
        if let Some(why) = stored.candidate(&old.intent).why_slots_forbid_failover(&seen) {
            return Err(Refusal::unsettled(vec![why]).into());
        }
        if let Some(why) = why_retry_is_outdated(&old, &stored.wanted.layout, &seen) {
            return Err(Refusal::unsettled(vec![FieldError::new("", why)]).into());
        }
        let terms = self.terms_left_of(&old, &seen).await?;
        let terms = terms_of_retry(&terms, &stored.wanted.layout, &seen);
        let mut warnings = forgotten_leavers(&overlooked, &stored.wanted, &terms);
        warnings.extend(warnings_of_successor(&old).cloned());
        let amendment =
            Amendment { spec: None, layout: stored.wanted.layout.clone(), terms, warnings };
        let options = PlanOptions {
            // Only the ceiling carries over to a retry. Hazards that were accepted by id need consent again.
            accept: accept.clone(),
            ..PlanOptions::accepting(&old.accepted, old.reason.clone())
        };
        let preview = self
            .forecast_with_moves(
                &stored.wanted,
                &seen,
                &old.intent,
                old.from_version,
                amendment,
                &options,
            )
            .await?;
        Ok(Retry { old, stored, options, preview })
    }

    /// The terms of a plan that broke off, without the resets that it has finished.
    pub(super) async fn terms_left_of(
        &self,
        plan: &Plan,
        seen: &Observation,
    ) -> Result<Terms, StoreError> {
        let mut terms = plan.terms.clone();
        if !terms.resets.is_empty() {
            let steps = self.store.steps(plan.id, 0, i64::MAX).await?;
            FinishedResets::of(&steps).drop_from(&mut terms, seen);
        }
        Ok(terms)
    }

    /// Refuses to retry a plan that has nothing to go on with, whatever the nodes show.
    async fn refuse_past_plan(
        &self,
        stored: &StoredTopology,
        old: &Plan,
    ) -> Result<(), RequestError> {
        let refuse = |why: String| Err(Refusal::unsettled(vec![FieldError::new("", why)]).into());
        if let Some(why) =
            why_nothing_to_retry(old, stored.created, self.store.had_effect(old.id).await?)
        {
            return refuse(why.to_owned());
        }
        if !self.is_still_wanted(stored, old).await? {
            return Err(outdated().into());
        }
        // A node that the plan was to empty may have been released since.
        let taken =
            self.store.nodes_taken(&old.terms.others().cloned().collect::<Vec<_>>()).await?;
        match taken.iter().find(|(_, topology)| *topology != stored.wanted.name) {
            Some((node, _)) => refuse(format!(
                "{node} belongs to another topology by now; ask for what is wanted now"
            )),
            None => Ok(()),
        }
    }
}

/// A plan that ended without success, and what is left of it to do.
pub(super) struct Retry {
    old: Plan,
    stored: StoredTopology,
    options: PlanOptions,
    pub preview: Preview,
}

fn accept_more(accepted: &Accepted, more: &BTreeSet<String>) -> Accepted {
    let ids = accepted.ids.union(more).cloned().collect();
    Accepted { ceiling: accepted.ceiling, ids }
}

/// Whether `stored` is the plan's topology, at `version`.
fn is_at(stored: &StoredTopology, plan: &Plan, version: i32) -> bool {
    stored.wanted.id == plan.topology_id && stored.wanted.version == version
}

fn outdated() -> Refusal {
    let why = "the topology has gone on since that plan; ask for what is wanted now";
    Refusal::unsettled(vec![FieldError::new("", why)])
}

fn wrong_state(plan: &Plan, action: &'static str) -> RequestError {
    Refusal::PlanState { plan: plan.id, state: plan.state, action }.into()
}
