//! What was seen, and what was concluded from it: findings and decisions.

use std::collections::BTreeSet;
use std::time::Duration;

use reeve::domain::Timestamp;
use reeve::domain::decisions::case_file::CaseFile;
use reeve::domain::decisions::evidence::Testimony;
use reeve::domain::diagnosis::Rule;
use reeve::domain::diagnosis::finding::{Finding, Subject};
use reeve::domain::model::{Address, Event, FindingId, LeaseToken, PlanState, ShardId, TopologyId};
use reeve::domain::observed::failovers::events::FailoverEvent;
use reeve::domain::observed::observation::Observation;
use uuid::Uuid;

use super::decisions::{Automation, StoredDecision};
use super::findings::{FindingFilter, StoredFinding};
use super::journal::EventFilter;
use super::observation_format::StoredObservation;
use super::observations::ObservationRecord;
use super::{Store, StoreError};
use reeve::domain::model::NewEvent;

impl Store {
    pub async fn record_observation(
        &self,
        _: LeaseToken,
        looked: &ObservationRecord<'_>,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        tables.observation = Some((self.sim.now(), looked.seen.clone()));
        tables.is_as_stored = false;
        tables.health.clone_from(looked.health);
        tables.set_marks(looked.marks);
        Ok(())
    }

    pub async fn refresh_observation(
        &self,
        _: LeaseToken,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        let mut tables = self.tables();
        tables.observation = Some((self.sim.now(), seen.clone()));
        tables.is_as_stored = false;
        Ok(())
    }

    pub async fn observation(
        &self,
        _: TopologyId,
        _: Option<Timestamp>,
    ) -> Result<Option<(Timestamp, Observation)>, StoreError> {
        let tables = &mut *self.tables();
        if let Some((_, seen)) = tables.observation.as_mut().filter(|_| !tables.is_as_stored) {
            let json = serde_json::to_string(&StoredObservation::from(&*seen));
            let read = json.and_then(|json| serde_json::from_str::<StoredObservation>(&json));
            (*seen, tables.is_as_stored) = (read.expect("an observation as JSON").into(), true);
        }
        Ok(tables.observation.clone())
    }

    pub async fn events(&self, _: &EventFilter, _: i64) -> Result<Vec<Event>, StoreError> {
        Ok(vec![])
    }

    pub async fn newest_event(&self) -> Result<i64, StoreError> {
        Ok(0)
    }

    pub async fn has_lost_any<T>(&self, _events: &[T]) -> Result<bool, StoreError> {
        Ok(false)
    }

    pub async fn open_failovers(&self, _: TopologyId) -> Result<Vec<FailoverEvent>, StoreError> {
        Ok(vec![])
    }

    pub async fn record_findings(
        &self,
        _: LeaseToken,
        rule: Rule,
        open: &[Finding],
        _: Vec<NewEvent>,
    ) -> Result<BTreeSet<Subject>, StoreError> {
        self.tables().open_findings.insert(rule, open.to_vec());
        Ok(BTreeSet::new())
    }

    pub async fn muted_subjects(
        &self,
        _: TopologyId,
        _: Rule,
        _: &[Finding],
    ) -> Result<BTreeSet<Subject>, StoreError> {
        Ok(BTreeSet::new())
    }

    pub fn open_findings(&self) -> Vec<(Rule, Finding)> {
        let open = self.tables().open_findings.clone().into_iter();
        open.flat_map(|(rule, all)| all.into_iter().map(move |finding| (rule, finding))).collect()
    }

    /// The open ones, whatever the filter says.
    pub async fn findings(
        &self,
        _: &FindingFilter,
        _: Option<(bool, FindingId)>,
        _: i64,
    ) -> Result<Vec<StoredFinding>, StoreError> {
        let now = self.sim.now();
        let stored = |(rule, finding): (Rule, Finding)| StoredFinding {
            id: FindingId(Uuid::nil()),
            topology: String::new(),
            rule: rule.as_str().to_owned(),
            finding,
            opened_at: now,
            last_seen_at: now,
            closed_at: None,
            mute: None,
        };
        Ok(self.open_findings().into_iter().map(stored).collect())
    }

    pub async fn record_decision(
        &self,
        _: LeaseToken,
        case_file: &CaseFile,
        _: bool,
    ) -> Result<(), StoreError> {
        let (id, at, case_file) = (Uuid::nil(), self.sim.now(), case_file.clone());
        self.tables().decisions.push(StoredDecision { id, at, plan: None, case_file });
        Ok(())
    }

    pub async fn decisions(
        &self,
        _: TopologyId,
        _: Option<Uuid>,
        _: i64,
    ) -> Result<Vec<StoredDecision>, StoreError> {
        Ok(self.tables().decisions.iter().rev().cloned().collect())
    }

    pub async fn since_acted(
        &self,
        _: TopologyId,
        shard: ShardId,
    ) -> Result<Option<Duration>, StoreError> {
        let states = self.plan_states();
        let has_acted = |decision: &&StoredDecision| {
            decision.case_file.shard == shard
                && decision.plan.is_some_and(|id| !states.contains(&(id, PlanState::Failed)))
        };
        let last = self.tables().decisions.iter().rfind(has_acted).map(|decision| decision.at);
        Ok(last.and_then(|at| (self.sim.now() - at).to_std().ok()))
    }

    pub async fn ask_witnesses(&self, _: TopologyId, _: &Address) -> Result<(), StoreError> {
        Ok(())
    }

    pub async fn testimonies(
        &self,
        _: TopologyId,
        _: &Address,
        _: &str,
        _: Duration,
    ) -> Result<Vec<Testimony>, StoreError> {
        Ok(vec![])
    }

    pub async fn automation(&self) -> Result<Automation, StoreError> {
        let (reason, changed_by, changed_at) = (None, None, None);
        Ok(Automation { enabled: true, failovers_per_minute: 10, reason, changed_by, changed_at })
    }
}
