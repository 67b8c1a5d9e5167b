//! Key reports. A topology has its newest few, of which at most one is running.

use uuid::Uuid;

use super::columns::{parse_json, to_json, uuids};
use super::{Store, StoreError};
use crate::domain::model::key_report::KeyReport;
use crate::domain::model::{KeyReportId, Refusal, TopologyId};

const KEPT: i64 = 10;

fn parsed(report: serde_json::Value) -> Result<KeyReport, StoreError> {
    parse_json("key_reports", "report", report)
}

impl Store {
    /// Stores a report unless its id is known. Refuses it while another is running.
    pub async fn add_key_report(
        &self,
        topology: TopologyId,
        report: &KeyReport,
    ) -> Result<(), StoreError> {
        let mut tx = self.pool.begin().await?;
        sqlx::query!(
            "INSERT INTO key_reports (id, topology_id, report)
             SELECT $1, id, $3 FROM topologies WHERE id = $2 FOR KEY SHARE ON CONFLICT DO NOTHING",
            report.id.0,
            topology.0,
            to_json(report)?
        )
        .execute(&mut *tx)
        .await?;
        let other = sqlx::query_scalar!(
            "SELECT id FROM key_reports WHERE topology_id = $1 AND report ->> 'state' = 'running'
             AND NOT EXISTS (SELECT 1 FROM key_reports WHERE id = $2)",
            topology.0,
            report.id.0
        );
        if let Some(other) = other.fetch_optional(&mut *tx).await? {
            let why = format!("another report is running: wait for /v1/key-reports/{other}");
            return Err(Refusal::InUse(why).into());
        }
        sqlx::query!(
            "DELETE FROM key_reports WHERE id IN (SELECT id FROM key_reports WHERE topology_id = $1 ORDER BY id DESC OFFSET $2)",
            topology.0,
            KEPT
        )
        .execute(&mut *tx)
        .await?;
        Ok(tx.commit().await?)
    }

    /// The first outcome counts, should two instances have made it.
    pub async fn end_key_report(&self, report: &KeyReport) -> Result<(), StoreError> {
        sqlx::query!(
            "UPDATE key_reports SET report = $2 WHERE id = $1 AND report ->> 'state' = 'running'",
            report.id.0,
            to_json(report)?
        )
        .execute(&self.pool)
        .await?;
        Ok(())
    }

    pub async fn key_report(&self, id: KeyReportId) -> Result<(TopologyId, KeyReport), StoreError> {
        let row = sqlx::query!("SELECT topology_id, report FROM key_reports WHERE id = $1", id.0);
        let missing = || Refusal::NotFound { kind: "key report", name: id.to_string() };
        let row = row.fetch_optional(&self.pool).await?.ok_or_else(missing)?;
        Ok((TopologyId(row.topology_id), parsed(row.report)?))
    }

    /// The newest first.
    pub async fn key_reports(
        &self,
        topology: TopologyId,
        before: Option<Uuid>,
        limit: i64,
    ) -> Result<Vec<KeyReport>, StoreError> {
        let rows = sqlx::query_scalar!(
            "SELECT report FROM key_reports WHERE topology_id = $1 AND ($2::uuid IS NULL OR id < $2) ORDER BY id DESC LIMIT $3",
            topology.0,
            before,
            limit
        );
        rows.fetch_all(&self.pool).await?.into_iter().map(parsed).collect()
    }

    pub async fn running_key_reports(&self) -> Result<Vec<(TopologyId, KeyReport)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT topology_id, report FROM key_reports WHERE report ->> 'state' = 'running'"
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| Ok((TopologyId(row.topology_id), parsed(row.report)?))).collect()
    }

    /// Of each of these topologies, the newest report that has read its nodes.
    pub async fn newest_key_reports(
        &self,
        topologies: &[TopologyId],
    ) -> Result<Vec<(TopologyId, KeyReport)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT DISTINCT ON (topology_id) topology_id, report FROM key_reports
             WHERE topology_id = ANY($1) AND report ->> 'state' = 'succeeded' AND report ->> 'backup' IS NULL
             ORDER BY topology_id, id DESC",
            &uuids(topologies)
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| Ok((TopologyId(row.topology_id), parsed(row.report)?))).collect()
    }
}
