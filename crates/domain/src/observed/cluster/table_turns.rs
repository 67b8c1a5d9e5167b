//! Which nodes of a large cluster are asked for their full node table during routine watching.
//!
//! Every table lists every node, so fetching all of them has quadratic cost. While nothing changes,
//! a few nodes are asked in rotation, and the rest report only their own state. Gossip carries any
//! change to those few. After a change, all nodes are asked for several looks.

use std::collections::BTreeSet;

use crate::model::node::Address;
use crate::observed::observation::Observation;
use crate::observed::report::Report;

/// How many nodes show their tables in each look.
const IN_TURN: usize = 16;
/// After this many looks without a change, gossip has converged.
const CALM_AFTER: u32 = 10;

#[derive(Debug, Default)]
pub struct TableTurns {
    calm_looks: u32,
    next: usize,
}

impl TableTurns {
    /// The nodes whose tables may be reused from the previous look.
    pub fn spared<'a>(&mut self, before: &'a Observation) -> BTreeSet<&'a Address> {
        let is_large = |node: &&Address| before.view(node).is_some_and(|v| v.peers.is_large());
        let mut nodes: Vec<&Address> = before.nodes.keys().filter(is_large).collect();
        if self.calm_looks < CALM_AFTER || nodes.is_empty() {
            return BTreeSet::new();
        }
        self.next = (self.next + IN_TURN) % nodes.len();
        nodes.rotate_left(self.next);
        nodes.into_iter().skip(IN_TURN).collect()
    }

    /// Records one look, and returns whether nothing changed.
    pub fn note(&mut self, before: &Observation, now: &Observation) -> bool {
        let is_calm = now.nodes.keys().all(|node| match (before.report(node), now.report(node)) {
            (Some(before), Some(now)) => is_unchanged(before, now),
            (before, now) => before.is_none() && now.is_none(),
        });
        self.calm_looks = if is_calm { self.calm_looks.saturating_add(1) } else { 0 };
        is_calm
    }
}

/// Whether a node has the same run id, replication state and cluster view, and moves no slots.
#[must_use]
pub fn is_unchanged(before: &Report, now: &Report) -> bool {
    let (Some(old), Some(new)) = (&before.cluster, &now.cluster) else {
        return before.cluster.is_none() && now.cluster.is_none();
    };
    let link = |report: &Report| {
        let link = &report.replication;
        (report.role, link.link_up, link.replid.clone(), link.connected_replicas)
    };
    before.run_id == now.run_id
        && link(before) == link(now)
        && (old.state_ok, old.my_epoch, old.current_epoch)
            == (new.state_ok, new.my_epoch, new.current_epoch)
        && new.open.is_empty()
        && new.jobs.is_empty()
        && old.peers == new.peers
}
