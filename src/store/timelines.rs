//! The timelines of archived replication streams.

use std::collections::BTreeMap;

use super::columns::{parse_json, to_json, uuids};
use super::{Store, StoreError};
use crate::domain::backups::recovery::Archive;
use crate::domain::model::timeline::Timeline;
use crate::domain::model::{LeaseToken, TimelineId, TopologyId};

impl Store {
    /// One statement, since each shard does this once a second. It locks no lease, so a late write is told by its session.
    pub async fn save_timeline(
        &self,
        lease: LeaseToken,
        timeline: &Timeline,
    ) -> Result<(), StoreError> {
        let saved = sqlx::query!(
            "INSERT INTO timelines (id, topology_id, repository, timeline)
             SELECT $1, topology_id, $3, $4 FROM leases WHERE topology_id = $2 AND token = $5 AND expires_at > clock_timestamp()
             ON CONFLICT (id) DO UPDATE SET timeline = $4 WHERE timelines.timeline -> 'session' <= $4 -> 'session'",
            timeline.id.0,
            lease.topology.0,
            timeline.storage.repository,
            to_json(timeline)?,
            lease.token
        );
        if saved.execute(&self.pool).await?.rows_affected() == 1 {
            Ok(())
        } else {
            Err(StoreError::LeaseLost)
        }
    }

    /// Stores one that was found in a repository, unless it is known.
    pub async fn add_timeline(&self, timeline: &Timeline) -> Result<bool, StoreError> {
        let added = sqlx::query!(
            "INSERT INTO timelines (id, topology_id, repository, timeline) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
            timeline.id.0,
            timeline.topology.0,
            timeline.storage.repository,
            to_json(timeline)?
        );
        Ok(added.execute(&self.pool).await?.rows_affected() == 1)
    }

    pub async fn delete_timeline(&self, id: TimelineId) -> Result<(), StoreError> {
        sqlx::query!("DELETE FROM timelines WHERE id = $1", id.0).execute(&self.pool).await?;
        Ok(())
    }

    /// The archives of those topologies that have one. See [`Self::backups_of`] for `newest`.
    pub async fn archives(
        &self,
        topologies: &[TopologyId],
        newest: Option<i64>,
    ) -> Result<BTreeMap<TopologyId, Archive>, StoreError> {
        let mut all: BTreeMap<TopologyId, Archive> = BTreeMap::new();
        for backup in self.backups_of(topologies, newest).await? {
            if let Some(topology) = backup.topology() {
                all.entry(topology).or_default().backups.push(backup);
            }
        }
        if all.is_empty() && newest.is_some() {
            return Ok(all);
        }
        let rows = sqlx::query_scalar!(
            "SELECT timeline FROM timelines WHERE topology_id = ANY($1) ORDER BY id",
            &uuids(topologies)
        );
        for row in rows.fetch_all(&self.pool).await? {
            let timeline: Timeline = parse_json("timelines", "timeline", row)?;
            all.entry(timeline.topology).or_default().timelines.push(timeline);
        }
        Ok(all)
    }

    pub async fn archive(&self, topology: TopologyId) -> Result<Archive, StoreError> {
        Ok(self.archives(&[topology], None).await?.remove(&topology).unwrap_or_default())
    }
}
