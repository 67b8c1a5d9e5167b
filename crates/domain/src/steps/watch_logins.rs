//! Watches for clients that still use a revoked login. If none appears in time, the revocation is
//! final.
//!
//! The marks record when the login was revoked and which hosts were connected, and the nodes keep
//! the ACL log. So a refusal is found even if Reeve was not running at the time.

use std::collections::BTreeSet;

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};

use super::action::{Action, Blocker, Check, Obstacle, Readiness, Wait, blocked, seen_or_wait};
use crate::model::text::list;
use crate::model::{Address, WaitingFor, Warning};
use crate::observed::{LoginEndedMark, Mark, MarkKind, Observation, Report, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WatchLogins {
    /// The old credential.
    pub credential: String,
    pub seconds: u32,
    /// Where and since when its login is refused.
    pub ended: Vec<Mark>,
}

/// The mark of a node that is about to refuse a login.
pub(super) fn ended_mark(
    node: &Address,
    credential: &str,
    user: Option<String>,
    seen: &Observation,
) -> Option<Mark> {
    let report = seen.report(node)?;
    let hosts = report.old_login()?.clients.iter().flat_map(|all| all.hosts.clone()).collect();
    let ended = LoginEndedMark {
        credential: credential.to_owned(),
        user,
        since: report.observed_at,
        hosts,
    };
    Some(Mark { node: node.clone(), what: MarkKind::LoginEnded(ended) })
}

impl WatchLogins {
    fn ends(&self) -> impl Iterator<Item = (&Address, &LoginEndedMark)> {
        self.ended.iter().filter_map(|mark| Some((&mark.node, mark.what.login_ended()?)))
    }

    /// The hosts refused since the revocation, each with the refusing node.
    fn refused<'a>(&'a self, seen: &'a Observation) -> BTreeSet<(&'a str, &'a Address)> {
        let mut refused = BTreeSet::new();
        for (node, ended) in self.ends() {
            let old = seen.report(node).and_then(Report::old_login);
            let log = old.and_then(|old| old.refused.as_ref()).into_iter().flatten();
            refused.extend(
                log.filter(|one| one.at >= ended.since).map(|one| (one.host.as_str(), node)),
            );
        }
        refused
    }

    /// A blocker, if the login has to be restored. Any attempt as a disabled user counts; a wrong
    /// password could be anyone's, so it counts only from a previously connected host.
    #[must_use]
    pub fn missed(&self, seen: &Observation) -> Option<Blocker> {
        let mut refused = self.refused(seen);
        refused.retain(|(host, _)| {
            self.ends().any(|(_, ended)| ended.user.is_some() || ended.hosts.contains(*host))
        });
        Some(Blocker {
            code: "old_login_in_use",
            node: Some(refused.first()?.1.clone()),
            why: format!("{}, so it comes back", self.in_words(&refused)),
            recovery: "Give these clients the new login, also Sentinels there (SENTINEL SET … auth-pass): passwords older than that credential stay revoked. Then retry the plan. A new request with `watch_seconds: 0` ends the old login even if clients are refused.",
        })
    }

    /// Warns of refused hosts that did not cause the login to be restored.
    #[must_use]
    pub fn strangers(&self, seen: &Observation) -> Option<Warning> {
        let refused = self.refused(seen);
        let message = format!(
            "{}. They had no connection open at that moment, so it stays ended; if they are yours, rotate_credential to `{}` brings it back",
            self.in_words(&refused),
            self.credential
        );
        (!refused.is_empty()).then(|| Warning::new("logins_refused", message))
    }

    fn in_words(&self, refused: &BTreeSet<(&str, &Address)>) -> String {
        let mut hosts: Vec<&str> = refused.iter().map(|(host, _)| *host).collect();
        hosts.dedup();
        format!(
            "clients at {} were refused after the login of `{}` ended",
            list(&hosts),
            self.credential
        )
    }
}

impl Action for WatchLogins {
    fn title(&self) -> String {
        format!(
            "Watch for {} s whether somebody misses the login of `{}`",
            self.seconds, self.credential
        )
    }

    fn nodes(&self) -> Vec<Address> {
        let nodes: BTreeSet<&Address> = self.ends().map(|(node, _)| node).collect();
        nodes.into_iter().cloned().collect()
    }

    fn key(&self) -> String {
        "watch_logins".to_owned()
    }

    fn only_waits(&self) -> bool {
        true
    }

    /// It is ready when the time is over, and then only clears the marks.
    fn check(&self, seen: &Observation) -> Check {
        let is_marked = self.ended.iter().any(|mark| seen.marks.contains(mark));
        let Some(last) = self.ends().map(|(_, ended)| ended.since).max().filter(|_| is_marked)
        else {
            return Ok(Readiness::Done);
        };
        for (node, ended) in self.ends() {
            let report = seen_or_wait(node, seen)?;
            let wait = |reason, why| Err(Obstacle::Waiting(Wait::for_node(node, reason, why)));
            if report.old_login().is_none_or(|old| old.refused.is_none()) {
                let why = format!("{node} does not show which logins it refused");
                let allow = "Give the ACL user that Reeve logs in with the right +acl|log there.";
                return blocked(node, "clients_hidden", why, allow);
            }
            if report.observed_at - last < TimeDelta::seconds(self.seconds.into()) {
                let why = format!(
                    "the login of `{}` comes back if a host that was connected is refused within {} s",
                    self.credential, self.seconds
                );
                return wait(WaitingFor::Hold, why);
            }
            if ended.user.is_some() && report.role == Role::Replica && !report.replication.link_up {
                let why = format!("{node} has no link to its primary without the old user");
                return wait(WaitingFor::ReplicaLag, why);
            }
        }
        Ok(Readiness::Ready)
    }

    fn clears(&self) -> Vec<Mark> {
        self.ended.clone()
    }
}
