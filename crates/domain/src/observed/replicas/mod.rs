//! How replicas differ from their primary, and which of them can take over.

pub mod blank_replicas;
pub mod candidates;
pub mod clocks;
pub mod damaged;
pub mod data_formats;
pub mod divergence;
pub mod foreign_copies;
pub mod new_links;
pub mod shortcomings;
pub mod takeover;
