//! Former primaries outside of clusters that take writes whose loss no failover has accepted: after a restart, while the
//! shard has no other primary, or far more than their last ones. Later looks may not show that any more, so it is noted in the
//! node's mark. Where Sentinels answer, they decide instead.

use std::collections::BTreeMap;

use chrono::TimeDelta;

use crate::model::{Address, Shard};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::marks::{Mark, has_former_primary};
use crate::observed::observation::Observation;
use crate::observed::primary::Primary;
use crate::observed::report::Report;
use crate::observed::sighting::Silence;
use crate::observed::single_shard::former_primaries::flag_deposed;
use crate::observed::single_shard::{deposition, leader};

/// A successor that is silent for less than this may only have missed a look.
const DOWN_FOR: TimeDelta = TimeDelta::seconds(5);

/// Whether a former primary has taken writes beyond those that its failover gave up. These are the last ones of the old
/// process, and the few that it takes if it was only hung or cut off.
fn has_served_on(node: &Address, seen: &Observation) -> bool {
    let own = seen.report(node).filter(|own| own.serves() && !own.is_cache());
    let Some((own, mark)) = own.zip(deposition(node, seen)) else { return false };
    let is_later_process = match mark.replaced_run_id() {
        // If Reeve has never seen the old process, the uptime tells.
        "" => mark.last_seen_at.is_some_and(|at| !own.ran_at(at)),
        replaced => own.run_id != replaced,
    };
    // A replica that came back as a second primary is deposed as that very process.
    let is_given_up = mark.last_replid.as_ref() == Some(&own.replication.replid);
    if is_later_process && !is_given_up {
        return own.statistics.client_writes > 0;
    }
    let had = mark.last_keys.max(mark.successor_keys).filter(|_| mark.run_id.is_empty());
    had.is_some_and(|had| are_many_missing(own.keys, had))
}

/// Records one look, and sets `served_alone` in its marks. Returns the marks that it has changed.
pub fn note(shard: &Shard, seen: &mut Observation) -> Vec<Mark> {
    let mut earlier = std::mem::take(&mut seen.ledger.unsaved_changes);
    if !has_former_primary(&seen.marks) || seen.hears_sentinel() {
        return vec![];
    }
    let has_primary = leader(shard, seen).0 != Primary::None;
    let has_own_writes = |node: &&Address| {
        has_served_on(node, seen) || (!has_primary && has_written(node, shard, seen, &mut earlier))
    };
    let nodes: Vec<&Address> = shard.members.iter().filter(has_own_writes).collect();
    if !has_primary {
        seen.ledger.unsaved_changes = earlier;
    }
    flag_deposed(&nodes, seen, |mark| &mut mark.served_alone)
}

fn has_written(
    node: &Address,
    shard: &Shard,
    seen: &Observation,
    earlier: &mut BTreeMap<Address, (String, u64)>,
) -> bool {
    let serves = |own: &&Report| own.serves() && !own.loading && !own.is_cache();
    let Some((own, mark)) = seen.report(node).filter(serves).zip(deposition(node, seen)) else {
        return false;
    };
    let changes = own.statistics.unsaved_changes;
    let same_process = earlier.get(node).filter(|(run_id, _)| *run_id == own.run_id);
    let lowest = same_process.map_or(changes, |(_, lowest)| changes.min(*lowest));
    earlier.insert(node.clone(), (own.run_id.clone(), lowest));
    // Replaying an append-only file counts as changes too; loading a snapshot does not.
    let has_changed_since_start = own.statistics.unsaved_changes > 0
        && !own.persistence.aof_enabled
        && own.run_id != mark.replaced_run_id();
    let silences = shard.members.iter().filter_map(|member| seen.sighting(member).silence());
    let is_down =
        |silence: &&Silence| !silence.is_answer() && own.observed_at - silence.since >= DOWN_FOR;
    let mut successors = silences.filter(is_down).filter_map(|silence| silence.led_with.as_ref());
    successors.any(|held| {
        changes > lowest || has_changed_since_start || are_many_missing(own.keys, held.keys)
    })
}
