//! The parts of a spec that say how Reeve and the nodes connect and log in.

use super::node_spec::NodeSpec;
use crate::model::credential::CredentialRole;
use crate::model::node::Address;
use crate::model::tls::VerifiedPart;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// Stored credentials, by name.
#[derive(
    Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Default, ToSchema,
)]
#[serde(deny_unknown_fields)]
pub struct CredentialNames {
    /// What Reeve logs in with.
    #[serde(default)]
    pub admin: Option<String>,
    /// What replicas log in to their primary with (`masteruser`, `masterauth`); left as the nodes
    /// have it when null.
    #[serde(default)]
    pub replication: Option<String>,
    /// What Reeve logs in to Sentinels with.
    #[serde(default)]
    pub sentinel: Option<String>,
    /// What Reeve logs in with where a node has a login of its own, by its address.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, String>)]
    pub nodes: BTreeMap<Address, String>,
    /// What another one came in the place of. Reeve logs in with it where a node does not accept the other one yet.
    /// `rotate_credential` sets this and takes it away; a `PUT` does not change it.
    #[serde(default)]
    pub former: Option<String>,
}

impl CredentialNames {
    /// The credential with which Reeve logs in to a data node.
    fn login_of(&self, node: &Address) -> Option<&String> {
        self.nodes.get(node).or(self.admin.as_ref())
    }

    /// The roles whose credentials a data node must accept. A shared credential is listed once.
    #[must_use]
    pub fn roles_at(&self, node: &Address) -> Vec<CredentialRole> {
        let (login, replication) = (self.login_of(node), self.replication.as_ref());
        let own = login.map(|_| CredentialRole::Admin);
        let other = replication.filter(|name| Some(*name) != login);
        own.into_iter().chain(other.map(|_| CredentialRole::Replication)).collect()
    }

    /// The role that a credential has on a data node, if any.
    #[must_use]
    pub fn role_of(&self, credential: &str, node: &Address) -> Option<CredentialRole> {
        let is_it = |name: Option<&String>| name.is_some_and(|name| name == credential);
        match (is_it(self.login_of(node)), is_it(self.replication.as_ref())) {
            (true, _) => Some(CredentialRole::Admin),
            (false, true) => Some(CredentialRole::Replication),
            (false, false) => None,
        }
    }

    /// Replaces `from` with `to`, for the `sentinels` if `role` is `Sentinel` and otherwise for the
    /// data nodes. Records `from` as `former`.
    #[must_use]
    pub fn rotated(
        &self,
        role: CredentialRole,
        from: &str,
        to: &str,
        sentinels: &[NodeSpec],
    ) -> Self {
        let other = |name: &String, of_sentinel: bool| {
            let changes = name == from && of_sentinel == (role == CredentialRole::Sentinel);
            if changes { to.to_owned() } else { name.clone() }
        };
        let own = |(node, name): (&Address, _)| {
            (node.clone(), other(name, sentinels.iter().any(|one| one.address == *node)))
        };
        Self {
            admin: self.admin.as_ref().map(|name| other(name, false)),
            replication: self.replication.as_ref().map(|name| other(name, false)),
            sentinel: self.sentinel.as_ref().map(|name| other(name, true)),
            nodes: self.nodes.iter().map(own).collect(),
            former: Some(from.to_owned()),
        }
    }
}

/// TLS towards the nodes.
#[derive(
    Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Default, ToSchema,
)]
#[serde(deny_unknown_fields)]
pub struct TlsSpec {
    /// Certificates in PEM that may sign the nodes' certificates. Left out: those of the credential, or else the
    /// system's.
    #[serde(default)]
    pub ca: Option<String>,
    /// Name of the stored credential with the certificate that Reeve shows to nodes, where they demand one.
    #[serde(default)]
    pub credential: Option<String>,
    /// The name that the nodes' certificates have; the host of each node's address when left out.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 253)]
    pub server_name: Option<String>,
    /// How much of a node's certificate has to be in order. `full`, when left out: a trusted authority signed it,
    /// and it names the node. `ca`: a trusted authority signed it, which is all that Redis asks for.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "ca")]
    pub verify: Option<VerifiedPart>,
    /// Whether Sentinels speak TLS, too; they do when it is left out.
    #[serde(default)]
    pub sentinels: Option<bool>,
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::model::spec::Spec;

    #[test]
    fn the_former_credential_stays_while_a_spec_names_any() {
        let spec = |credentials: Value| -> Spec {
            let spec = json!({ "mode": "replication", "replicas": 0, "nodes": [], "credentials": credentials });
            serde_json::from_value(spec).unwrap()
        };
        let now = spec(json!({ "admin": "new", "former": "old" }));
        assert_eq!(spec(json!({ "admin": "new" })).completed_from(&now), now);
        assert_eq!(spec(json!({ "former": "old" })).completed_from(&now), spec(json!({})));
    }
}
