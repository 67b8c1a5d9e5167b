//! Requests with an `Idempotency-Key`: which process carries one out, and what it answered.

use uuid::Uuid;

use super::columns::violated_constraint;
use super::secret_key::SecretKey;
use super::{Store, StoreError};
use crate::domain::model::id::{PlanId, RolloutId, TokenId};

/// How long a request stays with the process that carries it out, unless that extends the time.
/// When the process was killed, a repeat has to wait for as long.
const HOLD_SECONDS: f64 = 15.0;

/// A key of one caller, and the request that it stands for.
#[derive(Debug, Clone)]
pub struct KeyedRequest {
    pub token: TokenId,
    pub key: String,
    /// A digest of the request.
    pub request: Vec<u8>,
    /// An id of the attempt to carry it out. An attempt that was given up cannot write the answer
    /// of a later one. A plan or rollout that the attempt makes gets this id.
    pub holder: Uuid,
}

/// What the database says to a request that comes with a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeyClaim {
    /// No answer is known: this holder is to carry the request out.
    Ours,
    /// It was carried out, and this was the answer.
    Answered(String),
    /// The answer was lost, but the request made this plan.
    MadePlan(PlanId),
    /// The answer was lost, but the request made this rollout.
    MadeRollout(RolloutId),
    /// Somebody is carrying it out.
    InFlight,
    /// The key stands for another request.
    Reused,
    /// The token was revoked in the meantime.
    Revoked,
}

impl KeyedRequest {
    /// What a sealed answer is bound to, so that rows cannot be swapped.
    fn name(&self) -> String {
        format!("{}/{}", self.token, self.key)
    }
}

impl Store {
    /// Claims a request, unless it is being carried out or was answered. Of all that ask at once,
    /// on whichever instance, one gets [`KeyClaim::Ours`].
    pub async fn claim_key(
        &self,
        keyed: &KeyedRequest,
        seal: &SecretKey,
    ) -> Result<KeyClaim, StoreError> {
        self.drop_old_keys().await?;
        let taken = sqlx::query_scalar!(
            "INSERT INTO idempotency_keys AS k (token_id, key, request, holder, held_until)
             VALUES ($1, $2, $3, $4, clock_timestamp() + make_interval(secs => $5))
             ON CONFLICT (token_id, key) DO UPDATE
             SET request = EXCLUDED.request, holder = EXCLUDED.holder,
                 held_until = EXCLUDED.held_until, created_at = now(), nonce = NULL, answer = NULL
             WHERE k.created_at < now() - interval '24 hours'
                OR (k.answer IS NULL AND k.held_until < clock_timestamp()
                    AND k.request = EXCLUDED.request
                    AND NOT EXISTS (SELECT 1 FROM plans WHERE id = k.holder)
                    AND NOT EXISTS (SELECT 1 FROM rollouts WHERE id = k.holder))
             RETURNING true AS \"ours!\"",
            keyed.token.0,
            keyed.key,
            keyed.request,
            keyed.holder,
            HOLD_SECONDS
        )
        .fetch_optional(&self.pool)
        .await;
        match taken {
            Ok(Some(_)) => return Ok(KeyClaim::Ours),
            Ok(None) => {}
            Err(e) if violated_constraint(&e) == Some("idempotency_keys_token_id_fkey") => {
                return Ok(KeyClaim::Revoked);
            }
            Err(error) => return Err(error.into()),
        }
        let row = sqlx::query!(
            "SELECT request, nonce, answer, held_until < clock_timestamp() AS \"is_over!\",
                    (SELECT id FROM plans WHERE id = k.holder) AS plan,
                    (SELECT id FROM rollouts WHERE id = k.holder) AS rollout
             FROM idempotency_keys k WHERE token_id = $1 AND key = $2",
            keyed.token.0,
            keyed.key
        )
        .fetch_optional(&self.pool)
        .await?;
        Ok(match row {
            // It was given up just now, as the next repeat will see.
            None => KeyClaim::InFlight,
            Some(row) if row.request != keyed.request => KeyClaim::Reused,
            Some(row) => match (row.nonce, row.answer) {
                (Some(nonce), Some(answer)) => {
                    KeyClaim::Answered(seal.open(&keyed.name(), &nonce, &answer)?)
                }
                _ => match (row.is_over, row.plan, row.rollout) {
                    (true, Some(id), _) => KeyClaim::MadePlan(PlanId(id)),
                    (true, _, Some(id)) => KeyClaim::MadeRollout(RolloutId(id)),
                    _ => KeyClaim::InFlight,
                },
            },
        })
    }

    /// Extends the time for a request that is still being carried out.
    pub async fn hold_key(&self, keyed: &KeyedRequest) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE idempotency_keys SET held_until = clock_timestamp() + make_interval(secs => $4)
             WHERE token_id = $1 AND key = $2 AND holder = $3",
            keyed.token.0,
            keyed.key,
            keyed.holder,
            HOLD_SECONDS
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Keeps the answer for repeats. Returns whether the request was still this holder's.
    pub async fn answer_key(
        &self,
        keyed: &KeyedRequest,
        seal: &SecretKey,
        nonce: [u8; 12],
        answer: &str,
    ) -> Result<bool, StoreError> {
        let sealed = seal.seal(&keyed.name(), answer, nonce)?;
        let done = sqlx::query!(
            "UPDATE idempotency_keys SET nonce = $4, answer = $5
             WHERE token_id = $1 AND key = $2 AND holder = $3",
            keyed.token.0,
            keyed.key,
            keyed.holder,
            &nonce[..],
            sealed
        );
        Ok(done.execute(&self.pool).await?.rows_affected() > 0)
    }

    /// Forgets a request without a lasting answer, so that a repeat is carried out anew.
    /// The key of a request that has made something stays.
    pub async fn free_key(&self, keyed: &KeyedRequest) -> Result<(), StoreError> {
        sqlx::query!(
            "DELETE FROM idempotency_keys WHERE token_id = $1 AND key = $2 AND holder = $3
             AND NOT EXISTS (SELECT 1 FROM plans WHERE id = $3)
             AND NOT EXISTS (SELECT 1 FROM rollouts WHERE id = $3)",
            keyed.token.0,
            keyed.key,
            keyed.holder
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Forgets all answers to a caller but the newest.
    pub async fn keep_newest_keys(&self, token: TokenId, count: i64) -> Result<(), StoreError> {
        sqlx::query!(
            "DELETE FROM idempotency_keys WHERE token_id = $1 AND answer IS NOT NULL AND key IN
             (SELECT key FROM idempotency_keys WHERE token_id = $1 ORDER BY created_at DESC OFFSET $2)",
            token.0,
            count
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Deletes keys that are too old. Each request with a key does so for a few, and skips those
    /// that another one is deleting.
    async fn drop_old_keys(&self) -> Result<(), StoreError> {
        sqlx::query!(
            "DELETE FROM idempotency_keys WHERE (token_id, key) IN
             (SELECT token_id, key FROM idempotency_keys
              WHERE created_at < now() - interval '24 hours' LIMIT 100 FOR UPDATE SKIP LOCKED)"
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }
}
