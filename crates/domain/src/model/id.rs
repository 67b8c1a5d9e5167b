//! Typed ids. Resources that Reeve makes get a UUID v7 (RFC 9562), so they sort by age; making one
//! needs a clock and randomness and therefore happens outside of the domain (`clock::new_id`).

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
        #[serde(transparent)]
        pub struct $name(pub Uuid);

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.0.fmt(f)
            }
        }

        impl From<Uuid> for $name {
            fn from(id: Uuid) -> Self {
                Self(id)
            }
        }
    )*};
}

ids! {
    /// A registered node. (What Redis Cluster calls a node id is a [`ClusterNodeId`](super::node::ClusterNodeId).)
    NodeId;
    /// A topology.
    TopologyId;
    /// A shard; stable over the life of its topology.
    ShardId;
    /// A plan.
    PlanId;
    /// One change on many topologies.
    RolloutId;
    /// An API token.
    TokenId;
    /// A process that works on the database.
    InstanceId;
    /// A diagnosed fault or risk.
    FindingId;
    /// An endpoint that subscribed to events.
    WebhookId;
    /// The attempts to hand one event to one endpoint.
    DeliveryId;
    /// A backup.
    BackupId;
    /// A report on the keys of a topology.
    KeyReportId;
    /// An unbroken piece of one shard's archived stream.
    TimelineId;
}

impl ShardId {
    /// Derives a shard id (UUID v5) from its topology and an ordinal, so that placement needs no
    /// randomness. (The preview of a new topology has a different topology id, and so different
    /// shard ids, than the real call.)
    #[must_use]
    pub fn derive(topology: TopologyId, ordinal: u32) -> Self {
        Self(Uuid::new_v5(&topology.0, &ordinal.to_be_bytes()))
    }
}
