//! Readable errors about nodes, stripped of the secrets that some servers echo.

use std::time::Duration;
use std::{fmt, io};

use redis::{ErrorKind, RedisError, ServerError};

use crate::{FleetError, Target};
use reeve_domain::model::node::Address;
use reeve_domain::model::text::shortened;

/// Maximum length kept of a node's error message. Only some script errors are longer.
const MESSAGE: usize = 500;
const CODE: usize = 40;

/// Why an answer did not come.
pub(super) enum NoAnswer {
    TimedOut(Duration),
    Broken(String),
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TimedOut(within) => write!(f, "no answer within {} ms", within.as_millis()),
            Self::Broken(message) => f.write_str(message),
        }
    }
}

pub(super) fn unreachable(target: &Target, message: impl fmt::Display) -> FleetError {
    let (node, message) = (target.address.clone(), message.to_string());
    FleetError::Unreachable { node, message, timed_out: false }
}

/// The error for a failed connect. A routing failure counts as a time-out, since it says just as
/// little about the node.
pub(super) fn no_connection(node: &Address, error: io::Error) -> FleetError {
    let no_way = [
        io::ErrorKind::HostUnreachable,
        io::ErrorKind::NetworkUnreachable,
        io::ErrorKind::NetworkDown,
        io::ErrorKind::TimedOut,
    ];
    let timed_out = no_way.contains(&error.kind());
    FleetError::Unreachable { node: node.clone(), message: describe_io(error), timed_out }
}

/// The error for a read-only request that got no reply.
pub(super) fn silent(target: &Target, why: &NoAnswer) -> FleetError {
    let (node, message) = (target.address.clone(), why.to_string());
    FleetError::Unreachable { node, message, timed_out: matches!(why, NoAnswer::TimedOut(_)) }
}

pub(super) fn ambiguous(target: &Target, why: &NoAnswer) -> FleetError {
    FleetError::Ambiguous { node: target.address.clone(), message: why.to_string() }
}

pub(super) fn rejected(target: &Target, error: &ServerError) -> FleetError {
    let (code, message) = code_and_message(error, target);
    FleetError::Rejected { node: target.address.clone(), code, message }
}

/// An error's code (its first word) and message, safe to show and store.
pub(super) fn code_and_message(error: &ServerError, target: &Target) -> (String, String) {
    let message = error.details().unwrap_or_else(|| error.code());
    (shortened(error.code(), CODE), without_secrets(message, target))
}

/// Redacts and truncates a message. An "unknown command" error echoes the arguments, which may
/// include passwords, possibly cut short.
pub(super) fn without_secrets(message: &str, target: &Target) -> String {
    let message = message.split(", with args beginning with").next().unwrap_or_default();
    let mut secrets: Vec<&str> = [&target.login, &target.replication]
        .into_iter()
        .flatten()
        .chain(target.users.values())
        .flat_map(|credential| {
            let commands = credential.commands().values().map(String::as_str);
            commands.chain([credential.reveal()]).chain(credential.former().map(|old| old.reveal()))
        })
        .filter(|secret| !secret.is_empty())
        .collect();
    // One secret may be a part of another.
    secrets.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
    let message =
        secrets.into_iter().fold(message.to_owned(), |message, secret| redact(&message, secret));
    shortened(&message, MESSAGE)
}

/// Servers quote the arguments that they echo. A secret such as `password` or `1` also occurs in their own wording, where
/// redacting it would give it away, and hide the words by which Reeve recognises the error.
fn redact(message: &str, secret: &str) -> String {
    const LONGEST_WORD: usize = 12;
    let is_word = secret.len() <= LONGEST_WORD && secret.bytes().all(|b| b.is_ascii_alphabetic());
    if !is_word && secret.len() > 3 {
        return message.replace(secret, "***");
    }
    // An ACL rule has a sign in front of its password.
    let forms = ['\'', '"', '`'].into_iter().flat_map(|quote| ["", ">", "<"].map(|s| (quote, s)));
    forms.fold(message.to_owned(), |message, (quote, sign)| {
        message
            .replace(&format!("{quote}{sign}{secret}{quote}"), &format!("{quote}{sign}***{quote}"))
    })
}

/// What went wrong, in words that a person can use.
pub(super) fn describe(error: &RedisError) -> String {
    if error.is_connection_refusal() {
        "connection refused".to_owned()
    } else if error.is_connection_dropped() {
        "the connection was closed".to_owned()
    } else if error.is_io_error() {
        error.to_string()
    } else if error.kind() == ErrorKind::Parse {
        "it does not speak Redis' protocol".to_owned()
    } else {
        format!("the connection failed: {}", error.category())
    }
}

pub(super) fn describe_io(error: io::Error) -> String {
    describe(&RedisError::from(error))
}

/// Whether an answer says that the login may not use a command, or that the server does not know it.
pub(super) fn is_forbidden(answer: &redis::Value) -> bool {
    matches!(answer, redis::Value::ServerError(error) if ["NOPERM", "ERR"].contains(&error.code()))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use reeve_domain::model::credential::Credential;

    fn target() -> Target {
        let credential =
            |password: &str| Some(Arc::new(Credential::new(None, password.to_owned())));
        Target {
            address: "127.0.0.1:7001".parse().unwrap(),
            login: credential("hunter2"),
            replication: credential("s3cret"),
            users: Arc::default(),
            tls: None,
            fence: None,
        }
    }

    #[test]
    fn a_password_that_is_an_ordinary_word_leaves_the_wording_of_servers_alone() {
        let wording = "AUTH <password> called without any password configured on 127.0.0.1";
        for password in ["password", "config", "a", "1"] {
            let login = Some(Arc::new(Credential::new(None, password.to_owned())));
            let target = Target { login, ..target() };
            assert_eq!(without_secrets(wording, &target), wording);
            let echoed = format!("modifier '>{password}', argument '{password}', `{password}`");
            let shown = without_secrets(&echoed, &target);
            assert_eq!(shown, "modifier '>***', argument '***', `***`");
        }
    }

    #[test]
    fn no_message_shows_a_secret() {
        for message in [
            "unknown command `CONFIG`, with args beginning with: `SET`, `masterauth`, `s3cr",
            "Invalid argument 's3cret' for CONFIG SET 'masterauth', nor 'hunter2'",
        ] {
            let shown = without_secrets(message, &target());
            assert!(!shown.contains("s3cr") && !shown.contains("hunter2"), "{shown}");
        }
        assert_eq!(without_secrets("Unknown node", &target()), "Unknown node");
        let long = without_secrets(&"hunter2 ".repeat(10_000), &target());
        assert!(long.chars().count() == MESSAGE && !long.contains("hunter"), "{long}");
    }
}
