//! Finds out why a server closed a new connection without replying.
//!
//! A server at `maxclients` or in protected mode sends an error unprompted and disconnects. A
//! client that has already written may never get to read that error. A server that expects TLS
//! treats plaintext as a broken handshake.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use redis::{ServerError, Value};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::{self, ClientConfig, RootCertStore, crypto};

use super::allowed_ranges::AllowedRanges;
use super::errors::rejected;
use crate::{FleetError, Target};
use reeve_domain::model::fault::WANTS_TLS;

/// A server that turns a client away does so at once.
const WITHIN: Duration = Duration::from_millis(150);
/// A handshake takes several round trips.
const SHAKES_HANDS_WITHIN: Duration = Duration::from_secs(1);
/// An error is one line.
const LONGEST: usize = 512;

/// Connects without sending anything. Returns the server's unprompted error, or an error that it
/// expects TLS; otherwise `None`.
pub(super) async fn reason(target: &Target, allowed: &AllowedRanges) -> Option<FleetError> {
    let connect = allowed.connect(&target.address, target.address.port(), None);
    let (stream, socket) = timeout(SHAKES_HANDS_WITHIN, connect).await.ok()?.ok()?;
    match timeout(WITHIN, first_line(stream)).await {
        Ok(line) => server_error(&line).map(|error| rejected(target, &error)),
        // The failed connection already used TLS. A proxy in front of a dead node completes
        // handshakes too.
        Err(_) if target.tls.is_some() => None,
        // The server is waiting for the client to send first.
        Err(_) => speaks_tls(socket).await.then(|| FleetError::Rejected {
            node: target.address.clone(),
            code: WANTS_TLS.to_owned(),
            message: "it expects TLS on this port".to_owned(),
        }),
    }
}

/// Reads until the first line ends or the connection closes.
async fn first_line(mut stream: TcpStream) -> Vec<u8> {
    let mut line = Vec::new();
    while line.len() < LONGEST && !line.ends_with(b"\n") {
        match stream.read_buf(&mut line).await {
            Ok(1..) => {}
            Ok(0) | Err(_) => break,
        }
    }
    line
}

fn server_error(line: &[u8]) -> Option<ServerError> {
    match redis::parse_redis_value(line).ok()? {
        Value::ServerError(error) => Some(error),
        _ => None,
    }
}

/// Whether the server answers a TLS handshake, with any certificate.
async fn speaks_tls(socket: SocketAddr) -> bool {
    let provider = Arc::new(crypto::ring::default_provider());
    let versions =
        ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let Ok(versions) = versions else { return false };
    let config = versions.with_root_certificates(RootCertStore::empty()).with_no_client_auth();
    let connector = TlsConnector::from(Arc::new(config));
    let shake_hands = async {
        connector.connect(ServerName::from(socket.ip()), TcpStream::connect(socket).await?).await
    };
    match timeout(SHAKES_HANDS_WITHIN, shake_hands).await {
        Ok(Ok(_)) => true,
        Ok(Err(error)) => {
            let error = error.get_ref().and_then(|error| error.downcast_ref::<rustls::Error>());
            error.is_some_and(|error| !matches!(error, rustls::Error::InvalidMessage(_)))
        }
        Err(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_error_says_why() {
        let full = server_error(b"-ERR max number of clients reached\r\n").unwrap();
        assert_eq!(full.details(), Some("max number of clients reached"));
        let denied = server_error(b"-DENIED Redis is running in protected mode\r\n").unwrap();
        assert_eq!(denied.code(), "DENIED");
        for other in [&b""[..], b"+OK\r\n", b"-ERR cut sho", b"\x15\x03\x01\x00\x02\x02\x46"] {
            assert!(server_error(other).is_none(), "{other:?}");
        }
    }
}
