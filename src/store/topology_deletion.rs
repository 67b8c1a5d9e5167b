//! Deleting topologies. Their nodes stay registered and untouched.

use serde_json::json;
use sqlx::{Postgres, Transaction};

use super::findings::recording;
use super::{Store, StoreError, journal, topology_nodes};
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::{PlanId, TopologyId};
use crate::domain::model::refusal::Refusal;

impl Store {
    /// Deletes a topology, if version and revision are still these and no plan is active.
    pub async fn delete_topology(
        &self,
        id: TopologyId,
        version: i32,
        revision: i32,
        actor: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let known = sqlx::query_scalar!(
            "SELECT id FROM topologies WHERE id = $1 AND version = $2 AND revision = $3 FOR UPDATE",
            id.0,
            version,
            revision
        )
        .fetch_optional(&mut *tx)
        .await?;
        if known.is_none() {
            return Err(StoreError::Changed("the topology"));
        }
        let active = sqlx::query_scalar!(
            "SELECT id FROM plans WHERE topology_id = $1 AND state IN ('queued', 'running', 'paused')",
            id.0
        )
        .fetch_optional(&mut *tx)
        .await?;
        if let Some(plan) = active {
            return Err(Refusal::PlanActive(PlanId(plan)).into());
        }
        let left = sqlx::query_scalar!(
            "SELECT m.node FROM marks m JOIN nodes n ON n.address = m.node
             WHERE m.topology_id = $1 AND (m.key LIKE 'setting:%' OR m.key IN ('keys_taken', 'expiries_held')) AND n.health <> 'down'
             ORDER BY m.node LIMIT 1",
            id.0
        )
        .fetch_optional(&mut *tx)
        .await?;
        if let Some(node) = left {
            return Err(Refusal::InUse(format!(
                "temporary settings are still in force on {node}; retry the plan that left them, run a repair plan, cut over if it is a copy, or stop that node, and delete the topology then"
            ))
            .into());
        }
        super::pool_loans::hold_all(&mut tx, id).await?;
        let events = wind_up(&mut tx, id, actor).await?;
        // The lease is deleted with the topology. Its row is locked now, since nothing may be
        // waited for after the journal.
        sqlx::query_scalar!("SELECT token FROM leases WHERE topology_id = $1 FOR UPDATE", id.0)
            .fetch_optional(&mut *tx)
            .await?;
        journal::append(&mut tx, Some(id), &events).await?;
        // The nodes keep their ACL users. Drop those marks, so the next topology does not remove
        // the users.
        sqlx::query!("DELETE FROM marks WHERE topology_id = $1 AND is_lasting_mark(key)", id.0)
            .execute(&mut *tx)
            .await?;
        sqlx::query!("DELETE FROM topologies WHERE id = $1", id.0).execute(&mut *tx).await?;
        Ok(tx.commit().await?)
    }
}

/// Supersedes the proposed plans and closes the findings of a topology that is about to be deleted. Returns their
/// events and the deletion event.
pub(super) async fn wind_up(
    tx: &mut Transaction<'_, Postgres>,
    id: TopologyId,
    actor: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let superseded = sqlx::query_scalar!(
        "UPDATE plans SET state = 'superseded', finished_at = now()
         WHERE topology_id = $1 AND state = 'proposed' RETURNING id",
        id.0
    )
    .fetch_all(&mut **tx)
    .await?;
    topology_nodes::note_former(tx, id).await?;
    let nothing = || json!({});
    let end = |p| NewEvent::new(EventType::PlanSuperseded, nothing()).of_plan(PlanId(p));
    let closed = recording::close_all(tx, id).await?;
    let gone = NewEvent::new(EventType::TopologyDeleted, nothing());
    Ok(superseded.into_iter().map(end).chain(closed).chain([gone]).map(|e| e.by(actor)).collect())
}
