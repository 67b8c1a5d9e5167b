//! The members that say they are primary, and whether anything backs that claim.

use crate::model::node::Address;
use crate::model::topology::Shard;
use crate::observed::observation::Observation;
use crate::observed::report::{Replication, Report};
use crate::observed::role::Role;

pub(super) fn members_seen<'a>(
    shard: &'a Shard,
    seen: &'a Observation,
) -> impl Iterator<Item = (&'a Address, &'a Report)> {
    shard.members.iter().filter_map(|node| Some((node, seen.report(node)?)))
}

/// The members that say that they are primary and serve. A node in cluster mode serves no slots here,
/// and so takes no writes.
pub(super) fn claimants<'a>(shard: &'a Shard, seen: &'a Observation) -> Vec<&'a Address> {
    let serves = |r: &Report| r.role == Role::Primary && !r.loading && !r.cluster_enabled;
    let claims: Vec<(&Address, &Report)> =
        members_seen(shard, seen).filter(|(_, r)| serves(r)).collect();
    let outdated = |report: &Report| claims.iter().any(|(_, other)| was_read_before(report, other));
    claims.iter().filter(|(_, report)| !outdated(report)).map(|(node, _)| *node).collect()
}

/// Whether `report` was read before `successor` took over from that node. Nodes are not read at the
/// same moment, and on a busy machine may be read seconds apart. A successor is never ahead of the
/// old primary when promoted, so a lower offset means that the report is older.
fn was_read_before(report: &Report, successor: &Report) -> bool {
    let Replication { replid, offset, .. } = &report.replication;
    let before = successor.replication.before.as_ref().filter(|before| before.replid == *replid);
    // `second_repl_offset` is one past the last shared byte.
    before.is_some_and(|before| offset.saturating_add(1) < before.offset)
}

/// Whether a node's claim to be primary is backed by keys or a replica.
pub(super) fn has_data(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let followed = || {
        let mut replicas = members_seen(shard, seen).filter(|(_, r)| r.role == Role::Replica);
        replicas.any(|(_, r)| r.replication.primary.as_ref() == Some(node))
    };
    seen.report(node).is_some_and(|r| r.keys > 0) || followed()
}
