//! Has the Sentinels log in again at a replica that has refused them, by disconnecting its clients.
//!
//! A Sentinel never repeats a login on the same connection. Nothing shows beforehand whether the replica would accept it
//! now, so a plan tries only once, and a mark records that.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReconnectSentinels {
    pub replica: Address,
}

impl ReconnectSentinels {
    fn tried(&self) -> Mark {
        Mark { node: self.replica.clone(), what: MarkKind::Reconnected }
    }
}

impl Action for ReconnectSentinels {
    fn title(&self) -> String {
        let replica = &self.replica;
        format!("Disconnect the clients of {replica}, so that the Sentinels log in there again")
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.replica.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        // One that has become primary keeps its clients.
        if seen.marks.contains(&self.tried()) || seen_or_wait(&self.replica, seen)?.serves() {
            return Ok(Readiness::Done);
        }
        Ok(Readiness::Ready)
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.replica, Verb::DropClients)]
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        vec![self.tried()]
    }
}
