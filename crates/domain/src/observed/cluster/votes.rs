//! What a majority of the nodes of a cluster says. It is gathered once for all shards, since a large cluster has
//! hundreds of shards and of nodes.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use super::gossip::tables;
use super::node_table::NodeTable;
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::{SlotRange, SlotSet};
use crate::observed::cluster::view::{ClusterView, Peer};
use crate::observed::observation::Observation;
use crate::observed::role::Role;

/// The owner of each slot range, according to one table.
type Owners<'a> = Vec<(SlotRange, &'a ClusterNodeId)>;

pub struct Votes<'a> {
    pub seen: &'a Observation,
    /// Each node table, with the number of nodes that share it.
    tables: Vec<(&'a NodeTable<Peer>, usize)>,
    /// The number of voting nodes. Nodes without peers (spares and reset nodes) do not vote.
    voters: usize,
    owners: OnceCell<Vec<Owners<'a>>>,
    addresses: OnceCell<BTreeMap<&'a ClusterNodeId, &'a Address>>,
    lacks_addresses: OnceCell<bool>,
    unaddressed_slots: OnceCell<SlotSet>,
}

impl<'a> Votes<'a> {
    #[must_use]
    pub fn of(seen: &'a Observation) -> Self {
        let tables = tables(seen.views().filter(|view| view.peers.len() > 1));
        let voters = tables.iter().map(|(_, votes)| votes).sum();
        let (owners, addresses, lacks_addresses, unaddressed_slots) = Default::default();
        Self { seen, tables, voters, owners, addresses, lacks_addresses, unaddressed_slots }
    }

    /// Who serves most of these slots, as a majority shows it; that node may be dead.
    #[must_use]
    pub fn owner(&self, slots: &SlotSet) -> Option<&'a ClusterNodeId> {
        let owners = self
            .owners
            .get_or_init(|| self.tables.iter().map(|(table, _)| owners(table)).collect());
        let mut shown: BTreeMap<&ClusterNodeId, usize> = BTreeMap::new();
        for (owners, (_, votes)) in owners.iter().zip(&self.tables) {
            if let Some(id) = serves_most(owners, slots) {
                *shown.entry(id).or_default() += votes;
            }
        }
        shown.into_iter().find(|(_, votes)| votes * 2 > self.voters).map(|(id, _)| id)
    }

    /// Whether a majority confirms `owner` as serving some of these slots or, during a migration,
    /// some of the slots that it claims.
    #[must_use]
    pub fn show(&self, owner: &Address, slots: &SlotSet) -> bool {
        let own = self.seen.view(owner).map(ClusterView::my_slots).unwrap_or_default();
        let serves =
            |slots: &SlotSet| self.majority(owner, |p| !p.slots.intersection(slots).is_empty());
        if own.is_empty() {
            return !slots.is_empty() && self.know_as_primary(owner);
        }
        serves(slots) || (own.intersection(slots).is_empty() && serves(&own))
    }

    /// Whether a majority lists a node as a healthy primary.
    #[must_use]
    pub fn know_as_primary(&self, node: &Address) -> bool {
        self.majority(node, |p| p.role == Role::Primary && !p.failed && !p.handshake)
    }

    /// The address of the reachable node with this id.
    #[must_use]
    pub fn answering(&self, id: &ClusterNodeId) -> Option<&'a Address> {
        let addresses = self.addresses.get_or_init(|| {
            let seen = self.seen;
            // If two nodes have the same id, the first wins.
            let nodes = seen.nodes.keys().rev();
            nodes.filter_map(|node| Some((&seen.view(node)?.my_id, node))).collect()
        });
        addresses.get(id).copied()
    }

    /// Whether any node lists a peer without an address.
    #[must_use]
    pub fn lack_addresses(&self) -> bool {
        let mut peers = self.tables.iter().flat_map(|(table, _)| table.values());
        *self.lacks_addresses.get_or_init(|| peers.any(|peer| peer.address.is_none()))
    }

    /// The slots that any node assigns to a peer without an address. It redirects clients to `:0`.
    #[must_use]
    pub fn unaddressed_slots(&self) -> &SlotSet {
        self.unaddressed_slots.get_or_init(|| {
            let peers = self.tables.iter().flat_map(|(table, _)| table.values());
            let lost = peers.filter(|peer| peer.address.is_none() && !peer.linked);
            lost.fold(SlotSet::empty(), |all, peer| all.union(&peer.slots))
        })
    }

    fn majority(&self, node: &Address, holds: impl Fn(&Peer) -> bool) -> bool {
        let Some(id) = self.seen.view(node).map(|v| &v.my_id) else { return false };
        let agreeing = self.tables.iter().filter(|(table, _)| table.get(id).is_some_and(&holds));
        agreeing.map(|(_, votes)| votes).sum::<usize>() * 2 > self.voters
    }
}

fn owners<'a>(table: &'a NodeTable<Peer>) -> Owners<'a> {
    let ranges = |(id, peer): (&'a _, &'a Peer)| peer.slots.ranges().iter().map(move |r| (*r, id));
    table.iter().flat_map(ranges).collect()
}

fn serves_most<'a>(owners: &Owners<'a>, slots: &SlotSet) -> Option<&'a ClusterNodeId> {
    let mut served: BTreeMap<&ClusterNodeId, usize> = BTreeMap::new();
    let (first, last) = (slots.ranges().first()?.first(), slots.ranges().last()?.last());
    for (range, id) in
        owners.iter().filter(|(range, _)| range.last() >= first && range.first() <= last)
    {
        // Both may be scattered over thousands of ranges, so that only those which can overlap are compared.
        let before = slots.ranges().partition_point(|asked| asked.last() < range.first());
        let common = slots.ranges()[before..].iter().map_while(|asked| {
            SlotRange::new(range.first().max(asked.first()), range.last().min(asked.last()))
        });
        common.for_each(|common| *served.entry(id).or_default() += common.count());
    }
    served.into_iter().max_by_key(|(_, count)| *count).map(|(id, _)| id)
}
