//! What Reeve knows and decides. Pure: no I/O, clock or randomness; times and random values are
//! passed in.
//!
//! See `ARCHITECTURE.md` for the parts and invariants, and `docs/internals/glossary.md` for the
//! vocabulary.

pub mod admission;
pub mod advice;
pub mod backups;
pub mod decisions;
pub mod diagnosis;
pub mod event_text;
pub mod execution;
pub mod files;
pub mod finished_resets;
pub mod gate;
pub mod incidents;
pub mod losses;
pub mod model;
pub mod observed;
pub mod operations;
pub mod placement;
pub mod plan_record;
pub mod plan_waits;
pub mod planner;
pub mod pools;
pub mod preview;
pub mod rollouts;

pub mod safety_copies;
pub mod sources;
pub mod steps;
pub mod survivability;
pub mod webhooks;

/// Times come from the database, or from the clock at the edge; here they are only compared.
pub type Timestamp = chrono::DateTime<chrono::Utc>;
