//! Which resets of a plan that forms a deployment must not be repeated, since clients may have written by now.
//!
//! A cluster node shows by its new id that it was emptied. Other nodes show nothing, so the plan's steps have to tell.

use std::collections::BTreeSet;

use crate::model::plan::StepState;
use crate::model::{Address, Terms};
use crate::observed::Observation;
use crate::plan_record::StepRecord;
use crate::steps::Step;

#[derive(Debug, Default)]
pub struct FinishedResets {
    emptied: BTreeSet<Address>,
    /// Whether the plan has begun to connect nodes, which it does only after all resets.
    has_connected: bool,
}

impl FinishedResets {
    #[must_use]
    pub fn of(records: &[StepRecord]) -> Self {
        let mut finished = Self::default();
        for record in records.iter().filter(|record| record.attempts > 0) {
            finished.note_begun(&record.step);
            if record.state == StepState::Done {
                finished.note_done(&record.step);
            }
        }
        finished
    }

    pub fn note_begun(&mut self, step: &Step) {
        self.has_connected |= matches!(step, Step::Follow(_) | Step::Watch(_));
    }

    pub fn note_done(&mut self, step: &Step) {
        self.emptied.extend(lone_reset(step).cloned());
    }

    /// Takes the finished resets out of the terms. Until nodes are connected, that is only the first primary's, and only
    /// while no restart or other primary can have brought its old keys back.
    pub fn drop_from(&self, terms: &mut Terms, seen: &Observation) {
        if !terms.kind.is_forming() {
            return;
        }
        if self.has_connected {
            return terms.resets.clear();
        }
        for primary in terms.primaries.values().filter(|node| self.emptied.contains(node)) {
            let now = seen.report(primary).filter(|report| report.serves());
            if now.zip(terms.resets.get(primary)).is_some_and(|(now, was)| now.run_id == was.run_id)
            {
                terms.resets.remove(primary);
            }
        }
    }
}

/// Whether a step is done once the node has confirmed it. No look may find a first primary empty if clients write to it.
#[must_use]
pub fn is_done_when_confirmed(step: &Step, terms: &Terms) -> bool {
    let is_first_primary = |node| terms.primaries.values().any(|primary| primary == node);
    terms.kind.is_forming() && lone_reset(step).is_some_and(is_first_primary)
}

/// The node outside of clusters that a step empties.
fn lone_reset(step: &Step) -> Option<&Address> {
    match step {
        Step::ResetNode(reset) if reset.term.is_lone() => Some(&reset.node),
        _ => None,
    }
}
