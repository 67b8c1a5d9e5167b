//! Checks that a request's credentials may be sent to the nodes it names. Otherwise a caller could
//! name a node they control, and capture other people's passwords there.
//!
//! Each connection checks its address again, since DNS may have changed by then. This earlier check
//! lets the response say what an admin has to do.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::Arc;

use futures::future::join_all;

use super::error::RequestError;
use crate::domain::model::credential::{Credential, CredentialNetworks, NetworkBasis, network_of};
use crate::domain::model::fault::CREDENTIAL_NOT_ALLOWED;
use crate::domain::model::node::Address;
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::warning::Warning;
use crate::engine::logins::Logins;
use crate::engine::shared::Engine;
use crate::store::StoreError;

/// The nodes named in a request, each with the JSON pointer of its field.
pub type NamedNodes = BTreeMap<Address, String>;

/// Nodes that need a credential which may not be sent to them, each with the reason.
#[derive(Debug, Default)]
pub struct Misdirected(pub BTreeMap<Address, FieldError>);

impl Misdirected {
    /// Refuses a request by which credentials would go where they do not belong.
    pub fn refuse(self) -> Result<(), Refusal> {
        let errors: Vec<FieldError> = self.0.into_values().collect();
        if errors.is_empty() { Ok(()) } else { Err(Refusal::CredentialNotAllowed(errors)) }
    }

    /// Converts the reasons into warnings for a preview.
    #[must_use]
    pub fn into_warnings(self) -> Vec<Warning> {
        let warning = |error: FieldError| Warning {
            code: CREDENTIAL_NOT_ALLOWED.to_owned(),
            message: error.detail,
        };
        self.0.into_values().map(warning).collect()
    }

    /// Replaces a `NodesUnfit` refusal, which may be due to looking without a login, by one that
    /// says what an admin has to do.
    #[must_use]
    pub fn instead_of(&self, error: RequestError) -> RequestError {
        match error {
            RequestError::Refused(Refusal::NodesUnfit { .. }) if !self.0.is_empty() => {
                Refusal::CredentialNotAllowed(self.0.values().cloned().collect()).into()
            }
            error => error,
        }
    }
}

impl Engine {
    /// Finds the nodes that the logins may not be sent to, and withholds the logins from them. A so
    /// far unused credential is bound to the networks of `nodes`.
    pub(super) async fn check_logins(
        &self,
        logins: &mut Logins,
        nodes: &NamedNodes,
    ) -> Result<Misdirected, StoreError> {
        logins.withheld.retain(|node| !nodes.contains_key(node));
        let found = join_all(nodes.keys().map(|node| self.fleet.addresses(node))).await;
        let found: BTreeMap<&Address, Vec<IpAddr>> = nodes.keys().zip(found).collect();
        self.note_first_uses(logins, &found).await?;
        let mut misdirected = Misdirected::default();
        for (node, ips) in found {
            let credentials = credentials_at(logins, node);
            let why: BTreeSet<String> = credentials
                .filter_map(|credential| refusal(credential.networks()?, ips.iter()))
                .collect();
            if !why.is_empty() {
                let why = why.into_iter().collect::<Vec<_>>().join("; ");
                misdirected.0.insert(node.clone(), FieldError::new(&nodes[node], why));
            }
        }
        logins.withheld.extend(misdirected.0.keys().cloned());
        Ok(misdirected)
    }

    /// Refuses a credential for a single node, unless it may be sent there.
    pub(super) async fn refuse_misdirected(
        &self,
        node: &Address,
        credential: &str,
    ) -> Result<(), RequestError> {
        let Some(stored) = self.store.credential_networks(credential).await? else { return Ok(()) };
        let networks = self.credential_networks(credential, stored).await?;
        let ips = self.fleet.addresses(node).await;
        let networks = self.note_first_use(&networks, ips.iter()).await?;
        match refusal(&networks, ips.iter()) {
            None => Ok(()),
            Some(why) => {
                Err(Refusal::CredentialNotAllowed(vec![FieldError::new("/credential", why)]).into())
            }
        }
    }

    async fn note_first_uses(
        &self,
        logins: &mut Logins,
        found: &BTreeMap<&Address, Vec<IpAddr>>,
    ) -> Result<(), StoreError> {
        let all = [&logins.admin, &logins.replication, &logins.sentinel];
        let all = all.into_iter().flatten().chain(logins.own.values()).chain(logins.users.values());
        let mut credentials: Vec<Arc<Credential>> = all.cloned().collect();
        credentials.dedup();
        for credential in credentials {
            let Some(networks) = credential.networks() else { continue };
            let has_it = |node: &Address| credentials_at(logins, node).any(|c| c == credential);
            let ips = found.iter().filter(|(node, _)| has_it(node)).flat_map(|(_, ips)| ips);
            let now = self.note_first_use(networks, ips).await?;
            logins.replace(&credential, &Arc::new(credential.within(now)));
        }
        Ok(())
    }

    /// Adds these addresses' networks to a credential that this request is the first to use. If a
    /// concurrent request won the race, its networks apply.
    async fn note_first_use(
        &self,
        known: &CredentialNetworks,
        ips: impl Iterator<Item = &IpAddr> + Send,
    ) -> Result<CredentialNetworks, StoreError> {
        let mut now = known.clone();
        now.ranges.extend(ips.map(|ip| network_of(*ip)));
        if known.basis != NetworkBasis::FirstUse || now == *known {
            return Ok(known.clone());
        }
        let before = Some(&known.ranges).filter(|ranges| !ranges.is_empty());
        if self.store.keep_credential_networks(&known.credential, before, &now.ranges).await? {
            return Ok(now);
        }
        let stored = self.store.credential_networks(&known.credential).await?;
        self.credential_networks(&known.credential, stored.unwrap_or_default()).await
    }
}

/// The credentials sent to a node: Reeve's login, the node's own login to other nodes, and those of
/// its ACL users.
fn credentials_at(
    logins: &Logins,
    node: &Address,
) -> impl Iterator<Item = Arc<Credential>> + use<> {
    let target = logins.target(node);
    let users: Vec<_> = target.users.values().cloned().collect();
    target.login.into_iter().chain(target.replication).chain(users)
}

/// The reason if the credential is allowed at none of a node's addresses. A node whose name does
/// not resolve passes, since it is unreachable anyway.
fn refusal<'a>(
    networks: &CredentialNetworks,
    ips: impl Iterator<Item = &'a IpAddr>,
) -> Option<String> {
    let mut refused = None;
    for ip in ips {
        refused = refused.or(Some(networks.refusal(*ip)?));
    }
    refused
}
