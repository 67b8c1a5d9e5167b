//! What a keeper asks for by itself. Each is an ordinary plan, as if a person had asked.
//!
//! - [`automatic_failover`] has another node take over from a primary that is gone, where the topology's policy says so.
//! - [`old_primary`] asks for a repair when an old primary comes back after a failover.
//! - [`cluster_moves`] takes over what a cluster does by itself.

pub mod automatic_failover;
pub mod cluster_moves;
pub mod old_primary;
