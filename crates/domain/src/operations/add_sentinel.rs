//! Add a Sentinel.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members};
use super::operation::{Amendment, Context, Newcomer, NodeChoice, Operation, invalid};
use super::sentinels::sentinel_spec;
use crate::model::{Address, NodeKind, Refusal, SentinelSpec, Spec, Topology};
use crate::observed::Observation;
use crate::observed::topology_state::dead_nodes;

const NODE: &str = "/intent/node";

/// One Sentinel more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddSentinelIntent {
    /// The Sentinel, with its zone.
    pub node: NodeChoice,
}

impl AddSentinelIntent {
    /// The spec with the Sentinel added. Checks only the request, not the nodes.
    fn added(&self, now: &Topology) -> Result<SentinelSpec, Refusal> {
        let mut spec = sentinel_spec(now, "add_sentinel")?.clone();
        let node = match &self.node {
            NodeChoice::New(node) => node.clone(),
            NodeChoice::Spare(address) => {
                let why = format!(
                    "{address} is new to this topology, so it needs a zone: name it as {{\"address\": \"{address}\", \"zone\": …}}"
                );
                return Err(invalid(NODE, why));
            }
        };
        if spec.sentinels.iter().chain(&spec.nodes).any(|n| n.address == node.address) {
            let why = format!("{} is a node of this topology already", node.address);
            return Err(invalid(NODE, why));
        }
        spec.sentinels.push(node);
        Ok(spec)
    }
}

impl Operation for AddSentinelIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.added(now).map(drop)
    }

    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        vec![self.node.newcomer(NodeKind::Sentinel, "/intent")]
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        dead_nodes(&now.spec, &now.layout, seen)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let spec = Spec::Sentinel(self.added(context.now)?);
        let fields = FieldNames { newcomer: &|_| NODE.to_owned(), rest: NODE };
        change_members(context, spec, rows(&context.now.layout), &fields)
    }
}
