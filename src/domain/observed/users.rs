//! The ACL users that a topology's spec names, held against those that one node has. Nothing of their passwords, nor of
//! the hashes of those, is kept.

use std::collections::BTreeMap;

use super::user_rights::{CommandCategories, UserRights};
use crate::domain::model::acl::rules::AclRule;
use crate::domain::model::acl::user::AclUser;

/// What a node tells of its users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SeenUsers {
    /// Nothing: Reeve's login lacks this right there, such as `acl|cat`.
    Hidden(String),
    Shown(ShownUsers),
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ShownUsers {
    /// Those that are wanted. One is missing whose credential cannot be opened.
    pub wanted: BTreeMap<AclUser, JudgedUser>,
    /// Users that Reeve gave the node before and that are still there, by name. Those that Reeve or replicas log in
    /// as by now are left out.
    pub given: BTreeMap<String, Connections>,
    /// Whether the node keeps its users in a file of their own (`aclfile`).
    pub own_file: bool,
}

/// How many clients are connected as a user; nothing where nobody asked, or the node does not say.
pub type Connections = Option<u32>;

/// A user that is wanted, held against the one that the node has.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct JudgedUser {
    pub name: String,
    /// What it takes to have the user there as it is wanted.
    pub change: UserChange,
    /// What the rules name and the server does not know, so that it would refuse them.
    pub unknown: Vec<String>,
    pub connections: Connections,
}

/// How a node's user differs from what is wanted, in words.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct UserChange {
    /// What it may do once it is there, where the node has no such user yet.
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
    /// Whether it accepts others that no credential of the topology has, or any.
    pub others: bool,
    /// Its rules; nothing where these cannot be read, or it may do more in other ways (selectors).
    pub rules: Option<Vec<AclRule>>,
}

impl UserChange {
    /// What it takes to have a user as it is wanted, from the one that the node has.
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
        let gains = [("to log in", !now.enabled), ("the credential's password", !now.accepted)];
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
    /// Takes a user for given as it is wanted. Two credentials may be of one user, and have the same rules then.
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
