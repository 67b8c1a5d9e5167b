//! Adoption: a running deployment becomes a topology.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::domain::diagnosis::checklist::CheckItem;
use crate::domain::model::name::why_no_topology_name;
use crate::domain::model::node::{Address, Labels, fault_of_labels, is_zone};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::{CredentialNames, Spec, TlsSpec};
use crate::domain::model::warning::Warning;
use crate::engine::requests::adopt::AdoptRequest;
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Body, IfMatch};
use crate::http::state::AppState;
use crate::http::views::topology::{LayoutView, TopologyView};

/// Most seeds that a request may name.
const MAX_SEEDS: usize = 100;

/// A cluster that is to be taken over.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdoptCluster {
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$", example = "orders")]
    name: String,
    #[serde(default)]
    labels: BTreeMap<String, String>,
    /// Nodes of the cluster. Any one that answers leads to all others.
    #[schema(min_items = 1, max_items = 100)]
    seeds: Vec<Address>,
    #[serde(default)]
    credentials: CredentialNames,
    /// How its nodes speak TLS; null where they have plain ports.
    #[serde(default)]
    tls: Option<TlsSpec>,
    /// The zone of each node, by its address as the other nodes know it (`CLUSTER NODES`). Nodes that
    /// are not named get the zone `unknown`.
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>)]
    zones: BTreeMap<Address, String>,
}

/// The topology, with what was not plain about the cluster.
#[derive(Debug, Serialize, ToSchema)]
pub struct AdoptedTopology {
    #[serde(flatten)]
    topology: TopologyView,
    warnings: Vec<Warning>,
}

/// The topology as it would be, and how its nodes are.
#[derive(Debug, Serialize, ToSchema)]
pub struct AdoptionPreview {
    name: String,
    #[schema(value_type = BTreeMap<String, String>)]
    labels: Labels,
    spec: Spec,
    layout: LayoutView,
    /// What was not plain about the deployment.
    warnings: Vec<Warning>,
    /// What has to be in order, point by point.
    checklist: Vec<CheckItem>,
}

fn request(body: AdoptCluster, caller: &Caller) -> Result<AdoptRequest, ApiError> {
    let mut errors = Vec::new();
    if let Some(why) = why_no_topology_name(&body.name) {
        errors.push(FieldError::new("/name", why));
    }
    if !(1..=MAX_SEEDS).contains(&body.seeds.len()) {
        let detail = format!("name 1 to {MAX_SEEDS} nodes of the cluster, each as host:port");
        errors.push(FieldError::new("/seeds", detail));
    }
    for (address, zone) in &body.zones {
        if !is_zone(zone) {
            let detail = "a zone is a name of 1 to 128 characters on one line; leave the node out where its zone is not known";
            errors.push(FieldError::new(format!("/zones/{address}"), detail));
        }
    }
    if let Some(fault) = fault_of_labels(&body.labels, &Labels::new()) {
        errors.push(FieldError::new("/labels", fault));
    }
    if !errors.is_empty() {
        return Err(Refusal::Invalid(errors).into());
    }
    caller.require_may_create(&body.name, &body.labels, &body.credentials, body.tls.as_ref())?;
    Ok(AdoptRequest {
        name: body.name,
        labels: body.labels,
        seeds: body.seeds,
        credentials: body.credentials,
        tls: body.tls,
        zones: body.zones,
        is_below_admin: caller.is_below_admin(),
        limits: caller.covered.clone(),
    })
}

/// Takes over a running deployment of any mode, without changing its nodes. `warnings` lists what needs
/// attention.
#[utoipa::path(post, path = "/v1/adoptions", operation_id = "adopt_topology", tag = "topologies",
    request_body = AdoptCluster,
    responses((status = 201, description = "The topology.", body = AdoptedTopology,
        headers(("Location" = String), ("ETag" = String)))))]
pub async fn adopt(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<AdoptCluster>,
) -> Result<Response, ApiError> {
    let request = request(body, &caller)?;
    let warnings = app.engine.adopt(&request, caller.name()).await?;
    let stored = app.engine.store.topology(&request.name).await?;
    let headers = [
        (header::LOCATION, format!("/v1/topologies/{}", request.name)),
        (header::ETAG, IfMatch::etag(stored.wanted.version, stored.revision)),
    ];
    let adopted = AdoptedTopology { topology: TopologyView::of(&app, stored).await?, warnings };
    Ok((StatusCode::CREATED, headers, Json(adopted)).into_response())
}

/// Tells what topology an adoption would make of a deployment that runs, with the checklist of its nodes.
/// Takes the same body and refuses the same; nothing is stored, and nothing is changed on nodes.
#[utoipa::path(post, path = "/v1/adoptions/preview", operation_id = "preview_adoption", tag = "topologies",
    request_body = AdoptCluster,
    responses((status = 200, description = "The topology as it would be.", body = AdoptionPreview)))]
pub async fn preview(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<AdoptCluster>,
) -> Result<Json<AdoptionPreview>, ApiError> {
    let request = request(body, &caller)?;
    let preview = app.engine.preview_adoption(&request).await?;
    let layout = LayoutView::from(&preview.wanted.layout);
    Ok(Json(AdoptionPreview {
        name: request.name,
        labels: request.labels,
        spec: preview.wanted.spec,
        layout,
        warnings: preview.warnings,
        checklist: preview.checklist,
    }))
}
