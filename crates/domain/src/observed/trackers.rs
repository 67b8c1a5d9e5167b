//! What earlier looks add to a new one. A single look cannot show that a node has lost its keys, changed its id or
//! served alone, so each tracker here compares looks. What has to outlast the keeper becomes a mark.

use super::cluster::foreign_moves::ForeignMoves;

use super::cluster::moved_nodes::note_moves;
use super::marks::Mark;
use super::nodes::condition::note_unseen_service;

use super::nodes::past_offsets;
use super::nodes::pauses::Pauses;
use super::nodes::recurring_errors::RecurringErrors;
use super::observation::Observation;
use super::replicas::{damaged, foreign_copies};
use super::shard_state::ShardState;

use super::ledger::{foreign_nodes, only_copies, retired_members};
use super::single_shard::{emptied_successors, forgotten_roles, last_primary, lone_service};
use crate::Timestamp;
use crate::model::Layout;

/// The trackers of one topology.
#[derive(Debug, Default)]
pub struct Trackers {
    recurring_errors: RecurringErrors,
    pauses: Pauses,
    foreign_moves: ForeignMoves,
}

impl Trackers {
    /// Starts from the last look that an earlier keeper has stored.
    pub fn resume(&mut self, stored: &mut Observation) {
        self.foreign_moves.note(stored);
    }

    /// Writes into a new look what follows from earlier ones, and returns the marks to be stored. The order matters:
    /// later trackers read what earlier ones have written.
    pub fn annotate(
        &mut self,
        layout: &Layout,
        before: Option<&Observation>,
        seen: &mut Observation,
        now: Timestamp,
    ) -> Vec<Mark> {
        if let Some(before) = before {
            seen.ledger.clone_from(&before.ledger);
            foreign_nodes::mask(layout.mode(), before, seen, now);
        }
        self.recurring_errors.note(seen);
        self.pauses.note(seen);
        self.foreign_moves.note(seen);
        seen.note_successors();
        note_moves(seen);
        note_unseen_service(seen, now);
        let Some(before) = before else { return vec![] };
        past_offsets::note(before, seen);
        foreign_copies::note(layout, before, seen);
        for (shard, _) in layout.shards() {
            damaged::note(shard, before, seen);
        }
        let Some(shard) = layout.single_shard() else {
            seen.ledger.last_primary = None;
            seen.ledger.only_copies.clear();
            return vec![];
        };
        forgotten_roles::note(shard, before, seen);
        last_primary::note(shard, before, seen);
        only_copies::note(shard, before, seen);
        let mut marks = lone_service::note(shard, seen);
        marks.extend(emptied_successors::note(shard, seen));
        // Discovery reads this observation before the next look has loaded the marks.
        let retired = retired_members::marks(shard, seen);
        seen.marks.extend(retired.iter().cloned());
        marks.extend(retired);
        marks
    }
}

/// Enters an annotated look into its ledger. Returns the marks for primaries that have come back empty, and for members that
/// have come back with another id.
pub fn enter_copies(layout: &Layout, shards: &[ShardState], seen: &mut Observation) -> Vec<Mark> {
    let mut ledger = std::mem::take(&mut seen.ledger);
    let mut marks = ledger.note_copies(layout, shards, seen);
    marks.extend(ledger.note_identities(layout.members(), seen));
    seen.ledger = ledger;
    marks
}
