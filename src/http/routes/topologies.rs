//! Topologies: creating, listing, changing and deleting them.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::de::{self, IntoDeserializer};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};

use crate::domain::model::name::why_no_topology_name;
use crate::domain::model::node::{Labels, fault_of_labels};
use crate::domain::model::refusal::FieldError;
use crate::domain::model::spec::Spec;
use crate::domain::observed::topology_state::Phase;

use crate::engine::requests::create::CreateRequest;
use crate::http::access::Caller;
use crate::http::approvals::{refuse_approval_label_removal, refuse_unapproved_start};
use crate::http::error::ApiError;
use crate::http::extract::{Body, IfMatch, Path, Precondition, Query, invalid, labels_in, stale};
use crate::http::lookup::find_topology;
use crate::http::pagination::Page;
use crate::http::plan_answers::started;
use crate::http::plan_options::PlanOptionsBody;
use crate::http::pool_orders::{self, replace_spec};
use crate::http::state::AppState;
use crate::http::views::plan::PlanView;
use crate::http::views::preview::PreviewView;
use crate::http::views::topology::TopologyView;
use crate::store::topologies::{StoredTopology, TopologyFilter};

const STANDBYS_STOP_WITHIN: Duration = Duration::from_secs(5);
const POLL_STANDBYS_EVERY: Duration = Duration::from_millis(100);

#[derive(Debug, Serialize, ToSchema)]
pub struct TopologyList {
    items: Vec<TopologyView>,
    next_cursor: Option<String>,
}

/// A topology that is wanted.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateTopology {
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$", example = "orders")]
    name: String,
    #[serde(default)]
    labels: BTreeMap<String, String>,
    // It is read by `read_spec`, which knows the place of an error.
    #[schema(value_type = Spec)]
    spec: Value,
    /// Whether nodes that hold keys, or remains of a cluster, may be emptied. Each is a hazard that
    /// has to be accepted by its id, `flush:<address>`.
    #[serde(default)]
    reset_nodes: bool,
    #[serde(default)]
    plan: PlanOptionsBody,
}

/// Another spec for a topology, whole.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplaceTopology {
    #[schema(value_type = Spec)]
    spec: Value,
    #[serde(default)]
    plan: PlanOptionsBody,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RelabelTopology {
    labels: BTreeMap<String, String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListTopologies {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
    /// Only topologies in one of these phases, with commas between them.
    #[param(example = "down,degraded")]
    phase: Option<String>,
    /// Only topologies with all of these labels, with commas between them.
    #[param(example = "team=shop")]
    label: Option<String>,
}

impl ListTopologies {
    fn phases(&self) -> Result<Vec<String>, ApiError> {
        let known = |name: &str| {
            Phase::deserialize(name.into_deserializer()) as Result<Phase, de::value::Error>
        };
        let phase = |name: &str| match known(name) {
            Ok(phase) => Ok(phase.as_str().to_owned()),
            Err(error) => Err(ApiError::new("invalid_parameter", format!("phase: {error}"))),
        };
        let named = self.phase.iter().flat_map(|all| all.split(',')).map(str::trim);
        named.filter(|name| !name.is_empty()).map(phase).collect()
    }
}

/// One page of topologies with how they are doing, and the cursor of the next one.
pub async fn page_of(
    app: &AppState,
    caller: &Caller,
    query: &ListTopologies,
) -> Result<(Vec<TopologyView>, Option<String>), ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let filter = TopologyFilter {
        after: page.after.clone(),
        visible: caller.visible_topologies(),
        phases: query.phases()?,
        labels: labels_in(query.label.as_deref())?,
    };
    let mut stored = app.engine.store.topologies(&filter, page.fetch()).await?;
    let next_cursor = page.cut(&mut stored, |t| t.wanted.name.clone());
    Ok((TopologyView::of_each(app, stored).await?, next_cursor))
}

async fn request(
    app: &AppState,
    body: CreateTopology,
    caller: &Caller,
) -> Result<CreateRequest, ApiError> {
    if let Some(why) = why_no_topology_name(&body.name) {
        return Err(invalid(FieldError::new("/name", why)));
    }
    refuse_large_labels(&body.labels, &Labels::new())?;
    let spec = pool_orders::read_first_spec(app, body.spec).await?;
    let chosen_tls = spec.tls().filter(|_| spec.pool().is_none());
    caller.require_may_create(&body.name, &body.labels, spec.credentials(), chosen_tls)?;
    caller.require_may_give_users(&[], &spec, Some("/spec"))?;
    Ok(CreateRequest {
        name: body.name,
        labels: body.labels,
        spec,
        reset_nodes: body.reset_nodes,
        options: body.plan.read(caller)?,
    })
}

fn refuse_large_labels(new: &Labels, before: &Labels) -> Result<(), ApiError> {
    match fault_of_labels(new, before) {
        Some(fault) => Err(invalid(FieldError::new("/labels", fault))),
        None => Ok(()),
    }
}

/// Topologies, by name.
#[utoipa::path(get, path = "/v1/topologies", operation_id = "list_topologies", tag = "topologies",
    params(ListTopologies), responses((status = 200, description = "A page of topologies.", body = TopologyList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListTopologies>,
) -> Result<Json<TopologyList>, ApiError> {
    let (items, next_cursor) = page_of(&app, &caller, &query).await?;
    Ok(Json(TopologyList { items, next_cursor }))
}

/// Makes a new topology on its nodes. The answer is the plan that does it.
#[utoipa::path(post, path = "/v1/topologies", operation_id = "create_topology", tag = "topologies",
    params(("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for the plan's end.")),
    request_body = CreateTopology,
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn create(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<CreateTopology>,
) -> Result<Response, ApiError> {
    let request = request(&app, body, &caller).await?;
    let plan = Box::pin(pool_orders::create(&app, request, caller.name())).await?;
    started(&app, plan).await
}

/// What creating a topology would do: steps, exact commands, hazards. Nothing is stored, no node is
/// changed.
#[utoipa::path(post, path = "/v1/topologies/preview", operation_id = "preview_topology", tag = "topologies",
    request_body = CreateTopology, responses((status = 200, description = "The forecast.", body = PreviewView)))]
pub async fn preview(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<CreateTopology>,
) -> Result<Json<PreviewView>, ApiError> {
    let mut request = request(&app, body, &caller).await?;
    if request.spec.pool().is_some() {
        request.spec =
            pool_orders::previewed(&app, &request.name, &request.labels, request.spec).await?;
        pool_orders::leave_nodes_to_pool(&mut request.options, &request.spec);
    }
    let preview = app.engine.preview_create(&request).await?;
    Ok(Json(PreviewView::new(&request.name, preview)))
}

/// One topology.
#[utoipa::path(get, path = "/v1/topologies/{name}", operation_id = "get_topology", tag = "topologies",
    params(("name" = String, Path)),
    responses((status = 200, description = "The topology.", body = TopologyView, headers(("ETag" = String)))))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Response, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    tagged(&app, stored).await
}

/// The topology with its ETag.
async fn tagged(app: &AppState, stored: StoredTopology) -> Result<Response, ApiError> {
    let etag = [(header::ETAG, IfMatch::etag(stored.wanted.version, stored.revision))];
    Ok((etag, Json(TopologyView::of(app, stored).await?)).into_response())
}

/// Replaces the whole spec. The answer is the plan that makes the nodes as it says; what `GET` gave makes a
/// plan without steps. Of the modes, only `replication` and `sentinel` can take each other's place.
#[utoipa::path(put, path = "/v1/topologies/{name}", operation_id = "replace_topology", tag = "topologies",
    params(("name" = String, Path), ("If-Match" = String, Header, description = "The ETag of what was read."),
           ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for the plan's end.")),
    request_body = ReplaceTopology,
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn replace(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    precondition: Precondition,
    Body(body): Body<ReplaceTopology>,
) -> Result<Response, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let spec = pool_orders::read_next_spec(&app, &stored, body.spec).await?;
    let options = body.plan.read(&caller)?;
    caller.require_same_credentials(&stored.wanted.spec, &spec)?;
    caller.require_may_give_users(stored.wanted.spec.users(), &spec, Some("/spec"))?;
    pool_orders::refuse_named_nodes(&app, &stored, &replace_spec(spec.clone())).await?;
    let intent =
        replace_spec(pool_orders::previewed(&app, &name, &stored.labels, spec.clone()).await?);
    // A spec that makes no sense is refused first, since no repetition of the request could change
    // that.
    intent.refuse_impossible(&stored.wanted)?;
    expect(&stored, precondition.read()?)?;
    refuse_unapproved_start(&app, &stored, &intent, &options).await?;
    let plan = Box::pin(pool_orders::replace(&app, &stored, spec, options, caller.name())).await?;
    started(&app, plan).await
}

/// Replaces the labels. No node is touched, and no version is made.
#[utoipa::path(patch, path = "/v1/topologies/{name}", operation_id = "relabel_topology", tag = "topologies",
    params(("name" = String, Path), ("If-Match" = String, Header, description = "The ETag of what was read.")),
    request_body = RelabelTopology,
    responses((status = 200, description = "The topology.", body = TopologyView, headers(("ETag" = String)))))]
pub async fn relabel(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    precondition: Precondition,
    Body(body): Body<RelabelTopology>,
) -> Result<Response, ApiError> {
    let at = precondition.read()?;
    let stored = find_topology(&app, &caller, &name).await?;
    refuse_large_labels(&body.labels, &stored.labels)?;
    if caller.token.scope.as_ref().is_some_and(|s| !s.covers(&name, &body.labels)) {
        return Err(ApiError::new(
            "forbidden",
            "with these labels this token would no longer see the topology",
        ));
    }
    refuse_approval_label_removal(&app, &caller, &stored.labels, &body.labels)?;
    let id = stored.wanted.id;
    expect(&stored, at)?;
    app.engine.store.relabel(id, at.version, at.revision, &body.labels, caller.name()).await?;
    wait_for_standbys_to_stop(&app, &name).await?;
    let stored = app.engine.store.topology(&name).await?;
    tagged(&app, stored).await
}

/// New labels can end a standby's right to its source. What the new owner writes after the response must not reach it.
async fn wait_for_standbys_to_stop(app: &AppState, topology: &str) -> Result<(), ApiError> {
    let until = Instant::now() + STANDBYS_STOP_WITHIN;
    while !app.engine.store.standbys_yet_to_stop(topology).await?.is_empty()
        && Instant::now() < until
    {
        tokio::time::sleep(POLL_STANDBYS_EVERY).await;
    }
    Ok(())
}

/// Refuses the request unless the topology is as its caller read it.
fn expect(stored: &StoredTopology, at: IfMatch) -> Result<(), ApiError> {
    let now = IfMatch { version: stored.wanted.version, revision: stored.revision };
    if now == at { Ok(()) } else { Err(stale()) }
}

/// Forgets a topology and leaves its nodes as they are, registered and free.
#[utoipa::path(delete, path = "/v1/topologies/{name}", operation_id = "delete_topology", tag = "topologies",
    params(("name" = String, Path), ("If-Match" = String, Header, description = "The ETag of what was read.")),
    responses((status = 204, description = "It is forgotten.")))]
pub async fn delete(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    precondition: Precondition,
) -> Result<StatusCode, ApiError> {
    let at = precondition.read()?;
    let stored = find_topology(&app, &caller, &name).await?;
    expect(&stored, at)?;
    refuse_approval_label_removal(&app, &caller, &stored.labels, &Labels::new())?;
    if stored.wanted.spec.pool().is_some() && caller.is_below_admin() {
        let why =
            "its nodes would stay lent: dissolve it to give them back, or let an admin forget it";
        return Err(ApiError::new("forbidden", why));
    }
    let id = stored.wanted.id;
    app.engine.store.delete_topology(id, at.version, at.revision, caller.name()).await?;
    app.engine.wake_keeper(id);
    Ok(StatusCode::NO_CONTENT)
}
