//! One case: a world, an operation, and what goes wrong in it.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;
use std::time::Duration;

use reeve::domain::model::id::{PlanId, TopologyId};
use reeve::domain::model::node::{Address, Flavor, Labels, Version};
use reeve::domain::model::plan::PlanState;
use reeve::domain::observed::MarkKind;
use reeve::domain::plan_record::Plan;
use reeve::engine::Engine;
use reeve::engine::keeper::Keeper;
use reeve::engine::keeper::error::KeeperError;
use reeve::engine::requests::create::CreateRequest;
use reeve::store::{Store, StoreError};

use super::application::Application;
use super::gate::Gate;
use super::layers::Layers;
use super::{Fault, Mistake, Scenario, Way};
use crate::support::instance::{ensure, keeper, options, options_of_nodes, told};
use crate::support::shim::Shimmed;
use reeve_sim::{CallOutcome, SimFleet, SimOptions};

/// Turns until a case is given up.
const TURNS: usize = 800;
/// A keeper pauses so many times as long as it asks to: most of a case's cost is in looks that find nothing new.
const LONGER_PAUSES: u32 = 4;

pub struct Case {
    pub store: Store,
    pub sim: Arc<SimFleet>,
    pub engine: Arc<Engine>,
    pub keeper: Option<Keeper>,
    pub name: String,
    pub topology: Option<TopologyId>,
    pub plan: Option<PlanId>,
    pub nodes: Vec<Address>,
    /// The zones that they are in, in turn.
    pub zones: &'static [&'static str],
    /// A blank node that the cluster does not know at first.
    pub guest: Address,
    /// Another one.
    pub second: Address,
    /// Who is to leave.
    pub leavers: BTreeSet<Address>,
    /// Who died before the operation, for good.
    pub lost: BTreeSet<Address>,
    /// Who died in the operation, and is started again after it.
    pub returning: Option<Address>,
    /// Whether Reeve may have another node take over by itself.
    pub is_automatic: bool,
    pub has_tls: bool,
    /// Whether its nodes demand a password.
    pub has_passwords: bool,
    /// How plans are to end.
    pub ends_as: PlanState,
    /// Whether it is one primary with two replicas outside of clusters.
    pub lone: bool,
    pub sentinels: Vec<Address>,
    /// A Sentinel that watches nobody at first.
    pub guest_sentinel: Address,
    pub layers: Layers,
    /// Looks that were there before the operation was handed in.
    pub looks_before: u64,
    /// When the turn in hand began, by the database's clock.
    pub turn_began: Option<chrono::DateTime<chrono::Utc>>,
}

impl Case {
    pub fn new(
        store: Store,
        mistake: Option<Mistake>,
        lone: bool,
        (flavor, version): (Flavor, Version),
    ) -> Self {
        let sim = SimFleet::new(1);
        let address = |i: usize| format!("10.0.0.{}:7000", i + 1).parse::<Address>().unwrap();
        let nodes: Vec<Address> = (0..if lone { 3 } else { 6 }).map(address).collect();
        let (guest, second) = (address(6), address(7));
        for node in nodes.iter().chain([&guest, &second]) {
            let options = SimOptions { flavor, version, ..options_of_nodes(!lone) };
            sim.add_node(node, &options);
        }
        let application = Application::new(sim.clone());
        let layers = Layers { application, record: Arc::default(), mistake };
        let engine = layers.engine(&store, sim.clone(), &sim);
        Self {
            store,
            sim,
            engine,
            keeper: None,
            name: "swept".to_owned(),
            topology: None,
            plan: None,
            nodes,
            zones: &["a", "b", "c"],
            guest,
            second,
            leavers: BTreeSet::new(),
            lost: BTreeSet::new(),
            returning: None,
            is_automatic: false,
            has_tls: false,
            has_passwords: false,
            ends_as: PlanState::Succeeded,
            lone,
            sentinels: vec![],
            guest_sentinel: address(19),
            layers,
            looks_before: 0,
            turn_began: None,
        }
    }

    /// The same world once more, by another seed and with an instance that knows nothing yet.
    pub fn fork(&self, seed: u64) -> Self {
        let sim = self.sim.fork(seed);
        sim.process_restart();
        let application = self.layers.application.fork(sim.clone());
        let layers = Layers { application, record: Arc::default(), mistake: self.layers.mistake };
        Self {
            store: self.store.clone(),
            engine: layers.engine(&self.store, sim.clone(), &sim),
            sim,
            layers,
            keeper: None,
            name: self.name.clone(),
            nodes: self.nodes.clone(),
            guest: self.guest.clone(),
            second: self.second.clone(),
            leavers: self.leavers.clone(),
            lost: self.lost.clone(),
            returning: self.returning.clone(),
            sentinels: self.sentinels.clone(),
            guest_sentinel: self.guest_sentinel.clone(),
            ..*self
        }
    }

    /// Another instance, which knows nothing yet.
    fn another_engine(&self) -> Arc<Engine> {
        self.layers.engine(&self.store, self.sim.clone(), &self.sim)
    }

    /// Hands the operation in, and sees it through whatever happens to it.
    pub async fn operate(
        &mut self,
        scenario: Scenario,
        fault: Option<Fault>,
    ) -> Result<(), String> {
        match scenario {
            Scenario::Create => self.create().await?,
            _ => self.submit(scenario).await?,
        }
        // A look that fails for the request itself refuses it, and that was all.
        self.looks_before = self.sim.looks();
        match fault {
            Some(Fault::Command(index, Way::LoseSource)) => {
                self.sim.take_over_at(index, &self.ends(scenario).await?.0);
            }
            Some(Fault::Command(index, Way::LoseTarget)) => {
                self.sim.take_over_at(index, &self.ends(scenario).await?.1);
            }
            Some(Fault::Command(index, way)) => {
                if let Some(fault) = way.fault() {
                    self.sim.fault_at(index, fault);
                }
            }
            Some(Fault::Look(index, fault)) => {
                self.sim.look_fault_at(self.looks_before + index, fault);
            }
            None => {}
        }
        match fault {
            Some(Fault::Command(index, Way::FrozenSender)) => {
                Box::pin(self.drive_past_a_frozen_one(index)).await
            }
            Some(_) | None => self.drive(fault).await,
        }
    }

    /// A keeper is held up when the command with that index comes up; another finishes; then the
    /// first goes on from there.
    pub async fn drive_past_a_frozen_one(&mut self, index: u64) -> Result<(), String> {
        let gate = Gate::new(self.sim.clone(), index);
        // Whoever has kept it so far makes room.
        self.keeper = None;
        self.expire().await;
        let behind_it = Arc::new(Shimmed(gate.clone()));
        let held_up = self.layers.engine(&self.store, behind_it, &self.sim);
        let mut old = keeper(&held_up, &self.store).await?;
        let frozen = loop {
            let turn = old.reconcile();
            let mut turn = Box::pin(turn);
            let ended = tokio::select! {
                biased;
                () = gate.reached.notified() => None,
                ended = &mut turn => Some(ended),
            };
            match ended {
                None => break turn,
                Some(Ok(Some(pause))) => held_up.clock.sleep(pause * LONGER_PAUSES).await,
                Some(Ok(None)) => return Ok(()),
                Some(Err(KeeperError::Store(StoreError::Changed(_)))) => {}
                Some(Err(error)) => return Err(format!("a turn failed: {}", told(error))),
            }
            let plan = Box::new(self.plan().await?);
            if plan.state.is_final() {
                return Ok(());
            }
            Box::pin(self.restart_who_is_due(&plan)).await?;
        };
        self.sim = self.sim.another_process(1);
        self.expire().await;
        self.engine = self.another_engine();
        self.drive(None).await?;
        let before = self.journal().await?;
        gate.open.notify_one();
        let thawed = tokio::time::timeout(Duration::from_secs(20), frozen).await;
        ensure(thawed.is_ok(), || "the thawed one hangs".to_owned())?;
        for _ in 0..3 {
            let _ = Box::pin(old.reconcile()).await;
        }
        let after = self.journal().await?;
        ensure(before == after, || format!("the thawed one wrote: {:?}", after.get(before.len()..)))
    }

    /// The lease runs out.
    pub async fn expire(&self) {
        sqlx::query("UPDATE leases SET expires_at = '-infinity'")
            .execute(self.store.pool())
            .await
            .unwrap();
    }

    pub async fn journal(&self) -> Result<Vec<(i64, String)>, String> {
        sqlx::query_as("SELECT id, type FROM events ORDER BY id")
            .fetch_all(self.store.pool())
            .await
            .map_err(told)
    }

    pub async fn create(&mut self) -> Result<(), String> {
        let request = CreateRequest {
            name: self.name.clone(),
            labels: Labels::new(),
            spec: self.spec(),
            reset_nodes: false,
            options: options(BTreeSet::new()),
        };
        let plan = self.engine.create(&request, "sweep").await.map_err(told)?;
        self.topology = Some(plan.topology_id);
        self.plan = Some(plan.id);
        Ok(())
    }

    pub async fn drive(&mut self, fault: Option<Fault>) -> Result<(), String> {
        Box::pin(self.drive_until(fault, self.ends_as)).await
    }

    /// Turn after turn until the plan has ended; a dead process is followed by another.
    pub async fn drive_until(
        &mut self,
        fault: Option<Fault>,
        wanted: PlanState,
    ) -> Result<(), String> {
        let mut frozen_since = None;
        for _ in 0..TURNS {
            let plan = self.plan().await?;
            if plan.state.is_final() {
                let said = format!("it {} ({:?})", plan.state, plan.error);
                return if plan.state == wanted { Ok(()) } else { Err(said) };
            }
            if plan.state == PlanState::Paused && plan.stop_requested.is_none() {
                return Err(format!("it paused ({:?}): {:?}", plan.waiting_for, plan.warnings));
            }
            Box::pin(self.restart_who_is_due(&plan)).await?;
            self.turn().await?;
            let Some(Fault::Command(index, way)) = fault else { continue };
            let late = self.sim.command(index).filter(|call| call.outcome == CallOutcome::Late);
            match (late, way) {
                (Some(_), Way::LateAndDie) => self.die().await,
                (Some(call), Way::Freeze) => {
                    let since = *frozen_since.get_or_insert(self.sim.now_ms());
                    if self.sim.now_ms() - since > 4000 {
                        self.sim.thaw(&call.node);
                    }
                }
                _ => {}
            }
        }
        Err(format!("it did not end within {TURNS} turns: {:?}", self.plan().await?.waiting_for))
    }

    /// What the person does whom a plan waits for.
    async fn restart_who_is_due(&self, plan: &Plan) -> Result<(), String> {
        let Some(restarts) = plan.terms.kind.restarts() else { return Ok(()) };
        for mark in self.store.marks(plan.topology_id).await.map_err(told)? {
            if let MarkKind::RestartDue(due) = &mark.what {
                self.sim.reinstall(&mark.node, &due.run_id, restarts);
            }
        }
        Ok(())
    }

    pub async fn plan(&self) -> Result<Plan, String> {
        let plan = self.plan.ok_or("no plan")?;
        self.store.plan(plan).await.map_err(told)
    }

    /// One turn of the keeper, or of the one that follows a keeper that dies in it.
    pub async fn turn(&mut self) -> Result<(), String> {
        let mut deaths = self.sim.died();
        deaths.mark_unchanged();
        if self.layers.mistake == Some(Mistake::LateMarks) {
            let now = sqlx::query_scalar("SELECT clock_timestamp()").fetch_one(self.store.pool());
            self.turn_began = Some(now.await.map_err(told)?);
        }
        let keeper = match &mut self.keeper {
            Some(keeper) => keeper,
            none => none.insert(keeper(&self.engine, &self.store).await?),
        };
        let turned = tokio::select! {
            biased;
            turned = Box::pin(keeper.reconcile()) => turned,
            _ = deaths.changed() => {
                self.die().await;
                return Ok(());
            }
        };
        match turned {
            Ok(Some(pause)) => {
                self.engine.clock.sleep(pause * LONGER_PAUSES).await;
                Ok(())
            }
            Ok(None) => Ok(()),
            Err(KeeperError::Store(StoreError::Changed(_))) => Ok(()),
            // On a machine that does much else the database may be late.
            Err(KeeperError::Store(error)) if error.is_outage() => Ok(()),
            Err(error) => Err(format!("a turn failed: {}", told(error))),
        }
    }

    /// The process ends; the lease runs out; another instance comes.
    pub async fn die(&mut self) {
        self.keeper = None;
        self.sim.process_restart();
        if let Some(began) = self.turn_began {
            // Whoever dies before it wrote them leaves no marks.
            sqlx::query("DELETE FROM marks WHERE created_at >= $1")
                .bind(began)
                .execute(self.store.pool())
                .await
                .unwrap();
        }
        self.expire().await;
        self.engine = self.another_engine();
    }

    pub fn story(&self, from: u64) -> String {
        let mut story = String::new();
        for call in self.sim.calls().iter().skip(usize::try_from(from).unwrap_or(0)) {
            let index = call.index - from;
            let _ = writeln!(
                story,
                "    {index} at {} ms to {}: {:?}: {:?}",
                call.at_ms, call.node, call.sent, call.outcome
            );
        }
        story
    }
}
