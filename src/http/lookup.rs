//! Loads what a request names, if the caller may see it. What a caller may not see is answered as
//! if it did not exist.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use uuid::Uuid;

use super::access::Caller;
use super::error::ApiError;
use super::extract::invalid;
use super::state::AppState;
use crate::domain::model::KeyReportId;
use crate::domain::model::backup::{LOCAL, Storage};
use crate::domain::model::id::{NodeId, PlanId, RolloutId, TopologyId};
use crate::domain::model::key_report::KeyReport;
use crate::domain::model::name::is_name;
use crate::domain::model::{BackupId, FieldError};
use crate::domain::observed::observation::Observation;
use crate::domain::plan_record::Plan;
use crate::domain::rollouts::rollout::Rollout;
use crate::store::backups::StoredBackup;
use crate::store::nodes::Node;
use crate::store::rollouts::StoredRollout;
use crate::store::topologies::StoredTopology;

/// The topology of this name.
pub async fn find_topology(
    app: &AppState,
    caller: &Caller,
    name: &str,
) -> Result<StoredTopology, ApiError> {
    if !is_name(name) {
        return Err(ApiError::not_found("topology", name));
    }
    let stored = app.engine.store.topology(name).await?;
    if caller.covers(stored.wanted.id) {
        Ok(stored)
    } else {
        Err(ApiError::not_found("topology", name))
    }
}

/// The plan with this id.
pub async fn find_plan(app: &AppState, caller: &Caller, id: Uuid) -> Result<Plan, ApiError> {
    let plan = app.engine.store.plan(PlanId(id)).await?;
    if caller.covers(plan.topology_id) {
        Ok(plan)
    } else {
        Err(ApiError::not_found("plan", id.to_string()))
    }
}

pub async fn find_backup(
    app: &AppState,
    caller: &Caller,
    id: Uuid,
) -> Result<StoredBackup, ApiError> {
    Ok(app.engine.store.backup(BackupId(id), caller.covered.as_ref()).await?)
}

/// Whether the caller covers a topology, and it was not somebody else's at this time.
pub async fn may_see_data_of(
    app: &AppState,
    caller: &Caller,
    topology: TopologyId,
    at: DateTime<Utc>,
) -> Result<bool, ApiError> {
    let foreign = app.engine.store.foreign_periods(topology, caller.covered.as_ref()).await?;
    Ok(caller.covers(topology) && !foreign.contains(at.timestamp_millis()))
}

pub async fn find_key_report(
    app: &AppState,
    caller: &Caller,
    id: Uuid,
) -> Result<KeyReport, ApiError> {
    let (topology, report) = app.engine.store.key_report(KeyReportId(id)).await?;
    if may_see_data_of(app, caller, topology, report.created_at).await? {
        Ok(report)
    } else {
        Err(ApiError::not_found("key report", id.to_string()))
    }
}

/// Where a backup goes that names this repository in a field.
pub async fn find_storage(app: &AppState, name: &str, field: &str) -> Result<Storage, ApiError> {
    let is_known =
        name == LOCAL || app.engine.store.repositories().await?.iter().any(|one| one.name == name);
    if !is_known {
        return Err(invalid(FieldError::new(
            field,
            "there is no such repository; GET /v1/repositories lists them",
        )));
    }
    Ok(Box::pin(app.backups.storage(name)).await?)
}

/// The node with this id. For a shared Sentinel, only topologies visible to the caller are listed.
pub async fn find_node(app: &AppState, caller: &Caller, id: Uuid) -> Result<Node, ApiError> {
    let mut node = app.engine.store.node(NodeId(id)).await?;
    if caller.covered.is_some() {
        node.topologies.retain(|topology| caller.covers_name(topology));
        if node.topologies.is_empty() {
            return Err(ApiError::not_found("node", id.to_string()));
        }
    }
    Ok(node)
}

/// The rollout with this id, if the caller may see all of its topologies.
pub async fn find_rollout(
    app: &AppState,
    caller: &Caller,
    id: Uuid,
) -> Result<StoredRollout, ApiError> {
    let stored = app.engine.store.rollout(RolloutId(id)).await?;
    if covers_rollout(caller, &stored.rollout) {
        Ok(stored)
    } else {
        Err(ApiError::not_found("rollout", id.to_string()))
    }
}

pub fn covers_rollout(caller: &Caller, rollout: &Rollout) -> bool {
    rollout.members.iter().all(|member| caller.covers(member.topology))
}

/// Checks that the caller may still see the resource at `path` before a response is replayed. What
/// the token covers may have changed.
pub async fn may_still_see(app: &AppState, caller: &Caller, path: &str) -> Result<(), ApiError> {
    let mut names = path.trim_start_matches("/v1/").split('/');
    match (names.next(), names.next()) {
        (Some("plans"), Some(id)) => match id.parse() {
            Ok(id) => find_plan(app, caller, id).await.map(drop),
            Err(_) => Ok(()),
        },
        (Some("key-reports"), Some(id)) => match id.parse() {
            Ok(id) => find_key_report(app, caller, id).await.map(drop),
            Err(_) => Ok(()),
        },
        (Some("backups"), Some(id)) => match id.parse() {
            Ok(id) => find_backup(app, caller, id).await.map(drop),
            Err(_) => Ok(()),
        },
        (Some("topologies"), Some(name)) if is_name(name) && name != "preview" => {
            if caller.covers_name(name) {
                Ok(())
            } else {
                Err(ApiError::not_found("topology", name))
            }
        }
        _ => Ok(()),
    }
}

/// What was last seen of a topology: by this process, or else by another one.
pub async fn last_seen(app: &AppState, id: TopologyId) -> Result<Observation, ApiError> {
    Ok(app.engine.last_seen_of(id).await?)
}

/// The latest observation of each topology. Those never observed are omitted.
pub async fn last_seen_of_each(
    app: &AppState,
    ids: &[TopologyId],
) -> Result<BTreeMap<TopologyId, Observation>, ApiError> {
    Ok(app.engine.last_seen_of_each(ids).await?)
}
