//! The nodes that are to be placed, and the failure domains that they are in.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Address, NodeSpec, Spread};

/// How many levels of failure domains there can be: zones and hosts.
const LEVELS: usize = 2;

/// One value per level, in the order of [`Nodes::levels`]. Unused entries keep their default.
pub(super) type PerLevel<T> = [T; LEVELS];

/// The nodes in address order, so that a layout does not depend on the order in the spec. Placement
/// identifies a node by its index here.
pub(super) struct Nodes<'a> {
    pub specs: Vec<&'a NodeSpec>,
    /// What `placement.spread` names, the most important first.
    pub levels: Vec<Level<'a>>,
}

/// One kind of failure domain: the zones, or the hosts.
pub(super) struct Level<'a> {
    pub kind: Spread,
    /// The domain names, sorted. A domain is identified by its index here.
    pub names: Vec<&'a str>,
    /// The domain of each node.
    pub domain_of: Vec<usize>,
    /// How many nodes each domain has.
    pub sizes: Vec<i64>,
    /// The most primaries that one domain may hold if a majority is to survive its loss. Unlimited
    /// with fewer than three shards, since no layout can achieve that.
    pub most_primaries: i64,
}

impl<'a> Nodes<'a> {
    /// `shards` determines each level's limit on primaries.
    pub(super) fn new(listed: &'a [NodeSpec], spread: &[Spread], shards: usize) -> Self {
        let by_address: BTreeMap<_, _> = listed.iter().map(|node| (&node.address, node)).collect();
        let specs: Vec<_> = by_address.into_values().collect();
        let mut levels: Vec<Level> = Vec::new();
        for &kind in spread {
            if levels.iter().all(|level| level.kind != kind) {
                levels.push(Level::new(kind, &specs, shards));
            }
        }
        Self { specs, levels }
    }

    pub(super) fn len(&self) -> usize {
        self.specs.len()
    }

    pub(super) fn address(&self, node: usize) -> &'a Address {
        &self.specs[node].address
    }
}

impl<'a> Level<'a> {
    fn new(kind: Spread, specs: &[&'a NodeSpec], shards: usize) -> Self {
        let name = |node: &&'a NodeSpec| match kind {
            Spread::Zone => node.zone.as_str(),
            Spread::Host => node.machine(),
        };
        let names: BTreeSet<&str> = specs.iter().map(name).collect();
        let names: Vec<&str> = names.into_iter().collect();
        let domain = |node| names.partition_point(|known| *known < name(node));
        let domain_of: Vec<usize> = specs.iter().map(domain).collect();
        let most_primaries = if shards < 3 { i64::MAX } else { int((shards - 1) / 2) };
        let mut level = Self { kind, names, domain_of, sizes: vec![], most_primaries };
        level.sizes = level.count(0..specs.len());
        level
    }

    /// By how much `primaries` exceeds the limit for one domain.
    pub(super) fn excess(&self, primaries: i64) -> i64 {
        primaries.saturating_sub(self.most_primaries).max(0)
    }

    /// How many of these nodes each domain has.
    pub(super) fn count(&self, nodes: impl Iterator<Item = usize>) -> Vec<i64> {
        let mut counts = vec![0; self.names.len()];
        nodes.for_each(|node| counts[self.domain_of[node]] += 1);
        counts
    }
}

/// Converts a count for use in a score.
pub(super) fn int(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}
