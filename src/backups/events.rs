//! What the journal says of backups.

use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use crate::domain::incidents::Salvaged;
use crate::domain::model::backup::{Backup, BackupState};
use crate::domain::model::{BackupId, EventType, NewEvent, PlanId};

/// What `backup.requested`, `backup.succeeded` and `backup.failed` say.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BackupData {
    pub backup: BackupId,
    /// `scheduled`, `manual`, `safety` or `salvage`.
    pub kind: String,
    pub repository: String,
    pub keys: u64,
    pub stored_bytes: u64,
    /// The plan before whose loss it was made.
    pub before_plan: Option<PlanId>,
    pub error: Option<String>,
}

/// The event for the state that a backup has reached.
#[must_use]
pub fn event(backup: &Backup) -> NewEvent {
    if let Some((salvage, BackupState::Succeeded)) =
        backup.salvage.as_ref().map(|salvage| (salvage, backup.state))
    {
        let data =
            Salvaged { node: salvage.node.clone(), commands: salvage.commands, backup: backup.id };
        return NewEvent::new(EventType::DataSalvaged, json!(data)).by("reeve");
    }
    let (kind, actor) = match backup.state {
        BackupState::Running => (EventType::BackupRequested, backup.requested_by.as_str()),
        BackupState::Succeeded => (EventType::BackupSucceeded, "reeve"),
        BackupState::Failed => (EventType::BackupFailed, "reeve"),
    };
    let data = BackupData {
        backup: backup.id,
        kind: backup.kind.as_str().to_owned(),
        repository: backup.storage.repository.clone(),
        keys: backup.keys(),
        stored_bytes: backup.bytes().1,
        before_plan: backup.plan,
        error: backup.error.clone(),
    };
    NewEvent::new(kind, json!(data)).by(actor)
}
