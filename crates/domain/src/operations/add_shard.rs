//! Add a shard: new nodes form it, and the other shards give it slots.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members, chosen, with_node};
use super::moves::check_slot_moves;
use super::operation::{
    Amendment, Context, Newcomer, NodeChoice, Operation, cluster_shards, refuse,
};
use crate::model::{
    Address, FieldError, NodeKind, NodeSpec, Refusal, Shard, SlotSet, Spec, Topology, Warning,
};
use crate::observed::ShardState;
use crate::placement::slot_shares::with_new_shards;

const NODES: &str = "/intent/nodes";

/// One more shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddShardIntent {
    /// Its members: nodes that are new to the topology, or the addresses of its spare nodes. One in
    /// a zone with few primaries becomes the primary, the first of equals.
    #[schema(min_items = 1, max_items = 1000)]
    pub nodes: Vec<NodeChoice>,
    /// Whether the other shards give it an equal share of the slots; otherwise it begins without any.
    #[serde(default = "yes")]
    pub rebalance: bool,
}

fn yes() -> bool {
    true
}

impl Operation for AddShardIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.members(now).map(drop)
    }

    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        let nodes = self.nodes.iter().enumerate();
        nodes.map(|(i, n)| n.newcomer(NodeKind::Data, format!("{NODES}/{i}"))).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let nodes = self.members(now)?;
        let mut members: Vec<Address> = nodes.iter().map(|n| n.address.clone()).collect();
        let rank = |node: &NodeSpec| {
            let drained = now.spec.drained().contains(&node.address);
            (drained, primaries_in(&node.zone, context))
        };
        let first = (0..nodes.len()).min_by_key(|i| rank(&nodes[*i])).unwrap_or(0);
        members[..=first].rotate_right(1);
        let mut rows = rows(&now.layout);
        let mut slots: Vec<SlotSet> = rows.iter().map(|(_, slots)| slots.clone()).collect();
        if self.rebalance {
            slots = with_new_shards(&slots, 1);
        }
        let shard = cluster_shards(now, "add_shard")?.new_shard(now.id);
        rows.push((Shard { members, ..shard }, SlotSet::empty()));
        rows.iter_mut().zip(slots).for_each(|(row, slots)| row.1 = slots);
        let moves = check_slot_moves(context, &rows, NODES)?;
        let field = |node: &Address| {
            let at = nodes.iter().position(|n| n.address == *node);
            at.map_or(NODES.to_owned(), |i| format!("{NODES}/{i}"))
        };
        let fields = FieldNames { newcomer: &field, rest: NODES };
        let spec = nodes.iter().fold(now.spec.clone(), with_node);
        let mut amendment = change_members(context, spec, rows, &fields)?;
        amendment.warnings.extend(moves);
        amendment.warnings.extend(unusual_size(nodes.len(), &now.spec));
        Ok(amendment)
    }
}

impl AddShardIntent {
    /// The new shard's members, or all errors that show in the list without looking at nodes.
    fn members(&self, now: &Topology) -> Result<Vec<NodeSpec>, Refusal> {
        cluster_shards(now, "add_shard")?;
        let (mut nodes, mut errors): (Vec<NodeSpec>, _) = (Vec::new(), Vec::new());
        if self.nodes.is_empty() {
            let why = "name at least one node; with replicas a shard survives the loss of one";
            errors.push(FieldError::new(NODES, why));
        }
        for (i, choice) in self.nodes.iter().enumerate() {
            let field = format!("{NODES}/{i}");
            match chosen(choice, &field, now) {
                Ok(node) if nodes.iter().any(|n| n.address == node.address) => {
                    let why = format!("{} is listed twice; name each node once", node.address);
                    errors.push(FieldError::new(field, why));
                }
                Ok(node) => nodes.push(node),
                Err(error) => errors.push(error),
            }
        }
        refuse(errors, Refusal::Invalid)?;
        Ok(nodes)
    }
}

fn primaries_in(zone: &str, context: &Context) -> usize {
    let primaries = context.shards.iter().filter_map(ShardState::agreed_primary);
    let there = |node: &&Address| {
        context.now.spec.nodes().iter().any(|n| n.address == **node && n.zone == zone)
    };
    primaries.filter(there).count()
}

/// Warns if the shard's size does not match `replicas_per_shard`.
fn unusual_size(members: usize, spec: &Spec) -> Option<Warning> {
    let Spec::Cluster(spec) = spec else { return None };
    let usual = usize::from(spec.replicas_per_shard) + 1;
    (members != usual).then(|| Warning {
        code: "replicas_deviate".to_owned(),
        message: format!(
            "the shard has {members} members, and {usual} would be usual: it stands in spec.overrides"
        ),
    })
}
