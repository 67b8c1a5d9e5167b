//! What people post: the wanted topology in their own words. Placement turns a spec into a layout.

mod backup;
mod failover;
mod logins;
mod node_spec;
mod order;
mod placement;
pub mod setting_names;
pub mod settings;
mod source;
pub mod users;
pub mod validation;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use self::backup::BackupSpec;
pub use self::failover::{FailoverMode, FailoverSpec};
pub use self::logins::{CredentialNames, TlsSpec};
pub use self::node_spec::{NodeSpec, UNKNOWN_ZONE};
pub use self::order::Purpose;
pub use self::placement::{PlacementSpec, PrimaryPreference, Spread};
use self::setting_names::SpecSettings;
pub use self::source::SourceSpec;
use super::acl::user::AclUser;
use super::id::ShardId;
use super::node::Address;

/// Most nodes of one topology: the upper bound that Redis Cluster's documentation recommends.
pub const MAX_NODES: usize = 1000;
/// The fewest primaries with slots that still have a majority for an election after losing one.
pub const LEAST_SHARDS: usize = 3;

/// The wanted topology. `mode` decides which fields there are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "mode", rename_all = "snake_case")]
pub enum Spec {
    Cluster(ClusterSpec),
    Replication(ReplicationSpec),
    Sentinel(SentinelSpec),
}

/// Redis Cluster: shards that share the 16384 hash slots.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClusterSpec {
    /// How many shards. Redis Cluster needs 3 primaries to elect a new one.
    #[schema(minimum = 3, maximum = 1000)]
    pub shards: u16,
    /// How many replicas each shard has beside its primary.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 999)]
    pub replicas_per_shard: u16,
    /// The nodes to use; those beyond the need stay spares.
    #[schema(min_items = 3, max_items = 1000)]
    pub nodes: Vec<NodeSpec>,
    #[serde(default)]
    pub credentials: CredentialNames,
    #[serde(default)]
    pub tls: Option<TlsSpec>,
    #[serde(default)]
    pub placement: PlacementSpec,
    /// Server settings (`CONFIG SET`) that every node of the topology gets and keeps.
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>)]
    pub settings: SpecSettings,
    /// ACL users that every data node gets and keeps.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub users: Option<Vec<AclUser>>,
    #[serde(default)]
    pub failover: FailoverSpec,
    /// Backups by a schedule; none when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSpec>,
    /// The pool that its nodes are from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<String>,
    /// With `pool`: the memory for data, such as `2gb`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub purpose: Option<Purpose>,
    /// The deployment of which it is kept a copy, until a `cut_over`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<Box<SourceSpec>>,
    /// What deviates in single shards and nodes. Plans write it; a new topology has none.
    #[serde(default, skip_serializing_if = "ClusterOverrides::is_empty")]
    pub overrides: ClusterOverrides,
}

/// Where shards and nodes are not like the others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClusterOverrides {
    #[serde(default)]
    #[schema(max_items = 1000)]
    pub shards: Vec<ShardOverride>,
    /// Nodes that are drained: no shard is given to them while another node is fit.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<Address>, max_items = 1000)]
    pub drained: BTreeSet<Address>,
}

/// One shard that has another number of replicas than `replicas_per_shard`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShardOverride {
    /// The shard's id, as `layout` shows it.
    pub shard: ShardId,
    #[schema(minimum = 0, maximum = 999)]
    pub replicas: u16,
}

impl ClusterOverrides {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.shards.is_empty() && self.drained.is_empty()
    }
}

/// One primary with replicas.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplicationSpec {
    #[schema(minimum = 0, maximum = 999)]
    pub replicas: u16,
    #[schema(min_items = 1, max_items = 1000)]
    pub nodes: Vec<NodeSpec>,
    /// The name by which clients ask Reeve for the primary, as they ask Sentinels; the topology's name when left
    /// out.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 128)]
    pub master_name: Option<String>,
    #[serde(default)]
    pub credentials: CredentialNames,
    #[serde(default)]
    pub tls: Option<TlsSpec>,
    #[serde(default)]
    pub placement: PlacementSpec,
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>)]
    pub settings: SpecSettings,
    /// ACL users that every data node gets and keeps.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub users: Option<Vec<AclUser>>,
    #[serde(default)]
    pub failover: FailoverSpec,
    /// Backups by a schedule; none when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSpec>,
    /// The pool that its nodes are from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<String>,
    /// With `pool`: the memory for data, such as `2gb`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub purpose: Option<Purpose>,
    /// The deployment of which it is kept a copy, until a `cut_over`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<Box<SourceSpec>>,
    /// What deviates in single nodes. Plans write it; a new topology has none.
    #[serde(default, skip_serializing_if = "NodeOverrides::is_empty")]
    pub overrides: NodeOverrides,
}

/// Where nodes of a topology with one shard are not like the others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeOverrides {
    /// Nodes that are drained: they do not become primary while another node is fit.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<Address>, max_items = 1000)]
    pub drained: BTreeSet<Address>,
}

impl NodeOverrides {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.drained.is_empty()
    }
}

/// One primary with replicas, and Sentinels that watch them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SentinelSpec {
    #[schema(minimum = 1, maximum = 999)]
    pub replicas: u16,
    #[schema(min_items = 2, max_items = 1000)]
    pub nodes: Vec<NodeSpec>,
    /// The name by which clients ask Sentinels for the primary.
    #[schema(min_length = 1, max_length = 128)]
    pub master_name: String,
    /// How many Sentinels must agree that the primary is down; the majority when left out.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 1000)]
    pub quorum: Option<u16>,
    #[schema(min_items = 1, max_items = 1000)]
    pub sentinels: Vec<NodeSpec>,
    #[serde(default)]
    #[schema(minimum = 1)]
    pub down_after_ms: Option<u32>,
    #[serde(default)]
    #[schema(minimum = 1)]
    pub failover_timeout_ms: Option<u32>,
    #[serde(default)]
    #[schema(minimum = 1)]
    pub parallel_syncs: Option<u16>,
    #[serde(default)]
    pub credentials: CredentialNames,
    #[serde(default)]
    pub tls: Option<TlsSpec>,
    #[serde(default)]
    pub placement: PlacementSpec,
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>)]
    pub settings: SpecSettings,
    /// ACL users that every data node gets and keeps.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub users: Option<Vec<AclUser>>,
    #[serde(default)]
    pub failover: FailoverSpec,
    /// Backups by a schedule; none when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSpec>,
    /// The pool that its nodes are from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<String>,
    /// With `pool`: the memory for data, such as `2gb`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub purpose: Option<Purpose>,
    /// The deployment of which it is kept a copy, until a `cut_over`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<Box<SourceSpec>>,
    /// What deviates in single nodes. Plans write it; a new topology has none.
    #[serde(default, skip_serializing_if = "NodeOverrides::is_empty")]
    pub overrides: NodeOverrides,
}

/// Evaluates an expression on the spec inside, for the fields that all modes have.
macro_rules! in_each_mode {
    ($spec:expr, $inner:ident => $value:expr) => {
        match $spec {
            Spec::Cluster($inner) => $value,
            Spec::Replication($inner) => $value,
            Spec::Sentinel($inner) => $value,
        }
    };
}

impl Spec {
    #[must_use]
    pub fn mode(&self) -> Mode {
        match self {
            Self::Cluster(_) => Mode::Cluster,
            Self::Replication(_) => Mode::Replication,
            Self::Sentinel(_) => Mode::Sentinel,
        }
    }

    /// The data nodes that the spec names.
    #[must_use]
    pub fn nodes(&self) -> &[NodeSpec] {
        in_each_mode!(self, spec => &spec.nodes)
    }

    #[must_use]
    pub fn sentinels(&self) -> &[NodeSpec] {
        match self {
            Self::Sentinel(spec) => &spec.sentinels,
            Self::Cluster(_) | Self::Replication(_) => &[],
        }
    }

    /// The name by which clients ask for the primary, where the spec has one.
    #[must_use]
    pub fn master_name(&self) -> Option<&str> {
        match self {
            Self::Sentinel(spec) => Some(&spec.master_name),
            Self::Replication(spec) => spec.master_name.as_deref(),
            Self::Cluster(_) => None,
        }
    }

    #[must_use]
    pub fn placement(&self) -> &PlacementSpec {
        in_each_mode!(self, spec => &spec.placement)
    }

    #[must_use]
    pub fn failover(&self) -> &FailoverSpec {
        in_each_mode!(self, spec => &spec.failover)
    }

    #[must_use]
    pub fn backup(&self) -> Option<&BackupSpec> {
        in_each_mode!(self, spec => spec.backup.as_ref())
    }

    #[must_use]
    pub fn with_backup(mut self, backup: Option<BackupSpec>) -> Self {
        in_each_mode!(&mut self, spec => spec.backup = backup);
        self
    }

    #[must_use]
    pub fn source(&self) -> Option<&SourceSpec> {
        in_each_mode!(self, spec => spec.source.as_deref())
    }

    #[must_use]
    pub fn with_source(mut self, source: Option<SourceSpec>) -> Self {
        in_each_mode!(&mut self, spec => spec.source = source.map(Box::new));
        self
    }

    #[must_use]
    pub fn credentials(&self) -> &CredentialNames {
        in_each_mode!(self, spec => &spec.credentials)
    }

    #[must_use]
    pub fn settings(&self) -> &BTreeMap<String, String> {
        in_each_mode!(self, spec => spec.settings.by_current_name())
    }

    /// The ACL users that all data nodes are to have.
    #[must_use]
    pub fn users(&self) -> &[AclUser] {
        in_each_mode!(self, spec => spec.users.as_deref().unwrap_or_default())
    }

    #[must_use]
    pub fn with_users(mut self, users: Vec<AclUser>) -> Self {
        in_each_mode!(&mut self, spec => spec.users = Some(users));
        self
    }

    #[must_use]
    pub fn pool(&self) -> Option<&str> {
        in_each_mode!(self, spec => spec.pool.as_deref())
    }

    #[must_use]
    pub fn size(&self) -> Option<&str> {
        in_each_mode!(self, spec => spec.size.as_deref())
    }

    /// 0 without a size.
    #[must_use]
    pub fn size_in_bytes(&self) -> u64 {
        self.size().and_then(super::size::bytes).unwrap_or(0)
    }

    #[must_use]
    pub fn purpose(&self) -> Option<Purpose> {
        in_each_mode!(self, spec => spec.purpose)
    }

    /// Whether the spec has the field `users`, even if that is empty.
    #[must_use]
    pub fn lists_users(&self) -> bool {
        in_each_mode!(self, spec => spec.users.is_some())
    }

    #[must_use]
    pub fn tls(&self) -> Option<&TlsSpec> {
        in_each_mode!(self, spec => spec.tls.as_ref())
    }

    #[must_use]
    pub fn with_tls(mut self, tls: Option<TlsSpec>) -> Self {
        in_each_mode!(&mut self, spec => spec.tls = tls);
        self
    }

    #[must_use]
    pub fn drained(&self) -> &BTreeSet<Address> {
        in_each_mode!(self, spec => &spec.overrides.drained)
    }

    /// How much `placement.primaries` prefers a node as primary: the greater, the more.
    #[must_use]
    pub fn preference_for(&self, node: &Address) -> (Reverse<usize>, u32) {
        let wanted = self.placement().primaries.as_ref();
        let zone = wanted.and_then(|wanted| {
            let place = self.nodes().iter().find(|known| known.address == *node)?;
            wanted.zones.iter().position(|zone| *zone == place.zone)
        });
        let weight = wanted.and_then(|wanted| wanted.weights.get(node).copied());
        (Reverse(zone.unwrap_or(usize::MAX)), weight.unwrap_or_default())
    }

    /// How many replicas the single shard has, in the modes that have one.
    #[must_use]
    pub fn single_shard_replicas(&self) -> Option<u16> {
        match self {
            Self::Cluster(_) => None,
            Self::Replication(spec) => Some(spec.replicas),
            Self::Sentinel(spec) => Some(spec.replicas),
        }
    }

    #[must_use]
    pub fn with_drained(mut self, drained: BTreeSet<Address>) -> Self {
        in_each_mode!(&mut self, spec => spec.overrides.drained = drained);
        self
    }

    /// Re-keys the primary weights; `now` maps an old address to the current one.
    #[must_use]
    pub fn with_moved_weights(mut self, now: impl Fn(&Address) -> Address) -> Self {
        if let Some(wanted) = in_each_mode!(&mut self, spec => spec.placement.primaries.as_mut()) {
            let weights = wanted.weights.iter().map(|(node, weight)| (now(node), *weight));
            wanted.weights = weights.collect();
        }
        self
    }

    #[must_use]
    pub fn with_credentials(mut self, credentials: CredentialNames) -> Self {
        in_each_mode!(&mut self, spec => spec.credentials = credentials);
        self
    }

    /// A sent spec with what only Reeve can know from the present one: masked secrets, and `credentials.former`.
    #[must_use]
    pub fn completed_from(self, now: &Self) -> Self {
        let mut credentials = CredentialNames { former: None, ..self.credentials().clone() };
        // Without any credential, no rotation could ever take it away.
        if credentials != CredentialNames::default() {
            credentials.former.clone_from(&now.credentials().former);
        }
        self.with_credentials(credentials).with_secrets_of(now)
    }

    /// This spec with the credentials and TLS options of another.
    #[must_use]
    pub fn with_logins_of(self, other: &Self) -> Self {
        self.with_credentials(other.credentials().clone()).with_tls(other.tls().cloned())
    }

    /// Whether `other` has other credentials or TLS options, and is the same in all else.
    #[must_use]
    pub fn differs_only_in_logins(&self, other: &Self) -> bool {
        self != other && self.clone().with_logins_of(other) == *other
    }

    #[must_use]
    pub fn with_settings(mut self, settings: BTreeMap<String, String>) -> Self {
        in_each_mode!(&mut self, spec => spec.settings = spec.settings.replaced_by(settings));
        self
    }

    /// Replaces the data nodes and, in single-shard modes, the replica count.
    #[must_use]
    pub fn with_nodes(mut self, data: Vec<NodeSpec>, replicas: u16) -> Self {
        in_each_mode!(&mut self, spec => spec.nodes = data);
        match &mut self {
            Self::Replication(spec) => spec.replicas = replicas,
            Self::Sentinel(spec) => spec.replicas = replicas,
            Self::Cluster(_) => {}
        }
        self
    }
}

impl SentinelSpec {
    /// How many Sentinels must agree that the primary is down.
    #[must_use]
    pub fn effective_quorum(&self) -> u16 {
        let majority = self.sentinels.len() / 2 + 1;
        self.quorum.unwrap_or_else(|| u16::try_from(majority).unwrap_or(u16::MAX))
    }

    /// The votes that a failover needs out of `sentinels`: the quorum or the majority, whichever is
    /// greater.
    #[must_use]
    pub fn votes_needed(&self, sentinels: usize) -> usize {
        usize::from(self.quorum.unwrap_or(0)).max(sentinels / 2 + 1)
    }

    /// The Sentinel options that the spec sets explicitly.
    #[must_use]
    pub fn options(&self) -> BTreeMap<String, u64> {
        let options = [
            ("down-after-milliseconds", self.down_after_ms.map(u64::from)),
            ("failover-timeout", self.failover_timeout_ms.map(u64::from)),
            ("parallel-syncs", self.parallel_syncs.map(u64::from)),
        ];
        options.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
    }
}

impl ClusterSpec {
    /// How many nodes the shards need.
    #[must_use]
    pub fn needed(&self) -> usize {
        let replicas = usize::from(self.replicas_per_shard);
        let overrides = &self.overrides.shards;
        let deviating: usize = overrides.iter().map(|o| usize::from(o.replicas) + 1).sum();
        let others = usize::from(self.shards).saturating_sub(overrides.len());
        others * (replicas + 1) + deviating
    }
}

/// The three kinds of deployment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    Replication,
    Sentinel,
    Cluster,
}
