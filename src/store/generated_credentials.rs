//! Credentials whose passwords Reeve has made, and which it deletes again.

use super::sealing_key::sealing_key;
use super::secret_key::SecretKeys;
use super::{Store, StoreError};
use crate::domain::model::Credential;

impl Store {
    /// Stores a credential that goes with a topology. It is kept for a while in any case, since no spec names it yet.
    pub async fn add_generated(
        &self,
        keys: &SecretKeys,
        name: &str,
        credential: &Credential,
        topology: &str,
        nonce: [u8; 12],
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let sealed = sealing_key(&mut tx, keys).await?.seal(name, &credential.secrets(), nonce)?;
        sqlx::query!(
            "WITH added AS (INSERT INTO credentials (name, username, nonce, ciphertext) VALUES ($1, $2, $3, $4) RETURNING name)
             INSERT INTO generated_credentials (name, topology, kept_until)
             SELECT name, $5, clock_timestamp() + interval '2 minutes' FROM added",
            name,
            credential.username,
            &nonce[..],
            sealed,
            topology
        )
        .execute(&mut *tx)
        .await?;
        Ok(tx.commit().await?)
    }

    /// The request that made a credential has ended.
    pub async fn stop_keeping_generated(&self, name: &str) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE generated_credentials SET kept_until = clock_timestamp() WHERE name = $1",
            name
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    pub async fn generated_for(&self, topology: &str) -> Result<Vec<String>, StoreError> {
        let names = sqlx::query_scalar!(
            "SELECT name FROM generated_credentials WHERE topology = $1",
            topology
        );
        Ok(names.fetch_all(&self.pool).await?)
    }

    /// Those that neither their topology, nor a plan that is to come, nor a lent node needs.
    pub async fn unused_generated(&self) -> Result<Vec<String>, StoreError> {
        let names = sqlx::query_scalar!(
            "SELECT g.name FROM generated_credentials g WHERE g.kept_until <= clock_timestamp()
               AND NOT EXISTS (SELECT FROM topologies t JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
                               WHERE t.name = g.topology AND strpos(v.spec::text, g.name) > 0)
               AND NOT EXISTS (SELECT FROM pool_loans l WHERE l.login = g.name)
               AND NOT EXISTS (SELECT FROM plans p LEFT JOIN plan_shapes s ON s.plan_id = p.id
                               WHERE p.topology = g.topology AND (p.state IN ('queued', 'running', 'paused')
                                     OR (p.state = 'proposed' AND strpos(s.spec::text, g.name) > 0)))"
        );
        Ok(names.fetch_all(&self.pool).await?)
    }
}
