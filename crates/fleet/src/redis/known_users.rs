//! What one connection has learned of a node's ACL users.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use redis::Value;

use reeve_domain::observed::access::rights::SentinelsLack;
use reeve_domain::observed::access::user_logins::UserLogin;
use reeve_domain::observed::access::user_rights::CommandCategories;

#[derive(Default)]
pub(super) struct KnownUsers(Mutex<Known>);

#[derive(Default)]
pub(super) struct Known {
    /// ACL categories do not change while the server runs.
    pub categories: Option<Arc<CommandCategories>>,
    /// The last answer about each user, by its name.
    pub users: BTreeMap<String, Value>,
    /// Round-robin counter that picks the user to read at each look.
    turn: usize,
    /// The right that the login lacks, and when that was found out.
    pub missing_right: Option<(Instant, String)>,
    /// The login details of users that the topology does not name, and when they were read.
    pub logins: BTreeMap<String, (Instant, UserLogin)>,
    /// Whether `ACL GETUSER` was denied while reading `logins`, which are then not read again.
    pub getuser_refused: bool,
    /// The permissions that the Sentinels' user lacks, when they were read, and whether reading
    /// them was denied.
    pub sentinels_lack: Option<SentinelsLack>,
    pub sentinels_read_at: Option<Instant>,
    pub sentinels_hidden: bool,
}

impl KnownUsers {
    pub fn lock(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Has all users read again, since some may have changed.
    pub fn forget(&self) {
        let mut known = self.lock();
        known.users.clear();
        known.logins.clear();
        (known.missing_right, known.sentinels_read_at) = (None, None);
    }

    /// The users to read now: all if `anew`, otherwise the next in turn and any not read yet.
    pub fn due(&self, names: &BTreeSet<&str>, anew: bool) -> Vec<String> {
        let mut known = self.lock();
        known.users.retain(|name, _| names.contains(name.as_str()));
        known.turn = known.turn.wrapping_add(1);
        let turn = known.turn % names.len().max(1);
        let is_due =
            |(i, name): &(usize, &&str)| anew || *i == turn || !known.users.contains_key(**name);
        names.iter().enumerate().filter(is_due).map(|(_, name)| (*name).to_owned()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_rest_each_user_is_read_in_turn() {
        let (known, names) = (KnownUsers::default(), BTreeSet::from(["a", "b", "c"]));
        assert_eq!(known.due(&names, false).len(), 3, "nobody is known yet");
        for name in &names {
            known.lock().users.insert((*name).to_owned(), Value::Nil);
        }
        let mut read: Vec<String> = (0..3).flat_map(|_| known.due(&names, false)).collect();
        read.sort();
        assert_eq!(read, ["a", "b", "c"]);
        assert_eq!(known.due(&names, true).len(), 3);
        assert_eq!(known.due(&BTreeSet::new(), false), Vec::<String>::new());
        assert!(known.lock().users.is_empty());
    }
}
