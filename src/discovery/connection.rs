//! Talking to one client.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::broadcast::Receiver;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

use super::haproxy::{self, Check};
use super::known::Known;
use super::news::News;
use super::replies::{Reply, Version};
use super::requests::Requests;
use super::session::{Next, Session, wrong_token};
use super::viewers::Viewer;
use crate::sockets::connections::{Answering, ClientConnection};
use crate::sockets::socket::Socket;
use crate::store::tokens::digest;

/// How long a write may stall because the client is not reading.
const WRITE_TIMEOUT: Duration = Duration::from_secs(20);
/// The time-out for looking up an uncached token in the database.
const LOOKUP_WITHIN: Duration = Duration::from_secs(2);
/// Requests are small.
const READ_AT_ONCE: usize = 2048;
/// Output is flushed at this size, even if more requests are pending.
const SEND_AT: usize = 64 << 10;

pub struct Client {
    pub number: i64,
    pub connection: Arc<ClientConnection>,
    pub known: Arc<Known>,
}

impl Client {
    /// Serves the client until it disconnects or is disconnected.
    pub async fn serve(self, stream: TcpStream, tls: Option<TlsAcceptor>) {
        metrics::gauge!("reeve_discovery_clients").increment(1);
        let connection = self.connection.clone();
        let socket = Socket::new(stream, connection.clone(), WRITE_TIMEOUT);
        let talking = async {
            match tls {
                Some(tls) => self.converse(Box::new(tls.accept(socket).await?)).await,
                None => self.converse(socket).await,
            }
        };
        tokio::select! {
            // An I/O error is ignored: there is no client left to report it to.
            _ = talking => {}
            () = connection.closed() => {}
        }
        metrics::gauge!("reeve_discovery_clients").decrement(1);
    }

    async fn converse(&self, mut socket: impl AsyncRead + AsyncWrite + Unpin) -> io::Result<()> {
        let mut session = Session::new(self.number, self.known.anybody.clone());
        let (mut requests, mut out) = (Requests::default(), Vec::new());
        let mut buffer = [0; READ_AT_ONCE];
        let mut news: Option<Receiver<Arc<[News]>>> = None;
        // Held while subscribed, so that a subscriber may stay idle indefinitely.
        let mut answering: Option<Answering> = None;
        loop {
            let read = tokio::select! {
                read = socket.read(&mut buffer) => read?,
                heard = heard(&mut news) => {
                    // Disconnect a client that lagged and lost messages, or whose token is no
                    // longer valid.
                    let Some(heard) = heard.filter(|_| !session.viewer.is_expired_or_revoked()) else {
                        return Ok(());
                    };
                    let (directory, viewer) = (self.known.directory(), session.viewer.clone());
                    let view = self.known.view(&directory, &viewer);
                    for one in heard.iter() {
                        session.hear(one, view, &mut out);
                        if out.len() >= SEND_AT {
                            send(&mut socket, &mut out).await?;
                        }
                    }
                    send(&mut socket, &mut out).await?;
                    continue;
                }
            };
            if read == 0 || session.viewer.is_expired_or_revoked() {
                return Ok(());
            }
            answering.get_or_insert_with(|| self.connection.answering());
            requests.received(&buffer[..read]);
            let goes_on = self.answer(&mut session, &mut requests, &mut socket, &mut out).await?;
            // Start listening before the subscription is confirmed, so the client misses nothing
            // after that.
            match session.is_subscribed() {
                true if news.is_none() => news = Some(self.known.listen()),
                true => {}
                false => news = None,
            }
            send(&mut socket, &mut out).await?;
            if !goes_on {
                return socket.shutdown().await;
            }
            if news.is_none() {
                answering = None;
            }
        }
    }

    /// Answers all complete requests. Returns whether to keep the connection open.
    async fn answer(
        &self,
        session: &mut Session,
        requests: &mut Requests,
        socket: &mut (impl AsyncWrite + Unpin),
        out: &mut Vec<u8>,
    ) -> io::Result<bool> {
        loop {
            let words = match requests.next_request() {
                Ok(Some(words)) => words,
                Ok(None) => return Ok(true),
                Err(malformed) => {
                    Reply::error(format!("ERR {malformed}")).write(Version::Two, out);
                    return Ok(false);
                }
            };
            if let Some(check) = Check::of(&words) {
                out.extend_from_slice(self.answer_haproxy(&check).await.as_bytes());
                return Ok(false);
            }
            let next = {
                let (directory, viewer) = (self.known.directory(), session.viewer.clone());
                let view = self.known.view(&directory, &viewer);
                session.answer(&words, &self.known.me, view, out)
            };
            if !session.ambiguous.is_empty() {
                self.known.note_ambiguous(std::mem::take(&mut session.ambiguous));
            }
            match next {
                Next::Go if session.is_unsure => return Ok(false),
                Next::Go => {}
                Next::End => return Ok(false),
                Next::Prove(login) => {
                    let viewer = self.prove(&login.token).await;
                    session.admit(login, viewer, out);
                }
            }
            // Authenticated connections count against a separate, higher limit.
            if matches!(session.viewer, Viewer::Token(_)) && !session.is_counted {
                if !self.connection.mark_authenticated() {
                    Reply::error("ERR max number of clients reached").write(Version::Two, out);
                    return Ok(false);
                }
                session.is_counted = true;
            }
            if out.len() >= SEND_AT {
                send(socket, out).await?;
            }
        }
    }

    async fn answer_haproxy(&self, check: &Check) -> &'static str {
        let viewer = match check.token.as_str() {
            "" => Ok(self.known.anybody.clone()),
            token => self.prove(token).await,
        };
        let Ok(viewer) = viewer else { return haproxy::NO_TOKEN };
        let directory = self.known.directory();
        let view = self.known.view(&directory, &viewer);
        if let Some(topology) = check.outdated(view) {
            self.known.note_outdated(topology);
        }
        check.answer(view)
    }

    /// Authenticates a token.
    async fn prove(&self, token: &str) -> Result<Viewer, String> {
        let digest = digest(token);
        if let Some(viewer) = self.known.tokens.find(&digest) {
            return Ok(viewer);
        }
        // The token may be newer than the cache.
        let lookup = async {
            let _turn = self.connection.lookup_turn().await;
            self.known.engine.store.token_by_digest(&digest).await
        };
        match timeout(LOOKUP_WITHIN, lookup).await {
            Ok(Ok(Some(token))) => Ok(self.known.tokens.add(digest, token)),
            Ok(Ok(None)) => Err(wrong_token()),
            Ok(Err(_)) | Err(_) => {
                Err("ERR the database does not answer; ask another instance".to_owned())
            }
        }
    }
}

/// The next batch of messages; `None` if some were lost. Never resolves without a subscription.
async fn heard(news: &mut Option<Receiver<Arc<[News]>>>) -> Option<Arc<[News]>> {
    match news {
        Some(news) => news.recv().await.ok(),
        None => std::future::pending().await,
    }
}

async fn send(socket: &mut (impl AsyncWrite + Unpin), out: &mut Vec<u8>) -> io::Result<()> {
    if !out.is_empty() {
        socket.write_all(out).await?;
        socket.flush().await?;
        out.clear();
        // Long answers are rare, and connections many.
        out.shrink_to(READ_AT_ONCE);
    }
    Ok(())
}
