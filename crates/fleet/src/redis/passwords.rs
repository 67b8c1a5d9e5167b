//! Which passwords the users of a topology's credentials accept, and who still uses a credential
//! that is being retired.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::time::Duration;

use chrono::TimeDelta;
use redis::Value;

use super::client_list::client_field;
use super::questions::{Answers, LOOKING, Question};
use super::users::{digest, has_further_rights, texts};
use super::value::{field, items, text};
use crate::Target;
use reeve_domain::Timestamp;
use reeve_domain::model::credential::{Credential, CredentialRole};
use reeve_domain::model::node::NodeKind;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::access::passwords::{
    Clients, LoginRefusal, OldLogin, OldUser, Passwords, RefusedLogin, UserPasswords,
};
use reeve_domain::observed::access::rights::allows;

const LOG_LENGTH: &str = "acllog-max-len";
/// How much of a client's address or name is read.
const TEXT: usize = 60;

/// The credentials that a node is to accept.
type Accepted<'a> = [(CredentialRole, &'a Credential)];

/// The questions about a credential that is being retired.
pub(super) fn questions(old: &Credential) -> [Question; 4] {
    let user = Question::of_user(old.username.as_deref());
    [user, Question::Clients, Question::Refusals, Question::Setting(LOG_LENGTH.to_owned())]
}

pub(super) fn read(
    answers: &Answers,
    target: &Target,
    kind: NodeKind,
    old: Option<&Credential>,
    now: Timestamp,
) -> Passwords {
    let ours = target.accepted(kind);
    let mut passwords = Passwords {
        own_file: answers.setting("aclfile").is_some_and(|file| !file.is_empty()),
        peer_login_as_wanted: target
            .login
            .as_ref()
            .is_some_and(|login| is_peer_login(answers, login)),
        old: old.and_then(|old| old_login(answers, target, &ours, old, now)).map(Box::new),
        ..Passwords::default()
    };
    for (role, credential) in &ours {
        // There may be no such user.
        let user = user_of(answers, credential).filter(|user| field(user, "flags").is_some());
        let Some(user) = user else { continue };
        // The topology may have two credentials of one user.
        let same = || ours.iter().filter(|(_, one)| one.user() == credential.user());
        let all = listed(user, "passwords");
        let accepted = has_flag(user, "nopass") || all.contains(&digest(credential));
        let others = all.iter().any(|one| !same().any(|(_, our)| digest(our) == *one));
        passwords.users.insert(*role, UserPasswords { accepted, others });
        let lacks = lacks(user, same().any(|(role, _)| *role == CredentialRole::Replication));
        if !lacks.is_empty() {
            passwords.lacks.insert(*role, lacks);
        }
    }
    passwords
}

fn user_of<'a>(answers: &'a Answers, credential: &Credential) -> Option<&'a Value> {
    answers.0.get(&Question::of_user(credential.username.as_deref()))
}

fn listed(user: &Value, name: &str) -> Vec<String> {
    field(user, name).map(texts).unwrap_or_default()
}

fn has_flag(user: &Value, flag: &str) -> bool {
    listed(user, "flags").iter().any(|one| one == flag)
}

/// A user's command rules; `None` if it has further rights.
pub(super) fn command_rules(user: &Value) -> Option<Cow<'_, str>> {
    field(user, "commands").and_then(text).filter(|_| !has_further_rights(user))
}

/// Why the node would refuse a replica with this login; `None` if it would accept it, or the user
/// could not be read.
pub(super) fn refusal_of_replicas(answers: &Answers, login: &Credential) -> Option<LoginRefusal> {
    let (user, name) = (user_of(answers, login)?, login.user().to_owned());
    let rules = lacks(user, true);
    if field(user, "flags").is_none() {
        Some(LoginRefusal::NoUser(name))
    } else if has_flag(user, "nopass") && login.username.is_none() {
        Some(LoginRefusal::NoPassword)
    } else if !has_flag(user, "nopass") && !listed(user, "passwords").contains(&digest(login)) {
        Some(LoginRefusal::OtherPassword(name))
    } else {
        (!rules.is_empty()).then_some(LoginRefusal::Lacks(name, rules))
    }
}

/// The rules that a user lacks to log in, and to replicate if it has to.
pub(super) fn lacks(user: &Value, replicates: bool) -> Vec<&'static str> {
    let rules = command_rules(user).filter(|_| replicates);
    let categories = BTreeSet::from(["@admin", "@slow", "@dangerous"].map(str::to_owned));
    let is_lacking = |rule: &&str| {
        rules
            .as_ref()
            .is_some_and(|rules| !allows(rules, rule.trim_start_matches('+'), &categories))
    };
    let on = has_flag(user, "off").then_some("on");
    on.into_iter().chain(["+psync", "+replconf"].into_iter().filter(is_lacking)).collect()
}

fn is_peer_login(answers: &Answers, login: &Credential) -> bool {
    let Some(set) = answers.0.get(&Question::PeerLogin) else { return false };
    let value = |name| field(set, name).and_then(text).unwrap_or_default();
    value("sentinel-user") == login.username.as_deref().unwrap_or_default()
        && value("sentinel-pass") == login.reveal()
}

fn old_login(
    answers: &Answers,
    target: &Target,
    ours: &Accepted,
    old: &Credential,
    now: Timestamp,
) -> Option<OldLogin> {
    let (user, name) = (user_of(answers, old)?, old.user());
    let state = match field(user, "flags") {
        None => OldUser::Missing,
        Some(_) if !has_flag(user, "on") => OldUser::Disabled,
        Some(_) if name == Credential::DEFAULT_USER && has_flag(user, "nopass") => OldUser::Open,
        Some(_) => OldUser::Enabled,
    };
    let keeps_log = answers.setting(LOG_LENGTH).is_none_or(|length| length != "0");
    let log = answers.0.get(&Question::Refusals).filter(|_| keeps_log);
    Some(OldLogin {
        user: name.to_owned(),
        state,
        accepted: listed(user, "passwords").contains(&digest(old)),
        roles: ours.iter().filter(|(_, one)| one.user() == name).map(|(role, _)| *role).collect(),
        is_listed: target.users.values().any(|one| one.user() == name),
        clients: answers.0.get(&Question::Clients).and_then(text).map(|all| clients(&all, name)),
        refused: log.map(|log| items(log).filter_map(|entry| refusal(entry, name, now)).collect()),
    })
}

/// A field of a line of `CLIENT LIST`.
pub(super) fn word<'a>(client: &'a str, name: &str) -> &'a str {
    client_field(client, name).unwrap_or_default()
}

fn host(client: &str) -> String {
    let address = word(client, "addr=");
    shortened(address.rsplit_once(':').map_or(address, |(host, _)| host), TEXT)
}

fn clients(list: &str, user: &str) -> Clients {
    let mut clients = Clients::default();
    for client in list.lines() {
        let name = word(client, "name=");
        // A connection is listed as `default` before its first command.
        if name == LOOKING || name.starts_with("reeve:") || word(client, "cmd=") == "NULL" {
            continue;
        }
        let host = host(client);
        let is_sentinel =
            name.starts_with("sentinel-") && (name.ends_with("-cmd") || name.ends_with("-pubsub"));
        let replicates = word(client, "flags=").contains(['S', 'M']);
        if word(client, "user=") == user && !is_sentinel && !replicates {
            clients.of_old_user.insert(match name {
                "" => host.clone(),
                name => format!("{host} ({})", shortened(name, TEXT)),
            });
        }
        clients.hosts.insert(host);
    }
    clients
}

/// Parses an `ACL LOG` entry if it is a failed login of this user. The time comes from the entry's
/// age, so a wrong clock on the node does not matter.
fn refusal(entry: &Value, user: &str, now: Timestamp) -> Option<RefusedLogin> {
    let value = |name| field(entry, name).and_then(text);
    if value("reason")? != "auth" || value("username")? != user {
        return None;
    }
    let age: f64 = value("age-seconds")?.parse().ok()?;
    let age = TimeDelta::from_std(Duration::try_from_secs_f64(age.max(0.0)).ok()?).ok()?;
    Some(RefusedLogin { host: host(&value("client-info")?), at: now.checked_sub_signed(age)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_applications_keep_a_user() {
        let list = "addr=10.0.0.1:1 name=shop flags=N cmd=get user=default\n\
            addr=[fd00::2]:1 name= flags=P cmd=subscribe user=default\n\
            addr=10.0.0.3:1 name= flags=N cmd=get user=other\n\
            addr=10.0.0.4:1 name= flags=S cmd=replconf user=default\n\
            addr=10.0.0.5:1 name=sentinel-1234-cmd flags=N cmd=ping user=default\n\
            addr=10.0.0.6:1 name=reeve-look flags=N cmd=info user=default\n\
            addr=10.0.0.7:1 name= flags=N cmd=NULL user=default\n";
        let Clients { hosts, of_old_user } = clients(list, "default");
        assert_eq!(Vec::from_iter(of_old_user), ["10.0.0.1 (shop)", "[fd00::2]"]);
        assert_eq!(hosts.len(), 5);
    }
}
