//! Writes snapshots and archived commands into the primaries of a deployment of any shape and version.
//!
//! A whole restore empties the primaries and writes keys under their own names, while applications are kept out. Any
//! other builds its keys under [staging names](names), and renames them at the end: applications go on meanwhile, and
//! never see a key that is half written. Neither resumes: after a failure, it begins again.

mod commands;
pub mod copy;
mod cross_slot;
mod emptying;
mod expiries;
mod finish;
mod importer;
mod journal;
mod load;
mod names;
mod pieces;
mod pipelines;
mod related_keys;
mod replay;
mod values;

pub use self::commands::unknown_commands;
pub use self::emptying::{empty, remove_staged_keys};
pub use self::load::{Outcome, Restore, Source, SourceStream};
pub use self::pipelines::{Primary, Target};
pub use self::replay::refuse_unreplayable;
pub(crate) use self::{
    commands::CommandTable,
    importer::{Importer, key_in_slot, sets_expiry},
};
