//! A node as a spec names it.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::node::Address;

/// The zone of nodes that were adopted without one.
pub const UNKNOWN_ZONE: &str = "unknown";

/// A node as a spec names it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeSpec {
    pub address: Address,
    /// The failure domain that the node is in, for example a data centre.
    #[schema(min_length = 1, max_length = 128)]
    pub zone: String,
    /// The machine that the node runs on; the host part of the address when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 253)]
    pub host: Option<String>,
}

impl NodeSpec {
    #[must_use]
    pub fn new(address: Address, zone: String) -> Self {
        Self { address, zone, host: None }
    }

    /// The machine that the node is taken to run on.
    #[must_use]
    pub fn machine(&self) -> &str {
        self.host.as_deref().unwrap_or(self.address.host())
    }
}
