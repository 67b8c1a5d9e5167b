//! Waits until every node shows the same cluster: the same members, roles, slots and epochs, all links
//! up, and the state ok. It sends nothing.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait};
use crate::model::{Address, ClusterNodeId, SlotSet, WaitingFor};
use crate::observed::replicas::new_links::locked_out_of_own_primary;
use crate::observed::{ClusterView, NodeTable, Observation, Peer, Report, Role};

/// What a wait says of a replica that the cluster bus is not to blame for.
pub const NO_REPLICATION_LINK: &str = "has no replication link to its primary";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitAgreement {
    pub members: Vec<Address>,
    /// Nodes whose state is ignored, such as dead ones.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub apart: BTreeSet<Address>,
    /// Spares, which may be idle nodes of the cluster. Views of them need not agree.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub spares: Vec<Address>,
}

impl AwaitAgreement {
    #[must_use]
    pub fn of(members: Vec<Address>) -> Self {
        Self { members, apart: BTreeSet::new(), spares: vec![] }
    }

    /// The nodes that do not agree yet, each with one reason; empty when all agree.
    #[must_use]
    pub fn lacking<'a>(&self, seen: &'a Observation) -> BTreeMap<Address, String> {
        let ids: BTreeSet<&ClusterNodeId> =
            self.members.iter().filter_map(|m| seen.view(m)).map(|v| &v.my_id).collect();
        let spares: BTreeSet<&Address> = self.spares.iter().collect();
        let left_out = |view: &'a ClusterView| {
            let apart = view.peers.iter().filter(|(_, p)| self.is_apart(p)).map(|(id, _)| id);
            apart.chain(seen.idle_in(view, &spares)).collect::<BTreeSet<_>>()
        };
        let first_shape =
            self.members.iter().find_map(|m| seen.view(m)).map(|v| shape(v, &left_out(v)));
        let judge = |view: &'a ClusterView| {
            let left_out = left_out(view);
            if let Some(why) = self.lacks_links(view, &ids, &left_out) {
                TableState::Unlinked(why)
            } else if !has_distinct_epochs(view, seen) {
                TableState::Differs("sees two primaries with one epoch")
            } else if Some(shape(view, &left_out)) != first_shape {
                TableState::Differs("sees other roles or slots than the first node")
            } else {
                TableState::Agrees
            }
        };
        let (mut lacking, mut judged) = (BTreeMap::new(), BTreeMap::new());
        for member in &self.members {
            let why = match seen.report(member) {
                None => Some("does not answer".to_owned()),
                Some(report) => match &report.cluster {
                    None => Some("does not run in cluster mode".to_owned()),
                    // A node's own entry is not checked, so only nodes with a healthy one can share a verdict.
                    Some(view) if view.me().is_some_and(|me| !me.is_missed()) => {
                        let table = judged.entry(view.peers.id()).or_insert_with(|| judge(view));
                        reason(report, view, table)
                    }
                    Some(view) => reason(report, view, &judge(view)),
                },
            };
            if let Some(mut why) = why {
                if why == NO_REPLICATION_LINK
                    && let Some(cause) = locked_out_of_own_primary(member, seen)
                {
                    why = format!("{why}: {cause}");
                }
                lacking.insert(member.clone(), why);
            }
        }
        lacking
    }

    fn is_apart(&self, peer: &Peer) -> bool {
        peer.address.as_ref().is_some_and(|a| self.apart.contains(a))
    }

    /// Why a node is not connected to exactly the members, if so.
    fn lacks_links(
        &self,
        view: &ClusterView,
        ids: &BTreeSet<&ClusterNodeId>,
        left_out: &BTreeSet<&ClusterNodeId>,
    ) -> Option<String> {
        let name = |p: &Peer| p.address.as_ref().map_or("a node".to_owned(), ToString::to_string);
        let counted = || view.peers.iter().filter(|(id, _)| !left_out.contains(id));
        let others = || counted().filter(|(id, _)| **id != view.my_id).map(|(_, p)| p);
        let known: BTreeSet<&ClusterNodeId> =
            counted().filter(|(_, p)| !p.handshake).map(|(id, _)| id).collect();
        if view.shaking_hands() {
            Some("still shakes hands".to_owned())
        } else if known != *ids {
            Some(format!("knows {} of {} nodes", known.len(), self.members.len()))
        } else if let Some(peer) = others().find(|p| p.failed || p.suspect) {
            Some(format!("believes that {} has failed", name(peer)))
        } else {
            let peer = others().find(|p| !p.linked)?;
            Some(format!("has no link to the bus of {}", name(peer)))
        }
    }
}

/// The verdict on one node table, which most nodes of a large cluster share.
enum TableState {
    Unlinked(String),
    Differs(&'static str),
    Agrees,
}

/// The most basic reason why a node does not agree yet, if any.
fn reason(report: &Report, view: &ClusterView, table: &TableState) -> Option<String> {
    let why = match table {
        _ if report.loading => "loads its data",
        TableState::Unlinked(why) => why.as_str(),
        _ if !view.state_ok => "says that the cluster state is not ok",
        _ if report.role == Role::Replica && !report.replication.link_up => NO_REPLICATION_LINK,
        TableState::Differs(why) => *why,
        TableState::Agrees => return None,
    };
    Some(why.to_owned())
}

/// Roles and slots in one node's view, without the `left_out` nodes.
fn shape<'a>(
    view: &'a ClusterView,
    left_out: &BTreeSet<&ClusterNodeId>,
) -> Vec<(&'a ClusterNodeId, Role, Option<&'a ClusterNodeId>, &'a SlotSet)> {
    view.signature().into_iter().filter(|(id, ..)| !left_out.contains(id)).collect()
}

/// Primaries resolve epoch collisions themselves. But a node never lowers the epoch it has recorded
/// for a peer, so an entry above the peer's real epoch (as after two nodes swap addresses) is
/// ignored: waiting would not fix it.
fn has_distinct_epochs(view: &ClusterView, seen: &Observation) -> bool {
    let primaries =
        || view.peers.iter().filter(|(_, p)| p.role == Role::Primary && !p.slots.is_empty());
    let is_overrated = |id: &ClusterNodeId, peer: &Peer| {
        seen.views().any(|own| own.my_id == *id && own.my_epoch < peer.epoch)
    };
    let (mut all, mut others) = (BTreeSet::new(), BTreeSet::new());
    primaries().all(|(_, p)| all.insert(p.epoch))
        || primaries().filter(|(id, p)| !is_overrated(id, p)).all(|(_, p)| others.insert(p.epoch))
}

impl Action for AwaitAgreement {
    fn key(&self) -> StepKey {
        "await_agreement".to_owned()
    }

    fn title(&self) -> String {
        format!("Wait until all {} nodes agree and replicate", self.members.len())
    }

    fn nodes(&self) -> Vec<Address> {
        self.members.clone()
    }

    fn check(&self, seen: &Observation) -> Check {
        let lacking = self.lacking(seen);
        let Some((first, why)) = lacking.first_key_value() else { return Ok(Readiness::Done) };
        let silent = lacking.keys().any(|m| seen.report(m).is_none());
        let copies =
            |r: &Report| r.loading || seen.takes_full_copy(r, r.replication.primary.as_ref());
        let copying = lacking.keys().filter_map(|m| seen.report(m)).any(copies);
        let more = match lacking.len() {
            1 => String::new(),
            n => format!(", and {} more nodes lack something", n - 1),
        };
        Err(Obstacle::Waiting(Wait {
            reason: match (silent, copying) {
                (true, _) => WaitingFor::Node,
                (false, true) => WaitingFor::Sync,
                (false, false) => WaitingFor::Convergence,
            },
            why: format!("{first} {why}{more}"),
            done: self.members.len() - lacking.len(),
            total: self.members.len(),
            nodes: lacking.into_keys().collect(),
        }))
    }

    fn only_waits(&self) -> bool {
        true
    }

    /// Copies each member's own entry into every member's node table.
    fn change(&self, world: &mut Observation) {
        let truth: NodeTable<Peer> = self
            .members
            .iter()
            .filter_map(|m| world.view(m))
            .filter_map(|v| Some((v.my_id.clone(), v.me()?.clone())))
            .map(|(id, me)| (id, Peer { linked: true, suspect: false, failed: false, ..me }))
            .collect();
        let epoch = truth.values().map(|p| p.epoch).max().unwrap_or(0);
        let agreed = |peers: &mut NodeTable<Peer>| {
            let known = std::mem::replace(peers, truth.clone());
            for (id, peer) in known.iter().filter(|(_, peer)| self.is_apart(peer)) {
                peers.entry(id.clone()).or_insert_with(|| peer.clone());
            }
        };
        let members: BTreeSet<&Address> = self.members.iter().collect();
        world.change_tables(|node| members.contains(node), agreed);
        for member in &self.members {
            if let Some(report) = world.report_mut(member) {
                report.replication.link_up |= report.role == Role::Replica;
                if let Some(view) = &mut report.cluster {
                    view.state_ok = true;
                    view.current_epoch = view.current_epoch.max(epoch);
                }
            }
        }
    }
}
