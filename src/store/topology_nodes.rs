//! Which nodes belong to which topology. A data node belongs to one at most, a Sentinel may watch
//! several.

use sqlx::{Postgres, Transaction};

use super::nodes::{self, NewNode};
use super::notifications::invalidate_keeper_caches;
use super::{StoreError, pool_loans};
use crate::domain::model::event::NewEvent;
use crate::domain::model::id::{NodeId, TopologyId};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::Spec;
use crate::domain::model::topology::Topology;

/// Assigns nodes to a new topology, registering unknown ones. Returns the registration events.
pub(super) async fn assign_first(
    tx: &mut Transaction<'_, Postgres>,
    wanted: &Topology,
    new_nodes: &[NewNode],
    actor: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let (events, untied) = tie_all(tx, wanted.id, wanted.spec.pool(), new_nodes, actor).await?;
    let addresses: Vec<String> = new_nodes.iter().map(|node| node.address.to_string()).collect();
    forget_absence(tx, wanted.id, &addresses).await?;
    let taken = |position: usize| {
        let address = &addresses[position];
        FieldError::new(
            format!("/spec/nodes/{position}/address"),
            format!("{address} belongs to another topology; name a node that is free"),
        )
    };
    let taken: Vec<FieldError> = untied.into_iter().map(taken).collect();
    if taken.is_empty() { Ok(events) } else { Err(Refusal::NodeTaken(taken).into()) }
}

/// Assigns nodes, registering unknown ones. Returns the registration events, and the positions of the nodes that [`tie`]
/// did not assign.
async fn tie_all(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    pool: Option<&str>,
    nodes: &[NewNode],
    actor: &str,
) -> Result<(Vec<NewEvent>, Vec<usize>), StoreError> {
    let (mut events, mut tied, mut untied) = (Vec::new(), Vec::new(), Vec::new());
    // In address order, so that two requests for the same nodes cannot deadlock.
    let mut ordered: Vec<(usize, &NewNode)> = nodes.iter().enumerate().collect();
    ordered.sort_by_key(|(_, node)| &node.address);
    for (position, node) in ordered {
        let (id, made) = nodes::ensure(tx, node).await?;
        if made {
            events.push(nodes::registered(&node.address, &node.zone, id, actor));
        }
        if tie(tx, topology, id, node).await? {
            tied.push(id.0);
        } else {
            untied.push(position);
        }
    }
    if !tied.is_empty() {
        pool_loans::take_reserved(tx, topology, pool, &tied).await?;
    }
    Ok((events, untied))
}

/// Assigns one node. Returns `false` if this topology has it already, or if it is a data node of another one.
async fn tie(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    id: NodeId,
    node: &NewNode,
) -> Result<bool, StoreError> {
    let tied = sqlx::query!(
        "INSERT INTO topology_nodes (topology_id, node_id, kind) VALUES ($1, $2, $3)
         ON CONFLICT DO NOTHING",
        topology.0,
        id.0,
        nodes::kind(node.kind)
    );
    Ok(tied.execute(&mut **tx).await?.rows_affected() > 0)
}

/// Deletes the marks of other topologies that these nodes left while dead: those need no longer
/// watch for the nodes' return, or remove users from them.
async fn forget_absence(
    tx: &mut Transaction<'_, Postgres>,
    id: TopologyId,
    addresses: &[String],
) -> Result<(), StoreError> {
    let forgotten = sqlx::query!(
        "DELETE FROM marks WHERE topology_id <> $1 AND node = ANY($2)
             AND (key = 'identity:' OR is_lasting_mark(key))",
        id.0,
        addresses
    )
    .execute(&mut **tx)
    .await?;
    if forgotten.rows_affected() > 0 {
        invalidate_keeper_caches(&mut **tx).await?;
    }
    Ok(())
}

/// Assigns a new version's nodes to the topology, registering unknown ones. Returns the
/// registration events.
pub(super) async fn assign(
    tx: &mut Transaction<'_, Postgres>,
    id: TopologyId,
    spec: &Spec,
    actor: &str,
) -> Result<Vec<NewEvent>, StoreError> {
    let (events, _) = tie_all(tx, id, spec.pool(), &NewNode::of_spec(spec), actor).await?;
    let addresses: Vec<String> = spec.nodes().iter().map(|n| n.address.to_string()).collect();
    let elsewhere = sqlx::query!(
        "SELECT n.address FROM nodes n JOIN topology_nodes tn ON tn.node_id = n.id
         WHERE n.address = ANY($2) AND tn.topology_id <> $1 AND tn.kind = 'data'",
        id.0,
        &addresses
    )
    .fetch_all(&mut **tx)
    .await?;
    let taken = |address: String| {
        FieldError::new("/intent", format!("{address} belongs to another topology by now"))
    };
    if elsewhere.is_empty() {
        forget_absence(tx, id, &addresses).await?;
        return Ok(events);
    }
    Err(Refusal::NodeTaken(elsewhere.into_iter().map(|r| taken(r.address)).collect()).into())
}

/// Releases the nodes that the topology no longer names. A node with a mark stays assigned until it
/// is cleaned up, unless its marks only record ACL users or that it left while dead.
pub(super) async fn release(
    tx: &mut Transaction<'_, Postgres>,
    id: TopologyId,
) -> Result<(), StoreError> {
    sqlx::query!(
        "WITH released AS (
         DELETE FROM topology_nodes tn USING nodes n, topologies t, topology_versions v
         WHERE tn.topology_id = $1 AND n.id = tn.node_id
           AND t.id = $1 AND v.topology_id = $1 AND v.version = t.version
           AND NOT ((v.spec -> 'nodes') || coalesce(v.spec -> 'sentinels', '[]'))
                   @> jsonb_build_array(jsonb_build_object('address', n.address))
           AND NOT EXISTS (SELECT 1 FROM marks m
                           WHERE m.topology_id = $1 AND m.node = n.address AND m.key <> 'identity:'
                             AND NOT is_lasting_mark(m.key))
         RETURNING tn.node_id, tn.kind, t.labels)
         INSERT INTO former_topologies (node_id, topology_id, labels)
         SELECT node_id, $1, labels FROM released WHERE kind = 'data'
         ON CONFLICT (node_id) DO UPDATE SET topology_id = $1, labels = excluded.labels",
        id.0
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

/// Notes where the data nodes of a topology belonged that is about to be deleted, while its labels can still be read.
pub(super) async fn note_former(
    tx: &mut Transaction<'_, Postgres>,
    id: TopologyId,
) -> Result<(), StoreError> {
    sqlx::query!(
        "INSERT INTO former_topologies (node_id, topology_id, labels)
         SELECT tn.node_id, t.id, t.labels FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
         WHERE t.id = $1 AND tn.kind = 'data'
         ON CONFLICT (node_id) DO UPDATE SET topology_id = $1, labels = excluded.labels",
        id.0
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}
