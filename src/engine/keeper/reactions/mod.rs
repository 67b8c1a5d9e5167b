//! Plans that a keeper submits automatically. They are ordinary plans, like an operator's.
//!
//! - [`automatic_failover`] replaces a dead primary, if the topology's policy allows it.
//! - [`former_primary`] asks for a repair when an old primary comes back after a failover.
//! - [`cluster_moves`] accepts a cluster's own changes as the wanted state.

pub mod automatic_failover;
pub mod cluster_moves;
pub mod cut_over_fence;
pub mod former_primary;
