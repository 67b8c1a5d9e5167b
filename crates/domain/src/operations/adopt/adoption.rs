//! The request and result of an adoption, common to all modes.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::text::with_commas;
use crate::model::{
    Address, CredentialNames, FieldError, Layout, NodeSpec, Refusal, Spec, TopologyId,
    UNKNOWN_ZONE, Warning,
};
use crate::observed::announcements::is_own_replica;
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::nodes::refused_writes::RefusedWrites;
use crate::observed::replicas::candidates::barring_setting;
use crate::observed::{Observation, ShardState};
use crate::operations::node_fitness::{mixed_versions, too_old};
use crate::operations::operation::refuse;

#[derive(Debug, Clone, Copy)]
pub struct Request<'a> {
    pub topology: TopologyId,
    /// Nodes of the deployment; one reachable seed is enough to discover the rest.
    pub seeds: &'a [Address],
    pub zones: &'a BTreeMap<Address, String>,
    pub credentials: &'a CredentialNames,
}

/// A deployment as a topology.
#[derive(Debug, Clone, PartialEq)]
pub struct Adoption {
    pub spec: Spec,
    pub layout: Layout,
    /// The first seed that answered.
    pub seed: Address,
    pub warnings: Vec<Warning>,
}

/// The zone of each node, keyed by its address in the spec.
#[derive(Debug)]
pub struct NodeZones<'a>(BTreeMap<Address, &'a String>);

impl NodeZones<'_> {
    #[must_use]
    pub fn node(&self, address: &Address) -> NodeSpec {
        let zone = self.0.get(address).map_or(UNKNOWN_ZONE, |zone| zone.as_str()).to_owned();
        NodeSpec { address: address.clone(), zone, host: None }
    }
}

impl<'a> Request<'a> {
    /// The zones of the discovered nodes. The request may name a node by any of its addresses;
    /// `called` maps that to the address in the spec. Seeds and zone entries from other deployments
    /// are refused.
    pub fn zones(
        &self,
        seed: &Address,
        nodes: &BTreeSet<&Address>,
        called: &dyn Fn(&Address) -> Address,
        seen: &Observation,
    ) -> Result<NodeZones<'a>, Refusal> {
        let mut errors = Vec::new();
        for (i, other) in self.seeds.iter().enumerate() {
            // An unreachable seed may belong to any deployment; it is left out with a warning.
            if seen.report(other).is_some() && !nodes.contains(&called(other)) {
                let follows = seen.report(other).and_then(|r| r.replication.primary.as_ref());
                let is_in_cluster = seen.report(other).is_some_and(|r| r.cluster_enabled);
                let why = match (other == seed, follows) {
                    (true, _) => format!(
                        "{other} is not among the nodes that it leads to. If a failover is under way, ask again. If nodes have new addresses, first have them follow the one with the newest data (REPLICAOF, then CONFIG REWRITE on all), and name only that one"
                    ),
                    (false, Some(primary)) if !is_in_cluster => format!(
                        "{other} follows {primary}, which is not of one deployment with {seed}: leave it out. If it belongs here, have it follow the primary first (REPLICAOF, then CONFIG REWRITE), which replaces its data"
                    ),
                    (false, _) if is_in_cluster => format!(
                        "{other} is not of one deployment with {seed}: name seeds of one. If it belongs to that cluster, compare their slots before you introduce it (CLUSTER MEET), since one of two nodes that claim a slot drops its keys of it. A node gives up a claim and keeps its keys with CLUSTER DELSLOTS"
                    ),
                    (false, _) => format!(
                        "{other} is not of one deployment with {seed}: name seeds of one. If it was promoted by hand and both take writes, decide whose data is to stay, have the other one follow that node (REPLICAOF, then CONFIG REWRITE), and ask again"
                    ),
                };
                errors.push(FieldError::new(format!("/seeds/{i}"), why));
            }
        }
        let mut zones = BTreeMap::new();
        for (named, zone) in self.zones {
            let node = called(named);
            if nodes.contains(&node) {
                zones.insert(node, zone);
            } else {
                let why = format!(
                    "{named} is no node of this deployment, whose nodes are {}: correct the address, or leave it out",
                    with_commas(nodes)
                );
                errors.push(FieldError::new(format!("/zones/{named}"), why));
            }
        }
        refuse(errors, Refusal::Invalid)?;
        Ok(NodeZones(zones))
    }

    /// Validates the spec and builds the adoption. `told` are the mode-specific warnings.
    pub fn adopted(
        &self,
        seed: &Address,
        spec: Spec,
        layout: Layout,
        told: Vec<Warning>,
        seen: &Observation,
    ) -> Result<Adoption, Refusal> {
        let wrong = spec.validate().into_iter().map(|e| FieldError::new("/seeds", e.detail));
        refuse(wrong.collect(), Refusal::Invalid)?;
        let nodes = || spec.nodes().iter().chain(spec.sentinels());
        let mut warnings = Vec::new();
        let zoneless = nodes().filter(|n| n.zone == UNKNOWN_ZONE).map(|n| &n.address);
        let zoneless: Vec<&Address> = zoneless.collect();
        if !zoneless.is_empty() {
            warnings.push(Warning::new(
                "zone_unknown",
                format!(
                    "no zone was given for {}, which got the zone `{UNKNOWN_ZONE}`: what is said of the loss of a zone does not count there",
                    with_commas(zoneless)
                ),
            ));
        }
        for silent in self.seeds.iter().filter(|seed| seen.report(seed).is_none()) {
            if !nodes().any(|n| n.address == *silent) {
                warnings.push(Warning::new(
                    "seed_unknown",
                    format!("the seed {silent} does not answer, and no node of the deployment knows it: it was left out"),
                ));
            }
        }
        warnings.extend(told);
        let other_login = |node: &&NodeSpec| {
            let report = seen.report(&node.address);
            report.and_then(|r| r.replication_login_as_wanted) == Some(false)
        };
        let other_login = spec.nodes().iter().filter(other_login).map(|n| &n.address);
        let other_login: Vec<&Address> = other_login.collect();
        if !other_login.is_empty() {
            warnings.push(Warning::new(
                "replication_login_differs",
                format!(
                    "the replication login of {} differs from credentials.replication: a repair would set it",
                    with_commas(other_login)
                ),
            ));
        }
        let shards = ShardState::all(&layout, seen);
        warnings.extend(shards.iter().flat_map(|shard| present_faults(shard, seen)));
        warnings.extend(mixed_versions(spec.nodes(), seen));
        // Emergencies leave such a file as it is, until somebody has accepted the risk.
        let risk = nodes().find_map(|node| rewrite_risk(&node.address, seen));
        warnings.extend(risk.map(|why| Warning::new("rewrite_needs_consent", why)));
        warnings.extend(cluster_id_twice(seen));
        let old = nodes().filter_map(|n| Some((&n.address, too_old(&n.address, seen)?)));
        warnings.extend(old.map(|(node, why)| {
            let message = format!("{node} {why}; until then the version lets Reeve only watch");
            Warning::new("old_version", message)
        }));
        Ok(Adoption { spec, layout, seed: seed.clone(), warnings })
    }
}

/// Warns of a shard that refuses writes or soon will, or has no replica that may take over. Findings
/// say so too, but only after some seconds.
fn present_faults(shard: &ShardState, seen: &Observation) -> Vec<Warning> {
    let Some(primary) = shard.primary.settled() else { return vec![] };
    let Some(report) = seen.report(primary) else { return vec![] };
    let mut warnings = Vec::new();
    if let Some(RefusedWrites { error, why }) = RefusedWrites::by(report) {
        let mut why = format!("{primary} refuses writes ({error}), {why}");
        if error == "NOREPLICAS" {
            why += ". Replicas that are not connected are found only if they are named as seeds";
        }
        warnings.push(Warning::new("writes_refused", why));
    }
    if barring_setting(shard.shard.members.iter(), seen).is_some() {
        let why =
            format!("the replicas of {primary} that answer are configured never to take over");
        warnings.push(Warning::new("no_eligible_replica", why));
    }
    if seen.is_watched() && is_own_replica(primary, report) {
        let why = format!(
            "a replica announces the address of its primary {primary}, so that Sentinels will have that follow itself: correct its `replica-announce-ip` or `replica-announce-port`"
        );
        warnings.push(Warning::new("odd_announcement", why));
    }
    warnings
}

/// Two processes with one cluster id: one was started from a copy of the other's `nodes.conf`.
fn cluster_id_twice(seen: &Observation) -> Option<Warning> {
    let mut ids = BTreeMap::new();
    for node in seen.nodes.keys() {
        let (Some(report), Some(view)) = (seen.report(node), seen.view(node)) else { continue };
        let (other, run_id) = ids.entry(&view.my_id).or_insert((node, &report.run_id));
        if **run_id != report.run_id {
            return Some(Warning::new(
                "cluster_id_twice",
                format!(
                    "{other} and {node} have the same cluster id, since one was started from a copy of the other's nodes.conf: the others take them for one node. Stop the copy, delete its nodes.conf and start it again"
                ),
            ));
        }
    }
    None
}
