//! What surveys found in slots a moment ago, so that the plan that moves them need not look at the
//! same keys once more.
//!
//! The cache is per process and short-lived. On a miss, the slot's keys are measured again.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::domain::execution::key_survey::SlotsWithoutBigKeys;
use crate::domain::model::node::ClusterNodeId;

/// Short enough that few keys grow big in the meantime.
const KEPT_FOR: Duration = Duration::from_secs(30);

#[derive(Default)]
pub struct SurveyedSlots {
    by_node: Mutex<HashMap<ClusterNodeId, (Instant, Arc<SlotsWithoutBigKeys>)>>,
}

impl SurveyedSlots {
    pub fn remember(&self, node: ClusterNodeId, slots: SlotsWithoutBigKeys, now: Instant) {
        let mut by_node = self.by_node.lock().unwrap_or_else(PoisonError::into_inner);
        by_node.retain(|_, (found_at, _)| now - *found_at < KEPT_FOR);
        by_node.insert(node, (now, Arc::new(slots)));
    }

    /// The slots of a node that were found to be without big keys.
    pub fn without_big_keys(&self, node: &ClusterNodeId, now: Instant) -> Arc<SlotsWithoutBigKeys> {
        let by_node = self.by_node.lock().unwrap_or_else(PoisonError::into_inner);
        let found = by_node.get(node).filter(|(found_at, _)| now - *found_at < KEPT_FOR);
        found.map(|(_, slots)| slots.clone()).unwrap_or_default()
    }
}
