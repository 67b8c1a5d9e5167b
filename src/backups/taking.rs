//! Takes a backup: reads its shards, puts them into the repository, reads them back, and writes the manifest last.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt};
use reeve_data::archive::{Repository, folder_of_backup};
use tokio_util::sync::CancellationToken;

use super::checking::read_back;
use super::dialer::Dialer;
use super::error::{BackupError, Result};
use super::events::event;
use super::shared::{Backups, on_thread};
use super::snapshot::{Reading, Snapshot};
use crate::clock;
use crate::domain::backups::sources::Method;
use crate::domain::model::backup::{Backup, BackupState, ShardBackup};
use crate::domain::model::{Address, LeaseToken, ShardId, SlotSet};
use crate::engine::data_work::{Meter, Nodes};

/// How many machines are read at once. Each keeps a processor busy.
const MACHINES_AT_ONCE: usize = 4;
const TELL_EVERY: Duration = Duration::from_millis(500);
/// How long a turn to fork outlasts an instance that died.
const TURN: Duration = Duration::from_secs(10);

/// One shard to read.
#[derive(Clone)]
pub(super) struct Part {
    pub index: u16,
    pub shard: Option<ShardId>,
    pub slots: Option<SlotSet>,
    pub node: Address,
    /// The primary for which `node` stands in.
    pub primary: Option<Address>,
    pub methods: Vec<Method>,
}

pub(super) struct Taking<'a> {
    pub backups: &'a Backups,
    pub nodes: &'a Nodes,
    pub lease: LeaseToken,
    pub meter: Arc<Meter>,
    pub stop: &'a CancellationToken,
    pub as_user: Option<(&'static str, String)>,
}

impl Taking<'_> {
    /// Fills in the shards of a backup that this instance has claimed.
    pub async fn read_shards(&self, backup: &mut Backup, parts: Vec<Part>) -> Result<()> {
        let repository = self.backups.open(&backup.storage.repository).await?;
        backup.storage = self.backups.storage(&backup.storage.repository).await?;
        repository.delete_folder(&folder_of_backup(backup.id)).await?;
        let places = self.nodes.wanted.places();
        let mut by_machine: BTreeMap<String, Vec<Part>> = BTreeMap::new();
        for part in parts {
            self.meter.total.fetch_add(
                self.nodes.seen.report(&part.node).map_or(0, |it| it.memory.counted_bytes()),
                Ordering::Relaxed,
            );
            let machine =
                places.get(&part.node).map_or(part.node.host(), |place| place.machine()).to_owned();
            by_machine.entry(machine).or_default().push(part);
        }
        let (asked, repository) = (&*backup, &repository);
        let of_machine = async |(machine, parts): (String, Vec<Part>)| {
            let mut shards = Vec::new();
            for part in parts {
                // A plan must not wait for the backups of other topologies.
                let reading = self.read(repository, &part);
                let snapshot = if asked.is_regular() {
                    self.backups.in_turn(&machine, reading).await
                } else {
                    reading.await
                };
                shards.push(self.keep(repository, asked, part, snapshot?).await?);
            }
            Ok::<_, BackupError>(shards)
        };
        let machines: Vec<_> = by_machine.into_iter().map(of_machine).collect();
        let all = futures::stream::iter(machines).buffer_unordered(MACHINES_AT_ONCE).try_concat();
        let mut shards = tokio::select! {
            shards = all => shards?,
            never = self.tell_progress(asked) => match never {},
        };
        shards.sort_by_key(|shard| shard.index);
        backup.taken_at =
            shards.iter().map(|shard| shard.taken_at).max().unwrap_or(backup.taken_at);
        backup.shards = shards;
        Ok(())
    }

    async fn tell_progress(&self, backup: &Backup) -> std::convert::Infallible {
        loop {
            tokio::time::sleep(TELL_EVERY).await;
            let _ = self
                .backups
                .store()
                .note_backup_progress(backup.id, self.meter.done.load(Ordering::Relaxed))
                .await;
        }
    }

    async fn read(&self, repository: &Repository, part: &Part) -> Result<Snapshot> {
        let report = self
            .nodes
            .seen
            .report(&part.node)
            .ok_or_else(|| BackupError::Impossible(format!("{} does not answer", part.node)))?;
        // The thread ends too if this future is dropped.
        let stop = self.stop.child_token();
        let _ends = stop.clone().drop_guard();
        let reading = Reading {
            store: self.backups.store().clone(),
            lease: self.lease,
            dialer: Dialer {
                as_user: self.as_user.clone(),
                ..Dialer::new(self.backups, self.nodes.targets.clone(), stop)
            },
            repository: repository.clone(),
            meter: self.meter.clone(),
            node: part.node.clone(),
            server: report.capabilities(),
        };
        let (methods, primary) = (part.methods.clone(), part.primary.clone());
        let read = move || {
            primary.iter().try_for_each(|primary| reading.catch_up_with(primary))?;
            reading.read(&methods)
        };
        Ok(on_thread(read).await?)
    }

    async fn keep(
        &self,
        repository: &Repository,
        backup: &Backup,
        part: Part,
        Snapshot { sealed, position, taken_at }: Snapshot,
    ) -> Result<ShardBackup> {
        // A keeper that has lost its lease may still be writing the same shard.
        let object = format!(
            "{}/shard-{}-{}.rdb.zst.age",
            folder_of_backup(backup.id),
            part.index,
            self.lease.token
        );
        repository.publish(&sealed, &object).await?;
        let report = self.nodes.seen.report(&part.node);
        let in_data = |it: &crate::domain::observed::Report| {
            let beside = it
                .statistics
                .backlog_used_bytes
                .saturating_add(it.memory.client_bytes.unwrap_or(0));
            it.memory.counted_bytes().saturating_sub(beside)
        };
        Ok(ShardBackup {
            contents: read_back(repository, &object, sealed.bytes).await?,
            version: report.map(|it| it.release().to_string()).unwrap_or_default(),
            modules: report.map(|it| it.modules.clone()).unwrap_or_default(),
            memory_bytes: report.map_or(0, in_data),
            index: part.index,
            shard: part.shard,
            node: Some(part.node),
            slots: part.slots,
            taken_at,
            position,
            object,
            bytes: sealed.bytes,
            stored_bytes: sealed.stored_bytes,
        })
    }
}

impl Backups {
    /// Reads when no other backup or key report has a server on this machine forked.
    pub(super) async fn in_turn<T>(
        &self,
        machine: &str,
        reading: impl Future<Output = Result<T>>,
    ) -> Result<T> {
        let (store, holder) = (self.store(), clock::new_id());
        while !store.claim_fork(machine, holder, TURN).await? {
            tokio::time::sleep(TELL_EVERY).await;
        }
        let extend = async {
            loop {
                tokio::time::sleep(TURN / 3).await;
                let _ = store.claim_fork(machine, holder, TURN).await;
            }
        };
        let read = tokio::select! {
            read = reading => read,
            never = extend => never,
        };
        store.release_fork(holder).await?;
        read
    }

    /// Ends a backup that this instance has claimed, and gives `outcome` back unless even that fails.
    pub(super) async fn finish(&self, mut backup: Backup, outcome: Result<()>) -> Result<Backup> {
        let (now, folder) = (clock::now(), folder_of_backup(backup.id));
        (backup.state, backup.finished_at, backup.verified_at) =
            (BackupState::Succeeded, Some(now), Some(now));
        let published = async {
            outcome?;
            // The topology may have changed hands while the backup waited for its turn.
            if let Some(origin) = &mut backup.origin
                && let Some(stored) = self.store().topology_by_id(origin.id).await?
            {
                origin.labels = stored.labels;
            }
            Ok(self
                .open(&backup.storage.repository)
                .await?
                .write_manifest(&folder, &backup)
                .await?)
        };
        let outcome: Result<()> = published.await;
        if let Err(error) = &outcome {
            (backup.state, backup.verified_at, backup.error) =
                (BackupState::Failed, None, Some(error.words()));
            (backup.shards, backup.salvage) = (vec![], None);
        }
        self.store().end_backup(&backup, self.options.me, Some(event(&backup))).await?;
        metrics::counter!("reeve_backups_total", "kind" => backup.kind.as_str(), "state" => backup.state.as_str()).increment(1);
        if outcome.is_err()
            && let Ok(repository) = self.open(&backup.storage.repository).await
        {
            // What stays goes when the backup expires.
            let _ = repository.delete_folder(&folder).await;
        }
        outcome.map(|()| backup)
    }
}
