//! What a Sentinel said of the deployments that it watches.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::node::Address;

/// One Sentinel, as it shows itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct SentinelView {
    /// The id by which the others know it.
    pub my_id: String,
    /// Whether it mistrusts its clock, and so does nothing for a while.
    pub tilt: bool,
    /// The deployments that it watches, by the names that clients ask for; only the one that was asked
    /// about, if one was.
    pub watches: BTreeMap<String, WatchedPrimary>,
    /// The names of the other primaries that it watches, by their `run_id` or else their address; never stored.
    #[serde(skip)]
    pub other_names: BTreeMap<String, String>,
}

impl SentinelView {
    /// The primaries and replicas that it lists.
    pub fn data_nodes(&self) -> impl Iterator<Item = &Address> {
        self.watches.values().flat_map(|watch| {
            watch.primary.iter().chain(watch.replicas.iter().map(|replica| &replica.address))
        })
    }
}

/// What a Sentinel knows of one deployment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[schema(as = Watch)]
pub struct WatchedPrimary {
    /// Whom it takes for the primary; null where it names nobody that could be reached.
    pub primary: Option<Address>,
    /// The primary's process, once the Sentinel has spoken to it.
    pub run_id: String,
    pub flags: BTreeSet<String>,
    /// The number of the failover that made this primary one; the greatest is the newest.
    pub epoch: u64,
    pub quorum: u16,
    pub down_after_ms: u64,
    pub failover_timeout_ms: u64,
    pub parallel_syncs: u64,
    /// What a failover that is under way has come to.
    pub failover: Option<String>,
    pub replicas: Vec<WatchedReplica>,
    /// The other Sentinels, by their ids.
    pub sentinels: BTreeMap<String, WatchedSentinel>,
    /// Why a failover could not be agreed on now (`CKQUORUM`); null where it could.
    pub no_quorum: Option<String>,
    /// Whether it runs scripts for this deployment, which only its file can name; never stored.
    #[serde(skip)]
    pub has_scripts: bool,
    /// For how long it has held the primary for down; never stored.
    #[serde(skip)]
    pub down_ms: u64,
    /// For how long the primary has answered its pings with errors alone; 0 if no answer comes. Never stored.
    #[serde(skip)]
    pub refused_ms: u64,
}

/// A replica as a Sentinel sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WatchedReplica {
    pub address: Address,
    /// Its process, once the Sentinel has spoken to it.
    pub run_id: String,
    pub flags: BTreeSet<String>,
    pub link_up: bool,
    pub priority: u64,
    pub offset: u64,
    /// How old what it knows of the replica is.
    pub age_ms: u64,
    /// Whether the node said that it is a primary when the Sentinel last asked it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub reported_primary: bool,
    /// Like [`WatchedPrimary::refused_ms`].
    #[serde(skip)]
    pub refused_ms: u64,
}

/// Another Sentinel as a Sentinel sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WatchedSentinel {
    pub address: Option<Address>,
    pub down: bool,
    /// Whether it has not announced itself for some time, as one that watches does every two seconds.
    #[serde(default)]
    pub quiet: bool,
}
