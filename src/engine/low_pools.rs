//! The pools that run low, each by the topology whose keeper reports that as a finding.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

#[derive(Debug, Default)]
pub struct LowPools(Mutex<BTreeMap<String, usize>>);

impl LowPools {
    /// Sets the numbers of free nodes, by the names of the topologies.
    pub fn replace(&self, free: BTreeMap<String, usize>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = free;
    }

    #[must_use]
    pub fn free_nodes(&self, topology: &str) -> Option<usize> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(topology).copied()
    }
}
