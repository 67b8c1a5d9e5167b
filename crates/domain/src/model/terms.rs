//! The terms of a plan: what it must do besides reaching the wanted topology.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::id::{ShardId, TopologyId};
use super::node::{Address, ClusterNodeId};
use super::plan_kind::PlanKind;
use super::slot::SlotSet;
use super::slot_moves::BigKey;
use super::source::CopyTerm;

/// How a replica is made primary of its shard.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Hash,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    Default,
    ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum FailoverMethod {
    /// The primary pauses writes until the replica has them all; nothing is lost.
    #[default]
    Graceful,
    /// The replica does not ask its primary; a majority of the primaries votes.
    Force,
    /// Nobody is asked.
    Takeover,
}

impl FailoverMethod {
    /// Whether the failover bypasses the old primary.
    #[must_use]
    pub fn is_forced(self) -> bool {
        self != Self::Graceful
    }
}

/// What an intent requires beyond the wanted topology, valid only for its plan. Terms are stored
/// with the plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
#[serde(default)]
pub struct Terms {
    pub kind: PlanKind,
    /// The intended primary of each shard.
    pub primaries: BTreeMap<ShardId, Address>,
    /// Nodes that may be emptied, each with its state at the time of consent.
    pub resets: BTreeMap<Address, ResetTerm>,
    /// Each node as it was when its hazard `discard` was shown.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub discards: BTreeMap<Address, ShownLoss>,
    /// Failovers to perform in shards that are already in service.
    pub primary_changes: BTreeMap<ShardId, PrimaryChange>,
    /// Whether Reeve has asked for this repair itself, so that nobody is there to accept a loss.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub unattended: bool,
    /// Nodes that are to leave the cluster.
    pub leavers: BTreeMap<Address, Leaver>,
    /// Members that leave a non-cluster topology while unreachable. The plan looks at them, so that
    /// they get their mark even if the keeper had not yet noticed their absence.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub absent_leavers: BTreeSet<Address>,
    /// Replicas that had no link to their primary before it handed over. The plan does not wait for them to get one.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub cut_off: BTreeSet<Address>,
    /// Sentinels that must stop monitoring the topology.
    pub unwatch: BTreeSet<Address>,
    /// The master name that those Sentinels monitor, if the topology will have no Sentinels left.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watched_as: Option<String>,
    /// Joining nodes, which first sync from their primary.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub joining: BTreeSet<Address>,
    /// Members and Sentinels that the plan skips, whatever their state. Usually they are dead.
    pub apart: BTreeSet<Address>,
    /// Dead members that slots were migrating to or from, each with its shard. They are ignored
    /// like those in `apart`. Members that die during the plan count as lost while they are dead,
    /// and are not stored.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub lost: BTreeMap<Address, ShardId>,
    /// Nodes whose address changed: old address to new.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub moved: BTreeMap<Address, Address>,
    /// The initial primary of each shard that is added to a live cluster and will receive slots.
    pub first_primaries: BTreeMap<ShardId, Address>,
    /// Options for slot migration, if the plan has any.
    pub moving: Moving,
    /// What becomes of ACL users.
    pub users: UsersTerm,
    /// Each member's values, before the plan, of the settings in the request.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub former_settings: BTreeMap<Address, BTreeMap<String, String>>,
    /// Limits of the spec that the request does not change. The plan restores them only while that does no harm.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub unchanged_limits: BTreeSet<String>,
    /// Whether the plan restores older settings or users. A revert does not name them, so it is no consent to their harm.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub reverts_config: bool,
    /// Members whose settings and ACL users stay as they are, even if they differ from the spec.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub keep_config: BTreeSet<Address>,
    /// The nodes with keys whose append-only file the plan switches on.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub beginning_aof: BTreeSet<Address>,
    /// The new admin credential of a spec, if the Sentinels have to log in with it too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watch_login: Option<String>,
    /// The replicas whose clients a repair disconnects once, so that the Sentinels try their login there again.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub refusing_replicas: BTreeSet<Address>,
    /// Whether the request names another replication credential.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub new_replication_login: bool,
    /// Whether applications are to get what a restore that broke off has left.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub gives_restore_up: bool,
    /// Whether the topology begins or ends to be the copy of a source.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copy: Option<Box<CopyTerm>>,
    /// Whether the request wants no copy of the data that it gives up.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub declines_copies: bool,
    /// The nodes of which the preview has said that a copy is kept. Without that, their data is not touched.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub promised_copies: BTreeSet<Address>,
}

impl Terms {
    /// A plan of this kind that requires nothing else.
    #[must_use]
    pub fn of(kind: PlanKind) -> Self {
        Self { kind, ..Self::default() }
    }
}

/// What a consent to `discard` is for: one process, and about as much data as it had.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShownLoss {
    pub run_id: String,
    /// `None` for a replica whose keys follow those of a primary.
    pub keys: Option<u64>,
}

/// What a plan does if the nodes' ACL users differ from the spec.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default)]
#[serde(rename_all = "snake_case")]
pub enum UsersTerm {
    /// Adds what is missing and revokes nothing, since the plan is not about users.
    #[default]
    Add,
    /// Makes the users match the spec.
    Align,
}

/// How slots are moved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Moving {
    /// How long the migration may delay clients, in milliseconds; big keys excepted.
    pub max_latency_ms: u64,
    /// The known keys that block their node for longer.
    pub big: Vec<BigKey>,
    /// Whether to also finish slot migrations that someone else left open.
    pub closes_foreign: bool,
    /// Whether Reeve's login may do what moving by copy takes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub may_copy: bool,
    /// Whether the source has to send the copies, since Reeve's login may neither read nor unlink keys.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub copies_directly: bool,
    /// The moves by copy, by the ids of their ends, that the keeper knows not to have broken off.
    #[serde(skip)]
    pub copying: BTreeMap<(ClusterNodeId, ClusterNodeId), Copying>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Copying {
    /// No slot is half-way.
    Resting,
    AtWork,
}

impl Default for Moving {
    fn default() -> Self {
        Self {
            max_latency_ms: 5,
            big: vec![],
            closes_foreign: false,
            may_copy: false,
            copies_directly: false,
            copying: BTreeMap::new(),
        }
    }
}

/// A change of primary, pending as long as `from` owns the slots.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrimaryChange {
    pub from: Address,
    pub from_id: ClusterNodeId,
    /// The slots that `from` was seen to serve.
    pub slots: SlotSet,
    pub to: Address,
    /// The run id of `to`, in a forced change. The loss was accepted based on that process's data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to_run_id: Option<String>,
    pub method: FailoverMethod,
    /// How long writes are expected to wait, in milliseconds.
    pub expected_ms: Option<u64>,
}

/// A node to remove, as it was at the time of the request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leaver {
    /// The shard that it was a member of.
    pub shard: ShardId,
    pub identity: ClusterNodeId,
    /// The position of the shard that is left without replicas, if any.
    pub unreplicated_shard: Option<u16>,
    /// The index of its shard, if the whole shard is removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub removed_shard: Option<u16>,
}

impl Leaver {
    /// A spare, or a former member that has returned. `shard` is set to the topology's id, which
    /// matches no shard.
    #[must_use]
    pub fn of_no_shard(topology: TopologyId, identity: ClusterNodeId) -> Self {
        Self { shard: ShardId(topology.0), identity, unreplicated_shard: None, removed_shard: None }
    }
}

/// A node that may be emptied, as long as it still matches this snapshot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResetTerm {
    /// The id before the reset. A hard reset gives a cluster node a new one; other nodes have only
    /// their run id.
    pub identity: ClusterNodeId,
    /// The process that was looked at.
    pub run_id: String,
    /// How many keys it had.
    pub keys: u64,
    /// How many keys had expired since the node started, if that was noted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expired_keys: Option<u64>,
    /// How often it had been flushed, if that was noted. A further flush uses the consent up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flushes: Option<u64>,
    /// Whether it had functions, which are deleted too.
    #[serde(default)]
    pub functions: bool,
    /// Whether it serves slots of a live cluster.
    #[serde(default)]
    pub serves: bool,
}
