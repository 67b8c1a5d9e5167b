//! Muting findings for a limited time.

use chrono::{DateTime, Utc};
use serde_json::{Value, json};
use sqlx::{Postgres, Transaction};

use super::{FindingFilter, StoredFinding};
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::{FindingId, TopologyId};
use crate::domain::model::refusal::Refusal;
use crate::store::{Store, StoreError, journal, locks};

impl Store {
    /// One finding of a topology.
    pub async fn finding(
        &self,
        topology: &str,
        id: FindingId,
    ) -> Result<StoredFinding, StoreError> {
        let topology = Some(topology.to_owned());
        let filter = FindingFilter { topology, id: Some(id), ..FindingFilter::default() };
        let found = self.findings(&filter, None, 1).await?;
        found.into_iter().next().ok_or_else(|| missing(id))
    }

    /// Mutes a finding's combination of rule and subject, with the differences that it has now.
    pub async fn mute(
        &self,
        topology: TopologyId,
        id: FindingId,
        until: DateTime<Utc>,
        reason: &str,
        by: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        locks::lock_topology(&mut tx, topology).await?;
        let muted = sqlx::query!(
            "INSERT INTO mutes (topology_id, rule, subject, until, reason, muted_by, finding_id, covers)
             SELECT topology_id, rule, subject, $3, $4, $5, id, jsonb_path_query_array(evidence, '$.differences[*].key')
             FROM findings WHERE topology_id = $1 AND id = $2
             ON CONFLICT (topology_id, rule, subject) DO UPDATE SET until = excluded.until,
                 reason = excluded.reason, muted_by = excluded.muted_by, muted_at = clock_timestamp(),
                 finding_id = excluded.finding_id, covers = excluded.covers
             RETURNING rule, subject",
            topology.0,
            id.0,
            until,
            reason,
            by
        )
        .fetch_optional(&mut *tx)
        .await?
        .ok_or_else(|| missing(id))?;
        let data = json!({
            "finding": id, "rule": muted.rule, "subject": muted.subject, "until": until,
            "reason": reason,
        });
        tell(tx, topology, EventType::FindingMuted, data, by).await
    }

    /// Removes the mute on a finding's rule and subject, if there is one.
    pub async fn unmute(
        &self,
        topology: TopologyId,
        id: FindingId,
        by: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        locks::lock_topology(&mut tx, topology).await?;
        let ended = sqlx::query!(
            "DELETE FROM mutes m USING findings f WHERE f.topology_id = $1 AND f.id = $2
               AND m.topology_id = f.topology_id AND m.rule = f.rule AND m.subject = f.subject
             RETURNING m.rule, m.subject",
            topology.0,
            id.0
        );
        let Some(ended) = ended.fetch_optional(&mut *tx).await? else { return Ok(()) };
        let data = json!({ "finding": id, "rule": ended.rule, "subject": ended.subject });
        tell(tx, topology, EventType::FindingUnmuted, data, by).await
    }
}

async fn tell(
    mut tx: Transaction<'_, Postgres>,
    topology: TopologyId,
    kind: EventType,
    data: Value,
    by: &str,
) -> Result<(), StoreError> {
    journal::append(&mut tx, Some(topology), &[NewEvent::new(kind, data).by(by)]).await?;
    Ok(tx.commit().await?)
}

fn missing(id: FindingId) -> StoreError {
    Refusal::NotFound { kind: "finding", name: id.to_string() }.into()
}
