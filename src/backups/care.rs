//! Looks after the backups of one topology, by the looks that its keeper takes.

use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

use chrono::{DateTime, TimeDelta, Utc};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use super::backlog::WriteRates;
use super::error::{BackupError, Result};
use super::events::event;
use super::shared::Backups;
use super::streams::{Sources, Streams};
use super::taking::Part;
use crate::clock;
use crate::domain::backups::recovery::Archive;
use crate::domain::backups::schedule::{self, BackupStanding};
use crate::domain::backups::sources::{are_slots_moving, candidates, methods, settled_slots};
use crate::domain::model::backup::{Backup, BackupKind, BackupState, Origin};
use crate::domain::model::{BackupId, BackupSpec, Layout, Mode};
use crate::domain::observed::marks::{MarkKind, copy_of};
use crate::domain::observed::{Observation, ShardState, is_half_restored};
use crate::domain::plan_record::Plan;
use crate::engine::Engine;
use crate::engine::data_work::Nodes;
use crate::engine::leases::Lease;
use crate::engine::logins::Logins;
use crate::store::topologies::StoredTopology;

const EVERY: Duration = Duration::from_millis(500);
/// Events wake it at once; this is for what has none, such as a renewed certificate.
const READ_AGAIN_AFTER: Duration = Duration::from_mins(1);
/// How long a backup waits for a shard to have a primary, or for its stream to be followed.
const PATIENCE: TimeDelta = TimeDelta::seconds(30);

/// What the database says.
struct Records {
    stored: StoredTopology,
    logins: Logins,
    plan: Option<Plan>,
    archive: Archive,
    depends_on_unsaved_key: bool,
    read_at: Instant,
}

pub(super) struct Care {
    backups: Backups,
    engine: Arc<Engine>,
    lease: Arc<Lease>,
    streams: Streams,
    rates: WriteRates,
    taking: Option<AbortOnDropHandle<()>>,
    /// The last look at which no slot had moved, in milliseconds.
    calm_at: Option<i64>,
    /// Since when a backup could have been taken, for all that is known.
    unhindered_at: DateTime<Utc>,
    began_at: DateTime<Utc>,
    stream_error: Option<String>,
}

fn looked_at(seen: &Observation) -> Option<DateTime<Utc>> {
    seen.reports().map(|(_, report)| report.observed_at).min()
}

impl Records {
    fn running_plan(&self) -> Option<&Plan> {
        self.plan.as_ref().filter(|_| self.stored.plan_running)
    }

    fn moves_slots(&self) -> bool {
        self.running_plan().is_some_and(|plan| plan.estimate.slots.is_some_and(|slots| slots > 0))
    }
}

impl Care {
    pub fn new(backups: Backups, engine: Arc<Engine>, lease: Arc<Lease>) -> Self {
        let (streams, now) = (Streams::new(backups.clone(), lease.token), clock::now());
        Self {
            backups,
            engine,
            lease,
            streams,
            rates: WriteRates::default(),
            taking: None,
            calm_at: None,
            unhindered_at: now,
            began_at: now,
            stream_error: None,
        }
    }

    /// Returns when nothing is left to do. Dropping it stops all that it has begun.
    pub async fn run(mut self, outdated: Arc<Notify>) {
        let mut records = None;
        loop {
            match Box::pin(self.pass(&mut records, &outdated)).await {
                Ok(true) => {}
                Ok(false) => return,
                Err(error) => {
                    tracing::warn!(topology = %self.lease.token.topology, error = error.words(), "backups cannot be looked after");
                    records = None;
                    tokio::time::sleep(EVERY * 4).await;
                }
            }
            if records.is_some() && tokio::time::timeout(EVERY, outdated.notified()).await.is_ok() {
                records = None;
            }
        }
    }

    async fn read(&self) -> Result<Option<Records>> {
        let (store, id) = (self.backups.store(), self.lease.token.topology);
        let Some(stored) = store.topology_by_id(id).await? else { return Ok(None) };
        let plan = match stored.active_plan {
            Some(plan) => Some(store.plan(plan).await?),
            None => None,
        };
        let (logins, archive) =
            (self.engine.logins(&stored.wanted.spec).await?, store.archive(id).await?);
        let depends_on_unsaved_key = match stored.wanted.spec.backup() {
            Some(spec) => self.backups.depends_on_unsaved_key(&spec.repository).await?,
            None => false,
        };
        Ok(Some(Records {
            stored,
            logins,
            plan,
            archive,
            depends_on_unsaved_key,
            read_at: Instant::now(),
        }))
    }

    /// Leaves `kept` empty if it has to be read again. Returns whether there is more to do.
    async fn pass(&mut self, kept: &mut Option<Records>, outdated: &Arc<Notify>) -> Result<bool> {
        let has_ended = self.taking.take_if(|task| task.is_finished()).is_some();
        let mut current = kept
            .take()
            .filter(|records| !has_ended && records.read_at.elapsed() < READ_AGAIN_AFTER);
        if current.as_mut().is_none_or(|records| self.streams.refresh(&mut records.archive)) {
            current = self.read().await?;
        }
        let Some(records) = current else { return Ok(false) };
        let Some(seen) = self.lease.last_seen() else {
            *kept = Some(records);
            return Ok(true);
        };
        let (shards, spec) = (
            records.stored.shards(&seen),
            records.stored.wanted.spec.backup().filter(|_| {
                records.stored.wanted.layout != Layout::Gone && copy_of(&seen.marks).is_none()
            }),
        );
        let is_moving = records.moves_slots() || are_slots_moving(&seen);
        if self.tend_streams(&records, spec, &shards, &seen, is_moving).await? {
            return Ok(true);
        }
        let hindrance = self.hindrance(&records, &shards, &seen, is_moving);
        if is_moving
            || records.running_plan().is_some_and(|plan| plan.terms.kind.restore().is_some())
        {
            // It begins anew afterwards.
            self.taking = None;
        }
        let is_asked_for =
            |backup: &&Backup| backup.is_regular() && backup.state == BackupState::Running;
        let asked =
            records.archive.backups.iter().filter(is_asked_for).min_by_key(|backup| backup.id);
        let is_patient = clock::now() - self.unhindered_at < PATIENCE;
        match (asked, spec) {
            (Some(backup), _) if self.taking.is_none() && (hindrance.is_none() || !is_patient) => {
                self.take(backup.clone(), &records, &shards, &seen, hindrance, outdated)
            }
            (None, Some(spec)) if self.is_due(spec, &records.archive, shards.len()) => {
                return self.ask_by_schedule(spec, &records.stored).await.map(|()| true);
            }
            (None, None)
                if records.stored.wanted.spec.backup().is_none()
                    || copy_of(&seen.marks).is_none() =>
            {
                return self
                    .backups
                    .reset_backlogs(&self.lease, &records.logins, &records.stored.wanted.spec)
                    .await
                    .map(|()| false);
            }
            _ => {}
        }
        spec.into_iter().for_each(|spec| self.tell_standing(spec, &records));
        *kept = Some(records);
        Ok(true)
    }

    /// Returns whether timelines were ended.
    async fn tend_streams(
        &mut self,
        records: &Records,
        spec: Option<&BackupSpec>,
        shards: &[ShardState],
        seen: &Observation,
        is_moving: bool,
    ) -> Result<bool> {
        let continuous = spec.filter(|spec| spec.continuous);
        let going_on =
            || records.archive.timelines.iter().filter(|timeline| timeline.end.is_none());
        let has_moved = self.streams.have_seen_move(shards)
            || going_on().any(|it| {
                shards.iter().find(|state| state.shard.id == it.shard).is_none_or(|state| {
                    state.primary.settled().is_some() && state.served != it.slots
                })
            });
        let is_elsewhere = going_on().any(|it| {
            let is_in_other_folder = it
                .storage
                .folder
                .as_ref()
                .zip(self.backups.local_folder.get())
                .is_some_and(|(theirs, own)| theirs.id != *own);
            is_in_other_folder
                || continuous.is_none_or(|spec| spec.repository != it.storage.repository)
        });
        if (is_moving || has_moved || is_elsewhere || continuous.is_none())
            && (going_on().next().is_some() || !self.streams.is_empty())
        {
            self.streams
                .end(self.calm_at.filter(|_| is_moving || has_moved).unwrap_or(i64::MAX))
                .await?;
            if continuous.is_none() {
                self.backups
                    .reset_backlogs(&self.lease, &records.logins, &records.stored.wanted.spec)
                    .await?;
            }
            return Ok(true);
        }
        self.stream_error = is_moving.then(|| "slots are moving".to_owned());
        let Some(spec) = continuous.filter(|_| !is_moving) else { return Ok(false) };
        let restores =
            records.running_plan().is_some_and(|plan| plan.terms.kind.restore().is_some());
        if !restores && !is_half_restored(&seen.marks) && self.streams.drop_those_of_restore() {
            return Ok(true);
        }
        self.calm_at = looked_at(seen).map(|at| at.timestamp_millis());
        let spares_primaries =
            records.running_plan().is_some_and(|plan| plan.terms.kind.restarts().is_some());
        let sources = Sources { shards, seen, logins: &records.logins, spares_primaries };
        self.stream_error = self
            .streams
            .keep(&spec.repository, &records.archive, &sources)
            .await
            .err()
            .map(|error| error.words())
            .or_else(|| self.streams.error());
        // The writes of a restore say nothing of those of applications.
        for change in self
            .rates
            .too_small(&records.stored.wanted.spec, shards, seen)
            .into_iter()
            .filter(|_| records.plan.is_none())
        {
            if let Err(error) =
                self.backups.grow_backlog(&self.lease, &records.logins, change).await
            {
                tracing::debug!(error = error.words(), "a backlog keeps its size");
            }
        }
        Ok(false)
    }

    /// Why no backup can be taken now. It waits for a running plan however long that takes.
    fn hindrance(
        &mut self,
        records: &Records,
        shards: &[ShardState],
        seen: &Observation,
        is_moving: bool,
    ) -> Option<String> {
        let restores =
            records.running_plan().is_some_and(|plan| plan.terms.kind.restore().is_some());
        let why = if restores || is_half_restored(&seen.marks) {
            Some("a restore is not complete".to_owned())
        } else if copy_of(&seen.marks).is_some()
            || seen.marks.iter().any(|mark| mark.what == MarkKind::ExpiriesHeld)
        {
            Some(
                "the topology is a copy, whose expiries are held back: back its source up"
                    .to_owned(),
            )
        } else if let Some(state) = shards.iter().find(|state| candidates(state, seen).is_empty()) {
            Some(format!("shard {} has no primary that answers", state.shard.index))
        } else if is_moving || settled_slots(&records.stored.wanted, shards, seen).is_none() {
            Some("slots are half-moved, or have no owner".to_owned())
        } else {
            shards.is_empty().then(|| "the topology is dissolved".to_owned())
        };
        if why.is_none() || restores || records.moves_slots() {
            self.unhindered_at = clock::now();
        }
        why
    }

    /// A first backup waits a little for the streams, so that it is their base.
    fn is_due(&self, spec: &BackupSpec, archive: &Archive, shards: usize) -> bool {
        let (can_be_base, now) = (self.streams.can_have_base(shards), clock::now());
        let awaits_streams = spec.continuous
            && !can_be_base
            && self.stream_error.is_none()
            && now - self.began_at < PATIENCE;
        !awaits_streams && schedule::is_due(spec, archive, can_be_base, now)
    }

    async fn ask_by_schedule(&self, spec: &BackupSpec, stored: &StoredTopology) -> Result<()> {
        let origin = Origin {
            id: stored.wanted.id,
            name: stored.wanted.name.clone(),
            labels: stored.labels.clone(),
        };
        let storage = crate::domain::model::backup::Storage {
            repository: spec.repository.clone(),
            folder: None,
            is_foreign: false,
        };
        let backup = Backup::asked(
            BackupId(clock::new_id()),
            BackupKind::Scheduled,
            Some(origin),
            storage,
            clock::now(),
            spec.kept_for(),
        );
        Ok(self.backups.store().add_backup(&backup, None, Some(event(&backup))).await.map(drop)?)
    }

    fn take(
        &mut self,
        mut backup: Backup,
        records: &Records,
        shards: &[ShardState],
        seen: &Observation,
        hindrance: Option<String>,
        outdated: &Arc<Notify>,
    ) {
        let (backups, lease, stored, outdated) =
            (self.backups.clone(), self.lease.clone(), records.stored.clone(), outdated.clone());
        let nodes = Nodes::new(&stored.wanted, seen, |node| records.logins.target(node));
        let part = |state: &ShardState| {
            let node = candidates(state, seen).first()?.0.clone();
            let slots = Some(state.served.clone())
                .filter(|slots| !slots.is_empty() || stored.wanted.spec.mode() == Mode::Cluster);
            Some(Part {
                index: state.shard.index,
                shard: Some(state.shard.id),
                slots,
                primary: state.primary.settled().filter(|primary| **primary != node).cloned(),
                methods: methods(&node, &stored.wanted, seen).to_vec(),
                node,
            })
        };
        let parts: Vec<Part> = shards.iter().filter_map(part).collect();
        let taking = async move {
            if !backups
                .store()
                .claim_backup(backup.id, BackupState::Running, backups.options.me)
                .await?
            {
                return Ok(());
            }
            let reading = async {
                hindrance.map_or(Ok(()), |why| Err(BackupError::Impossible(why)))?;
                if backup.kind == BackupKind::Scheduled {
                    backups.open(&backup.storage.repository).await?;
                    backups.refuse_unshared(&backup.storage.repository).await?;
                }
                let kept_for = backup.expires_at - backup.taken_at;
                backups
                    .taking(&nodes, lease.token, Arc::default(), &CancellationToken::new())
                    .read_shards(&mut backup, parts)
                    .await?;
                backup.expires_at = backup.taken_at + kept_for;
                confirm_slots(&lease, &stored, &backup).await
            };
            let outcome = Box::pin(reading).await;
            backups.finish(backup, outcome).await.map(drop)
        };
        self.taking = Some(AbortOnDropHandle::new(tokio::spawn(async move {
            if let Err::<(), BackupError>(error) = Box::pin(taking).await {
                tracing::warn!(error = error.words(), "a backup has failed");
            }
            outdated.notify_one();
        })));
    }

    fn tell_standing(&self, spec: &BackupSpec, records: &Records) {
        let standing = BackupStanding {
            archive_error: self.stream_error.clone(),
            depends_on_unsaved_key: records.depends_on_unsaved_key,
            ..schedule::standing(spec, &records.archive, self.began_at)
        };
        let name = &records.stored.wanted.name;
        if let Some(at) = standing.newest_at {
            metrics::gauge!("reeve_backup_age_seconds", "topology" => name.clone())
                .set((clock::now() - at).as_seconds_f64());
        }
        if let Some(at) = standing.archived_until.filter(|_| spec.continuous) {
            metrics::gauge!("reeve_archive_lag_seconds", "topology" => name.clone())
                .set((clock::now() - at).as_seconds_f64());
        }
        self.backups
            .standings
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(self.lease.token.topology, standing);
    }
}

impl Drop for Care {
    fn drop(&mut self) {
        self.backups
            .standings
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .remove(&self.lease.token.topology);
    }
}

/// A key that moved between two snapshots would be missing, or there twice. So a look after the last has to show the slots
/// where they were.
async fn confirm_slots(lease: &Lease, stored: &StoredTopology, backup: &Backup) -> Result<()> {
    if stored.wanted.spec.mode() != Mode::Cluster {
        return Ok(());
    }
    let (read_at, expected) = (
        clock::now(),
        backup
            .shards
            .iter()
            .map(|shard| (shard.index, shard.slots.clone().unwrap_or_default()))
            .collect(),
    );
    let expected = Some(expected);
    lease.wake();
    while clock::now() - read_at < PATIENCE {
        let later = lease.last_seen().filter(|seen| looked_at(seen) > Some(read_at));
        if later.is_some_and(|seen| {
            settled_slots(&stored.wanted, &stored.shards(&seen), &seen) == expected
        }) {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(BackupError::Impossible("slots have moved meanwhile, or a shard has no primary".to_owned()))
}
