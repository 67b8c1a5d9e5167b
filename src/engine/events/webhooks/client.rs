//! Calls webhook endpoints. A webhook URL must give its author nothing but the call, above all no
//! access to Reeve's own network (SSRF).
//!
//! Each call therefore opens its own connection to an address that was checked after DNS
//! resolution, which rules out DNS rebinding. Redirects and proxies are not used, and only the
//! response's status and `Retry-After` matter.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, Utc};
use futures::future::BoxFuture;
use http_body_util::{BodyExt, Full};
use hyper::body::{Bytes, Incoming};
use hyper::header::{CONTENT_TYPE, HOST, RETRY_AFTER, USER_AGENT};
use hyper::{HeaderMap, Request, Response};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_util::task::AbortOnDropHandle;
use url::{Host, Url};

use super::payload::Payload;
use crate::domain::webhooks::receiver::Allowed;
use crate::engine::system_tls;

/// The timeout for the whole call.
const WITHIN: Duration = Duration::from_secs(15);
/// The connect timeout per resolved address.
const CONNECT_WITHIN: Duration = Duration::from_secs(5);
/// Size and time limits for draining the response body. It is read and discarded so that the
/// endpoint does not see its response cut off.
const BODY_AT_MOST: usize = 16 << 10;
const BODY_WITHIN: Duration = Duration::from_secs(1);
/// The largest head of a response.
const HEAD_AT_MOST: usize = 16 << 10;

type Lookup =
    Arc<dyn Fn(String, u16) -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> + Send + Sync>;

type Connect = Arc<dyn Fn(SocketAddr) -> BoxFuture<'static, io::Result<TcpStream>> + Send + Sync>;

#[derive(Clone)]
pub struct WebhookClient {
    allowed: Allowed,
    tls: TlsConnector,
    /// Network access. Tests replace it, so that a broken guard cannot reach a real host.
    lookup: Lookup,
    connect: Connect,
}

/// What an endpoint responded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EndpointResponse {
    pub status: u16,
    pub retry_after: Option<Duration>,
}

impl EndpointResponse {
    /// The error message, unless the status is 2xx.
    pub fn fault(self) -> Option<String> {
        match self.status {
            200..=299 => None,
            300..=399 => Some(format!("it answered {}: redirects are not followed", self.status)),
            status => Some(format!("it answered {status}")),
        }
    }
}

impl WebhookClient {
    /// Trusts the certificates that the system trusts.
    pub fn new(allowed: Allowed) -> Result<Self, rustls::Error> {
        let tls = system_tls::client_config()?;
        let lookup: Lookup = Arc::new(|name, port| {
            Box::pin(async move { Ok(tokio::net::lookup_host((name, port)).await?.collect()) })
        });
        let connect: Connect = Arc::new(|address| Box::pin(TcpStream::connect(address)));
        Ok(Self { allowed, tls: Arc::new(tls).into(), lookup, connect })
    }

    /// Parses and validates a webhook URL. A hostname that does not resolve is accepted, since it
    /// may resolve later.
    pub async fn check_url(&self, text: &str) -> Result<Url, String> {
        let url = self.allowed.url(text)?;
        match timeout(CONNECT_WITHIN, self.addresses(&url)).await {
            Ok(Err(Unfit::Refused(why))) => Err(why),
            Ok(Ok(_) | Err(Unfit::Unknown(_))) | Err(_) => Ok(url),
        }
    }

    /// Sends a signed event. An error says why no response came.
    pub async fn call(
        &self,
        url: &str,
        event: Payload,
        at: DateTime<Utc>,
        signature: String,
    ) -> Result<EndpointResponse, String> {
        let url = self.allowed.url(url)?;
        let called = self.post(&url, event, at, signature);
        timeout(WITHIN, called)
            .await
            .unwrap_or_else(|_| Err(format!("no answer within {} s", WITHIN.as_secs())))
    }

    async fn post(
        &self,
        url: &Url,
        event: Payload,
        at: DateTime<Utc>,
        signature: String,
    ) -> Result<EndpointResponse, String> {
        let host = url.host_str().unwrap_or_default();
        let host = url.port().map_or_else(|| host.to_owned(), |port| format!("{host}:{port}"));
        let path = &url[url::Position::BeforePath..url::Position::AfterQuery];
        let request = Request::post(path)
            .header(HOST, host)
            .header(CONTENT_TYPE, event.content_type)
            .header(USER_AGENT, concat!("reeve/", env!("CARGO_PKG_VERSION")))
            .header("webhook-id", event.id)
            .header("webhook-timestamp", at.timestamp())
            .header("webhook-signature", signature)
            .body(Full::new(Bytes::from(event.body)))
            .map_err(|error| format!("the URL cannot be called: {error}"))?;
        let socket = self.connect(url).await?;
        if url.scheme() == "http" {
            return exchange(socket, request).await;
        }
        let name = match url.host() {
            Some(Host::Domain(name)) => ServerName::try_from(name.to_owned()).ok(),
            Some(Host::Ipv4(ip)) => Some(ServerName::from(std::net::IpAddr::from(ip))),
            Some(Host::Ipv6(ip)) => Some(ServerName::from(std::net::IpAddr::from(ip))),
            None => None,
        };
        let name = name.ok_or("the URL has no name that a certificate could have")?;
        let socket = self.tls.connect(name, socket).await;
        exchange(socket.map_err(|error| format!("TLS failed: {error}"))?, request).await
    }

    async fn connect(&self, url: &Url) -> Result<TcpStream, String> {
        let addresses = self.addresses(url).await.map_err(Unfit::words)?;
        let mut last = "its name has no address".to_owned();
        for address in addresses {
            match timeout(CONNECT_WITHIN, (self.connect)(address)).await {
                Ok(Ok(socket)) => {
                    // With a single request and response, there is nothing to coalesce.
                    let _ = socket.set_nodelay(true);
                    return Ok(socket);
                }
                Ok(Err(error)) => last = format!("{address}: {error}"),
                Err(_) => {
                    last =
                        format!("{address}: no connection within {} s", CONNECT_WITHIN.as_secs());
                }
            }
        }
        Err(last)
    }

    /// The addresses that may be connected to.
    async fn addresses(&self, url: &Url) -> Result<Vec<SocketAddr>, Unfit> {
        let port = url.port_or_known_default().unwrap_or(443);
        let found = match url.host() {
            Some(Host::Ipv4(ip)) => vec![(ip, port).into()],
            Some(Host::Ipv6(ip)) => vec![(ip, port).into()],
            Some(Host::Domain(name)) => (self.lookup)(name.to_owned(), port)
                .await
                .map_err(|error| Unfit::Unknown(format!("{name} does not resolve: {error}")))?,
            None => vec![],
        };
        let mut refused = None;
        let mut fit = Vec::new();
        for address in found {
            match self.allowed.address(address.ip()) {
                Ok(()) => fit.push(address),
                Err(why) => refused = Some(why),
            }
        }
        match refused {
            Some(why) if fit.is_empty() => Err(Unfit::Refused(why)),
            Some(_) | None => Ok(fit),
        }
    }
}

impl std::fmt::Debug for WebhookClient {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("WebhookClient").field("allowed", &self.allowed).finish_non_exhaustive()
    }
}

/// Why there is no address to connect to.
enum Unfit {
    Refused(String),
    Unknown(String),
}

impl Unfit {
    fn words(self) -> String {
        match self {
            Self::Refused(why) | Self::Unknown(why) => why,
        }
    }
}

async fn exchange(
    socket: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
    request: Request<Full<Bytes>>,
) -> Result<EndpointResponse, String> {
    let words = |error: hyper::Error| match std::error::Error::source(&error) {
        Some(cause) => format!("{error}: {cause}"),
        None => error.to_string(),
    };
    let (mut sender, connection) = hyper::client::conn::http1::Builder::new()
        .max_buf_size(HEAD_AT_MOST)
        .handshake(TokioIo::new(socket))
        .await
        .map_err(words)?;
    let _driving = AbortOnDropHandle::new(tokio::spawn(connection));
    let response = sender.send_request(request).await.map_err(words)?;
    let received = EndpointResponse {
        status: response.status().as_u16(),
        retry_after: retry_after(response.headers(), crate::clock::now()),
    };
    let _ = timeout(BODY_WITHIN, throw_away(response)).await;
    Ok(received)
}

async fn throw_away(mut response: Response<Incoming>) {
    let mut left = BODY_AT_MOST;
    while let Some(Ok(frame)) = response.body_mut().frame().await {
        let length = frame.data_ref().map_or(0, Bytes::len);
        let Some(rest) = left.checked_sub(length) else { return };
        left = rest;
    }
}

/// `Retry-After`: seconds, or a date.
fn retry_after(headers: &HeaderMap, now: DateTime<Utc>) -> Option<Duration> {
    let value = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if let Ok(seconds) = value.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let at = DateTime::parse_from_rfc2822(value).ok()?;
    (at.to_utc() - now).to_std().ok()
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    fn event() -> Payload {
        Payload { id: "1".to_owned(), content_type: "application/json", body: "{}".to_owned() }
    }

    /// The addresses that a connection was asked for.
    type Asked = Arc<Mutex<Vec<SocketAddr>>>;

    /// A client for whom each name has what `lookup` says at the n-th time, and who connects to this
    /// machine alone.
    fn client(
        ranges: &str,
        lookup: impl Fn(usize) -> Vec<SocketAddr> + Send + Sync + 'static,
    ) -> (WebhookClient, Asked) {
        let (asked, connections) = (Arc::new(AtomicUsize::new(0)), Asked::default());
        let lookup: Lookup = Arc::new(move |_, port| {
            let mut found = lookup(asked.fetch_add(1, Ordering::Relaxed));
            found.iter_mut().for_each(|address| address.set_port(port));
            Box::pin(async move { Ok(found) })
        });
        let seen = connections.clone();
        let connect: Connect = Arc::new(move |address| {
            seen.lock().unwrap().push(address);
            Box::pin(async move {
                let own = SocketAddr::from(([127, 0, 0, 1], address.port()));
                if address == own {
                    TcpStream::connect(own).await
                } else {
                    Err(io::Error::other("no"))
                }
            })
        });
        let real = WebhookClient::new(Allowed::parse(ranges).unwrap()).unwrap();
        (WebhookClient { lookup, connect, ..real }, connections)
    }

    async fn call(client: &WebhookClient, url: &str) -> Result<EndpointResponse, String> {
        client.call(url, event(), crate::clock::now(), "v1,x".to_owned()).await
    }

    fn at(text: &str) -> SocketAddr {
        SocketAddr::new(text.parse().unwrap(), 0)
    }

    /// Answers each connection with the same text.
    async fn endpoint(answer: &'static str) -> u16 {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        tokio::spawn(async move {
            while let Ok((mut socket, _)) = listener.accept().await {
                let mut text = [0; 4096];
                let _ = socket.read(&mut text).await;
                let _ = socket.write_all(answer.as_bytes()).await;
            }
        });
        port
    }

    #[tokio::test]
    async fn names_that_lead_inside_are_refused_before_a_connection_is_opened() {
        for address in ["127.0.0.1", "::1", "10.0.0.1", "169.254.169.254", "::ffff:127.0.0.1"] {
            let (client, asked) = client("", move |_| vec![at(address)]);
            assert!(client.check_url("http://inside.example/").await.is_err(), "{address}");
            let why = call(&client, "http://inside.example/").await.unwrap_err();
            assert!(why.contains("is"), "{why}");
            assert_eq!(*asked.lock().unwrap(), []);
        }
    }

    #[tokio::test]
    async fn a_name_that_leads_elsewhere_at_the_second_look_leads_nowhere() {
        let (rebound, asked) = client("", |n| match n {
            0 => vec![at("93.184.216.34")],
            _ => vec![at("127.0.0.1")],
        });
        assert!(rebound.check_url("http://rebinding.example/").await.is_ok());
        let why = call(&rebound, "http://rebinding.example/").await.unwrap_err();
        assert!(why.contains("loopback"), "{why}");
        assert_eq!(*asked.lock().unwrap(), []);
    }

    #[tokio::test]
    async fn redirects_are_not_followed_and_answers_not_believed() {
        let (local, asked) = client("127.0.0.0/8", |_| vec![at("127.0.0.1")]);
        let port = endpoint("HTTP/1.1 307 Moved\r\nlocation: http://127.0.0.1:1/\r\n\r\n").await;
        let answer = call(&local, &format!("http://a.example:{port}/")).await.unwrap();
        assert_eq!(answer.status, 307);
        assert!(answer.fault().unwrap().contains("redirects"));
        assert_eq!(*asked.lock().unwrap(), [SocketAddr::from(([127, 0, 0, 1], port))]);
        let port = endpoint("HTTP/1.1 503 Busy\r\nretry-after: 120\r\n\r\n").await;
        let answer = call(&local, &format!("http://127.0.0.1:{port}/")).await.unwrap();
        assert_eq!(answer.retry_after, Some(Duration::from_secs(120)));
        let port = endpoint("+OK this is no web server\r\n").await;
        assert!(call(&local, &format!("http://127.0.0.1:{port}/")).await.is_err());
        let port = endpoint("HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n").await;
        let answer = call(&local, &format!("http://127.0.0.1:{port}/x?y")).await.unwrap();
        assert_eq!(answer.status, 200);
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = DateTime::from_timestamp(1_000_000_000, 0).unwrap();
        let read = |value: &str| {
            let mut headers = HeaderMap::new();
            headers.insert(RETRY_AFTER, value.parse().unwrap());
            retry_after(&headers, now)
        };
        assert_eq!(read("30"), Some(Duration::from_secs(30)));
        assert_eq!(read("Sun, 09 Sep 2001 01:47:40 GMT"), Some(Duration::from_secs(60)));
        assert_eq!(read("Sun, 09 Sep 2001 01:00:00 GMT"), None);
        assert_eq!(read("soon"), None);
    }
}
