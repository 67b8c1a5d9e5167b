//! Trusts any certificate signed by one of the CAs, without checking its name, as Redis does for
//! clients and other nodes.
//!
//! Many nodes have X.509 v1 certificates, the default of `openssl x509 -req`. The standard verifier
//! cannot parse those; here they are accepted if a CA signed them directly. The standard verifier
//! also rejects those that are marked as a CA, as `openssl req -x509` makes them; this one accepts
//! them if they are listed as trusted, or a CA signed them directly.

use std::sync::Arc;

use tokio_rustls::rustls::client::WebPkiServerVerifier;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::WebPkiSupportedAlgorithms;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::{CertificateError, DigitallySignedStruct, Error, SignatureScheme};
use x509_parser::oid_registry::{OID_PKCS1_SHA1WITHRSA, OID_SHA1_WITH_RSA};
use x509_parser::prelude::{ASN1Time, FromDer, X509Certificate, X509Version};

#[derive(Debug)]
pub(super) struct AuthorityVerifier {
    pub usual: Arc<WebPkiServerVerifier>,
    pub authorities: Vec<CertificateDer<'static>>,
    pub algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for AuthorityVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let is_trusted_itself = self.authorities.iter().any(|a| a.as_ref() == certificate.as_ref());
        let is_unusual = |own: &X509Certificate| {
            is_trusted_itself || own.is_ca() || own.version() == X509Version::V1
        };
        if let Some(own) = parse(certificate).filter(is_unusual) {
            return self.verify_directly(&own, now).map(|()| ServerCertVerified::assertion());
        }
        // The name is checked last, so a name error means that all other checks passed.
        match self.usual.verify_server_cert(certificate, between, name, ocsp, now) {
            Err(Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) => Ok(ServerCertVerified::assertion()),
            verified => verified,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match of_version_1(certificate) {
            Some(old) => self.verify_handshake(message, &old, signed),
            None => self.usual.verify_tls12_signature(message, certificate, signed),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match of_version_1(certificate) {
            Some(old) => self.verify_handshake(message, &old, signed),
            None => self.usual.verify_tls13_signature(message, certificate, signed),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.usual.supported_verify_schemes()
    }
}

fn of_version_1<'a>(certificate: &'a CertificateDer<'_>) -> Option<X509Certificate<'a>> {
    parse(certificate).filter(|certificate| certificate.version() == X509Version::V1)
}

fn parse<'a>(certificate: &'a CertificateDer<'_>) -> Option<X509Certificate<'a>> {
    X509Certificate::from_der(certificate).ok().map(|(_, certificate)| certificate)
}

impl AuthorityVerifier {
    fn verify_directly(&self, old: &X509Certificate<'_>, now: UnixTime) -> Result<(), Error> {
        let now =
            i64::try_from(now.as_secs()).ok().and_then(|at| ASN1Time::from_timestamp(at).ok());
        let validity = old.validity();
        match now {
            Some(now) if now < validity.not_before => {
                return Err(CertificateError::NotValidYet.into());
            }
            Some(now) if now <= validity.not_after => {}
            Some(_) | None => return Err(CertificateError::Expired.into()),
        }
        let weak = [OID_PKCS1_SHA1WITHRSA, OID_SHA1_WITH_RSA];
        if weak.contains(&old.signature_algorithm.algorithm) {
            return Err(CertificateError::BadSignature.into());
        }
        let signed = |authority: &CertificateDer<'_>| {
            let Ok((_, authority)) = X509Certificate::from_der(authority) else { return false };
            authority.subject().as_raw() == old.issuer().as_raw()
                && old.verify_signature(Some(authority.public_key())).is_ok()
        };
        if self.authorities.iter().any(signed) {
            Ok(())
        } else {
            Err(CertificateError::UnknownIssuer.into())
        }
    }

    /// Whether the node has the private key of its certificate.
    fn verify_handshake(
        &self,
        message: &[u8],
        old: &X509Certificate<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let key = &old.public_key().subject_public_key.data;
        let schemes = self.algorithms.mapping.iter().filter(|(scheme, _)| *scheme == signed.scheme);
        let mut algorithms = schemes.flat_map(|(_, algorithms)| algorithms.iter());
        let valid = algorithms
            .any(|algorithm| algorithm.verify_signature(key, message, signed.signature()).is_ok());
        if valid {
            Ok(HandshakeSignatureValid::assertion())
        } else {
            Err(CertificateError::BadSignature.into())
        }
    }
}
