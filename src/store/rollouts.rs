//! Rollouts, and the queries that decide whether they may continue.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use sqlx::{Postgres, Transaction};
use uuid::Uuid;

use super::columns::{parse_json, parse_word, to_interval, to_json, uuids};
use super::{Store, StoreError, journal};
use crate::domain::diagnosis::finding::Severity;
use crate::domain::model::event::NewEvent;
use crate::domain::model::id::{PlanId, RolloutId, TopologyId};
use crate::domain::model::plan::{PlanError, Waiting, WaitingFor};
use crate::domain::model::refusal::Refusal;
use crate::domain::rollouts::advance::SeenPlan;
use crate::domain::rollouts::events::events;
use crate::domain::rollouts::rollout::{Rollout, RolloutState, StopOn, Trouble};

/// How many old rollouts one statement deletes at most.
const AT_ONCE: i64 = 100;

/// A rollout with its revision, for optimistic locking.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredRollout {
    pub rollout: Rollout,
    pub revision: i32,
    pub created_at: DateTime<Utc>,
}

impl Store {
    /// Stores a new rollout, which may begin at once.
    pub async fn add_rollout(&self, rollout: &Rollout) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        sqlx::query!(
            "INSERT INTO rollouts (id, document) VALUES ($1, $2)",
            rollout.id.0,
            to_json(rollout)?
        )
        .execute(&mut *tx)
        .await?;
        let proposed = Rollout { state: RolloutState::Proposed, ..rollout.clone() };
        let events = events(&proposed, rollout, &rollout.requested_by);
        journal::append(&mut tx, None, &events).await?;
        Ok(tx.commit().await?)
    }

    /// Changes a rollout, unless somebody did so since it was read.
    pub async fn change_rollout(
        &self,
        before: &StoredRollout,
        after: &Rollout,
        actor: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let events = write(&mut tx, before, after, actor).await?;
        journal::append(&mut tx, None, &events).await?;
        Ok(tx.commit().await?)
    }

    pub async fn rollout(&self, id: RolloutId) -> Result<StoredRollout, StoreError> {
        let row =
            sqlx::query!("SELECT revision, document, created_at FROM rollouts WHERE id = $1", id.0);
        let row = row.fetch_optional(&self.pool).await?;
        let row = row.ok_or(Refusal::NotFound { kind: "rollout", name: id.to_string() })?;
        stored(row.revision, row.document, row.created_at)
    }

    /// Rollouts older than `before`, newest first, at most `limit`. `open` filters by whether they
    /// are unfinished.
    pub async fn rollouts(
        &self,
        open: Option<bool>,
        before: Option<Uuid>,
        limit: i64,
    ) -> Result<Vec<StoredRollout>, StoreError> {
        let rows = sqlx::query!(
            "SELECT revision, document, created_at FROM rollouts
             WHERE ($1::uuid IS NULL OR id < $1) AND ($3::bool IS NULL OR (finished_at IS NULL) = $3)
             ORDER BY id DESC LIMIT $2",
            before,
            limit,
            open
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| stored(row.revision, row.document, row.created_at)).collect()
    }

    /// All unfinished rollouts.
    pub async fn open_rollouts(&self) -> Result<Vec<StoredRollout>, StoreError> {
        let rows = sqlx::query!(
            "SELECT revision, document, created_at FROM rollouts WHERE finished_at IS NULL ORDER BY id"
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| stored(row.revision, row.document, row.created_at)).collect()
    }

    /// The status of each of these plans that exists.
    pub async fn look_at_plans(
        &self,
        plans: &[PlanId],
    ) -> Result<BTreeMap<PlanId, SeenPlan>, StoreError> {
        let ids: Vec<Uuid> = plans.iter().map(|plan| plan.0).collect();
        let rows = sqlx::query!(
            "SELECT id, state, requested, waiting_for, error, waiting, coalesce(terms->'apart', '[]') AS \"apart!\"
             FROM plans WHERE id = ANY($1)",
            &ids
        );
        let mut plans = BTreeMap::new();
        for row in rows.fetch_all(&self.pool).await? {
            let error =
                row.error.map(|e| parse_json::<PlanError>("plans", "error", e)).transpose()?;
            let waiting = row.waiting.map(|w| parse_json::<Waiting>("plans", "waiting", w));
            let requested = row.requested.map(|r| parse_word("plans", "requested", r));
            let waiting_for = row.waiting_for.map(|w| parse_word("plans", "waiting_for", w));
            let waiting_for: Option<WaitingFor> = waiting_for.transpose()?;
            let (state, requested) =
                (parse_word("plans", "state", row.state)?, requested.transpose()?);
            let waiting =
                waiting.transpose()?.filter(|w| w.is_current(state, requested, waiting_for));
            let why = waiting.map(|waiting| waiting.why).or_else(|| {
                let consent = waiting_for == Some(WaitingFor::Consent);
                consent.then(|| {
                    format!(
                        "what it may harm has to be accepted: see `hazards` of GET /v1/plans/{}",
                        row.id
                    )
                })
            });
            let plan = SeenPlan {
                state,
                requested,
                waiting_for,
                why: error.map(|error| error.message).or(why),
                left_out: parse_json("plans", "terms", row.apart)?,
            };
            plans.insert(PlanId(row.id), plan);
        }
        Ok(plans)
    }

    /// The percentage of each plan's steps that are done or skipped.
    pub async fn percent_of_plans(
        &self,
        plans: &[PlanId],
    ) -> Result<BTreeMap<PlanId, u8>, StoreError> {
        let ids: Vec<Uuid> = plans.iter().map(|plan| plan.0).collect();
        let rows = sqlx::query!(
            "SELECT plan_id, count(*) FILTER (WHERE state IN ('done', 'skipped')) * 100 / count(*) AS \"percent!\"
             FROM steps WHERE plan_id = ANY($1) GROUP BY plan_id",
            &ids
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        Ok(rows
            .map(|row| (PlanId(row.plan_id), u8::try_from(row.percent).unwrap_or(100)))
            .collect())
    }

    /// The findings and outages on these topologies after `since` that should stop a rollout.
    pub async fn trouble_since(
        &self,
        topologies: &[TopologyId],
        since: DateTime<Utc>,
        stop_on: &StopOn,
    ) -> Result<Vec<Trouble>, StoreError> {
        let ids = uuids(topologies);
        let mut trouble = Vec::new();
        if let Some(worst) = stop_on.finding {
            let severities = [Severity::Critical, Severity::Warning, Severity::Info];
            let bad = severities.iter().filter(|severity| **severity <= worst);
            let bad: Vec<String> = bad.map(|severity| severity.as_str().to_owned()).collect();
            // A finding that gets worse keeps its row, and is announced once more. A node that is only unreachable
            // counts from when it fell silent, which is some seconds before its finding opens.
            let rows = sqlx::query!(
                "SELECT topology_id, title,
                        coalesce(CASE WHEN severity <> ALL($3) THEN (evidence ->> 'since')::timestamptz END,
                                 greatest(opened_at, announced_at)) AS \"began_at!\",
                        greatest(opened_at, announced_at) AS \"noticed_at!\"
                 FROM findings f, LATERAL (
                     SELECT max(at) AS announced_at FROM events e
                     WHERE e.topology_id = f.topology_id AND type = 'finding.opened'
                       AND at > $2 AND data ->> 'finding' = f.id::text) e
                 WHERE topology_id = ANY($1) AND closed_at IS NULL AND greatest(opened_at, announced_at) > $2
                   AND (severity = ANY($3) OR rule = 'unreachable_node')
                 ORDER BY id DESC",
                &ids,
                since,
                &bad
            );
            let rows = rows.fetch_all(&self.pool).await?.into_iter();
            trouble.extend(rows.map(|row| Trouble {
                topology: TopologyId(row.topology_id),
                began_at: row.began_at,
                noticed_at: row.noticed_at,
                why: row.title,
            }));
        }
        if let Some(limit) = stop_on.unavailable_ms {
            let limit = i64::try_from(limit).unwrap_or(i64::MAX);
            let rows = sqlx::query!(
                "SELECT topology_id AS \"topology!\", at, (data->'unavailable_ms'->>'at_least')::bigint AS \"longest!\"
                 FROM events WHERE topology_id = ANY($1) AND type IN ('primary.changed', 'failover.failed') AND at > $2
                   AND (data->'unavailable_ms'->>'at_least')::bigint > $3",
                &ids,
                since,
                limit
            );
            let why = |ms: i64| format!("it took no writes for at least {ms} ms");
            let rows = rows.fetch_all(&self.pool).await?.into_iter();
            trouble.extend(rows.map(|row| Trouble {
                topology: TopologyId(row.topology),
                began_at: row.at,
                noticed_at: row.at,
                why: why(row.longest),
            }));
        }
        Ok(trouble)
    }

    /// Deletes one batch of rollouts that ended more than `kept` ago. Returns whether there may be
    /// more.
    pub async fn delete_old_rollouts(&self, kept: Duration) -> Result<bool, StoreError> {
        let gone = sqlx::query!(
            "DELETE FROM rollouts WHERE id IN (
                 SELECT id FROM rollouts r WHERE finished_at < clock_timestamp() - $1::interval
                 AND NOT EXISTS (SELECT 1 FROM rollouts undo
                                 WHERE undo.finished_at IS NULL AND undo.document->>'reverts' = r.id::text)
                 LIMIT $2)",
            to_interval(kept),
            AT_ONCE
        );
        Ok(gone.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }
}

/// Pauses all running rollouts, and returns the events.
pub(super) async fn pause_all(
    tx: &mut Transaction<'_, Postgres>,
    why: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let rows = sqlx::query!(
        "SELECT revision, document, created_at FROM rollouts WHERE finished_at IS NULL ORDER BY id FOR UPDATE"
    );
    let mut events = Vec::new();
    for row in rows.fetch_all(&mut **tx).await? {
        let before = stored(row.revision, row.document, row.created_at)?;
        if before.rollout.state == RolloutState::Running {
            let mut after = before.rollout.clone();
            after.stop(why.to_owned());
            events.extend(write(tx, &before, &after, "reeve").await?);
        }
    }
    Ok(events)
}

/// Writes a change, and returns its events.
async fn write(
    tx: &mut Transaction<'_, Postgres>,
    before: &StoredRollout,
    after: &Rollout,
    actor: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let done = sqlx::query!(
        "UPDATE rollouts SET document = $3, finished_at = $4, revision = revision + 1
         WHERE id = $1 AND revision = $2",
        after.id.0,
        before.revision,
        to_json(after)?,
        after.finished_at
    );
    if done.execute(&mut **tx).await?.rows_affected() == 0 {
        return Err(StoreError::Changed("the rollout"));
    }
    Ok(events(&before.rollout, after, actor))
}

fn stored(
    revision: i32,
    document: serde_json::Value,
    created_at: DateTime<Utc>,
) -> Result<StoredRollout, StoreError> {
    Ok(StoredRollout {
        rollout: parse_json("rollouts", "document", document)?,
        revision,
        created_at,
    })
}
