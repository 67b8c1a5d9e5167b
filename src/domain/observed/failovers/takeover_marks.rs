//! Which node a plan has told to take a shard over, as its marks say. A change of primaries that they
//! foretell is the plan's, and neither an election nor somebody else's doing.

use crate::domain::model::id::ShardId;
use crate::domain::model::node::Address;
use crate::domain::observed::marks::{Mark, MarkKind};
use crate::domain::observed::observation::Observation;

/// Whether a plan told this node to take over.
pub(super) fn is_told_to_take_over(shard: ShardId, node: &Address, seen: &Observation) -> bool {
    seen.marks_on(node).any(|mark| tells_to_take_over(shard, &mark.what))
}

/// Whether a plan told another node than the primary to take over.
pub(super) fn is_to_be_replaced(shard: ShardId, primary: &Address, seen: &Observation) -> bool {
    seen.marks.iter().any(|mark| mark.node != *primary && tells_to_take_over(shard, &mark.what))
}

/// Whether a plan may be holding writes to the primary back, so that another node can take over
/// without a loss. The primary does not show that.
pub(super) fn may_hold_writes(shard: ShardId, primary: &Address, seen: &Observation) -> bool {
    is_to_be_replaced(shard, primary, seen) || seen.marks_on(primary).any(makes_way)
}

/// Whether a plan had `new` take the place of `old` outside of clusters.
pub(super) fn was_deposed_for(old: &Address, new: &Address, seen: &Observation) -> bool {
    seen.marks_on(old).filter_map(|mark| mark.what.deposed()).any(|d| d.successor == *new)
}

/// Whether a plan has `old` make way, or resets one of the two nodes. A plan that does neither has no part in a change
/// of primary that happens while it runs.
pub(super) fn is_moved_by_plan(old: &Address, new: &Address, seen: &Observation) -> bool {
    let mut of_both = seen.marks_on(old).chain(seen.marks_on(new));
    seen.marks_on(old).any(makes_way) || of_both.any(|mark| mark.what.identity().is_some())
}

fn makes_way(mark: &Mark) -> bool {
    matches!(mark.what, MarkKind::Paused(_) | MarkKind::Deposed(_))
}

/// The same mark tells that the nodes elected one by themselves; that is no plan's doing.
fn tells_to_take_over(shard: ShardId, mark: &MarkKind) -> bool {
    matches!(mark, MarkKind::Hold(hold) if hold.shard == shard && !hold.elected)
}
