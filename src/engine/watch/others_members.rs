//! Addresses that have come to lead to a member of another topology. Such a node counts as silent, so that no plan
//! empties it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use super::look::silence_alias;
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;
use crate::domain::observed::moved_names::{OF_ANOTHER_TOPOLOGY, unfamiliar_nodes};
use crate::domain::observed::observation::Observation;
use crate::store::{Store, StoreError};

/// The database does not show the owner of a process while that owner misses looks.
const REMEMBERED_FOR: Duration = Duration::from_secs(60);
/// Nor does it in the first seconds after a restart, until the owner has stored a look.
const STORED_WITHIN_SECONDS: u64 = 20;

#[derive(Debug, Default)]
pub struct OthersMembers(BTreeMap<Address, Owner>);

#[derive(Debug)]
struct Owner {
    topology: String,
    run_id: String,
    ip: Option<String>,
    confirmed: Instant,
}

impl OthersMembers {
    pub async fn silence(
        &mut self,
        store: &Store,
        own: TopologyId,
        before: &Observation,
        seen: &mut Observation,
    ) -> Result<(), StoreError> {
        self.0.retain(|_, owner| owner.confirmed.elapsed() < REMEMBERED_FOR);
        // A missed look in between must not make a known stranger familiar.
        let mut nodes: BTreeSet<Address> = self.0.keys().cloned().collect();
        nodes.extend(unfamiliar_nodes(before, seen));
        for node in nodes {
            let Some(report) = seen.report(&node) else { continue };
            let ip = report.contact.as_ref().map(|contact| contact.ip.clone());
            if let Some(topology) = store.other_owner_of(&report.run_id, own).await? {
                let (run_id, ip, confirmed) = (report.run_id.clone(), ip.clone(), Instant::now());
                self.0.insert(node.clone(), Owner { topology, run_id, ip, confirmed });
            }
            let is_still_theirs = |owner: &&Owner| {
                let has_restarted = owner.ip == ip && report.uptime_seconds < STORED_WITHIN_SECONDS;
                owner.run_id == report.run_id || has_restarted
            };
            if let Some(owner) = self.0.get(&node).filter(is_still_theirs) {
                let other = format!("{OF_ANOTHER_TOPOLOGY} `{}`", owner.topology);
                silence_alias(node, &other, Some(before), seen);
            }
        }
        Ok(())
    }
}
