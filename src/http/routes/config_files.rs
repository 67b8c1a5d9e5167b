//! The files that the nodes of a topology are started with.

use axum::Json;
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::files::{self, ConfigFile};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;

#[derive(Debug, Serialize, ToSchema)]
pub struct ConfigFiles {
    files: Vec<ConfigFile>,
}

/// A `redis.conf` for each data node and a `sentinel.conf` for each Sentinel, as the newest version
/// of the topology wants them. They hold no secrets, and say where those belong.
#[utoipa::path(get, path = "/v1/topologies/{name}/config-files", operation_id = "get_config_files", tag = "topologies",
    params(("name" = String, Path)),
    responses((status = 200, description = "The files.", body = ConfigFiles)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<ConfigFiles>, ApiError> {
    let mut stored = find_topology(&app, &caller, &name).await?;
    stored.wanted.spec = stored.wanted.spec.shown();
    let seen = last_seen(&app, stored.wanted.id).await?;
    Ok(Json(ConfigFiles { files: files::files_as_seen(&stored.wanted, &seen) }))
}
