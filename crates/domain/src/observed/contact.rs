//! How other nodes and clients reach a node. Unlike Reeve, they may use another port (TLS or
//! plain), its announced address, or a private network.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::node::Address;

/// Where a node listens, and what it says of that to others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Contact {
    /// Its IP, as it sees itself.
    pub ip: String,
    /// Whether something forwards Reeve's connections to it, so that nodes beside it know it by `ip` alone.
    #[serde(default)]
    pub forwarded: bool,
    /// The port without TLS; null where it has none.
    pub port: Option<u16>,
    pub tls_port: Option<u16>,
    /// Whether it speaks TLS with its primary.
    #[serde(default)]
    pub tls_replication: bool,
    /// Whether it speaks TLS with other cluster nodes, also to hand keys over.
    #[serde(default)]
    pub tls_cluster: bool,
    /// What it announces in place of its own host and ports.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub announced_host: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub announced_port: Option<u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub announced_tls_port: Option<u16>,
    /// What a cluster node has clients use, if `cluster-announce-client-*` (Valkey) is set; never stored.
    #[serde(skip)]
    pub client_address: Option<Address>,
    /// Whether its certificate is no valid client certificate; never stored.
    #[serde(skip)]
    pub server_only_certificate: bool,
}

impl Contact {
    /// The address for a peer that connects with or without TLS. `address` is the one Reeve uses.
    #[must_use]
    pub fn address_for(&self, address: &Address, by_tls: bool) -> Address {
        let (announced, own) = match by_tls {
            true => (self.announced_tls_port, self.tls_port),
            false => (self.announced_port, self.port),
        };
        let host = self.announced_host.as_deref().or(self.forwarded.then_some(&*self.ip));
        let port = announced.or(own).unwrap_or(address.port());
        Address::new(host.unwrap_or(address.host()), port).unwrap_or_else(|| address.clone())
    }

    /// Like [`Self::address_for`], but ignores an announcement that leads to another node, as after a
    /// config file was copied. `is_another` says whether an address is that of another process.
    #[must_use]
    pub fn safe_address_for(
        &self,
        address: &Address,
        by_tls: bool,
        is_another: impl Fn(&Address) -> bool,
    ) -> Address {
        let announced = self.address_for(address, by_tls);
        let announces = self.announced_host.is_some() || self.foreign_announcement().is_some();
        if !announces || !is_another(&announced) {
            return announced;
        }
        let unannounced = Self {
            announced_host: None,
            announced_port: None,
            announced_tls_port: None,
            ..self.clone()
        };
        unannounced.address_for(address, by_tls)
    }

    /// Whether `cluster-announce-port` may stand for its TLS port, as it does in a cluster with TLS
    /// unless `cluster-announce-tls-port` is set. [`Self::address_for`] does not know of that.
    #[must_use]
    pub fn has_unclear_port(&self) -> bool {
        self.tls_cluster && self.announced_port.is_some() && self.announced_tls_port.is_none()
    }

    /// Describes the IP or port that the node announces instead of its own. Host names are ignored,
    /// since they may resolve to its own IP.
    #[must_use]
    pub fn foreign_announcement(&self) -> Option<String> {
        let ip = |text: &str| text.parse::<IpAddr>().ok().map(|ip| ip.to_canonical());
        let host = self.announced_host.as_deref().and_then(ip);
        let host = host.filter(|host| Some(*host) != ip(&self.ip));
        let mut ports = [self.announced_port, self.announced_tls_port].into_iter().flatten();
        let port = ports.find(|port| ![self.port, self.tls_port].contains(&Some(*port)));
        host.map(|host| format!("the IP {host}")).or(port.map(|port| format!("the port {port}")))
    }

    /// The other addresses by which nodes may know it.
    #[must_use]
    pub fn aliases(&self, address: &Address) -> BTreeSet<Address> {
        let own = [self.port, self.tls_port];
        let announced = [self.announced_port, self.announced_tls_port];
        let reached = (!self.forwarded).then_some(address.host());
        let hosts = [Some(&*self.ip), reached, self.announced_host.as_deref()];
        let at = |host: &str| {
            let ports = own.into_iter().chain(announced).flatten();
            ports.filter_map(|port| Address::new(host, port)).collect::<Vec<_>>()
        };
        let all = hosts.into_iter().flatten().flat_map(at);
        all.filter(|alias| alias != address).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(text: &str) -> Address {
        text.parse().unwrap()
    }

    #[test]
    fn others_are_sent_where_they_can_talk() {
        let direct = Contact {
            ip: "10.0.0.5".to_owned(),
            port: Some(7001),
            tls_port: Some(7101),
            ..Contact::default()
        };
        let node = address("redis-5:7101");
        assert_eq!(direct.address_for(&node, true), node);
        assert_eq!(direct.address_for(&node, false), address("redis-5:7001"));
        let inside = Contact { forwarded: true, ..direct.clone() };
        assert_eq!(inside.address_for(&address("gate:17001"), false), address("10.0.0.5:7001"));
        let announced = Contact {
            announced_host: Some("gate".to_owned()),
            announced_port: Some(17001),
            ..inside.clone()
        };
        assert_eq!(announced.address_for(&address("other:1"), false), address("gate:17001"));
        let aliases = |contact: &Contact, of: &str| -> Vec<String> {
            contact.aliases(&address(of)).iter().map(ToString::to_string).collect()
        };
        assert_eq!(
            aliases(&direct, "redis-5:7101"),
            ["10.0.0.5:7001", "10.0.0.5:7101", "redis-5:7001"]
        );
        assert_eq!(aliases(&inside, "gate:17001"), ["10.0.0.5:7001", "10.0.0.5:7101"]);
    }
}
