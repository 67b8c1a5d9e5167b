//! What Reeve does without being asked, mainly whether to replace a missing primary. Evidence leads
//! to a verdict, and a case file records why.
//!
//! - [`case`]: what is known when a shard misses its primary.
//! - [`timeline`]: since when it is missing, and when it last showed life.
//! - [`evidence`]: what each witness reports about the suspect. Any sign of life is a veto.
//! - [`judge`]: when to fail over, or why not.
//! - `successors`: which replicas may take over without a person.
//! - [`zones`]: whether Reeve itself is cut off.
//! - [`case_file`]: the record of a decision, even of one to do nothing.
//! - [`former_primary`]: what is left to do when the replaced primary is back.
//! - [`drills`]: whether Reeve would replace a primary that a drill takes down.
//! - [`cluster_moves`]: which changes that a cluster made by itself are accepted.
//!
//! This module only decides: a keeper calls it after each look, and submits an ordinary plan.

pub mod case;
pub mod case_file;
pub mod cluster_moves;
pub mod drills;
pub mod evidence;
pub mod former_primary;
pub mod judge;
mod successors;
#[cfg(test)]
mod tests;
pub mod timeline;
