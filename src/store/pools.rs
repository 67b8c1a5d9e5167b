//! Pools, and which nodes they have.

use sqlx::PgExecutor;

use super::columns::{parse_json, parse_word, to_json, violated_constraint};
use super::{Store, StoreError};
use crate::domain::model::{Address, Labels, NodeSpec, Refusal};
use crate::domain::pools::{Pool, PoolNode, Standing};

fn missing(name: &str) -> StoreError {
    Refusal::NotFound { kind: "pool", name: name.to_owned() }.into()
}

/// A pool's nodes by address. One that is lent stays in it, whatever labels it gets.
pub(super) async fn stock(
    connection: impl PgExecutor<'_>,
    pool: &Pool,
) -> Result<Vec<PoolNode>, StoreError> {
    let rows = sqlx::query!(
        r#"SELECT n.address, n.zone, n.host, n.maintenance, n.labels ->> 'memory' AS memory,
             l.state AS "state?", l.why, l.capacity AS "capacity?",
             EXISTS (SELECT FROM topology_nodes tn WHERE tn.node_id = n.id) AS "is_taken!",
             coalesce(n.sighting ->> 'sight' = 'seen', false) AS "answers!",
             coalesce(n.sighting @> '{"keys": 0, "role": "primary"}', false) AS "is_blank!",
             coalesce(n.sighting @> '{"cluster_enabled": true}', false) AS "is_cluster!",
             n.sighting #>> '{memory,max_bytes}' AS maxmemory
           FROM nodes n LEFT JOIN pool_loans l ON l.node_id = n.id
           WHERE n.kind = 'data' AND coalesce(l.pool, pool_of(n.labels)) = $1 ORDER BY n.address"#,
        pool.name
    );
    let mut stock = Vec::new();
    for row in rows.fetch_all(connection).await? {
        let maxmemory = row.maxmemory.and_then(|text| text.parse().ok()).unwrap_or(0);
        let stated = || pool.capacity(row.memory.as_deref(), maxmemory);
        let capacity = row.capacity.map_or_else(stated, i64::unsigned_abs);
        let standing = match row.state.as_deref() {
            Some("held") => Standing::Held(row.why.unwrap_or_default()),
            Some("reserved") => Standing::Used,
            _ if row.is_taken => Standing::Used,
            Some(_) => Standing::Returning,
            None if row.maintenance => Standing::Unfit("it is under maintenance"),
            None if !row.answers => Standing::Unfit("it does not answer, or refuses the login"),
            None if !row.is_blank => Standing::Unfit("it has keys, or is a replica"),
            None if capacity == 0 => Standing::Unfit("its memory is not stated"),
            None => Standing::Free,
        };
        let address = parse_word("nodes", "address", row.address)?;
        let place = NodeSpec { address, zone: row.zone, host: row.host };
        stock.push(PoolNode { place, is_cluster: row.is_cluster, capacity, standing });
    }
    Ok(stock)
}

impl Store {
    pub async fn add_pool(&self, pool: &Pool) -> Result<(), StoreError> {
        let added = sqlx::query!(
            "INSERT INTO pools (name, definition) VALUES ($1, $2) ON CONFLICT DO NOTHING",
            pool.name,
            to_json(pool)?
        );
        match added.execute(&self.pool).await?.rows_affected() {
            0 => Err(Refusal::NameTaken(pool.name.clone()).into()),
            _ => Ok(()),
        }
    }

    /// Refuses other credentials while nodes are lent: old and new members of a topology would not fit.
    pub async fn replace_pool(&self, pool: &Pool) -> Result<(), StoreError> {
        self.node_pool(&pool.name).await?;
        let replaced = sqlx::query!(
            "UPDATE pools SET definition = $2 WHERE name = $1
               AND (definition -> 'credentials' = $2::jsonb -> 'credentials'
                    OR NOT EXISTS (SELECT FROM pool_loans WHERE pool = $1 AND baseline IS NOT NULL))",
            pool.name,
            to_json(pool)?
        );
        if replaced.execute(&self.pool).await?.rows_affected() == 0 {
            let why = "a pool's credentials stay while topologies have its nodes";
            return Err(Refusal::InUse(why.to_owned()).into());
        }
        Ok(())
    }

    pub async fn delete_pool(&self, name: &str) -> Result<(), StoreError> {
        match sqlx::query!("DELETE FROM pools WHERE name = $1", name).execute(&self.pool).await {
            Ok(done) if done.rows_affected() == 0 => Err(missing(name)),
            Ok(_) => Ok(()),
            Err(error) if violated_constraint(&error) == Some("pool_loans_pool_fkey") => {
                let why = "some of its nodes are used, held or being cleaned: dissolve its topologies, and release or forget the held nodes";
                Err(Refusal::InUse(why.to_owned()).into())
            }
            Err(error) => Err(error.into()),
        }
    }

    pub async fn node_pools(&self) -> Result<Vec<Pool>, StoreError> {
        let rows = sqlx::query_scalar!("SELECT definition FROM pools ORDER BY name");
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|json| parse_json("pools", "definition", json)).collect()
    }

    pub async fn node_pool(&self, name: &str) -> Result<Pool, StoreError> {
        self.node_pools().await?.into_iter().find(|it| it.name == name).ok_or_else(|| missing(name))
    }

    pub async fn stock(&self, pool: &Pool) -> Result<Vec<PoolNode>, StoreError> {
        stock(&self.pool, pool).await
    }

    /// The pool that a node with these labels belongs to.
    pub async fn pool_of_labels(&self, labels: &Labels) -> Result<Option<String>, StoreError> {
        Ok(sqlx::query_scalar!("SELECT pool_of($1)", to_json(labels)?)
            .fetch_one(&self.pool)
            .await?)
    }

    /// One of these nodes that belongs to a pool, with the pool's name.
    pub async fn pool_node_among(
        &self,
        nodes: &[Address],
    ) -> Result<Option<(String, String)>, StoreError> {
        let addresses: Vec<String> = nodes.iter().map(ToString::to_string).collect();
        let found = sqlx::query!(
            r#"SELECT n.address, coalesce(l.pool, pool_of(n.labels)) AS "pool!"
               FROM nodes n LEFT JOIN pool_loans l ON l.node_id = n.id
               WHERE n.address = ANY($1) AND coalesce(l.pool, pool_of(n.labels)) IS NOT NULL LIMIT 1"#,
            &addresses
        );
        Ok(found.fetch_optional(&self.pool).await?.map(|row| (row.address, row.pool)))
    }

    /// Has the free nodes of pools looked at with their pool's login, unless they were registered with one.
    pub async fn give_pool_logins(&self) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE nodes n SET credential = p.definition #>> '{credentials,admin}' FROM pools p
             WHERE n.credential IS NULL AND p.definition #>> '{credentials,admin}' IS NOT NULL
               AND p.name = pool_of(n.labels) AND NOT EXISTS (SELECT FROM topology_nodes WHERE node_id = n.id)"
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    pub async fn oldest_topology_of_pool(&self, pool: &str) -> Result<Option<String>, StoreError> {
        let oldest = sqlx::query_scalar!(
            "SELECT t.name FROM pool_loans l JOIN topologies t ON t.name = l.topology
             WHERE l.pool = $1 AND l.state = 'used' AND t.created ORDER BY t.created_at LIMIT 1",
            pool
        );
        Ok(oldest.fetch_optional(&self.pool).await?)
    }
}
