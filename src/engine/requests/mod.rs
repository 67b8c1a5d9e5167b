//! Turning requests into plans. Each request becomes a stored plan, or a refusal with nothing
//! changed.
//!
//! - [`create`] makes a topology with its first plan; [`adopt`] takes over a running deployment
//!   without a plan; [`submit`] plans a change to an existing topology, using its [`past`];
//!   [`offers`] lists the remedies for a topology that is not as wanted.
//! - [`plan_control`] starts, pauses, resumes, cancels and retries plans; [`nodes`] registers
//!   single nodes.
//! - [`rollouts`] applies one change to many topologies in turn.
//! - [`draft`] is what they share: what a request would do, as previews show it and plans store it;
//!   [`amend`] and [`preview`] work that out, and [`recheck`] does so again before a waiting plan begins.
//! - [`observe`] takes the look that a request is answered from; [`slot_survey`] looks into slots
//!   that are to move.
//! - Several checks can refuse a request. [`credential_check`] keeps passwords from going where they do not belong.
//!   [`limits`] keeps limited tokens away from the nodes of others. [`acl_users`] protects the users that nodes need.
//!   [`shared_sentinels`] protects other topologies that have the same Sentinels. [`hooks`] makes sure that somebody
//!   hears what a plan waits for.
//!
//! [`crate::domain::operations`] defines what an operation changes, and [`crate::domain::planner`]
//! which steps it takes. Nothing here changes a node: the topology's keeper does that when it finds
//! the plan. A proposed plan starts only if the nodes are unchanged since it was made.

mod acl_users;
pub mod adopt;
mod amend;
mod checklist;
pub mod create;
mod credential_check;
mod credential_pairing;
mod data;
pub mod draft;
mod drills;
pub mod error;
mod hooks;
mod leavers;
mod limits;
pub mod nodes;
pub mod observe;
mod offers;
mod past;
pub mod plan_control;
mod preview;
mod recheck;
pub mod rollouts;
mod sentinel_logins;
mod shared_sentinels;
pub mod slot_survey;
mod sources;
pub mod submit;
