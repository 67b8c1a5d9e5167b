//! Keeps a standby's data when its source may have lost it: the standby stops, or is saved before it is synced anew.

use std::time::{Duration, Instant};

use reeve_data::writer::copy::Past;

use super::error::{Result, impossible};
use super::workers::Worker;
use crate::clock;
use crate::domain::model::backup::Position;
use crate::domain::model::source::{CopyStatus, SourceShard};
use crate::domain::model::{Address, BackupId};
use crate::domain::sources::continuity::{Continuity, Lineage};
use crate::engine::Engine;
use crate::engine::data_work::{CopyOrder, Job, Nodes};
use crate::engine::leases::Lease;

/// After this long the source is judged again, and with that another safety copy is tried.
const TRY_AGAIN_AFTER: Duration = Duration::from_mins(1);

/// The safety copy of a standby. No worker runs meanwhile.
pub enum Saving {
    Running { job: Job, positions: Vec<Position> },
    Failed { why: String, at: Instant },
}

/// What the worker of one shard needs to judge the source by.
pub fn past_of(shard: &SourceShard, all: &[SourceShard], status: &CopyStatus) -> Past {
    let own = shard.served();
    let writes =
        status.last_writes.iter().filter(|(slots, _)| !slots.intersection(&own).is_empty());
    let lineage = |other: &SourceShard| Lineage {
        history: other.end.history.clone(),
        fork: other.fork.clone(),
    };
    Past {
        was_whole: status.was_whole || status.is_whole,
        last_writes: writes.map(|(_, position)| position.clone()).collect(),
        saved: status.saved.clone(),
        other_shards: all.iter().filter(|other| other.slots != shard.slots).map(lineage).collect(),
    }
}

/// Notes in the status whether a worker has found the source to have lost data. Returns the positions that have to be saved.
pub fn take_objections(workers: &[Worker], status: &mut CopyStatus) -> Vec<Position> {
    let mut unproven = Vec::new();
    for objection in workers.iter().filter_map(|worker| worker.standing().objection) {
        match objection {
            Continuity::Continued => {}
            Continuity::Unproven(positions) => unproven.extend(positions),
            Continuity::Diverged(divergence) => status.divergence = Some(divergence.words()),
        }
    }
    unproven
}

impl Saving {
    /// Saves all primaries of the standby, which hold the writes up to `positions`.
    pub fn begin(
        engine: &Engine,
        lease: &Lease,
        primaries: Vec<Address>,
        nodes: Nodes,
        positions: Vec<Position>,
    ) -> Self {
        let Some(data) = &engine.data else {
            return Self::Failed { why: "no backups are kept here".to_owned(), at: Instant::now() };
        };
        let order = CopyOrder {
            id: BackupId(clock::new_id()),
            plan: None,
            nodes: primaries.into_iter().map(|node| (node, None)).collect(),
            is_before_restore: true,
            reason: "before: a full sync from a source with another history".to_owned(),
        };
        Self::Running { job: data.copy(order, nodes, lease), positions }
    }

    /// Fails for as long as the workers have to wait.
    pub async fn check(&mut self, status: &mut CopyStatus) -> Result<()> {
        if let Self::Running { job, positions } = self {
            if !job.outcome.is_finished() {
                return Err(impossible(
                    "the source has another history, so the copy's keys are saved first",
                ));
            }
            let why = match (&mut job.outcome).await {
                Ok(Ok(_)) => {
                    status.saved.append(positions);
                    status.lacks_safety_copy = false;
                    return Ok(());
                }
                Ok(Err(fault)) => fault.message,
                Err(error) => error.to_string(),
            };
            *self = Self::Failed { why, at: Instant::now() };
        }
        match self {
            Self::Failed { why, at } if at.elapsed() < TRY_AGAIN_AFTER => {
                status.lacks_safety_copy = true;
                Err(impossible(format!(
                    "the source has another history, and the copy's keys cannot be saved: {why}"
                )))
            }
            Self::Failed { .. } | Self::Running { .. } => Ok(()),
        }
    }
}
