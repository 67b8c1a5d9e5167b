//! A whole plan as it would go if every step worked.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::next::{Next, last_marks, next, next_in, settled_marks_in};
use super::question::Question;
use super::situation::Situation;
use super::stages::restarts::replicas_after;
use crate::gate;
use crate::model::{Address, Hazard};
use crate::observed::{Mark, Observation};
use crate::steps::Step;
use crate::steps::action::{Blocker, StepKey};
use crate::steps::command::ShownCommand;
use crate::steps::rewrite_config::clearances;

/// The whole plan as it would go if every step worked.
#[derive(Debug, Clone, PartialEq)]
pub struct Forecast {
    pub steps: Vec<ForecastStep>,
    pub blockers: Vec<Blocker>,
    /// The silent or loading nodes at which the forecast ends early. What follows depends on how they come back.
    pub awaited: BTreeSet<Address>,
    /// The predicted observation after the last step.
    pub world: Observation,
}

impl Forecast {
    #[must_use]
    pub fn hazards(&self) -> Vec<Hazard> {
        self.steps.iter().flat_map(|s| s.hazards.clone()).collect()
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct ForecastStep {
    pub key: StepKey,
    pub step: Step,
    pub commands: Vec<ShownCommand>,
    /// As the nodes would be by then.
    pub hazards: Vec<Hazard>,
    /// Steps of the same round run concurrently.
    pub round: usize,
}

impl ForecastStep {
    /// Takes in a later step of the same key, since a plan lists each key once. A move that was interrupted finishes its
    /// half-moved slots first, and goes on with the others afterwards.
    fn absorb(&mut self, later: &Step, commands: Vec<ShownCommand>, mut hazards: Vec<Hazard>) {
        hazards.retain(|new| self.hazards.iter().all(|listed| listed.id != new.id));
        self.hazards.extend(hazards);
        if let (Step::MoveSlots(listed), Step::MoveSlots(later)) = (&mut self.step, later) {
            listed.slots = listed.slots.union(&later.slots);
            let new = later.big.iter().filter(|key| !listed.big.contains(key));
            listed.big.extend(new.cloned().collect::<Vec<_>>());
            // Half-moved slots are finished key by key, also where the others move as a whole.
            if listed.how == later.how {
                self.commands.clear();
            }
            self.commands.extend(commands);
            listed.how = later.how;
        }
    }
}

/// How often a step may return with other contents, as when a node is to forget a second member. The limit ends a
/// forecast that makes no progress.
const REPEATS_AT_MOST: usize = 8;

/// The steps of one key whose effects the forecast has applied.
struct Applied {
    /// Where the first one is listed.
    index: usize,
    later: Vec<Step>,
}

/// Applies the effects of the steps until none is left. Waits are assumed to succeed.
#[must_use]
pub fn forecast(question: &Question) -> Forecast {
    let (awaited, world) = (BTreeSet::new(), question.seen.clone());
    let mut forecast = Forecast { steps: vec![], blockers: vec![], awaited, world };
    let mut applied: BTreeMap<StepKey, Applied> = BTreeMap::new();
    let mut known_next = VecDeque::new();
    for round in 0.. {
        let mut awaited = BTreeSet::new();
        let next = match known_next.pop_front() {
            Some(step) => Next::Act(vec![step]),
            None => next_without_settled_marks(question, &mut forecast.world, &mut known_next),
        };
        let steps = match next {
            Next::Converged => {
                let last = last_marks(&Question { seen: &forecast.world, ..*question });
                forecast.world.marks.retain(|mark| !last.contains(mark));
                break;
            }
            Next::Stuck(blockers) => {
                forecast.blockers = blockers;
                break;
            }
            Next::Act(steps) => steps,
            Next::Wait(waits) => {
                let is_unread =
                    |node: &&Address| forecast.world.report(node).is_none_or(|r| r.loading);
                let nodes = waits.iter().flat_map(|(_, wait)| &wait.nodes);
                awaited.extend(nodes.filter(is_unread).cloned());
                waits.into_iter().map(|(step, _)| step).collect()
            }
        };
        let mut fresh = false;
        // The steps of a round run concurrently, so none sees another's effect.
        let world = &forecast.world;
        let judge = |step: &Step| (step.action().shown(world), gate::hazards(step, world));
        let judged: Vec<_> = steps.iter().map(judge).collect();
        for (step, (commands, hazards)) in steps.into_iter().zip(judged) {
            // Each node's rewrite is asked about once.
            let cleared = clearances(step.action(), &forecast.world);
            forecast.world.rewrite_clearances.extend(cleared);
            let key = step.action().key();
            let Some(earlier) = applied.get_mut(&key) else {
                step.action().effect(&mut forecast.world);
                applied.insert(key.clone(), Applied { index: forecast.steps.len(), later: vec![] });
                forecast.steps.push(ForecastStep { key, step, commands, hazards, round });
                fresh = true;
                continue;
            };
            let Some(listed) = forecast.steps.get_mut(earlier.index) else { continue };
            let differs = step != listed.step
                && !earlier.later.contains(&step)
                && earlier.later.len() < REPEATS_AT_MOST;
            // Such a mark asks for another config rewrite, for example.
            let is_marked = |mark: &Mark| forecast.world.marks.contains(mark);
            if differs || step.action().clears().iter().any(is_marked) {
                step.action().effect(&mut forecast.world);
                listed.absorb(&step, commands, hazards);
                earlier.later.push(step);
                fresh = true;
            }
        }
        if !fresh {
            forecast.awaited = awaited;
            break;
        }
        forecast.world.share_tables();
    }
    forecast
}

/// Drops settled marks and returns the next steps. A `Situation` is costly in a large cluster, so
/// it is reused if no mark was settled, as in most rounds. `known_next` gets the single steps of
/// the following rounds, where it shows them too.
fn next_without_settled_marks(
    question: &Question,
    world: &mut Observation,
    known_next: &mut VecDeque<Step>,
) -> Next {
    let situation = Situation::new(&Question { seen: world, ..*question });
    let settled = if world.marks.is_empty() { vec![] } else { settled_marks_in(&situation) };
    if settled.is_empty() {
        let next = next_in(&situation, &BTreeSet::new());
        if let Next::Act(steps) = &next
            && let [Step::RestartNode(first)] = steps.as_slice()
        {
            known_next.extend(replicas_after(&situation, first));
        }
        return next;
    }
    world.marks.retain(|mark| !settled.contains(mark));
    next(&Question { seen: world, ..*question })
}
