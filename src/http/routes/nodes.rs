//! Registered nodes.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::NodeId;
use crate::domain::model::name::{NAME_RULE, is_name};
use crate::domain::model::node::{
    Address, Flavor, HOST_RULE, Labels, NodeKind, ZONE_RULE, fault_of_labels, is_host, is_zone,
};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::TlsSpec;
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::report::{Memory, Persistence, Replication};
use crate::domain::observed::role::Role;
use crate::domain::observed::sighting::Sighting;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::labels_in;
use crate::http::extract::{Body, Path, Query, present};
use crate::http::lookup::find_node;
use crate::http::pagination::Page;
use crate::http::state::AppState;
use crate::store::nodes::{NewNode, Node, NodeChange, NodeFilter};

/// A registered node.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Node)]
pub struct NodeView {
    id: NodeId,
    address: Address,
    zone: String,
    host: Option<String>,
    #[schema(value_type = BTreeMap<String, String>)]
    labels: Labels,
    credential: Option<String>,
    /// How it speaks TLS while no topology has it; left out where its port is a plain one.
    #[serde(skip_serializing_if = "Option::is_none")]
    tls: Option<TlsSpec>,
    /// Names of the topologies that it belongs to; a Sentinel may watch several.
    topologies: Vec<String>,
    kind: NodeKind,
    health: Health,
    /// Why it does not answer, where it does not.
    silence: Option<String>,
    /// The code of `silence`: `unreachable`, `no_reply`, or an error of a running node, such as `WRONGPASS`.
    #[serde(skip_serializing_if = "Option::is_none")]
    silence_code: Option<String>,
    maintenance: bool,
    /// What it said last; null where it never did.
    report: Option<NodeReport>,
    created_at: DateTime<Utc>,
}

/// What a node says of itself.
#[derive(Debug, Serialize, ToSchema)]
pub struct NodeReport {
    version: String,
    flavor: Flavor,
    role: Role,
    cluster_enabled: bool,
    /// Keys in all databases.
    keys: u64,
    replication: Replication,
    memory: Memory,
    persistence: Persistence,
    observed_at: DateTime<Utc>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct NodeList {
    items: Vec<NodeView>,
    next_cursor: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RegisterNode {
    address: Address,
    #[schema(min_length = 1, max_length = 128)]
    zone: String,
    #[serde(default)]
    #[schema(min_length = 1, max_length = 253)]
    host: Option<String>,
    #[serde(default)]
    labels: BTreeMap<String, String>,
    /// Name of the stored credential that Reeve logs in with while no topology has the node.
    #[serde(default)]
    credential: Option<String>,
    /// How it speaks TLS while no topology has it; null where its port is a plain one.
    #[serde(default)]
    tls: Option<TlsSpec>,
    #[serde(default)]
    maintenance: bool,
}

/// Fields that are left out stay as they are; null takes `host`, `credential` and `tls` away, and leaves the
/// others.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct ChangeNode {
    #[schema(min_length = 1, max_length = 128)]
    zone: Option<String>,
    #[serde(deserialize_with = "present")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 253)]
    host: Option<Option<String>>,
    labels: Option<BTreeMap<String, String>>,
    #[serde(deserialize_with = "present")]
    #[schema(value_type = Option<String>)]
    credential: Option<Option<String>>,
    #[serde(deserialize_with = "present")]
    #[schema(value_type = Option<TlsSpec>)]
    tls: Option<Option<TlsSpec>>,
    maintenance: Option<bool>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListNodes {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
    /// Name of a topology.
    topology: Option<String>,
    zone: Option<String>,
    #[param(inline)]
    role: Option<Role>,
    #[param(inline)]
    health: Option<Health>,
    /// Only nodes that belong to no topology.
    unassigned: Option<bool>,
    /// Only nodes with all of these labels, with commas between them.
    #[param(example = "rack=7")]
    label: Option<String>,
    /// Only nodes of this pool.
    pool: Option<String>,
}

impl From<Node> for NodeView {
    fn from(node: Node) -> Self {
        let (report, silence) = match node.sighting {
            Some(Sighting::Seen(r)) => (
                Some(NodeReport {
                    version: r.version.to_string(),
                    flavor: r.flavor,
                    role: r.role,
                    cluster_enabled: r.cluster_enabled,
                    keys: r.keys,
                    replication: r.replication,
                    memory: r.memory,
                    persistence: r.persistence,
                    observed_at: r.observed_at,
                }),
                None,
            ),
            Some(Sighting::Silent(s)) => (None, Some((s.code, s.message))),
            Some(Sighting::Unknown) | None => (None, None),
        };
        let (silence_code, silence) = silence.unzip();
        Self {
            id: node.id,
            address: node.address,
            zone: node.zone,
            host: node.host,
            labels: node.labels,
            credential: node.credential,
            tls: node.tls,
            topologies: node.topologies,
            kind: node.kind,
            health: node.health,
            silence,
            silence_code,
            maintenance: node.maintenance,
            report,
            created_at: node.created_at,
        }
    }
}

/// The text fields of a node request.
struct Texts<'a> {
    zone: Option<&'a String>,
    host: Option<&'a String>,
    labels: Option<&'a Labels>,
    credential: Option<&'a String>,
}

/// Validates the text fields. A node's current zone, host and labels may be sent again.
fn check(new: &Texts, before: Option<&Node>) -> Result<(), Refusal> {
    let mut errors = Vec::new();
    let (zone, host) = (before.map(|node| &node.zone), before.and_then(|node| node.host.as_ref()));
    if new.zone.is_some_and(|new| !is_zone(new) && zone != Some(new)) {
        errors.push(FieldError::new("/zone", ZONE_RULE));
    }
    if new.host.is_some_and(|new| !is_host(new) && host != Some(new)) {
        errors.push(FieldError::new("/host", HOST_RULE));
    }
    let labels = before.map(|node| node.labels.clone()).unwrap_or_default();
    if let Some(fault) = new.labels.and_then(|new| fault_of_labels(new, &labels)) {
        errors.push(FieldError::new("/labels", fault));
    }
    if new.credential.is_some_and(|name| !is_name(name)) {
        errors.push(FieldError::new("/credential", NAME_RULE));
    }
    if errors.is_empty() { Ok(()) } else { Err(Refusal::Invalid(errors)) }
}

/// Lets only admins change the nodes of pools, or give a node the labels of one.
async fn require_admin_for_pools(
    app: &AppState,
    caller: &Caller,
    node: &Address,
    labels: Option<&Labels>,
) -> Result<(), ApiError> {
    if caller.is_admin() {
        return Ok(());
    }
    let store = &app.engine.store;
    let mut pool = store.pool_node_among(std::slice::from_ref(node)).await?.map(|(_, pool)| pool);
    if let Some(labels) = labels.filter(|_| pool.is_none()) {
        pool = store.pool_of_labels(labels).await?;
    }
    let why = |pool| format!("only an admin changes the nodes of the pool `{pool}`");
    pool.map_or(Ok(()), |pool| Err(ApiError::new("forbidden", why(pool))))
}

/// Nodes, by address.
#[utoipa::path(get, path = "/v1/nodes", operation_id = "list_nodes", tag = "nodes",
    params(ListNodes), responses((status = 200, description = "A page of nodes.", body = NodeList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListNodes>,
) -> Result<Json<NodeList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let role = query.role.map(|r| match r {
        Role::Primary => "primary",
        Role::Replica => "replica",
        Role::Sentinel => "sentinel",
    });
    let filter = NodeFilter {
        topology: query.topology,
        zone: query.zone,
        health: query.health,
        role: role.map(str::to_owned),
        unassigned: query.unassigned.unwrap_or(false),
        labels: labels_in(query.label.as_deref())?,
        pool: query.pool,
        after: page.after.clone(),
        visible: caller.visible_topologies(),
    };
    let mut items = app.engine.store.nodes(&filter, page.fetch()).await?;
    let next_cursor = page.cut(&mut items, |n| n.address.to_string());
    Ok(Json(NodeList { items: items.into_iter().map(NodeView::from).collect(), next_cursor }))
}

/// Registers a node and looks at it once. A node that does not answer is registered all the same;
/// its `health` and `silence` say how it is.
#[utoipa::path(post, path = "/v1/nodes", operation_id = "register_node", tag = "nodes",
    request_body = RegisterNode,
    responses((status = 201, description = "The node.", body = NodeView, headers(("Location" = String)))))]
pub async fn register(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<RegisterNode>,
) -> Result<Response, ApiError> {
    let texts = Texts {
        zone: Some(&body.zone),
        host: body.host.as_ref(),
        labels: Some(&body.labels),
        credential: body.credential.as_ref(),
    };
    check(&texts, None)?;
    require_admin_for_pools(&app, &caller, &body.address, Some(&body.labels)).await?;
    let node = NewNode {
        address: body.address,
        zone: body.zone,
        host: body.host,
        labels: body.labels,
        credential: body.credential,
        tls: body.tls,
        kind: NodeKind::Data,
        maintenance: body.maintenance,
    };
    if let Some(credential) = node.credential.as_ref().filter(|_| caller.is_below_admin()) {
        app.engine.refuse_unvouched_node(&node.address, credential).await?;
    }
    let node = app.engine.register_node(&node, caller.name()).await?;
    let location = [(header::LOCATION, format!("/v1/nodes/{}", node.id))];
    Ok((StatusCode::CREATED, location, Json(NodeView::from(node))).into_response())
}

/// One node.
#[utoipa::path(get, path = "/v1/nodes/{id}", operation_id = "get_node", tag = "nodes",
    params(("id" = NodeId, Path)), responses((status = 200, description = "The node.", body = NodeView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<NodeView>, ApiError> {
    Ok(Json(find_node(&app, &caller, id).await?.into()))
}

/// Changes what is registered of a node; the node itself is not touched.
#[utoipa::path(patch, path = "/v1/nodes/{id}", operation_id = "change_node", tag = "nodes",
    params(("id" = NodeId, Path)), request_body = ChangeNode,
    responses((status = 200, description = "The node.", body = NodeView)))]
pub async fn change(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    Body(body): Body<ChangeNode>,
) -> Result<Json<NodeView>, ApiError> {
    let texts = Texts {
        zone: body.zone.as_ref(),
        host: body.host.as_ref().and_then(Option::as_ref),
        labels: body.labels.as_ref(),
        credential: body.credential.as_ref().and_then(Option::as_ref),
    };
    let node = app.engine.store.node(NodeId(id)).await?;
    check(&texts, Some(&node))?;
    let only_maintenance = body.zone.is_none()
        && body.host.is_none()
        && body.labels.is_none()
        && body.credential.is_none()
        && body.tls.is_none();
    if !only_maintenance {
        require_admin_for_pools(&app, &caller, &node.address, texts.labels).await?;
    }
    if let Some(credential) = texts.credential.filter(|_| caller.is_below_admin()) {
        app.engine.refuse_unvouched_node(&node.address, credential).await?;
    }
    let change = NodeChange {
        zone: body.zone,
        host: body.host,
        labels: body.labels,
        credential: body.credential,
        tls: body.tls,
        maintenance: body.maintenance,
    };
    Ok(Json(app.engine.change_node(NodeId(id), &change).await?.into()))
}

/// Forgets a node that belongs to no topology. One that was taken out of its topology while it was down
/// is still watched, so that it can be made blank when it comes back; where it never will, this gives
/// it up, with the marks on it.
#[utoipa::path(delete, path = "/v1/nodes/{id}", operation_id = "delete_node", tag = "nodes",
    params(("id" = NodeId, Path)), responses((status = 204, description = "It is forgotten.")))]
pub async fn delete(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<StatusCode, ApiError> {
    let node = app.engine.store.node(NodeId(id)).await?;
    require_admin_for_pools(&app, &caller, &node.address, None).await?;
    let data = serde_json::json!({ "node": node.id, "address": node.address });
    let event = NewEvent::new(EventType::NodeRemoved, data).by(caller.name());
    app.engine.store.delete_node(NodeId(id), &[event]).await?;
    Ok(StatusCode::NO_CONTENT)
}
