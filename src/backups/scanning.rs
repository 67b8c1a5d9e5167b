//! Takes in what a repository holds and the database does not know, as after the loss of PostgreSQL.

use reeve_data::DataError;
use reeve_data::archive::{BACKUPS, Repository, STREAMS, folder_of_backup, folder_of_timeline};
use reeve_data::segment;
use serde::Serialize;
use utoipa::ToSchema;

use super::error::{BackupError, Result};
use super::shared::{Backups, on_thread};
use crate::domain::model::TopologyId;
use crate::domain::model::backup::{Backup, Storage};
use crate::domain::model::timeline::Timeline;

/// What a scan has found that was not known.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = RepositoryScan)]
pub struct Scan {
    pub backups: u64,
    pub timelines: u64,
    /// How many are damaged, of a later Reeve, or encrypted under a secret key that this one lacks.
    pub unreadable: u64,
}

impl Scan {
    /// A folder without a manifest is being written or deleted.
    fn readable<T>(&mut self, manifest: reeve_data::Result<T>) -> Result<Option<T>> {
        match manifest {
            Err(DataError::Missing(_)) => Ok(None),
            Err(DataError::Damaged { .. } | DataError::Unknown { .. }) => {
                self.unreadable += 1;
                Ok(None)
            }
            read => Ok(Some(read?)),
        }
    }
}

/// A manifest is written only now and then, so segments may follow it. They extend its last span, since the beginning
/// of a new one is written at once.
async fn extend_by_segments(repository: &Repository, timeline: &mut Timeline) -> Result<()> {
    let last = repository
        .segments(timeline.id)
        .await?
        .into_iter()
        .map(|(name, _)| name)
        .max_by_key(|name| (name.session, name.to));
    let Some(last) =
        last.filter(|last| last.to > timeline.archived && last.session == timeline.session)
    else {
        return Ok(());
    };
    let (repository, id) = (repository.clone(), timeline.id);
    let arrived_at = on_thread(move || {
        let mut at = None;
        repository.read_segments(id, &[last], |bytes, file| {
            segment::read(bytes, file, |command| {
                at = Some(command.at);
                Ok(true)
            })
        })?;
        Ok(at)
    });
    if let Some((at, span)) =
        arrived_at.await?.zip(timeline.spans.last_mut().filter(|span| span.from <= span.to))
    {
        span.to = span.to.max(at);
    }
    (timeline.archived, timeline.position.offset) =
        (last.to, last.to.max(timeline.position.offset));
    Ok(())
}

impl Backups {
    pub async fn scan(&self, name: &str) -> Result<Scan> {
        self.open(name).await?;
        // The secret key of the installation that wrote it may have been added since.
        if let Some((settings, secrets)) =
            self.store().repository(self.secret_keys()?, name).await?
        {
            self.save(name, &settings, secrets, true).await?;
        }
        let (repository, storage, mut scan) =
            (self.open(name).await?, self.storage(name).await?, Scan::default());
        let storage_of = async |topology: Option<TopologyId>| {
            let own = match topology {
                Some(id) => self.store().topology_by_id(id).await?,
                None => None,
            };
            Ok::<_, BackupError>(Storage { is_foreign: own.is_none(), ..storage.clone() })
        };
        for folder in repository.place.folders(BACKUPS).await? {
            let backup = scan.readable(repository.read_manifest::<Backup>(&folder).await)?;
            let Some(backup) = backup.filter(|it| folder_of_backup(it.id) == folder) else {
                continue;
            };
            scan.backups += u64::from(
                self.store()
                    .add_backup(
                        &Backup { storage: storage_of(backup.topology()).await?, ..backup },
                        None,
                        None,
                    )
                    .await?,
            );
        }
        for folder in repository.place.folders(STREAMS).await? {
            let timeline = scan.readable(repository.read_manifest::<Timeline>(&folder).await)?;
            let Some(mut timeline) = timeline.filter(|it| folder_of_timeline(it.id) == folder)
            else {
                continue;
            };
            if timeline.end.is_none() {
                extend_by_segments(&repository, &mut timeline).await?;
                // Whoever wrote it may still do so, so it is never continued from here.
                timeline.end_at(timeline.until().unwrap_or(0), None);
            }
            scan.timelines += u64::from(
                self.store()
                    .add_timeline(&Timeline {
                        storage: storage_of(Some(timeline.topology)).await?,
                        ..timeline
                    })
                    .await?,
            );
        }
        Ok(scan)
    }
}
