//! Starts, executes, retries and waits for the steps of the running plan.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use chrono::TimeDelta;
use futures::future::join_all;

use super::copies::{Copies, Saved};
use super::patience::Patience;
use super::progress::{WaitProgress, report_big_keys};
use super::restore_check::RestoreCheck;
use super::retries::Retries;
use super::{consent, lost_keys, plan_errors};
use crate::clock::Clock;
use crate::domain::Timestamp;
use crate::domain::execution::acknowledgement::UnacknowledgedKeys;
use crate::domain::execution::repeats::Repeats;
use crate::domain::finished_resets::{FinishedResets, is_done_when_confirmed};
use crate::domain::gate::{self, PermittedStep};
use crate::domain::model::fault::{Fault, NO_REPLY, Retry};
use crate::domain::model::plan::{PlanError, StepState, Waiting, WaitingFor};
use crate::domain::model::terms::Copying;
use crate::domain::model::{Address, ClusterNodeId, Topology, Warning};
use crate::domain::observed::nodes::config_rewrites::clearances_of_plan;
use crate::domain::observed::observation::Observation;
use crate::domain::plan_record::StepRecord;
use crate::domain::plan_waits::has_no_deadline;
use crate::domain::planner::{self, Next, Question};
use crate::domain::steps::Step;
use crate::domain::steps::action::{Obstacle, StepKey, Wait};
use crate::domain::steps::move_slots::MoveSlots;
use crate::domain::steps::rewrite_config::clearances;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::error::KeeperError;
use crate::engine::keeper::executors::context::StepContext;
use crate::engine::keeper::executors::end_copy;
use crate::engine::keeper::executors::load_data::{self, Load};
use crate::engine::keeper::executors::move_slots::MoveProgress;
use crate::engine::keeper::executors::{self, StepResult};
use crate::engine::logins::Logins;
use crate::engine::look::FencedNodes;
use crate::store::steps::StepChanges;

/// No commands are sent based on a look older than this: the process may have stalled since.
pub const STALE_AFTER: Duration = Duration::from_secs(3);
/// How far the lease is extended beyond the commands' time limit.
const LEASE_MARGIN: Duration = Duration::from_secs(1);

/// How the plan's nodes are reached.
pub struct NodeAccess {
    pub logins: Logins,
    pub fenced: FencedNodes,
}

/// What is remembered of the steps between passes.
pub struct Steps {
    /// Steps that were begun and not yet seen to be done.
    begun: BTreeMap<StepKey, Step>,
    retries: Retries,
    repeats: Repeats,
    /// Moves of slots that stopped for a look, with what they have moved.
    slot_moves: BTreeMap<StepKey, MoveProgress>,
    unacknowledged_keys: UnacknowledgedKeys,
    /// Cleanup steps that nodes refused during wind-down. Their marks stay for a repair.
    abandoned: BTreeSet<StepKey>,
    /// Whether the plan has steps that move slots.
    pub moves_slots: bool,
    /// Whether all nodes of a new cluster agreed once. If they disagree later, they do not get the
    /// short node timeout of a forming cluster again.
    pub formed: bool,
    pub finished_resets: FinishedResets,
    pub patience: Patience,
    wait_progress: WaitProgress,
    copies: Copies,
    restore_check: RestoreCheck,
    /// The attempt at a restore that is under way.
    load: Option<Load>,
    /// The attempt at a step of a cut-over that is under way.
    end_of_copy: Option<end_copy::Attempt>,
}

impl Steps {
    /// Restores the state from the stored step records.
    #[must_use]
    pub fn resume(records: &[StepRecord], clock: Arc<dyn Clock>) -> Self {
        let agreed = |record: &StepRecord| {
            matches!(record.step, Step::AwaitAgreement(_)) && record.state == StepState::Done
        };
        let running = records.iter().filter(|record| record.state == StepState::Running);
        let mut repeats = Repeats::default();
        for record in records.iter().filter(|record| record.state == StepState::Done) {
            repeats.note_done(&record.key);
        }
        let moves = running.clone().filter(|record| record.step.moves().is_some());
        let moved = |record: &StepRecord| {
            Some((record.key.clone(), MoveProgress::after(record.progress.as_ref()?)))
        };
        Self {
            begun: running.map(|record| (record.key.clone(), record.step.clone())).collect(),
            retries: Retries::default(),
            repeats,
            slot_moves: moves.filter_map(moved).collect(),
            unacknowledged_keys: UnacknowledgedKeys::default(),
            abandoned: BTreeSet::new(),
            moves_slots: records.iter().any(|record| record.step.moves().is_some()),
            formed: records.iter().any(agreed),
            finished_resets: FinishedResets::of(records),
            patience: Patience::begin(clock),
            wait_progress: WaitProgress::default(),
            copies: Copies::default(),
            restore_check: RestoreCheck::Due,
            load: None,
            end_of_copy: None,
        }
    }

    /// Forgets the steps that a look shows to be done, and returns their keys. `formed` is whether
    /// all nodes of a new cluster agree.
    pub fn take_done(&mut self, seen: &Observation, formed: bool) -> Vec<StepKey> {
        let is_done = |step: &Step| match step {
            Step::AwaitAgreement(_) => formed,
            step => step.action().is_done(seen),
        };
        let done = self.begun.iter().filter(|(_, step)| is_done(step));
        let done: Vec<StepKey> = done.map(|(key, _)| key.clone()).collect();
        for key in &done {
            self.note_done(key);
        }
        done
    }

    fn note_done(&mut self, key: &StepKey) {
        if let Some(step) = self.begun.remove(key) {
            self.formed |= matches!(step, Step::AwaitAgreement(_));
            self.finished_resets.note_done(&step);
        }
        self.retries.forget(key);
        self.repeats.note_done(key);
        self.slot_moves.remove(key);
        self.patience.note_done(key);
    }

    /// Asks the planner what to do next, excluding abandoned steps.
    pub fn next(&self, question: &Question) -> Next {
        planner::next_without(question, &self.abandoned)
    }

    /// Saves the former primaries that stay fenced when the plan ends. Returns whether that is over.
    pub async fn save_fenced(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        wanted: &Topology,
        seen: &Observation,
    ) -> Result<bool, KeeperError> {
        let saved = self.copies.save_fenced(active, (wanted, &access.logins), seen).await?;
        Ok(!matches!(saved, Saved::NotYet))
    }

    /// Why the plan must fail, if one of its moves has lost keys.
    pub async fn lost_keys(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        seen: &Observation,
    ) -> Option<PlanError> {
        let target = |node: &Address| access.logins.fenced_target(node, active.lease.token);
        lost_keys::find(active.engine, target, seen, &mut self.unacknowledged_keys).await
    }

    /// Carries out the steps that are ready, as far as they may begin now.
    pub async fn act(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        wanted: &Topology,
        seen: &Observation,
        steps: Vec<Step>,
        found: StepChanges,
    ) -> Result<Duration, KeeperError> {
        self.stop_copies_but(&steps);
        if let [step] = &steps[..]
            && self.has_job_for(step, seen)
        {
            active.record(&found).await?;
            return Box::pin(self.await_job(active, access, seen, step)).await;
        }
        self.tell_of_waiting_moves(active, seen, &steps).await;
        let policy = &active.engine.policy;
        let mut permits = match gate::pass(steps.clone(), seen, &active.plan.accepted, policy) {
            Ok(permits) => permits,
            Err(lacking) => {
                active.record(&found).await?;
                consent::ask_for(active, &lacking, seen).await?;
                return Ok(Duration::ZERO);
            }
        };
        self.moves_slots |= steps.iter().any(|s| s.moves().is_some());
        steps.iter().for_each(|step| self.finished_resets.note_begun(step));
        self.retries.note_without_effect(&steps, active.engine);
        if let Some((step, fault)) = self.retries.exhausted(&steps, policy) {
            active.record(&found).await?;
            self.give_up(active, step, &fault).await?;
            return Ok(Duration::ZERO);
        }
        let undone = steps.iter().find(|step| self.repeats.forbids(step, seen));
        if let Some(step) = undone.filter(|_| !active.is_winding_down()) {
            active.record(&found).await?;
            self.fail(active, Some(step), plan_errors::undone(step)).await?;
            return Ok(Duration::ZERO);
        }
        let (due, next_due) = self.retries.due(steps, active.engine.clock.instant());
        if due.is_empty() {
            active.record(&found).await?;
            let (reason, nodes) = (WaitingFor::Retry, vec![]);
            let why = "a command is sent again after a pause".to_owned();
            active.set_waiting(Some(Waiting { reason, why, nodes, until: None })).await?;
            return Ok(next_due.min(active.engine.watch_interval));
        }
        permits.retain(|permit| due.contains(permit.step()));
        let mut saved = Box::pin(self.restore_check.run(active, &permits[0], seen)).await?;
        if matches!(saved, Saved::All) {
            saved = Box::pin(self.copies.save(active, &permits, (wanted, &access.logins), seen))
                .await?;
        }
        if !matches!(saved, Saved::All) {
            active.record(&found).await?;
            if let Saved::Failed(fault) = saved {
                self.give_up(active, &due[0], &fault).await?;
            }
            return Ok(Duration::ZERO);
        }
        if self.begin(active, seen, &permits, found).await? {
            if let [permitted] = &permits[..]
                && (load_data::is_for(permitted.step()) || end_copy::is_for(permitted.step()))
            {
                return Box::pin(self.begin_job(active, access, wanted, seen, permitted)).await;
            }
            let results = self.carry_out(active, access, wanted, seen, &permits).await?;
            self.record_results(active, access, seen, &due, results).await?;
        }
        Ok(Duration::ZERO)
    }

    /// Whether a long step is under way. A restore that has become void is stopped.
    fn has_job_for(&mut self, step: &Step, seen: &Observation) -> bool {
        self.load.take_if(|load| load_data::is_for(step) && !load.goes_on_as(step, seen));
        (load_data::is_for(step) && self.load.is_some())
            || self.end_of_copy.as_ref().is_some_and(|attempt| attempt.step == step.action().key())
    }

    /// Begins a step that takes many passes: a restore, its rollback, or a step of a cut-over.
    async fn begin_job(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        wanted: &Topology,
        seen: &Observation,
        permitted: &PermittedStep,
    ) -> Result<Duration, KeeperError> {
        let (step, permit, halt) = (permitted.step(), permitted.permit(), &AtomicBool::new(false));
        let context = &StepContext { active, seen, logins: &access.logins, permit, halt };
        let begun = match load_data::is_for(step) {
            true => Load::begin(context, wanted, step).map(|load| self.load = Some(load)),
            false => end_copy::Attempt::begin(context, wanted, permitted)
                .map(|attempt| self.end_of_copy = Some(attempt)),
        };
        let Err(fault) = begun else { return self.await_job(active, access, seen, step).await };
        self.record_results(active, access, seen, from_ref(step), vec![Err(fault)]).await?;
        Ok(Duration::ZERO)
    }

    /// Waits a little for a long step, and records its result if it ends.
    async fn await_job(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        seen: &Observation,
        step: &Step,
    ) -> Result<Duration, KeeperError> {
        let result = match (&mut self.load, &mut self.end_of_copy) {
            (Some(load), _) if load_data::is_for(step) => load.wait(active).await,
            (_, Some(attempt)) => attempt.wait(active).await,
            (_, None) => None,
        };
        if let Some(result) = result {
            (self.load, self.end_of_copy) = (None, None);
            self.record_results(active, access, seen, from_ref(step), vec![result]).await?;
        }
        Ok(Duration::ZERO)
    }

    /// The moves by copy that have not broken off.
    #[must_use]
    pub fn copying(&self) -> BTreeMap<(ClusterNodeId, ClusterNodeId), Copying> {
        self.slot_moves
            .values()
            .filter_map(|progress| progress.ends.clone().zip(progress.copy.state()))
            .collect()
    }

    /// A copy that is at work goes on only while each look finds its step ready.
    fn stop_copies_but(&mut self, ready: &[Step]) {
        let stopped = self
            .slot_moves
            .iter_mut()
            .filter(|(key, _)| ready.iter().all(|step| step.action().key() != **key));
        stopped.for_each(|(_, progress)| progress.copy.stop());
    }

    /// Stops the work that goes on between passes, except a rollback: that is how a plan winds down.
    pub fn stop_jobs(&mut self) {
        self.stop_copies_but(&[]);
        self.end_of_copy = None;
        self.load.take_if(|load| !load.is_rollback());
        (self.copies, self.restore_check) = (Copies::default(), RestoreCheck::Due);
    }

    /// Records the starting steps and their marks, and extends the lease to cover them. Returns
    /// whether the commands may be sent now.
    async fn begin(
        &self,
        active: ActivePlan<'_>,
        seen: &Observation,
        permits: &[PermittedStep],
        found: StepChanges,
    ) -> Result<bool, KeeperError> {
        let due = || permits.iter().map(PermittedStep::step);
        let told = |step: &Step| {
            let (key, events) = (step.action().key(), step.action().start_events(seen));
            events.into_iter().map(move |event| (key.clone(), event)).collect::<Vec<_>>()
        };
        // A move of slots that goes on after a look is not begun again.
        let goes_on = |step: &Step| {
            self.slot_moves.get(&step.action().key()).is_some_and(MoveProgress::has_begun)
        };
        let begun = permits.iter().filter(|permit| !goes_on(permit.step()));
        let changes = StepChanges {
            begun: begun.map(|permit| (permit.step().clone(), permit.hazards().to_vec())).collect(),
            first_events: due().flat_map(told).collect(),
            marks_set: due()
                .flat_map(|step| step.action().marks(seen))
                .map(|mark| self.copies.named_in(mark))
                .collect(),
            rewrite_clearances: due()
                .flat_map(|step| clearances(step.action(), seen))
                .chain(clearances_of_plan(&active.plan.accepted, seen))
                .collect(),
            ..found
        };
        let usual = active.engine.commands_within;
        let limit = |step| executors::takes_at_most(step, active.engine.policy.free_pause_ms);
        let within = due().map(limit).fold(usual, Duration::max);
        let writing = active.engine.clock.instant();
        active.record_before_commands(&changes, within + LEASE_MARGIN).await?;
        active.set_waiting(None).await?;
        // If the process stalled meanwhile, another keeper may have taken over.
        Ok(active.engine.clock.since(writing) <= STALE_AFTER && active.lease.lasts(usual))
    }

    /// Executes the steps concurrently, each as far as it can go in this pass.
    async fn carry_out(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        wanted: &Topology,
        seen: &Observation,
        due: &[PermittedStep],
    ) -> Result<Vec<StepResult>, KeeperError> {
        let halt = &AtomicBool::new(false);
        let logins = &access.logins;
        let contexts: Vec<_> = due
            .iter()
            .map(|step| StepContext { active, seen, logins, permit: step.permit(), halt })
            .collect();
        let executions =
            due.iter().map(PermittedStep::step).zip(&contexts).map(|(step, context)| {
                let progress = self.slot_moves.remove(&step.action().key());
                executors::execute(context, wanted, step, progress.unwrap_or_default())
            });
        let executions: Vec<_> = executions.collect();
        let (mut results, mut unaccepted) = (Vec::with_capacity(due.len()), Vec::new());
        for (step, outcome) in due.iter().map(PermittedStep::step).zip(join_all(executions).await) {
            if let (Some(moves), Some((mut progress, big_keys))) = (step.moves(), outcome.moved) {
                if let Some(warning) = progress.keys_replaced(moves) {
                    active.warn(&warning).await?;
                }
                if let Some(target) = seen.report(&moves.to.address) {
                    let keys = std::mem::take(&mut progress.unacknowledged);
                    self.unacknowledged_keys.add(keys, &target.run_id);
                }
                self.slot_moves.insert(step.action().key(), progress);
                report_big_keys(active, moves, &big_keys.moved).await?;
                if !big_keys.unaccepted.is_empty() {
                    unaccepted.push(MoveSlots { big: big_keys.unaccepted, ..moves.clone() });
                }
            }
            results.push(outcome.result);
        }
        consent::add_big_keys(active, &unaccepted).await?;
        Ok(results)
    }

    /// Records the results of steps and schedules retries.
    async fn record_results(
        &mut self,
        active: ActivePlan<'_>,
        access: &NodeAccess,
        seen: &Observation,
        due: &[Step],
        results: Vec<StepResult>,
    ) -> Result<(), KeeperError> {
        self.patience.note_commands();
        for result in &results {
            if let Err(Fault { code, node: Some(node), .. }) = result
                && code == NO_REPLY
            {
                access.fenced.remove(node);
            }
        }
        // A failure may end the plan, so the steps that succeeded beside it are recorded first.
        let mut results: Vec<_> = due.iter().zip(results).collect();
        results.sort_by_key(|(_, result)| result.is_err());
        for (step, result) in results {
            let key = step.action().key();
            self.begun.entry(key.clone()).or_insert_with(|| step.clone());
            // Progress resets a slot move's retry count.
            if self.slot_moves.get(&key).is_some_and(|progress| progress.made_progress) {
                self.retries.forget(&key);
                if result.is_ok() {
                    continue;
                }
            }
            self.retries.count(&key);
            let outcome = if result.is_ok() { "sent" } else { "failed" };
            metrics::counter!("reeve_steps_total", "kind" => step.kind(), "outcome" => outcome)
                .increment(1);
            match result {
                Ok(warning) => {
                    if let Some(warning) = warning {
                        active.warn(&warning).await?;
                    }
                    let (marks_set, marks_cleared) =
                        (step.action().marks_on_success(seen), step.action().clears());
                    let mut changes =
                        StepChanges { marks_set, marks_cleared, ..StepChanges::default() };
                    if is_done_when_confirmed(step, &active.plan.terms) {
                        self.note_done(&key);
                        changes.done.push(key);
                    }
                    active.record(&changes).await?;
                }
                Err(fault) if fault.retry() == Retry::Never => {
                    self.give_up(active, step, &fault).await?;
                    if !active.is_winding_down() {
                        return Ok(());
                    }
                }
                Err(fault) => {
                    let (store, token) = (&active.engine.store, active.lease.token);
                    let error = plan_errors::failed(&fault);
                    let pause = self.retries.postpone(&key, fault, active.engine);
                    store.record_failure(token, active.plan, step, &error, pause).await?;
                }
            }
        }
        Ok(())
    }

    /// Nothing is ready: waits for nodes to answer or agree, up to a deadline since something last
    /// changed, which `at_most` shortens.
    pub async fn wait(
        &mut self,
        active: ActivePlan<'_>,
        waits: Vec<(Step, Wait)>,
        mut found: StepChanges,
        at_most: Option<Duration>,
    ) -> Result<Duration, KeeperError> {
        self.stop_copies_but(&[]);
        // A step that sends nothing begins when it is first waited for.
        let waits_only =
            waits.iter().map(|(step, _)| step).filter(|step| step.action().only_waits());
        let new = waits_only.filter(|step| !self.begun.contains_key(&step.action().key()));
        found.begun = new.map(|step| (step.clone(), vec![])).collect();
        self.begun.extend(found.begun.iter().map(|(step, _)| (step.action().key(), step.clone())));
        active.record(&found).await?;

        self.patience.note_reached(waits.iter().map(|(_, wait)| wait.done).sum());
        let for_node = waits.iter().find(|(_, wait)| wait.reason == WaitingFor::Node);
        let Some((step, wait)) = for_node.or(waits.last()) else {
            return Ok(self.patience.next_poll());
        };
        if has_no_deadline(wait) {
            self.patience.put_off_deadline();
            active.set_waiting(Some(waiting(wait, None))).await?;
        }
        let deadline = Duration::from_millis(active.engine.policy.wait_deadline_ms);
        // Allow for a drill whose failover is slow by configuration.
        let foretold = active.plan.terms.kind.drill().map(|drill| drill.foretold.at_most);
        let deadline = deadline.max(Duration::from_millis(foretold.unwrap_or(0) * 3 / 2));
        let deadline = at_most.map_or(deadline, |at_most| deadline.min(at_most));
        if self.patience.unchanged_for() >= deadline
            && let Step::AwaitReturn(_) = step
        {
            // The node was not restarted, so do not risk taking down another one.
            active.pause_for_node(waiting(wait, None)).await?;
            return Ok(Duration::ZERO);
        }
        if self.patience.unchanged_for() >= deadline {
            self.fail(active, Some(step), plan_errors::timed_out(step, wait, &active.plan.terms))
                .await?;
            return Ok(Duration::ZERO);
        }
        self.tell_wait(active, step, wait).await;
        // Short waits are not recorded on the plan.
        if self.patience.unchanged_for() > Duration::from_secs(1) && !has_no_deadline(wait) {
            let left = deadline.saturating_sub(self.patience.unchanged_for());
            let until = TimeDelta::from_std(left).ok().map(|left| active.engine.clock.now() + left);
            active.set_waiting(Some(waiting(wait, until))).await?;
        }
        Ok(self.patience.next_poll())
    }

    /// Reports a slot move that is waiting while other steps run.
    async fn tell_of_waiting_moves(
        &mut self,
        active: ActivePlan<'_>,
        seen: &Observation,
        acting: &[Step],
    ) {
        let mut moves = self.begun.values().filter(|s| s.moves().is_some() && !acting.contains(s));
        let waiting = moves.find_map(|step| match step.action().check(seen) {
            Err(Obstacle::Waiting(wait)) => Some((step.clone(), wait)),
            Ok(_) | Err(Obstacle::Blocked(_)) => None,
        });
        if let Some((step, wait)) = waiting {
            self.tell_wait(active, &step, &wait).await;
        }
    }

    async fn tell_wait(&mut self, active: ActivePlan<'_>, step: &Step, wait: &Wait) {
        let key = step.action().key();
        let moved = self.slot_moves.get(&key).and_then(|progress| progress.told.as_ref());
        self.wait_progress.tell(active, key, wait, moved).await;
    }

    /// Fails the plan because a step cannot be done. During wind-down, skips the step instead and
    /// leaves its marks in place.
    async fn give_up(
        &mut self,
        active: ActivePlan<'_>,
        step: &Step,
        fault: &Fault,
    ) -> Result<(), KeeperError> {
        if !active.is_winding_down() {
            return self.fail(active, Some(step), plan_errors::failed(fault)).await;
        }
        if let Step::RollBack(_) = step {
            let why = format!("the restore could not be undone: {}", fault.message);
            active.warn(&Warning::new("not_rolled_back", why)).await?;
        }
        let key = step.action().key();
        tracing::warn!(plan = %active.plan.id, step = key, code = fault.code, "a node refuses to be put back");
        self.abandoned.insert(key);
        Ok(())
    }

    /// Fails the plan, which first undoes its temporary changes on nodes.
    pub async fn fail(
        &mut self,
        active: ActivePlan<'_>,
        step: Option<&Step>,
        error: PlanError,
    ) -> Result<(), KeeperError> {
        // A plan that is already winding down keeps its outcome. Anything it cannot undo now stays
        // marked.
        if active.is_winding_down() {
            return Ok(active.end(None, None).await?);
        }
        active.fail(step, &error).await?;
        self.begun.clear();
        self.retries = Retries::default();
        self.patience.renew();
        Ok(())
    }
}

/// What the plan shows of a wait; `until` is when it fails.
fn waiting(wait: &Wait, until: Option<Timestamp>) -> Waiting {
    Waiting { reason: wait.reason, why: wait.why.clone(), nodes: wait.nodes.clone(), until }
}
