//! How servers listen: addresses and certificates.

use std::net::IpAddr;

use super::installation::Installation;
use crate::model::Address;

/// The value of `bind`: the node's IP address plus loopback, or all interfaces for a pod or a node
/// known by host name.
pub(crate) fn bind(node: &Address, installation: &Installation) -> String {
    let host = node.host();
    match host.parse::<IpAddr>() {
        Ok(ip) if !installation.in_pod && ip.is_loopback() => host.to_owned(),
        Ok(_) if !installation.in_pod => format!("{host} 127.0.0.1"),
        Ok(_) | Err(_) => "* -::*".to_owned(),
    }
}

/// A config file comment that lists the certificate files a TLS node needs.
pub(crate) fn tls_files(node: &Address, folder: &str) -> String {
    format!(
        "TLS on all ways. {folder}/tls has node.crt, a certificate for {} that is fit for servers and for\n\
         clients, its key node.key, and ca.crt, whose authority signs those of all nodes.",
        node.host()
    )
}
