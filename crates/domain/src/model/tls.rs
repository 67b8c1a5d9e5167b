//! TLS configuration for connections to nodes. Like passwords, private keys are never printed.

use std::fmt;

use serde::{Deserialize, Serialize};

/// How strictly a node's certificate is verified.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VerifiedPart {
    /// A trusted authority signed it, and it names the node.
    #[default]
    Full,
    /// A trusted authority signed it; the name is not checked. Redis checks no more than that
    /// either.
    #[serde(rename = "ca")]
    Authority,
}

/// The client certificate and private key for connections to nodes, in PEM.
#[derive(Clone, PartialEq, Eq)]
pub struct ClientIdentity {
    pub certificate: String,
    key: String,
}

/// How Reeve speaks TLS with the nodes of one topology.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeTls {
    /// The trusted CA certificates, in PEM; `None` for the system's.
    pub authorities: Option<String>,
    pub identity: Option<ClientIdentity>,
    /// The name that the nodes' certificates have; the host of each node's address when left out.
    pub server_name: Option<String>,
    pub verified: VerifiedPart,
}

/// What a stored credential has for TLS.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct TlsMaterial {
    /// Certificates in PEM that may sign the nodes' certificates.
    pub authorities: Option<String>,
    pub identity: Option<ClientIdentity>,
}

impl ClientIdentity {
    #[must_use]
    pub fn new(certificate: String, key: String) -> Self {
        Self { certificate, key }
    }

    /// The plaintext private key, for the TLS handshake.
    #[must_use]
    pub fn reveal_key(&self) -> &str {
        &self.key
    }
}

impl fmt::Debug for ClientIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ClientIdentity(***)")
    }
}
