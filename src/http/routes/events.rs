//! The journal, as pages and as a stream.

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::domain::model::event::{Event, fault_of_former_type};
use crate::domain::model::id::PlanId;
use crate::http::access::Caller;
use crate::http::auth::digest;
use crate::http::error::ApiError;
use crate::http::extract::Query;
use crate::http::moment::Moment;
use crate::http::pagination::{Page, bad_cursor};
use crate::http::random::random_bytes;
use crate::http::sse;
use crate::http::state::AppState;
use crate::store::journal::EventFilter;

/// A ticket only serves to open a stream right after it was made.
const TICKET_SECONDS: f64 = 60.0;

#[derive(Debug, Serialize, ToSchema)]
pub struct EventList {
    items: Vec<Event>,
    next_cursor: Option<String>,
    /// The time up to which events were deleted that would be on this page, or after it. Left out where none were.
    #[serde(skip_serializing_if = "Option::is_none")]
    deleted_until: Option<DateTime<Utc>>,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ListEvents {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<i64>,
    cursor: Option<String>,
    /// Name of a topology.
    topology: Option<String>,
    /// Id of a plan.
    plan: Option<Uuid>,
    /// Types with commas between them; one that ends with `*` stands for all that begin so.
    #[param(example = "plan.*,node.down")]
    types: Option<String>,
    /// Only events from this time on: `2026-12-22T04:00:00Z`, a date, or `-10m` for ten minutes ago.
    #[param(value_type = Option<DateTime<Utc>>)]
    since: Option<Moment>,
    /// Only events before this time, written alike.
    #[param(value_type = Option<DateTime<Utc>>)]
    until: Option<Moment>,
    /// `asc`, or `desc` for the newest first.
    #[serde(default)]
    #[param(value_type = Option<String>, example = "desc")]
    order: Order,
}

/// In which order events are listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Default)]
#[serde(rename_all = "snake_case")]
pub enum Order {
    #[default]
    Asc,
    Desc,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct StreamEvents {
    topology: Option<String>,
    plan: Option<Uuid>,
    /// Types with commas between them; one that ends with `*` stands for all that begin so.
    types: Option<String>,
    #[param(value_type = Option<DateTime<Utc>>)]
    since: Option<Moment>,
    /// Where to go on, for clients that cannot send the `Last-Event-ID` header. Without either the
    /// stream begins with what happens next.
    #[param(minimum = 0)]
    last_event_id: Option<i64>,
    /// A ticket from `POST /v1/stream-tickets`, for clients that cannot send a token.
    #[expect(dead_code, reason = "read by the authentication, which comes before")]
    ticket: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct StreamTicket {
    /// For `?ticket=` of a stream.
    ticket: String,
    expires_at: DateTime<Utc>,
}

fn types(list: Option<&str>) -> Result<Vec<String>, ApiError> {
    let types: Vec<String> = list
        .unwrap_or_default()
        .split(',')
        .map(str::trim)
        .filter(|t| !t.is_empty())
        .map(str::to_owned)
        .collect();
    if let Some(why) = types.iter().find_map(|wanted| fault_of_former_type(wanted)) {
        return Err(ApiError::new("invalid_parameter", format!("types: {why}")));
    }
    let simple = |c: char| c.is_ascii_lowercase() || matches!(c, '.' | '_' | '*');
    if types.iter().all(|t| t.chars().all(simple)) {
        return Ok(types);
    }
    Err(ApiError::new(
        "invalid_parameter",
        "types are names such as plan.failed or node.*, with commas between them",
    ))
}

/// Events in the order in which they were committed, or from the newest on.
#[utoipa::path(get, path = "/v1/events", operation_id = "list_events", tag = "events",
    params(ListEvents), responses((status = 200, description = "A page of events.", body = EventList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Query(query): Query<ListEvents>,
) -> Result<Json<EventList>, ApiError> {
    let page = Page::read(query.limit, query.cursor.as_deref())?;
    let newest_first = query.order == Order::Desc;
    let position = page.after.as_deref().map(|key| read_position(key).ok_or_else(bad_cursor));
    let (last, known_deleted) = position.transpose()?.unzip();
    let filter = EventFilter {
        after: last.filter(|_| !newest_first).unwrap_or(0),
        before: last.filter(|_| newest_first),
        newest_first,
        topology: query.topology,
        plan: query.plan.map(PlanId),
        types: types(query.types.as_deref())?,
        since: query.since.map(|since| since.at),
        until: query.until.map(|until| until.at),
        visible: caller.covered.clone(),
    };
    let mut items = app.engine.store.events(&filter, page.fetch()).await?;
    // Check for deletions after the read, so that no event goes missing unreported.
    let deleted = app.engine.store.last_deleted_event(&filter).await?;
    let (deleted_id, deleted_until) = deleted.map(|deleted| (deleted.id, deleted.at)).unzip();
    if newest_first {
        let next_cursor = page.cut(&mut items, |e| e.id.to_string());
        // Those that were deleted would be at the very end.
        let deleted_until = deleted_until.filter(|_| next_cursor.is_none());
        return Ok(Json(EventList { items, next_cursor, deleted_until }));
    }
    if let (Some(known), Some(deleted)) = (known_deleted, deleted)
        && deleted.id > known
    {
        return Err(sse::deleted_events(deleted));
    }
    // The cursor records the deletions already reported, so that later pages do not fail on them.
    let known = deleted_id.or(known_deleted).unwrap_or(0);
    let position = |id| if known == 0 { format!("{id}") } else { format!("{id} {known}") };
    let next_cursor = page.cut(&mut items, |e| position(e.id));
    Ok(Json(EventList { items, next_cursor, deleted_until }))
}

/// The event after which a page begins, and the last one that was known to be deleted when the first page was read.
fn read_position(key: &str) -> Option<(i64, i64)> {
    let (id, known_deleted) = key.split_once(' ').unwrap_or((key, "0"));
    Some((id.parse().ok()?, known_deleted.parse().ok()?))
}

/// Events as they happen (server-sent events). `Last-Event-ID` goes on without loss or repetition.
#[utoipa::path(get, path = "/v1/events/stream", operation_id = "stream_events", tag = "events",
    params(StreamEvents, ("Last-Event-ID" = Option<i64>, Header, description = "The id of the last event that arrived.")),
    responses((status = 200, description = "A stream of events; each message's data is an Event.", body = String, content_type = "text/event-stream")))]
pub async fn stream(
    State(app): State<AppState>,
    _turn: sse::Turn,
    caller: Caller,
    headers: HeaderMap,
    Query(query): Query<StreamEvents>,
) -> Result<Response, ApiError> {
    let asked = sse::last_event_id(&headers, query.last_event_id)?;
    // A client reconnects with the same query, in which `-10m` would then skip what it has missed for longer.
    let since = query.since.filter(|since| !since.is_relative || asked.is_none_or(|id| id == 0));
    let after = match (asked, since) {
        (Some(id), _) => id,
        (None, Some(since)) if since.is_relative => last_event_before(&app, since.at).await?,
        (None, Some(_)) => 0,
        (None, None) => app.engine.store.last_event_id().await?,
    };
    let filter = EventFilter {
        after,
        topology: query.topology,
        plan: query.plan.map(PlanId),
        types: types(query.types.as_deref())?,
        since: since.map(|since| since.at),
        visible: caller.covered.clone(),
        ..EventFilter::default()
    };
    sse::journal_stream(app, &caller, filter, asked.is_some()).await
}

/// The id of the newest event before a time; 0 where there is none.
async fn last_event_before(app: &AppState, time: DateTime<Utc>) -> Result<i64, ApiError> {
    let earlier = EventFilter { until: Some(time), newest_first: true, ..EventFilter::default() };
    Ok(app.engine.store.events(&earlier, 1).await?.first().map_or(0, |event| event.id))
}

/// Makes a short-lived ticket with the caller's rights, for browsers, whose EventSource sends no
/// header.
#[utoipa::path(post, path = "/v1/stream-tickets", operation_id = "create_stream_ticket", tag = "events",
    responses((status = 201, description = "The ticket.", body = StreamTicket)))]
pub async fn ticket(
    State(app): State<AppState>,
    caller: Caller,
) -> Result<(StatusCode, Json<StreamTicket>), ApiError> {
    let bytes: [u8; 24] = random_bytes()?;
    let ticket = URL_SAFE_NO_PAD.encode(bytes);
    let store = &app.engine.store;
    let expires_at = store.add_ticket(caller.token.id, &digest(&ticket), TICKET_SECONDS).await?;
    Ok((StatusCode::CREATED, Json(StreamTicket { ticket, expires_at })))
}
