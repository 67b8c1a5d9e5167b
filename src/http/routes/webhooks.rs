//! Webhooks: endpoints that get events as signed HTTP calls.

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::clock;
use crate::domain::diagnosis::finding::Severity;
use crate::domain::model::id::WebhookId;
use crate::domain::model::name::{NAME_RULE, is_name};
use crate::domain::model::refusal::FieldError;
use crate::domain::webhooks::delivery::{DisabledBecause, fault_of_type};
use crate::domain::webhooks::formats::Format;
use crate::engine::events::webhooks::signature::new_secret;
use crate::http::access::Caller;
use crate::http::error::{ApiError, no_secret_key};
use crate::http::extract::{Body, Path, Query, invalid};
use crate::http::pagination::Page;
use crate::http::random::random_bytes;
use crate::http::state::AppState;
use crate::store::webhooks::{NewSecret, NewWebhook, Webhook, WebhookChange};

const DESCRIPTION_AT_MOST: usize = 512;
const LIST_AT_MOST: usize = 100;
const ROUTING_KEY: &str =
    "give the integration key of a PagerDuty service (Events API v2), without spaces";

/// A webhook without its secret.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Webhook)]
pub struct WebhookView {
    id: WebhookId,
    /// Of Slack's URL, which is a secret, only the beginning.
    url: String,
    /// `cloudevents`, `slack` or `pagerduty`.
    #[schema(value_type = String, required = false)]
    format: Format,
    #[schema(required = false)]
    min_severity: Severity,
    /// Types, each whole or as a beginning with `*` behind it.
    events: Vec<String>,
    /// Names; null for all topologies, and for events of none.
    topologies: Option<Vec<String>>,
    description: Option<String>,
    /// Whether events are queued for it and sent.
    enabled: bool,
    disabled_at: Option<DateTime<Utc>>,
    disabled_because: Option<DisabledBecause>,
    /// When the first of the attempts failed that have failed without a success since; null where the
    /// last one succeeded.
    failing_since: Option<DateTime<Utc>>,
    /// Until when calls are signed with the secret before the last one too; null where they are not.
    previous_secret_until: Option<DateTime<Utc>>,
    created_by: String,
    created_at: DateTime<Utc>,
}

/// A webhook with a new secret, which is shown this once.
#[derive(Debug, Serialize, ToSchema)]
pub struct NewWebhookSecret {
    #[serde(flatten)]
    webhook: WebhookView,
    /// What calls are signed with (Standard Webhooks): `whsec_` and base64.
    secret: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct WebhookList {
    items: Vec<WebhookView>,
    next_cursor: Option<String>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateWebhook {
    /// Where to call, by http or https. Loopback and private addresses only where
    /// `REEVE_WEBHOOK_ALLOW_CIDRS` has them.
    #[schema(min_length = 1, max_length = 2048, format = "uri")]
    url: String,
    /// `cloudevents` (the default), `slack` or `pagerduty`. It cannot be changed later.
    #[serde(default)]
    #[schema(value_type = Option<String>, pattern = "^(cloudevents|slack|pagerduty)$")]
    format: Option<Format>,
    /// For `pagerduty`: the integration key of a service. It is never shown again.
    #[serde(default)]
    #[schema(write_only, min_length = 1, max_length = 128)]
    routing_key: Option<String>,
    /// Less severe events are not sent; `info`, which is all, when left out.
    #[serde(default)]
    min_severity: Option<Severity>,
    /// Types, each whole or as a beginning with `*` behind it.
    #[schema(min_items = 1, max_items = 100, example = json!(["failover.*", "primary.changed"]))]
    events: Vec<String>,
    /// Names of topologies; left out for all, and for events of none.
    #[serde(default)]
    #[schema(min_items = 1, max_items = 100)]
    topologies: Option<Vec<String>>,
    #[serde(default)]
    #[schema(max_length = 512)]
    description: Option<String>,
}

/// What is to be another; what is left out stays.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeWebhook {
    #[serde(default)]
    #[schema(min_length = 1, max_length = 2048, format = "uri")]
    url: Option<String>,
    /// Only for the format `pagerduty`.
    #[serde(default)]
    #[schema(write_only, min_length = 1, max_length = 128)]
    routing_key: Option<String>,
    #[serde(default)]
    min_severity: Option<Severity>,
    #[serde(default)]
    #[schema(min_items = 1, max_items = 100)]
    events: Option<Vec<String>>,
    /// Null for all topologies.
    #[serde(default, deserialize_with = "crate::http::extract::present")]
    #[schema(value_type = Option<Vec<String>>, min_items = 1, max_items = 100)]
    topologies: Option<Option<Vec<String>>>,
    #[serde(default, deserialize_with = "crate::http::extract::present")]
    #[schema(value_type = Option<String>, max_length = 512)]
    description: Option<Option<String>>,
    /// `true` also for one that was disabled because it failed: what still waits for it is sent.
    #[serde(default)]
    enabled: Option<bool>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListWebhooks {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
}

impl From<Webhook> for WebhookView {
    fn from(w: Webhook) -> Self {
        Self {
            id: w.id,
            url: w.url,
            format: w.format,
            min_severity: w.min_severity,
            events: w.events,
            topologies: w.topologies,
            description: w.description,
            enabled: w.enabled,
            disabled_at: w.disabled_at,
            disabled_because: w.disabled_because,
            failing_since: w.failing_since,
            previous_secret_until: w.previous_secret_until,
            created_by: w.created_by,
            created_at: w.created_at,
        }
    }
}

/// Refuses fields of a webhook that make no sense. Those without a value are not checked.
async fn check(
    app: &AppState,
    url: Option<&str>,
    events: Option<&[String]>,
    topologies: Option<&[String]>,
    description: Option<&str>,
) -> Result<(), ApiError> {
    let mut faults = Vec::new();
    if let Some(events) = events {
        if events.is_empty() || events.len() > LIST_AT_MOST {
            faults
                .push(FieldError::new("/events", "name 1 to 100 types; `*` alone is all of them"));
        }
        let wrong = events.iter().enumerate();
        let wrong = wrong.filter_map(|(i, wanted)| Some((i, fault_of_type(wanted)?)));
        faults.extend(wrong.map(|(i, why)| FieldError::new(format!("/events/{i}"), why)));
    }
    if let Some(topologies) = topologies {
        if topologies.is_empty() || topologies.len() > LIST_AT_MOST {
            let rule = "name 1 to 100 topologies, or leave the field out for all";
            faults.push(FieldError::new("/topologies", rule));
        }
        let wrong = topologies.iter().enumerate().filter(|(_, name)| !is_name(name));
        faults.extend(wrong.map(|(i, _)| FieldError::new(format!("/topologies/{i}"), NAME_RULE)));
    }
    if description.is_some_and(|d| d.chars().count() > DESCRIPTION_AT_MOST) {
        faults.push(FieldError::new("/description", "a description has at most 512 characters"));
    }
    if let Some(url) = url
        && let Err(why) = app.engine.webhook_client.check_url(url).await
    {
        faults.push(FieldError::new("/url", why));
    }
    match faults.first().cloned() {
        None => Ok(()),
        Some(first) => Err(invalid(first).with_errors(faults)),
    }
}

/// Returns the URL as it is stored and shown, and what has to be sealed: Slack's URL or PagerDuty's routing key.
fn apart_from_access(
    format: Format,
    url: Option<String>,
    routing_key: Option<String>,
) -> Result<(Option<String>, Option<String>), ApiError> {
    let refused = |why| Err(invalid(FieldError::new("/routing_key", why)));
    let is_key = |key: &str| {
        (1..=128).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic())
    };
    match (format, routing_key) {
        (Format::PagerDuty, Some(key)) if !is_key(&key) => refused(ROUTING_KEY),
        (Format::PagerDuty, key) => Ok((url, key)),
        (_, Some(_)) => refused("only the format `pagerduty` has one; leave it out"),
        (Format::Slack, None) => {
            let parsed = url.as_deref().and_then(|url| url::Url::parse(url).ok());
            Ok((parsed.map(|url| format!("{}/...", url.origin().ascii_serialization())), url))
        }
        (Format::CloudEvents, None) => Ok((url, None)),
    }
}

fn to_be_sealed<'a>(
    app: &'a AppState,
    access: Option<&'a str>,
) -> Result<Option<NewSecret<'a>>, ApiError> {
    let Some(secret) = access else { return Ok(None) };
    let keys = app.engine.secret_keys.as_ref().ok_or_else(no_secret_key)?;
    Ok(Some(NewSecret { keys, secret, nonce: random_bytes()? }))
}

/// A new secret and the nonce to seal it with.
fn new_secret_and_nonce() -> Result<(String, [u8; 12]), ApiError> {
    let no_numbers = || ApiError::new("internal", "the machine gives no random numbers");
    Ok((new_secret().ok_or_else(no_numbers)?, random_bytes()?))
}

/// Webhooks, the newest first, without their secrets.
#[utoipa::path(get, path = "/v1/webhooks", operation_id = "list_webhooks", tag = "webhooks",
    params(ListWebhooks), responses((status = 200, description = "A page of webhooks.", body = WebhookList)))]
pub async fn list(
    State(app): State<AppState>,
    _caller: Caller,
    Query(query): Query<ListWebhooks>,
) -> Result<Json<WebhookList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let before = page.key::<Uuid>()?.map(WebhookId);
    let mut webhooks = app.engine.store.webhooks(before, page.fetch()).await?;
    let next_cursor = page.cut(&mut webhooks, |w| w.id.to_string());
    Ok(Json(WebhookList {
        items: webhooks.into_iter().map(WebhookView::from).collect(),
        next_cursor,
    }))
}

/// Subscribes an endpoint to events. Its secret is in this answer and nowhere else.
#[utoipa::path(post, path = "/v1/webhooks", operation_id = "create_webhook", tag = "webhooks",
    request_body = CreateWebhook, responses((status = 201, description = "The webhook.", body = NewWebhookSecret)))]
pub async fn create(
    State(app): State<AppState>,
    caller: Caller,
    Body(body): Body<CreateWebhook>,
) -> Result<(StatusCode, Json<NewWebhookSecret>), ApiError> {
    let (topologies, description) = (body.topologies.as_deref(), body.description.as_deref());
    check(&app, Some(&body.url), Some(&body.events), topologies, description).await?;
    let keys = app.engine.secret_keys.as_ref().ok_or_else(no_secret_key)?;
    let (secret, nonce) = new_secret_and_nonce()?;
    let format = body.format.unwrap_or_default();
    if format == Format::PagerDuty && body.routing_key.is_none() {
        return Err(invalid(FieldError::new("/routing_key", ROUTING_KEY)));
    }
    let (url, access) = apart_from_access(format, Some(body.url), body.routing_key)?;
    let access = to_be_sealed(&app, access.as_deref())?;
    let new = NewWebhook {
        id: WebhookId(clock::new_id()),
        url: url.unwrap_or_default(),
        format,
        min_severity: body.min_severity.unwrap_or(Severity::Info),
        events: body.events,
        topologies: body.topologies,
        description: body.description,
        created_by: caller.name().to_owned(),
    };
    let sealed = NewSecret { keys, secret: &secret, nonce };
    let webhook = app.engine.store.add_webhook(&new, &sealed, access.as_ref()).await?;
    Ok((StatusCode::CREATED, Json(NewWebhookSecret { webhook: webhook.into(), secret })))
}

/// One webhook.
#[utoipa::path(get, path = "/v1/webhooks/{id}", operation_id = "get_webhook", tag = "webhooks",
    params(("id" = WebhookId, Path)), responses((status = 200, description = "The webhook.", body = WebhookView)))]
pub async fn get(
    State(app): State<AppState>,
    _caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<WebhookView>, ApiError> {
    Ok(Json(app.engine.store.webhook(WebhookId(id)).await?.into()))
}

/// Changes a webhook, or enables one that was disabled.
#[utoipa::path(patch, path = "/v1/webhooks/{id}", operation_id = "change_webhook", tag = "webhooks",
    params(("id" = WebhookId, Path)), request_body = ChangeWebhook,
    responses((status = 200, description = "The webhook as it is now.", body = WebhookView)))]
pub async fn change(
    State(app): State<AppState>,
    _caller: Caller,
    Path(id): Path<Uuid>,
    Body(body): Body<ChangeWebhook>,
) -> Result<Json<WebhookView>, ApiError> {
    let topologies = body.topologies.as_ref().and_then(Option::as_deref);
    let description = body.description.as_ref().and_then(Option::as_deref);
    check(&app, body.url.as_deref(), body.events.as_deref(), topologies, description).await?;
    let now = app.engine.store.webhook(WebhookId(id)).await?;
    // Slack's URL as it is shown must not replace the real one.
    let url = body.url.filter(|url| *url != now.url);
    let (url, access) = apart_from_access(now.format, url, body.routing_key)?;
    let access = to_be_sealed(&app, access.as_deref())?;
    let change = WebhookChange {
        url,
        min_severity: body.min_severity,
        events: body.events,
        topologies: body.topologies,
        description: body.description,
        enabled: body.enabled,
    };
    Ok(Json(app.engine.store.change_webhook(now.id, &change, access.as_ref()).await?.into()))
}

/// Forgets a webhook, with what was still to be sent to it and its log.
#[utoipa::path(delete, path = "/v1/webhooks/{id}", operation_id = "delete_webhook", tag = "webhooks",
    params(("id" = WebhookId, Path)), responses((status = 204, description = "It is gone.")))]
pub async fn delete(
    State(app): State<AppState>,
    _caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<StatusCode, ApiError> {
    app.engine.store.delete_webhook(WebhookId(id)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Gives a webhook another secret, shown this once. For 24 hours calls carry two signatures, one with
/// each secret.
#[utoipa::path(post, path = "/v1/webhooks/{id}/rotate-secret", operation_id = "rotate_webhook_secret", tag = "webhooks",
    params(("id" = WebhookId, Path)),
    responses((status = 200, description = "The webhook with its new secret.", body = NewWebhookSecret)))]
pub async fn rotate(
    State(app): State<AppState>,
    _caller: Caller,
    Path(id): Path<Uuid>,
) -> Result<Json<NewWebhookSecret>, ApiError> {
    let keys = app.engine.secret_keys.as_ref().ok_or_else(no_secret_key)?;
    let (secret, nonce) = new_secret_and_nonce()?;
    let sealed = NewSecret { keys, secret: &secret, nonce };
    let webhook = app.engine.store.rotate_webhook_secret(WebhookId(id), &sealed).await?;
    Ok(Json(NewWebhookSecret { webhook: webhook.into(), secret }))
}
