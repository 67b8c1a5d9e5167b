//! A foreign node at the address of a primary is as urgent as an emptied primary: the replicas are about to sync from it.

use crate::model::{Address, Shard};
use crate::observed::nodes::condition::Condition;
use crate::observed::{Observation, Report};

/// Whether the primary is gone, a foreign node has its address, and a replica still has its keys.
#[must_use]
pub fn is_displaced(primary: &Address, seen: &Observation) -> bool {
    let has_keys = |(_, replica): (_, &Report)| {
        has_own_keys(replica) && seen.may_have_data_of(replica, primary)
    };
    seen.sighting(primary).is_foreign()
        && matches!(Condition::of(primary, seen), Condition::Gone(_))
        && seen.reports().any(has_keys)
}

/// The members whose next full sync would replace their keys with those of a foreign node.
#[must_use]
pub fn endangered_replicas<'a>(shard: &'a Shard, seen: &Observation) -> Vec<&'a Address> {
    let is_endangered = |node: &&Address| {
        seen.report(node).filter(|own| has_own_keys(own)).is_some_and(|own| {
            let source = own.replication.primary.as_ref();
            // One that has just started may be meant to sync from a primary that was restored from a file.
            !own.replication.link_up
                && !own.never_synced_since_start()
                && source.is_some_and(|source| seen.sighting(source).is_foreign())
        })
    };
    shard.members.iter().filter(is_endangered).collect()
}

fn has_own_keys(replica: &Report) -> bool {
    replica.keys > 0 && !replica.loading && replica.replication.foreign_source.is_none()
}
