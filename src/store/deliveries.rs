//! Deliveries: each is the series of attempts to hand one event to one webhook.
//!
//! The journal queues them together with their events. One instance at a time claims a delivery and
//! attempts it. Deliveries are kept for a while, as the log of what each endpoint got.

use std::time::Duration;

use chrono::{DateTime, Utc};
use uuid::Uuid;

use super::columns::{parse_json, parse_word, to_interval, to_json};
use super::secret_key::SecretKeys;
use super::webhooks::{self, access_seal_name, seal_name};
use super::{Store, StoreError, journal, notifications};
use crate::domain::model::event::Event;
use crate::domain::model::id::{DeliveryId, PlanId, WebhookId};
use crate::domain::model::refusal::Refusal;
use crate::domain::webhooks::delivery::{Attempt, DeliveryState, Verdict};
use crate::domain::webhooks::formats::Format;

/// The event type of test deliveries. It never appears in the journal.
pub const TEST_TYPE: &str = "webhook.test";

/// A delivery as it may be shown.
#[derive(Debug, Clone, PartialEq)]
pub struct Delivery {
    pub id: DeliveryId,
    pub position: i64,
    pub webhook: WebhookId,
    /// The event's id; `None` for a test.
    pub event: Option<i64>,
    pub kind: String,
    pub state: DeliveryState,
    pub attempts: Vec<Attempt>,
    pub next_attempt_at: Option<DateTime<Utc>>,
    pub created_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
}

/// A delivery that this instance is to attempt now, with all that it needs for that.
#[derive(Debug, Clone)]
pub struct ClaimedDelivery {
    pub id: DeliveryId,
    pub webhook: WebhookId,
    /// The claim's sequence number. An attempt's result is stored only if there is no newer claim.
    pub number: i32,
    /// How many attempts failed before.
    pub failures: u32,
    pub url: String,
    pub format: Format,
    /// With its nonce.
    sealed_access: Option<(Vec<u8>, Vec<u8>)>,
    /// Nonces and sealed secrets.
    sealed: Vec<(Vec<u8>, Vec<u8>)>,
    /// `None` for a test, and if the event was deleted or no longer applies.
    pub event: Option<Event>,
    kind: String,
}

/// How long the oldest delivery of an endpoint has been waiting, and how many wait.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Backlog {
    pub webhook: WebhookId,
    pub waiting: i64,
    pub oldest_seconds: f64,
    /// Whether Reeve has disabled the webhook because of its failures.
    pub is_given_up: bool,
}

struct DeliveryRow {
    id: Uuid,
    position: i64,
    webhook_id: Uuid,
    event_id: Option<i64>,
    kind: String,
    state: String,
    attempts: serde_json::Value,
    next_attempt_at: Option<DateTime<Utc>>,
    created_at: DateTime<Utc>,
    finished_at: Option<DateTime<Utc>>,
}

impl TryFrom<DeliveryRow> for Delivery {
    type Error = StoreError;

    fn try_from(row: DeliveryRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: DeliveryId(row.id),
            position: row.position,
            webhook: WebhookId(row.webhook_id),
            event: row.event_id,
            kind: row.kind,
            state: parse_word("deliveries", "state", row.state)?,
            attempts: parse_json("deliveries", "attempts", row.attempts)?,
            next_attempt_at: row.next_attempt_at,
            created_at: row.created_at,
            finished_at: row.finished_at,
        })
    }
}

impl ClaimedDelivery {
    #[must_use]
    pub fn is_test(&self) -> bool {
        self.kind == TEST_TYPE
    }

    /// Slack's URL or PagerDuty's routing key; empty for other formats. `None` if `keys` cannot decrypt it.
    #[must_use]
    pub fn access(&self, keys: &SecretKeys) -> Option<String> {
        let Some((nonce, sealed)) = &self.sealed_access else { return Some(String::new()) };
        keys.open(&access_seal_name(self.webhook), nonce, sealed).ok()
    }

    /// The signing secrets: the current one, and for a while the previous one. Any that `keys`
    /// cannot decrypt is skipped.
    #[must_use]
    pub fn secrets(&self, keys: &SecretKeys) -> Vec<String> {
        let name = seal_name(self.webhook);
        let open = |(nonce, sealed): &(Vec<u8>, Vec<u8>)| keys.open(&name, nonce, sealed).ok();
        self.sealed.iter().filter_map(open).collect()
    }
}

fn missing(id: DeliveryId) -> StoreError {
    Refusal::NotFound { kind: "delivery", name: id.to_string() }.into()
}

impl Store {
    /// Claims deliveries that are due, for `claimed_for` from now: at most `each` for a webhook,
    /// counting those that this instance is attempting already (`in_hand`).
    ///
    /// Calls that have a job restart or kill a node are held back while that would do harm, and lose their event once the
    /// plan has stopped running. The comments in the query say why.
    pub async fn claim_deliveries(
        &self,
        each: i64,
        in_hand: &[(WebhookId, i64)],
        claimed_for: Duration,
    ) -> Result<Vec<ClaimedDelivery>, StoreError> {
        // Merely planning the query below is the largest part of an idle database's work.
        let has_webhooks = sqlx::query_scalar!(
            r#"SELECT EXISTS (SELECT 1 FROM webhooks WHERE enabled) AS "any!""#
        );
        if !has_webhooks.fetch_one(&self.pool).await? {
            return Ok(vec![]);
        }
        let (busy, count): (Vec<Uuid>, Vec<i64>) = in_hand.iter().map(|(id, n)| (id.0, *n)).unzip();
        let rows = sqlx::query!(
            "WITH due AS (
                 SELECT d.id FROM webhooks w
                 LEFT JOIN unnest($2::uuid[], $3::bigint[]) AS hand(webhook, count) ON hand.webhook = w.id
                 CROSS JOIN LATERAL (
                     SELECT id FROM deliveries pending
                     WHERE webhook_id = w.id AND state = 'pending' AND next_attempt_at <= clock_timestamp()
                       -- A late call to restart or kill waits until its plan asks for that node again, which may
                       -- have become the primary or the only copy meanwhile.
                       AND (type NOT IN ('node.restart_due', 'node.kill_due') OR NOT EXISTS (
                           SELECT 1 FROM events e JOIN plans p ON p.id = e.plan_id AND p.state = 'running'
                           WHERE e.id = pending.event_id AND e.at < clock_timestamp() - interval '1 second'
                             AND (p.waiting_for = 'operator' AND p.requested IS NULL
                                  AND p.waiting -> 'nodes' @> (e.data -> 'node')) IS NOT TRUE))
                       -- In mode `replication`, nobody replaces a killed primary while automation is off.
                       AND (type <> 'node.kill_due' OR (SELECT enabled FROM automation) OR NOT EXISTS (
                           SELECT 1 FROM events e JOIN plans p ON p.id = e.plan_id AND p.state = 'running'
                           JOIN topology_versions v ON v.topology_id = p.topology_id AND v.version = p.to_version
                           WHERE e.id = pending.event_id AND v.spec ->> 'mode' = 'replication'))
                       -- An alert that was resolved before it is triggered would stay open.
                       AND (alert IS NULL OR NOT EXISTS (
                           SELECT 1 FROM deliveries earlier WHERE earlier.webhook_id = w.id AND earlier.state = 'pending'
                             AND earlier.alert = pending.alert AND earlier.position < pending.position))
                     ORDER BY next_attempt_at, position
                     -- People read Slack's messages in the order in which they arrive.
                     LIMIT greatest(CASE WHEN w.format = 'slack' THEN 1 ELSE $1::bigint END - coalesce(hand.count, 0), 0)
                     FOR UPDATE SKIP LOCKED) d
                 WHERE w.enabled),
             claimed AS (
                 UPDATE deliveries d SET claims = claims + 1, next_attempt_at = clock_timestamp() + $4
                 FROM due WHERE d.id = due.id
                 RETURNING d.id, d.webhook_id, d.event_id, d.claims, d.failures, d.position, d.type)
             SELECT c.id, c.webhook_id, c.claims, c.failures, c.type, w.url, w.nonce, w.secret,
                    w.format, w.access_nonce, w.access,
                    CASE WHEN w.previous_until > clock_timestamp() THEN w.previous_nonce END AS previous_nonce,
                    CASE WHEN w.previous_until > clock_timestamp() THEN w.previous_secret END AS previous_secret,
                    e.id AS \"event?\", e.seq, e.topology, e.type AS \"kind?\", e.at AS \"at?\",
                    e.data AS \"data?\", e.plan_id, e.actor
             FROM claimed c JOIN webhooks w ON w.id = c.webhook_id LEFT JOIN events e ON e.id = c.event_id
                  -- Nobody is to kill or restart a node for a plan that does not run.
                  AND (e.type NOT IN ('node.kill_due', 'node.restart_due')
                       OR EXISTS (SELECT 1 FROM plans p WHERE p.id = e.plan_id AND p.state = 'running'))
             ORDER BY c.position",
            each,
            &busy,
            &count,
            to_interval(claimed_for)
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter()
            .map(|r| {
                Ok(ClaimedDelivery {
                    format: parse_word("webhooks", "format", r.format)?,
                    sealed_access: r.access_nonce.zip(r.access),
                    id: DeliveryId(r.id),
                    webhook: WebhookId(r.webhook_id),
                    number: r.claims,
                    failures: u32::try_from(r.failures).unwrap_or(0),
                    url: r.url,
                    sealed: std::iter::once((r.nonce, r.secret))
                        .chain(r.previous_nonce.zip(r.previous_secret))
                        .collect(),
                    event: match (r.event, r.kind, r.at, r.data) {
                        (Some(id), Some(kind), Some(at), Some(data)) => Some(Event {
                            id,
                            seq: r.seq,
                            topology: r.topology,
                            topology_id: None,
                            kind,
                            at,
                            data,
                            plan: r.plan_id.map(PlanId),
                            actor: r.actor,
                        }),
                        _ => None,
                    },
                    kind: r.r#type,
                })
            })
            .collect()
    }

    /// Stores an attempt's result, unless the delivery has been claimed again since. A failure counts
    /// against the endpoint only if that was called.
    pub async fn record_attempt(
        &self,
        claim: &ClaimedDelivery,
        attempt: &Attempt,
        verdict: Verdict,
        was_called: bool,
    ) -> Result<(), StoreError> {
        let (state, pause) = match verdict {
            Verdict::Delivered => ("delivered", None),
            Verdict::Again(pause) => ("pending", Some(pause)),
            Verdict::GiveUp | Verdict::Gone => ("failed", None),
        };
        let failed = i32::from(verdict != Verdict::Delivered);
        let mut tx = self.pool.begin().await?;
        // The webhook's row is locked before its deliveries, see locks.rs.
        sqlx::query!("SELECT id FROM webhooks WHERE id = $1 FOR NO KEY UPDATE", claim.webhook.0)
            .fetch_optional(&mut *tx)
            .await?;
        let done = sqlx::query!(
            "UPDATE deliveries SET attempts = attempts || jsonb_build_array($3::jsonb), state = $4,
                 failures = failures + $5, next_attempt_at = clock_timestamp() + $6::interval,
                 finished_at = CASE WHEN $4 <> 'pending' THEN clock_timestamp() END
             WHERE id = $1 AND claims = $2",
            claim.id.0,
            claim.number,
            to_json(attempt)?,
            state,
            failed,
            pause.map(to_interval)
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Ok(());
        }
        if verdict == Verdict::Delivered {
            webhooks::succeeded(&mut tx, claim.webhook).await?;
        } else if was_called {
            let (gone, why) = (verdict == Verdict::Gone, attempt.error.as_deref());
            let event = webhooks::failed(&mut tx, claim.webhook, claim.failures, gone, why).await?;
            journal::append(&mut tx, None, event.as_slice()).await?;
        }
        Ok(tx.commit().await?)
    }

    /// Deliveries to an endpoint, the newest first, at most `limit`.
    pub async fn deliveries(
        &self,
        webhook: WebhookId,
        state: Option<DeliveryState>,
        before: Option<i64>,
        limit: i64,
    ) -> Result<Vec<Delivery>, StoreError> {
        let state = state.map(|s| match s {
            DeliveryState::Pending => "pending",
            DeliveryState::Delivered => "delivered",
            DeliveryState::Failed => "failed",
        });
        let rows = sqlx::query_as!(
            DeliveryRow,
            "SELECT id, position, webhook_id, event_id, type AS kind, state, attempts, next_attempt_at,
                    created_at, finished_at
             FROM deliveries
             WHERE webhook_id = $1 AND ($2::text IS NULL OR state = $2) AND ($3::bigint IS NULL OR position < $3)
             ORDER BY position DESC LIMIT $4",
            webhook.0,
            state,
            before,
            limit
        );
        rows.fetch_all(&self.pool).await?.into_iter().map(Delivery::try_from).collect()
    }

    pub async fn delivery(&self, id: DeliveryId) -> Result<Delivery, StoreError> {
        let row = sqlx::query_as!(
            DeliveryRow,
            "SELECT id, position, webhook_id, event_id, type AS kind, state, attempts, next_attempt_at,
                    created_at, finished_at
             FROM deliveries WHERE id = $1",
            id.0
        );
        row.fetch_optional(&self.pool).await?.ok_or_else(|| missing(id))?.try_into()
    }

    /// Queues a test delivery, which has no event.
    pub async fn queue_test(&self, webhook: WebhookId) -> Result<Delivery, StoreError> {
        let mut tx = self.pool.begin().await?;
        let id = sqlx::query_scalar!(
            "INSERT INTO deliveries (webhook_id, type) VALUES ($1, $2) RETURNING id",
            webhook.0,
            TEST_TYPE
        );
        let id = DeliveryId(id.fetch_one(&mut *tx).await?);
        notifications::wake_journal_readers(&mut tx).await?;
        tx.commit().await?;
        self.delivery(id).await
    }

    /// Queues a delivery again and resets its failure count. An attempt that is under way loses its
    /// claim, so that its result cannot end the delivery.
    pub async fn redeliver(&self, id: DeliveryId) -> Result<Delivery, StoreError> {
        let mut tx = self.pool.begin().await?;
        let done = sqlx::query!(
            "UPDATE deliveries SET state = 'pending', failures = 0, finished_at = NULL,
                 claims = claims + 1, next_attempt_at = clock_timestamp()
             WHERE id = $1",
            id.0
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(missing(id));
        }
        notifications::wake_journal_readers(&mut tx).await?;
        tx.commit().await?;
        self.delivery(id).await
    }

    /// The backlog of each webhook that no admin has disabled.
    pub async fn backlogs(&self) -> Result<Vec<Backlog>, StoreError> {
        let rows = sqlx::query!(
            "SELECT w.id, w.enabled, count(d.id) AS \"waiting!\",
                    coalesce(extract(epoch FROM clock_timestamp() - min(d.created_at)), 0)::float8
                        AS \"oldest_seconds!\"
             FROM webhooks w LEFT JOIN deliveries d ON d.webhook_id = w.id AND d.state = 'pending'
             WHERE w.disabled_because IS DISTINCT FROM 'asked' GROUP BY w.id"
        );
        let backlogs = rows.fetch_all(&self.pool).await?.into_iter().map(|r| Backlog {
            webhook: WebhookId(r.id),
            waiting: r.waiting,
            oldest_seconds: r.oldest_seconds,
            is_given_up: !r.enabled,
        });
        Ok(backlogs.collect())
    }
}
