//! Adopts a running cluster, discovered from any one of its nodes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::adoption::{Adoption, Request};
use super::membership::Membership;
use super::owners::{Owner, Parts};
use super::restored_shards::refuse_restored_shards;
use super::warnings::{Facts, warnings};
use crate::model::{
    Address, ClusterNodeId, ClusterSpec, MAX_NODES, Refusal, Shard, ShardId, SlotSet, Spec,
    TopologyId,
};
use crate::observed::Observation;
use crate::operations::layouts::{Row, layout_of, reshaped};
use crate::operations::operation::{invalid, invalid_field};

const SEEDS: &str = "/seeds";

/// Adopts the cluster of a reachable seed.
pub fn adopt(
    request: &Request,
    seed: &Address,
    id: &ClusterNodeId,
    seen: &Observation,
) -> Result<Adoption, Refusal> {
    let membership = Membership::around(id, seen);
    let parts = Parts::of(&membership.known_nodes);
    refuse_restored_shards(request.seeds, seen)?;
    refuse_unsupported_cluster(seed, &membership, &parts)?;
    let called = |named: &Address| {
        let id = seen.view(named).map(|v| &v.my_id);
        let known_node =
            membership.known_nodes.iter().find(|p| p.address == named || Some(p.id) == id);
        known_node.map_or(named, |known_node| known_node.address).clone()
    };
    let all: BTreeSet<&Address> = membership.known_nodes.iter().map(|p| p.address).collect();
    let zones = request.zones(seed, &all, &called, seen)?;
    let (rows, given) = shards(request.topology, &parts.owners);
    let members: Vec<&Address> = rows.iter().flat_map(|(shard, _)| &shard.members).collect();
    let placed: BTreeSet<&Address> = members.iter().copied().collect();
    let nodes = members.into_iter().chain(all.difference(&placed).copied());
    let bare = ClusterSpec {
        nodes: nodes.map(|a| zones.node(a)).collect(),
        credentials: request.credentials.clone(),
        ..ClusterSpec::default()
    };
    let facts =
        Facts { membership: &membership, parts: &parts, shards: &rows, given: &given, seen };
    let told = warnings(&facts);
    let spec = reshaped(Spec::Cluster(bare), &rows);
    let layout = layout_of(&spec, rows, SEEDS).map_err(invalid_field)?;
    request.adopted(seed, spec, layout, told, seen)
}

/// Clusters that a topology cannot describe.
fn refuse_unsupported_cluster(
    seed: &Address,
    membership: &Membership,
    parts: &Parts,
) -> Result<(), Refusal> {
    if membership.known_nodes.len() > MAX_NODES {
        return Err(too_many());
    }
    let unowned =
        parts.owners.iter().fold(SlotSet::all(), |left, owner| left.difference(&owner.slots));
    match (parts.owners.len(), membership.outsiders.first()) {
        (0, Some(outsider)) => {
            let why = format!(
                "{seed} knows {} nodes of which none knows it, such as {outsider}: name one of those as seed",
                membership.outsiders.len()
            );
            Err(invalid(SEEDS, why))
        }
        (0, None) => {
            let why = format!(
                "no node of the cluster of {seed} serves slots, so there is nothing to adopt: create a topology on its nodes instead"
            );
            Err(invalid(SEEDS, why))
        }
        (n @ 1..3, _) if !membership.nameless.is_empty() => Err(Refusal::Unsupported(format!(
            "only {n} of the primaries of the cluster of {seed} can be found, and a topology has at least 3 shards. If `CLUSTER NODES` shows one as `noaddr`, it was restarted without its files: copy them, start it with them, and adopt again. Only if they are gone for good, send CLUSTER FAILOVER FORCE to its replica, which may have synced from the empty node by now (see its DBSIZE)"
        ))),
        (n @ 1..3, _) if !unowned.is_empty() => Err(Refusal::Unsupported(format!(
            "slots {} of the cluster of {seed} belong to nobody, and it has {} with slots, where a topology has at least 3 shards. Start the nodes that had those slots; if they run from snapshots, name them all as seeds. Only if their data is gone for good or they had none, add empty primaries (CLUSTER MEET), give them the slots (CLUSTER ADDSLOTS), and adopt again: a node that joins later drops its keys of those slots",
            unowned.abridged(),
            if n == 1 { "one primary" } else { "two primaries" }
        ))),
        (n @ 1..3, _) => Err(Refusal::Unsupported(format!(
            "the cluster of {seed} has {n} primaries with slots; a topology has at least 3 shards, since fewer cannot elect a primary. Add primaries, give them slots (redis-cli --cluster add-node, then rebalance with --cluster-use-empty-masters), and adopt again"
        ))),
        _ => Ok(()),
    }
}

pub fn too_many() -> Refusal {
    let why = format!("the cluster has more than {MAX_NODES} nodes, the most that a topology has");
    invalid(SEEDS, why)
}

/// Makes a shard of each owner and its replicas. Unassigned slots go to the reachable owner of the
/// nearest lower slot, and are also returned by shard index.
fn shards(topology: TopologyId, owners: &[Owner]) -> (Vec<Row>, BTreeMap<usize, SlotSet>) {
    let row = |(i, owner): (usize, &Owner)| {
        let index = u16::try_from(i).unwrap_or(u16::MAX);
        let others = owner.others.iter().copied().filter(|a| *a != owner.node);
        let shard = Shard {
            id: ShardId::derive(topology, u32::from(index)),
            index,
            members: [owner.node].into_iter().chain(others).cloned().collect(),
        };
        (shard, owner.slots.clone())
    };
    let mut rows: Vec<Row> = owners.iter().enumerate().map(row).collect();
    let served = owners.iter().fold(SlotSet::empty(), |all, o| all.union(&o.slots));
    let nobody_answers = !owners.iter().any(|o| o.answers);
    let mut given: BTreeMap<usize, SlotSet> = BTreeMap::new();
    for range in served.complement().ranges() {
        let before = |owner: &Owner| {
            let ends = owner.slots.ranges().iter().map(|r| r.last());
            ends.filter(|last| *last < range.first()).max()
        };
        let able = owners.iter().enumerate().filter(|(_, o)| o.answers || nobody_answers);
        if let Some((i, _)) = able.max_by_key(|(i, o)| (before(o), Reverse(*i))) {
            let slots = given.entry(i).or_default();
            *slots = slots.union(&[*range].into_iter().collect());
        }
    }
    for (i, slots) in &given {
        if let Some((_, served)) = rows.get_mut(*i) {
            *served = served.union(slots);
        }
    }
    (rows, given)
}
