//! The work that requests and keepers ask for.

use std::sync::{Arc, PoisonError};

use futures::FutureExt;
use futures::future::BoxFuture;
use reeve_data::DataError;
use tokio_util::sync::CancellationToken;

use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::domain::backups::fitness::RestoreFacts;
use crate::domain::backups::schedule::BackupStanding;
use crate::domain::gate::Permit;
use crate::domain::model::access::Covered;
use crate::domain::model::fault::{RESTORE_FAILED, TRY_AGAIN};
use crate::domain::model::key_report::ReportedShards;
use crate::domain::model::restore::RestoreTerm;
use crate::domain::model::slot_moves::LargeKeys;
use crate::domain::model::text::count;
use crate::domain::model::{Address, BackupSpec, Fault, FieldError, Refusal, TopologyId, Warning};
use crate::domain::operations::RestoreIntent;
use crate::domain::steps::move_slots::MoveSlots;
use crate::domain::steps::settle_copies::Settlement;
use crate::domain::steps::{LoadData, RollBack};
use crate::engine::data_work::{CopyOrder, DataWork, Job, Meter, Nodes, SlotCopy};
use crate::engine::leases::Lease;

/// What may pass by itself is tried again.
fn fault(error: BackupError) -> Fault {
    let (code, node) = match &error {
        BackupError::Data(DataError::Refused { node, message }) => {
            let (code, rest) = message.split_once(' ').unwrap_or((message, ""));
            return Fault::of_refusal(code, rest.to_owned(), node);
        }
        BackupError::Data(DataError::Connection { node, .. }) => (TRY_AGAIN, Some(node.clone())),
        BackupError::Data(DataError::Repository(_)) => (TRY_AGAIN, None),
        BackupError::Store(error) if error.is_outage() || error.is_busy() => (TRY_AGAIN, None),
        _ => (RESTORE_FAILED, None),
    };
    Fault { code: code.to_owned(), message: error.words(), node }
}

fn job<F>(lease: &Lease, work: impl FnOnce(Arc<Meter>, CancellationToken) -> F) -> Job
where
    F: Future<Output = Result<Option<Warning>>> + Send + 'static,
{
    let (meter, stop) = (Arc::<Meter>::default(), lease.ended.child_token());
    let outcome =
        tokio::spawn(work(meter.clone(), stop.clone()).map(|outcome| outcome.map_err(fault)));
    Job { outcome, meter, stop: stop.drop_guard() }
}

impl DataWork for Backups {
    fn reported_shards(&self, topology: TopologyId) -> Option<ReportedShards> {
        self.key_reports.newest().get(&topology).cloned()
    }

    fn check_spec<'a>(
        &'a self,
        backup: &'a BackupSpec,
    ) -> BoxFuture<'a, std::result::Result<(), Refusal>> {
        let checking = async {
            self.open(&backup.repository).await?;
            self.refuse_unshared(&backup.repository).await
        };
        checking
            .map(|checked| {
                checked.map_err(|error| {
                    Refusal::Invalid(vec![FieldError::new(
                        "/spec/backup/repository",
                        error.words(),
                    )])
                })
            })
            .boxed()
    }

    fn find_restorable<'a>(
        &'a self,
        intent: &'a RestoreIntent,
        nodes: &'a Nodes,
        limits: Option<&'a Covered>,
    ) -> BoxFuture<'a, std::result::Result<RestoreFacts, Refusal>> {
        self.facts_of_restore(intent, nodes, limits)
            .map(|facts| facts.map_err(BackupError::into_refusal))
            .boxed()
    }

    fn why_no_copy<'a>(
        &'a self,
        of: &'a [Address],
        nodes: &'a Nodes,
    ) -> BoxFuture<'a, Option<String>> {
        self.why_no_copy_of(of, nodes).boxed()
    }

    fn copy(&self, order: CopyOrder, nodes: Nodes, lease: &Lease) -> Job {
        let (backups, token) = (self.clone(), lease.token);
        job(lease, |meter, stop| async move {
            Box::pin(backups.save_before_loss(order, backups.taking(&nodes, token, meter, &stop)))
                .await
                .map(|()| None)
        })
    }

    fn check(&self, term: RestoreTerm, is_cluster: bool, lease: &Lease) -> Job {
        let backups = self.clone();
        job(lease, |meter, stop| async move {
            stop.run_until_cancelled(Box::pin(backups.read_all_of(&term, is_cluster, &meter)))
                .await
                .transpose()
                .map(|_| None)
        })
    }

    fn load(&self, step: LoadData, permit: Permit, nodes: Nodes, lease: &Lease) -> Job {
        let backups = self.clone();
        job(lease, |meter, stop| async move {
            let may_evict = step.term.may_evict
                || step
                    .destination
                    .primaries
                    .iter()
                    .filter_map(|(node, _)| nodes.seen.report(node))
                    .all(|it| it.memory.evicts_any_key());
            let outcome = Box::pin(backups.restore(step, permit, nodes, meter, stop)).await?;
            let evicted =
                format!("the target has evicted {} meanwhile", count(outcome.evicted_keys, "key"));
            match outcome.evicted_keys {
                0 if outcome.matches_no_key => Ok(Some(Warning::new(
                    "no_key_matches",
                    "nothing was restored, since no key of the backup matches: check the patterns, or choose another time",
                ))),
                0 => Ok(outcome.is_unconfirmed.then(|| {
                    Warning::new(
                        "replica_behind",
                        "a replica has not kept up with the restore, and may need a full sync",
                    )
                })),
                _ if may_evict => Ok(Some(Warning::new("evicted_keys", evicted))),
                _ => Err(BackupError::Impossible(format!("{evicted}: raise its `maxmemory`"))),
            }
        })
    }

    fn roll_back(&self, step: RollBack, permit: Permit, nodes: Nodes, lease: &Lease) -> Job {
        let backups = self.clone();
        job(lease, |meter, stop| async move {
            Box::pin(backups.undo_restore(step, permit, nodes, meter, stop)).await
        })
    }

    fn copy_slots(
        &self,
        step: MoveSlots,
        permit: Permit,
        large: LargeKeys,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy {
        self.begin_slot_copy(step, permit, large, nodes, lease)
    }

    fn settle_copies(
        &self,
        settlements: Vec<Settlement>,
        permit: Permit,
        nodes: Nodes,
        lease: &Lease,
    ) -> SlotCopy {
        self.begin_settling(settlements, permit, nodes, lease)
    }

    fn standing(&self, topology: TopologyId) -> Option<BackupStanding> {
        self.standings.lock().unwrap_or_else(PoisonError::into_inner).get(&topology).cloned()
    }
}
