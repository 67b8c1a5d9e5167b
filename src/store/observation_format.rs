//! The storage format of observations. In a large cluster, each distinct node table is stored once:
//! other nodes with that table keep only their own entry, and `same_table_as` points to the full
//! copy.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::domain::model::node::Address;
use crate::domain::observed::cluster::node_table::NodeTable;
use crate::domain::observed::ledger::entries::Ledger;
use crate::domain::observed::marks::Mark;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::sighting::Sighting;

#[derive(Debug, Serialize, Deserialize)]
pub struct StoredObservation {
    pub nodes: BTreeMap<Address, Sighting>,
    marks: Vec<Mark>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    same_table_as: BTreeMap<Address, Address>,
    #[serde(flatten)]
    ledger: Ledger,
    /// Only a restore sets this. The next look replaces the observation.
    #[serde(default, skip_serializing)]
    from_backup: bool,
}

impl From<&Observation> for StoredObservation {
    fn from(seen: &Observation) -> Self {
        let mut short = seen.clone();
        let (mut holders, mut same_table_as) = (BTreeMap::new(), BTreeMap::new());
        for (node, view) in short.views_mut().filter(|(_, view)| view.peers.is_large()) {
            let holder = *holders.entry((view.peers.id(), view.health.id())).or_insert(node);
            if holder != node {
                same_table_as.insert(node.clone(), holder.clone());
                let own = view.me().map(|me| (view.my_id.clone(), me.clone()));
                (view.peers, view.health) = (own.into_iter().collect(), NodeTable::default());
            }
        }
        let Observation { nodes, marks, mut ledger, .. } = short;
        // The others follow from the reports.
        ledger.copies.retain(|node, _| seen.report(node).is_none_or(|report| report.loading));
        Self { nodes, marks, same_table_as, ledger, from_backup: false }
    }
}

impl From<StoredObservation> for Observation {
    fn from(stored: StoredObservation) -> Self {
        let from_backup = stored.nodes.keys().filter(|_| stored.from_backup).cloned().collect();
        let ledger = match stored.from_backup {
            // Failovers may have happened since a backup.
            true => Ledger { only_copies: stored.ledger.only_copies, ..Ledger::default() },
            false => stored.ledger,
        };
        let mut seen = Self {
            nodes: stored.nodes,
            marks: stored.marks,
            from_backup,
            ledger,
            ..Self::default()
        };
        for (node, holder) in &stored.same_table_as {
            let tables = seen.view(holder).map(|view| (view.peers.clone(), view.health.clone()));
            if let (Some(view), Some(tables)) = (seen.view_mut(node), tables) {
                (view.peers, view.health) = tables;
            }
        }
        seen.share_tables();
        seen
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, to_value};

    use super::*;
    use crate::domain::observed::cluster::view::Peer;
    use crate::domain::planner::fixtures::{node, spec, world};

    fn cluster(nodes: u16) -> Observation {
        let mut seen = world(&spec(nodes, 0, (0..nodes).map(|n| node(n, "a")).collect()), 0);
        let all: NodeTable<Peer> = seen.gossip().map(|(id, p)| (id.clone(), p.clone())).collect();
        seen.change_tables(|_| true, |table| table.clone_from(&all));
        seen.views_mut().last().unwrap().1.peers.values_mut().next().unwrap().suspect = true;
        seen.share_tables();
        seen
    }

    #[test]
    fn a_small_cluster_is_stored_as_it_is() {
        let seen = cluster(63);
        assert_eq!(to_value(StoredObservation::from(&seen)).unwrap(), to_value(&seen).unwrap());
    }

    #[test]
    fn a_large_cluster_comes_back_whole_from_a_fraction() {
        let seen = cluster(100);
        let whole = to_value(&seen).unwrap();
        let stored = to_value(StoredObservation::from(&seen)).unwrap();
        assert!(stored.to_string().len() * 5 < whole.to_string().len());
        let read = Observation::from(from_value::<StoredObservation>(stored).unwrap());
        assert_eq!(to_value(read).unwrap(), whole);
    }
}
