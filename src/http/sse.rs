//! Server-sent events (WHATWG HTML, section 9.2): replay from the journal, then follow its tail.
//!
//! A stream only remembers the id of the last event that it has sent. It reads events from Postgres
//! until it has caught up with the [tail](crate::engine::events::journal_tail), which all streams
//! share, and again whenever it falls behind that. So nothing is lost or repeated, however slow a
//! client is and however often its connection breaks.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::extract::{FromRef, FromRequestParts};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::sse::{Event as Message, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use chrono::SecondsFormat;
use futures::stream::{self, Stream};
use tokio::sync::OwnedSemaphorePermit;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::broadcast::{self};
use tokio_util::sync::CancellationToken;

use super::access::Caller;
use super::error::ApiError;
use super::state::AppState;
use crate::domain::model::event::{Event, EventType};
use crate::domain::model::id::PlanId;
use crate::domain::plan_record::Plan;
use crate::engine::Engine;
use crate::engine::events::journal_tail::{EncodedEvent, TailMessage};
use crate::engine::events::progress::StepProgress;
use crate::engine::events::stream_sessions::StreamSession;
use crate::store::StoreError;
use crate::store::journal::EventFilter;
use crate::store::retention::LastDeleted;

const BATCH: i64 = 200;
/// The pause between two attempts to read a database that does not answer.
const PAUSE: Duration = Duration::from_secs(1);
/// How long a request waits for its turn to open a stream.
const TURN: Duration = Duration::from_secs(15);
/// How often a client gets the current id while only filtered-out events occur. Short enough that
/// retention has not yet deleted anything after its last id.
const TELL_ID_EVERY: Duration = Duration::from_mins(10);
/// How long a new stream waits for the journal tail to be ready after startup.
const START: Duration = Duration::from_secs(5);

/// The permit to open a stream. A request takes it before it asks the database for anything, and
/// holds it until the stream is open. When very many clients connect at once, they wait here and
/// not for the connections to the database, which keepers and other requests need.
pub struct Turn {
    _permit: OwnedSemaphorePermit,
}

impl<S> FromRequestParts<S> for Turn
where
    AppState: FromRef<S>,
    S: Send + Sync,
{
    type Rejection = ApiError;

    async fn from_request_parts(_: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let permit = AppState::from_ref(state).engine.journal_tail.permit_to_open(TURN).await;
        permit.map(|permit| Self { _permit: permit }).ok_or_else(|| {
            ApiError::new("busy", "too many streams are being opened at once; try again shortly")
        })
    }
}

/// The id after which a client wants to go on: from the `Last-Event-ID` header, or from the query,
/// for clients that cannot send the header.
pub fn last_event_id(headers: &HeaderMap, query: Option<i64>) -> Result<Option<i64>, ApiError> {
    match headers.get("last-event-id") {
        None => Ok(query),
        Some(value) => {
            let id = value.to_str().ok().and_then(|v| v.trim().parse().ok());
            id.map(Some).ok_or_else(|| {
                ApiError::new("invalid_parameter", "Last-Event-ID is the number of an event")
            })
        }
    }
}

/// The stream of one plan, from its first event or from where the client was cut off. A client that
/// has seen the plan's end gets 204.
pub async fn plan_stream(
    app: AppState,
    caller: &Caller,
    plan: &Plan,
    after: Option<i64>,
) -> Result<Response, ApiError> {
    let (plan, is_over, after) = (plan.id, plan.state.is_final(), after.unwrap_or(0));
    match app.engine.store.plan_end(plan).await? {
        // The plan has no further events, even if `after` is an id unknown to the journal.
        Some(end) if after > 0 && after >= end => return Ok(StatusCode::NO_CONTENT.into_response()),
        // Its events were deleted.
        None if is_over && after > 0 => return Ok(StatusCode::NO_CONTENT.into_response()),
        None if is_over => {
            let why = format!(
                "the events of the plan {plan} are no longer kept; GET /v1/plans/{plan} says how it ended"
            );
            return Err(ApiError::new("gone", why));
        }
        Some(_) | None => {}
    }
    let filter = EventFilter { after, plan: Some(plan), ..EventFilter::default() };
    let mut follower = Follower::new(app, caller, filter, Some(plan));
    follower.begin().await?;
    Ok(respond(follower))
}

/// Streams the journal's events that match `filter`. A resuming client is refused if events after
/// its position were deleted; a new client gets those that remain.
pub async fn journal_stream(
    app: AppState,
    caller: &Caller,
    filter: EventFilter,
    goes_on: bool,
) -> Result<Response, ApiError> {
    let mut follower = Follower::new(app, caller, filter, None);
    if !goes_on {
        let deleted = follower.engine.store.last_deleted_event(&follower.filter).await?;
        follower.known_deleted = deleted.map_or(0, |deleted| deleted.id);
    }
    follower.begin().await?;
    Ok(respond(follower))
}

struct Follower {
    engine: Arc<Engine>,
    stop: CancellationToken,
    session: StreamSession,
    filter: EventFilter,
    plan: Option<PlanId>,
    /// The id after which the stream began.
    from: i64,
    tail: broadcast::Receiver<TailMessage>,
    progress: broadcast::Receiver<StepProgress>,
    ready: VecDeque<Message>,
    /// Whether Postgres may have events that the tail will not bring any more.
    behind: bool,
    ended: bool,
    greeted: bool,
    /// When the client got an id last.
    told_id: Instant,
    /// The last event already deleted when the stream began.
    known_deleted: i64,
}

impl Follower {
    fn new(app: AppState, caller: &Caller, filter: EventFilter, plan: Option<PlanId>) -> Self {
        let AppState { engine, stop, .. } = app;
        let session = engine.stream_sessions.open(caller.token.id, caller.covered.as_ref());
        // Subscribe before the first read, so that no event is missed.
        let (tail, progress) = (engine.journal_tail.follow(), engine.progress.follow());
        let (ready, behind) = (VecDeque::new(), true);
        let (ended, greeted, from) = (false, false, filter.after);
        Self {
            engine,
            stop,
            session,
            filter,
            plan,
            from,
            tail,
            progress,
            ready,
            behind,
            ended,
            greeted,
            told_id: Instant::now(),
            known_deleted: 0,
        }
    }

    /// Finds the start position and reads the first page. This precedes the response, so that an
    /// error can still set the HTTP status.
    async fn begin(&mut self) -> Result<(), ApiError> {
        let ready = tokio::time::timeout(START, self.engine.journal_tail.ready()).await;
        let position = ready
            .map_err(|_| ApiError::new("database_unavailable", "the journal cannot be read yet"))?;
        if self.filter.after > position {
            let newest = self.engine.store.last_event_id().await?;
            if self.filter.after > newest {
                return Err(ApiError::new(
                    "gone",
                    format!(
                        "this database knows no event {}, its newest is {newest}; was it restored from a backup? What you know from later events may never have happened: read the state and GET /v1/events again, and go on from there",
                        self.filter.after
                    ),
                ));
            }
        }
        // What the tail will bring need not be read.
        self.behind = self.filter.after < position;
        if self.behind
            && let Some(deleted) = self.replay().await?
        {
            return Err(deleted_events(deleted));
        }
        Ok(())
    }

    /// Reads the next page from Postgres. If unread events were deleted, returns the last deleted
    /// one instead.
    async fn replay(&mut self) -> Result<Option<LastDeleted>, StoreError> {
        let store = &self.engine.store;
        let events = self.engine.journal_tail.replay(store, &self.filter, BATCH).await?;
        // The stream of a plan has checked already that its events are there.
        if self.plan.is_none() {
            let deleted = store.last_deleted_event(&self.filter).await?;
            if let Some(deleted) = deleted.filter(|deleted| deleted.id > self.known_deleted) {
                return Ok(Some(deleted));
            }
        }
        if self.skips_gained_topology(&events).await? {
            self.ended = true;
            return Ok(None);
        }
        // A short page is the last one: what it lacks was committed later, and the tail brings it.
        self.behind = events.len() as i64 == BATCH;
        for event in events.into_iter().filter_map(EncodedEvent::of) {
            self.take(&event);
        }
        Ok(None)
    }

    /// Whether a page may lack events of a topology that the token has gained by labels since the stream began. The
    /// client's id must not pass those: it gets them when it reconnects.
    async fn skips_gained_topology(&self, page: &[Event]) -> Result<bool, StoreError> {
        let Some(before) = self.filter.visible.as_ref() else { return Ok(false) };
        let is_later = page.last().is_some_and(|event| event.id > before.newest_event);
        if !is_later || before.scope.labels.is_empty() {
            return Ok(false);
        }
        Ok(self.engine.store.covered(&before.scope, before.token_created_at).await?.labelled()
            != before.labelled())
    }

    /// Reads the next page for a stream that is open. Where the database does not answer, the
    /// stream stays open and tries again.
    async fn catch_up(&mut self) {
        match self.replay().await {
            Ok(None) => {}
            // Events were deleted. The client gets the error when it reconnects.
            Ok(Some(_)) => self.ended = true,
            Err(error) => {
                tracing::warn!(
                    error = &error as &dyn std::error::Error,
                    "a stream cannot read the journal"
                );
                tokio::time::sleep(PAUSE).await;
            }
        }
    }

    async fn next(mut self) -> Option<(Result<Message, Infallible>, Self)> {
        if !self.greeted {
            self.greeted = true;
            let mut hello = Message::default().retry(Duration::from_secs(2)).comment("reeve");
            // An id without data is no message, but clients remember it. A client that is cut off
            // before the first event comes back with it, and misses nothing. The stream of a plan
            // does not need that, since it begins with the plan's first event anyway.
            if self.plan.is_none() {
                hello = hello.id(self.from.to_string());
            }
            return Some((Ok(hello), self));
        }
        loop {
            if let Some(message) = self.ready.pop_front() {
                return Some((Ok(message), self));
            }
            if self.ended || self.stop.is_cancelled() || self.session.ended.is_cancelled() {
                return None;
            }
            if self.behind {
                let (stop, ended) = (self.stop.clone(), self.session.ended.clone());
                tokio::select! {
                    () = stop.cancelled() => return None,
                    () = ended.cancelled() => return None,
                    // Boxed, since the query's future would dominate the size of each idle stream.
                    () = Box::pin(self.catch_up()) => continue,
                }
            }
            tokio::select! {
                () = self.stop.cancelled() => return None,
                () = self.session.ended.cancelled() => return None,
                message = self.tail.recv() => match message {
                    Ok(TailMessage::Event(event)) => {
                        let visible = self.filter.visible.as_ref();
                        // The client reconnects, and goes on from here with what its token covers then.
                        self.ended |= visible.is_some_and(|own| own.is_outdated_by(&event.event));
                        if self.filter.matches(&event.event) {
                            self.take(&event);
                        } else if !self.ended {
                            self.pass(event.event.id);
                        }
                    }
                    Err(RecvError::Lagged(_)) => self.behind = true,
                    // The database was restored to an older state. The client gets the error when
                    // it reconnects.
                    Ok(TailMessage::Rewound) | Err(RecvError::Closed) => return None,
                },
                told = self.progress.recv() => {
                    if let Ok(told) = told && self.plan.is_some() && told.plan == self.plan {
                        self.ready.extend(progress(&told));
                    }
                }
            }
        }
    }

    /// Skips a filtered-out event, and periodically sends the client the current id.
    fn pass(&mut self, id: i64) {
        if self.plan.is_none() && id > self.filter.after && self.told_id.elapsed() >= TELL_ID_EVERY
        {
            (self.filter.after, self.told_id) = (id, Instant::now());
            self.ready.push_back(Message::default().comment("reeve").id(id.to_string()));
        }
    }

    fn take(&mut self, encoded: &EncodedEvent) {
        let (id, kind) = (encoded.event.id, &encoded.event.kind);
        (self.filter.after, self.told_id) = (id, Instant::now());
        self.ready.push_back(Message::default().event(kind).data(&encoded.json).id(id.to_string()));
        let ends = EventType::parse(kind).is_some_and(EventType::ends_plan);
        self.ended |= self.plan.is_some() && ends;
    }
}

/// The error for resuming from a position after which retention has deleted events.
pub fn deleted_events(last: LastDeleted) -> ApiError {
    let (id, at) = (last.id, last.at.to_rfc3339_opts(SecondsFormat::Secs, true));
    let why = format!(
        "events up to {id} ({at}) were deleted, since they are older than REEVE_KEEP_EVENTS or REEVE_KEEP_INCIDENTS; read the state as it is now, then open the stream with Last-Event-ID: {id}, or list the events without a cursor"
    );
    ApiError::new("gone", why).with_resume_after(last.id)
}

fn progress(told: &StepProgress) -> Option<Message> {
    Message::default().event("progress").json_data(told).ok()
}

fn respond(follower: Follower) -> Response {
    send(stream::unfold(follower, Follower::next))
}

/// The response that streams these messages.
pub fn send(stream: impl Stream<Item = Result<Message, Infallible>> + Send + 'static) -> Response {
    let keep_alive = KeepAlive::new().interval(Duration::from_secs(15));
    let mut response = Sse::new(stream).keep_alive(keep_alive).into_response();
    // A proxy that buffers would hold events back.
    let headers = response.headers_mut();
    headers.insert("x-accel-buffering", header::HeaderValue::from_static("no"));
    response
}
