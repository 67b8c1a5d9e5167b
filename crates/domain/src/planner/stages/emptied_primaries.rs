//! Temporary settings that protect data while an emptied primary is replaced.
//!
//! Its replicas lose their keys as soon as their full sync arrives, so that sync is put off. The primary itself is fenced,
//! so that the copy which is saved before its demotion has every write that it has acknowledged.

use std::collections::BTreeMap;

use super::primaries::pending_change;
use crate::losses::emptied_primary::{
    LONG_SYNC_DELAY, delays_full_syncs, is_to_be_rescued, needs_sync_delay,
};
use crate::model::spec::settings::COPY_DELAY;
use crate::model::{Address, PlanKind};
use crate::observed::single_shard::fences::fence_settings;
use crate::observed::single_shard::is_emptied;
use crate::planner::question::Goal;
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::Step;
use crate::steps::set_temporary::SetTemporary;

/// The temporary settings of a node, which are none unless it is an emptied primary.
#[must_use]
pub fn temporary(q: &Situation, node: &Address) -> BTreeMap<String, String> {
    let Some(own) = q.seen.report(node).filter(|_| q.is_primary(node) && is_emptied(node, q.seen))
    else {
        return BTreeMap::new();
    };
    let is_replaced = is_being_replaced(q, node);
    let mut settings = if is_replaced && own.serves() { fence_settings() } else { BTreeMap::new() };
    if is_replaced || keeps_replicas_waiting(q, node) {
        settings.insert(COPY_DELAY.to_owned(), LONG_SYNC_DELAY.to_owned());
    }
    settings
}

/// Whether the plan forces a failover from this node, which may still take writes or serve a full sync.
fn is_being_replaced(q: &Situation, node: &Address) -> bool {
    let changes = q.shards.iter().filter_map(|shard| pending_change(q, shard));
    let mut forced = changes.filter(|change| change.method.is_forced() && change.from == *node);
    let has_slots = q.seen.report(node).is_some_and(|own| own.serves());
    q.goal == Goal::Converge && forced.any(|change| has_slots || !q.is_primary(&change.to))
}

/// Whether the sync is put off although this plan does not replace the node. Plans fail over one shard at a time, and a
/// host that reboots empties several. The delay outlasts its plan, until a failover or a person ends it.
fn keeps_replicas_waiting(q: &Situation, node: &Address) -> bool {
    if delays_full_syncs(node, q.seen) {
        let leaves_it = q.goal == Goal::WindDown || q.terms.kind.only_changes_primaries();
        return leaves_it && is_to_be_rescued(node, q.seen);
    }
    q.goal == Goal::Converge
        && matches!(q.terms.kind, PlanKind::ReplaceGonePrimary | PlanKind::Contain)
        && needs_sync_delay(&q.want.spec, node, q.seen)
}

/// Applies those settings. This races the full sync, so it is the first thing that a plan does.
pub fn contain(q: &Situation) -> Steps {
    let step = |node: &Address| {
        let settings = temporary(q, node);
        (!settings.is_empty())
            .then(|| Step::SetTemporary(SetTemporary { node: node.clone(), settings }))
    };
    Ok(q.shards.iter().flat_map(PlannedShard::members_and_leavers).filter_map(step).collect())
}
