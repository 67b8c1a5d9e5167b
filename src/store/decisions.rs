//! What was decided about primaries that did not answer, what witnesses said, and whether Reeve may act by itself.

use std::time::Duration;

use chrono::{DateTime, Utc};
use serde_json::json;
use sqlx::{Postgres, Transaction};
use uuid::Uuid;

use super::columns::{parse_json, to_interval, to_json};
use super::locks::{self, Advisory};
use super::notifications::WITNESS_CHANNEL;
use super::{Store, StoreError, journal, leases};
use crate::clock::new_id;
use crate::domain::decisions::case_file::{CaseFile, Verdict};
use crate::domain::decisions::evidence::{Sight, Testimony};
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::{PlanId, ShardId, TopologyId};
use crate::domain::model::lease::LeaseToken;
use crate::domain::model::node::Address;

/// The time window of the failover budget.
const BUDGET_OF: Duration = Duration::from_mins(1);

/// A decision as it is stored.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredDecision {
    pub id: Uuid,
    pub at: DateTime<Utc>,
    /// The plan that carried it out.
    pub plan: Option<PlanId>,
    pub case_file: CaseFile,
}

/// Whether Reeve may act by itself, and how often in all topologies together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Automation {
    pub enabled: bool,
    pub failovers_per_minute: i32,
    pub reason: Option<String>,
    pub changed_by: Option<String>,
    pub changed_at: Option<DateTime<Utc>>,
}

/// Stores a decision in the transaction of the plan that carries it out. Fails both if automation
/// is off or over budget. A lock serializes decisions, so the budget holds across instances.
pub(super) async fn insert_acted(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    plan: PlanId,
    case_file: &CaseFile,
) -> Result<(), StoreError> {
    locks::lock(tx, Advisory::Decisions).await?;
    let may = sqlx::query_scalar!(
        "SELECT enabled AND failovers_per_minute > (SELECT count(*) FROM decisions
                 WHERE verdict = 'acted' AND at > clock_timestamp() - $1::interval) AS \"may!\"
         FROM automation",
        to_interval(BUDGET_OF)
    )
    .fetch_one(&mut **tx)
    .await?;
    if !may {
        return Err(StoreError::Changed("the budget of automatic failovers"));
    }
    insert(tx, topology, Some(plan), case_file).await
}

async fn insert(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    plan: Option<PlanId>,
    case_file: &CaseFile,
) -> Result<(), StoreError> {
    sqlx::query!(
        "INSERT INTO decisions (id, topology_id, verdict, plan_id, case_file) VALUES ($1, $2, $3, $4, $5)",
        new_id(),
        topology.0,
        case_file.verdict.as_str(),
        plan.map(|plan| plan.0),
        to_json(case_file)?
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

impl Store {
    /// Stores a decision that promoted no node. Emits an event only if the decision was Reeve's to
    /// make.
    pub async fn record_decision(
        &self,
        lease: LeaseToken,
        case_file: &CaseFile,
        is_ours: bool,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        locks::lock_leased_topology(&mut tx, lease).await?;
        insert(&mut tx, lease.topology, None, case_file).await?;
        leases::assert_held(&mut tx, lease, Duration::ZERO).await?;
        let CaseFile { shard, suspect, since, verdict, why, possibly_lost, .. } = case_file;
        let data = json!({ "shard": shard, "old_primary": suspect, "since": since, "verdict": verdict, "why": why,
                           "possibly_lost": possibly_lost });
        let event = NewEvent::new(EventType::FailoverSuppressed, data).by("reeve");
        let events = if is_ours { vec![event] } else { vec![] };
        journal::append(&mut tx, Some(lease.topology), &events).await?;
        Ok(tx.commit().await?)
    }

    /// A topology's decisions older than `before`, newest first, at most `limit`.
    pub async fn decisions(
        &self,
        topology: TopologyId,
        before: Option<Uuid>,
        limit: i64,
    ) -> Result<Vec<StoredDecision>, StoreError> {
        let rows = sqlx::query!(
            "SELECT id, at, plan_id, case_file FROM decisions
             WHERE topology_id = $1 AND ($2::uuid IS NULL OR id < $2) ORDER BY id DESC LIMIT $3",
            topology.0,
            before,
            limit
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| {
            Ok(StoredDecision {
                id: row.id,
                at: row.at,
                plan: row.plan_id.map(PlanId),
                case_file: parse_json("decisions", "case_file", row.case_file)?,
            })
        })
        .collect()
    }

    /// The time since Reeve's last automatic failover in a shard, ignoring failed plans. A
    /// cancelled one counts: the person who cancelled it does not want another right away.
    pub async fn since_acted(
        &self,
        topology: TopologyId,
        shard: ShardId,
    ) -> Result<Option<Duration>, StoreError> {
        let acted = Verdict::Acted.as_str();
        let ago = sqlx::query_scalar!(
            "SELECT extract(epoch FROM clock_timestamp() - max(d.at))::float8
             FROM decisions d JOIN plans p ON p.id = d.plan_id
             WHERE d.topology_id = $1 AND d.verdict = $2 AND d.case_file->'shard' = $3
               AND p.state <> 'failed'",
            topology.0,
            acted,
            to_json(&shard)?
        )
        .fetch_one(&self.pool)
        .await?;
        Ok(ago.map(|seconds| Duration::try_from_secs_f64(seconds).unwrap_or_default()))
    }

    /// Asks all other instances to look at a node.
    pub async fn ask_witnesses(
        &self,
        topology: TopologyId,
        node: &Address,
    ) -> Result<(), StoreError> {
        let question = format!("{topology} {node}");
        sqlx::query!("SELECT pg_notify($1, $2) AS \"sent: ()\"", WITNESS_CHANNEL, question)
            .fetch_one(&self.pool)
            .await?;
        Ok(())
    }

    /// Records an instance's answer to `ask_witnesses`.
    pub async fn testify(
        &self,
        topology: TopologyId,
        node: &Address,
        instance: &str,
        saw: Sight,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "WITH old AS (DELETE FROM testimonies WHERE topology_id = $1 AND node = $2 AND instance <> $3
                              AND at < clock_timestamp() - interval '1 hour')
             INSERT INTO testimonies (topology_id, node, instance, saw) SELECT id, $2, $3, $4 FROM topologies WHERE id = $1
             ON CONFLICT (topology_id, node, instance) DO UPDATE SET saw = EXCLUDED.saw, at = clock_timestamp()",
            topology.0,
            node.to_string(),
            instance,
            saw.as_str()
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// What other instances said of a node within the last `within`.
    pub async fn testimonies(
        &self,
        topology: TopologyId,
        node: &Address,
        me: &str,
        within: Duration,
    ) -> Result<Vec<Testimony>, StoreError> {
        let rows = sqlx::query!(
            "SELECT instance, saw, at FROM testimonies
             WHERE topology_id = $1 AND node = $2 AND instance <> $3 AND at > clock_timestamp() - $4::interval
             ORDER BY instance",
            topology.0,
            node.to_string(),
            me,
            to_interval(within)
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        let testimony = |saw: &str, by, at| Sight::parse(saw).map(|saw| Testimony { by, saw, at });
        Ok(rows.filter_map(|row| testimony(&row.saw, row.instance, row.at)).collect())
    }

    pub async fn automation(&self) -> Result<Automation, StoreError> {
        Ok(sqlx::query_as!(
            Automation,
            "SELECT enabled, failovers_per_minute, reason, changed_by, changed_at FROM automation"
        )
        .fetch_one(&self.pool)
        .await?)
    }

    pub async fn set_automation(
        &self,
        enabled: bool,
        failovers_per_minute: Option<i32>,
        reason: Option<&str>,
        actor: &str,
    ) -> Result<Automation, StoreError> {
        Ok(sqlx::query_as!(
            Automation,
            "UPDATE automation SET enabled = $1, failovers_per_minute = coalesce($2, failovers_per_minute),
                 reason = $3, changed_by = $4, changed_at = clock_timestamp()
             RETURNING enabled, failovers_per_minute, reason, changed_by, changed_at",
            enabled,
            failovers_per_minute,
            reason,
            actor
        )
        .fetch_one(&self.pool)
        .await?)
    }
}
