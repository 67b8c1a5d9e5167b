//! Has one node forget the cluster identities of nodes that were reset, or that left.
//!
//! A node bans a forgotten id for a minute. After that, any node that still knows the id gossips it
//! back. So all nodes forget it at the same time, and a mark stays until no node could still know
//! it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, seen_in_cluster};
use super::command::{Command, Verb};
use crate::model::text::count;
use crate::model::{Address, ClusterNodeId};
use crate::observed::{ClusterView, IdentityMark, Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Forget {
    pub node: Address,
    /// Each identity with the node that has or had it.
    pub ids: BTreeMap<ClusterNodeId, Address>,
    /// Ids whose node is unknown. They need no mark: entries without an address are not gossiped.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub ownerless: BTreeSet<ClusterNodeId>,
}

impl Forget {
    /// Whether the node forgets this id. That also closes the slots that are half-way between the two.
    #[must_use]
    pub fn forgets(&self, id: &ClusterNodeId) -> bool {
        self.ids.contains_key(id) || self.ownerless.contains(id)
    }

    fn known<'a>(&'a self, view: &ClusterView) -> Vec<&'a ClusterNodeId> {
        self.ids.keys().chain(&self.ownerless).filter(|id| view.peers.contains_key(*id)).collect()
    }
}

impl Action for Forget {
    fn title(&self) -> String {
        let ownerless = self.ownerless.iter().map(|id| format!("a node that is gone ({id})"));
        let nodes: Vec<_> = self.ids.values().map(ToString::to_string).chain(ownerless).collect();
        format!("Have {} forget the old identity of {}", self.node, nodes.join(", "))
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let (report, view) = seen_in_cluster(&self.node, seen)?;
        let known = self.known(view);
        let mine = view.me().and_then(|me| me.primary.as_ref());
        if known.is_empty() {
            Ok(Readiness::Done)
        } else if let Some(id) = mine.filter(|id| known.contains(id)) {
            blocked(
                &self.node,
                "replica_of_ghost",
                format!(
                    "{} is still a replica of {id}, a node that left the cluster, and holds {} of it",
                    self.node,
                    count(report.keys, "key")
                ),
                "Where its keys are needed, make it a primary (CLUSTER FAILOVER TAKEOVER); else empty it (CLUSTER RESET HARD). Then ask for the plan again.",
            )
        } else {
            Ok(Readiness::Ready)
        }
    }

    fn change(&self, world: &mut Observation) {
        // An import from a node that runs under a new id cannot be finished. Other open slots stay in the forecast, so
        // that a plan is refused before it strands their keys.
        let mut renewed = self.ids.clone();
        renewed.retain(|_, node| world.view(node).is_some());
        let Some(view) = world.view_mut(&self.node) else { return };
        view.peers.retain(|id, _| !self.forgets(id));
        view.open.retain(|open| open.giving || !renewed.contains_key(&open.other));
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let Some(view) = seen.view(&self.node) else { return vec![] };
        let forget = |id: &ClusterNodeId| Command::new(&self.node, Verb::Forget(id.clone()));
        self.known(view).into_iter().map(forget).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let mark = |(id, node): (&ClusterNodeId, &Address)| {
            let what = MarkKind::Identity(IdentityMark { id: id.clone() });
            Mark { node: node.clone(), what }
        };
        self.ids.iter().map(mark).filter(|mark| !seen.marks.contains(mark)).collect()
    }
}
