//! Decides which shards are kept or added, their slots, and which members stay. Missing members are
//! chosen later.

use std::collections::{BTreeMap, BTreeSet};

use super::nodes::{Level, Nodes};
use super::slot_shares::{Taker, distribute, with_new_shards};
use crate::model::text::count;
use crate::model::{
    Address, FieldError, Layout, Refusal, ReplicationSpec, SentinelSpec, Shard, ShardId,
    ShardOverride, SlotSet, Spec, TopologyId,
};

/// How many shards a spec asks for, and how large they are to be.
pub(super) struct Shape<'a> {
    pub shards: usize,
    /// The members of a shard without an override, its primary included.
    pub members: usize,
    /// The members of all shards together.
    needed: usize,
    overrides: &'a [ShardOverride],
}

impl<'a> Shape<'a> {
    pub(super) fn of(spec: &'a Spec) -> Self {
        let members = |replicas: u16| usize::from(replicas) + 1;
        match spec {
            Spec::Cluster(spec) => Self {
                shards: spec.shards.into(),
                members: members(spec.replicas_per_shard),
                needed: spec.needed(),
                overrides: &spec.overrides.shards,
            },
            Spec::Replication(ReplicationSpec { replicas, .. })
            | Spec::Sentinel(SentinelSpec { replicas, .. }) => {
                let members = members(*replicas);
                Self { shards: 1, members, needed: members, overrides: &[] }
            }
        }
    }

    /// For messages: `3 shards with 1 replica each`.
    pub(super) fn text(&self) -> String {
        let (shards, replicas) = (count(self.shards, "shard"), count(self.members - 1, "replica"));
        let deviates = |o: &ShardOverride| usize::from(o.replicas) + 1 != self.members;
        let but = if self.overrides.iter().any(deviates) { " (but for the overrides)" } else { "" };
        format!("{shards} with {replicas} each{but}")
    }

    fn members_of(&self, shard: ShardId) -> usize {
        let replicas = self.overrides.iter().find(|o| o.shard == shard).map(|o| o.replicas);
        replicas.map_or(self.members, |replicas| usize::from(replicas) + 1)
    }

    pub(super) fn refuse_too_few(&self, nodes: usize) -> Result<(), Refusal> {
        let refuse =
            |field: &str, why: String| Err(Refusal::Invalid(vec![FieldError::new(field, why)]));
        if self.shards == 0 {
            return refuse("/spec/shards", "a topology has at least one shard".into());
        }
        if nodes < self.needed {
            let (what, needed) = (self.text(), self.needed);
            let missing = needed - nodes;
            let why = format!(
                "{what} need {needed} nodes, {nodes} are given; add {missing} or ask for fewer"
            );
            return refuse("/spec/nodes", why);
        }
        Ok(())
    }

    /// Refuses overrides for shards that do not exist.
    pub(super) fn refuse_unknown(&self, drafts: &[ShardDraft]) -> Result<(), Refusal> {
        let unknown = |(i, deviating): (usize, &ShardOverride)| {
            let known = drafts.iter().any(|draft| draft.id == deviating.shard);
            let pointer = format!("/spec/overrides/shards/{i}/shard");
            let detail = format!("there is no shard {}; take this override out", deviating.shard);
            (!known).then(|| FieldError::new(pointer, detail))
        };
        let errors: Vec<_> = self.overrides.iter().enumerate().filter_map(unknown).collect();
        if errors.is_empty() { Ok(()) } else { Err(Refusal::Invalid(errors)) }
    }
}

/// A shard that still lacks members.
pub(super) struct ShardDraft {
    pub id: ShardId,
    pub index: u16,
    pub slots: SlotSet,
    /// How many members it is to have.
    pub size: usize,
    /// The members of the previous layout that stay, in their order there.
    pub staying: Vec<usize>,
    /// Whether the previous first member stays, and so remains primary.
    pub keeps_primary: bool,
    /// All members of the previous layout.
    pub previous: Vec<Address>,
}

/// Kept shards stay in order, followed by new ones. If there are too many, those that lost all
/// their members are dropped first, then the last ones.
pub(super) fn drafts(
    topology: TopologyId,
    shape: &Shape,
    nodes: &Nodes,
    previous: Option<&Layout>,
) -> Vec<ShardDraft> {
    let mut drafts = kept(shape, nodes, previous);
    let mut freed = SlotSet::empty();
    while drafts.len() > shape.shards {
        let emptied = drafts.iter().rposition(|draft| draft.staying.is_empty());
        let removed = drafts.remove(emptied.unwrap_or(drafts.len() - 1));
        freed = freed.union(&removed.slots);
    }
    let slots = shares(&drafts, &freed, shape.shards);

    let mut used: BTreeSet<ShardId> = drafts.iter().map(|draft| draft.id).collect();
    let ids = (0..).map(|ordinal| ShardId::derive(topology, ordinal));
    let new_ids = ids.filter(|id| used.insert(*id)).take(shape.shards - drafts.len());
    let first_index = drafts.iter().map(|draft| draft.index.saturating_add(1)).max().unwrap_or(0);
    let new: Vec<ShardDraft> = (first_index..=u16::MAX)
        .zip(new_ids)
        .map(|(index, id)| ShardDraft {
            id,
            index,
            slots: SlotSet::empty(),
            size: shape.members_of(id),
            staying: vec![],
            keeps_primary: false,
            previous: vec![],
        })
        .collect();
    drafts.extend(new);
    for (draft, slots) in drafts.iter_mut().zip(slots) {
        draft.slots = slots;
        keep_apart(&mut draft.staying, draft.size, &nodes.levels);
    }
    drafts
}

/// The shards of the previous layout, with the members that are still among the nodes.
fn kept(shape: &Shape, nodes: &Nodes, previous: Option<&Layout>) -> Vec<ShardDraft> {
    let positions: BTreeMap<&Address, usize> =
        nodes.specs.iter().enumerate().map(|(i, node)| (&node.address, i)).collect();
    let shards = previous.map(Layout::shards).unwrap_or_default();
    let draft = |(shard, slots): (&Shard, SlotSet)| ShardDraft {
        id: shard.id,
        index: shard.index,
        slots,
        size: shape.members_of(shard.id),
        staying: shard.members.iter().filter_map(|m| positions.get(m).copied()).collect(),
        keeps_primary: shard.members.first().is_some_and(|m| positions.contains_key(m)),
        previous: shard.members.clone(),
    };
    shards.into_iter().map(draft).collect()
}

/// The slots of each shard, new shards last. Slots move only from removed shards or to new ones.
fn shares(kept: &[ShardDraft], freed: &SlotSet, shards: usize) -> Vec<SlotSet> {
    if kept.is_empty() {
        return SlotSet::shares(shards);
    }
    let held: Vec<SlotSet> = kept.iter().map(|draft| draft.slots.clone()).collect();
    let takers: Vec<Taker> =
        held.iter().map(|slots| Taker { slots: slots.clone(), room: None }).collect();
    // Takers without a limit always have room.
    let held = distribute(freed, &takers, |_| 0).unwrap_or(held);
    with_new_shards(&held, shards - kept.len())
}

/// Trims `staying` to `size`. Keeps the first member, and those that share the fewest failure
/// domains with it and with each other.
fn keep_apart(staying: &mut Vec<usize>, size: usize, levels: &[Level]) {
    if staying.len() <= size {
        return;
    }
    let mut kept = vec![staying[0]];
    while kept.len() < size {
        let shared = |node: usize| -> Vec<(bool, usize)> {
            let same =
                |level: &Level, other: usize| level.domain_of[node] == level.domain_of[other];
            let on = |level: &Level| {
                let replicas = kept[1..].iter().filter(|other| same(level, **other));
                (same(level, kept[0]), replicas.count())
            };
            levels.iter().map(on).collect()
        };
        let rest = staying.iter().copied().filter(|node| !kept.contains(node));
        let Some(next) = rest.min_by_key(|&node| shared(node)) else { break };
        kept.push(next);
    }
    staying.retain(|node| kept.contains(node));
}
