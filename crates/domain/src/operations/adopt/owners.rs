//! Slot ownership and shard membership as the nodes of a cluster report them, healthy or not.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use super::membership::KnownNode;
use crate::model::{Address, ClusterNodeId, SlotSet};
use crate::observed::{Peer, Role};

/// A node that serves slots, and the other members of its shard.
#[derive(Debug)]
pub(crate) struct Owner<'a> {
    pub node: &'a Address,
    pub answers: bool,
    pub slots: SlotSet,
    pub others: BTreeSet<&'a Address>,
}

/// A cluster's nodes, grouped by role.
#[derive(Debug, Default)]
pub(crate) struct Parts<'a> {
    /// Sorted by first slot.
    pub owners: Vec<Owner<'a>>,
    /// Slot claims that lose to a higher epoch.
    pub overruled: BTreeMap<&'a Address, SlotSet>,
    /// Reachable nodes that belong to no shard.
    pub idle: Vec<&'a KnownNode<'a>>,
    /// Unreachable nodes whose shard is unknown, each with the primary of the shard guessed for it,
    /// if any.
    pub lost: BTreeMap<&'a Address, Option<&'a Address>>,
}

/// A node's role and slots as it reports them or, if it is unreachable, as its peers do.
struct Part<'a> {
    role: Role,
    primary: Option<&'a ClusterNodeId>,
    epoch: u64,
    slots: SlotSet,
}

impl<'a> Parts<'a> {
    pub fn of(known_nodes: &'a [KnownNode<'a>]) -> Self {
        let told: BTreeMap<&ClusterNodeId, (&KnownNode, Part)> =
            known_nodes.iter().filter_map(|p| Some((p.id, (p, part(p)?)))).collect();
        let mut parts = Self::default();
        let mut heirs = parts.settle(&told);
        // A new primary holds keys as soon as it imports its first slot, so it has to be a shard
        // for that migration to finish.
        for known_node in known_nodes.iter().filter(|known_node| imports(known_node)) {
            if let Entry::Vacant(entry) = heirs.entry(known_node.id) {
                let (node, slots) = (*entry.insert(known_node.address), SlotSet::empty());
                parts.owners.push(Owner { node, answers: true, slots, others: BTreeSet::new() });
            }
        }
        for known_node in known_nodes {
            if parts.owners.iter().any(|o| o.node == known_node.address) {
                continue;
            }
            let home = home(known_node.id, &told, &heirs);
            match home.and_then(|h| parts.owners.iter_mut().find(|o| o.node == h)) {
                Some(owner) => {
                    owner.others.insert(known_node.address);
                }
                None if known_node.answer.is_some() => parts.idle.push(known_node),
                None => {
                    parts.lost.insert(known_node.address, None);
                }
            }
        }
        parts.miss();
        parts
    }

    /// Gives each slot to the claimant with the highest epoch. Maps each claimant to its shard's
    /// owner: itself or, if it lost all its slots, the node that won most of them.
    fn settle(
        &mut self,
        told: &BTreeMap<&'a ClusterNodeId, (&'a KnownNode<'a>, Part<'a>)>,
    ) -> BTreeMap<&'a ClusterNodeId, &'a Address> {
        let claims = |(_, part): &&(&'a KnownNode<'a>, Part<'a>)| {
            part.role == Role::Primary && !part.slots.is_empty()
        };
        let mut claimants: Vec<&(&KnownNode, Part)> = told.values().filter(claims).collect();
        let backers = |known_node: &KnownNode| {
            known_node.entries.iter().filter(|p| !p.slots.is_empty()).count()
        };
        claimants.sort_by_key(|(known_node, part)| {
            (std::cmp::Reverse((part.epoch, backers(known_node))), known_node.id)
        });
        let mut taken = SlotSet::empty();
        let mut heirs = BTreeMap::new();
        for (known_node, part) in claimants {
            let slots = part.slots.difference(&taken);
            let overruled = part.slots.intersection(&taken);
            taken = taken.union(&slots);
            let heir = if slots.is_empty() {
                let common = |o: &&Owner| o.slots.intersection(&part.slots).count();
                self.owners.iter().max_by_key(common).map(|o| o.node)
            } else {
                let (node, answers) = (known_node.address, known_node.answer.is_some());
                self.owners.push(Owner { node, answers, slots, others: BTreeSet::new() });
                Some(known_node.address)
            };
            heirs.extend(heir.map(|heir| (known_node.id, heir)));
            if !overruled.is_empty() {
                self.overruled.insert(known_node.address, overruled);
            }
        }
        self.owners.sort_by_key(|o| o.slots.iter().next());
        heirs
    }

    /// Assigns each lost node to the smallest shard, as long as one is below the usual size. The
    /// node was most likely the primary of such a shard.
    fn miss(&mut self) {
        let mut sizes: BTreeMap<usize, usize> = BTreeMap::new();
        for owner in &self.owners {
            *sizes.entry(owner.others.len()).or_default() += 1;
        }
        let rule = sizes.into_iter().max_by_key(|(size, owners)| (*owners, *size));
        let Some((rule, _)) = rule else { return };
        for (node, home) in &mut self.lost {
            let short = self.owners.iter_mut().filter(|o| o.others.len() < rule);
            if let Some(owner) = short.min_by_key(|o| o.others.len()) {
                owner.others.insert(node);
                *home = Some(owner.node);
            }
        }
    }
}

fn imports(known_node: &KnownNode) -> bool {
    known_node.answer.is_some_and(|(report, view)| {
        report.role == Role::Primary && view.open.iter().any(|open| !open.giving)
    })
}

/// `None` if no cluster view has an entry for the node.
fn part<'a>(known_node: &KnownNode<'a>) -> Option<Part<'a>> {
    let of = |peer: &'a Peer, epoch| Part {
        role: peer.role,
        primary: peer.primary.as_ref(),
        epoch,
        slots: peer.slots.clone(),
    };
    if let Some((_, view)) = known_node.answer {
        return view.me().map(|me| of(me, view.my_epoch));
    }
    let same =
        |a: &Peer, b: &Peer| (a.role, &a.primary, &a.slots) == (b.role, &b.primary, &b.slots);
    let shown = |peer: &Peer| known_node.entries.iter().filter(|p| same(p, peer)).count();
    let best = known_node.entries.iter().copied().max_by_key(|p| (p.epoch, shown(p)))?;
    Some(of(best, best.epoch))
}

/// The owner of a node's shard, found by following its replication chain to a slot claimant.
fn home<'a>(
    id: &'a ClusterNodeId,
    told: &BTreeMap<&'a ClusterNodeId, (&'a KnownNode<'a>, Part<'a>)>,
    heirs: &BTreeMap<&'a ClusterNodeId, &'a Address>,
) -> Option<&'a Address> {
    let mut asked = BTreeSet::new();
    let mut id = id;
    while asked.insert(id) {
        if let Some(heir) = heirs.get(id) {
            return Some(heir);
        }
        id = told.get(id)?.1.primary?;
    }
    None
}
