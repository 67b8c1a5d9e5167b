//! Comparisons of a copy with its source.

use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use uuid::Uuid;

use crate::clock;
use crate::domain::model::Refusal;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::idempotency::ClaimedId;
use crate::http::lookup::{find_topology, may_see_data_of};
use crate::http::prefer_wait::preferred_wait;
use crate::http::state::AppState;
use crate::http::views::source::ComparisonView;
use crate::store::copies::Comparison;

const LOOK_EVERY: Duration = Duration::from_millis(100);

async fn find(app: &AppState, caller: &Caller, id: Uuid) -> Result<Comparison, ApiError> {
    match app.engine.store.comparison(id).await? {
        Some(found) if may_see_data_of(app, caller, found.topology_id, found.asked_at).await? => {
            Ok(found)
        }
        Some(_) | None => Err(ApiError::not_found("comparison", id.to_string())),
    }
}

/// Compares all keys of a copy with its source. Each shard of the source makes a snapshot for that, and its writes are
/// applied only afterwards.
#[utoipa::path(post, path = "/v1/topologies/{name}/comparisons", operation_id = "compare_with_source", tag = "topologies",
    params(("name" = String, Path), ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for its end.")),
    responses((status = 202, description = "The comparison.", body = ComparisonView, headers(("Location" = String)))))]
pub async fn begin(
    State(app): State<AppState>,
    caller: Caller,
    ClaimedId(new_id): ClaimedId,
    Path(name): Path<String>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let (stored, id) =
        (find_topology(&app, &caller, &name).await?, new_id.unwrap_or_else(clock::new_id));
    if !app.engine.store.add_comparison(id, stored.wanted.id).await? {
        return Err(Refusal::Unsupported(
            "this topology is no copy: only one with a `source` is compared".to_owned(),
        )
        .into());
    }
    let (until, mut comparison) =
        (Instant::now() + preferred_wait(&headers), find(&app, &caller, id).await?);
    while comparison.finished_at.is_none() && Instant::now() < until && !app.stop.is_cancelled() {
        tokio::time::sleep(LOOK_EVERY).await;
        comparison = find(&app, &caller, id).await.unwrap_or(comparison);
    }
    let location = format!("/v1/comparisons/{id}");
    Ok((
        StatusCode::ACCEPTED,
        [(header::LOCATION, location)],
        Json(ComparisonView::from(comparison)),
    )
        .into_response())
}

/// One comparison. The newest twenty of a topology are kept.
#[utoipa::path(get, path = "/v1/comparisons/{id}", operation_id = "get_comparison", tag = "topologies", params(("id" = Uuid, Path)),
    responses((status = 200, description = "The comparison.", body = ComparisonView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<ComparisonView>, ApiError> {
    Ok(Json(find(&app, &caller, id).await?.into()))
}
