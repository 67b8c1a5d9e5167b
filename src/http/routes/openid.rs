//! Console sign-in with OpenID Connect. The provider redirects the browser to the console, which
//! posts the code and state here.

use axum::Json;
use axum::extract::State;
use axum::http::request::Parts;
use axum::http::{HeaderName, StatusCode};
use axum::response::AppendHeaders;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chrono::TimeDelta;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use super::me::Me;
use super::sessions::{SameSite, cookie};
use crate::clock;
use crate::domain::model::id::TokenId;
use crate::domain::model::text::shortened;
use crate::engine::openid::{OpenId, SignInError};
use crate::http::auth::{self, LOGIN_COOKIE, SESSION_COOKIE, ShownToken, digest};
use crate::http::error::ApiError;
use crate::http::extract::Body;
use crate::http::random::random_bytes;
use crate::http::state::AppState;
use crate::store::tokens::Token;

/// How long somebody may take to sign in at the provider.
const LOGIN_SECONDS: u32 = 10 * 60;
/// Sessions last a day, after which the provider's claims are fetched again.
const SESSION_SECONDS: u32 = 24 * 60 * 60;
/// The maximum length of a token name.
const NAME_AT_MOST: usize = 128;

#[derive(Debug, Serialize, ToSchema)]
pub struct SingleSignOn {
    /// The OpenID provider by which people can sign in to the console; null where there is none.
    issuer: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BeginSignIn {
    /// The console's own address, to which the provider sends the browser back. The provider has to know it.
    #[schema(example = "https://reeve.example/")]
    back: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct SignInPage {
    /// Where the browser has to go.
    url: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FinishSignIn {
    /// What the provider has added to the address.
    code: String,
    state: String,
    /// The same as at the beginning.
    back: String,
}

type WithCookies<T> = (AppendHeaders<Vec<(HeaderName, String)>>, T);

fn provider(app: &AppState) -> Result<&OpenId, ApiError> {
    app.engine.openid.as_ref().ok_or_else(|| SignInError::NotSetUp.into())
}

/// How people can sign in to the console without a token.
#[utoipa::path(get, path = "/v1/openid", operation_id = "get_single_sign_on", tag = "access", security(()),
    responses((status = 200, description = "The provider, if there is one.", body = SingleSignOn)))]
pub async fn get(State(app): State<AppState>) -> Json<SingleSignOn> {
    let issuer = app.engine.openid.as_ref().map(|openid| openid.issuer().to_owned());
    Json(SingleSignOn { issuer })
}

/// Begins a sign-in at the OpenID provider. A cookie notes that it is under way in this browser.
#[utoipa::path(post, path = "/v1/openid/login", operation_id = "begin_sign_in", tag = "access", security(()),
    request_body = BeginSignIn, responses((status = 200, description = "The provider's page.", body = SignInPage)))]
pub async fn begin(
    State(app): State<AppState>,
    parts: Parts,
    Body(body): Body<BeginSignIn>,
) -> Result<WithCookies<Json<SignInPage>>, ApiError> {
    let bytes: [u8; 32] = random_bytes()?;
    let kept = URL_SAFE_NO_PAD.encode(bytes);
    let url = provider(&app)?.begin(&kept, &body.back).await?;
    // A `Strict` cookie would not be sent on the redirect back from the provider.
    let cookie = cookie(&parts, LOGIN_COOKIE, &kept, LOGIN_SECONDS, SameSite::Lax);
    Ok((AppendHeaders(vec![cookie]), Json(SignInPage { url })))
}

/// Signs a browser in for a day that has come back from the OpenID provider, by the same kind of cookie as
/// `POST /v1/session`. Whoever signs in gets a token of their own, which has their role; revoking it signs them out.
#[utoipa::path(post, path = "/v1/openid/session", operation_id = "finish_sign_in", tag = "access", security(()),
    request_body = FinishSignIn,
    responses((status = 201, description = "Who is signed in. The cookie `reeve_session` has the session.", body = Me)))]
pub async fn finish(
    State(app): State<AppState>,
    parts: Parts,
    Body(body): Body<FinishSignIn>,
) -> Result<(StatusCode, WithCookies<Json<Me>>), ApiError> {
    let openid = provider(&app)?;
    let kept = auth::cookie(&parts, LOGIN_COOKIE).ok_or(SignInError::NotBegun)?;
    let person = openid.finish(kept, &body.state, &body.code, &body.back).await?;
    let now = clock::now();
    let token = Token {
        id: TokenId(Uuid::new_v5(&Uuid::NAMESPACE_URL, person.subject.as_bytes())),
        name: shortened(&person.name, NAME_AT_MOST),
        role: person.role,
        scope: None,
        created_by: "openid".to_owned(),
        created_at: now,
        expires_at: Some(now + TimeDelta::seconds(SESSION_SECONDS.into())),
    };
    // A random digest matches no known secret, so the token cannot be used as a bearer token.
    let unknown: [u8; 32] = random_bytes()?;
    let store = &app.engine.store;
    let token = store.renew_token(&token, &unknown).await?;
    let bytes: [u8; 32] = random_bytes()?;
    let session = URL_SAFE_NO_PAD.encode(bytes);
    store
        .add_session(
            token.id,
            &digest(&auth::session_with(&parts, &session)),
            false,
            SESSION_SECONDS.into(),
        )
        .await?;
    if let Some(shown) = parts.extensions.get::<ShownToken>() {
        let _ = shown.0.set((token.id.0, token.name.clone()));
    }
    let cookies = vec![
        cookie(&parts, SESSION_COOKIE, &session, SESSION_SECONDS, SameSite::Strict),
        cookie(&parts, LOGIN_COOKIE, "", 0, SameSite::Lax),
    ];
    Ok((StatusCode::CREATED, (AppendHeaders(cookies), Json(Me::from(token)))))
}
