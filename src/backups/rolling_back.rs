//! Undoes a restore that did not get to its end.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use reeve_data::writer::{self, Restore, Source};
use tokio_util::sync::CancellationToken;

use super::dialer::Dialer;
use super::error::Result;
use super::restoring::{check_objects, target};
use super::shared::{Backups, on_thread};
use crate::domain::gate::Permit;
use crate::domain::model::backup::ShardBackup;
use crate::domain::model::key_pattern::KeyPatterns;
use crate::domain::model::restore::Existing;
use crate::domain::model::{Address, BackupId, Warning};
use crate::domain::observed::kept_out::WayBack;
use crate::domain::steps::RollBack;
use crate::engine::data_work::{Meter, Nodes};

impl Backups {
    /// Returns what the plan is to say of it.
    pub(super) async fn undo_restore(
        &self,
        step: RollBack,
        permit: Permit,
        nodes: Nodes,
        meter: Arc<Meter>,
        stop: CancellationToken,
    ) -> Result<Option<Warning>> {
        let target = target(&step.destination, permit, &nodes);
        let (mut dialer, primaries) =
            (Dialer::new(self, nodes.targets, stop), step.destination.primary_addresses());
        match step.way_back {
            WayBack::RemoveStagedKeys => {
                on_thread(move || writer::remove_staged_keys(&target, &dialer)).await?;
                return Ok(None);
            }
            WayBack::Empty => {
                on_thread(move || {
                    dialer.become_own_user(&primaries)?;
                    writer::empty(&target, &dialer)
                })
                .await?
            }
            WayBack::LoadSafetyCopy(id) => {
                self.load_safety_copy(id, target, dialer, primaries, meter).await?
            }
        }
        let message = "the restore was undone: the topology has the data that it had before";
        Ok(Some(Warning::new("rolled_back", message)))
    }

    async fn load_safety_copy(
        &self,
        id: BackupId,
        target: writer::Target,
        mut dialer: Dialer,
        primaries: Vec<Address>,
        meter: Arc<Meter>,
    ) -> Result<()> {
        let backup = self.store().backup(id, None).await?.backup;
        let repository = self.open_storage(&backup.storage).await?;
        check_objects(&repository, &backup).await?;
        meter.total.store(backup.keys(), Ordering::Relaxed);
        let source =
            |shard: ShardBackup| Source { object: shard.object, slots: shard.slots, stream: None };
        let loading = on_thread(move || {
            // This also closes the connections on which the restore may still be writing.
            dialer.become_own_user(&primaries)?;
            let restore = Restore {
                repository: &repository,
                sources: backup.shards.into_iter().map(source).collect(),
                target,
                nodes: &dialer,
                keys: KeyPatterns(vec![]),
                existing: Existing::Discard,
                shift: 0,
                memory_ceilings: BTreeMap::new(),
                attempt: 0,
                keys_read: &meter.done,
            };
            restore.run().map(drop)
        });
        Ok(loading.await?)
    }
}
