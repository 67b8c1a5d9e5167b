//! Remove a shard: the others take its slots, then its nodes leave the cluster and are blank.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::Row;
use super::members::{FieldNames, change_members, without_node};
use super::moves::{check_slot_moves, rows_after_removal, shard_meant};
use super::operation::{
    Amendment, Context, Operation, cluster_shards, invalid, invalid_field, shard_with,
};
use crate::execution::key_survey::Depth;
use crate::model::spec::LEAST_SHARDS;
use crate::model::{Address, Refusal, SlotSet, Topology};
use crate::observed::Observation;
use crate::observed::topology_state::dead_nodes;

/// The shard that goes, by either field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveShardIntent {
    /// The shard's id, its index from 0, or the address of a member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 260)]
    pub shard: Option<String>,
    /// A node of the shard, such as its primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub primary: Option<Address>,
}

impl Operation for RemoveShardIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.meant(now).map(drop)
    }

    /// The shard's dead members do not matter; all others are needed until its slots have moved.
    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let mut dead = dead_nodes(&now.spec, &now.layout, seen);
        dead.retain(|node| self.meant(now).is_ok_and(|(shard, _)| shard.members.contains(node)));
        dead
    }

    fn slots_to_survey(&self, now: &Topology) -> Option<(SlotSet, Depth)> {
        self.meant(now).ok().map(|(_, slots)| (slots.clone(), Depth::Sizes))
    }

    /// The others get its slots in equal shares, as far as they have room.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let (gone, _) = self.meant(now)?;
        let field = if self.shard.is_some() { "/intent/shard" } else { "/intent/primary" };
        let rows = rows_after_removal(context, |shard| shard.id != gone.id, field)?;
        let moves = check_slot_moves(context, &rows, field)?;
        let spec = gone.members.iter().fold(now.spec.clone(), without_node);
        let fields = FieldNames { newcomer: &|_| field.to_owned(), rest: field };
        let mut amendment = change_members(context, spec, rows, &fields)?;
        amendment.warnings.extend(moves);
        Ok(amendment)
    }
}

impl RemoveShardIntent {
    /// The shard to remove, if it may be removed.
    fn meant<'a>(&self, now: &'a Topology) -> Result<&'a Row, Refusal> {
        let (shards, layout) = (cluster_shards(now, "remove_shard")?.as_slice(), &now.layout);
        let by_name = self.shard.as_deref().map(|name| shard_meant(name, "/intent/shard", layout));
        let by_name = by_name.transpose().map_err(invalid_field)?;
        let node = self.primary.as_ref();
        let by_node = node.map(|node| shard_with(node, "/intent/primary", layout));
        let by_node = by_node.transpose().map_err(invalid_field)?;
        let (position, field) = match (by_name, by_node) {
            (Some(one), Some(other)) if one != other => {
                let why = "`shard` and `primary` name different shards; one of them is enough";
                return Err(invalid("/intent/primary", why));
            }
            (Some(position), _) => (position, "/intent/shard"),
            (None, Some(position)) => (position, "/intent/primary"),
            (None, None) => {
                let why = "name the shard by `shard` (its id or index) or by `primary` (one of its nodes)";
                return Err(invalid("/intent", why));
            }
        };
        if shards.len() <= LEAST_SHARDS {
            let why = format!(
                "{} shards would be left, and they cannot elect a primary: Redis Cluster needs a majority of at least {LEAST_SHARDS}",
                shards.len().saturating_sub(1)
            );
            return Err(invalid(field, why));
        }
        Ok(&shards[position])
    }
}
