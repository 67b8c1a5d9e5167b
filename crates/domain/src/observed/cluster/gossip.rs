//! What cluster nodes report about each other, reading each shared [table](super::node_table) once.

use std::collections::BTreeMap;

use super::node_table::{NodeTable, TableId};
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::observed::cluster::view::{ClusterView, Peer};
use crate::observed::observation::Observation;
use crate::observed::sighting::Sighting;

/// The tables of these views in the order in which they first appear, each with the number of views that share it.
pub fn tables<'a>(
    views: impl IntoIterator<Item = &'a ClusterView>,
) -> Vec<(&'a NodeTable<Peer>, usize)> {
    let (mut tables, mut places) = (Vec::new(), BTreeMap::new());
    for view in views {
        let place = *places.entry(view.peers.id()).or_insert_with(|| {
            tables.push((&view.peers, 0));
            tables.len() - 1
        });
        tables[place].1 += 1;
    }
    tables
}

impl Observation {
    /// Every entry of every node table, including each node's entry for itself.
    pub fn gossip(&self) -> impl Iterator<Item = (&ClusterNodeId, &Peer)> {
        tables(self.views()).into_iter().flat_map(|(table, _)| table)
    }

    /// Makes nodes with equal tables share one copy.
    pub fn share_tables(&mut self) {
        let (mut peers, mut health) = (Vec::new(), Vec::new());
        for (_, view) in self.views_mut() {
            view.peers.share(&mut peers);
            view.health.share(&mut health);
        }
    }

    /// Applies `change` to the tables of the nodes that `of` selects. Tables shared among them stay
    /// shared.
    pub fn change_tables(
        &mut self,
        of: impl Fn(&Address) -> bool,
        change: impl Fn(&mut NodeTable<Peer>),
    ) {
        // Each old table is kept to the end, so that no new one can get its id.
        let mut changed: BTreeMap<TableId, [NodeTable<Peer>; 2]> = BTreeMap::new();
        for (_, view) in self.views_mut().filter(|(node, _)| of(node)) {
            let [_, new] = changed.entry(view.peers.id()).or_insert_with(|| {
                let mut new = view.peers.clone();
                change(&mut new);
                [view.peers.clone(), new]
            });
            view.peers = new.clone();
        }
    }

    /// Makes `owner` the only owner of these slots in the tables of the nodes that `of` selects.
    pub fn reassign_slots(
        &mut self,
        of: impl Fn(&Address) -> bool,
        slots: &SlotSet,
        owner: &ClusterNodeId,
    ) {
        self.change_tables(of, |peers| {
            for (id, peer) in peers.iter_mut() {
                peer.slots = match id == owner {
                    true => peer.slots.union(slots),
                    false => peer.slots.difference(slots),
                };
            }
        });
    }

    pub fn views_mut(&mut self) -> impl Iterator<Item = (&Address, &mut ClusterView)> {
        self.nodes.iter_mut().filter_map(|(node, sighting)| match sighting {
            Sighting::Seen(report) => Some((node, report.cluster.as_mut()?)),
            Sighting::Silent(_) | Sighting::Unknown => None,
        })
    }
}
