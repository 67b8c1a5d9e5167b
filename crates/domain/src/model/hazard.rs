//! What a step can cost, and who accepted it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::node::Address;

/// The hazard id for losing writes that `primary` accepted and its successor lacks.
#[must_use]
pub fn lost_writes(primary: &Address) -> String {
    format!("lost_writes:{primary}")
}

/// The hazard id for a node that gives up its own data when it follows another one, or leaves.
#[must_use]
pub fn discard(node: &Address) -> String {
    format!("discard:{node}")
}

/// The hazard id for emptying a node.
#[must_use]
pub fn flush(node: &Address) -> String {
    format!("flush:{node}")
}

/// The hazard id for an emptied node that writes over the snapshot of another one.
#[must_use]
pub fn snapshot(node: &Address) -> String {
    format!("snapshot:{node}")
}

/// The hazard id for keys that a primary evicts.
#[must_use]
pub fn evict(primary: &Address) -> String {
    format!("evict:{primary}")
}

/// The hazard id for clients that a node does not serve for a while.
#[must_use]
pub fn outage(node: &Address) -> String {
    format!("outage:{node}")
}

/// The hazard id for a node that may not start again once its config file is rewritten.
#[must_use]
pub fn rewrite(node: &Address) -> String {
    format!("rewrite:{node}")
}

/// Kinds of harm, the least first.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    Default,
    ToSchema,
    strum::Display,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum HazardKind {
    #[default]
    None,
    WritePause,
    RedundancyLoss,
    Outage,
    DataLoss,
}

/// Id prefix of hazards that revoke old passwords. Reeve cannot see who still uses them, so no
/// ceiling covers these hazards.
pub const OLD_PASSWORD: &str = "old_password:";

/// Id prefixes of hazards in which clients lose permissions or their ACL user. A person must check
/// which clients are affected, so no ceiling covers these either.
pub const USER_LOSES: &str = "user_loses:";
pub const USER_GOES: &str = "user_goes:";

/// Id prefix of hazards in which a new spec lacks a field of the present one. A program that does not know the field
/// drops it whatever ceiling it accepts, so none covers these.
pub const FIELD_GOES: &str = "field_goes:";

/// Id prefix of the hazard that a restore replaces keys.
pub const OVERWRITE: &str = "overwrite:";
/// Id prefix of the hazard that applications are let in after half a restore.
pub const HALF_RESTORED: &str = "half_restored:";

/// One possible harm of a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Hazard {
    /// By which it is accepted, for example `flush:127.0.0.1:7001`.
    pub id: String,
    pub kind: HazardKind,
    /// The key of the step that has it; empty if the new spec itself does the harm.
    pub step: String,
    pub why: String,
    /// How long it is expected to last, in milliseconds, where it passes by itself.
    pub expected_ms: Option<u64>,
}

/// The ceiling that a caller may accept as a whole; `data_loss` is not among them, since each such
/// hazard is accepted by its id.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Default, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Ceiling {
    #[default]
    None,
    WritePause,
    RedundancyLoss,
    Outage,
}

impl Hazard {
    #[must_use]
    pub fn loses_data(&self) -> bool {
        self.kind == HazardKind::DataLoss
    }

    /// Whether the hazard must be accepted by id, because no ceiling covers it.
    #[must_use]
    pub fn needs_its_id(&self) -> bool {
        let by_name = [OLD_PASSWORD, USER_LOSES, USER_GOES, FIELD_GOES];
        self.loses_data() || by_name.iter().any(|start| self.id.starts_with(start))
    }
}

impl Ceiling {
    fn kind(self) -> HazardKind {
        match self {
            Self::None => HazardKind::None,
            Self::WritePause => HazardKind::WritePause,
            Self::RedundancyLoss => HazardKind::RedundancyLoss,
            Self::Outage => HazardKind::Outage,
        }
    }
}

/// What the caller consented to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
pub struct Accepted {
    pub ceiling: Ceiling,
    /// Ids of accepted hazards.
    pub ids: BTreeSet<String>,
}

impl Accepted {
    /// Whether a hazard needs no further consent. A write pause that is expected to stay below
    /// `free_pause_ms` needs none.
    #[must_use]
    pub fn covers(&self, hazard: &Hazard, free_pause_ms: u64) -> bool {
        let short = hazard.kind == HazardKind::WritePause
            && hazard.expected_ms.is_some_and(|ms| ms < free_pause_ms);
        short
            || self.ids.contains(&hazard.id)
            || (!hazard.needs_its_id() && hazard.kind <= self.ceiling.kind())
    }

    /// Those of `hazards` that still need consent.
    #[must_use]
    pub fn lacking(&self, hazards: &[Hazard], free_pause_ms: u64) -> Vec<Hazard> {
        hazards.iter().filter(|h| !self.covers(h, free_pause_ms)).cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hazard(kind: HazardKind, expected_ms: Option<u64>) -> Hazard {
        Hazard { id: "x:1".into(), kind, step: "x".into(), why: String::new(), expected_ms }
    }

    #[test]
    fn data_loss_is_accepted_by_id_alone() {
        let ceiling = Accepted { ceiling: Ceiling::Outage, ids: BTreeSet::new() };
        assert!(ceiling.covers(&hazard(HazardKind::RedundancyLoss, None), 250));
        assert!(!ceiling.covers(&hazard(HazardKind::DataLoss, None), 250));
        let old = Hazard { id: "old_password:a".into(), ..hazard(HazardKind::Outage, None) };
        assert!(!ceiling.covers(&old, 250));
        let named = Accepted { ceiling: Ceiling::None, ids: ["x:1".to_owned()].into() };
        assert!(named.covers(&hazard(HazardKind::DataLoss, None), 250));
    }

    #[test]
    fn only_a_short_write_pause_is_free() {
        let nothing = Accepted::default();
        assert!(nothing.covers(&hazard(HazardKind::WritePause, Some(100)), 250));
        assert!(!nothing.covers(&hazard(HazardKind::WritePause, Some(250)), 250));
        assert!(!nothing.covers(&hazard(HazardKind::WritePause, None), 250));
    }
}
