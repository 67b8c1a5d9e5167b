//! Requests to the API: JSON in and out, with a token.

use std::time::Duration;

use reqwest::header::{ETAG, HeaderMap, HeaderValue, IF_MATCH};
use reqwest::{Method, RequestBuilder, Response};
use serde_json::Value;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

use super::error::{ClientError, Problem};

/// The response timeout. Time that a request asks to wait for a plan is added to it.
pub(super) const ANSWER_TIMEOUT: Duration = Duration::from_secs(30);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// Installs the process-wide rustls crypto provider, without which reqwest cannot build a client.
pub fn prepare_tls() {
    // Fails if one is already installed.
    let _ = crypto::ring::default_provider().install_default();
}

/// A client of one Reeve server.
#[derive(Debug, Clone)]
pub struct Client {
    base: String,
    token: String,
    http: reqwest::Client,
}

impl Client {
    /// A client for `base`, such as `http://127.0.0.1:7380`, or `https://` behind a TLS proxy.
    pub fn new(base: &str, token: &str) -> Result<Self, ClientError> {
        let base = base.trim_end_matches('/');
        prepare_tls();
        let mut roots = RootCertStore::empty();
        match base.split_once("://") {
            Some(("http", _)) => {}
            // Loading the system's root certificates is slow, so do it only for HTTPS.
            Some(("https", _)) => {
                roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
            }
            _ => return Err(ClientError::Url(base.to_owned())),
        }
        let tls = ClientConfig::builder().with_root_certificates(roots).with_no_client_auth();
        let http = reqwest::Client::builder()
            .tls_backend_preconfigured(tls)
            .connect_timeout(CONNECT_TIMEOUT)
            .user_agent(concat!("reeve/", env!("CARGO_PKG_VERSION")))
            // Requests carry a token, which no proxy and no other server should get.
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .map_err(|error| ClientError::lost(base, &error))?;
        Ok(Self { base: base.to_owned(), token: token.to_owned(), http })
    }

    /// The server's address, without a slash at the end.
    #[must_use]
    pub fn base(&self) -> &str {
        &self.base
    }

    #[must_use]
    pub fn token(&self) -> &str {
        &self.token
    }

    pub async fn get(&self, path: &str) -> Result<Value, ClientError> {
        self.json(self.request(Method::GET, path).timeout(ANSWER_TIMEOUT)).await
    }

    pub async fn post(&self, path: &str, body: &Value) -> Result<Value, ClientError> {
        self.json(self.request(Method::POST, path).timeout(ANSWER_TIMEOUT).json(body)).await
    }

    /// `if_match` is the ETag that the change is based on, if the resource requires one.
    pub async fn put(
        &self,
        path: &str,
        body: &Value,
        if_match: Option<&str>,
    ) -> Result<Value, ClientError> {
        self.change(Method::PUT, path, Some(body), if_match).await
    }

    pub async fn patch(
        &self,
        path: &str,
        body: &Value,
        if_match: Option<&str>,
    ) -> Result<Value, ClientError> {
        self.change(Method::PATCH, path, Some(body), if_match).await
    }

    pub async fn delete(&self, path: &str, if_match: Option<&str>) -> Result<Value, ClientError> {
        self.change(Method::DELETE, path, None, if_match).await
    }

    /// The current ETag of a resource, if it has one.
    pub async fn etag(&self, path: &str) -> Result<Option<String>, ClientError> {
        let response = self.answer(self.request(Method::GET, path).timeout(ANSWER_TIMEOUT)).await?;
        let tag = response.headers().get(ETAG).and_then(|tag| tag.to_str().ok());
        Ok(tag.map(str::to_owned))
    }

    /// Posts a topology and returns its create plan; `wait` as for [`Self::submit`].
    pub async fn create_topology(
        &self,
        body: &Value,
        wait: Option<u8>,
    ) -> Result<Value, ClientError> {
        self.submit("/v1/topologies", body, wait).await
    }

    /// Posts a request that creates a plan, and returns the plan. With `wait`, first waits up to
    /// that many seconds (at most 60) for it to end.
    pub async fn submit(
        &self,
        path: &str,
        body: &Value,
        wait: Option<u8>,
    ) -> Result<Value, ClientError> {
        let mut request = self.request(Method::POST, path).json(body);
        let wait_at_most = Duration::from_secs(wait.unwrap_or(0).into());
        if let Some(seconds) = wait {
            request = request.header("prefer", format!("wait={seconds}"));
        }
        self.json(request.timeout(ANSWER_TIMEOUT + wait_at_most)).await
    }

    /// Sends any request and returns the raw response body.
    pub async fn send(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
        if_match: Option<&str>,
    ) -> Result<Vec<u8>, ClientError> {
        let response = self.answer(self.based_on(method, path, body, if_match)?).await?;
        let url = response.url().to_string();
        let body = response.bytes().await.map_err(|error| ClientError::lost(&url, &error))?;
        Ok(body.to_vec())
    }

    async fn change(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
        if_match: Option<&str>,
    ) -> Result<Value, ClientError> {
        self.json(self.based_on(method, path, body, if_match)?).await
    }

    /// Builds a request with an optional body and `If-Match` header.
    fn based_on(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
        if_match: Option<&str>,
    ) -> Result<RequestBuilder, ClientError> {
        let mut headers = HeaderMap::new();
        if let Some(tag) = if_match {
            let tag = HeaderValue::from_str(tag).map_err(|_| ClientError::Tag(tag.to_owned()))?;
            headers.insert(IF_MATCH, tag);
        }
        let request = self.request(method, path).timeout(ANSWER_TIMEOUT).headers(headers);
        Ok(match body {
            Some(body) => request.json(body),
            None => request,
        })
    }

    pub(super) fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http.request(method, format!("{}{path}", self.base)).bearer_auth(&self.token)
    }

    /// Sends a request and parses the response body; null if it is empty.
    pub(super) async fn json(&self, request: RequestBuilder) -> Result<Value, ClientError> {
        let response = self.answer(request).await?;
        let (url, status) = (response.url().to_string(), response.status().as_u16());
        let body = response.bytes().await.map_err(|error| ClientError::lost(&url, &error))?;
        if body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&body).map_err(|_| ClientError::unreadable(url, status, &body))
    }

    /// Sends a request, turning a non-2xx response into an error.
    pub(super) async fn answer(&self, request: RequestBuilder) -> Result<Response, ClientError> {
        let response =
            request.send().await.map_err(|error| ClientError::lost(&self.base, &error))?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let url = response.url().to_string();
        let body = response.bytes().await.map_err(|error| ClientError::lost(&url, &error))?;
        Err(match serde_json::from_slice::<Problem>(&body) {
            Ok(problem) => ClientError::Problem(Box::new(problem)),
            Err(_) => ClientError::unreadable(url, status.as_u16(), &body),
        })
    }
}
