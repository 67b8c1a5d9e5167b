//! What was last seen of topologies, whichever instance keeps them.

use std::collections::BTreeMap;
use std::time::Duration;

use super::shared::Engine;
use crate::domain::model::id::TopologyId;
use crate::domain::model::secret_key::SecretAccess;
use crate::domain::observed::observation::Observation;
use crate::store::StoreError;

/// A keeper stores what it sees several times a minute.
const OUTDATED_AFTER: Duration = Duration::from_mins(1);

impl Engine {
    /// The topologies whose last observation is stale, as when PostgreSQL serves reads but fails
    /// writes.
    pub async fn outdated(
        &self,
        seen: &BTreeMap<TopologyId, Observation>,
    ) -> Result<Vec<TopologyId>, StoreError> {
        let limit = self.clock.now() - OUTDATED_AFTER;
        let is_old =
            |seen: &Observation| seen.reports().all(|(_, report)| report.observed_at < limit);
        let old: Vec<TopologyId> =
            seen.iter().filter(|(_, seen)| is_old(seen)).map(|(id, _)| *id).collect();
        if old.is_empty() {
            return Ok(old);
        }
        // Their keeper's clock may differ from ours, so the database's clock decides.
        self.store.not_observed_for(&old, OUTDATED_AFTER).await
    }

    /// Like [`Self::last_seen_of_each`], for one topology. Empty if it was never observed.
    pub async fn last_seen_of(&self, id: TopologyId) -> Result<Observation, StoreError> {
        Ok(self.last_seen_of_each(&[id]).await?.remove(&id).unwrap_or_default())
    }

    /// The latest observation of each topology, by this process or else by another. Topologies that
    /// were never observed are omitted.
    pub async fn last_seen_of_each(
        &self,
        ids: &[TopologyId],
    ) -> Result<BTreeMap<TopologyId, Observation>, StoreError> {
        // Under a lease that has run out, another instance may have seen something since.
        let lasts = |id| self.leases.get(id).is_some_and(|lease| lease.lasts(Duration::ZERO));
        let mine = ids.iter().copied().filter(|id| lasts(*id));
        let mine = mine.filter_map(|id| Some((id, (*self.last_seen(id)?).clone())));
        let mut seen: BTreeMap<TopologyId, Observation> = mine.collect();
        let mut others: Vec<TopologyId> =
            ids.iter().copied().filter(|id| !seen.contains_key(id)).collect();
        if others.is_empty() {
            return Ok(seen);
        }
        // If no instance can decrypt a topology's credentials, its stored observation is stale.
        if self.secret_access() == SecretAccess::Shut {
            let shut = self.store.topologies_with_secrets().await?;
            others.retain(|id| !shut.contains(id));
        }
        seen.extend(self.store.newest_observations(&others).await?);
        Ok(seen)
    }
}
