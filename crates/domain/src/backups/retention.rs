//! What may be deleted from an archive.

use chrono::{DateTime, Utc};

use super::recovery::{Archive, time};
use crate::model::backup::{Backup, BackupState};
use crate::model::timeline::Timeline;

/// The backups whose time is over. The last good one of a topology that exists stays, and so does a base from which times
/// are restored that are not as old as backups get.
#[must_use]
pub fn expired(archive: &Archive, topology_exists: bool, now: DateTime<Utc>) -> Vec<&Backup> {
    let is_needed = |backup: &Backup| {
        if !backup.is_good() {
            return backup.state == BackupState::Running;
        }
        let newer = || archive.good().take_while(|other| other.id != backup.id);
        let horizon = now - (backup.expires_at - backup.taken_at);
        let is_covered = |from: i64, to: i64| {
            newer()
                .flat_map(|other| archive.windows_of(other))
                .any(|span| span.from <= from && to <= span.to)
        };
        let mut recent =
            archive.windows_of(backup).into_iter().filter(|span| time(span.to) > horizon);
        (topology_exists && newer().next().is_none())
            || recent.any(|span| !is_covered(span.from.max(horizon.timestamp_millis()), span.to))
    };
    archive.backups.iter().filter(|backup| backup.expires_at <= now && !is_needed(backup)).collect()
}

/// The offset from which a timeline's segments are needed; `None` if no backup is a base for it.
#[must_use]
pub fn needed_from(archive: &Archive, timeline: &Timeline) -> Option<u64> {
    let shards = archive.good().filter_map(|backup| archive.continued(backup)).flatten();
    shards
        .filter(|(_, it)| it.id == timeline.id)
        .filter_map(|(shard, _)| Some(shard.position.as_ref()?.offset))
        .min()
}
