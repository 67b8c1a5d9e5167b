//! A simulated failure in detail: its outcome, which replicas would be promoted, and the remaining
//! memory.

use std::cmp::Reverse;

use serde::Serialize;
use utoipa::ToSchema;

use super::deployment::{DeployedNode, Deployment};
use super::failure::Failure;
use super::impact::{Impact, impact_of};
use crate::model::{Address, ShardId};
use crate::observed::{Memory, Observation};

/// What one imagined failure does, and what is left.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct WhatIfOutcome {
    #[serde(flatten)]
    pub loss: Impact,
    /// One for each shard that loses its primary and gets another by itself.
    pub promoted: Vec<Promoted>,
    /// The data nodes that are left, shard by shard.
    pub survivors: Vec<Survivor>,
    pub memory: MemoryLeft,
}

/// Who takes over in a shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Promoted {
    pub shard: ShardId,
    /// The replicas that are left, the likeliest first: by `replica-priority` outside of clusters, then
    /// the one with most of the data, as far as that was seen.
    pub candidates: Vec<Address>,
}

/// A data node that is left. Its memory is null where the node was not seen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Survivor {
    pub address: Address,
    pub shard: ShardId,
    pub used_bytes: Option<u64>,
    /// Null also where no limit is set.
    pub maxmemory_bytes: Option<u64>,
}

/// The memory of the survivors together, as far as it was seen.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ToSchema)]
pub struct MemoryLeft {
    pub used_bytes: u64,
    /// Null unless all of them have a limit.
    pub maxmemory_bytes: Option<u64>,
    /// Survivors whose limit is below what their shard's primary held: what does not fit is evicted
    /// or refused once they serve.
    pub short: Vec<Address>,
}

/// Simulates a failure.
#[must_use]
pub fn what_if_outcome(
    deployment: &Deployment,
    seen: &Observation,
    failure: &Failure,
) -> WhatIfOutcome {
    let loss = impact_of(deployment, failure);
    let lost = failure.sets();
    let memory = |node: &Address| seen.report(node).map(|r| &r.memory);
    let limit = |m: Option<&Memory>| m.map(|m| m.max_bytes).filter(|bytes| *bytes > 0);
    // Outside of clusters the lowest `replica-priority` wins, and the offset decides among equals.
    let rank = |node: &&DeployedNode| {
        let report = seen.report(&node.address)?;
        let priority = report.replication.priority.filter(|_| !report.cluster_enabled);
        Some((Reverse(priority), report.replication.offset))
    };
    let (mut promoted, mut survivors, mut short) = (vec![], vec![], vec![]);
    for shard in &deployment.shards {
        let mut left: Vec<&DeployedNode> =
            shard.members.iter().filter(|m| !lost.includes(m)).collect();
        left.sort_by_key(|node| Reverse(rank(node)));
        let primary = shard.known_primary();
        let loses_primary = match primary {
            Some(primary) => left.iter().all(|m| m.address != *primary),
            None => left.len() < shard.members.len(),
        };
        let served = !loss.shards_lost.contains(&shard.id);
        if loses_primary && served && !left.is_empty() {
            let candidates = left.iter().map(|node| node.address.clone());
            let candidates = candidates.filter(|node| !shard.barred.contains(node)).collect();
            promoted.push(Promoted { shard: shard.id, candidates });
        }
        let held = primary.and_then(memory).map(|m| m.used_bytes);
        for node in left {
            let memory = memory(&node.address);
            if matches!((limit(memory), held), (Some(limit), Some(held)) if limit < held) {
                short.push(node.address.clone());
            }
            survivors.push(Survivor {
                address: node.address.clone(),
                shard: shard.id,
                used_bytes: memory.map(|m| m.used_bytes),
                maxmemory_bytes: limit(memory),
            });
        }
    }
    let memory = MemoryLeft {
        used_bytes: survivors.iter().filter_map(|s| s.used_bytes).sum(),
        maxmemory_bytes: survivors.iter().map(|s| s.maxmemory_bytes).sum(),
        short,
    };
    WhatIfOutcome { loss, promoted, survivors, memory }
}
