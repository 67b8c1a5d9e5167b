//! Compares a topology's ACL users with those on a node, and builds the command that sets them.
//!
//! `ACL GETUSER` blocks a server for about a millisecond. So a look normally reads one user, and
//! all of them only when users are about to change.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use redis::{Pipeline, Value};
use sha2::{Digest, Sha256};

use super::client_list::client_field;
use super::connection::Connection;
use super::errors::NoAnswer;
use super::value::{field, items, text};
use crate::{AskedUsers, Target};
use reeve_domain::model::acl::rules::AclRule;
use reeve_domain::model::acl::user::AclUser;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::hex::hex;
use reeve_domain::observed::access::user_rights::CommandCategories;
use reeve_domain::observed::access::users::{
    JudgedUser, SeenUsers, ShownUsers, UserChange, UserState,
};

/// Users read per batch, which blocks the node for about as many milliseconds.
pub(super) const AT_ONCE: usize = 5;
/// Back-off after a denied command, to avoid filling the ACL log.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(10);

/// The number of round trips to allow for reading users.
pub(super) fn round_trips(target: &Target, asked: &AskedUsers) -> u32 {
    let users = target.users.len() + asked.given.len();
    // The ACL categories, the client list, and the batches of users.
    2 + u32::try_from(users.div_ceil(AT_ONCE)).unwrap_or(u32::MAX)
}

/// Why the users could not be read.
enum Unseen {
    Lost(NoAnswer),
    /// The login lacks this right.
    Hidden(&'static str),
}

impl From<NoAnswer> for Unseen {
    fn from(lost: NoAnswer) -> Self {
        Self::Lost(lost)
    }
}

/// Reads the users that are asked for.
pub(super) async fn read(
    connection: &Connection,
    target: &Target,
    asked: &AskedUsers,
    within: Duration,
) -> Result<SeenUsers, NoAnswer> {
    let missing_right = connection.users.lock().missing_right.clone();
    if let Some((since, right)) = missing_right
        && !asked.anew
        && since.elapsed() < ASK_AGAIN_AFTER
    {
        return Ok(SeenUsers::Hidden(right));
    }
    match ask(connection, target, asked, within).await {
        Ok(shown) => {
            connection.users.lock().missing_right = None;
            Ok(SeenUsers::Shown(shown))
        }
        Err(Unseen::Hidden(right)) => {
            connection.users.lock().missing_right = Some((Instant::now(), right.to_owned()));
            Ok(SeenUsers::Hidden(right.to_owned()))
        }
        Err(Unseen::Lost(lost)) => Err(lost),
    }
}

async fn ask(
    connection: &Connection,
    target: &Target,
    asked: &AskedUsers,
    within: Duration,
) -> Result<ShownUsers, Unseen> {
    let wanted = target.users.values().map(|credential| credential.user());
    let names: BTreeSet<&str> = wanted.chain(asked.given.iter().map(String::as_str)).collect();
    let categories = categories(connection, within).await?;
    let due = connection.users.due(&names, asked.anew);
    for names in due.chunks(AT_ONCE) {
        let mut batch = redis::pipe();
        names.iter().for_each(|name| _ = batch.cmd("ACL").arg("GETUSER").arg(name));
        let answers = connection.ask(&batch, within).await?;
        for (name, answer) in names.iter().zip(answers) {
            let answer = permitted(answer, "acl|getuser")?;
            connection.users.lock().users.insert(name.clone(), answer);
        }
    }
    let mut more = redis::pipe();
    more.cmd("CONFIG").arg("GET").arg("aclfile");
    if asked.anew {
        more.cmd("CLIENT").arg("LIST");
    }
    let more = connection.ask(&more, within).await?;
    let file = more.first().and_then(|file| field(file, "aclfile")).and_then(text);
    let clients = more.get(1).and_then(text);
    let connections = |name: &str| clients.as_deref().map(|clients| connected(clients, name));
    let known = connection.users.lock();
    let judged = |(user, credential): (&AclUser, &Arc<Credential>)| {
        let name = credential.user();
        let answer = known.users.get(name).unwrap_or(&Value::Nil);
        let rules = user.read_rules();
        let judged = JudgedUser {
            name: name.to_owned(),
            change: UserChange::between(
                state(answer, target, credential).as_ref(),
                &rules,
                &categories,
            ),
            unknown: rules.iter().filter_map(|rule| categories.unknown(rule)).collect(),
            connections: connections(name),
        };
        (user.clone(), judged)
    };
    let is_there =
        |name: &&String| known.users.get(*name).is_some_and(|user| !matches!(user, Value::Nil));
    // A user that has moved from the spec's `users` to its `credentials` must not be taken away.
    let is_login = |name: &&String| {
        [&target.login, &target.replication]
            .into_iter()
            .flatten()
            .any(|login| login.user() == *name)
    };
    Ok(ShownUsers {
        wanted: target.users.iter().map(judged).collect(),
        given: asked
            .given
            .iter()
            .filter(|name| is_there(name) && !is_login(name))
            .map(|name| (name.clone(), connections(name)))
            .collect(),
        own_file: file.is_some_and(|file| !file.is_empty()),
    })
}

/// The commands in each ACL category. Cached, since they do not change while the server runs.
async fn categories(
    connection: &Connection,
    within: Duration,
) -> Result<Arc<CommandCategories>, Unseen> {
    if let Some(known) = connection.users.lock().categories.clone() {
        return Ok(known);
    }
    let mut batch = redis::pipe();
    batch.cmd("ACL").arg("CAT");
    let answer = connection.ask(&batch, within).await?.into_iter().next();
    let names = texts(&permitted(answer.unwrap_or(Value::Nil), "acl|cat")?);
    let mut batch = redis::pipe();
    names.iter().for_each(|name| _ = batch.cmd("ACL").arg("CAT").arg(name));
    let commands = connection.ask(&batch, within).await?;
    let commands =
        names.into_iter().zip(commands.iter().map(|all| texts(all).into_iter().collect()));
    let categories = CommandCategories(commands.collect());
    // An empty answer would make all rules equal.
    if categories.0.values().all(BTreeSet::is_empty) {
        return Err(Unseen::Hidden("acl|cat"));
    }
    let categories = Arc::new(categories);
    connection.users.lock().categories = Some(categories.clone());
    Ok(categories)
}

/// Fails on an error reply, which means that the command is denied or unknown.
fn permitted(answer: Value, right: &'static str) -> Result<Value, Unseen> {
    match answer {
        Value::ServerError(_) => Err(Unseen::Hidden(right)),
        answer => Ok(answer),
    }
}

/// Parses an `ACL GETUSER` reply; `None` if the user does not exist.
fn state(answer: &Value, target: &Target, credential: &Credential) -> Option<UserState> {
    if matches!(answer, Value::Nil) {
        return None;
    }
    let list = |name| field(answer, name).map(texts).unwrap_or_default();
    let flags = list("flags");
    let has = |flag: &str| flags.iter().any(|one| one == flag);
    let (ours, passwords) = (digests(target, credential.user()), list("passwords"));
    Some(UserState {
        enabled: has("on"),
        accepted: has("nopass") || passwords.contains(&digest(credential)),
        others: has("nopass") || passwords.iter().any(|one| !ours.contains(one)),
        rules: rules(answer),
    })
}

/// A user's rules; `None` if any cannot be parsed.
fn rules(answer: &Value) -> Option<Vec<AclRule>> {
    // Valkey 9.1 can restrict a user to some databases.
    let databases = field(answer, "databases").and_then(text);
    if has_further_rights(answer) || databases.is_some_and(|databases| databases != "alldbs") {
        return None;
    }
    let mut rules = words(field(answer, "commands")?);
    // Servers before 7.0 list patterns without the `~` or `&` prefix.
    for (name, sign) in [("keys", '~'), ("channels", '&')] {
        let Some(patterns) = field(answer, name) else { continue };
        let is_listed = matches!(patterns, Value::Array(_));
        let signed = |pattern: String| if is_listed { format!("{sign}{pattern}") } else { pattern };
        rules.extend(words(patterns).into_iter().map(signed));
    }
    rules.iter().map(|rule| AclRule::parse(rule).ok()).collect()
}

/// The words of a string, or the strings of an array.
pub(super) fn words(value: &Value) -> Vec<String> {
    match text(value) {
        Some(text) => text.split_whitespace().map(str::to_owned).collect(),
        None => texts(value),
    }
}

pub(super) fn texts(value: &Value) -> Vec<String> {
    items(value).filter_map(text).map(|text| text.into_owned()).collect()
}

/// How many clients are connected as a user, by `CLIENT LIST`.
fn connected(clients: &str, name: &str) -> u32 {
    let is_it = |line: &&str| client_field(line, "user=") == Some(name);
    u32::try_from(clients.lines().filter(is_it).count()).unwrap_or(u32::MAX)
}

/// The hashes of all passwords that the topology has for a user.
fn digests(target: &Target, name: &str) -> BTreeSet<String> {
    let all = target.users.values().filter(|credential| credential.user() == name);
    all.map(|credential| digest(credential)).collect()
}

pub(super) fn digest(credential: &Credential) -> String {
    hex(&Sha256::digest(credential.reveal()))
}

/// Adds the `ACL SETUSER` that atomically brings a user to its wanted state.
pub(super) fn give(batch: &mut Pipeline, user: &AclUser, name: &str, target: &Target) {
    // The default channel permissions differ between servers, hence `resetchannels`.
    let command =
        batch.cmd("ACL").arg("SETUSER").arg(name).arg("reset").arg("resetchannels").arg("on");
    for digest in digests(target, name) {
        command.arg(format!("#{digest}"));
    }
    user.rules.split_whitespace().for_each(|rule| _ = command.arg(rule));
}

/// Whether a user has selectors, or the roles of Valkey 9.2, which may allow more than its own rules.
pub(super) fn has_further_rights(user: &Value) -> bool {
    ["selectors", "roles"]
        .iter()
        .filter_map(|name| field(user, name))
        .any(|all| items(all).next().is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn credential() -> Arc<Credential> {
        Arc::new(Credential::new(Some("app".to_owned()), "app-word".to_owned()))
    }

    fn target() -> Target {
        let user = AclUser { credential: "app".to_owned(), rules: "+get".to_owned() };
        Target {
            address: "127.0.0.1:7001".parse().unwrap(),
            login: None,
            replication: None,
            users: Arc::new([(user, credential())].into()),
            tls: None,
            fence: None,
        }
    }

    #[test]
    fn an_odd_answer_is_never_taken_for_the_user_that_is_wanted() {
        let word = |text: &str| Value::BulkString(text.into());
        let list = |texts: &[&str]| Value::Array(texts.iter().map(|text| word(text)).collect());
        let selectors = vec![word("commands"), word("+get"), word("selectors"), list(&["x"])];
        for odd in [
            Value::Int(7),
            Value::Okay,
            word("+get"),
            Value::Array(vec![]),
            list(&["flags"]),
            list(&["flags", "on", "passwords", "x", "keys", "y"]),
            list(&["commands", "+get off"]),
            Value::Array(selectors),
        ] {
            let now = state(&odd, &target(), &credential());
            let wanted = AclRule::parse_all("+get").unwrap();
            let known = CommandCategories::default();
            assert!(!UserChange::between(now.as_ref(), &wanted, &known).is_none(), "{odd:?}");
        }
        assert_eq!(state(&Value::Nil, &target(), &credential()), None);
    }

    #[test]
    fn a_user_is_made_by_one_command_that_has_no_password() {
        let target = target();
        let mut batch = redis::pipe();
        let user = target.users.keys().next().unwrap().clone();
        give(&mut batch, &user, "app", &target);
        let packed = String::from_utf8(batch.get_packed_pipeline()).unwrap();
        assert_eq!(packed.matches("SETUSER").count(), 1);
        assert!(packed.contains(&format!("#{}", digest(&credential()))));
        assert!(!packed.contains("app-word") && packed.contains("resetchannels"));
    }

    #[test]
    fn clients_are_counted_by_their_user() {
        let clients =
            "id=1 name= user=app cmd=get\nid=2 user=application cmd=get\nid=3 user=app\nx";
        assert_eq!((connected(clients, "app"), connected(clients, "nobody")), (2, 0));
    }
}
