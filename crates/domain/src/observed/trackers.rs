//! What earlier looks add to a new one. A single look cannot show that a node has lost its keys, changed its id or
//! served alone, so each tracker here compares looks. What has to outlast the keeper becomes a mark.

use super::cluster::foreign_moves::ForeignMoves;
use super::cluster::former_identities::FormerIdentities;
use super::cluster::moved_nodes::note_moves;
use super::marks::Mark;
use super::nodes::condition::note_unseen_service;
use super::nodes::emptied_primaries::EmptiedPrimaries;
use super::nodes::past_offsets;
use super::nodes::pauses::Pauses;
use super::nodes::recurring_errors::RecurringErrors;
use super::observation::Observation;
use super::replicas::{damaged, foreign_copies};
use super::shard_state::ShardState;
use super::single_shard::lone_service::LoneService;
use super::single_shard::retired_members::RetiredMembers;
use super::single_shard::{emptied_successors, forgotten_roles, last_primary, only_copies};
use crate::Timestamp;
use crate::model::Layout;

/// The trackers of one topology.
#[derive(Debug, Default)]
pub struct Trackers {
    emptied_primaries: EmptiedPrimaries,
    retired_members: RetiredMembers,
    lone_service: LoneService,
    former_identities: FormerIdentities,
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
        let Some(shard) = layout.single_shard() else { return vec![] };
        forgotten_roles::note(shard, before, seen);
        last_primary::note(shard, before, seen);
        only_copies::note(shard, before, seen);
        let mut marks = Vec::new();
        marks.extend(self.lone_service.note(shard, seen));
        marks.extend(emptied_successors::note(shard, seen));
        // Discovery reads this observation before the next look has loaded the marks.
        let retired = self.retired_members.note(shard, before, seen);
        seen.marks.extend(retired.iter().cloned());
        marks.extend(retired);
        marks
    }

    /// The marks for primaries that have come back empty, and for members that have come back with another id.
    pub fn marks(
        &mut self,
        layout: &Layout,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Vec<Mark> {
        let mut marks = Vec::new();
        marks.extend(self.emptied_primaries.note(layout, shards, seen));
        marks.extend(self.former_identities.note(layout.members(), seen));
        marks
    }
}
