//! The history of labels, and what follows from it for limited tokens: which of a topology's data is theirs.

use super::columns::parse_json;
use super::topologies::StoredTopology;
use super::{Store, StoreError};
use crate::domain::backups::recovery::Archive;
use crate::domain::model::TopologyId;
use crate::domain::model::access::{Covered, KnownTopology, Scope};
use crate::domain::model::ownership::{
    ForeignPeriods, LabelChange, LabelHistory, is_exposed_through_standby,
};

/// The scope, unless all of the topology's data is open to the caller.
fn scope_by_labels(limits: Option<&Covered>, topology: TopologyId) -> Option<&Scope> {
    limits.filter(|limits| limits.named().all(|id| id != topology)).map(|limits| &limits.scope)
}

impl Store {
    /// The earliest first.
    async fn label_changes(&self, topology: TopologyId) -> Result<Vec<LabelChange>, StoreError> {
        let rows = sqlx::query!(
            "SELECT at, labels_before, labels_after FROM label_changes WHERE topology_id = $1 ORDER BY at",
            topology.0
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| {
            Ok(LabelChange {
                at: row.at,
                before: parse_json("label_changes", "labels_before", row.labels_before)?,
                after: parse_json("label_changes", "labels_after", row.labels_after)?,
            })
        })
        .collect()
    }

    async fn label_history(&self, stored: StoredTopology) -> Result<LabelHistory, StoreError> {
        let (id, name) = (stored.wanted.id, stored.wanted.name);
        let topology = KnownTopology { id, name, labels: stored.labels };
        Ok(LabelHistory { topology, changes: self.label_changes(id).await? })
    }

    /// The times at which a topology that the caller covers now was somebody else's.
    pub async fn foreign_periods(
        &self,
        topology: TopologyId,
        limits: Option<&Covered>,
    ) -> Result<ForeignPeriods, StoreError> {
        match scope_by_labels(limits, topology) {
            Some(scope) => Ok(ForeignPeriods::of(scope, &self.label_changes(topology).await?)),
            None => Ok(ForeignPeriods::default()),
        }
    }

    /// The part of a topology's archive that the caller may restore.
    pub async fn owned_archive(
        &self,
        topology: TopologyId,
        limits: Option<&Covered>,
    ) -> Result<Archive, StoreError> {
        let archive = self.archive(topology).await?;
        let Some(scope) = scope_by_labels(limits, topology) else { return Ok(archive) };
        let present = self.topology_by_id(topology).await?.map(|stored| stored.labels);
        Ok(archive.owned_by(scope, &self.label_changes(topology).await?, present.as_ref()))
    }

    /// Why a standby must not read from the topology that has the name `source` now, if so.
    pub async fn why_source_is_closed(
        &self,
        standby: TopologyId,
        source: &str,
    ) -> Result<Option<String>, StoreError> {
        // The first of the consecutive versions that name this source. All times compared here are the database's.
        let found = sqlx::query!(
            r#"WITH versions AS (SELECT version, created_at, spec #>> '{source,topology}' IS NOT DISTINCT FROM $2 AS names_it
                                 FROM topology_versions WHERE topology_id = $1),
                    named AS (SELECT min(created_at) AS at FROM versions WHERE names_it AND version > (
                        SELECT coalesce(max(version), 0) FROM versions
                        WHERE NOT names_it AND version < (SELECT max(version) FROM versions WHERE names_it)))
               SELECT t.id, named.at AS "named_at!", t.created_at > named.at AS "is_newer!",
                      EXISTS (SELECT FROM label_changes c WHERE c.topology_id IN (t.id, $1) AND c.at > named.at) AS "is_relabelled!"
               FROM topologies t, named WHERE t.name = $2 AND named.at IS NOT NULL"#,
            standby.0,
            source
        );
        let Some(found) = found.fetch_optional(&self.pool).await? else { return Ok(None) };
        if found.is_newer {
            return Ok(Some(format!("the source was deleted, and `{source}` is another topology")));
        }
        if !found.is_relabelled {
            return Ok(None);
        }
        let standby = self.topology_by_id(standby).await?;
        let Some((standby, stored)) = standby.zip(self.topology_by_id(TopologyId(found.id)).await?)
        else {
            return Ok(None);
        };
        let histories = (self.label_history(standby).await?, self.label_history(stored).await?);
        let is_exposed = |scope: &Scope| {
            is_exposed_through_standby(scope, &histories.0, &histories.1, found.named_at)
        };
        Ok(self.scopes_that_reach_data().await?.iter().any(is_exposed).then(|| {
            format!(
                "since a change of labels, a token covers this topology but not its source `{source}`: give both the same owner's labels, or revoke that token"
            )
        }))
    }

    /// Viewers get no keys and no logins.
    async fn scopes_that_reach_data(&self) -> Result<Vec<Scope>, StoreError> {
        let scopes = sqlx::query_scalar!(
            r#"SELECT DISTINCT topologies AS "scope!" FROM tokens
               WHERE jsonb_typeof(topologies) = 'object' AND role <> 'viewer' AND (expires_at IS NULL OR expires_at > now())"#
        );
        let scopes = scopes.fetch_all(&self.pool).await?.into_iter();
        scopes.map(|scope| parse_json("tokens", "topologies", scope)).collect()
    }

    /// The standbys that are this topology or follow it, and that must stop but have not reported an error yet.
    pub async fn standbys_yet_to_stop(
        &self,
        topology: &str,
    ) -> Result<Vec<TopologyId>, StoreError> {
        let rows = sqlx::query!(
            r#"SELECT t.id, v.spec #>> '{source,topology}' AS "source!"
               FROM copies c JOIN topologies t ON t.id = c.topology_id
               JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
               WHERE c.status ->> 'error' IS NULL AND v.spec #>> '{source,topology}' IS NOT NULL
                 AND $1 IN (t.name, v.spec #>> '{source,topology}')"#,
            topology
        );
        let mut standbys = Vec::new();
        for row in rows.fetch_all(&self.pool).await? {
            if self.why_source_is_closed(TopologyId(row.id), &row.source).await?.is_some() {
                standbys.push(TopologyId(row.id));
            }
        }
        Ok(standbys)
    }
}
