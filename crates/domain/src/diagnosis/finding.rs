//! What a diagnosis rule finds: a fault or risk, its severity and its remedy.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use strum::IntoStaticStr;
use utoipa::ToSchema;

use super::remedy::{Remedy, remedy};
use crate::model::words::words;
use crate::model::{Address, ShardId};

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
        if self.detail.starts_with(BEFORE_SILENCE) {
            return self.clone();
        }
        let remedy = self.remedy.clone().only_after(Some(remedy![
            "The node's log shows whether this is why it does not answer. Mend it before you start the node again."
        ]));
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
