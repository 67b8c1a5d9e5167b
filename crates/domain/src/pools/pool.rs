//! A pool as an admin defines it.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::quota::Quota;
use crate::advice::Assumptions;
use crate::model::name::{NAME_RULE, is_name};
use crate::model::size::bytes;
use crate::model::time_span::read_span;
use crate::model::{CredentialNames, FieldError, Labels, ReplicationSpec, Spec, fault_of_labels};

const REPLACE_AFTER: Duration = Duration::from_mins(10);
/// Enough for one more primary with a replica.
const MIN_FREE: u16 = 2;
const DEFAULTS: [&str; 4] = ["failover", "backup", "placement", "tls"];
pub(super) const SIZE_RULE: &str = "write a number with mb or gb and no space, such as 2gb";

/// Registered nodes from which topologies are filled by size.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SavePool, example = json!({ "name": "shared", "labels": { "pool": "shared" }, "node_memory": "8gb" }))]
pub struct Pool {
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    pub name: String,
    /// Registered nodes with all of these labels belong to it.
    #[schema(value_type = BTreeMap<String, String>)]
    pub labels: Labels,
    /// The memory that each node has, such as `8gb`. Left out: the node's label `memory`, or else its `maxmemory`.
    #[serde(default)]
    pub node_memory: Option<String>,
    /// The stored logins of the nodes, `admin` and `replication`. Left out: the nodes have no password, and get one
    /// for each topology.
    #[serde(default)]
    pub credentials: Option<CredentialNames>,
    /// Server settings that its topologies begin with.
    #[serde(default)]
    pub settings: BTreeMap<String, String>,
    /// Parts of a spec that its topologies begin with: `failover`, `backup`, `placement`, `tls`.
    #[serde(default)]
    #[schema(value_type = Object)]
    pub defaults: Map<String, Value>,
    #[serde(default)]
    pub quota: Option<Quota>,
    /// How long a member is dead before it is replaced, with `failover.mode: auto`; `10m` when left out.
    #[serde(default)]
    pub replace_after: Option<String>,
    /// With fewer free nodes, it is reported as low; 2 when left out.
    #[serde(default)]
    #[schema(maximum = 65535)]
    pub min_free: Option<u16>,
    /// The ACL users that its free nodes have, besides `default` and those of `credentials`. A node with any other is held.
    #[serde(default)]
    pub users: Vec<String>,
    /// Consent to the hazard `rewrite:<node>` for all its nodes, which those with modules or ACL users need.
    #[serde(default)]
    pub accept_rewrite: bool,
}

impl Pool {
    /// The greatest `maxmemory` of a node. Of its memory, the adviser's shares stay free for fragmentation and forks.
    #[must_use]
    pub fn capacity(&self, memory_label: Option<&str>, maxmemory: u64) -> u64 {
        let Some(memory) = self.node_memory.as_deref().or(memory_label).and_then(bytes) else {
            return maxmemory;
        };
        let assume = Assumptions::default();
        let per_byte = assume.fragmentation_ratio + assume.copy_on_write_percent / 100.0;
        (memory as f64 / per_byte) as u64
    }

    #[must_use]
    pub fn replace_after(&self) -> Duration {
        self.replace_after.as_deref().and_then(read_span).unwrap_or(REPLACE_AFTER)
    }

    #[must_use]
    pub fn min_free(&self) -> usize {
        self.min_free.unwrap_or(MIN_FREE).into()
    }

    /// The credential that Reeve logs in with; `None` where free nodes have no password.
    #[must_use]
    pub fn login(&self) -> Option<&str> {
        self.credentials.as_ref()?.admin.as_deref()
    }

    /// What is wrong with it by itself. The values in `defaults` are read with a spec.
    #[must_use]
    pub fn faults(&self) -> Vec<FieldError> {
        let mut wrong = Vec::new();
        let mut unless = |is_right: bool, field: &str, why: &str| {
            wrong.extend((!is_right).then(|| FieldError::new(field, why)));
        };
        unless(is_name(&self.name), "/name", NAME_RULE);
        let why = "name the labels of its nodes, such as {\"pool\": \"shared\"}";
        unless(!self.labels.is_empty(), "/labels", why);
        if let Some(why) = fault_of_labels(&self.labels, &Labels::new()) {
            unless(false, "/labels", &why);
        }
        let is_size = |text: &str| bytes(text).is_some_and(|size| size > 0);
        unless(self.node_memory.as_deref().is_none_or(is_size), "/node_memory", SIZE_RULE);
        let is_span = |text: &str| read_span(text).is_some();
        let why = "write a number with s, m, h or d, such as 10m";
        unless(self.replace_after.as_deref().is_none_or(is_span), "/replace_after", why);
        if let Some(names) = &self.credentials {
            let is_plain =
                names.sentinel.is_none() && names.former.is_none() && names.nodes.is_empty();
            let why = "name `admin`, and `replication` if that is another one; nothing else";
            unless(names.admin.is_some() && is_plain, "/credentials", why);
        }
        if let Some(quota) = &self.quota {
            let why = "name the label that tells users apart, such as team";
            unless(!quota.label.is_empty(), "/quota/label", why);
            unless(quota.size.as_deref().is_none_or(is_size), "/quota/size", SIZE_RULE);
        }
        let why = format!("defaults may have {}", DEFAULTS.join(", "));
        unless(self.defaults.keys().all(|key| DEFAULTS.contains(&&**key)), "/defaults", &why);
        let why = "each topology's `size` decides this";
        unless(!self.settings.contains_key("maxmemory"), "/settings/maxmemory", why);
        let spec =
            Spec::Replication(ReplicationSpec::default()).with_settings(self.settings.clone());
        let of_spec = spec.validate().into_iter().chain(spec.new_faults(None));
        wrong.extend(of_spec.filter(|error| error.pointer.starts_with("/settings")));
        wrong
    }
}
