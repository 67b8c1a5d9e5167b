//! How a failure ends.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::damage::Prepared;
use super::deployment::Deployment;
use super::explanation::explain;
use super::failure::Failure;
use crate::model::ShardId;

/// What one failure does.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = Loss)]
pub struct Impact {
    pub lost: Failure,
    pub outcome: Outcome,
    /// The shards that nobody serves afterwards.
    pub shards_lost: Vec<ShardId>,
    pub slots_lost: usize,
    /// Who can vote for a new primary and is left: primaries with slots, or Sentinels. In
    /// replication mode nobody votes.
    pub voters_left: usize,
    /// How many of them a promotion takes.
    pub voters_needed: usize,
    pub why: String,
}

/// How a failure ends, the best first. The worst that holds is told: `data_unavailable` comes
/// before `no_quorum`, because a promotion can be made by hand (a `failover` with method `force` or
/// `takeover`), while a shard without members can only be restored; and that before `writes_refused`,
/// because there reads are served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// No primary is lost.
    Intact,
    /// Every primary that is lost has a replica left, and enough voters to promote it.
    Failover,
    /// Every shard has or gets a primary, but one has fewer replicas left than
    /// `min-replicas-to-write` asks for, so it takes no writes until one is back. Or a replica may take over
    /// that is full or cannot write its files.
    WritesRefused,
    /// Replicas are left, but too few voters to promote them by themselves.
    NoQuorum,
    /// Some shard has no member left.
    DataUnavailable,
}

impl Outcome {
    #[must_use]
    pub fn survived(self) -> bool {
        self <= Self::Failover
    }
}

/// The impact of one failure. Names that match no node are ignored.
#[must_use]
pub fn impact_of(deployment: &Deployment, failure: &Failure) -> Impact {
    let prepared = Prepared::new(deployment);
    let sets = failure.sets();
    let lost: Vec<usize> =
        (0..prepared.nodes.len()).filter(|&i| sets.includes(prepared.nodes[i].node)).collect();
    impact(&prepared, failure.clone(), &lost)
}

/// The impact of losing the nodes with the indices `at`.
pub(crate) fn impact(prepared: &Prepared, lost: Failure, at: &[usize]) -> Impact {
    let damage = prepared.damage(at);
    let outcome = if !damage.emptied.is_empty() {
        Outcome::DataUnavailable
    } else if !damage.can_promote || !damage.without_candidate.is_empty() {
        Outcome::NoQuorum
    } else if !damage.refusing_writes.is_empty() || !damage.with_unwritable.is_empty() {
        Outcome::WritesRefused
    } else if !damage.without_primary.is_empty() {
        Outcome::Failover
    } else {
        Outcome::Intact
    };
    let mut unserved = damage.emptied.clone();
    unserved.extend(match damage.can_promote {
        true => &damage.without_candidate,
        false => &damage.without_primary,
    });
    unserved.sort_unstable();
    Impact {
        outcome,
        shards_lost: unserved.iter().map(|&shard| prepared.shards[shard].id).collect(),
        slots_lost: prepared.slots(&unserved),
        voters_left: damage.voters_left,
        voters_needed: prepared.voters_needed(),
        why: explain(prepared, &lost, at.is_empty(), &damage),
        lost,
    }
}
