//! The source files of Reeve's engine, compiled once more so that `crate::store` is the store in memory. What never
//! touches the store in a run is the package `reeve`'s own.

pub use reeve::engine::{audit, data_work, events, flagged_topologies, leases, low_pools, openid};

pub use reeve::engine::source_work;

pub use self::shared::{Engine, Options};

#[path = "../../../src/engine/credential_networks.rs"]
mod credential_networks;
#[path = "../../../src/engine/database_restore.rs"]
mod database_restore;
#[path = "../../../src/engine/history.rs"]
mod history;
#[path = "../../../src/engine/keeper/mod.rs"]
pub mod keeper;
#[path = "../../../src/engine/last_seen.rs"]
mod last_seen;
#[path = "../../../src/engine/logins.rs"]
pub mod logins;
#[path = "../../../src/engine/look.rs"]
pub mod look;
#[expect(dead_code, reason = "no run has rollouts")]
#[path = "../../../src/engine/requests/mod.rs"]
pub mod requests;
#[path = "../../../src/engine/secret_access.rs"]
mod secret_access;
#[path = "../../../src/engine/shared.rs"]
pub mod shared;
#[path = "../../../src/engine/watch/mod.rs"]
pub mod watch;
