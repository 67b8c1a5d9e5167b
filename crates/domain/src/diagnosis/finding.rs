//! What a diagnosis rule finds: a fault or risk, its severity and its remedy.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use crate::model::words::words;
use crate::model::{Address, ShardId, Topology};
use crate::observed::Observation;
use crate::observed::sentinels::SentinelGroup;

/// How the detail of a finding begins that cannot be checked now.
const BEFORE_OUTAGE: &str = "As last seen, while the shard had one primary that answered: ";
const BEFORE_SILENCE: &str = "As last seen, while the node answered: ";

/// One diagnosed fault or risk.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    pub severity: Severity,
    pub title: String,
    pub detail: String,
    /// The data behind the finding; its shape depends on the rule.
    pub evidence: Value,
    pub subject: Subject,
    pub remedy: Remedy,
}

/// How bad a finding is.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    ToSchema,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Data or service is lost, or about to be.
    Critical,
    /// Something is wrong that should be mended.
    Warning,
    /// Good to know.
    Info,
}

words!(Severity);

/// What a finding is about; neither for the topology as a whole.
#[derive(
    Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
pub struct Subject {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shard: Option<ShardId>,
}

/// What mends a finding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Remedy {
    pub text: String,
    /// The intent of a plan that would do it, to be posted as it is; left out where no plan can. Let a person
    /// read `text` first, which may name a gentler way, such as starting a node again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub intent: Option<Value>,
}

impl Finding {
    /// A field of the evidence. `None` if it is missing or of another type, as in a finding of an earlier release.
    #[must_use]
    pub fn fact<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        T::deserialize(self.evidence.get(name)?).ok()
    }

    /// This finding while an outage hides whether it still holds. Its remedy counts on a primary with the data, and could
    /// destroy the last copy now.
    #[must_use]
    pub fn as_last_seen(&self) -> Self {
        let detail = format!("{BEFORE_OUTAGE}{}", self.own_detail());
        let remedy = Remedy::by_hand(
            "Follow `no_primary` or `split_brain` first, and bear this in mind there. Its own remedy returns when the shard has one primary.",
        );
        Self { detail, remedy, ..self.clone() }
    }

    /// This finding while its node does not answer, so that no plan can mend it.
    #[must_use]
    pub fn as_before_silence(&self) -> Self {
        const FIRST: &str = "The node's log tells whether this is why it does not answer. Mend it before you start the node again: ";
        let remedy =
            Remedy::by_hand(format!("{FIRST}{}", self.remedy.text.trim_start_matches(FIRST)));
        Self { detail: format!("{BEFORE_SILENCE}{}", self.own_detail()), remedy, ..self.clone() }
    }

    fn own_detail(&self) -> &str {
        self.detail.trim_start_matches(BEFORE_OUTAGE).trim_start_matches(BEFORE_SILENCE)
    }
}

impl Subject {
    #[must_use]
    pub fn node(node: &Address) -> Self {
        Self { node: Some(node.clone()), shard: None }
    }

    #[must_use]
    pub fn shard(shard: ShardId) -> Self {
        Self { node: None, shard: Some(shard) }
    }
}

impl Remedy {
    /// Something for a person to do.
    pub fn by_hand(text: impl Into<String>) -> Self {
        Self { text: text.into(), intent: None }
    }

    /// Something that a plan does.
    pub fn by_plan(text: impl Into<String>, intent: Value) -> Self {
        Self { text: text.into(), intent: Some(intent) }
    }

    /// A plan that gives all nodes another value of a setting.
    pub fn by_setting(text: impl Into<String>, name: &str, value: impl ToString) -> Self {
        let settings = json!({ name: value.to_string() });
        Self::by_plan(text, json!({ "kind": "apply_settings", "settings": settings }))
    }
}

/// How to restore a primary from files without losing the data again, to its replicas or to a setting.
#[must_use]
pub fn how_to_restore(node: &Address, in_cluster: bool) -> String {
    let mut text = format!(
        "stop the replicas first, so that none takes over, and then {node}; start it from the files. With an append-only file, it does not read a snapshot: start it with `appendonly no` then, and switch that on when it has loaded (CONFIG SET appendonly yes). Once that file is written, send CONFIG REWRITE, or the next start loads the snapshot again."
    );
    if !in_cluster {
        text += &format!(
            " If it comes up as a replica, as with guard.conf, send {}.",
            command(node, "REPLICAOF NO ONE")
        );
    }
    text + " Start the replicas only when it has loaded and is primary, or it copies one of them."
}

/// A command to a node as a person types it.
#[must_use]
pub fn command(node: &Address, words: &str) -> String {
    format!("`redis-cli -h {} -p {} {words}`", node.host(), node.port())
}

/// The intent of a failover to `to`, as advice quotes it. The command line shows it as a command.
#[must_use]
pub fn failover_to(to: &Address, method: &str, shard: Option<u16>) -> String {
    let shard = shard.map(|index| format!(r#""shard": "{index}", "#)).unwrap_or_default();
    format!(r#"{{"kind": "failover", {shard}"method": "{method}", "to": "{to}"}}"#)
}

/// How to promote `to` although the nodes do not agree on a primary, outside of clusters.
#[must_use]
pub fn how_to_promote(to: &Address, wanted: &Topology, seen: &Observation) -> String {
    match SentinelGroup::of(wanted) {
        Some(group) => group.how_to_promote(to, seen),
        None => format!("ask for {}", failover_to(to, "force", None)),
    }
}
