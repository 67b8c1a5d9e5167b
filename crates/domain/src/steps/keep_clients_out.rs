//! Takes all keys from a node's ACL users, so that no application sees half a restore or writes into it. A pause would
//! stop Reeve's own writes too. Commands without keys go on working, and with them replication, Sentinels and looks.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::ShownCommand;
use crate::model::Address;
use crate::observed::kept_out::{is_kept_out, unfinished_whole_restore};
use crate::observed::marks::ClientsOutMark;
use crate::observed::{Mark, MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepClientsOut {
    pub node: Address,
}

/// The name of a user in a line of `ACL LIST`, and the rules that give it keys: patterns and selectors.
#[must_use]
pub fn key_rules(line: &str) -> Option<(String, Vec<String>)> {
    let (name, rules) = line.strip_prefix("user ")?.split_once(' ')?;
    let (mut kept, mut is_in_selector) = (Vec::<String>::new(), false);
    for word in rules.split(' ') {
        match kept.last_mut().filter(|_| is_in_selector) {
            Some(selector) => *selector = format!("{selector} {word}"),
            None if word.starts_with(['~', '%', '(']) => kept.push(word.to_owned()),
            None => {}
        }
        // A selector ends with its commands, and a pattern in it may end with a bracket too.
        is_in_selector = (is_in_selector || word.starts_with('('))
            && !(word.ends_with(')') && word.starts_with(['+', '-']));
    }
    Some((name.to_owned(), kept))
}

/// The command that leaves a user with only these rules for keys. `had` are those that it had before the restore.
#[must_use]
pub fn with_key_rules(user: &str, had: &[String], now: &[String]) -> Vec<String> {
    let selectors = had.iter().any(|rule| rule.starts_with('(')).then_some("clearselectors");
    ["ACL", "SETUSER", user, "resetkeys"]
        .into_iter()
        .chain(selectors)
        .map(str::to_owned)
        .chain(now.iter().cloned())
        .collect()
}

/// The ids of the clients in a `CLIENT LIST` that wait for keys.
pub fn blocked_clients(list: &str) -> impl Iterator<Item = &str> {
    list.lines().filter_map(|line| {
        let field = |name: &str| line.split(' ').find_map(|part| part.strip_prefix(name));
        field("id=").filter(|_| {
            field("flags=").is_some_and(|flags| flags.contains('b'))
                && field("cmd=") != Some("wait")
        })
    })
}

impl Action for KeepClientsOut {
    fn title(&self) -> String {
        format!("Keep applications from the keys of {}", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.node, seen)?;
        Ok(if is_kept_out(&self.node, seen) { Readiness::Done } else { Readiness::Ready })
    }

    /// The executor reads the users, and marks what it takes from them.
    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        vec![ShownCommand {
            node: self.node.clone(),
            command: "ACL SETUSER <each user> resetkeys".to_owned(),
        }]
    }

    fn marks_on_success(&self, seen: &Observation) -> Vec<Mark> {
        let mark = |report: &Report| {
            let was_open = report.serves() && unfinished_whole_restore(&self.node, seen).is_some();
            let out = ClientsOutMark { run_id: report.run_id.clone(), was_open };
            Mark { node: self.node.clone(), what: MarkKind::ClientsOut(out) }
        };
        seen.report(&self.node).map(mark).into_iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rules_for_keys_are_found_without_the_passwords() {
        let line = "user app on sanitize-payload #5e88 ~a(b) %R~c:* &* -@all +get (~d) resetchannels -@all +set) (%W~e &* +@all)";
        let (name, rules) = key_rules(line).unwrap();
        assert_eq!(rules, ["~a(b)", "%R~c:*", "(~d) resetchannels -@all +set)", "(%W~e &* +@all)"]);
        assert_eq!(
            with_key_rules(&name, &rules, &[]),
            ["ACL", "SETUSER", "app", "resetkeys", "clearselectors"]
        );
    }
}
