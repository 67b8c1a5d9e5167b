//! Leavers: nodes that a plan has yet to remove. They are no longer wanted but still active: one
//! may be the primary, or hold the only copy of its data.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::cluster;
use super::cluster::swapped_addresses::layout_after_swap;
use super::cluster::view::Peer;
use super::marks::{IdentityMark, Mark, MarkKind};
use super::observation::Observation;
use super::replicas::divergence::BYTES_PER_KEY;
use super::report::Report;
use super::role::Role;
use super::shard_state::ShardState;
use super::single_shard::deposition;
use crate::model::NodeSpec;
use crate::model::id::ShardId;
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::model::terms::{Leaver, PrimaryChange, Terms};
use crate::model::topology::{Layout, Shard, Topology};

/// The layout that is in effect. It includes the leavers that have not left yet, since one may still be its shard's
/// primary, and follows cluster members that have swapped addresses.
#[must_use]
pub fn standing_layout<'a>(
    layout: &'a Layout,
    leavers: &BTreeMap<Address, Leaver>,
    primary_changes: &BTreeMap<ShardId, PrimaryChange>,
    seen: &Observation,
) -> Cow<'a, Layout> {
    let stays = |(node, leaver): &(&Address, &Leaver)| {
        // A dead leaver still counts if it was the primary, since its shard depends on it.
        let led = || {
            primary_changes.values().any(|change| change.from == **node)
                || layout.members().into_iter().any(|member| seen.follows(member, node))
                || !slots_left(&leaver.identity, seen).is_empty()
        };
        // Once the primary of a shard that is being removed is gone, the only copy may be on a member that is dead, or
        // that runs without its `nodes.conf`.
        let may_be_needed = || {
            let has_died_with_slots = |other: &Leaver| {
                other.shard == leaver.shard && is_gone_with_slots(&other.identity, seen)
            };
            leaver.removed_shard.is_some() && leavers.values().any(has_died_with_slots)
        };
        let Some(report) = seen.report(node) else { return led() || may_be_needed() };
        if report.cluster_enabled {
            return report.identity() == leaver.identity
                || (is_alone(node, seen) && may_be_needed());
        }
        let begun = seen.marks_on(node).any(|m| m.what.identity() == Some(&leaver.identity));
        !(report.is_blank() || begun && report.role == Role::Primary)
    };
    let stay: Vec<_> = leavers.iter().filter(stays).collect();
    if stay.is_empty() {
        return layout_after_swap(layout, seen).map_or(Cow::Borrowed(layout), Cow::Owned);
    }
    Cow::Owned(with_all_leavers(layout, stay, seen))
}

/// Whether a non-cluster node has detached and flushed its data as Reeve told it to. Clients that
/// still have its address may have written since, but no more keys than the growth of its offset
/// explains. Without a backlog the offset does not grow; being detached is then enough, since both
/// commands are sent together.
#[must_use]
pub fn has_left(report: &Report, identity: &ClusterNodeId) -> bool {
    let link = &report.replication;
    let written = link.before.as_ref().map(|before| link.offset.saturating_sub(before.offset));
    report.serves()
        && report.identity() == *identity
        && link.replicas.is_empty()
        && !report.functions
        && written.is_some_and(|bytes| {
            report.statistics.lacks_backlog || report.keys <= bytes / BYTES_PER_KEY
        })
}

/// A layout with these leavers in their shards.
#[must_use]
pub fn with_all_leavers<'a>(
    layout: &Layout,
    leavers: impl IntoIterator<Item = (&'a Address, &'a Leaver)> + Clone,
    seen: &Observation,
) -> Layout {
    let members = leavers.clone().into_iter().map(|(node, leaver)| (node.clone(), leaver.shard));
    with_leaving_shards(layout.clone(), leavers, seen).with(members)
}

/// The topology with its standing layout. The leavers get their zones and hosts from `earlier`, the nodes of earlier
/// versions with the newest first.
#[must_use]
pub fn with_former_places(wanted: &Topology, standing: Layout, earlier: &[&NodeSpec]) -> Topology {
    let places = wanted.places();
    let unlisted = standing.members().into_iter().filter(|node| !places.contains_key(node));
    let leavers = unlisted.filter_map(|node| earlier.iter().find(|known| known.address == *node));
    let nodes = wanted.spec.nodes().iter().chain(leavers.copied()).cloned().collect();
    let replicas = wanted.spec.single_shard_replicas().unwrap_or(0);
    let spec = wanted.spec.clone().with_nodes(nodes, replicas);
    Topology { spec, layout: standing, ..wanted.clone() }
}

/// The topology that a plan works on, without the members in `terms.apart`. A plan that only
/// changes primaries may concern a shard that is being removed.
#[must_use]
pub fn target_of(wanted: &Topology, terms: &Terms, seen: &Observation) -> Topology {
    let mut target = wanted.without(&terms.apart);
    if terms.kind.only_changes_primaries() {
        target.layout = with_leaving_shards(target.layout, &terms.leavers, seen);
    }
    target
}

/// A layout with the shards of a cluster that are being removed, for as long as they own slots.
fn with_leaving_shards<'a>(
    mut layout: Layout,
    leavers: impl IntoIterator<Item = (&'a Address, &'a Leaver)>,
    seen: &Observation,
) -> Layout {
    let Layout::Cluster { shards } = &mut layout else { return layout };
    let mut leaving: BTreeMap<ShardId, (Shard, SlotSet)> = BTreeMap::new();
    for (node, leaver) in leavers {
        if !shards.iter().any(|(s, _)| s.id == leaver.shard || s.members.contains(node)) {
            let (id, index) = (leaver.shard, leaver.removed_shard.unwrap_or(0));
            let empty = || (Shard { id, index, members: vec![] }, SlotSet::empty());
            let (shard, slots) = leaving.entry(id).or_insert_with(empty);
            shard.members.push(node.clone());
            *slots = slots.union(&slots_left(&leaver.identity, seen));
        }
    }
    for (shard, slots) in leaving.into_values().filter(|(_, slots)| !slots.is_empty()) {
        shards.restore(shard, slots);
    }
    layout
}

/// The slots that a leaver still owns. If it is silent, gossip may still show slots that it has
/// given away. The claims of a node that knows no other do not count, since the cluster has not accepted them.
fn slots_left(id: &ClusterNodeId, seen: &Observation) -> SlotSet {
    let slots = cluster::slots_of(id, seen);
    match seen.by_cluster_id(id) {
        Some(_) => slots,
        None => slots.difference(&cluster::served_by(seen, |node| !is_alone(node, seen))),
    }
}

/// Whether no node answers under this id, and none has taken over all of its slots.
fn is_gone_with_slots(id: &ClusterNodeId, seen: &Observation) -> bool {
    seen.by_cluster_id(id).is_none() && !slots_left(id, seen).is_empty()
}

/// Whether a cluster node answers and knows no other. Members that have only swapped addresses still know their peers.
fn is_alone(node: &Address, seen: &Observation) -> bool {
    seen.view(node).is_some_and(|view| view.peers.len() <= 1)
}

/// Whether a primary has restarted without its `nodes.conf`, and the slots of its former id have no new owner.
#[must_use]
pub fn has_left_slots_behind(node: &Address, former: &ClusterNodeId, seen: &Observation) -> bool {
    is_alone(node, seen) && is_gone_with_slots(former, seen)
}

/// The leavers that are members of the layout as it stands ([`standing_layout`]).
#[must_use]
pub fn still_here(
    leavers: &BTreeMap<Address, Leaver>,
    standing: &Layout,
) -> BTreeMap<Address, Leaver> {
    let (mut here, members) = (leavers.clone(), standing.members());
    // After an interrupted dissolve, the layout has no shard to hold them.
    here.retain(|node, _| members.contains(node) || *standing == Layout::Gone);
    here
}

/// Whether this is the `Deposed` mark of a leaver that is unreachable or still accepts writes. The
/// mark is needed although the node is not in the wanted layout.
#[must_use]
pub fn is_of_deposed_leaver(
    mark: &Mark,
    leavers: &BTreeMap<Address, Leaver>,
    seen: &Observation,
) -> bool {
    let is_rival = |report: &Report| {
        report.serves() && !report.is_blank() && deposition(&mark.node, seen).is_some()
    };
    mark.what.deposed().is_some()
        && leavers.contains_key(&mark.node)
        && seen.report(&mark.node).is_none_or(is_rival)
}

/// Marks for leavers whose identity has ended without Reeve's doing. If somebody has had the cluster forget a dead one,
/// the mark lets Reeve notice that it comes back. If one has restarted without its `nodes.conf`, it has the members
/// forget the old id, which they never flag as failed.
#[must_use]
pub fn ended_identities(leavers: &BTreeMap<Address, Leaver>, seen: &Observation) -> Vec<Mark> {
    let is_forgotten = |(node, leaver): &(&Address, &Leaver)| {
        let last_id = seen.sighting(node).silence().and_then(|silence| silence.identity.as_ref());
        last_id == Some(&leaver.identity)
            && seen.views().any(|view| !view.my_slots().is_empty())
            && seen.views().all(|view| !view.knows(&leaver.identity))
            && seen.marks_on(node).all(|mark| mark.what.identity().is_none())
    };
    let has_new_id = |(node, leaver): &(&Address, &Leaver)| {
        // No plan forgets the slots of a removed shard while its primary is back (`refuse_stranded_leaver`).
        let is_unlinked = |peer: &Peer| {
            peer.address.is_none() && (peer.slots.is_empty() || leaver.removed_shard.is_some())
        };
        is_alone(node, seen)
            && seen.by_cluster_id(&leaver.identity).is_none()
            && seen.views().filter_map(|view| view.peers.get(&leaver.identity)).any(is_unlinked)
            && seen.marks.iter().all(|mark| mark.what.identity() != Some(&leaver.identity))
    };
    let mark = |(node, leaver): (&Address, &Leaver)| {
        let what = MarkKind::Identity(IdentityMark { id: leaver.identity.clone() });
        Mark { node: node.clone(), what }
    };
    leavers.iter().filter(|leaver| is_forgotten(leaver) || has_new_id(leaver)).map(mark).collect()
}

/// A leaver that is the primary of one of these shards.
#[must_use]
pub fn leading_leaver(
    leavers: &BTreeMap<Address, Leaver>,
    shards: &[ShardState],
) -> Option<Address> {
    let mut primaries = shards.iter().filter_map(|state| state.primary.settled());
    primaries.find(|node| leavers.contains_key(node)).cloned()
}

/// A leaver in a split brain in which it is unclear whose data to keep.
#[must_use]
pub fn rival_leaver(leavers: &BTreeMap<Address, Leaver>, shards: &[ShardState]) -> Option<Address> {
    let contested = shards.iter().filter(|state| state.primary.settled().is_none());
    let mut rivals = contested.flat_map(|state| &state.rivals).map(|rival| &rival.node);
    rivals.find(|node| leavers.contains_key(node)).cloned()
}

/// The message for a [`rival_leaver`].
#[must_use]
pub fn leaver_takes_writes(node: &Address) -> String {
    format!(
        "{node} was to leave, and takes writes beside another node: decide whose data counts, as the finding split_brain shows it, and ask for a failover with method force that names the node with that data in `to`"
    )
}

/// The message for a [`leading_leaver`].
#[must_use]
pub fn leaver_leads(node: &Address) -> String {
    format!(
        "{node} is the primary, and a plan that was to take it out is unfinished: let that plan finish or retry it, or revert it to keep the node"
    )
}
