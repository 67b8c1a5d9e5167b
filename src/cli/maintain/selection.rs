//! Which nodes a maintenance is about, by the specs of the topologies.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::net::IpAddr;

use serde_json::{Value, json};

use crate::cli::answers::{list, text, texts};
use crate::cli::failure::Failure;
use crate::cli::table::table;
use crate::domain::model::node::Address;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Place {
    Zone(String),
    Host(String),
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Zone(zone) => write!(f, "zone {zone}"),
            Self::Host(host) => write!(f, "host {host}"),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    Member,
    Sentinel,
    /// It is drained and silenced with the others, and no plan restarts it.
    Spare,
}

/// A node of one topology. A Sentinel that watches several is there for each.
#[derive(Debug, Clone)]
pub struct Node {
    pub topology: String,
    pub address: String,
    pub zone: String,
    pub host: String,
    pub part: Part,
}

#[derive(Debug)]
pub struct Selection {
    pub place: Place,
    pub nodes: Vec<Node>,
    /// The other nodes of the same topologies.
    pub others: Vec<Node>,
}

impl Selection {
    pub fn of(place: Place, topologies: &[Value], except: &[String]) -> Result<Self, Failure> {
        let mut all = nodes_of(topologies);
        all.retain(|node| !except.contains(&node.topology));
        let is_named = |node: &Node| match &place {
            Place::Zone(zone) => node.zone == *zone,
            Place::Host(host) => node.host == *host || host_part(&node.address) == *host,
        };
        // Nodes on the loopback interface are one machine's trial, whose zones are made up.
        let named = all.iter().filter(|node| is_named(node) && !is_loopback(&node.host));
        let hosts: BTreeSet<String> = named.map(|node| node.host.clone()).collect();
        let beside = all.iter().find(|node| !is_named(node) && hosts.contains(&node.host));
        if let (Place::Zone(_), Some(Node { topology, address, zone, host, .. })) = (&place, beside)
        {
            return Err(Failure::Failed(format!(
                "host {host} of {place} also has {address} of {topology}, which is in zone {zone}: correct its zone, or use --host"
            )));
        }
        let (nodes, mut others): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|node| is_named(node) || hosts.contains(&node.host));
        if nodes.is_empty() {
            let why = format!("no topology has a node at {place}; `reeve nodes` lists them");
            return Err(Failure::Failed(why));
        }
        others.retain(|other| nodes.iter().any(|node| node.topology == other.topology));
        Ok(Self { place, nodes, others })
    }

    pub fn topologies(&self) -> BTreeSet<&str> {
        self.nodes.iter().map(|node| node.topology.as_str()).collect()
    }

    /// The hosts in their order, each with the members and Sentinels that it has of each topology.
    pub fn hosts(&self) -> BTreeMap<&str, BTreeMap<&str, Vec<&str>>> {
        let mut hosts: BTreeMap<_, BTreeMap<_, Vec<_>>> = BTreeMap::new();
        for node in self.nodes.iter().filter(|node| node.part != Part::Spare) {
            let of_host = hosts.entry(node.host.as_str()).or_default();
            of_host.entry(node.topology.as_str()).or_default().push(node.address.as_str());
        }
        hosts
    }

    /// The nodes of a topology that hold data, or could.
    pub fn data_nodes(&self, topology: &str) -> Vec<&str> {
        let nodes =
            self.nodes.iter().filter(|n| n.topology == topology && n.part != Part::Sentinel);
        nodes.map(|node| node.address.as_str()).collect()
    }

    /// The drains that a topology still needs. Replicas come first, so that none of them takes over.
    pub fn drains(&self, topology: &Value) -> Vec<Value> {
        let mut nodes = self.data_nodes(text(&topology["name"]));
        nodes.retain(|node| is_primary(topology, node) || !is_drained(topology, node));
        nodes.sort_by_key(|node| is_primary(topology, node));
        match &self.place {
            Place::Zone(zone) if !nodes.is_empty() => {
                vec![json!({ "kind": "drain", "zone": zone })]
            }
            _ => nodes.iter().map(|node| json!({ "kind": "drain", "node": node })).collect(),
        }
    }

    pub fn shown(&self) -> String {
        let mut rows = Vec::new();
        for (host, topologies) in self.hosts() {
            for (topology, nodes) in topologies {
                rows.push(vec![host.to_owned(), topology.to_owned(), nodes.join(", ")]);
            }
        }
        table(&["host", "topology", "addresses"], &rows)
    }
}

pub fn is_primary(topology: &Value, node: &str) -> bool {
    list(&topology["status"]["shards"]).iter().any(|shard| shard["primary"] == node)
}

pub fn is_drained(topology: &Value, node: &str) -> bool {
    texts(&topology["spec"]["overrides"]["drained"]).contains(&node)
}

fn nodes_of(topologies: &[Value]) -> Vec<Node> {
    fn listed(topology: &Value) -> impl Iterator<Item = &Value> {
        list(&topology["spec"]["nodes"]).iter().chain(list(&topology["spec"]["sentinels"]))
    }
    // One spec may name a machine that another knows only by its address.
    let names = topologies.iter().flat_map(listed);
    let names = names.filter_map(|n| Some((host_part(text(&n["address"])), n["host"].as_str()?)));
    let names: BTreeMap<String, &str> = names.filter(|(ip, _)| !is_loopback(ip)).collect();
    let node = |topology: &Value, node: &Value| {
        let (address, layout) = (text(&node["address"]), &topology["layout"]);
        let is_in = |nodes: &Value| texts(nodes).contains(&address);
        let part = if is_in(&layout["sentinels"]) {
            Part::Sentinel
        } else if list(&layout["shards"]).iter().any(|shard| is_in(&shard["members"])) {
            Part::Member
        } else {
            Part::Spare
        };
        let ip = host_part(address);
        let host = node["host"].as_str().or(names.get(&ip).copied()).unwrap_or(&ip);
        Node {
            topology: text(&topology["name"]).to_owned(),
            address: address.to_owned(),
            zone: text(&node["zone"]).to_owned(),
            host: host.to_owned(),
            part,
        }
    };
    let node = &node;
    topologies.iter().flat_map(|of| listed(of).map(move |listed| node(of, listed))).collect()
}

fn host_part(address: &str) -> String {
    address.parse::<Address>().map(|address| address.host().to_owned()).unwrap_or_default()
}

fn is_loopback(host: &str) -> bool {
    host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}
