//! The logins of a topology's nodes: the decrypted credentials that its spec names.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::shared::Engine;
use crate::domain::model::SourceSpec;
use crate::domain::model::acl::user::AclUser;
use crate::domain::model::credential::Credential;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::{Address, HOST_RULE, is_host};
use crate::domain::model::spec::{CredentialNames, Spec, TlsSpec};
use crate::domain::model::tls::NodeTls;
use crate::fleet::Target;
use crate::fleet::redis::check_tls;
use crate::store::StoreError;

#[derive(Debug, Clone, Default)]
pub struct Logins {
    pub admin: Option<Arc<Credential>>,
    pub replication: Option<Arc<Credential>>,
    /// What Reeve logs in to Sentinels with. Sentinels log in to data nodes as Reeve does.
    pub sentinel: Option<Arc<Credential>>,
    /// The credential that a plan is revoking.
    pub old: Option<Arc<Credential>>,
    /// The logins of nodes that have one of their own.
    pub own: BTreeMap<Address, Arc<Credential>>,
    /// The ACL users that data nodes should have. A user whose credential is missing is omitted,
    /// since that must not stop Reeve from managing the nodes.
    pub users: Arc<BTreeMap<AclUser, Arc<Credential>>>,
    /// The TLS configuration for the nodes; `None` for plaintext.
    pub tls: Option<Arc<NodeTls>>,
    /// Whether `tls` applies to data nodes only.
    pub sentinels_are_plain: bool,
    /// Which of the nodes are Sentinels.
    pub sentinels: BTreeSet<Address>,
    /// Nodes that are looked at without a login, since a credential may not be sent there.
    pub withheld: BTreeSet<Address>,
}

/// A credential that cannot be used, by the name that the spec gives it.
#[derive(Debug, thiserror::Error)]
pub enum LoginError {
    #[error("there is no credential `{name}`; store it with POST /v1/credentials")]
    Missing { field: &'static str, name: String },
    #[error(
        "there is no credential `{name}` with certificates; store it with POST /v1/credentials {{\"name\": \"{name}\", \"tls\": {{…}}}}"
    )]
    NoCertificates { name: String },
    /// `field` is the offending field within `tls`, if there is a single one.
    #[error("TLS is not possible as it is described: {why}")]
    UnfitTls { field: &'static str, why: String },
    #[error("REEVE_SECRET_KEY is not set, so no credential can be opened")]
    NoKey,
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl LoginError {
    /// Whether the error persists until an operator fixes it.
    #[must_use]
    pub fn is_lasting(&self) -> bool {
        match self {
            Self::Missing { .. }
            | Self::NoCertificates { .. }
            | Self::UnfitTls { .. }
            | Self::NoKey
            | Self::Store(StoreError::WrongSecretKey) => true,
            Self::Store(_) => false,
        }
    }
}

impl Logins {
    /// Registers these nodes as additional Sentinels.
    #[must_use]
    pub fn with_sentinels<'a>(mut self, nodes: impl IntoIterator<Item = &'a Address>) -> Self {
        self.sentinels.extend(nodes.into_iter().cloned());
        self
    }

    /// Puts a credential in the place of another one, wherever that is used.
    pub fn replace(&mut self, old: &Arc<Credential>, new: &Arc<Credential>) {
        let all = [&mut self.admin, &mut self.replication, &mut self.sentinel];
        all.into_iter()
            .flatten()
            .chain(self.own.values_mut())
            .chain(Arc::make_mut(&mut self.users).values_mut())
            .filter(|login| *login == old)
            .for_each(|login| *login = new.clone());
    }

    /// How to reach a node to look at it.
    #[must_use]
    pub fn target(&self, node: &Address) -> Target {
        let is_sentinel = self.sentinels.contains(node);
        let (login, replication) = match is_sentinel {
            true => (&self.sentinel, &self.admin),
            false => (&self.admin, &self.replication),
        };
        let login = self
            .own
            .get(node)
            .or(login.as_ref())
            .cloned()
            .filter(|_| !self.withheld.contains(node));
        let replication = replication.clone();
        let users = if is_sentinel { Arc::default() } else { self.users.clone() };
        let tls = self.tls.clone().filter(|_| !(is_sentinel && self.sentinels_are_plain));
        Target { address: node.clone(), login, replication, users, tls, fence: None }
    }

    /// How to reach a node to change it, fenced by the lease.
    #[must_use]
    pub fn fenced_target(&self, node: &Address, lease: LeaseToken) -> Target {
        Target { fence: Some(lease), ..self.target(node) }
    }
}

impl Engine {
    /// The logins of the nodes of a spec.
    pub async fn logins(&self, spec: &Spec) -> Result<Logins, LoginError> {
        let mut logins = self.named_logins(spec.credentials(), spec.tls()).await?;
        logins.users = self.acl_users(spec.users()).await?;
        Ok(logins.with_sentinels(spec.sentinels().iter().map(|n| &n.address)))
    }

    /// ACL users with their credentials. Users whose credential is missing are omitted.
    pub async fn acl_users(
        &self,
        users: &[AclUser],
    ) -> Result<Arc<BTreeMap<AclUser, Arc<Credential>>>, LoginError> {
        let mut all = BTreeMap::new();
        for user in users {
            match self.login("users", Some(&user.credential)).await {
                Err(LoginError::Missing { .. }) => {}
                found => all.extend(found?.map(|credential| (user.clone(), credential))),
            }
        }
        Ok(Arc::new(all))
    }

    /// Like [`Self::logins`], but without ACL users, for when it is not yet known which nodes are
    /// Sentinels.
    pub async fn named_logins(
        &self,
        names: &CredentialNames,
        tls: Option<&TlsSpec>,
    ) -> Result<Logins, LoginError> {
        let mut own = BTreeMap::new();
        for (node, name) in &names.nodes {
            own.extend(self.login("nodes", Some(name)).await?.map(|login| (node.clone(), login)));
        }
        let former = self.old_login(names.former.as_deref()).await?;
        let with_former = |login: Arc<Credential>| Arc::new(login.in_place_of(former.clone()));
        own.values_mut().for_each(|login| *login = with_former(login.clone()));
        Ok(Logins {
            own,
            admin: self.login("admin", names.admin.as_deref()).await?.map(with_former),
            replication: self.login("replication", names.replication.as_deref()).await?,
            sentinel: self.login("sentinel", names.sentinel.as_deref()).await?.map(with_former),
            tls: self.tls(tls).await?,
            sentinels_are_plain: tls.is_some_and(|tls| tls.sentinels == Some(false)),
            ..Logins::default()
        })
    }

    /// The logins of a source that Reeve does not manage.
    pub async fn logins_of_seeds(&self, source: &SourceSpec) -> Result<Logins, LoginError> {
        let names = source.credentials.clone().unwrap_or_default();
        let sentinels = source.seeds.iter().filter(|_| source.master_name.is_some());
        Ok(self.named_logins(&names, source.tls.as_ref()).await?.with_sentinels(sentinels))
    }

    /// Loads a replaced credential; `None` if it has been deleted since.
    pub async fn old_login(
        &self,
        name: Option<&str>,
    ) -> Result<Option<Arc<Credential>>, LoginError> {
        match self.login("former", name).await {
            Err(LoginError::Missing { .. }) => Ok(None),
            found => found,
        }
    }

    /// Builds the TLS configuration of a spec or a node.
    pub async fn tls(&self, spec: Option<&TlsSpec>) -> Result<Option<Arc<NodeTls>>, LoginError> {
        let Some(spec) = spec else { return Ok(None) };
        if spec.server_name.as_deref().is_some_and(|name| !is_host(name)) {
            return Err(LoginError::UnfitTls { field: "/server_name", why: HOST_RULE.to_owned() });
        }
        let stored = match &spec.credential {
            None => None,
            Some(name) => {
                let keys = self.secret_keys.as_ref().ok_or(LoginError::NoKey)?;
                let stored = self.store.tls_material(keys, name).await?;
                Some(stored.ok_or_else(|| LoginError::NoCertificates { name: name.clone() })?)
            }
        };
        let (authorities, identity) = stored.map_or((None, None), |s| (s.authorities, s.identity));
        let tls = Arc::new(NodeTls {
            authorities: spec.ca.clone().or(authorities),
            identity,
            server_name: spec.server_name.clone(),
            verified: spec.verify.unwrap_or_default(),
        });
        check_tls(&tls).map_err(|why| LoginError::UnfitTls { field: "", why })?;
        Ok(Some(tls))
    }

    /// The credential of that name. `field` is where the request or the spec names it.
    pub async fn login(
        &self,
        field: &'static str,
        name: Option<&str>,
    ) -> Result<Option<Arc<Credential>>, LoginError> {
        let Some(name) = name else { return Ok(None) };
        let keys = self.secret_keys.as_ref().ok_or(LoginError::NoKey)?;
        let Some((credential, networks)) = self.store.credential(keys, name).await? else {
            return Err(LoginError::Missing { field, name: name.to_owned() });
        };
        let networks = self.credential_networks(name, networks).await?;
        Ok(Some(Arc::new(credential.within(networks))))
    }
}
