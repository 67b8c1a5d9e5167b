//! What fails at the same time.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::deployment::DeployedNode;
use crate::model::Address;

/// What fails at the same time: these nodes and all that is on these hosts and in these zones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = Lost)]
pub struct Failure {
    pub nodes: Vec<Address>,
    pub hosts: Vec<String>,
    pub zones: Vec<String>,
}

/// A [`Failure`] as sets, for fast lookup in large topologies.
pub(crate) struct FailureSets<'a> {
    nodes: BTreeSet<&'a Address>,
    hosts: BTreeSet<&'a String>,
    zones: BTreeSet<&'a String>,
}

impl Failure {
    pub(crate) fn sets(&self) -> FailureSets<'_> {
        FailureSets {
            nodes: self.nodes.iter().collect(),
            hosts: self.hosts.iter().collect(),
            zones: self.zones.iter().collect(),
        }
    }
}

impl FailureSets<'_> {
    pub(crate) fn includes(&self, node: &DeployedNode) -> bool {
        self.nodes.contains(&node.address)
            || self.hosts.contains(&node.host)
            || self.zones.contains(&node.zone)
    }
}
