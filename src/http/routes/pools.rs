//! Pools: registered nodes from which topologies are filled by size.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use crate::domain::model::{Address, FieldError, Refusal};
use crate::domain::pools::{Pool, Standing, overlay};
use crate::engine::requests::error::RequestError;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Body, Path, invalid};
use crate::http::intents::read_spec;
use crate::http::state::AppState;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Pool)]
pub struct PoolView {
    #[serde(flatten)]
    pool: Pool,
    /// The greatest `maxmemory` that one of its free nodes can have.
    largest_free_bytes: u64,
    /// Whether it has fewer free nodes than `min_free`.
    low: bool,
    zones: Vec<PoolZone>,
    /// The nodes that are held or unfit. Only admins without limits see them.
    unavailable: Vec<UnavailableNode>,
}

/// How many nodes a pool has in one zone.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct PoolZone {
    zone: String,
    free: usize,
    used: usize,
    /// Given back, and not clean yet.
    returning: usize,
    /// Kept out until an admin releases them.
    held: usize,
    /// Not blank, silent, or under maintenance.
    unfit: usize,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct UnavailableNode {
    address: Address,
    held: bool,
    why: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct PoolList {
    items: Vec<PoolView>,
    /// Always null.
    next_cursor: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReleaseNode {
    address: Address,
}

async fn view(app: &AppState, caller: &Caller, pool: Pool) -> Result<PoolView, ApiError> {
    let (mut zones, mut unavailable) = (BTreeMap::<String, PoolZone>::new(), Vec::new());
    let mut largest_free_bytes = 0;
    for node in app.engine.store.stock(&pool).await? {
        let (zone, address) = (zones.entry(node.place.zone).or_default(), node.place.address);
        match node.standing {
            Standing::Free => {
                zone.free += 1;
                largest_free_bytes = largest_free_bytes.max(node.capacity);
            }
            Standing::Used => zone.used += 1,
            Standing::Returning => zone.returning += 1,
            Standing::Unfit(why) => {
                zone.unfit += 1;
                unavailable.push(UnavailableNode { address, held: false, why: why.to_owned() });
            }
            Standing::Held(why) => {
                zone.held += 1;
                unavailable.push(UnavailableNode { address, held: true, why });
            }
        }
    }
    if caller.is_below_admin() {
        unavailable.clear();
    }
    let low = zones.values().map(|zone| zone.free).sum::<usize>() < pool.min_free();
    let zones = zones.into_iter().map(|(zone, counts)| PoolZone { zone, ..counts }).collect();
    Ok(PoolView { pool, largest_free_bytes, low, zones, unavailable })
}

/// Refuses a pool from which no order could succeed.
async fn check(app: &AppState, pool: &Pool) -> Result<(), ApiError> {
    let faults = pool.faults();
    if !faults.is_empty() {
        return Err(Refusal::Invalid(faults).into());
    }
    let mut sample = json!({ "mode": "replication", "replicas": 0, "nodes": [] });
    overlay(&mut sample, &json!(pool.defaults));
    read_spec(sample, "/defaults").map_err(invalid)?;
    if app.engine.secret_keys.is_none() {
        return Err(RequestError::NoSecretKey.into());
    }
    let Some(names) = &pool.credentials else { return Ok(()) };
    let logins = app.engine.named_logins(names, None).await;
    logins.map(drop).map_err(|error| match error.is_lasting() {
        true => invalid(FieldError::new("/credentials", error.to_string())),
        false => RequestError::from(error).into(),
    })
}

/// Pools, by name.
#[utoipa::path(get, path = "/v1/pools", operation_id = "list_pools", tag = "pools",
    responses((status = 200, description = "All pools.", body = PoolList)))]
pub async fn list(State(app): State<AppState>, caller: Caller) -> Result<Json<PoolList>, ApiError> {
    let mut items = Vec::new();
    for pool in app.engine.store.node_pools().await? {
        items.push(view(&app, &caller, pool).await?);
    }
    Ok(Json(PoolList { items, next_cursor: None }))
}

/// Makes a pool of the registered nodes that have its labels, now or later. No node is changed.
#[utoipa::path(post, path = "/v1/pools", operation_id = "create_pool", tag = "pools", request_body = Pool,
    responses((status = 201, description = "The pool.", body = PoolView, headers(("Location" = String)))))]
pub async fn create(
    State(app): State<AppState>,
    caller: Caller,
    Body(pool): Body<Pool>,
) -> Result<Response, ApiError> {
    check(&app, &pool).await?;
    app.engine.store.add_pool(&pool).await?;
    let location = [(header::LOCATION, format!("/v1/pools/{}", pool.name))];
    Ok((StatusCode::CREATED, location, Json(view(&app, &caller, pool).await?)).into_response())
}

/// One pool.
#[utoipa::path(get, path = "/v1/pools/{name}", operation_id = "get_pool", tag = "pools",
    params(("name" = String, Path)), responses((status = 200, description = "The pool.", body = PoolView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<PoolView>, ApiError> {
    let pool = app.engine.store.node_pool(&name).await?;
    Ok(Json(view(&app, &caller, pool).await?))
}

/// Replaces a pool's definition. Its topologies stay as they are.
#[utoipa::path(put, path = "/v1/pools/{name}", operation_id = "replace_pool", tag = "pools",
    params(("name" = String, Path)), request_body = Pool,
    responses((status = 200, description = "The pool.", body = PoolView)))]
pub async fn replace(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Body(pool): Body<Pool>,
) -> Result<Json<PoolView>, ApiError> {
    if pool.name != app.engine.store.node_pool(&name).await?.name {
        return Err(invalid(FieldError::new("/name", "a pool keeps its name")));
    }
    check(&app, &pool).await?;
    app.engine.store.replace_pool(&pool).await?;
    Ok(Json(view(&app, &caller, pool).await?))
}

/// Forgets a pool that has all its nodes back. They stay registered.
#[utoipa::path(delete, path = "/v1/pools/{name}", operation_id = "delete_pool", tag = "pools",
    params(("name" = String, Path)), responses((status = 204, description = "It is forgotten.")))]
pub async fn delete(
    State(app): State<AppState>,
    _caller: Caller,
    Path(name): Path<String>,
) -> Result<StatusCode, ApiError> {
    let pool = app.engine.store.node_pool(&name).await?;
    app.engine.store.delete_pool(&pool.name).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lets a held node back into its pool. If a topology had it, it is emptied first, and no copy is kept.
#[utoipa::path(post, path = "/v1/pools/{name}/release", operation_id = "release_pool_node", tag = "pools",
    params(("name" = String, Path)), request_body = ReleaseNode,
    responses((status = 200, description = "The pool.", body = PoolView)))]
pub async fn release(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<ReleaseNode>,
) -> Result<Json<PoolView>, ApiError> {
    let pool = app.engine.store.node_pool(&name).await?;
    app.engine.store.clear_held_node(&pool.name, &body.address).await?;
    Ok(Json(view(&app, &caller, pool).await?))
}
