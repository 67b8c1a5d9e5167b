//! The journal: each event is written in the same transaction as the change it reports.

use std::time::Duration;

use chrono::{DateTime, Utc};
use sqlx::{Postgres, Transaction};

use super::columns::parse_json;
use super::locks::{self, Advisory};
use super::{Store, StoreError, leases, notifications};
use crate::domain::incidents;
use crate::domain::model::access::Covered;
use crate::domain::model::event::{Event, EventType, NewEvent, is_of_type};
use crate::domain::model::id::{PlanId, TopologyId};
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::refusal::Refusal;
use crate::domain::observed::failovers::events::FailoverEvent;
use crate::domain::webhooks::urgency::Urgency;

/// What to read of the journal.
#[derive(Debug, Clone, Default)]
pub struct EventFilter {
    /// Only events after this id.
    pub after: i64,
    pub topology: Option<String>,
    pub plan: Option<PlanId>,
    /// Exact types, or prefixes ending in `*`; empty for all.
    pub types: Vec<String>,
    pub since: Option<DateTime<Utc>>,
    /// Only events before this time.
    pub until: Option<DateTime<Utc>>,
    /// Only events before this id; for pages that begin with the newest.
    pub before: Option<i64>,
    /// Whether the newest come first.
    pub newest_first: bool,
    /// What a scoped reader may see; `None` for everything.
    pub visible: Option<Covered>,
}

impl EventFilter {
    /// Whether the filter selects only event types that incidents are built from.
    #[must_use]
    pub fn asks_for_incidents(&self) -> bool {
        let families = incidents::TYPES.map(|family| family.trim_end_matches('*'));
        let is_one = |wanted: &String| families.iter().any(|family| wanted.starts_with(family));
        !self.types.is_empty() && self.types.iter().all(is_one)
    }

    /// The in-memory equivalent of the query in [`Store::events`].
    #[must_use]
    pub fn matches(&self, event: &Event) -> bool {
        let named = |wanted: &String| is_of_type(&event.kind, wanted);
        // The database truncates times to microseconds.
        let micros = |time: DateTime<Utc>| time.timestamp_micros();
        event.id > self.after
            && self.topology.as_ref().is_none_or(|t| event.topology.as_ref() == Some(t))
            && self.plan.is_none_or(|plan| event.plan == Some(plan))
            && (self.types.is_empty() || self.types.iter().any(named))
            && self.before.is_none_or(|before| event.id < before)
            && self.since.is_none_or(|since| micros(event.at) >= micros(since))
            && self.until.is_none_or(|until| micros(event.at) < micros(until))
            && self.visible.as_ref().is_none_or(|covered| covered.covers_event(event))
    }
}

/// Writes events as the last act of a transaction, and queues them for the webhooks that
/// subscribed.
///
/// It takes an advisory lock that all writers of events share, so nothing may be waited for after
/// it (see `locks.rs`).
pub async fn append(
    tx: &mut Transaction<'_, Postgres>,
    topology: Option<TopologyId>,
    events: &[NewEvent],
) -> Result<(), StoreError> {
    if events.is_empty() {
        return Ok(());
    }
    let count = i64::try_from(events.len()).unwrap_or(i64::MAX);
    let (name, last_seq) = match topology {
        None => (None, None),
        Some(id) => {
            let row = sqlx::query!(
                "UPDATE topologies SET last_seq = last_seq + $2 WHERE id = $1 RETURNING name, last_seq",
                id.0,
                count
            )
            .fetch_optional(&mut **tx)
            .await?
            .ok_or_else(|| Refusal::NotFound { kind: "topology", name: id.to_string() })?;
            (Some(row.name), Some(row.last_seq))
        }
    };
    locks::lock(tx, Advisory::Journal).await?;
    let first_seq = last_seq.map(|last| last - count + 1);
    let kinds: Vec<String> = events.iter().map(|e| e.kind.as_str().to_owned()).collect();
    let data: Vec<serde_json::Value> = events.iter().map(|e| e.data.clone()).collect();
    let plans: Vec<Option<uuid::Uuid>> = events.iter().map(|e| e.plan.map(|p| p.0)).collect();
    let actors: Vec<Option<String>> = events.iter().map(|e| e.actor.clone()).collect();
    let ids = sqlx::query_scalar!(
        "INSERT INTO events (id, seq, topology_id, topology, type, at, data, plan_id, actor)
         SELECT nextval('event_ids'), $2::bigint + e.ord - 1, $1, $3, e.kind, clock_timestamp(),
                e.data, e.plan, e.actor
         FROM (SELECT * FROM unnest($4::text[], $5::jsonb[], $6::uuid[], $7::text[])
               WITH ORDINALITY AS u(kind, data, plan, actor, ord) ORDER BY ord) e
         RETURNING id",
        topology.map(|t| t.0),
        first_seq,
        name,
        &kinds,
        &data,
        &plans as &[Option<uuid::Uuid>],
        &actors as &[Option<String>],
    )
    .fetch_all(&mut **tx)
    .await?;
    queue_deliveries(tx, ids, events).await?;
    notifications::wake_journal_readers(tx).await
}

/// Queues events for the webhooks that subscribed to them.
///
/// PagerDuty gets no event that is merely good to know. It gets the end of an alert if it subscribed to any event of that
/// family, whatever the severity has become: nobody is to be left with an alert that is over.
async fn queue_deliveries(
    tx: &mut Transaction<'_, Postgres>,
    mut ids: Vec<i64>,
    events: &[NewEvent],
) -> Result<(), StoreError> {
    ids.sort_unstable();
    let urgencies = events.iter().map(|event| Urgency::of(event.kind.as_str(), &event.data));
    let (severities, alerts, endings): (Vec<_>, Vec<_>, Vec<_>) =
        urgencies.map(|it| (it.severity.as_str().to_owned(), it.alert, it.ends_alert)).collect();
    sqlx::query!(
        "INSERT INTO deliveries (webhook_id, event_id, type, alert)
         SELECT w.id, e.id, e.type, CASE WHEN w.format = 'pagerduty' THEN e.topology || '/' || u.alert END
         FROM unnest($1::bigint[], $2::text[], $3::text[], $4::boolean[]) AS u(id, severity, alert, ends_alert)
         JOIN events e ON e.id = u.id JOIN webhooks w ON w.enabled
             AND (w.topologies IS NULL OR e.topology = ANY(w.topologies))
             AND EXISTS (SELECT 1 FROM unnest(w.events) wanted
                         WHERE wanted = e.type
                            OR (right(wanted, 1) = '*' AND starts_with(e.type, left(wanted, -1)))
                            OR (w.format = 'pagerduty' AND u.ends_alert
                                AND split_part(wanted, '.', 1) = split_part(e.type, '.', 1)))
             AND (u.severity IN ('critical', w.min_severity) OR w.min_severity = 'info'
                  OR (w.format = 'pagerduty' AND u.ends_alert))
             AND (w.format <> 'pagerduty' OR u.severity <> 'info' OR u.ends_alert)
         ORDER BY e.id",
        &ids,
        &severities,
        &alerts as &[Option<String>],
        &endings
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

impl Store {
    /// The newest event of each shard whose last failover has not completed.
    pub async fn open_failovers(
        &self,
        topology: TopologyId,
    ) -> Result<Vec<FailoverEvent>, StoreError> {
        let rows = sqlx::query!(
            "SELECT DISTINCT ON (data->>'shard') type AS kind, data FROM events
             WHERE topology_id = $1 AND type LIKE 'failover.%'
               AND type NOT IN ('failover.suppressed', 'failover.writes_lost')
             ORDER BY data->>'shard', id DESC",
            topology.0
        );
        let mut told = Vec::new();
        for row in rows.fetch_all(&self.pool).await? {
            match EventType::parse(&row.kind) {
                Some(EventType::FailoverDetected) => {
                    told.push(FailoverEvent::Detected(parse_json("events", "data", row.data)?));
                }
                Some(EventType::FailoverStarted) => {
                    told.push(FailoverEvent::Started(parse_json("events", "data", row.data)?));
                }
                Some(EventType::FailoverFailed) => {
                    told.push(FailoverEvent::Failed(parse_json("events", "data", row.data)?));
                }
                Some(_) | None => {}
            }
        }
        Ok(told)
    }

    /// The id of the newest event; 0 where there is none.
    pub async fn last_event_id(&self) -> Result<i64, StoreError> {
        let id = sqlx::query_scalar!("SELECT coalesce(max(id), 0) AS \"id!\" FROM events");
        Ok(id.fetch_one(&self.pool).await?)
    }

    /// The id of the event that ended a plan.
    pub async fn plan_end(&self, plan: PlanId) -> Result<Option<i64>, StoreError> {
        let id = sqlx::query_scalar!(
            "SELECT id FROM events WHERE plan_id = $1 AND type IN
             ('plan.succeeded', 'plan.failed', 'plan.cancelled', 'plan.superseded')",
            plan.0
        );
        Ok(id.fetch_optional(&self.pool).await?)
    }

    /// Writes events that go with no other change, as the holder of the topology's lease.
    pub async fn append_events(
        &self,
        lease: LeaseToken,
        events: &[NewEvent],
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        locks::lock_leased_topology(&mut tx, lease).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        append(&mut tx, Some(lease.topology), events).await?;
        Ok(tx.commit().await?)
    }
}
