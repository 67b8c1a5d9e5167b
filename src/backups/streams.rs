//! The archivers of one topology: one for each shard, for as long as no slot moves.

use std::collections::BTreeMap;

use reeve_data::archive::folder_of_timeline;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::AbortOnDropHandle;

use super::archiver::{Archiver, Status};
use super::dialer::Dialer;
use super::error::Result;
use super::shared::{Backups, on_thread};
use super::tap_reader::{Source, TapReader};
use crate::domain::backups::recovery::Archive;
use crate::domain::backups::sources::{candidates, may_be_tapped};
use crate::domain::model::backup::Position;
use crate::domain::model::{LeaseToken, ShardId, SlotSet};
use crate::domain::observed::{Observation, ShardState};
use crate::engine::logins::Logins;

struct Running {
    slots: SlotSet,
    source: watch::Sender<Source>,
    base: watch::Sender<Option<Position>>,
    status: watch::Receiver<Status>,
    task: AbortOnDropHandle<()>,
    _stops_reader: DropGuard,
}

pub(super) struct Streams {
    backups: Backups,
    lease: LeaseToken,
    running: BTreeMap<ShardId, Running>,
}

/// What decides which node is followed.
pub(super) struct Sources<'a> {
    pub shards: &'a [ShardState],
    pub seen: &'a Observation,
    pub logins: &'a Logins,
    /// A primary that shuts down waits ten seconds for a tap.
    pub spares_primaries: bool,
}

impl Sources<'_> {
    /// The present replica stays as long as it keeps up.
    fn of(&self, state: &ShardState, present: Option<&Source>) -> Source {
        let mut fit = candidates(state, self.seen);
        fit.retain(|(_, report)| {
            may_be_tapped(report) && !(self.spares_primaries && report.serves())
        });
        let present = present.and_then(|source| source.as_ref().ok()).map(|target| &target.address);
        let stays = fit.iter().find(|(node, report)| Some(*node) == present && !report.serves());
        let why = || match state.primary.settled() {
            Some(primary) => format!(
                "{primary} has no replica that keeps up, and is being restarted or has `min-replicas-to-write`"
            ),
            None => format!("shard {} has no primary", state.shard.index),
        };
        stays.or(fit.first()).map(|(node, _)| self.logins.target(node)).ok_or_else(why)
    }
}

impl Streams {
    pub fn new(backups: Backups, lease: LeaseToken) -> Self {
        Self { backups, lease, running: BTreeMap::new() }
    }

    /// Starts the archivers that are missing, and tells the others whom to follow. Timelines in `archive` go on.
    pub async fn keep(
        &mut self,
        repository: &str,
        archive: &Archive,
        sources: &Sources<'_>,
    ) -> Result<()> {
        for state in sources.shards {
            let of_newest = archive.good().next().into_iter().flat_map(|backup| &backup.shards);
            let is_own =
                |slots: &Option<SlotSet>| slots.clone().unwrap_or_default() == state.served;
            let base = of_newest
                .filter(|shard| shard.shard == Some(state.shard.id) && is_own(&shard.slots))
                .find_map(|shard| shard.position.clone());
            // What lies between an earlier timeline's end and now has the move, the gap or the restore that ended it.
            let base = base.filter(|base| {
                !archive.timelines.iter().any(|it| it.end.is_some() && it.has(base))
            });
            match self.running.get(&state.shard.id) {
                Some(running) => {
                    let source = sources.of(state, Some(&running.source.borrow()));
                    running.source.send_if_modified(|present| {
                        std::mem::replace(present, source.clone()) != source
                    });
                    running.base.send_replace(base);
                }
                None if state.primary.settled().is_some() => {
                    self.start(repository, archive, state, sources.of(state, None), base).await?
                }
                None => {}
            }
        }
        Ok(())
    }

    async fn start(
        &mut self,
        repository: &str,
        archive: &Archive,
        state: &ShardState,
        source: Source,
        base: Option<Position>,
    ) -> Result<()> {
        let (storage, repository) =
            (self.backups.storage(repository).await?, self.backups.open(repository).await?);
        self.backups.refuse_unshared(&storage.repository).await?;
        let timeline = archive
            .timelines
            .iter()
            .rfind(|it| it.shard == state.shard.id && it.end.is_none())
            .cloned();
        let ((source, for_reader), (base, newest)) = (watch::channel(source), watch::channel(base));
        let ((told, status), (news, received)) =
            (watch::channel(Status::default()), mpsc::unbounded_channel());
        let stop = CancellationToken::new();
        let dialer = Dialer::new(&self.backups, BTreeMap::new(), stop.clone());
        let position = timeline.as_ref().map(|timeline| timeline.position.clone());
        let reader = TapReader {
            dialer,
            repository: repository.clone(),
            source: for_reader,
            news,
            position,
            base: newest,
        };
        drop(on_thread(move || reader.run()));
        let shard = (state.shard.id, state.served.clone());
        let archiver = Archiver {
            backups: self.backups.clone(),
            lease: self.lease,
            repository,
            storage,
            shard,
            timeline,
            status: told,
            manifest: None,
        };
        let task = AbortOnDropHandle::new(tokio::spawn(archiver.run(received)));
        self.running.insert(
            state.shard.id,
            Running {
                slots: state.served.clone(),
                source,
                base,
                status,
                task,
                _stops_reader: stop.drop_guard(),
            },
        );
        Ok(())
    }

    /// Whether a stream has shown a move of slots, or a shard has other slots than its archiver began with.
    pub fn have_seen_move(&self, shards: &[ShardState]) -> bool {
        self.running.iter().any(|(id, running)| {
            let state = shards.iter().find(|state| state.shard.id == *id);
            (running.task.is_finished() && !running.status.borrow().has_met_restore)
                || state.is_none_or(|state| {
                    state.primary.settled().is_some() && state.served != running.slots
                })
        })
    }

    /// Stops all archivers, and ends all timelines at this time or earlier.
    pub async fn end(&mut self, at: i64) -> Result<()> {
        self.running.clear();
        for mut timeline in self
            .backups
            .store()
            .archive(self.lease.topology)
            .await?
            .timelines
            .into_iter()
            .filter(|it| it.end.is_none())
        {
            timeline.session += 1;
            timeline.end_at(at.min(timeline.until().unwrap_or(at)), None);
            self.backups.store().save_timeline(self.lease, &timeline).await?;
            // The folder of another instance takes no writes.
            if let Ok(repository) = self.backups.open_storage(&timeline.storage).await
                && (timeline.storage.folder.is_none() || repository.place.folder().is_some())
            {
                repository.write_manifest(&folder_of_timeline(timeline.id), &timeline).await?;
            }
        }
        Ok(())
    }

    /// Lets new archivers take the places of those that a restore has ended. Returns whether there were any.
    pub fn drop_those_of_restore(&mut self) -> bool {
        self.running.extract_if(.., |_, running| running.status.borrow().has_met_restore).count()
            > 0
    }

    pub fn is_empty(&self) -> bool {
        self.running.is_empty()
    }

    /// Whether a snapshot that is taken now would be continued for all of so many shards.
    pub fn can_have_base(&self, shards: usize) -> bool {
        let is_ready = |status: &Status| {
            status.awaits_base
                || (status.error.is_none()
                    && status.timeline.as_ref().is_some_and(|it| it.end.is_none()))
        };
        self.running.len() == shards
            && self.running.values().all(|running| is_ready(&running.status.borrow()))
    }

    pub fn error(&self) -> Option<String> {
        self.running.values().find_map(|running| running.status.borrow().error.clone())
    }

    /// Brings the timelines up to date without asking the database. Returns whether any is new or has ended.
    pub fn refresh(&self, archive: &mut Archive) -> bool {
        let mut has_changed = false;
        for timeline in
            self.running.values().filter_map(|running| running.status.borrow().timeline.clone())
        {
            match archive.timelines.iter_mut().find(|known| known.id == timeline.id) {
                Some(known) => *known = timeline,
                None => has_changed = true,
            }
        }
        has_changed
    }
}
