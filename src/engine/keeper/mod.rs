//! One task for each topology, on the instance that holds the topology's lease.
//!
//! Each pass of the task, [`Keeper::reconcile`], looks at the nodes and acts on the result. While a
//! plan is running, [`plan_execution`] advances it: look, ask the planner, record the steps,
//! execute them. Otherwise [`watching`] reports what changed.
//!
//! Each pass commits what it is about to do before sending the first command, and trusts only what
//! a later look shows. A pass can therefore be interrupted anywhere, and the next one resumes from
//! what it sees, in this process or on an instance that took over the lease. There is no other way
//! to resume, and only a restore is rolled back.
//!
//! - [`assignment`] leases each topology to one instance and balances the leases.
//! - [`next_plan`] picks the plan to run; [`superseding_plan`] recomputes one that had to wait.
//! - [`active_plan`] has the database writes for the active plan.
//! - [`reactions`] are the plans that a keeper asks for by itself.
//! - [`records`] caches the database state of an idle topology.
//! - [`rehearsal`] is a client that writes and measures while a failover is rehearsed.
//! - [`executors`] execute one step each. No other code changes a node, except for a drill's keys.

pub mod active_plan;
pub mod assignment;
pub mod error;
pub mod executors;
pub mod jobs;
pub mod next_plan;
pub mod plan_execution;
pub mod reactions;
pub mod records;
pub mod rehearsal;
pub mod superseding_plan;
pub mod watching;

use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;

use self::active_plan::ActivePlan;
use self::error::KeeperError;
use self::plan_execution::PlanExecution;
use self::records::Records;
use self::rehearsal::Rehearsal;
use self::superseding_plan::Redraft;
use self::watching::Watching;
use super::shared::Engine;
use super::watch::changes::ChangeTracker;
use crate::domain::operations::Intent;
use crate::domain::plan_record::Plan;
use crate::engine::leases::Lease;
use crate::store::topologies::StoredTopology;
use crate::store::{STALLED_AFTER, StoreError, within};

/// The delay before rereading after a concurrent modification.
const READ_AGAIN_AFTER: Duration = Duration::from_millis(20);
/// The delay after a failed pass.
const TRY_AGAIN_AFTER: Duration = Duration::from_secs(1);

/// Keeps one topology until it is deleted, its lease has ended, or the process stops; then gives
/// the lease back.
pub async fn keep(engine: Arc<Engine>, lease: Arc<Lease>, stop: CancellationToken) {
    // Also covers a panic: the lease is no longer renewed, expires, and is acquired again.
    let _end = EndOfLease { engine: engine.clone(), lease: lease.clone() };
    let topology = lease.token.topology;
    let mut keeper = Keeper::new(engine.clone(), lease.clone());
    while !stop.is_cancelled() && !lease.ended.is_cancelled() {
        lease.note_progress(Duration::ZERO);
        let passed = tokio::select! {
            biased;
            passed = keeper.pass() => passed,
            () = lease.stalled() => {
                // This ends like a crash: the lease expires, and a new keeper looks again.
                tracing::error!(%topology, "a keeper is stuck, and gives up its topology");
                return;
            }
        };
        let pause = match passed {
            Ok(Some(pause)) => pause,
            Ok(None) | Err(KeeperError::Store(StoreError::LeaseLost)) => break,
            Err(KeeperError::Store(StoreError::Changed(_))) => READ_AGAIN_AFTER,
            Err(error) => {
                tracing::warn!(%topology, error = &error as &dyn std::error::Error, "a pass failed");
                keeper.execution = None;
                TRY_AGAIN_AFTER
            }
        };
        tokio::select! {
                    () = stop.cancelled() => {}
                    () = lease.ended.cancelled() => {}
                    () = lease.woken() => {}
        () = Watching::node_disconnected(&engine, &lease) => {}
                    () = engine.clock.sleep(pause) => {}
                }
    }
    if let Err(error) = within(STALLED_AFTER, engine.store.release_lease(lease.token)).await {
        tracing::warn!(%topology, error = &error as &dyn std::error::Error, "a lease could not be given back; it runs out by itself");
    }
}

struct EndOfLease {
    engine: Arc<Engine>,
    lease: Arc<Lease>,
}

impl Drop for EndOfLease {
    fn drop(&mut self) {
        self.engine.leases.remove(&self.lease);
    }
}

/// A keeper's state between passes. None of it has to survive a restart.
pub struct Keeper {
    engine: Arc<Engine>,
    lease: Arc<Lease>,
    changes: ChangeTracker,
    watching: Watching,
    /// The plan being executed, if any.
    execution: Option<PlanExecution>,
    /// The drill in progress. It survives an emergency plan that preempts its own.
    rehearsal: Option<Rehearsal>,
    /// Whether drills that lost their measuring client have been ended.
    drills_ended: bool,
    redraft: Redraft,
}

impl Keeper {
    #[must_use]
    pub fn new(engine: Arc<Engine>, lease: Arc<Lease>) -> Self {
        Self {
            engine,
            lease,
            changes: ChangeTracker::default(),
            watching: Watching::default(),
            execution: None,
            rehearsal: None,
            drills_ended: false,
            redraft: Redraft::default(),
        }
    }

    /// Reconciles, or only watches if the topology was healthy and its cached records are fresh.
    async fn pass(&mut self) -> Result<Option<Duration>, KeeperError> {
        let (engine, lease) = (&self.engine, &self.lease);
        let Some(records) = self.watching.recent_records(engine, lease) else {
            return Box::pin(self.reconcile()).await;
        };
        let changes = &mut self.changes;
        Ok(Some(
            Box::pin(self.watching.pass(engine, lease, changes, records, engine.clock.instant()))
                .await?,
        ))
    }

    /// One look and what follows from it. Returns how long to pause until the next pass, or `None`
    /// when the topology is gone.
    pub async fn reconcile(&mut self) -> Result<Option<Duration>, KeeperError> {
        let began = self.engine.clock.instant();
        if let Some(execution) = &mut self.execution {
            let plan = self.engine.store.plan(execution.plan).await?;
            if next_plan::goes_on(&self.engine.store, &plan, self.engine.clock.now()).await? {
                let (changes, rehearsal) = (&mut self.changes, &mut self.rehearsal);
                let pause = execution.pass(&self.engine, changes, rehearsal, &plan).await?;
                if let Some(seen) = self.changes.last_seen() {
                    let (engine, lease, stored) = (&self.engine, &self.lease, execution.topology());
                    if !matches!(plan.intent, Intent::Failover(_)) {
                        self.watching.fail_over_during_plan(engine, lease, stored, seen).await?;
                    }
                    self.watching.demote_during_plan(&plan, engine, lease, stored, seen).await;
                    self.watching.diagnose_in_plan(engine, lease, stored, seen).await?;
                }
                return Ok(Some(pause));
            }
            self.execution = None;
        }
        let topology = self.lease.token.topology;
        let Some(stored) = self.engine.store.topology_by_id(topology).await? else {
            return Ok(None);
        };
        self.changes.resume(&self.engine, &stored).await?;
        self.end_lost_drills(&stored).await?;
        let plan = match stored.active_plan {
            Some(_) => {
                next_plan::next_plan(&self.engine.store, self.lease.token, self.engine.clock.now())
                    .await?
            }
            None => None,
        };
        self.lease.set_busy(plan.is_some());
        let pause = match plan {
            Some(plan) if superseding_plan::is_waiting(&plan) => {
                let (token, seen) = (self.lease.token, self.changes.last_seen().map(Arc::as_ref));
                match self.redraft.attempt(&self.engine, token, &stored, &plan, seen).await? {
                    Some(pause) => pause.min(Box::pin(self.watch(stored, began)).await?),
                    None => Duration::ZERO,
                }
            }
            Some(plan) => self.take_up(stored, &plan).await?,
            None => Box::pin(self.watch(stored, began)).await?,
        };
        Ok(Some(pause))
    }

    /// A pass while no plan is running.
    async fn watch(
        &mut self,
        stored: StoredTopology,
        began: Instant,
    ) -> Result<Duration, KeeperError> {
        let (engine, lease) = (&self.engine, &self.lease);
        let records = Records::read(engine, lease, stored).await?;
        Box::pin(self.watching.pass(engine, lease, &mut self.changes, records, began)).await
    }

    /// Ends drills whose client is gone, because its process exited or its plan ended abnormally.
    async fn end_lost_drills(&mut self, stored: &StoredTopology) -> Result<(), KeeperError> {
        if stored.active_plan.is_none() && self.rehearsal.take().is_some() {
            self.drills_ended = false;
        }
        if !self.drills_ended && self.rehearsal.is_none() {
            self.engine.store.interrupt_drills(self.lease.token).await?;
            self.drills_ended = true;
        }
        Ok(())
    }

    /// Starts or resumes executing a plan.
    async fn take_up(
        &mut self,
        stored: StoredTopology,
        plan: &Plan,
    ) -> Result<Duration, KeeperError> {
        let (engine, lease) = (&self.engine, &self.lease);
        self.watching.note_plan_start();
        if plan.terms.kind.rotation().is_some() {
            self.watching.end_subscriptions();
        }
        match PlanExecution::take_up(engine, lease.clone(), stored, plan).await {
            Ok(mut execution) => {
                let (changes, rehearsal) = (&mut self.changes, &mut self.rehearsal);
                let pause = execution.pass(engine, changes, rehearsal, plan).await?;
                self.execution = Some(execution);
                Ok(pause)
            }
            Err(KeeperError::Login(error)) if error.is_lasting() => {
                ActivePlan { engine, lease, plan }.end_without_login(&error).await?;
                Ok(Duration::ZERO)
            }
            Err(error) => Err(error),
        }
    }
}
