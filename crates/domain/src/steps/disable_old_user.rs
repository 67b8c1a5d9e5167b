//! Disables an old credential's user on all nodes, once no application is connected as that user.
//!
//! Short-lived connections go unnoticed. So this needs consent, and the user keeps its passwords
//! and rights: one command re-enables it. Replicas and Sentinels are disconnected, which tests
//! their new login.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use super::rewrite_config::write_files;
use super::watch_logins::ended_mark;
use crate::model::text::list;
use crate::model::{Address, Hazard, HazardKind, USER_GOES, WaitingFor};
use crate::observed::{Clients, Mark, MarkKind, Observation, OldUser, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisableOldUser {
    pub old: UserOnNodes,
    /// The old credential, if a refused login should re-enable its user.
    pub watched: Option<String>,
}

/// An old credential's user, and the nodes to remove it from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserOnNodes {
    pub user: String,
    pub nodes: Vec<Address>,
}

impl UserOnNodes {
    /// The nodes on which the user is in this state.
    #[must_use]
    pub fn with(&self, state: OldUser, seen: &Observation) -> Vec<&Address> {
        let has = |node: &&Address| {
            let old = seen.report(node).and_then(Report::old_login);
            old.is_some_and(|old| old.user == self.user && old.state == state)
        };
        self.nodes.iter().filter(has).collect()
    }

    /// A wait that lists the clients still connected as the user, if any.
    #[must_use]
    pub fn in_use(&self, seen: &Observation) -> Option<Wait> {
        let clients = |node: &Address| seen.report(node)?.old_login()?.clients.as_ref();
        let is_used =
            |node: &&Address| clients(node).is_some_and(|all| !all.of_old_user.is_empty());
        let nodes: Vec<Address> = self.nodes.iter().filter(is_used).cloned().collect();
        let who: BTreeSet<&String> =
            nodes.iter().filter_map(clients).flat_map(|all| &all.of_old_user).collect();
        let why = format!(
            "clients are still connected as the old user `{}`, from {}: give them the new login",
            self.user,
            list(&Vec::from_iter(who))
        );
        let (done, total) = (self.nodes.len() - nodes.len(), self.nodes.len());
        (done < total).then_some(Wait { reason: WaitingFor::Operator, nodes, why, done, total })
    }

    /// The check for a step that moves the user out of `state`.
    pub(super) fn check(&self, state: OldUser, seen: &Observation) -> Check {
        for node in &self.nodes {
            if seen_or_wait(node, seen)?.old_login().is_none_or(|old| old.clients.is_none()) {
                let why = format!("{node} does not show who is connected as `{}`", self.user);
                let allow =
                    "Give the ACL user that Reeve logs in with the right +client|list there.";
                return blocked(node, "clients_hidden", why, allow);
            }
        }
        if self.with(state, seen).is_empty() {
            return Ok(Readiness::Done);
        }
        self.in_use(seen).map_or(Ok(Readiness::Ready), |wait| Err(Obstacle::Waiting(wait)))
    }

    pub(super) fn change(&self, from: OldUser, to: OldUser, world: &mut Observation) {
        for node in self.with(from, world) {
            if let Some(old) = world.report_mut(node).and_then(Report::old_login_mut) {
                (old.state, old.clients) = (to, Some(Clients::default()));
            }
        }
    }

    pub(super) fn hazard(&self, step: &dyn Action, why: String) -> Hazard {
        step.hazard(format!("{USER_GOES}{}", self.user), HazardKind::Outage, why)
    }
}

impl Action for DisableOldUser {
    fn title(&self) -> String {
        format!("Disable the user `{}` when no application is connected as it", self.old.user)
    }

    fn nodes(&self) -> Vec<Address> {
        self.old.nodes.clone()
    }

    fn key(&self) -> String {
        "disable_old_user".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why = format!(
            "the user `{}` goes, with all its passwords: clients that connect as it only now and then cannot be seen, and are refused; replicas and Sentinels that are still connected as it connect again",
            self.old.user
        );
        vec![self.old.hazard(self, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        self.old.check(OldUser::Enabled, seen)
    }

    fn change(&self, world: &mut Observation) {
        self.old.change(OldUser::Enabled, OldUser::Disabled, world);
    }

    /// Rewrites the config files first: an earlier plan may have failed to persist the new login.
    fn first_commands(&self, seen: &Observation) -> Vec<Command> {
        let nodes = self.old.with(OldUser::Enabled, seen).into_iter();
        nodes.flat_map(|node| write_files(node, seen)).collect()
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let commands = |node| {
            let ends =
                [Verb::DisableUser, Verb::DropClientsOf].map(|verb| verb(self.old.user.clone()));
            ends.map(|verb| Command::new(node, verb))
        };
        self.old.with(OldUser::Enabled, seen).into_iter().flat_map(commands).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let marks = |node| {
            let user = Some(self.old.user.clone());
            let ended = self.watched.as_ref().and_then(|old| ended_mark(node, old, user, seen));
            ended.into_iter().chain(new_mark(node, MarkKind::Unwritten, seen))
        };
        self.old.with(OldUser::Enabled, seen).into_iter().flat_map(marks).collect()
    }
}
