//! Sets one Sentinel's login for the data nodes.
//!
//! Sentinels do not report that login, so a mark records the command's success for as long as the
//! plan needs it.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::{LoginToldMark, Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TellLogin {
    pub sentinel: Address,
    /// The master name.
    pub name: String,
    pub credential: String,
}

impl TellLogin {
    fn told(&self) -> Mark {
        let told = LoginToldMark { credential: self.credential.clone() };
        Mark { node: self.sentinel.clone(), what: MarkKind::LoginTold(told) }
    }
}

impl Action for TellLogin {
    fn title(&self) -> String {
        format!("Have {} log in to `{}` with `{}`", self.sentinel, self.name, self.credential)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        if seen.marks.contains(&self.told()) {
            return Ok(Readiness::Done);
        }
        seen_or_wait(&self.sentinel, seen).map(|_| Readiness::Ready)
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.sentinel, Verb::SetWatchLogin(self.name.clone()))]
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        vec![self.told()]
    }
}
