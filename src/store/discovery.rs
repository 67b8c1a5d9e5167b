//! State that instances share in order to serve Sentinel-protocol clients.

use super::columns::{parse_json, parse_word, uuids};
use super::tokens::Token;
use super::{Store, StoreError};
use crate::domain::model::id::{InstanceId, TokenId, TopologyId};
use crate::domain::model::node::Address;

impl Store {
    /// Stores this instance's discovery address, and returns those of the other live instances.
    pub async fn share_discovery_ports(
        &self,
        me: InstanceId,
        address: Option<&Address>,
    ) -> Result<Vec<(InstanceId, Address)>, StoreError> {
        let rows = sqlx::query!(
            "WITH me AS (
                 UPDATE instances SET discovery = $2 WHERE id = $1 AND discovery IS DISTINCT FROM $2)
             SELECT id, discovery AS \"discovery!\" FROM instances
             WHERE id <> $1 AND discovery IS NOT NULL AND expires_at > clock_timestamp() ORDER BY id",
            me.0,
            address.map(ToString::to_string)
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| {
            Ok((InstanceId(row.id), parse_word("instances", "discovery", row.discovery)?))
        })
        .collect()
    }

    /// The discovery addresses of all live instances.
    pub async fn discovery_ports(&self) -> Result<Vec<Address>, StoreError> {
        let addresses = sqlx::query_scalar!(
            "SELECT discovery AS \"discovery!\" FROM instances
             WHERE discovery IS NOT NULL AND expires_at > clock_timestamp()"
        );
        let addresses = addresses.fetch_all(&self.pool).await?.into_iter();
        addresses.map(|address| parse_word("instances", "discovery", address)).collect()
    }

    /// Records that an HAProxy has checked these topologies with an outdated file. Returns all that were recorded lately.
    pub async fn share_outdated_haproxies(
        &self,
        asked: &[TopologyId],
    ) -> Result<Vec<TopologyId>, StoreError> {
        if !asked.is_empty() {
            sqlx::query!(
                "INSERT INTO outdated_haproxies (topology_id, asked_at)
                 SELECT id, clock_timestamp() FROM topologies WHERE id = ANY($1) ORDER BY id
                 ON CONFLICT (topology_id) DO UPDATE SET asked_at = clock_timestamp()",
                &uuids(asked)
            )
            .execute(&self.pool)
            .await?;
        }
        let lately = sqlx::query_scalar!(
            "SELECT topology_id FROM outdated_haproxies
             WHERE asked_at > clock_timestamp() - interval '12 seconds'"
        );
        Ok(lately.fetch_all(&self.pool).await?.into_iter().map(TopologyId).collect())
    }

    /// All tokens that are valid, each with its digest.
    pub async fn tokens_with_digests(&self) -> Result<Vec<(Vec<u8>, Token)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT id, name, role, topologies, created_by, created_at, expires_at, digest FROM tokens
             WHERE expires_at IS NULL OR expires_at > now()"
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| {
            let scope = row.topologies.map(|scope| parse_json("tokens", "topologies", scope));
            let token = Token {
                id: TokenId(row.id),
                name: row.name,
                role: parse_word("tokens", "role", row.role)?,
                scope: scope.transpose()?,
                created_by: row.created_by,
                created_at: row.created_at,
                expires_at: row.expires_at,
            };
            Ok((row.digest, token))
        })
        .collect()
    }

    /// Records that clients got no answer for these topologies because their master name is
    /// ambiguous. Returns all topologies recorded in the last five minutes.
    pub async fn share_ambiguous_names(
        &self,
        asked: &[TopologyId],
    ) -> Result<Vec<TopologyId>, StoreError> {
        if !asked.is_empty() {
            sqlx::query!(
                "INSERT INTO ambiguous_names (topology_id, asked_at)
                 SELECT id, clock_timestamp() FROM topologies WHERE id = ANY($1) ORDER BY id
                 ON CONFLICT (topology_id) DO UPDATE SET asked_at = clock_timestamp()",
                &uuids(asked)
            )
            .execute(&self.pool)
            .await?;
        }
        let lately = sqlx::query_scalar!(
            "SELECT topology_id FROM ambiguous_names
             WHERE asked_at > clock_timestamp() - interval '5 minutes'"
        );
        Ok(lately.fetch_all(&self.pool).await?.into_iter().map(TopologyId).collect())
    }
}
