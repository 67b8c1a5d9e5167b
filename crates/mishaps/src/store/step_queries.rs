//! The steps of plans, and the marks that go with them.

use std::collections::BTreeMap;
use std::time::Duration;

use reeve::domain::model::{
    Address, Hazard, LeaseToken, PlanError, PlanId, Progress, StepState, TopologyId,
};
use reeve::domain::observed::marks::{Mark, RewriteClearance};
use reeve::domain::plan_record::{Plan, StepRecord};
use reeve::domain::steps::Step;
use serde_json::json;

use super::plan_queries::PlanRow;
use super::steps::StepChanges;
use super::{Store, StoreError, Tables, marks};

/// A mark with one of these fields replaces the stored one, as in `marks::set`.
const NEWS: [&str; 4] = ["served_alone", "successor_emptied", "paused_run_id", "held_back"];

impl PlanRow {
    pub fn upsert(&mut self, step: &Step, hazards: &[Hazard]) -> &mut StepRecord {
        let key = step.action().key();
        let position =
            self.steps.iter().position(|record| record.key == key).unwrap_or_else(|| {
                self.steps.push(StepRecord {
                    key,
                    position: i32::try_from(self.steps.len()).unwrap_or(i32::MAX),
                    title: String::new(),
                    step: step.clone(),
                    hazards: vec![],
                    state: StepState::Pending,
                    attempts: 0,
                    progress: None,
                    error: None,
                    started_at: None,
                    finished_at: None,
                });
                self.steps.len() - 1
            });
        let record = &mut self.steps[position];
        record.step = step.clone();
        record.hazards = hazards.iter().map(|hazard| hazard.id.clone()).collect();
        record
    }

    pub fn turn_steps(&mut self, from: &[StepState], to: StepState) {
        self.steps.iter_mut().filter(|s| from.contains(&s.state)).for_each(|s| s.state = to);
    }
}

fn key(mark: &Mark) -> (String, String) {
    (mark.node.to_string(), marks::key(mark))
}

impl Tables {
    pub(super) fn set_marks(&mut self, marks: &[Mark]) {
        for mark in marks {
            let what = json!(mark.what);
            if !self.marks.contains_key(&key(mark)) || NEWS.iter().any(|f| what.get(f).is_some()) {
                self.marks.insert(key(mark), mark.clone());
            }
        }
    }

    fn clear_marks(&mut self, marks: &[Mark]) {
        marks.iter().for_each(|mark| _ = self.marks.remove(&key(mark)));
    }
}

impl Store {
    pub async fn steps(&self, id: PlanId, _: i32, _: i64) -> Result<Vec<StepRecord>, StoreError> {
        Ok(self.tables().row(id).steps.clone())
    }

    pub async fn record_steps(
        &self,
        _: LeaseToken,
        plan: &Plan,
        changes: &StepChanges,
        _: Duration,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        let row = tables.row(plan.id);
        for record in row.steps.iter_mut().filter(|record| changes.done.contains(&record.key)) {
            record.state = StepState::Done;
        }
        for (step, hazards) in &changes.begun {
            let record = row.upsert(step, hazards);
            (record.state, record.attempts) = (StepState::Running, record.attempts + 1);
        }
        tables.clear_marks(&changes.marks_cleared);
        tables.set_marks(&changes.marks_set);
        tables.rewrite_clearances.extend(changes.rewrite_clearances.clone());
        Ok(())
    }

    pub async fn record_failure(
        &self,
        _: LeaseToken,
        _: &Plan,
        _: &Step,
        _: &PlanError,
        _: u64,
    ) -> Result<(), StoreError> {
        Ok(())
    }

    pub async fn record_progress(
        &self,
        _: LeaseToken,
        _: PlanId,
        _: &str,
        _: &Progress,
    ) -> Result<(), StoreError> {
        Ok(())
    }

    pub async fn marks(&self, _: TopologyId) -> Result<Vec<Mark>, StoreError> {
        Ok(self.tables().marks.values().cloned().collect())
    }

    pub async fn rewrite_clearances(
        &self,
        _: TopologyId,
    ) -> Result<BTreeMap<Address, RewriteClearance>, StoreError> {
        Ok(self.tables().rewrite_clearances.clone())
    }

    pub async fn clear_marks(&self, _: LeaseToken, marks: &[Mark]) -> Result<(), StoreError> {
        self.tables().clear_marks(marks);
        Ok(())
    }
}
