//! Recovery after the database was restored to an older state, such as a backup.

use super::columns::to_json;
use super::locks::{self, Advisory};
use super::{Store, StoreError, journal, rollouts};
use crate::domain::admission::DATABASE_RESTORED;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::{PlanId, TopologyId};
use crate::domain::model::warning::Warning;

/// How much is added to the token of every lease: more than could have been handed out since the
/// backup was made.
const TOKENS_FORWARD: i64 = 1 << 32;
/// How far event ids jump beyond the newest one that an instance remembers. This leaves room for
/// very many restores within the 53 bits that clients use for ids.
pub const EVENTS_FORWARD: i64 = 1 << 20;

/// A table that exists from before a backup is loaded until the database is prepared for use. `pg_restore` commits even if
/// `reeve database restore` is killed meanwhile.
pub const UNFINISHED_RESTORE: &str = "unfinished_restore";

/// Whether the event ids, which are at `newest`, have jumped for a restore since the event `known`. Another instance
/// may have jumped from a somewhat older event, so half the distance is enough.
#[must_use]
pub fn has_jumped(newest: i64, known: i64) -> bool {
    newest >= known + EVENTS_FORWARD / 2
}

/// An event that was read from the journal. After a restore, its id may be given to an event of another kind.
#[derive(Debug, Clone)]
pub struct KnownEvent {
    pub id: i64,
    pub kind: String,
}

impl Store {
    /// Whether the journal lacks one of these events, though retention has not come that far.
    pub async fn has_lost_any(&self, events: &[&KnownEvent]) -> Result<bool, StoreError> {
        let (ids, kinds): (Vec<_>, Vec<_>) = events.iter().map(|e| (e.id, e.kind.clone())).unzip();
        let lost = sqlx::query_scalar!(
            "SELECT EXISTS (
                 SELECT 1 FROM unnest($1::bigint[], $2::text[]) known (id, type)
                 WHERE NOT EXISTS (SELECT 1 FROM events e WHERE e.id = known.id AND e.type = known.type)
                   AND NOT EXISTS (SELECT 1 FROM deleted_events d WHERE d.last_id >= known.id)
             ) AS \"lost!\"",
            &ids,
            &kinds
        );
        Ok(lost.fetch_one(&self.pool).await?)
    }

    /// The newest allocated event id. It only decreases if the database was restored.
    pub async fn newest_event(&self) -> Result<i64, StoreError> {
        let newest = sqlx::query_scalar!("SELECT last_value FROM event_ids");
        Ok(newest.fetch_one(&self.pool).await?)
    }

    /// Notes in an empty database that a backup is about to be loaded. See [`UNFINISHED_RESTORE`].
    pub async fn begin_restore(&self) -> Result<(), StoreError> {
        sqlx::query("CREATE TABLE IF NOT EXISTS unfinished_restore ()").execute(&self.pool).await?;
        Ok(())
    }

    /// Removes the note of [`Self::begin_restore`], after a success or a load that changed nothing.
    pub async fn end_restore(&self) -> Result<(), StoreError> {
        sqlx::query("DROP TABLE IF EXISTS unfinished_restore").execute(&self.pool).await?;
        Ok(())
    }

    /// Prepares a loaded and migrated backup for use, and returns the plans that it has paused. `None` if no restore is
    /// unfinished.
    pub async fn finish_restore(&self) -> Result<Option<Vec<PlanId>>, StoreError> {
        let exists = sqlx::query_scalar("SELECT to_regclass($1) IS NOT NULL");
        let is_unfinished: bool = exists.bind(UNFINISHED_RESTORE).fetch_one(&self.pool).await?;
        if !is_unfinished {
            return Ok(None);
        }
        // Advance event ids twice as far as an instance does when it detects a restore. Then an
        // instance that kept running, and clients that saw events newer than the backup, detect this
        // restore too.
        let newest = self.newest_event().await?;
        let paused = self.go_on_after_restore(newest + EVENTS_FORWARD, &mut false).await?;
        self.end_restore().await?;
        Ok(Some(paused))
    }

    /// Prepares a restored database for use, so that no event id or lease token is reused. Active
    /// plans and rollouts pause for a person to review, since they do not know what happened after
    /// the backup.
    ///
    /// The jump of the event ids tells other instances that this is done, but is not rolled back with
    /// the rest. So `is_unfinished` is set meanwhile, and a call with it set does the rest again.
    pub async fn go_on_after_restore(
        &self,
        newest_event: i64,
        is_unfinished: &mut bool,
    ) -> Result<Vec<PlanId>, StoreError> {
        let mut tx = self.pool.begin().await?;
        // Several instances may notice the restore at once. All but the first find below that it is
        // done.
        locks::lock(&mut tx, Advisory::Restore).await?;
        let issued =
            sqlx::query_scalar!("SELECT last_value FROM event_ids").fetch_one(&mut *tx).await?;
        if !has_jumped(issued, newest_event) {
            *is_unfinished = true;
            // Other instances may know of newer events than this one, so the ids jump by a good margin.
            sqlx::query!("SELECT setval('event_ids', $1)", newest_event + EVENTS_FORWARD)
                .fetch_one(&mut *tx)
                .await?;
        } else if !*is_unfinished {
            return Ok(vec![]);
        }
        sqlx::query!(
            "UPDATE pool_loans SET state = 'held', why = 'it may have been given out again since the backup of the database'
             WHERE state IN ('returning', 'cleared')"
        )
        .execute(&mut *tx)
        .await?;
        sqlx::query!(
            "UPDATE topologies SET observation = jsonb_set(observation, '{from_backup}', 'true')"
        )
        .execute(&mut *tx)
        .await?;
        sqlx::query!(
"UPDATE latest_observations SET observation = jsonb_set(observation, '{from_backup}', 'true')"
).execute(&mut *tx).await?;
        sqlx::query!(
            "UPDATE marks SET mark = jsonb_set(mark, '{what,from_backup}', 'true') WHERE key LIKE 'deposed:%'"
        )
        .execute(&mut *tx)
        .await?;
        // Plans that are already ending may continue: they only clean up their nodes.
        let active = sqlx::query!(
            "SELECT p.id, p.topology_id FROM plans p JOIN topologies t ON t.id = p.topology_id
             WHERE p.state IN ('queued', 'running', 'paused') AND p.error IS NULL
               AND coalesce(p.requested, 'pause') = 'pause'
             ORDER BY p.topology_id FOR UPDATE OF t"
        )
        .fetch_all(&mut *tx)
        .await?;
        let warning = Warning {
            code: DATABASE_RESTORED.to_owned(),
            message: "the database was put back to an older state, so the nodes may be further than this plan knows: look at the preview, then resume, cancel or retry".to_owned(),
        };
        let mut paused = Vec::new();
        for plan in active {
            sqlx::query!(
                "UPDATE plans SET state = 'paused', requested = NULL, waiting_for = 'stale',
                     warnings = warnings || $2 WHERE id = $1",
                plan.id,
                to_json(&[&warning])?
            )
            .execute(&mut *tx)
            .await?;
            let event = NewEvent::new(
                EventType::PlanPaused,
                serde_json::json!({ "waiting_for": "stale", "why": warning.message }),
            );
            let event = event.of_plan(PlanId(plan.id)).by("reeve");
            paused.push((TopologyId(plan.topology_id), event));
        }
        let why = "the database was put back to an older state, and this rollout may have gone further or been cancelled since: resume or cancel it";
        let of_rollouts = rollouts::pause_all(&mut tx, why).await?;
        sqlx::query!(
            "UPDATE leases SET holder = NULL, expires_at = '-infinity', token = token + $1",
            TOKENS_FORWARD
        )
        .execute(&mut *tx)
        .await?;
        for (topology, event) in &paused {
            journal::append(&mut tx, Some(*topology), std::slice::from_ref(event)).await?;
        }
        journal::append(&mut tx, None, &of_rollouts).await?;
        tx.commit().await?;
        *is_unfinished = false;
        Ok(paused.iter().filter_map(|(_, e)| e.plan).collect())
    }
}
