//! A compose file that starts all nodes on one machine, from the files beside it.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use serde_json::{Map, Value, json};

use super::config_file::ConfigFile;
use super::installation::{Installation, Resources, folder};
use super::software::Software;
use crate::model::yaml::to_yaml;
use crate::model::{Address, NodeKind, Topology};

/// The compose file.
#[must_use]
pub fn compose(topology: &Topology, software: &Software, resources: Resources) -> ConfigFile {
    let data = topology.spec.nodes().iter().map(|node| (&node.address, NodeKind::Data));
    let sentinels = topology.spec.sentinels().iter();
    let nodes = data.chain(sentinels.map(|node| (&node.address, NodeKind::Sentinel)));
    let subnet = subnet(nodes.clone().map(|(node, _)| node));
    let (mut services, mut volumes) = (Map::new(), Map::new());
    // The service that has each address; other nodes with the same address share its network.
    let mut with_address: BTreeMap<&str, String> = BTreeMap::new();
    for (node, kind) in nodes {
        let name = name(node, kind);
        let mut service = service(topology, software, resources, node, kind);
        match (&subnet, with_address.get(node.host())) {
            (None, _) => service["network_mode"] = "host".into(),
            (Some(_), Some(other)) => {
                service["network_mode"] = format!("service:{other}").into();
            }
            (Some(_), None) => {
                service["networks"] = json!({ "nodes": { "ipv4_address": node.host() } });
                with_address.insert(node.host(), name.clone());
            }
        }
        services.insert(name.clone(), service);
        volumes.insert(name, json!({}));
    }
    let mut file = json!({ "name": topology.name, "services": services, "volumes": volumes });
    if let Some(subnet) = subnet {
        file["networks"] = json!({ "nodes": { "ipam": { "config": [{ "subnet": subnet }] } } });
    }
    let head = "\
# All nodes on one machine, to try the topology out. The folders with the nodes' files lie beside this
# file; make first what each file says that it needs (secrets.conf, certificates). The servers must be able to write to their
# folders (in these images they run as user 999): chown -R 999:999 */
# Then: docker compose up -d
";
    let content = format!("{head}{}", to_yaml(&file));
    ConfigFile { path: "compose.yaml".to_owned(), node: None, content }
}

/// The service of one node, still without a network.
fn service(
    topology: &Topology,
    software: &Software,
    resources: Resources,
    node: &Address,
    kind: NodeKind,
) -> Value {
    let Installation { config, data, .. } = Installation::machine(node);
    let server = software.server().to_owned();
    let command = match kind {
        NodeKind::Data => resources.delayed(vec![server, format!("{config}/redis.conf")], &data),
        NodeKind::Sentinel => {
            vec![server, format!("{config}/sentinel.conf"), "--sentinel".to_owned()]
        }
    };
    let port = node.port().to_string();
    let mut ping =
        ["CMD", software.cli(), "-h", node.host(), "-p", &port].map(str::to_owned).to_vec();
    if topology.spec.tls().is_some() {
        let certificate = format!("{config}/tls/ca.crt");
        ping.extend(["--tls".to_owned(), "--cacert".to_owned(), certificate]);
    }
    ping.push("ping".to_owned());
    let mut service = json!({
        "image": software.image(),
        "command": command,
        "restart": "unless-stopped",
        // The images chown their working directory to the server's user.
        "working_dir": data,
        "stop_grace_period": "2m",
        "ulimits": { "nofile": 65536 },
        "volumes": [
            format!("./{}:{config}", folder(node)),
            format!("{}:{data}", name(node, kind)),
        ],
        // A server that answers the ping by asking for a password is up too.
        "healthcheck": { "test": ping, "interval": "5s", "timeout": "3s", "retries": 10 },
    });
    if kind == NodeKind::Data {
        service["mem_limit"] = format!("{}m", resources.memory_mb).into();
    }
    service
}

fn name(node: &Address, kind: NodeKind) -> String {
    let kind = match kind {
        NodeKind::Data => "redis",
        NodeKind::Sentinel => "sentinel",
    };
    format!("{kind}-{}", folder(node).replace('.', "-").to_ascii_lowercase())
}

/// The private /16 that contains all nodes. `None` means that the nodes use host networking.
fn subnet<'a>(nodes: impl Iterator<Item = &'a Address>) -> Option<String> {
    let mut hosts = Vec::new();
    for node in nodes {
        let ip: Ipv4Addr = node.host().parse().ok()?;
        // The first address is the network's gateway.
        if !ip.is_private() || ip.octets()[2..] == [0, 1] {
            return None;
        }
        hosts.push(ip);
    }
    let [a, b, ..] = hosts.first()?.octets();
    let together = hosts.iter().all(|ip| ip.octets()[..2] == [a, b]);
    together.then(|| format!("{a}.{b}.0.0/16"))
}
