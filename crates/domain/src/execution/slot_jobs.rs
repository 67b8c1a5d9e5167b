//! What keeps a server's own slot migration from working.

use crate::model::Address;
use crate::model::credential::Credential;
use crate::model::fault::REFUSES_SLOT_JOB;
use crate::observed::Report;
use crate::observed::access::passwords::LoginRefusal;

/// The states of a source's job in which it has sent no key yet: those of Valkey, then of Redis.
/// From then on the servers have time limits of their own.
const BEFORE_TRANSFER: [&str; 8] = [
    "connecting",
    "sending-auth-command",
    "reading-auth-response",
    "sending-establish-command",
    "reading-establish-response",
    "waiting-to-snapshot",
    "wait-rdbchannel",
    "wait-bgsave-start",
];

#[must_use]
pub fn is_before_transfer(stage: &str) -> bool {
    BEFORE_TRANSFER.contains(&stage)
}

/// Why a Valkey target would refuse the job of this source, which logs in as it would to a primary.
/// `None` if it would not, or that is unknown.
#[must_use]
pub fn refusal(
    (from, source): (&Address, &Report),
    (to, target): (&Address, &Report),
    has_keys: bool,
) -> Option<String> {
    let why = why_refused(source, target, has_keys)?;
    Some(format!(
        "{to} {REFUSES_SLOT_JOB} {from}, which logs in with its `masteruser` and `masterauth`: it {why}"
    ))
}

fn why_refused(source: &Report, target: &Report, has_keys: bool) -> Option<String> {
    let sent = source.sent_login.as_deref();
    if sent.is_none() && !source.lacks_replication_login() {
        return None;
    }
    let name = sent.and_then(|sent| sent.user.as_deref()).unwrap_or(Credential::DEFAULT_USER);
    if target.user_names.as_ref().is_some_and(|names| !names.contains(name)) {
        return Some(LoginRefusal::NoUser(name.to_owned()).to_string());
    }
    let user = match name {
        Credential::DEFAULT_USER => target.default_user.as_deref(),
        name => {
            target.user_logins.get(name).or_else(|| target.passwords.as_ref()?.logins.get(name))
        }
    }?;
    let mut lacks = user.lacks_to_import.clone();
    lacks.retain(|rule| has_keys || *rule == "+cluster|syncslots");
    let refusal = match sent {
        None if target.requires_login => {
            return Some(
                "requires a login, and the source has none (spec.credentials.replication)"
                    .to_owned(),
            );
        }
        Some(sent) if user.takes_any_password && sent.user.is_none() => LoginRefusal::NoPassword,
        Some(sent) if !user.takes_any_password && !user.passwords.contains(&sent.password) => {
            LoginRefusal::OtherPassword(name.to_owned())
        }
        _ if !user.is_enabled => LoginRefusal::Lacks(name.to_owned(), vec!["on"]),
        _ if !lacks.is_empty() => LoginRefusal::Lacks(name.to_owned(), lacks),
        _ => return None,
    };
    Some(refusal.to_string())
}
