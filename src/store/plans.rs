//! Reading plans. See `plan_creation.rs` for inserting them, and `plan_states.rs` for state
//! changes.

use chrono::{DateTime, Utc};

use super::columns::{parse_json, parse_word};
use super::{Store, StoreError};
use crate::domain::model::id::{PlanId, TokenId, TopologyId};
use crate::domain::model::plan::{Displacement, Displaces, PlanState, Waiting};
use crate::domain::model::refusal::Refusal;
use crate::domain::plan_record::Plan;

/// Which plans to list.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PlanFilter {
    pub topology: Option<String>,
    pub state: Option<PlanState>,
    pub kind: Option<String>,
    /// The plan after which the page begins; plans are listed from the newest.
    pub after: Option<PlanId>,
    /// The topologies the reader may see; `None` for all.
    pub visible: Option<Vec<TopologyId>>,
}

struct PlanRow {
    id: uuid::Uuid,
    topology_id: uuid::Uuid,
    topology: String,
    intent: serde_json::Value,
    terms: serde_json::Value,
    state: String,
    requested: Option<String>,
    waiting_for: Option<String>,
    waiting: Option<serde_json::Value>,
    from_version: i32,
    to_version: i32,
    fingerprint: String,
    prints: serde_json::Value,
    accepted: serde_json::Value,
    hazards: serde_json::Value,
    warnings: serde_json::Value,
    estimate: serde_json::Value,
    retry_of: Option<uuid::Uuid>,
    displaces: Option<uuid::Uuid>,
    displaces_by: Option<String>,
    displaced_by: Option<uuid::Uuid>,
    requested_by: String,
    is_automatic: bool,
    reason: Option<String>,
    error: Option<serde_json::Value>,
    created_at: DateTime<Utc>,
    started_at: Option<DateTime<Utc>>,
    finished_at: Option<DateTime<Utc>>,
    steps_done: i64,
    steps_total: i64,
}

impl TryFrom<PlanRow> for Plan {
    type Error = StoreError;

    fn try_from(row: PlanRow) -> Result<Self, StoreError> {
        let state = parse_word("plans", "state", row.state)?;
        let requested = row.requested.map(|r| parse_word("plans", "requested", r)).transpose()?;
        let waiting_for =
            row.waiting_for.map(|w| parse_word("plans", "waiting_for", w)).transpose()?;
        let waiting =
            row.waiting.map(|w| parse_json::<Waiting>("plans", "waiting", w)).transpose()?;
        let by = row.displaces_by.map(|b| parse_word::<Displacement>("plans", "displaces_by", b));
        let displaces = row.displaces.zip(by.transpose()?);
        Ok(Self {
            id: PlanId(row.id),
            topology_id: TopologyId(row.topology_id),
            topology: row.topology,
            intent: parse_json("plans", "intent", row.intent)?,
            terms: parse_json("plans", "terms", row.terms)?,
            state,
            stop_requested: requested,
            waiting_for,
            waiting: waiting.filter(|waiting| waiting.is_current(state, requested, waiting_for)),
            from_version: row.from_version,
            to_version: row.to_version,
            fingerprint: row.fingerprint,
            prints: parse_json("plans", "prints", row.prints)?,
            accepted: parse_json("plans", "accepted", row.accepted)?,
            hazards: parse_json("plans", "hazards", row.hazards)?,
            warnings: parse_json("plans", "warnings", row.warnings)?,
            estimate: parse_json("plans", "estimate", row.estimate)?,
            retry_of: row.retry_of.map(PlanId),
            displaces: displaces.map(|(plan, by)| Displaces { plan: PlanId(plan), by }),
            displaced_by: row.displaced_by.map(PlanId),
            requested_by: row.requested_by,
            is_automatic: row.is_automatic,
            reason: row.reason,
            error: row.error.map(|e| parse_json("plans", "error", e)).transpose()?,
            created_at: row.created_at,
            started_at: row.started_at,
            finished_at: row.finished_at,
            steps_done: row.steps_done,
            steps_total: row.steps_total,
        })
    }
}

impl Store {
    pub async fn plan(&self, id: PlanId) -> Result<Plan, StoreError> {
        let row = sqlx::query_as!(
            PlanRow,
            "SELECT p.id, p.topology_id, p.topology, p.intent, p.terms, p.state, p.requested, p.waiting_for,
                    p.waiting, p.from_version, p.to_version, p.fingerprint, p.prints, p.accepted, p.hazards, p.warnings,
                    p.estimate, p.retry_of, p.displaces, p.displaces_by, p.requested_by, p.reason, p.error,
                    p.created_at, p.started_at, p.finished_at,
                    p.requested_by = 'reeve' AND p.proposed_by IS NULL AS \"is_automatic!\",
                    (SELECT count(*) FROM steps s WHERE s.plan_id = p.id AND s.state = 'done') AS \"steps_done!\",
                    (SELECT count(*) FROM steps s WHERE s.plan_id = p.id) AS \"steps_total!\",
                    (SELECT d.id FROM plans d WHERE d.displaces = p.id AND d.state IN ('queued', 'running', 'paused')) AS displaced_by
             FROM plans p WHERE p.id = $1",
            id.0
        )
        .fetch_optional(&self.pool)
        .await?;
        row.ok_or(Refusal::NotFound { kind: "plan", name: id.to_string() })?.try_into()
    }

    /// The API token that requested a plan, if recorded.
    pub async fn proposer(&self, plan: PlanId) -> Result<Option<TokenId>, StoreError> {
        let token = sqlx::query_scalar!("SELECT proposed_by FROM plans WHERE id = $1", plan.0);
        Ok(token.fetch_optional(&self.pool).await?.flatten().map(TokenId))
    }

    /// The topology's active plan, if any. Of two, it is the one that the other waits to displace.
    pub async fn oldest_active_plan(
        &self,
        topology: TopologyId,
    ) -> Result<Option<Plan>, StoreError> {
        let id = sqlx::query_scalar!(
            "SELECT id FROM plans WHERE topology_id = $1 AND state IN ('queued', 'running', 'paused')
             ORDER BY displaces NULLS FIRST LIMIT 1",
            topology.0
        )
        .fetch_optional(&self.pool)
        .await?;
        match id {
            Some(id) => Ok(Some(self.plan(PlanId(id)).await?)),
            None => Ok(None),
        }
    }

    /// The topology's most recently ended plan that started or created a version. Failovers, drills
    /// and certificate reloads do not count, since they do not work towards the wanted state.
    /// `with_leavers` considers only plans that were to remove nodes.
    pub async fn last_ended_plan(
        &self,
        topology: TopologyId,
        with_leavers: bool,
    ) -> Result<Option<Plan>, StoreError> {
        let id = sqlx::query_scalar!(
            "SELECT id FROM plans p WHERE topology_id = $1 AND finished_at IS NOT NULL
             AND (started_at IS NOT NULL
                  OR EXISTS (SELECT 1 FROM topology_versions v WHERE v.plan_id = p.id))
             AND (from_version <> to_version
                  OR settles_members(terms))
             AND (NOT $2 OR (terms -> 'leavers' <> '{}' AND settles_members(terms)))
             ORDER BY finished_at DESC, id DESC LIMIT 1",
            topology.0,
            with_leavers
        )
        .fetch_optional(&self.pool)
        .await?;
        match id {
            Some(id) => Ok(Some(self.plan(PlanId(id)).await?)),
            None => Ok(None),
        }
    }

    /// Whether a plan ever had an effect: it was begun, or it made a version.
    pub async fn had_effect(&self, plan: PlanId) -> Result<bool, StoreError> {
        let part = sqlx::query_scalar!(
            "SELECT started_at IS NOT NULL
                 OR EXISTS (SELECT 1 FROM topology_versions v WHERE v.plan_id = p.id) AS \"part!\"
             FROM plans p WHERE id = $1",
            plan.0
        );
        Ok(part.fetch_one(&self.pool).await?)
    }

    /// Plans, newest first, at most `limit`.
    pub async fn plans(&self, filter: &PlanFilter, limit: i64) -> Result<Vec<Plan>, StoreError> {
        let visible: Option<Vec<uuid::Uuid>> =
            filter.visible.as_ref().map(|ids| ids.iter().map(|id| id.0).collect());
        // A scoped reader may see only a few of many plans, so those are read per topology.
        macro_rules! read {
            ($topologies:literal, $which:literal) => {
                sqlx::query_as!(
                    PlanRow,
                    "SELECT p.id, p.topology_id, p.topology, p.intent, p.terms, p.state, p.requested, p.waiting_for,
                            p.waiting, p.from_version, p.to_version, p.fingerprint, p.prints, p.accepted, p.hazards, p.warnings,
                            p.estimate, p.retry_of, p.displaces, p.displaces_by, p.requested_by, p.reason, p.error,
                            p.created_at, p.started_at, p.finished_at,
                            p.requested_by = 'reeve' AND p.proposed_by IS NULL AS \"is_automatic!\",
                            (SELECT count(*) FROM steps s WHERE s.plan_id = p.id AND s.state = 'done') AS \"steps_done!\",
                            (SELECT count(*) FROM steps s WHERE s.plan_id = p.id) AS \"steps_total!\",
                            (SELECT d.id FROM plans d WHERE d.displaces = p.id AND d.state IN ('queued', 'running', 'paused')) AS displaced_by
                     FROM " + $topologies + " CROSS JOIN LATERAL (
                         SELECT * FROM plans
                         WHERE " + $which + " AND ($1::uuid IS NULL OR id < $1) AND ($2::text IS NULL OR topology = $2)
                           AND ($3::text IS NULL OR state = $3) AND ($4::text IS NULL OR intent->>'kind' = $4)
                           AND ($5::uuid[] IS NULL OR topology_id = ANY($5))
                         ORDER BY id DESC LIMIT $6) p
                     ORDER BY p.id DESC LIMIT $6",
                    filter.after.map(|p| p.0),
                    filter.topology,
                    filter.state.map(PlanState::as_str),
                    filter.kind,
                    visible.as_deref(),
                    limit
                )
                .fetch_all(&self.pool)
                .await?
            };
        }
        let rows = if visible.is_some() {
            read!("unnest($5::uuid[]) AS v(id)", "topology_id = v.id")
        } else {
            read!("(SELECT 1) AS once", "true")
        };
        rows.into_iter().map(Plan::try_from).collect()
    }
}
