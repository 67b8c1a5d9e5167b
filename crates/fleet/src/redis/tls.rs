//! TLS to nodes: the trusted CAs, and Reeve's client certificate.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use chrono::{DateTime, Utc};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::client::{Resumption, WebPkiServerVerifier};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use tokio_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio_rustls::rustls::{
    self, AlertDescription, ClientConfig, InconsistentKeys, RootCertStore, crypto,
};
use x509_parser::prelude::{FromDer, X509Certificate};

use super::authority_verifier::AuthorityVerifier;
use super::errors::no_connection;
use crate::Socket;
use crate::{FleetError, Target};
use reeve_domain::model::fault::{CERTIFICATE_EXPIRED, TLS_FAILED};
use reeve_domain::model::tls::{ClientIdentity, NodeTls, TlsMaterial, VerifiedPart};

/// How many TLS configurations are cached. Each topology has one, and many share theirs.
const KEPT: usize = 64;

/// A certificate with less time left is due for renewal.
const DUE_FOR_RENEWAL: Duration = Duration::from_hours(30 * 24);

/// An open connection, with the node's certificate if it uses TLS.
pub(super) struct Opened {
    pub stream: Box<dyn Socket>,
    pub certificate: Option<Certificate>,
}

/// How long a node's certificate is valid, and for what.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Certificate {
    pub ends: DateTime<Utc>,
    /// When the trusted authority that signed it expires, if the target names that.
    pub authority_ends: Option<DateTime<Utc>>,
    /// Whether its extended key usage lacks `clientAuth`.
    pub is_server_only: bool,
    /// How long it was still valid at the handshake.
    left: Duration,
}

impl Certificate {
    /// Whether it is due for renewal, this long after the handshake.
    pub fn is_ending(&self, after: Duration) -> bool {
        self.left.saturating_sub(after) < DUE_FOR_RENEWAL
    }
}

/// Prepares a new connection to a node, with a TLS handshake if the target uses TLS.
pub(super) async fn start(
    target: &Target,
    socket: SocketAddr,
    stream: TcpStream,
) -> Result<Opened, FleetError> {
    let lost = |error| no_connection(&target.address, error);
    stream.set_nodelay(true).map_err(lost)?;
    // After an ordinary close the system would go on sending, and deliver a command that was given up
    // when a partition heals. A reset discards it, and lets a frozen server notice that Reeve is gone.
    stream.set_zero_linger().map_err(lost)?;
    let Some(tls) = &target.tls else {
        return Ok(Opened { stream: Box::new(stream), certificate: None });
    };
    let connector = connector(tls).map_err(|why| failed(target, why))?;
    let name = tls.server_name.as_deref().unwrap_or(target.address.host());
    let name = ServerName::try_from(name.to_owned());
    let name = name.unwrap_or_else(|_| ServerName::from(socket.ip()));
    let shaken = connector.connect(name, stream).await.map_err(|error| match fault(&error) {
        Some(why) => failed(target, why),
        None => lost(error),
    })?;
    let chain = shaken.get_ref().1.peer_certificates();
    let certificate = chain.and_then(|chain| validity(chain, tls.authorities.as_deref()));
    Ok(Opened { stream: Box::new(shaken), certificate })
}

/// Describes a TLS error and names the setting that fixes it; `None` for other errors.
pub(super) fn fault(error: &io::Error) -> Option<String> {
    use rustls::{CertificateError as Certificate, Error};
    let error = error.get_ref()?.downcast_ref::<Error>()?;
    Some(match error {
        Error::InvalidMessage(_) => {
            "it does not speak TLS on this port: name its `tls-port`, or leave `tls` out".to_owned()
        }
        Error::InvalidCertificate(
            Certificate::NotValidForName | Certificate::NotValidForNameContext { .. },
        ) => {
            "its certificate does not name it: set `tls.server_name` to a name that it has, or `tls.verify` to `ca` to trust whatever the authority signed".to_owned()
        }
        Error::InvalidCertificate(Certificate::UnknownIssuer) => {
            "its certificate is not signed by an authority that is trusted: put that one's certificate into `tls.ca`".to_owned()
        }
        Error::InvalidCertificate(Certificate::Expired | Certificate::ExpiredContext { .. }) => {
            format!(
                "{CERTIFICATE_EXPIRED}: renew it on the node, and have the server load it (CONFIG SET tls-cert-file, with `redis-cli --tls --insecure`; a Sentinel has to be restarted by hand)"
            )
        }
        Error::InvalidCertificate(Certificate::BadEncoding | Certificate::Other(_)) => {
            "its certificate has no name, as those of version 1, is marked as an authority (CA:TRUE), or signed itself: have an authority sign one with a name, or set `tls.verify` to `ca` and put what signed it into `tls.ca`".to_owned()
        }
        Error::InvalidCertificate(why) => format!("its certificate cannot be trusted: {why}"),
        Error::AlertReceived(AlertDescription::CertificateExpired) => {
            "it refuses Reeve's client certificate as expired: store a new one (POST /v1/credentials) and name it in `tls.credential`. If that one is still valid, the authority in the node's `tls-ca-cert-file` has expired and no client gets in: renew that file, and have the server load it over a connection that is still open or its plain port (CONFIG SET tls-ca-cert-file), or else restart it, in which a primary without an append-only file loses writes".to_owned()
        }
        Error::AlertReceived(
            AlertDescription::CertificateRequired
            | AlertDescription::BadCertificate
            | AlertDescription::UnknownCA
            | AlertDescription::CertificateUnknown
            | AlertDescription::UnsupportedCertificate,
        ) => {
            "it demands a certificate of its clients that it trusts: store one with POST /v1/credentials and name it in `tls.credential`".to_owned()
        }
        Error::AlertReceived(AlertDescription::HandshakeFailure) => {
            "it demands a certificate of its clients (store one with POST /v1/credentials and name it in `tls.credential`), or shares no algorithm with Reeve, which takes RSA, P-256, P-384 and Ed25519 keys; its log says which".to_owned()
        }
        other => format!("TLS failed: {other}"),
    })
}

pub(super) fn failed(target: &Target, message: String) -> FleetError {
    FleetError::Rejected { node: target.address.clone(), code: TLS_FAILED.to_owned(), message }
}

/// Reads the node's certificate, which is the first of its chain. `authorities` are the trusted ones, in PEM.
fn validity(chain: &[CertificateDer<'_>], authorities: Option<&str>) -> Option<Certificate> {
    fn parsed<'a>(all: &'a [CertificateDer<'_>]) -> Vec<X509Certificate<'a>> {
        all.iter().filter_map(|der| Some(X509Certificate::from_der(der).ok()?.1)).collect()
    }
    let end =
        |of: &X509Certificate| DateTime::from_timestamp(of.validity().not_after.timestamp(), 0);
    let chain = parsed(chain);
    let own = chain.first()?;
    let seconds_left = own.validity().time_to_expiration().map_or(0, |left| left.whole_seconds());
    // rustls ignores the dates of trusted authorities, but OpenSSL, and so most clients, do not. A
    // bundle may have a renewed authority beside the expired one.
    let trusted = authorities.and_then(|pem| certificates(pem).ok()).unwrap_or_default();
    let has_signed = |authority: &X509Certificate| {
        authority.subject() != own.subject()
            && chain.iter().any(|link| link.issuer() == authority.subject())
    };
    let authority_ends =
        parsed(&trusted).into_iter().filter(has_signed).filter_map(|one| end(&one)).max();
    let left = Duration::from_secs(seconds_left.unsigned_abs());
    let usage = own.extended_key_usage().ok().flatten();
    let is_server_only = usage.is_some_and(|usage| !usage.value.client_auth);
    Some(Certificate { ends: end(own)?, authority_ends, is_server_only, left })
}

/// The connector for a TLS configuration. It is cached, because building one may load the system's
/// CAs.
fn connector(tls: &Arc<NodeTls>) -> Result<TlsConnector, String> {
    static READY: Mutex<Vec<(Arc<NodeTls>, Arc<ClientConfig>)>> = Mutex::new(Vec::new());
    let find = |ready: &[(Arc<NodeTls>, Arc<ClientConfig>)]| {
        ready.iter().find(|(known, _)| known == tls).map(|(_, config)| config.clone())
    };
    if let Some(config) = find(&READY.lock().unwrap_or_else(PoisonError::into_inner)) {
        return Ok(config.into());
    }
    let config = Arc::new(config(tls)?);
    let mut ready = READY.lock().unwrap_or_else(PoisonError::into_inner);
    if ready.len() >= KEPT {
        ready.remove(0);
    }
    ready.push((tls.clone(), config.clone()));
    Ok(config.into())
}

/// Checks that a TLS configuration is usable.
pub fn check_tls(tls: &Arc<NodeTls>) -> Result<(), String> {
    connector(tls).map(drop)
}

/// Validates certificates and keys before they are stored.
pub fn check_tls_material(tls: &TlsMaterial) -> Result<(), String> {
    if let Some(authorities) = &tls.authorities {
        trusted(authorities)?;
    }
    let Some(identity) = &tls.identity else { return Ok(()) };
    shown(identity).map(drop)
}

const MISFIT: &str = "`key` does not fit `certificate`";

/// Parses CA certificates from PEM.
fn trusted(pem: &str) -> Result<Vec<CertificateDer<'static>>, String> {
    let all = certificates(pem).map_err(|why| format!("`ca` {why}"))?;
    let (usable, _) = RootCertStore::empty().add_parsable_certificates(all.iter().cloned());
    if usable == 0 { Err("`ca` has no certificate of an authority".to_owned()) } else { Ok(all) }
}

/// Loads Reeve's client certificate and key.
fn shown(identity: &ClientIdentity) -> Result<CertifiedKey, String> {
    let chain =
        certificates(&identity.certificate).map_err(|why| format!("`certificate` {why}"))?;
    let key = PrivateKeyDer::from_pem_slice(identity.reveal_key().as_bytes());
    let key = key.map_err(|_| "`key` has no private key in PEM without a passphrase".to_owned())?;
    let provider = crypto::ring::default_provider();
    let key = provider.key_provider.load_private_key(key);
    let key = key.map_err(|error| format!("`key` cannot be used: {error}"))?;
    let pair = CertifiedKey::new(chain, key);
    match pair.keys_match() {
        Err(rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch)) => {
            Err(MISFIT.to_owned())
        }
        // X.509 v1 certificates (`openssl x509 -req`) cannot be matched to the key here, but nodes
        // accept them.
        Ok(()) | Err(_) => Ok(pair),
    }
}

fn config(tls: &NodeTls) -> Result<ClientConfig, String> {
    let provider = Arc::new(crypto::ring::default_provider());
    let authorities = match &tls.authorities {
        None => rustls_native_certs::load_native_certs().certs,
        Some(pem) => trusted(pem)?,
    };
    let mut roots = RootCertStore::empty();
    let (usable, _) = roots.add_parsable_certificates(authorities.iter().cloned());
    if usable == 0 {
        let why = "the system has no trusted authorities: put the certificate of the nodes' one into `ca`";
        return Err(why.to_owned());
    }
    let usual = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider.clone());
    let usual = usual.build().map_err(|error| error.to_string())?;
    let algorithms = provider.signature_verification_algorithms;
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| error.to_string())?;
    let config = match tls.verified {
        VerifiedPart::Full => config.with_webpki_verifier(usual),
        VerifiedPart::Authority => {
            let verifier = AuthorityVerifier { usual, authorities, algorithms };
            config.dangerous().with_custom_certificate_verifier(Arc::new(verifier))
        }
    };
    let mut config = match &tls.identity {
        None => config.with_no_client_auth(),
        Some(identity) => {
            config.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(shown(identity)?)))
        }
    };
    // A node with `tls-session-caching no` aborts a resumed handshake. And only a full one shows its present certificate.
    config.resumption = Resumption::disabled();
    Ok(config)
}

/// All certificates of a text in PEM.
fn certificates(pem: &str) -> Result<Vec<CertificateDer<'static>>, String> {
    let read: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem.as_bytes()).collect();
    match read {
        Ok(read) if !read.is_empty() => Ok(read),
        Ok(_) | Err(_) => Err("has no certificate in PEM (-----BEGIN CERTIFICATE-----)".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_certificate_becomes_due_while_its_connection_lasts() {
        let days = |days: u64| Duration::from_hours(days * 24);
        let certificate = Certificate {
            ends: DateTime::UNIX_EPOCH,
            authority_ends: None,
            is_server_only: false,
            left: days(90),
        };
        assert_eq!(
            [0, 59, 61, 100].map(|after| certificate.is_ending(days(after))),
            [false, false, true, true]
        );
    }
}
