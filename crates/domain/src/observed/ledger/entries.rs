//! What the ledger keeps from one look to the next.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};

use super::data_copy::DataCopy;
use crate::model::id::ShardId;
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::observed::report::Report;

/// What is remembered of a topology's data. It is stored with the observation, but for what the next look brings back.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Ledger {
    /// What each member held when it last answered and had loaded its data.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub copies: BTreeMap<Address, DataCopy>,
    /// Known only outside of clusters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_primary: Option<LastPrimary>,
    /// The disconnected replicas that were seen with data that their primary had lost, each with its number of keys
    /// without a TTL. Known only outside of clusters.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub only_copies: BTreeMap<Address, u64>,
    /// The run ids of the foreign nodes that answer at members' addresses.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub foreign_nodes: BTreeMap<Address, String>,
    #[serde(skip)]
    pub leaders: BTreeMap<ShardId, Leader>,
    /// The cluster node that was last at each address.
    #[serde(skip)]
    pub identities: BTreeMap<Address, ClusterNodeId>,
    /// The run id and the lowest count of unsaved changes of each former primary, since its shard has had no primary.
    #[serde(skip)]
    pub unsaved_changes: BTreeMap<Address, (String, u64)>,
}

/// The last known primary of a shard, even if it was empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Leader {
    pub node: Address,
    pub copy: DataCopy,
    /// The run ids of the members reachable then, except empty primaries, which had replicated nothing.
    pub beside: BTreeSet<String>,
    pub slots: SlotSet,
}

/// The member that was last seen to be the primary, with keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastPrimary {
    pub node: Address,
    /// Its process then.
    pub run_id: String,
    /// When that was.
    pub seen_at: DateTime<Utc>,
    /// Its replication offset then.
    #[serde(default)]
    pub offset: u64,
    /// How many keys each member had then, or when it answered last before that.
    pub keys: BTreeMap<Address, u64>,
    /// The Sentinels' highest epoch then; 0 without Sentinels.
    pub epoch: u64,
    /// The members that lack what it has written, and would run as primaries: those that led before it, and replicas that
    /// lost their role in a restart.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub outdated: BTreeSet<Address>,
    /// The members that were down while it went on, and have not run as replicas since.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub left_behind: BTreeSet<Address>,
    /// The primary before it, if a restart and no failover has put this one in its place. That one may have writes that
    /// this one never got.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub displaced: Option<Address>,
    /// The replication ids of the shard's primaries so far, the newest last. A member's snapshot may be of any of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lineage: Vec<String>,
}

impl LastPrimary {
    /// Whether a member lacks what this primary wrote last.
    #[must_use]
    pub fn is_ahead_of(&self, member: &Address) -> bool {
        self.outdated.contains(member) || self.left_behind.contains(member)
    }

    /// Whether this primary was last seen before another process started, which thus never copied from it.
    #[must_use]
    pub fn ended_before(&self, other: &Report) -> bool {
        other.started_at().is_some_and(|started| started > self.seen_at)
    }
}
