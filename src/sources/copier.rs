//! Keeps one topology a copy: it watches both ends, and has a worker run for each shard of the source.

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::{join_all, try_join_all};
use reeve_data::connection::Nodes;
use reeve_data::writer::Target;
use reeve_data::writer::copy::forget_other_positions;
use reeve_data::{DataError, fence};
use tokio::sync::{Notify, oneshot};

use super::access::{Surveyed, ask_copy, dialer, primaries, survey_source, target_of};
use super::error::{CopyError, Result, impossible};
use super::safeguard::{self, Saving};
use super::workers::{Destination, Worker};
use super::{keeping_out, status};
use crate::backups::Dialer;
use crate::domain::gate::{self, Permit};
use crate::domain::model::source::{CopyStatus, Differences, ScriptRights, SourceShard};
use crate::domain::model::spec::settings::MIN_REPLICAS;
use crate::domain::model::{Address, SlotSet, SourceSpec, Topology, TopologyId};
use crate::domain::observed::marks::{CopyMark, copy_of};
use crate::domain::observed::{Mark, Observation};
use crate::domain::sources::fitness::why_itself;
use crate::domain::sources::lag::Lag;
use crate::engine::Engine;
use crate::engine::data_work::Nodes as PolledNodes;
use crate::engine::leases::Lease;

const EVERY: Duration = Duration::from_secs(1);

pub struct Copier {
    pub engine: Arc<Engine>,
    pub lease: Arc<Lease>,
    pub copy: CopyMark,
    spool: PathBuf,
    /// Whoever holds this may write into the copy, after it has read in the database that that is one.
    pub work: tokio::sync::Mutex<Work>,
    known: Mutex<Known>,
    /// Held by a cut-over for as long as it needs the source fenced.
    pub cutting_over: tokio::sync::Mutex<()>,
}

#[derive(Default)]
pub struct Work {
    /// What the workers were started for: the processes and slots of the copy's primaries, and the slots of the source.
    shape: Option<Shape>,
    destination: Option<Arc<Destination>>,
    pub workers: Vec<Worker>,
    saving: Option<Saving>,
}

#[derive(PartialEq)]
struct Shape {
    primaries: Vec<(Address, Option<String>, SlotSet)>,
    source: Vec<SlotSet>,
}

#[derive(Default)]
pub struct Known {
    pub status: Option<CopyStatus>,
    source: Option<SourceSpec>,
    /// The last answer of the source, and why there is no newer one.
    surveyed: Option<Surveyed>,
    silence: Option<String>,
    lag: Lag,
}

impl Work {
    pub async fn stop(&mut self) {
        join_all(self.workers.iter_mut().map(Worker::stop)).await;
        *self = Self::default();
    }

    pub fn is_following(&self) -> bool {
        !self.workers.is_empty() && self.workers.iter().all(Worker::is_following)
    }
}

impl Copier {
    pub fn new(engine: Arc<Engine>, lease: Arc<Lease>, copy: CopyMark, spool: PathBuf) -> Self {
        Self {
            engine,
            lease,
            copy,
            spool,
            work: tokio::sync::Mutex::default(),
            known: Mutex::default(),
            cutting_over: tokio::sync::Mutex::default(),
        }
    }

    pub fn known(&self) -> MutexGuard<'_, Known> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns when the topology is this copy no longer.
    pub async fn run(&self) {
        let first_answer = Notify::new();
        let tending = async {
            loop {
                match Box::pin(self.pass()).await {
                    Ok(true) => {}
                    Ok(false) => return,
                    Err(error) => {
                        tracing::warn!(topology = %self.lease.token.topology, error = error.words(), "a copy cannot be looked after")
                    }
                }
                let _ = tokio::time::timeout(EVERY, first_answer.notified()).await;
            }
        };
        tokio::select! {
            () = tending => {}
            () = Box::pin(self.watch_source(&first_answer)) => {}
            () = Box::pin(self.compare_when_asked()) => {}
        }
    }

    /// Why the source's data is no longer this standby's to read, if so.
    async fn why_closed(&self, source: &SourceSpec) -> Result<Option<String>> {
        let Some(name) = &source.topology else { return Ok(None) };
        Ok(self.engine.store.why_source_is_closed(self.lease.token.topology, name).await?)
    }

    /// Asks the source now.
    pub async fn survey(&self) -> Result<Surveyed> {
        let (source, shards) = {
            let known = self.known();
            (
                known.source.clone(),
                known.surveyed.as_ref().map(|last| last.shards.clone()).unwrap_or_default(),
            )
        };
        // Before the first pass too, the login is that of the spec, which may have changed since the copy began.
        let source = match source {
            Some(source) => source,
            None => {
                let stored = self.engine.store.topology_by_id(self.lease.token.topology).await?;
                let spec = stored.as_ref().map(|stored| &stored.wanted.spec);
                spec.map_or(&*self.copy.source, |spec| self.copy.source_by(spec)).clone()
            }
        };
        if let Some(why) = self.why_closed(&source).await? {
            return Err(impossible(why));
        }
        survey_source(&self.engine, &source, self.copy.asked_at, &shards).await
    }

    /// Apart from the passes, since a source that is cut off takes long not to answer.
    async fn watch_source(&self, first_answer: &Notify) {
        loop {
            let answer = self.survey().await;
            {
                let mut known = self.known();
                known.silence = answer.as_ref().err().map(CopyError::words);
                if let Ok(surveyed) = answer {
                    known.lag.note(
                        surveyed.asked_at,
                        surveyed.shards.iter().map(|shard| shard.end.clone()).collect(),
                    );
                    if known.surveyed.replace(surveyed).is_none() {
                        first_answer.notify_one();
                    }
                }
            }
            tokio::time::sleep(EVERY).await;
        }
    }

    /// Returns whether there is more to do.
    async fn pass(&self) -> Result<bool> {
        let (mut work, store, id) =
            (self.work.lock().await, &self.engine.store, self.lease.token.topology);
        let (marks, stored) = (store.marks(id).await?, store.topology_by_id(id).await?);
        let Some(stored) = stored.filter(|_| copy_of(&marks) == Some(&self.copy)) else {
            work.stop().await;
            return Ok(false);
        };
        let Some(seen) = self.lease.last_seen() else { return Ok(true) };
        let last = self.known().status.clone();
        let mut status = match last {
            Some(status) => status,
            None => stored_status(&self.engine, id, &self.copy).await?,
        };
        self.known().source = Some(self.copy.source_by(&stored.wanted.spec).clone());
        let hindrance =
            Box::pin(self.tend(&mut work, &stored.wanted, &marks, &seen, &mut status)).await.err();
        status::update(
            &mut status,
            &mut self.known().lag,
            &work.workers,
            hindrance.map(|error| error.words()),
        );
        let primaries = stored
            .shards(&seen)
            .into_iter()
            .filter_map(|state| seen.report(state.primary.settled()?));
        // One key of each has its positions.
        status.keys =
            primaries.map(|report| report.keys.saturating_sub(1)).fold(0, u64::saturating_add);
        let name = &stored.wanted.name;
        metrics::gauge!("reeve_source_following", "topology" => name.clone())
            .set(u8::from(status.error.is_none() && work.is_following()));
        metrics::gauge!("reeve_source_lag_bytes", "topology" => name.clone())
            .set(status.lag_bytes as f64);
        if let Some(seconds) = status.lag_seconds {
            metrics::gauge!("reeve_source_lag_seconds", "topology" => name.clone()).set(seconds);
        }
        self.known().status = Some(status.clone());
        store.write_copy(self.lease.token, &status).await?;
        Ok(true)
    }

    /// Fails with what keeps the copy from following.
    async fn tend(
        &self,
        work: &mut Work,
        wanted: &Topology,
        marks: &[Mark],
        seen: &Observation,
        status: &mut CopyStatus,
    ) -> Result<()> {
        let logins = self.engine.logins(&wanted.spec).await?;
        let targets = seen
            .nodes
            .keys()
            .map(|node| (node.clone(), logins.fenced_target(node, self.lease.token)));
        let dialer = dialer(&self.engine, targets.collect(), self.lease.ended.child_token());
        // The poll may be older than the marks.
        let Some(permit) = gate::for_standby(seen) else { return Ok(()) };
        keeping_out::after_restarts(&self.engine, &self.lease, &dialer, &permit, marks, seen)
            .await?;
        join_all(work.workers.iter_mut().map(Worker::note_failure)).await;
        status::note_last_writes(status, &work.workers);
        self.lift_abandoned_fence(status).await?;
        Box::pin(self.safeguard(work, wanted, seen, &permit, &dialer, status)).await?;
        if wanted.layout.members().into_iter().any(|node| still_refuses_writes(node, marks, seen)) {
            // It was the source of a cut-over, and its plan is about to lift that fence.
            return Ok(());
        }
        if wanted.spec.source().is_some_and(|source| !source.is_same_as(&self.copy.source)) {
            work.stop().await;
            return Err(impossible(
                "the spec names another source, and its plan has not begun that copy",
            ));
        }
        if let Some(why) = self.why_closed(&self.copy.source).await? {
            work.stop().await;
            return Err(impossible(why));
        }
        let (surveyed, silence) = {
            let known = self.known();
            (known.surveyed.clone(), known.silence.clone())
        };
        if let Some(why) = silence {
            return Err(impossible(why));
        }
        let Some(Surveyed { shards, nodes, .. }) = surveyed else { return Ok(()) };
        if let Some(why) = shards.iter().find_map(|shard| why_itself(shard, wanted, seen)) {
            work.stop().await;
            return Err(impossible(why));
        }
        if shards.iter().any(|shard| shard.is_moving) {
            // Its streams have no common order, and the first has deleted keys that the second has not brought.
            work.stop().await;
            status.is_whole = false;
            return Err(impossible("slots of the source are moving"));
        }
        let target = target_of(&permit, wanted, seen)?;
        let process = |node: &Address| seen.report(node).map(|report| report.run_id.clone());
        let shape = Shape {
            primaries: target
                .primaries
                .iter()
                .map(|it| (it.node.clone(), process(&it.node), it.slots.clone()))
                .collect(),
            source: shards.iter().map(SourceShard::served).collect(),
        };
        let is_locked_out = work
            .workers
            .iter()
            .any(|worker| worker.failure.as_ref().is_some_and(|why| why.contains("WRONGPASS")));
        if work.shape.as_ref() != Some(&shape) || is_locked_out {
            work.stop().await;
            let members = wanted
                .layout
                .members()
                .into_iter()
                .filter(|node| seen.report(node).is_some())
                .cloned()
                .collect();
            let dialer = prepare(dialer, target.clone(), members, shape.source.clone()).await?;
            let destination = Arc::new(Destination { copy: self.copy.clone(), target, dialer });
            *work = Work {
                shape: Some(shape),
                destination: Some(destination),
                workers: shards.iter().cloned().map(Worker::new).collect(),
                saving: None,
            };
        }
        if let Some(destination) = &work.destination {
            for (worker, shard) in work.workers.iter_mut().zip(&shards) {
                let past = safeguard::past_of(shard, &shards, status);
                worker.keep_running(shard, &nodes, destination, past, &self.spool).await;
            }
        }
        Ok(())
    }

    /// Stops all workers if one of them has objected to a full sync. Fails for as long as they have to stay stopped.
    async fn safeguard(
        &self,
        work: &mut Work,
        wanted: &Topology,
        seen: &Observation,
        permit: &Permit,
        dialer: &Dialer,
        status: &mut CopyStatus,
    ) -> Result<()> {
        let mut unproven = safeguard::take_objections(&work.workers, status);
        if let Some(why) = status.divergence.clone() {
            work.stop().await;
            return Err(impossible(why));
        }
        if !unproven.is_empty() {
            let primaries = primaries(&target_of(permit, wanted, seen)?);
            join_all(work.workers.iter_mut().map(Worker::stop)).await;
            status::note_last_writes(status, &work.workers);
            work.stop().await;
            // The one safety copy serves the other shards too, which may be about to object.
            unproven.extend(status.last_writes.iter().map(|(_, position)| position.clone()));
            let nodes = PolledNodes {
                wanted: wanted.clone(),
                seen: Arc::new(seen.clone()),
                targets: dialer.targets.clone(),
            };
            work.saving =
                Some(Saving::begin(&self.engine, &self.lease, primaries, nodes, unproven));
        }
        if let Some(saving) = &mut work.saving {
            saving.check(status).await?;
        }
        work.saving = None;
        Ok(())
    }

    /// Compares all shards at once. A copy by scan makes another pass first.
    pub async fn compare(&self) -> Result<Differences> {
        let work = self.work.lock().await;
        if !work.is_following() {
            return Err(impossible("the copy does not follow its source"));
        }
        let order = |worker: &Worker| {
            let (order, answer) = oneshot::channel();
            worker.order(order);
            answer
        };
        let answers: Vec<_> = work.workers.iter().map(order).collect();
        drop(work);
        let mut sum = Differences::default();
        let all = try_join_all(answers)
            .await
            .map_err(|_| impossible("the copy was interrupted during the comparison"))?;
        all.into_iter().for_each(|one| sum.add(one));
        Ok(sum)
    }

    async fn compare_when_asked(&self) {
        let store = &self.engine.store;
        loop {
            tokio::time::sleep(EVERY).await;
            let asked =
                store.running_comparisons(self.lease.token.topology).await.unwrap_or_default();
            // What cannot be stored is compared again.
            if !asked.is_empty() {
                let _ = store
                    .finish_comparisons(&asked, self.compare().await.map_err(|error| error.words()))
                    .await;
            }
        }
    }
}

pub async fn stored_status(
    engine: &Engine,
    topology: TopologyId,
    copy: &CopyMark,
) -> Result<CopyStatus> {
    let stored = engine.store.copies(&[topology]).await?.remove(&topology);
    Ok(stored
        .filter(|status| status.asked_at == copy.asked_at)
        .unwrap_or_else(|| CopyStatus::new(copy.asked_at)))
}

/// Returns a dialer that may write. Any earlier writer has lost its connections by then.
async fn prepare(
    dialer: Dialer,
    target: Target,
    members: Vec<Address>,
    shards: Vec<SlotSet>,
) -> Result<Dialer> {
    let as_user = ask_copy(&dialer, move |mut dialer| {
        // It may have been the source of a cut-over before Reeve managed it. A node that refuses CONFIG was never fenced.
        for node in &members {
            match fence::lift(&mut dialer.connect_with(&target.permit, node)?, &ScriptRights::new())
            {
                Err(DataError::Refused { .. }) => {}
                done => done?,
            }
        }
        dialer.become_own_user(&primaries(&target))?;
        forget_other_positions(&target, &dialer, &shards)?;
        Ok(dialer.as_user)
    });
    Ok(Dialer { as_user: as_user.await?, ..dialer })
}

/// Whether a fence is still up on a node. The mark alone does not say so, since it may outlast the restored setting.
fn still_refuses_writes(node: &Address, marks: &[Mark], seen: &Observation) -> bool {
    let value = seen.report(node).and_then(|report| report.settings.get(MIN_REPLICAS));
    let settings =
        marks.iter().filter(|mark| mark.node == *node).filter_map(|mark| mark.what.setting());
    settings
        .filter(|mark| mark.name == MIN_REPLICAS)
        .any(|mark| mark.cut_over.is_some() || value.is_some_and(|value| *value != mark.original))
}
