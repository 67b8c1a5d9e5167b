//! What the executors of steps decide from moment to moment, as pure functions. The executors
//! themselves, in `engine/keeper/executors`, send the requests and hand the answers back.
//!
//! - [`node_requests`]: requests to nodes, and their replies.
//! - [`command_errors`]: which node errors fail a step.
//! - [`remains`]: what an emptied node still has of its data.
//! - [`repeats`]: when to stop repeating a step that keeps being undone.
//! - [`hand_over`]: changing the primary of a non-cluster shard.
//! - [`restart`]: whether a node that cannot write its config file may be restarted.
//! - [`slot_chunk`] and [`slot_announcement`]: slot migration. Which slots are open
//!   together, how many keys go in a batch, and how the new owner is announced.
//! - [`acknowledgement`]: which moved keys would survive their target.
//! - [`standstill`]: how long the source may block on the target.
//! - [`key_survey`]: what slots contain before they move.
//! - [`move_fitness`]: whether source and target can complete a move.
//! - [`stranded_keys`]: whether unowned slots go to the nodes that have their keys.
//! - [`drill_writes`]: evaluating a client's writes during a failover drill.
//! - [`takeover_time`]: how long it takes to replace a dead primary.

pub mod acknowledgement;

pub mod command_errors;
pub mod drill_writes;
pub mod hand_over;
pub mod key_survey;
pub mod move_fitness;
pub mod node_requests;

pub mod refused_settings;
pub mod remains;
pub mod repeats;
pub mod restart;
pub mod slot_announcement;
pub mod slot_chunk;
pub mod slot_jobs;
pub mod standstill;
pub mod stranded_keys;
pub mod takeover_time;
