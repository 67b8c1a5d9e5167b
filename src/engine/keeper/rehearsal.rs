//! The client that writes to a shard while its failover is rehearsed.
//!
//! Like an application, it tries node after node until one accepts its writes. It runs in the
//! topology's keeper; if the keeper exits, the drill is reported as interrupted.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use super::active_plan::ActivePlan;
use crate::domain::execution::drill_writes::{DrillKeys, DrillWrites};
use crate::domain::gate::{self, Permit};
use crate::domain::model::drill::{Drill, DrillKind, DrillMeasured, DrillOutcome, DrillTerm};
use crate::domain::model::fault::NOBODY_TOOK_OVER;
use crate::domain::model::id::PlanId;
use crate::domain::model::plan::{PlanError, Requested};
use crate::domain::model::slot::SlotSet;
use crate::domain::model::topology::Topology;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::shard_state::ShardState;
use crate::engine::logins::Logins;
use crate::fleet::{ClientConnection, Fleet, FleetError, Target};
use crate::store::StoreError;

/// The interval between writes.
const EVERY: Duration = Duration::from_millis(5);
/// The maximum backoff while writes fail, as a multiple of `EVERY`.
const SLOWEST: u32 = 10;
/// As long as applications usually wait for an answer.
const ANSWERS_WITHIN: Duration = Duration::from_secs(1);
/// How long an unresponsive node is skipped.
const SILENT_FOR: Duration = Duration::from_secs(1);
/// The timeout for the first successful write, and for the final one.
const TAKEN_WITHIN: Duration = Duration::from_secs(5);
/// Keeps a forgotten drill from running forever.
const LONGEST: Duration = Duration::from_hours(1);
/// How many keys are read and deleted at once.
const BATCH: usize = 500;

/// A drill that is under way.
pub struct Rehearsal {
    plan: PlanId,
    drill: Drill,
    /// The client, until it has ended.
    client: Option<Client>,
}

struct Client {
    stop: CancellationToken,
    writing: AbortOnDropHandle<DrillMeasured>,
}

impl Rehearsal {
    /// Ensures that a client is writing before a drill's plan acts. Returns whether the plan may
    /// proceed.
    pub async fn ensure(
        current: &mut Option<Self>,
        active: ActivePlan<'_>,
        topology: &Topology,
        logins: &Logins,
    ) -> Result<bool, StoreError> {
        let (store, token, plan) = (&active.engine.store, active.lease.token, active.plan);
        let term = plan.terms.kind.drill().filter(|_| !active.is_winding_down());
        let Some((term, permit)) = term.zip(gate::for_drill(&plan.terms, topology)) else {
            return Ok(true);
        };
        if let Some(Self { client, .. }) = current.as_ref().filter(|drill| drill.plan == plan.id) {
            let is_late = client.as_ref().is_some_and(|client| client.writing.is_finished());
            if is_late {
                let why = format!("nobody has taken over from {} within an hour", term.primary);
                active.fail(None, &failure(NOBODY_TOOK_OVER, why, term)).await?;
            }
            return Ok(!is_late);
        }
        if term.kind == DrillKind::HandOver
            && let Some(last) = store.drills(topology.id, None, 1).await?.pop()
            && last.plan == plan.id
        {
            // The client died with the process that started the drill. Finish unmeasured, like a
            // normal failover: stopping halfway would leave replicas on the old primary.
            store.interrupt_drills(token).await?;
            *current = Some(Self { plan: plan.id, drill: last.drill, client: None });
            return Ok(true);
        }
        let shards = topology.layout.shards();
        let shard = shards.iter().find(|(shard, _)| shard.id == term.shard);
        let members = shard.map(|(shard, _)| shard.members.clone()).unwrap_or_default();
        let slots = shard.map_or_else(SlotSet::empty, |(_, slots)| slots.clone());
        let mut application = Application {
            fleet: active.engine.fleet.clone(),
            permit,
            targets: members.iter().map(|node| logins.target(node)).collect(),
            connections: HashMap::new(),
            silent: HashMap::new(),
            at: members.iter().position(|node| *node == term.primary).unwrap_or_default(),
        };
        let keys = DrillKeys::within(&slots);
        if let Err(error) = application.begin(&keys).await {
            let fix = match error.to_string().contains("NOPERM") {
                true => "Reeve's user on the nodes needs `+set +mget +unlink ~reeve:drill:*`",
                false => "see what keeps clients from writing",
            };
            let why =
                format!("the shard does not serve the client that is to measure ({error}): {fix}");
            active.fail(None, &failure("rejected", why, term)).await?;
            return Ok(false);
        }
        let drill = Drill::begun(term);
        if !store.begin_drill(token, plan.id, &drill).await? {
            // The client died with the process that started the drill.
            store.interrupt_drills(token).await?;
            store.request_stop_as_keeper(token, plan, Requested::Cancel, None).await?;
            return Ok(false);
        }
        let stop = CancellationToken::new();
        let writing = AbortOnDropHandle::new(tokio::spawn(application.write(keys, stop.clone())));
        *current = Some(Self { plan: plan.id, drill, client: Some(Client { stop, writing }) });
        Ok(true)
    }

    /// Stops the client when its plan ends, and stores the measurements.
    pub async fn end(
        current: &mut Option<Self>,
        active: ActivePlan<'_>,
        topology: &Topology,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        // The end of a preempting emergency plan does not end the drill.
        let is_its_plan = |drill: &&mut Self| drill.plan == active.plan.id;
        let Some(Self { plan, drill, client }) = current.as_mut().filter(is_its_plan) else {
            return Ok(());
        };
        if let Some(Client { stop, writing }) = client.take() {
            stop.cancel();
            let measured = writing.await.ok();
            let shards = ShardState::all(&topology.layout, seen);
            let shard = shards.iter().find(|shard| shard.shard.id == drill.shard);
            // Others may learn of a new primary a moment later than the step has seen it serve.
            let primary = shard.and_then(|shard| {
                let others = shard.shard.members.iter().filter(|node| **node != drill.old_primary);
                let new =
                    others.into_iter().find(|node| seen.report(node).is_some_and(Report::serves));
                new.or(shard.agreed_primary())
            });
            *drill = drill.clone().ended(primary, measured);
            let is_cancelled = active.plan.stop_requested == Some(Requested::Cancel);
            if drill.new_primary.is_none() && is_cancelled {
                drill.outcome = Some(DrillOutcome::Cancelled);
            }
        }
        // If this write fails, a later pass retries it.
        active.engine.store.end_drill(active.lease.token, *plan, drill).await
    }
}

fn failure(code: &str, message: String, term: &DrillTerm) -> PlanError {
    let recovery = "When that is mended, ask for another drill.".to_owned();
    PlanError { code: code.to_owned(), message, node: Some(term.primary.clone()), recovery }
}

struct Application {
    fleet: Arc<dyn Fleet>,
    permit: Permit,
    targets: Vec<Target>,
    connections: HashMap<usize, Box<dyn ClientConnection>>,
    /// When each node last failed to answer.
    silent: HashMap<usize, Instant>,
    /// Which of the nodes it writes to.
    at: usize,
}

impl Application {
    /// Finds the node that accepts writes.
    async fn begin(&mut self, keys: &DrillKeys) -> Result<(), String> {
        let until = Instant::now() + TAKEN_WITHIN;
        loop {
            match self.ask(&keys.write(0)).await {
                Ok(_) => break,
                Err(error) if Instant::now() > until => return Err(error),
                Err(_) => tokio::time::sleep(EVERY).await,
            }
        }
        // Check now that the final read and cleanup will work.
        for verb in ["MGET", "UNLINK"] {
            self.ask(&[verb.to_owned(), keys.name(0)]).await?;
        }
        Ok(())
    }

    /// Writes until a write succeeds after `stop`, then reads back and deletes all keys.
    async fn write(mut self, keys: DrillKeys, stop: CancellationToken) -> DrillMeasured {
        let (began, mut writes) = (Instant::now(), DrillWrites::default());
        let mut ticks = tokio::time::interval(EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (mut stopped, mut last, mut failures) = (None, 0, 0);
        for number in 1.. {
            ticks.tick().await;
            last = number;
            if stop.is_cancelled() && stopped.is_none() {
                stopped = Some(Instant::now());
            }
            match self.ask(&keys.write(number)).await {
                Ok(before) => {
                    let before = before.first().and_then(Option::as_deref);
                    writes.acknowledge(number, before, began.elapsed());
                    failures = 0;
                    if stopped.is_some() {
                        break;
                    }
                }
                Err(error) => {
                    writes.fail(&error);
                    // Back off, as applications do.
                    tokio::time::sleep(EVERY * failures).await;
                    failures = (failures + 1).min(SLOWEST);
                }
            }
            let is_late = stopped.is_some_and(|at: Instant| at.elapsed() > TAKEN_WITHIN);
            if is_late || began.elapsed() > LONGEST {
                writes.pass(began.elapsed());
                break;
            }
        }
        let is_read = self.read_and_delete(&keys, last, &mut writes).await.is_ok();
        writes.measured(is_read)
    }

    async fn read_and_delete(
        &mut self,
        keys: &DrillKeys,
        last: u64,
        writes: &mut DrillWrites,
    ) -> Result<(), String> {
        for numbers in DrillKeys::written(last).chunks(BATCH) {
            let command = |verb: &str| -> Vec<String> {
                let names = numbers.iter().map(|number| keys.name(*number));
                std::iter::once(verb.to_owned()).chain(names).collect()
            };
            let held = self.ask(&command("MGET")).await?;
            for (number, held) in numbers.iter().zip(held) {
                writes.read(*number, held.as_deref());
            }
            self.ask(&command("UNLINK")).await?;
        }
        Ok(())
    }

    /// Sends a command as an application would. Any error switches to the next node; `MOVED` is
    /// retried there, and other errors are returned.
    async fn ask(&mut self, words: &[String]) -> Result<Vec<Option<String>>, String> {
        let mut told = "unreachable".to_owned();
        for _ in 0..self.targets.len() {
            let error = match self.ask_this(words).await {
                Ok(answer) => return Ok(answer),
                Err(error) => error,
            };
            let timed_out = matches!(error, FleetError::Unreachable { timed_out: true, .. });
            if timed_out || matches!(error, FleetError::Ambiguous { .. }) {
                self.silent.insert(self.at, Instant::now());
            }
            told = match error {
                FleetError::Unreachable { .. } => "unreachable".to_owned(),
                FleetError::Ambiguous { .. } => "no_answer".to_owned(),
                FleetError::Rejected { code, .. } => code,
            };
            self.turn();
            if told != "MOVED" {
                break;
            }
        }
        Err(told)
    }

    async fn ask_this(&mut self, words: &[String]) -> Result<Vec<Option<String>>, FleetError> {
        let Some(target) = self.targets.get(self.at) else { return Ok(vec![]) };
        let connection = match self.connections.remove(&self.at) {
            Some(connection) => connection,
            None => self.fleet.open_client(target).await?,
        };
        let answer = connection.ask(self.permit.words(words), ANSWERS_WITHIN).await;
        if !matches!(answer, Err(FleetError::Ambiguous { .. })) {
            self.connections.insert(self.at, connection);
        }
        answer
    }

    /// Switches to the next node that was not recently silent, or simply the next if all were.
    fn turn(&mut self) {
        let count = self.targets.len().max(1);
        let is_silent =
            |node: &usize| self.silent.get(node).is_some_and(|since| since.elapsed() < SILENT_FOR);
        let mut others = (1..=count).map(|step| (self.at + step) % count);
        self.at = others.find(|node| !is_silent(node)).unwrap_or((self.at + 1) % count);
    }
}
