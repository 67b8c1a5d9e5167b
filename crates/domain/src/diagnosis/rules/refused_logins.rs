//! A primary keeps refusing the logins of clients. Servers do not replicate their users, and forget those that were not
//! saved, so this often begins with a failover or a restart.

use std::time::Duration;

use crate::diagnosis::common::growth::Growth;
use crate::diagnosis::prelude::*;
use crate::observed::{ReplicaState, SeenUsers};

/// The window in which refusals are counted.
const LATELY: Duration = Duration::from_secs(10);
/// More refusals than a replica causes in that time: it tries once a second.
const OF_A_REPLICA: u64 = 20;
/// More commands without a login than health checks send in that time.
const OF_HEALTH_CHECKS: u64 = 50;

#[derive(Debug, Default)]
pub struct RefusedLogins {
    refused: Growth,
    anonymous: Growth,
}

impl Diagnosis for RefusedLogins {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let refusing = evidence.with_primary().filter_map(|(state, node, report)| {
            let errors = |code| report.statistics.errors.get(code).copied().unwrap_or(0);
            let refused =
                self.refused.note((node, report), errors("WRONGPASS"), evidence.at, LATELY);
            let anonymous =
                self.anonymous.note((node, report), errors("NOAUTH"), evidence.at, LATELY);
            // A refused replica has its own finding, which considers whether it is safe to let it
            // sync.
            let cut_off =
                state.replicas.iter().filter(|r| r.state == ReplicaState::LinkDown).count();
            if refused > cut_off as u64 * OF_A_REPLICA {
                let mut finding = finding(node, refused);
                if let Some(user) = missing_user_of_spec(report) {
                    return Some(without_user_of_spec(finding, user));
                }
                let members = state.shard.members.iter();
                let unlike = members.filter_map(|other| unlike_user(report, other, evidence));
                finding.detail.extend(unlike.take(1));
                return Some(finding);
            }
            (cut_off == 0 && anonymous > OF_HEALTH_CHECKS).then(|| without_login(node, anonymous))
        });
        Some(refusing.collect())
    }

    /// Most plans do not change what clients send, and what one of them causes is over before a finding opens.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }
}

/// The name of a user in `spec.users` that the primary lacks, as after a restart from a new config file.
fn missing_user_of_spec(primary: &Report) -> Option<&str> {
    let Some(SeenUsers::Shown(users)) = &primary.users else { return None };
    let missing = users.wanted.values().find(|user| user.change.new.is_some())?;
    Some(&missing.name)
}

fn without_user_of_spec(finding: Finding, user: &str) -> Finding {
    Finding {
        severity: Severity::Critical,
        detail: format!("{}. It lacks the ACL user `{user}` of `spec.users`", finding.detail),
        remedy: remedy!["A repair creates the user again." => plan("repair")],
        ..finding
    }
}

/// A sentence to append where the primary refuses a login that another member accepts, such as the former primary.
fn unlike_user(primary: &Report, other: &Address, evidence: &Evidence<'_>) -> Option<String> {
    let theirs = evidence.seen.report(other)?;
    if let Some(user) = theirs.user_names.as_ref()?.difference(primary.user_names.as_ref()?).next()
    {
        return Some(format!(". It lacks the ACL user `{user}`, which {other} has"));
    }
    theirs.user_logins.iter().find_map(|(user, login)| {
        let differs = primary.user_logins.get(user)?.lacks(login)?;
        Some(format!(". Its ACL user `{user}` {differs}, unlike on {other}"))
    })
}

fn finding(node: &Address, refused: u64) -> Finding {
    Finding {
        severity: Severity::Warning,
        title: format!("Clients cannot log in to the primary {node}"),
        detail: format!("{node} keeps refusing logins (WRONGPASS): {refused} within ten seconds"),
        evidence: json!({ "node": node, "refused": refused }),
        subject: Subject::node(node),
        remedy: remedy![
            "See which user and which client it is." => send(node, "ACL LOG"),
            "If this began with a failover or a restart, {node} probably lacks that user or its present password: correct that there (ACL SETUSER), and name the user in `spec.users`.",
            "Otherwise correct the client's password.",
        ],
    }
}

fn without_login(node: &Address, refused: u64) -> Finding {
    Finding {
        title: format!("Clients of the primary {node} send no password"),
        detail: format!("{node} keeps refusing commands (NOAUTH): {refused} within ten seconds"),
        remedy: remedy![
            "See who is connected, and give those the password." => send(node, "CLIENT LIST"),
            "If only health checks are refused, mute this.",
        ],
        ..finding(node, refused)
    }
}
