//! Gives a primary the function libraries of the others before it gets its first slots: clients call
//! functions where the keys are.
//!
//! Restoring replaces libraries of the same name, so the step can be repeated; no client calls
//! functions there yet. A dump holds all of a node's libraries, so those that differ between
//! primaries are deleted afterwards: there is no telling which copy is right.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, not_yet, seen_or_wait};
use super::command::ShownCommand;
use crate::model::Address;
use crate::observed::Observation;
use crate::observed::cluster::functions::Libraries;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CopyFunctions {
    pub node: Address,
    /// The node whose dump it gets.
    pub from: Address,
    /// What it is to have: the libraries that are the same on all primaries that serve slots.
    pub libraries: Libraries,
    /// The libraries that are not the same everywhere, by name: each node that has one, with its digest.
    pub disputed: BTreeMap<String, BTreeMap<Address, String>>,
}

impl CopyFunctions {
    /// The libraries that come with the dump and are not to stay.
    #[must_use]
    pub fn excess(&self) -> Libraries {
        let theirs = |had: &BTreeMap<Address, String>| had.get(&self.from).cloned();
        let excess = self.disputed.iter();
        excess.filter_map(|(name, had)| Some((name.clone(), theirs(had)?))).collect()
    }
}

impl Action for CopyFunctions {
    fn title(&self) -> String {
        let names: Vec<&str> = self.libraries.keys().map(String::as_str).collect();
        let (from, node) = (&self.from, &self.node);
        match names.as_slice() {
            [] => format!("Copy the function libraries of {from} to {node}"),
            [one] => format!("Copy the function library {one} from {from} to {node}"),
            several => {
                format!("Copy the function libraries {} from {from} to {node}", several.join(", "))
            }
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone(), self.from.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        for node in [&self.node, &self.from] {
            let report = seen_or_wait(node, seen)?;
            if report.libraries().is_none() {
                let why = format!("the function libraries of {node} were not read yet");
                return not_yet(node, why);
            }
        }
        let there = seen.report(&self.node).and_then(|r| r.libraries()).unwrap_or_default();
        let has = |(name, digest): (&String, &String)| there.get(name) == Some(digest);
        let excess = self.excess();
        let done = self.libraries.iter().all(has) && !excess.iter().any(has);
        Ok(if done { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        let Some(report) = world.report_mut(&self.node) else { return };
        let mut libraries = report.libraries().unwrap_or_default();
        libraries.retain(|name, _| !self.excess().contains_key(name));
        libraries.extend(self.libraries.clone());
        report.functions = !libraries.is_empty();
        report.libraries = Some(libraries);
    }

    /// The payload is known only at run time; `engine/keeper/executors/copy_functions.rs` passes it
    /// on.
    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        let shown = |node: &Address, command: String| ShownCommand { node: node.clone(), command };
        let mut commands = vec![
            shown(&self.from, "FUNCTION DUMP".to_owned()),
            shown(&self.node, "FUNCTION RESTORE <what was dumped> REPLACE".to_owned()),
        ];
        let excess = self.excess();
        let delete = |name: &String| shown(&self.node, format!("FUNCTION DELETE {name}"));
        commands.extend(excess.keys().map(delete));
        commands
    }
}
