//! Backups of the data in Redis: taking them, archiving the stream between them, and restoring them.
//!
//! Reading is no plan. Whichever instance holds a topology's lease looks after its backups, in a task beside its keeper
//! ([`care`]). Writing is a plan, whose keeper has the work done through [`crate::engine::data_work`]. The domain decides,
//! and `reeve-data` moves the bytes on threads of their own.

mod archiver;
mod backlog;
mod care;
mod checking;
mod dialer;
pub mod error;
pub mod events;
mod folder_relay;
mod for_plans;
mod key_report_desk;
mod key_reports;
pub mod repositories;
mod restoring;
mod retention;
mod rolling_back;
mod safety_copy;
mod scanning;
mod shared;
mod slot_moves;
mod snapshot;
mod streams;
mod supervisor;
mod taking;
mod tap_reader;
mod tapping;
mod uploads;

pub(crate) use self::dialer::Dialer;
pub use self::scanning::Scan;
pub(crate) use self::shared::on_thread;
pub use self::shared::{Backups, Options};
pub use self::supervisor::start;
