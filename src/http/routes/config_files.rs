//! The files that the nodes of a topology are started with.

use axum::Json;
use axum::extract::State;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::domain::files::{self, ConfigFile};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Path, Query};
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;

#[derive(Debug, Serialize, ToSchema)]
pub struct ConfigFiles {
    files: Vec<ConfigFile>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct GetConfigFiles {
    /// Whether files for nodes on several hosts may lack a password.
    #[serde(default)]
    without_password: bool,
}

/// A `redis.conf` for each data node and a `sentinel.conf` for each Sentinel, as the newest version
/// of the topology wants them. They hold no secrets, and say where those belong.
#[utoipa::path(get, path = "/v1/topologies/{name}/config-files", operation_id = "get_config_files", tag = "topologies",
    params(("name" = String, Path), GetConfigFiles),
    responses((status = 200, description = "The files.", body = ConfigFiles)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<GetConfigFiles>,
) -> Result<Json<ConfigFiles>, ApiError> {
    let mut stored = find_topology(&app, &caller, &name).await?;
    if files::are_open_to_strangers(&stored.wanted.spec) && !query.without_password {
        let why = "these files would let whoever reaches a node do anything there: name a credential in spec.credentials.admin, or add ?without_password=true";
        return Err(ApiError::new("invalid_parameter", why));
    }
    stored.wanted.spec = stored.wanted.spec.shown();
    let seen = last_seen(&app, stored.wanted.id).await?;
    Ok(Json(ConfigFiles { files: files::files_as_seen(&stored.wanted, &seen) }))
}
