//! The data that token scopes are checked against: existing topologies, and the topologies that
//! nodes and names previously belonged to.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};

use super::columns::{parse_json, parse_word};
use super::{Store, StoreError};
use crate::domain::model::access::{Covered, KnownTopology, Scope};
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::{Address, Labels};

/// The topology that a free node belonged to last.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FormerTopology {
    pub id: TopologyId,
    /// Its labels when it was deleted; `None` while it exists.
    pub last_labels: Option<Labels>,
}

impl Store {
    pub async fn known_topologies(&self) -> Result<Vec<KnownTopology>, StoreError> {
        let rows = sqlx::query!("SELECT id, name, labels FROM topologies ORDER BY name");
        let known = |id, name, labels| {
            let labels = parse_json("topologies", "labels", labels)?;
            Ok(KnownTopology { id: TopologyId(id), name, labels })
        };
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| known(row.id, row.name, row.labels)).collect()
    }

    /// The topologies that a scope currently covers.
    pub async fn covered(
        &self,
        scope: &Scope,
        token_created_at: DateTime<Utc>,
    ) -> Result<Covered, StoreError> {
        // Read the event id first, so that a topology created in between is not missed.
        let newest_event = self.last_event_id().await?;
        let known = self.known_topologies().await?;
        let is_free = |name: &&String| !known.iter().any(|t| t.name == **name);
        let free: Vec<String> = scope.names.iter().filter(is_free).cloned().collect();
        let former =
            if free.is_empty() { BTreeMap::new() } else { self.last_with_names(&free).await? };
        let covered = known.into_iter().filter(|t| scope.covers(&t.name, &t.labels));
        let topologies = covered.map(|t| (t.name, t.id)).collect();
        Ok(Covered { scope: scope.clone(), topologies, former, token_created_at, newest_event })
    }

    /// The topologies that had these names last, each with the time of its last event.
    async fn last_with_names(
        &self,
        names: &[String],
    ) -> Result<BTreeMap<TopologyId, DateTime<Utc>>, StoreError> {
        let rows = sqlx::query!(
            "SELECT last.topology_id AS \"id!\", last.at AS \"at!\" FROM unnest($1::text[]) AS wanted(name)
             CROSS JOIN LATERAL (SELECT e.topology_id, e.at FROM events e WHERE e.topology = wanted.name
                                 ORDER BY e.id DESC LIMIT 1) AS last
             WHERE last.topology_id IS NOT NULL",
            names
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        Ok(rows.map(|row| (TopologyId(row.id), row.at)).collect())
    }

    /// The topologies that these nodes belonged to last, as far as that is known.
    pub async fn former_topologies(
        &self,
        nodes: &[Address],
    ) -> Result<Vec<(Address, FormerTopology)>, StoreError> {
        let nodes: Vec<String> = nodes.iter().map(ToString::to_string).collect();
        let rows = sqlx::query!(
            "SELECT n.address, f.topology_id, CASE WHEN t.id IS NULL THEN f.labels END AS labels
             FROM nodes n JOIN former_topologies f ON f.node_id = n.id
             LEFT JOIN topologies t ON t.id = f.topology_id WHERE n.address = ANY($1)",
            &nodes
        );
        let mut former = Vec::new();
        for row in rows.fetch_all(&self.pool).await? {
            let labels = row.labels.map(|labels| parse_json("former_topologies", "labels", labels));
            let topology = FormerTopology {
                id: TopologyId(row.topology_id),
                last_labels: labels.transpose()?,
            };
            former.push((parse_word("nodes", "address", row.address)?, topology));
        }
        Ok(former)
    }
}
