//! Restores an old login on one node: a client still needed it, or the plan stopped before that was
//! known.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::{Address, CredentialRole};
use crate::observed::{LoginEndedMark, Mark, MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreLogin {
    pub node: Address,
    pub ended: LoginEndedMark,
}

impl Action for RestoreLogin {
    fn title(&self) -> String {
        format!("Have {} accept the login of `{}` again", self.node, self.ended.credential)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    /// Relies on the mark: any plan may run this step, but only a rotation reads old logins.
    fn check(&self, seen: &Observation) -> Check {
        if !self.clears().iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        seen_or_wait(&self.node, seen).map(|_| Readiness::Ready)
    }

    /// The executor substitutes the old credential for the replication credential.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let password = Verb::AdmitPassword(CredentialRole::Replication);
        let restore = self.ended.user.clone().map_or(password, Verb::EnableUser);
        let has_own_file = seen.report(&self.node).is_some_and(Report::uses_acl_file);
        let verbs = [restore].into_iter().chain(has_own_file.then_some(Verb::SaveUsers));
        verbs.map(|verb| Command::new(&self.node, verb)).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }

    fn clears(&self) -> Vec<Mark> {
        vec![Mark { node: self.node.clone(), what: MarkKind::LoginEnded(self.ended.clone()) }]
    }
}
