//! `Prefer: wait=N` (RFC 7240): the answer to a request that starts a plan comes when the plan has
//! ended, or after N seconds.
//!
//! This is middleware around all routes, and around `idempotency.rs` as well. So the first answer
//! is kept before the wait begins, and a repeat of the request waits, too.

use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use tokio::sync::broadcast;

use super::access::Caller;
use super::error::ApiError;
use super::lookup::find_plan;
use super::plan_answers::{StartedPlan, show};
use super::state::AppState;
use super::views::plan::PlanView;
use crate::domain::model::event::EventType;
use crate::domain::model::id::PlanId;
use crate::domain::model::plan::PlanState;
use crate::domain::plan_record::Plan;
use crate::engine::events::journal_tail::TailMessage;

const LONGEST: Duration = Duration::from_secs(60);

/// Middleware: holds the answer back until the plan that it shows has ended, if the request asks
/// for that.
pub async fn wait_for_plan(State(app): State<AppState>, request: Request, next: Next) -> Response {
    let most = preferred_wait(request.headers());
    if most.is_zero() {
        return next.run(request).await;
    }
    let (parts, body) = request.into_parts();
    let response = next.run(Request::from_parts(parts.clone(), body)).await;
    let Some(StartedPlan(plan)) = response.extensions().get().copied() else { return response };
    match after_wait(&app, &parts, plan, most).await {
        Ok(plan) => {
            let (mut parts, _) = response.into_parts();
            parts.headers.remove(header::CONTENT_LENGTH);
            Response::from_parts(parts, Json(plan).into_response().into_body())
        }
        // The plan is stored and runs regardless. If it cannot be read now, return the original
        // response.
        Err(_) => response,
    }
}

/// How long the request wants to wait.
pub fn preferred_wait(headers: &HeaderMap) -> Duration {
    let seconds = headers
        .get_all("prefer")
        .iter()
        .filter_map(|v| v.to_str().ok())
        .flat_map(|v| v.split([',', ';']))
        .find_map(|p| {
            let (name, value) = p.split_once('=')?;
            let value = value.trim().trim_matches('"').parse::<u64>().ok()?;
            name.trim().eq_ignore_ascii_case("wait").then_some(value)
        });
    Duration::from_secs(seconds.unwrap_or(0)).min(LONGEST)
}

async fn after_wait(
    app: &AppState,
    request: &Parts,
    plan: PlanId,
    most: Duration,
) -> Result<PlanView, ApiError> {
    let caller = Caller::of(request, &app.engine).await?;
    shown_at_end(app, find_plan(app, &caller, plan.0).await?, most).await
}

/// The plan when it has ended, or after the time `most`.
pub async fn shown_at_end(
    app: &AppState,
    mut plan: Plan,
    most: Duration,
) -> Result<PlanView, ApiError> {
    let until = Instant::now() + most;
    // Subscribe before reading the plan, so that its end is not missed.
    let mut tail = app.engine.journal_tail.follow();
    plan = app.engine.store.plan(plan.id).await?;
    while !plan.state.is_final() && plan.state != PlanState::Proposed && Instant::now() < until {
        let left = until.saturating_duration_since(Instant::now()).min(Duration::from_secs(1));
        tokio::select! {
            () = app.stop.cancelled() => break,
            () = end_of(plan.id, &mut tail) => {}
            () = tokio::time::sleep(left) => {}
        }
        match app.engine.store.plan(plan.id).await {
            // The plan survives a brief database outage, so keep waiting.
            Err(error) if error.is_outage() || error.is_busy() => {}
            read => plan = read?,
        }
    }
    show(app, plan).await
}

/// Returns on the plan's final event, or when the receiver lags or closes.
async fn end_of(plan: PlanId, tail: &mut broadcast::Receiver<TailMessage>) {
    while let Ok(told) = tail.recv().await {
        if let TailMessage::Event(line) = told
            && line.event.plan == Some(plan)
            && EventType::parse(&line.event.kind).is_some_and(EventType::ends_plan)
        {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_is_read_from_any_place_in_the_header() {
        let read = |value: &str| {
            let mut headers = HeaderMap::new();
            headers.insert("prefer", value.parse().unwrap());
            preferred_wait(&headers).as_secs()
        };
        assert_eq!(["wait=5", "respond-async, wait=7", "wait=600"].map(read), [5, 7, 60]);
        assert_eq!(["wait=\"10\"", "Wait = 3"].map(read), [10, 3]);
        assert_eq!(["wait", "wait=soon", "return=minimal"].map(read), [0, 0, 0]);
    }
}
