//! Deletes what has expired, and tidies up after instances that died.

use reeve_data::archive::{folder_of_backup, folder_of_timeline};

use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::clock;
use crate::domain::backups::recovery::Archive;
use crate::domain::backups::retention::{expired, needed_from};
use crate::domain::model::Refusal;
use crate::domain::model::backup::{Backup, BackupState, LOCAL, Storage};
use crate::store::backups::BackupFilter;

fn warn_of(outcome: Result<()>) {
    if let Err(error) = outcome {
        tracing::warn!(
            error = error.words(),
            "backups could not be tidied up; that is tried again"
        );
    }
}

impl Backups {
    /// Each instance looks after its own folder, and the eldest after all that is shared.
    pub(super) async fn tidy_up(&self, is_eldest: bool) -> Result<()> {
        let repositories = self.store().repositories().await?;
        if repositories.is_empty() || self.options.secret_keys.is_none() {
            return Ok(());
        }
        for stored in repositories {
            warn_of(self.tidy_repository(&stored.name).await);
        }
        let is_mine = |storage: &Storage| {
            !storage.is_foreign
                && storage
                    .folder
                    .as_ref()
                    .map_or(is_eldest, |folder| Some(&folder.id) == self.local_folder.get())
        };
        let topologies = self.store().archived_topologies().await?;
        let running = BackupFilter { state: Some(BackupState::Running), ..BackupFilter::default() };
        for stored in self
            .store()
            .backups(&running, i64::MAX)
            .await?
            .into_iter()
            .filter(|it| is_eldest && !it.has_worker)
        {
            // The next keeper takes a regular backup up again.
            let is_taken_up = stored.backup.is_regular()
                && stored.backup.topology().is_some_and(|id| topologies.contains(&(id, true)));
            if !is_taken_up
                && self
                    .store()
                    .claim_backup(stored.backup.id, BackupState::Running, self.options.me)
                    .await?
            {
                let _ = self
                    .finish(
                        stored.backup,
                        Err(BackupError::Impossible("it was interrupted".to_owned())),
                    )
                    .await;
            }
        }
        let (in_use, mut has_deleted) = (self.store().backups_in_use().await?, false);
        let uploads = Archive { backups: self.store().uploads().await?, timelines: vec![] };
        for (topology, exists) in
            topologies.into_iter().map(|(id, exists)| (Some(id), exists)).chain([(None, false)])
        {
            let mut archive = match topology {
                Some(topology) => self.store().archive(topology).await?,
                None => uploads.clone(),
            };
            let gone: Vec<Backup> = expired(&archive, exists, clock::now())
                .into_iter()
                .filter(|it| is_mine(&it.storage) && !in_use.contains(&it.id))
                .cloned()
                .collect();
            for backup in &gone {
                warn_of(self.remove(backup).await);
            }
            archive.backups.retain(|backup| !gone.contains(backup));
            warn_of(self.trim_timelines(&archive, exists, !gone.is_empty(), is_mine).await);
            has_deleted |= !gone.is_empty();
        }
        if has_deleted && self.local_folder.get().is_some() {
            self.measure_local(&self.open(LOCAL).await?.place).await?;
        }
        Ok(())
    }

    async fn tidy_repository(&self, name: &str) -> Result<()> {
        let repository = self.open(name).await?;
        repository.spool.remove_abandoned_files()?;
        let Some((_, secrets)) = self.store().repository(self.secret_keys()?, name).await? else {
            return Ok(());
        };
        self.keep_key_file(&repository.place, &secrets).await
    }

    async fn trim_timelines(
        &self,
        archive: &Archive,
        topology_exists: bool,
        has_lost_bases: bool,
        is_mine: impl Fn(&Storage) -> bool,
    ) -> Result<()> {
        // A backup that is being taken may become a base.
        let is_running = archive.backups.iter().any(|backup| backup.state == BackupState::Running);
        for timeline in
            archive.timelines.iter().filter(|timeline| is_mine(&timeline.storage) && !is_running)
        {
            match needed_from(archive, timeline) {
                None if timeline.end.is_some() || !topology_exists => {
                    self.open(&timeline.storage.repository)
                        .await?
                        .delete_folder(&folder_of_timeline(timeline.id))
                        .await?;
                    self.store().delete_timeline(timeline.id).await?;
                }
                Some(offset) if has_lost_bases => {
                    let repository = self.open(&timeline.storage.repository).await?;
                    let old = repository
                        .segments(timeline.id)
                        .await?
                        .into_iter()
                        .filter(|(segment, _)| segment.to <= offset);
                    repository
                        .place
                        .delete(old.map(|(segment, _)| segment.within(timeline.id)).collect())
                        .await?;
                }
                Some(_) | None => {}
            }
        }
        Ok(())
    }

    async fn remove(&self, backup: &Backup) -> Result<()> {
        self.open_storage(&backup.storage)
            .await?
            .delete_folder(&folder_of_backup(backup.id))
            .await?;
        Ok(self.store().delete_backup(backup.id).await?)
    }

    /// Deletes a backup before its time. One in a folder that no instance has any more is only forgotten.
    pub async fn delete(&self, backup: &Backup) -> Result<()> {
        if backup.state == BackupState::Running
            || self.store().backups_in_use().await?.contains(&backup.id)
        {
            return Err(Refusal::InUse("the backup is being taken, or a restore needs it: wait for that, or cancel its plan".to_owned()).into());
        }
        let repository = self.open(&backup.storage.repository).await?;
        let Some(folder) = &backup.storage.folder else { return self.remove(backup).await };
        if Some(&folder.id) != self.local_folder.get()
            && self.store().local_folders().await?.iter().all(|(id, _)| *id != folder.id)
        {
            return Ok(self.store().delete_backup(backup.id).await?);
        }
        self.remove(backup).await?;
        self.measure_local(&repository.place).await
    }
}
