//! Marks: records of what Reeve left on nodes and has to undo, such as a temporary setting with its
//! original value. Each is committed before the command that causes it.

use std::time::Duration;

use sqlx::{Postgres, Transaction};
use uuid::Uuid;

use super::columns::{parse_json, to_json};
use super::{Store, StoreError, leases};
use crate::domain::model::id::{PlanId, TopologyId};
use crate::domain::model::lease::LeaseToken;
use crate::domain::observed::marks::{Mark, MarkKind};

/// Adds marks. An existing mark is kept, since its original value is the one to restore. Only news replaces one: that a
/// former primary has data which no other node has, or that a node has accepted a pause.
pub async fn set(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    plan: Option<PlanId>,
    marks: &[Mark],
) -> Result<(), StoreError> {
    for mark in marks {
        sqlx::query!(
            "INSERT INTO marks (topology_id, node, key, mark, plan_id) VALUES ($1, $2, $3, $4, $5)
             ON CONFLICT (topology_id, node, key) DO UPDATE SET mark = EXCLUDED.mark
                 WHERE EXCLUDED.mark -> 'what' ?| ARRAY['served_alone', 'successor_emptied', 'paused_run_id', 'held_back']",
            topology.0,
            mark.node.to_string(),
            key(mark),
            to_json(mark)?,
            plan.map(|p| p.0)
        )
        .execute(&mut **tx)
        .await?;
    }
    Ok(())
}

/// Deletes marks, now that what they stand for is gone from the nodes.
pub async fn clear(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    marks: &[Mark],
) -> Result<(), StoreError> {
    for mark in marks {
        sqlx::query!(
            "DELETE FROM marks WHERE topology_id = $1 AND node = $2 AND key = $3",
            topology.0,
            mark.node.to_string(),
            key(mark)
        )
        .execute(&mut **tx)
        .await?;
    }
    Ok(())
}

/// What tells the marks on one node apart.
#[must_use]
pub fn key(mark: &Mark) -> String {
    match &mark.what {
        MarkKind::Setting(s) if s.cut_over.is_some() => "cut_over_fence".to_owned(),
        MarkKind::Setting(s) => format!("setting:{}", s.name),
        MarkKind::Unwritten => "unwritten".to_owned(),
        MarkKind::Reconnected => "reconnected".to_owned(),
        MarkKind::Identity(was) => format!("identity:{}", was.id),
        MarkKind::Hold(hold) => {
            format!("hold:{}:{}", hold.shard, hold.until.timestamp_millis())
        }
        MarkKind::OpenSlots(open) => {
            format!("open:{}:{}:{}", open.from, open.to, shortened(open.slots.to_string()))
        }
        MarkKind::Paused(paused) => format!("paused:{}", paused.until.timestamp_millis()),
        MarkKind::Deposed(deposed) => format!("deposed:{}:{}", deposed.successor, deposed.run_id),
        MarkKind::CertificatesLoaded(loaded) => format!("certificates:{}", loaded.asked_at),
        MarkKind::Emptied(emptied) => format!("emptied:{}", emptied.run_id),
        MarkKind::User(given) => format!("user:{}", shortened(given.user.clone())),
        MarkKind::LoginEnded(ended) => format!("login_ended:{}", ended.since.timestamp_millis()),
        MarkKind::LoginTold(told) => format!("login_told:{}", told.credential),
        MarkKind::Restoring(restoring) if restoring.staged => "staging".to_owned(),
        MarkKind::Restoring(_) => "restoring".to_owned(),
        MarkKind::Restored(_) => "restored".to_owned(),
        MarkKind::KeysTaken(_) => "keys_taken".to_owned(),
        MarkKind::ClientsOut(out) => format!("clients_out:{}", out.run_id),
        MarkKind::Backlog(_) => "backlog".to_owned(),
        MarkKind::Copy(copy) => format!("copy:{}", copy.id()),
        MarkKind::ExpiriesHeld => "expiries_held".to_owned(),
        MarkKind::TookOver(_) => "took_over".to_owned(),
        MarkKind::RestartDue(due) => format!("restart_due:{}", due.run_id),
    }
}

/// The text itself, or its digest if it is too long for an index entry (about 2,700 bytes).
fn shortened(text: String) -> String {
    const LONGEST: usize = 2200;
    if text.len() <= LONGEST {
        return text;
    }
    Uuid::new_v5(&Uuid::nil(), text.as_bytes()).to_string()
}

impl Store {
    pub async fn is_source_of_a_copy(&self, topology: &str) -> Result<bool, StoreError> {
        let found = sqlx::query_scalar!(
            r#"SELECT EXISTS (SELECT FROM marks WHERE key LIKE 'copy:%' AND mark #>> '{what,source,topology}' = $1) AS "found!""#,
            topology
        );
        Ok(found.fetch_one(&self.pool).await?)
    }

    pub async fn marks(&self, topology: TopologyId) -> Result<Vec<Mark>, StoreError> {
        let marks = sqlx::query_scalar!(
            "SELECT mark FROM marks WHERE topology_id = $1 ORDER BY node, key",
            topology.0
        )
        .fetch_all(&self.pool)
        .await?;
        marks.into_iter().map(|m| parse_json("marks", "mark", m)).collect()
    }

    /// Adds marks of work that is no plan.
    pub async fn add_marks(&self, lease: LeaseToken, marks: &[Mark]) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        set(&mut tx, lease.topology, None, marks).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }

    /// Deletes marks whose traces on the nodes are gone, while no plan is at work.
    pub async fn clear_marks(&self, lease: LeaseToken, marks: &[Mark]) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        clear(&mut tx, lease.topology, marks).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        Ok(tx.commit().await?)
    }
}
