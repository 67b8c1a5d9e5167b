//! Plans: making them, following them, and steering them.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::domain::model::access::Role;
use crate::domain::model::id::PlanId;
use crate::domain::model::plan::PlanState;
use crate::domain::model::refusal::FieldError;
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;
use crate::engine::requests::draft::PlanOptions;
use crate::http::access::Caller;
use crate::http::approvals::{refuse_self_approval, refuse_unapproved_start};
use crate::http::error::ApiError;
use crate::http::extract::{Body, OptionalBody, Path, Query, invalid};
use crate::http::idempotency::ClaimedId;
use crate::http::intents::read_intent;
use crate::http::lookup::{find_backup, find_plan, find_topology};
use crate::http::pagination::Page;
use crate::http::plan_answers::{accepted, show, started};
use crate::http::plan_options::PlanOptionsBody;
use crate::http::pool_orders::{self, replace_spec};
use crate::http::sse;
use crate::http::state::AppState;
use crate::http::views::plan::{PlanView, StepView};
use crate::http::views::preview::PreviewView;
use crate::store::plans::PlanFilter;
use crate::store::topologies::StoredTopology;

#[derive(Debug, Serialize, ToSchema)]
pub struct PlanList {
    items: Vec<PlanView>,
    next_cursor: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct StepList {
    items: Vec<StepView>,
    next_cursor: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SubmitPlan {
    #[schema(value_type = Intent)]
    intent: Value,
    #[serde(default)]
    plan: PlanOptionsBody,
}

/// Consent that comes later.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Consent {
    /// Ids of hazards that are accepted from now on.
    #[schema(value_type = Vec<String>)]
    accept: BTreeSet<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListPlans {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
    topology: Option<String>,
    #[param(inline)]
    state: Option<PlanState>,
    /// The kind of the intent, for example `create`.
    kind: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListSteps {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct StreamPlan {
    /// Where to go on, for clients that cannot send the `Last-Event-ID` header.
    #[param(minimum = 0)]
    last_event_id: Option<i64>,
    /// A ticket from `POST /v1/stream-tickets`, for clients that cannot send a token.
    #[expect(dead_code, reason = "read by the authentication, which comes before")]
    ticket: Option<String>,
}

/// Refuses an intent that changes credentials or ACL users, through a new spec or a revert, unless
/// the caller may change them.
async fn refuse_other_logins(
    app: &AppState,
    caller: &Caller,
    stored: &StoredTopology,
    intent: &Intent,
) -> Result<(), ApiError> {
    caller.require_may_rotate(intent)?;
    let now = &stored.wanted;
    let users = now.spec.users();
    let new = intent.spec_for_look(&now.spec);
    caller.require_may_look_at(&now.spec, &new, !intent.newcomers(now).is_empty())?;
    caller.require_same_credentials(&now.spec, &new)?;
    caller.require_may_give_users(users, &new, Some("/intent/spec"))?;
    let Some(version) = intent.back_to() else { return Ok(()) };
    // A nonexistent version is refused later.
    let Some(older) = app.engine.store.version(now.id, &now.name, version).await? else {
        return Ok(());
    };
    caller.require_may_look_at(&now.spec, &older.wanted.spec, false)?;
    caller.require_may_give_users(users, &older.wanted.spec, None)?;
    caller.require_same_credentials(&now.spec, &older.wanted.spec)
}

/// Makes a plan for an intent on a topology.
#[utoipa::path(post, path = "/v1/topologies/{name}/plans", operation_id = "submit_plan", tag = "plans",
    params(("name" = String, Path), ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for the plan's end.")),
    request_body = SubmitPlan,
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn submit(
    State(app): State<AppState>,
    caller: Caller,
    ClaimedId(new_id): ClaimedId,
    Path(name): Path<String>,
    Body(body): Body<SubmitPlan>,
) -> Result<Response, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let intent = read_intent(body.intent)?;
    if intent.new_spec().is_some() {
        return Err(invalid(FieldError::new(
            "/intent/kind",
            "a spec is replaced by PUT /v1/topologies/{name} with If-Match, so that nobody's change is lost; here it can be previewed",
        )));
    }
    refuse_other_logins(&app, &caller, &stored, &intent).await?;
    pool_orders::refuse_named_nodes(&app, &stored, &intent).await?;
    let options = PlanOptions { id: new_id.map(PlanId), ..body.plan.read(&caller)? };
    refuse_unapproved_start(&app, &stored, &intent, &options).await?;
    let plan = app.engine.submit(&stored, &intent, &options, caller.name()).await?;
    started(&app, plan).await
}

/// What an intent would do. Nothing is stored, no node is changed.
#[utoipa::path(post, path = "/v1/topologies/{name}/plans/preview", operation_id = "preview_plan", tag = "plans",
    params(("name" = String, Path)), request_body = SubmitPlan,
    responses((status = 200, description = "The forecast.", body = PreviewView)))]
pub async fn preview(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<SubmitPlan>,
) -> Result<Json<PreviewView>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let (mut sent, mut options) = (body.intent, body.plan.read(&caller)?);
    let is_of_pool = stored.wanted.spec.pool().is_some() && sent["kind"] == "replace_spec";
    let mut intent = match is_of_pool {
        true => {
            replace_spec(pool_orders::read_next_spec(&app, &stored, sent["spec"].take()).await?)
        }
        false => read_intent(sent)?.completed_from(&stored.wanted.spec),
    };
    refuse_other_logins(&app, &caller, &stored, &intent).await?;
    pool_orders::refuse_named_nodes(&app, &stored, &intent).await?;
    if let Some(spec) = intent.new_spec().filter(|_| is_of_pool).cloned() {
        let spec = pool_orders::previewed(&app, &name, &stored.labels, spec).await?;
        pool_orders::leave_nodes_to_pool(&mut options, &spec);
        intent = replace_spec(spec);
    }
    let preview = app.engine.preview_plan(&name, &intent, &options).await;
    let preview = preview.map_err(|e| match intent.new_spec() {
        Some(_) => ApiError::from(e).with_spec_in("/intent"),
        None => e.into(),
    })?;
    if caller.token.role == Role::Viewer && !preview.terms.moving.big.is_empty() {
        return Err(ApiError::new(
            "forbidden",
            "it takes an operator to preview this, since its hazards name keys",
        ));
    }
    Ok(Json(PreviewView::new(&name, preview)))
}

/// Plans, the newest first.
#[utoipa::path(get, path = "/v1/plans", operation_id = "list_plans", tag = "plans",
    params(ListPlans), responses((status = 200, description = "A page of plans.", body = PlanList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListPlans>,
) -> Result<Json<PlanList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let filter = PlanFilter {
        topology: query.topology,
        state: query.state,
        kind: query.kind,
        after: page.key::<Uuid>()?.map(PlanId),
        visible: caller.covered.as_ref().map(|covered| covered.ids().collect()),
    };
    let mut items = app.engine.store.plans(&filter, page.fetch()).await?;
    let next_cursor = page.cut(&mut items, |p| p.id.to_string());
    Ok(Json(PlanList { items: items.into_iter().map(PlanView::from).collect(), next_cursor }))
}

/// One plan with its first 200 steps.
#[utoipa::path(get, path = "/v1/plans/{id}", operation_id = "get_plan", tag = "plans",
    params(("id" = PlanId, Path)), responses((status = 200, description = "The plan.", body = PlanView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<PlanView>, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    Ok(Json(show(&app, plan).await?))
}

/// The steps of a plan in their order.
#[utoipa::path(get, path = "/v1/plans/{id}/steps", operation_id = "list_steps", tag = "plans",
    params(("id" = PlanId, Path), ListSteps),
    responses((status = 200, description = "A page of steps.", body = StepList)))]
pub async fn steps(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    Query(query): Query<ListSteps>,
) -> Result<Json<StepList>, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let from = page.key::<i32>()?.map_or(0, |p| p.saturating_add(1));
    let mut items = app.engine.store.steps(plan.id, from, page.fetch()).await?;
    let next_cursor = page.cut(&mut items, |s| s.position.to_string());
    Ok(Json(StepList { items: items.into_iter().map(StepView::from).collect(), next_cursor }))
}

/// Starts a plan that was only proposed, if the nodes are still as they were then.
#[utoipa::path(post, path = "/v1/plans/{id}/start", operation_id = "start_plan", tag = "plans",
    params(("id" = PlanId, Path)), request_body = Consent,
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn start(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    OptionalBody(body): OptionalBody<Consent>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    refuse_self_approval(&app, &caller, &plan).await?;
    let limits = caller.covered.clone();
    let plan = app.engine.start_plan(plan.id, &body.accept, limits, caller.name()).await?;
    started(&app, plan).await
}

/// Has a plan pause at its next safe point, after undoing the temporary changes that it safely can.
#[utoipa::path(post, path = "/v1/plans/{id}/pause", operation_id = "pause_plan", tag = "plans",
    params(("id" = PlanId, Path)),
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn pause(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    let plan = app.engine.pause_plan(plan.id, caller.name()).await?;
    accepted(&app, plan).await
}

/// Lets a paused plan go on.
#[utoipa::path(post, path = "/v1/plans/{id}/resume", operation_id = "resume_plan", tag = "plans",
    params(("id" = PlanId, Path)), request_body = Consent,
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn resume(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    OptionalBody(body): OptionalBody<Consent>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    if !body.accept.is_empty() {
        refuse_self_approval(&app, &caller, &plan).await?;
    }
    app.engine.refuse_held_by_rollout(&plan).await?;
    let plan = app.engine.resume_plan(plan.id, &body.accept, caller.name()).await?;
    started(&app, plan).await
}

/// Ends a plan at its next safe point. What it did stays; what it left for a while is taken away.
#[utoipa::path(post, path = "/v1/plans/{id}/cancel", operation_id = "cancel_plan", tag = "plans",
    params(("id" = PlanId, Path)),
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn cancel(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    let plan = app.engine.cancel_plan(plan.id, caller.name()).await?;
    accepted(&app, plan).await
}

/// A retry takes over what the first plan chose, such as a backup of the topology's former owner.
async fn require_may_retry(app: &AppState, caller: &Caller, plan: &Plan) -> Result<(), ApiError> {
    caller.require_may_rotate(&plan.intent)?;
    if let Some(restore) = plan.terms.kind.restore().filter(|_| caller.covered.is_some()) {
        find_backup(app, caller, restore.backup.0).await?;
    }
    Ok(())
}

/// Makes a new plan that goes on where one ended without success. Losses have to be accepted anew.
#[utoipa::path(post, path = "/v1/plans/{id}/retry", operation_id = "retry_plan", tag = "plans",
    params(("id" = PlanId, Path)), request_body = Consent,
    responses((status = 202, description = "The new plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn retry(
    State(app): State<AppState>,
    caller: Caller,
    ClaimedId(new_id): ClaimedId,
    Path(id): Path<Uuid>,
    OptionalBody(body): OptionalBody<Consent>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    refuse_self_approval(&app, &caller, &plan).await?;
    require_may_retry(&app, &caller, &plan).await?;
    let plan =
        app.engine.retry_plan(new_id.map(PlanId), plan.id, &body.accept, caller.name()).await?;
    started(&app, plan).await
}

/// What a retry would do: its steps are worked out anew from the nodes. Nothing is stored, no node is changed.
#[utoipa::path(post, path = "/v1/plans/{id}/retry/preview", operation_id = "preview_retry", tag = "plans",
    params(("id" = PlanId, Path)), request_body = Consent,
    responses((status = 200, description = "The forecast.", body = PreviewView)))]
pub async fn preview_retry(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    OptionalBody(body): OptionalBody<Consent>,
) -> Result<Json<PreviewView>, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    require_may_retry(&app, &caller, &plan).await?;
    let preview = app.engine.preview_retry(plan.id, &body.accept).await?;
    Ok(Json(PreviewView::new(&plan.topology, preview)))
}

/// The plan's events from its first on, and progress as it comes (server-sent events). The stream
/// ends after the plan's last event; who comes back for more gets 204.
#[utoipa::path(get, path = "/v1/plans/{id}/stream", operation_id = "stream_plan", tag = "plans",
    params(("id" = PlanId, Path), StreamPlan, ("Last-Event-ID" = Option<i64>, Header, description = "The id of the last event that arrived.")),
    responses((status = 200, description = "A stream of events; each message's data is an Event, or the progress of a step.", body = String, content_type = "text/event-stream"),
              (status = 204, description = "The plan is over, and its last event has arrived.")))]
pub async fn stream(
    State(app): State<AppState>,
    _turn: sse::Turn,
    caller: Caller,
    Path(id): Path<Uuid>,
    headers: HeaderMap,
    Query(query): Query<StreamPlan>,
) -> Result<Response, ApiError> {
    let plan = find_plan(&app, &caller, id).await?;
    let after = sse::last_event_id(&headers, query.last_event_id)?;
    sse::plan_stream(app, &caller, &plan, after).await
}
