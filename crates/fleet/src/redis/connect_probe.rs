//! Whether a primary still accepts new connections. Looks go over one that is open already, which keeps working after
//! a firewall has closed the port, the server has run out of file descriptors, or somebody has changed `bind`.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};

use super::errors::{NoAnswer, describe_io};
use super::tls;
use crate::{FleetError, Target};

/// A TLS handshake costs both sides more than many looks do.
const EVERY: Duration = Duration::from_secs(30);
/// Consecutive failed attempts after which a probe fails.
const ATTEMPTS: usize = 3;
const BETWEEN_ATTEMPTS: Duration = Duration::from_secs(1);
/// It allows for one lost packet.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);

/// The probes that accompany one open connection. They run in the background, so no look waits for
/// them.
pub(super) struct ConnectProbe(Arc<Mutex<State>>);

struct State {
    is_running: bool,
    ended: Instant,
    failure: Option<String>,
}

impl ConnectProbe {
    /// For a connection that was opened just now, which counts as the first success.
    pub fn new() -> Self {
        let state = State { is_running: false, ended: Instant::now(), failure: None };
        Self(Arc::new(Mutex::new(state)))
    }

    /// Why the last probe failed, if that was recent. Starts the next one when it is due.
    pub fn check(&self, target: &Target, socket: SocketAddr) -> Option<String> {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_old = state.ended.elapsed() >= EVERY;
        if !state.is_running && (is_old || state.failure.is_some()) {
            state.is_running = true;
            let (shared, target) = (self.0.clone(), target.clone());
            tokio::spawn(async move {
                let failure = probe(&target, socket).await;
                *shared.lock().unwrap_or_else(PoisonError::into_inner) =
                    State { is_running: false, ended: Instant::now(), failure };
            });
        }
        state.failure.clone().filter(|_| !is_old)
    }
}

/// Why the last attempt failed, if all did.
async fn probe(target: &Target, socket: SocketAddr) -> Option<String> {
    let timed_out = |_| Some(NoAnswer::TimedOut(ANSWER_WITHIN).to_string());
    let mut failure = None;
    for _ in 0..ATTEMPTS {
        let attempt = timeout(ANSWER_WITHIN, Box::pin(attempt(target, socket))).await;
        failure = Some(attempt.unwrap_or_else(timed_out)?);
        sleep(BETWEEN_ATTEMPTS).await;
    }
    failure
}

/// Why a new connection failed, if the node or the network is to blame.
async fn attempt(target: &Target, socket: SocketAddr) -> Option<String> {
    let stream = match TcpStream::connect(socket).await {
        Ok(stream) => stream,
        Err(error) => return is_remote(&error).then(|| describe_io(error)),
    };
    let mut stream = match tls::start(target, socket, stream).await {
        Ok(opened) => opened.stream,
        Err(FleetError::Unreachable { message, .. }) => return Some(message),
        // Clients may well trust a certificate that Reeve does not.
        Err(_) => return None,
    };
    // `QUIT` needs no login, so it leaves nothing in the error counters or the ACL log. A server that turns the
    // connection away has said why and closed it by now, so the answer is read even if writing fails.
    _ = stream.write_all(b"*1\r\n$4\r\nQUIT\r\n").await;
    _ = stream.flush().await;
    let mut answer = Vec::with_capacity(128);
    match stream.read_buf(&mut answer).await {
        Ok(_) => refusal(&answer).map(str::to_owned),
        Err(error) => is_remote(&error).then(|| describe_io(error)),
    }
}

/// Excludes local errors, such as Reeve running out of ports or file descriptors.
fn is_remote(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::ConnectionRefused | ErrorKind::ConnectionReset | ErrorKind::HostUnreachable
    )
}

fn refusal(answer: &[u8]) -> Option<&'static str> {
    match answer {
        [] => Some("closed without an answer"),
        _ if answer.starts_with(b"-DENIED") => Some("protected mode is on"),
        _ if answer.starts_with(b"-ERR max number of clients") => Some("maxclients is reached"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpListener;

    use super::*;

    #[test]
    fn an_error_about_the_command_is_no_refusal() {
        assert_eq!(refusal(b"+OK\r\n"), None);
        assert_eq!(refusal(b"-ERR unknown command 'QUIT'\r\n"), None);
        assert!(refusal(b"-DENIED Redis is running in protected mode").is_some());
        assert!(refusal(b"-ERR max number of clients + cluster connections reached").is_some());
    }

    /// The kernel completes connections for a server that has no file descriptor left to accept them.
    #[tokio::test]
    async fn a_connection_that_is_never_accepted_has_failed() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let socket = listener.local_addr().unwrap();
        let (login, replication, users, tls, fence) = Default::default();
        let address = socket.to_string().parse().unwrap();
        let target = Target { address, login, replication, users, tls, fence };
        assert_eq!(probe(&target, socket).await.unwrap(), "no answer within 3000 ms");
    }
}
