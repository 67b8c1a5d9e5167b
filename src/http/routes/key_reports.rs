//! Key reports: what is in the keys of a topology. They have names of keys, so viewers do not get them.

use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::clock;
use crate::domain::model::backup::BackupState;
use crate::domain::model::key_report::{KeyReport, KeyReportState, MOST_SECONDS, USUAL_SECONDS};
use crate::domain::model::{BackupId, FieldError, KeyReportId, Layout, Refusal, TopologyId};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{OptionalBody, Path, Query, invalid};
use crate::http::idempotency::ClaimedId;
use crate::http::lookup::{find_key_report, find_topology};
use crate::http::pagination::Page;
use crate::http::prefer_wait::preferred_wait;
use crate::http::state::AppState;
use crate::store::backups::BackupFilter;

const LOOK_EVERY: Duration = Duration::from_millis(100);

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct MakeKeyReport {
    /// A backup of this topology, which is read instead of its nodes.
    backup: Option<BackupId>,
    /// For how long to watch the load; 5 when left out. Not with `backup`.
    #[schema(minimum = 0, maximum = 300)]
    seconds: Option<u32>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListKeyReports {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct KeyReportList {
    items: Vec<KeyReport>,
    next_cursor: Option<String>,
}

/// Those who may read the report need not be those who may read another topology's backup.
async fn check_backup(
    app: &AppState,
    caller: &Caller,
    id: BackupId,
    topology: TopologyId,
) -> Result<(), ApiError> {
    let filter =
        BackupFilter { id: Some(id), visible: caller.covered.as_ref(), ..BackupFilter::default() };
    let found = app.engine.store.backups(&filter, 1).await?.pop().map(|stored| stored.backup);
    let why = match found.filter(|backup| backup.topology() == Some(topology)) {
        None => "this topology has no such backup; GET /v1/backups lists them",
        Some(backup) if backup.state != BackupState::Succeeded || backup.shards.is_empty() => {
            "this backup has no keys to read; choose one that has succeeded, and is no salvage"
        }
        Some(_) => return Ok(()),
    };
    Err(invalid(FieldError::new("/backup", why)))
}

/// Finds the biggest and hottest keys, and the memory by prefix. It reads a snapshot of each shard, from a replica where
/// there is one, or a backup.
#[utoipa::path(post, path = "/v1/topologies/{name}/key-reports", operation_id = "make_key_report", tag = "keys",
    params(("name" = String, Path), ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for its end.")),
    request_body = Option<MakeKeyReport>,
    responses((status = 202, description = "The report.", body = KeyReport, headers(("Location" = String)))))]
pub async fn make(
    State(app): State<AppState>,
    caller: Caller,
    ClaimedId(new_id): ClaimedId,
    Path(name): Path<String>,
    headers: HeaderMap,
    OptionalBody(body): OptionalBody<MakeKeyReport>,
) -> Result<Response, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let seconds = match (body.backup, body.seconds) {
        (Some(_), Some(1..)) => Err("a backup has no load to watch; leave this or `backup` out"),
        (Some(_), _) => Ok(0),
        (None, Some(seconds)) if seconds > MOST_SECONDS => Err("from 0 to 300; leave it out for 5"),
        (None, seconds) => Ok(seconds.unwrap_or(USUAL_SECONDS)),
    };
    let seconds = seconds.map_err(|why| invalid(FieldError::new("/seconds", why)))?;
    if let Some(backup) = body.backup {
        check_backup(&app, &caller, backup, stored.wanted.id).await?;
    }
    if !stored.created || stored.wanted.layout == Layout::Gone {
        let why = "the topology is not created yet, or is being dissolved: see its plans";
        return Err(Refusal::InUse(why.to_owned()).into());
    }
    let (id, store) = (KeyReportId(new_id.unwrap_or_else(clock::new_id)), &app.engine.store);
    let asked = KeyReport::asked(id, name, caller.name().to_owned(), clock::now());
    store
        .add_key_report(stored.wanted.id, &KeyReport { backup: body.backup, seconds, ..asked })
        .await?;
    app.backups.key_reports.asked.notify_one();
    let (until, mut report) =
        (Instant::now() + preferred_wait(&headers), store.key_report(id).await?.1);
    while report.state == KeyReportState::Running
        && Instant::now() < until
        && !app.stop.is_cancelled()
    {
        tokio::time::sleep(LOOK_EVERY).await;
        report = store.key_report(id).await.map_or(report, |(_, now)| now);
    }
    let location = [(header::LOCATION, format!("/v1/key-reports/{id}"))];
    Ok((StatusCode::ACCEPTED, location, Json(report)).into_response())
}

/// The key reports of a topology, the newest first. It keeps ten.
#[utoipa::path(get, path = "/v1/topologies/{name}/key-reports", operation_id = "list_key_reports", tag = "keys",
    params(("name" = String, Path), ListKeyReports),
    responses((status = 200, description = "A page of reports.", body = KeyReportList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    Query(query): Query<ListKeyReports>,
) -> Result<Json<KeyReportList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let topology = find_topology(&app, &caller, &name).await?.wanted.id;
    let mut items = app.engine.store.key_reports(topology, page.key()?, page.fetch()).await?;
    let next_cursor = page.cut(&mut items, |report| report.id.to_string());
    let foreign = app.engine.store.foreign_periods(topology, caller.covered.as_ref()).await?;
    items.retain(|report| !foreign.contains(report.created_at.timestamp_millis()));
    Ok(Json(KeyReportList { items, next_cursor }))
}

/// One key report.
#[utoipa::path(get, path = "/v1/key-reports/{id}", operation_id = "get_key_report", tag = "keys", params(("id" = KeyReportId, Path)),
    responses((status = 200, description = "The report.", body = KeyReport)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<KeyReport>, ApiError> {
    Ok(Json(find_key_report(&app, &caller, id).await?))
}
