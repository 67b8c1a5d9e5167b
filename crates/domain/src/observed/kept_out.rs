//! Whether applications are kept from the keys, and what follows from that for a restore that did not get to its end.

use serde::{Deserialize, Serialize};

use super::marks::{RestoringMark, copy_of};
use super::observation::Observation;
use super::shard_state::ShardState;
use crate::model::{Address, BackupId};

/// How a topology gets back to what it held before a restore.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WayBack {
    /// The restore has only added keys under staging names.
    RemoveStagedKeys,
    /// The topology had no data.
    Empty,
    LoadSafetyCopy(BackupId),
}

/// Whether the present process of a node refuses its keys to applications. A restart brings their rights back.
#[must_use]
pub fn is_kept_out(node: &Address, seen: &Observation) -> bool {
    let mut closed = seen.marks_on(node).filter_map(|mark| mark.what.clients_out());
    seen.report(node).is_some_and(|report| closed.any(|out| out.run_id == report.run_id))
}

/// Whether a restore keeps applications from some primary. A standby does so too, but that is its normal state.
#[must_use]
pub fn is_closed_by_restore(shards: &[ShardState], seen: &Observation) -> bool {
    let mut primaries = shards.iter().filter_map(|state| state.primary.settled());
    !seen.marks.is_empty()
        && copy_of(&seen.marks).is_none()
        && primaries.any(|primary| is_kept_out(primary, seen))
}

/// The mark of a restore that replaces all keys of this node.
#[must_use]
pub fn unfinished_whole_restore<'a>(
    node: &Address,
    seen: &'a Observation,
) -> Option<&'a RestoringMark> {
    let on_node = seen.marks.iter().filter(|mark| mark.node == *node);
    on_node.filter_map(|mark| mark.what.restoring()).find(|restoring| !restoring.staged)
}

/// Whether all that these primaries hold was written by a restore, since no application has reached them from its
/// beginning on. Only then may they be emptied without a new consent.
///
/// A primary that does not answer gets no command, and is judged again when it is back.
#[must_use]
pub fn hold_only_restored_data(primaries: &[&Address], seen: &Observation) -> bool {
    let is_closed = |node: &&Address| {
        unfinished_whole_restore(node, seen).is_some()
            && (seen.report(node).is_none() || is_kept_out(node, seen))
    };
    let mut closed = seen.marks.iter().filter_map(|mark| mark.what.clients_out());
    primaries.iter().all(is_closed) && !closed.any(|out| out.was_open)
}

/// How a restore of all keys is undone, if that loses nothing.
#[must_use]
pub fn way_back_from_whole_restore(primaries: &[&Address], seen: &Observation) -> Option<WayBack> {
    let way_back = |mark: &RestoringMark| {
        mark.safety_copy.map(WayBack::LoadSafetyCopy).or(mark.was_empty.then_some(WayBack::Empty))
    };
    let of_node = |node: &Address| way_back(unfinished_whole_restore(node, seen)?);
    // Without a primary, any member tells whether a rollback is worth waiting for.
    let any = || seen.marks.iter().find_map(|mark| of_node(&mark.node));
    let way = primaries.first().map_or_else(any, |node| of_node(node))?;
    let is_agreed = primaries.iter().all(|node| of_node(node) == Some(way));
    (is_agreed && hold_only_restored_data(primaries, seen)).then_some(way)
}
