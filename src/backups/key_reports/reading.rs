//! Reads the keys for a report, from a backup or from one node of each shard.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt};
use reeve_data::connection::Nodes as _;
use reeve_data::rdb::RdbReader;
use reeve_data::report::{MemoryLayout, Tally};
use reeve_data::{DataError, scan, tap};
use tokio_util::sync::CancellationToken;

use super::load::{Watched, watch};
use crate::backups::dialer::Dialer;
use crate::backups::error::{BackupError, Result};
use crate::backups::shared::{Backups, on_thread};
use crate::backups::tapping::Tapping;
use crate::domain::backups::sources::{Method, are_slots_moving, candidates, methods};
use crate::domain::model::key_report::{KeyReport, ShardUsage};
use crate::domain::model::{Address, BackupId, Capabilities, LeaseToken, Mode, ShardId};
use crate::domain::observed::Observation;
use crate::engine::Engine;
use crate::engine::data_work::Nodes;
use crate::engine::leases::Lease;
use crate::store::Store;

/// Each keeps a processor busy.
const AT_ONCE: usize = 4;

pub(super) struct Reporting<'a> {
    pub backups: &'a Backups,
    pub engine: &'a Engine,
    pub lease: &'a Lease,
    pub stop: CancellationToken,
}

/// One shard to read.
struct Part {
    shard: ShardUsage,
    layout: MemoryLayout,
    methods: &'static [Method],
    store: Store,
    lease: LeaseToken,
    dialer: Dialer,
    node: Address,
    server: Capabilities,
    is_cluster: bool,
}

fn unread(index: u16, id: Option<ShardId>, node: Option<Address>) -> ShardUsage {
    ShardUsage {
        index,
        id,
        node,
        keys: 0,
        bytes: 0,
        ops_per_second: None,
        fullest_slot: None,
        busiest_slot: None,
    }
}

async fn merged(mut all: Tally, one: Tally) -> Result<Tally> {
    all.merge(one);
    Ok(all)
}

impl Reporting<'_> {
    pub async fn make(&self, mut report: KeyReport) -> Result<KeyReport> {
        match report.backup {
            Some(backup) => self.read_backup(backup, &mut report).await?,
            None => self.read_nodes(&mut report).await?,
        }
        Ok(report)
    }

    async fn read_backup(&self, id: BackupId, report: &mut KeyReport) -> Result<()> {
        let backup = self.backups.store().backup(id, None).await?.backup;
        let repository = self.backups.open_storage(&backup.storage).await?;
        let tallies = futures::stream::iter(backup.shards).map(move |shard| {
            let repository = repository.clone();
            on_thread(move || {
                let mut reader = RdbReader::new(repository.open(&shard.object)?, &shard.object)?;
                let usage = unread(shard.index, shard.shard, shard.node);
                Tally::of(
                    &mut reader,
                    MemoryLayout::of(&shard.version),
                    usage,
                    shard.slots.is_some(),
                )
            })
        });
        let tallies = tallies.buffer_unordered(AT_ONCE).err_into().boxed();
        tallies.try_fold(Tally::default(), merged).await?.fill_in(report);
        report.blind_spots.push("A backup shows no load, and no hot keys.".to_owned());
        Ok(())
    }

    async fn first_look(&self) -> Arc<Observation> {
        loop {
            match self.lease.last_seen() {
                Some(seen) => return seen,
                None => tokio::time::sleep(Duration::from_millis(100)).await,
            }
        }
    }

    async fn read_nodes(&self, report: &mut KeyReport) -> Result<()> {
        let (seen, store) = (self.first_look().await, self.backups.store());
        let stored = store.topology_by_id(self.lease.token.topology).await?;
        let stored =
            stored.ok_or_else(|| BackupError::Impossible("the topology is gone".to_owned()))?;
        let (wanted, logins) = (&stored.wanted, self.engine.logins(&stored.wanted.spec).await?);
        let targets = Nodes::new(wanted, &seen, |node| logins.target(node)).targets;
        let dialer = Dialer::new(self.backups, targets, self.stop.clone());
        let (places, is_cluster) = (wanted.places(), wanted.spec.mode() == Mode::Cluster);
        let (mut by_machine, mut watched) = (BTreeMap::<String, Vec<Part>>::new(), Vec::new());
        for state in stored.shards(&seen) {
            let (index, found) = (state.shard.index, candidates(&state, &seen));
            let (&(node, own), primary) =
                found.first().zip(state.primary.settled()).ok_or_else(|| {
                    BackupError::Impossible(format!(
                        "shard {index} has no primary that answers; a backup can be read instead"
                    ))
                })?;
            watched.push(Watched::new(index, node, own, primary));
            let machine = places.get(node).map_or(node.host(), |place| place.machine());
            by_machine.entry(machine.to_owned()).or_default().push(Part {
                shard: unread(index, Some(state.shard.id), Some(node.clone())),
                layout: MemoryLayout::of(&own.release().to_string()),
                methods: methods(node, wanted, &seen),
                store: store.clone(),
                lease: self.lease.token,
                dialer: dialer.clone(),
                node: node.clone(),
                server: own.capabilities(),
                is_cluster,
            });
        }
        let machines: Vec<_> = by_machine
            .into_iter()
            .map(|(machine, parts)| self.read_machine(machine, parts))
            .collect();
        let tallies = futures::stream::iter(machines).buffer_unordered(AT_ONCE);
        tallies.try_fold(Tally::default(), merged).await?.fill_in(report);
        if are_slots_moving(&seen)
            || self.lease.last_seen().is_some_and(|now| are_slots_moving(&now))
        {
            report
                .blind_spots
                .push("Slots were moving, so their keys may be missing or count twice.".to_owned());
        }
        // Only now: a server that never had a replica keeps no stream before its first snapshot.
        watch(self.backups, self.lease, &dialer, watched, is_cluster, report).await;
        Ok(())
    }

    async fn read_machine(&self, machine: String, parts: Vec<Part>) -> Result<Tally> {
        let mut all = Tally::default();
        for part in parts {
            let reading = async { Ok(on_thread(move || part.read()).await?) };
            all.merge(self.backups.in_turn(&machine, reading).await?);
        }
        Ok(all)
    }
}

impl Part {
    /// Goes on to the next method if the server refuses one.
    fn read(&self) -> reeve_data::Result<Tally> {
        let mut refusals = Vec::new();
        for method in self.methods {
            match self.read_by(*method) {
                Err(DataError::Refused { message, .. }) => refusals.push(message),
                read => return read,
            }
        }
        Err(DataError::Refused { node: self.node.clone(), message: refusals.join(", and then ") })
    }

    fn read_by(&self, method: Method) -> reeve_data::Result<Tally> {
        let mut connection = self.dialer.connect(&self.node)?;
        let tally = |reader: &mut RdbReader<'_>| {
            Tally::of(reader, self.layout, self.shard.clone(), self.is_cluster)
        };
        match method {
            Method::Tap => {
                let Self { store, lease, dialer, node, server, .. } = self;
                Tapping { store, lease: *lease, dialer, node, server: *server }
                    .fork(&mut connection)?;
                tap::with_snapshot(connection, tally)
            }
            Method::Scan => scan::with_snapshot(connection, self.server, tally),
        }
    }
}
