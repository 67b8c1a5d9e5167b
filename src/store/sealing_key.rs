//! Which key the stored secrets are sealed with.
//!
//! One key seals all secrets. Its id is recorded, so an instance can check with one query that it
//! can decrypt them. A migration has no keys and cannot record the id: where it is missing, it is that
//! of the key that decrypts at least half of them.

use sqlx::{Postgres, Transaction};

use super::secret_key::{SecretKey, SecretKeys};
use super::{Store, StoreError};
use crate::domain::model::id::{InstanceId, TopologyId};
use crate::domain::model::secret_key::SecretAccess;

/// The key that a new secret is to be sealed with. It stays the same until the transaction ends.
pub(super) async fn sealing_key<'k>(
    tx: &mut Transaction<'_, Postgres>,
    keys: &'k SecretKeys,
) -> Result<&'k SecretKey, StoreError> {
    let ours = sqlx::query_scalar!(
        "SELECT key_id FROM sealing_key WHERE key_id = ANY($1) FOR SHARE",
        &keys.ids()
    );
    if let Some(id) = ours.fetch_optional(&mut **tx).await? {
        return keys.with_id(&id);
    }
    let recorded = sqlx::query_scalar!("SELECT key_id FROM sealing_key");
    let recorded = recorded.fetch_optional(&mut **tx).await?;
    let key = key_to_record(tx, keys, recorded.as_deref()).await?;
    // Another instance may have been quicker.
    let now = sqlx::query_scalar!(
        "INSERT INTO sealing_key AS s (key_id) VALUES ($1)
         ON CONFLICT (is_current) DO UPDATE
         SET key_id = CASE WHEN s.key_id = $2 THEN $1 ELSE s.key_id END
         RETURNING key_id",
        key.id(),
        recorded
    );
    keys.with_id(&now.fetch_one(&mut **tx).await?)
}

/// Picks the key to record if none of `keys` is recorded yet.
async fn key_to_record<'k>(
    tx: &mut Transaction<'_, Postgres>,
    keys: &'k SecretKeys,
    recorded: Option<&str>,
) -> Result<&'k SecretKey, StoreError> {
    let stored = sqlx::query!(
        "SELECT name AS \"name!\", nonce AS \"nonce!\", ciphertext AS \"sealed!\" FROM credentials
         UNION ALL SELECT 'webhook:' || id, nonce, secret FROM webhooks
             UNION ALL SELECT 'repository:' || name, nonce, secret FROM repositories"
    )
    .fetch_all(&mut **tx)
    .await?;
    if stored.is_empty() {
        // With no secrets stored the key may change, unless a live instance has the recorded one.
        let in_use = sqlx::query_scalar!(
            "SELECT EXISTS (SELECT 1 FROM instances WHERE expires_at > clock_timestamp()
                            AND $1 = ANY(key_ids)) AS \"any!\"",
            recorded
        );
        let in_use = in_use.fetch_one(&mut **tx).await?;
        return if in_use { Err(StoreError::WrongSecretKey) } else { Ok(keys.first()) };
    }
    let opens_half = |key: &&SecretKey| {
        let opened = stored.iter().filter(|s| key.open(&s.name, &s.nonce, &s.sealed).is_ok());
        opened.count() * 2 >= stored.len()
    };
    let unrecorded = recorded.is_none().then(|| keys.iter().find(opens_half)).flatten();
    unrecorded.ok_or(StoreError::WrongSecretKey)
}

impl Store {
    /// Whether the instance `me` can open the stored secrets with these keys, or another one can.
    pub async fn secret_access(
        &self,
        keys: Option<&SecretKeys>,
        me: InstanceId,
    ) -> Result<SecretAccess, StoreError> {
        // Leases depend on this, so it must not wait for other queries.
        let mut tx = self.lease_pool.begin().await?;
        let open = match keys {
            Some(keys) => match sealing_key(&mut tx, keys).await {
                Ok(_) => true,
                Err(StoreError::WrongSecretKey) => false,
                Err(error) => return Err(error),
            },
            None => {
                let sealed = sqlx::query_scalar!(
                    "SELECT EXISTS (SELECT 1 FROM credentials) OR EXISTS (SELECT 1 FROM webhooks) OR EXISTS (SELECT 1 FROM repositories) AS \"any!\""
                );
                !sealed.fetch_one(&mut *tx).await?
            }
        };
        tx.commit().await?;
        if open {
            return Ok(SecretAccess::Open);
        }
        let another = sqlx::query_scalar!(
            "SELECT EXISTS (SELECT 1 FROM instances WHERE id <> $1 AND expires_at > clock_timestamp()
                            AND (SELECT key_id FROM sealing_key) = ANY(key_ids)) AS \"any!\"",
            me.0
        );
        let another = another.fetch_one(&self.lease_pool).await?;
        Ok(if another { SecretAccess::LeftToOthers } else { SecretAccess::Shut })
    }

    /// Records that an admin has been shown these keys.
    pub async fn record_fetched_keys(&self, keys: &SecretKeys) -> Result<(), StoreError> {
        sqlx::query!(
            "INSERT INTO fetched_secret_keys (key_id) SELECT unnest($1::text[]) ON CONFLICT DO NOTHING",
            &keys.ids()
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Whether an admin has been shown the key that seals now.
    pub async fn is_sealing_key_fetched(&self, keys: &SecretKeys) -> Result<bool, StoreError> {
        let is_fetched = sqlx::query_scalar!(
            "SELECT EXISTS (SELECT FROM fetched_secret_keys
                            WHERE key_id = coalesce((SELECT key_id FROM sealing_key), $1)) AS \"any!\"",
            keys.first().id()
        );
        Ok(is_fetched.fetch_one(&self.pool).await?)
    }

    /// The topologies whose nodes cannot be reached without a stored secret.
    pub async fn topologies_with_secrets(&self) -> Result<Vec<TopologyId>, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT t.id FROM topologies t
             JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE jsonb_strip_nulls(v.spec -> 'credentials') <> '{}'
                OR v.spec -> 'tls' ->> 'credential' IS NOT NULL
                OR jsonb_path_exists(v.spec, '$.users[*].credential')"
        );
        Ok(found.fetch_all(&self.lease_pool).await?.into_iter().map(TopologyId).collect())
    }
}
