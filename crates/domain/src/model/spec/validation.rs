//! Validates a spec in isolation, reporting all errors at once. Each operation checks the actual
//! nodes.

use std::collections::{BTreeMap, BTreeSet};

use super::{ClusterSpec, LEAST_SHARDS, MAX_NODES, NodeSpec, SentinelSpec, Spec};
use crate::model::node::{Address, HOST_RULE, ZONE_RULE, is_host};
use crate::model::refusal::FieldError;
use crate::model::text::count;

/// Servers have about 200.
const MAX_SETTINGS: usize = 500;

impl Spec {
    /// Validates names and settings that are new compared with `now`. Earlier releases were less
    /// strict, so stored values may stay and be resubmitted unchanged.
    #[must_use]
    pub fn new_faults(&self, now: Option<&Self>) -> Vec<FieldError> {
        if let Some(excess) = self.excess() {
            return vec![excess];
        }
        let had = |node: &NodeSpec| {
            now.is_some_and(|now| now.nodes().contains(node) || now.sentinels().contains(node))
        };
        let mut wrong = broken_names(self.nodes(), self.sentinels(), had);
        wrong.extend(self.refused_settings(now));
        if now.is_none_or(|now| now.placement().primaries != self.placement().primaries) {
            wrong.extend(unknown_preferences(self));
        }
        wrong
    }

    /// A list that is too long to be looked through.
    fn excess(&self) -> Option<FieldError> {
        let preferred = self.placement().primaries.as_ref();
        let lists = [
            ("/nodes", "nodes", self.nodes().len() + self.sentinels().len(), MAX_NODES),
            ("/settings", "settings", self.settings().len(), MAX_SETTINGS),
            (
                "/placement/primaries/zones",
                "zones",
                preferred.map_or(0, |it| it.zones.len()),
                MAX_NODES,
            ),
            (
                "/placement/primaries/weights",
                "weights",
                preferred.map_or(0, |it| it.weights.len()),
                MAX_NODES,
            ),
        ];
        let (pointer, what, _, most) =
            lists.into_iter().find(|(_, _, length, most)| length > most)?;
        Some(FieldError::new(pointer, format!("at most {most} {what}")))
    }

    /// Everything that is wrong with the spec by itself. Pointers are relative to the spec.
    #[must_use]
    pub fn validate(&self) -> Vec<FieldError> {
        if let Some(excess) = self.excess() {
            return vec![excess];
        }
        let mut wrong = faults_of_lists(self.nodes(), self.sentinels());
        let name = self.tls().and_then(|tls| tls.server_name.as_deref());
        if name.is_some_and(|name| !is_host(name)) {
            wrong.push(FieldError::new("/tls/server_name", HOST_RULE));
        }
        for name in self.settings().keys() {
            if let Some(why) = reserved_setting(name) {
                wrong.push(FieldError::new(format!("/settings/{name}"), why));
            }
        }
        wrong.extend(self.faults_of_users());
        if self.pool().is_none() && (self.size().is_some() || self.purpose().is_some()) {
            wrong.push(FieldError::new("/pool", "`size` and `purpose` need a pool to order from"));
        }
        wrong.extend(self.backup().into_iter().flat_map(super::backup::BackupSpec::faults));
        wrong.extend(self.source().into_iter().flat_map(super::source::SourceSpec::faults));
        wrong.extend(match self {
            Self::Cluster(spec) => cluster(spec),
            Self::Replication(spec) => single_shard(self, spec.replicas),
            Self::Sentinel(spec) => [single_shard(self, spec.replicas), sentinels(spec)].concat(),
        });
        wrong.extend(self.master_name().and_then(fault_of_master_name));
        wrong
    }
}

/// Errors for preferred zones and nodes that are not in the spec. Checked only when the preference
/// changes, since a zone may later lose its last node.
fn unknown_preferences(spec: &Spec) -> Vec<FieldError> {
    let Some(wanted) = &spec.placement().primaries else { return vec![] };
    let zones: BTreeSet<&str> = spec.nodes().iter().map(|node| node.zone.as_str()).collect();
    let unknown =
        wanted.zones.iter().enumerate().filter(|(_, zone)| !zones.contains(zone.as_str()));
    let names = zones.iter().copied().collect::<Vec<_>>().join(", ");
    let error = |(i, zone): (usize, &String)| {
        let why = format!("none of `nodes` is in zone `{zone}`; their zones are {names}");
        FieldError::new(format!("/placement/primaries/zones/{i}"), why)
    };
    let listed = distinct(spec.nodes());
    let strange = wanted.weights.keys().filter(|node| !listed.contains(node)).map(|node| {
        let why = format!("{node} is none of `nodes`");
        FieldError::new(format!("/placement/primaries/weights/{node}"), why)
    });
    unknown.map(error).chain(strange).collect()
}

/// Checks common to data nodes and Sentinels: duplicates, zone and host names, and the total count.
#[must_use]
pub fn faults_of_lists(nodes: &[NodeSpec], sentinels: &[NodeSpec]) -> Vec<FieldError> {
    let mut wrong = Vec::new();
    let mut seen = BTreeMap::new();
    for (list, nodes) in [("nodes", nodes), ("sentinels", sentinels)] {
        for (i, node) in nodes.iter().enumerate() {
            if let Some(first) = seen.insert(&node.address, i) {
                let detail = format!(
                    "{} is listed twice (first as node {first}); name each node once",
                    node.address
                );
                wrong.push(FieldError::new(format!("/{list}/{i}/address"), detail));
            }
            if node.zone.trim().is_empty() || node.zone.len() > 128 {
                wrong.push(FieldError::new(format!("/{list}/{i}/zone"), ZONE_RULE));
            }
            if node.host.as_ref().is_some_and(|h| h.is_empty() || h.len() > 253) {
                wrong.push(FieldError::new(format!("/{list}/{i}/host"), HOST_RULE));
            }
        }
    }
    if seen.len() > MAX_NODES {
        wrong.push(FieldError::new("/nodes", format!("at most {MAX_NODES} nodes")));
    }
    wrong
}

/// Errors for zones and hosts with control characters. Skips nodes that the topology already `had`.
#[must_use]
pub fn broken_names(
    nodes: &[NodeSpec],
    sentinels: &[NodeSpec],
    had: impl Fn(&NodeSpec) -> bool,
) -> Vec<FieldError> {
    let mut wrong = Vec::new();
    for (list, nodes) in [("nodes", nodes), ("sentinels", sentinels)] {
        for (i, node) in nodes.iter().enumerate().filter(|(_, node)| !had(node)) {
            let (zone, host) = (Some(&node.zone), node.host.as_ref());
            for (field, name, rule) in [("zone", zone, ZONE_RULE), ("host", host, HOST_RULE)] {
                if name.is_some_and(|name| name.contains(char::is_control)) {
                    wrong.push(FieldError::new(format!("/{list}/{i}/{field}"), rule));
                }
            }
        }
    }
    wrong
}

fn distinct(nodes: &[NodeSpec]) -> BTreeSet<&Address> {
    nodes.iter().map(|node| &node.address).collect()
}

/// Nodes that are drained and not listed.
fn drained(spec_nodes: &[NodeSpec], drained: &BTreeSet<Address>) -> Vec<FieldError> {
    let listed = distinct(spec_nodes);
    let unknown = drained.iter().enumerate().filter(|(_, node)| !listed.contains(node));
    let error = |(i, node): (usize, &Address)| {
        let why = format!("{node} is none of `nodes`; take it out of `drained`");
        FieldError::new(format!("/overrides/drained/{i}"), why)
    };
    unknown.map(error).collect()
}

/// For the modes that have a single shard.
fn single_shard(spec: &Spec, replicas: u16) -> Vec<FieldError> {
    let mut wrong = drained(spec.nodes(), spec.drained());
    let (given, needed) = (distinct(spec.nodes()).len(), usize::from(replicas) + 1);
    if given < needed {
        let why = format!(
            "a primary with {replicas} replicas needs {needed} nodes, {given} are given; add nodes or ask for fewer"
        );
        wrong.push(FieldError::new("/nodes", why));
    }
    wrong
}

fn fault_of_master_name(name: &str) -> Option<FieldError> {
    let plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let wrong = name.is_empty() || name.len() > 128 || !name.chars().all(plain);
    wrong.then(|| {
        FieldError::new(
            "/master_name",
            "a name has 1 to 128 letters, digits, dots, hyphens and underscores, as in sentinel.conf",
        )
    })
}

fn sentinels(spec: &SentinelSpec) -> Vec<FieldError> {
    let mut wrong = Vec::new();
    if spec.sentinels.is_empty() {
        wrong.push(FieldError::new("/sentinels", "name at least one Sentinel; 3 are wise"));
    }
    if usize::from(spec.effective_quorum()) > spec.sentinels.len() || spec.quorum == Some(0) {
        wrong.push(FieldError::new(
            "/quorum",
            format!(
                "{} Sentinels cannot reach a quorum of {}; leave it out for the majority",
                spec.sentinels.len(),
                spec.effective_quorum()
            ),
        ));
    }
    let zero = [
        ("/down_after_ms", spec.down_after_ms == Some(0)),
        ("/failover_timeout_ms", spec.failover_timeout_ms == Some(0)),
        ("/parallel_syncs", spec.parallel_syncs == Some(0)),
    ];
    let too_small = zero.into_iter().filter(|(_, zero)| *zero);
    wrong.extend(too_small.map(|(field, _)| FieldError::new(field, "must be at least 1")));
    wrong
}

fn cluster(spec: &ClusterSpec) -> Vec<FieldError> {
    let mut wrong = Vec::new();
    if usize::from(spec.shards) < LEAST_SHARDS {
        wrong.push(FieldError::new(
            "/shards",
            format!(
                "{} shards cannot elect a primary: Redis Cluster needs a majority of at least {LEAST_SHARDS}; ask for {LEAST_SHARDS} or more, or for mode replication",
                spec.shards
            ),
        ));
    }
    let mut named = BTreeSet::new();
    for (i, deviating) in spec.overrides.shards.iter().enumerate() {
        if !named.insert(deviating.shard) {
            wrong.push(FieldError::new(
                format!("/overrides/shards/{i}/shard"),
                "the shard is listed twice; name each once",
            ));
        }
    }
    wrong.extend(drained(&spec.nodes, &spec.overrides.drained));
    let (given, needed) = (distinct(&spec.nodes).len(), spec.needed());
    if spec.shards >= 3 && given < needed {
        wrong.push(FieldError::new(
            "/nodes",
            format!(
                "{} shards with {} each{} need {needed} nodes, {given} are given; add nodes or ask for fewer",
                spec.shards,
                count(spec.replicas_per_shard, "replica"),
                if spec.overrides.shards.is_empty() { "" } else { " (but for the overrides)" },
            ),
        ));
    }
    for (i, node) in spec.nodes.iter().enumerate() {
        if node.address.default_bus_port().is_none() {
            wrong.push(FieldError::new(
                format!("/nodes/{i}/address"),
                "the cluster bus listens on the port + 10000, so a cluster node's port is at most 55535",
            ));
        }
    }
    wrong
}

/// Settings that Reeve or the deployment's shape decides, so that a spec must not.
pub(super) fn reserved_setting(name: &str) -> Option<&'static str> {
    let simple = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if name.is_empty() || !name.chars().all(simple) {
        return Some(
            "a setting's name has lower-case letters, digits and hyphens, as in redis.conf",
        );
    }
    match name {
        "masterauth" | "masteruser" | "primaryauth" | "primaryuser" => {
            Some("replication's login comes from credentials.replication")
        }
        "requirepass" => Some("passwords do not belong into settings; see POST /v1/credentials"),
        "replicaof"
        | "slaveof"
        | "cluster-enabled"
        | "cluster-config-file"
        | "port"
        | "bind"
        | "tls-port"
        | "dir"
        | "dbfilename" => Some(
            "a node gets its addresses, role, mode and files when it starts, not from Reeve; remove this setting",
        ),
        _ => None,
    }
}
