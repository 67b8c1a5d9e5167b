//! Put one node in the place of another, which leaves and is blank afterwards.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members, chosen, with_node, without_node};
use super::operation::{
    Amendment, Context, Newcomer, NodeChoice, Operation, invalid_field, shard_with,
};
use crate::model::{Address, NodeKind, Refusal, Topology};
use crate::observed::Observation;
use crate::observed::topology_state::dead_nodes;

const NODE: &str = "/intent/node";
const WITH: &str = "/intent/with";

/// Put one node in the place of another, which leaves the topology.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplaceNodeIntent {
    pub node: Address,
    pub with: NodeChoice,
}

impl Operation for ReplaceNodeIntent {
    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        vec![self.with.newcomer(NodeKind::Data, "/intent")]
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let dead = dead_nodes(&now.spec, &now.layout, seen).into_iter();
        dead.chain([self.node.clone()]).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let (now, old) = (context.now, &self.node);
        let position = shard_with(old, NODE, &now.layout).map_err(invalid_field)?;
        let new = chosen(&self.with, WITH, now).map_err(invalid_field)?;
        let mut rows = rows(&now.layout);
        for member in rows[position].0.members.iter_mut().filter(|m| *m == old) {
            *member = new.address.clone();
        }
        let spec = with_node(without_node(now.spec.clone(), old), &new);
        let fields = FieldNames { newcomer: &|_| WITH.to_owned(), rest: NODE };
        change_members(context, spec, rows, &fields)
    }
}
