//! Cluster nodes that restarted without their files, like containers without a volume: same
//! address, new node id. The other nodes list the old id forever. A single look cannot show which
//! node had it, so the id at each address is remembered.

use std::collections::btree_map::Entry;

use super::entries::Ledger;
use crate::model::node::{Address, ClusterNodeId};
use crate::observed::cluster::identity_at;
use crate::observed::marks::{IdentityMark, Mark, MarkKind};
use crate::observed::observation::Observation;

impl Ledger {
    /// Records one look, and returns marks for the vanished ids that the cluster must forget.
    pub fn note_identities<'a>(
        &mut self,
        members: impl IntoIterator<Item = &'a Address>,
        seen: &Observation,
    ) -> Vec<Mark> {
        let mut marks = Vec::new();
        for node in members {
            let Some(view) = seen.view(node) else {
                // If a node has never answered, take its id from gossip.
                if let Entry::Vacant(unknown) = self.identities.entry(node.clone())
                    && let Some(id) = identity_at(node, seen)
                {
                    unknown.insert(id.clone());
                }
                continue;
            };
            let before = self.identities.insert(node.clone(), view.my_id.clone());
            // A node that knows peers still has its files, so it moved to this address.
            let is_new = view.peers.len() <= 1;
            let gone = before.filter(|id| is_new && *id != view.my_id && !lives(id, node, seen));
            marks.extend(gone.map(|id| Mark {
                node: node.clone(),
                what: MarkKind::Identity(IdentityMark { id }),
            }));
        }
        marks
    }
}

/// Whether a cluster node that was at this address is elsewhere by now.
fn lives(id: &ClusterNodeId, was_at: &Address, seen: &Observation) -> bool {
    let mut shown = seen.nodes.keys().filter_map(|node| seen.view(node)?.peers.get(id));
    seen.by_cluster_id(id).is_some()
        || shown.any(|peer| {
            let elsewhere = peer.address.as_ref().is_some_and(|address| address != was_at);
            peer.linked && !peer.failed && elsewhere
        })
}
