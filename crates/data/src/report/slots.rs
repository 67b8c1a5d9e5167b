//! An amount for each slot of one shard.

use reeve_domain::model::key_report::SlotShare;
use reeve_domain::model::{SLOTS, key_slot};

/// Empty outside of clusters.
pub(super) struct BySlot(Vec<u64>);

impl BySlot {
    pub fn new(is_cluster: bool) -> Self {
        Self(vec![0; if is_cluster { SLOTS.into() } else { 0 }])
    }

    /// Returns the key's slot.
    pub fn add(&mut self, key: &[u8], amount: u64) -> Option<u16> {
        let slot = (!self.0.is_empty()).then(|| key_slot(key))?;
        self.0[usize::from(slot)] += amount;
        Some(slot)
    }

    pub fn largest(&self) -> Option<SlotShare> {
        let (slot, amount) = (0..SLOTS).zip(&self.0).max_by_key(|(_, amount)| **amount)?;
        let percent = (amount * 100).checked_div(self.0.iter().sum())?;
        Some(SlotShare { slot, percent: percent.try_into().ok()? })
    }
}
