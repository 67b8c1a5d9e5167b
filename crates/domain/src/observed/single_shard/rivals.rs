//! Split brain outside of clusters: several members take writes at the same time.

use super::claimants::{claimants, has_data};
use super::former_primaries::{deposition, is_emptied, outlasts_emptied_successor};
use super::replaced_by_sentinels::continuing_successor;
use crate::model::node::Address;
use crate::model::topology::Shard;
use crate::observed::marks::{MarkKind, PausedMark};
use crate::observed::nodes::refused_writes::lacks_replicas;
use crate::observed::observation::Observation;
use crate::observed::replicas::divergence::may_be_writes;
use crate::observed::report::History;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The nodes that accept writes for one shard at the same time; empty if fewer than two do.
#[must_use]
pub fn rivals(shard: &Shard, seen: &Observation) -> Vec<RivalPrimary> {
    let claimants = claimants(shard, seen);
    // A successor without keys competes with the last copy. While it is marked as emptied, that is reported instead.
    let is_outlasted = |node: &Address| {
        !is_emptied(node, seen)
            && claimants.iter().any(|other| outlasts_emptied_successor(other, seen))
    };
    let counts = |node: &&&Address| {
        (has_data(node, shard, seen) || deposition(node, seen).is_some() || is_outlasted(node))
            && !writes_are_held(node, seen)
            && !is_paused_for_successor(node, seen)
            && !is_fenced_for_successor(node, seen)
    };
    let rivals = claimants.iter().filter(counts).filter_map(|node| RivalPrimary::of(node, seen));
    let rivals: Vec<RivalPrimary> = rivals.collect();
    if rivals.len() > 1 { rivals } else { vec![] }
}

/// One of several nodes that take writes for the same shard, and what it has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RivalPrimary {
    pub node: Address,
    pub run_id: String,
    pub replid: String,
    pub before: Option<History>,
    pub offset: u64,
    pub keys: u64,
    pub connected_clients: u64,
    /// The writes of its process, if they were counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub writes: Option<u64>,
}

impl fmt::Display for RivalPrimary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} at offset {} of {} with {} keys and {} clients",
            self.node, self.offset, self.replid, self.keys, self.connected_clients
        )
    }
}

impl RivalPrimary {
    fn of(node: &Address, seen: &Observation) -> Option<Self> {
        let report = seen.report(node)?;
        Some(Self {
            node: node.clone(),
            run_id: report.run_id.clone(),
            replid: report.replication.replid.clone(),
            before: report.replication.before.clone(),
            offset: report.replication.offset,
            keys: report.keys,
            connected_clients: report.connected_clients,
            writes: report.statistics.counted_writes(),
        })
    }

    /// Whether it is known to have taken no write since `other` took its place.
    #[must_use]
    pub fn was_idle_beside(&self, other: &Self) -> bool {
        let fork = other.before.as_ref().filter(|fork| fork.replid == self.replid);
        let own_bytes = fork.map(|fork| self.offset.saturating_add(1).saturating_sub(fork.offset));
        let is_successor = self.before.as_ref().is_some_and(|fork| fork.replid == other.replid);
        let are_pings =
            |bytes: u64| !may_be_writes(bytes) && (bytes == 0 || self.keys <= other.keys);
        own_bytes.map_or(self.writes == Some(0) && !is_successor, are_pings)
    }
}

/// Whether a primary that the Sentinels have replaced refuses writes, and only waits for its demotion.
fn is_fenced_for_successor(node: &Address, seen: &Observation) -> bool {
    seen.report(node).and_then(lacks_replicas).is_some()
        && continuing_successor(node, seen).is_some()
}

/// Whether Reeve has paused writes on this node.
fn writes_are_held(node: &Address, seen: &Observation) -> bool {
    let Some(own) = seen.report(node) else { return false };
    let lasts = |pause: &PausedMark| pause.until > own.observed_at && pause.is_for(&own.run_id);
    seen.marks_on(node).any(|mark| matches!(&mark.what, MarkKind::Paused(pause) if lasts(pause)))
}

/// Whether somebody has paused writes on a primary while Sentinels replace it, as the stop hooks of Helm charts do so as to
/// lose none.
#[must_use]
pub fn is_paused_for_successor(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|own| {
        own.statistics.held_clients > 0
            && seen.hears_sentinel()
            && seen.reports().any(|(_, other)| other.serves() && other.continues(own))
    })
}
