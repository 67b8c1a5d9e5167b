//! Answers about a backup that is being taken or verified: after a wait, or as a stream.

use std::convert::Infallible;
use std::time::{Duration, Instant};

use axum::Json;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::sse::Event as Message;
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};

use super::access::Caller;
use super::error::ApiError;
use super::prefer_wait::preferred_wait;
use super::sse;
use super::state::AppState;
use super::views::backup::BackupView;
use crate::domain::model::BackupId;
use crate::domain::model::backup::BackupState;
use crate::store::backups::StoredBackup;

const LOOK_EVERY: Duration = Duration::from_millis(100);

fn is_at_work(stored: &StoredBackup) -> bool {
    stored.backup.state == BackupState::Running || stored.has_worker
}

#[must_use]
pub fn located(status: StatusCode, stored: StoredBackup) -> Response {
    let location = format!("/v1/backups/{}", stored.backup.id);
    (status, [(header::LOCATION, location)], Json(BackupView::from(stored))).into_response()
}

/// Waits for the end of the work as long as `Prefer` asks.
pub async fn accepted(
    app: &AppState,
    id: BackupId,
    headers: &HeaderMap,
) -> Result<Response, ApiError> {
    let (until, store) = (Instant::now() + preferred_wait(headers), &app.engine.store);
    let mut stored = store.backup(id, None).await?;
    while is_at_work(&stored) && Instant::now() < until && !app.stop.is_cancelled() {
        tokio::time::sleep(LOOK_EVERY).await;
        stored = store.backup(id, None).await.unwrap_or(stored);
    }
    Ok(located(StatusCode::ACCEPTED, stored))
}

/// The last message has the id 1. A client that comes back with that gets 204, so that browsers stop reconnecting.
#[must_use]
pub fn stream(
    app: AppState,
    caller: &Caller,
    stored: &StoredBackup,
    known: Option<i64>,
) -> Response {
    if known == Some(1) && !is_at_work(stored) {
        return StatusCode::NO_CONTENT.into_response();
    }
    let (id, session) = (
        stored.backup.id,
        app.engine.stream_sessions.open(caller.token.id, caller.covered.as_ref()),
    );
    sse::send(futures::stream::unfold(Some((app, session, Value::Null)), move |state| async move {
        let (app, session, last) = state?;
        while !app.stop.is_cancelled() && !session.ended.is_cancelled() {
            match app.engine.store.backup(id, None).await.map_err(ApiError::from) {
                Ok(stored) => {
                    let (goes_on, mut shown) =
                        (is_at_work(&stored), json!(BackupView::from(stored)));
                    shown["type"] = json!("backup");
                    if shown != last {
                        let message = Message::default()
                            .event("backup")
                            .id(if goes_on { "0" } else { "1" })
                            .data(shown.to_string());
                        return Some((
                            Ok::<_, Infallible>(message),
                            goes_on.then_some((app, session, shown)),
                        ));
                    }
                }
                Err(error) if error.is_server_fault() => {}
                Err(_) => break,
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
        None
    }))
}
