//! How a node was when its pool gave it out.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::model::Address;
use crate::model::settings::is_secret;
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::{Observation, Report, Sighting};

/// These show the node's role, which is restored by commands.
const OF_ROLE: [&str; 2] = ["replicaof", "slaveof"];

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Baseline {
    /// All settings, except secrets that are set.
    pub settings: BTreeMap<String, String>,
    pub users: BTreeSet<String>,
    /// Whether `default` needed no password.
    pub is_open: bool,
}

impl Baseline {
    /// From the answers to `CONFIG GET *` and `ACL LIST`.
    #[must_use]
    pub fn of(mut settings: BTreeMap<String, String>, users: &[String]) -> Self {
        // A replication login that is there stays whole: no tenant's takes its place.
        let has_login = settings.get("masterauth").is_some_and(|password| !password.is_empty());
        settings.retain(|name, value| {
            let is_of_login = has_login && ["masteruser", "primaryuser"].contains(&&**name);
            (value.is_empty() || !is_secret(name)) && !is_of_login && !OF_ROLE.contains(&&**name)
        });
        let is_open = |line: &String| {
            let has = |flag| line.split(' ').any(|word| word == flag);
            line.starts_with("user default ") && has("on") && has("nopass")
        };
        let names = users.iter().filter_map(|line| line.split(' ').nth(1));
        Self {
            settings,
            users: names.map(str::to_owned).collect(),
            is_open: users.iter().any(is_open),
        }
    }

    /// Why a neighbour could get at a tenant's data on this node. Open nodes are closed with a password for `default`.
    #[must_use]
    pub fn why_unsafe(&self, pool_has_login: bool) -> Option<&'static str> {
        match (pool_has_login, self.is_open) {
            (true, true) => {
                Some("its user `default` needs no password: give it one, or switch it off")
            }
            (false, true) if self.users.len() > 1 => Some(
                "it has no password, and other users than `default`, which anybody may have made",
            ),
            (false, false) => Some("it needs a password, and the pool names no credentials"),
            _ => None,
        }
    }

    /// A user that the pool does not know may be a former tenant's, and would reach the keys of the next.
    #[must_use]
    pub fn unknown_user(&self, known: &[String]) -> Option<String> {
        let user = self.users.iter().find(|user| *user != "default" && !known.contains(user))?;
        Some(format!("it has the user `{user}`: delete that, or name it in the pool's `users`"))
    }

    /// Why the node may not start again once its config file is rewritten.
    #[must_use]
    pub fn rewrite_risk(&self, node: &Address, report: Report) -> Option<String> {
        let (settings, user_names) = (self.settings.clone(), Some(self.users.clone()));
        let sighting = Sighting::Seen(Box::new(Report { settings, user_names, ..report }));
        let mut seen = Observation::default();
        seen.nodes.insert(node.clone(), sighting);
        rewrite_risk(node, &seen)
    }

    /// The settings that have to be set to be like this again.
    #[must_use]
    pub fn differences<'a>(&'a self, now: &BTreeMap<String, String>) -> Vec<(&'a str, &'a str)> {
        let differs =
            |(name, value): &(&String, &String)| now.get(*name).is_some_and(|it| it != *value);
        self.settings.iter().filter(differs).map(|(name, value)| (&**name, &**value)).collect()
    }
}
