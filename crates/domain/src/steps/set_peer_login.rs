//! Has one Sentinel log in to the other Sentinels with the topology's credential for them.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPeerLogin {
    pub sentinel: Address,
}

impl Action for SetPeerLogin {
    fn title(&self) -> String {
        format!("Have {} log in to the other Sentinels with the new password", self.sentinel)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let passwords = seen_or_wait(&self.sentinel, seen)?.passwords.as_ref();
        let is_set = passwords.is_some_and(|all| all.peer_login_as_wanted);
        Ok(if is_set { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(all) = world.report_mut(&self.sentinel).and_then(|r| r.passwords.as_mut()) {
            all.peer_login_as_wanted = true;
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.sentinel, Verb::SetPeerLogin)]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.sentinel, MarkKind::Unwritten, seen).into_iter().collect()
    }
}
