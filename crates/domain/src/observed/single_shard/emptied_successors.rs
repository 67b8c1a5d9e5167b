//! Former primaries that may have the last copy of a shard's data, because a later primary has lost it. That primary may
//! restart or hand over before the former one is back, so this is noted in the former one's mark.

use crate::model::{Address, Shard};
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::marks::Mark;
use crate::observed::observation::Observation;
use crate::observed::role::Role;
use crate::observed::single_shard::claimants::claimants;
use crate::observed::single_shard::former_primaries::{
    flag_deposed, had_more_unseen, restarted_empty, was_emptied_since,
};
use crate::observed::single_shard::{is_emptied, leader};

/// Sets `successor_emptied` in the marks of one look. Returns the marks that it has changed.
pub fn note(shard: &Shard, seen: &mut Observation) -> Vec<Mark> {
    if seen.marks.iter().all(|mark| mark.what.deposed().is_none()) {
        return vec![];
    }
    let (primary, _) = leader(shard, seen);
    // A node without keys is not taken for the primary while another member is silent.
    let Some(primary) = primary.settled().or_else(|| only_claimant(shard, seen)) else {
        return vec![];
    };
    // While a replica has the data, a failover to it can still undo the loss.
    if shard.members.iter().any(|node| is_only_copy(node, seen)) {
        return vec![];
    }
    let outlasts = |node: &&Address| {
        let mut marks = seen.deposed_marks(node);
        let is_lost = marks.any(|mark| {
            was_emptied_since(primary, mark, seen)
                || had_more_unseen(node, primary, mark, seen)
                || (mark.successor == *primary && restarted_empty(primary, mark, seen))
        });
        let may_have_data = seen.report(node).is_none_or(|report| report.role == Role::Primary);
        *node != primary && is_lost && may_have_data && !is_emptied(node, seen)
    };
    let nodes: Vec<&Address> = shard.members.iter().filter(outlasts).collect();
    flag_deposed(&nodes, seen, |mark| &mut mark.successor_emptied)
}

/// The one member that says it is primary and has not been replaced.
fn only_claimant<'a>(shard: &'a Shard, seen: &'a Observation) -> Option<&'a Address> {
    let mut nodes = claimants(shard, seen).into_iter().filter(|node| !seen.has_deposed_mark(node));
    nodes.next().filter(|_| nodes.next().is_none())
}
