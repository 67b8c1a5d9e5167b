//! Makes a topology a copy of its source. It sends nothing: its marks are what allows the copying, which goes on beside
//! all plans, to delete the keys that are there.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey};
use crate::losses::replacement::{self, HeldData};
use crate::model::{Address, Hazard};
use crate::observed::marks::CopyMark;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginCopy {
    pub topology: String,
    pub copy: CopyMark,
    pub members: Vec<Address>,
    /// The primaries whose keys are given up.
    pub overwritten: Vec<Address>,
    pub held: u64,
    /// Whether the topology has functions that those of the source may replace.
    #[serde(default)]
    pub holds_functions: bool,
    /// Whether the functions of a source that Reeve does not manage are new to the topology.
    pub has_foreign_functions: bool,
    /// What an earlier copy or restore has left.
    pub outdated: Vec<Mark>,
}

impl Action for BeginCopy {
    fn title(&self) -> String {
        format!("Keep {} a copy of {}", self.topology, self.copy.source.described())
    }

    fn nodes(&self) -> Vec<Address> {
        self.members.clone()
    }

    fn key(&self) -> StepKey {
        "begin_copy".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let held = HeldData { keys: self.held, has_functions: self.holds_functions };
        let overwritten = (!self.overwritten.is_empty()).then_some(held);
        replacement::of_copy(&self.topology, overwritten, self.has_foreign_functions, &self.key())
    }

    fn check(&self, seen: &Observation) -> Check {
        let is_marked = self.marks_on_success(seen).iter().all(|mark| seen.marks.contains(mark));
        Ok(if is_marked && !self.outdated.iter().any(|mark| seen.marks.contains(mark)) {
            Readiness::Done
        } else {
            Readiness::Ready
        })
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        self.members
            .iter()
            .map(|node| Mark { node: node.clone(), what: MarkKind::Copy(self.copy.clone()) })
            .collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.outdated.clone()
    }
}
