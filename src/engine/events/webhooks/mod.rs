//! Delivers events to webhooks: at least once, and independently for each endpoint.
//!
//! An instance claims a delivery for longer than an attempt can take, so no two instances work on
//! it at once. If the instance dies, its claims expire and become due again. A hanging endpoint
//! blocks only its own attempts.

pub mod client;
mod cloud_event;
mod payload;
pub mod signature;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use self::cloud_event::Source;
use crate::clock;
use crate::domain::model::id::WebhookId;
use crate::domain::model::secret_key::SecretAccess;
use crate::domain::webhooks::delivery::{Attempt, Verdict, judge};
use crate::domain::webhooks::formats::Format;
use crate::engine::shared::Engine;
use crate::store::deliveries::ClaimedDelivery;
use crate::store::{STALLED_AFTER, StoreError, within};

/// Concurrent attempts per endpoint and instance.
const AT_ONCE: i64 = 8;
/// How long a claim lasts. An attempt not started within `BEGIN_WITHIN` is left to the next claim.
const CLAIMED_FOR: Duration = Duration::from_secs(40);
const BEGIN_WITHIN: Duration = Duration::from_secs(10);
/// Due deliveries are looked for at least this often, whether or not a notification came.
const TICK: Duration = Duration::from_secs(1);
/// Waiting deliveries are counted this often.
const MEASURE_EVERY: Duration = Duration::from_secs(5);

/// Delivers until shutdown, then waits for attempts in flight.
pub async fn run(engine: Arc<Engine>, stop: CancellationToken) {
    let mut wake = engine.notifications.follow_journal();
    let (done, mut ended) = mpsc::unbounded_channel();
    let mut under_way = AttemptCounts::default();
    let tasks = TaskTracker::new();
    while !stop.is_cancelled() {
        wake.mark_unchanged();
        let asked = Instant::now();
        let claimed = match engine.secret_access() {
            SecretAccess::LeftToOthers => Ok(vec![]),
            SecretAccess::Open | SecretAccess::Shut => {
                let busy = under_way.to_vec();
                within(STALLED_AFTER, engine.store.claim_deliveries(AT_ONCE, &busy, CLAIMED_FOR))
                    .await
            }
        };
        for claim in claimed.unwrap_or_else(no_claims) {
            under_way.begin(claim.webhook);
            let counted = CountedAttempt { webhook: claim.webhook, done: done.clone() };
            let engine = engine.clone();
            tasks.spawn(async move {
                let _counted = counted;
                attempt(&engine, claim, asked).await;
            });
        }
        tokio::select! {
            () = stop.cancelled() => {}
            _ = wake.changed() => {}
            () = tokio::time::sleep(TICK) => {}
            Some(webhook) = ended.recv() => under_way.end(webhook),
        }
        while let Ok(webhook) = ended.try_recv() {
            under_way.end(webhook);
        }
    }
    tasks.close();
    tasks.wait().await;
}

fn no_claims(error: StoreError) -> Vec<ClaimedDelivery> {
    tracing::warn!(error = &error as &dyn std::error::Error, "deliveries cannot be claimed");
    vec![]
}

/// How many attempts at each endpoint are under way in this process.
#[derive(Default)]
struct AttemptCounts(HashMap<WebhookId, i64>);

impl AttemptCounts {
    fn begin(&mut self, webhook: WebhookId) {
        *self.0.entry(webhook).or_default() += 1;
    }

    fn end(&mut self, webhook: WebhookId) {
        if let Some(count) = self.0.get_mut(&webhook) {
            *count -= 1;
            if *count == 0 {
                self.0.remove(&webhook);
            }
        }
    }

    fn to_vec(&self) -> Vec<(WebhookId, i64)> {
        self.0.iter().map(|(webhook, count)| (*webhook, *count)).collect()
    }
}

/// Signals the end of an attempt on drop, so a panic is covered too.
struct CountedAttempt {
    webhook: WebhookId,
    done: mpsc::UnboundedSender<WebhookId>,
}

impl Drop for CountedAttempt {
    fn drop(&mut self) {
        // The receiver may be gone at shutdown.
        let _ = self.done.send(self.webhook);
    }
}

/// Makes one attempt and records its outcome.
async fn attempt(engine: &Engine, claim: ClaimedDelivery, asked: Instant) {
    // If the process stalled, the claim may have expired.
    if asked.elapsed() > BEGIN_WITHIN {
        return;
    }
    let opened = engine
        .secret_keys
        .as_ref()
        .and_then(|keys| Some((claim.secrets(keys), claim.access(keys)?)));
    let (secrets, access) = opened.unwrap_or_default();
    let (at, began) = (clock::now(), Instant::now());
    let installation = match within(STALLED_AFTER, engine.store.installation()).await {
        Ok(id) => id,
        // The claim runs out, and another attempt follows.
        Err(error) => {
            tracing::warn!(error = &error as &dyn std::error::Error, "a delivery is put off");
            return;
        }
    };
    let source = Source { uri: &engine.event_source, installation };
    let event = payload::write(&claim, at, source, &engine.console_url, &access);
    let had_event = event.is_some();
    let response = match event {
        _ if secrets.is_empty() => Err(
            "its secret cannot be opened: REEVE_SECRET_KEY is not set, or not the one that sealed it"
                .to_owned(),
        ),
        None => Err("its event is no longer kept, or the plan that it is for does not run".to_owned()),
        Some(event) => {
            let signature = signature::sign(&secrets, &event.id, at, &event.body);
            let url = if claim.format == Format::Slack { &access } else { &claim.url };
engine.webhook_client.call(url, event, at, signature).await
        }
    };
    let took = began.elapsed();
    let (status, retry_after, error) = match response {
        Ok(response) => (Some(response.status), response.retry_after, response.fault()),
        Err(why) => (None, None, Some(why)),
    };
    // A plan that is resumed emits a new event.
    let verdict = match had_event {
        true => judge(status, retry_after, claim.failures, clock::jitter()),
        false => Verdict::GiveUp,
    };
    let duration_ms = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
    let attempt = Attempt { at, status, duration_ms, error };
    let outcome = if attempt.error.is_none() { "delivered" } else { "failed" };
    metrics::counter!("reeve_webhook_attempts_total", "outcome" => outcome).increment(1);
    metrics::histogram!("reeve_webhook_attempt_seconds").record(took.as_secs_f64());
    let was_called = had_event && !secrets.is_empty();
    let recording = engine.store.record_attempt(&claim, &attempt, verdict, was_called);
    if let Err(error) = within(STALLED_AFTER, recording).await {
        // The delivery is due again when its claim has run out.
        tracing::warn!(
            error = &error as &dyn std::error::Error,
            delivery = %claim.id,
            "what came of a delivery cannot be written"
        );
    }
}

/// Exports the number of pending deliveries. Only the eldest instance does this.
pub async fn measure_backlogs(engine: Arc<Engine>, stop: CancellationToken) {
    while !stop.is_cancelled() {
        if engine.is_eldest()
            && let Err(error) = within(STALLED_AFTER, measure(&engine)).await
        {
            tracing::warn!(
                error = &error as &dyn std::error::Error,
                "what waits for webhooks cannot be measured"
            );
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(MEASURE_EVERY) => {}
        }
    }
}

async fn measure(engine: &Engine) -> Result<(), StoreError> {
    for backlog in engine.store.backlogs().await? {
        let webhook = backlog.webhook.to_string();
        metrics::gauge!("reeve_webhook_disabled", "webhook" => webhook.clone())
            .set(f64::from(u8::from(backlog.is_given_up)));
        metrics::gauge!("reeve_webhook_waiting", "webhook" => webhook.clone())
            .set(backlog.waiting as f64);
        metrics::gauge!("reeve_webhook_oldest_seconds", "webhook" => webhook)
            .set(backlog.oldest_seconds);
    }
    Ok(())
}
