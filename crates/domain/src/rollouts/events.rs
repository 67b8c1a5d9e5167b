//! The journal events of a rollout.

use serde_json::json;

use super::rollout::{Rollout, RolloutState};
use crate::model::event::{EventType, NewEvent};

/// The events for the transition from `before` to `after`.
#[must_use]
pub fn events(before: &Rollout, after: &Rollout, actor: &str) -> Vec<NewEvent> {
    let total = after.members.len();
    let done = after.members.iter().filter(|m| m.state.is_over()).count();
    let event = |kind, wave: Option<u32>, why: Option<&str>| {
        let data = json!({ "rollout": after.id, "intent": after.intent.kind(), "reverts": after.reverts, "wave": wave,
                           "topologies_done": done, "topologies_total": total, "why": why });
        NewEvent::new(kind, data).by(actor)
    };
    let is_over = |rollout: &Rollout, wave| {
        rollout.members.iter().filter(|m| m.wave == wave).all(|m| m.state.is_over())
    };
    let last = after.members.last().map_or(0, |m| m.wave);
    let waves = (1..=last).filter(|wave| !is_over(before, *wave) && is_over(after, *wave));
    let mut events: Vec<_> =
        waves.map(|wave| event(EventType::RolloutWaveDone, Some(wave), None)).collect();
    let kind = match (before.state, after.state) {
        (from, to) if from == to => return events,
        (RolloutState::Proposed, RolloutState::Running) => EventType::RolloutStarted,
        (_, RolloutState::Running) => EventType::RolloutResumed,
        (_, RolloutState::Paused) => EventType::RolloutPaused,
        (_, RolloutState::Succeeded) => EventType::RolloutSucceeded,
        (_, RolloutState::Cancelled) => EventType::RolloutCancelled,
        (_, RolloutState::Proposed) => return events,
    };
    let why = after.why.as_deref().filter(|_| kind == EventType::RolloutPaused);
    events.push(event(kind, None, why));
    events
}
