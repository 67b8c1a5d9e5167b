//! What one cluster node says of itself and of its peers.

use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::observed::cluster::node_table::NodeTable;
use crate::observed::role::Role;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// `CLUSTER INFO` and `CLUSTER NODES` of one node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ClusterView {
    pub my_id: ClusterNodeId,
    pub state_ok: bool,
    pub my_epoch: u64,
    pub current_epoch: u64,
    /// Every node that it knows, itself included.
    #[schema(value_type = BTreeMap<ClusterNodeId, Peer>)]
    pub peers: NodeTable<Peer>,
    /// Slots that it is moving, seen by itself alone.
    pub open: Vec<OpenSlot>,
    /// Health by node id as `CLUSTER SHARDS` gives it (7.0 and later).
    #[schema(value_type = BTreeMap<ClusterNodeId, String>)]
    pub health: NodeTable<String>,
    /// Jobs in which the server itself moves slots as a whole, and which are not over: at the end that
    /// carries them out, which is the source with Valkey 9 and the target with Redis 8.4.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub jobs: Vec<SlotJobView>,
    /// Whether it still drops keys of slots that are not its own (any more), after such a job.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub trims: bool,
    /// Clients other than Reeve that moved slots or keys of this node within the last minute, while some of
    /// its slots are half-way.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub movers: Vec<String>,
    /// When slots of this node were last seen to move by another hand than Reeve's, if that is so short a time
    /// ago that it may go on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved_by_others_at: Option<DateTime<Utc>>,
}

/// One line of `CLUSTER NODES`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Peer {
    /// As gossip has it; null while it is not known (`noaddr`).
    pub address: Option<Address>,
    pub bus_port: Option<u16>,
    pub role: Role,
    /// Whose replica it is.
    pub primary: Option<ClusterNodeId>,
    pub epoch: u64,
    pub linked: bool,
    /// `fail?`: this node does not reach it.
    pub suspect: bool,
    /// `fail`: a majority does not reach it.
    pub failed: bool,
    /// It did not shake hands yet; its id is provisional.
    pub handshake: bool,
    #[schema(value_type = String)]
    pub slots: SlotSet,
}

/// One slot that is half-way from one node to another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OpenSlot {
    pub slot: u16,
    /// Whether this node gives the slot away (`MIGRATING`) or takes it (`IMPORTING`).
    pub giving: bool,
    pub other: ClusterNodeId,
}

/// Slots that move as a whole.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SlotJobView {
    #[schema(value_type = String)]
    pub slots: SlotSet,
    /// Who gives them; null where the server does not say.
    #[serde(default)]
    pub from: Option<ClusterNodeId>,
    /// Who gets them; null where the server does not say.
    pub to: Option<ClusterNodeId>,
}

impl Peer {
    /// Whether this node cannot connect to it, although it may still receive its messages.
    #[must_use]
    pub fn is_missed(&self) -> bool {
        self.failed || self.suspect || !self.linked
    }
}

impl ClusterView {
    #[must_use]
    pub fn me(&self) -> Option<&Peer> {
        self.peers.get(&self.my_id)
    }

    /// The slots that the node says it serves itself.
    #[must_use]
    pub fn my_slots(&self) -> SlotSet {
        self.me().map(|p| p.slots.clone()).unwrap_or_default()
    }

    #[must_use]
    pub fn imported_slots(&self) -> SlotSet {
        self.open.iter().filter(|open| !open.giving).map(|open| open.slot).collect()
    }

    /// Whether it has no peers, no epoch and no slots.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.peers.len() <= 1 && self.my_epoch == 0 && self.my_slots().is_empty()
    }

    /// The ids of the nodes whose handshake is complete, including its own.
    #[must_use]
    pub fn known(&self) -> BTreeSet<&ClusterNodeId> {
        self.peers.iter().filter(|(_, p)| !p.handshake).map(|(id, _)| id).collect()
    }

    /// Whether its handshake with a node is complete.
    #[must_use]
    pub fn knows(&self, id: &ClusterNodeId) -> bool {
        self.peers.get(id).is_some_and(|peer| !peer.handshake)
    }

    /// Whether it knows a node and can locate it: it reaches the node, or lists it at this address.
    /// Two nodes that lost each other's address keep listing each other, but never reconnect by
    /// themselves.
    #[must_use]
    pub fn finds(&self, id: &ClusterNodeId, at: &Address) -> bool {
        let peer = self.peers.get(id).filter(|peer| !peer.handshake);
        peer.is_some_and(|peer| !peer.is_missed() || peer.address.as_ref() == Some(at))
    }

    #[must_use]
    pub fn shaking_hands(&self) -> bool {
        self.peers.values().any(|p| p.handshake)
    }

    /// Who serves what as this node sees it: what two nodes must have in common to agree.
    #[must_use]
    pub fn signature(&self) -> Vec<(&ClusterNodeId, Role, Option<&ClusterNodeId>, &SlotSet)> {
        self.peers
            .iter()
            .filter(|(_, p)| !p.handshake)
            .map(|(id, p)| (id, p.role, p.primary.as_ref(), &p.slots))
            .collect()
    }
}
