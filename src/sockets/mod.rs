//! Listening ports, for any protocol: connection limits, eviction, and clients that stop reading.

pub mod certificate;
pub mod connections;
pub mod socket;

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::time::Duration;

use rustix::net::sockopt::{set_socket_keepalive, set_tcp_keepidle, set_tcp_keepintvl};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::time::sleep;

/// The listen backlog. Linux usually allows no more.
const WAITING_AT_MOST: u32 = 4096;
const ASK_AFTER: Duration = Duration::from_mins(1);
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(15);
/// The pause after `accept` fails.
const PAUSE: Duration = Duration::from_millis(200);

/// Listens with a large backlog, so that a burst of connections does not force clients to retry,
/// which costs them a second.
pub fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    socket.listen(WAITING_AT_MOST)
}

/// The next client that connects.
pub async fn accept(listener: &TcpListener) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            Ok((stream, from)) => {
                // Otherwise the system may hold a small message back until there is more to send.
                let _ = stream.set_nodelay(true);
                keep_alive(&stream);
                return (stream, from);
            }
            Err(error) => pause_after(&error).await,
        }
    }
}

/// Enables TCP keepalive. A client may have vanished, and firewalls drop idle connections, which
/// would leave a subscriber waiting forever.
fn keep_alive(stream: &TcpStream) {
    let ask = |stream| {
        set_socket_keepalive(stream, true)?;
        set_tcp_keepidle(stream, ASK_AFTER)?;
        set_tcp_keepintvl(stream, ASK_AGAIN_AFTER)
    };
    // The connection also works without keepalive.
    let _ = ask(stream);
}

/// Backs off after an `accept` error, unless it only means that one client has gone.
async fn pause_after(error: &io::Error) {
    use ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset};
    if !matches!(error.kind(), ConnectionAborted | ConnectionRefused | ConnectionReset) {
        tracing::warn!(error = error as &dyn std::error::Error, "no connection can be taken");
        sleep(PAUSE).await;
    }
}
