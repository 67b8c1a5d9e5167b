//! Self-service: lends the nodes of pools to topologies, takes them back clean, and makes passwords.
//!
//! A keeper changes a node only while a topology has it. Before and after, this does, under the node's loan.

mod cleaning;
mod erasing;
pub mod lending;
pub mod passwords;
mod replacing;
mod session;
mod tending;

pub use self::tending::run;
