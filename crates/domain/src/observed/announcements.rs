//! Addresses that nodes and Sentinels give out, and that contradict what other nodes show.
//! [`odd_announcement`](super::cluster::odd_announcement) finds those that are only unlikely.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use super::observation::Observation;
use super::report::Report;
use super::sentinels::sentinel_report::WatchedPrimary;
use crate::model::spec::settings::{ENDPOINT_TYPE, HOSTNAME};
use crate::model::{Address, NodeKind};

/// An address that a node announces, although it belongs to another node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Borrowed<'a> {
    pub address: Address,
    /// The node that listens there, or that announces it too.
    pub other: &'a Address,
}

/// The data nodes that announce another node's address, as after a config file was copied.
#[must_use]
pub fn borrowed(seen: &Observation) -> BTreeMap<&Address, Borrowed<'_>> {
    let announced = |(node, report): (_, &Report)| {
        let contact = report.contact.as_ref().filter(|_| report.kind == NodeKind::Data)?;
        // Behind a forwarder, a node that names no host has a private IP, which containers may share.
        let names_port = !contact.forwarded && contact.foreign_announcement().is_some();
        if (contact.announced_host.is_none() && !names_port) || contact.has_unclear_port() {
            return None;
        }
        let address = contact.address_for(node, contact.tls_replication);
        (address != *node).then_some((node, address))
    };
    let mut announcers: BTreeMap<Address, Vec<&Address>> = BTreeMap::new();
    let for_clients = seen.reports().filter_map(|(node, report)| {
        let address = report.contact.as_ref()?.client_address.clone()?;
        // Nodes that redirect by host name may all be behind one IP and port.
        let is_used = report.settings.get(ENDPOINT_TYPE).is_none_or(|kind| kind == "ip");
        (is_used && address != *node).then_some((node, address))
    });
    for (node, address) in seen.reports().filter_map(announced).chain(for_clients) {
        announcers.entry(address).or_default().push(node);
    }
    let process = |node: &Address| seen.report(node).map(|report| &report.run_id);
    let mut borrowed = BTreeMap::new();
    for (address, nodes) in &announcers {
        let listens = seen.nodes.get_key_value(address).map(|(node, _)| node);
        for node in nodes {
            let mut others = listens.into_iter().chain(nodes.iter().copied());
            if let Some(other) = others.find(|other| process(other) != process(node)) {
                borrowed.insert(*node, Borrowed { address: address.clone(), other });
            }
        }
    }
    borrowed
}

/// The nodes that announce the address of `primary`, if there are Sentinels. Once one of them follows it, it looks like
/// [its own replica](is_own_replica) to them.
#[must_use]
pub fn mistaken_for<'a>(primary: &Address, seen: &'a Observation) -> Vec<&'a Address> {
    if seen.reports().all(|(_, report)| report.kind == NodeKind::Data) {
        return vec![];
    }
    let all = borrowed(seen).into_iter();
    all.filter(|(_, borrowed)| borrowed.address == *primary).map(|(node, _)| node).collect()
}

/// The data node at whose address other Sentinels list this one. That node answers their pings, so
/// they count the Sentinel as reachable, but never get its vote.
#[must_use]
pub fn data_node_in_place_of<'a>(sentinel: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let id = &seen.report(sentinel)?.sentinel.as_ref()?.my_id;
    let is_data_node = |node: &&Address| {
        let report = seen.report(node).filter(|report| report.kind == NodeKind::Data);
        report.and_then(|report| report.contact.as_ref()).is_some_and(|contact| !contact.forwarded)
    };
    seen.watches().filter_map(|watch| watch.sentinels.get(id)?.address.as_ref()).find(is_data_node)
}

/// Whether a primary lists a replica at the primary's own address. Sentinels take that entry for a
/// replica that has become a primary, and tell it to follow itself.
#[must_use]
pub fn is_own_replica(node: &Address, primary: &Report) -> bool {
    // Behind a port mapping, another server's address may be among the aliases of this one.
    let is_mapped = primary.contact.as_ref().is_some_and(|contact| {
        contact
            .announced_port
            .is_some_and(|port| ![contact.port, contact.tls_port].contains(&Some(port)))
    });
    !is_mapped && primary.replication.replicas.iter().any(|replica| replica.address == *node)
}

/// The address that a cluster node gives clients for itself if its peers use another, with such a
/// peer. A node learns its own IP only from a `CLUSTER MEET`, so that one is outdated after a move.
/// A node that listens on both IPs looks the same.
#[must_use]
pub fn outdated<'a>(node: &Address, seen: &'a Observation) -> Option<(&'a Address, &'a Address)> {
    let (view, contact) = (seen.view(node)?, seen.report(node)?.contact.as_ref()?);
    let own = view.me()?.address.as_ref().filter(|own| *own != node && own.host() != contact.ip)?;
    if contact.forwarded || contact.announced_host.is_some() || own.has_name() {
        return None;
    }
    let reaches_it = |report: &Report| {
        let peer = report.cluster.as_ref().and_then(|theirs| theirs.peers.get(&view.my_id));
        peer.is_some_and(|peer| peer.linked && peer.address.as_ref() == Some(node))
    };
    let (peer, _) = seen.reports().find(|(_, report)| reaches_it(report))?;
    Some((own, peer))
}

/// Whether a cluster node gives clients the host names of nodes, and not their IPs.
#[must_use]
pub fn redirects_by_name(report: &Report) -> bool {
    report.cluster_enabled
        && report.settings.get(ENDPOINT_TYPE).is_some_and(|kind| kind == "hostname")
}

/// Whether a cluster node could announce a host name, and does not.
#[must_use]
pub fn is_nameless(report: &Report) -> bool {
    report.cluster_enabled && report.settings.get(HOSTNAME).is_some_and(String::is_empty)
}

/// The other node that a cluster node's announced host name stands for, as after two names were swapped.
#[must_use]
pub fn announced_in_place_of(
    node: &Address,
    report: &Report,
    seen: &Observation,
) -> Option<Address> {
    let name = report.settings.get(HOSTNAME).filter(|_| redirects_by_name(report))?;
    let announced = Address::new(name, node.port())?;
    seen.report(&announced).is_some_and(|other| other.run_id != report.run_id).then_some(announced)
}

/// The cluster nodes that share a host name and port, by that endpoint, if clients are redirected
/// by host names.
#[must_use]
pub fn namesakes<'a>(
    nodes: impl Iterator<Item = (&'a Address, &'a Report)>,
) -> BTreeMap<String, Vec<(&'a Address, &'a Report)>> {
    let mut by_endpoint: BTreeMap<String, Vec<_>> = BTreeMap::new();
    let mut uses_names = false;
    for (node, report) in nodes.filter(|(_, report)| report.cluster_enabled) {
        uses_names |= redirects_by_name(report);
        if let Some(name) = report.settings.get(HOSTNAME).filter(|name| !name.is_empty())
            && let Some(contact) = report.contact.as_ref().filter(|c| !c.has_unclear_port())
        {
            let for_peers = contact.address_for(node, contact.port.is_none());
            let port = contact.client_address.as_ref().unwrap_or(&for_peers).port();
            let endpoint = format!("{}:{port}", name.to_ascii_lowercase());
            by_endpoint.entry(endpoint).or_default().push((node, report));
        }
    }
    by_endpoint.retain(|_, nodes| uses_names && nodes.len() > 1);
    by_endpoint
}

/// The cluster primaries whose clients are sent to another address, each with the reason.
#[must_use]
pub fn misleading_primaries(seen: &Observation) -> BTreeMap<&Address, String> {
    let primaries =
        || seen.reports().filter(|(_, report)| report.cluster_enabled && report.serves());
    let mut misleading = BTreeMap::new();
    for (endpoint, nodes) in namesakes(primaries()) {
        for (node, _) in nodes {
            misleading.insert(node, format!("{node} and another primary announce {endpoint}"));
        }
    }
    let borrowed = borrowed(seen);
    let uses_names = primaries().any(|(_, report)| redirects_by_name(report));
    for (node, report) in primaries() {
        if uses_names && is_nameless(report) {
            misleading
                .insert(node, format!("clients are redirected by host names, and {node} has none"));
        }
        if let Some(other) = announced_in_place_of(node, report, seen) {
            misleading.entry(node).or_insert(format!("{node} announces the name of {other}"));
        }
        let Some(Borrowed { address, other }) = borrowed.get(node) else { continue };
        if address == *other {
            misleading.insert(node, format!("{node} gives clients {other} as its address"));
        } else if seen.report(other).is_some_and(Report::serves) {
            misleading.insert(node, format!("{node} and another primary announce {address}"));
        }
    }
    misleading
}

/// The loopback address that a Sentinel gives clients for a primary that has another IP. Only
/// clients on the primary's own machine get there.
#[must_use]
pub fn loopback_primary<'a>(watch: &'a WatchedPrimary, seen: &Observation) -> Option<&'a Address> {
    let is_local = |host: &str| match host.parse::<IpAddr>() {
        Ok(ip) => ip == Ipv4Addr::LOCALHOST || ip == Ipv6Addr::LOCALHOST,
        Err(_) => host == "localhost",
    };
    let told = watch.primary.as_ref().filter(|told| is_local(told.host()))?;
    let contact = seen.contact(watch.primary_in(seen)?)?;
    (!contact.forwarded && !is_local(&contact.ip)).then_some(told)
}
