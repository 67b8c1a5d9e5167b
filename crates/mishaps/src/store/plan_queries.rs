//! Plans: their creation, states and displacement.

use reeve::domain::Timestamp;
use reeve::domain::model::{
    Displacement, Displaces, Hazard, Layout, LeaseToken, NewEvent, PlanError, PlanId, PlanState,
    Refusal, Requested, Spec, StepState, Terms, TokenId, Topology, TopologyId, Waiting, WaitingFor,
    Warning,
};
use reeve::domain::operations::Intent;
use reeve::domain::plan_record::{Plan, StepRecord};
use reeve::domain::planner::duration::PastPlan;

use super::decisions::StoredDecision;
use super::plan_creation::NewPlan;
use super::plan_states::PlanTransition;
use super::topologies::StoredVersion;
use super::{Store, StoreError, Tables};

#[derive(Debug, Clone)]
pub(super) struct PlanRow {
    pub plan: Plan,
    pub steps: Vec<StepRecord>,
    becomes: Option<(Spec, Layout)>,
}

impl PlanRow {
    pub fn new(new: &NewPlan<'_>, now: Timestamp) -> Self {
        let plan = Plan {
            id: new.id,
            topology_id: new.topology_id,
            topology: new.topology.to_owned(),
            intent: new.intent.clone(),
            terms: new.terms.clone(),
            state: PlanState::Queued,
            stop_requested: None,
            waiting_for: None,
            waiting: None,
            from_version: new.from_version,
            to_version: new.to_version,
            fingerprint: new.fingerprint.to_owned(),
            prints: new.prints.clone(),
            accepted: new.accepted.clone(),
            hazards: new.hazards.to_vec(),
            warnings: new.warnings.to_vec(),
            estimate: *new.estimate,
            retry_of: new.retry_of,
            displaces: new.displaces,
            displaced_by: None,
            requested_by: new.requested_by.to_owned(),
            is_automatic: new.requested_by == "reeve" && new.proposed_by.is_none(),
            reason: new.reason.map(str::to_owned),
            error: None,
            created_at: now,
            started_at: None,
            finished_at: None,
            steps_done: 0,
            steps_total: 0,
        };
        let becomes = new.becomes.map(|(spec, layout)| (spec.clone(), layout.clone()));
        let mut row = Self { plan, steps: vec![], becomes };
        new.steps.iter().for_each(|forecast| _ = row.upsert(&forecast.step, &forecast.hazards));
        row
    }

    pub fn is_active(&self) -> bool {
        !self.plan.state.is_final()
    }

    pub fn settles_members(&self) -> bool {
        self.plan.terms.kind.settles_members()
    }

    fn end(&mut self, state: PlanState, now: Timestamp) {
        (self.plan.state, self.plan.finished_at) = (state, Some(now));
        self.turn_steps(&[StepState::Pending, StepState::Running], StepState::Skipped);
    }

    fn resume_if_preempted(&mut self) {
        let plan = &mut self.plan;
        let is_about_to_pause =
            plan.state == PlanState::Running && plan.stop_requested == Some(Requested::Pause);
        let has_paused = plan.state == PlanState::Paused && plan.stop_requested.is_none();
        if plan.waiting_for == Some(WaitingFor::Preempted) && (is_about_to_pause || has_paused) {
            (plan.state, plan.stop_requested, plan.waiting_for) = (PlanState::Running, None, None);
        }
    }
}

impl Tables {
    pub(super) fn row(&mut self, id: PlanId) -> &mut PlanRow {
        self.plans.iter_mut().find(|row| row.plan.id == id).expect("a stored plan")
    }

    fn row_as_read(&mut self, read: &Plan) -> Result<&mut PlanRow, StoreError> {
        let row = self.row(read.id);
        let is_same =
            (row.plan.state, row.plan.stop_requested) == (read.state, read.stop_requested);
        is_same.then_some(row).ok_or(StoreError::Changed("the plan"))
    }

    fn active(&self) -> impl Iterator<Item = &Plan> {
        self.plans.iter().filter(|row| row.is_active()).map(|row| &row.plan)
    }

    fn read(&self, plan: &Plan) -> Plan {
        let displaces_it = |other: &&Plan| other.displaces.is_some_and(|d| d.plan == plan.id);
        let is_current =
            |w: &Waiting| w.is_current(plan.state, plan.stop_requested, plan.waiting_for);
        Plan {
            displaced_by: self.active().find(displaces_it).map(|other| other.id),
            waiting: plan.waiting.clone().filter(is_current),
            ..plan.clone()
        }
    }

    pub(super) fn had_effect(&self, plan: &Plan) -> bool {
        plan.started_at.is_some() || self.versions.iter().any(|v| v.plan == Some(plan.id))
    }

    fn advance_version(&mut self, row: &PlanRow, now: Timestamp) -> Result<(), StoreError> {
        let (plan, current) = (&row.plan, &self.versions.last().expect("a topology").wanted);
        let based_on = if row.becomes.is_some() { plan.from_version } else { plan.to_version };
        if current.version != based_on {
            return Err(StoreError::Changed("the topology"));
        }
        if let Some((spec, layout)) = row.becomes.clone() {
            self.versions.push(StoredVersion {
                wanted: Topology { version: plan.to_version, spec, layout, ..current.clone() },
                parent: Some(plan.from_version),
                plan: Some(plan.id),
                author: plan.requested_by.clone(),
                created_at: now,
            });
        }
        Ok(())
    }
}

impl Store {
    /// Id and state of each plan, the oldest first.
    pub fn plan_states(&self) -> Vec<(PlanId, PlanState)> {
        self.tables().plans.iter().map(|row| (row.plan.id, row.plan.state)).collect()
    }

    pub fn the_plan(&self, id: PlanId) -> Plan {
        let tables = self.tables();
        tables.read(&tables.plans.iter().find(|row| row.plan.id == id).expect("a stored plan").plan)
    }

    pub async fn plan(&self, id: PlanId) -> Result<Plan, StoreError> {
        Ok(self.the_plan(id))
    }

    pub async fn oldest_active_plan(&self, _: TopologyId) -> Result<Option<Plan>, StoreError> {
        let tables = self.tables();
        Ok(tables
            .active()
            .min_by_key(|plan| plan.displaces.is_some())
            .map(|plan| tables.read(plan)))
    }

    pub async fn last_ended_plan(
        &self,
        _: TopologyId,
        with_leavers: bool,
    ) -> Result<Option<Plan>, StoreError> {
        let tables = self.tables();
        let counts = |row: &&PlanRow| {
            let plan = &row.plan;
            !row.is_active()
                && tables.had_effect(plan)
                && (plan.from_version != plan.to_version || row.settles_members())
                && (!with_leavers || (!plan.terms.leavers.is_empty() && row.settles_members()))
        };
        let last = tables.plans.iter().filter(counts).max_by_key(|row| row.plan.finished_at);
        Ok(last.map(|row| tables.read(&row.plan)))
    }

    pub async fn had_effect(&self, id: PlanId) -> Result<bool, StoreError> {
        let plan = self.the_plan(id);
        Ok(self.tables().had_effect(&plan))
    }

    pub async fn proposer(&self, _: PlanId) -> Result<Option<TokenId>, StoreError> {
        Ok(None)
    }

    pub async fn past_plans(&self, _: TopologyId, _: &str) -> Result<Vec<PastPlan>, StoreError> {
        Ok(vec![])
    }

    pub async fn add_plan(&self, new: &NewPlan<'_>) -> Result<(), StoreError> {
        assert!(new.start, "no run proposes a plan");
        let (mut tables, now) = (self.tables(), self.sim.now());
        let displaced = new.displaces.map(|d| d.plan);
        if let Some(active) = tables.active().find(|plan| Some(plan.id) != displaced) {
            return Err(Refusal::PlanActive(active.id).into());
        }
        if tables.active().any(|plan| plan.displaces.is_some()) {
            return Err(StoreError::Changed("the active plan"));
        }
        let row = PlanRow::new(new, now);
        if let Some(Displaces { plan, by: Displacement::Supersede }) = new.displaces {
            let old = tables.row(plan);
            if old.plan.state == PlanState::Queued {
                old.end(PlanState::Superseded, now);
            } else if old.is_active() {
                old.plan.stop_requested = Some(Requested::Supersede);
            }
        } else {
            tables.advance_version(&row, now)?;
        }
        if let Some(case_file) = new.decision.cloned() {
            let decision = StoredDecision { id: new.id.0, at: now, plan: Some(new.id), case_file };
            tables.decisions.push(decision);
        }
        tables.plans.push(row);
        Ok(())
    }

    pub async fn replace_queued_plan(
        &self,
        _: LeaseToken,
        new: &NewPlan<'_>,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let mut row = PlanRow::new(new, tables.row(new.id).plan.created_at);
        row.plan.displaces = None;
        tables.advance_version(&row, self.sim.now())?;
        *tables.row(new.id) = row;
        Ok(())
    }

    pub async fn request_stop(&self, read: &Plan, requested: Requested) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let plan = &mut tables.row_as_read(read)?.plan;
        plan.stop_requested = Some(requested);
        if requested == Requested::Pause {
            plan.waiting_for = Some(WaitingFor::Operator);
        }
        Ok(())
    }

    pub async fn request_stop_as_keeper(
        &self,
        _: LeaseToken,
        read: &Plan,
        requested: Requested,
        waiting_for: Option<WaitingFor>,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let plan = &mut tables.row_as_read(read)?.plan;
        (plan.stop_requested, plan.waiting_for) = (Some(requested), waiting_for);
        Ok(())
    }

    pub async fn change_plan_state(
        &self,
        _: Option<LeaseToken>,
        read: &Plan,
        to: &PlanTransition,
        _: &str,
    ) -> Result<(), StoreError> {
        let (mut tables, now) = (self.tables(), self.sim.now());
        let row = tables.row_as_read(read)?;
        let plan = &mut row.plan;
        (plan.state, plan.stop_requested, plan.waiting_for) = (to.state, None, to.waiting_for);
        plan.error = to.error.clone().or(plan.error.take());
        if let Some(accepted) = &to.accepted {
            plan.accepted = accepted.clone();
        }
        plan.warnings.extend(to.warning.clone());
        if to.state == PlanState::Running {
            plan.started_at.get_or_insert(now);
        }
        if !to.state.is_final() {
            return Ok(());
        }
        row.end(to.state, now);
        tables.created |=
            to.state == PlanState::Succeeded && matches!(read.intent, Intent::Create(_));
        if let Some(Displaces { plan, by: Displacement::Preempt }) = read.displaces {
            let preempted = tables.row(plan);
            preempted.turn_steps(&[StepState::Pending], StepState::Skipped);
            preempted.resume_if_preempted();
        }
        Ok(())
    }

    pub async fn resume_preempted_plan(
        &self,
        _: LeaseToken,
        plan: &Plan,
    ) -> Result<(), StoreError> {
        self.tables().row(plan.id).resume_if_preempted();
        Ok(())
    }

    pub async fn begin_plan_failure(
        &self,
        _: LeaseToken,
        plan: &Plan,
        error: &PlanError,
        _: &[NewEvent],
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let row = tables.row(plan.id);
        if row.plan.error.is_none() {
            (row.plan.error, row.plan.waiting_for) = (Some(error.clone()), None);
        }
        row.turn_steps(&[StepState::Running], StepState::Failed);
        Ok(())
    }

    pub async fn set_waiting(
        &self,
        _: LeaseToken,
        id: PlanId,
        waiting: Option<&Waiting>,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let plan = &mut tables.row(id).plan;
        if plan.state == PlanState::Running && plan.stop_requested.is_none() {
            (plan.waiting_for, plan.waiting) = (waiting.map(|w| w.reason), waiting.cloned());
        }
        Ok(())
    }

    pub async fn record_terms(
        &self,
        _: LeaseToken,
        read: &Plan,
        terms: &Terms,
        hazards: &[Hazard],
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let plan = &mut tables.row(read.id).plan;
        plan.terms = terms.clone();
        let stays = |old: &&Hazard| hazards.iter().all(|new| new.id != old.id);
        plan.hazards = read.hazards.iter().filter(stays).chain(hazards).cloned().collect();
        Ok(())
    }

    pub async fn add_plan_warning(
        &self,
        _: LeaseToken,
        id: PlanId,
        warning: &Warning,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let warnings = &mut tables.row(id).plan.warnings;
        if !warnings.contains(warning) {
            warnings.push(warning.clone());
        }
        Ok(())
    }

    pub async fn interrupt_drills(&self, _: LeaseToken) -> Result<(), StoreError> {
        Ok(())
    }
}
