//! A plan's life: its states, what may be asked of it, and its legal transitions.
//!
//! ```text
//! proposed ──► queued ──► running ⇄ paused      (queued ──► paused if the plan is stale)
//!    │            │          │         │
//!    └────────────┴──────────┴─────────┴──► succeeded · failed · cancelled · superseded (final)
//! ```

use chrono::{DateTime, TimeDelta, Utc};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use super::id::PlanId;
use super::node::Address;
use super::words::words;

/// How one plan takes the place of another that is active.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Displaces {
    pub plan: PlanId,
    pub by: Displacement,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Displacement {
    /// An emergency: the active plan pauses, and resumes afterwards.
    Preempt,
    /// The active plan ends.
    Supersede,
}

/// How far a step has come.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Progress {
    pub done: u64,
    pub total: u64,
    /// What is counted: nodes, slots, keys.
    pub unit: String,
    pub rate_per_second: Option<f64>,
    pub eta_seconds: Option<f64>,
}

#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    ToSchema,
    strum::Display,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum PlanState {
    Proposed,
    Queued,
    Running,
    Paused,
    Succeeded,
    Failed,
    Cancelled,
    Superseded,
}

/// What somebody asked of a running plan; it is granted at the next safe point.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Requested {
    Pause,
    Cancel,
    Supersede,
}

words!(PlanState, WaitingFor, Displacement, Requested);

/// What a plan waits for while it makes no step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum WaitingFor {
    /// A person paused it.
    Operator,
    /// A step has a hazard that nobody accepted.
    Consent,
    /// A node that does not answer.
    Node,
    /// Nodes that do not agree yet.
    Convergence,
    /// A retry whose time has not come.
    Retry,
    /// A shard that rests after a failover.
    Hold,
    /// A replica that takes a full copy.
    Sync,
    /// A replica of a node that keys move to, which is too far behind.
    ReplicaLag,
    /// Room on a node that keys move to.
    Memory,
    /// An emergency that goes first.
    Preempted,
    /// The world is not as this plan knew it (perhaps the database was restored from a backup):
    /// look, then resume or cancel.
    Stale,
}

/// Whom a plan waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Waiting {
    #[serde(rename = "for")]
    pub reason: WaitingFor,
    pub why: String,
    pub nodes: Vec<Address>,
    /// When the plan fails unless something changes; null where it waits as long as it takes.
    pub until: Option<DateTime<Utc>>,
}

impl Waiting {
    /// Whether a stored wait still describes its plan, since the record outlives the wait. `Operator` is also the reason
    /// of a requested pause, during which no node is to be restarted.
    #[must_use]
    pub fn is_current(
        &self,
        state: PlanState,
        requested: Option<Requested>,
        waiting_for: Option<WaitingFor>,
    ) -> bool {
        let is_stopped = state == PlanState::Paused || requested.is_some();
        waiting_for == Some(self.reason) && !(is_stopped && self.reason == WaitingFor::Operator)
    }

    /// Whether both have the same reason and text, and nearly the same deadline.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        const MOMENT: TimeDelta = TimeDelta::seconds(5);
        let same_time = match (self.until, other.until) {
            (Some(one), Some(two)) => (one - two).abs() < MOMENT,
            (one, two) => one == two,
        };
        same_time && (self.reason, &self.why) == (other.reason, &other.why)
    }
}

/// Why a plan or a step failed, and what to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PlanError {
    pub code: String,
    pub message: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
    pub recovery: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StepState {
    Pending,
    Running,
    Done,
    /// It turned out not to be needed.
    Skipped,
    Failed,
}

impl PlanState {
    #[must_use]
    pub fn is_final(self) -> bool {
        match self {
            Self::Proposed | Self::Queued | Self::Running | Self::Paused => false,
            Self::Succeeded | Self::Failed | Self::Cancelled | Self::Superseded => true,
        }
    }
}
