//! A copy of a source, and its comparisons, as answers show them.

use chrono::{DateTime, Utc};
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::domain::model::source::{CopyState, CopyStatus, DifferingKey};
use crate::store::copies::Comparison;

/// How the copy of `spec.source` stands.
#[derive(Debug, Serialize, ToSchema)]
pub struct SourceStatus {
    /// `copying` in a full sync, `following`, `interrupted`, or `diverged` when the source has lost data that the copy has.
    #[schema(value_type = String)]
    state: CopyState,
    since: DateTime<Utc>,
    /// `psync`, or `scan` where the source refuses that.
    method: &'static str,
    /// How many the copy has.
    keys: u64,
    /// How many the source has, also of those that are not copied.
    source_keys: u64,
    /// How much of the source's stream is not applied yet.
    lag_bytes: u64,
    /// How long the oldest write that the copy lacks may be ago; null while it has only a part of the keys.
    lag_seconds: Option<f64>,
    /// The copy has every write until then; null while it has only a part of the keys.
    current_at: Option<DateTime<Utc>>,
    /// Why it is interrupted, or has diverged.
    error: Option<String>,
    /// Commands that the source has run with keys of several slots, and that this cluster would refuse.
    cross_slot_commands: Vec<String>,
}

impl From<CopyStatus> for SourceStatus {
    fn from(status: CopyStatus) -> Self {
        Self {
            state: status.state,
            since: status.since,
            method: if status.is_by_scan { "scan" } else { "psync" },
            keys: status.keys,
            source_keys: status.source_keys,
            lag_bytes: status.lag_bytes,
            lag_seconds: status.lag_seconds,
            current_at: status.current_at,
            error: status.error,
            cross_slot_commands: status.cross_slot.into_iter().collect(),
        }
    }
}

/// A comparison of all keys of a copy with its source. The counts are zero until it has succeeded.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Comparison)]
pub struct ComparisonView {
    id: Uuid,
    topology: String,
    /// `running`, `succeeded` whatever it found, or `failed`.
    state: &'static str,
    asked_at: DateTime<Utc>,
    finished_at: Option<DateTime<Utc>>,
    /// How many keys of the source were compared.
    keys: u64,
    equal: u64,
    /// The copy lacks them.
    missing: u64,
    /// Only the copy has them.
    surplus: u64,
    /// They differ in value or expiry.
    different: u64,
    /// Up to 20 of the keys that are not equal.
    examples: Vec<DifferingKey>,
    error: Option<String>,
}

impl From<Comparison> for ComparisonView {
    fn from(comparison: Comparison) -> Self {
        let Comparison { id, topology, asked_at, finished_at, differences, error, .. } = comparison;
        let state = match (&differences, &error) {
            (Some(_), _) => "succeeded",
            (None, Some(_)) => "failed",
            (None, None) => "running",
        };
        let found = differences.unwrap_or_default();
        Self {
            id,
            topology,
            state,
            asked_at,
            finished_at,
            keys: found.keys,
            equal: found.equal,
            missing: found.missing,
            surplus: found.surplus,
            different: found.different,
            examples: found.examples,
            error,
        }
    }
}
