//! Adds a password to a user on one node, keeping the existing ones.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::{Address, CredentialRole};
use crate::observed::access::passwords::LoginRefusal;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmitPassword {
    pub node: Address,
    pub role: CredentialRole,
}

impl Action for AdmitPassword {
    fn title(&self) -> String {
        format!("Have {} accept the new password, beside the old one", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn key(&self) -> String {
        format!("admit_password:{}:{}", self.role.as_str(), self.node)
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let user = report.passwords.as_ref().and_then(|all| all.users.get(&self.role));
        Ok(if user.is_some_and(|user| !user.accepted) { Readiness::Ready } else { Readiness::Done })
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        let Some(report) = world.report_mut(&self.node) else { return };
        report
            .refuses_replication_login
            .take_if(|why| matches!(why, LoginRefusal::OtherPassword(_)));
        let passwords = report.passwords.as_mut();
        if let Some(user) = passwords.and_then(|all| all.users.get_mut(&self.role)) {
            (user.accepted, user.others) = (true, true);
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::AdmitPassword(self.role))]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }
}
