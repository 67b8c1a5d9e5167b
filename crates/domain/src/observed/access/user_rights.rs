//! The effective permissions of an ACL user on one node: commands, keys and channels.
//!
//! Each server version normalizes rules differently, so their text cannot be compared. The commands
//! of each category are read from the node itself.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::acl::rules::{AclRule, Commands, EVERYTHING, KeyAccess};
use crate::model::text::list;

/// A server's commands by category (`ACL CAT`), including subcommands such as `config|get`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CommandCategories(pub BTreeMap<String, BTreeSet<String>>);

/// What a user may do.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct UserRights {
    /// Whether commands are allowed that the server does not have yet.
    future_commands: bool,
    commands: BTreeSet<String>,
    keys: BTreeMap<String, KeyAccess>,
    channels: BTreeSet<String>,
}

impl CommandCategories {
    fn all(&self) -> impl Iterator<Item = &String> {
        self.0.values().flatten()
    }

    fn has(&self, command: &str) -> bool {
        self.0.values().any(|commands| commands.contains(command))
    }

    /// A command with all its subcommands.
    fn with_subcommands<'a>(&'a self, command: &'a str) -> impl Iterator<Item = String> + 'a {
        let parts = self.all().filter(move |one| is_subcommand(one, command));
        parts.cloned().chain([command.to_owned()])
    }

    /// Whether the server lists subcommands (7.0 and later). Older ones accept any word after `|`.
    fn has_subcommands(&self) -> bool {
        self.all().any(|command| command.contains('|'))
    }

    /// Describes commands by name or, if there are many, by the categories that they fully cover.
    fn in_words(&self, commands: &BTreeSet<&String>) -> String {
        const FEW: usize = 8;
        let names: Vec<String> =
            commands.iter().map(|name| name.replace('|', " ").to_uppercase()).collect();
        let is_among = |all: &BTreeSet<String>| all.iter().all(|one| commands.contains(one));
        let whole = self.0.iter().filter(|(_, all)| !all.is_empty() && is_among(all));
        let whole: Vec<String> = whole.map(|(name, _)| format!("@{name}")).collect();
        if names.len() <= FEW || whole.is_empty() {
            return list(&names);
        }
        format!("{} commands, among them all of {}", names.len(), list(&whole))
    }

    /// The part of a rule that this server does not know and would reject. Module commands (with a
    /// dot) are exempt, since not all servers list them.
    #[must_use]
    pub fn unknown(&self, rule: &AclRule) -> Option<String> {
        match rule {
            AclRule::Commands { which: Commands::Category(name), .. } => {
                (!self.0.contains_key(name)).then(|| format!("@{name}"))
            }
            AclRule::Commands { which: Commands::Named(name), allowed } => {
                let command = name.split('|').next().unwrap_or_default();
                // Before 7.0 a subcommand can be allowed, but not taken away.
                if !allowed && command != name && !self.has_subcommands() {
                    return Some(format!("-{name}"));
                }
                let has_subcommands = self.all().any(|one| is_subcommand(one, command));
                let known = if has_subcommands { self.has(name) } else { self.has(command) };
                (!known && !name.contains('.')).then(|| name.clone())
            }
            AclRule::Keys { pattern, access } => (*access != KeyAccess::ALL
                && !self.has_subcommands())
            .then(|| format!("%R~{pattern} or %W~{pattern}")),
            AclRule::Commands { which: Commands::All, .. } | AclRule::Channels(_) => None,
        }
    }
}

fn is_subcommand(one: &str, command: &str) -> bool {
    one.strip_prefix(command).is_some_and(|rest| rest.starts_with('|'))
}

impl UserRights {
    /// The result of applying these rules in order to a user without permissions.
    #[must_use]
    pub fn of(rules: &[AclRule], known: &CommandCategories) -> Self {
        let mut rights = Self::default();
        for rule in rules {
            match rule {
                AclRule::Commands { allowed, which } => rights.apply(*allowed, which, known),
                AclRule::Keys { pattern, access } => {
                    let none = KeyAccess { read: false, write: false };
                    let now = rights.keys.entry(pattern.clone()).or_insert(none);
                    (now.read, now.write) = (now.read || access.read, now.write || access.write);
                }
                AclRule::Channels(pattern) => {
                    rights.channels.insert(pattern.clone());
                }
            }
        }
        // A command implies its subcommands. Servers before 7.0 list individually allowed ones
        // separately.
        let commands = rights.commands.clone();
        rights.commands.retain(|one| {
            let command = one.split('|').next().unwrap_or_default();
            one == command || known.has(one) || !commands.contains(command)
        });
        if rights.channels.contains(EVERYTHING) {
            rights.channels = [EVERYTHING.to_owned()].into();
        }
        if let Some(all) = rights.keys.get(EVERYTHING).copied() {
            rights.keys.retain(|pattern, access| {
                pattern == EVERYTHING || (access.read && !all.read) || (access.write && !all.write)
            });
        }
        rights
    }

    fn apply(&mut self, allowed: bool, which: &Commands, known: &CommandCategories) {
        let named: BTreeSet<String> = match which {
            Commands::All => {
                self.future_commands = allowed;
                self.commands.clear();
                known.all().cloned().collect()
            }
            Commands::Category(name) => {
                let commands = known.0.get(name).into_iter().flatten();
                commands.flat_map(|command| known.with_subcommands(command)).collect()
            }
            Commands::Named(name) => known.with_subcommands(name).collect(),
        };
        if allowed {
            self.commands.extend(named);
        } else {
            let is_named = |one: &String| {
                named.contains(one) || named.contains(one.split('|').next().unwrap_or_default())
            };
            self.commands.retain(|one| !is_named(one));
        }
    }

    /// Describes the permissions that `self` has and `other` lacks; empty if there are none.
    #[must_use]
    pub fn beyond(&self, other: &Self, known: &CommandCategories) -> Vec<String> {
        let commands: BTreeSet<&String> = self.commands.difference(&other.commands).collect();
        let future = self.future_commands && !other.future_commands;
        let mut beyond = Vec::new();
        if !commands.is_empty() {
            beyond.push(known.in_words(&commands));
        }
        if future {
            beyond.push("commands of later versions and of modules".to_owned());
        }
        for (what, lacking) in [
            ("to read the keys", self.keys_beyond(other, |access| access.read)),
            ("to write the keys", self.keys_beyond(other, |access| access.write)),
            ("the channels", self.channels_beyond(other)),
        ] {
            if !lacking.is_empty() {
                beyond.push(format!("{what} {}", list(&lacking)));
            }
        }
        beyond
    }

    fn keys_beyond(&self, other: &Self, may: fn(&KeyAccess) -> bool) -> Vec<String> {
        let has = |pattern: &str| other.keys.get(pattern).is_some_and(may);
        let lacks = |pattern: &&String| !has(pattern) && !has(EVERYTHING);
        let mine = self.keys.iter().filter(|(_, access)| may(access)).map(|(pattern, _)| pattern);
        mine.filter(lacks).cloned().collect()
    }

    fn channels_beyond(&self, other: &Self) -> Vec<String> {
        let all = other.channels.contains(EVERYTHING);
        self.channels.difference(&other.channels).filter(|_| !all).cloned().collect()
    }

    /// A short description of the permissions, for a new user.
    #[must_use]
    pub fn summary(&self) -> String {
        let keys: Vec<&String> = self.keys.keys().collect();
        let channels: Vec<&String> = self.channels.iter().collect();
        let of = |what: &str, patterns: &[&String]| match patterns {
            [] => format!("no {what}"),
            some => format!("the {what} {}", list(some)),
        };
        let (keys, channels) = (of("keys", &keys), of("channels", &channels));
        format!("{} commands, {keys} and {channels}", self.commands.len())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A server with a few commands. One before 7.0 does not tell the parts of commands.
    fn server(has_subcommands: bool) -> CommandCategories {
        let categories = [
            ("read", "get keys"),
            ("write", "set migrate"),
            ("dangerous", "keys migrate config|get config|set"),
            ("slow", "keys config config|get config|set config|help"),
            ("fast", "get set ping"),
        ];
        let old = |command: &str| command.split('|').next().unwrap_or_default().to_owned();
        let read = |commands: &str| {
            let commands = commands
                .split(' ')
                .map(|one| if has_subcommands { one.to_owned() } else { old(one) });
            commands.collect()
        };
        let categories = categories.map(|(name, commands)| (name.to_owned(), read(commands)));
        CommandCategories(categories.into())
    }

    fn rights(rules: &str) -> UserRights {
        UserRights::of(&AclRule::parse_all(rules).unwrap(), &server(true))
    }

    #[test]
    fn rules_that_mean_the_same_are_equal() {
        for (one, other) in [
            ("+get +set", "+@fast -ping"),
            ("+@read -@dangerous", "+get"),
            ("+config", "+config|get +config|set +config|help +config"),
            ("+@all -@all +get", "+get"),
            ("~a ~b ~*", "~*"),
            ("%R~a %W~a", "~a"),
            ("~* +get", "allkeys +get"),
            ("&a &*", "allchannels"),
            ("+get -get", ""),
            ("-@dangerous +keys", "+keys"),
        ] {
            assert_eq!(rights(one), rights(other), "{one} and {other}");
        }
        assert_ne!(rights("+@all -keys"), rights("+@fast +@slow +@write -keys"), "later commands");
        assert_ne!(rights("+config"), rights("+config -config|set"));
        assert_ne!(rights("%R~*"), rights("~*"));
    }

    #[test]
    fn old_servers_know_parts_only_where_they_are_allowed_alone() {
        let old = server(false);
        let rights = |rules| UserRights::of(&AclRule::parse_all(rules).unwrap(), &old);
        assert_eq!(rights("+config +config|get"), rights("+config"));
        assert_ne!(rights("+config|get"), rights("+config"));
        assert_eq!(rights("+config|get -config"), rights(""));
        let unknown = |rule| old.unknown(&AclRule::parse(rule).unwrap());
        assert_eq!(unknown("+config|rewrite"), None);
        assert_eq!(unknown("-config|rewrite"), Some("-config|rewrite".to_owned()));
        assert!(unknown("%R~a").is_some() && unknown("~a").is_none());
    }

    #[test]
    fn what_a_server_does_not_know_is_named() {
        let unknown = |rule| server(true).unknown(&AclRule::parse(rule).unwrap());
        assert_eq!(unknown("+@json"), Some("@json".to_owned()));
        assert_eq!(unknown("-hotkeys"), Some("hotkeys".to_owned()));
        assert_eq!(unknown("+config|rewrite"), Some("config|rewrite".to_owned()));
        for known in ["+json.get", "+get", "+config|get", "+get|first", "+@all", "~a", "%R~a", "&a"]
        {
            assert_eq!(unknown(known), None, "{known}");
        }
    }

    #[test]
    fn what_is_lost_is_told_in_words() {
        let lost = |now, wanted| rights(now).beyond(&rights(wanted), &server(true)).join("; ");
        assert_eq!(lost("+get +config|get ~a &x", "+get ~a &x"), "CONFIG GET");
        assert_eq!(lost("~a ~b", "~b"), "to read the keys a; to write the keys a");
        assert_eq!(lost("~a", "%R~*"), "to write the keys a");
        assert_eq!(lost("&*", "&a"), "the channels *");
        assert_eq!(lost("~a &b", "~* &*"), "");
        assert!(lost("+@all", "+@fast +@slow +@write").contains("later versions"));
    }

    proptest! {
        /// Who loses nothing and gains nothing has the same rights.
        #[test]
        fn no_difference_goes_unnoticed(
            one in prop::collection::vec(rule(), 0..6),
            other in prop::collection::vec(rule(), 0..6),
        ) {
            let known = server(true);
            let (one, other) = (UserRights::of(&one, &known), UserRights::of(&other, &known));
            let differ = !one.beyond(&other, &known).is_empty() || !other.beyond(&one, &known).is_empty();
            // A pattern beside the one for everything may say the same twice.
            prop_assert!(differ || one.commands == other.commands);
            prop_assert!(one != other || !differ);
        }
    }

    fn rule() -> impl Strategy<Value = AclRule> {
        let words = "+get -get +@read -@read +@slow -@dangerous +config -config|set +config|get +@all -@all ~a ~* %R~a %W~* &a &*";
        let words: Vec<&str> = words.split(' ').collect();
        prop::sample::select(words).prop_map(|rule| AclRule::parse(rule).unwrap())
    }
}
