//! Which moved keys are safe. The source deletes a key once the target has it, so until the target's replicas have it
//! too, it dies with the target.

use std::collections::BTreeMap;

use super::node_requests::Key;
use crate::model::Address;
use crate::model::plan::PlanError;
use crate::model::slot::key_slot;
use crate::model::text::{count, list};
use crate::observed::{Observation, Replication};

/// Whether so much has been sent that the replicas must acknowledge it during the next batch. Batches are sized for the
/// clients' latency, often a few dozen small keys, and asking after each would cost a third of the speed.
#[must_use]
pub fn is_due(keys: usize, bytes: u64) -> bool {
    keys >= 200 || bytes >= 128 << 10
}

/// Whether a replica has everything that its primary had written when it reported `written`.
#[must_use]
pub fn has_acknowledged(replica: &Replication, written: &Replication) -> bool {
    replica.replid == written.replid && replica.offset >= written.offset
}

/// The keys of a plan that were sent to a target and not acknowledged by its replicas, each with the target's run id.
#[derive(Debug, Default)]
pub struct UnacknowledgedKeys(BTreeMap<Key, String>);

impl UnacknowledgedKeys {
    pub fn add(&mut self, keys: Vec<Key>, target_run_id: &str) {
        self.0.extend(keys.into_iter().map(|key| (key, target_run_id.to_owned())));
    }

    /// The keys to look for, by the node that must have them now: their slots have settled, and another process than
    /// their target serves them. Forgets the keys whose target has lived to take their slots.
    pub fn in_doubt(&mut self, seen: &Observation) -> BTreeMap<Address, Vec<Key>> {
        let mut in_doubt: BTreeMap<Address, Vec<Key>> = BTreeMap::new();
        self.0.retain(|key, target_run_id| {
            let Some((owner, run_id)) = settled_owner(key_slot(&key.0), seen) else { return true };
            if run_id != target_run_id {
                in_doubt.entry(owner.clone()).or_default().push(key.clone());
            }
            run_id != target_run_id
        });
        in_doubt
    }

    pub fn forget(&mut self, key: &Key) {
        self.0.remove(key);
    }
}

/// The only node that serves a slot, and its run id, unless the slot is half-way.
fn settled_owner(slot: u16, seen: &Observation) -> Option<(&Address, &String)> {
    let is_open = seen.views().flat_map(|view| &view.open).any(|open| open.slot == slot);
    let mut owners = seen.reports().filter(|(_, report)| {
        report.cluster.as_ref().is_some_and(|view| view.my_slots().contains(slot))
    });
    let (owner, report) = owners.next().filter(|_| !is_open)?;
    (owners.next().is_none() && !report.loading).then_some((owner, &report.run_id))
}

/// The error of a plan whose keys in doubt are missing at the `owner` of their slots.
#[must_use]
pub fn keys_lost(owner: &Address, missing: &[Key]) -> PlanError {
    let names: Vec<String> = missing.iter().map(|key| format!("`{key}`")).collect();
    PlanError {
        code: "keys_lost".to_owned(),
        message: format!(
            "the target of a move failed before its replicas had the last keys, and {owner} lacks {}: {}",
            count(missing.len() as u64, "key"),
            list(&names)
        ),
        node: Some(owner.clone()),
        recovery: "Unless they have expired or were deleted meanwhile, write them again or take them from a backup. Then retry the plan, which moves the rest.".to_owned(),
    }
}
