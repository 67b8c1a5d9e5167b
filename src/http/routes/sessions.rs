//! Browser sessions: staying signed in to the console, and signing in with a one-time code.

use axum::Json;
use axum::extract::State;
use axum::http::header::{ORIGIN, SET_COOKIE};
use axum::http::request::Parts;
use axum::http::{HeaderName, StatusCode};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chrono::{DateTime, Utc};
use serde::Serialize;
use utoipa::ToSchema;

use super::me::Me;
use crate::http::access::Caller;
use crate::http::auth::{self, CODE_PREFIX, SESSION_COOKIE, digest};
use crate::http::error::ApiError;
use crate::http::random::random_bytes;
use crate::http::state::AppState;

/// A code is used right after it was made.
const CODE_SECONDS: f64 = 60.0;
/// A week. Sessions also end when their token expires or is revoked.
const SESSION_SECONDS: u32 = 7 * 24 * 60 * 60;

#[derive(Debug, Serialize, ToSchema)]
pub struct SessionCode {
    /// For the address `/#/code/…` of the console, or as the bearer of `POST /v1/session`.
    code: String,
    expires_at: DateTime<Utc>,
}

type WithCookie<T> = ([(HeaderName, String); 1], T);

/// With which requests a browser sends a cookie.
#[derive(Debug, Clone, Copy)]
pub(super) enum SameSite {
    /// Same-site requests only.
    Strict,
    /// Also navigations from other sites.
    Lax,
}

/// An `HttpOnly` cookie. `seconds == 0` deletes it.
pub(super) fn cookie(
    parts: &Parts,
    name: &str,
    value: &str,
    seconds: u32,
    site: SameSite,
) -> (HeaderName, String) {
    // A proxy may terminate TLS, so use `Origin` to detect HTTPS.
    let origin = parts.headers.get(ORIGIN).and_then(|origin| origin.to_str().ok());
    let secure = if origin.is_some_and(|o| o.starts_with("https:")) { "; Secure" } else { "" };
    let cookie =
        format!("{name}={value}; Path=/; Max-Age={seconds}; HttpOnly; SameSite={site:?}{secure}");
    (SET_COOKIE, cookie)
}

fn session_cookie(parts: &Parts, session: &str, seconds: u32) -> [(HeaderName, String); 1] {
    [cookie(parts, SESSION_COOKIE, session, seconds, SameSite::Strict)]
}

/// Signs a browser in for a week, by a cookie that counts only with the header `X-Reeve-Console`: with the value that it
/// has here, or `1`.
#[utoipa::path(post, path = "/v1/session", operation_id = "begin_session", tag = "access",
    responses((status = 201, description = "Who is signed in. The cookie `reeve_session` has the session.", body = Me)))]
pub async fn begin(
    State(app): State<AppState>,
    caller: Caller,
    parts: Parts,
) -> Result<(StatusCode, WithCookie<Json<Me>>), ApiError> {
    let store = &app.engine.store;
    if let Some(code) = auth::code(&parts)
        && !store.end_session(&digest(code)).await?
    {
        return Err(ApiError::new("unauthorized", "this code was used already"));
    }
    let bytes: [u8; 32] = random_bytes()?;
    let session = URL_SAFE_NO_PAD.encode(bytes);
    store
        .add_session(
            caller.token.id,
            &digest(&auth::session_with(&parts, &session)),
            false,
            SESSION_SECONDS.into(),
        )
        .await?;
    let me = Json(Me::from(caller.token));
    Ok((StatusCode::CREATED, (session_cookie(&parts, &session, SESSION_SECONDS), me)))
}

/// Ends the session that the request is sent with.
#[utoipa::path(delete, path = "/v1/session", operation_id = "end_session", tag = "access",
    responses((status = 204, description = "The browser is signed out.")))]
pub async fn end(
    State(app): State<AppState>,
    _caller: Caller,
    parts: Parts,
) -> Result<WithCookie<StatusCode>, ApiError> {
    if let Some(session) = auth::session(&parts) {
        app.engine.store.end_session(&digest(&session)).await?;
    }
    Ok((session_cookie(&parts, "", 0), StatusCode::NO_CONTENT))
}

/// Makes a code that signs a browser in with the caller's rights: once, and within a minute.
#[utoipa::path(post, path = "/v1/session-codes", operation_id = "create_session_code", tag = "access",
    responses((status = 201, description = "The code.", body = SessionCode)))]
pub async fn code(
    State(app): State<AppState>,
    caller: Caller,
) -> Result<(StatusCode, Json<SessionCode>), ApiError> {
    let bytes: [u8; 24] = random_bytes()?;
    let code = format!("{CODE_PREFIX}{}", URL_SAFE_NO_PAD.encode(bytes));
    let store = &app.engine.store;
    let expires_at = store.add_session(caller.token.id, &digest(&code), true, CODE_SECONDS).await?;
    Ok((StatusCode::CREATED, Json(SessionCode { code, expires_at })))
}
