//! Re-encrypts all stored secrets with a new key, while instances keep running.

use sqlx::{Postgres, Transaction};

use super::secret_key::SecretKeys;
use super::webhooks::seal_name;
use super::{Store, StoreError};
use crate::domain::model::id::WebhookId;

#[derive(Debug, thiserror::Error)]
pub enum RotationError {
    #[error(
        "these instances do not have the new key yet: {}. Give it to them in REEVE_SECRET_KEY, beside the present one, and start them again", .0.join(", ")
    )]
    NotEverywhere(Vec<String>),
    #[error(
        "none of the keys opens {}. Add the one that sealed them to REEVE_SECRET_KEY; if it is lost, repeat the command with --old-key-is-lost", .0.join(", ")
    )]
    CannotOpen(Vec<String>),
    #[error("the machine gives no random numbers")]
    NoRandomness,
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl From<sqlx::Error> for RotationError {
    fn from(error: sqlx::Error) -> Self {
        Self::Store(error.into())
    }
}

/// The result of a key rotation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rotation {
    pub sealed: usize,
    /// The secrets that no key decrypts. They have to be stored again.
    pub lost: Vec<String>,
}

/// An encrypted secret, with the name that is its associated data.
struct Sealed {
    name: String,
    nonce: Vec<u8>,
    secret: Vec<u8>,
}

impl Sealed {
    /// Re-encrypts the secret with the first key; `None` if no key decrypts it.
    fn anew(&self, keys: &SecretKeys) -> Result<Option<Self>, RotationError> {
        let Ok(secret) = keys.open(&self.name, &self.nonce, &self.secret) else { return Ok(None) };
        let mut nonce = [0; 12];
        getrandom::fill(&mut nonce).map_err(|_| RotationError::NoRandomness)?;
        let secret = keys.first().seal(&self.name, &secret, nonce)?;
        Ok(Some(Self { name: self.name.clone(), nonce: nonce.to_vec(), secret }))
    }
}

impl Store {
    /// Atomically re-encrypts all secrets with the first key, which every live instance must have.
    pub async fn rotate_secret_key(
        &self,
        keys: &SecretKeys,
        old_key_is_lost: bool,
    ) -> Result<Rotation, RotationError> {
        let mut tx = self.pool.begin().await?;
        let id = keys.first().id();
        // This row lock makes any transaction that encrypts a secret wait for the rotation.
        sqlx::query!(
            "INSERT INTO sealing_key (key_id) VALUES ($1)
             ON CONFLICT (is_current) DO UPDATE SET key_id = $1, since = clock_timestamp()",
            id
        )
        .execute(&mut *tx)
        .await?;
        let without = sqlx::query_scalar!(
            "SELECT listen || ' on ' || host AS \"instance!\" FROM instances
             WHERE expires_at > clock_timestamp() AND $1 <> ALL(key_ids)",
            id
        )
        .fetch_all(&mut *tx)
        .await?;
        if !without.is_empty() {
            return Err(RotationError::NotEverywhere(without));
        }
        let mut done = Rotation { sealed: 0, lost: vec![] };
        seal_credentials(&mut tx, keys, &mut done).await?;
        seal_webhooks(&mut tx, keys, &mut done).await?;
        seal_repositories(&mut tx, keys, &mut done).await?;
        if !done.lost.is_empty() && !old_key_is_lost {
            return Err(RotationError::CannotOpen(done.lost));
        }
        tx.commit().await?;
        Ok(done)
    }
}

async fn seal_credentials(
    tx: &mut Transaction<'_, Postgres>,
    keys: &SecretKeys,
    done: &mut Rotation,
) -> Result<(), RotationError> {
    let rows = sqlx::query_as!(
        Sealed,
        "SELECT name, nonce, ciphertext AS secret FROM credentials ORDER BY name FOR UPDATE"
    );
    for credential in rows.fetch_all(&mut **tx).await? {
        let Some(Sealed { nonce, secret, .. }) = credential.anew(keys)? else {
            done.lost.push(format!("the credential `{}`", credential.name));
            continue;
        };
        sqlx::query!(
            "UPDATE credentials SET nonce = $2, ciphertext = $3 WHERE name = $1",
            credential.name,
            nonce,
            secret
        )
        .execute(&mut **tx)
        .await?;
        done.sealed += 1;
    }
    Ok(())
}

/// The key file in each repository follows within a minute.
async fn seal_repositories(
    tx: &mut Transaction<'_, Postgres>,
    keys: &SecretKeys,
    done: &mut Rotation,
) -> Result<(), RotationError> {
    let rows =
        sqlx::query!("SELECT name, nonce, secret FROM repositories ORDER BY name FOR UPDATE");
    for row in rows.fetch_all(&mut **tx).await? {
        let present = Sealed {
            name: super::repositories::seal_name(&row.name),
            nonce: row.nonce,
            secret: row.secret,
        };
        let Some(Sealed { nonce, secret, .. }) = present.anew(keys)? else {
            done.lost.push(format!("the key of the repository `{}`", row.name));
            continue;
        };
        sqlx::query!(
            "UPDATE repositories SET nonce = $2, secret = $3 WHERE name = $1",
            row.name,
            nonce,
            secret
        )
        .execute(&mut **tx)
        .await?;
        done.sealed += 1;
    }
    Ok(())
}

async fn seal_webhooks(
    tx: &mut Transaction<'_, Postgres>,
    keys: &SecretKeys,
    done: &mut Rotation,
) -> Result<(), RotationError> {
    let rows = sqlx::query!(
        "SELECT id, nonce, secret, previous_nonce, previous_secret, access_nonce, access FROM webhooks ORDER BY id FOR UPDATE"
    );
    for row in rows.fetch_all(&mut **tx).await? {
        let name = seal_name(WebhookId(row.id));
        let present = Sealed { name: name.clone(), nonce: row.nonce, secret: row.secret };
        let Some(Sealed { nonce, secret, .. }) = present.anew(keys)? else {
            done.lost.push(format!("the secret of the webhook {}", row.id));
            continue;
        };
        if let Some((nonce, secret)) = row.access_nonce.zip(row.access) {
            let name = super::webhooks::access_seal_name(WebhookId(row.id));
            match (Sealed { name, nonce, secret }).anew(keys)? {
                Some(Sealed { nonce, secret, .. }) => {
                    let update = sqlx::query!(
                        "UPDATE webhooks SET access_nonce = $2, access = $3 WHERE id = $1",
                        row.id,
                        nonce,
                        secret
                    );
                    update.execute(&mut **tx).await?;
                }
                None => done.lost.push(format!("the URL or routing key of the webhook {}", row.id)),
            }
        }
        // A previous secret signs for only a day, so one that cannot be decrypted is just dropped.
        let previous = match row.previous_nonce.zip(row.previous_secret) {
            Some((nonce, secret)) => Sealed { name, nonce, secret }.anew(keys)?,
            None => None,
        };
        let (previous_nonce, previous_secret) = previous.map(|p| (p.nonce, p.secret)).unzip();
        sqlx::query!(
            "UPDATE webhooks SET nonce = $2, secret = $3, previous_nonce = $4, previous_secret = $5
             WHERE id = $1",
            row.id,
            nonce,
            secret,
            previous_nonce,
            previous_secret
        )
        .execute(&mut **tx)
        .await?;
        done.sealed += 1;
    }
    Ok(())
}
