//! Removes all other passwords from a credential's user, on all nodes.
//!
//! Nodes do not report which password a client used, so clients with an old one cannot be detected.
//! The step therefore needs explicit consent.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use super::rewrite_config::write_files;
use super::watch_logins::ended_mark;
use crate::model::{Address, CredentialRole, Hazard, HazardKind, OLD_PASSWORD};
use crate::observed::{Mark, MarkKind, Observation, Report, UserPasswords};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndPasswords {
    /// The credential whose password stays.
    pub credential: String,
    /// Each node, with the credential's role there.
    pub nodes: BTreeMap<Address, CredentialRole>,
    /// The old credential, if a refused login should restore its password.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub watched: Option<String>,
    /// Whether the user's subscribers are disconnected. Sentinels that log in as it are among them,
    /// and would otherwise be refused only when they next connect, perhaps after a failure.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub tests_sentinels: bool,
}

fn user(report: &Report, role: CredentialRole) -> Option<UserPasswords> {
    report.passwords.as_ref()?.users.get(&role).copied()
}

impl EndPasswords {
    /// The nodes that still accept other passwords.
    fn left<'a>(&'a self, seen: &'a Observation) -> impl Iterator<Item = (&'a Address, Verb)> {
        let has_others = |(node, role): &(&Address, &CredentialRole)| {
            let user = seen.report(node).and_then(|report| user(report, **role));
            user.is_some_and(|user| user.others)
        };
        let left = self.nodes.iter().filter(has_others);
        left.map(|(node, role)| (node, Verb::EndOtherPasswords(*role)))
    }
}

impl Action for EndPasswords {
    fn title(&self) -> String {
        format!("Have the nodes accept no other password than that of `{}`", self.credential)
    }

    fn nodes(&self) -> Vec<Address> {
        self.nodes.keys().cloned().collect()
    }

    fn key(&self) -> String {
        "end_passwords".to_owned()
    }

    fn hazards(&self) -> Vec<Hazard> {
        let also = if self.tests_sentinels {
            "; its subscribers, such as Sentinels, connect again"
        } else {
            ""
        };
        let why = format!(
            "whoever still logs in with another password of the user of `{}` is refused from the next connection on{also}",
            self.credential
        );
        vec![self.hazard(format!("{OLD_PASSWORD}{}", self.credential), HazardKind::Outage, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        for (node, role) in &self.nodes {
            let report = seen_or_wait(node, seen)?;
            if user(report, *role).is_some_and(|user| !user.accepted) {
                return blocked(
                    node,
                    "password_unknown",
                    format!("{node} does not accept the password of `{}`", self.credential),
                    "Somebody changed the passwords of its user meanwhile. Send rotate_credential again.",
                );
            }
        }
        Ok(if self.left(seen).next().is_none() { Readiness::Done } else { Readiness::Ready })
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        for (node, role) in &self.nodes {
            let passwords = world.report_mut(node).and_then(|report| report.passwords.as_mut());
            if let Some(user) = passwords.and_then(|all| all.users.get_mut(role)) {
                user.others = false;
            }
        }
    }

    /// Another plan may have gone on with a warning when the files did not take the new password.
    fn first_commands(&self, seen: &Observation) -> Vec<Command> {
        self.left(seen).flat_map(|(node, _)| write_files(node, seen)).collect()
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let commands = |(node, ends)| {
            let old =
                seen.report(node).and_then(Report::old_login).filter(|_| self.tests_sentinels);
            let drops = old.map(|old| Verb::DropSubscribersOf(old.user.clone()));
            [ends].into_iter().chain(drops).map(move |verb| Command::new(node, verb))
        };
        self.left(seen).flat_map(commands).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let marks = |(node, _)| {
            // A node never gets a password back that it did not have.
            let had = seen.report(node).and_then(Report::old_login).is_some_and(|old| old.accepted);
            let watched = self.watched.as_ref().filter(|_| had);
            let ended = watched.and_then(|old| ended_mark(node, old, None, seen));
            ended.into_iter().chain(new_mark(node, MarkKind::Unwritten, seen))
        };
        self.left(seen).flat_map(marks).collect()
    }
}
