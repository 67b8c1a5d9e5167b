//! The data itself, going in and out: for admins alone.

use std::io;
use std::time::Duration;

use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures::{StreamExt, stream};
use serde::Deserialize;
use tokio_util::io::StreamReader;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::clock;
use crate::domain::model::backup::{Backup, BackupKind};
use crate::domain::model::{BackupId, BackupSpec};
use crate::http::access::Caller;
use crate::http::backup_answers::located;
use crate::http::error::ApiError;
use crate::http::extract::{Path, Query};
use crate::http::lookup::{find_backup, find_storage};
use crate::http::state::AppState;
use crate::http::views::backup::BackupView;

/// An upload may take any time, as long as it never rests for this long.
const LONGEST_SILENCE: Duration = Duration::from_mins(1);

/// Bytes as they are.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
#[expect(dead_code, reason = "it only describes bodies")]
pub struct FileContent(Vec<u8>);

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Upload {
    /// `local` when left out.
    #[param(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    repository: Option<String>,
}

async fn send(
    app: &AppState,
    backup: &Backup,
    object: &str,
    bytes: u64,
    name: &str,
) -> Result<Response, ApiError> {
    let mut pieces = app.backups.download(backup, object.to_owned()).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, bytes.to_string()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")),
        (header::CACHE_CONTROL, "no-store".to_owned()),
    ];
    Ok((headers, Body::from_stream(stream::poll_fn(move |context| pieces.poll_recv(context))))
        .into_response())
}

/// One shard as a plain RDB file. The request is audited.
#[utoipa::path(get, path = "/v1/backups/{id}/shards/{index}/rdb", operation_id = "download_backup", tag = "backups",
    params(("id" = BackupId, Path), ("index" = u16, Path, maximum = 65535)),
    responses((status = 200, description = "The file.", body = FileContent, content_type = "application/octet-stream")))]
pub async fn rdb(
    State(app): State<AppState>,
    caller: Caller,
    Path((id, index)): Path<(Uuid, u16)>,
) -> Result<Response, ApiError> {
    let backup = find_backup(&app, &caller, id).await?.backup;
    let shard = backup
        .shards
        .iter()
        .find(|shard| shard.index == index)
        .ok_or_else(|| ApiError::not_found("shard", index.to_string()))?;
    send(&app, &backup, &shard.object, shard.bytes, &format!("shard-{index}.rdb")).await
}

/// The commands of a salvage, as an append-only file has them. The request is audited.
#[utoipa::path(get, path = "/v1/backups/{id}/commands", operation_id = "download_salvage", tag = "backups", params(("id" = BackupId, Path)),
    responses((status = 200, description = "The commands.", body = FileContent, content_type = "application/octet-stream")))]
pub async fn commands(
    State(app): State<AppState>,
    caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Response, ApiError> {
    let backup = find_backup(&app, &caller, id).await?.backup;
    let salvage =
        backup.salvage.as_ref().ok_or_else(|| ApiError::not_found("salvage", id.to_string()))?;
    send(&app, &backup, &salvage.object, salvage.bytes, "commands.aof").await
}

/// Makes a backup of RDB files, which follow each other in the body: one, or one for each shard. It is kept for 14 days.
#[utoipa::path(post, path = "/v1/backups/uploads", operation_id = "upload_backup", tag = "backups", params(Upload),
    request_body(content = FileContent, content_type = "application/octet-stream"),
    responses((status = 201, description = "The backup.", body = BackupView, headers(("Location" = String)))))]
pub async fn upload(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<Upload>,
    body: Body,
) -> Result<Response, ApiError> {
    let usual = BackupSpec::default();
    let storage =
        find_storage(&app, query.repository.as_ref().unwrap_or(&usual.repository), "").await?;
    let asked = Backup::asked(
        BackupId(clock::new_id()),
        BackupKind::Manual,
        None,
        storage,
        clock::now(),
        usual.kept_for(),
    );
    let pieces = stream::unfold(body.into_data_stream(), |mut body| async move {
        let piece = match tokio::time::timeout(LONGEST_SILENCE, body.next()).await {
            Ok(piece) => piece?.map_err(io::Error::other),
            Err(late) => Err(late.into()),
        };
        Some((piece, body))
    });
    let backup = Backup { requested_by: caller.name().to_owned(), ..asked };
    let backup = Box::pin(app.backups.upload(backup, StreamReader::new(pieces.boxed()))).await?;
    Ok(located(StatusCode::CREATED, app.engine.store.backup(backup.id, None).await?))
}
