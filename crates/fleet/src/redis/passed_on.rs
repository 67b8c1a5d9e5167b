//! Commands that make a node log in to another node with a credential from Reeve. They are refused
//! if the credential is not allowed for that other node's address.

use std::borrow::Cow;
use std::net::IpAddr;

use tokio::time::timeout;

use super::allowed_ranges::not_allowed;
use super::errors::NoAnswer;
use super::nodes::Nodes;
use super::timeouts::Timeouts;
use crate::{FleetError, MigrationReceiver, Target};
use reeve_domain::model::credential::Credential;
use reeve_domain::model::node::Address;
use reeve_domain::steps::command::Verb;

/// The kind of link between two nodes. Each kind has its own TLS setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    Cluster,
    Replication,
}

/// Resolves the addresses of other nodes that a command names.
pub(super) struct OtherNodes<'a> {
    pub nodes: &'a Nodes,
    pub times: &'a Timeouts,
}

impl OtherNodes<'_> {
    /// The address at which the target reaches `other`, with the TLS or plain port as `link` needs.
    pub fn place(&self, other: &Address, target: &Target, link: Link) -> Address {
        let node = self.nodes.get(other);
        let Some(contact) = node.contact() else { return other.clone() };
        let by_tls = match (self.nodes.get(&target.address).contact(), link) {
            (Some(own), Link::Cluster) => own.tls_cluster,
            (Some(own), Link::Replication) => own.tls_replication,
            // A Sentinel does not expose its settings. It also connects to replicas, on the port
            // they use for replication.
            (None, _) => match (contact.port, contact.tls_port) {
                (Some(_), Some(_)) => contact.tls_replication,
                (_, tls_port) => tls_port.is_some(),
            },
        };
        let now = (self.nodes.clock)();
        contact.safe_address_for(other, by_tls, |at| self.nodes.get(at).is_other_than(&node, now))
    }

    /// Like `place`, but resolved to an IP address, for commands that do not accept host names.
    pub async fn ip_and_port(
        &self,
        other: &Address,
        target: &Target,
        link: Link,
    ) -> Result<(IpAddr, u16), FleetError> {
        let place = self.place(other, target, link);
        let passed_on = target.replication.as_deref();
        if place.host() == other.host() {
            return Ok((self.ip(other, passed_on).await?, place.port()));
        }
        // The host is an announced one, or on the nodes' private network.
        let ip = match place.host().parse::<IpAddr>() {
            Ok(ip) => ip,
            Err(_) => {
                let found = self.nodes.allowed.resolve(&place, place.port(), None);
                self.in_time(other, found).await?.ip()
            }
        };
        match passed_on.and_then(|credential| credential.refusal_among_nodes(ip)) {
            Some(why) => Err(not_allowed(other, why)),
            None => Ok((ip, place.port())),
        }
    }

    /// Whether a node tells others to reach it by a host name.
    pub fn announces_name(&self, node: &Address) -> bool {
        let host = self.nodes.get(node).contact().and_then(|contact| contact.announced_host);
        host.is_some_and(|host| host.parse::<IpAddr>().is_err())
    }

    /// The IP address of a node that the target will log in to. Prefers the one Reeve last
    /// connected to, since the name may resolve differently by now.
    async fn ip(
        &self,
        node: &Address,
        passed_on: Option<&Credential>,
    ) -> Result<IpAddr, FleetError> {
        let Some(ip) = self.nodes.get(node).ip() else {
            let found = self.nodes.allowed.resolve(node, node.port(), passed_on);
            return Ok(self.in_time(node, found).await?.ip());
        };
        match passed_on.and_then(|credential| credential.refusal(ip)) {
            Some(why) => Err(not_allowed(node, why)),
            None => Ok(ip),
        }
    }

    /// Checks `REPLICAOF`. A replica is given its primary's host name, so that it can follow an
    /// address change. The credential must therefore be allowed for every address of that name.
    pub async fn judge(&self, verb: &Verb, target: &Target) -> Result<(), FleetError> {
        let (Verb::ReplicaOf(primary), Some(login)) = (verb, &target.replication) else {
            return Ok(());
        };
        let found = self.nodes.allowed.addresses(primary, primary.port());
        for socket in self.in_time(primary, found).await? {
            if let Some(why) = login.refusal(socket.ip()) {
                return Err(not_allowed(primary, why));
            }
        }
        Ok(())
    }

    /// Checks a command, and rewrites the addresses in it to those the target uses.
    pub async fn judged<'a>(
        &self,
        verb: &'a Verb,
        target: &Target,
    ) -> Result<Cow<'a, Verb>, FleetError> {
        self.judge(verb, target).await?;
        Ok(match verb {
            Verb::ReplicaOf(primary) => {
                let place = self.place(primary, target, Link::Replication);
                // The primary may announce a different address from the one just checked.
                let ip = place.host().parse().ok().filter(|_| place.host() != primary.host());
                let login = target.replication.as_ref();
                if let Some(why) = ip.and_then(|ip| login?.refusal_among_nodes(ip)) {
                    return Err(not_allowed(primary, why));
                }
                Cow::Owned(Verb::ReplicaOf(place))
            }
            verb => Cow::Borrowed(verb),
        })
    }

    /// The destination for migrating keys from the target to `to`. If a login is needed, the target
    /// uses Reeve's, and is given an IP address rather than a name.
    pub async fn receiver(
        &self,
        to: &Address,
        target: &Target,
    ) -> Result<MigrationReceiver, FleetError> {
        let place = self.place(to, target, Link::Cluster);
        let login = self.nodes.get(to).login().or_else(|| target.login.clone());
        let Some(login) = login else {
            return Ok(MigrationReceiver { address: place, login: None });
        };
        let ip = match place.host().parse() {
            Ok(ip) => ip,
            Err(_) if place.host() == to.host() => self.ip(to, None).await?,
            Err(_) => {
                let found = self.nodes.allowed.resolve(&place, place.port(), None);
                self.in_time(to, found).await?.ip()
            }
        };
        // The source node sees the credential too.
        let giver = self.nodes.get(&target.address).ip();
        if let Some(why) = giver.and_then(|giver| login.refusal_among_nodes(giver)) {
            return Err(not_allowed(&target.address, why));
        }
        match login.refusal_among_nodes(ip) {
            Some(why) => Err(not_allowed(to, why)),
            None => Ok(MigrationReceiver { address: place.with_ip(ip), login: Some(login) }),
        }
    }

    async fn in_time<T>(
        &self,
        node: &Address,
        found: impl Future<Output = Result<T, FleetError>>,
    ) -> Result<T, FleetError> {
        let within = self.times.connect;
        timeout(within, found).await.unwrap_or_else(|_| {
            let message = NoAnswer::TimedOut(within).to_string();
            Err(FleetError::Unreachable { node: node.clone(), message, timed_out: true })
        })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::redis::AllowedRanges;
    use reeve_domain::Timestamp;
    use reeve_domain::model::credential::{CredentialNetworks, NetworkBasis};

    fn target(basis: NetworkBasis) -> Target {
        let networks = CredentialNetworks {
            credential: "orders".to_owned(),
            ranges: ["10.7.0.0/16".parse().unwrap()].into(),
            basis,
        };
        let login = Credential::new(None, "s3cret".to_owned()).within(networks);
        let login = Some(Arc::new(login));
        let address = "10.7.0.1:6379".parse().unwrap();
        Target {
            address,
            login: login.clone(),
            replication: login,
            users: Arc::default(),
            tls: None,
            fence: None,
        }
    }

    /// No connection is opened here, and IP literals are not looked up.
    #[tokio::test]
    async fn nodes_are_not_sent_to_others_with_a_credential_that_does_not_belong_there() {
        let nodes = Nodes::new(AllowedRanges::default(), || Timestamp::UNIX_EPOCH);
        let others = OtherNodes { nodes: &nodes, times: &Timeouts::default() };
        let follow = |to: &str| Verb::ReplicaOf(to.parse().unwrap());
        let at = |to: &str| -> Address { to.parse().unwrap() };
        let (used, stated) = (target(NetworkBasis::InUse), target(NetworkBasis::Stated));
        assert!(others.judged(&follow("10.7.9.9:6379"), &used).await.is_ok());
        assert!(others.judged(&follow("10.8.0.1:6379"), &used).await.is_err());
        assert!(others.receiver(&at("10.7.9.9:6379"), &stated).await.is_ok());
        assert!(others.receiver(&at("10.8.0.1:6379"), &stated).await.is_err());
        assert!(others.receiver(&at("10.8.0.1:6379"), &used).await.is_ok());
        // There is nothing to pass on.
        let open = Target { login: None, replication: None, ..stated };
        assert!(others.judged(&follow("10.8.0.1:6379"), &open).await.is_ok());
        assert!(others.receiver(&at("10.8.0.1:6379"), &open).await.is_ok());
    }
}
