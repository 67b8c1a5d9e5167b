//! Which other keys a restore of some keys has to build, since commands such as `RENAME` carry data between them.

use std::collections::{HashMap, HashSet};

use reeve_domain::model::key_pattern::KeyPatterns;

use crate::{DataError, Result};

/// About 200 MB of memory.
const MOST_KEYS: usize = 1_000_000;

/// Which keys have been in one command.
#[derive(Default)]
pub(super) struct Relations(HashMap<Vec<u8>, HashSet<Vec<u8>>>);

impl Relations {
    pub fn note(&mut self, keys: &[&[u8]]) -> Result<()> {
        for pair in keys.windows(2) {
            for (one, other) in [(pair[0], pair[1]), (pair[1], pair[0])] {
                self.0.entry(one.to_vec()).or_default().insert(other.to_vec());
            }
        }
        if self.0.len() > MOST_KEYS {
            let why = "commands have moved data between over a million keys since the backup: restore all keys into another topology instead";
            return Err(DataError::Unsupported(why.to_owned()));
        }
        Ok(())
    }

    /// The keys that are connected with any that match.
    pub fn of(mut self, patterns: &KeyPatterns) -> HashSet<Vec<u8>> {
        let mut left: Vec<Vec<u8>> =
            self.0.keys().filter(|key| patterns.matches(key)).cloned().collect();
        let mut related = HashSet::new();
        while let Some(key) = left.pop() {
            left.extend(self.0.remove(&key).unwrap_or_default());
            related.insert(key);
        }
        related
    }
}
