//! Assigns nodes to shards: a pure function from a spec to a layout, spread over zones and hosts so
//! that one failure affects as little as possible.
//!
//! Layouts are compared by [`Score`](score::Score). Safety comes first, for each level of
//! `placement.spread` in order: no domain (a zone or a host) holds half of the primaries, no
//! replica is in its primary's domain, no two replicas of a shard share a domain. Then comes
//! balance: of primaries, and of the load after the loss of any one domain.
//!
//! A layout is built in three stages:
//! 1. [`shard_drafts`] decides which shards exist, their slots, and which members stay. A member of
//!    the previous layout stays in its shard, and a shard's first member stays first.
//! 2. [`first_layout`] chooses primaries one by one, each in the cheapest domain, and then
//!    replicas. The costs of primaries are convex, so this is optimal for the first level.
//! 3. [`search`] exchanges nodes until no exchange improves the score or its budget runs out. The
//!    budget depends only on the number of nodes.
//!
//! On the first level, a new layout meets the first two goals whenever any layout can meet both: if
//! the primaries satisfy Hall's condition, a replica in its primary's domain can always be
//! exchanged for one outside it. The other goals are best effort.
//!
//! The order in which the nodes are listed makes no difference.

mod first_layout;
mod messages;
mod nodes;
pub mod preference;
mod score;
mod search;
mod shard_drafts;
pub mod slot_shares;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use self::first_layout::first_layout;
use self::messages::{shortcomings, spare_nodes};
use self::nodes::Nodes;
use self::preference::by_preference;
use self::search::improved;
use self::shard_drafts::{Shape, ShardDraft, drafts};
use super::model::id::{ShardId, TopologyId};
use super::model::node::Address;
use super::model::refusal::{FieldError, Refusal};
use super::model::slot::SlotSet;
use super::model::spec::{NodeSpec, Spec};
use super::model::topology::{Layout, Shard};
use super::model::warning::Warning;

/// The result of placement.
#[derive(Debug, Clone, PartialEq)]
pub struct Placed {
    pub layout: Layout,
    /// Who should start as primary, by shard.
    pub primaries: BTreeMap<ShardId, Address>,
    /// Nodes in no shard, in address order.
    pub spares: Vec<Address>,
    pub warnings: Vec<Warning>,
}

/// Computes a layout for `spec` on `nodes`, which are all or some of the spec's nodes. Keeps as
/// much of `previous` as possible.
pub fn place(
    topology: TopologyId,
    spec: &Spec,
    nodes: &[NodeSpec],
    previous: Option<&Layout>,
) -> Result<Placed, Refusal> {
    let (placement, shape) = (spec.placement(), Shape::of(spec));
    let nodes = Nodes::new(nodes, &placement.spread, shape.shards);
    shape.refuse_too_few(nodes.len())?;
    let drafts = drafts(topology, &shape, &nodes, previous);
    shape.refuse_unknown(&drafts)?;
    let mut shards = improved(&nodes, &shape, &drafts, first_layout(&nodes, &shape, &drafts));
    if placement.primaries.is_some() {
        let new = drafts.iter().zip(&mut shards).filter(|(draft, _)| draft.staying.is_empty());
        new.for_each(|(_, shard)| begin_as_preferred(shard, &nodes, spec));
    }

    let lacking = shortcomings(&nodes, &drafts, &shards, previous.is_none());
    if placement.strict && !lacking.is_empty() {
        let errors = lacking.iter().flat_map(|lack| lack.errors(&nodes, spec.nodes()));
        return Err(Refusal::Placement(errors.collect()));
    }
    let members: BTreeSet<usize> = shards.iter().flatten().copied().collect();
    let spares = (0..nodes.len()).filter(|node| !members.contains(node));
    let spares: Vec<Address> = spares.map(|node| nodes.address(node).clone()).collect();
    let mut warnings: Vec<Warning> = lacking.iter().map(|lack| lack.warning()).collect();
    warnings.extend(spare_nodes(&shape.text(), members.len(), &spares));

    let primary =
        |(draft, shard): (&ShardDraft, &Vec<usize>)| (draft.id, nodes.address(shard[0]).clone());
    let primaries = drafts.iter().zip(&shards).map(primary).collect();
    let rows = drafts.into_iter().zip(shards).map(|(draft, shard)| row(draft, &shard, &nodes));
    let layout = Layout::of(spec, rows.collect())
        .map_err(|why| Refusal::Invalid(vec![FieldError::new("/spec/nodes", why.to_string())]))?;
    Ok(Placed { layout, primaries, spares, warnings })
}

/// Makes the spec's preferred member the primary of a new shard.
fn begin_as_preferred(shard: &mut [usize], nodes: &Nodes, spec: &Spec) {
    let members: Vec<Address> = shard.iter().map(|&n| nodes.address(n).clone()).collect();
    let preferred = by_preference(&members, spec).first().copied();
    if let Some(first) = members.iter().position(|member| Some(member) == preferred) {
        shard.swap(0, first);
    }
}

/// A shard with its members by address: the primary first, the replicas in address order.
fn row(draft: ShardDraft, shard: &[usize], nodes: &Nodes) -> (Shard, SlotSet) {
    let mut members: Vec<Address> = shard.iter().map(|&n| nodes.address(n).clone()).collect();
    members[1..].sort_unstable();
    // If the members are unchanged, keep their previous order, which may come from a request.
    let before: BTreeSet<&Address> = draft.previous.iter().collect();
    if draft.previous.len() == members.len() && members.iter().all(|m| before.contains(m)) {
        members = draft.previous;
    }
    (Shard { id: draft.id, index: draft.index, members }, draft.slots)
}
