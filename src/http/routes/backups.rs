//! Backups of the data in a topology, and the times that can be restored.

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::backups::events::event;
use crate::clock;
use crate::domain::backups::recovery::{Point, time};
use crate::domain::model::backup::{Backup, BackupKind, BackupState, Origin};
use crate::domain::model::name::is_name;
use crate::domain::model::text::count;
use crate::domain::model::timeline::LandmarkKind;
use crate::domain::model::{BackupId, Layout, Refusal};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{OptionalBody, Path, Query, invalid, long_reason};
use crate::http::idempotency::ClaimedId;
use crate::http::lookup::{find_backup, find_storage, find_topology};
use crate::http::pagination::Page;
use crate::http::state::AppState;
use crate::http::views::backup::BackupView;
use crate::http::{backup_answers, sse};
use crate::store::backups::BackupFilter;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct TakeBackup {
    /// That of the spec, or else `local`. Only admins name another.
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    repository: Option<String>,
    /// For the record.
    #[schema(max_length = 1000)]
    reason: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListBackups {
    /// The name that a topology had when it was backed up.
    topology: Option<String>,
    #[param(value_type = Option<String>, pattern = "^(scheduled|manual|safety|salvage)$")]
    kind: Option<BackupKind>,
    #[param(value_type = Option<String>, pattern = "^(running|succeeded|failed)$")]
    state: Option<BackupState>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct StreamBackup {
    /// A ticket from `POST /v1/stream-tickets`, for clients that cannot send a token.
    #[expect(dead_code, reason = "read by the authentication, which comes before")]
    ticket: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct BackupList {
    items: Vec<BackupView>,
    next_cursor: Option<String>,
}

/// What continuous backups can restore, the earliest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct Recovery {
    windows: Vec<RecoveryWindow>,
    points: Vec<RecoveryPoint>,
}

/// Any time from one end to the other can be restored.
#[derive(Debug, Serialize, ToSchema)]
pub struct RecoveryWindow {
    from: DateTime<Utc>,
    to: DateTime<Utc>,
}

/// Something before which the data can be restored exactly.
#[derive(Debug, Serialize, ToSchema)]
pub struct RecoveryPoint {
    id: String,
    at: DateTime<Utc>,
    /// `flush`, `failover` or `restore`.
    what: &'static str,
    detail: String,
}

impl From<Point> for RecoveryPoint {
    fn from(point: Point) -> Self {
        let shards = count(point.offsets.len(), "shard");
        let detail = match point.what {
            LandmarkKind::Flush => format!("FLUSHALL or FLUSHDB in {shards}"),
            LandmarkKind::Failover => format!("a new primary in {shards}"),
            LandmarkKind::Restore => "a restore".to_owned(),
        };
        Self { id: point.id(), at: time(point.at), what: point.what.as_str(), detail }
    }
}

/// Takes a backup of all shards, from replicas where there are any. It is read back before it counts.
#[utoipa::path(post, path = "/v1/topologies/{name}/backups", operation_id = "take_backup", tag = "backups",
    params(("name" = String, Path), ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for its end.")),
    request_body = Option<TakeBackup>,
    responses((status = 202, description = "The backup.", body = BackupView, headers(("Location" = String)))))]
pub async fn take(
    State(app): State<AppState>,
    caller: Caller,
    ClaimedId(new_id): ClaimedId,
    Path(name): Path<String>,
    headers: HeaderMap,
    OptionalBody(body): OptionalBody<TakeBackup>,
) -> Result<Response, ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    if let Some(error) = body.reason.as_deref().and_then(|reason| long_reason("/reason", reason)) {
        return Err(invalid(error));
    }
    if !stored.created || stored.wanted.layout == Layout::Gone {
        return Err(Refusal::InUse(
            "the topology is not created yet, or is being dissolved: see its plans".to_owned(),
        )
        .into());
    }
    let spec = stored.wanted.spec.backup().cloned().unwrap_or_default();
    let repository = body.repository.as_ref().unwrap_or(&spec.repository);
    if *repository != spec.repository && caller.is_below_admin() {
        return Err(ApiError::new("forbidden", "only an admin chooses a repository"));
    }
    let (id, storage) = (
        BackupId(new_id.unwrap_or_else(clock::new_id)),
        find_storage(&app, repository, "/repository").await?,
    );
    let origin = Origin { id: stored.wanted.id, name, labels: stored.labels };
    let asked =
        Backup::asked(id, BackupKind::Manual, Some(origin), storage, clock::now(), spec.kept_for());
    let backup = Backup { reason: body.reason, requested_by: caller.name().to_owned(), ..asked };
    app.engine.store.add_backup(&backup, None, Some(event(&backup))).await?;
    backup_answers::accepted(&app, id, &headers).await
}

/// The backups, the newest first. They outlive their topology until they expire.
#[utoipa::path(get, path = "/v1/backups", operation_id = "list_backups", tag = "backups", params(ListBackups),
    responses((status = 200, description = "A page of backups.", body = BackupList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListBackups>,
) -> Result<Json<BackupList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let topology = query.topology.as_deref().map(|name| if is_name(name) { name } else { "" });
    let filter = BackupFilter {
        id: None,
        topology,
        kind: query.kind,
        state: query.state,
        visible: caller.covered.as_ref(),
        before: page.key()?,
    };
    let mut found = app.engine.store.backups(&filter, page.fetch()).await?;
    let next_cursor = page.cut(&mut found, |stored| stored.backup.id.to_string());
    Ok(Json(BackupList { items: found.into_iter().map(BackupView::from).collect(), next_cursor }))
}

/// One backup.
#[utoipa::path(get, path = "/v1/backups/{id}", operation_id = "get_backup", tag = "backups", params(("id" = BackupId, Path)),
    responses((status = 200, description = "The backup.", body = BackupView)))]
pub async fn get(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<BackupView>, ApiError> {
    Ok(Json(find_backup(&app, &caller, id).await?.into()))
}

/// Deletes a backup before its time. An operator may delete safety copies and salvages, and an admin any.
#[utoipa::path(delete, path = "/v1/backups/{id}", operation_id = "delete_backup", tag = "backups", params(("id" = BackupId, Path)),
    responses((status = 204, description = "It is gone from its repository.")))]
pub async fn delete(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<StatusCode, ApiError> {
    let backup = find_backup(&app, &caller, id).await?.backup;
    if backup.is_good() && !caller.is_admin() {
        return Err(ApiError::new(
            "forbidden",
            "it takes an admin to delete a good backup before it expires",
        ));
    }
    app.backups.delete(&backup).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Reads a backup back again, with the stream that follows it. A damaged one becomes `failed`.
#[utoipa::path(post, path = "/v1/backups/{id}/verify", operation_id = "verify_backup", tag = "backups",
    params(("id" = BackupId, Path), ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for its end.")),
    responses((status = 202, description = "The backup; `error` says what was found, once `verifying` is false.", body = BackupView, headers(("Location" = String)))))]
pub async fn verify(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let stored = find_backup(&app, &caller, id).await?;
    if !stored.has_worker {
        app.backups.verify(stored.backup).await?;
    }
    backup_answers::accepted(&app, BackupId(id), &headers).await
}

/// The backup each time it changes (server-sent events), until it is neither taken nor verified.
#[utoipa::path(get, path = "/v1/backups/{id}/stream", operation_id = "stream_backup", tag = "backups",
    params(("id" = BackupId, Path), StreamBackup),
    responses((status = 200, description = "A stream; each message's data is a Backup with the type `backup`.", body = String, content_type = "text/event-stream"),
              (status = 204, description = "It has ended, and the client knows how.")))]
pub async fn stream(
    State(app): State<AppState>,
    _turn: sse::Turn,
    caller: Caller,
    Path(id): Path<Uuid>,
    headers: HeaderMap,
    Query(_query): Query<StreamBackup>,
) -> Result<Response, ApiError> {
    let stored = find_backup(&app, &caller, id).await?;
    Ok(backup_answers::stream(app, &caller, &stored, sse::last_event_id(&headers, None)?))
}

/// The times and points that a restore can name. The name may be that of a deleted topology which has backups.
#[utoipa::path(get, path = "/v1/topologies/{name}/recovery", operation_id = "get_recovery", tag = "backups", params(("name" = String, Path)),
    responses((status = 200, description = "Both lists are empty without continuous backups.", body = Recovery)))]
pub async fn recovery(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<Recovery>, ApiError> {
    let id = if is_name(&name) {
        app.backups.topology_named(&name, caller.covered.as_ref()).await?
    } else {
        None
    };
    let id = id.ok_or_else(|| ApiError::not_found("topology", name))?;
    let archive = app.engine.store.owned_archive(id, caller.covered.as_ref()).await?;
    let windows = archive
        .windows()
        .into_iter()
        .map(|span| RecoveryWindow { from: time(span.from), to: time(span.to) });
    Ok(Json(Recovery {
        windows: windows.collect(),
        points: archive.points().into_iter().map(RecoveryPoint::from).collect(),
    }))
}
