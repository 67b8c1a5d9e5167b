//! Backups of the data in Redis: `reeve backup`, `backups`, `restore`, `clone` and `repositories`.

mod files;
mod list;
mod names;
mod progress;
mod repositories;
mod restore;
mod take;

pub use self::list::BackupsArgs;
pub use self::names::OWN_DATABASE;
pub use self::repositories::RepositoriesArgs;
pub use self::restore::{CloneArgs, RestoreArgs};
pub use self::take::BackupArgs;
