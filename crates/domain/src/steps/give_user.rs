//! Creates or updates an ACL user on one node to match the spec.
//!
//! The command is atomic, so connected clients never lose a right that the user keeps.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::{AclUser, Address, Hazard, HazardKind, USER_LOSES};
use crate::observed::{Mark, MarkKind, Observation, SeenUsers, UserMark};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveUser {
    pub node: Address,
    pub user: AclUser,
    /// Descriptions of the rights that connected clients lose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub takes: Vec<String>,
}

/// Recovery advice if Reeve's login cannot read the users.
pub const SEE_USERS: &str =
    "Give the ACL user that Reeve logs in with the rights +acl|getuser and +acl|cat there.";

impl Action for GiveUser {
    fn title(&self) -> String {
        format!("Give {} the user of `{}` with its rights", self.node, self.user.credential)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn key(&self) -> String {
        format!("{}{}:{}", GIVE_USER, self.user.credential, self.node)
    }

    fn hazards(&self) -> Vec<Hazard> {
        if self.takes.is_empty() {
            return vec![];
        }
        let name = &self.user.credential;
        let why =
            format!("clients that log in as the user of `{name}` lose {}", self.takes.join("; "));
        vec![self.hazard(format!("{USER_LOSES}{name}"), HazardKind::Outage, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        let name = &self.user.credential;
        let users = match &seen_or_wait(&self.node, seen)?.users {
            // The look did not read the users.
            None => return Ok(Readiness::Done),
            Some(SeenUsers::Hidden(right)) => {
                let why = format!(
                    "{} does not let Reeve see its users, for which it needs +{right}",
                    self.node
                );
                return blocked(&self.node, "users_hidden", why, SEE_USERS);
            }
            Some(SeenUsers::Shown(users)) => users,
        };
        let Some(judged) = users.wanted.get(&self.user) else {
            let why = format!("there is no credential `{name}` with a user name and a password");
            let store = "Store it with POST /v1/credentials, or take it out of spec.users.";
            return blocked(&self.node, "credential_missing", why, store);
        };
        Ok(if judged.change.is_none() { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(SeenUsers::Shown(users)) =
            world.report_mut(&self.node).and_then(|report| report.users.as_mut())
        {
            users.give(&self.user);
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::GiveUser(self.user.clone()))]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let users = seen.report(&self.node).and_then(|report| report.users.as_ref());
        let judged = match users {
            Some(SeenUsers::Shown(users)) => users.wanted.get(&self.user),
            Some(SeenUsers::Hidden(_)) | None => None,
        };
        let given = judged.map(|judged| MarkKind::User(UserMark { user: judged.name.clone() }));
        let all = given.into_iter().chain([MarkKind::Unwritten]);
        all.filter_map(|what| new_mark(&self.node, what, seen)).collect()
    }
}

/// The prefix of this step's keys.
pub const GIVE_USER: &str = "give_user:";
