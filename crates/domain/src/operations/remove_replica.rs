//! Take a replica out of its shard; it is blank afterwards.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members, without_node};
use super::operation::{Amendment, Context, Operation, invalid_field, shard_with, unfit};
use super::successor::leader;
use crate::model::{Address, Refusal, Topology};
use crate::observed::Observation;
use crate::observed::topology_state::dead_nodes;

const NODE: &str = "/intent/node";

/// Take a replica out of its shard; it is blank afterwards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveReplicaIntent {
    pub node: Address,
}

impl Operation for RemoveReplicaIntent {
    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let dead = dead_nodes(&now.spec, &now.layout, seen).into_iter();
        dead.chain([self.node.clone()]).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let (now, node) = (context.now, &self.node);
        let fields = FieldNames { newcomer: &|_| NODE.to_owned(), rest: NODE };
        if now.spares().contains(node) {
            let spec = without_node(now.spec.clone(), node);
            return change_members(context, spec, rows(&now.layout), &fields);
        }
        let position = shard_with(node, NODE, &now.layout).map_err(invalid_field)?;
        let leads = leader(&context.shards[position], context.seen);
        if leads.is_some_and(|leads| leads.node == *node) {
            let why = format!(
                "{node} is the primary of shard {}: have a replica take over first ({{\"kind\": \"failover\", \"node\": \"{node}\"}}), or put another node in its place (replace_node)",
                context.shards[position].shard.index
            );
            return Err(unfit(NODE, why));
        }
        let mut rows = rows(&now.layout);
        rows[position].0.members.retain(|m| m != node);
        change_members(context, without_node(now.spec.clone(), node), rows, &fields)
    }
}
