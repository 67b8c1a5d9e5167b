//! Lets the steps of a plan pass once their hazards are accepted.

use super::permit::Permit;
use crate::model::source::SourceShard;
use crate::model::{Accepted, Hazard, Policy};
use crate::observed::Observation;
use crate::steps::Step;
use crate::steps::rewrite_config::hazards_of_rewrites;

/// A step whose hazards were all accepted, as the nodes were in the poll that it is planned from.
#[derive(Debug, Clone)]
pub struct PermittedStep {
    step: Step,
    hazards: Vec<Hazard>,
    permit: Permit,
}

impl PermittedStep {
    #[must_use]
    pub fn step(&self) -> &Step {
        &self.step
    }

    #[must_use]
    pub fn hazards(&self) -> &[Hazard] {
        &self.hazards
    }

    /// The permit for the nodes of the step's own topology.
    #[must_use]
    pub fn permit(&self) -> &Permit {
        &self.permit
    }

    /// The permit to fence a source. Only the step that ends a copy has one, since only its hazard names the source.
    #[must_use]
    pub fn permit_for_source(&self, shards: &[SourceShard]) -> Option<Permit> {
        let members = shards.iter().flat_map(SourceShard::members);
        matches!(self.step, Step::EndCopy(_)).then(|| Permit::for_addresses(members))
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

/// Permits steps that run side by side, or returns their hazards that nobody has accepted.
pub fn pass(
    steps: Vec<Step>,
    seen: &Observation,
    accepted: &Accepted,
    policy: &Policy,
) -> Result<Vec<PermittedStep>, Vec<Hazard>> {
    let permit = Permit::for_polled_nodes(seen);
    let judge =
        |step: Step| PermittedStep { hazards: hazards(&step, seen), step, permit: permit.clone() };
    let judged: Vec<PermittedStep> = steps.into_iter().map(judge).collect();
    let lacking = |step: &PermittedStep| accepted.lacking(&step.hazards, policy.free_pause_ms);
    let lacking: Vec<Hazard> = judged.iter().flat_map(lacking).collect();
    if lacking.is_empty() { Ok(judged) } else { Err(lacking) }
}
