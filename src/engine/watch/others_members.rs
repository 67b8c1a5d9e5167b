//! Addresses that have come to lead to a member of another topology. Such a node counts as silent, so that no plan
//! empties it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;
use crate::domain::observed::moved_names::{OthersMember, is_same_process, unfamiliar_nodes};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::sighting::OF_ANOTHER_TOPOLOGY;
use crate::engine::look::silence_alias;
use crate::engine::shared::Engine;
use crate::store::StoreError;

/// A missed look or a restart must not make a known stranger familiar, so it is remembered this long.
const REMEMBERED_FOR: Duration = Duration::from_secs(60);

/// The strangers by address, each with the time at which the database last confirmed its owner.
#[derive(Debug, Default)]
pub struct OthersMembers(BTreeMap<Address, (OthersMember, Instant)>);

impl OthersMembers {
    pub async fn silence(
        &mut self,
        engine: &Engine,
        own: TopologyId,
        before: &Observation,
        seen: &mut Observation,
    ) -> Result<(), StoreError> {
        self.0.retain(|_, (_, confirmed)| engine.clock.since(*confirmed) < REMEMBERED_FOR);
        let mut nodes: BTreeSet<Address> = self.0.keys().cloned().collect();
        nodes.extend(unfamiliar_nodes(before, seen));
        for node in nodes {
            let report =
                seen.report(&node).filter(|report| !is_same_process(&node, report, before));
            let Some(report) = report else { continue };
            if let Some(topology) = engine.store.other_owner_of(&report.run_id, own).await? {
                // Only the log names it, since those who may read this topology may not know of others.
                if self
                    .0
                    .insert(node.clone(), (OthersMember::new(report), engine.clock.instant()))
                    .is_none()
                {
                    tracing::warn!(%node, other = %topology, "the address leads to a member of another topology");
                }
            }
            if self.0.get(&node).is_some_and(|(member, _)| member.gave(report)) {
                silence_alias(node, OF_ANOTHER_TOPOLOGY, Some(before), seen, engine.clock.now());
            }
        }
        Ok(())
    }
}
