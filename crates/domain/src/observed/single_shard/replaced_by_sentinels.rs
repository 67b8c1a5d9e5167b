//! A former primary that still takes writes after the Sentinels have replaced it. They demote it only some ten seconds
//! after they reach it again, and drop all that it has taken until then.

use super::former_primaries::is_emptied;
use crate::model::Address;
use crate::observed::ledger::key_counts::{are_many_missing, are_most_missing};
use crate::observed::marks::MarkKind;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;

/// The member that most Sentinels have elected in place of `node`, if `node` still serves as a primary.
#[must_use]
pub fn elected_successor<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let own = seen.report(node).filter(|own| own.serves() && !own.loading)?;
    let (successor, is_down) = named_instead(node, seen)?;
    // A rolling restart deals with the nodes that come back as primaries itself.
    if seen.marks_on(node).any(|mark| matches!(mark.what, MarkKind::RestartDue(_))) {
        return None;
    }
    let last = seen.ledger.last_primary.as_ref();
    let is_superseded = last.is_some_and(|last| last.outdated.contains(node));
    let has_led = is_superseded || last.is_some_and(|last| last.node == *node);
    // Sentinels that were started from old files name a replica or a dead node, and the real primary must go on serving.
    let is_replaced = match seen.report(successor) {
        Some(theirs) => theirs.serves() && (has_led || theirs.continues(own)),
        None => is_superseded || (has_led && !is_down),
    };
    (is_replaced && !own.forgot_replica_role).then_some(successor)
}

/// The [`elected_successor`], if it answers as a primary and continues the history of `node`. Only then does a demotion
/// drop nothing but the writes that `node` has taken alone.
#[must_use]
pub fn continuing_successor<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let successor = elected_successor(node, seen)?;
    let (own, theirs) = (seen.report(node)?, seen.report(successor)?);
    // A replica that restarts as a primary from an old snapshot names the same history as one that was promoted.
    let was_promoted = theirs.continues(own) && theirs.statistics.may_have_been_replica;
    let has_lost_data = is_emptied(successor, seen)
        || (are_most_missing(own.keys, theirs.keys) && are_many_missing(own.keys, theirs.keys));
    // A node that cannot save may crash as a replica, at the first write.
    let can_follow = !theirs.loading && cannot_save(own).is_none();
    (was_promoted && can_follow && !has_lost_data).then_some(successor)
}

/// The node that a majority of the Sentinels names after an election while listing `node` as its replica, and whether they
/// hold it to be down.
fn named_instead<'a>(node: &Address, seen: &'a Observation) -> Option<(&'a Address, bool)> {
    let known = seen.watches().map(|watch| watch.sentinels.len() + 1).max()?;
    let all = known.max(seen.watches().count());
    let vote = |watch: &'a WatchedPrimary| {
        let lists_node = watch.replicas.iter().any(|replica| replica.address_in(seen) == node);
        // The leader of a failover lists the old primary as such until all replicas follow the new one.
        let promoted = watch.promoted_in(seen).filter(|_| watch.primary_in(seen) == Some(node));
        promoted.or_else(|| watch.primary_in(seen).filter(|_| lists_node && watch.epoch > 0))
    };
    let votes = |named: &Address| seen.watches().filter(|watch| vote(watch) == Some(named)).count();
    let named = seen.watches().filter_map(vote).find(|named| votes(named) * 2 > all)?;
    let is_down =
        seen.watches().any(|watch| watch.primary_in(seen) == Some(named) && watch.is_down());
    (named != node && seen.nodes.contains_key(named)).then_some((named, is_down))
}
