//! The rules of diagnosis: one module each, named as in the API.
//!
//! To add a rule:
//!
//! 1. Write a file named after it, with a type that implements [`Diagnosis`]. Only `findings` is
//!    required; by default a fault is reported once it has lasted ten seconds while no plan is
//!    active.
//! 2. Give it a `mod` line below, and a line in `rules!` that says what it means.
//! 3. Document it in `docs/findings.md`.

mod ambiguous_name;
mod broken_bus_link;
mod clients_near_limit;
mod cloned_node;
mod cluster_down;
mod config_renamed;
mod crowded_primaries;
mod cut_off_replica;
mod drained_primary;
mod drift;
mod emptied_primary;
mod ending_certificate;
mod endless_full_copies;
mod evicted_keys;
mod failed_persistence;
mod full_memory;
mod hindered_sentinels;
mod isolated_node;
mod lagging_replica;
mod lost_data;
mod majority_in_one_zone;
mod min_replicas_unmet;
mod misled_sentinels;
mod misplaced_keys;
mod missing_hostname;
mod missing_login;
mod missing_replication_login;
mod missing_scripts;
mod mixed_versions;
mod moved_name;
mod no_eligible_replica;
mod no_persistence;
mod no_primary;
mod no_replica;
mod odd_announcement;
mod paused_writes;
mod refused_connections;
mod refused_logins;
mod refused_replication_login;
mod restarting_node;
mod returned_node;
mod sentinels_disagree;
mod sentinels_lack_quorum;
mod shard_on_one_host;
mod shared_data_file;
mod slow_commands;
mod split_brain;
mod standalone_member;
mod strange_replica;
mod unassigned_slots;
mod uneven_node_timeouts;
mod unfit_replica;
mod unlimited_memory;
mod unreachable_node;
mod unwise_sentinels;
mod unwritten_config;
mod watched_twice;
mod writable_replica;
mod writes_to_replica;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde::{Deserialize, Serialize};

use super::rule::Diagnosis;

/// Generates the list of all rules. A rule's module name is its name in the API and the database.
macro_rules! rules {
    ($($(#[$doc:meta])* $file:ident::$rule:ident,)*) => {
        /// What a finding was diagnosed by. A rule never changes its meaning.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum Rule {
            $($(#[$doc])* $rule,)*
        }

        impl Rule {
            pub const ALL: &'static [Self] = &[$(Self::$rule),*];

            #[must_use]
            pub fn as_str(self) -> &'static str {
                match self {
                    $(Self::$rule => stringify!($file),)*
                }
            }

            /// A fresh instance of this rule, for one topology.
            #[must_use]
            pub fn diagnosis(self) -> Box<dyn Diagnosis> {
                match self {
                    $(Self::$rule => Box::<$file::$rule>::default(),)*
                }
            }

            #[must_use]
            pub fn parse(name: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|rule| rule.as_str() == name)
            }
        }
    };
}

rules! {
    /// The nodes are not as wanted, and no plan is at work on them.
    drift::Drift,
    /// Two nodes of one shard take writes.
    split_brain::SplitBrain,
    /// Sentinels name different primaries, and it lasts.
    sentinels_disagree::SentinelsDisagree,
    /// A primary was started anew without the keys that it had.
    emptied_primary::EmptiedPrimary,
    /// A shard has no primary that answers, and it lasts.
    no_primary::NoPrimary,
    /// A node that is none of the topology follows its primary.
    strange_replica::StrangeReplica,
    /// Failovers have brought so many primaries together that the loss of one zone or host leaves no
    /// majority of them, and it lasts.
    crowded_primaries::CrowdedPrimaries,
    /// A node that was taken out while it was dead is back, and holds itself for a member.
    returned_node::ReturnedNode,
    /// Full syncs from a primary keep starting and never complete.
    endless_full_copies::EndlessFullCopies,
    /// A replica or a Sentinel stays unreachable.
    unreachable_node::UnreachableNode,
    /// Slots of a cluster belong to no node.
    unassigned_slots::UnassignedSlots,
    /// A cluster refuses or misdirects clients, although every shard has a primary.
    cluster_down::ClusterDown,
    /// A node of a cluster answers, and the others do not reach it.
    isolated_node::IsolatedNode,
    /// A replica answers and has no connection to its primary.
    cut_off_replica::CutOffReplica,
    /// A replica is connected and far behind.
    lagging_replica::LaggingReplica,
    /// A primary refuses writes, since it has fewer replicas than it demands.
    min_replicas_unmet::MinReplicasUnmet,
    /// A primary is at its memory limit and cannot evict.
    full_memory::FullMemory,
    /// A primary evicts keys that are meant to be kept.
    evicted_keys::EvictedKeys,
    /// A node cannot write its data to disk.
    failed_persistence::FailedPersistence,
    /// A node is close to `maxclients`.
    clients_near_limit::ClientsNearLimit,
    /// A command blocked a node for a second or longer.
    slow_commands::SlowCommands,
    /// A node keeps restarting.
    restarting_node::RestartingNode,
    /// Clients go on writing to a replica.
    writes_to_replica::WritesToReplica,
    /// A primary keeps refusing the logins of clients.
    refused_logins::RefusedLogins,
    /// The Sentinels that are left could not agree on a failover.
    sentinels_lack_quorum::SentinelsLackQuorum,
    /// Nodes demand a login that Reeve does not have; its connections from before still work.
    missing_login::MissingLogin,
    /// Nodes require a login that others lack for replicating from them.
    missing_replication_login::MissingReplicationLogin,
    /// Sentinels watch nodes on which a command that they need is renamed.
    config_renamed::ConfigRenamed,
    /// All replicas of a shard are configured never to take over.
    no_eligible_replica::NoEligibleReplica,
    /// The loss of one zone leaves no majority, whichever nodes are primary.
    majority_in_one_zone::MajorityInOneZone,
    /// The Sentinels are too few, colocated, or have an unusual quorum.
    unwise_sentinels::UnwiseSentinels,
    /// The layout gives a shard no replica.
    no_replica::NoReplica,
    /// All members of a shard are on one host, although the topology has several.
    shard_on_one_host::ShardOnOneHost,
    /// Nodes run different versions.
    mixed_versions::MixedVersions,
    /// Primaries keep nothing on disk, or only snapshots although they have replicas.
    no_persistence::NoPersistence,
    /// Nodes have no memory limit.
    unlimited_memory::UnlimitedMemory,
    /// Replicas take writes.
    writable_replica::WritableReplica,
    /// A node's certificate expires soon.
    ending_certificate::EndingCertificate,
    /// Clients ask for a name that several topologies have, and get no answer.
    ambiguous_name::AmbiguousName,
    /// A replica is configured so that it could not serve what its primary does.
    unfit_replica::UnfitReplica,
    /// The Sentinels run, and none of them could promote a replica.
    hindered_sentinels::HinderedSentinels,
    /// Sentinels name a replica or a dead node as primary, and know nothing of the real one.
    misled_sentinels::MisledSentinels,
    /// Writes to a primary wait, since somebody has paused them.
    paused_writes::PausedWrites,
    /// Cluster nodes redirect clients by host names, and some announce none, or another node's.
    missing_hostname::MissingHostname,
    /// A node gives out an address that is not its own.
    odd_announcement::OddAnnouncement,
    /// A member of a cluster runs without cluster mode.
    standalone_member::StandaloneMember,
    /// A second server has the identity of a cluster node.
    cloned_node::ClonedNode,
    /// Sentinels watch the same nodes under a second name.
    watched_twice::WatchedTwice,
    /// A primary of a cluster holds keys of slots that another one serves.
    misplaced_keys::MisplacedKeys,
    /// A node would refuse the login of its replicas.
    refused_replication_login::RefusedReplicationLogin,
    /// A primary restarted from old files, or most of its keys were deleted at once.
    lost_data::LostData,
    /// A primary answers on open connections, and new ones fail.
    refused_connections::RefusedConnections,
    /// Clients keep calling scripts that a primary does not have.
    missing_scripts::MissingScripts,
    /// Nodes on one host name the same snapshot or append-only file.
    shared_data_file::SharedDataFile,
    /// The nodes of a cluster have very different `cluster-node-timeout`s, or one of a few milliseconds.
    uneven_node_timeouts::UnevenNodeTimeouts,
    /// Two nodes of a cluster do not reach each other, while most others reach both.
    broken_bus_link::BrokenBusLink,
    /// A drained node is primary.
    drained_primary::DrainedPrimary,
    /// The host name of a primary leads to another server than its replicas copy.
    moved_name::MovedName,
    /// A config file is outdated, and nobody has accepted the risk of rewriting it.
    unwritten_config::UnwrittenConfig,
}

/// The node settings that rules need, besides those that are always read.
#[must_use]
pub fn settings() -> &'static BTreeSet<&'static str> {
    static SETTINGS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        let rules = Rule::ALL.iter().map(|rule| rule.diagnosis());
        rules.flat_map(|diagnosis| diagnosis.settings()).copied().collect()
    });
    &SETTINGS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_is_stored_by_the_name_that_the_api_shows() {
        for rule in Rule::ALL {
            assert_eq!(serde_json::to_value(rule).unwrap(), rule.as_str());
        }
    }
}
