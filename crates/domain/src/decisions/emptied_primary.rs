//! A primary that has restarted without its keys is as good as gone, and more urgent: it answers, and its replicas are about to
//! copy it.

use crate::model::Address;
use crate::observed::replicas::divergence::is_only_copy;
use crate::observed::single_shard::is_emptied;
use crate::observed::{Observation, Report};

/// Whether a node serves as a primary without its keys, while a replica still has them. A cache may begin anew.
#[must_use]
pub fn can_be_undone(node: &Address, seen: &Observation) -> bool {
    let is_store = |report: &Report| report.serves() && !report.is_cache();
    is_emptied(node, seen)
        && seen.report(node).is_some_and(is_store)
        && seen.nodes.keys().any(|other| has_kept_keys(other, node, seen))
}

/// Whether a replica has the keys that its emptied primary has lost.
#[must_use]
pub fn has_kept_keys(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    seen.follows(replica, primary) && is_only_copy(replica, seen)
}
