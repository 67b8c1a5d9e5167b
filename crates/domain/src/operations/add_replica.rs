//! Give a shard one more replica.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members, chosen, with_node};
use super::operation::{
    Amendment, Context, Newcomer, NodeChoice, Operation, invalid, invalid_field, shard_named,
};
use crate::model::{Address, NodeKind, NodeSpec, Refusal, Shard, Spec, Topology};
use crate::observed::cluster::is_idle;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, Report};

const NODE: &str = "/intent/node";

/// Give a shard one more replica.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddReplicaIntent {
    /// The shard's id, or its index from 0; the one with the fewest replicas when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 36)]
    pub shard: Option<String>,
    /// The node to use; a spare node of the topology when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeChoice>,
}

impl Operation for AddReplicaIntent {
    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        self.node.iter().map(|node| node.newcomer(NodeKind::Data, "/intent")).collect()
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        dead_nodes(&now.spec, &now.layout, seen)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let node = match &self.node {
            Some(choice) => chosen(choice, NODE, now).map_err(invalid_field)?,
            None => spare(context)?,
        };
        let mut rows = rows(&now.layout);
        let fewest = |(_, (shard, _)): &(usize, &(Shard, _))| {
            (shard.members.len(), in_zone(&node.zone, &shard.members, &now.spec), shard.index)
        };
        let position = match &self.shard {
            Some(name) => shard_named(name, "/intent/shard", &now.layout).map_err(invalid_field)?,
            None => rows.iter().enumerate().min_by_key(fewest).map_or(0, |(i, _)| i),
        };
        if let Some((shard, _)) = rows.get_mut(position) {
            shard.members.push(node.address.clone());
        }
        let fields = FieldNames { newcomer: &|_| NODE.to_owned(), rest: NODE };
        change_members(context, with_node(now.spec.clone(), &node), rows, &fields)
    }
}

fn in_zone<'a>(zone: &str, members: impl IntoIterator<Item = &'a Address>, spec: &Spec) -> usize {
    let there = |a: &&Address| spec.nodes().iter().any(|n| n.address == **a && n.zone == zone);
    members.into_iter().filter(there).count()
}

/// A spare of the topology, not drained if possible, in the zone with the fewest members.
fn spare(context: &Context) -> Result<NodeSpec, Refusal> {
    let Context { now, seen, .. } = *context;
    let members = now.layout.members();
    let member = members.iter().copied().find(|m| seen.view(m).is_some());
    let usable = |n: &&NodeSpec| {
        let blank = seen.report(&n.address).is_some_and(Report::is_blank);
        blank || member.is_some_and(|member| is_idle(&n.address, member, seen))
    };
    let rank = |n: &&NodeSpec| {
        let drained = now.spec.drained().contains(&n.address);
        (drained, in_zone(&n.zone, members.iter().copied(), &now.spec), n.address.clone())
    };
    let spares = now.spec.nodes().iter().filter(|n| !members.contains(&n.address));
    spares.filter(usable).min_by_key(rank).cloned().ok_or_else(|| {
        invalid(NODE, "the topology has no spare node that is blank; name one with its zone")
    })
}
