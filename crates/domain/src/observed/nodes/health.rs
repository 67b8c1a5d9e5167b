//! A node's health, with hysteresis: one miss makes it suspect, several in a row make it down, one
//! answer makes it up.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;
use strum::IntoStaticStr;
use utoipa::ToSchema;

use crate::model::event::{EventType, NewEvent};
use crate::model::node::Address;
use crate::model::words::words;
use crate::observed::sighting::Sighting;

/// How many misses in a row make a node `down`.
pub const MISSES_UNTIL_DOWN: u32 = 3;

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Health {
    Up,
    /// It missed an answer and is looked at more often.
    Suspect,
    Down,
    #[default]
    Unknown,
}

words!(Health);

impl Health {
    /// The health after one more look: `misses` counts the unanswered ones in a row, 0 after an
    /// answer.
    #[must_use]
    pub fn after(misses: u32) -> Self {
        match misses {
            0 => Self::Up,
            m if m < MISSES_UNTIL_DOWN => Self::Suspect,
            _ => Self::Down,
        }
    }

    /// The event for this transition, if it needs one.
    #[must_use]
    pub fn event(self, next: Self) -> Option<EventType> {
        match (self, next) {
            (Self::Down, Self::Up) => Some(EventType::NodeRecovered),
            (Self::Unknown | Self::Suspect, Self::Up) => Some(EventType::NodeUp),
            (Self::Up | Self::Unknown, Self::Suspect) => Some(EventType::NodeSuspect),
            (Self::Up | Self::Unknown | Self::Suspect, Self::Down) => Some(EventType::NodeDown),
            (Self::Up, Self::Up)
            | (Self::Suspect, Self::Suspect)
            | (Self::Down, Self::Down | Self::Suspect)
            | (_, Self::Unknown) => None,
        }
    }
}

/// The health of each node, by how many looks in a row it has missed.
#[derive(Debug, Default)]
pub struct HealthTracker {
    missed_looks: BTreeMap<Address, u32>,
    health: BTreeMap<Address, Health>,
}

impl HealthTracker {
    /// Restores a node's health from an earlier process, so that it is not reported again.
    pub fn resume(&mut self, node: Address, health: Health) {
        if !self.health.contains_key(&node) {
            let missed = if health == Health::Down { MISSES_UNTIL_DOWN } else { 0 };
            self.missed_looks.insert(node.clone(), missed);
            self.health.insert(node, health);
        }
    }

    /// Records one look at these nodes, and returns events for health changes.
    pub fn note<'a>(
        &mut self,
        looked_at: impl Iterator<Item = (&'a Address, &'a Sighting)>,
    ) -> Vec<NewEvent> {
        let mut events = Vec::new();
        for (node, sighting) in looked_at {
            let missed = self.missed_looks.entry(node.clone()).or_default();
            let mut data = json!({ "node": node });
            match sighting {
                Sighting::Seen(_) => *missed = 0,
                Sighting::Silent(silence) => {
                    *missed = missed.saturating_add(1);
                    data["since"] = json!(silence.since);
                    data["code"] = silence.code.as_str().into();
                    data["message"] = silence.message.as_str().into();
                }
                Sighting::Unknown => continue,
            }
            let before = self.health.get(node).copied().unwrap_or_default();
            let now = match sighting {
                // An error reply shows that the node is alive. But a node that was down recovers
                // only once it answers normally.
                Sighting::Silent(silence) if silence.is_answer() && before != Health::Down => {
                    Health::Suspect
                }
                _ => Health::after(*missed),
            };
            self.health.insert(node.clone(), now);
            events.extend(before.event(now).map(|kind| NewEvent::new(kind, data).by("reeve")));
        }
        events
    }

    /// Forgets the nodes that `keep` rejects.
    pub fn retain(&mut self, keep: impl Fn(&Address, Health) -> bool) {
        self.health.retain(|node, health| keep(node, *health));
        self.missed_looks.retain(|node, _| self.health.contains_key(node));
    }

    #[must_use]
    pub fn by_node(&self) -> &BTreeMap<Address, Health> {
        &self.health
    }

    /// The nodes that have missed a look and should be looked at again soon.
    pub fn suspects(&self) -> impl Iterator<Item = &Address> {
        let suspects = self.health.iter().filter(|(_, health)| **health == Health::Suspect);
        suspects.map(|(node, _)| node).filter(|node| !self.is_long_silent(node))
    }

    /// Whether a node has missed so many looks in a row that an answer is no longer expected.
    #[must_use]
    pub fn is_long_silent(&self, node: &Address) -> bool {
        self.missed_looks.get(node).is_some_and(|missed| *missed >= MISSES_UNTIL_DOWN)
    }

    #[must_use]
    pub fn is_down(&self, node: &Address) -> bool {
        self.health.get(node) == Some(&Health::Down)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_miss_makes_suspect_several_make_down_one_answer_makes_up() {
        let path: Vec<_> = [0, 1, 2, 3, 4, 0].iter().map(|&m| Health::after(m)).collect();
        use Health as H;
        assert_eq!(path, [H::Up, H::Suspect, H::Suspect, H::Down, H::Down, H::Up]);
        let told: Vec<_> = path.windows(2).filter_map(|w| w[0].event(w[1])).collect();
        assert_eq!(told, [EventType::NodeSuspect, EventType::NodeDown, EventType::NodeRecovered]);
    }
}
