//! Keeps a restore from evicting keys.
//!
//! How much memory a value takes is known only when the server has it, and a server evicts at the next command of any
//! client. So `maxmemory` is raised while keys are staged, and the writer gives up as soon as the true limit is passed.

use crate::model::Address;
use crate::observed::Observation;

pub const MEMORY_LIMIT: &str = "maxmemory";

/// More than the two batches that a writer has on their way can take, however well they were compressed.
const LEAST_HEADROOM: u64 = 64 << 20;

/// A node's `maxmemory` as it is when no restore has raised it; `None` if it has no limit.
#[must_use]
pub fn true_limit(node: &Address, seen: &Observation) -> Option<u64> {
    let mut marks = seen.marks_on(node).filter_map(|mark| mark.what.setting());
    let limit = match marks.find(|mark| mark.name == MEMORY_LIMIT) {
        Some(mark) => mark.original.parse().ok()?,
        None => seen.report(node)?.memory.max_bytes,
    };
    (limit > 0).then_some(limit)
}

/// It is still a limit, since Reeve may die before it lowers it again.
#[must_use]
pub fn raised(limit: u64) -> u64 {
    limit.saturating_add(limit.max(LEAST_HEADROOM))
}

/// The memory beyond which staging stops. Where the limit cannot be raised, the headroom has to come from below it.
#[must_use]
pub fn staging_ceiling(limit: u64, is_raised: bool) -> u64 {
    if is_raised { limit } else { limit - LEAST_HEADROOM.min(limit / 4) }
}
