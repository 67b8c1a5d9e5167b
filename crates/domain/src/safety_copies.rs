//! Which nodes are copied before steps discard their data, and what a preview promises of that.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::losses::Discard;
use crate::losses::emptied_primary::delays_full_syncs;
use crate::model::backup::Position;
use crate::model::{Address, Hazard, hazard};
use crate::observed::single_shard::fences::is_fenced;
use crate::observed::single_shard::replaced_by_sentinels::{
    continuing_successor, elected_successor,
};
use crate::observed::{Observation, Role};
use crate::steps::Step;

pub const KEPT_FOR: TimeDelta = TimeDelta::days(7);

/// The nodes whose data a step's hazard gives up.
#[must_use]
pub fn nodes_of(step: &Step, harm: &Hazard, seen: &Observation) -> Vec<Address> {
    if let Step::LoadData(load) = step {
        let is_loss = harm.id.starts_with(hazard::OVERWRITE) || harm.id.starts_with("evict:");
        return if is_loss { load.destination.primary_addresses() } else { vec![] };
    }
    if let Step::BeginCopy(begin) = step {
        return begin
            .overwritten
            .iter()
            .filter(|_| harm.id.starts_with(hazard::OVERWRITE))
            .cloned()
            .collect();
    }
    let is_lost = |node: &&Address| [hazard::flush(node), hazard::discard(node)].contains(&harm.id);
    // A replica that is dissolved with its primary has nothing of its own.
    let has_own = |node: &&Address| {
        seen.report(node).is_some_and(|report| {
            let has_source = report.replication.link_up
                && seen.source_of(report).is_some_and(|source| seen.report(source).is_some());
            (report.keys > 0 || report.functions) && !(has_source && harm.id == hazard::flush(node))
        })
    };
    seen.nodes.keys().filter(is_lost).filter(has_own).cloned().collect()
}

/// The former primaries that a step demotes on a consent that was given earlier, each with the position up to which its
/// successor has its writes, if that is known.
#[must_use]
pub fn former_primaries(step: &Step, seen: &Observation) -> BTreeMap<Address, Option<Position>> {
    let of_one = |discard: Discard<'_>| {
        // An emptied primary is saved before its successor is promoted, since a cluster demotes it at that moment. Only
        // while the full sync of its replicas is put off is there time for that.
        if let Discard::Depose { node, .. } = discard {
            let has_keys = seen.report(node).is_some_and(|own| own.serves() && own.keys > 0);
            return (has_keys && delays_full_syncs(node, seen)).then(|| (node.clone(), None));
        }
        let Discard::Overwrite { node, primary } = discard else { return None };
        let (own, theirs) = (seen.report(node)?, seen.report(primary)?);
        let was_forced = seen.deposed_marks(node).any(|mark| mark.forced)
            || continuing_successor(node, seen).is_some();
        let fork = theirs.replication.before.as_ref().filter(|fork| own.shares(&fork.replid));
        let shared = fork.map(|fork| Position {
            history: fork.replid.clone(),
            offset: fork.offset.saturating_sub(1),
        });
        let is_ahead = shared.as_ref().is_none_or(|shared| own.replication.offset > shared.offset);
        (own.role == Role::Primary && own.keys > 0 && was_forced && is_ahead)
            .then(|| (node.clone(), shared))
    };
    step.action().discards().into_iter().filter_map(of_one).collect()
}

/// The fenced former primaries that Reeve leaves to the Sentinels to demote, since their successor may lack more than the
/// last writes. All their keys are saved.
#[must_use]
pub fn left_to_sentinels(seen: &Observation) -> Vec<Address> {
    let is_left = |node: &Address| {
        is_fenced(node, seen)
            && elected_successor(node, seen).is_some()
            && continuing_successor(node, seen).is_none()
    };
    let with_keys = seen.reports().filter(|(_, own)| own.keys > 0);
    with_keys.map(|(node, _)| node).filter(|node| is_left(node)).cloned().collect()
}

/// What a hazard says of the copy. `obstacle` is why none can be made.
#[must_use]
pub fn promise(is_declined: bool, obstacle: Option<&str>) -> String {
    match (is_declined, obstacle) {
        (true, _) => "No copy is kept, as you have asked".to_owned(),
        (false, Some(why)) => format!("No copy can be kept: {why}"),
        (false, None) => {
            format!("A copy is saved first, and kept for {} days", KEPT_FOR.num_days())
        }
    }
}
