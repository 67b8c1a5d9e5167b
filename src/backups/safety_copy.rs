//! Saves the data of nodes before a plan discards it, or the commands that a former primary has not replicated.

use std::sync::Arc;
use std::time::Duration;

use reeve_data::archive::{Sealed, folder_of_backup};
use reeve_data::connection::Nodes as _;
use reeve_data::segment::Recorder;
use reeve_data::tap::{Backlog, Follower, Reach};
use reeve_data::{DataError, scan, tap};
use tokio_util::sync::CancellationToken;

use super::dialer::Dialer;
use super::error::{BackupError, Result};
use super::shared::{Backups, on_thread};
use super::taking::{Part, Taking};
use crate::clock;
use crate::domain::backups::sources::{Method, methods};
use crate::domain::losses::emptied_primary::delays_full_syncs;
use crate::domain::model::backup::{Backup, BackupKind, LOCAL, Origin, Position, Salvage};
use crate::domain::model::size::size;
use crate::domain::model::{Address, BackupId, LeaseToken};
use crate::domain::observed::{Role, ShardState};
use crate::domain::safety_copies::KEPT_FOR;
use crate::engine::data_work::{CopyOrder, Meter, Nodes};

/// How long the questions of a preview may take at one node.
const PROBE_WITHIN: Duration = Duration::from_secs(3);

fn repository_of(nodes: &Nodes) -> &str {
    nodes.wanted.spec.backup().map_or(LOCAL, |backup| &backup.repository)
}

/// A scan leaves no trace in a node's replication state, by which the plan judges it. But it reads no keys of other
/// slots, and not at one instant.
fn ways(node: &Address, nodes: &Nodes, is_before_restore: bool) -> Vec<Method> {
    let is_in_cluster = nodes.seen.report(node).is_some_and(|report| report.cluster_enabled);
    match methods(node, &nodes.wanted, &nodes.seen) {
        // A snapshot would also be sent to the replicas that wait for one, and overwrite their keys.
        _ if delays_full_syncs(node, &nodes.seen) => vec![Method::Scan],
        all if is_in_cluster || is_before_restore => all.to_vec(),
        all => all.iter().rev().copied().collect(),
    }
}

impl Backups {
    pub(super) async fn why_no_copy_of(&self, of: &[Address], nodes: &Nodes) -> Option<String> {
        let room = match self.open(repository_of(nodes)).await {
            Ok(repository) => repository.spool.room(),
            Err(error) => return Some(error.words()),
        };
        let reports = || of.iter().filter_map(|node| Some((node, nodes.seen.report(node)?)));
        // Files are smaller than the memory that their data takes, and compressed.
        let needed = reports()
            .map(|(_, report)| report.memory.counted_bytes() / 2)
            .fold(0, u64::saturating_add);
        if needed > room {
            return Some(format!(
                "it may take {}, and Reeve's disk has room for {}",
                size(needed),
                size(room)
            ));
        }
        let stop = CancellationToken::new();
        let _ends = stop.clone().drop_guard();
        for (node, report) in reports() {
            let (dialer, ways) =
                (Dialer::new(self, nodes.targets.clone(), stop.clone()), ways(node, nodes, false));
            let (address, server) = (node.clone(), report.capabilities());
            let probe = on_thread(move || {
                let mut connection = dialer.connect(&address)?;
                let tries = ways.iter().map(|way| {
                    if *way == Method::Tap {
                        tap::introduce(&mut connection)
                    } else {
                        scan::probe(&mut connection, server)
                    }
                });
                tries.reduce(|first, second| first.or(second)).unwrap_or(Ok(()))
            });
            match tokio::time::timeout(PROBE_WITHIN, probe).await {
                Ok(Ok(())) => {}
                Ok(Err(error)) => return Some(format!("{error} (see /docs/backups#rights)")),
                Err(_) => return Some(format!("{node} does not answer")),
            }
        }
        None
    }

    pub(super) async fn save_before_loss(
        &self,
        order: CopyOrder,
        mut taking: Taking<'_>,
    ) -> Result<()> {
        let (nodes, mut parts) = (taking.nodes, Vec::new());
        let shards = ShardState::all(&nodes.wanted.layout, &nodes.seen);
        for (index, (node, shared)) in (0..).zip(&order.nodes) {
            if let Some(shared) = shared
                && self.salvage(&order, node, shared, &taking).await?
            {
                continue;
            }
            let state = shards
                .iter()
                .find(|state| order.is_before_restore && state.primary.settled() == Some(node));
            let slots = state.map(|state| state.served.clone()).filter(|slots| !slots.is_empty());
            let (index, shard) =
                state.map_or((index, None), |state| (state.shard.index, Some(state.shard.id)));
            parts.push(Part {
                index,
                shard,
                slots,
                node: node.clone(),
                primary: None,
                methods: ways(node, nodes, order.is_before_restore),
            });
        }
        if parts.is_empty() {
            return Ok(());
        }
        // Reeve's usual user has lost its keys with all others.
        if order.is_before_restore
            && nodes.seen.marks.iter().any(|mark| mark.what.keys_taken().is_some())
        {
            let mut dialer = Dialer::new(self, nodes.targets.clone(), taking.stop.clone());
            let primaries: Vec<Address> = order.nodes.keys().cloned().collect();
            taking.as_user =
                on_thread(move || dialer.become_own_user(&primaries).map(|()| dialer.as_user))
                    .await?;
        }
        let mut backup = self.begin_copy(BackupKind::Safety, &order, nodes).await?;
        let stopped = || {
            Err(BackupError::Impossible("its plan has stopped, or no longer needs it".to_owned()))
        };
        let outcome = taking
            .stop
            .run_until_cancelled(taking.read_shards(&mut backup, parts))
            .await
            .unwrap_or_else(stopped);
        self.finish(backup, outcome).await.map(drop)
    }

    async fn begin_copy(
        &self,
        kind: BackupKind,
        order: &CopyOrder,
        nodes: &Nodes,
    ) -> Result<Backup> {
        let labels = self
            .store()
            .topology_by_id(nodes.wanted.id)
            .await?
            .map(|stored| stored.labels)
            .unwrap_or_default();
        let origin = Origin { id: nodes.wanted.id, name: nodes.wanted.name.clone(), labels };
        let asked = Backup::asked(
            if kind == BackupKind::Safety { order.id } else { BackupId(clock::new_id()) },
            kind,
            Some(origin),
            self.storage(repository_of(nodes)).await?,
            clock::now(),
            KEPT_FOR,
        );
        let backup = Backup { plan: order.plan, reason: Some(order.reason.clone()), ..asked };
        self.store().add_backup(&backup, Some(self.options.me), None).await?;
        Ok(backup)
    }

    /// Returns whether the node's backlog has all that it took after `shared`.
    async fn salvage(
        &self,
        order: &CopyOrder,
        node: &Address,
        shared: &Position,
        taking: &Taking<'_>,
    ) -> Result<bool> {
        let nodes = taking.nodes;
        if nodes.seen.report(node).is_none_or(|report| report.role != Role::Primary) {
            return Ok(false);
        }
        let (repository, dialer) = (
            self.open(repository_of(nodes)).await?,
            Dialer::new(self, nodes.targets.clone(), taking.stop.clone()),
        );
        let (address, shared, for_thread) = (node.clone(), shared.clone(), repository.clone());
        let read = on_thread(move || {
            let mut connection = dialer.connect(&address)?;
            let backlog = Backlog::of(&mut connection)?;
            // After a restart it may have loaded writes that are in no backlog.
            let Some(end) = backlog.end().filter(|end| {
                end.history == shared.history && backlog.reach(&shared) == Reach::Reaches
            }) else {
                return Ok(None);
            };
            let mut recorder = Recorder::new(Follower::attach(connection, &backlog, &shared)?);
            while recorder.offset() < end.offset {
                recorder.receive(Duration::from_secs(1), || clock::now().timestamp_millis())?;
            }
            let segment = recorder.cut();
            Ok(Some((segment.recorded.writes, for_thread.seal(&segment.bytes)?)))
        });
        let (commands, sealed): (u64, Sealed) = match read.await {
            Ok(None) | Err(DataError::Refused { .. }) => return Ok(false),
            Ok(Some((0, _))) => return Ok(true),
            Ok(Some(read)) => read,
            Err(error) => return Err(error.into()),
        };
        let mut backup = self.begin_copy(BackupKind::Salvage, order, nodes).await?;
        let object = format!("{}/commands.resp.zst.age", folder_of_backup(backup.id));
        let outcome = repository.publish(&sealed, &object).await.map_err(Into::into);
        backup.salvage = Some(Salvage {
            node: node.clone(),
            commands,
            object,
            bytes: sealed.bytes,
            stored_bytes: sealed.stored_bytes,
        });
        self.finish(backup, outcome).await.map(|_| true)
    }

    pub(super) fn taking<'a>(
        &'a self,
        nodes: &'a Nodes,
        lease: LeaseToken,
        meter: Arc<Meter>,
        stop: &'a CancellationToken,
    ) -> Taking<'a> {
        Taking { as_user: None, backups: self, nodes, lease, meter, stop }
    }
}
