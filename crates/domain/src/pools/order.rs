//! An order by size, and the spec that it becomes.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::choice::{Demand, PoolNode, choose};
use super::pool::{Pool, SIZE_RULE};
use crate::advice::Assumptions;
use crate::model::size::bytes;
use crate::model::{
    BackupSpec, FailoverSpec, LEAST_SHARDS, MAX_NODES, Mode, PlacementSpec, Purpose, Refusal,
};
use crate::operations::operation::invalid;

const MB: u64 = 1 << 20;
/// A server takes some megabytes before it has any key.
const LEAST_SIZE: u64 = 16 * MB;
const LARGEST_SIZE: u64 = 1 << 50;
pub(super) const MOST_REPLICAS: u16 = 5;

/// A spec that names a pool and a size in place of nodes. Reeve fills in the rest.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize, ToSchema)]
pub struct PoolOrder {
    pub pool: String,
    /// The memory for data: the sum of `maxmemory` over all shards.
    #[schema(example = "2gb")]
    pub size: String,
    #[serde(default)]
    pub purpose: Option<Purpose>,
    /// `replication` or `cluster`. Left out: `replication` if one of the pool's standalone nodes has room.
    #[serde(default)]
    pub mode: Option<Mode>,
    #[serde(default)]
    #[schema(minimum = 3, maximum = 1000)]
    pub shards: Option<u16>,
    /// Of each shard; 1 when left out.
    #[serde(default, alias = "replicas_per_shard")]
    #[schema(maximum = 5)]
    pub replicas: Option<u16>,
    #[serde(default)]
    pub settings: BTreeMap<String, String>,
    /// `mode` is `auto` when left out.
    #[serde(default)]
    pub failover: Option<FailoverSpec>,
    #[serde(default)]
    pub backup: Option<BackupSpec>,
    #[serde(default)]
    pub placement: Option<PlacementSpec>,
}

impl PoolOrder {
    /// The spec, still without nodes and credentials. `sent` is the order as it was written.
    pub fn first_spec(
        &self,
        sent: &Value,
        pool: &Pool,
        stock: &[PoolNode],
    ) -> Result<Value, Refusal> {
        for field in ["nodes", "sentinels", "credentials", "tls", "settings/maxmemory"] {
            if sent.pointer(&format!("/{field}")).is_some_and(|value| !value.is_null()) {
                let why = "with `pool` and `size`, Reeve chooses this: leave it out";
                return Err(invalid(format!("/spec/{field}"), why));
            }
        }
        let (size, replicas) = (read_size(&self.size)?, self.replicas.unwrap_or(1));
        if replicas > MOST_REPLICAS {
            return Err(too_many_replicas());
        }
        let shards = self.shards_for(size, usize::from(replicas) + 1, stock)?;
        let maxmemory = share(size, shards);
        let mut spec = json!({
            "nodes": [], "failover": { "mode": "auto" },
            "settings": settings_for(self.purpose.unwrap_or_default()),
        });
        spec["settings"]["maxmemory"] = json!(setting(maxmemory));
        spec["settings"]["repl-backlog-size"] = json!(setting((maxmemory / 32).clamp(MB, 64 * MB)));
        if shards > 1 {
            let timeout = Assumptions::default().node_timeout_ms;
            spec["settings"]["cluster-node-timeout"] = json!(format!("{timeout:.0}"));
        }
        overlay(&mut spec, &json!(pool.defaults));
        overlay(&mut spec, &json!({ "settings": pool.settings }));
        overlay(&mut spec, sent);
        if let Some(fields) = spec.as_object_mut() {
            fields.retain(|name, _| !name.starts_with("replicas"));
        }
        let shape = match shards {
            1 => json!({ "mode": "replication", "replicas": replicas }),
            _ => json!({ "mode": "cluster", "shards": shards, "replicas_per_shard": replicas }),
        };
        overlay(&mut spec, &shape);
        Ok(spec)
    }

    /// The fewest shards for which the pool has nodes; 1 stands for mode replication.
    fn shards_for(&self, size: u64, members: usize, stock: &[PoolNode]) -> Result<usize, Refusal> {
        let largest = |is_cluster: bool| {
            stock.iter().filter(|it| it.is_cluster == is_cluster).map(|it| it.capacity).max()
        };
        let least = largest(true).filter(|room| *room >= MB).map(|room| shards_within(size, room));
        let most = (stock.len() / members).min(MAX_NODES);
        let clusters = |least: usize| least..=most.max(least);
        let candidates: Vec<usize> = match (self.mode, self.shards.map(usize::from)) {
            (Some(Mode::Sentinel), _) => {
                let why = "pools have no Sentinels: in mode `replication`, Reeve fails over itself";
                return Err(invalid("/spec/mode", why));
            }
            (Some(Mode::Replication), None) => vec![1],
            (None | Some(Mode::Cluster), Some(shards @ LEAST_SHARDS..)) => vec![shards],
            (_, Some(_)) => {
                return Err(invalid("/spec/shards", "only a cluster has shards, and at least 3"));
            }
            (Some(Mode::Cluster), None) => clusters(least.unwrap_or(LEAST_SHARDS)).collect(),
            (None, None) => {
                let is_single = least.is_none() || largest(false) >= Some(size);
                is_single
                    .then_some(1)
                    .into_iter()
                    .chain(least.into_iter().flat_map(clusters))
                    .collect()
            }
        };
        let attempt = |shards: usize| {
            let (count, maxmemory) = (shards.saturating_mul(members), share(size, shards));
            let demand = Demand { count, is_cluster: shards > 1, maxmemory, kept: vec![] };
            choose(stock, &demand).map(|_| shards)
        };
        let found = candidates.iter().find_map(|shards| attempt(*shards).ok());
        found.map_or_else(|| attempt(candidates.first().copied().unwrap_or(1)), Ok)
    }
}

/// Puts what `over` says into `base`, field by field. Null says nothing.
pub fn overlay(base: &mut Value, over: &Value) {
    match (base, over) {
        (_, Value::Null) => {}
        (Value::Object(base), Value::Object(over)) => {
            for (name, value) in over.iter().filter(|(_, value)| !value.is_null()) {
                overlay(base.entry(name).or_insert(Value::Null), value);
            }
        }
        (base, over) => *base = over.clone(),
    }
}

pub(super) fn read_size(text: &str) -> Result<u64, Refusal> {
    let size = bytes(text).filter(|size| (LEAST_SIZE..=LARGEST_SIZE).contains(size));
    size.ok_or_else(|| invalid("/spec/size", format!("{SIZE_RULE}; at least 16mb")))
}

pub(super) fn too_many_replicas() -> Refusal {
    invalid("/spec/replicas", format!("a pool gives at most {MOST_REPLICAS} replicas to a shard"))
}

/// One shard's part of a size.
pub(super) fn share(size: u64, shards: usize) -> u64 {
    size.div_ceil(shards.max(1) as u64)
}

/// The fewest shards of a cluster in which none needs more than `room`.
pub(super) fn shards_within(size: u64, room: u64) -> usize {
    usize::try_from(size.div_ceil(room.max(1))).unwrap_or(usize::MAX).max(LEAST_SHARDS)
}

/// A number of bytes as a setting's value.
pub(super) fn setting(bytes: u64) -> String {
    if bytes.is_multiple_of(MB) { format!("{}mb", bytes / MB) } else { bytes.to_string() }
}

pub(super) fn settings_for(purpose: Purpose) -> BTreeMap<String, String> {
    let settings: &[(&str, &str)] = match purpose {
        Purpose::Store => &[("maxmemory-policy", "noeviction"), ("appendonly", "yes")],
        Purpose::Cache => {
            &[("maxmemory-policy", "allkeys-lru"), ("appendonly", "no"), ("save", "")]
        }
    };
    settings.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}
