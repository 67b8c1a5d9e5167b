//! API tokens, stream tickets and browser sessions. Only SHA-256 digests of their secrets are
//! stored.

use chrono::{DateTime, Utc};
use sha2::{Digest, Sha256};

use super::columns::{parse_json, parse_word, to_json};
use super::locks::{self, Advisory};
use super::{Store, StoreError};
use crate::domain::model::access::{Role, Scope};
use crate::domain::model::id::TokenId;
use crate::domain::model::refusal::Refusal;

/// Beyond this many sessions per token, signing in deletes the oldest.
const SESSIONS_OF_A_TOKEN: i64 = 100;

/// The digest under which a secret is stored.
#[must_use]
pub fn digest(secret: &str) -> Vec<u8> {
    Sha256::digest(secret.as_bytes()).to_vec()
}

#[derive(Debug, Clone, PartialEq)]
pub struct Token {
    pub id: TokenId,
    pub name: String,
    pub role: Role,
    pub scope: Option<Scope>,
    pub created_by: String,
    pub created_at: DateTime<Utc>,
    pub expires_at: Option<DateTime<Utc>>,
}

struct TokenRow {
    id: uuid::Uuid,
    name: String,
    role: String,
    topologies: Option<serde_json::Value>,
    created_by: String,
    created_at: DateTime<Utc>,
    expires_at: Option<DateTime<Utc>>,
}

impl TryFrom<TokenRow> for Token {
    type Error = StoreError;

    fn try_from(row: TokenRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: TokenId(row.id),
            name: row.name,
            role: parse_word("tokens", "role", row.role)?,
            scope: row.topologies.map(|t| parse_json("tokens", "topologies", t)).transpose()?,
            created_by: row.created_by,
            created_at: row.created_at,
            expires_at: row.expires_at,
        })
    }
}

impl Store {
    pub async fn add_token(&self, token: &Token, digest: &[u8]) -> Result<Token, StoreError> {
        sqlx::query_as!(
            TokenRow,
            "INSERT INTO tokens (id, name, role, topologies, digest, created_by, expires_at, is_from_settings)
             VALUES ($1, $2, $3, $4, $5, $6, $7, false)
             RETURNING id, name, role, topologies, created_by, created_at, expires_at",
            token.id.0,
            token.name,
            token.role.as_str(),
            token.scope.as_ref().map(to_json).transpose()?,
            digest,
            token.created_by,
            token.expires_at
        )
        .fetch_one(&self.pool)
        .await?
        .try_into()
    }

    /// Adds a token, or updates the name, role and expiry of the one with this id.
    pub async fn renew_token(&self, token: &Token, digest: &[u8]) -> Result<Token, StoreError> {
        sqlx::query_as!(
            TokenRow,
            "INSERT INTO tokens (id, name, role, digest, created_by, expires_at, is_from_settings)
             VALUES ($1, $2, $3, $4, $5, $6, false)
             ON CONFLICT (id) DO UPDATE SET name = $2, role = $3, expires_at = $6
             RETURNING id, name, role, topologies, created_by, created_at, expires_at",
            token.id.0,
            token.name,
            token.role.as_str(),
            digest,
            token.created_by,
            token.expires_at
        )
        .fetch_one(&self.pool)
        .await?
        .try_into()
    }

    /// Adds the first token of an admin, unless there is one already.
    pub async fn add_first_admin(&self, token: &Token, digest: &[u8]) -> Result<bool, StoreError> {
        let mut tx = self.pool.begin().await?;
        // Two instances may start at once.
        locks::lock(&mut tx, Advisory::FirstAdmin).await?;
        let added = sqlx::query!(
            "INSERT INTO tokens (id, name, role, digest, created_by, is_from_settings)
             SELECT $1, $2, $3, $4, $5, true
             WHERE NOT EXISTS (SELECT 1 FROM tokens WHERE role = 'admin' AND topologies IS NULL
                               AND (expires_at IS NULL OR expires_at > now() OR created_by = 'openid'))",
            token.id.0,
            token.name,
            token.role.as_str(),
            digest,
            token.created_by
        );
        let added = added.execute(&mut *tx).await?.rows_affected() == 1;
        tx.commit().await?;
        Ok(added)
    }

    /// Adds the token from the settings, and deletes earlier tokens from the settings. Returns `false`, and changes nothing,
    /// if this one was revoked.
    pub async fn replace_settings_token(
        &self,
        token: &Token,
        digest: &[u8],
    ) -> Result<bool, StoreError> {
        let mut tx = self.pool.begin().await?;
        let revoked = sqlx::query_scalar(
            "SELECT EXISTS (SELECT FROM revoked_settings_tokens WHERE digest = $1)",
        );
        if revoked.bind(digest).fetch_one(&mut *tx).await? {
            return Ok(false);
        }
        sqlx::query!("DELETE FROM tokens WHERE digest <> $1 AND is_from_settings", digest)
            .execute(&mut *tx)
            .await?;
        sqlx::query!(
            "INSERT INTO tokens (id, name, role, digest, created_by, is_from_settings)
             VALUES ($1, $2, $3, $4, $5, true)
             ON CONFLICT (digest) DO UPDATE SET name = $2, role = $3, topologies = NULL,
                 expires_at = NULL, is_from_settings = true",
            token.id.0,
            token.name,
            token.role.as_str(),
            digest,
            token.created_by
        )
        .execute(&mut *tx)
        .await?;
        tx.commit().await?;
        Ok(true)
    }

    /// Revokes all tokens that were made before a time. Returns how many there were.
    pub async fn revoke_tokens(
        &self,
        before: DateTime<Utc>,
        keep_viewers: bool,
    ) -> Result<u64, StoreError> {
        let done = sqlx::query!(
            "WITH kept AS (INSERT INTO revoked_settings_tokens SELECT digest FROM tokens
                           WHERE created_at < $1 AND is_from_settings ON CONFLICT DO NOTHING)
             DELETE FROM tokens WHERE created_at < $1 AND NOT ($2 AND role = 'viewer')",
            before,
            keep_viewers
        );
        Ok(done.execute(&self.pool).await?.rows_affected())
    }

    /// The token with this digest, unless it has expired.
    pub async fn token_by_digest(&self, digest: &[u8]) -> Result<Option<Token>, StoreError> {
        sqlx::query_as!(
            TokenRow,
            "SELECT id, name, role, topologies, created_by, created_at, expires_at FROM tokens
             WHERE digest = $1 AND (expires_at IS NULL OR expires_at > now())",
            digest
        )
        .fetch_optional(&self.pool)
        .await?
        .map(Token::try_from)
        .transpose()
    }

    /// Those of the tokens that are neither revoked nor expired.
    pub async fn valid_tokens(&self, ids: &[uuid::Uuid]) -> Result<Vec<uuid::Uuid>, StoreError> {
        let valid = sqlx::query_scalar!(
            "SELECT id FROM tokens
             WHERE id = ANY($1) AND (expires_at IS NULL OR expires_at > now())",
            ids
        );
        Ok(valid.fetch_all(&self.pool).await?)
    }

    pub async fn tokens(
        &self,
        after: Option<TokenId>,
        limit: i64,
    ) -> Result<Vec<Token>, StoreError> {
        let rows = sqlx::query_as!(
            TokenRow,
            "SELECT id, name, role, topologies, created_by, created_at, expires_at FROM tokens
             WHERE ($1::uuid IS NULL OR id > $1) ORDER BY id LIMIT $2",
            after.map(|t| t.0),
            limit
        )
        .fetch_all(&self.pool)
        .await?;
        rows.into_iter().map(Token::try_from).collect()
    }

    pub async fn delete_token(&self, id: TokenId) -> Result<(), StoreError> {
        let done = sqlx::query!(
            "WITH kept AS (INSERT INTO revoked_settings_tokens SELECT digest FROM tokens
                           WHERE id = $1 AND is_from_settings ON CONFLICT DO NOTHING)
             DELETE FROM tokens WHERE id = $1",
            id.0
        )
        .execute(&self.pool)
        .await?;
        if done.rows_affected() == 0 {
            return Err(Refusal::NotFound { kind: "token", name: id.to_string() }.into());
        }
        Ok(())
    }

    /// Stores a ticket that stands in for a token for `seconds`; returns when it expires.
    pub async fn add_ticket(
        &self,
        token: TokenId,
        digest: &[u8],
        seconds: f64,
    ) -> Result<DateTime<Utc>, StoreError> {
        sqlx::query!("DELETE FROM stream_tickets WHERE expires_at < now()")
            .execute(&self.pool)
            .await?;
        let expires_at = sqlx::query_scalar!(
            "INSERT INTO stream_tickets (digest, token_id, expires_at)
             VALUES ($1, $2, now() + make_interval(secs => $3)) RETURNING expires_at",
            digest,
            token.0,
            seconds
        );
        Ok(expires_at.fetch_one(&self.pool).await?)
    }

    pub async fn token_by_ticket(&self, digest: &[u8]) -> Result<Option<Token>, StoreError> {
        sqlx::query_as!(
            TokenRow,
            "SELECT t.id, t.name, t.role, t.topologies, t.created_by, t.created_at, t.expires_at
             FROM stream_tickets s JOIN tokens t ON t.id = s.token_id
             WHERE s.digest = $1 AND s.expires_at > now()
               AND (t.expires_at IS NULL OR t.expires_at > now())",
            digest
        )
        .fetch_optional(&self.pool)
        .await?
        .map(Token::try_from)
        .transpose()
    }

    /// Stores a browser session, or a one-time sign-in code, valid for `seconds`; returns when it
    /// expires.
    pub async fn add_session(
        &self,
        token: TokenId,
        digest: &[u8],
        is_code: bool,
        seconds: f64,
    ) -> Result<DateTime<Utc>, StoreError> {
        sqlx::query!(
            "DELETE FROM sessions WHERE expires_at < now()
                 OR digest IN (SELECT digest FROM sessions WHERE token_id = $1 AND is_code = $2
                               ORDER BY expires_at DESC OFFSET $3)",
            token.0,
            is_code,
            SESSIONS_OF_A_TOKEN
        )
        .execute(&self.pool)
        .await?;
        let expires_at = sqlx::query_scalar!(
            "INSERT INTO sessions (digest, token_id, is_code, expires_at)
             VALUES ($1, $2, $3, now() + make_interval(secs => $4)) RETURNING expires_at",
            digest,
            token.0,
            is_code,
            seconds
        );
        Ok(expires_at.fetch_one(&self.pool).await?)
    }

    /// The token behind a session, or behind a code that was not used yet.
    pub async fn token_by_session(
        &self,
        digest: &[u8],
        is_code: bool,
    ) -> Result<Option<Token>, StoreError> {
        sqlx::query_as!(
            TokenRow,
            "SELECT t.id, t.name, t.role, t.topologies, t.created_by, t.created_at, t.expires_at
             FROM sessions s JOIN tokens t ON t.id = s.token_id
             WHERE s.digest = $1 AND s.is_code = $2 AND s.expires_at > now()
               AND (t.expires_at IS NULL OR t.expires_at > now())",
            digest,
            is_code
        )
        .fetch_optional(&self.pool)
        .await?
        .map(Token::try_from)
        .transpose()
    }

    /// Ends a session or consumes a code. Returns whether it existed, so only one of several
    /// callers with the same code gets `true`.
    pub async fn end_session(&self, digest: &[u8]) -> Result<bool, StoreError> {
        let done = sqlx::query!("DELETE FROM sessions WHERE digest = $1", digest);
        Ok(done.execute(&self.pool).await?.rows_affected() == 1)
    }
}
