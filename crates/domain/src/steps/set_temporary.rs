//! Changes settings of one node for the time of a plan. A mark keeps the original values.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::spec::settings::PRIORITY;
use crate::observed::single_shard::fences::FENCE;
use crate::observed::{Mark, MarkKind, Observation, SettingMark};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTemporary {
    pub node: Address,
    pub settings: BTreeMap<String, String>,
}

impl SetTemporary {
    fn fences(&self) -> bool {
        self.settings.get(MIN_REPLICAS).is_some_and(|least| least == FENCE)
    }

    /// What still differs. A setting that the node does not have (it reported none) is left alone.
    fn differing<'a>(&'a self, seen: &'a Observation) -> Vec<(&'a String, &'a String, &'a String)> {
        let Some(report) = seen.report(&self.node) else { return vec![] };
        self.settings
            .iter()
            .filter_map(|(name, value)| Some((name, value, report.settings.get(name)?)))
            .filter(|(_, value, now)| value != now)
            .collect()
    }
}

impl Action for SetTemporary {
    /// A leaving primary is barred late in a plan that may have given it another setting before.
    fn key(&self) -> StepKey {
        let bars = self.settings.get(PRIORITY).is_some_and(|priority| priority == "0");
        format!("set_temporary:{}{}", self.node, if bars { ":barred" } else { "" })
    }

    fn title(&self) -> String {
        let settings: Vec<_> = self.settings.iter().map(|(n, v)| format!("{n} to {v}")).collect();
        format!("Set {} on {} for a while", settings.join(" and "), self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.node, seen)?;
        Ok(if self.differing(seen).is_empty() { Readiness::Done } else { Readiness::Ready })
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.node) {
            for (name, value) in &self.settings {
                if let Some(now) = report.settings.get_mut(name) {
                    now.clone_from(value);
                }
            }
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let set = |(name, value, _): (&String, &String, &String)| {
            Command::new(&self.node, Verb::ConfigSet { name: name.clone(), value: value.clone() })
        };
        self.differing(seen).into_iter().map(set).collect()
    }

    /// The clients of a fenced node look for the primary only when they are disconnected.
    fn optional_commands(&self, _seen: &Observation) -> Vec<Command> {
        self.fences().then(|| Command::new(&self.node, Verb::DropClients)).into_iter().collect()
    }

    /// An existing mark is kept, since it holds the original value.
    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let marked = |name: &str| {
            seen.marks_on(&self.node)
                .any(|m| matches!(&m.what, MarkKind::Setting(s) if s.name == name))
        };
        // With this priority, Sentinels may promote the node at any moment, which writes the
        // temporary value to its config file. So does their demotion of a fenced node.
        let is_in_cluster = seen.view(&self.node).is_some();
        let may_be_written =
            self.settings.contains_key(PRIORITY) || (self.fences() && !is_in_cluster);
        let file = new_mark(&self.node, MarkKind::Unwritten, seen).filter(|_| may_be_written);
        self.differing(seen)
            .into_iter()
            .filter(|(name, ..)| !marked(name))
            .map(|(name, _, original)| Mark {
                node: self.node.clone(),
                what: MarkKind::Setting(SettingMark::new(name.clone(), original.clone())),
            })
            .chain(file)
            .collect()
    }
}
