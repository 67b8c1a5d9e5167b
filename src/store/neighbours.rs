//! The servers that run on one host, and so may name the same data files.

use super::{Store, StoreError};
use crate::domain::model::{Address, TopologyId};
use crate::domain::observed::Observation;

impl Store {
    /// What was last observed of the topologies that have a node on this node's host.
    pub async fn observation_of_neighbours(
        &self,
        node: &Address,
    ) -> Result<Observation, StoreError> {
        let topologies = sqlx::query_scalar!(
            "SELECT DISTINCT tn.topology_id FROM topology_nodes tn JOIN nodes n ON n.id = tn.node_id
             WHERE regexp_replace(n.address, ':[0-9]+$', '') = regexp_replace($1, ':[0-9]+$', '')",
            node.to_string()
        );
        let mut neighbours = Observation::default();
        for topology in topologies.fetch_all(&self.pool).await? {
            if let Some((_, seen)) = self.observation(TopologyId(topology), None).await? {
                neighbours.nodes.extend(seen.nodes);
            }
        }
        Ok(neighbours)
    }
}
