//! Audits every mutating request, whatever its outcome, and every request whose token was refused.
//! `engine::audit` stores the records.

use std::sync::Arc;

use axum::extract::{MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use tower_http::request_id::RequestId;
use uuid::Uuid;

use super::auth::{self, ShownToken};
use super::error::{ApiError, Problem};
use super::idempotency::REPLAYED;
use super::plan_answers::StartedPlan;
use super::state::AppState;
use crate::domain::model::name::is_name;
use crate::domain::model::text::shortened;
use crate::engine::Engine;
use crate::sockets::connections::ClientConnection;
use crate::store::audit::AuditedRequest;

/// Names the person for whom a portal or script acts. The value is not verified.
pub const ON_BEHALF_OF: &str = "Reeve-On-Behalf-Of";
/// The maximum length of an audited header, in characters.
const TEXT_AT_MOST: usize = 200;
/// Paths are truncated, since clients control their length.
const PATH_AT_MOST: usize = 300;
/// Shorter bearer values are not redacted: they cannot be tokens, and could match ordinary text.
const SECRET_AT_LEAST: usize = 8;
/// Path suffixes of POST requests that change nothing.
const READ_ONLY_POSTS: [&str; 5] =
    ["/preview", "/what-if", "/advice", "/stream-tickets", "/openid/login"];

/// Path suffixes of requests that change nothing, but give out keys and values.
const GIVE_DATA: [&str; 2] = ["/rdb", "/commands"];

/// Middleware: records the request and its outcome.
pub async fn note(State(app): State<AppState>, request: Request, next: Next) -> Response {
    let (mut parts, body) = request.into_parts();
    let Some(route) = parts.extensions.get::<MatchedPath>().map(|path| path.as_str().to_owned())
    else {
        return next.run(Request::from_parts(parts, body)).await;
    };
    let changes = changes_something(&parts.method, &route)
        || GIVE_DATA.iter().any(|end| route.ends_with(end));
    let on_behalf_of = text(&parts.headers, ON_BEHALF_OF);
    let length = on_behalf_of.as_ref().map_or(0, |text| text.chars().count());
    let token = ShownToken::default();
    parts.extensions.insert(token.clone());
    let engine = app.engine.clone();
    let mut asked = Asked { engine, token, request: read(&parts), route, changes, id: id(&parts) };
    let response = if changes && length > TEXT_AT_MOST {
        let why = format!("{ON_BEHALF_OF} has {length} characters; send at most {TEXT_AT_MOST}");
        ApiError::new("invalid_parameter", why).into_response()
    } else {
        next.run(Request::from_parts(parts, body)).await
    };
    asked.answered(&response);
    response
}

fn changes_something(method: &Method, route: &str) -> bool {
    let reads = [Method::GET, Method::HEAD, Method::OPTIONS].contains(method);
    !reads && !READ_ONLY_POSTS.iter().any(|end| route.ends_with(end))
}

/// What a request says about itself.
fn read(parts: &Parts) -> AuditedRequest {
    let path = parts.uri.path();
    let connection = parts.extensions.get::<Arc<ClientConnection>>();
    let (topology, plan_id) = about(path);
    // A client may repeat its token where it does not belong.
    let secret = auth::bearer(parts).filter(|secret| secret.len() >= SECRET_AT_LEAST);
    let hidden = |text: &str| secret.map_or(text.to_owned(), |secret| text.replace(secret, "***"));
    let short = |text: String| shortened(&hidden(&text), TEXT_AT_MOST);
    AuditedRequest {
        on_behalf_of: text(&parts.headers, ON_BEHALF_OF).map(short),
        forwarded_for: text(&parts.headers, "x-forwarded-for").map(short),
        address: connection.map(|connection| connection.from.to_string()),
        method: parts.method.to_string(),
        path: shortened(&hidden(&auth::without_tokens(path)), PATH_AT_MOST),
        topology,
        plan_id,
        ..AuditedRequest::default()
    }
}

fn id(parts: &Parts) -> Option<String> {
    let id = parts.extensions.get::<RequestId>()?;
    id.header_value().to_str().ok().map(str::to_owned)
}

/// A header as text, in UTF-8 or, as many clients write it, in Latin-1.
fn text(headers: &HeaderMap, name: &str) -> Option<String> {
    let read = |bytes: &[u8]| {
        let latin = || bytes.iter().copied().map(char::from).collect();
        std::str::from_utf8(bytes).map_or_else(|_| latin(), str::to_owned)
    };
    let values = headers.get_all(name).iter().map(|value| read(value.as_bytes()));
    let all = values.collect::<Vec<String>>().join(", ");
    Some(all.trim().to_owned()).filter(|text| !text.is_empty())
}

/// The topology or the plan that a path names.
fn about(path: &str) -> (Option<String>, Option<Uuid>) {
    let mut words = path.trim_start_matches("/v1/").split('/');
    match (words.next(), words.next()) {
        (Some("topologies"), Some(name)) if is_name(name) => (Some(name.to_owned()), None),
        (Some("plans"), Some(id)) => (None, id.parse().ok()),
        _ => (None, None),
    }
}

/// A request in progress. If the client disconnects, this is dropped before there is a response.
/// The request is still recorded, since it may have changed something.
struct Asked {
    engine: Arc<Engine>,
    token: ShownToken,
    request: AuditedRequest,
    /// The pattern of its path.
    route: String,
    /// Whether this is a mutating request that has not been recorded yet.
    changes: bool,
    id: Option<String>,
}

impl Asked {
    fn answered(&mut self, response: &Response) {
        let status = response.status();
        let refused_token = matches!(status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN);
        if !std::mem::take(&mut self.changes) && !refused_token {
            return;
        }
        let problem = response.extensions().get::<Arc<Problem>>();
        self.request.code = problem.map(|problem| problem.code.clone());
        self.request.status = Some(status.as_u16());
        if let Some(StartedPlan(plan)) = response.extensions().get() {
            self.request.plan_id = Some(plan.0);
        }
        if let Some(path) = response.headers().get(header::LOCATION).and_then(|l| l.to_str().ok()) {
            let (topology, plan) = about(path);
            self.request.topology = self.request.topology.take().or(topology);
            self.request.plan_id = self.request.plan_id.or(plan);
        }
        self.note(if response.headers().contains_key(REPLAYED) {
            "repeated"
        } else if status.is_client_error() {
            "refused"
        } else if status.is_server_error() {
            "failed"
        } else {
            "done"
        });
    }

    fn note(&mut self, outcome: &'static str) {
        let mut request = std::mem::take(&mut self.request);
        match self.token.0.get() {
            Some((id, name)) => {
                (request.token_id, request.token) = (Some(*id), Some(name.clone()));
            }
            // Unauthenticated clients must not control the recorded text. The last forwarded
            // address is the one that a proxy saw.
            None => {
                request.path.clone_from(&self.route);
                (request.topology, request.plan_id, request.on_behalf_of) = (None, None, None);
                let last =
                    |all: String| all.rsplit(',').next().unwrap_or_default().trim().to_owned();
                request.forwarded_for = request.forwarded_for.take().map(last);
            }
        }
        request.outcome = outcome;
        self.engine.audit.note(request, self.id.take());
    }
}

impl Drop for Asked {
    fn drop(&mut self) {
        if self.changes {
            self.note("unknown");
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn what_only_asks_changes_nothing() {
        for (method, route, changes) in [
            (Method::POST, "/v1/topologies", true),
            (Method::PATCH, "/v1/topologies/{name}", true),
            (Method::DELETE, "/v1/tokens/{id}", true),
            (Method::POST, "/v1/topologies/preview", false),
            (Method::POST, "/v1/topologies/{name}/what-if", false),
            (Method::POST, "/v1/advice", false),
            (Method::GET, "/v1/topologies", false),
        ] {
            assert_eq!(changes_something(&method, route), changes, "{method} {route}");
        }
    }

    #[test]
    fn names_arrive_however_they_are_encoded() {
        let read = |bytes: &[u8]| {
            let mut headers = HeaderMap::new();
            headers.insert(ON_BEHALF_OF, HeaderValue::from_bytes(bytes).unwrap());
            text(&headers, ON_BEHALF_OF)
        };
        assert_eq!(read("Jürgen, 田中".as_bytes()).as_deref(), Some("Jürgen, 田中"));
        assert_eq!(read(b"J\xFCrgen").as_deref(), Some("Jürgen"));
        assert_eq!(read(b" "), None);
    }

    #[test]
    fn a_path_tells_what_it_is_about() {
        let plan = "01a203a3-faa5-7044-844c-286351a91d99";
        assert_eq!(about("/v1/topologies/orders/plans"), (Some("orders".into()), None));
        assert_eq!(about(&format!("/v1/plans/{plan}/start")), (None, plan.parse().ok()));
        assert_eq!(about("/v1/topologies"), (None, None));
        assert_eq!(about("/v1/topologies/%00"), (None, None));
    }
}
