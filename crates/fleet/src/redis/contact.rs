//! How other nodes reach a node, derived from its settings and its local address.

use std::collections::BTreeMap;

use super::connection::Connection;
use reeve_domain::model::node::Address;
use reeve_domain::observed::contact::Contact;

/// `None` if the node's settings could not be read.
pub(super) fn contact(
    settings: &BTreeMap<String, String>,
    connection: &Connection,
    address: &Address,
    clustered: bool,
) -> Option<Contact> {
    let text = |name: &str| settings.get(name).filter(|value| !value.is_empty()).cloned();
    let port = |name: &str| text(name)?.parse::<u16>().ok().filter(|port| *port > 0);
    let yes = |name: &str| settings.get(name).is_some_and(|value| value == "yes");
    if !settings.contains_key("port") {
        return None;
    }
    let (host, announced, announced_tls) = if clustered {
        let ports = ["cluster-announce-port", "cluster-announce-tls-port"].map(port);
        (text("cluster-announce-ip"), ports[0], ports[1])
    } else {
        // One setting covers both plaintext and TLS.
        let port = port("replica-announce-port");
        (text("replica-announce-ip"), port, port)
    };
    let reached = connection.ip.to_canonical().to_string();
    let forwarded = connection.node_end.as_ref().filter(|end| {
        let ip = end.host().parse::<std::net::IpAddr>().map(|ip| ip.to_canonical().to_string());
        end.port() != address.port() || ip.is_ok_and(|ip| ip != reached)
    });
    let contact = Contact {
        ip: forwarded.map_or(reached, |end| end.host().to_owned()),
        forwarded: forwarded.is_some(),
        port: port("port"),
        tls_port: port("tls-port"),
        tls_replication: yes("tls-replication"),
        tls_cluster: yes("tls-cluster"),
        announced_host: host,
        announced_port: announced,
        announced_tls_port: announced_tls,
        client_address: None,
        server_only_certificate: connection.certificate.is_some_and(|own| own.is_server_only),
    };
    let host =
        text("cluster-announce-client-ipv4").or_else(|| text("cluster-announce-client-ipv6"));
    let port = port(match contact.tls_cluster {
        true => "cluster-announce-client-tls-port",
        false => "cluster-announce-client-port",
    });
    let client_address = client_address(&contact, address, host, port).filter(|_| clustered);
    Some(Contact { client_address, ..contact })
}

/// The address for clients, if the node names a host or port for them alone and the rest is certain.
fn client_address(
    contact: &Contact,
    address: &Address,
    host: Option<String>,
    port: Option<u16>,
) -> Option<Address> {
    let usual = contact.address_for(address, contact.tls_cluster);
    match (host, port) {
        (Some(host), Some(port)) => Address::new(&host, port),
        (Some(host), None) if !contact.tls_cluster => Address::new(&host, usual.port()),
        // Behind a forwarder its own IP is private, and containers may share it.
        (None, Some(port)) if !contact.forwarded => Address::new(usual.host(), port),
        _ => None,
    }
}
