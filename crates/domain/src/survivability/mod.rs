//! What a topology survives, found by simulating the loss of every node, host, zone and pair of
//! nodes.
//!
//! A shard that loses its primary recovers once a replica is promoted. Who promotes it depends on
//! the mode ([`Electors`]). A cluster needs votes from a majority of *all* primaries that own
//! slots, counting failed ones in the total (the Redis Cluster specification, "Replica election and
//! promotion"); a shard without slots has no vote and nothing to lose. Sentinels need a majority of
//! *all* Sentinels, or the quorum if that is higher: the quorum alone declares the primary down but
//! does not authorise a failover (`sentinelGetLeader`). In replication mode the nodes promote no
//! replica, but Reeve does with `failover.mode: auto`.

mod damage;
mod deployment;
mod explanation;
mod failure;
mod impact;
#[cfg(test)]
mod tests;
mod unknown_names;
mod what_if;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::damage::Prepared;
use self::impact::impact;

pub use self::deployment::{DeployedNode, DeployedShard, Deployment, Electors, deployment};
pub use self::failure::Failure;
pub use self::impact::{Impact, Outcome, impact_of};
pub use self::unknown_names::unknown_names;
pub use self::what_if::{Promoted, Survivor, WhatIfOutcome, what_if_outcome};

/// What a topology survives.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Survivability {
    pub survives: Survives,
    pub node_pairs: NodePairs,
    /// One for each node, then each host, then each zone.
    pub losses: Vec<Impact>,
}

/// Whether every loss of a kind ends `intact` or in a `failover`. None does while a primary does not answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Survives {
    pub any_node: bool,
    pub any_host: bool,
    pub any_zone: bool,
}

/// How many of all pairs of nodes may be lost at the same time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodePairs {
    pub total: usize,
    pub survived: usize,
}

/// Tries every failure.
#[must_use]
pub fn survivability(deployment: &Deployment) -> Survivability {
    let prepared = Prepared::new(deployment);
    let nodes: Vec<Impact> = (0..prepared.nodes.len())
        .map(|i| {
            let nodes = vec![prepared.nodes[i].node.address.clone()];
            impact(&prepared, Failure { nodes, ..Failure::default() }, &[i])
        })
        .collect();
    let hosts: Vec<Impact> = prepared
        .domains(|node| &node.host)
        .into_iter()
        .map(|(host, at)| {
            impact(&prepared, Failure { hosts: vec![host.clone()], ..Failure::default() }, &at)
        })
        .collect();
    let zones: Vec<Impact> = prepared
        .domains(|node| &node.zone)
        .into_iter()
        .map(|(zone, at)| {
            impact(&prepared, Failure { zones: vec![zone.clone()], ..Failure::default() }, &at)
        })
        .collect();
    let is_up = prepared.down_already().is_empty();
    let all = |impacts: &[Impact]| is_up && impacts.iter().all(|impact| impact.outcome.survived());
    let pairs = node_pairs(&prepared);
    Survivability {
        survives: Survives { any_node: all(&nodes), any_host: all(&hosts), any_zone: all(&zones) },
        node_pairs: if is_up { pairs } else { NodePairs { survived: 0, ..pairs } },
        losses: [nodes, hosts, zones].concat(),
    }
}

fn node_pairs(prepared: &Prepared) -> NodePairs {
    let mut pairs = NodePairs { total: 0, survived: 0 };
    for (i, a) in prepared.nodes.iter().enumerate() {
        for b in &prepared.nodes[i + 1..] {
            pairs.total += 1;
            pairs.survived += usize::from(prepared.survives_pair(a, b));
        }
    }
    pairs
}
