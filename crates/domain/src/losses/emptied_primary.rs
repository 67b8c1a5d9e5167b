//! A primary that has restarted without its keys is as good as gone, and more urgent: it answers, and its replicas are about to
//! copy it.

use super::discard::Discard;
use super::loss::Loss;
use crate::model::spec::settings::COPY_DELAY;
use crate::model::{Address, FailoverMode, Layout, Mode, Spec, Topology};
use crate::observed::ledger::only_copies::{OnlyCopy, is_only_copy};
use crate::observed::moved_names::may_hear_former_server;
use crate::observed::replicas::candidates::with_newest_data;
use crate::observed::single_shard::is_emptied;
use crate::observed::{Observation, Report, Role};

/// The `repl-diskless-sync-delay` by which an emptied primary puts off the full sync of its replicas: a week, in seconds.
pub const LONG_SYNC_DELAY: &str = "604800";

/// Whether Reeve promotes a replica that has the keys. Clusters and Sentinels fail over by themselves anyway, and miss
/// only this failure, so there it takes no `failover.mode: auto`.
#[must_use]
pub fn is_rescue_automatic(spec: &Spec) -> bool {
    match spec.failover().mode {
        FailoverMode::Auto => true,
        FailoverMode::Shadow => spec.mode() != Mode::Replication,
        FailoverMode::Off => false,
    }
}

/// Whether a node serves as a primary without its keys, while a replica still has them. A cache may begin anew.
#[must_use]
pub fn can_be_undone(node: &Address, seen: &Observation) -> bool {
    // A cluster node that has also lost its `nodes.conf` has no slots, but its replicas sync from it all the same.
    let is_emptied_primary = |own: &&Report| own.role == Role::Primary && is_emptied(node, seen);
    let Some(own) = seen.report(node).filter(is_emptied_primary) else { return false };
    // An empty node has no lasting keys, so its replica tells whether a policy for expiring keys made it a cache.
    let was_store = |replica: &Report| {
        !own.is_cache() || (!own.memory.evicts_any_key() && replica.lasting_keys() > 0)
    };
    seen.reports().any(|(other, report)| was_store(report) && has_kept_keys(other, node, seen))
}

/// Whether Reeve acts on that by itself. Once it has held a replica back, the decision is a person's.
#[must_use]
pub fn is_to_be_rescued(node: &Address, seen: &Observation) -> bool {
    let run_id = seen.report(node).map(|report| &report.run_id);
    let mut marks = seen.marks_on(node).filter_map(|mark| mark.what.emptied());
    // Then only its name has moved: no full sync is near, and the replica still gets the writes of the real primary.
    let may_still_run = || seen.nodes.keys().any(|other| may_hear_former_server(other, node, seen));
    can_be_undone(node, seen)
        && !may_still_run()
        && !marks.any(|mark| mark.held_back && Some(&mark.run_id) == run_id)
}

/// Whether a replica has the keys that its emptied primary has lost.
#[must_use]
pub fn has_kept_keys(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    match seen.follows_itself(replica) {
        true => matches!(
            Discard::Overwrite { node: replica, primary }.losses(seen)[..],
            [Loss::OnlyCopy { .. }]
        ),
        false if seen.follows(replica, primary) => is_only_copy(replica, seen),
        // A replica in a cluster goes on connecting to the address of its primary, whichever node id answers there.
        false => {
            let source = seen.report(replica).and_then(|own| own.replication.primary.as_ref());
            source == Some(primary) && OnlyCopy::of(replica, primary, seen).is_some()
        }
    }
}

/// Whether a node runs with [`LONG_SYNC_DELAY`].
#[must_use]
pub fn delays_full_syncs(node: &Address, seen: &Observation) -> bool {
    let delay = seen.report(node).and_then(|own| own.settings.get(COPY_DELAY));
    delay.is_some_and(|delay| delay == LONG_SYNC_DELAY)
}

/// Whether an emptied primary is to put off the full sync of its replicas while none of them is promoted. One that takes
/// no writes without replicas is left as it is.
#[must_use]
pub fn needs_sync_delay(spec: &Spec, node: &Address, seen: &Observation) -> bool {
    let can_delay = |own: &Report| {
        own.settings.contains_key(COPY_DELAY) && own.least_replicas().unwrap_or(0) == 0
    };
    is_rescue_automatic(spec)
        && is_to_be_rescued(node, seen)
        && seen.report(node).is_some_and(can_delay)
}

/// The replica to keep from copying an emptied primary, where a person decides on failovers. Only without Sentinels and
/// outside of clusters, since those would attach it again or could not elect it; and only if the primary can do without it.
#[must_use]
pub fn replica_to_hold_back(wanted: &Topology, seen: &Observation) -> Option<Address> {
    let Layout::Replication { shard } = &wanted.layout else { return None };
    let primary = shard.members.iter().find(|node| is_to_be_rescued(node, seen))?;
    let holders = || shard.members.iter().filter(|node| has_kept_keys(node, primary, seen));
    let replicas = shard.members.iter().filter(|node| seen.follows(node, primary)).count();
    let needed = seen.report(primary)?.least_replicas().unwrap_or(0) as usize;
    let is_due = wanted.spec.failover().mode == FailoverMode::Shadow
        && needed < replicas
        && !holders().any(|node| seen.follows_itself(node));
    with_newest_data(holders().filter(|_| is_due), seen)
}
