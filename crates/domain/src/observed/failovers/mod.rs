//! Turns successive looks at each shard into the events `detected`, `started`, `completed` and
//! `failed`. Each is emitted at most once per failover, whatever its cause.
//!
//! - `shard` is the state machine, one for each shard.
//! - `writes` remembers when each node accepted writes. Reported times are bounds, since nothing is
//!   known between looks: the old primary stopped between its last answer and its first missed one,
//!   and the successor began between two of its reports.
//! - `takeover_marks` distinguishes a plan's failovers from all others.
//! - `events` is what the journal gets.

pub mod events;
pub mod look;
mod shard;
mod takeover_marks;
mod writes;

use std::collections::BTreeMap;

use self::events::FailoverEvent;
use self::look::LookResult;
use self::shard::ShardFailovers;
use super::observation::Observation;
use super::shard_state::ShardState;
use crate::model::id::ShardId;
use crate::model::terms::PrimaryChange;
use crate::model::topology::Layout;

/// The shards of a topology, and the failovers under way.
#[derive(Debug, Default)]
pub struct Failovers(BTreeMap<ShardId, ShardFailovers>);

impl Failovers {
    /// Resumes from an earlier process's observation and the last events of unfinished failovers.
    #[must_use]
    pub fn resume(
        layout: &Layout,
        primary_changes: &BTreeMap<ShardId, PrimaryChange>,
        seen: &Observation,
        told: &[FailoverEvent],
    ) -> Self {
        let shards = ShardState::all(layout, seen).into_iter().map(|state| {
            let id = state.shard.id;
            let handed_over = primary_changes.get(&id).map(|change| &change.from);
            let told = told.iter().rfind(|event| event.shard() == id);
            (id, ShardFailovers::resume(&state, handed_over, seen, told))
        });
        Self(shards.collect())
    }

    /// Forgets failovers in progress, but not the primaries. Used while a topology is being
    /// created, when new primaries are expected.
    pub fn forget_failovers(&mut self) {
        self.0.values_mut().for_each(ShardFailovers::forget_failover);
    }

    /// Records one look, and returns the resulting events.
    pub fn note(&mut self, look: &LookResult<'_>) -> Vec<FailoverEvent> {
        let shards = ShardState::all(look.layout, look.seen);
        let gone = self.0.extract_if(.., |id, _| shards.iter().all(|state| state.shard.id != *id));
        let mut events: Vec<_> = gone.filter_map(|(_, shard)| shard.abandon(look)).collect();
        for state in &shards {
            self.0.entry(state.shard.id).or_default().note(state, look, &mut events);
        }
        events
    }

    /// Whether this shard's primary is expected to be replaced soon, so that its other members
    /// should be polled often.
    #[must_use]
    pub fn awaits_successor(&self, shard: ShardId) -> bool {
        self.0.get(&shard).is_some_and(ShardFailovers::awaits_successor)
    }
}

#[cfg(test)]
mod tests;
