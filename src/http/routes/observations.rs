//! What was seen of a topology's nodes.

use std::borrow::Cow;

use axum::Json;
use axum::extract::State;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::domain::observed::observation::Observation;
use crate::domain::observed::shard_state::{ShardState, ShardStatus};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Path, Query};
use crate::http::lookup::find_topology;
use crate::http::moment::Moment;
use crate::http::state::AppState;

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct At {
    /// A time in the past, such as `2026-12-22T04:00:00Z` or `-10m`; now when left out.
    #[param(value_type = Option<DateTime<Utc>>)]
    at: Option<Moment>,
}

/// What was seen, and when.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ObservationAt)]
pub struct ObservationView {
    observed_at: DateTime<Utc>,
    /// The version that was wanted then (`GET …/versions/{n}`).
    version: i32,
    /// What follows from it for each shard of that version.
    shards: Vec<ShardStatus>,
    #[serde(flatten)]
    observation: Observation,
}

/// What was seen of every node, now or at a time in the past week.
#[utoipa::path(get, path = "/v1/topologies/{name}/observation", operation_id = "get_observation", tag = "topologies",
    params(("name" = String, Path), At),
    responses((status = 200, description = "The observation.", body = ObservationView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<At>,
) -> Result<Json<ObservationView>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let (store, id, at) = (&app.engine.store, stored.wanted.id, query.at.map(|moment| moment.at));
    let unknown = || ApiError::not_found("observation", format!("{name} at that time"));
    let (observed_at, observation) = store.observation(id, at).await?.ok_or_else(unknown)?;
    let then = match at {
        Some(at) => store.version_at(id, &name, at).await?,
        None => None,
    };
    let (version, layout) = match then.filter(|then| then.wanted.version != stored.wanted.version) {
        Some(then) => (then.wanted.version, Cow::Owned(then.wanted.layout)),
        None => (stored.wanted.version, stored.standing(&observation)),
    };
    let shards = ShardState::all(&layout, &observation).iter().map(ShardState::status).collect();
    Ok(Json(ObservationView { observed_at, version, shards, observation }))
}
