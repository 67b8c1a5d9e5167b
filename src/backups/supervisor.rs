//! Starts the care for each topology that this instance keeps and that needs it, and has expired backups deleted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Notify;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};

use super::care::Care;
use super::error::Result;
use super::shared::Backups;
use crate::domain::model::TopologyId;
use crate::domain::model::backup::LOCAL;
use crate::engine::Engine;
use crate::engine::events::journal_tail::TailMessage;
use crate::engine::leases::Lease;
use crate::store::{STALLED_AFTER, within};

/// How soon a new lease is noticed.
const EVERY: Duration = Duration::from_secs(1);
/// Events may be lost.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(30);
const TIDY_UP_EVERY: Duration = Duration::from_mins(1);

struct Cared {
    lease: Arc<Lease>,
    outdated: Arc<Notify>,
    task: AbortOnDropHandle<Option<()>>,
}

pub fn start(backups: &Backups, engine: &Arc<Engine>, tasks: &TaskTracker) {
    let stop = &backups.options.stop;
    let reporting = super::key_reports::supervise(backups.clone(), engine.clone());
    tasks.spawn(stop.clone().run_until_cancelled_owned(reporting));
    tasks.spawn(stop.clone().run_until_cancelled_owned(supervise(backups.clone(), engine.clone())));
    tasks.spawn(stop.clone().run_until_cancelled_owned(backups.clone().serve_local_folder()));
    let (backups, engine) = (backups.clone(), engine.clone());
    tasks.spawn(stop.clone().run_until_cancelled_owned(async move {
        loop {
            tokio::time::sleep(TIDY_UP_EVERY).await;
            if let Err(error) = Box::pin(backups.tidy_up(engine.is_eldest())).await {
                tracing::warn!(error = error.words(), "backups could not be tidied up");
            }
        }
    }));
}

/// Whether an event of this type can change what the care for a topology does.
fn matters(kind: &str) -> bool {
    ["backup.", "topology.", "plan."].iter().any(|family| kind.starts_with(family))
        && !kind.starts_with("plan.step")
}

async fn supervise(backups: Backups, engine: Arc<Engine>) {
    let (mut tail, mut cared) =
        (engine.journal_tail.follow(), BTreeMap::<TopologyId, Cared>::new());
    let (mut known, mut to_ask, mut asked_at) = (BTreeSet::new(), BTreeSet::new(), None::<Instant>);
    loop {
        if let Ok(Ok(TailMessage::Event(line))) = tokio::time::timeout(EVERY, tail.recv()).await {
            let Some(topology) = line
                .event
                .topology_id
                .filter(|id| matters(&line.event.kind) && engine.leases.get(*id).is_some())
            else {
                continue;
            };
            cared.get(&topology).into_iter().for_each(|one| one.outdated.notify_one());
            to_ask.insert(topology);
        }
        // One that has just found nothing to do may have missed a request.
        to_ask.extend(
            cared
                .extract_if(.., |_, one| one.task.is_finished() || one.lease.ended.is_cancelled())
                .map(|(id, _)| id),
        );
        let held: BTreeSet<_> = engine
            .leases
            .all()
            .iter()
            .map(|lease| (lease.token.topology, lease.token.token))
            .collect();
        let is_due = asked_at.is_none_or(|at| at.elapsed() > ASK_AGAIN_AFTER);
        to_ask.extend(
            held.iter().filter(|lease| is_due || !known.contains(*lease)).map(|(id, _)| *id),
        );
        known = held;
        let asked: Vec<TopologyId> =
            to_ask.iter().copied().filter(|id| !cared.contains_key(id)).collect();
        if is_due {
            asked_at = Some(Instant::now());
            let _ = tokio::time::timeout(STALLED_AFTER, prove_local_folder(&backups)).await;
        }
        let found = if asked.is_empty() {
            Ok(vec![])
        } else {
            within(STALLED_AFTER, backups.store().topologies_to_back_up(&asked)).await
        };
        let Ok(found) = found else { continue };
        to_ask.clear();
        for lease in found.into_iter().filter_map(|id| engine.leases.get(id)) {
            let outdated = Arc::new(Notify::new());
            let caring = Box::pin(
                Care::new(backups.clone(), engine.clone(), lease.clone()).run(outdated.clone()),
            );
            let task = AbortOnDropHandle::new(tokio::spawn(
                lease.ended.clone().run_until_cancelled_owned(caring),
            ));
            cared.insert(lease.token.topology, Cared { lease, outdated, task });
        }
    }
}

/// No folder is made before anybody uses `local`.
async fn prove_local_folder(backups: &Backups) -> Result<()> {
    if backups.store().repositories().await?.iter().any(|repository| repository.name == LOCAL) {
        backups.probe_local_folder().await?;
    }
    Ok(())
}
