//! `Idempotency-Key`: a repeated POST gets the first answer, and does nothing.
//!
//! The key is claimed in the database before the handler runs, so that of all repeats, on whichever
//! instance, only one runs. The answer is kept as soon as there is one. If the process dies before
//! that, the claim ends after a while, and a repeat is carried out again. But a plan or rollout is not
//! made twice: it has the id of the claim, by which the repeat finds it.
//!
//! A request with a key is carried out to its end even if its client hangs up, so that a repeat
//! finds its answer and not half of its work.
//!
//! An answer may hold a secret that is shown only once, and a body may hold a password. So answers
//! are sealed with a key that is derived from the caller's bearer token or session, which are not stored. The
//! digest that tells requests apart contains that token as well. So no route has to say that it
//! deals with secrets.

use std::convert::Infallible;
use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::extract::{FromRequestParts, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use tracing::Instrument;
use uuid::Uuid;

use super::access::Caller;
use super::auth;
use super::error::{ApiError, Problem};
use super::extract::read_body;
use super::lookup::{find_plan, find_rollout, may_still_see};
use super::plan_answers::{StartedPlan, started};
use super::random::random_bytes;
use super::rollout_answers;
use super::state::AppState;
use crate::clock;
use crate::domain::model::access::Role;
use crate::domain::model::id::PlanId;
use crate::store::idempotency::{KeyClaim, KeyedRequest};
use crate::store::secret_key::SecretKey;

pub const HEADER: &str = "Idempotency-Key";
/// Marks a replayed response.
pub const REPLAYED: HeaderName = HeaderName::from_static("idempotency-replayed");

/// How often the claim on a key is extended while its request is carried out.
const EXTEND_EVERY: Duration = Duration::from_secs(4);
/// How many attempts are made to keep an answer. When they all fail, repeats do not get it.
const KEEP_ATTEMPTS: u32 = 3;
/// How many answers are kept for a viewer. What a viewer asks for changes nothing, so a late repeat may
/// as well be carried out again.
const KEYS_OF_A_VIEWER: i64 = 20;
/// The largest answer that is kept. No route gives a larger one.
const ANSWER_LIMIT: usize = 64 << 20;

/// The id for the plan or rollout that a request makes, if the request has a key.
#[derive(Debug, Clone, Copy, Default)]
pub struct ClaimedId(pub Option<Uuid>);

impl<S: Sync> FromRequestParts<S> for ClaimedId {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(parts.extensions.get().copied().unwrap_or_default())
    }
}

/// Middleware: runs each POST with an idempotency key only once.
pub async fn once(State(app): State<AppState>, request: Request, next: Next) -> Response {
    let keyed = request.method() == Method::POST && is_remembered(request.uri().path());
    let key = if keyed { read_key(request.headers()) } else { Ok(None) };
    match key {
        Ok(None) => next.run(request).await,
        Ok(Some(key)) => answer(app, key, request, next).await.into_response(),
        Err(error) => error.into_response(),
    }
}

/// An upload is too large to be compared with an earlier one.
#[must_use]
pub fn is_remembered(path: &str) -> bool {
    path.starts_with("/v1/") && path != "/v1/backups/uploads"
}

fn read_key(headers: &HeaderMap) -> Result<Option<String>, ApiError> {
    let mut values = headers.get_all(HEADER).iter();
    let Some(value) = values.next() else { return Ok(None) };
    let printable = |key: &&str| (1..=255).contains(&key.len()) && !key.contains('\t');
    // `to_str` lets printable ASCII and tabs through.
    match (value.to_str().ok().filter(printable), values.next()) {
        (Some(key), None) => Ok(Some(key.to_owned())),
        _ => Err(ApiError::new(
            "invalid_parameter",
            format!(
                "{HEADER} is one value of 1 to 255 printable ASCII characters, for example a UUID"
            ),
        )),
    }
}

async fn answer(
    app: AppState,
    key: String,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let (mut parts, body) = request.into_parts();
    // This comes first, so that nothing is stored for callers without a token.
    let caller = Caller::of(&parts, &app.engine).await?;
    if caller.token.role == Role::Viewer {
        app.engine.store.keep_newest_keys(caller.token.id, KEYS_OF_A_VIEWER).await?;
    }
    let secret = auth::secret(&parts).unwrap_or_default();
    let body = read_body(body).await?;
    let seal = seal(&secret, &key);
    let request = fingerprint(&secret, &parts, &body);
    let keyed = KeyedRequest { token: caller.token.id, key, request, holder: clock::new_id() };
    let store = &app.engine.store;
    let mut response = match store.claim_key(&keyed, &seal).await? {
        KeyClaim::Ours => {
            parts.extensions.insert(ClaimedId(Some(keyed.holder)));
            let request = Request::from_parts(parts, Body::from(body));
            let work = carry_out(app.clone(), keyed, seal, request, next).in_current_span();
            let done = app.tasks.spawn(work).await;
            return done.map_err(|_| ApiError::new("internal", "the request was given up"));
        }
        KeyClaim::Answered(answer) => {
            let answer = Answer::read(&answer)?;
            if caller.covered.is_some() {
                let about = answer.location().unwrap_or_else(|| parts.uri.path());
                may_still_see(&app, &caller, about).await?;
            }
            answer.into_response()
        }
        KeyClaim::MadePlan(id) => started(&app, find_plan(&app, &caller, id.0).await?).await?,
        KeyClaim::MadeRollout(id) => {
            rollout_answers::accepted(&app, find_rollout(&app, &caller, id.0).await?).await?
        }
        KeyClaim::Reused => {
            let detail = format!(
                "this {HEADER} stands for a request with another method, path or body; send a new key with a new request"
            );
            return Err(ApiError::new("idempotency_key_reused", detail));
        }
        KeyClaim::InFlight => {
            let detail = format!(
                "a request with this {HEADER} is being carried out; repeat it shortly for its answer"
            );
            return Err(ApiError::new("idempotency_in_flight", detail));
        }
        KeyClaim::Revoked => {
            return Err(ApiError::new("unauthorized", "the token is unknown, expired or revoked"));
        }
    };
    response.headers_mut().insert(REPLAYED, HeaderValue::from_static("true"));
    Ok(response)
}

/// Renews the claim on a key until this future is dropped.
async fn hold_key(app: &AppState, keyed: &KeyedRequest) -> Infallible {
    loop {
        tokio::time::sleep(EXTEND_EVERY).await;
        if let Err(error) = app.engine.store.hold_key(keyed).await {
            warn(&error, "a key in flight cannot be held");
        }
    }
}

/// Runs the handler and keeps what it answers.
async fn carry_out(
    app: AppState,
    keyed: KeyedRequest,
    seal: SecretKey,
    request: Request,
    next: Next,
) -> Response {
    let store = &app.engine.store;
    // The handler must go on while the key is renewed: it may hold locks that others wait for.
    let response = tokio::select! {
        response = next.run(request) => response,
        never = hold_key(&app, &keyed) => match never {},
    };
    let (answer, response) = Answer::of(response).await;
    let Some(text) = answer.and_then(|a| serde_json::to_string(&a).ok()) else {
        if let Err(error) = store.free_key(&keyed).await {
            warn(&error, "a key cannot be freed; it frees itself after a while");
        }
        return response;
    };
    for attempt in 1..=KEEP_ATTEMPTS {
        let Ok(nonce) = random_bytes() else { break };
        match store.answer_key(&keyed, &seal, nonce, &text).await {
            Ok(_) => break,
            Err(error) => warn(&error, "an answer cannot be kept for repeats"),
        }
        if attempt < KEEP_ATTEMPTS {
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }
    response
}

fn warn(error: &crate::store::StoreError, what: &str) {
    tracing::warn!(error = error as &dyn std::error::Error, "{what}");
}

/// Each part is preceded by its length, so that a shift of text from one part to the next changes the digest.
fn digest(parts: &[&[u8]]) -> [u8; 32] {
    let mut digest = Sha256::new();
    for part in parts {
        digest.update((part.len() as u64).to_be_bytes());
        digest.update(part);
    }
    digest.finalize().into()
}

/// The digest that tells requests apart.
fn fingerprint(secret: &str, parts: &Parts, body: &[u8]) -> Vec<u8> {
    let (method, path) =
        (parts.method.as_str(), parts.uri.path_and_query().map_or("", |p| p.as_str()));
    digest(&[b"reeve request", secret.as_bytes(), method.as_bytes(), path.as_bytes(), body])
        .to_vec()
}

/// Derives the key that seals a response. A bearer token has enough entropy for that, and the
/// database holds only a different digest of it.
fn seal(secret: &str, key: &str) -> SecretKey {
    SecretKey::new(digest(&[b"reeve answer", secret.as_bytes(), key.as_bytes()]))
}

/// An answer as it is kept. A problem is kept by its fields, since each repeat puts its own request
/// id into it; any other answer is kept as it went out.
#[derive(Debug, Serialize, Deserialize)]
struct Answer {
    status: u16,
    headers: Vec<(String, String)>,
    body: String,
    problem: Option<Problem>,
    /// The plan that was started, so that a repeat can wait for its end.
    plan: Option<PlanId>,
}

impl Answer {
    /// The answer if it is one to keep, and the response to go out.
    async fn of(response: Response) -> (Option<Self>, Response) {
        let status = response.status();
        let problem = response.extensions().get::<std::sync::Arc<Problem>>().cloned();
        if !is_final(status) || !(status.is_success() || problem.is_some()) {
            return (None, response);
        }
        let plan = response.extensions().get::<StartedPlan>().map(|started| started.0);
        let (parts, body) = response.into_parts();
        let Ok(bytes) = to_bytes(body, ANSWER_LIMIT).await else {
            let error = ApiError::new("internal", "the answer could not be read");
            return (None, error.into_response());
        };
        let header = |(name, value): (&HeaderName, &HeaderValue)| {
            Some((name.as_str().to_owned(), value.to_str().ok()?.to_owned()))
        };
        let answer = Self {
            status: status.as_u16(),
            headers: parts.headers.iter().filter_map(header).collect(),
            body: String::from_utf8_lossy(&bytes).into_owned(),
            problem: problem.map(|p| (*p).clone()),
            plan,
        };
        (Some(answer), Response::from_parts(parts, Body::from(bytes)))
    }

    /// The `Location` header, if the response has one.
    fn location(&self) -> Option<&str> {
        let header = self.headers.iter().find(|(name, _)| name == header::LOCATION.as_str());
        header.map(|(_, path)| path.as_str())
    }

    fn read(text: &str) -> Result<Self, ApiError> {
        serde_json::from_str(text).map_err(|_| {
            ApiError::new("internal", "the first answer was kept by a version that differs")
        })
    }
}

/// Whether a response with this status is replayed. Transient errors, such as outages, are not.
fn is_final(status: StatusCode) -> bool {
    let passing = [
        StatusCode::UNAUTHORIZED,
        StatusCode::REQUEST_TIMEOUT,
        StatusCode::TOO_EARLY,
        StatusCode::TOO_MANY_REQUESTS,
    ];
    status.is_success() || (status.is_client_error() && !passing.contains(&status))
}

impl IntoResponse for Answer {
    fn into_response(self) -> Response {
        if let Some(problem) = self.problem {
            return ApiError::from(problem).into_response();
        }
        let status = StatusCode::from_u16(self.status).unwrap_or(StatusCode::OK);
        let mut response = (status, self.body).into_response();
        for (name, value) in self.headers {
            if let (Ok(name), Ok(value)) = (name.parse::<HeaderName>(), value.parse())
                && name != header::CONTENT_LENGTH
            {
                response.headers_mut().insert(name, value);
            }
        }
        if let Some(plan) = self.plan {
            response.extensions_mut().insert(StartedPlan(plan));
        }
        response
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts(path: &str) -> Parts {
        Request::post(path).body(()).unwrap().into_parts().0
    }

    #[test]
    fn keys_are_short_and_printable() {
        let read = |values: &[&[u8]]| {
            let mut headers = HeaderMap::new();
            for value in values {
                headers.append(HEADER, HeaderValue::from_bytes(value).unwrap());
            }
            read_key(&headers).map_err(|_| ())
        };
        assert_eq!(read(&[]), Ok(None));
        assert_eq!(read(&[b"a b~"]), Ok(Some("a b~".to_owned())));
        assert_eq!(read(&["x".repeat(255).as_bytes()]).map(|k| k.is_some()), Ok(true));
        let long = "x".repeat(256);
        for wrong in [&b""[..], b"a\tb", "\u{e4}".as_bytes(), long.as_bytes()] {
            assert_eq!(read(&[wrong]), Err(()), "{wrong:?}");
        }
        assert_eq!(read(&[b"a", b"b"]), Err(()), "which of the two would it be");
    }

    #[test]
    fn whatever_differs_makes_another_request() {
        let first = fingerprint("secret", &parts("/v1/tokens"), b"{}");
        assert_eq!(first, fingerprint("secret", &parts("/v1/tokens"), b"{}"));
        for other in [
            fingerprint("other", &parts("/v1/tokens"), b"{}"),
            fingerprint("secret", &parts("/v1/tokens?x=1"), b"{}"),
            fingerprint("secret", &parts("/v1/tokens"), b"{ }"),
            fingerprint("secret", &parts("/v1/token"), b"s{}"),
        ] {
            assert_ne!(first, other);
        }
    }

    #[test]
    fn what_passes_by_itself_is_not_kept() {
        let kept = |status| is_final(StatusCode::from_u16(status).unwrap());
        assert!([200, 201, 202, 204, 400, 403, 404, 409, 412, 415, 422].into_iter().all(kept));
        assert!(![401, 408, 425, 429, 500, 502, 503, 504].into_iter().any(kept));
    }
}
