//! Storing new plans, and the version of the topology that a plan makes when it is queued.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;
use sqlx::{Postgres, Transaction};

use super::columns::{parse_json, to_json, violated_constraint};
use super::locks::lock_topology;
use super::{
    Store, StoreError, decisions, journal, leases, notifications, plan_displacement, steps,
    topology_nodes,
};
use crate::domain::decisions::case_file::CaseFile;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::hazard::{Accepted, Hazard};
use crate::domain::model::id::{PlanId, TokenId, TopologyId};
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::model::plan::{Displacement, Displaces, PlanState};
use crate::domain::model::refusal::Refusal;
use crate::domain::model::slot_moves::Estimate;
use crate::domain::model::spec::Spec;
use crate::domain::model::terms::Terms;
use crate::domain::model::topology::Layout;
use crate::domain::model::warning::Warning;
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;
use crate::domain::planner::ForecastStep;

/// A plan that is to be stored.
#[derive(Debug)]
pub struct NewPlan<'a> {
    pub id: PlanId,
    pub topology_id: TopologyId,
    pub topology: &'a str,
    pub intent: &'a Intent,
    pub terms: &'a Terms,
    /// Queued, or only proposed.
    pub start: bool,
    pub from_version: i32,
    pub to_version: i32,
    /// The spec and layout of the version it creates; `None` if the wanted state does not change.
    pub becomes: Option<(&'a Spec, &'a Layout)>,
    pub fingerprint: &'a str,
    pub prints: &'a BTreeMap<Address, String>,
    pub accepted: &'a Accepted,
    pub hazards: &'a [Hazard],
    pub warnings: &'a [Warning],
    pub estimate: &'a Estimate,
    pub retry_of: Option<PlanId>,
    pub displaces: Option<Displaces>,
    /// The automatic decision that the plan carries out, if any.
    pub decision: Option<&'a CaseFile>,
    /// The lease of the keeper that submits the plan.
    pub lease: Option<LeaseToken>,
    pub requested_by: &'a str,
    /// The API token that requested it, if any.
    pub proposed_by: Option<TokenId>,
    pub reason: Option<&'a str>,
    pub steps: &'a [ForecastStep],
}

impl NewPlan<'_> {
    fn state(&self) -> PlanState {
        if self.start { PlanState::Queued } else { PlanState::Proposed }
    }

    /// The events that a new plan begins with: proposed, then queued if it is to start.
    #[must_use]
    pub fn events(&self) -> Vec<NewEvent> {
        let about = json!({
            "intent": self.intent.kind(), "from_version": self.from_version,
            "to_version": self.to_version, "steps_total": self.steps.len(), "reason": self.reason,
        });
        let event = |kind, data| NewEvent::new(kind, data).of_plan(self.id).by(self.requested_by);
        let mut events = vec![event(EventType::PlanProposed, about)];
        if self.start {
            events.push(event(EventType::PlanQueued, json!({})));
        }
        events
    }
}

/// Stores a plan and its forecast. The caller appends its events, which have to be written last.
pub(super) async fn insert(
    tx: &mut Transaction<'_, Postgres>,
    plan: &NewPlan<'_>,
) -> Result<(), StoreError> {
    sqlx::query!(
        "INSERT INTO plans (id, topology_id, topology, intent, terms, state, from_version, to_version,
                            fingerprint, accepted, hazards, warnings, retry_of, requested_by, reason,
                            displaces, displaces_by, prints, estimate, proposed_by)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20)",
        plan.id.0,
        plan.topology_id.0,
        plan.topology,
        to_json(plan.intent)?,
        to_json(plan.terms)?,
        plan.state().as_str(),
        plan.from_version,
        plan.to_version,
        plan.fingerprint,
        to_json(plan.accepted)?,
        to_json(&plan.hazards)?,
        to_json(&plan.warnings)?,
        plan.retry_of.map(|p| p.0),
        plan.requested_by,
        plan.reason,
        plan.displaces.map(|d| d.plan.0),
        plan.displaces.map(|d| d.by.as_str()),
        to_json(plan.prints)?,
        to_json(plan.estimate)?,
        plan.proposed_by.map(|token| token.0)
    )
    .execute(&mut **tx)
    .await
    .map_err(|error| match violated_constraint(&error) {
        Some("plans_active_key" | "plans_displacing_key") => StoreError::Changed("the active plan"),
        _ => error.into(),
    })?;
    if let Some(case_file) = plan.decision {
        decisions::insert_acted(tx, plan.topology_id, plan.id, case_file).await?;
    }
    insert_shape(tx, plan).await?;
    steps::insert(tx, plan.id, plan.steps).await
}

/// Stores the version that a plan is to make when it is queued.
async fn insert_shape(
    tx: &mut Transaction<'_, Postgres>,
    plan: &NewPlan<'_>,
) -> Result<(), StoreError> {
    let Some((spec, layout)) = plan.becomes else { return Ok(()) };
    sqlx::query!(
        "INSERT INTO plan_shapes (plan_id, spec, layout) VALUES ($1, $2, $3)",
        plan.id.0,
        to_json(spec)?,
        to_json(layout)?
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

/// Makes a queued plan's version the wanted one, and returns the events. Fails if another version
/// was created since the plan was computed.
pub(super) async fn advance_version(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
    terms: &Terms,
    actor: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let row = sqlx::query!(
        "SELECT p.topology_id, p.from_version, p.to_version, s.spec AS \"spec?\",
                s.layout AS \"layout?\", t.version
         FROM plans p JOIN topologies t ON t.id = p.topology_id
              LEFT JOIN plan_shapes s ON s.plan_id = p.id
         WHERE p.id = $1",
        plan.0
    )
    .fetch_one(&mut **tx)
    .await?;
    let shape = row.spec.zip(row.layout);
    let based_on = if shape.is_some() { row.from_version } else { row.to_version };
    if row.version != based_on {
        return Err(StoreError::Changed("the topology"));
    }
    let Some((spec, layout)) = shape else { return Ok(vec![]) };
    let topology = TopologyId(row.topology_id);
    let wanted: Spec = parse_json("plan_shapes", "spec", spec.clone())?;
    sqlx::query!(
        "INSERT INTO topology_versions (topology_id, version, parent, spec, layout, plan_id, author)
         VALUES ($1, $2, $3, $4, $5, $6, $7)",
        topology.0,
        row.to_version,
        row.from_version,
        spec,
        layout,
        plan.0,
        actor
    )
    .execute(&mut **tx)
    .await?;
    sqlx::query!(
        "UPDATE topologies SET version = $2, updated_at = now() WHERE id = $1",
        topology.0,
        row.to_version
    )
    .execute(&mut **tx)
    .await?;
    let event = |kind, data| NewEvent::new(kind, data).of_plan(plan).by(actor);
    let moved = terms.moved.iter().map(|(from, to)| json!({ "from": from, "to": to }));
    let mut events: Vec<_> = moved.map(|data| event(EventType::NodeMoved, data)).collect();
    events.extend(topology_nodes::assign(tx, topology, &wanted, actor).await?);
    let data = json!({ "version": row.to_version, "parent": row.from_version });
    events.push(event(EventType::TopologyChanged, data));
    Ok(events)
}

/// Follows a plan's version with one that has this spec, unless there is a later one. Returns the events.
pub(super) async fn correct_version(
    tx: &mut Transaction<'_, Postgres>,
    plan: &Plan,
    spec: &Spec,
) -> Result<Vec<NewEvent>, StoreError> {
    let version = sqlx::query_scalar!(
        "WITH next AS (UPDATE topologies SET version = version + 1, updated_at = now() WHERE id = $1 AND version = $2 RETURNING version)
         INSERT INTO topology_versions (topology_id, version, parent, spec, layout, plan_id, author)
         SELECT $1, next.version, $2, $3, v.layout, v.plan_id, 'reeve' FROM next, topology_versions v
         WHERE v.topology_id = $1 AND v.version = $2 RETURNING version",
        plan.topology_id.0,
        plan.to_version,
        to_json(spec)?
    );
    let changed = |version: i32| {
        let data = json!({ "version": version, "parent": plan.to_version });
        NewEvent::new(EventType::TopologyChanged, data).of_plan(plan.id).by("reeve")
    };
    Ok(version.fetch_optional(&mut **tx).await?.map(changed).into_iter().collect())
}

impl Store {
    /// Stores a plan on a topology that exists.
    pub async fn add_plan(&self, plan: &NewPlan<'_>) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let displaced = plan.displaces.map(|d| d.plan.0);
        let in_the_way = sqlx::query_scalar!(
            "SELECT id FROM plans WHERE topology_id = $1 AND state IN ('queued', 'running', 'paused')
             AND $2 AND id IS DISTINCT FROM $3 LIMIT 1",
            plan.topology_id.0,
            plan.start,
            displaced
        )
        .fetch_optional(&mut *tx)
        .await?;
        if let Some(active) = in_the_way {
            return Err(Refusal::PlanActive(PlanId(active)).into());
        }
        insert(&mut tx, plan).await?;
        let mut events = plan.events();
        // A superseding plan is recomputed once the old plan has ended, and gets its version then.
        let waits = plan.displaces.is_some_and(|d| d.by == Displacement::Supersede);
        if plan.start && !waits {
            events.extend(advance_version(&mut tx, plan.id, plan.terms, plan.requested_by).await?);
        }
        if let Some(displaces) = plan.displaces {
            events
                .extend(plan_displacement::make_way(&mut tx, displaces, plan.requested_by).await?);
        }
        if let Some(lease) = plan.lease {
            leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        }
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        notifications::wake_keeper(&mut tx, plan.topology_id).await?;
        Ok(tx.commit().await?)
    }

    /// Replaces a queued plan with its recomputed form, now that the plan it supersedes has ended.
    pub async fn replace_queued_plan(
        &self,
        lease: LeaseToken,
        plan: &NewPlan<'_>,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let done = sqlx::query!(
            "UPDATE plans SET terms = $2, from_version = $3, to_version = $4, fingerprint = $5,
                 prints = $6, hazards = $7, warnings = $8, accepted = $9, estimate = $10,
                 displaces = NULL, displaces_by = NULL
             WHERE id = $1 AND state = 'queued' AND requested IS NULL",
            plan.id.0,
            to_json(plan.terms)?,
            plan.from_version,
            plan.to_version,
            plan.fingerprint,
            to_json(plan.prints)?,
            to_json(&plan.hazards)?,
            to_json(&plan.warnings)?,
            to_json(plan.accepted)?,
            to_json(plan.estimate)?
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(StoreError::Changed("the plan"));
        }
        sqlx::query!("DELETE FROM steps WHERE plan_id = $1", plan.id.0).execute(&mut *tx).await?;
        sqlx::query!("DELETE FROM plan_shapes WHERE plan_id = $1", plan.id.0)
            .execute(&mut *tx)
            .await?;
        steps::insert(&mut tx, plan.id, plan.steps).await?;
        insert_shape(&mut tx, plan).await?;
        let events = advance_version(&mut tx, plan.id, plan.terms, plan.requested_by).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        Ok(tx.commit().await?)
    }
}
