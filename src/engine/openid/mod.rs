//! Sign-in with the OpenID Connect authorization code flow, bound to the browser that started it.
//!
//! The browser keeps one random text in a cookie. The state, the nonce and the verifier of PKCE (RFC 7636) are digests of
//! it, so that nothing has to be stored here, and any instance can finish what another one has begun.

mod id_token;

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use form_urlencoded::byte_serialize;
use reqwest::{RequestBuilder, Url, redirect};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use tokio_rustls::rustls;

use self::id_token::{Expected, PublicKey};
use super::system_tls;
use crate::clock;
use crate::domain::model::access::Role;
use crate::domain::model::openid::{Claims, OpenIdProvider, find};

/// How long the provider may take to answer one request.
const ANSWER_WITHIN: Duration = Duration::from_secs(10);
/// How long the discovery document is cached.
const KNOWN_FOR: Duration = Duration::from_mins(5);
/// The default scopes, requested as far as the provider supports them.
const SCOPES: [&str; 4] = ["openid", "profile", "email", "groups"];

/// Why a sign-in failed. Each message says what to do next.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SignInError {
    #[error(
        "nobody can sign in so here: an admin has to set REEVE_OIDC_ISSUER, REEVE_OIDC_CLIENT_ID and REEVE_OIDC_ROLES"
    )]
    NotSetUp,
    #[error("this sign-in took more than ten minutes, or began in another browser; begin again")]
    NotBegun,
    #[error(
        "the provider {issuer} cannot be used: {why}; try again, and if that does not help, have an admin compare REEVE_OIDC_ISSUER with the provider"
    )]
    Provider { issuer: String, why: String },
    #[error(
        "the provider does not accept this sign-in ({0}); begin again, and if that does not help, have an admin compare REEVE_OIDC_CLIENT_ID and REEVE_OIDC_CLIENT_SECRET with the provider"
    )]
    Refused(String),
    #[error(
        "what the provider says of you does not count: {0}; begin again, and if that does not help, tell an admin"
    )]
    Token(String),
    #[error("you are signed in at the provider as {who}, and have no role here: REEVE_OIDC_ROLES gives one for {}, and the provider says {known}; have an admin of the provider add you to a group, or one of Reeve add a rule", claims.join(" and "))]
    NoRole { who: String, claims: Vec<String>, known: String },
}

/// Somebody who has signed in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Person {
    /// The issuer and the `sub` claim, which are stable when the name changes.
    pub subject: String,
    pub name: String,
    pub role: Role,
}

/// The provider's metadata (OpenID Connect Discovery 1.0).
#[derive(Debug, Clone, Deserialize)]
struct Places {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    jwks_uri: String,
    userinfo_endpoint: Option<String>,
    scopes_supported: Option<Vec<String>>,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    access_token: Option<String>,
}

#[derive(Deserialize)]
struct KeySet {
    keys: Vec<Value>,
}

pub struct OpenId {
    provider: OpenIdProvider,
    http: reqwest::Client,
    places: Mutex<Option<(Instant, Places)>>,
}

/// What belongs to one sign-in.
struct Attempt {
    state: String,
    nonce: String,
    verifier: String,
}

impl Attempt {
    fn of(kept: &str) -> Self {
        let part = |name: &str| digest(&format!("reeve sign-in {name} {kept}"));
        Self { state: part("state"), nonce: part("nonce"), verifier: part("verifier") }
    }
}

fn digest(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(Sha256::digest(text))
}

impl OpenId {
    pub fn new(provider: OpenIdProvider) -> Result<Self, rustls::Error> {
        let http = reqwest::Client::builder()
            .tls_backend_preconfigured(system_tls::client_config()?)
            .timeout(ANSWER_WITHIN)
            .user_agent(concat!("reeve/", env!("CARGO_PKG_VERSION")))
            // Requests carry the client's secret, which nobody else should get.
            .redirect(redirect::Policy::none())
            .build()
            .map_err(|error| rustls::Error::General(error.to_string()))?;
        Ok(Self { provider, http, places: Mutex::default() })
    }

    #[must_use]
    pub fn issuer(&self) -> &str {
        &self.provider.issuer
    }

    /// Returns the authorization URL. `kept` is the cookie's random value, and `back` the redirect
    /// URI.
    pub async fn begin(&self, kept: &str, back: &str) -> Result<String, SignInError> {
        let places = self.places().await?;
        let attempt = Attempt::of(kept);
        let scope = self.scope(places.scopes_supported.as_deref());
        let mut url =
            Url::parse(&places.authorization_endpoint).map_err(|error| self.unusable(&error))?;
        url.query_pairs_mut().extend_pairs([
            ("response_type", "code"),
            ("client_id", &self.provider.client_id),
            ("redirect_uri", back),
            ("scope", &scope),
            ("state", &attempt.state),
            ("nonce", &attempt.nonce),
            ("code_challenge", &digest(&attempt.verifier)),
            ("code_challenge_method", "S256"),
        ]);
        Ok(url.into())
    }

    fn scope(&self, known: Option<&[String]>) -> String {
        if let Some(scopes) = &self.provider.scopes {
            return scopes.clone();
        }
        let asked = SCOPES.iter().filter(|scope| {
            **scope == "openid" || known.is_none_or(|known| known.iter().any(|one| one == *scope))
        });
        asked.copied().collect::<Vec<_>>().join(" ")
    }

    /// Completes a sign-in from the callback's state and code.
    pub async fn finish(
        &self,
        kept: &str,
        state: &str,
        code: &str,
        back: &str,
    ) -> Result<Person, SignInError> {
        let attempt = Attempt::of(kept);
        if attempt.state != state {
            return Err(SignInError::NotBegun);
        }
        let places = self.places().await?;
        let tokens = self.redeem(&places, code, back, &attempt.verifier).await?;
        let keys: KeySet = self.ask(self.http.get(&places.jwks_uri)).await?;
        // Keys that cannot be parsed are of an unsupported type.
        let keys = keys.keys.into_iter().filter_map(|key| serde_json::from_value(key).ok());
        let keys: Vec<PublicKey> = keys.collect();
        let (client_id, now) = (self.provider.client_id.as_str(), clock::now());
        let expected = Expected { issuer: &places.issuer, client_id, nonce: &attempt.nonce, now };
        let claims = id_token::read(&tokens.id_token, &keys, &expected);
        let mut claims = claims.map_err(SignInError::Token)?;
        // Many providers return groups and names only from the userinfo endpoint.
        if let (Some(endpoint), Some(token)) = (places.userinfo_endpoint, tokens.access_token) {
            let more: Result<Claims, _> =
                self.ask(self.http.get(endpoint).bearer_auth(token)).await;
            match more {
                Ok(more) if more.get("sub") == claims.get("sub") => {
                    more.into_iter()
                        .for_each(|(name, value)| _ = claims.entry(name).or_insert(value));
                }
                Ok(_) => {}
                // A missing role claim could give the user too low a role.
                Err(error) if self.provider.roles.claims().any(|c| find(&claims, c).is_none()) => {
                    return Err(error);
                }
                Err(error) => tracing::info!(%error, "the ID token says enough without more"),
            }
        }
        // Anybody could claim an unverified address. Some providers send the flag as a string.
        if find(&claims, "email_verified").is_some_and(|claim| claim == false || claim == "false") {
            claims.remove("email");
        }
        self.person(&places.issuer, &claims)
    }

    /// Exchanges the authorization code for tokens.
    async fn redeem(
        &self,
        places: &Places,
        code: &str,
        back: &str,
        verifier: &str,
    ) -> Result<Tokens, SignInError> {
        let OpenIdProvider { client_id, client_secret, .. } = &self.provider;
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", back),
            ("code_verifier", verifier),
        ];
        let mut request = self.http.post(&places.token_endpoint);
        let ways = places.token_endpoint_auth_methods_supported.as_deref().unwrap_or_default();
        let knows = |way: &str| ways.iter().any(|one| one == way);
        match client_secret {
            Some(secret) if knows("client_secret_basic") || !knows("client_secret_post") => {
                // Both are encoded first (RFC 6749, section 2.3.1).
                let encoded = |text: &str| byte_serialize(text.as_bytes()).collect::<String>();
                let login = format!("{}:{}", encoded(client_id), encoded(secret));
                let login = format!("Basic {}", STANDARD.encode(login));
                request = request.header(reqwest::header::AUTHORIZATION, login);
            }
            Some(secret) => {
                form.extend([("client_id", client_id.as_str()), ("client_secret", secret)])
            }
            None => form.push(("client_id", client_id)),
        }
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(form).finish();
        let kind = "application/x-www-form-urlencoded";
        let request = request.header(reqwest::header::CONTENT_TYPE, kind).body(form);
        let answer = request.send().await.map_err(|error| self.unusable(&error))?;
        let is_refusal = answer.status().is_client_error();
        let answer: Value = answer.json().await.map_err(|error| self.unusable(&error))?;
        if is_refusal {
            let word = |name: &str| answer[name].as_str().map(str::to_owned);
            let why = word("error_description").or_else(|| word("error"));
            return Err(SignInError::Refused(
                why.unwrap_or_else(|| "it does not say why".to_owned()),
            ));
        }
        serde_json::from_value(answer).map_err(|error| self.unusable(&error))
    }

    /// Fetches the discovery document, or returns the cached one.
    async fn places(&self) -> Result<Places, SignInError> {
        let known = self.places.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some((_, places)) = known.filter(|(at, _)| at.elapsed() < KNOWN_FOR) {
            return Ok(places);
        }
        let issuer = self.issuer().trim_end_matches('/');
        let url = format!("{issuer}/.well-known/openid-configuration");
        let places: Places = self.ask(self.http.get(url)).await?;
        // Ignore a trailing slash, which is easy to get wrong.
        if places.issuer.trim_end_matches('/') != issuer {
            let why = format!("it calls itself {}", places.issuer);
            return Err(SignInError::Provider { issuer: issuer.to_owned(), why });
        }
        let known = Some((Instant::now(), places.clone()));
        *self.places.lock().unwrap_or_else(PoisonError::into_inner) = known;
        Ok(places)
    }

    async fn ask<T: DeserializeOwned>(&self, request: RequestBuilder) -> Result<T, SignInError> {
        let answer = request.send().await.and_then(reqwest::Response::error_for_status);
        let answer = answer.map_err(|error| self.unusable(&error))?;
        answer.json().await.map_err(|error| self.unusable(&error))
    }

    fn unusable(&self, error: &(dyn std::error::Error + 'static)) -> SignInError {
        // reqwest's own message says little, so use the root cause.
        let mut last = error;
        while let Some(cause) = last.source() {
            last = cause;
        }
        tracing::warn!(error, "the OpenID provider cannot be used");
        SignInError::Provider { issuer: self.issuer().to_owned(), why: last.to_string() }
    }

    /// Who the claims are about, and what they may do.
    fn person(&self, issuer: &str, claims: &Claims) -> Result<Person, SignInError> {
        let text = |name: &str| claims.get(name).and_then(Value::as_str).filter(|t| !t.is_empty());
        let subject =
            text("sub").ok_or_else(|| SignInError::Token("it names nobody".to_owned()))?;
        let names = ["email", "preferred_username", "name"].into_iter().find_map(text);
        let name: String = names.unwrap_or(subject).chars().filter(|c| !c.is_control()).collect();
        if let Some(claim) = self.provider.withheld_claim(claims) {
            return Err(SignInError::Token(format!(
                "it leaves out `{claim}`, since you are in too many; an admin of the provider has to send only the groups that are assigned to this application"
            )));
        }
        let Some(role) = self.provider.role_of(claims) else {
            let wanted: BTreeSet<&str> = self.provider.roles.claims().collect();
            let wanted: Vec<String> = wanted.into_iter().map(str::to_owned).collect();
            let has = |name: &String| Some(format!("{name}: {}", find(claims, name)?));
            let known: Vec<String> = wanted.iter().filter_map(has).collect();
            let known =
                if known.is_empty() { "nothing of it".to_owned() } else { known.join(", ") };
            return Err(SignInError::NoRole { who: name, claims: wanted, known });
        };
        Ok(Person { subject: format!("{issuer} {subject}"), name, role })
    }
}
