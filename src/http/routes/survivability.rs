//! What a topology survives, and what a loss would do to it.

use axum::Json;
use axum::extract::State;
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use crate::domain::model::refusal::Refusal;
use crate::domain::model::topology::Topology;
use crate::domain::observed::observation::Observation;
use crate::domain::survivability::{self, Failure, Survivability, WhatIfOutcome, deployment};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Body, Path, Query};
use crate::http::lookup::{find_topology, last_seen};
use crate::http::state::AppState;
use crate::store::topologies::StoredTopology;

/// What is imagined to be lost.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WhatIf {
    fail: Failure,
    #[serde(default)]
    basis: Basis,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct SurvivabilityBasis {
    /// What to judge: `observed` when left out.
    #[serde(default)]
    #[param(inline)]
    basis: Basis,
}

/// What survival is judged by.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The layout with the primaries that were seen; who is silent now is no help.
    #[default]
    Observed,
    /// The layout alone, with all of its nodes: any member may be the primary of its shard.
    Wanted,
}

impl Basis {
    /// The topology to judge, and what is known of its nodes.
    async fn of(
        self,
        app: &AppState,
        stored: StoredTopology,
    ) -> Result<(Topology, Observation), ApiError> {
        Ok(match self {
            Self::Wanted => (stored.wanted, Observation::default()),
            Self::Observed => {
                let seen = last_seen(app, stored.wanted.id).await?;
                (app.engine.store.standing_topology(&stored, &seen).await?, seen)
            }
        })
    }
}

/// What the topology survives as it stands now: each loss of a node, a host and a zone, and each
/// pair of nodes, tried one by one.
#[utoipa::path(get, path = "/v1/topologies/{name}/survivability", operation_id = "get_survivability", tag = "topologies",
    params(("name" = String, Path), SurvivabilityBasis),
    responses((status = 200, description = "What it survives.", body = Survivability)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<SurvivabilityBasis>,
) -> Result<Json<Survivability>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let (topology, seen) = query.basis.of(&app, stored).await?;
    Ok(Json(survivability::survivability(&deployment(&topology, &seen))))
}

/// What one imagined loss would do: how it ends, who takes over, and the memory that is left.
#[utoipa::path(post, path = "/v1/topologies/{name}/what-if", operation_id = "what_if", tag = "topologies",
    params(("name" = String, Path)), request_body = WhatIf,
    responses((status = 200, description = "The outcome.", body = WhatIfOutcome)))]
pub async fn what_if(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<WhatIf>,
) -> Result<Json<WhatIfOutcome>, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let (topology, seen) = body.basis.of(&app, stored).await?;
    let unknown = survivability::unknown_names(&topology, &body.fail);
    if !unknown.is_empty() {
        return Err(Refusal::Invalid(unknown).into());
    }
    Ok(Json(survivability::what_if_outcome(&deployment(&topology, &seen), &seen, &body.fail)))
}
