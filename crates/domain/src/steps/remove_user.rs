//! Takes an ACL user away from a node that Reeve gave it to: the spec does not name it any more, or the node has left.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::{Address, Hazard, HazardKind, USER_GOES};
use crate::observed::{Mark, MarkKind, Observation, SeenUsers};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveUser {
    pub node: Address,
    /// Its name on the node. Its credential may be gone.
    pub user: String,
    /// Whether clients are, or may be, connected as this user. False for a leaver.
    pub in_use: bool,
}

/// The prefix of this step's keys.
pub const REMOVE_USER: &str = "remove_user:";

impl Action for RemoveUser {
    fn title(&self) -> String {
        format!("Take the user `{}` away from {}", self.user, self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn key(&self) -> String {
        format!("{REMOVE_USER}{}:{}", self.user, self.node)
    }

    fn hazards(&self) -> Vec<Hazard> {
        if !self.in_use {
            return vec![];
        }
        let why = format!(
            "clients that log in as the user `{}` are cut off, and refused from then on",
            self.user
        );
        vec![self.hazard(format!("{USER_GOES}{}", self.user), HazardKind::Outage, why)]
    }

    /// If the users cannot be read, the mark stays and a later plan removes the user.
    fn check(&self, seen: &Observation) -> Check {
        let users = seen_or_wait(&self.node, seen)?.users.as_ref();
        let is_there =
            matches!(users, Some(SeenUsers::Shown(users)) if users.given.contains_key(&self.user));
        Ok(if is_there { Readiness::Ready } else { Readiness::Done })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(SeenUsers::Shown(users)) =
            world.report_mut(&self.node).and_then(|report| report.users.as_mut())
        {
            users.given.remove(&self.user);
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.node, Verb::RemoveUser(self.user.clone()))]
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }
}
