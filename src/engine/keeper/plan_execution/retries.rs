//! How often steps were tried, and when each may be tried again.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::plan_errors;
use crate::domain::model::fault::Fault;
use crate::domain::model::policy::Policy;
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;
use crate::engine::shared::Engine;

#[derive(Debug, Default)]
pub struct Retries(BTreeMap<StepKey, Attempts>);

/// The attempts at one step since it last made progress.
#[derive(Debug, Default)]
struct Attempts {
    count: u32,
    /// The earliest time for a retry.
    not_before: Option<Instant>,
    last_fault: Option<Fault>,
}

impl Attempts {
    fn postpone(&mut self, engine: &Engine) -> u64 {
        let pause_ms = engine.policy.backoff_ms(self.count, engine.clock.jitter());
        self.not_before = Some(engine.clock.instant() + Duration::from_millis(pause_ms));
        pause_ms
    }
}

impl Retries {
    /// A step that is ready again after its commands were accepted had no effect. It backs off like
    /// a failed step.
    pub fn note_without_effect(&mut self, ready: &[Step], engine: &Engine) {
        for step in ready {
            let Some(attempts) = self.0.get_mut(&step.action().key()) else { continue };
            if attempts.count > 0 && attempts.not_before.is_none() {
                attempts.last_fault.get_or_insert_with(|| plan_errors::no_effect(step));
                attempts.postpone(engine);
            }
        }
    }

    /// The first step that failed more often than the policy allows, with its last fault.
    #[must_use]
    pub fn exhausted<'a>(&self, steps: &'a [Step], policy: &Policy) -> Option<(&'a Step, Fault)> {
        steps.iter().find_map(|step| {
            let attempts = self.0.get(&step.action().key())?;
            let fault = attempts.last_fault.clone()?;
            (attempts.count > policy.max_retries).then_some((step, fault))
        })
    }

    /// The steps that may be tried now, and how long to wait for the first of the others.
    #[must_use]
    pub fn due(&self, steps: Vec<Step>, now: Instant) -> (Vec<Step>, Duration) {
        let not_before = |step: &Step| self.0.get(&step.action().key()).and_then(|a| a.not_before);
        let (due, later): (Vec<Step>, Vec<Step>) =
            steps.into_iter().partition(|step| not_before(step).is_none_or(|at| at <= now));
        let next = later.iter().filter_map(not_before).min().unwrap_or(now);
        (due, next.saturating_duration_since(now))
    }

    /// Counts an attempt at a step.
    pub fn count(&mut self, step: &StepKey) {
        let attempts = self.0.entry(step.clone()).or_default();
        *attempts = Attempts { count: attempts.count + 1, ..Attempts::default() };
    }

    /// Schedules the retry of a failed step, and returns the delay in milliseconds.
    pub fn postpone(&mut self, step: &StepKey, fault: Fault, engine: &Engine) -> u64 {
        let attempts = self.0.entry(step.clone()).or_default();
        attempts.last_fault = Some(fault);
        attempts.postpone(engine)
    }

    pub fn forget(&mut self, step: &StepKey) {
        self.0.remove(step);
    }
}
