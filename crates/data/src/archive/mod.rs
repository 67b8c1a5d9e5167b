//! Repositories, and what is where in them:
//!
//! ```text
//! keys/ID.age                                        the repository's key, under Reeve's secret key
//! backups/ID/manifest.json.zst.age                   written last
//! backups/ID/shard-INDEX-ATTEMPT.rdb.zst.age
//! backups/ID/commands.resp.zst.age                   of a salvage
//! streams/ID/manifest.json.zst.age
//! streams/ID/segments/FROM-TO-SESSION.resp.zst.age   the offsets that it covers
//! ```

mod keys;
mod place;
mod remote_folder;
mod repository;
mod segments;
mod spool;

use reeve_domain::model::{BackupId, TimelineId};

pub use self::keys::{Keys, is_recipient};
pub use self::place::{Bucket, Place};
pub use self::remote_folder::{FolderRelay, FolderRequest};
pub use self::repository::Repository;
pub use self::segments::SegmentName;
pub use self::spool::{Budget, Sealed, Sealer, Spool};

pub const BACKUPS: &str = "backups";
pub const STREAMS: &str = "streams";
pub const MANIFEST: &str = "manifest.json.zst.age";

#[must_use]
pub fn folder_of_backup(id: BackupId) -> String {
    format!("{BACKUPS}/{id}")
}

#[must_use]
pub fn folder_of_timeline(id: TimelineId) -> String {
    format!("{STREAMS}/{id}")
}
