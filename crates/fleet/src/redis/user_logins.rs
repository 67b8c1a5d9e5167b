//! Reads the login details of ACL users that the topology does not name, and which users are in use. Only a few
//! details are read at a time, since `ACL GETUSER` blocks the server.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use redis::Value;

use super::client_list::client_field;
use super::connection::Connection;
use super::errors::{NoAnswer, is_forbidden};
use super::passwords::command_rules;
use super::passwords::lacks;
use super::questions::{Answers, Question};
use super::users::{AT_ONCE, digest, texts, words};
use super::value::{field, text};
use crate::Target;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::access::rights::{ALL_KEYS, may_send};
use reeve_domain::observed::access::user_logins::{SentLogin, UserLogin};

/// Maximum number of users compared, and of passwords and patterns per user.
const USERS: usize = 25;
const OF_A_USER: usize = 100;
/// Minimum interval between reads of a user. It is well below the time a difference must last
/// before it is reported.
const READ_EVERY: Duration = Duration::from_secs(3);
/// Older results are discarded.
const KEPT_FOR: Duration = Duration::from_secs(15);

/// Refreshes the least recently read users, and returns all known ones. With `is_rare`, it refreshes all
/// that are due, since the next looks will read none.
pub(super) async fn read(
    connection: &Connection,
    target: &Target,
    all: &BTreeSet<String>,
    is_rare: bool,
    within: Duration,
) -> Result<BTreeMap<String, UserLogin>, NoAnswer> {
    // Other findings cover the users that the topology names.
    let named = target.replication.iter().chain(target.users.values()).map(|login| login.user());
    let own = target.login.as_ref().map_or("default", |login| login.user());
    let named: BTreeSet<&str> = named.chain([own]).collect();
    let others = all.iter().filter(|name| !named.contains(name.as_str()));
    let mut due: Vec<&String> = others.take(USERS).collect();
    {
        let mut known = connection.users.lock();
        known.logins.retain(|name, (at, _)| due.contains(&name) && at.elapsed() < KEPT_FOR);
        let read_at = |name: &&String| known.logins.get(*name).map(|(at, _)| *at);
        due.retain(|name| read_at(name).is_none_or(|at| at.elapsed() >= READ_EVERY));
        due.sort_by_key(read_at);
        let at_most = if is_rare { USERS } else { AT_ONCE };
        due.truncate(if known.getuser_refused { 0 } else { at_most });
    }
    let mut answers = Vec::new();
    for some in due.chunks(AT_ONCE) {
        let mut batch = redis::pipe();
        some.iter().for_each(|name| _ = batch.cmd("ACL").arg("GETUSER").arg(name));
        answers.extend(connection.ask(&batch, within).await?);
    }
    let mut known = connection.users.lock();
    for (name, answer) in due.into_iter().zip(answers) {
        known.getuser_refused |= is_forbidden(&answer);
        known.logins.extend(login(&answer).map(|login| (name.clone(), (Instant::now(), login))));
    }
    Ok(known.logins.iter().map(|(name, (_, login))| (name.clone(), login.clone())).collect())
}

/// The users of the topology's credentials, as far as the look has asked for them.
pub(super) fn of_credentials(answers: &Answers, target: &Target) -> BTreeMap<String, UserLogin> {
    let names =
        target.login.iter().chain(&target.replication).filter_map(|login| login.username.clone());
    let read = |name: String| Some((name.clone(), login(answers.0.get(&Question::User(name))?)?));
    names.filter_map(read).collect()
}

/// The users that applications are logged in as. Reeve's own user works on all nodes, so a node with no other is not
/// asked.
pub(super) async fn in_use(
    connection: &Connection,
    target: &Target,
    all: &BTreeSet<String>,
    within: Duration,
) -> Result<BTreeSet<String>, NoAnswer> {
    let own = target.login.as_ref().map_or("default", |login| login.user());
    if all.iter().all(|name| name == own) {
        return Ok(BTreeSet::new());
    }
    let mut batch = redis::pipe();
    batch.cmd("CLIENT").arg("LIST");
    let answers = connection.ask(&batch, within).await?;
    let clients = answers.first().and_then(text).unwrap_or_default();
    let users = clients.lines().filter_map(user_of_application);
    Ok(users.filter(|name| *name != own && all.contains(*name)).map(str::to_owned).collect())
}

/// The user in a line of `CLIENT LIST`, unless the client is a replica or a Sentinel, or has not logged in yet. Such a
/// client is listed as `default` until its first command.
fn user_of_application(line: &str) -> Option<&str> {
    let is_replica = client_field(line, "flags=")?.contains('S');
    let is_sentinel = client_field(line, "name=").is_some_and(|name| name.starts_with("sentinel-"));
    let user = client_field(line, "user=")?;
    let is_new = user == "default" && client_field(line, "cmd=") == Some("NULL");
    (!is_replica && !is_sentinel && !is_new).then_some(user)
}

/// Hashes a password's digest again with a random key, since the digest itself would allow offline
/// guessing.
fn fingerprint(digest: &str) -> u64 {
    static KEY: LazyLock<RandomState> = LazyLock::new(RandomState::new);
    KEY.hash_one(digest)
}

/// The login that these values of `masteruser` and `masterauth` make up.
pub(super) fn sent(user: Option<String>, password: Option<String>) -> Option<SentLogin> {
    // A password that is no UTF-8 has lost bytes in being read, and cannot be compared.
    let password =
        password.filter(|text| !text.is_empty() && !text.contains(char::REPLACEMENT_CHARACTER))?;
    let user = user.filter(|name| !name.is_empty());
    Some(SentLogin { user, password: fingerprint(&digest(&Credential::new(None, password))) })
}

/// Some write commands or key patterns may be enough, so only a user without any counts as lacking them.
fn lacks_to_import(user: &Value) -> Vec<&'static str> {
    let Some(rules) = command_rules(user) else { return vec![] };
    let may = |command, categories| may_send(&rules, command, categories);
    let writes = [
        ("set", "@write @string @slow"),
        ("hset", "@write @hash @fast"),
        ("hmset", "@write @hash @fast"),
    ];
    let needs = [
        ("+cluster|syncslots", may("cluster|syncslots", "@admin @slow @dangerous")),
        ("+select", may("select", "@fast @connection")),
        ("+@write", writes.iter().any(|(command, categories)| may(command, categories))),
        (ALL_KEYS, field(user, "keys").is_none_or(|keys| !words(keys).is_empty())),
    ];
    needs.into_iter().filter(|(_, has)| !has).map(|(rule, _)| rule).collect()
}

/// A user as `ACL GETUSER` describes it.
pub(super) fn login(answer: &Value) -> Option<UserLogin> {
    let flags = texts(field(answer, "flags")?);
    let has = |flag: &str| flags.iter().any(|one| one == flag);
    let passwords = texts(field(answer, "passwords")?);
    // Servers before 7.0 list patterns without the `~` prefix.
    let pattern = |word: &String| shortened(word.strip_prefix('~').unwrap_or(word), 200);
    Some(UserLogin {
        is_enabled: has("on"),
        takes_any_password: has("nopass"),
        passwords: passwords.iter().take(OF_A_USER).map(|hash| fingerprint(hash)).collect(),
        keys: words(field(answer, "keys")?).iter().take(OF_A_USER).map(pattern).collect(),
        lacks_to_replicate: lacks(answer, true),
        lacks_to_import: lacks_to_import(answer),
    })
}
