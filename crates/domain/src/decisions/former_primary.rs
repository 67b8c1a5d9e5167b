//! Whether the old primary still needs attention after a failover outside of clusters.

use crate::losses::detached_replica::awaits_attaching;
use crate::model::{Address, Shard, Terms};
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::replicas::foreign_copies::copied_stranger;
use crate::observed::sentinels::abandoned_switchover::is_abandoned;
use crate::observed::single_shard::fences::{is_fenced, needs_fence};
use crate::observed::single_shard::{
    another_server, deposed_leader, deposition, has_served_alone, is_deposed_in_backup,
    is_hand_over_stuck, leader, outlasts_emptied_successor,
};
use crate::observed::{MarkKind, Observation, Report};

/// A former primary that must be demoted, fenced or freed of its fence. While a plan is active, only one that accepts writes is
/// urgent enough.
#[must_use]
pub fn to_demote<'a>(
    shard: &'a Shard,
    seen: &'a Observation,
    plan_active: bool,
) -> Option<&'a Address> {
    // A deposed node with an outdated config file would restart as a primary.
    let file_is_behind = |node: &Address| {
        seen.has_deposed_mark(node)
            && seen.marks_on(node).any(|m| m.what == MarkKind::Unwritten)
            && rewrite_risk(node, seen).is_none()
    };
    let is_half_done = |node: &&Address| {
        is_hand_over_stuck(node, seen)
            || is_abandoned(node, seen)
            || (seen.follows_itself(node)
                && leader(shard, seen)
                    .0
                    .settled()
                    .is_some_and(|primary| awaits_attaching(node, primary, seen)))
            || (seen.report(node).is_some() && file_is_behind(node))
    };
    let left_over = || shard.members.iter().find(is_half_done).filter(|_| !plan_active);
    // Without a primary there is nothing to replicate from, and a repair would block a failover.
    let has_primary = || leader(shard, seen).0.settled().is_some();
    let has_wrong_fence = |node: &&Address| match is_fenced(node, seen) {
        true => !needs_fence(node, seen) && !plan_active && seen.has_temporary_setting(node),
        false => needs_fence(node, seen) && has_primary(),
    };
    if let Some(node) = shard.members.iter().find(has_wrong_fence) {
        return Some(node);
    }
    let node = deposed_leader(shard, seen).filter(|_| has_primary()).or_else(left_over);
    node.filter(|node| {
        let may_have_led_again =
            is_deposed_in_backup(node, seen) && seen.report(node).is_some_and(Report::serves);
        another_server(node, seen).is_none()
            && copied_stranger(node, seen).is_none()
            && !outlasts_emptied_successor(node, seen)
            && !has_served_alone(node, seen)
            && !may_have_led_again
    })
}

/// Whether a former primary is back that the running plan would ignore until it ends: a node in
/// `terms.apart`, or a leaver that was replaced by a forced failover.
#[must_use]
pub fn is_ignored_primary_back(terms: &Terms, seen: &Observation) -> bool {
    let was_forced_out = |node: &&Address| deposition(node, seen).is_some_and(|mark| mark.forced);
    let leavers = terms.leavers.keys().chain(&terms.absent_leavers);
    let mut nodes = terms.apart.iter().chain(leavers.filter(was_forced_out));
    nodes.any(|node| seen.report(node).is_some_and(Report::serves))
}
