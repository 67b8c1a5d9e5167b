//! The nodes whose config files may be rewritten without asking again.

use std::collections::BTreeMap;

use sqlx::{Postgres, Transaction};

use super::{Store, StoreError};
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;
use crate::domain::observed::marks::RewriteClearance;

pub async fn set(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    clearances: &BTreeMap<Address, RewriteClearance>,
) -> Result<(), StoreError> {
    for (node, clearance) in clearances {
        let lines: Option<Vec<String>> = clearance.lines.clone().map(Vec::from_iter);
        sqlx::query!(
            "INSERT INTO rewrite_clearances (topology_id, node, run_id, lines) VALUES ($1, $2, $3, $4)
             ON CONFLICT (topology_id, node) DO UPDATE SET run_id = $3, lines = $4",
            topology.0,
            node.to_string(),
            clearance.run_id,
            lines.as_deref()
        )
        .execute(&mut **tx)
        .await?;
    }
    Ok(())
}

impl Store {
    pub async fn rewrite_clearances(
        &self,
        topology: TopologyId,
    ) -> Result<BTreeMap<Address, RewriteClearance>, StoreError> {
        let rows = sqlx::query!(
            "SELECT node, run_id, lines FROM rewrite_clearances WHERE topology_id = $1",
            topology.0
        )
        .fetch_all(&self.pool)
        .await?;
        let clearances = rows.into_iter().filter_map(|row| {
            let lines = row.lines.map(FromIterator::from_iter);
            Some((row.node.parse().ok()?, RewriteClearance { run_id: row.run_id, lines }))
        });
        Ok(clearances.collect())
    }
}
