//! The user `default`, or that of replication, has several passwords, as between the two requests of a rotation.

use std::collections::BTreeSet;

use serde_json::json;

use crate::diagnosis::prelude::*;
use crate::model::Credential;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let of_replication =
        evidence.members().filter_map(|(_, own)| own.sent_login.as_ref()?.user.as_deref());
    let users: BTreeSet<&str> = of_replication.chain([Credential::DEFAULT_USER]).collect();
    Some(users.into_iter().find_map(|user| finding(user, evidence)).into_iter().collect())
}

fn finding(user: &str, evidence: &Evidence<'_>) -> Option<Finding> {
    let passwords = |own: &Report| {
        let login = if user == Credential::DEFAULT_USER {
            own.default_user.as_deref()
        } else {
            own.user_logins.get(user)
        };
        login.filter(|login| login.is_enabled).map(|login| login.passwords.clone())
    };
    let all: Vec<(&Address, BTreeSet<u64>)> =
        evidence.members().filter_map(|(node, own)| Some((node, passwords(own)?))).collect();
    let (node, several) = all.iter().find(|(_, passwords)| passwords.len() > 1)?;
    let (severity, rest, remedy) = match all.iter().find(|(_, passwords)| passwords != several) {
        Some((other, _)) => (
            Severity::Warning,
            format!("{other} has others, so clients may be refused after a failover"),
            remedy![
                "Retry the plan that changes the password, or ask for `rotate_credential` to the one that is to stay."
            ],
        ),
        None => (
            Severity::Info,
            "an old one still works".to_owned(),
            remedy![
                "Once applications have the new password, ask for the same `rotate_credential` again, which revokes the others."
            ],
        ),
    };
    Some(Finding {
        severity,
        title: format!("A change of the password of `{user}` is not finished"),
        detail: format!("{node} accepts {} passwords for it, and {rest}", several.len()),
        evidence: json!({ "user": user, "node": node }),
        subject: Subject::default(),
        remedy,
    })
}
