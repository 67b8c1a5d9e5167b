//! The parts of a spec that come from an order to a pool.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What the data of a topology from a pool is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// Keys are kept on disk, and writes are refused when memory is full.
    #[default]
    Store,
    /// Nothing is kept on disk, and the least recently used keys make room.
    Cache,
}
