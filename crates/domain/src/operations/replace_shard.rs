//! Replace a shard that has lost all its nodes. New nodes serve its slots, empty or from a backup.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::rows;
use super::members::{FieldNames, change_members, chosen, with_node, without_node};
use super::operation::{
    Amendment, Context, Newcomer, NodeChoice, Operation, StartsFrom, cluster_shards, invalid,
    invalid_field, refuse, shard_named, unfit,
};
use crate::model::{
    Address, FieldError, Layout, Leaver, NodeKind, Refusal, Shard, ShardId, SlotSet, Terms,
    Topology, Warning,
};
use crate::observed::leavers::with_all_leavers;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, ShardState, cluster};

const SHARD: &str = "/intent/shard";
const WITH: &str = "/intent/with";

/// Put new nodes in the place of all members of a shard that are gone for good. Its slots are served again,
/// without the keys that they had. Refused while any of the members answers Reeve or another node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplaceShardIntent {
    /// Its id, or its index.
    pub shard: String,
    /// The new members. The first one is to be the primary, and may have been started from a backup of the shard.
    #[schema(min_items = 1)]
    pub with: Vec<NodeChoice>,
}

impl Operation for ReplaceShardIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        cluster_shards(now, "replace_shard")?;
        match self.with.is_empty() {
            true => Err(invalid(WITH, "name at least one new node")),
            false => Ok(()),
        }
    }

    fn newcomers(&self, _now: &Topology) -> Vec<Newcomer> {
        let newcomer =
            |(i, node): (usize, &NodeChoice)| node.newcomer(NodeKind::Data, format!("{WITH}/{i}"));
        self.with.iter().enumerate().map(newcomer).collect()
    }

    /// An unfinished removal cannot go on while the cluster lacks a shard, so this plan finishes it.
    fn counts_leavers(&self, _now: &Topology) -> bool {
        true
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        dead_nodes(&now.spec, &now.layout, seen)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        self.refuse_impossible(context.now)?;
        let Some((shard, layout)) = self.with_leaving_shard(context) else {
            return self.replace(context);
        };
        let is_silent = |node: &Address| context.seen.sighting(node).is_mute();
        if shard.members.iter().all(is_silent) && !cluster::is_lost(&shard, context.seen) {
            // The usual way out, CLUSTER FORGET, would end the removal without the keys.
            let why = "the cluster has not declared all nodes of this shard dead: try again after `cluster-node-timeout`, once a majority of its primaries runs";
            return Err(unfit(SHARD, why));
        }
        let standing = Topology { layout, ..context.now.clone() };
        let of_others = |leavers: &BTreeMap<Address, Leaver>| {
            leavers.clone().into_iter().filter(|(_, leaver)| leaver.shard != shard.id).collect()
        };
        let mut amendment = self.replace(&Context {
            leavers: of_others(&context.leavers),
            all_leavers: of_others(&context.all_leavers),
            ..Context::new(&standing, context.seen)
        })?;
        let why = "this shard was being removed, and now stays with the slots that had not moved: remove it again afterwards";
        amendment.warnings.push(Warning::new("shard_stays", why.to_owned()));
        Ok(amendment)
    }
}

impl ReplaceShardIntent {
    /// The named shard and a layout that has it again, if it was lost while it was being removed.
    fn with_leaving_shard(&self, context: &Context) -> Option<(Shard, Layout)> {
        // A node that was started from a backup claims the slots of its keys, but serves nobody yet.
        let (now, mut seen) = (context.now, context.seen.clone());
        seen.nodes.retain(|node, _| self.with.iter().all(|new| new.address() != node));
        let standing = with_all_leavers(&now.layout, &context.all_leavers, &seen);
        let (shard, owned) =
            rows(&standing).swap_remove(shard_named(&self.shard, SHARD, &standing).ok()?);
        let Layout::Cluster { mut shards } = now.layout.clone() else { return None };
        if shards.iter().any(|(wanted, _)| wanted.id == shard.id) {
            return None;
        }
        // Slots that are half-way go on to their target, unless the shard would be left without any.
        let half_moved: SlotSet =
            seen.views().flat_map(|view| &view.open).map(|o| o.slot).collect();
        let unmoved = Some(owned.difference(&half_moved)).filter(|slots| !slots.is_empty());
        shards.restore(shard.clone(), unmoved.unwrap_or(owned));
        Some((shard, Layout::Cluster { shards }))
    }

    fn replace(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let position = shard_named(&self.shard, SHARD, &now.layout).map_err(invalid_field)?;
        let mut rows = rows(&now.layout);
        let (shard, _) = &mut rows[position];
        refuse_unless_lost(shard, context)?;
        let lost = shard.id;
        let field = |node: &Address| {
            let i = self.with.iter().position(|choice| choice.address() == node);
            i.map_or(WITH.to_owned(), |i| format!("{WITH}/{i}"))
        };
        let (mut new, mut errors) = (Vec::new(), Vec::<FieldError>::new());
        for choice in &self.with {
            match chosen(choice, &field(choice.address()), now) {
                Ok(node) => new.push(node),
                Err(error) => errors.push(error),
            }
        }
        refuse(errors, Refusal::Invalid)?;
        let spec = shard.members.iter().fold(now.spec.clone(), without_node);
        let spec = new.iter().fold(spec, with_node);
        shard.members = new.into_iter().map(|node| node.address).collect();
        let fields = FieldNames { newcomer: &field, rest: SHARD };
        let mut amendment = change_members(context, spec, rows, &fields)?;
        take_over_removals(&mut amendment, context);
        take_over_replacements(&mut amendment.terms, context);
        amendment.warnings.extend(other_lost_shards(lost, context));
        Ok(amendment)
    }
}

fn refuse_unless_lost(shard: &Shard, context: &Context) -> Result<(), Refusal> {
    let (seen, index) = (context.seen, shard.index);
    let leavers = context.leavers.iter().filter(|(_, leaver)| leaver.shard == shard.id);
    let members = shard.members.iter().chain(leavers.map(|(node, _)| node)).cloned().collect();
    let whole = Shard { members, ..shard.clone() };
    if cluster::is_lost(&whole, seen) {
        return Ok(());
    }
    let why = match whole.members.iter().all(|node| seen.sighting(node).is_mute()) {
        true => format!(
            "no node of shard {index} answers, but the cluster has not declared them all dead: try again after `cluster-node-timeout`. Without a majority of its primaries it never does. If the nodes are gone for good, and not just cut off, send CLUSTER FORGET with each of their ids to every node that runs, within a minute, and ask again. If the whole cluster is gone, name new nodes for all shards in one spec (PUT)"
        ),
        false => format!(
            "some node of shard {index} answers, so its keys may not be lost: have a replica take over (failover), and replace nodes one by one (replace_node). If the nodes that answer have come back empty, stop them first"
        ),
    };
    Err(unfit(SHARD, why))
}

/// Adds the leavers of unfinished plans that the cluster still lists.
fn take_over_removals(amendment: &mut Amendment, context: &Context) {
    let (Amendment { layout, terms, .. }, seen) = (amendment, context.seen);
    for (node, leaver) in &context.all_leavers {
        let is_listed = seen.views().any(|view| view.peers.contains_key(&leaver.identity));
        if !is_listed || layout.members().contains(node) {
            continue;
        }
        // The node that was to take its place may have died since.
        let shard = context.shards.iter().find(|state| state.shard.id == leaver.shard);
        let is_last_replica = |state: &&ShardState| {
            seen.report(node).is_some() && state.shard.members.len() - state.silent.len() <= 1
        };
        let unreplicated_shard = shard.filter(is_last_replica).map(|state| state.shard.index);
        terms.leavers.insert(node.clone(), Leaver { unreplicated_shard, ..leaver.clone() });
    }
}

/// Brings in the new nodes of other lost shards, whose own plans could not go on without this shard.
fn take_over_replacements(terms: &mut Terms, context: &Context) {
    let seen = context.seen;
    let is_alone = |node: &Address| seen.view(node).is_some_and(|view| view.peers.len() <= 1);
    for ShardState { shard, .. } in &context.shards {
        let former = terms.leavers.iter().filter(|(_, leaver)| leaver.shard == shard.id);
        let former =
            Shard { members: former.map(|(node, _)| node.clone()).collect(), ..shard.clone() };
        if shard.members.iter().all(is_alone) && cluster::is_lost(&former, seen) {
            terms.primaries.extend(shard.members.first().map(|first| (shard.id, first.clone())));
            terms.joining.extend(shard.members.iter().cloned());
        }
    }
}

fn other_lost_shards(lost: ShardId, context: &Context) -> Vec<Warning> {
    let others = context.shards.iter().filter(|state| state.shard.id != lost);
    let is_down = |shard: &&Shard| shard.members.iter().all(|m| context.seen.sighting(m).is_mute());
    let warning = |shard: &Shard| {
        let message = format!(
            "no node of shard {} answers either, and this plan cannot end without it: bring that shard back, or replace it next with a plan that supersedes this one",
            shard.index
        );
        Warning::new("another_shard_is_down", message)
    };
    others.map(|state| &state.shard).filter(is_down).map(warning).collect()
}
