//! Starts a copier for each copy that this instance keeps, and does the work that requests and keepers ask for.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, try_join_all};
use reeve_data::{DataError, survey};
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};

use super::access::survey_source;
use super::copier::{Copier, stored_status};
use super::cut_over;
use super::error::{CopyError, Result, impossible};
use crate::clock;
use crate::domain::gate::PermittedStep;
use crate::domain::model::fault::{CUT_OVER_FAILED, TRY_AGAIN};
use crate::domain::model::source::{CopyStatus, ShardFacts};
use crate::domain::model::{Fault, SourceSpec, TopologyId, Warning};
use crate::domain::observed::marks::{CopyMark, copy_of};
use crate::domain::steps::Step;
use crate::engine::Engine;
use crate::engine::data_work::{Job, Nodes};
use crate::engine::leases::Lease;
use crate::engine::source_work::SourceWork;

const EVERY: Duration = Duration::from_millis(500);

struct Kept {
    copier: Arc<Copier>,
    task: AbortOnDropHandle<Option<()>>,
}

#[derive(Clone)]
struct Sources {
    /// The engine has this in turn.
    engine: Weak<Engine>,
    spool: PathBuf,
    kept: Arc<Mutex<BTreeMap<TopologyId, Kept>>>,
}

/// Streams that arrive faster than they are applied wait in the folder `spool`.
pub fn start(engine: &Arc<Engine>, spool: PathBuf, stop: &CancellationToken, tasks: &TaskTracker) {
    let sources = Sources { engine: Arc::downgrade(engine), spool, kept: Arc::default() };
    engine.sources.get_or_init(|| Arc::new(sources.clone()));
    let (engine, stop) = (engine.clone(), stop.clone());
    tasks.spawn(async move {
        while stop.run_until_cancelled(tokio::time::sleep(EVERY)).await.is_some() {
            sources.kept().retain(|_, kept| !kept.task.is_finished());
            engine.leases.all().iter().for_each(|lease| _ = sources.copier(&engine, lease));
        }
        sources.kept().clear();
    });
}

/// What may pass by itself is tried again.
fn fault(error: &CopyError) -> Fault {
    let (code, node) = match error {
        CopyError::Data(DataError::Connection { node, .. }) => (TRY_AGAIN, Some(node.clone())),
        CopyError::Store(error) if error.is_outage() || error.is_busy() => (TRY_AGAIN, None),
        _ => (CUT_OVER_FAILED, None),
    };
    Fault { code: code.to_owned(), message: error.words(), node }
}

impl Sources {
    fn kept(&self) -> MutexGuard<'_, BTreeMap<TopologyId, Kept>> {
        self.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn engine(&self) -> Result<Arc<Engine>> {
        self.engine.upgrade().ok_or_else(|| impossible("Reeve is stopping"))
    }

    /// The copier of a topology that is a copy. It is started if it does not run.
    fn copier(&self, engine: &Arc<Engine>, lease: &Arc<Lease>) -> Option<Arc<Copier>> {
        let (seen, mut kept, id) = (lease.last_seen()?, self.kept(), lease.token.topology);
        if let Some(running) = kept
            .get(&id)
            .filter(|kept| !kept.task.is_finished() && kept.copier.lease.token == lease.token)
        {
            return Some(running.copier.clone());
        }
        let copier = Arc::new(Copier::new(
            engine.clone(),
            lease.clone(),
            copy_of(&seen.marks)?.clone(),
            self.spool.clone(),
        ));
        let running = copier.clone();
        let task = tokio::spawn(
            lease
                .ended
                .clone()
                .run_until_cancelled_owned(async move { Box::pin(running.run()).await }),
        );
        kept.insert(id, Kept { copier: copier.clone(), task: AbortOnDropHandle::new(task) });
        Some(copier)
    }

    async fn carry_out(
        &self,
        permitted: PermittedStep,
        nodes: Nodes,
        stop: CancellationToken,
    ) -> Result<Option<Warning>> {
        let engine = self.engine()?;
        match permitted.step() {
            Step::EndCopy(step) => {
                let copier = engine
                    .leases
                    .get(nodes.wanted.id)
                    .and_then(|lease| self.copier(&engine, &lease));
                Box::pin(
                    copier
                        .ok_or_else(|| impossible("this instance does not keep the copy"))?
                        .end(step, &permitted, &nodes, &stop),
                )
                .await
            }
            Step::ReleaseExpiries(step) => {
                Box::pin(cut_over::release(&engine, step, permitted.permit(), &nodes, stop)).await
            }
            _ => Err(impossible("this is no step of a cut-over")),
        }
    }
}

impl SourceWork for Sources {
    fn is_copied<'a>(&'a self, name: &'a str) -> BoxFuture<'a, std::result::Result<bool, String>> {
        let asking = async move {
            let engine = self.engine().map_err(|error| error.words())?;
            engine.store.is_source_of_a_copy(name).await.map_err(|error| error.to_string())
        };
        asking.boxed()
    }

    fn facts<'a>(
        &'a self,
        source: &'a SourceSpec,
    ) -> BoxFuture<'a, std::result::Result<Vec<ShardFacts>, String>> {
        let asking = async move {
            let surveyed = survey_source(&*self.engine()?, source, clock::now(), &[]).await?;
            let nodes = &surveyed.nodes;
            let all: Vec<_> = surveyed
                .shards
                .into_iter()
                .map(|shard| nodes.ask(move |nodes| survey::facts(nodes, shard)).boxed())
                .collect();
            try_join_all(all).await
        };
        asking.map(|facts| facts.map_err(|error| error.words())).boxed()
    }

    fn stored_status<'a>(
        &'a self,
        topology: TopologyId,
        copy: &'a CopyMark,
    ) -> BoxFuture<'a, std::result::Result<CopyStatus, String>> {
        async move { stored_status(&*self.engine()?, topology, copy).await }
            .map(|status| status.map_err(|error| error.words()))
            .boxed()
    }

    fn status(&self, topology: TopologyId) -> Option<CopyStatus> {
        self.kept().get(&topology)?.copier.known().status.clone()
    }

    fn begin(&self, step: PermittedStep, nodes: Nodes, lease: &Lease) -> Job {
        let (sources, stop) = (self.clone(), lease.ended.child_token());
        let own = stop.clone();
        let outcome = tokio::spawn(async move {
            sources.carry_out(step, nodes, own).await.map_err(|error| fault(&error))
        });
        Job { outcome, meter: Arc::default(), stop: stop.drop_guard() }
    }
}
