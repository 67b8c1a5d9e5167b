//! Registered nodes and what was last seen of each.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use sqlx::{Postgres, Transaction};

use super::columns::{parse_json, parse_word, to_json, violated_constraint};
use super::notifications::invalidate_keeper_caches;
use super::{Store, StoreError, journal};
use crate::clock::new_id;
use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::id::NodeId;
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::{Address, Labels, NodeKind};
use crate::domain::model::refusal::Refusal;
use crate::domain::model::spec::{NodeSpec, Spec, TlsSpec};
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::sighting::Sighting;

/// A registered node.
#[derive(Debug, Clone, PartialEq)]
pub struct Node {
    pub id: NodeId,
    pub address: Address,
    pub zone: String,
    pub host: Option<String>,
    pub labels: Labels,
    pub credential: Option<String>,
    /// Its TLS settings while it belongs to no topology; `None` for plaintext.
    pub tls: Option<TlsSpec>,
    pub kind: NodeKind,
    pub maintenance: bool,
    pub health: Health,
    pub sighting: Option<Sighting>,
    pub observed_at: Option<DateTime<Utc>>,
    pub created_at: DateTime<Utc>,
    /// Names of the topologies that it belongs to.
    pub topologies: Vec<String>,
}

/// What is known of a node when it is registered.
#[derive(Debug, Clone, PartialEq)]
pub struct NewNode {
    pub address: Address,
    pub zone: String,
    pub host: Option<String>,
    pub labels: Labels,
    pub credential: Option<String>,
    /// Its TLS settings while it belongs to no topology; `None` for plaintext.
    pub tls: Option<TlsSpec>,
    pub kind: NodeKind,
    pub maintenance: bool,
}

impl NewNode {
    /// The nodes that a spec names.
    #[must_use]
    pub fn of_spec(spec: &Spec) -> Vec<Self> {
        // The node keeps the name of its credential, so that Reeve can still log in there when the
        // topology is gone.
        let names = spec.credentials();
        let login = |kind| match kind {
            NodeKind::Data => names.admin.clone(),
            NodeKind::Sentinel => names.sentinel.clone(),
        };
        let tls = |kind| {
            let plain = |tls: &&TlsSpec| kind == NodeKind::Sentinel && tls.sentinels == Some(false);
            spec.tls().filter(|tls| !plain(tls)).cloned()
        };
        let new = |n: &NodeSpec, kind| Self {
            address: n.address.clone(),
            zone: n.zone.clone(),
            host: n.host.clone(),
            labels: Labels::new(),
            credential: names.nodes.get(&n.address).cloned().or_else(|| login(kind)),
            tls: tls(kind),
            kind,
            maintenance: false,
        };
        let data = spec.nodes().iter().map(|n| new(n, NodeKind::Data));
        let sentinels = spec.sentinels().iter().map(|n| new(n, NodeKind::Sentinel));
        data.chain(sentinels).collect()
    }
}

/// What a `PATCH` may change; a field that is left out stays.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct NodeChange {
    pub zone: Option<String>,
    pub host: Option<Option<String>>,
    pub labels: Option<Labels>,
    pub credential: Option<Option<String>>,
    pub tls: Option<Option<TlsSpec>>,
    pub maintenance: Option<bool>,
}

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeFilter {
    pub topology: Option<String>,
    pub zone: Option<String>,
    pub health: Option<Health>,
    /// `primary`, `replica` or `sentinel`, as last seen.
    pub role: Option<String>,
    pub unassigned: bool,
    /// Only nodes with all of these.
    #[serde(default)]
    pub labels: Labels,
    pub pool: Option<String>,
    /// The address after which the page begins.
    pub after: Option<String>,
    /// The topologies the reader may see, which limits both the nodes and their topology names;
    /// `None` for all.
    pub visible: Option<Vec<String>>,
}

struct NodeRow {
    id: uuid::Uuid,
    address: String,
    zone: String,
    host: Option<String>,
    labels: serde_json::Value,
    credential: Option<String>,
    tls: Option<serde_json::Value>,
    kind: String,
    maintenance: bool,
    health: String,
    sighting: Option<serde_json::Value>,
    observed_at: Option<DateTime<Utc>>,
    created_at: DateTime<Utc>,
    topologies: Vec<String>,
}

impl TryFrom<NodeRow> for Node {
    type Error = StoreError;

    fn try_from(row: NodeRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: NodeId(row.id),
            address: parse_word("nodes", "address", row.address)?,
            zone: row.zone,
            host: row.host,
            labels: parse_json("nodes", "labels", row.labels)?,
            credential: row.credential,
            tls: row.tls.map(|tls| parse_json("nodes", "tls", tls)).transpose()?,
            kind: parse_word("nodes", "kind", row.kind)?,
            maintenance: row.maintenance,
            health: parse_word("nodes", "health", row.health)?,
            sighting: row.sighting.map(|s| parse_json("nodes", "sighting", s)).transpose()?,
            observed_at: row.observed_at,
            created_at: row.created_at,
            topologies: row.topologies,
        })
    }
}

/// Registers a node, or updates the credential, zone, host and TLS settings of a known address.
/// Returns the node's id, and whether it is new.
pub(super) async fn ensure(
    tx: &mut Transaction<'_, Postgres>,
    node: &NewNode,
) -> Result<(NodeId, bool), StoreError> {
    let address = node.address.to_string();
    let (id, tls) = (new_id(), node.tls.as_ref().map(to_json).transpose()?);
    let made = sqlx::query!(
        "INSERT INTO nodes (id, address, zone, host, labels, credential, kind, maintenance, tls)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
         ON CONFLICT (address) DO NOTHING",
        id,
        address,
        node.zone,
        node.host,
        to_json(&node.labels)?,
        node.credential,
        kind(node.kind),
        node.maintenance,
        tls
    )
    .execute(&mut **tx)
    .await?
    .rows_affected()
        == 1;
    if !made {
        sqlx::query!(
            "UPDATE nodes SET credential = coalesce($2, credential), zone = $3, host = coalesce($4, host),
                 tls = coalesce($5, tls)
             WHERE address = $1 AND (credential, zone, host, tls)
                 IS DISTINCT FROM (coalesce($2, credential), $3, coalesce($4, host), coalesce($5, tls))",
            address,
            node.credential,
            node.zone,
            node.host,
            tls
        )
        .execute(&mut **tx)
        .await?;
    }
    let id = sqlx::query_scalar!("SELECT id FROM nodes WHERE address = $1", address)
        .fetch_one(&mut **tx)
        .await?;
    Ok((NodeId(id), made))
}

/// The event of a node that was registered.
pub(super) fn registered(address: &Address, zone: &str, id: NodeId, actor: &str) -> NewEvent {
    let data = serde_json::json!({ "node": id, "address": address, "zone": zone });
    NewEvent::new(EventType::NodeRegistered, data).by(actor)
}

pub(super) fn kind(kind: NodeKind) -> &'static str {
    match kind {
        NodeKind::Data => "data",
        NodeKind::Sentinel => "sentinel",
    }
}

impl Store {
    /// Registers a node; its address must be new.
    pub async fn register_node(&self, node: &NewNode, actor: &str) -> Result<NodeId, StoreError> {
        let mut tx = self.pool.begin().await?;
        let (id, made) = ensure(&mut tx, node).await?;
        if !made {
            return Err(Refusal::NameTaken(node.address.to_string()).into());
        }
        journal::append(&mut tx, None, &[registered(&node.address, &node.zone, id, actor)]).await?;
        tx.commit().await?;
        Ok(id)
    }

    pub async fn node(&self, id: NodeId) -> Result<Node, StoreError> {
        let row = sqlx::query_as!(
            NodeRow,
            "SELECT n.id, n.address, n.zone, n.host, n.labels, n.credential, n.kind, n.maintenance,
                    n.health, coalesce(latest_sighting(n.id, n.observed_at), n.sighting) AS sighting,
                    n.observed_at, n.created_at, n.tls,
                    ARRAY(SELECT t.name FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                          WHERE tn.node_id = n.id ORDER BY t.name) AS \"topologies!\"
             FROM nodes n WHERE n.id = $1",
            id.0
        )
        .fetch_optional(&self.pool)
        .await?;
        row.ok_or(Refusal::NotFound { kind: "node", name: id.to_string() })?.try_into()
    }

    /// Nodes by address, at most `limit`.
    pub async fn nodes(&self, filter: &NodeFilter, limit: i64) -> Result<Vec<Node>, StoreError> {
        let rows = sqlx::query_as!(
            NodeRow,
            "SELECT n.id, n.address, n.zone, n.host, n.labels, n.credential, n.kind, n.maintenance,
                    n.health, coalesce(latest_sighting(n.id, n.observed_at), n.sighting) AS sighting,
                    n.observed_at, n.created_at, n.tls,
                    ARRAY(SELECT t.name FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                          WHERE tn.node_id = n.id AND ($7::text[] IS NULL OR t.name = ANY($7))
                          ORDER BY t.name) AS \"topologies!\"
             FROM nodes n
             WHERE ($1::text IS NULL OR address > $1)
               AND ($2::text IS NULL OR n.id = ANY(ARRAY(
                   SELECT tn.node_id FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                   WHERE t.name = $2 AND ($7 IS NULL OR t.name = ANY($7)))))
               AND ($3::text IS NULL OR zone = $3)
               AND ($4::text IS NULL OR health = $4)
               AND ($5::text IS NULL OR sighting->>'role' = $5)
               AND (NOT $6 OR NOT EXISTS (SELECT FROM topology_nodes tn WHERE tn.node_id = n.id))
               AND ($7 IS NULL OR EXISTS (
                   SELECT FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                   WHERE tn.node_id = n.id AND t.name = ANY($7)))
               AND n.labels @> $9
               AND ($10::text IS NULL OR $10 = coalesce((SELECT pool FROM pool_loans WHERE node_id = n.id), pool_of(n.labels)))
             ORDER BY address LIMIT $8",
            filter.after,
            filter.topology,
            filter.zone,
            filter.health.map(Health::as_str),
            filter.role,
            filter.unassigned,
            filter.visible.as_deref(), limit, to_json(&filter.labels)?, filter.pool
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter().map(Node::try_from).collect()
    }

    pub async fn change_node(&self, id: NodeId, change: &NodeChange) -> Result<Node, StoreError> {
        let labels = change.labels.as_ref().map(to_json).transpose()?;
        let tls = change.tls.as_ref().and_then(Option::as_ref).map(to_json).transpose()?;
        let done = sqlx::query!(
            "UPDATE nodes SET zone = coalesce($2, zone),
                 host = CASE WHEN $3 THEN $4 ELSE host END,
                 labels = coalesce($5, labels),
                 credential = CASE WHEN $6 THEN $7 ELSE credential END,
                 maintenance = coalesce($8, maintenance),
                 tls = CASE WHEN $9 THEN $10 ELSE tls END
             WHERE id = $1",
            id.0,
            change.zone,
            change.host.is_some(),
            change.host.clone().flatten(),
            labels,
            change.credential.is_some(),
            change.credential.clone().flatten(),
            change.maintenance,
            change.tls.is_some(),
            tls
        )
        .execute(&self.pool)
        .await?;
        if done.rows_affected() == 0 {
            return Err(Refusal::NotFound { kind: "node", name: id.to_string() }.into());
        }
        self.node(id).await
    }

    /// Forgets a node that no topology names, with the marks on it.
    pub async fn delete_node(&self, id: NodeId, events: &[NewEvent]) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        // A node removed from its topology while down is still assigned, only because of its marks.
        // Release it here, and likewise a Sentinel that a plan removed which did not succeed.
        sqlx::query!(
            "DELETE FROM topology_nodes tn USING nodes n, topologies t, topology_versions v
             WHERE tn.node_id = $1 AND n.id = $1 AND (n.health = 'down' OR tn.kind = 'sentinel')
               AND t.id = tn.topology_id AND v.topology_id = t.id AND v.version = t.version
               AND NOT ((v.spec -> 'nodes') || coalesce(v.spec -> 'sentinels', '[]'))
                       @> jsonb_build_array(jsonb_build_object('address', n.address))
               AND NOT EXISTS (SELECT 1 FROM plans p WHERE p.topology_id = t.id
                               AND p.state IN ('queued', 'running', 'paused'))",
            id.0
        )
        .execute(&mut *tx)
        .await?;
        let deleted =
            sqlx::query_scalar!("DELETE FROM nodes WHERE id = $1 RETURNING address", id.0)
                .fetch_optional(&mut *tx)
                .await;
        let address = match deleted {
            Err(error) if violated_constraint(&error) == Some("topology_nodes_node_id_fkey") => {
                return Err(Refusal::InUse(
                    "the node belongs to a topology; remove it there first. One that was removed while it did not answer is given up when it is down and no plan is active; one that is back is taken out by repair".to_owned(),
                )
                .into());
            }
            Err(error) => return Err(error.into()),
            Ok(None) => {
                return Err(Refusal::NotFound { kind: "node", name: id.to_string() }.into());
            }
            Ok(Some(address)) => address,
        };
        let marks = sqlx::query!("DELETE FROM marks WHERE node = $1", address);
        if marks.execute(&mut *tx).await?.rows_affected() > 0 {
            invalidate_keeper_caches(&mut *tx).await?;
        }
        sqlx::query!("DELETE FROM former_topologies WHERE node_id = $1", id.0)
            .execute(&mut *tx)
            .await?;
        journal::append(&mut tx, None, events).await?;
        Ok(tx.commit().await?)
    }

    /// Whether a node is flagged as under maintenance.
    pub async fn in_maintenance(&self, node: &Address) -> Result<bool, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT maintenance FROM nodes WHERE address = $1",
            node.to_string()
        );
        Ok(found.fetch_optional(&self.pool).await?.unwrap_or(false))
    }

    /// The names of the topologies that hold any of these data nodes, by address.
    pub async fn nodes_taken(
        &self,
        addresses: &[Address],
    ) -> Result<Vec<(Address, String)>, StoreError> {
        let addresses: Vec<String> = addresses.iter().map(ToString::to_string).collect();
        let rows = sqlx::query!(
            "SELECT n.address, t.name FROM nodes n
             JOIN topology_nodes tn ON tn.node_id = n.id AND tn.kind = 'data'
             JOIN topologies t ON t.id = tn.topology_id WHERE n.address = ANY($1)",
            &addresses
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter().map(|r| Ok((parse_word("nodes", "address", r.address)?, r.name))).collect()
    }

    /// The name of a topology besides `own` that was last seen with this process as a data node, even if that is silent
    /// now. Reads all nodes, so it is for rare occasions.
    pub async fn other_owner_of(
        &self,
        run_id: &str,
        own: TopologyId,
    ) -> Result<Option<String>, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT t.name FROM nodes n
             JOIN topology_nodes tn ON tn.node_id = n.id AND tn.kind = 'data'
             JOIN topologies t ON t.id = tn.topology_id
             WHERE n.sighting ->> 'run_id' = $1 AND t.id <> $2 LIMIT 1",
            run_id,
            own.0
        );
        Ok(found.fetch_optional(&self.pool).await?)
    }

    /// Like [`Self::refresh_observation`], for nodes that belong to no topology.
    pub async fn refresh_unassigned(
        &self,
        seen: &BTreeMap<Address, Sighting>,
    ) -> Result<(), StoreError> {
        refresh_sightings(&self.pool, seen).await
    }

    /// Stores the sightings of nodes that belong to no topology, with their events.
    pub async fn record_unassigned(
        &self,
        seen: &BTreeMap<Address, Sighting>,
        health: &BTreeMap<Address, Health>,
        events: &[NewEvent],
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        record_sightings(&mut tx, seen, health).await?;
        journal::append(&mut tx, None, events).await?;
        Ok(tx.commit().await?)
    }
}

/// Shares sightings that show nothing new, without writing them to the WAL.
pub(super) async fn refresh_sightings(
    database: impl sqlx::PgExecutor<'_>,
    seen: &BTreeMap<Address, Sighting>,
) -> Result<(), StoreError> {
    let addresses: Vec<String> = seen.keys().map(ToString::to_string).collect();
    let sightings: Vec<serde_json::Value> = seen.values().map(to_json).collect::<Result<_, _>>()?;
    // In address order, as in `record_sightings`.
    sqlx::query!(
        "INSERT INTO latest_sightings (node_id, follows, sighting)
         SELECT n.id, n.observed_at, u.sighting
         FROM unnest($1::text[], $2::jsonb[]) WITH ORDINALITY AS u(address, sighting, place)
         JOIN nodes n ON n.address = u.address WHERE n.observed_at IS NOT NULL ORDER BY u.place
         ON CONFLICT (node_id) DO UPDATE SET follows = EXCLUDED.follows, sighting = EXCLUDED.sighting",
&addresses, &sightings
).execute(database).await?;
    Ok(())
}

/// Keeps what was seen of each node in the nodes' own rows.
pub(super) async fn record_sightings(
    tx: &mut Transaction<'_, Postgres>,
    seen: &BTreeMap<Address, Sighting>,
    health: &BTreeMap<Address, Health>,
) -> Result<(), StoreError> {
    let addresses: Vec<String> = seen.keys().map(ToString::to_string).collect();
    let of = |a: &Address| health.get(a).copied().unwrap_or_default().as_str().to_owned();
    let health: Vec<String> = seen.keys().map(of).collect();
    let sightings: Vec<serde_json::Value> = seen.values().map(to_json).collect::<Result<_, _>>()?;
    // Rows are locked in address order, so that topologies that share Sentinels cannot deadlock.
    sqlx::query!(
        "WITH locked AS (
             SELECT n.id, u.health, u.sighting
             FROM unnest($1::text[], $2::text[], $3::jsonb[]) WITH ORDINALITY AS u(address, health, sighting, place)
             JOIN nodes n ON n.address = u.address
             ORDER BY u.place FOR NO KEY UPDATE OF n
         )
         UPDATE nodes n SET health = locked.health, sighting = locked.sighting, observed_at = clock_timestamp()
         FROM locked WHERE n.id = locked.id",
        &addresses,
        &health,
        &sightings
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}
