//! A port's server certificate. Renewed files are picked up without a restart.

use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::pem::{self, PemObject as _};
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{self, ServerConfig, crypto};

/// How often the files are read again.
const READ_EVERY: Duration = Duration::from_secs(60);

#[derive(Debug, thiserror::Error)]
pub enum CertificateError {
    #[error("{} cannot be read: {source}", path.display())]
    File { path: PathBuf, source: io::Error },
    #[error("{} has no certificate in PEM", .0.display())]
    NoCertificate(PathBuf),
    #[error("{} has no key in PEM: {source}", path.display())]
    NoKey { path: PathBuf, source: pem::Error },
    #[error("certificate and key cannot be used: {0}")]
    Unfit(#[from] rustls::Error),
}

pub struct Certificate {
    certificate: PathBuf,
    key: PathBuf,
    last: Mutex<(Instant, Arc<ServerConfig>)>,
}

impl std::fmt::Debug for Certificate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Certificate").field(&self.certificate).finish()
    }
}

impl Certificate {
    /// Loads the certificate and key from PEM files.
    pub fn read(certificate: PathBuf, key: PathBuf) -> Result<Self, CertificateError> {
        let last = Mutex::new((Instant::now(), config(&certificate, &key)?));
        Ok(Self { certificate, key, last })
    }

    /// The acceptor for the next client. Reloads the files when that is due.
    #[must_use]
    pub fn acceptor(&self) -> TlsAcceptor {
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        if last.0.elapsed() >= READ_EVERY {
            last.0 = Instant::now();
            match config(&self.certificate, &self.key) {
                Ok(config) => last.1 = config,
                // The files may be partly written.
                Err(error) => {
                    tracing::warn!(%error, "clients are shown the certificate from before")
                }
            }
        }
        last.1.clone().into()
    }
}

fn config(certificate: &PathBuf, key: &PathBuf) -> Result<Arc<ServerConfig>, CertificateError> {
    let read = |path: &PathBuf| {
        std::fs::read(path).map_err(|source| CertificateError::File { path: path.clone(), source })
    };
    let chain: Vec<CertificateDer<'static>> =
        CertificateDer::pem_slice_iter(&read(certificate)?).filter_map(Result::ok).collect();
    if chain.is_empty() {
        return Err(CertificateError::NoCertificate(certificate.clone()));
    }
    let key = PrivateKeyDer::from_pem_slice(&read(key)?)
        .map_err(|source| CertificateError::NoKey { path: key.clone(), source })?;
    let provider = Arc::new(crypto::ring::default_provider());
    let config =
        ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
    Ok(Arc::new(config.with_no_client_auth().with_single_cert(chain, key)?))
}
