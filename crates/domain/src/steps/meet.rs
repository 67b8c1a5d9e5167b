//! Introduces one node to others. The planner has each node meet all that come after it, so that none has
//! to wait for gossip to hear of another.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, not_yet, seen_in_cluster};
use super::command::{Command, Verb};
use crate::losses::PlannedLoss;
use crate::model::{Address, Hazard};
use crate::observed::{ClusterView, NodeTable, Observation, Peer};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meet {
    pub node: Address,
    pub others: Vec<Address>,
    /// Members that run alone with keys that their shard's primary may lack, and drop them when they join.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discards: Vec<Address>,
    /// Members that claim slots of another shard's node, and drop their keys of those when they join. Each comes with
    /// the commands that prevent that.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub lost_claims: BTreeMap<Address, String>,
}

impl Meet {
    #[must_use]
    pub fn new(node: &Address, others: Vec<Address>) -> Self {
        Self { node: node.clone(), others, discards: vec![], lost_claims: BTreeMap::new() }
    }

    /// The `others` that the node does not yet know by their current id and address.
    fn strangers<'a>(&'a self, view: &ClusterView, seen: &'a Observation) -> Vec<&'a Address> {
        // A node that was not seen is recognised by its address, as the others show it.
        let at = |a: &Address| {
            let peers = view.peers.values().filter(|p| !p.handshake);
            peers.filter_map(|p| p.address.as_ref()).any(|there| there == a)
        };
        let unknown =
            |a: &&Address| !seen.view(a).map_or_else(|| at(a), |v| view.finds(&v.my_id, a));
        self.others.iter().filter(unknown).collect()
    }

    /// The nodes of this step and all that share a cluster with any of them, such as leavers:
    /// gossip introduces them all to each other.
    fn acquainted(&self, world: &Observation) -> BTreeSet<Address> {
        let parties: BTreeSet<&Address> = self.others.iter().chain([&self.node]).collect();
        let views: Vec<&ClusterView> = parties.iter().filter_map(|node| world.view(node)).collect();
        let beside = |node: &&Address| {
            let know_each_other = |a: &ClusterView, b: &ClusterView| {
                a.peers.contains_key(&b.my_id) && b.peers.contains_key(&a.my_id)
            };
            world.view(node).is_some_and(|view| views.iter().any(|v| know_each_other(v, view)))
        };
        world.nodes.keys().filter(|node| parties.contains(node) || beside(node)).cloned().collect()
    }
}

/// A `CLUSTER MEET`, which also announces the sender's role to the other node.
pub(super) fn command(node: &Address, other: &Address, seen: &Observation) -> Command {
    let bus_port = seen.view(other).and_then(|view| view.me()?.bus_port);
    let bus_port = bus_port.filter(|port| Some(*port) != other.default_bus_port());
    Command::new(node, Verb::Meet(other.clone(), bus_port))
}

impl Action for Meet {
    fn title(&self) -> String {
        match self.others.as_slice() {
            [one] => format!("Introduce {} to {one}", self.node),
            several => format!("Introduce {} to {} other nodes", self.node, several.len()),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let hazard = |node| PlannedLoss::JoinWithoutIdentity { node }.hazard(self.key());
        let of_claim = |(node, commands): (&Address, &String)| {
            PlannedLoss::JoinWithLostClaim { node, commands }.hazard(self.key())
        };
        let others = self.lost_claims.iter().filter(|(node, _)| !self.discards.contains(node));
        self.discards.iter().map(hazard).chain(others.map(of_claim)).collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        let (_, view) = seen_in_cluster(&self.node, seen)?;
        let strangers = self.strangers(view, seen);
        let silent: Vec<_> =
            strangers.iter().filter(|a| seen.view(a).is_none()).map(|a| (*a).clone()).collect();
        if strangers.is_empty() {
            Ok(Readiness::Done)
        } else if !silent.is_empty() {
            Err(Obstacle::Waiting(Wait::for_nodes(silent, seen)))
        } else if view.shaking_hands() {
            // A handshake that fails is dropped after the node timeout; then MEET goes out again.
            let why = format!("{} shakes hands with {} nodes", self.node, strangers.len());
            not_yet(&self.node, why)
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn change(&self, world: &mut Observation) {
        // An earlier step of this round has already introduced all nodes.
        if world.view(&self.node).is_some_and(|view| self.strangers(view, world).is_empty()) {
            return;
        }
        let all = self.acquainted(world);
        let told = all.iter().filter_map(|node| world.view(node));
        let told = told.filter_map(|view| Some((view.my_id.clone(), view.me()?.clone())));
        let told: NodeTable<Peer> = told.collect();
        let introduced = |peers: &mut NodeTable<Peer>| {
            let known = std::mem::replace(peers, told.clone());
            for (id, peer) in known.iter().filter(|(id, _)| !told.contains_key(id)) {
                peers.insert(id.clone(), peer.clone());
            }
        };
        world.change_tables(|node| all.contains(node), introduced);
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let Some(view) = seen.view(&self.node) else { return vec![] };
        let strangers = self.strangers(view, seen).into_iter();
        strangers.map(|other| command(&self.node, other, seen)).collect()
    }
}
