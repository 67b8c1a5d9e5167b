//! A plan's state transitions, and the requests and notes recorded along the way.
//!
//! Each change names the state in which the caller saw the plan. If that has changed, nothing is
//! written, and [`StoreError::Changed`] tells the caller to reread it.

use std::time::Duration;

use serde_json::json;

use super::columns::{to_json, violated_constraint};
use super::locks::lock_topology;
use super::{
    Store, StoreError, journal, leases, notifications, plan_creation, plan_displacement, steps,
    topology_deletion, topology_nodes,
};
use crate::domain::model::Spec;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::hazard::{Accepted, Hazard};
use crate::domain::model::id::PlanId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::plan::{
    Displacement, PlanError, PlanState, Requested, Waiting, WaitingFor,
};
use crate::domain::model::refusal::Refusal;
use crate::domain::model::terms::Terms;
use crate::domain::model::warning::Warning;
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;

/// One change of a plan's state, with its event.
#[derive(Debug, Clone, PartialEq)]
pub struct PlanTransition {
    pub state: PlanState,
    pub waiting_for: Option<WaitingFor>,
    pub error: Option<PlanError>,
    pub accepted: Option<Accepted>,
    /// A warning to add to the plan.
    pub warning: Option<Warning>,
    /// The spec of a further version, which takes back a part of the plan's.
    pub corrected_spec: Option<Spec>,
    pub event: EventType,
    pub data: serde_json::Value,
}

impl PlanTransition {
    #[must_use]
    pub fn to(state: PlanState, event: EventType) -> Self {
        let (waiting_for, error, accepted, warning) = (None, None, None, None);
        Self {
            state,
            waiting_for,
            error,
            accepted,
            warning,
            corrected_spec: None,
            event,
            data: json!({}),
        }
    }
}

impl Store {
    /// Queues a proposed plan.
    pub async fn queue_plan(
        &self,
        plan: &Plan,
        accepted: &Accepted,
        actor: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let done = sqlx::query!(
            "UPDATE plans SET state = 'queued', accepted = $2 WHERE id = $1 AND state = 'proposed'",
            plan.id.0,
            to_json(accepted)?
        )
        .execute(&mut *tx)
        .await;
        match done {
            Err(error)
                if matches!(
                    violated_constraint(&error),
                    Some("plans_active_key" | "plans_displacing_key")
                ) =>
            {
                drop(tx);
                let active = self.oldest_active_plan(plan.topology_id).await?;
                return Err(match active {
                    Some(active) => Refusal::PlanActive(active.id).into(),
                    None => StoreError::Changed("the active plan"),
                });
            }
            Err(error) => return Err(error.into()),
            Ok(done) if done.rows_affected() == 0 => return Err(StoreError::Changed("the plan")),
            Ok(_) => {}
        }
        let queued = NewEvent::new(EventType::PlanQueued, json!({})).of_plan(plan.id).by(actor);
        let mut events = vec![queued];
        events.extend(plan_creation::advance_version(&mut tx, plan.id, &plan.terms, actor).await?);
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        notifications::wake_keeper(&mut tx, plan.topology_id).await?;
        Ok(tx.commit().await?)
    }

    /// Records a request, such as a pause, on an active plan. The keeper acts on it at the next
    /// safe point.
    pub async fn request_stop(&self, plan: &Plan, requested: Requested) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let done = sqlx::query!(
            "UPDATE plans SET requested = $2,
                 waiting_for = CASE WHEN $2 = 'pause' THEN 'operator' ELSE waiting_for END
             WHERE id = $1 AND state = $3 AND requested IS NOT DISTINCT FROM $4",
            plan.id.0,
            requested.as_str(),
            plan.state.as_str(),
            plan.stop_requested.map(Requested::as_str)
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(StoreError::Changed("the plan"));
        }
        notifications::wake_journal_readers(&mut tx).await?;
        notifications::wake_keeper(&mut tx, plan.topology_id).await?;
        Ok(tx.commit().await?)
    }

    /// Like `request_stop`, but called by the plan's keeper, which need not be woken.
    pub async fn request_stop_as_keeper(
        &self,
        lease: LeaseToken,
        plan: &Plan,
        requested: Requested,
        waiting_for: Option<WaitingFor>,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let done = sqlx::query!(
            "UPDATE plans SET requested = $2, waiting_for = $5
             WHERE id = $1 AND state = $3 AND requested IS NOT DISTINCT FROM $4",
            plan.id.0,
            requested.as_str(),
            plan.state.as_str(),
            plan.stop_requested.map(Requested::as_str),
            waiting_for.map(WaitingFor::as_str)
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(StoreError::Changed("the plan"));
        }
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }

    /// Changes a plan's state and clears its pending request. `waiting_for` is always overwritten;
    /// `error` and `accepted` only if given. Keepers pass their lease; API requests need none.
    /// A pause for an emergency is refused if an operator has asked for a lasting one meanwhile.
    pub async fn change_plan_state(
        &self,
        lease: Option<LeaseToken>,
        plan: &Plan,
        to: &PlanTransition,
        actor: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let done = sqlx::query!(
            "UPDATE plans SET state = $3, requested = NULL, waiting_for = $4,
                 error = coalesce($5, error), accepted = coalesce($6, accepted),
                 warnings = warnings || $9,
                 started_at = CASE WHEN $3 = 'running' THEN coalesce(started_at, now()) ELSE started_at END,
                 finished_at = CASE WHEN $7 THEN now() END
             WHERE id = $1 AND state = $2 AND requested IS NOT DISTINCT FROM $8
               AND (waiting_for, $4) IS DISTINCT FROM ('operator', 'preempted')",
            plan.id.0,
            plan.state.as_str(),
            to.state.as_str(),
            to.waiting_for.map(WaitingFor::as_str),
            to.error.as_ref().map(to_json).transpose()?,
            to.accepted.as_ref().map(to_json).transpose()?,
            to.state.is_final(),
            plan.stop_requested.map(Requested::as_str),
            to_json(&to.warning.as_slice())?
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(StoreError::Changed("the plan"));
        }
        if to.state.is_final() {
            steps::skip_unfinished(&mut tx, plan.id).await?;
        }
        // The first plan may have failed, leaving a later one to create the topology from a
        // corrected spec.
        let creates = matches!(plan.intent, Intent::Create(_)) || plan.terms.kind.is_forming();
        if to.state == PlanState::Succeeded && creates {
            sqlx::query!("UPDATE topologies SET created = true WHERE id = $1", plan.topology_id.0)
                .execute(&mut *tx)
                .await?;
        }
        // A preempted plan may still need nodes that the spec no longer names.
        let preempts = plan.displaces.as_ref().is_some_and(|d| d.by == Displacement::Preempt);
        if to.state == PlanState::Succeeded && plan.terms.kind.settles_members() && !preempts {
            topology_nodes::release(&mut tx, plan.topology_id).await?;
        }
        let mut events = match &to.corrected_spec {
            Some(spec) => plan_creation::correct_version(&mut tx, plan, spec).await?,
            None => vec![],
        };
        events.push(NewEvent::new(to.event, to.data.clone()).of_plan(plan.id).by(actor));

        if to.state.is_final() {
            events.extend(plan_displacement::resume_plan_preempted_by(&mut tx, plan).await?);
        }
        let dissolved =
            to.state == PlanState::Succeeded && matches!(plan.intent, Intent::Dissolve(_));
        if dissolved {
            events.extend(topology_deletion::wind_up(&mut tx, plan.topology_id, actor).await?);
        }
        if let Some(lease) = lease {
            leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        }
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        if lease.is_none() {
            notifications::wake_keeper(&mut tx, plan.topology_id).await?;
        }
        if dissolved {
            sqlx::query!("DELETE FROM topologies WHERE id = $1", plan.topology_id.0)
                .execute(&mut *tx)
                .await?;
        }
        Ok(tx.commit().await?)
    }

    /// Resumes a preempted plan once the emergency is over.
    pub async fn resume_preempted_plan(
        &self,
        lease: LeaseToken,
        plan: &Plan,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let events: Vec<_> = plan_displacement::resume_preempted(&mut tx, plan.id, None)
            .await?
            .into_iter()
            .collect();
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        Ok(tx.commit().await?)
    }

    /// Notes that a plan is to fail. It stays active while its keeper undoes its temporary changes on nodes.
    pub async fn begin_plan_failure(
        &self,
        lease: LeaseToken,
        plan: &Plan,
        error: &PlanError,
        events: &[NewEvent],
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        sqlx::query!(
            "UPDATE plans SET error = $2, waiting_for = NULL WHERE id = $1 AND error IS NULL",
            plan.id.0,
            to_json(error)?
        )
        .execute(&mut *tx)
        .await?;
        steps::fail_running(&mut tx, plan.id, error).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(plan.topology_id), events).await?;
        Ok(tx.commit().await?)
    }

    /// Records what a running plan is waiting for, unless a request to stop it has set the reason meanwhile.
    pub async fn set_waiting(
        &self,
        lease: LeaseToken,
        plan: PlanId,
        waiting: Option<&Waiting>,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE plans SET waiting_for = $2, waiting = $5 WHERE id = $1 AND state = 'running' AND requested IS NULL
             AND EXISTS (SELECT 1 FROM leases WHERE topology_id = $3 AND token = $4 AND expires_at > clock_timestamp())",
            plan.0,
            waiting.map(|waiting| waiting.reason.as_str()),
            lease.topology.0,
            lease.token,
            waiting.map(to_json).transpose()?
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Keeps terms and hazards that only came up while the plan was carried out.
    pub async fn record_terms(
        &self,
        lease: LeaseToken,
        plan: &Plan,
        terms: &Terms,
        hazards: &[Hazard],
    ) -> Result<(), StoreError> {
        let mut all = plan.hazards.clone();
        all.retain(|hazard| hazards.iter().all(|h| h.id != hazard.id));
        all.extend(hazards.iter().cloned());
        let mut tx = self.pool.begin().await?;
        sqlx::query!(
            "UPDATE plans SET terms = $2, hazards = $3 WHERE id = $1",
            plan.id.0,
            to_json(terms)?,
            to_json(&all)?
        )
        .execute(&mut *tx)
        .await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }

    /// Adds a warning that only came up while the plan was carried out.
    pub async fn add_plan_warning(
        &self,
        lease: LeaseToken,
        plan: PlanId,
        warning: &Warning,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE plans SET warnings = warnings || $2 WHERE id = $1 AND NOT warnings @> $2
             AND EXISTS (SELECT 1 FROM leases WHERE topology_id = $3 AND token = $4
                         AND expires_at > clock_timestamp())",
            plan.0,
            to_json(&[warning])?,
            lease.topology.0,
            lease.token
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }
}
