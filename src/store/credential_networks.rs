//! Where credentials may be sent: what an admin stated, and the networks in which nodes use them.

use std::collections::BTreeSet;

use ipnet::IpNet;

use super::columns::{parse_json, parse_word};
use super::{Store, StoreError};
use crate::domain::model::credential_pairs::{CredentialPairs, pairs_of};
use crate::domain::model::node::Address;

/// What is stored about where a credential may be sent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredNetworks {
    /// The ranges that an admin stated.
    pub allowed: Option<BTreeSet<IpNet>>,
    /// The networks in which nodes use it, where those are known.
    pub in_use: Option<BTreeSet<IpNet>>,
}

impl StoredNetworks {
    pub(super) fn read(
        allowed: Option<Vec<String>>,
        in_use: Option<Vec<String>>,
    ) -> Result<Self, StoreError> {
        Ok(Self {
            allowed: allowed.map(|ranges| parse("allowed", ranges)).transpose()?,
            in_use: in_use.map(|ranges| parse("networks", ranges)).transpose()?,
        })
    }
}

fn parse(column: &'static str, ranges: Vec<String>) -> Result<BTreeSet<IpNet>, StoreError> {
    ranges.into_iter().map(|range| parse_word("credentials", column, range)).collect()
}

pub(super) fn texts(ranges: &BTreeSet<IpNet>) -> Vec<String> {
    ranges.iter().map(ToString::to_string).collect()
}

impl Store {
    /// Where a credential may be sent; `None` when there is none of that name.
    pub async fn credential_networks(
        &self,
        name: &str,
    ) -> Result<Option<StoredNetworks>, StoreError> {
        let row = sqlx::query!("SELECT allowed, networks FROM credentials WHERE name = $1", name);
        let row = row.fetch_optional(&self.pool).await?;
        row.map(|row| StoredNetworks::read(row.allowed, row.networks)).transpose()
    }

    /// Those of these credentials that only an admin pairs with nodes. The others have stated ranges, or are being
    /// generated for `topology` by a request in progress.
    pub async fn credentials_needing_admin(
        &self,
        names: &[String],
        topology: Option<&str>,
    ) -> Result<BTreeSet<String>, StoreError> {
        let found = sqlx::query_scalar!(
            "SELECT name FROM credentials c WHERE name = ANY($1) AND allowed IS NULL AND NOT EXISTS (
                 SELECT FROM generated_credentials g WHERE g.name = c.name AND g.topology = $2 AND g.kept_until > clock_timestamp())",
            names,
            topology
        );
        Ok(found.fetch_all(&self.pool).await?.into_iter().collect())
    }

    /// The credentials that these nodes get already, by their registration or in a topology.
    pub async fn credential_pairs(
        &self,
        nodes: &BTreeSet<&Address>,
    ) -> Result<CredentialPairs, StoreError> {
        let addresses: Vec<String> = nodes.iter().map(ToString::to_string).collect();
        let registered = sqlx::query!(
            "SELECT address, credential AS \"credential!\" FROM nodes WHERE address = ANY($1) AND credential IS NOT NULL",
            &addresses
        );
        let mut pairs = CredentialPairs::new();
        for row in registered.fetch_all(&self.pool).await? {
            pairs.insert((parse_word("nodes", "address", row.address)?, row.credential));
        }
        let specs = sqlx::query_scalar!(
            "SELECT v.spec FROM topologies t JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
             WHERE t.id IN (SELECT tn.topology_id FROM topology_nodes tn JOIN nodes n ON n.id = tn.node_id WHERE n.address = ANY($1))",
            &addresses
        );
        for spec in specs.fetch_all(&self.pool).await? {
            pairs.extend(pairs_of(&parse_json("topology_versions", "spec", spec)?));
        }
        Ok(pairs)
    }

    /// Stores the networks in which a credential is used, which restrict it from then on. Returns
    /// `false` if the stored networks no longer equal `before`.
    pub async fn keep_credential_networks(
        &self,
        name: &str,
        before: Option<&BTreeSet<IpNet>>,
        networks: &BTreeSet<IpNet>,
    ) -> Result<bool, StoreError> {
        let before = before.map(texts);
        let done = sqlx::query!(
            "UPDATE credentials SET networks = $3
             WHERE name = $1 AND networks IS NOT DISTINCT FROM $2::text[]",
            name,
            before.as_deref(),
            &texts(networks)
        );
        Ok(done.execute(&self.pool).await?.rows_affected() == 1)
    }

    /// The nodes that Reeve logs in to with a credential, or that have it, and whether each answered
    /// when it was last looked at.
    pub async fn nodes_with_credential(
        &self,
        name: &str,
    ) -> Result<Vec<(Address, bool)>, StoreError> {
        let rows = sqlx::query!(
            "SELECT n.address, n.health IN ('up', 'suspect') AS \"answers!\" FROM nodes n
             WHERE n.credential = $1 OR EXISTS (
                 SELECT 1 FROM topology_nodes tn JOIN topologies t ON t.id = tn.topology_id
                 JOIN topology_versions v ON v.topology_id = t.id AND v.version = t.version
                 WHERE tn.node_id = n.id
                   AND ($1 IN (v.spec->'credentials'->>'admin', v.spec->'credentials'->>'replication',
                               v.spec->'credentials'->>'sentinel')
                        OR v.spec->'users' @> jsonb_build_array(jsonb_build_object('credential', $1::text))))
             ORDER BY n.address",
            name
        );
        let rows = rows.fetch_all(&self.pool).await?.into_iter();
        rows.map(|row| Ok((parse_word("nodes", "address", row.address)?, row.answers))).collect()
    }
}
