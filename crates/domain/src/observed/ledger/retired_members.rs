//! Recognises members that were removed without this database knowing, because it was restored from
//! an earlier backup. Such a node is empty, so clients must not be sent there.

use std::borrow::Cow;

use super::data_copy::DataCopy;
use super::key_counts::are_nearly_all_missing;
use crate::model::node::Address;
use crate::model::topology::Shard;
use crate::observed::marks::{EmptiedMark, Mark, MarkKind};
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sentinels;

impl DataCopy {
    /// Whether the same process has since been detached and emptied. Clients with a fixed address may
    /// have written a few keys there again.
    #[must_use]
    pub fn was_retired(&self, now: &Report) -> bool {
        let link = &now.replication;
        let is_detached = (now.role == Role::Primary || link.follows_itself)
            && link.replicas.is_empty()
            && !self.is_of(&link.replid);
        let is_emptied = !now.loading && are_nearly_all_missing(self.keys, now.keys);
        // Keys also expire, and a new backlog also changes the replication id. So unless a restore is
        // known, it takes two unseen changes of role, which a server shows for an hour.
        let followed_another = !self.replica && link.before.is_some() && !self.is_related_to(now);
        now.run_id == self.run_id
            && is_detached
            && is_emptied
            && (self.from_backup || followed_another)
    }
}

/// Marks for the members that were retired since the ledger got their copies.
#[must_use]
pub fn marks(shard: &Shard, seen: &Observation) -> Vec<Mark> {
    // A report from the backup does not show whom a member follows now.
    let mut seen = Cow::Borrowed(seen);
    for node in seen.from_backup.clone() {
        seen.to_mut().nodes.remove(&node);
    }
    let mark = |node: &Address| {
        let (earlier, now) = (seen.ledger.copies.get(node)?, seen.report(node)?);
        (earlier.was_retired(now) && !is_explained(node, shard, &seen)).then(|| {
            let emptied = EmptiedMark { retired: true, ..earlier.emptied_mark(&now.run_id) };
            Mark { node: node.clone(), what: MarkKind::Emptied(emptied) }
        })
    };
    shard.members.iter().filter_map(mark).collect()
}

/// Whether a plan has emptied or promoted the node, or Sentinels or members take it for the primary.
fn is_explained(node: &Address, shard: &Shard, seen: &Observation) -> bool {
    let mut takeovers = seen.marks.iter().filter_map(|mark| mark.what.deposed());
    seen.marks_on(node).any(|mark| mark.what.identity().is_some())
        || takeovers.any(|takeover| takeover.successor == *node)
        || shard.members.iter().any(|member| member != node && seen.follows(member, node))
        || sentinels::named(&shard.members, seen) == Some(node)
}

/// Whether a member is marked as retired.
#[must_use]
pub fn is_retired(node: &Address, seen: &Observation) -> bool {
    seen.marks_on(node).any(|mark| mark.what.emptied().is_some_and(|emptied| emptied.retired))
}

#[cfg(test)]
mod tests {
    use crate::planner::fixtures::{node, spec, world};

    #[test]
    fn keys_that_expire_unseen_retire_no_primary() {
        let member = node(0, "a");
        let mut seen = world(&spec(1, 0, vec![member.clone()]), 0);
        let mut later = seen.report(&member.address).unwrap().clone();
        later.observed_at += chrono::TimeDelta::hours(2);
        later.replication.replid = "with a new backlog".to_owned();
        seen.report_mut(&member.address).unwrap().keys = 500;
        assert!(!seen.copy_at(&member.address).unwrap().was_retired(&later));
        seen.from_backup.insert(member.address.clone());
        assert!(seen.copy_at(&member.address).unwrap().was_retired(&later));
    }
}
