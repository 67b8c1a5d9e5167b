//! Reads from the marks which node a plan is promoting. A change of primary that matches them is
//! attributed to the plan, not to an election or an external actor.

use crate::model::id::ShardId;
use crate::model::node::Address;
use crate::observed::marks::{Mark, MarkKind};
use crate::observed::observation::Observation;

/// Whether a plan told this node to take over.
pub(super) fn is_told_to_take_over(shard: ShardId, node: &Address, seen: &Observation) -> bool {
    seen.marks_on(node).any(|mark| tells_to_take_over(shard, &mark.what))
}

/// Whether a plan told another node than the primary to take over.
pub(super) fn is_to_be_replaced(shard: ShardId, primary: &Address, seen: &Observation) -> bool {
    seen.marks.iter().any(|mark| mark.node != *primary && tells_to_take_over(shard, &mark.what))
}

/// Whether a plan may have paused writes on the primary for a lossless failover. The primary's
/// report does not show this.
pub(super) fn may_hold_writes(shard: ShardId, primary: &Address, seen: &Observation) -> bool {
    is_to_be_replaced(shard, primary, seen) || seen.marks_on(primary).any(makes_way)
}

/// Whether a plan replaced `old` with `new`, outside of clusters.
pub(super) fn was_deposed_for(old: &Address, new: &Address, seen: &Observation) -> bool {
    seen.deposed_marks(old).any(|d| d.successor == *new)
}

/// Whether a plan replaced `old` without waiting for its last writes, outside of clusters.
pub(super) fn was_deposed_by_force(old: &Address, seen: &Observation) -> bool {
    seen.deposed_marks(old).any(|deposed| deposed.forced)
}

/// Whether a plan pauses or deposes `old`, or resets either node. Otherwise the plan did not cause
/// a change of primary that happens while it runs.
pub(super) fn is_moved_by_plan(old: &Address, new: &Address, seen: &Observation) -> bool {
    let mut of_both = seen.marks_on(old).chain(seen.marks_on(new));
    seen.marks_on(old).any(makes_way) || of_both.any(|mark| mark.what.identity().is_some())
}

fn makes_way(mark: &Mark) -> bool {
    matches!(mark.what, MarkKind::Paused(_) | MarkKind::Deposed(_))
}

/// With `elected` set, the mark records an election that no plan caused.
fn tells_to_take_over(shard: ShardId, mark: &MarkKind) -> bool {
    matches!(mark, MarkKind::Hold(hold) if hold.shard == shard && !hold.elected)
}
