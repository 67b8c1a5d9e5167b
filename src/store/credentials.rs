//! Credentials for nodes. They are encrypted before they reach the database, and decrypted only to
//! log in to nodes. A usable password never changes, but its allowed ranges can
//! (`credential_networks.rs`), and TLS material can be replaced.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use ipnet::IpNet;

use super::credential_networks::{StoredNetworks, texts};
use super::notifications::invalidate_keeper_caches;
use super::sealing_key::sealing_key;
use super::secret_key::SecretKeys;
use super::{Store, StoreError};
use crate::domain::model::credential::Credential;
use crate::domain::model::refusal::Refusal;
use crate::domain::model::tls::{ClientIdentity, TlsMaterial};

/// A credential without its secrets.
#[derive(Debug, Clone, PartialEq)]
pub struct ShownCredential {
    pub name: String,
    pub username: Option<String>,
    /// The address ranges that an admin stated.
    pub allowed: Option<Vec<String>>,
    /// PEM, like the CA certificates in `authorities`.
    pub certificate: Option<String>,
    pub authorities: Option<String>,
    /// The standard names of the commands it renames (`rename-command`).
    pub renamed: Option<Vec<String>>,
    pub created_at: DateTime<Utc>,
}

impl Store {
    /// Stores a credential. It replaces one of the same name only if no key can decrypt that one.
    pub async fn add_credential(
        &self,
        keys: &SecretKeys,
        name: &str,
        credential: &Credential,
        allowed: Option<&BTreeSet<IpNet>>,
        nonce: [u8; 12],
    ) -> Result<ShownCredential, StoreError> {
        let mut tx = self.pool.begin().await?;
        let sealed = sealing_key(&mut tx, keys).await?.seal(name, &credential.secrets(), nonce)?;
        let before =
            sqlx::query!("SELECT nonce, ciphertext FROM credentials WHERE name = $1", name);
        let before = before.fetch_optional(&mut *tx).await?;
        let lost = before.filter(|c| keys.open(name, &c.nonce, &c.ciphertext).is_err());
        let ranges = allowed.map(texts);
        let renamed: Vec<String> = credential.commands().keys().cloned().collect();
        let renamed = Some(renamed).filter(|names| !names.is_empty());
        let added = sqlx::query_as!(
            ShownCredential,
            "INSERT INTO credentials AS c (name, username, nonce, ciphertext, allowed, renamed)
             VALUES ($1, $2, $3, $4, $5, $7)
             ON CONFLICT (name) DO UPDATE SET username = $2, nonce = $3, ciphertext = $4, renamed = $7,
                 allowed = coalesce($5, c.allowed), created_at = now()
                 WHERE c.nonce = $6
             RETURNING name, username, allowed, certificate, authorities, renamed, created_at",
            name,
            credential.username,
            &nonce[..],
            sealed,
            ranges.as_deref(),
            lost.map(|c| c.nonce),
            renamed.as_deref()
        );
        let added = added.fetch_optional(&mut *tx).await?;
        invalidate_keeper_caches(&mut *tx).await?;
        tx.commit().await?;
        added.ok_or_else(|| Refusal::NameTaken(name.to_owned()).into())
    }

    /// Decrypts a credential and returns it with its networks; `None` if there is none of that
    /// name.
    pub async fn credential(
        &self,
        keys: &SecretKeys,
        name: &str,
    ) -> Result<Option<(Credential, StoredNetworks)>, StoreError> {
        let row = sqlx::query!(
            "SELECT username, nonce, ciphertext, allowed, networks FROM credentials
             WHERE name = $1 AND certificate IS NULL AND authorities IS NULL",
            name
        );
        let Some(row) = row.fetch_optional(&self.pool).await? else { return Ok(None) };
        let password = keys.open(name, &row.nonce, &row.ciphertext)?;
        let networks = StoredNetworks::read(row.allowed, row.networks)?;
        Ok(Some((Credential::of_secrets(row.username, &password), networks)))
    }

    /// Stores TLS material. Unless `is_new`, it replaces existing material of that name.
    pub async fn keep_tls_material(
        &self,
        keys: &SecretKeys,
        name: &str,
        tls: &TlsMaterial,
        nonce: [u8; 12],
        is_new: bool,
    ) -> Result<ShownCredential, StoreError> {
        let key = tls.identity.as_ref().map(ClientIdentity::reveal_key).unwrap_or_default();
        let certificate = tls.identity.as_ref().map(|identity| &identity.certificate);
        let mut tx = self.pool.begin().await?;
        let sealed = sealing_key(&mut tx, keys).await?.seal(name, key, nonce)?;
        // Without this check, renewing a mistyped name would create it, and the real certificate would expire.
        let existing = sqlx::query("SELECT FROM credentials WHERE name = $1 FOR UPDATE").bind(name);
        if !is_new && existing.fetch_optional(&mut *tx).await?.is_none() {
            return Err(Refusal::NotFound { kind: "credential", name: name.to_owned() }.into());
        }
        let kept = sqlx::query_as!(
            ShownCredential,
            "INSERT INTO credentials AS c (name, nonce, ciphertext, certificate, authorities)
             VALUES ($1, $2, $3, $4, $5)
             ON CONFLICT (name) DO UPDATE SET nonce = $2, ciphertext = $3, certificate = $4, authorities = $5,
                 created_at = now()
                 WHERE NOT $6 AND coalesce(c.certificate, c.authorities) IS NOT NULL
             RETURNING name, username, allowed, certificate, authorities, renamed, created_at",
            name,
            &nonce[..],
            sealed,
            certificate,
            tls.authorities,
            is_new
        );
        let kept = kept.fetch_optional(&mut *tx).await?;
        invalidate_keeper_caches(&mut *tx).await?;
        tx.commit().await?;
        kept.ok_or_else(|| Refusal::NameTaken(name.to_owned()).into())
    }

    /// A credential's TLS material; `None` if it does not exist or is a password credential.
    pub async fn tls_material(
        &self,
        keys: &SecretKeys,
        name: &str,
    ) -> Result<Option<TlsMaterial>, StoreError> {
        let row = sqlx::query!(
            "SELECT nonce, ciphertext, certificate, authorities FROM credentials
             WHERE name = $1 AND coalesce(certificate, authorities) IS NOT NULL",
            name
        );
        let Some(row) = row.fetch_optional(&self.pool).await? else { return Ok(None) };
        let key = keys.open(name, &row.nonce, &row.ciphertext)?;
        let identity = row.certificate.map(|certificate| ClientIdentity::new(certificate, key));
        Ok(Some(TlsMaterial { authorities: row.authorities, identity }))
    }

    pub async fn credentials(
        &self,
        after: Option<&str>,
        limit: i64,
    ) -> Result<Vec<ShownCredential>, StoreError> {
        let rows = sqlx::query_as!(
            ShownCredential,
            "SELECT name, username, allowed, certificate, authorities, renamed, created_at FROM credentials
             WHERE ($1::text IS NULL OR name > $1) ORDER BY name LIMIT $2",
            after,
            limit
        );
        Ok(rows.fetch_all(&self.pool).await?)
    }

    /// Sets a credential's allowed ranges. With `None`, they are derived from the nodes that use it
    /// now.
    pub async fn set_allowed_networks(
        &self,
        name: &str,
        allowed: Option<&BTreeSet<IpNet>>,
    ) -> Result<ShownCredential, StoreError> {
        let ranges = allowed.map(texts);
        let changed = sqlx::query_as!(
            ShownCredential,
            "UPDATE credentials SET allowed = $2, networks = CASE WHEN $2::text[] IS NULL THEN NULL ELSE networks END
             WHERE name = $1
             RETURNING name, username, allowed, certificate, authorities, renamed, created_at",
            name,
            ranges.as_deref()
        );
        let missing = || Refusal::NotFound { kind: "credential", name: name.to_owned() };
        let mut tx = self.pool.begin().await?;
        let changed = changed.fetch_optional(&mut *tx).await?.ok_or_else(missing)?;
        invalidate_keeper_caches(&mut *tx).await?;
        tx.commit().await?;
        Ok(changed)
    }

    /// Deletes a credential that no topology and no free node refers to. Nodes in a topology use
    /// the spec's credential anyway, so their rows are updated to name that one.
    pub async fn delete_credential(&self, name: &str) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        sqlx::query!(
            "UPDATE nodes n SET credential = v.spec -> 'credentials'
                 ->> CASE n.kind WHEN 'sentinel' THEN 'sentinel' ELSE 'admin' END
             FROM topology_nodes tn
             JOIN topologies t ON t.id = tn.topology_id
             JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE tn.node_id = n.id
               AND n.id IN (SELECT id FROM nodes WHERE credential = $1 ORDER BY address FOR UPDATE)",
            name
        )
        .execute(&mut *tx)
        .await?;
        // Only the spec determines how a topology's nodes are reached.
        sqlx::query!(
            "UPDATE nodes s SET tls = NULL FROM topology_nodes n WHERE s.id = n.node_id AND s.tls->>'credential' = $1
                 AND NOT EXISTS (SELECT 1 FROM topologies t
                                 JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
                                 WHERE t.id = n.topology_id AND v.spec->'tls'->>'credential' = $1)",
            name
        )
        .execute(&mut *tx)
        .await?;
        let user = sqlx::query_scalar!(
            "SELECT t.name FROM topologies t
             JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE $1 IN (v.spec->'credentials'->>'admin', v.spec->'credentials'->>'replication',
                          v.spec->'credentials'->>'sentinel', v.spec->'credentials'->>'former',
                          v.spec->'tls'->>'credential')
                 OR $1 IN (v.spec#>>'{source,credentials,admin}', v.spec#>>'{source,credentials,sentinel}',
                           v.spec#>>'{source,tls,credential}')
                 OR $1 IN (SELECT value FROM jsonb_each_text(v.spec->'credentials'->'nodes'))
                 OR v.spec->'users' @> jsonb_build_array(jsonb_build_object('credential', $1::text))
                 -- A rotation puts the old password back if clients turn out to need it.
                 OR EXISTS (SELECT 1 FROM plans p WHERE p.topology_id = t.id
                            AND p.state IN ('queued', 'running', 'paused') AND p.terms #>> '{kind,with,old}' = $1)
             UNION ALL SELECT name FROM pools
               WHERE $1 IN (definition #>> '{credentials,admin}', definition #>> '{credentials,replication}')
             UNION ALL SELECT address FROM nodes WHERE $1 IN (credential, tls->>'credential') LIMIT 1",
            name
        )
        .fetch_optional(&mut *tx)
        .await?
        .flatten();
        if let Some(user) = user {
            return Err(Refusal::InUse(format!(
                "`{user}` uses the credential `{name}`; let it use another one first"
            ))
            .into());
        }
        let done =
            sqlx::query!("DELETE FROM credentials WHERE name = $1", name).execute(&mut *tx).await?;
        if done.rows_affected() == 0 {
            return Err(Refusal::NotFound { kind: "credential", name: name.to_owned() }.into());
        }
        Ok(tx.commit().await?)
    }
}
