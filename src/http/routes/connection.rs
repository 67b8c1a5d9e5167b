//! How applications connect.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::files::client_lines::ClientLines;
use crate::domain::model::{Address, Mode};
use crate::domain::observed::ShardState;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;

/// How applications connect. It has no password.
#[derive(Debug, Serialize, ToSchema)]
pub struct Connection {
    mode: Mode,
    /// Of the present primary, or one of a cluster's. Null while there is none.
    url: Option<String>,
    /// What clients begin with: the Sentinels, all members of a cluster, or else the present primary.
    addresses: Vec<Address>,
    /// The name to ask Sentinels for, or Reeve where it answers as they do.
    #[serde(skip_serializing_if = "Option::is_none")]
    master_name: Option<String>,
    tls: bool,
    /// Lines to paste, by client. They take the login from `REDIS_USER` and `REDIS_PASSWORD`.
    examples: BTreeMap<String, String>,
}

/// How applications connect, from what was last seen.
#[utoipa::path(get, path = "/v1/topologies/{name}/connection", operation_id = "get_connection", tag = "users",
    params(("name" = String, Path)),
    responses((status = 200, description = "The connection.", body = Connection)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<Connection>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let seen = last_seen(&app, stored.wanted.id).await?;
    let (spec, layout) = (&stored.wanted.spec, &*stored.standing(&seen));
    let (mode, tls) = (spec.mode(), spec.tls().is_some());
    let for_clients = |node: &Address| seen.client_address(node, tls);
    let shards = ShardState::all(layout, &seen);
    let primary = shards.iter().find_map(|state| state.primary_for_clients(&seen)).map(for_clients);
    let addresses: Vec<Address> = match mode {
        Mode::Replication => primary.iter().cloned().collect(),
        Mode::Sentinel => layout.sentinels().to_vec(),
        Mode::Cluster => layout.members().into_iter().map(for_clients).collect(),
    };
    let master_name = spec.master_name().unwrap_or(&name);
    let lines = |primary| ClientLines { mode, tls, primary, addresses: &addresses, master_name };
    let lines = primary.as_ref().map(lines);
    Ok(Json(Connection {
        url: lines.as_ref().map(ClientLines::url),
        examples: lines.as_ref().map(ClientLines::by_client).unwrap_or_default(),
        master_name: (mode != Mode::Cluster).then(|| master_name.to_owned()),
        mode,
        addresses,
        tls,
    }))
}
