//! Replicas that were seen to hold data which their primary had lost, outside of clusters. Once new writes have refilled
//! that primary, no single look shows that any more.

use crate::model::{Address, Shard};
use crate::observed::observation::Observation;
use crate::observed::replicas::divergence::has_outlasted;
use crate::observed::role::Role;

/// Sets `only_copies`. A replica stays in it until it connects or its data changes.
pub fn note(shard: &Shard, before: &Observation, seen: &mut Observation) {
    let kept_keys = |node: &Address| {
        let earlier = before.only_copies.get(node).copied();
        let Some(replica) = seen.report(node).filter(|report| !report.loading) else {
            return earlier;
        };
        let keys = replica.lasting_keys();
        let is_cut_off = replica.role == Role::Replica && !replica.replication.link_up;
        let is_one = seen.reports().any(|(other, primary)| {
            primary.serves() && seen.is_followed(other, replica) && has_outlasted(replica, primary)
        });
        (is_cut_off && (is_one || earlier == Some(keys))).then_some(keys)
    };
    let members = shard.members.iter();
    seen.only_copies = members.filter_map(|node| Some((node.clone(), kept_keys(node)?))).collect();
}
