//! Compares the ACL users in a topology's spec with those on one node. Neither passwords nor their
//! hashes are kept.

use std::collections::BTreeMap;

use super::user_rights::{CommandCategories, UserRights};
use crate::model::acl::rules::AclRule;
use crate::model::acl::user::AclUser;

/// What a node reports about its users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SeenUsers {
    /// Not readable: Reeve's login lacks this permission, such as `acl|cat`.
    Hidden(String),
    Shown(ShownUsers),
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ShownUsers {
    /// The wanted users, except those whose credential cannot be opened.
    pub wanted: BTreeMap<AclUser, JudgedUser>,
    /// Users that Reeve gave the node and that still exist, by name. Excludes those that Reeve or
    /// replicas now log in as.
    pub given: BTreeMap<String, Connections>,
    /// Whether the node keeps its users in a file of their own (`aclfile`).
    pub own_file: bool,
}

/// How many clients are connected as a user; `None` if not requested or not reported.
pub type Connections = Option<u32>;

/// A wanted user, compared with the one on the node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct JudgedUser {
    pub name: String,
    /// The change needed to match the spec.
    pub change: UserChange,
    /// The parts of the rules that the server does not know and would reject.
    pub unknown: Vec<String>,
    pub connections: Connections,
}

/// How a node's user differs from what is wanted, in words.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct UserChange {
    /// A summary of the user's permissions, if the user has yet to be created.
    pub new: Option<String>,
    pub gains: Vec<String>,
    pub loses: Vec<String>,
}

/// A user as a node has it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UserState {
    pub enabled: bool,
    /// Whether it accepts the credential's password.
    pub accepted: bool,
    /// Whether it accepts a password that no credential of the topology has, or any password at
    /// all.
    pub others: bool,
    /// Its rules; `None` if they cannot be read, or if selectors grant it more.
    pub rules: Option<Vec<AclRule>>,
}

const TO_LOG_IN: &str = "to log in";

impl UserChange {
    /// Whether the node has the user, but switched off.
    #[must_use]
    pub fn switches_on(&self) -> bool {
        self.gains.iter().any(|gain| gain == TO_LOG_IN)
    }

    /// Whether the node's user lacks something of the spec that the user with the change `other` has.
    #[must_use]
    pub fn gains_more_than(&self, other: &Self) -> bool {
        self.new.is_some() || self.gains.iter().any(|gain| !other.gains.contains(gain))
    }

    /// Whether the node's user has something beyond the spec that the user with the change `other` lacks.
    #[must_use]
    pub fn loses_more_than(&self, other: &Self) -> bool {
        self.loses.iter().any(|loss| !other.loses.contains(loss))
    }

    /// The change that turns the node's user into the wanted one.
    #[must_use]
    pub fn between(now: Option<&UserState>, wanted: &[AclRule], known: &CommandCategories) -> Self {
        let wanted = UserRights::of(wanted, known);
        let Some(now) = now else {
            return Self { new: Some(wanted.summary()), ..Self::default() };
        };
        let mut change = Self::default();
        match &now.rules {
            Some(rules) => {
                let present = UserRights::of(rules, known);
                change.gains = wanted.beyond(&present, known);
                change.loses = present.beyond(&wanted, known);
            }
            None => change.loses.push("what its other rules allow".to_owned()),
        }
        let gains = [(TO_LOG_IN, !now.enabled), ("the credential's password", !now.accepted)];
        change.gains.extend(gains.iter().filter(|(_, is)| *is).map(|(what, _)| (*what).to_owned()));
        if now.others {
            change.loses.push("every other password".to_owned());
        }
        change
    }

    #[must_use]
    pub fn is_none(&self) -> bool {
        *self == Self::default()
    }
}

impl ShownUsers {
    /// Records that a user now matches the spec. Two credentials may name the same user, and then
    /// have the same rules.
    pub fn give(&mut self, user: &AclUser) {
        let Some(name) = self.wanted.get(user).map(|judged| judged.name.clone()) else { return };
        for (other, judged) in &mut self.wanted {
            if judged.name == name && other.rules == user.rules {
                judged.change = UserChange::default();
            }
        }
    }

    /// Whether one of these users has this name.
    #[must_use]
    pub fn is_wanted(&self, name: &str, wanted: &[AclUser]) -> bool {
        wanted.iter().any(|user| self.wanted.get(user).is_some_and(|judged| judged.name == name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state(rules: &str) -> UserState {
        let rules = AclRule::parse_all(rules).ok();
        UserState { enabled: true, accepted: true, others: false, rules }
    }

    fn change(now: Option<UserState>) -> UserChange {
        let categories = [("read".to_owned(), ["get".to_owned(), "keys".to_owned()].into())];
        let wanted = AclRule::parse_all("~a +@read").unwrap();
        UserChange::between(now.as_ref(), &wanted, &CommandCategories(categories.into()))
    }

    #[test]
    fn each_way_in_which_a_user_differs_is_told() {
        assert!(change(Some(state("~a +get +keys"))).is_none());
        assert_eq!(change(Some(state("~a +get"))).gains, ["KEYS"]);
        assert_eq!(change(Some(state("~a +@read +set"))).loses, ["SET"]);
        let off = change(Some(UserState { enabled: false, ..state("~a +@read") }));
        assert_eq!((off.gains, off.loses), (vec!["to log in".to_owned()], vec![]));
        let other = UserState { accepted: false, others: true, ..state("~a +@read") };
        let other = change(Some(other));
        assert_eq!((other.gains.len(), other.loses.len()), (1, 1));
        assert_eq!(change(Some(UserState { rules: None, ..state("") })).loses.len(), 1);
        assert!(change(None).new.unwrap().starts_with("2 commands, the keys a"));
    }

    #[test]
    fn two_credentials_may_be_of_one_user() {
        let user = |credential: &str, rules: &str| AclUser {
            credential: credential.to_owned(),
            rules: rules.to_owned(),
        };
        let judged = |name: &str| JudgedUser {
            name: name.to_owned(),
            change: change(None),
            ..Default::default()
        };
        let all = [("old", "+get", "app"), ("new", "+get", "app"), ("ops", "+get", "ops")];
        let wanted = all.map(|(credential, rules, name)| (user(credential, rules), judged(name)));
        let mut seen = ShownUsers { wanted: wanted.into(), ..ShownUsers::default() };
        seen.give(&user("old", "+get"));
        let left = seen.wanted.iter().filter(|(_, judged)| !judged.change.is_none());
        assert_eq!(left.map(|(user, _)| user.credential.as_str()).collect::<Vec<_>>(), ["ops"]);
        assert!(seen.is_wanted("app", &[user("new", "+get")]));
        assert!(!seen.is_wanted("app", &[user("ops", "+get")]));
    }
}
