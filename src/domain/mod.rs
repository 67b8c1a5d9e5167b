//! What Reeve knows and decides. Pure: no I/O, no clock, no randomness; whatever changes with time
//! or chance comes in as a value.
//!
//! The words are those of `ARCHITECTURE.md`, one per concept. The invariants:
//!
//! - A [`crate::domain::model::topology::Shards`] covers every slot exactly once.
//! - Who is primary is seen ([`view`]), never stored; only a plan's terms pin one, while it runs.
//! - A step is complete data: whoever performs it has nothing left to choose.
//! - [`crate::domain::steps::action::Action::check`] alone says whether a step is done, ready, waiting or blocked, and it
//!   says so of what was seen, never of a command's reply.

pub mod admission;
pub mod advice;
pub mod decisions;
pub mod diagnosis;
pub mod execution;
pub mod files;
pub mod incidents;
pub mod model;
pub mod observed;
pub mod operations;
pub mod placement;
pub mod plan_record;
pub mod planner;
pub mod preview;
pub mod rollouts;
pub mod steps;
pub mod survivability;
pub mod webhooks;

/// Times come from the database, or from the clock at the edge; here they are only compared.
pub type Timestamp = chrono::DateTime<chrono::Utc>;
