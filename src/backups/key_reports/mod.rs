//! Makes the key reports of the topologies that this instance keeps. One that is interrupted is made anew by whoever
//! holds the lease next.

mod load;
mod reading;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tokio_util::task::AbortOnDropHandle;

use self::reading::Reporting;
use super::error::{BackupError, Result};
use super::shared::Backups;
use crate::clock;
use crate::domain::model::TopologyId;
use crate::domain::model::key_report::{KeyReport, KeyReportState};
use crate::engine::Engine;
use crate::engine::leases::Lease;
use crate::store::{STALLED_AFTER, StoreError, within};

/// How soon a request to another instance is noticed.
const EVERY: Duration = Duration::from_secs(2);

pub(super) async fn supervise(backups: Backups, engine: Arc<Engine>) {
    let (mut running, mut known) =
        (BTreeMap::<TopologyId, AbortOnDropHandle<_>>::new(), BTreeSet::new());
    loop {
        let _ = tokio::time::timeout(EVERY, backups.key_reports.asked.notified()).await;
        running.retain(|_, task| !task.is_finished());
        let held: BTreeSet<_> = engine
            .leases
            .all()
            .iter()
            .map(|lease| (lease.token.topology, lease.token.token))
            .collect();
        backups.key_reports.newest().retain(|id, _| engine.leases.get(*id).is_some());
        if held.is_empty() {
            continue;
        }
        let new: Vec<_> = held.difference(&known).map(|(id, _)| *id).collect();
        let Ok(asked) = within(STALLED_AFTER, read_reports(&backups, &new)).await else { continue };
        known = held;
        for (id, report) in asked {
            let Some(lease) = engine.leases.get(id) else { continue };
            running.entry(id).or_insert_with(|| {
                let ended = lease.ended.clone();
                let making = Box::pin(make(backups.clone(), engine.clone(), lease, report));
                AbortOnDropHandle::new(tokio::spawn(ended.run_until_cancelled_owned(making)))
            });
        }
    }
}

/// Recalls the newest reports of the `new` topologies, and returns those that are to be made.
async fn read_reports(
    backups: &Backups,
    new: &[TopologyId],
) -> std::result::Result<Vec<(TopologyId, KeyReport)>, StoreError> {
    if !new.is_empty() {
        for (id, report) in backups.store().newest_key_reports(new).await? {
            backups.key_reports.remember(id, &report);
        }
    }
    backups.store().running_key_reports().await
}

async fn make(backups: Backups, engine: Arc<Engine>, lease: Arc<Lease>, asked: KeyReport) {
    let stop = backups.options.stop.child_token();
    // The threads end too if this future is dropped.
    let _ends = stop.clone().drop_guard();
    let reporting = Reporting { backups: &backups, engine: &engine, lease: &lease, stop };
    let made: Result<KeyReport> = Box::pin(reporting.make(asked.clone())).await;
    let mut report = match made {
        Ok(report) => KeyReport { state: KeyReportState::Succeeded, ..report },
        Err(_) if reporting.stop.is_cancelled() => return,
        Err(BackupError::Store(error)) if error.is_outage() => return,
        Err(error) => {
            KeyReport { state: KeyReportState::Failed, error: Some(error.words()), ..asked }
        }
    };
    report.finished_at = Some(clock::now());
    backups.key_reports.remember(lease.token.topology, &report);
    if let Err(error) = within(STALLED_AFTER, backups.store().end_key_report(&report)).await {
        tracing::warn!(
            error = &error as &dyn std::error::Error,
            "a key report could not be stored"
        );
        // It is still running, and so is made again. Each time a server forks.
        tokio::time::sleep(Duration::from_mins(1)).await;
    }
}
