//! Which addresses nodes may have (`REEVE_NODE_ALLOW_CIDRS`), and which of them a credential may be
//! sent to.
//!
//! Both checks apply to the resolved IP address, so a host name cannot get around them.

use std::io;
use std::net::{IpAddr, SocketAddr};

use ipnet::IpNet;
use tokio::net::{TcpStream, lookup_host};

use super::errors::{describe_io, no_connection};
use crate::FleetError;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::fault::CREDENTIAL_NOT_ALLOWED;
use reeve_domain::model::node::Address;

/// The address ranges Reeve may connect to. The default is everything but link-local addresses,
/// where cloud providers serve instance metadata.
#[derive(Debug, Clone, Default)]
pub struct AllowedRanges {
    allowed: Option<Vec<IpNet>>,
}

#[derive(Debug, thiserror::Error)]
#[error("`{0}` is no address range; write ranges as 10.0.0.0/8,fd00::/8")]
pub struct ParseRangesError(String);

impl AllowedRanges {
    /// Parses comma-separated ranges.
    pub fn parse(ranges: &str) -> Result<Self, ParseRangesError> {
        let range = |text: &str| text.trim().parse().map_err(|_| ParseRangesError(text.to_owned()));
        let allowed = ranges.split(',').filter(|r| !r.trim().is_empty()).map(range);
        Ok(Self { allowed: Some(allowed.collect::<Result<_, _>>()?) })
    }

    fn permits(&self, ip: IpAddr) -> bool {
        let ip = ip.to_canonical();
        match &self.allowed {
            Some(ranges) => ranges.iter().any(|r| r.contains(&ip)),
            None => match ip {
                IpAddr::V4(v4) => !v4.is_link_local(),
                IpAddr::V6(v6) => !v6.is_unicast_link_local(),
            },
        }
    }

    /// The addresses of a node that may be connected to; there is at least one.
    pub(super) async fn addresses(
        &self,
        node: &Address,
        port: u16,
    ) -> Result<Vec<SocketAddr>, FleetError> {
        let failed = |error| {
            let message = describe_io(error);
            // Treated like a time-out, since it says nothing about the node's state.
            FleetError::Unreachable { node: node.clone(), message, timed_out: true }
        };
        let found: Vec<SocketAddr> =
            lookup_host((node.host(), port)).await.map_err(failed)?.collect();
        if found.is_empty() {
            return Err(failed(io::Error::other("its name has no address")));
        }
        let permitted: Vec<SocketAddr> =
            found.into_iter().filter(|socket| self.permits(socket.ip())).collect();
        if permitted.is_empty() {
            return Err(failed(io::Error::other(
                "its address is outside of the ranges that REEVE_NODE_ALLOW_CIDRS permits",
            )));
        }
        Ok(permitted)
    }

    /// The first address of a node that may be connected to, and that this credential may be sent
    /// to.
    pub(super) async fn resolve(
        &self,
        node: &Address,
        port: u16,
        sent: Option<&Credential>,
    ) -> Result<SocketAddr, FleetError> {
        first_allowed(node, self.addresses(node, port).await?, sent)
    }

    /// Connects to the address that [`Self::resolve`] gives. If that is an IPv6 address and refuses, the name's first IPv4
    /// address decides: many servers listen on IPv4 alone, and the refusal does not show that such a one has ended.
    /// Further addresses are not tried, since they are usually other servers.
    pub(super) async fn connect(
        &self,
        node: &Address,
        port: u16,
        sent: Option<&Credential>,
    ) -> Result<(TcpStream, SocketAddr), FleetError> {
        let mut addresses = self.addresses(node, port).await?;
        let mut socket = first_allowed(node, addresses.clone(), sent)?;
        let mut stream = TcpStream::connect(socket).await;
        addresses.retain(SocketAddr::is_ipv4);
        if socket.is_ipv6()
            && stream.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::ConnectionRefused)
            && let Ok(ipv4) = first_allowed(node, addresses, sent)
        {
            (socket, stream) = (ipv4, TcpStream::connect(ipv4).await);
        }
        Ok((stream.map_err(|error| no_connection(node, error))?, socket))
    }
}

fn first_allowed(
    node: &Address,
    addresses: Vec<SocketAddr>,
    sent: Option<&Credential>,
) -> Result<SocketAddr, FleetError> {
    let mut refused = None;
    for socket in addresses {
        match sent.and_then(|credential| credential.refusal(socket.ip())) {
            None => return Ok(socket),
            Some(why) => refused = refused.or(Some(why)),
        }
    }
    Err(not_allowed(node, refused.unwrap_or_default()))
}

/// The error for a credential that may not be sent to this node.
pub(super) fn not_allowed(node: &Address, message: String) -> FleetError {
    let code = CREDENTIAL_NOT_ALLOWED.to_owned();
    FleetError::Rejected { node: node.clone(), code, message }
}

#[cfg(test)]
mod tests {
    use super::*;
    use reeve_domain::model::credential::{CredentialNetworks, NetworkBasis};

    #[test]
    fn only_what_is_permitted_is_reached() {
        let permits = |ranges: &AllowedRanges, ip: &str| ranges.permits(ip.parse().unwrap());
        let default = AllowedRanges::default();
        assert!(permits(&default, "127.0.0.1"));
        assert!(!permits(&default, "169.254.169.254"));
        assert!(!permits(&default, "fe80::1"));
        assert!(!permits(&default, "::ffff:169.254.169.254"), "mapped addresses too");
        let inside = AllowedRanges::parse("10.0.0.0/8, fd00::/8").unwrap();
        assert!(permits(&inside, "10.1.2.3") && permits(&inside, "fd00::1"));
        assert!(!permits(&inside, "127.0.0.1") && !permits(&inside, "::1"));
        assert!(AllowedRanges::parse("10.0.0.0").is_err());
    }

    #[test]
    fn of_several_addresses_the_credentials_own_is_taken() {
        let node: Address = "redis-0.cache:6379".parse().unwrap();
        let sockets = |ips: &[&str]| -> Vec<SocketAddr> {
            ips.iter().map(|ip| SocketAddr::new(ip.parse().unwrap(), 6379)).collect()
        };
        let networks = CredentialNetworks {
            credential: "orders".to_owned(),
            ranges: ["10.7.0.0/16".parse().unwrap()].into(),
            basis: NetworkBasis::InUse,
        };
        let login = Credential::new(None, "s3cret".to_owned()).within(networks);
        let first = |ips: &[&str], sent| first_allowed(&node, sockets(ips), sent);
        let taken = first(&["192.0.2.1", "10.7.0.1"], Some(&login)).unwrap();
        assert_eq!(taken.ip().to_string(), "10.7.0.1");
        assert_eq!(first(&["192.0.2.1"], None).unwrap().ip().to_string(), "192.0.2.1");
        let refused = first(&["192.0.2.1"], Some(&login)).unwrap_err();
        assert!(
            matches!(refused, FleetError::Rejected { code, .. } if code == CREDENTIAL_NOT_ALLOWED)
        );
    }
}
