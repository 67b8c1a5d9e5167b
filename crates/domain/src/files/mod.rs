//! The files that the nodes of a topology are started with: a `redis.conf` for each data node, a
//! `sentinel.conf` for each Sentinel.
//!
//! - No file holds a secret. Each node reads its passwords from its own `secrets.conf`, which is
//!   created on the machine and described in the file that includes it.
//! - In replication and sentinel mode, `guard.conf` makes each data node boot as a replica of
//!   itself. Otherwise a primary that restarts empty would wipe its replicas. The guard is
//!   an include because `CONFIG REWRITE` leaves includes alone, but removes `replicaof` from a
//!   promoted node's main file. A `replicaof` added by a rewrite comes after the include and wins,
//!   so a restarted replica follows its real primary.
//! - The spec's `settings` override the defaults here.

pub mod client_lines;
mod compose;
mod conf_writer;
mod config_file;
mod haproxy;
mod installation;
mod kubernetes;
mod login;
mod network;
mod redis_conf;
mod running_settings;
mod sentinel_conf;
mod software;
mod systemd;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::net::IpAddr;

use self::installation::{Installation, folder};
use self::redis_conf::{guard_conf, is_guarded, redis_conf};
use self::running_settings::as_running;
use self::sentinel_conf::sentinel_conf;
use super::model::id::ShardId;
use super::model::node::Address;
use super::model::topology::Topology;
use super::observed::{Observation, ShardState};
use crate::model::{Capabilities, Mode, NodeSpec, Spec};
use crate::observed::Report;

pub use self::compose::compose;
pub use self::config_file::ConfigFile;
pub use self::haproxy::{HaproxyOptions, haproxy, haproxy_fingerprint};
pub use self::installation::Resources;
pub use self::kubernetes::kubernetes;
pub use self::running_settings::SETTINGS;
pub use self::software::Software;
pub use self::systemd::systemd;

/// The files of all nodes of a topology, spares included. If a shard is missing from `primaries`,
/// its first member is treated as the primary.
#[must_use]
pub fn files(topology: &Topology, primaries: &BTreeMap<ShardId, Address>) -> Vec<ConfigFile> {
    render(topology, primaries, &Observation::default())
}

/// Like `files`, but with the observed primaries, persistence and memory limits.
#[must_use]
pub fn files_as_seen(topology: &Topology, seen: &Observation) -> Vec<ConfigFile> {
    let shards = ShardState::all(&topology.layout, seen);
    let primary =
        |s: &ShardState| Some((s.shard.id, s.primary.settled().or(s.led_last())?.clone()));
    render(topology, &shards.iter().filter_map(primary).collect(), seen)
}

/// The topology with what a server with these capabilities needs in order to start.
#[must_use]
pub fn for_server(topology: &Topology, server: Capabilities) -> Topology {
    let mut settings = topology.spec.settings().clone();
    if server.protects_bus_port
        && topology.spec.mode() == Mode::Cluster
        && topology.spec.tls().is_none()
    {
        settings
            .entry("cluster-bus-port-protected-mode".to_owned())
            .or_insert_with(|| "no".to_owned());
    }
    Topology { spec: topology.spec.clone().with_settings(settings), ..topology.clone() }
}

/// Whether the files would have nodes take anybody's commands from the network.
#[must_use]
pub fn are_open_to_strangers(spec: &Spec) -> bool {
    let is_local =
        |node: &NodeSpec| node.address.host().parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback());
    spec.credentials().admin.is_none() && !spec.nodes().iter().chain(spec.sentinels()).all(is_local)
}

fn render(
    topology: &Topology,
    primaries: &BTreeMap<ShardId, Address>,
    seen: &Observation,
) -> Vec<ConfigFile> {
    let file = |node: &Address, name: &str, content: String| {
        let path = format!("{}/{name}", folder(node));
        ConfigFile { path, node: Some(node.clone()), content }
    };
    let mut files = Vec::new();
    for node in topology.spec.nodes() {
        let (node, installation) = (&node.address, Installation::machine(&node.address));
        let server = seen.report(node).or(seen.reports().next().map(|(_, other)| other));
        let running = for_server(
            &as_running(topology, node, seen),
            server.map_or_else(Capabilities::oldest, Report::capabilities),
        );
        files.push(file(node, "redis.conf", redis_conf(&running, node, &installation)));
        if is_guarded(topology, node) {
            files.push(file(node, "guard.conf", guard_conf(node, &installation)));
        }
    }
    for node in topology.spec.sentinels() {
        let (node, installation) = (&node.address, Installation::machine(&node.address));
        let content = sentinel_conf(topology, node, primaries, &installation);
        files.push(file(node, "sentinel.conf", content));
    }
    files
}
