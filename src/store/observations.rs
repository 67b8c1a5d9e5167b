//! Observations of topologies: the newest, and each one of the past week that showed a change.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};

use super::columns::{parse_json, to_interval, to_json, uuids};
use super::observation_format::StoredObservation;
use super::{Store, StoreError, journal, leases, marks, nodes};
use crate::domain::model::event::NewEvent;
use crate::domain::model::id::TopologyId;
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;
use crate::domain::observed::marks::Mark;
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::topology_state::Phase;

/// What a look at a topology showed.
#[derive(Debug, Clone, Copy)]
pub struct ObservationRecord<'a> {
    pub seen: &'a Observation,
    pub phase: Phase,
    pub health: &'a BTreeMap<Address, Health>,
    /// Whether it differs from the previous observation. If so, it is also added to the history.
    pub changed: bool,
    /// The marks that follow from it.
    pub marks: &'a [Mark],
    /// The events that follow from it.
    pub events: &'a [NewEvent],
}

impl Store {
    /// Keeps what a look showed.
    pub async fn record_observation(
        &self,
        lease: LeaseToken,
        looked: &ObservationRecord<'_>,
    ) -> Result<(), StoreError> {
        let (id, ObservationRecord { seen, health, changed, marks, events, .. }) =
            (lease.topology, *looked);
        let seen = StoredObservation::from(seen);
        let observation = to_json(&seen)?;
        let mut tx = self.pool.begin().await?;
        // The topology's row is locked before its nodes', see locks.rs.
        let known = sqlx::query!(
            "UPDATE topologies SET observation = $2, observed_at = clock_timestamp(), phase = $3,
                 phase_since = CASE WHEN phase = $3 THEN phase_since ELSE clock_timestamp() END
             WHERE id = $1",
            id.0,
            observation,
            looked.phase.as_str()
        )
        .execute(&mut *tx)
        .await?;
        if known.rows_affected() == 0 {
            // The topology was deleted during the look.
            return Ok(());
        }
        nodes::record_sightings(&mut tx, &seen.nodes, health).await?;
        if changed {
            sqlx::query!(
                "INSERT INTO observations (topology_id, observation) VALUES ($1, $2)",
                id.0,
                observation
            )
            .execute(&mut *tx)
            .await?;
            // Old observations are for investigating recent events, not an archive. The newest
            // expired one stays, since it shows the state at the start of the week.
            sqlx::query!(
                "DELETE FROM observations WHERE topology_id = $1 AND at < (
                     SELECT max(at) FROM observations
                     WHERE topology_id = $1 AND at < now() - interval '7 days')",
                id.0
            )
            .execute(&mut *tx)
            .await?;
        }
        marks::set(&mut tx, id, None, marks).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        journal::append(&mut tx, Some(id), events).await?;
        Ok(tx.commit().await?)
    }

    /// Shares an observation that shows nothing new. It writes next to no WAL, and a crash of the
    /// database brings back the last recorded one.
    pub async fn refresh_observation(
        &self,
        lease: LeaseToken,
        seen: &Observation,
    ) -> Result<(), StoreError> {
        let seen = StoredObservation::from(seen);
        let mut tx = self.pool.begin().await?;
        // `observed_at` tells everybody that the recorded observation still holds. They doubt that after a minute.
        let refreshed = sqlx::query!(
            "WITH confirmed AS (
                 UPDATE topologies SET observed_at = clock_timestamp()
                 WHERE id = $1 AND observed_at < clock_timestamp() - interval '25 seconds' RETURNING observed_at)
             INSERT INTO latest_observations (topology_id, follows, at, observation)
             SELECT t.id, coalesce((SELECT observed_at FROM confirmed), t.observed_at, '-infinity'), clock_timestamp(), $3
             FROM topologies t JOIN leases l ON l.topology_id = t.id
             WHERE t.id = $1 AND l.token = $2 AND l.expires_at > clock_timestamp()
             ON CONFLICT (topology_id) DO UPDATE
                 SET follows = EXCLUDED.follows, at = EXCLUDED.at, observation = EXCLUDED.observation",
lease.topology.0, lease.token, to_json(&seen)?
).execute(&mut *tx).await?;
        if refreshed.rows_affected() == 0 {
            return Err(StoreError::LeaseLost);
        }
        nodes::refresh_sightings(&mut *tx, &seen.nodes).await?;
        Ok(tx.commit().await?)
    }

    /// The newest observation, or the one that held at a time in the past; with its time.
    pub async fn observation(
        &self,
        id: TopologyId,
        at: Option<DateTime<Utc>>,
    ) -> Result<Option<(DateTime<Utc>, Observation)>, StoreError> {
        let found = match at {
            None => sqlx::query!(
                "SELECT coalesce(l.at, t.observed_at) AS \"at!\", coalesce(l.observation, t.observation) AS \"observation!\"
                 FROM topologies t LEFT JOIN latest_observation(t.id, t.observed_at) l ON true
                 WHERE t.id = $1 AND t.observation IS NOT NULL",
                id.0
            )
            .fetch_optional(&self.pool)
            .await?
            .map(|r| (r.at, r.observation)),
            Some(at) => sqlx::query!(
                "SELECT at, observation FROM observations WHERE topology_id = $1 AND at <= $2
                 ORDER BY at DESC LIMIT 1",
                id.0,
                at
            )
            .fetch_optional(&self.pool)
            .await?
            .map(|r| (r.at, r.observation)),
        };
        found.map(|(at, o)| Ok((at, read(o)?))).transpose()
    }

    /// Which of these topologies have a newest observation older than `time`.
    pub async fn not_observed_for(
        &self,
        topologies: &[TopologyId],
        time: Duration,
    ) -> Result<Vec<TopologyId>, StoreError> {
        let ids = sqlx::query_scalar!(
            "SELECT id FROM topologies WHERE id = ANY($1) AND observed_at < clock_timestamp() - $2::interval",
            &uuids(topologies),
            to_interval(time)
        );
        Ok(ids.fetch_all(&self.pool).await?.into_iter().map(TopologyId).collect())
    }

    /// The newest observations of these topologies, as far as there are any.
    pub async fn newest_observations(
        &self,
        topologies: &[TopologyId],
    ) -> Result<BTreeMap<TopologyId, Observation>, StoreError> {
        let rows = sqlx::query!(
            "SELECT t.id, coalesce(l.observation, t.observation) AS \"observation!\"
             FROM topologies t LEFT JOIN latest_observation(t.id, t.observed_at) l ON true
             WHERE t.id = ANY($1) AND t.observation IS NOT NULL",
            &uuids(topologies)
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| Ok((TopologyId(row.id), read(row.observation)?))).collect()
    }
}

fn read(json: serde_json::Value) -> Result<Observation, StoreError> {
    parse_json::<StoredObservation>("topologies", "observation", json).map(Observation::from)
}
