//! Finds what a restore is to write, and has it written.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use chrono::TimeDelta;
use reeve_data::archive::{Repository, folder_of_backup};
use reeve_data::connection::Nodes as _;
use reeve_data::writer::{self, Outcome, Primary, Restore, Source, SourceStream};
use reeve_data::{DataError, segment};

use tokio_util::sync::CancellationToken;

use super::checking::read_through;
use super::dialer::Dialer;
use super::error::{BackupError, Result};
use super::shared::{Backups, on_thread};
use crate::clock;
use crate::domain::backups::fitness::RestoreFacts;
use crate::domain::backups::recovery::Restorable;
use crate::domain::gate::{Harmless, Permit};
use crate::domain::model::access::Covered;
use crate::domain::model::backup::{Backup, BackupState};
use crate::domain::model::restore::{Expiries, RestoreTerm, Stop};
use crate::domain::model::{Capabilities, FieldError, Refusal, TopologyId};
use crate::domain::operations::RestoreIntent;
use crate::domain::steps::LoadData;
use crate::domain::steps::load_data::Destination;
use crate::engine::data_work::{Meter, Nodes};
use crate::store::StoreError;
use crate::store::backups::BackupFilter;

/// Idle shards tell only every few seconds that nothing was written, so a time just past may not be in a window yet.
const WINDOWS_LAG_BY: TimeDelta = TimeDelta::seconds(7);
const ANSWERS_WITHIN: Duration = Duration::from_secs(5);

fn invalid(field: &str, why: impl ToString) -> BackupError {
    Refusal::Invalid(vec![FieldError::new(field, why.to_string())]).into()
}

impl Backups {
    /// A name means the topology that has it now or, failing that, the one that had it last.
    pub async fn topology_named(
        &self,
        name: &str,
        limits: Option<&Covered>,
    ) -> Result<Option<TopologyId>> {
        match self.store().topology(name).await {
            Ok(stored) => {
                Ok(Some(stored.wanted.id)
                    .filter(|id| limits.is_none_or(|limits| limits.covers(*id))))
            }
            Err(StoreError::Refused(_)) => {
                let filter = BackupFilter {
                    topology: Some(name),
                    visible: limits,
                    ..BackupFilter::default()
                };
                Ok(self
                    .store()
                    .backups(&filter, 1)
                    .await?
                    .pop()
                    .and_then(|stored| stored.backup.topology()))
            }
            Err(error) => Err(error.into()),
        }
    }

    async fn choose(
        &self,
        intent: &RestoreIntent,
        own: TopologyId,
        limits: Option<&Covered>,
    ) -> Result<Restorable> {
        if let Some(id) = intent.backup {
            return match self.store().backup(id, limits).await {
                Err(StoreError::Refused(refusal)) => Err(invalid("/intent/backup", refusal)),
                found => Ok(Restorable::of_backup(found?.backup)),
            };
        }
        let source = match &intent.from {
            Some(name) => self.topology_named(name, limits).await?.ok_or_else(|| {
                invalid(
                    "/intent/from",
                    format!("there is no topology `{name}`, and no backup of one"),
                )
            })?,
            None => own,
        };
        loop {
            let archive = self.store().owned_archive(source, limits).await?;
            let is_recent = archive.time_of(intent.wanted()).is_some_and(|time| {
                (TimeDelta::zero()..WINDOWS_LAG_BY).contains(&(clock::now() - time))
            });
            match archive.choose(intent.wanted()) {
                Err(_) if is_recent && !archive.timelines.is_empty() => {
                    tokio::time::sleep(Duration::from_millis(250)).await
                }
                chosen => return Ok(chosen.map_err(|error| Refusal::Invalid(vec![error]))?),
            }
        }
    }

    pub(super) async fn facts_of_restore(
        &self,
        intent: &RestoreIntent,
        nodes: &Nodes,
        limits: Option<&Covered>,
    ) -> Result<RestoreFacts> {
        let restorable = self.choose(intent, nodes.wanted.id, limits).await?;
        if restorable.backup.state == BackupState::Succeeded {
            check_objects(
                &self.open_storage(&restorable.backup.storage).await?,
                &restorable.backup,
            )
            .await?;
        }
        let mut facts = RestoreFacts {
            asked_at: clock::now(),
            unknown_commands: vec![],
            may_change_users: true,
            restorable,
        };
        let members = nodes.wanted.layout.members();
        let answering = || nodes.seen.reports().filter(|(node, _)| members.contains(node));
        let Some((oldest, _)) =
            answering().min_by_key(|(_, report)| report.capabilities().rdb_version)
        else {
            return Ok(facts);
        };
        let lacks_right = answering().any(|(_, it)| {
            it.rights.as_ref().is_some_and(|rights| {
                ["acl", "acl|setuser", "acl|deluser"]
                    .iter()
                    .any(|name| rights.lacks.contains_key(*name))
            })
        });
        let stop = CancellationToken::new();
        let _ends = stop.clone().drop_guard();
        let (dialer, node, commands) = (
            Dialer::new(self, nodes.targets.clone(), stop),
            oldest.clone(),
            facts.restorable.commands(),
        );
        let asking = on_thread(move || {
            let mut connection = dialer.connect(&node)?;
            Ok((
                connection.ask(Harmless::AclList.alone()).is_ok(),
                writer::unknown_commands(connection, &commands)?,
            ))
        });
        let (lists_users, unknown) = tokio::time::timeout(ANSWERS_WITHIN, asking)
            .await
            .map_err(|_| BackupError::Impossible(format!("{oldest} does not answer")))??;
        (facts.may_change_users, facts.unknown_commands) = (lists_users && !lacks_right, unknown);
        Ok(facts)
    }

    /// Fails before any node is touched if a piece is missing.
    async fn sources(
        &self,
        repository: &Repository,
        backup: &Backup,
        term: &RestoreTerm,
    ) -> Result<Vec<Source>> {
        check_objects(repository, backup).await?;
        let timelines = match backup.topology().filter(|_| !term.replays.is_empty()) {
            Some(topology) => self.store().archive(topology).await?.timelines,
            None => vec![],
        };
        let mut sources = Vec::new();
        for shard in &backup.shards {
            let mut source =
                Source { object: shard.object.clone(), slots: shard.slots.clone(), stream: None };
            if let Some((replay, position)) =
                term.replays.get(&shard.index).zip(shard.position.as_ref())
            {
                let timeline = timelines
                    .iter()
                    .find(|it| it.id == replay.timeline)
                    .ok_or_else(|| DataError::Missing(format!("stream {}", replay.timeline)))?;
                let to = match replay.stop {
                    Stop::AtOffset(offset) => offset.min(timeline.archived),
                    Stop::AtTime(_) => timeline.archived,
                };
                let segments = repository.chain(timeline.id, position.offset, to).await?;
                source.stream = Some(SourceStream {
                    timeline: timeline.id,
                    segments,
                    from: position.offset,
                    stop: replay.stop,
                });
            }
            sources.push(source);
        }
        Ok(sources)
    }

    pub(super) async fn read_all_of(
        &self,
        term: &RestoreTerm,
        is_cluster: bool,
        meter: &Meter,
    ) -> Result<()> {
        let backup = self.store().backup(term.backup, None).await?.backup;
        let repository = self.open_storage(&backup.storage).await?;
        meter.total.store(backup.bytes().0, Ordering::Relaxed);
        for (source, shard) in
            self.sources(&repository, &backup, term).await?.into_iter().zip(&backup.shards)
        {
            read_through(&repository, &source.object).await?;
            if let Some(SourceStream { timeline, segments, from, stop }) = source.stream {
                let repository = repository.clone();

                on_thread(move || {
                    repository.read_segments(timeline, &segments, |bytes, file| {
                        segment::read(bytes, file, |command| {
                            let goes_on = stop.is_after(command.at, command.offset);
                            if goes_on && command.offset >= from {
                                writer::refuse_unreplayable(command.words, !is_cluster)?;
                            }
                            Ok(goes_on)
                        })
                    })
                })
                .await?;
            }
            meter.done.fetch_add(shard.bytes, Ordering::Relaxed);
        }
        Ok(())
    }

    pub(super) async fn restore(
        &self,
        step: LoadData,
        permit: Permit,
        nodes: Nodes,
        meter: Arc<Meter>,
        stop: CancellationToken,
    ) -> Result<Outcome> {
        let (backup, term) =
            (self.store().backup(step.term.backup, None).await?.backup, step.term.clone());
        let repository = self.open_storage(&backup.storage).await?;
        let sources = self.sources(&repository, &backup, &term).await?;
        meter.total.store(backup.keys(), Ordering::Relaxed);
        let target = target(&step.destination, permit, &nodes);
        let attempt =
            getrandom::u32().map_err(|error| BackupError::Impossible(error.to_string()))?;
        let mut dialer = Dialer::new(self, nodes.targets, stop);
        let restoring = on_thread(move || {
            if term.is_whole() && term.keeps_clients_out {
                dialer.become_own_user(&step.destination.primary_addresses())?;
            }
            let shift = if term.expiries == Expiries::Shifted {
                (clock::now() - term.state_of).num_milliseconds()
            } else {
                0
            };
            let restore = Restore {
                repository: &repository,
                sources,
                target,
                nodes: &dialer,
                keys: term.keys,
                existing: term.existing,
                shift,
                memory_ceilings: step.memory_ceilings,
                attempt,
                keys_read: &meter.done,
            };
            restore.run()
        });
        Ok(restoring.await?)
    }
}

pub(super) async fn check_objects(repository: &Repository, backup: &Backup) -> Result<()> {
    let stored = repository.place.list(&folder_of_backup(backup.id)).await?;
    for shard in &backup.shards {
        let (_, size) = stored
            .iter()
            .find(|(name, _)| *name == shard.object)
            .ok_or_else(|| DataError::Missing(shard.object.clone()))?;
        if *size != shard.stored_bytes {
            let what = format!("it had {} bytes", shard.stored_bytes);
            return Err(
                DataError::Damaged { file: shard.object.clone(), offset: *size, what }.into()
            );
        }
    }
    Ok(())
}

pub(super) fn target(destination: &Destination, permit: Permit, nodes: &Nodes) -> writer::Target {
    let members =
        || destination.members.iter().filter_map(|node| Some((node, nodes.seen.report(node)?)));
    let primary = |(node, slots): &(_, _)| {
        let replicas = members()
            .filter(|(other, report)| report.replication.link_up && nodes.seen.follows(other, node))
            .count();
        Primary {
            node: Clone::clone(node),
            slots: Clone::clone(slots),
            replicas: replicas.try_into().unwrap_or(u32::MAX),
        }
    };
    writer::Target {
        permit,
        primaries: destination.primaries.iter().map(primary).collect(),
        is_cluster: members().any(|(_, report)| report.cluster_enabled),
        capabilities: members()
            .map(|(_, report)| report.capabilities())
            .min_by_key(|it| it.rdb_version)
            .unwrap_or_else(Capabilities::oldest),
    }
}
