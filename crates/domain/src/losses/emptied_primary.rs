//! A primary that has restarted without its keys is as good as gone, and more urgent: it answers, and its replicas are about to
//! copy it.

use super::discard::Discard;
use super::loss::Loss;
use crate::model::{Address, FailoverMode, Layout, Topology};

use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::moved_names::may_hear_former_server;
use crate::observed::replicas::candidates::with_newest_data;
use crate::observed::single_shard::is_emptied;
use crate::observed::{Observation, Report};

/// Whether a node serves as a primary without its keys, while a replica still has them. A cache may begin anew.
#[must_use]
pub fn can_be_undone(node: &Address, seen: &Observation) -> bool {
    let Some(own) = seen.report(node).filter(|own| own.serves() && is_emptied(node, seen)) else {
        return false;
    };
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
        false => seen.follows(replica, primary) && is_only_copy(replica, seen),
    }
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
    let is_left_to_person = match wanted.spec.failover().mode {
        FailoverMode::Shadow => true,
        FailoverMode::Auto => seen.ledger.has_stranger_at(primary, seen),
        FailoverMode::Off => false,
    };
    let is_due = is_left_to_person
        && (needed < replicas || seen.ledger.has_stranger_at(primary, seen))
        && !holders().any(|node| seen.follows_itself(node));
    with_newest_data(holders().filter(|_| is_due), seen)
}
