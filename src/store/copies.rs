//! How copies of a source stand, and their comparisons.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use uuid::Uuid;

use super::columns::{parse_json, to_json, uuids};
use super::{Store, StoreError, leases, marks};
use crate::domain::model::source::{CopyState, CopyStatus, Differences};
use crate::domain::model::{LeaseToken, TopologyId};
use crate::domain::observed::Mark;

#[derive(Debug, Clone)]
pub struct Comparison {
    pub id: Uuid,
    pub topology_id: TopologyId,
    pub topology: String,
    pub asked_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
    pub differences: Option<Differences>,
    pub error: Option<String>,
}

impl Store {
    /// A status that nobody has written lately is told as interrupted.
    pub async fn copies(
        &self,
        topologies: &[TopologyId],
    ) -> Result<BTreeMap<TopologyId, CopyStatus>, StoreError> {
        let rows = sqlx::query!(
            "SELECT topology_id, status, written_at, written_at < now() - interval '30 seconds' AS \"is_old!\"
             FROM copies WHERE topology_id = ANY($1)",
            &uuids(topologies)
        );
        let mut all = BTreeMap::new();
        for row in rows.fetch_all(&self.pool).await? {
            let mut status: CopyStatus = parse_json("copies", "status", row.status)?;
            if row.is_old {
                (status.state, status.since, status.lag_seconds) =
                    (CopyState::Interrupted, row.written_at, None);
                status.error = Some("no instance of Reeve is at work on it".to_owned());
            }
            all.insert(TopologyId(row.topology_id), status);
        }
        Ok(all)
    }

    pub async fn write_copy(
        &self,
        lease: LeaseToken,
        status: &CopyStatus,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        sqlx::query!(
            "INSERT INTO copies (topology_id, status) VALUES ($1, $2)
             ON CONFLICT (topology_id) DO UPDATE SET status = $2, written_at = now()",
            lease.topology.0,
            to_json(status)?
        )
        .execute(&mut *tx)
        .await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }

    /// From here on nothing is copied any more. `fenced_source` gets its marks in the same transaction.
    pub async fn end_copy(
        &self,
        lease: LeaseToken,
        set: &[Mark],
        cleared: &[Mark],
        fenced_source: Option<&(TopologyId, Vec<Mark>)>,
    ) -> Result<(), StoreError> {
        let (mut tx, id) = (self.pool.begin().await?, lease.topology);
        marks::set(&mut tx, id, None, set).await?;
        marks::clear(&mut tx, id, cleared).await?;
        if let Some((source, fence)) = fenced_source {
            marks::set(&mut tx, *source, None, fence).await?;
        }
        sqlx::query!("DELETE FROM copies WHERE topology_id = $1", id.0).execute(&mut *tx).await?;
        sqlx::query!(
            "UPDATE comparisons SET finished_at = now(), error = 'the copy has ended'
             WHERE topology_id = $1 AND finished_at IS NULL",
            id.0
        )
        .execute(&mut *tx)
        .await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }

    /// `false` if the topology is no copy. Of those that have ended, the newest twenty stay.
    pub async fn add_comparison(&self, id: Uuid, topology: TopologyId) -> Result<bool, StoreError> {
        let added = sqlx::query!(
            "WITH old AS (DELETE FROM comparisons WHERE id IN (
                 SELECT id FROM comparisons WHERE topology_id = $2 AND finished_at IS NOT NULL ORDER BY id DESC OFFSET 20))
             INSERT INTO comparisons (id, topology_id) SELECT $1, topology_id FROM copies WHERE topology_id = $2 FOR SHARE
             ON CONFLICT (id) DO UPDATE SET id = $1",
            id,
            topology.0
        );
        Ok(added.execute(&self.pool).await?.rows_affected() > 0)
    }

    pub async fn comparison(&self, id: Uuid) -> Result<Option<Comparison>, StoreError> {
        let row = sqlx::query!(
            "SELECT c.topology_id, t.name, c.asked_at, c.finished_at, c.differences, c.error
             FROM comparisons c JOIN topologies t ON t.id = c.topology_id WHERE c.id = $1",
            id
        );
        let Some(row) = row.fetch_optional(&self.pool).await? else { return Ok(None) };
        Ok(Some(Comparison {
            id,
            topology_id: TopologyId(row.topology_id),
            topology: row.name,
            asked_at: row.asked_at,
            finished_at: row.finished_at,
            differences: row
                .differences
                .map(|json| parse_json("comparisons", "differences", json))
                .transpose()?,
            error: row.error,
        }))
    }

    pub async fn running_comparisons(&self, topology: TopologyId) -> Result<Vec<Uuid>, StoreError> {
        let ids = sqlx::query_scalar!(
            "SELECT id FROM comparisons WHERE topology_id = $1 AND finished_at IS NULL",
            topology.0
        );
        Ok(ids.fetch_all(&self.pool).await?)
    }

    pub async fn finish_comparisons(
        &self,
        ids: &[Uuid],
        outcome: Result<Differences, String>,
    ) -> Result<(), StoreError> {
        let differences = outcome.as_ref().ok().map(to_json).transpose()?;
        sqlx::query!(
            "UPDATE comparisons SET finished_at = now(), differences = $2, error = $3 WHERE id = ANY($1) AND finished_at IS NULL",
            ids,
            differences,
            outcome.err()
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }
}
