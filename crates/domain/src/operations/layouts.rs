//! Converts between a list of shards and the matching spec and layout.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::model::{
    Address, ClusterOverrides, ClusterSpec, FieldError, Layout, Shard, ShardOverride, SlotSet, Spec,
};

/// A shard with the slots that it is to serve; outside of clusters there are none.
pub type Row = (Shard, SlotSet);

/// An editable copy of a layout's shards.
#[must_use]
pub fn rows(layout: &Layout) -> Vec<Row> {
    layout.shards().into_iter().map(|(shard, slots)| (shard.clone(), slots)).collect()
}

/// The layout for this spec and these shards. Errors are reported at `field`.
pub fn layout_of(spec: &Spec, rows: Vec<Row>, field: &str) -> Result<Layout, FieldError> {
    Layout::of(spec, rows).map_err(|why| FieldError::new(field, why.to_string()))
}

/// The spec with its shard and replica counts taken from `rows`. Nodes that it no longer lists are
/// dropped from `drained`.
#[must_use]
pub fn reshaped(spec: Spec, rows: &[Row]) -> Spec {
    let named = |node: &Address| spec.nodes().iter().any(|n| n.address == *node);
    let drained = spec.drained().iter().filter(|n| named(n)).cloned().collect();
    match spec.with_drained(drained) {
        Spec::Cluster(spec) => Spec::Cluster(reshaped_cluster(spec, rows)),
        spec @ (Spec::Replication(_) | Spec::Sentinel(_)) => {
            let nodes = spec.nodes().to_vec();
            spec.with_nodes(nodes, rows.first().map_or(0, replicas))
        }
    }
}

/// The most common replica count becomes `replicas_per_shard`; other shards get overrides.
fn reshaped_cluster(spec: ClusterSpec, rows: &[Row]) -> ClusterSpec {
    let mut common: BTreeMap<u16, usize> = BTreeMap::new();
    for row in rows {
        *common.entry(replicas(row)).or_default() += 1;
    }
    let rank =
        |(n, shards): &(&u16, &usize)| (**shards, **n == spec.replicas_per_shard, Reverse(**n));
    let rule = common.iter().max_by_key(rank).map_or(spec.replicas_per_shard, |(n, _)| *n);
    let deviating = rows.iter().filter(|row| replicas(row) != rule);
    let shards = deviating.map(|row| ShardOverride { shard: row.0.id, replicas: replicas(row) });
    ClusterSpec {
        shards: u16::try_from(rows.len()).unwrap_or(u16::MAX),
        replicas_per_shard: rule,
        overrides: ClusterOverrides { shards: shards.collect(), ..spec.overrides },
        ..spec
    }
}

fn replicas((shard, _): &Row) -> u16 {
    u16::try_from(shard.members.len().saturating_sub(1)).unwrap_or(u16::MAX)
}

/// Existing members in their previous order, followed by the new ones.
#[must_use]
pub fn in_order(before: &[Address], members: &[Address]) -> Vec<Address> {
    let stay = before.iter().filter(|m| members.contains(m));
    let come = members.iter().filter(|m| !before.contains(m));
    stay.chain(come).cloned().collect()
}
