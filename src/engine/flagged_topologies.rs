//! Topologies with a fault that only their clients show. Discovery detects it, and the topology's keeper reports it as a
//! finding.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use crate::domain::model::id::TopologyId;

#[derive(Debug, Default)]
pub struct FlaggedTopologies(Mutex<BTreeSet<TopologyId>>);

impl FlaggedTopologies {
    /// Sets the topologies for which any instance has lately seen the fault.
    pub fn replace(&self, topologies: BTreeSet<TopologyId>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = topologies;
    }

    #[must_use]
    pub fn has(&self, topology: TopologyId) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).contains(&topology)
    }
}
