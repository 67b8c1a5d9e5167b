//! One cluster node's table of all nodes.
//!
//! Every node lists every node: a quarter of a million entries in a cluster of 500. Nodes that
//! agree have equal tables, so they share one in memory, and readers visit each table once.

use std::collections::{BTreeMap, btree_map};
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::model::node::ClusterNodeId;

/// From this many nodes on, it pays not to fetch and store every node's table.
pub const LARGE_CLUSTER: usize = 64;

/// A map whose copies share their entries until one of them is changed.
#[derive(Debug, Clone)]
pub struct NodeTable<T>(Arc<BTreeMap<ClusterNodeId, T>>);

/// Equal for tables that share their entries. Valid only while those entries exist.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct TableId(usize);

impl<T> NodeTable<T> {
    #[must_use]
    pub fn id(&self) -> TableId {
        TableId(Arc::as_ptr(&self.0).addr())
    }

    #[must_use]
    pub fn is_large(&self) -> bool {
        self.len() >= LARGE_CLUSTER
    }
}

impl<T: Clone + PartialEq> NodeTable<T> {
    /// Shares the entries of an equal table in `known`, or adds this table to `known`.
    pub fn share(&mut self, known: &mut Vec<Self>) {
        // While gossip spreads, all tables may differ, so limit the number of comparisons.
        const COMPARED: usize = 8;
        match known.iter().position(|other| other == self) {
            Some(equal) => *self = known.remove(equal),
            None => known.truncate(COMPARED - 1),
        }
        known.insert(0, self.clone());
    }
}

impl<T> Deref for NodeTable<T> {
    type Target = BTreeMap<ClusterNodeId, T>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<T: Clone> DerefMut for NodeTable<T> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        Arc::make_mut(&mut self.0)
    }
}

impl<T> Default for NodeTable<T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<T: PartialEq> PartialEq for NodeTable<T> {
    fn eq(&self, other: &Self) -> bool {
        self.id() == other.id() || self.0 == other.0
    }
}

impl<T> FromIterator<(ClusterNodeId, T)> for NodeTable<T> {
    fn from_iter<I: IntoIterator<Item = (ClusterNodeId, T)>>(entries: I) -> Self {
        Self(Arc::new(entries.into_iter().collect()))
    }
}

impl<T, const N: usize> From<[(ClusterNodeId, T); N]> for NodeTable<T> {
    fn from(entries: [(ClusterNodeId, T); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<'a, T> IntoIterator for &'a NodeTable<T> {
    type Item = (&'a ClusterNodeId, &'a T);
    type IntoIter = btree_map::Iter<'a, ClusterNodeId, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<T: Serialize> Serialize for NodeTable<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for NodeTable<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        BTreeMap::deserialize(deserializer).map(|entries| Self(Arc::new(entries)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_tables_are_one_until_one_of_them_changes() {
        let table = |n: u8| NodeTable::from([(ClusterNodeId("a".to_owned()), n)]);
        let (mut tables, mut known) = ([table(1), table(2), table(1)], vec![]);
        tables.iter_mut().for_each(|table| table.share(&mut known));
        assert_eq!(tables[0].id(), tables[2].id());
        assert_ne!(tables[0].id(), tables[1].id());
        tables[2].values_mut().for_each(|n| *n = 3);
        assert_eq!(tables, [table(1), table(2), table(3)]);
    }
}
