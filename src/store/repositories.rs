//! Repositories of backups, with their sealed keys.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::columns::{parse_json, to_json};
use super::sealing_key::sealing_key;
use super::secret_key::SecretKeys;
use super::{Store, StoreError};
use crate::domain::model::{InstanceId, Refusal};

/// What may be shown of a repository.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RepositorySettings {
    /// Empty for `local`, whose folder each instance knows itself.
    pub url: String,
    pub endpoint: Option<String>,
    pub region: Option<String>,
    pub access_key_id: Option<String>,
    pub recipients: Vec<String>,
}

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RepositorySecrets {
    pub secret_access_key: Option<String>,
    /// The age identities that open its objects.
    pub identities: Vec<String>,
    /// The object that has them too.
    pub key_file: String,
}

#[derive(Debug, Clone)]
pub struct StoredRepository {
    pub name: String,
    pub settings: RepositorySettings,
    pub created_at: DateTime<Utc>,
}

pub(super) fn seal_name(repository: &str) -> String {
    format!("repository:{repository}")
}

fn not_found(name: &str) -> StoreError {
    Refusal::NotFound { kind: "repository", name: name.to_owned() }.into()
}

impl Store {
    /// Returns whether it was stored. One that exists is replaced only with `replaces`.
    pub async fn save_repository(
        &self,
        keys: &SecretKeys,
        name: &str,
        (settings, secrets): (&RepositorySettings, &RepositorySecrets),
        nonce: [u8; 12],
        replaces: bool,
    ) -> Result<bool, StoreError> {
        let mut tx = self.pool.begin().await?;
        let sealed = sealing_key(&mut tx, keys).await?.seal(
            &seal_name(name),
            &to_json(secrets)?.to_string(),
            nonce,
        )?;
        let saved = sqlx::query!(
            "INSERT INTO repositories (name, settings, nonce, secret) VALUES ($1, $2, $3, $4)
             ON CONFLICT (name) DO UPDATE SET settings = $2, nonce = $3, secret = $4 WHERE $5",
            name,
            to_json(settings)?,
            &nonce[..],
            sealed,
            replaces
        );
        let is_saved = saved.execute(&mut *tx).await?.rows_affected() == 1;
        tx.commit().await?;
        Ok(is_saved)
    }

    pub async fn repositories(&self) -> Result<Vec<StoredRepository>, StoreError> {
        let rows =
            sqlx::query!("SELECT name, settings, created_at FROM repositories ORDER BY name")
                .fetch_all(&self.pool)
                .await?;
        rows.into_iter()
            .map(|row| {
                Ok(StoredRepository {
                    settings: parse_json("repositories", "settings", row.settings)?,
                    name: row.name,
                    created_at: row.created_at,
                })
            })
            .collect()
    }

    pub async fn repository(
        &self,
        keys: &SecretKeys,
        name: &str,
    ) -> Result<Option<(RepositorySettings, RepositorySecrets)>, StoreError> {
        let row =
            sqlx::query!("SELECT settings, nonce, secret FROM repositories WHERE name = $1", name);
        let Some(row) = row.fetch_optional(&self.pool).await? else { return Ok(None) };
        let secrets =
            serde_json::from_str(&keys.open(&seal_name(name), &row.nonce, &row.secret)?)
                .map_err(|_| StoreError::WrongSecretKey)?;
        Ok(Some((parse_json("repositories", "settings", row.settings)?, secrets)))
    }

    /// The secret key that seals now, as `REEVE_SECRET_KEY` has it.
    pub async fn sealing_passphrase(&self, keys: &SecretKeys) -> Result<String, StoreError> {
        let mut tx = self.pool.begin().await?;
        let passphrase = sealing_key(&mut tx, keys).await?.passphrase();
        tx.commit().await?;
        Ok(passphrase)
    }

    /// Forgets a repository and what it holds. Its objects stay.
    pub async fn delete_repository(&self, name: &str) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        let user = sqlx::query_scalar!(
            "SELECT t.name FROM topologies t JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE v.spec #>> '{backup,repository}' = $1 LIMIT 1",
            name
        );
        if let Some(topology) = user.fetch_optional(&mut *tx).await? {
            return Err(Refusal::InUse(format!(
                "the topology `{topology}` is backed up there: change its `backup` first"
            ))
            .into());
        }
        sqlx::query!("WITH gone AS (DELETE FROM timelines WHERE repository = $1) DELETE FROM backups WHERE repository = $1", name).execute(&mut *tx).await?;
        match sqlx::query!("DELETE FROM repositories WHERE name = $1", name)
            .execute(&mut *tx)
            .await?
            .rows_affected()
        {
            0 => Err(not_found(name)),
            _ => Ok(tx.commit().await?),
        }
    }

    pub async fn note_local_folder(&self, me: InstanceId, folder: Uuid) -> Result<(), StoreError> {
        sqlx::query!(
            "INSERT INTO local_folders (instance_id, folder) SELECT id, $2 FROM instances WHERE id = $1
             ON CONFLICT (instance_id) DO UPDATE SET folder = $2 WHERE local_folders.folder <> $2",
            me.0,
            folder
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// The folders `local` of the live instances, each with its host.
    pub async fn local_folders(&self) -> Result<Vec<(Uuid, String)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT f.folder, i.host FROM local_folders f JOIN instances i ON i.id = f.instance_id WHERE i.expires_at > clock_timestamp()"
        );
        Ok(rows
            .fetch_all(&self.pool)
            .await?
            .into_iter()
            .map(|row| (row.folder, row.host))
            .collect())
    }
}
