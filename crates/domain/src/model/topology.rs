//! The wanted topology: versioned and valid by construction. It does not say which node is primary;
//! that is observed, never stored.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::id::{ShardId, TopologyId};
use super::node::Address;
use super::slot::SlotSet;
use super::spec::{Mode, NodeSpec, Spec};

/// What is wanted of one deployment, at one version.
#[derive(Debug, Clone, PartialEq)]
pub struct Topology {
    pub id: TopologyId,
    pub name: String,
    pub version: i32,
    pub spec: Spec,
    pub layout: Layout,
}

/// The assignment of nodes to shards and Sentinels, with one variant per mode.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(tag = "mode", rename_all = "snake_case")]
pub enum Layout {
    Replication {
        shard: Shard,
    },
    Sentinel {
        shard: Shard,
        sentinels: Vec<Address>,
    },
    Cluster {
        shards: Shards,
    },
    /// The topology was dissolved and has no members.
    Gone,
}

/// One primary and its replicas; in cluster mode it serves the slots that [`Shards`] gives it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shard {
    pub id: ShardId,
    /// Position among the shards, from 0, for people.
    pub index: u16,
    pub members: Vec<Address>,
}

/// The shards of a cluster, whose slots are disjoint and together complete.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<(Shard, SlotSet)>", into = "Vec<(Shard, SlotSet)>")]
pub struct Shards(Vec<(Shard, SlotSet)>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ShardsError {
    #[error("two shards serve the same slot")]
    Overlap,
    #[error("some slots are served by no shard")]
    Incomplete,
    #[error("a node is a member twice")]
    SharedMember,
    #[error("a shard has no member")]
    EmptyShard,
}

impl Shards {
    /// Checks that the slots are disjoint and complete, and that no node is a member twice.
    pub fn new(shards: Vec<(Shard, SlotSet)>) -> Result<Self, ShardsError> {
        let mut members = BTreeSet::new();
        let mut covered = SlotSet::empty();
        for (shard, slots) in &shards {
            if shard.members.is_empty() {
                return Err(ShardsError::EmptyShard);
            }
            if !shard.members.iter().all(|m| members.insert(m)) {
                return Err(ShardsError::SharedMember);
            }
            if !covered.intersection(slots).is_empty() {
                return Err(ShardsError::Overlap);
            }
            covered = covered.union(slots);
        }
        if covered == SlotSet::all() { Ok(Self(shards)) } else { Err(ShardsError::Incomplete) }
    }

    pub fn iter(&self) -> std::slice::Iter<'_, (Shard, SlotSet)> {
        self.0.iter()
    }

    #[must_use]
    pub fn as_slice(&self) -> &[(Shard, SlotSet)] {
        &self.0
    }

    /// A new shard with an unused id and no members.
    #[must_use]
    pub fn new_shard(&self, topology: TopologyId) -> Shard {
        let used = |id: &ShardId| self.0.iter().any(|(shard, _)| shard.id == *id);
        // Of `len + 1` derived ids, at least one is unused.
        let ordinals = 0..=u32::try_from(self.0.len()).unwrap_or(u32::MAX);
        let mut ids = ordinals.map(|ordinal| ShardId::derive(topology, ordinal));
        let id = ids.find(|id| !used(id)).unwrap_or(ShardId(topology.0));
        let index =
            self.0.iter().map(|(shard, _)| shard.index.saturating_add(1)).max().unwrap_or(0);
        Shard { id, index, members: vec![] }
    }

    /// Puts a removed shard back at the end, under another index if its own is taken. The others give up its slots. Its
    /// members must be in no other shard.
    pub fn restore(&mut self, shard: Shard, slots: SlotSet) {
        for (_, others) in &mut self.0 {
            *others = others.difference(&slots);
        }
        let is_free = |index: &u16| self.0.iter().all(|(other, _)| other.index != *index);
        let index = (shard.index..u16::MAX).find(is_free).unwrap_or(u16::MAX);
        self.0.push((Shard { index, ..shard }, slots));
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<'a> IntoIterator for &'a Shards {
    type Item = &'a (Shard, SlotSet);
    type IntoIter = std::slice::Iter<'a, (Shard, SlotSet)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl TryFrom<Vec<(Shard, SlotSet)>> for Shards {
    type Error = ShardsError;

    fn try_from(shards: Vec<(Shard, SlotSet)>) -> Result<Self, ShardsError> {
        Self::new(shards)
    }
}

impl From<Shards> for Vec<(Shard, SlotSet)> {
    fn from(shards: Shards) -> Self {
        shards.0
    }
}

impl Layout {
    /// Builds the layout for a spec's mode. Non-cluster modes use only the first shard and ignore
    /// its slots.
    pub fn of(spec: &Spec, shards: Vec<(Shard, SlotSet)>) -> Result<Self, ShardsError> {
        let single_shard = |shards: Vec<(Shard, SlotSet)>| {
            let shard = shards.into_iter().next().map(|(shard, _)| shard);
            shard.filter(|shard| !shard.members.is_empty()).ok_or(ShardsError::EmptyShard)
        };
        Ok(match spec {
            Spec::Cluster(_) => Self::Cluster { shards: Shards::new(shards)? },
            Spec::Replication(_) => Self::Replication { shard: single_shard(shards)? },
            Spec::Sentinel(spec) => Self::Sentinel {
                shard: single_shard(shards)?,
                sentinels: spec.sentinels.iter().map(|node| node.address.clone()).collect(),
            },
        })
    }

    #[must_use]
    pub fn has_sentinels(&self) -> bool {
        !self.sentinels().is_empty()
    }

    /// Every shard with its slots; modes without slots have an empty set.
    #[must_use]
    pub fn shards(&self) -> Vec<(&Shard, SlotSet)> {
        match self {
            Self::Replication { shard } | Self::Sentinel { shard, .. } => {
                vec![(shard, SlotSet::empty())]
            }
            Self::Cluster { shards } => {
                shards.iter().map(|(s, slots)| (s, slots.clone())).collect()
            }
            Self::Gone => vec![],
        }
    }

    /// The mode of this layout. `Gone` has no shards, so its mode is arbitrary.
    #[must_use]
    pub fn mode(&self) -> Mode {
        match self {
            Self::Replication { .. } => Mode::Replication,
            Self::Sentinel { .. } => Mode::Sentinel,
            Self::Cluster { .. } | Self::Gone => Mode::Cluster,
        }
    }

    #[must_use]
    pub fn sentinels(&self) -> &[Address] {
        match self {
            Self::Sentinel { sentinels, .. } => sentinels,
            Self::Replication { .. } | Self::Cluster { .. } | Self::Gone => &[],
        }
    }

    /// The single shard of a topology without slots (modes replication and sentinel).
    #[must_use]
    pub fn single_shard(&self) -> Option<&Shard> {
        match self {
            Self::Replication { shard } | Self::Sentinel { shard, .. } => Some(shard),
            Self::Cluster { .. } | Self::Gone => None,
        }
    }

    /// A copy with the addresses of members replaced according to `moved` (old to new).
    #[must_use]
    pub fn renamed(&self, moved: &BTreeMap<Address, Address>) -> Self {
        let now = |node: &Address| moved.get(node).unwrap_or(node).clone();
        let rename = |shard: &mut Shard| shard.members = shard.members.iter().map(now).collect();
        let mut layout = self.clone();
        match &mut layout {
            Self::Replication { shard } | Self::Sentinel { shard, .. } => rename(shard),
            Self::Cluster { shards } => shards.0.iter_mut().for_each(|(shard, _)| rename(shard)),
            Self::Gone => {}
        }
        layout
    }

    /// Adds each node to the given shard, unless it is already a member.
    #[must_use]
    pub fn with(mut self, members: impl IntoIterator<Item = (Address, ShardId)>) -> Self {
        for (node, id) in members {
            let known = self.members().contains(&node);
            let shard = match &mut self {
                Self::Replication { shard } | Self::Sentinel { shard, .. } => Some(shard),
                Self::Cluster { shards } => {
                    shards.0.iter_mut().map(|(shard, _)| shard).find(|shard| shard.id == id)
                }
                Self::Gone => None,
            };
            if let Some(shard) = shard.filter(|shard| shard.id == id && !known) {
                shard.members.push(node);
            }
        }
        self
    }

    /// All data nodes that are members, in address order.
    #[must_use]
    pub fn members(&self) -> BTreeSet<&Address> {
        match self {
            Self::Replication { shard } | Self::Sentinel { shard, .. } => {
                shard.members.iter().collect()
            }
            Self::Cluster { shards } => shards.iter().flat_map(|(s, _)| &s.members).collect(),
            Self::Gone => BTreeSet::new(),
        }
    }
}

impl Topology {
    /// A copy without these nodes in its layout. A shard or Sentinel list that would become empty
    /// is left unchanged, since an empty one is meaningless. But a cluster shard without slots is left out.
    #[must_use]
    pub fn without(&self, nodes: &BTreeSet<Address>) -> Self {
        let thin_out = |members: &mut Vec<Address>| {
            if members.iter().any(|member| !nodes.contains(member)) {
                members.retain(|member| !nodes.contains(member));
            }
        };
        let mut topology = self.clone();
        match &mut topology.layout {
            Layout::Replication { shard } => thin_out(&mut shard.members),
            Layout::Sentinel { shard, sentinels } => {
                thin_out(&mut shard.members);
                thin_out(sentinels);
            }
            Layout::Cluster { shards } => {
                shards.0.retain(|(shard, slots)| {
                    !slots.is_empty() || shard.members.iter().any(|member| !nodes.contains(member))
                });
                shards.0.iter_mut().for_each(|(shard, _)| thin_out(&mut shard.members));
            }
            Layout::Gone => {}
        }
        topology
    }

    /// A copy with addresses replaced according to `moved` (old to new).
    #[must_use]
    pub fn renamed(&self, moved: &BTreeMap<Address, Address>) -> Self {
        let mut topology = self.clone();
        if moved.is_empty() {
            return topology;
        }
        let now = |node: &Address| moved.get(node).unwrap_or(node).clone();
        topology.layout = self.layout.renamed(moved);
        let node = |node: &NodeSpec| NodeSpec { address: now(&node.address), ..node.clone() };
        // A member may have taken the address of a spare, which then drops out.
        let stays =
            |node: &Address| moved.contains_key(node) || moved.values().all(|to| to != node);
        let nodes = self.spec.nodes().iter().filter(|n| stays(&n.address)).map(node).collect();
        let replicas = self.spec.single_shard_replicas().unwrap_or(0);
        let drained = self.spec.drained().iter().filter(|node| stays(node)).map(now).collect();
        let spec = topology.spec.with_nodes(nodes, replicas).with_drained(drained);
        let mut credentials = spec.credentials().clone();
        let own_logins = credentials.nodes.iter().filter(|(node, _)| stays(node));
        credentials.nodes = own_logins.map(|(node, name)| (now(node), name.clone())).collect();
        topology.spec = spec.with_moved_weights(now).with_credentials(credentials);
        topology
    }

    /// The data nodes that are in the spec and in no shard.
    #[must_use]
    pub fn spares(&self) -> BTreeSet<&Address> {
        let members = self.layout.members();
        let nodes = self.spec.nodes().iter().map(|n| &n.address);
        nodes.filter(|a| !members.contains(a)).collect()
    }

    /// Each node that the spec names, Sentinels included, with its zone and machine.
    #[must_use]
    pub fn places(&self) -> BTreeMap<&Address, &NodeSpec> {
        self.spec.nodes().iter().chain(self.spec.sentinels()).map(|n| (&n.address, n)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shard(n: u32, members: &[&str]) -> Shard {
        Shard {
            id: ShardId::derive(TopologyId(uuid::Uuid::nil()), n),
            index: 0,
            members: members.iter().map(|m| m.parse().unwrap()).collect(),
        }
    }

    #[test]
    fn shards_prove_that_slots_are_disjoint_and_complete() {
        let halves = SlotSet::shares(2);
        let (a, b) = (shard(0, &["a:1"]), shard(1, &["b:1"]));
        let made = |x: SlotSet, y: SlotSet| Shards::new(vec![(a.clone(), x), (b.clone(), y)]);
        assert!(made(halves[0].clone(), halves[1].clone()).is_ok());
        assert_eq!(made(SlotSet::all(), halves[1].clone()), Err(ShardsError::Overlap));
        assert_eq!(made(halves[0].clone(), SlotSet::empty()), Err(ShardsError::Incomplete));
        let twice = Shards::new(vec![(a.clone(), halves[0].clone()), (a, halves[1].clone())]);
        assert_eq!(twice, Err(ShardsError::SharedMember));
    }
}
