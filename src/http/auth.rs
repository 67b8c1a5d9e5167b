//! Who sends a request. What they may do is decided in `access.rs`.
//!
//! A token looks like `reeve_<id>_<secret>`. Only its SHA-256 digest is stored, and the database
//! finds it by an index, so no secrets are compared here.
//!
//! A browser may use a session cookie instead. To prevent CSRF, the cookie is accepted only with a
//! custom header. A cross-origin page cannot send that header, since Reeve's response to the CORS
//! preflight does not allow it.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use axum::extract::MatchedPath;
use axum::http::header;
use axum::http::request::Parts;
use tokio::time::timeout;
use uuid::Uuid;

use super::error::ApiError;
use crate::engine::Engine;
use crate::sockets::connections::ClientConnection;
use crate::store::tokens::Token;
pub use crate::store::tokens::digest;

/// How long a request waits for its turn to have its token looked up.
const TURN_WITHIN: Duration = Duration::from_secs(5);

/// Request extension: the token's id and name, set once the token is validated.
#[derive(Debug, Clone, Default)]
pub struct ShownToken(pub Arc<OnceLock<(Uuid, String)>>);

/// The cookie that has the session of a browser.
pub(super) const SESSION_COOKIE: &str = "reeve_session";
/// The cookie that goes with a sign-in that is under way at an OpenID provider.
pub(super) const LOGIN_COOKIE: &str = "reeve_login";
/// The header that the console sends with each request.
const FROM_CONSOLE: &str = "x-reeve-console";
/// The prefix of one-time sign-in codes, which are accepted only at [`SESSION_PATH`].
pub(super) const CODE_PREFIX: &str = "reeve_once_";
const SESSION_PATH: &str = "/v1/session";

/// The token behind a request.
pub(super) async fn token(parts: &Parts, engine: &Engine) -> Result<Token, ApiError> {
    let connection = parts.extensions.get::<Arc<ClientConnection>>();
    let _turn = match connection {
        Some(connection) => {
            // No permit is released while the database hangs.
            let turn = timeout(TURN_WITHIN, connection.lookup_turn()).await;
            turn.map_err(|_| {
                ApiError::new(
                    "database_unavailable",
                    "the database does not answer; try again shortly",
                )
            })?
        }
        None => None,
    };
    let store = &engine.store;
    let token = if let Some(code) = code(parts) {
        store.token_by_session(&digest(code), true).await?
    } else if let Some(token) = bearer(parts) {
        store.token_by_digest(&digest(token)).await?
    } else if let Some(ticket) = ticket(parts) {
        store.token_by_ticket(&digest(&ticket)).await?
    } else if let Some(session) = session(parts) {
        store.token_by_session(&digest(&session), false).await?
    } else {
        return Err(ApiError::new(
            "unauthorized",
            "send Authorization: Bearer with a token; an admin makes them with POST /v1/tokens",
        ));
    };
    let token = token
        .ok_or_else(|| ApiError::new("unauthorized", "the token is unknown, expired or revoked"))?;
    if let Some(shown) = parts.extensions.get::<ShownToken>() {
        // Several layers may ask for the token of one request; it is the same each time.
        let _ = shown.0.set((token.id.0, token.name.clone()));
    }
    if connection.is_some_and(|connection| !connection.mark_authenticated()) {
        return Err(ApiError::new(
            "busy",
            "this instance has as many connections as its limit of open files allows; raise that limit, or use another instance",
        ));
    }
    Ok(token)
}

/// The token that a request carries.
pub(super) fn bearer(parts: &Parts) -> Option<&str> {
    let value = parts.headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, token) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

/// The one-time sign-in code, if the request has one.
pub(super) fn code(parts: &Parts) -> Option<&str> {
    let code = bearer(parts).filter(|_| parts.uri.path() == SESSION_PATH)?;
    code.starts_with(CODE_PREFIX).then_some(code)
}

/// The session of a browser, in a request that the console has sent.
pub(super) fn session(parts: &Parts) -> Option<String> {
    parts.headers.get(FROM_CONSOLE)?;
    Some(session_with(parts, cookie(parts, SESSION_COOKIE)?))
}

/// The secret of a session: its cookie, and the value of the header. Browsers send a cookie to every port of its host, but
/// keep what a page stores, such as that value, from all other ports.
pub(super) fn session_with(parts: &Parts, cookie: &str) -> String {
    let key = parts.headers.get(FROM_CONSOLE).and_then(|key| key.to_str().ok());
    format!("{cookie} {}", key.unwrap_or("1"))
}

/// The value of a cookie. The request may be cross-site.
pub(super) fn cookie<'a>(parts: &'a Parts, name: &str) -> Option<&'a str> {
    let lines = parts.headers.get_all(header::COOKIE).iter().filter_map(|line| line.to_str().ok());
    let mut cookies = lines.flat_map(|line| line.split(';')).filter_map(|one| one.split_once('='));
    cookies.find(|(one, _)| one.trim() == name).map(|(_, value)| value.trim())
}

/// The request's bearer token or session secret.
pub(super) fn secret(parts: &Parts) -> Option<String> {
    bearer(parts).map(str::to_owned).or_else(|| session(parts))
}

/// The ticket in the query of a stream. No other request may use one, since URLs end up in logs
/// more often than headers do.
fn ticket(parts: &Parts) -> Option<String> {
    // The route decides, since a topology may be called `stream`.
    let route = parts.extensions.get::<MatchedPath>();
    let stream = route.is_some_and(|route| route.as_str().ends_with("/stream"));
    let query = parts.uri.query().filter(|_| stream)?;
    form_urlencoded::parse(query.as_bytes())
        .find(|(name, _)| name == "ticket")
        .map(|(_, value)| value.into_owned())
}

/// A path that is safe to record. Whoever revokes a token may send its secret in the place of its id.
pub(super) fn without_tokens(path: &str) -> String {
    let hidden = |part| if str::starts_with(part, "reeve_") { "***" } else { part };
    path.split('/').map(hidden).collect::<Vec<_>>().join("/")
}

#[cfg(test)]
mod tests {
    use axum::http::Request;

    use super::*;

    fn parts(path: &str, headers: &[(&str, &str)]) -> Parts {
        let request = headers
            .iter()
            .fold(Request::post(path), |all, (name, value)| all.header(*name, *value));
        request.body(()).unwrap().into_parts().0
    }

    #[test]
    fn a_cookie_counts_only_in_requests_of_the_console() {
        let cookie = ("cookie", "theme=dark; reeve_session=abc=; x=1");
        assert_eq!(session(&parts("/v1/plans", &[cookie])), None);
        let sent = parts("/v1/plans", &[cookie, (FROM_CONSOLE, "1")]);
        assert_eq!(
            (session(&sent).as_deref(), secret(&sent).as_deref()),
            (Some("abc= 1"), Some("abc= 1"))
        );
        let other = parts("/v1/plans", &[("cookie", "x_reeve_session=abc"), (FROM_CONSOLE, "1")]);
        assert_eq!(session(&other), None);
    }

    #[test]
    fn a_token_in_a_path_is_not_recorded() {
        assert_eq!(without_tokens("/v1/tokens/reeve_01_abc"), "/v1/tokens/***");
        assert_eq!(without_tokens("/v1/topologies/reeve-1"), "/v1/topologies/reeve-1");
    }

    #[test]
    fn a_code_begins_a_session_and_nothing_else() {
        let login = ("authorization", "Bearer reeve_once_abc");
        assert_eq!(code(&parts("/v1/session", &[login])), Some("reeve_once_abc"));
        assert_eq!(code(&parts("/v1/tokens", &[login])), None);
        assert_eq!(code(&parts("/v1/session", &[("authorization", "Bearer reeve_abc")])), None);
    }
}
