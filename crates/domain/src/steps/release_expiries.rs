//! Gives the keys of a former copy their true expiries, while applications use them. Its executor runs for as long as
//! that takes.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, StepKey, seen_or_wait};
use super::command::ShownCommand;
use crate::model::Address;
use crate::observed::{Mark, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseExpiries {
    /// The primary of each shard, or a member where it has none.
    pub primaries: Vec<Address>,
    pub marks: Vec<Mark>,
    /// The former source, if that becomes a copy afterwards.
    pub reversed: Option<String>,
}

impl Action for ReleaseExpiries {
    fn title(&self) -> String {
        let reversed =
            self.reversed.as_ref().map(|name| format!(", and make {name} a copy in turn"));
        format!("Let keys expire again{}", reversed.unwrap_or_default())
    }

    fn nodes(&self) -> Vec<Address> {
        self.primaries.clone()
    }

    fn key(&self) -> StepKey {
        "release_expiries".to_owned()
    }

    fn check(&self, seen: &Observation) -> Check {
        if !self.marks.iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        self.primaries.iter().try_for_each(|node| seen_or_wait(node, seen).map(drop))?;
        Ok(Readiness::Ready)
    }

    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        let shown = |node| ShownCommand {
            node,
            command: "PEXPIREAT <each key that expires> …".to_owned(),
        };
        self.nodes().into_iter().map(shown).collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks.clone()
    }
}
