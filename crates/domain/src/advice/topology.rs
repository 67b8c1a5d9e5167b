//! The topology that the advice proposes: nodes with addresses, placed like those of any other
//! spec.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

use super::architecture::Choice;
use super::request::Needs;
use super::sizing::Sizing;
use crate::diagnosis::finding::Severity;
use crate::model::{
    Address, ClusterSpec, FailoverSpec, FieldError, Mode, NodeSpec, Refusal, ReplicationSpec,
    SentinelSpec, ShardId, Spec, TlsSpec, Topology, TopologyId,
};
use crate::placement::place;

const DATA_PORT: u16 = 6379;
const SENTINEL_PORT: u16 = 26_379;

/// The topology, and which node begins as primary of each shard.
pub(crate) struct Proposal {
    pub topology: Topology,
    pub primaries: BTreeMap<ShardId, Address>,
}

pub(crate) fn propose(
    needs: &Needs,
    choice: &mut Choice,
    sizing: &Sizing,
) -> Result<Proposal, Refusal> {
    let count = choice.shards * (choice.replicas + 1);
    let (nodes, sentinels) = match &needs.nodes {
        Some(nodes) => (nodes.clone(), sentinels_beside(needs, choice, nodes)),
        None => example_nodes(needs, choice, count),
    };
    let id = TopologyId(Uuid::nil());
    let spec = spec(needs, choice, settings(needs, choice, sizing), nodes, sentinels);
    let placed = place(id, &spec, spec.nodes(), None).map_err(of_request_fields)?;
    for warning in placed.warnings.into_iter().filter(|w| w.code != "spare_nodes") {
        choice.warnings.add(&warning.code, Severity::Warning, warning.message);
    }
    // Spare nodes are left out of the spec, so that it is placed the same way when it is posted.
    let members = placed.layout.members();
    let nodes = spec.nodes().iter().filter(|n| members.contains(&n.address)).cloned().collect();
    let spec = spec.with_nodes(nodes, as_u16(choice.replicas));
    let wrong = spec.validate();
    if !wrong.is_empty() {
        return Err(of_request_fields(Refusal::Invalid(wrong)));
    }
    let spec = if needs.tls { encrypted(spec) } else { spec };
    let (name, layout) = (needs.name.clone(), placed.layout);
    let topology = Topology { id, name, version: 1, spec, layout };
    Ok(Proposal { topology, primaries: placed.primaries })
}

fn spec(
    needs: &Needs,
    choice: &Choice,
    settings: BTreeMap<String, String>,
    nodes: Vec<NodeSpec>,
    sentinels: Vec<NodeSpec>,
) -> Spec {
    let replicas = as_u16(choice.replicas);
    let credentials = needs.credentials.clone();
    match choice.mode {
        Mode::Replication => Spec::Replication(ReplicationSpec {
            replicas,
            nodes,
            credentials,
            settings: settings.into(),
            failover: FailoverSpec {
                mode: needs.failover_in_replication(),
                ..FailoverSpec::default()
            },
            ..ReplicationSpec::default()
        }),
        Mode::Sentinel => Spec::Sentinel(SentinelSpec {
            replicas,
            nodes,
            master_name: needs.name.clone(),
            quorum: Some(as_u16(sentinels.len() / 2 + 1)),
            sentinels,
            down_after_ms: Some(needs.assume.down_after_ms as u32),
            failover_timeout_ms: Some(60_000),
            parallel_syncs: Some(1),
            credentials,
            settings: settings.into(),
            ..SentinelSpec::default()
        }),
        Mode::Cluster => Spec::Cluster(ClusterSpec {
            shards: as_u16(choice.shards),
            replicas_per_shard: replicas,
            nodes,
            credentials,
            settings: settings.into(),
            ..ClusterSpec::default()
        }),
    }
}

fn as_u16(count: usize) -> u16 {
    u16::try_from(count).unwrap_or(u16::MAX)
}

fn encrypted(mut spec: Spec) -> Spec {
    let tls = Some(TlsSpec::default());
    match &mut spec {
        Spec::Cluster(s) => s.tls = tls,
        Spec::Replication(s) => s.tls = tls,
        Spec::Sentinel(s) => s.tls = tls,
    }
    spec
}

/// Rewrites the pointers of spec errors so that they refer to fields of the advice request.
fn of_request_fields(refusal: Refusal) -> Refusal {
    let of_request = |error: FieldError| {
        let pointer = error.pointer.strip_prefix("/spec").unwrap_or(&error.pointer);
        let pointer = if pointer.starts_with("/nodes") || pointer.starts_with("/sentinels") {
            pointer.to_owned()
        } else {
            "/node_count".to_owned()
        };
        FieldError::new(pointer, error.detail)
    };
    match refusal {
        Refusal::Invalid(errors) => Refusal::Invalid(errors.into_iter().map(of_request).collect()),
        other => other,
    }
}

/// The settings that go into the spec. All others appear only in the configuration files.
fn settings(needs: &Needs, choice: &Choice, sizing: &Sizing) -> BTreeMap<String, String> {
    let assume = &needs.assume;
    let backlog = sizing.figures.iter().find(|f| f.name == "repl_backlog").map_or(0.0, |f| f.value);
    let mut settings = vec![
        ("maxmemory", format!("{}mb", sizing.maxmemory_mb)),
        ("maxmemory-policy", assume.eviction.clone()),
        ("repl-backlog-size", format!("{backlog:.0}mb")),
        ("appendonly", if assume.persistence { "yes" } else { "no" }.to_owned()),
    ];
    if !assume.persistence {
        settings.push(("save", String::new()));
    }
    if choice.mode == Mode::Cluster {
        settings.push(("cluster-node-timeout", format!("{:.0}", assume.node_timeout_ms)));
    } else {
        let least = if choice.replicas > 1 { "1" } else { "0" };
        settings.push(("min-replicas-to-write", least.to_owned()));
        settings.push(("min-replicas-max-lag", "10".to_owned()));
    }
    settings.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Data nodes and Sentinels with example addresses, spread over the zones.
fn example_nodes(needs: &Needs, choice: &Choice, count: usize) -> (Vec<NodeSpec>, Vec<NodeSpec>) {
    let zones = &needs.zones;
    // How many hosts each zone has by now.
    let mut hosts = vec![0usize; zones.len()];
    let mut next_host = |i: usize| -> (String, String) {
        let zone = i % zones.len().max(1);
        let n = hosts.get_mut(zone).map_or(0, |n| {
            *n += 1;
            *n - 1
        });
        (example_host(zone, n), zones.get(zone).cloned().unwrap_or_default())
    };
    let node = |(host, zone): (String, String), port: u16| -> Option<NodeSpec> {
        Some(NodeSpec { address: format!("{host}:{port}").parse().ok()?, zone, host: None })
    };
    let nodes: Vec<NodeSpec> = (0..count).filter_map(|i| node(next_host(i), DATA_PORT)).collect();
    if choice.mode != Mode::Sentinel {
        return (nodes, vec![]);
    }
    if let Some(given) = &needs.sentinels {
        return (nodes, given.clone());
    }
    let sentinel = |i: usize| match nodes.get(i).filter(|_| !choice.sentinels_apart) {
        Some(beside) => {
            node((beside.address.host().to_owned(), beside.zone.clone()), SENTINEL_PORT)
        }
        None => node(next_host(i), SENTINEL_PORT),
    };
    let sentinels: Vec<_> = (0..choice.sentinels).map(sentinel).collect();
    (nodes.clone(), sentinels.into_iter().flatten().collect())
}

/// The `n`-th host of a zone.
fn example_host(zone: usize, n: usize) -> String {
    if n < 200 {
        format!("10.0.{}.{}", zone + 1, 11 + n)
    } else {
        format!("10.{}.{}.{}", zone + 1, n / 200, 11 + n % 200)
    }
}

/// The given Sentinels, or new ones on the data nodes' machines, assigned round-robin by zone.
fn sentinels_beside(needs: &Needs, choice: &mut Choice, nodes: &[NodeSpec]) -> Vec<NodeSpec> {
    if choice.mode != Mode::Sentinel {
        return vec![];
    }
    if let Some(given) = &needs.sentinels {
        return given.clone();
    }
    let mut by_zone: BTreeMap<&str, Vec<&NodeSpec>> = BTreeMap::new();
    let mut machines = BTreeSet::new();
    for node in nodes {
        if machines.insert(node.machine()) {
            by_zone.entry(&node.zone).or_default().push(node);
        }
    }
    let mut found = Vec::new();
    let longest = by_zone.values().map(Vec::len).max().unwrap_or(0);
    for round in 0..longest {
        found.extend(by_zone.values().filter_map(|zone| zone.get(round).copied()));
    }
    if found.len() < choice.sentinels {
        choice.warnings.add(
            "few_machines",
            Severity::Critical,
            format!(
                "{} Sentinels need as many machines, and the nodes are on {}: give `sentinels` on others",
                choice.sentinels,
                found.len()
            ),
        );
    }
    // Machines may share an address, as containers of one host do.
    let mut taken: BTreeSet<Address> = nodes.iter().map(|n| n.address.clone()).collect();
    let beside = |node: &NodeSpec| {
        let ports = (SENTINEL_PORT..SENTINEL_PORT + 1000).filter_map(|port| {
            let host = node.address.to_string();
            let host = host.rsplit_once(':')?.0;
            format!("{host}:{port}").parse::<Address>().ok()
        });
        let address = ports.into_iter().find(|a| !taken.contains(a))?;
        taken.insert(address.clone());
        Some(NodeSpec { address, zone: node.zone.clone(), host: node.host.clone() })
    };
    let found: Vec<NodeSpec> =
        found.into_iter().take(choice.sentinels).filter_map(beside).collect();
    choice.sentinels = found.len();
    found
}
