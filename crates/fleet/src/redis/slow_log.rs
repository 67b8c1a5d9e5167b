//! Parses `SLOWLOG GET`: each entry's id, time, duration in microseconds, arguments and client.

use redis::Value;

use super::renamed;
use super::value::{items, text};
use reeve_domain::model::credential::Credential;
use reeve_domain::observed::statistics::SlowCommand;

/// How many entries are fetched. By default the log records every command over 10 ms, and one look
/// per second should still find a one-second command among them.
pub(super) const ENTRIES: usize = 8;
/// Faster commands are ignored.
pub(super) const LONG_MS: u64 = 1_000;

/// Whether the log may have older entries than these.
pub(super) fn may_go_on(answer: &Value) -> bool {
    items(answer).count() >= ENTRIES
}

/// Commands get their usual names, since those that `login` lists for them are secrets.
pub(super) fn read(answer: &Value, login: Option<&Credential>) -> Vec<SlowCommand> {
    let entry = |entry: &Value| {
        let fields: Vec<&Value> = items(entry).collect();
        let [id, at, microseconds, words, rest @ ..] = fields.as_slice() else { return None };
        let number = |value: &Value| text(value)?.parse::<u64>().ok();
        let name = items(words).next().and_then(text)?;
        let name = renamed::usual_name(&name, login);
        // Reeve freezes a primary in a drill; that is not an application's problem.
        let by_reeve =
            rest.get(1).and_then(|name| text(name)).is_some_and(|n| n.starts_with("reeve:"));
        if by_reeve && name.eq_ignore_ascii_case("debug") {
            return None;
        }
        Some(SlowCommand {
            id: number(id)?,
            at: number(at)?,
            milliseconds: number(microseconds)? / 1_000,
            command: name.chars().take(64).collect::<String>().to_uppercase(),
            client: rest.first().and_then(|client| text(client)).unwrap_or_default().into_owned(),
        })
    };
    let entries = items(answer).filter_map(entry);
    entries.filter(|command| command.milliseconds >= LONG_MS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_commands_are_read_without_their_keys_or_secret_names() {
        let word = |text: &str| Value::BulkString(text.into());
        let entry = |microseconds| {
            let words = Value::Array(vec![word("keys"), word("secret*")]);
            let client = word("127.0.0.1:5000");
            let numbers = [Value::Int(7), Value::Int(1_795_354_858), Value::Int(microseconds)];
            Value::Array([numbers.to_vec(), vec![words, client, word("")]].concat())
        };
        let log = Value::Array(vec![entry(2_500_000), entry(20_000), Value::Nil]);
        let renames = [("flushall".to_owned(), "Keys".to_owned())].into();
        let login = Credential::new(None, "pw".to_owned()).with_commands(renames);
        assert_eq!(read(&log, Some(&login))[0].command, "FLUSHALL");
        let read = read(&log, None);
        assert_eq!(read.len(), 1);
        assert_eq!((read[0].command.as_str(), read[0].milliseconds), ("KEYS", 2_500));
        assert_eq!(read[0].client, "127.0.0.1:5000");
    }
}
