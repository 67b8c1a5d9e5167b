//! The one place that lets a step pass. Executors take a [`Permit`], and only [`pass`] makes one.

use crate::model::{Accepted, Hazard, Policy};
use crate::observed::Observation;
use crate::steps::Step;
use crate::steps::rewrite_config::hazards_of_rewrites;

/// Proof that every hazard of a step was accepted, as the nodes were in the look that it is planned from.
#[derive(Debug)]
pub struct Permit {
    step: Step,
    hazards: Vec<Hazard>,
}

impl Permit {
    #[must_use]
    pub fn step(&self) -> &Step {
        &self.step
    }

    #[must_use]
    pub fn hazards(&self) -> &[Hazard] {
        &self.hazards
    }
}

/// All harm that a step can do now: what it names itself, what its rewrites may break, and what its discards would lose.
#[must_use]
pub fn hazards(step: &Step, seen: &Observation) -> Vec<Hazard> {
    let action = step.action();
    let mut hazards = action.hazards();
    hazards.extend(hazards_of_rewrites(action, seen));
    for discard in action.discards() {
        let losses = discard.losses(seen).into_iter();
        hazards.extend(losses.map(|loss| loss.hazard(discard, action.key())));
    }
    hazards
}

/// Permits for steps that run side by side, or their hazards that nobody has accepted.
pub fn pass(
    steps: Vec<Step>,
    seen: &Observation,
    accepted: &Accepted,
    policy: &Policy,
) -> Result<Vec<Permit>, Vec<Hazard>> {
    let permit = |step: Step| Permit { hazards: hazards(&step, seen), step };
    let permits: Vec<Permit> = steps.into_iter().map(permit).collect();
    let lacking = |permit: &Permit| accepted.lacking(&permit.hazards, policy.free_pause_ms);
    let lacking: Vec<Hazard> = permits.iter().flat_map(lacking).collect();
    if lacking.is_empty() { Ok(permits) } else { Err(lacking) }
}
