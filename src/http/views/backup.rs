//! Backups as the API shows them.

use chrono::{DateTime, Utc};
use serde::Serialize;
use utoipa::ToSchema;

use crate::domain::backups::recovery::Archive;
use crate::domain::model::backup::{BackupState, ShardBackup};
use crate::domain::model::{Address, BackupId, PlanId};
use crate::store::backups::StoredBackup;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Backup)]
pub struct BackupView {
    id: BackupId,
    /// The name that its topology had; null for an upload.
    topology: Option<String>,
    /// `scheduled`, `manual`, `safety` (made before a plan gave data up) or `salvage` (the writes of a former primary).
    kind: &'static str,
    /// `running`, `succeeded` or `failed`.
    state: &'static str,
    repository: String,
    /// The host whose folder `local` has it.
    host: Option<String>,
    taken_at: DateTime<Utc>,
    finished_at: Option<DateTime<Utc>>,
    keys: u64,
    /// How many writes a salvage has.
    commands: Option<u64>,
    /// The size of its files; while it runs, how much was read.
    bytes: u64,
    /// What it takes in the repository.
    stored_bytes: u64,
    shards: Vec<ShardView>,
    /// When it was last read back whole.
    verified_at: Option<DateTime<Utc>>,
    /// Whether it is being read back again.
    verifying: bool,
    /// The last good one of a topology stays beyond this, and so does one that a window needs.
    expires_at: DateTime<Utc>,
    /// The plan before whose loss it was made.
    plan: Option<PlanId>,
    reason: Option<String>,
    requested_by: String,
    /// Why it has failed, or its last verification.
    error: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BackupShard)]
struct ShardView {
    index: u16,
    /// The node that was read.
    node: Option<Address>,
    slots: Option<String>,
    keys: u64,
    /// Of the server, such as `Redis 7.0.15`.
    version: String,
    /// `snapshot` is of one instant; a `scan` or an `upload` may not be.
    method: &'static str,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct BackupStatus {
    /// When the newest good backup was taken.
    newest_at: Option<DateTime<Utc>>,
    /// The newest time whose state can be restored.
    restorable_until: Option<DateTime<Utc>>,
}

impl From<&Archive> for BackupStatus {
    fn from(archive: &Archive) -> Self {
        Self {
            newest_at: archive.good().next().map(|backup| backup.taken_at),
            restorable_until: archive.restorable_until(),
        }
    }
}

impl From<ShardBackup> for ShardView {
    fn from(shard: ShardBackup) -> Self {
        let method = match (&shard.position, &shard.node) {
            (Some(_), _) => "snapshot",
            (None, Some(_)) => "scan",
            (None, None) => "upload",
        };
        Self {
            index: shard.index,
            node: shard.node,
            slots: shard.slots.map(|slots| slots.to_string()),
            keys: shard.contents.keys,
            version: shard.version,
            method,
        }
    }
}

impl From<StoredBackup> for BackupView {
    fn from(StoredBackup { backup, bytes_read, has_worker }: StoredBackup) -> Self {
        let ((bytes, stored_bytes), is_running) =
            (backup.bytes(), backup.state == BackupState::Running);
        Self {
            keys: backup.keys(),
            id: backup.id,
            topology: backup.origin.map(|origin| origin.name),
            kind: backup.kind.as_str(),
            state: backup.state.as_str(),
            repository: backup.storage.repository,
            host: backup.storage.folder.map(|folder| folder.host),
            taken_at: backup.taken_at,
            finished_at: backup.finished_at,
            commands: backup.salvage.map(|salvage| salvage.commands),
            bytes: if is_running { bytes_read } else { bytes },
            stored_bytes,
            shards: backup.shards.into_iter().map(ShardView::from).collect(),
            verified_at: backup.verified_at,
            verifying: has_worker && !is_running,
            expires_at: backup.expires_at,
            plan: backup.plan,
            reason: backup.reason,
            requested_by: backup.requested_by,
            error: backup.error,
        }
    }
}
