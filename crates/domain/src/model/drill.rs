//! Drills: rehearsed failovers, with their predicted and measured downtime.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::downtime::Downtime;
use super::id::ShardId;
use super::node::Address;

/// What happens to the primary. New kinds may be added.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DrillKind {
    /// It hands over to a replica, as in a planned failover.
    HandOver,
    /// An external job, triggered by a webhook, kills its process.
    Kill,
    /// It does not answer for a while.
    Freeze,
}

/// The part of a plan's terms that says what a drill does to which primary.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillTerm {
    pub kind: DrillKind,
    pub shard: ShardId,
    pub primary: Address,
    /// The run id of the primary.
    pub run_id: String,
    /// How long the primary is frozen, in a `Freeze` drill.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seconds: Option<u32>,
    /// The predicted write downtime.
    pub foretold: Downtime,
}

/// How a drill ended. New outcomes may be added.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DrillOutcome {
    TakenOver,
    /// The old primary is still primary, or the shard has none.
    NotTakenOver,
    /// Reeve stopped during the drill, so there are no measurements.
    Interrupted,
    /// Somebody cancelled it before another node had taken over.
    Cancelled,
}

/// A rehearsed failover.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Drill {
    /// What happened to the primary: `hand_over`, `kill` or `freeze`. There may be others in later releases.
    #[schema(value_type = String, example = "hand_over")]
    pub kind: DrillKind,
    pub shard: ShardId,
    pub old_primary: Address,
    /// Null while it lasts, and where nobody took over.
    pub new_primary: Option<Address>,
    /// `taken_over`; `not_taken_over`: the old primary leads on, or nobody does; `interrupted`: Reeve, or its
    /// connection to the database, ended in the middle, and nothing was measured; `cancelled`: somebody ended it before. Null while it lasts. There may be others in later releases.
    #[schema(value_type = Option<String>, example = "taken_over")]
    pub outcome: Option<DrillOutcome>,
    /// For how long nobody was expected to take writes, in milliseconds.
    pub foretold_ms: Downtime,
    /// What a client saw that wrote all the while. Null while the drill lasts, and where it was interrupted.
    pub measured: Option<DrillMeasured>,
}

/// What a client saw that wrote all the while.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DrillMeasured {
    /// The longest time between two acknowledged writes, in milliseconds.
    pub unavailable_ms: u64,
    /// How many writes were acknowledged.
    pub writes: u64,
    /// How many failed, by the first word of the server's error, or by `unreachable` and `no_answer`.
    pub errors: BTreeMap<String, u64>,
    /// How many were acknowledged and are gone; null where they could not be read afterwards.
    pub lost_writes: Option<u64>,
}

impl Drill {
    #[must_use]
    pub fn begun(term: &DrillTerm) -> Self {
        Self {
            kind: term.kind,
            shard: term.shard,
            old_primary: term.primary.clone(),
            new_primary: None,
            outcome: None,
            foretold_ms: term.foretold,
            measured: None,
        }
    }

    /// Completes the drill, given the primary at its end.
    #[must_use]
    pub fn ended(self, primary: Option<&Address>, measured: Option<DrillMeasured>) -> Self {
        let new_primary = primary.filter(|primary| **primary != self.old_primary).cloned();
        let outcome = match new_primary {
            Some(_) => DrillOutcome::TakenOver,
            None => DrillOutcome::NotTakenOver,
        };
        Self { new_primary, outcome: Some(outcome), measured, ..self }
    }
}
