//! Restores settings of one node that a plan had changed for a while, from the marks that keep their
//! original values.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb};
use crate::losses::Discard;
use crate::model::Address;
use crate::observed::{MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreSettings {
    pub node: Address,
    pub settings: BTreeMap<String, String>,
    /// The replicas that keep the keys of this emptied primary only as long as it puts off their full sync.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waiting_replicas: Vec<Address>,
}

impl Action for RestoreSettings {
    fn title(&self) -> String {
        let settings: Vec<_> = self.settings.iter().map(|(n, v)| format!("{n} ({v})")).collect();
        format!("Restore {} on {}", settings.join(" and "), self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn discards(&self) -> Vec<Discard<'_>> {
        let replicas = self.waiting_replicas.iter();
        replicas.map(|node| Discard::Overwrite { node, primary: &self.node }).collect()
    }

    /// Done when the node reports the original values. The marks are deleted separately, after a
    /// look ([`crate::planner::settled_marks`]).
    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let restored = |(n, v): (&String, &String)| report.settings.get(n) == Some(v);
        Ok(if self.settings.iter().all(restored) { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.node) {
            report.settings.extend(self.settings.clone());
        }
        world.marks.retain(|m| {
            m.node != self.node
                || !matches!(&m.what, MarkKind::Setting(s) if self.settings.contains_key(&s.name))
        });
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        let set = |(name, value): (&String, &String)| {
            Command::new(&self.node, Verb::ConfigSet { name: name.clone(), value: value.clone() })
        };
        self.settings.iter().map(set).collect()
    }
}
