//! The long steps of a cut-over.

use std::time::{Duration, Instant};

use reeve_data::connection::Nodes as _;
use reeve_data::writer::copy::{confirm_whole, release_expiries};
use tokio_util::sync::CancellationToken;

use super::access::{Surveyed, ask_copy, dialer, primaries, target_of};
use super::copier::Copier;
use super::error::{Result, impossible};
use crate::backups::{Dialer, on_thread};
use crate::domain::gate::{Harmless, Permit, PermittedStep};
use crate::domain::model::source::Ending;
use crate::domain::model::text::with_commas;
use crate::domain::model::{Accepted, Address, SourceSpec, Warning, hazard};
use crate::domain::operations::{Intent, ReplaceSpecIntent};
use crate::domain::sources::lag::has_reached;
use crate::domain::steps::action::Action;
use crate::domain::steps::{EndCopy, ReleaseExpiries};
use crate::engine::Engine;
use crate::engine::data_work::Nodes;
use crate::engine::requests::draft::PlanOptions;

/// Long enough for a copy to go on after a failover, or with another instance.
const CATCHES_UP_WITHIN: Duration = Duration::from_mins(1);
/// How long the source refuses writes in vain at most.
const LAST_WRITES_WITHIN: Duration = Duration::from_secs(5);
const LOOK_EVERY: Duration = Duration::from_millis(5);

impl Copier {
    /// Waits until the copy has all that the source has now, and returns what that is.
    async fn catch_up(&self, within: Duration) -> Result<Surveyed> {
        let (surveyed, until) = (self.survey().await?, Instant::now() + within);
        if surveyed.shards.iter().any(|shard| shard.is_moving) {
            return Err(impossible("slots of the source are moving"));
        }
        loop {
            let work = self.work.lock().await;
            let has_all = work.is_following()
                && work.workers.len() == surveyed.shards.len()
                && work.workers.iter().zip(&surveyed.shards).all(|(worker, shard)| {
                    let standing = worker.standing();
                    worker.shard.slots == shard.slots
                        && (standing.is_by_scan
                            || has_reached(standing.applied.as_ref(), &shard.end))
                });
            drop(work);
            if has_all {
                return Ok(surveyed);
            }
            if Instant::now() > until {
                return Err(impossible(format!(
                    "the copy has not caught up in {} seconds",
                    within.as_secs()
                )));
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    }

    async fn refuse_differences(&self) -> Result<()> {
        self.compare()
            .await?
            .told()
            .map_or(Ok(()), |found| Err(impossible(format!("a comparison has found {found}"))))
    }

    /// `before` is the source as it was fenced. A primary that has come since may take writes.
    async fn take_last_writes(&self, before: &Surveyed, compares: bool) -> Result<()> {
        if self.work.lock().await.workers.iter().any(|worker| worker.standing().is_by_scan) {
            if compares { self.refuse_differences().await? } else { _ = self.compare().await? }
        }
        let leaders = |surveyed: &Surveyed| {
            surveyed.shards.iter().map(|shard| shard.primary.clone()).collect::<Vec<_>>()
        };
        if leaders(&self.catch_up(LAST_WRITES_WITHIN).await?) != leaders(before) {
            return Err(impossible("the source has failed over meanwhile"));
        }
        Ok(())
    }

    /// Stops the workers for good, unless the keys are at no position.
    async fn stop_copying(&self, step: &EndCopy, permit: &Permit, nodes: &Nodes) -> Result<()> {
        let mut work = self.work.lock().await;
        work.stop().await;
        if !matches!(step.term.ending, Ending::Dissolved | Ending::Forced { is_whole: false, .. }) {
            let seen = self.lease.last_seen().unwrap_or_else(|| nodes.seen.clone());
            let (target, copy) = (target_of(permit, &nodes.wanted, &seen)?, self.copy.id());
            let confirming = move |mut dialer: Dialer| {
                dialer.become_own_user(&primaries(&target))?;
                confirm_whole(&target, &dialer, &copy)
            };
            if !ask_copy(
                &dialer(&self.engine, nodes.targets.clone(), self.lease.ended.child_token()),
                confirming,
            )
            .await?
            {
                self.known().status.iter_mut().for_each(|status| status.is_whole = false);
                return Err(impossible("the copy is not whole any more"));
            }
        }
        let fenced_source = match step.term.ending {
            Ending::Graceful { .. } => self.marks_for_source(&step.topology).await?,
            Ending::Forced { .. } | Ending::Dissolved => None,
        };
        let (set, cleared) = (step.marks_on_success(&nodes.seen), step.clears());
        self.engine
            .store
            .end_copy(self.lease.token, &set, &cleared, fenced_source.as_ref())
            .await?;
        if let Some(lease) = fenced_source.and_then(|(source, _)| self.engine.leases.get(source)) {
            lease.note_outdated();
        }
        self.lease.note_outdated();
        Ok(())
    }

    pub async fn end(
        &self,
        step: &EndCopy,
        permitted: &PermittedStep,
        nodes: &Nodes,
        stop: &CancellationToken,
    ) -> Result<Option<Warning>> {
        let Ending::Graceful { compares, fences, is_by_scan, scripts, .. } = step.term.ending
        else {
            // A forced cut-over leaves the source as it was before any graceful attempt.
            let _ = self.lift_fence_of_attempt(step).await;
            return self.stop_copying(step, permitted.permit(), nodes).await.map(|()| None);
        };
        let stopped = || impossible("its plan has stopped");
        let preparing = async {
            self.catch_up(CATCHES_UP_WITHIN).await?;
            if compares && !is_by_scan {
                self.refuse_differences().await?;
                self.catch_up(CATCHES_UP_WITHIN).await?;
            }
            self.catch_up(CATCHES_UP_WITHIN).await
        };
        let source = stop.run_until_cancelled(Box::pin(preparing)).await.ok_or_else(stopped)??;
        let switching = async {
            let _keeps_fence_up = self.cutting_over.lock().await;
            let unfenced = match permitted.permit_for_source(&source.shards).filter(|_| fences) {
                Some(permit) => self.raise_fence(&source, &permit, scripts).await?,
                None => vec![],
            };
            if let Some((_, why)) = unfenced
                .iter()
                .find(|(node, _)| source.shards.iter().any(|shard| shard.primary == *node))
            {
                return Err(impossible(format!(
                    "the source could not be made to refuse writes: {why}"
                )));
            }
            let taking = stop.run_until_cancelled(self.take_last_writes(&source, compares));
            taking.await.ok_or_else(stopped)??;
            self.stop_copying(step, permitted.permit(), nodes).await?;
            let replicas = with_commas(unfenced.iter().map(|(node, _)| node));
            Ok((!unfenced.is_empty()).then(|| {
                Warning::new(
                    "source_stays_writable",
                    format!("{replicas} of the source would take writes after a failover"),
                )
            }))
        };
        let error = match Box::pin(switching).await {
            Ok(warning) => return Ok(warning),
            Err(error) => error,
        };
        // The next pass would lift the fence too, but the source refuses writes until then.
        match self.lift_fence_of_attempt(step).await {
            Ok(()) => Err(error),
            Err(lifting) => Err(impossible(format!("{}; and {}", error.words(), lifting.words()))),
        }
    }

    /// Only while it is sure that the copy has not taken over, here or under another lease.
    async fn lift_fence_of_attempt(&self, step: &EndCopy) -> Result<()> {
        let _work = self.work.lock().await;
        let status = self.known().status.clone();
        let Some(mut status) = status.filter(|status| status.source_fence.is_some()) else {
            return Ok(());
        };
        let marks = self.engine.store.marks(self.lease.token.topology).await?;
        if step.marks.iter().any(|mark| marks.contains(mark)) {
            self.lift_abandoned_fence(&mut status).await?;
            self.known().status = Some(status);
        }
        Ok(())
    }
}

pub async fn release(
    engine: &Engine,
    step: &ReleaseExpiries,
    permit: &Permit,
    nodes: &Nodes,
    stop: CancellationToken,
) -> Result<Option<Warning>> {
    let (target, own) = (
        target_of(permit, &nodes.wanted, &nodes.seen)?,
        dialer(engine, nodes.targets.clone(), stop),
    );
    // Reeve's usual user need not have any keys.
    on_thread(move || {
        let mut writer = own.clone();
        let released = writer
            .become_own_user(&primaries(&target))
            .and_then(|()| release_expiries(&target, &writer));
        let own = Dialer { stop: CancellationToken::new(), ..own };
        let delete =
            |node: &Address| own.connect(node)?.ask(Harmless::DeleteRestoreUser.alone()).map(drop);
        released.and(primaries(&target).iter().try_for_each(delete))
    })
    .await?;
    let Some(former) = &step.reversed else { return Ok(None) };
    let name = &nodes.wanted.name;
    Ok(Box::pin(reverse(engine, former, name)).await.err().map(|why| {
        Warning::new("not_reversed", format!("{former} does not follow: {why}. Mend that, and run: reeve import {former} --from {name}"))
    }))
}

/// Asks for the plan that makes the former source a copy. Its keys are all in the new one.
async fn reverse(engine: &Engine, former: &str, name: &str) -> std::result::Result<(), String> {
    let stored = engine.store.topology(former).await.map_err(|error| error.to_string())?;
    if stored.wanted.spec.source().is_some() {
        return Ok(());
    }
    let source = SourceSpec { topology: Some(name.to_owned()), ..SourceSpec::default() };
    let intent = Intent::ReplaceSpec(ReplaceSpecIntent {
        spec: Box::new(stored.wanted.spec.clone().with_source(Some(source))),
    });
    let accepted =
        Accepted { ids: [format!("{}{former}", hazard::OVERWRITE)].into(), ..Accepted::default() };
    let options = PlanOptions::accepting(
        &accepted,
        Some(format!("the cut-over to {name} asked for a way back")),
    );
    engine
        .submit(&stored, &intent, &options, "reeve")
        .await
        .map(drop)
        .map_err(|error| error.to_string())
}
