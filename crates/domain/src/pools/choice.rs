//! Which nodes of a pool an order gets.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::model::size::size;
use crate::model::text::{count, with_commas};
use crate::model::{NodeSpec, Refusal};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PoolNode {
    pub place: NodeSpec,
    pub is_cluster: bool,
    /// The greatest `maxmemory` that it may get.
    pub capacity: u64,
    pub standing: Standing,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Standing {
    Free,
    Used,
    /// It is being cleaned.
    Returning,
    /// It is free again as soon as this reason is gone.
    Unfit(&'static str),
    /// It stays out until an admin has looked.
    Held(String),
}

/// The nodes that a topology needs beside those that it has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Demand {
    pub count: usize,
    pub is_cluster: bool,
    pub maxmemory: u64,
    pub kept: Vec<NodeSpec>,
}

/// Spreads over zones first and hosts second. Among equals it takes the smallest node, from the zone with the most to
/// spare. Unless the pool has a single zone, none gets more than half of a topology.
pub fn choose<'a>(stock: &'a [PoolNode], demand: &Demand) -> Result<Vec<&'a PoolNode>, Refusal> {
    let fits = |node: &&PoolNode| {
        node.standing == Standing::Free
            && node.is_cluster == demand.is_cluster
            && node.capacity >= demand.maxmemory
    };
    let mut free: Vec<&PoolNode> = stock.iter().filter(fits).collect();
    let mut by_zone: BTreeMap<&str, usize> = stock.iter().map(|it| (&*it.place.zone, 0)).collect();
    for node in &free {
        *by_zone.entry(&node.place.zone).or_default() += 1;
    }
    let total = demand.kept.len() + demand.count;
    let most = if by_zone.len() > 1 { total.div_ceil(2) } else { total };
    let mut chosen: Vec<&PoolNode> = Vec::new();
    while chosen.len() < demand.count {
        let (mut zones, mut hosts) =
            (BTreeMap::<&str, usize>::new(), BTreeMap::<&str, usize>::new());
        for place in demand.kept.iter().chain(chosen.iter().map(|node| &node.place)) {
            *zones.entry(&place.zone).or_default() += 1;
            *hosts.entry(place.machine()).or_default() += 1;
        }
        let in_zone = |node: &PoolNode| zones.get(&*node.place.zone).copied().unwrap_or(0);
        let allowed = free.iter().enumerate().filter(|(_, node)| in_zone(node) < most);
        let best = allowed.min_by_key(|(_, node)| {
            let to_spare = Reverse(by_zone.get(&*node.place.zone).copied());
            (in_zone(node), hosts.get(node.place.machine()).copied(), node.capacity, to_spare)
        });
        let Some((position, _)) = best else { return Err(shortage(stock, demand, &by_zone, most)) };
        chosen.push(free.remove(position));
    }
    Ok(chosen)
}

fn shortage(
    stock: &[PoolNode],
    demand: &Demand,
    by_zone: &BTreeMap<&str, usize>,
    most: usize,
) -> Refusal {
    let kind = if demand.is_cluster { "cluster node" } else { "standalone node" };
    let (needed, each) = (count(demand.count, kind), size(demand.maxmemory));
    let of_kind = stock.iter().filter(|node| node.is_cluster == demand.is_cluster);
    let has = match of_kind.map(|node| node.capacity).max() {
        None => "the pool has none".to_owned(),
        Some(largest) if largest < demand.maxmemory => {
            format!("the pool's largest holds {}", size(largest))
        }
        Some(_) => {
            let zones = with_commas(by_zone.iter().map(|(zone, free)| format!("{free} in {zone}")));
            format!("at most {most} of the topology's nodes in one zone; free are {zones}")
        }
    };
    Refusal::PoolExhausted(format!("this needs {needed} with room for {each}: {has}"))
}
