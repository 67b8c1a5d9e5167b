//! The rules of diagnosis: one module each, named as in the API.
//!
//! To add a rule:
//!
//! 1. Write a file named after it, with a function `findings`, or with a type that implements [`Diagnosis`] if it has to
//!    remember earlier looks.
//! 2. Give it a `mod` line below, and a line in `rules!` that says what it means and when it runs ([`Conduct`]).
//! 3. Give it a row in `docs/findings.md`, and a page in `docs/findings/`. Its remedy only says what to do; the page
//!    has the background.

mod ambiguous_name;
mod archive_gap;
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
mod excessive_memory_limit;
mod failed_persistence;
mod full_memory;
mod hindered_sentinels;
mod isolated_node;
mod lagging_copy;
mod lagging_replica;
mod lost_data;
mod low_pool;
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
mod no_backup;
mod no_eligible_replica;
mod no_persistence;
mod no_primary;
mod no_replica;
mod odd_announcement;
mod outdated_haproxy;
mod overdue_backup;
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
mod uneven_shard;
mod unfinished_restore;
mod unfinished_rotation;
mod unfit_replica;
mod unlimited_memory;
mod unreachable_node;
mod unsaved_secret_key;
mod unwise_sentinels;
mod unwritten_config;
mod watched_twice;
mod writable_replica;
mod writes_to_replica;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde::{Deserialize, Serialize};

use super::conduct::{ALWAYS, BETWEEN_PLANS, Conduct, Outage, WHILE_IDLE};
use super::finding::{Finding, Severity};
use super::rule::Diagnosis;
use crate::model::spec::settings::{ENDPOINT_TYPE, HOSTNAME};
use crate::observed::nodes::shared_files;

/// Generates the list of all rules. A rule's module name is its name in the API and the database.
macro_rules! rules {
    ($($(#[$doc:meta])* $rule:ident: $file:ident::$item:ident $(::$new:ident())? => $conduct:expr,)*) => {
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
                    $(Self::$rule => Box::new($file::$item $(::$new())?),)*
                }
            }

            #[must_use]
            pub const fn conduct(self) -> Conduct {
                match self {
                    $(Self::$rule => $conduct,)*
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
    /// Two nodes of one shard take writes.
    // Every moment costs writes.
    SplitBrain: split_brain::findings => ALWAYS.opens_at_once(),
    /// The nodes are not as wanted, and no plan is at work on them.
    // [`Hysteresis`] already delays the start and the end of each difference.
    Drift: drift::Drift::default() => BETWEEN_PLANS.opens_at_once().closes_after(0),
    /// Sentinels name different primaries, and it lasts.
    SentinelsDisagree: sentinels_disagree::findings => WHILE_IDLE,
    /// A primary was started anew without the keys that it had.
    // Replicas that still have the keys are about to lose them.
    EmptiedPrimary: emptied_primary::findings => ALWAYS.opens_at_once(),
    /// A shard has no primary that answers, and it lasts.
    NoPrimary: no_primary::findings => ALWAYS.reads(&["appendonly"]),
    /// A node that is none of the topology follows its primary.
    StrangeReplica: strange_replica::findings => BETWEEN_PLANS,
    /// Failovers have brought so many primaries together that the loss of one zone or host leaves no
    /// majority of them, and it lasts.
    CrowdedPrimaries: crowded_primaries::findings => BETWEEN_PLANS,
    /// A node that was taken out while it was dead is back, and holds itself for a member.
    // Such a node may take writes, and a plan may last for hours.
    ReturnedNode: returned_node::findings => ALWAYS,
    /// Full syncs from a primary keep starting and never complete.
    // A plan waits indefinitely for a new replica to sync.
    // Between two syncs a replica may briefly look healthy.
    EndlessFullCopies: endless_full_copies::EndlessFullCopies::default() => ALWAYS.opens_at_once().closes_after(15).hidden_by(Outage::OfItsShard),
    /// A replica or a Sentinel stays unreachable.
    UnreachableNode: unreachable_node::findings => ALWAYS.hidden_by(Outage::WithItsNode),
    /// Slots of a cluster belong to no node.
    UnassignedSlots: unassigned_slots::findings => WHILE_IDLE,
    /// A cluster refuses or misdirects clients, although every shard has a primary.
    ClusterDown: cluster_down::findings => WHILE_IDLE,
    /// A node of a cluster answers, and the others do not reach it.
    IsolatedNode: isolated_node::findings => WHILE_IDLE,
    /// A replica answers and has no connection to its primary.
    CutOffReplica: cut_off_replica::findings => WHILE_IDLE.hidden_by(Outage::OfItsShard),
    /// A replica is connected and far behind.
    LaggingReplica: lagging_replica::LaggingReplica::default() => WHILE_IDLE.opens_at_once().hidden_by(Outage::OfItsShard),
    /// A primary refuses writes, since it has fewer replicas than it demands.
    MinReplicasUnmet: min_replicas_unmet::findings => ALWAYS,
    /// A primary is at its memory limit and cannot evict.
    FullMemory: full_memory::FullMemory::default() => ALWAYS.hidden_by(Outage::OfItsShard),
    /// A primary evicts keys that are meant to be kept.
    EvictedKeys: evicted_keys::EvictedKeys::default() => WHILE_IDLE.opens_at_once(),
    /// A node cannot write its data to disk.
    FailedPersistence: failed_persistence::findings => ALWAYS.hidden_by(Outage::WithItsNode).outlasts_silence().reads(&["save", "stop-writes-on-bgsave-error"]),
    /// A node is close to `maxclients`.
    ClientsNearLimit: clients_near_limit::findings => WHILE_IDLE,
    /// A command blocked a node for a second or longer.
    SlowCommands: slow_commands::SlowCommands::default() => WHILE_IDLE.opens_at_once(),
    /// A node keeps restarting.
    RestartingNode: restarting_node::RestartingNode::default() => WHILE_IDLE.opens_at_once(),
    /// Clients go on writing to a replica.
    // Clients need some time to find the new primary after a failover.
    WritesToReplica: writes_to_replica::WritesToReplica::default() => WHILE_IDLE.opens_after(20),
    /// A primary keeps refusing the logins of clients.
    // A person who mistypes a password gives up sooner.
    RefusedLogins: refused_logins::RefusedLogins::default() => WHILE_IDLE.opens_after(30),
    /// The Sentinels that are left could not agree on a failover.
    SentinelsLackQuorum: sentinels_lack_quorum::findings => WHILE_IDLE,
    /// Nodes demand a login that Reeve does not have; its connections from before still work.
    MissingLogin: missing_login::findings => BETWEEN_PLANS,
    /// Nodes require a login that others lack for replicating from them.
    MissingReplicationLogin: missing_replication_login::findings => BETWEEN_PLANS,
    /// Sentinels watch nodes on which a command that they need is renamed.
    ConfigRenamed: config_renamed::findings => BETWEEN_PLANS,
    /// All replicas of a shard are configured never to take over.
    NoEligibleReplica: no_eligible_replica::findings => BETWEEN_PLANS.hidden_by(Outage::OfAnyShard),
    /// The loss of one zone leaves no majority, whichever nodes are primary.
    MajorityInOneZone: majority_in_one_zone::findings => BETWEEN_PLANS,
    /// The Sentinels are too few, colocated, or have an unusual quorum.
    UnwiseSentinels: unwise_sentinels::findings => BETWEEN_PLANS,
    /// The layout gives a shard no replica.
    NoReplica: no_replica::findings => BETWEEN_PLANS,
    /// All members of a shard are on one host, although the topology has several.
    ShardOnOneHost: shard_on_one_host::findings => BETWEEN_PLANS,
    /// Nodes run different versions.
    MixedVersions: mixed_versions::findings => BETWEEN_PLANS,
    /// Primaries keep nothing on disk, or only snapshots although they have replicas.
    NoPersistence: no_persistence::findings => BETWEEN_PLANS.reads(&["save"]),
    /// Nodes have no memory limit.
    UnlimitedMemory: unlimited_memory::findings => BETWEEN_PLANS,
    /// Replicas take writes.
    WritableReplica: writable_replica::findings => BETWEEN_PLANS,
    /// A node's certificate expires soon.
    EndingCertificate: ending_certificate::findings => WHILE_IDLE.outlasts_silence(),
    /// Clients ask for a name that several topologies have, and get no answer.
    AmbiguousName: ambiguous_name::findings => WHILE_IDLE,
    /// An HAProxy runs with a file that was written for other members.
    // One outdated check counts for 12 seconds, and an instance may lag behind a new file for a moment.
    OutdatedHaproxy: outdated_haproxy::findings => WHILE_IDLE.opens_after(20),
    /// The pool of a topology has few free nodes.
    LowPool: low_pool::findings => WHILE_IDLE,
    /// A replica is configured so that it could not serve what its primary does.
    UnfitReplica: unfit_replica::findings => BETWEEN_PLANS.hidden_by(Outage::OfItsShard),
    /// The Sentinels run, and none of them could promote a replica.
    // A single TILT period ends after 30 seconds.
    HinderedSentinels: hindered_sentinels::HinderedSentinels::default() => WHILE_IDLE.opens_after(40).hidden_by(Outage::OfItsShard),
    /// Sentinels name a replica or a dead node as primary, and know nothing of the real one.
    MisledSentinels: misled_sentinels::findings => WHILE_IDLE,
    /// Writes to a primary wait, since somebody has paused them.
    PausedWrites: paused_writes::findings => WHILE_IDLE,
    /// Cluster nodes redirect clients by host names, and some announce none, or another node's.
    MissingHostname: missing_hostname::findings => BETWEEN_PLANS.reads(&[ENDPOINT_TYPE, HOSTNAME]),
    /// A node gives out an address that is not its own.
    OddAnnouncement: odd_announcement::findings => BETWEEN_PLANS,
    /// A member of a cluster runs without cluster mode.
    StandaloneMember: standalone_member::findings => ALWAYS,
    /// A second server has the identity of a cluster node.
    // Report at once, since the replica also alternates between the two servers.
    ClonedNode: cloned_node::ClonedNode::default() => WHILE_IDLE.opens_at_once().closes_after(30),
    /// Sentinels watch the same nodes under a second name.
    WatchedTwice: watched_twice::findings => BETWEEN_PLANS,
    /// A primary of a cluster holds keys of slots that another one serves.
    MisplacedKeys: misplaced_keys::findings => BETWEEN_PLANS,
    /// A node would refuse the login of its replicas.
    RefusedReplicationLogin: refused_replication_login::findings => BETWEEN_PLANS,
    /// A primary restarted from old files, or most of its keys were deleted at once.
    LostData: lost_data::LostData::default() => ALWAYS.opens_at_once(),
    /// A primary answers on open connections, and new ones fail.
    // A report shows it only after several attempts have failed.
    RefusedConnections: refused_connections::findings => ALWAYS.opens_at_once(),
    /// Clients keep calling scripts that a primary does not have.
    // Longer than its window, so that the errors of a single moment open no finding.
    MissingScripts: missing_scripts::MissingScripts::default() => WHILE_IDLE.opens_after(20),
    /// Nodes on one host name the same snapshot or append-only file.
    SharedDataFile: shared_data_file::findings => BETWEEN_PLANS.reads(&shared_files::SETTINGS),
    /// The nodes of a cluster have very different `cluster-node-timeout`s, or one of a few milliseconds.
    UnevenNodeTimeouts: uneven_node_timeouts::findings => BETWEEN_PLANS,
    /// Two nodes of a cluster do not reach each other, while most others reach both.
    BrokenBusLink: broken_bus_link::findings => WHILE_IDLE,
    /// A drained node is primary.
    DrainedPrimary: drained_primary::findings => BETWEEN_PLANS,
    /// The host name of a primary leads to another server than its replicas copy.
    // A replica notices within a second that its primary has merely restarted.
    MovedName: moved_name::findings => ALWAYS.opens_after(3).hidden_by(Outage::OfItsShard),
    /// A config file is outdated, and nobody has accepted the risk of rewriting it.
    UnwrittenConfig: unwritten_config::findings => BETWEEN_PLANS,
    /// A node's `maxmemory` is above the memory of its machine.
    ExcessiveMemoryLimit: excessive_memory_limit::findings => BETWEEN_PLANS,
    /// A user has several passwords.
    UnfinishedRotation: unfinished_rotation::findings => BETWEEN_PLANS,
    /// A shard is far fuller or busier than the others.
    UnevenShard: uneven_shard::UnevenShard::default() => BETWEEN_PLANS.hidden_by(Outage::OfAnyShard),
    /// A topology has data to keep, and no backups.
    NoBackup: no_backup::findings => BETWEEN_PLANS,
    /// Backups lie elsewhere, and only Reeve's machine has the key that opens them.
    UnsavedSecretKey: unsaved_secret_key::findings => ALWAYS.opens_at_once(),
    /// The last backup has failed, or the next is long overdue.
    OverdueBackup: overdue_backup::findings => ALWAYS.opens_at_once(),
    /// Continuous backups lack the latest writes, or some earlier ones.
    ArchiveGap: archive_gap::findings => ALWAYS,
    /// A restore has emptied the topology, and did not get to its end.
    UnfinishedRestore: unfinished_restore::findings => ALWAYS.opens_at_once(),
    /// A copy does not keep up with its source, or a cut-over did not get to its end.
    LaggingCopy: lagging_copy::findings => ALWAYS.opens_at_once(),
}

impl Rule {
    /// Whether nobody is told of a finding while its node is in maintenance. That excuses no loss of data or service.
    #[must_use]
    pub fn is_excused_by_maintenance(self, finding: &Finding) -> bool {
        finding.subject.node.is_some()
            && finding.severity != Severity::Critical
            && self != Self::LostData
    }

    ///  The rules whose findings explain all that this one would find. They stand before it in [`Self::ALL`].
    #[must_use]
    pub fn causes(self) -> &'static [Self] {
        match self {
            Self::Drift => &[Self::SplitBrain],
            _ => &[],
        }
    }

    /// The path of the page about the rule of this name. A closed finding may be of a rule that no longer exists.
    #[must_use]
    pub fn page(name: &str) -> String {
        Self::parse(name).map_or("/docs/findings".to_owned(), |_| format!("/docs/findings/{name}"))
    }
}

/// The node settings that rules need, besides those that are always read.
#[must_use]
pub fn settings() -> &'static BTreeSet<&'static str> {
    static SETTINGS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        Rule::ALL.iter().flat_map(|rule| rule.conduct().settings).copied().collect()
    });
    &SETTINGS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn causes_are_judged_first() {
        for rule in Rule::ALL {
            assert!(rule.causes().iter().all(|cause| cause < rule), "{rule:?}");
        }
    }

    #[test]
    fn a_rule_is_stored_by_the_name_that_the_api_shows() {
        for rule in Rule::ALL {
            assert_eq!(serde_json::to_value(rule).unwrap(), rule.as_str());
        }
    }
}
