//! Repositories: where backups are kept.

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::backups::Scan;
use crate::domain::model::backup::LOCAL;
use crate::domain::model::name::{NAME_RULE, is_name};
use crate::domain::model::{FieldError, Refusal};
use crate::http::access::Caller;
use crate::http::error::ApiError;
use crate::http::extract::{Body, Path, invalid};
use crate::http::state::AppState;
use crate::store::repositories::RepositorySettings;

const LONGEST_TEXT: usize = 2000;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "name": "offsite", "url": "s3://backups/redis", "region": "eu-central-1", "ambient_credentials": true }))]
pub struct SaveRepository {
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    name: String,
    /// `s3://BUCKET/PREFIX`, or `file:///FOLDER` below `REEVE_REPOSITORY_DIR`.
    #[schema(max_length = 2000)]
    url: String,
    /// Of another service than Amazon's. Private addresses only where `REEVE_REPOSITORY_ALLOW_CIDRS` has them.
    #[serde(default)]
    endpoint: Option<String>,
    #[serde(default)]
    region: Option<String>,
    #[serde(default)]
    access_key_id: Option<String>,
    /// It is sealed, and never shown.
    #[serde(default)]
    secret_access_key: Option<String>,
    /// Whether to use the credentials of Reeve's environment or machine instead.
    #[serde(default)]
    ambient_credentials: bool,
    /// Public keys of age that can open what is written from now on, beside Reeve's own.
    #[serde(default)]
    #[schema(max_items = 20)]
    recipients: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Repository)]
pub struct RepositoryView {
    name: String,
    url: String,
    endpoint: Option<String>,
    region: Option<String>,
    access_key_id: Option<String>,
    ambient_credentials: bool,
    recipients: Vec<String>,
    /// Null for `local` until it is first used.
    created_at: Option<DateTime<Utc>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct RepositoryList {
    items: Vec<RepositoryView>,
    /// Always null.
    next_cursor: Option<String>,
}

async fn all(app: &AppState) -> Result<Vec<RepositoryView>, ApiError> {
    let stored = app.engine.store.repositories().await?.into_iter();
    let mut all: Vec<_> = stored.map(|it| (it.name, it.settings, Some(it.created_at))).collect();
    if all.iter().all(|(name, ..)| name != LOCAL) {
        all.insert(0, (LOCAL.to_owned(), RepositorySettings::default(), None));
    }
    let view = |(name, settings, created_at): (String, RepositorySettings, _)| {
        let RepositorySettings { url, endpoint, region, access_key_id, recipients } = settings;
        let ambient_credentials = url.starts_with("s3:") && access_key_id.is_none();
        let url = if name == LOCAL {
            format!("file://{}", app.backups.local_path().display())
        } else {
            url
        };
        RepositoryView {
            name,
            url,
            endpoint,
            region,
            access_key_id,
            ambient_credentials,
            recipients,
            created_at,
        }
    };
    Ok(all.into_iter().map(view).collect())
}

async fn find(app: &AppState, name: &str) -> Result<RepositoryView, ApiError> {
    all(app)
        .await?
        .into_iter()
        .find(|one| one.name == name)
        .ok_or_else(|| ApiError::not_found("repository", name))
}

async fn save(
    app: &AppState,
    body: SaveRepository,
    replaces: bool,
) -> Result<RepositoryView, ApiError> {
    let SaveRepository {
        name,
        url,
        endpoint,
        region,
        access_key_id,
        secret_access_key,
        ambient_credentials,
        recipients,
    } = body;
    let wrong = |field: &str, why: &str| Err(invalid(FieldError::new(field, why)));
    if !is_name(&name) {
        return wrong("/name", NAME_RULE);
    }
    let texts = [
        ("/url", Some(&url)),
        ("/endpoint", endpoint.as_ref()),
        ("/region", region.as_ref()),
        ("/access_key_id", access_key_id.as_ref()),
        ("/secret_access_key", secret_access_key.as_ref()),
    ];
    let is_odd = |text: &String| {
        !(1..=LONGEST_TEXT).contains(&text.len()) || text.contains(char::is_control)
    };
    if let Some((field, _)) = texts.iter().find(|(_, text)| text.is_some_and(is_odd)) {
        return wrong(field, "give one line of at most 2000 bytes");
    }
    match (
        url.starts_with("s3:"),
        access_key_id.is_some(),
        secret_access_key.is_some(),
        ambient_credentials,
    ) {
        (true, true, true, false) | (false, false, false, false) => {}
        (true, false, false, true) if endpoint.is_none() => {}
        (true, false, false, true) => {
            return wrong(
                "/ambient_credentials",
                "these go to Amazon alone: give this endpoint an access key of its own",
            );
        }
        (true, ..) => {
            return wrong(
                "/access_key_id",
                "give either `access_key_id` and `secret_access_key`, or `ambient_credentials: true`",
            );
        }
        (false, ..) => return wrong("/url", "credentials are for s3://BUCKET/PREFIX"),
    }
    let settings = RepositorySettings { url, endpoint, region, access_key_id, recipients };
    Box::pin(app.backups.save_repository(&name, &settings, secret_access_key, replaces)).await?;
    find(app, &name).await
}

/// All repositories. `local` is always among them.
#[utoipa::path(get, path = "/v1/repositories", operation_id = "list_repositories", tag = "backups",
    responses((status = 200, description = "The repositories.", body = RepositoryList)))]
pub async fn list(
    State(app): State<AppState>,
    _caller: Caller,
) -> Result<Json<RepositoryList>, ApiError> {
    Ok(Json(RepositoryList { items: all(&app).await?, next_cursor: None }))
}

/// Adds a repository, after a probe was written, read and deleted there.
#[utoipa::path(post, path = "/v1/repositories", operation_id = "create_repository", tag = "backups", request_body = SaveRepository,
    responses((status = 201, description = "It works.", body = RepositoryView, headers(("Location" = String)))))]
pub async fn create(
    State(app): State<AppState>,
    _caller: Caller,
    Body(body): Body<SaveRepository>,
) -> Result<Response, ApiError> {
    let saved = save(&app, body, false).await?;
    Ok((
        StatusCode::CREATED,
        [(header::LOCATION, format!("/v1/repositories/{}", saved.name))],
        Json(saved),
    )
        .into_response())
}

/// One repository.
#[utoipa::path(get, path = "/v1/repositories/{name}", operation_id = "get_repository", tag = "backups", params(("name" = String, Path)),
    responses((status = 200, description = "The repository.", body = RepositoryView)))]
pub async fn get(
    State(app): State<AppState>,
    _caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<RepositoryView>, ApiError> {
    Ok(Json(find(&app, &name).await?))
}

/// Gives a repository other credentials, recipients or another endpoint. Its name and URL stay.
#[utoipa::path(put, path = "/v1/repositories/{name}", operation_id = "replace_repository", tag = "backups", params(("name" = String, Path)), request_body = SaveRepository,
    responses((status = 200, description = "It works.", body = RepositoryView)))]
pub async fn replace(
    State(app): State<AppState>,
    _caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<SaveRepository>,
) -> Result<Json<RepositoryView>, ApiError> {
    if find(&app, &name).await?.name != body.name {
        return Err(invalid(FieldError::new("/name", "a repository keeps its name")));
    }
    Ok(Json(save(&app, body, true).await?))
}

/// Forgets a repository and its backups. Nothing in it is deleted, and a scan finds all again.
#[utoipa::path(delete, path = "/v1/repositories/{name}", operation_id = "delete_repository", tag = "backups", params(("name" = String, Path)),
    responses((status = 204, description = "It is forgotten.")))]
pub async fn delete(
    State(app): State<AppState>,
    _caller: Caller,
    Path(name): Path<String>,
) -> Result<StatusCode, ApiError> {
    if find(&app, &name).await?.name == LOCAL {
        return Err(Refusal::InUse("`local` always exists".to_owned()).into());
    }
    app.engine.store.delete_repository(&name).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Takes in the backups that a repository has and the database does not know.
#[utoipa::path(post, path = "/v1/repositories/{name}/scan", operation_id = "scan_repository", tag = "backups", params(("name" = String, Path)),
    responses((status = 200, description = "What was new.", body = Scan)))]
pub async fn scan(
    State(app): State<AppState>,
    _caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<Scan>, ApiError> {
    Ok(Json(Box::pin(app.backups.scan(&find(&app, &name).await?.name)).await?))
}
