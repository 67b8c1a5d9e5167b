//! The configuration of an HAProxy in front of a topology.

use std::net::{IpAddr, Ipv4Addr};

use axum::Json;
use axum::extract::State;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::domain::files::{self, ConfigFile, HaproxyOptions};
use crate::domain::model::node::Address;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Path, Query};
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;

const DEFAULT_PORT: u16 = 6379;

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct GetHaproxyFile {
    /// The IP address on which HAProxy takes clients. Default: `127.0.0.1`.
    #[param(value_type = Option<String>)]
    bind: Option<IpAddr>,
    /// The port for writes. The next one is for reads, and HAProxy uses the one after that itself, on `127.0.0.1`.
    /// Default: 6379.
    #[param(minimum = 1, maximum = 65533)]
    port: Option<u16>,
    /// Where HAProxy reaches Reeve's discovery port, as `host:port` with commas between several. Default: what the running
    /// instances announce.
    discovery: Option<String>,
}

/// A `haproxy.cfg` that gives clients one address for writes and one for reads, in the modes `replication` and
/// `sentinel`. It holds no secrets, and says where those belong.
#[utoipa::path(get, path = "/v1/topologies/{name}/haproxy", operation_id = "get_haproxy_file", tag = "topologies",
    params(("name" = String, Path), GetHaproxyFile),
    responses((status = 200, description = "The file.", body = ConfigFile)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<GetHaproxyFile>,
) -> Result<Json<ConfigFile>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    if stored.wanted.layout.single_shard().is_none() {
        return Err(invalid(format!(
            "`{name}` has no single primary: HAProxy serves the modes replication and sentinel, and a cluster needs a cluster client"
        )));
    }
    let write_port = query.port.unwrap_or(DEFAULT_PORT);
    let Some(agent_port) = write_port.checked_add(2).filter(|_| write_port > 0) else {
        return Err(invalid("port: give 1 to 65533, since the next two are used too"));
    };
    let options = HaproxyOptions {
        bind: query.bind.unwrap_or(Ipv4Addr::LOCALHOST.into()),
        write_port,
        read_port: write_port + 1,
        agent_port,
        instances: instances(&app, query.discovery.as_deref()).await?,
        instances_speak_tls: app.discovery_speaks_tls,
    };
    let seen = last_seen(&app, stored.wanted.id).await?;
    let standing = stored.standing(&seen);
    Ok(Json(files::haproxy(&stored.wanted, &standing.members(), &seen, &options)))
}

async fn instances(app: &AppState, named: Option<&str>) -> Result<Vec<Address>, ApiError> {
    let mut instances = match named {
        Some(named) => {
            let addresses = named.split(',').map(|address| address.trim().parse::<Address>());
            let addresses: Result<Vec<_>, _> = addresses.collect();
            addresses.map_err(|error| invalid(format!("discovery: {error}")))?
        }
        None => app.engine.store.discovery_ports().await?,
    };
    instances.sort();
    instances.dedup();
    if instances.is_empty() {
        return Err(invalid(
            "HAProxy asks Reeve's discovery port, and no instance announces one: set REEVE_DISCOVERY_LISTEN and REEVE_DISCOVERY_ANNOUNCE, or give its address as `discovery`",
        ));
    }
    Ok(instances)
}

fn invalid(why: impl Into<String>) -> ApiError {
    ApiError::new("invalid_parameter", why.into())
}
