//! Steps of plans.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use serde_json::json;
use sqlx::{Postgres, Transaction};

use super::columns::{parse_json, parse_word, to_json};
use super::locks::lock_topology;
use super::{Store, StoreError, journal, leases, marks, rewrite_clearances};
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::hazard::Hazard;
use crate::domain::model::id::PlanId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::model::plan::{PlanError, Progress};
use crate::domain::observed::marks::{Mark, RewriteClearance};
use crate::domain::plan_record::{Plan, StepRecord};
use crate::domain::planner::ForecastStep;
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;

/// The changes to a plan's steps after one look. They are committed before any command is sent, so
/// a crash leaves nothing unrecorded on nodes.
#[derive(Debug, Default)]
pub struct StepChanges {
    /// Steps that were seen to be done.
    pub done: Vec<StepKey>,
    /// Steps that begin or are tried again, each with its hazards.
    pub begun: Vec<(Step, Vec<Hazard>)>,
    /// Events emitted only on their step's first attempt.
    pub first_events: Vec<(StepKey, NewEvent)>,
    /// Events emitted unconditionally.
    pub events: Vec<NewEvent>,
    pub marks_set: Vec<Mark>,
    pub marks_cleared: Vec<Mark>,
    pub rewrite_clearances: BTreeMap<Address, RewriteClearance>,
}

impl StepChanges {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.done.is_empty()
            && self.begun.is_empty()
            && self.events.is_empty()
            && self.marks_set.is_empty()
            && self.marks_cleared.is_empty()
            && self.rewrite_clearances.is_empty()
    }
}

struct StepRow {
    key: String,
    position: i32,
    title: String,
    step: serde_json::Value,
    hazards: serde_json::Value,
    state: String,
    attempts: i32,
    progress: Option<serde_json::Value>,
    error: Option<serde_json::Value>,
    started_at: Option<DateTime<Utc>>,
    finished_at: Option<DateTime<Utc>>,
}

impl TryFrom<StepRow> for StepRecord {
    type Error = StoreError;

    fn try_from(row: StepRow) -> Result<Self, StoreError> {
        Ok(Self {
            key: row.key,
            position: row.position,
            title: row.title,
            step: parse_json("steps", "step", row.step)?,
            hazards: parse_json("steps", "hazards", row.hazards)?,
            state: parse_word("steps", "state", row.state)?,
            attempts: row.attempts,
            progress: row.progress.map(|p| parse_json("steps", "progress", p)).transpose()?,
            error: row.error.map(|e| parse_json("steps", "error", e)).transpose()?,
            started_at: row.started_at,
            finished_at: row.finished_at,
        })
    }
}

pub(super) async fn insert(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
    steps: &[ForecastStep],
) -> Result<(), StoreError> {
    let steps: Vec<_> = steps.iter().map(|s| (&s.step, s.hazards.as_slice())).collect();
    upsert(tx, plan, &steps, false).await
}

/// Appends steps to a plan, or updates existing ones. `begin` sets them running and counts an
/// attempt. That also restarts a done step, which a later look has found undone.
async fn upsert(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
    steps: &[(&Step, &[Hazard])],
    begin: bool,
) -> Result<(), StoreError> {
    let (mut keys, mut kinds, mut titles) = (vec![], vec![], vec![]);
    let (mut documents, mut nodes, mut hazards) = (vec![], vec![], vec![]);
    for (step, harms) in steps {
        let action = step.action();
        keys.push(action.key());
        kinds.push(step.kind().to_owned());
        titles.push(action.title());
        documents.push(to_json(step)?);
        nodes.push(to_json(&action.nodes())?);
        hazards.push(to_json(&harms.iter().map(|h| &h.id).collect::<Vec<_>>())?);
    }
    sqlx::query!(
        "INSERT INTO steps (plan_id, key, position, kind, title, step, nodes, hazards, state, attempts, started_at)
         SELECT $1, u.key, coalesce((SELECT max(position) + 1 FROM steps WHERE plan_id = $1), 0) + u.ord::int - 1,
                u.kind, u.title, u.step, u.nodes, u.hazards,
                CASE WHEN $8 THEN 'running' ELSE 'pending' END, CASE WHEN $8 THEN 1 ELSE 0 END,
                CASE WHEN $8 THEN clock_timestamp() END
         FROM unnest($2::text[], $3::text[], $4::text[], $5::jsonb[], $6::jsonb[], $7::jsonb[])
              WITH ORDINALITY AS u(key, kind, title, step, nodes, hazards, ord)
         ON CONFLICT (plan_id, key) DO UPDATE SET step = EXCLUDED.step, title = EXCLUDED.title,
             hazards = EXCLUDED.hazards,
             state = EXCLUDED.state, attempts = steps.attempts + EXCLUDED.attempts,
             started_at = coalesce(steps.started_at, EXCLUDED.started_at), finished_at = NULL",
        plan.0,
        &keys,
        &kinds,
        &titles,
        &documents,
        &nodes,
        &hazards,
        begin
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

/// Sets the steps that are unfinished when a plan ends to skipped: they were not needed.
pub(super) async fn skip_unfinished(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
) -> Result<(), StoreError> {
    sqlx::query!(
        "UPDATE steps SET state = 'skipped', finished_at = now()
         WHERE plan_id = $1 AND state IN ('pending', 'running')",
        plan.0
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

/// Sets forecast steps that never started to skipped. Started ones stay, since their commands may
/// have run.
pub(super) async fn skip_unbegun(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
) -> Result<(), StoreError> {
    sqlx::query!(
        "UPDATE steps SET state = 'skipped', finished_at = now()
         WHERE plan_id = $1 AND state = 'pending'",
        plan.0
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

/// Sets the running steps to failed.
pub(super) async fn fail_running(
    tx: &mut Transaction<'_, Postgres>,
    plan: PlanId,
    error: &PlanError,
) -> Result<(), StoreError> {
    sqlx::query!(
        "UPDATE steps SET state = 'failed', finished_at = now(), error = $2
         WHERE plan_id = $1 AND state = 'running'",
        plan.0,
        to_json(error)?
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

impl Store {
    /// The steps of a plan in order, starting at position `from`.
    pub async fn steps(
        &self,
        plan: PlanId,
        from: i32,
        limit: i64,
    ) -> Result<Vec<StepRecord>, StoreError> {
        let rows = sqlx::query_as!(
            StepRow,
            "SELECT key, position, title, step, hazards, state, attempts, progress, error, started_at, finished_at
             FROM steps WHERE plan_id = $1 AND position >= $2 ORDER BY position LIMIT $3",
            plan.0,
            from,
            limit
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter().map(StepRecord::try_from).collect()
    }

    /// Commits which steps are done, which begin, and which marks come and go with them. The lease
    /// is extended to cover the commands that follow, which may take `commands_within`.
    pub async fn record_steps(
        &self,
        lease: LeaseToken,
        plan: &Plan,
        changes: &StepChanges,
        commands_within: Duration,
    ) -> Result<(), StoreError> {
        // Safe to read before the transaction: only the lease holder starts this plan's steps.
        let before = match changes.first_events.as_slice() {
            [] => vec![],
            [_, ..] => self.steps(plan.id, 0, i64::MAX).await?,
        };
        let attempted = |key: &StepKey| before.iter().any(|s| s.key == *key && s.attempts > 0);
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let done = sqlx::query!(
            "UPDATE steps SET state = 'done', finished_at = clock_timestamp(), error = NULL,
                 started_at = coalesce(started_at, clock_timestamp())
             WHERE plan_id = $1 AND key = ANY($2) AND state <> 'done'
             RETURNING key, kind, title, attempts, position",
            plan.id.0,
            &changes.done
        )
        .fetch_all(&mut *tx)
        .await?;
        let begun: Vec<_> = changes.begun.iter().map(|(step, harms)| (step, &harms[..])).collect();
        upsert(&mut tx, plan.id, &begun, true).await?;
        // A step that begins may set a mark anew that the same look has found settled.
        marks::clear(&mut tx, plan.topology_id, &changes.marks_cleared).await?;
        marks::set(&mut tx, plan.topology_id, Some(plan.id), &changes.marks_set).await?;
        rewrite_clearances::set(&mut tx, plan.topology_id, &changes.rewrite_clearances).await?;
        let mut done = done;
        done.sort_by_key(|r| r.position);
        let mut events: Vec<NewEvent> = done
            .into_iter()
            .map(|r| {
                NewEvent::new(
                    EventType::PlanStepDone,
                    json!({ "step": r.key, "kind": r.kind, "title": r.title, "attempts": r.attempts }),
                )
            })
            .collect();
        events.extend(changes.begun.iter().map(|(step, _)| {
            let action = step.action();
            NewEvent::new(
                EventType::PlanStepStarted,
                json!({ "step": action.key(), "kind": step.kind(), "title": action.title(), "nodes": action.nodes() }),
            )
        }));
        let first_events = changes.first_events.iter().filter(|(key, _)| !attempted(key));
        events.extend(first_events.map(|(_, event)| event.clone()));
        events.extend(changes.events.iter().cloned());
        let events: Vec<_> = events.into_iter().map(|e| e.of_plan(plan.id).by("reeve")).collect();
        leases::assert_held(&mut tx, lease, commands_within).await?;
        journal::append(&mut tx, Some(plan.topology_id), &events).await?;
        Ok(tx.commit().await?)
    }

    /// Notes how an attempt at a step failed, before it is tried again.
    pub async fn record_failure(
        &self,
        lease: LeaseToken,
        plan: &Plan,
        step: &Step,
        error: &PlanError,
        retry_in_ms: u64,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        lock_topology(&mut tx, plan.topology_id).await?;
        let key = step.action().key();
        let attempts = sqlx::query_scalar!(
            "UPDATE steps SET error = $3 WHERE plan_id = $1 AND key = $2 RETURNING attempts",
            plan.id.0,
            key,
            to_json(error)?
        )
        .fetch_one(&mut *tx)
        .await?;
        let event = NewEvent::new(
            EventType::PlanStepFailed,
            json!({ "step": key, "kind": step.kind(), "error": error, "attempt": attempts,
                     "final": false, "retry_in_ms": retry_in_ms }),
        );
        let event = event.of_plan(plan.id).by("reeve");
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(plan.topology_id), &[event]).await?;
        Ok(tx.commit().await?)
    }

    /// Stores a step's progress, for clients that poll instead of following the stream.
    pub async fn record_progress(
        &self,
        lease: LeaseToken,
        plan: PlanId,
        key: &str,
        progress: &Progress,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE steps SET progress = $3 WHERE plan_id = $1 AND key = $2
             AND EXISTS (SELECT 1 FROM leases WHERE topology_id = $4 AND token = $5
                         AND expires_at > clock_timestamp())",
            plan.0,
            key,
            to_json(progress)?,
            lease.topology.0,
            lease.token
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }
}
