//! What follows from the reports of Sentinels: which node is primary, whether they could fail over, and which of
//! their entries are stale.

pub mod abandoned_switchover;
mod group;
pub mod instructions;
mod membership;
mod named_primary;
mod promotion;
pub mod refused_logins;
pub mod renamed_commands;
pub mod sentinel_messages;
pub mod sentinel_report;
mod voting;
mod watched;

pub use self::group::SentinelGroup;
pub use self::membership::{Ghosts, is_listed_as_replica, known_voters};
pub use self::named_primary::{all_astray, first_misled, named, naming, promoted_stranger};
pub use self::promotion::BEST_START_FROM_MS;
pub(super) use self::promotion::TOLERATED_PERIODS;
pub use self::voting::is_first_choice_locked;
