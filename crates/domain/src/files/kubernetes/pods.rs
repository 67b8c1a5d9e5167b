//! The pods that stand for the nodes of a topology, and what they are called.
//!
//! Each zone has a StatefulSet of its own, so that it is known before a pod is scheduled which zone
//! it will be in, and the layout can rely on it.

use std::collections::BTreeMap;

use uuid::Uuid;

use crate::model::{Address, Layout, NodeKind, NodeSpec, Spec, Topology};

/// A pod's name combines the topology name, zone and ordinal, and is limited to 63 characters.
const LONGEST_APP: usize = 24;

/// The port that pods of a kind listen on.
pub(crate) fn port(kind: NodeKind) -> u16 {
    match kind {
        NodeKind::Data => 6379,
        NodeKind::Sentinel => 26_379,
    }
}

/// The nodes of a topology as pods.
pub(crate) struct Pods<'a> {
    pub topology: &'a Topology,
    /// The namespace, and the base name of all objects.
    pub app: String,
    pub data: Vec<ZonePods>,
    pub sentinels: Vec<ZonePods>,
}

/// The pods of one kind in one zone.
pub(crate) struct ZonePods {
    /// The value of the zone label on Kubernetes nodes.
    pub zone: String,
    /// The zone as it appears in object names.
    pub word: String,
    /// The pods' addresses in the order of their ordinals, each with the node that it stands for.
    pub pods: Vec<(Address, Address)>,
}

impl<'a> Pods<'a> {
    pub(crate) fn of(topology: &'a Topology) -> Self {
        let app = app(&topology.name);
        let data = by_zone(&app, NodeKind::Data, topology.spec.nodes());
        let sentinels = by_zone(&app, NodeKind::Sentinel, topology.spec.sentinels());
        Self { topology, app, data, sentinels }
    }

    /// The name of the service that pods of a kind belong to.
    pub(crate) fn service(&self, kind: NodeKind) -> String {
        service(&self.app, kind)
    }

    /// The topology's spec, with pods for its nodes.
    pub(crate) fn spec(&self) -> Option<Spec> {
        let zones = self.data.iter().chain(&self.sentinels);
        let pods: BTreeMap<&Address, &Address> =
            zones.flat_map(|zone| &zone.pods).map(|(pod, node)| (node, pod)).collect();
        let moved = |nodes: &[NodeSpec]| -> Option<Vec<NodeSpec>> {
            let pod = |node: &NodeSpec| {
                let address = (*pods.get(&node.address)?).clone();
                // Each pod is kept on a machine of its own.
                Some(NodeSpec { address, zone: node.zone.clone(), host: None })
            };
            nodes.iter().map(pod).collect()
        };
        let mut spec = self.topology.spec.clone();
        match &mut spec {
            Spec::Cluster(spec) => spec.nodes = moved(&spec.nodes)?,
            Spec::Replication(spec) => spec.nodes = moved(&spec.nodes)?,
            Spec::Sentinel(spec) => {
                spec.nodes = moved(&spec.nodes)?;
                spec.sentinels = moved(&spec.sentinels)?;
            }
        }
        Some(spec)
    }

    /// The topology of the pods, as the configuration files need it: all pods read the same files,
    /// so every data node is a member here.
    pub(crate) fn topology(&self) -> Option<Topology> {
        let spec = self.spec()?;
        let mut layout = self.topology.layout.clone();
        let addresses =
            |nodes: &[NodeSpec]| nodes.iter().map(|node| node.address.clone()).collect();
        match &mut layout {
            Layout::Replication { shard } => shard.members = addresses(spec.nodes()),
            Layout::Sentinel { shard, sentinels } => {
                shard.members = addresses(spec.nodes());
                *sentinels = addresses(spec.sentinels());
            }
            Layout::Cluster { .. } | Layout::Gone => {}
        }
        Some(Topology { spec, layout, ..self.topology.clone() })
    }

    /// The host name of the pod that stands for the topology's `n`-th data node.
    pub(crate) fn host(&self, n: usize) -> Option<&str> {
        let node = &self.topology.spec.nodes().get(n)?.address;
        let mut pods = self.data.iter().flat_map(|zone| &zone.pods);
        pods.find(|(_, stands_for)| stands_for == node).map(|(pod, _)| pod.host())
    }
}

fn by_zone(app: &str, kind: NodeKind, nodes: &[NodeSpec]) -> Vec<ZonePods> {
    let mut by_zone: BTreeMap<&str, Vec<&Address>> = BTreeMap::new();
    for node in nodes {
        by_zone.entry(&node.zone).or_default().push(&node.address);
    }
    let (service, port) = (service(app, kind), port(kind));
    let zone = |(number, (zone, nodes)): (usize, (&str, Vec<&Address>))| {
        let word = word(zone, number);
        let pod = |(ordinal, node): (usize, &Address)| {
            let host = format!("{service}-{word}-{ordinal}.{service}.{app}.svc.cluster.local");
            Some((format!("{host}:{port}").parse().ok()?, node.clone()))
        };
        let pods = nodes.into_iter().enumerate().filter_map(pod).collect();
        ZonePods { zone: zone.to_owned(), word, pods }
    };
    by_zone.into_iter().enumerate().map(zone).collect()
}

fn service(app: &str, kind: NodeKind) -> String {
    match kind {
        NodeKind::Data => app.to_owned(),
        NodeKind::Sentinel => format!("{app}-sentinel"),
    }
}

/// The namespace for a topology name. A name that is too long or ends in a hyphen is truncated, and
/// gets a hash suffix to keep it distinct.
fn app(name: &str) -> String {
    let trimmed = name.trim_end_matches('-');
    if name.len() <= LONGEST_APP && trimmed == name {
        return name.to_owned();
    }
    let tell = Uuid::new_v5(&Uuid::nil(), name.as_bytes()).simple().to_string();
    let head: String = name.chars().take(LONGEST_APP - 7).collect();
    format!("{}-{}", head.trim_end_matches('-'), &tell[..6])
}

/// The zone's name if it is usable in Kubernetes object names, otherwise `z<number>`.
fn word(zone: &str, number: usize) -> String {
    let fit = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let edges = |c: char| c.is_ascii_alphanumeric();
    let is_number = zone.strip_prefix('z').is_some_and(|n| n.bytes().all(|b| b.is_ascii_digit()));
    let short = zone.len() <= 20 && zone.starts_with(edges) && zone.ends_with(edges);
    if short && zone.chars().all(fit) && !is_number {
        zone.to_owned()
    } else {
        format!("z{number}")
    }
}
