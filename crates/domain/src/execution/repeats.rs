//! Notices a plan that goes round in circles, because something else undoes its steps. Each step succeeds, so no limit on
//! retries or waits would end it.

use std::collections::BTreeMap;

use crate::model::Address;
use crate::observed::{Observation, Report};
use crate::steps::Step;
use crate::steps::action::StepKey;

/// How often a plan may change the role of one node in the same way. A rolling restart needs up to three.
const MOST: u32 = 5;

/// How often each step of a plan was seen to be done.
#[derive(Debug, Default)]
pub struct Repeats(BTreeMap<StepKey, u32>);

impl Repeats {
    pub fn note_done(&mut self, step: &StepKey) {
        *self.0.entry(step.clone()).or_default() += 1;
    }

    /// Whether a step that is ready again must not be repeated.
    #[must_use]
    pub fn forbids(&self, step: &Step, seen: &Observation) -> bool {
        let done = self.0.get(&step.action().key()).copied().unwrap_or(0);
        let most = match step {
            Step::FailOver(s) if s.method.is_forced() => most_by_force(&s.from, seen),
            Step::HandOver(s) if s.method.is_forced() => most_by_force(&s.from, seen),
            Step::SwitchOver(s) if s.method.is_forced() => most_by_force(&s.from, seen),
            Step::FailOver(_)
            | Step::HandOver(_)
            | Step::SwitchOver(_)
            | Step::Follow(_)
            | Step::Replicate(_)
            | Step::Leave(_)
            | Step::ResetNode(_) => MOST,
            // Other steps cause no full sync or write pause, and some are repeated by design.
            _ => return false,
        };
        done >= most
    }
}

/// No repeat if the old primary is primary again: it has taken writes whose loss was not accepted.
fn most_by_force(from: &Address, seen: &Observation) -> u32 {
    let leads = |report: &Report| report.serves() && report.replication.connected_replicas > 0;
    if seen.report(from).is_some_and(leads) { 1 } else { MOST }
}
