//! How nodes are, by how many looks in a row each has missed.

use std::collections::BTreeMap;

use serde_json::json;

use crate::domain::model::event::NewEvent;
use crate::domain::model::node::Address;
use crate::domain::observed::health::{Health, MISSES_UNTIL_DOWN};
use crate::domain::observed::observation::Sighting;

#[derive(Debug, Default)]
pub struct HealthTracker {
    missed_looks: BTreeMap<Address, u32>,
    health: BTreeMap<Address, Health>,
}

impl HealthTracker {
    /// Takes up what an earlier process knew of a node, so that it is not told as news.
    pub fn resume(&mut self, node: Address, health: Health) {
        if !self.health.contains_key(&node) {
            let missed = if health == Health::Down { MISSES_UNTIL_DOWN } else { 0 };
            self.missed_looks.insert(node.clone(), missed);
            self.health.insert(node, health);
        }
    }

    /// Notes what one look showed of these nodes, and returns the events that tell of changes.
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
                // It lives. One that was down is told to be back when it is well.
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

    /// Forgets the other nodes.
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
        suspects.map(|(node, _)| node).filter(|node| !self.is_given_up(node))
    }

    /// Whether a node has missed so many looks in a row that nobody waits for the next one.
    #[must_use]
    pub fn is_given_up(&self, node: &Address) -> bool {
        self.missed_looks.get(node).is_some_and(|missed| *missed >= MISSES_UNTIL_DOWN)
    }

    #[must_use]
    pub fn is_down(&self, node: &Address) -> bool {
        self.health.get(node) == Some(&Health::Down)
    }
}
