//! Detects a graceful switchover under Sentinels whose successor failed after the old primary had
//! stepped down. No node accepts writes then.

use super::sentinel_report::WatchedPrimary;
use crate::model::node::Address;
use crate::observed::nodes::condition::Condition;
use crate::observed::observation::Observation;

/// Whether `node` has stepped down in vain, and may safely lead again: no Sentinel has sent clients
/// to another node, or is about to.
#[must_use]
pub fn is_abandoned(node: &Address, seen: &Observation) -> bool {
    lost_successor(node, seen).is_some_and(|lost| unread_sentinel(lost, seen).is_none())
}

/// The silent node for which `node` has stepped down, if the Sentinels that answer still name `node`.
#[must_use]
pub fn lost_successor<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a Address> {
    let successor = stepped_down_for(node, seen)?;
    let is_lost = seen.report(successor).is_none()
        && seen.is_watched()
        && seen.watches().all(|watch| stays_with(watch, node, successor, seen));
    is_lost.then_some(successor)
}

/// The successor for which `node` has stepped down in a graceful failover. `None` after a restart, since the node
/// may then have less than its replicas.
#[must_use]
pub fn stepped_down_for<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a Address> {
    let run_id = &seen.report(node)?.run_id;
    let marks = seen.deposed_marks(node);
    let graceful = marks.filter(|mark| !mark.forced && mark.run_id == *run_id);
    graceful.map(|mark| &mark.successor).find(|successor| seen.has_yielded(node, successor))
}

/// A Sentinel that may be running without answering Reeve, and so may have finished the failover.
#[must_use]
pub fn unread_sentinel<'a>(successor: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let replicas = || seen.watches().flat_map(|watch| &watch.replicas);
    let is_data_node =
        |node: &Address| node == successor || replicas().any(|r| r.address_in(seen) == node);
    let mut silent = seen.nodes.keys().filter(|node| seen.report(node).is_none());
    silent.find(|node| {
        !is_data_node(node) && !matches!(Condition::of(node, seen), Condition::Gone(_))
    })
}

/// Whether a Sentinel still names `node`, and has no replica that it is going to promote.
fn stays_with(
    watch: &WatchedPrimary,
    node: &Address,
    successor: &Address,
    seen: &Observation,
) -> bool {
    let living = || watch.replicas.iter().filter(|replica| !replica.is_down());
    let has_chosen = watch.replicas.iter().any(|replica| replica.flags.contains("promoted"));
    let may_choose = watch.is_down() || (watch.fails_over() && !has_chosen);
    watch.primary_in(seen) == Some(node)
        && !matches!(watch.failover.as_deref(), Some("reconf_slaves" | "update_config"))
        && living().all(|replica| replica.address_in(seen) != successor)
        && living().all(|replica| !replica.flags.contains("promoted"))
        && !(may_choose && living().any(|replica| replica.priority > 0))
}
