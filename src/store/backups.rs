//! Backups: those that are being taken, and those that repositories hold.

use std::time::Duration;

use uuid::Uuid;

use super::columns::{parse_json, to_interval, to_json, uuids};
use super::{Store, StoreError, journal};
use crate::domain::model::access::Covered;
use crate::domain::model::backup::{Backup, BackupKind, BackupState};
use crate::domain::model::{BackupId, InstanceId, NewEvent, Refusal, TopologyId};

#[derive(Debug, Clone)]
pub struct StoredBackup {
    pub backup: Backup,
    /// While it runs.
    pub bytes_read: u64,
    /// Whether a live instance takes or verifies it.
    pub has_worker: bool,
}

#[derive(Debug, Clone, Default)]
pub struct BackupFilter<'a> {
    pub id: Option<BackupId>,
    /// The name that a topology had when it was backed up.
    pub topology: Option<&'a str>,
    pub kind: Option<BackupKind>,
    pub state: Option<BackupState>,
    /// What a limited token may see.
    pub visible: Option<&'a Covered>,
    pub before: Option<Uuid>,
}

impl Store {
    /// Stores a backup unless its id is known, and returns whether it did.
    pub async fn add_backup(
        &self,
        backup: &Backup,
        worker: Option<InstanceId>,
        event: Option<NewEvent>,
    ) -> Result<bool, StoreError> {
        let mut tx = self.pool.begin().await?;
        let added = sqlx::query!(
            "INSERT INTO backups (id, topology_id, repository, backup, worker) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
            backup.id.0,
            backup.topology().map(|id| id.0),
            backup.storage.repository,
            to_json(backup)?,
            worker.map(|id| id.0)
        );
        let is_new = added.execute(&mut *tx).await?.rows_affected() == 1;
        tell(&mut tx, backup, event.filter(|_| is_new)).await?;
        tx.commit().await?;
        Ok(is_new)
    }

    /// Makes this instance the one that takes or verifies a backup in this state. An earlier one can no longer end it.
    pub async fn claim_backup(
        &self,
        id: BackupId,
        state: BackupState,
        me: InstanceId,
    ) -> Result<bool, StoreError> {
        let claimed = sqlx::query!(
            "UPDATE backups SET worker = $3, bytes_read = 0 WHERE id = $1 AND backup ->> 'state' = $2",
            id.0,
            state.as_str(),
            me.0
        );
        Ok(claimed.execute(&self.pool).await?.rows_affected() == 1)
    }

    pub async fn note_backup_progress(&self, id: BackupId, bytes: u64) -> Result<(), StoreError> {
        let bytes = i64::try_from(bytes).unwrap_or(i64::MAX);
        sqlx::query!("UPDATE backups SET bytes_read = $2 WHERE id = $1", id.0, bytes)
            .execute(&self.pool)
            .await?;
        Ok(())
    }

    /// Stores what came of the work that this instance has claimed.
    pub async fn end_backup(
        &self,
        backup: &Backup,
        me: InstanceId,
        event: Option<NewEvent>,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let ended = sqlx::query!(
            "UPDATE backups SET backup = $2, worker = NULL WHERE id = $1 AND worker = $3",
            backup.id.0,
            to_json(backup)?,
            me.0
        );
        if ended.execute(&mut *tx).await?.rows_affected() == 0 {
            return Err(StoreError::Changed("the backup"));
        }
        tell(&mut tx, backup, event).await?;
        Ok(tx.commit().await?)
    }

    pub async fn delete_backup(&self, id: BackupId) -> Result<(), StoreError> {
        sqlx::query!("DELETE FROM backups WHERE id = $1", id.0).execute(&self.pool).await?;
        Ok(())
    }

    pub async fn backup(
        &self,
        id: BackupId,
        visible: Option<&Covered>,
    ) -> Result<StoredBackup, StoreError> {
        let found = self
            .backups(&BackupFilter { id: Some(id), visible, ..BackupFilter::default() }, 1)
            .await?
            .pop();
        found.ok_or_else(|| Refusal::NotFound { kind: "backup", name: id.to_string() }.into())
    }

    /// The newest first. A limited token gets a backup by the labels recorded with it, and by name only while that
    /// same topology exists.
    pub async fn backups(
        &self,
        filter: &BackupFilter<'_>,
        limit: i64,
    ) -> Result<Vec<StoredBackup>, StoreError> {
        let ids: Option<Vec<Uuid>> =
            filter.visible.map(|covered| covered.named().map(|id| id.0).collect());
        let labels =
            filter.visible.map(|covered| &covered.scope.labels).filter(|labels| !labels.is_empty());
        let rows = sqlx::query!(
            "SELECT backup, bytes_read,
                    EXISTS (SELECT 1 FROM instances i WHERE i.id = worker AND i.expires_at > clock_timestamp()) AS \"has_worker!\"
             FROM backups b
             WHERE ($1::uuid IS NULL OR id = $1) AND ($2::text IS NULL OR backup #>> '{origin,name}' = $2)
               AND ($3::text IS NULL OR backup ->> 'kind' = $3) AND ($4::text IS NULL OR backup ->> 'state' = $4) AND ($5::uuid IS NULL OR id < $5)
               AND ($6::uuid[] IS NULL OR topology_id = ANY($6) OR backup #> '{origin,labels}' @> $7)
             ORDER BY id DESC LIMIT $8",
            filter.id.map(|id| id.0),
            filter.topology,
            filter.kind.map(BackupKind::as_str),
            filter.state.map(BackupState::as_str),
            filter.before,
            ids.as_deref(),
            labels.map(to_json).transpose()?,
            limit
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| {
            Ok(StoredBackup {
                backup: parse_json("backups", "backup", row.backup)?,
                bytes_read: row.bytes_read.unsigned_abs(),
                has_worker: row.has_worker,
            })
        })
        .collect()
    }

    /// Of each topology, its `newest` backups that have succeeded and are regular; or all of its backups.
    pub async fn backups_of(
        &self,
        topologies: &[TopologyId],
        newest: Option<i64>,
    ) -> Result<Vec<Backup>, StoreError> {
        let rows = sqlx::query_scalar!(
            "SELECT b.backup FROM unnest($1::uuid[]) t(id), LATERAL (
                 SELECT backup FROM backups WHERE topology_id = t.id
                 AND ($2::bigint IS NULL OR (backup ->> 'state' = 'succeeded' AND backup ->> 'kind' IN ('scheduled', 'manual')))
                 ORDER BY id DESC LIMIT $2) b",
            &uuids(topologies),
            newest
        );
        rows.fetch_all(&self.pool)
            .await?
            .into_iter()
            .map(|backup| parse_json("backups", "backup", backup))
            .collect()
    }

    /// The topologies that have backups or timelines, each with whether it still exists. Uploads have none.
    pub async fn archived_topologies(&self) -> Result<Vec<(TopologyId, bool)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT a.id AS \"id!\", EXISTS (SELECT 1 FROM topologies t WHERE t.id = a.id) AS \"exists!\"
             FROM (SELECT topology_id FROM backups UNION SELECT topology_id FROM timelines) a(id) WHERE a.id IS NOT NULL"
        );
        Ok(rows
            .fetch_all(&self.pool)
            .await?
            .into_iter()
            .map(|row| (TopologyId(row.id), row.exists))
            .collect())
    }

    pub async fn uploads(&self) -> Result<Vec<Backup>, StoreError> {
        let rows = sqlx::query_scalar!("SELECT backup FROM backups WHERE topology_id IS NULL")
            .fetch_all(&self.pool)
            .await?;
        rows.into_iter().map(|backup| parse_json("backups", "backup", backup)).collect()
    }

    /// Those of these topologies whose backups need anything done.
    pub async fn topologies_to_back_up(
        &self,
        topologies: &[TopologyId],
    ) -> Result<Vec<TopologyId>, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT t.id FROM topologies t JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE t.id = ANY($1) AND t.created AND (v.spec ? 'backup'
                OR EXISTS (SELECT 1 FROM backups WHERE topology_id = t.id AND backup ->> 'state' = 'running')
                OR EXISTS (SELECT 1 FROM timelines WHERE topology_id = t.id AND timeline -> 'end' = 'null')
                OR EXISTS (SELECT 1 FROM marks WHERE topology_id = t.id AND key = 'backlog'))",
            &uuids(topologies)
        );
        Ok(found.fetch_all(&self.pool).await?.into_iter().map(TopologyId).collect())
    }

    /// The backups from which a restore is running, waiting or proposed, or has left a topology half filled.
    pub async fn backups_in_use(&self) -> Result<Vec<BackupId>, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT (terms #>> '{kind,with,backup}')::uuid AS \"id!\" FROM plans p WHERE terms #>> '{kind,name}' = 'restore'
             AND (state IN ('proposed', 'queued', 'running', 'paused')
                  OR id IN (SELECT plan_id FROM marks WHERE key = 'restoring'))"
        );
        Ok(found.fetch_all(&self.pool).await?.into_iter().map(BackupId).collect())
    }

    /// Takes or extends the turn to fork a server on a machine, and returns whether `holder` has it.
    pub async fn claim_fork(
        &self,
        machine: &str,
        holder: Uuid,
        time: Duration,
    ) -> Result<bool, StoreError> {
        let claimed = sqlx::query!(
            "INSERT INTO forks (machine, holder, until) VALUES ($1, $2, clock_timestamp() + $3)
             ON CONFLICT (machine) DO UPDATE SET holder = $2, until = EXCLUDED.until WHERE forks.holder = $2 OR forks.until < clock_timestamp()",
            machine,
            holder,
            to_interval(time)
        );
        Ok(claimed.execute(&self.pool).await?.rows_affected() == 1)
    }

    pub async fn release_fork(&self, holder: Uuid) -> Result<(), StoreError> {
        sqlx::query!("DELETE FROM forks WHERE holder = $1", holder).execute(&self.pool).await?;
        Ok(())
    }
}

/// The event belongs to the backup's topology, as long as that exists.
async fn tell(
    tx: &mut sqlx::Transaction<'_, sqlx::Postgres>,
    backup: &Backup,
    event: Option<NewEvent>,
) -> Result<(), StoreError> {
    let Some(event) = event else { return Ok(()) };
    let topology = sqlx::query_scalar!(
        "SELECT id FROM topologies WHERE id = $1 FOR NO KEY UPDATE",
        backup.topology().map(|id| id.0)
    );
    let topology = topology.fetch_optional(&mut **tx).await?.map(TopologyId);
    journal::append(tx, topology, &[event]).await
}
