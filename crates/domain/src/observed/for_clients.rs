//! Which nodes clients are told of, by the endpoints of the API and by the discovery port.

use std::collections::BTreeMap;

use super::ledger::retired_members::is_retired;
use super::observation::Observation;
use super::report::Report;
use super::role::Role;
use super::shard_state::{ReplicaState, ReplicaStatus, ShardState};
use crate::model::Address;
use crate::model::terms::Leaver;

/// Clients should not begin to read from a replica that is about to leave, or that Sentinels would hide.
#[must_use]
pub fn is_offered_to_readers(
    replica: &Address,
    leavers: &BTreeMap<Address, Leaver>,
    seen: &Observation,
) -> bool {
    !leavers.contains_key(replica) && !seen.report(replica).is_some_and(Report::is_hidden)
}

/// Whether the former primary is still named while its shard has none: clients may reach a node that Reeve cannot. One that
/// is a replica now stays only if it `led_lately`, which bridges a hand-over.
#[must_use]
pub fn stays_named(
    node: &Address,
    led_lately: bool,
    state: &ShardState,
    seen: &Observation,
) -> bool {
    let is_replica = seen.report(node).is_some_and(|report| report.role == Role::Replica);
    state.shard.members.contains(node) && (led_lately || !is_replica) && !is_retired(node, seen)
}

/// Whether none of several nodes answers. Reeve is then more likely the one that is cut off, so clients should try.
#[must_use]
pub fn is_reeve_cut_off(seen: &Observation) -> bool {
    seen.nodes.len() > 1 && seen.reports().next().is_none()
}

/// Whether a replica has lost its link because the primary is gone. It goes on serving reads, as with Sentinels, unless it
/// has restarted since its last sync and so may have much older data.
#[must_use]
pub fn is_orphaned(replica: &ReplicaStatus, state: &ShardState, seen: &Observation) -> bool {
    replica.state == ReplicaState::LinkDown
        && state.primary.settled().and_then(|primary| seen.report(primary)).is_none()
        && seen.report(&replica.address).is_some_and(|own| !own.never_synced_since_start())
}
