//! Deletes rows past their retention, a few hundred at a time so as not to block others. Rows that
//! are still needed stay, however old.

use std::time::Duration;

use chrono::{DateTime, Utc};

use super::columns::to_interval;
use super::journal::EventFilter;
use super::{Store, StoreError};
use crate::domain::incidents;
use crate::domain::model::access::Covered;

/// How many rows one statement deletes at most.
const AT_ONCE: i64 = 500;
/// The batch size for plans, each of which is deleted with all its steps.
const PLANS_AT_ONCE: i64 = 50;
/// This many of the newest events are always kept. Streams resume from them, and they mark the end
/// of the journal.
const NEWEST_EVENTS: i64 = 1000;
/// Deliveries that still wait are given up after this time, such as those for a webhook that was disabled.
const DELIVERIES_WAIT: Duration = Duration::from_hours(14 * 24);

/// The result of deleting one batch of events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Swept {
    /// The last expired event in the batch, whether it was deleted or is still needed.
    pub up_to: Option<i64>,
    /// Whether there may be more after it.
    pub more: bool,
}

/// The newest deleted event that a filter may have matched.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LastDeleted {
    pub id: i64,
    pub at: DateTime<Utc>,
}

/// Deletes expired events after `$after`. `$parts` and `$which` select the candidates; `$over` must
/// also hold for one to be deleted. A plan's events stay until its end has expired too, so that its
/// stream starts with its first event.
macro_rules! delete_events {
    ($store:expr, $after:expr, $kept:expr, $of_incidents:literal, $parts:literal, $which:literal, $order:literal, $over:literal) => {
        sqlx::query!(
            "WITH looked AS (
                 SELECT e.* FROM " + $parts + " CROSS JOIN LATERAL (
                     SELECT id, at, type, topology_id, topology, plan_id, data->>'shard' AS shard,
                            at < clock_timestamp() - $2::interval AS old
                     FROM events
                     WHERE " + $which + "
                     ORDER BY " + $order + " LIMIT $3) e
                 ORDER BY id LIMIT $3),
             gone AS (
                 DELETE FROM events e USING looked l
                 WHERE e.id = l.id AND l.old
                   AND NOT EXISTS (SELECT 1 FROM deliveries d WHERE d.event_id = l.id AND d.state = 'pending')
                   AND NOT EXISTS (SELECT 1 FROM plans p WHERE p.id = l.plan_id
                                   AND (p.finished_at IS NULL OR p.finished_at >= clock_timestamp() - $2::interval))
                   AND " + $over + "
                 RETURNING e.id, e.at, e.topology),
             noted AS (
                 INSERT INTO deleted_events AS d (topology, of_incidents, last_id, last_at)
                 SELECT coalesce(topology, ''), $5, max(id), max(at) FROM gone GROUP BY 1
                 ON CONFLICT (topology, of_incidents) DO UPDATE SET last_id = greatest(d.last_id, EXCLUDED.last_id),
                     last_at = greatest(d.last_at, EXCLUDED.last_at))
             SELECT max(id) FILTER (WHERE old) AS up_to,
                    count(*) FILTER (WHERE old) = $3 AS \"more!\" FROM looked",
            $after,
            to_interval($kept),
            AT_ONCE,
            NEWEST_EVENTS,
            $of_incidents,
            &incidents::event_types()
        )
        .fetch_one(&$store.pool)
        .await
        .map(|row| Swept { up_to: row.up_to, more: row.more })
    };
}

impl Store {
    /// Deletes one batch of expired events after `after`, except those that incidents are built
    /// from.
    pub async fn delete_old_events(&self, after: i64, kept: Duration) -> Result<Swept, StoreError> {
        let swept = delete_events!(
            self,
            after,
            kept,
            false,
            "(SELECT 1) AS once",
            "id > $1 AND id < (SELECT id FROM events ORDER BY id DESC OFFSET $4 LIMIT 1) AND type <> ALL($6::text[])",
            "id",
            "true"
        );
        Ok(swept?)
    }

    /// Deletes one batch of expired incident events after `after`. The opening events of an ongoing
    /// incident stay.
    pub async fn delete_old_incidents(
        &self,
        after: i64,
        kept: Duration,
    ) -> Result<Swept, StoreError> {
        let swept = delete_events!(
            self,
            after,
            kept,
            true,
            "unnest($6::text[]) AS k(kind)",
            "(type, id) > (k.kind, $1)
             AND (type, id) < (k.kind, (SELECT id FROM events ORDER BY id DESC OFFSET $4 LIMIT 1))",
            "type, id",
            "(l.type NOT IN ('failover.detected', 'failover.started', 'split_brain.detected', 'slots.uncovered')
              OR NOT EXISTS (SELECT 1 FROM topologies t WHERE t.id = l.topology_id)
              OR EXISTS (SELECT 1 FROM events n
                         WHERE n.topology = l.topology AND n.id > l.id AND n.topology_id = l.topology_id
                           AND (n.type IN ('failover.completed', 'split_brain.resolved', 'slots.covered')
                                OR (n.type = 'failover.failed' AND n.data->>'reason' <> 'no_successor'))
                           AND split_part(n.type, '.', 1) = split_part(l.type, '.', 1)
                           AND n.data->>'shard' IS NOT DISTINCT FROM l.shard))"
        );
        Ok(swept?)
    }

    /// The newest deleted event that the filter may have matched. Call this after reading events,
    /// to notice deletions during the read.
    pub async fn last_deleted_event(
        &self,
        filter: &EventFilter,
    ) -> Result<Option<LastDeleted>, StoreError> {
        let visible = filter.visible.as_ref().map(Covered::names);
        let last = sqlx::query!(
            "SELECT last_id, last_at FROM deleted_events
             WHERE last_id > $1 AND ($2::timestamptz IS NULL OR last_at >= $2)
               AND ($3::text IS NULL OR topology = $3) AND ($4::text[] IS NULL OR topology = ANY($4))
               AND (of_incidents OR NOT $5)
             ORDER BY last_id DESC LIMIT 1",
            filter.after,
            filter.since,
            filter.topology,
            visible.as_deref(),
            filter.asks_for_incidents()
        );
        let last = last.fetch_optional(&self.pool).await?;
        Ok(last.map(|row| LastDeleted { id: row.last_id, at: row.last_at }))
    }

    /// Deletes some plans that ended long ago, with their steps. Returns whether there may be more of them.
    ///
    /// A topology keeps its latest plans, needed to retry, revert and assess it, and the plan that
    /// created its current version. A plan also stays while it has marks, while it names nodes that are still to
    /// leave, or while it is the evidence that the leavers of an earlier, unsuccessful plan are gone.
    pub async fn delete_old_plans(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM plans WHERE id IN (
                 SELECT p.id FROM plans p LEFT JOIN topologies t ON t.id = p.topology_id
                 WHERE p.finished_at < clock_timestamp() - $1::interval
                   AND NOT EXISTS (SELECT 1 FROM marks m WHERE m.plan_id = p.id)
                   AND NOT EXISTS (SELECT 1 FROM plans d WHERE d.displaces = p.id
                                   AND d.state IN ('queued', 'running', 'paused'))
                   AND (t.id IS NULL OR (
                       EXISTS (SELECT 1 FROM plans n WHERE n.topology_id = p.topology_id AND n.id > p.id)
                       AND EXISTS (SELECT 1 FROM plans n WHERE n.topology_id = p.topology_id
                                   AND (n.finished_at, n.id) > (p.finished_at, p.id)
                                   AND (n.started_at IS NOT NULL
                                        OR EXISTS (SELECT 1 FROM topology_versions v WHERE v.plan_id = n.id
                                                   AND v.topology_id = n.topology_id)))
                       AND NOT EXISTS (SELECT 1 FROM topology_versions v WHERE v.topology_id = t.id
                                       AND v.version = t.version AND v.plan_id = p.id)
                       AND NOT (p.state <> 'succeeded' AND COALESCE(p.terms -> 'leavers', '{}') <> '{}'
                                AND NOT EXISTS (SELECT 1 FROM plans l WHERE l.topology_id = t.id AND l.state = 'succeeded'
                                                AND l.finished_at >= p.finished_at
                                                AND settles_members(l.terms)))
                       AND NOT (EXISTS (SELECT 1 FROM plans f WHERE f.topology_id = t.id AND f.id < p.id
                                        AND f.state <> 'succeeded' AND f.terms -> 'leavers' <> '{}')
                                AND p.id IS NOT DISTINCT FROM (
                                    SELECT l.id FROM plans l WHERE l.topology_id = t.id AND l.state = 'succeeded'
                                    AND settles_members(l.terms)
                                    ORDER BY l.id DESC LIMIT 1))))
                 ORDER BY p.finished_at LIMIT $2)",
            to_interval(kept),
            PLANS_AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == PLANS_AT_ONCE.unsigned_abs())
    }

    /// Deletes some findings that were over long ago. Returns whether there may be more of them.
    pub async fn delete_old_findings(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM findings WHERE id IN (
                 SELECT id FROM findings WHERE closed_at < clock_timestamp() - $1::interval
                 ORDER BY closed_at LIMIT $2)",
            to_interval(kept),
            AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }

    /// Deletes some of the oldest lines of the audit. Returns whether there may be more of them.
    pub async fn delete_old_audit(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM audit WHERE id IN (
                 SELECT id FROM audit WHERE at < clock_timestamp() - $1::interval
                 ORDER BY at, id LIMIT $2)",
            to_interval(kept),
            AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }

    /// Deletes some old decisions about primaries that did not answer. Returns whether
    /// there may be more of them.
    pub async fn delete_old_decisions(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM decisions WHERE id IN (
                 SELECT id FROM decisions WHERE at < clock_timestamp() - $1::interval ORDER BY at LIMIT $2)",
            to_interval(kept),
            AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }

    /// Deletes some old drills. Returns whether there may be more of them.
    pub async fn delete_old_drills(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM drills WHERE plan_id IN (
                 SELECT plan_id FROM drills WHERE began_at < clock_timestamp() - $1::interval
                 ORDER BY began_at LIMIT $2)",
            to_interval(kept),
            AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }

    /// Deletes some old deliveries. Returns whether there may be more of them.
    pub async fn delete_old_deliveries(&self, kept: Duration) -> Result<bool, StoreError> {
        let done = sqlx::query!(
            "DELETE FROM deliveries WHERE id IN (
                 SELECT id FROM deliveries
                 WHERE created_at < clock_timestamp() - $1::interval
                   AND (state <> 'pending' OR created_at < clock_timestamp() - $2::interval)
                 ORDER BY created_at LIMIT $3)",
            to_interval(kept),
            to_interval(kept.max(DELIVERIES_WAIT)),
            AT_ONCE
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == AT_ONCE.unsigned_abs())
    }
}
