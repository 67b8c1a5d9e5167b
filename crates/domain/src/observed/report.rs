//! What one node reported about itself in one look.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, TimeDelta, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::access::passwords::{LoginRefusal, OldLogin, Passwords};
use super::access::rights::{Rights, SentinelsLack};
use super::access::user_logins::{SentLogin, UserLogin};
use super::access::users::SeenUsers;
use super::cluster::functions::Libraries;
use super::cluster::view::ClusterView;
use super::contact::Contact;
use super::ledger::key_counts::are_nearly_all_missing;
use super::role::Role;
use super::sentinels::sentinel_report::SentinelView;
use super::statistics::Statistics;
use crate::model::capabilities::{Capabilities, MovedBy};
use crate::model::credential::Credential;
use crate::model::node::{Address, ClusterNodeId, Flavor, NodeKind, Version};
use crate::model::release::Release;
use crate::model::spec::settings::{AOF_PREAMBLE, NODE_TIMEOUT, least_replicas};

/// The setting that keeps a cluster replica from starting an election.
pub const NO_FAILOVER: &str = "cluster-replica-no-failover";
pub const PROTECTED_MODE: &str = "protected-mode";

/// A replica that lacks writes of this age is outdated.
pub const OUTDATED_AFTER_SECONDS: u32 = 60;

/// The server default, assumed if a node does not report its timeout.
pub const NODE_TIMEOUT_MS: i64 = 15_000;

/// What one node said of itself, in one round of questions.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    pub observed_at: DateTime<Utc>,
    pub kind: NodeKind,
    pub flavor: Flavor,
    #[schema(value_type = String)]
    pub version: Version,
    /// Changes with each start of the process.
    pub run_id: String,
    pub uptime_seconds: u64,
    pub loading: bool,
    pub role: Role,
    pub replication: Replication,
    pub memory: Memory,
    pub persistence: Persistence,
    #[serde(default)]
    pub statistics: Statistics,
    /// Errors by which it refuses writes again and again, and since when. One look cannot show that: it is
    /// told from several.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub recurring_errors: BTreeMap<String, DateTime<Utc>>,
    /// The `run_id` of the primary that led the shard when this node was started again as a second one; its own
    /// once it has led alone since. One look cannot show that either.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_beside: Option<String>,
    /// Whether it restarted as a second primary, and had no writes of its own before; never stored.
    #[serde(skip)]
    pub forgot_replica_role: bool,
    /// Since when its writes wait because somebody has paused them, once that has lasted for some seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paused_since: Option<DateTime<Utc>>,
    /// Why new connections to this primary fail, although it answers on one that is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub connect_error: Option<String>,
    /// Keys in all databases together.
    pub keys: u64,
    /// Whether functions are loaded (Redis 7.0 and later).
    pub functions: bool,
    /// The modules that it has loaded: data that needs one can be read only where that is, too.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub modules: BTreeSet<String>,
    /// Its libraries of functions, each by name with a digest of its code; null where nobody asked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, String>>)]
    pub libraries: Option<Libraries>,
    /// How many clients are connected, Reeve among them.
    #[serde(default)]
    pub connected_clients: u64,
    pub cluster_enabled: bool,
    /// Its view of the cluster, where it is a cluster node.
    pub cluster: Option<ClusterView>,
    /// What it watches, where it is a Sentinel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sentinel: Option<SentinelView>,
    /// Values of the settings that were asked for.
    pub settings: BTreeMap<String, String>,
    /// What it answered when it was asked for a setting, if that was an error: `CONFIG` may be renamed, or
    /// forbidden to Reeve.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settings_error: Option<String>,
    /// Whether it has a config file that it could write; null where it does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has_config_file: Option<bool>,
    /// Whether a replica's login to its primary is configured.
    pub has_replication_login: bool,
    /// Whether that login is the one that the topology names; null where it names none.
    pub replication_login_as_wanted: Option<bool>,
    /// Whether clients must log in.
    pub requires_login: bool,
    /// What it does not let Reeve do; null where nobody asked, or it does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rights: Option<Rights>,
    /// Which passwords it accepts, as far as somebody asked; never stored.
    #[serde(skip)]
    pub passwords: Option<Passwords>,
    /// The ACL users that the topology names, as far as somebody asked; never stored.
    #[serde(skip)]
    pub users: Option<SeenUsers>,
    /// The names of all its ACL users, where it tells them; never stored.
    #[serde(skip)]
    pub user_names: Option<BTreeSet<String>>,
    /// Passwords and key patterns of the ACL users that the spec does not name, as far as they were read; never stored.
    #[serde(skip)]
    pub user_logins: BTreeMap<String, UserLogin>,
    /// The same of the user `default`; never stored.
    #[serde(skip)]
    pub default_user: Option<Box<UserLogin>>,
    /// The login that it would send to a primary, if it has one; never stored.
    #[serde(skip)]
    pub sent_login: Option<Box<SentLogin>>,
    /// The commands of a promotion by Sentinels that are not there under their names; never stored.
    #[serde(skip)]
    pub unknown_commands: Vec<&'static str>,
    /// Why it would refuse the replication login that the topology names, where it shows that; never stored.
    #[serde(skip)]
    pub refuses_replication_login: Option<LoginRefusal>,
    /// The rights without which Sentinels cannot promote it, or get its vote; null where it shows none to be missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sentinels_lack: Option<SentinelsLack>,
    /// How many keys a cluster's primary holds in slots that are not its own, where they were counted; never stored.
    #[serde(skip)]
    pub foreign_keys: Option<BTreeMap<u16, u64>>,
    /// How others reach it; null where it does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<Contact>,
    /// Until when its certificate is valid; null where it shows none to Reeve.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate_ends: Option<DateTime<Utc>>,
    /// Until when the trusted authority that signed its certificate is valid; never stored.
    #[serde(skip)]
    pub authority_ends: Option<DateTime<Utc>>,
    /// Whether its cluster bus port took a connection; null where nobody tried.
    #[serde(default)]
    pub bus_reachable: Option<bool>,
}

/// The replication part of `INFO`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Replication {
    /// Whose replica it is, as it was told.
    pub primary: Option<Address>,
    /// Whether that is its own address, which also stands for port 0. It then keeps what it has, takes no writes, and serves no sync.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub follows_itself: bool,
    pub link_up: bool,
    pub sync_in_progress: bool,
    /// Seconds since the primary was last heard; null on a primary.
    pub last_io_seconds: Option<u64>,
    /// For how many seconds a replica has had no link to its primary; null while it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_down_seconds: Option<u64>,
    /// Bytes: written by a primary, or processed by a replica.
    pub offset: u64,
    /// The history that its data belongs to.
    pub replid: String,
    pub connected_replicas: u32,
    /// The history that it shared before, if it left one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<History>,
    /// `replica-priority`: the lowest is promoted first, 0 never; null where the node does not say.
    #[serde(default)]
    pub priority: Option<u32>,
    /// Whether a replica refuses writes; null on a primary.
    #[serde(default)]
    pub read_only: Option<bool>,
    /// `replica-announced`: whether Sentinels are told of a replica; null on a primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub announced: Option<bool>,
    /// A failover that it was asked for with `FAILOVER` and that is not over, in the server's word.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failover: Option<String>,
    /// The replicas that are connected to it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub replicas: Vec<Attached>,
    /// A primary's offsets at earlier looks, back to one that is a minute old.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub past_offsets: Vec<PastOffset>,
    /// A primary's replicas that keep up, and yet lack many of its keys.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub damaged_replicas: Vec<Address>,
    /// The server outside its shard whose data a replica holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub foreign_source: Option<Address>,
}

/// A primary's replication offset at an earlier look.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PastOffset {
    pub uptime_seconds: u64,
    pub offset: u64,
}

/// A history, and up to which offset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ReplicationHistory)]
pub struct History {
    pub replid: String,
    pub offset: u64,
}

/// A replica as the node that it is connected to shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = AttachedReplica)]
pub struct Attached {
    /// As the replica announces it, or where its connection comes from.
    pub address: Address,
    /// The address in the node's own list, if the replica connects from another one than `address`; never stored.
    #[serde(skip)]
    pub listed_as: Option<Address>,
    /// `online`, or a stage of its first full copy.
    pub state: String,
    pub offset: u64,
    /// Seconds since it last said how far it is.
    pub lag_seconds: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Memory {
    pub used_bytes: u64,
    /// 0 where no limit is set.
    pub max_bytes: u64,
    /// Whether it drops keys to make room at the limit, rather than refuse writes.
    #[serde(default)]
    pub evicts: bool,
    /// Whether it drops keys that never expire, too; never stored.
    #[serde(skip)]
    pub evicts_all: bool,
    /// Of the memory that is used, what does not count for the limit.
    #[serde(default)]
    pub uncounted_bytes: u64,
    /// Of the memory that is used, what waits to be sent to clients or to be read of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client_bytes: Option<u64>,
    /// Of the memory that is used, what Lua scripts take; never stored.
    #[serde(skip)]
    pub script_bytes: u64,
    /// Of the memory that is used, what waits to be sent to other cluster nodes; never stored.
    #[serde(skip)]
    pub bus_bytes: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Persistence {
    pub aof_enabled: bool,
    pub last_bgsave_ok: bool,
    /// Unix time in seconds of the last snapshot.
    pub last_save_at: u64,
    /// For how many seconds more it loads its data, as it expects; null where it does not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub loading_eta_seconds: Option<u64>,
}

/// A host and a port at which no server can listen. A node that must neither sync nor serve a sync is its replica. The
/// node's own address would not do: with TLS, it then waits for its own reply, and is blocked for five seconds of six.
pub const NOBODY: &str = "127.0.0.1 0";

impl Replication {
    /// This state as that of the node at this address.
    #[must_use]
    pub fn of_node(self, address: &Address) -> Self {
        let primary = if self.follows_itself { Some(address.clone()) } else { self.primary };
        Self { follows_itself: primary.as_ref() == Some(address), primary, ..self }
    }
}

impl PastOffset {
    #[must_use]
    pub fn age_seconds(self, now: &Report) -> u64 {
        now.uptime_seconds.saturating_sub(self.uptime_seconds)
    }

    #[must_use]
    pub fn is_old(self, now: &Report) -> bool {
        self.age_seconds(now) >= OUTDATED_AFTER_SECONDS.into()
    }
}

impl Memory {
    /// Whether the data takes all or nearly all of this `maxmemory`.
    #[must_use]
    pub fn fills(&self, limit: u64) -> bool {
        limit > 0 && self.counted_bytes() >= limit / 100 * 95
    }

    /// Whether it evicts keys to stay within a limit.
    #[must_use]
    pub fn evicts_at_limit(&self) -> bool {
        self.evicts && self.max_bytes > 0
    }

    /// Whether keys without an expiry are evicted too.
    #[must_use]
    pub fn evicts_any_key(&self) -> bool {
        self.evicts_at_limit() && self.evicts_all
    }

    /// What counts for `maxmemory`.
    #[must_use]
    pub fn counted_bytes(&self) -> u64 {
        self.used_bytes.saturating_sub(self.uncounted_bytes)
    }
}

impl Report {
    /// Whether it cannot write its append-only file. A server goes on showing the error after the file is switched off.
    #[must_use]
    pub fn fails_to_append(&self) -> bool {
        self.persistence.aof_enabled && self.statistics.aof_write_ok == Some(false)
    }

    /// Whether it refuses all clients of other machines. Before Redis 7, a `bind` in the configuration disables that.
    #[must_use]
    pub fn is_in_protected_mode(&self) -> bool {
        let is_on = self.settings.get(PROTECTED_MODE).is_some_and(|mode| mode == "yes");
        is_on && !self.requires_login && self.version.major >= 7
    }

    /// All connections that count toward `maxclients`. `connected_clients` omits replicas and the cluster bus.
    #[must_use]
    pub fn connections(&self) -> u64 {
        let replicas = u64::from(self.replication.connected_replicas);
        self.connected_clients
            .saturating_add(replicas)
            .saturating_add(self.statistics.cluster_connections)
    }

    /// Whether it has at least 90 % of the connections that `maxclients` allows.
    #[must_use]
    pub fn is_near_max_clients(&self) -> bool {
        let limit = self.statistics.max_clients;
        limit > 0 && self.connections() * 10 >= limit * 9
    }

    /// Whether its append-only file was switched on, and could not be created.
    #[must_use]
    pub fn first_aof_failed(&self) -> bool {
        self.statistics.first_aof == Some(super::statistics::FirstAof::Failed)
    }

    /// Whether its last snapshot or its append-only file has failed, usually on a full disk.
    #[must_use]
    pub fn fails_to_persist(&self) -> bool {
        !self.persistence.last_bgsave_ok || self.fails_to_append() || self.first_aof_failed()
    }

    /// Whether the last rewrite of its append-only file has failed. It still appends to the old one.
    #[must_use]
    pub fn fails_to_rewrite(&self) -> bool {
        self.persistence.aof_enabled && self.statistics.aof_rewrite_failed
    }

    /// Whether the next change to its cluster, also a vote, may end the process because it cannot save `nodes.conf`.
    #[must_use]
    pub fn may_exit_on_cluster_change(&self) -> bool {
        self.cluster_enabled && self.fails_to_persist()
    }

    /// The condition under which it [exits](Self::may_exit_on_cluster_change), which Reeve cannot check.
    #[must_use]
    pub fn exits_if(&self) -> &'static str {
        match self.capabilities().replaces_nodes_conf {
            true => "its disk is full or read-only, or it lacks the rights there",
            false => "its disk is read-only, or it lacks the rights to `nodes.conf`",
        }
    }

    /// How many replicas it needs as primary to accept writes, if that setting was read.
    #[must_use]
    pub fn least_replicas(&self) -> Option<u32> {
        least_replicas(&[&self.settings])
    }

    /// How many replicated commands failed here. Since Valkey 8 a cluster replicates `CLUSTER SETSLOT`, which fails
    /// harmlessly at a replica whose view lags.
    #[must_use]
    pub fn skipped_writes(&self) -> u64 {
        let fails_harmlessly = self.cluster_enabled && self.capabilities().tracks_open_slots;
        if fails_harmlessly { 0 } else { self.statistics.rejected_writes }
    }

    /// How many of its keys have no time to live.
    #[must_use]
    pub fn lasting_keys(&self) -> u64 {
        self.keys.saturating_sub(self.statistics.expiring_keys)
    }

    /// Whether it may evict any of its keys, so that none has to be kept. A `volatile-*` policy spares
    /// those without a TTL.
    #[must_use]
    pub fn is_cache(&self) -> bool {
        self.memory.evicts_at_limit() && (self.memory.evicts_all || self.lasting_keys() == 0)
    }

    /// Whether it has keys that may neither expire nor be evicted.
    #[must_use]
    pub fn has_lasting_data(&self) -> bool {
        self.lasting_keys() > 0 && !self.is_cache()
    }

    /// Whether this process is known to have started without data. The commands of an append-only file that has no preamble
    /// and was never rewritten are replayed without a trace.
    #[must_use]
    pub fn started_empty(&self) -> bool {
        let lacks_preamble = self.settings.get(AOF_PREAMBLE).is_some_and(|value| value == "no");
        let may_have_replayed = self.persistence.aof_enabled && lacks_preamble && self.keys > 0;
        self.statistics.files.loaded_nothing && !may_have_replayed
    }

    /// Whether it has keys that its policy lets it evict now.
    #[must_use]
    pub fn can_evict(&self) -> bool {
        self.memory.evicts_all || (self.memory.evicts && self.statistics.expiring_keys > 0)
    }

    /// Whether its policy lets it make room for long. A `volatile-*` policy does so only if a fair share of the keys has
    /// a TTL.
    #[must_use]
    pub fn can_make_room(&self) -> bool {
        self.memory.evicts_all || (self.memory.evicts && self.has_expiring_share())
    }

    /// Whether a tenth of its keys has a TTL.
    #[must_use]
    pub fn has_expiring_share(&self) -> bool {
        !are_nearly_all_missing(self.keys.max(1), self.statistics.expiring_keys)
    }

    /// Whether it writes RDB snapshots on a schedule; `None` if the setting `save` was not read.
    #[must_use]
    pub fn saves_snapshots(&self) -> Option<bool> {
        self.settings.get("save").map(|schedule| !schedule.is_empty())
    }

    /// How many databases it has; `None` if that setting was not read.
    #[must_use]
    pub fn databases(&self) -> Option<u32> {
        match self.settings.get(self.databases_setting()) {
            Some(number) => number.parse().ok(),
            // Before Valkey 9 a cluster has no such setting, and one database.
            None => self.settings.contains_key("databases").then_some(1),
        }
    }

    /// The name of the setting that says how many databases it has.
    #[must_use]
    pub fn databases_setting(&self) -> &'static str {
        if self.cluster_enabled { "cluster-databases" } else { "databases" }
    }

    /// Whether it is known to keep its users in a file of their own (`aclfile`).
    #[must_use]
    pub fn uses_acl_file(&self) -> bool {
        let by_users = matches!(&self.users, Some(SeenUsers::Shown(users)) if users.own_file);
        by_users || self.passwords.as_ref().is_some_and(|passwords| passwords.own_file)
    }

    /// The login being retired, if the look asked for it.
    #[must_use]
    pub fn old_login(&self) -> Option<&OldLogin> {
        self.passwords.as_ref()?.old.as_deref()
    }

    pub fn old_login_mut(&mut self) -> Option<&mut OldLogin> {
        self.passwords.as_mut()?.old.as_deref_mut()
    }

    /// Copies what a look without settings leaves out from an earlier report with the same `change_sign`.
    pub fn keep_settings_of(&mut self, earlier: &Self) {
        self.settings.clone_from(&earlier.settings);
        self.settings_error.clone_from(&earlier.settings_error);
        self.contact.clone_from(&earlier.contact);
        self.has_replication_login = earlier.has_replication_login;
        self.replication_login_as_wanted = earlier.replication_login_as_wanted;
        self.functions = earlier.functions;
        self.users.clone_from(&earlier.users);
        self.user_names.clone_from(&earlier.user_names);
        self.user_logins.clone_from(&earlier.user_logins);
        self.default_user.clone_from(&earlier.default_user);
        self.sent_login.clone_from(&earlier.sent_login);
        self.requires_login = earlier.requires_login;
        self.refuses_replication_login.clone_from(&earlier.refuses_replication_login);
    }

    /// The server's flavor and version.
    #[must_use]
    pub fn release(&self) -> Release {
        Release { flavor: self.flavor, version: self.version.into() }
    }

    /// Whether it runs the wanted release.
    #[must_use]
    pub fn runs(&self, wanted: Release) -> bool {
        wanted.is(self.flavor, self.version)
    }

    #[must_use]
    pub fn capabilities(&self) -> Capabilities {
        let all = Capabilities::of(self.flavor, self.version);
        if self.statistics.has_expiring_fields { all.with_expiring_fields() } else { all }
    }

    /// Whether it has no data, and no leftover cluster or replication state.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        let unused = match &self.cluster {
            Some(view) => view.is_blank() && view.open.is_empty(),
            None => {
                let alone = self.replication.replicas.is_empty();
                let follows_nobody = self.role == Role::Primary || self.replication.follows_itself;
                !self.cluster_enabled && follows_nobody && alone
            }
        };
        self.keys == 0 && !self.functions && unused
    }

    /// Whether it is as a new server is: blank, and a primary.
    #[must_use]
    pub fn is_blank_primary(&self) -> bool {
        self.is_blank() && self.role == Role::Primary
    }

    /// Whether it is a primary with keys on a server that hides keys in slots it does not own
    /// (Redis 8.4 and later).
    #[must_use]
    pub fn may_hide_keys(&self) -> bool {
        self.capabilities().atomic_slots == Some(MovedBy::Target) && self.serves() && self.keys > 0
    }

    /// How long a node may be unreachable before this node's cluster considers it failed.
    #[must_use]
    pub fn node_timeout_ms(&self) -> i64 {
        let timeout = self.settings.get(NODE_TIMEOUT);
        timeout.and_then(|timeout| timeout.parse().ok()).unwrap_or(NODE_TIMEOUT_MS)
    }

    /// Its function libraries, if known; empty if it has no functions.
    #[must_use]
    pub fn libraries(&self) -> Option<Libraries> {
        if self.functions { self.libraries.clone() } else { Some(Libraries::new()) }
    }

    /// A primary's offset a minute before this report, if it has been watched for that long.
    #[must_use]
    pub fn offset_a_minute_ago(&self) -> Option<u64> {
        let mut samples = self.replication.past_offsets.iter();
        samples.rfind(|sample| sample.is_old(self)).map(|sample| sample.offset)
    }

    /// When its process began, to the second.
    #[must_use]
    pub fn started_at(&self) -> Option<DateTime<Utc>> {
        let uptime = TimeDelta::try_seconds(i64::try_from(self.uptime_seconds).ok()?)?;
        self.observed_at.checked_sub_signed(uptime)
    }

    /// Whether its process was certainly running at `time`, although uptimes are whole seconds.
    #[must_use]
    pub fn ran_at(&self, time: DateTime<Utc>) -> bool {
        self.started_at().is_some_and(|started| (time - started).num_seconds() > 1)
    }

    /// Whether it is a replica that has not reached its primary since startup, and so has only the
    /// data that it loaded from disk.
    #[must_use]
    pub fn never_synced_since_start(&self) -> bool {
        let Replication { link_up, link_down_seconds, .. } = self.replication;
        self.role == Role::Replica && !link_up && link_down_seconds.is_none()
    }

    /// Whether it is configured never to be elected: by [`NO_FAILOVER`] in a cluster, otherwise by
    /// `replica-priority 0`.
    #[must_use]
    pub fn is_barred_from_elections(&self) -> bool {
        match &self.cluster {
            Some(_) => self.settings.get(NO_FAILOVER).is_some_and(|value| value == "yes"),
            None => self.has_priority_zero(),
        }
    }

    /// Whether it is a replica with `replica-priority 0`, which has no effect in a cluster.
    #[must_use]
    pub fn has_priority_zero(&self) -> bool {
        !self.cluster_enabled && self.replication.priority == Some(0)
    }

    /// Whether it is a data node without a config file for its role. Cluster nodes keep theirs in `nodes.conf`.
    #[must_use]
    pub fn forgets_its_role(&self) -> bool {
        self.has_config_file == Some(false) && !self.cluster_enabled && self.kind == NodeKind::Data
    }

    /// Whether it is a replica that Sentinels keep from clients (`replica-announced no`).
    #[must_use]
    pub fn is_hidden(&self) -> bool {
        !self.cluster_enabled && self.replication.announced == Some(false)
    }

    /// How many bytes of the other node's replication stream it has yet to take.
    #[must_use]
    pub fn bytes_behind(&self, other: &Self) -> u64 {
        other.replication.offset.saturating_sub(self.replication.offset)
    }

    /// Whether a replica at this address has just acknowledged this node's writes, as replicas do once
    /// a second. A broken connection stays listed for a minute, but falls silent.
    #[must_use]
    pub fn is_acknowledged_by(&self, replica: &Address) -> bool {
        let mut attached = self.replication.replicas.iter();
        attached.any(|r| r.address == *replica && r.state == "online" && r.lag_seconds <= 2)
    }

    /// Why it would refuse this node as a replica; `None` if it would not, or that is unknown. A node that sends no login
    /// is the user `default`.
    #[must_use]
    pub fn refusal_of_replica(&self, replica: &Self) -> Option<LoginRefusal> {
        if let Some(sent) = &replica.sent_login {
            return self.refusal_of(sent);
        }
        let user = self
            .default_user
            .as_ref()
            .filter(|_| !self.requires_login && replica.lacks_replication_login())?;
        user.refusal_of_replicas(Credential::DEFAULT_USER)
    }

    fn refusal_of(&self, sent: &SentLogin) -> Option<LoginRefusal> {
        let name = sent.user.as_deref().unwrap_or(Credential::DEFAULT_USER);
        if self.user_names.as_ref().is_some_and(|names| !names.contains(name)) {
            return Some(LoginRefusal::NoUser(name.to_owned()));
        }
        let user = match name {
            Credential::DEFAULT_USER => self.default_user.as_deref(),
            name => self.user_logins.get(name),
        }?;
        if !user.is_enabled {
            user.refusal_of_replicas(name)
        } else if user.takes_any_password && sent.user.is_none() {
            Some(LoginRefusal::NoPassword)
        } else if !user.takes_any_password && !user.passwords.contains(&sent.password) {
            Some(LoginRefusal::OtherPassword(name.to_owned()))
        } else {
            user.refusal_of_replicas(name)
        }
    }

    /// Whether it is known to have no `masterauth`. A node that does not show its settings may have one.
    #[must_use]
    pub fn lacks_replication_login(&self) -> bool {
        !self.has_replication_login && self.settings_error.is_none()
    }

    /// Whether `CONFIG` is renamed or disabled.
    #[must_use]
    pub fn lacks_config(&self) -> bool {
        self.settings_error.as_ref().is_some_and(|error| error.contains("unknown command"))
    }

    /// Its cluster node id, or its run id if it has none.
    #[must_use]
    pub fn identity(&self) -> ClusterNodeId {
        let alone = || ClusterNodeId(self.run_id.clone());
        self.cluster.as_ref().map_or_else(alone, |view| view.my_id.clone())
    }

    /// Whether it serves clients as a primary.
    #[must_use]
    pub fn serves(&self) -> bool {
        let has_slots = self.cluster.as_ref().is_none_or(|view| !view.my_slots().is_empty());
        self.role == Role::Primary && has_slots
    }

    /// Whether its previous replication id is the current one of `other`.
    #[must_use]
    pub fn continues(&self, other: &Self) -> bool {
        let before = self.replication.before.as_ref();
        before.is_some_and(|before| before.replid == other.replication.replid)
    }

    /// Whether `replid` is its current or previous replication id.
    #[must_use]
    pub fn shares(&self, replid: &str) -> bool {
        let before = self.replication.before.as_ref().map(|b| b.replid.as_str());
        !replid.is_empty() && (self.replication.replid == replid || before == Some(replid))
    }
}
