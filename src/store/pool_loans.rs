//! The nodes that pools have given out. A loan is `reserved` by a request, `used` from the transaction that gives the
//! node to a topology, `returning` when that has let go of it, and ends when the node is clean. A node that needs an
//! admin's eye is `held`, and `cleared` when they have allowed to empty it.

use sqlx::{Postgres, Transaction};
use uuid::Uuid;

use super::columns::{parse_json, parse_word, to_json};
use super::notifications::invalidate_keeper_caches;
use super::{Store, StoreError, pools};
use crate::domain::model::size::bytes;
use crate::domain::model::{Address, FieldError, NodeId, NodeSpec, Refusal, TlsSpec, TopologyId};
use crate::domain::pools::{Baseline, Demand, Holding, Pool, Standing, choose};

/// What a request asks of a pool.
#[derive(Debug)]
pub struct Reservation<'a> {
    pub request: Uuid,
    pub pool: &'a Pool,
    pub demand: &'a Demand,
    /// What the topology has in all afterwards.
    pub holding: &'a Holding,
    pub login: &'a str,
    /// Nodes that have just proved unfit.
    pub without: &'a [Address],
}

#[derive(Debug, Clone)]
pub struct Loan {
    pub node: NodeId,
    pub address: Address,
    pub tls: Option<TlsSpec>,
    pub request: Uuid,
    pub state: String,
    pub login: String,
    pub former_login: Option<String>,
    pub baseline: Option<Baseline>,
}

/// A member from a pool that is down, while another node of its zone answers.
#[derive(Debug, Clone)]
pub struct DeadMember {
    pub node: NodeId,
    pub address: Address,
    pub topology: String,
}

/// Turns the reservations of nodes that a topology has just got into loans, and refuses any other node of a pool.
pub(super) async fn take_reserved(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
    pool: Option<&str>,
    nodes: &[Uuid],
) -> Result<(), StoreError> {
    let refused = sqlx::query!(
        r#"WITH taken AS (
             UPDATE pool_loans l SET state = 'used', since = clock_timestamp() FROM topologies t
             WHERE t.id = $1 AND l.node_id = ANY($3) AND l.topology = t.name AND l.pool = $2
               AND l.state = 'reserved' AND l.baseline IS NOT NULL RETURNING l.node_id)
           SELECT n.address, coalesce(l.pool, pool_of(n.labels)) AS "pool!"
           FROM nodes n LEFT JOIN pool_loans l ON l.node_id = n.id
           WHERE n.id = ANY($3) AND n.id NOT IN (SELECT node_id FROM taken)
             AND coalesce(l.pool, pool_of(n.labels)) IS NOT NULL LIMIT 1"#,
        topology.0,
        pool,
        nodes
    );
    let refused = refused.fetch_optional(&mut **tx).await?;
    refused.map_or(Ok(()), |row| Err(belongs_to_pool(&row.address, &row.pool).into()))
}

#[must_use]
pub fn belongs_to_pool(node: &str, pool: &str) -> Refusal {
    let why = format!("{node} belongs to the pool `{pool}`: order with `pool` and `size` instead");
    Refusal::NodeTaken(vec![FieldError::new("", why)])
}

/// The nodes of a topology that is forgotten still have its data.
pub(super) async fn hold_all(
    tx: &mut Transaction<'_, Postgres>,
    topology: TopologyId,
) -> Result<(), StoreError> {
    sqlx::query!(
        "UPDATE pool_loans l SET state = 'held', why = 'its topology `' || l.topology || '` was forgotten, not dissolved'
         FROM topology_nodes tn WHERE tn.topology_id = $1 AND tn.node_id = l.node_id",
        topology.0
    )
    .execute(&mut **tx)
    .await?;
    Ok(())
}

async fn holdings(
    tx: &mut Transaction<'_, Postgres>,
    pool: &str,
) -> Result<Vec<Holding>, StoreError> {
    let rows = sqlx::query!(
        r#"SELECT l.topology, (array_agg(l.labels ORDER BY l.since))[1] AS "labels!", count(*) AS "nodes!",
             max(l.asked) FILTER (WHERE l.asked_at > clock_timestamp() - interval '2 minutes') AS asked,
             max(v.spec ->> 'size') AS size
           FROM pool_loans l LEFT JOIN topology_nodes tn ON tn.node_id = l.node_id
           LEFT JOIN topologies t ON t.id = tn.topology_id
           LEFT JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
           WHERE l.pool = $1 AND (l.state = 'reserved' OR (l.state = 'used' AND t.id IS NOT NULL))
           GROUP BY l.topology"#,
        pool
    );
    let mut all = Vec::new();
    for row in rows.fetch_all(&mut **tx).await? {
        let size = row.size.as_deref().and_then(bytes).max(row.asked.map(i64::unsigned_abs));
        all.push(Holding {
            topology: row.topology,
            labels: parse_json("pool_loans", "labels", row.labels)?,
            size: size.unwrap_or(0),
            nodes: usize::try_from(row.nodes).unwrap_or(0),
        });
    }
    Ok(all)
}

impl Store {
    /// Checks the quota and chooses nodes, one request of a pool at a time. With `keeps`, they are reserved.
    pub async fn reserve(
        &self,
        asked: &Reservation<'_>,
        keeps: bool,
    ) -> Result<Vec<NodeSpec>, StoreError> {
        let Reservation { request, pool, demand, holding, login, without } = *asked;
        let mut tx = self.pool.begin().await?;
        sqlx::query_scalar!("SELECT name FROM pools WHERE name = $1 FOR NO KEY UPDATE", pool.name)
            .fetch_optional(&mut *tx)
            .await?;
        if let Some(quota) = &pool.quota {
            quota.refuse_beyond(&holdings(&mut tx, &pool.name).await?, holding)?;
        }
        let mut stock = pools::stock(&mut *tx, pool).await?;
        for node in stock.iter_mut().filter(|node| without.contains(&node.place.address)) {
            node.standing = Standing::Used;
        }
        let chosen = choose(&stock, demand)?;
        let number = |bytes: u64| i64::try_from(bytes).unwrap_or(i64::MAX);
        if keeps {
            let addresses: Vec<String> =
                chosen.iter().map(|it| it.place.address.to_string()).collect();
            let capacities: Vec<i64> = chosen.iter().map(|it| number(it.capacity)).collect();
            sqlx::query!(
                "INSERT INTO pool_loans (node_id, pool, request, topology, labels, state, capacity, login, former_login)
                 SELECT n.id, $1, $2, $3, $4, 'reserved', c.capacity, $5, n.credential
                 FROM unnest($6::text[], $7::bigint[]) AS c(address, capacity) JOIN nodes n USING (address)",
                pool.name,
                request,
                holding.topology,
                to_json(&holding.labels)?,
                login,
                &addresses,
                &capacities
            )
            .execute(&mut *tx)
            .await?;
            sqlx::query!(
                "UPDATE pool_loans SET asked = $2, asked_at = clock_timestamp()
                 WHERE topology = $1 AND state IN ('reserved', 'used')",
                holding.topology,
                number(holding.size)
            )
            .execute(&mut *tx)
            .await?;
        }
        tx.commit().await?;
        Ok(chosen.into_iter().map(|node| node.place.clone()).collect())
    }

    /// Gives back what a request has reserved and no topology has taken.
    pub async fn end_reservation(&self, request: Uuid, topology: &str) -> Result<(), StoreError> {
        sqlx::query!(
            "DELETE FROM pool_loans WHERE request = $1 AND state = 'reserved' AND baseline IS NULL",
            request
        )
        .execute(&self.pool)
        .await?;
        sqlx::query!(
            "UPDATE pool_loans SET asked = 0, since = CASE state WHEN 'reserved' THEN clock_timestamp() ELSE since END,
                state = CASE state WHEN 'reserved' THEN 'returning' ELSE state END
             WHERE topology = $2 AND (request = $1 OR state = 'used')",
            request,
            topology
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// The loans of one request, or else those that are to be cleaned.
    pub async fn loans(&self, request: Option<Uuid>) -> Result<Vec<Loan>, StoreError> {
        let rows = sqlx::query!(
            "SELECT l.node_id, n.address, n.tls, l.request, l.state, l.login, l.former_login, l.baseline
             FROM pool_loans l JOIN nodes n ON n.id = l.node_id
             WHERE l.request = $1 OR ($1 IS NULL AND l.state IN ('returning', 'cleared')) ORDER BY l.since",
            request
        );
        let mut all = Vec::new();
        for row in rows.fetch_all(&self.pool).await? {
            all.push(Loan {
                node: NodeId(row.node_id),
                address: parse_word("nodes", "address", row.address)?,
                tls: row.tls.map(|it| parse_json("nodes", "tls", it)).transpose()?,
                request: row.request,
                state: row.state,
                login: row.login,
                former_login: row.former_login,
                baseline: row
                    .baseline
                    .map(|it| parse_json("pool_loans", "baseline", it))
                    .transpose()?,
            });
        }
        Ok(all)
    }

    /// Fails unless the loan is still as it was read. A reserved one gets its baseline, before the node is changed.
    pub async fn confirm_loan(&self, loan: &Loan, baseline: &Baseline) -> Result<(), StoreError> {
        let confirmed = sqlx::query!(
            "UPDATE pool_loans SET baseline = $4 WHERE node_id = $1 AND request = $2 AND state = $3",
            loan.node.0,
            loan.request,
            loan.state,
            to_json(baseline)?
        );
        match confirmed.execute(&self.pool).await?.rows_affected() {
            0 => Err(StoreError::Changed("the pool")),
            _ => Ok(()),
        }
    }

    /// Keeps a node out of its pool until an admin has looked, if its loan is still in this state.
    pub async fn hold_node(&self, node: NodeId, state: &str, why: &str) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE pool_loans SET state = 'held', why = $3, since = clock_timestamp() WHERE node_id = $1 AND state = $2",
            node.0,
            state,
            why
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Allows a held node to be emptied and cleaned.
    pub async fn clear_held_node(&self, pool: &str, node: &Address) -> Result<(), StoreError> {
        let found = sqlx::query!(
            r#"SELECT l.node_id, (SELECT t.name FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                                  WHERE tn.node_id = n.id LIMIT 1) AS topology
               FROM pool_loans l JOIN nodes n ON n.id = l.node_id WHERE l.pool = $1 AND n.address = $2 AND l.state = 'held'"#,
            pool,
            node.to_string()
        );
        let found = found.fetch_optional(&self.pool).await?;
        let found = found.ok_or(Refusal::NotFound { kind: "held node", name: node.to_string() })?;
        if let Some(topology) = found.topology {
            return Err(Refusal::InUse(format!(
                "`{topology}` has yet to take {node} out: run a repair there first"
            ))
            .into());
        }
        sqlx::query!(
            "UPDATE pool_loans SET state = 'cleared', since = clock_timestamp() WHERE node_id = $1 AND state = 'held'",
            found.node_id
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Notes the nodes that topologies have let go of, and the reservations of requests that died.
    pub async fn note_returns(&self) -> Result<(), StoreError> {
        // Whoever answers at the address much later may be another server.
        sqlx::query!(
            "UPDATE pool_loans SET state = 'held', why = 'it did not answer while it was to be cleaned'
             WHERE state IN ('returning', 'cleared') AND since < clock_timestamp() - interval '10 minutes'"
        )
        .execute(&self.pool)
        .await?;
        sqlx::query!(
            "UPDATE pool_loans l SET since = clock_timestamp(), why = 'it left its topology while it did not answer',
               state = CASE WHEN l.state = 'used' AND n.health = 'down' THEN 'held' ELSE 'returning' END
             FROM nodes n WHERE n.id = l.node_id
               AND (l.state = 'used' OR (l.state = 'reserved' AND l.since < clock_timestamp() - interval '1 minute'))
               AND NOT EXISTS (SELECT FROM topology_nodes tn WHERE tn.node_id = l.node_id)"
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Ends the loan of a node that is clean, and forgets what its topology noted about it.
    pub async fn end_loan(&self, loan: &Loan) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let ended = sqlx::query!(
            "WITH ended AS (DELETE FROM pool_loans WHERE node_id = $1 AND request = $2 AND state = $3 RETURNING former_login)
             UPDATE nodes SET credential = ended.former_login FROM ended WHERE id = $1",
            loan.node.0,
            loan.request,
            loan.state
        );
        if ended.execute(&mut *tx).await?.rows_affected() > 0 {
            let marks = sqlx::query!("DELETE FROM marks WHERE node = $1", loan.address.to_string());
            if marks.execute(&mut *tx).await?.rows_affected() > 0 {
                invalidate_keeper_caches(&mut *tx).await?;
            }
        }
        Ok(tx.commit().await?)
    }

    pub async fn dead_members(&self, pool: &str) -> Result<Vec<DeadMember>, StoreError> {
        let rows = sqlx::query!(
            "SELECT n.id, n.address, l.topology FROM pool_loans l JOIN nodes n ON n.id = l.node_id
             WHERE l.pool = $1 AND l.state = 'used' AND n.health = 'down' AND NOT n.maintenance
               AND EXISTS (SELECT FROM nodes other WHERE other.zone = n.zone AND other.health = 'up')",
            pool
        );
        let mut all = Vec::new();
        for row in rows.fetch_all(&self.pool).await? {
            let address = parse_word("nodes", "address", row.address)?;
            all.push(DeadMember { node: NodeId(row.id), address, topology: row.topology });
        }
        Ok(all)
    }

    /// Whether automation is on and has budget left. Replacements leave the budget of failovers untouched.
    pub async fn may_replace_member(&self) -> Result<bool, StoreError> {
        let may = sqlx::query_scalar!(
            r#"SELECT enabled AND failovers_per_minute >
                 (SELECT count(*) FROM decisions WHERE verdict = 'acted' AND at > clock_timestamp() - interval '1 minute')
                 + (SELECT count(*) FROM pool_loans
                    WHERE state = 'held' AND baseline IS NOT NULL AND since > clock_timestamp() - interval '1 minute') AS "may!"
               FROM automation"#
        );
        Ok(may.fetch_one(&self.pool).await?)
    }
}
