//! Passes requests for another instance's folder `local` to that instance, and its answers back.

use serde_json::Value;
use uuid::Uuid;

use super::{Store, StoreError};

impl Store {
    /// Also deletes what instances that died have left.
    pub async fn add_folder_request(
        &self,
        id: Uuid,
        folder: Uuid,
        request: &Value,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "WITH abandoned AS (DELETE FROM folder_requests WHERE asked_at < clock_timestamp() - interval '1 minute')
             INSERT INTO folder_requests (id, folder, request) VALUES ($1, $2, $3)",
            id,
            folder,
            request
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// The oldest requests for a folder that have no answer yet, and that somebody may still wait for.
    pub async fn open_folder_requests(
        &self,
        folder: Uuid,
    ) -> Result<Vec<(Uuid, Value)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT id, request FROM folder_requests
             WHERE folder = $1 AND answer IS NULL AND error IS NULL AND asked_at > clock_timestamp() - interval '30 seconds'
             ORDER BY asked_at LIMIT 16",
            folder
        );
        Ok(rows.fetch_all(&self.pool).await?.into_iter().map(|row| (row.id, row.request)).collect())
    }

    pub async fn answer_folder_request(
        &self,
        id: Uuid,
        outcome: &Result<Vec<u8>, String>,
    ) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE folder_requests SET answer = $2, error = $3 WHERE id = $1",
            id,
            outcome.as_deref().ok(),
            outcome.as_ref().err().map(String::as_str)
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    /// Deletes the request and returns its outcome, once it has one.
    pub async fn take_folder_answer(
        &self,
        id: Uuid,
    ) -> Result<Option<Result<Vec<u8>, String>>, StoreError> {
        let row = sqlx::query!(
            "DELETE FROM folder_requests WHERE id = $1 AND (answer IS NOT NULL OR error IS NOT NULL) RETURNING answer, error",
            id
        );
        let row = row.fetch_optional(&self.pool).await?;
        Ok(row.map(|row| row.answer.ok_or_else(|| row.error.unwrap_or_default())))
    }
}
