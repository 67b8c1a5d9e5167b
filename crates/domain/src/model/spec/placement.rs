//! The part of a spec that says where nodes and primaries are wanted.

use crate::model::node::Address;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// How nodes are spread.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlacementSpec {
    /// Over what to spread, the most important first.
    #[serde(default = "PlacementSpec::everything")]
    pub spread: Vec<Spread>,
    /// Whether to refuse what cannot be spread, instead of warning.
    #[serde(default)]
    pub strict: bool,
    /// Where primaries are to be. Left out: spread as evenly as can be.
    #[serde(default)]
    pub primaries: Option<PrimaryPreference>,
}

/// Which member of a shard is its primary by preference. New shards begin so, and `move_primaries` brings it about
/// again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PrimaryPreference {
    /// Zones, the preferred one first. Those that are not named come after them.
    #[serde(default)]
    #[schema(max_items = 1000, example = json!(["eu-1a", "eu-1b"]))]
    pub zones: Vec<String>,
    /// Of several nodes in one zone, the one with the greatest weight; 0 for those that are not named.
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, u32>, example = json!({ "10.0.0.1:6379": 10 }))]
    pub weights: BTreeMap<Address, u32>,
}

impl PlacementSpec {
    fn everything() -> Vec<Spread> {
        vec![Spread::Zone, Spread::Host]
    }
}

impl Default for PlacementSpec {
    fn default() -> Self {
        Self { spread: Self::everything(), strict: false, primaries: None }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Spread {
    Zone,
    Host,
}
