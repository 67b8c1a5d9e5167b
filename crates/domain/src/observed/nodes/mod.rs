//! What one node's reports show over time: whether it lives, how it is doing, and what it refuses.

pub mod condition;
pub mod config_rewrites;
pub mod health;
pub mod history;
pub mod past_offsets;
pub mod pauses;
pub mod recurring_errors;
pub mod refused_writes;
pub mod shared_files;
