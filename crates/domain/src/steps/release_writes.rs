//! Ends the pause of writes to one node.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::{Mark, MarkKind, Observation, PausedMark};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseWrites {
    pub node: Address,
    /// The pauses that end.
    pub pauses: Vec<PausedMark>,
}

impl Action for ReleaseWrites {
    fn title(&self) -> String {
        format!("Let writes to {} go on", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    /// Nodes do not report write pauses, so this relies on the marks.
    fn check(&self, seen: &Observation) -> Check {
        if !self.clears().iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        seen_or_wait(&self.node, seen).map(|_| Readiness::Ready)
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::Unpause)]
    }

    fn clears(&self) -> Vec<Mark> {
        let mark = |pause: &PausedMark| Mark {
            node: self.node.clone(),
            what: MarkKind::Paused(pause.clone()),
        };
        self.pauses.iter().map(mark).collect()
    }
}
