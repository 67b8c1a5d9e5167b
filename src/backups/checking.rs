//! Reads backups from their repository: to check them, and for those who want the files.

use std::io::Read;

use reeve_data::archive::Repository;
use reeve_data::rdb::{RdbReader, inspect};
use reeve_data::{DataError, segment};
use tokio::sync::mpsc;

use super::error::{BackupError, Result};
use super::events::event;
use super::shared::{Backups, on_thread};
use crate::clock;
use crate::domain::model::Refusal;
use crate::domain::model::backup::{Backup, BackupState, Contents};

/// Decodes all of an RDB file in a repository, which has to have this many bytes.
pub(super) async fn read_back(
    repository: &Repository,
    object: &str,
    bytes: u64,
) -> reeve_data::Result<Contents> {
    let (repository, object) = (repository.clone(), object.to_owned());
    on_thread(move || {
        let mut reader = RdbReader::new(repository.open(&object)?, &object)?;
        let found = inspect(&mut reader)?;
        // Reading to the end has the decryption check its last block.
        match found.end == bytes && !reader.begin_next_file()? {
            true => Ok(found.contents),
            false => Err(DataError::Damaged {
                file: object,
                offset: found.end,
                what: format!("it had {bytes} bytes"),
            }),
        }
    })
    .await
}

/// Decrypts an object, which shows any change of it.
pub(super) async fn read_through(repository: &Repository, object: &str) -> reeve_data::Result<()> {
    let (repository, object) = (repository.clone(), object.to_owned());
    on_thread(move || {
        let read = std::io::copy(&mut repository.open(&object)?, &mut std::io::sink());
        read.map(drop).map_err(|error| {
            error.downcast().unwrap_or_else(|error| DataError::Damaged {
                file: object,
                offset: 0,
                what: error.to_string(),
            })
        })
    })
    .await
}

impl Backups {
    /// Begins to read a backup again, and the stream that follows it. A damaged backup becomes a failed one.
    pub async fn verify(&self, mut backup: Backup) -> Result<()> {
        let repository = self.open_storage(&backup.storage).await?;
        if !self.store().claim_backup(backup.id, BackupState::Succeeded, self.options.me).await? {
            return Err(Refusal::InUse(
                "only a backup that has succeeded can be verified".to_owned(),
            )
            .into());
        }
        let backups = self.clone();
        tokio::spawn(async move {
            let of_files = backups.check_files(&repository, &backup).await;
            let is_damaged = of_files.as_ref().is_err_and(DataError::is_damage);
            let outcome = async { of_files.map_err(BackupError::from) }.await;
            let outcome = match outcome {
                Ok(()) => backups.check_stream(&repository, &backup).await,
                failed => failed,
            };
            backup.error = outcome.as_ref().err().map(BackupError::words);
            if is_damaged {
                backup.state = BackupState::Failed;
            }
            backup.verified_at =
                if outcome.is_ok() { Some(clock::now()) } else { backup.verified_at };
            let told = outcome
                .is_err()
                .then(|| event(&Backup { state: BackupState::Failed, ..backup.clone() }));
            if let Err(error) = backups.store().end_backup(&backup, backups.options.me, told).await
            {
                tracing::warn!(
                    error = &error as &dyn std::error::Error,
                    "a verification could not be recorded"
                );
            }
        });
        Ok(())
    }

    async fn check_files(
        &self,
        repository: &Repository,
        backup: &Backup,
    ) -> reeve_data::Result<()> {
        for shard in &backup.shards {
            read_back(repository, &shard.object, shard.bytes).await?;
        }
        match &backup.salvage {
            Some(salvage) => read_through(repository, &salvage.object).await,
            None => Ok(()),
        }
    }

    async fn check_stream(&self, repository: &Repository, backup: &Backup) -> Result<()> {
        let Some(topology) = backup.topology() else { return Ok(()) };
        let archive = self.store().archive(topology).await?;
        for (shard, timeline) in archive.continued(backup).unwrap_or_default() {
            let (repository, id) = (repository.clone(), timeline.id);
            let chain = repository
                .chain(id, shard.position.as_ref().map_or(0, |it| it.offset), timeline.archived)
                .await?;
            on_thread(move || {
                repository.read_segments(id, &chain, |bytes, file| {
                    segment::read(bytes, file, |_| Ok(true))
                })
            })
            .await?;
        }
        Ok(())
    }

    /// An object of a backup, decrypted and in pieces. An error ends them.
    pub async fn download(
        &self,
        backup: &Backup,
        object: String,
    ) -> Result<mpsc::Receiver<std::io::Result<Vec<u8>>>> {
        let repository = self.open_storage(&backup.storage).await?;
        let mut file = on_thread(move || repository.open(&object)).await?;
        let (pieces, received) = mpsc::channel(4);
        drop(on_thread(move || {
            loop {
                let mut piece = Vec::new();
                let read = file.by_ref().take(256 << 10).read_to_end(&mut piece);
                let is_last = !matches!(read, Ok(1..));
                if pieces.blocking_send(read.map(|_| piece)).is_err() || is_last {
                    return Ok(());
                }
            }
        }));
        Ok(received)
    }
}
