//! For the operation of Reeve itself: health, readiness, metrics.

use axum::Json;
use axum::extract::State;
use axum::http::request::Parts;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::model::secret_key::SecretAccess;
use crate::http::access::Caller;
use crate::http::auth::{bearer, digest};
use crate::http::error::{ApiError, Problem};
use crate::http::state::AppState;

#[derive(Debug, Serialize, ToSchema)]
pub struct Status {
    /// `ok`.
    status: &'static str,
}

/// Whether the process lives. It asks nobody, so an outage of the database does not restart it.
#[utoipa::path(get, path = "/healthz", operation_id = "healthz", tag = "operations", security(()),
    responses((status = 200, description = "It lives.", body = Status)))]
pub async fn healthz() -> Json<Status> {
    Json(Status { status: "ok" })
}

/// Whether requests can be served: the database answers and is migrated, and this instance can open the
/// stored secrets, or no other one can.
#[utoipa::path(get, path = "/readyz", operation_id = "readyz", tag = "operations", security(()),
    responses((status = 200, description = "It is ready.", body = Status),
              (status = 503, description = "It is not.", body = Problem, content_type = "application/problem+json")))]
pub async fn readyz(State(app): State<AppState>) -> Result<Json<Status>, ApiError> {
    let away = |detail: &str| ApiError::new("database_unavailable", detail);
    match app.engine.store.ready().await {
        Ok(true) if app.engine.secret_access() == SecretAccess::LeftToOthers => {
            let detail = "REEVE_SECRET_KEY is not the one that the stored secrets are sealed with; another instance has it";
            Err(ApiError::new("secret_key_missing", detail)
                .with_status(StatusCode::SERVICE_UNAVAILABLE))
        }
        Ok(true) => Ok(Json(Status { status: "ok" })),
        Ok(false) => Err(away("the database lacks migrations; run `reeve migrate`")),
        Err(error) => {
            tracing::warn!(error = &error as &dyn std::error::Error, "not ready");
            Err(away("the database does not answer"))
        }
    }
}

/// Metrics in Prometheus's text format. They need the token of `REEVE_METRICS_TOKEN` or any other, unless
/// `REEVE_METRICS_OPEN` is set. To a token with limits they show only the topologies that it covers.
#[utoipa::path(get, path = "/metrics", operation_id = "metrics", tag = "operations", security(()),
    responses((status = 200, description = "Metrics.", body = String, content_type = "text/plain")))]
pub async fn metrics(
    State(app): State<AppState>,
    request: Parts,
) -> Result<impl IntoResponse, ApiError> {
    let given = bearer(&request).map(digest);
    let is_scraper =
        app.metrics_token.is_some() && given.as_deref() == app.metrics_token.as_deref();
    let covered = match given {
        Some(_) if !is_scraper => match Caller::of(&request, &app.engine).await {
            Ok(caller) => caller.covered,
            Err(error) if !app.metrics_open => return Err(error),
            Err(_) => None,
        },
        None if !app.metrics_open => {
            return Err(ApiError::new(
                "unauthorized",
                "send Authorization: Bearer with an API token or that of REEVE_METRICS_TOKEN, or set REEVE_METRICS_OPEN=true",
            ));
        }
        Some(_) | None => None,
    };
    let mut text = app.metrics.render();
    if let Some(covered) = covered {
        let shown = |line: &&str| {
            let topology =
                line.split_once("topology=\"").and_then(|(_, rest)| rest.split_once('"'));
            topology.is_none_or(|(name, _)| covered.covers_name(name))
        };
        text = text.lines().filter(shown).flat_map(|line| [line, "\n"]).collect();
    }
    Ok(([(header::CONTENT_TYPE, "text/plain; version=0.0.4")], text))
}
