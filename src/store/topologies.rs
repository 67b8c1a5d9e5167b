//! Wanted topologies and their versions. See also `topology_creation.rs`, `topology_deletion.rs`
//! and `observations.rs`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use sqlx::{Postgres, Transaction};

use super::columns::{parse_json, parse_word, to_json};
use super::{Store, StoreError, journal};
use crate::domain::admission::Candidate;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::{PlanId, ShardId, TopologyId};
use crate::domain::model::node::{Address, Labels};
use crate::domain::model::refusal::Refusal;
use crate::domain::model::spec::FailoverMode;
use crate::domain::model::terms::{Leaver, PrimaryChange, Terms};
use crate::domain::model::topology::{Layout, Topology};
use crate::domain::observed::leavers::{standing_layout, with_former_places};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::shard_state::ShardState;
use crate::domain::observed::topology_state::{self, Lifecycle, Phase};
use crate::domain::operations::Intent;

/// A wanted topology with its metadata and status.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredTopology {
    pub wanted: Topology,
    pub labels: Labels,
    pub revision: i32,
    /// Whether the plan that creates it has succeeded.
    pub created: bool,
    /// If one plan displaces another, this is the one that displaces.
    pub active_plan: Option<PlanId>,
    /// Whether an active plan is not paused.
    pub plan_running: bool,
    /// The leavers of active plans, and of plans that ended unsuccessfully since a plan last
    /// reached the wanted state. Drills, and plans that only change primaries or certificates, do
    /// not count as reaching it.
    pub leavers: BTreeMap<Address, Leaver>,
    /// The primary changes of the same plans.
    pub primary_changes: BTreeMap<ShardId, PrimaryChange>,
    /// In which phase it was when it was last looked at, and since when.
    pub last_phase: Option<(String, DateTime<Utc>)>,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

impl StoredTopology {
    #[must_use]
    pub fn failover_mode(&self) -> FailoverMode {
        self.wanted.spec.failover().mode
    }

    /// Pairs an intent with this topology for the admission checks.
    #[must_use]
    pub fn candidate<'a>(&'a self, intent: &'a Intent) -> Candidate<'a> {
        Candidate { wanted: &self.wanted, created: self.created, leavers: &self.leavers, intent }
    }

    /// The topology's phase according to an observation.
    #[must_use]
    pub fn phase(&self, seen: &Observation) -> Phase {
        let standing = self.standing(seen);
        topology_state::phase(&standing, &ShardState::all(&standing, seen), seen, self.lifecycle())
    }

    #[must_use]
    pub fn lifecycle(&self) -> Lifecycle {
        let Self { created, plan_running, .. } = *self;
        Lifecycle { created, plan_active: self.active_plan.is_some(), plan_running }
    }

    /// The observed shards. They include leavers, since one may still be primary.
    #[must_use]
    pub fn shards(&self, seen: &Observation) -> Vec<ShardState> {
        ShardState::all(&self.standing(seen), seen)
    }

    /// The layout at the moment: the wanted one, with the nodes that are still to leave.
    #[must_use]
    pub fn standing(&self, seen: &Observation) -> Cow<'_, Layout> {
        standing_layout(&self.wanted.layout, &self.leavers, &self.primary_changes, seen)
    }
}

/// One version, as it was.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredVersion {
    pub wanted: Topology,
    pub parent: Option<i32>,
    pub plan: Option<PlanId>,
    pub author: String,
    pub created_at: DateTime<Utc>,
}

/// Which topologies to list.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct TopologyFilter {
    /// The name after which the page begins.
    pub after: Option<String>,
    /// The topologies the reader may see; `None` for all.
    pub visible: Option<Vec<String>>,
    /// Only those that were in one of these phases when they were last looked at; empty for all.
    pub phases: Vec<String>,
    /// Only those with all of these labels.
    pub labels: Labels,
}

struct TopologyRow {
    id: uuid::Uuid,
    name: String,
    labels: serde_json::Value,
    version: i32,
    revision: i32,
    created: bool,
    phase: Option<String>,
    phase_since: Option<DateTime<Utc>>,
    created_at: DateTime<Utc>,
    updated_at: DateTime<Utc>,
    spec: serde_json::Value,
    layout: serde_json::Value,
    active_plan: Option<uuid::Uuid>,
    terms: Option<serde_json::Value>,
    plan_running: bool,
}

/// Reads the [`TopologyRow`]s that a `WHERE` clause selects.
macro_rules! select_topologies {
    ($clause:literal, $($argument:tt)*) => {
        sqlx::query_as!(
            TopologyRow,
            "SELECT t.id, t.name, t.labels, t.version, t.revision, t.created, t.phase, t.phase_since,
                    t.created_at, t.updated_at,
                    v.spec, v.layout,
                    (SELECT p.id FROM plans p WHERE p.topology_id = t.id
                       AND p.state IN ('queued', 'running', 'paused')
                     ORDER BY p.displaces NULLS LAST LIMIT 1) AS active_plan,
                    (SELECT jsonb_agg(p.terms ORDER BY p.id) FROM plans p WHERE p.topology_id = t.id
                       AND (p.state IN ('queued', 'running', 'paused')
                         OR (p.state IN ('failed', 'cancelled', 'superseded')
                           AND p.finished_at > COALESCE(
                             (SELECT l.finished_at FROM plans l WHERE l.topology_id = t.id
                                AND l.state = 'succeeded' AND settles_members(l.terms)
                              ORDER BY l.id DESC LIMIT 1), '-infinity')
                           AND p.terms -> 'leavers' <> '{}'
                           AND (p.started_at IS NOT NULL
                                OR EXISTS (SELECT 1 FROM topology_versions m
                                           WHERE m.topology_id = t.id AND m.plan_id = p.id))))) AS terms,
                    EXISTS (SELECT 1 FROM plans p WHERE p.topology_id = t.id
                              AND p.state IN ('queued', 'running')) AS \"plan_running!\"
             FROM topologies t JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             " + $clause,
            $($argument)*
        )
    };
}

impl TryFrom<TopologyRow> for StoredTopology {
    type Error = StoreError;

    fn try_from(row: TopologyRow) -> Result<Self, StoreError> {
        let terms: Vec<Terms> = match row.terms {
            Some(terms) => parse_json("plans", "terms", terms)?,
            None => vec![],
        };
        let layout: Layout = parse_json("topology_versions", "layout", row.layout)?;
        let leavers = terms.iter().flat_map(|terms| terms.leavers.clone());
        // A later version may have made a leaver a member again.
        let leavers = leavers.filter(|(node, _)| !layout.members().contains(node)).collect();
        Ok(Self {
            wanted: Topology {
                id: TopologyId(row.id),
                name: row.name,
                version: row.version,
                spec: parse_json("topology_versions", "spec", row.spec)?,
                layout,
            },
            labels: parse_json("topologies", "labels", row.labels)?,
            revision: row.revision,
            created: row.created,
            active_plan: row.active_plan.map(PlanId),
            plan_running: row.plan_running,
            leavers,
            primary_changes: terms.iter().flat_map(|t| t.primary_changes.clone()).collect(),
            last_phase: row.phase.zip(row.phase_since),
            created_at: row.created_at,
            updated_at: row.updated_at,
        })
    }
}

impl Store {
    /// Those of `sentinels` that another topology uses with the same master name, each with that
    /// topology's name.
    pub async fn watched_by(
        &self,
        sentinels: &[Address],
        master_name: &str,
        own: TopologyId,
    ) -> Result<Vec<(Address, String)>, StoreError> {
        let addresses: Vec<String> = sentinels.iter().map(ToString::to_string).collect();
        let rows = sqlx::query!(
            "SELECT t.name, s->>'address' AS \"address!\" FROM topologies t
             JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             CROSS JOIN LATERAL jsonb_array_elements(v.spec->'sentinels') s
             WHERE t.id <> $1 AND v.spec->>'master_name' = $2 AND s->>'address' = ANY($3)
             ORDER BY 2, 1",
            own.0,
            master_name,
            &addresses
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| Ok((parse_word("topology_versions", "spec", row.address)?, row.name)))
            .collect()
    }

    pub async fn topology(&self, name: &str) -> Result<StoredTopology, StoreError> {
        self.topology_by(None, Some(name)).await?.ok_or_else(|| unknown(name))
    }

    /// `None` if the topology was deleted.
    pub async fn topology_by_id(
        &self,
        id: TopologyId,
    ) -> Result<Option<StoredTopology>, StoreError> {
        self.topology_by(Some(id), None).await
    }

    async fn topology_by(
        &self,
        id: Option<TopologyId>,
        name: Option<&str>,
    ) -> Result<Option<StoredTopology>, StoreError> {
        let row = select_topologies!("WHERE t.id = $1 OR t.name = $2", id.map(|id| id.0), name)
            .fetch_optional(&self.pool)
            .await?;
        row.map(StoredTopology::try_from).transpose()
    }

    /// Topologies by name, at most `limit`.
    pub async fn topologies(
        &self,
        filter: &TopologyFilter,
        limit: i64,
    ) -> Result<Vec<StoredTopology>, StoreError> {
        let rows = select_topologies!(
            "WHERE ($1::text IS NULL OR t.name > $1) AND ($2::text[] IS NULL OR t.name = ANY($2))
               AND (cardinality($4::text[]) = 0 OR t.phase = ANY($4)) AND t.labels @> $5
             ORDER BY t.name LIMIT $3",
            filter.after,
            filter.visible.as_deref(),
            limit,
            &filter.phases,
            to_json(&filter.labels)?
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter().map(StoredTopology::try_from).collect()
    }

    /// The topology with the nodes that are still to leave. Only earlier versions know their zones and hosts.
    pub async fn standing_topology(
        &self,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<Topology, StoreError> {
        const VERSIONS: i64 = 20;
        let wanted = &stored.wanted;
        let Cow::Owned(layout) = stored.standing(seen) else { return Ok(wanted.clone()) };
        let versions = self.versions(wanted.id, &wanted.name, None, VERSIONS).await?;
        let earlier = versions.iter().flat_map(|version| version.wanted.spec.nodes());
        Ok(with_former_places(wanted, layout, &earlier.collect::<Vec<_>>()))
    }

    /// One version of a topology.
    pub async fn version(
        &self,
        id: TopologyId,
        name: &str,
        version: i32,
    ) -> Result<Option<StoredVersion>, StoreError> {
        let found = self.versions(id, name, version.checked_add(1), 1).await?;
        Ok(found.into_iter().find(|v| v.wanted.version == version))
    }

    /// The version that was wanted at a time.
    pub async fn version_at(
        &self,
        id: TopologyId,
        name: &str,
        at: DateTime<Utc>,
    ) -> Result<Option<StoredVersion>, StoreError> {
        let version = sqlx::query_scalar!(
            "SELECT max(version) FROM topology_versions WHERE topology_id = $1 AND created_at <= $2",
            id.0,
            at
        );
        match version.fetch_one(&self.pool).await? {
            Some(version) => self.version(id, name, version).await,
            None => Ok(None),
        }
    }

    /// A topology's versions older than `before`, newest first, at most `limit`.
    pub async fn versions(
        &self,
        id: TopologyId,
        name: &str,
        before: Option<i32>,
        limit: i64,
    ) -> Result<Vec<StoredVersion>, StoreError> {
        let rows = sqlx::query!(
            "SELECT version, parent, spec, layout, plan_id, author, created_at FROM topology_versions
             WHERE topology_id = $1 AND ($2::int IS NULL OR version < $2)
             ORDER BY version DESC LIMIT $3",
            id.0,
            before,
            limit
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter()
            .map(|r| {
                Ok(StoredVersion {
                    wanted: Topology {
                        id,
                        name: name.to_owned(),
                        version: r.version,
                        spec: parse_json("topology_versions", "spec", r.spec)?,
                        layout: parse_json("topology_versions", "layout", r.layout)?,
                    },
                    parent: r.parent,
                    plan: r.plan_id.map(PlanId),
                    author: r.author,
                    created_at: r.created_at,
                })
            })
            .collect()
    }

    /// Replaces the labels, if version and revision are still these.
    pub async fn relabel(
        &self,
        id: TopologyId,
        version: i32,
        revision: i32,
        labels: &Labels,
        actor: &str,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        record_label_change(&mut tx, id, labels).await?;
        let done = sqlx::query!(
            "UPDATE topologies SET labels = $4, revision = revision + 1, updated_at = now()
             WHERE id = $1 AND version = $2 AND revision = $3",
            id.0,
            version,
            revision,
            to_json(labels)?
        )
        .execute(&mut *tx)
        .await?;
        if done.rows_affected() == 0 {
            return Err(StoreError::Changed("the topology"));
        }
        let event = NewEvent::new(
            EventType::TopologyChanged,
            serde_json::json!({ "version": version, "labels": labels }),
        );
        journal::append(&mut tx, Some(id), &[event.by(actor)]).await?;
        Ok(tx.commit().await?)
    }
}

fn unknown(name: &str) -> StoreError {
    Refusal::NotFound { kind: "topology", name: name.to_owned() }.into()
}

/// Call before the topology's row gets the new labels.
async fn record_label_change(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    labels: &Labels,
) -> Result<(), StoreError> {
    sqlx::query!(
        "INSERT INTO label_changes (topology_id, labels_before, labels_after)
         SELECT id, labels, $2 FROM topologies WHERE id = $1 AND labels <> $2",
        topology.0,
        to_json(labels)?
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}
