//! The chosen mode and node counts, before any node has an address.

use crate::advice::warnings::Warnings;
use crate::model::{FieldError, Mode, Refusal};

#[derive(Debug, Clone)]
pub(crate) struct Choice {
    pub mode: Mode,
    pub shards: usize,
    /// Per shard.
    pub replicas: usize,
    pub sentinels: usize,
    /// Whether the Sentinels have servers of their own.
    pub sentinels_apart: bool,
    pub rationale: Vec<String>,
    pub warnings: Warnings,
}

pub(super) fn refuse<T>(pointer: &str, detail: String) -> Result<T, Refusal> {
    Err(Refusal::Invalid(vec![FieldError::new(pointer, detail)]))
}

/// The mode's display name.
pub(super) fn mode_name(mode: Mode) -> &'static str {
    match mode {
        Mode::Replication => "replication",
        Mode::Sentinel => "Sentinel",
        Mode::Cluster => "Redis Cluster",
    }
}

/// Formats a number with at most one decimal, and none from 1000 up.
pub(super) fn tidy(number: f64) -> String {
    if number >= 1000.0 {
        format!("{number:.0}")
    } else {
        format!("{}", (number * 10.0).round() / 10.0)
    }
}
