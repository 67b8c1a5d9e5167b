//! Pauses writes to an old primary until it is a replica of the node that takes over from it: what clients
//! write there is lost.
//!
//! The pause ends by itself. It is for writes alone, since a pause of all commands would stop Reeve's
//! own, too.

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::losses::PlannedLoss;
use crate::model::{Address, Hazard};
use crate::observed::{DeposedMark, Mark, MarkKind, Observation, PausedMark, Report, Role};

/// How long a pause lasts.
const PAUSE_MS: u32 = 30_000;
/// The pause while the failover may still fail, since the node must then resume writes even if
/// Reeve is gone.
const SHORT_PAUSE_MS: u32 = 10_000;
/// A pause that has less time left than this is renewed.
const RENEWED_MS: i64 = 5_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldWrites {
    pub node: Address,
    /// Whether it is for a failover in a cluster that is not over yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub during_election: bool,
    /// Set if this step deposes the node, since no failover has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deposes: Option<SecondPrimary>,
}

/// A replica that a restart has brought back as a primary.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecondPrimary {
    /// From this mark on, its data counts as given up.
    pub mark: DeposedMark,
    pub needs_consent: bool,
}

impl HoldWrites {
    fn pause_ms(&self) -> u32 {
        if self.during_election { SHORT_PAUSE_MS } else { PAUSE_MS }
    }
}

/// The mark of a pause that is about to begin.
pub(crate) fn pause_mark(node: &Address, report: &Report, ms: u32) -> Mark {
    Mark { node: node.clone(), what: MarkKind::Paused(pause(report, ms)) }
}

fn pause(report: &Report, ms: u32) -> PausedMark {
    let until = report.observed_at + TimeDelta::milliseconds(i64::from(ms));
    PausedMark { until, paused_run_id: None }
}

impl Action for HoldWrites {
    fn title(&self) -> String {
        let why = match self.during_election {
            true => "until it has heard how its failover ends",
            false if self.deposes.is_some() => "since it has come back as a second primary",
            false => "since another node took over from it",
        };
        format!("Have writes to {} wait, {why}", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let Some(second) = self.deposes.as_ref().filter(|second| second.needs_consent) else {
            return vec![];
        };
        let loss = PlannedLoss::SecondPrimary { node: &self.node, primary: &second.mark.successor };
        vec![loss.hazard(self.key())]
    }

    /// Nodes do not report write pauses, so this relies on the mark that is set on success.
    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let enough = report.observed_at + TimeDelta::milliseconds(RENEWED_MS);
        let holds = |pause: &PausedMark| {
            pause.until > enough && pause.paused_run_id.as_ref() == Some(&report.run_id)
        };
        let held = |mark: &Mark| matches!(&mark.what, MarkKind::Paused(pause) if holds(pause));
        if report.role != Role::Primary || seen.marks_on(&self.node).any(held) {
            Ok(Readiness::Done)
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::PauseWrites { ms: u64::from(self.pause_ms()) })]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let mark = |report| pause_mark(&self.node, report, self.pause_ms());
        let deposed = self.deposes.as_ref().map(|second| MarkKind::Deposed(second.mark.clone()));
        let deposed = deposed.and_then(|what| new_mark(&self.node, what, seen));
        seen.report(&self.node).map(mark).into_iter().chain(deposed).collect()
    }

    fn marks_on_success(&self, seen: &Observation) -> Vec<Mark> {
        let Some(report) = seen.report(&self.node) else { return vec![] };
        let paused_run_id = Some(report.run_id.clone());
        let accepted = PausedMark { paused_run_id, ..pause(report, self.pause_ms()) };
        vec![Mark { node: self.node.clone(), what: MarkKind::Paused(accepted) }]
    }
}
