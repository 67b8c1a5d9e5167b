//! What an application needs of an ACL user that Reeve does not manage. Servers do not replicate users, so a change at
//! the primary alone shows only after a failover.

use std::collections::BTreeSet;

use super::login_refusal::LoginRefusal;

/// How a user logs in, and to which keys it has access. Its commands are left out: servers describe the same ones in
/// different words.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct UserLogin {
    pub is_enabled: bool,
    pub takes_any_password: bool,
    /// A number for each password: comparable across nodes, but meaningless outside this process.
    pub passwords: BTreeSet<u64>,
    /// Patterns of keys, without their `~`.
    pub keys: BTreeSet<String>,
    /// The ACL rules that it lacks for a replica to work with it, such as `on` or `+psync`.
    pub lacks_to_replicate: Vec<&'static str>,
    /// The ACL rules without which Valkey cannot migrate slots to this node as this user.
    pub lacks_to_import: Vec<&'static str>,
}

/// What a node sends when it connects to a primary: `masteruser` and `masterauth`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SentLogin {
    pub user: Option<String>,
    /// Comparable with [`UserLogin::passwords`].
    pub password: u64,
}

impl UserLogin {
    /// Why clients that work with the `other` one would not work with this one, in a few words.
    #[must_use]
    pub fn lacks(&self, other: &Self) -> Option<&'static str> {
        let has_passwords = !other.takes_any_password && other.passwords.is_subset(&self.passwords);
        if !other.is_enabled {
            None
        } else if !self.is_enabled {
            Some("is off")
        } else if !self.takes_any_password && !has_passwords {
            Some("has other passwords")
        } else if !other.keys.iter().all(|pattern| self.covers(pattern)) {
            Some("has other key patterns")
        } else {
            None
        }
    }

    /// Why no replica could work as this user, which is called `name`.
    #[must_use]
    pub fn refusal_of_replicas(&self, name: &str) -> Option<LoginRefusal> {
        let rules = &self.lacks_to_replicate;
        (!rules.is_empty()).then(|| LoginRefusal::Lacks(name.to_owned(), rules.clone()))
    }

    /// A read-only or write-only pattern (`%R~cart:*`) is covered by the same read-write pattern.
    fn covers(&self, pattern: &str) -> bool {
        let for_both = pattern.strip_prefix("%R~").or(pattern.strip_prefix("%W~"));
        ["*", pattern, for_both.unwrap_or(pattern)].iter().any(|one| self.keys.contains(*one))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn login(passwords: &[u64], keys: &[&str]) -> UserLogin {
        UserLogin {
            is_enabled: true,
            takes_any_password: passwords.is_empty(),
            passwords: passwords.iter().copied().collect(),
            keys: keys.iter().map(|&pattern| pattern.to_owned()).collect(),
            lacks_to_replicate: vec![],
            lacks_to_import: vec![],
        }
    }

    #[test]
    fn a_user_may_allow_more_than_the_other_and_not_less() {
        let primary = login(&[1], &["cart:*"]);
        for more in [login(&[1, 2], &["cart:*", "user:*"]), login(&[], &["*"])] {
            assert_eq!(more.lacks(&primary), None);
            assert_eq!(primary.lacks(&more), Some("has other passwords"));
        }
        assert_eq!(login(&[1], &["user:*"]).lacks(&primary), Some("has other key patterns"));
        assert_eq!(primary.lacks(&login(&[1], &["%R~cart:*"])), None);
        let off = UserLogin { is_enabled: false, ..primary.clone() };
        assert_eq!((off.lacks(&primary), primary.lacks(&off)), (Some("is off"), None));
    }
}
