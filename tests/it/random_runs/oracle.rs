//! Knows which keys must still exist. Applications write each key once and delete none, so a key may vanish only
//! with the one node that had it, or because a person gave it up and declined its safety copy.

use std::collections::BTreeSet;

pub type Keys = BTreeSet<String>;

#[derive(Default)]
pub struct Oracle {
    written: usize,
    owed: Keys,
}

impl Oracle {
    pub const PREFIX: &str = "key:";

    pub fn unused_key(&mut self) -> String {
        self.written += 1;
        format!("{}{}", Self::PREFIX, self.written)
    }

    pub fn acknowledged(&mut self, key: String) {
        self.owed.insert(key);
    }

    pub fn given_up(&mut self, keys: &Keys) {
        self.owed.retain(|key| !keys.contains(key));
    }

    /// `existing` are the keys of all nodes and of all safety copies.
    pub fn lost(&self, existing: &Keys) -> Keys {
        &self.owed - existing
    }
}
