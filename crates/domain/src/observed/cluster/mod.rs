//! What cluster nodes report about themselves and each other, and which primary follows from that.
//!
//! A node knows its own role and slots. It knows other nodes only through gossip, which may be
//! stale, so its view of another node counts only if a majority agrees.

pub mod bus_links;
pub mod elections;
pub mod foreign_moves;

pub mod functions;
pub mod gossip;
pub mod misplaced_keys;
pub mod moved_nodes;
pub mod node_table;
pub mod stranded_slots;
pub mod swapped_addresses;
pub mod table_turns;
pub mod view;
pub mod votes;

use std::collections::BTreeSet;

use self::votes::Votes;
use super::cluster::view::{ClusterView, Peer};
use super::nodes::refused_writes::RefusedWrites;
use super::observation::Observation;
use super::primary::{Primary, Why};
use super::report::Report;
use super::role::Role;
use super::sighting::Sighting;
use crate::model::node::{Address, ClusterNodeId, Flavor};
use crate::model::slot::SlotSet;
use crate::model::text::count;
use crate::model::topology::Shard;

/// The primary of a shard: the member that reports that role. If several do (a returning node still
/// claims its old role), the highest config epoch wins, provided that a majority of the reachable
/// nodes shows the same owner. If they serve different slots, epochs decide nothing, and the one with most of the
/// shard's slots wins.
#[must_use]
pub fn leader(shard: &Shard, slots: &SlotSet, seen: &Observation) -> (Primary, Why) {
    let says_primary = |a: &&Address| seen.report(a).is_some_and(|r| r.role == Role::Primary);
    let primaries: Vec<&Address> = shard.members.iter().filter(says_primary).collect();
    let serving = |wanted: &SlotSet| -> Vec<&Address> {
        let serves = |v: &ClusterView| !v.my_slots().intersection(wanted).is_empty();
        let claimants = primaries.iter().copied().filter(|a| seen.view(a).is_some_and(serves));
        claimants.filter(|a| !has_lost_its_place(a, seen)).collect()
    };
    // Prefer members that serve this shard's slots; during a migration, fall back to those that
    // serve any slots.
    let mut claimants = serving(slots);
    if claimants.is_empty() {
        claimants = serving(&SlotSet::all());
    }
    // A member without slots counts if other shards still serve all slots that are to move here. If
    // some were unserved, it might be a node that restarted empty.
    if claimants.is_empty() && slots.difference(&served(seen)).is_empty() {
        let known = |a: &&Address| slots.is_empty() || Votes::of(seen).know_as_primary(a);
        claimants = primaries.iter().copied().filter(known).collect();
    }
    match claimants.as_slice() {
        [] if primaries.is_empty() => (Primary::None, Why::NoClaimant),
        [] => (Primary::None, Why::NothingSpeaksForIt),
        [one] => (Primary::Settled((*one).clone()), Why::OnlyClaimant),
        several => {
            let epoch = |a: &&Address| seen.view(a).map_or(0, |v| v.my_epoch);
            let by_epoch =
                || Some((several.iter().copied().max_by_key(epoch)?, Why::GreatestEpoch));
            let by_slots = with_most_slots(several, slots, seen).map(|node| (node, Why::MostSlots));
            let all = || several.iter().map(|a| (*a).clone()).collect();
            match by_slots.or_else(by_epoch).filter(|(node, _)| majority_shows(node, slots, seen)) {
                Some((node, why)) => (Primary::Settled(node.clone()), why),
                None => (Primary::Contested(all()), Why::SeveralClaimants),
            }
        }
    }
}

/// The claimant that serves more of these slots than any other, if no slot has two claims. The target of a move that
/// froze and was replaced can wake up with the last few slots that it took, and with the highest epoch.
fn with_most_slots<'a>(
    claimants: &[&'a Address],
    slots: &SlotSet,
    seen: &Observation,
) -> Option<&'a Address> {
    let mut claimed = SlotSet::empty();
    let mut counts = Vec::new();
    for node in claimants {
        let own = seen.view(node)?.my_slots();
        if !own.intersection(&claimed).is_empty() {
            return None;
        }
        claimed = claimed.union(&own);
        counts.push((own.intersection(slots).count(), *node));
    }
    counts.sort();
    match counts.as_slice() {
        [.., (second, _), (most, node)] if most > second => Some(node),
        _ => None,
    }
}

/// Whether a primary came back under a new id before its peers had missed it. They drop the address of the old id, which
/// keeps its slots. Most versions then never flag that as failed, so its replicas hold no election.
#[must_use]
pub fn vanished_unnoticed(node: &Address, seen: &Observation) -> bool {
    let Some(view) = seen.view(node) else { return false };
    let is_stuck = |id: &ClusterNodeId| {
        let entries = || seen.views().filter_map(|view| view.peers.get(id));
        let is_heir =
            |view: &ClusterView| view.me().is_some_and(|me| me.primary.as_ref() == Some(id));
        seen.views().any(is_heir)
            && entries().next().is_some()
            && entries()
                .all(|peer| peer.address.is_none() && !peer.failed && !peer.slots.is_empty())
    };
    let mut former = seen.marks_on(node).filter_map(|mark| mark.what.identity());
    former.any(|id| *id != view.my_id && is_stuck(id))
}

/// Whether a node restarted without its `nodes.conf`, while the others still assign slots to its
/// former id, its former primary or its successor. If it loaded a snapshot, it claims the slots of those keys,
/// but no other node accepts the claim.
#[must_use]
pub fn has_lost_its_place(node: &Address, seen: &Observation) -> bool {
    let Some(view) = seen.view(node) else { return false };
    let has_slots = |id: &ClusterNodeId| !slots_of(id, seen).is_empty();
    // A former replica that has joined again may have been elected since.
    let followed_owner = |id: &ClusterNodeId| {
        view.peers.len() <= 1
            && seen.views().filter_map(|v| v.peers.get(id)?.primary.as_ref()).any(has_slots)
    };
    let was_replaced = |id: &ClusterNodeId| {
        let owns_its_slots = |peer: &Peer| !peer.slots.intersection(&view.my_slots()).is_empty();
        let shows_owner = |v: &ClusterView| v.knows(id) && v.peers.values().any(owns_its_slots);
        view.peers.len() <= 1 && seen.views().any(shows_owner)
    };
    let before = seen.marks_on(node).filter_map(|mark| mark.what.identity());
    before
        .filter(|id| **id != view.my_id)
        .any(|id| has_slots(id) || followed_owner(id) || was_replaced(id))
}

/// Whether a member that knows no other node has more keys than its shard's primary in the cluster.
#[must_use]
pub fn is_alone_with_more(node: &Address, primary: &Address, seen: &Observation) -> bool {
    let peers = |node| seen.view(node).map(|view| view.peers.len());
    let keys = |node| seen.report(node).map(|report| report.keys);
    peers(node) == Some(1) && peers(primary) > Some(1) && keys(node) > keys(primary)
}

/// Whether the server at a member's address has keys, and takes writes as a cluster of one node. A member that has merely
/// lost its `nodes.conf` claims the slots of its keys, and serves those only with `cluster-require-full-coverage no`.
#[must_use]
pub fn is_cluster_of_its_own(node: &Address, primary: &Address, seen: &Observation) -> bool {
    let serves_alone = |view: &ClusterView| {
        let slots = view.my_slots();
        view.peers.len() == 1 && (slots == SlotSet::all() || (view.state_ok && !slots.is_empty()))
    };
    seen.view(node).is_some_and(serves_alone)
        && seen.report(node).is_some_and(|report| report.keys > 0)
        && seen.view(primary).is_some_and(|view| view.peers.len() > 1)
}

/// Whether no node serves these slots, while most nodes assign them to this primary.
#[must_use]
pub fn is_still_assigned(node: &Address, slots: &SlotSet, seen: &Observation) -> bool {
    let primary = seen.report(node).filter(|report| report.role == Role::Primary);
    primary.and_then(|report| report.cluster.as_ref()).is_some_and(|view| {
        served(seen).intersection(slots).is_empty()
            && Votes::of(seen).owner(slots) == Some(&view.my_id)
    })
}

/// The slots that primaries themselves report serving.
#[must_use]
pub fn served(seen: &Observation) -> SlotSet {
    served_by(seen, |_| true)
}

/// Like [`served`], for only the nodes that `counts` accepts.
#[must_use]
pub fn served_by(seen: &Observation, counts: impl Fn(&Address) -> bool) -> SlotSet {
    let primaries = seen.reports().filter(|(node, r)| r.role == Role::Primary && counts(node));
    let own = primaries.filter_map(|(_, report)| report.cluster.as_ref()?.me());
    own.flat_map(|me| me.slots.ranges()).copied().collect()
}

/// A node that `node` knows, and that claims some of its slots with a higher epoch. A node that starts without its
/// `nodes.conf` claims all slots of an old snapshot, until gossip corrects it. Half-moved slots do not count.
#[must_use]
pub fn stronger_claimant<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let own = seen.view(node)?;
    let claimed = own.my_slots();
    let is_stronger = |other: &ClusterView| {
        other.my_epoch > own.my_epoch && own.knows(&other.my_id) && {
            let open: SlotSet = own.open.iter().chain(&other.open).map(|open| open.slot).collect();
            !other.my_slots().intersection(&claimed).difference(&open).is_empty()
        }
    };
    let mut primaries = seen.reports().filter(|(_, report)| report.role == Role::Primary);
    primaries.find(|(_, r)| r.cluster.as_ref().is_some_and(is_stronger)).map(|(other, _)| other)
}

/// The slots that a cluster node serves, from its own report or else from gossip.
#[must_use]
pub fn slots_of(id: &ClusterNodeId, seen: &Observation) -> SlotSet {
    let own = seen.by_cluster_id(id).and_then(|a| seen.view(a)).map(ClusterView::my_slots);
    let shown = || {
        let views = seen.views();
        views.filter_map(|v| v.peers.get(id)).map(|p| &p.slots).max_by_key(|s| s.count()).cloned()
    };
    own.or_else(shown).unwrap_or_default()
}

/// Whether every reachable peer that knows this node flags it as failed.
#[must_use]
pub fn has_failed(id: &ClusterNodeId, seen: &Observation) -> bool {
    let views = seen.views().filter(|v| v.my_id != *id);
    let mut known = views.filter_map(|v| v.peers.get(id)).peekable();
    known.peek().is_some() && known.all(|p| p.failed)
}

/// Whether an entry of a node table stands for a dead node. Peers may never flag the former id of a node that came back
/// without its files, or whose address a foreign node has: they only drop its address.
#[must_use]
pub fn is_dead_entry(id: &ClusterNodeId, peer: &Peer, seen: &Observation) -> bool {
    let is_former = || seen.marks.iter().any(|mark| mark.what.identity() == Some(id));
    let is_displaced = || {
        let mut silences = seen.nodes.values().filter_map(Sighting::silence);
        silences.any(|silence| silence.is_foreign() && silence.identity.as_ref() == Some(id))
    };
    peer.failed || (peer.address.is_none() && !peer.linked && (is_former() || is_displaced()))
}

/// Whether any reachable peer knows this node and does not take it for dead.
#[must_use]
pub fn is_heard(id: &ClusterNodeId, seen: &Observation) -> bool {
    let views = seen.views().filter(|v| v.my_id != *id);
    views.filter_map(|v| v.peers.get(id)).any(|peer| !is_dead_entry(id, peer, seen))
}

/// Whether all members of a shard are gone: none answers Reeve, and the cluster has flagged each as
/// failed or forgotten it (`CLUSTER FORGET`).
#[must_use]
pub fn is_lost(shard: &Shard, seen: &Observation) -> bool {
    let answers = |node: &Address| match seen.sighting(node) {
        Sighting::Silent(silence) => silence.is_answer(),
        Sighting::Seen(_) | Sighting::Unknown => true,
    };
    // New nodes know nobody, so a primary with slots has to be among the witnesses.
    let is_forgotten = |id: &ClusterNodeId| {
        seen.views().any(|view| !view.my_slots().is_empty())
            && seen.views().all(|view| !view.peers.contains_key(id))
    };
    let gone = |node: &Address| {
        let id = identity_at(node, seen);
        !answers(node) && id.is_some_and(|id| has_failed(id, seen) || is_forgotten(id))
    };
    !shard.members.is_empty() && shard.members.iter().all(gone)
}

/// The primaries that have forgotten a replica (`CLUSTER FORGET`), if the others are too few to elect it. Such a replica
/// goes on replicating, and looks healthy.
#[must_use]
pub fn unaware_voters<'a>(replica: &Address, seen: &'a Observation) -> Vec<&'a Address> {
    let Some(own) = seen.view(replica) else { return vec![] };
    let Some(primary) = own.me().and_then(|me| me.primary.as_ref()) else { return vec![] };
    let voters = || own.peers.iter().filter(|(_, peer)| !peer.slots.is_empty());
    let others = voters().filter(|(id, _)| *id != primary);
    let answering = others.filter_map(|(id, _)| seen.by_cluster_id(id));
    let (aware, unaware): (Vec<_>, Vec<_>) =
        answering.partition(|node| seen.view(node).is_some_and(|view| view.knows(&own.my_id)));
    if aware.len() * 2 > voters().count() { vec![] } else { unaware }
}

/// A primary that does not know this replica, and may be having all nodes forget it. That undoes any introduction for a
/// minute, also after the replica has been elected, and its slots then belong to nobody.
#[must_use]
pub fn primary_that_forgot<'a>(replica: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let own = seen.view(replica).filter(|own| own.me().is_some_and(|me| me.primary.is_some()))?;
    let is_unaware = |report: &Report| {
        let view = report.cluster.as_ref().filter(|view| own.knows(&view.my_id));
        report.serves()
            && report.capabilities().spreads_forget
            && view.is_some_and(|view| !view.knows(&own.my_id))
    };
    let mut primaries = seen.reports().filter(|(_, report)| report.role == Role::Primary);
    primaries.find(|(_, report)| is_unaware(report)).map(|(node, _)| node)
}

/// Describes the IP or port that a node announces, if it is neither the node's own nor the one
/// Reeve uses, while most other nodes announce their own. If all announce other addresses, that is
/// intended, unless most primaries are not reached there.
#[must_use]
pub fn odd_announcement(node: &Address, seen: &Observation) -> Option<String> {
    let own = seen.report(node).filter(|report| report.cluster_enabled)?.contact.as_ref()?;
    let announced = own.foreign_announcement().filter(|_| !own.forwarded)?;
    let others = seen.reports().filter(|(other, _)| *other != node);
    let others = others.filter_map(|(_, report)| report.contact.as_ref());
    let plain = others.clone().filter(|other| other.foreign_announcement().is_none()).count();
    let is_common_mistake = || is_unreached(node, seen) && are_most_primaries_unreached(seen);
    (plain * 2 > others.count() || is_common_mistake()).then_some(announced)
}

fn are_most_primaries_unreached(seen: &Observation) -> bool {
    let primaries = seen.reports().filter(|(_, report)| report.serves());
    primaries.clone().filter(|(node, _)| is_unreached(node, seen)).count() * 2 > primaries.count()
}

/// What the tables of the other nodes say about this one.
#[must_use]
pub fn entries_about<'a>(node: &Address, seen: &'a Observation) -> Vec<&'a Peer> {
    let Some(id) = seen.view(node).map(|view| &view.my_id) else { return vec![] };
    seen.views().filter(|v| v.my_id != *id).filter_map(|v| v.peers.get(id)).collect()
}

/// Whether most of the other nodes miss this one.
#[must_use]
pub fn is_isolated(node: &Address, seen: &Observation) -> bool {
    let entries = entries_about(node, seen);
    entries.iter().filter(|peer| peer.is_missed()).count() * 2 > entries.len()
}

/// Whether other nodes fail to reach this one at the address that it announces: most have no link to its bus, or it has
/// replicas and none gets through to its data port.
#[must_use]
pub fn is_unreached(node: &Address, seen: &Observation) -> bool {
    let (Some(own), Some(view)) = (seen.report(node), seen.view(node)) else { return false };
    let others = seen.views().filter(|other| other.my_id != view.my_id);
    let entries = others.filter_map(|other| other.peers.get(&view.my_id));
    let is_unlinked = entries.clone().filter(|peer| !peer.linked).count() * 2 > entries.count();
    // A replica with a wrong login says nothing about the address.
    let is_admitted = |replica: &Report| own.refusal_of_replica(replica).is_none();
    let is_tried =
        seen.reports().any(|(_, other)| seen.is_followed(node, other) && is_admitted(other));
    is_unlinked || (is_tried && own.replication.connected_replicas == 0)
}

/// Whether a replica gets too few votes because other primaries have forgotten its dead primary
/// (`CLUSTER FORGET`). A replica cannot forget its own primary.
#[must_use]
pub fn follows_forgotten_primary(replica: &Address, seen: &Observation) -> bool {
    let Some(view) = seen.view(replica) else { return false };
    let id = view.me().and_then(|me| me.primary.as_ref());
    let dead = id.filter(|id| seen.by_cluster_id(id).is_none()).and_then(|id| view.peers.get(id));
    let Some(slots) = dead.map(|peer| &peer.slots) else { return false };
    let voters = seen.views().filter(|v| v.knows(&view.my_id) && !v.my_slots().is_empty());
    let (aware, unaware): (Vec<_>, Vec<_>) =
        voters.partition(|v| v.peers.values().any(|p| !p.slots.intersection(slots).is_empty()));
    let owners = view.peers.values().filter(|peer| !peer.slots.is_empty()).count();
    let is_unserved = !slots.is_empty() && served(seen).intersection(slots).is_empty();
    is_unserved && !unaware.is_empty() && aware.len() * 2 <= owners
}

/// Whether a replica can win no election, because too many voters reach it and still list it as a
/// primary without slots. Valkey 8 and later ignore the new role of a node that was in its primary's shard
/// already, with a higher epoch. Other servers learn a new role with the next ping.
#[must_use]
pub fn is_disowned(replica: &Address, seen: &Observation) -> bool {
    let may_be =
        |r: &&Report| r.role == Role::Replica && r.flavor == Flavor::Valkey && r.version.major >= 8;
    let Some(view) = seen.report(replica).filter(may_be).and_then(|r| r.cluster.as_ref()) else {
        return false;
    };
    let denies = |voter: &&ClusterView| {
        voter.peers.get(&view.my_id).is_some_and(|peer| {
            !peer.is_missed() && peer.role == Role::Primary && peer.slots.is_empty()
        })
    };
    let voters = || seen.views().filter(|v| v.me().is_some_and(|me| !me.slots.is_empty()));
    let owners = || view.peers.values().filter(|peer| !peer.slots.is_empty());
    let missing = || voters().filter(denies).count() + owners().filter(|peer| peer.failed).count();
    // The voters ignore it alike, so a few of them clear a replica quickly in a large cluster.
    voters().take(3).any(|voter| denies(&voter)) && missing() * 2 >= owners().count()
}

/// Why a new node cannot serve a lost shard with the keys that it has loaded; continues a sentence that begins with its
/// address. A server claims the slots of the keys in its snapshot. If it joined with those of another shard, it would win
/// them by its higher epoch, and their owner would delete its keys. Its keys of a half-moved slot would replace newer ones.
#[must_use]
pub fn unfit_backup(node: &Address, slots: &SlotSet, seen: &Observation) -> Option<String> {
    let view = seen.view(node)?;
    let half_moved: SlotSet = seen.views().flat_map(|view| &view.open).map(|o| o.slot).collect();
    let free = slots.difference(&served_by(seen, |other| other != node)).difference(&half_moved);
    let foreign = view.my_slots().difference(&free);
    if let Some((first, last)) = foreign.iter().next().zip(foreign.iter().last()) {
        let slots = count(foreign.count() as u64, "slot");
        return Some(format!(
            "has keys in {slots} between {first} and {last} that another shard serves, wholly or in part: start it without its nodes.conf, from a backup of the lost shard that has no keys of such slots. To make one, keep a copy, start the node with `cluster-require-full-coverage no`, delete those keys (CLUSTER GETKEYSINSLOT) and send SAVE. Some of them may be only in your copy: write those back afterwards"
        ));
    }
    // Only a node that is alone and has no epoch can be given one above that of the lost primary.
    (view.my_epoch > 0 || view.peers.len() > 1 || view.my_slots().is_empty()).then(|| {
        "holds keys, and has been in a cluster: to restore the shard from them, save them, delete its nodes.conf and restart it".to_owned()
    })
}

/// The address of a cluster node, from its own report or else from gossip.
#[must_use]
pub fn address_of<'a>(id: &ClusterNodeId, seen: &'a Observation) -> Option<&'a Address> {
    let told = || {
        let views = seen.views();
        views.filter_map(|v| v.peers.get(id)).find_map(|p| p.address.as_ref())
    };
    seen.by_cluster_id(id).or_else(told)
}

/// The id of the cluster node at an address, from its latest report or else from gossip.
#[must_use]
pub fn identity_at<'a>(node: &Address, seen: &'a Observation) -> Option<&'a ClusterNodeId> {
    match seen.sighting(node) {
        Sighting::Seen(report) if report.cluster.is_some() => {
            return report.cluster.as_ref().map(|view| &view.my_id);
        }
        Sighting::Silent(silence) if silence.identity.is_some() => {
            return silence.identity.as_ref();
        }
        Sighting::Seen(_) | Sighting::Silent(_) | Sighting::Unknown => {}
    }
    let mut told = seen.gossip().filter(|(_, p)| p.address.as_ref() == Some(node));
    told.next().map(|(id, _)| id)
}

/// Like [`identity_at`], but for a node that came back without its files and has stopped again, the former id that the
/// cluster still lists.
#[must_use]
pub fn listed_identity<'a>(node: &'a Address, seen: &'a Observation) -> Option<&'a ClusterNodeId> {
    let is_listed = |id: &&ClusterNodeId| seen.views().any(|view| view.peers.contains_key(*id));
    let last = identity_at(node, seen);
    let mut former = seen.marks_on(node).filter_map(|mark| mark.what.identity());
    last.filter(is_listed).or_else(|| former.find(is_listed)).or(last)
}

/// The slots that a shard without a primary lacks: those that it is to serve, and those that its members still own.
#[must_use]
pub fn wanted_or_owned(shard: &Shard, wanted: &SlotSet, seen: &Observation) -> SlotSet {
    let ids = shard.members.iter().filter_map(|node| listed_identity(node, seen));
    ids.fold(wanted.clone(), |all, id| all.union(&slots_of(id, seen)))
}

/// Whether a node is already in `member`'s cluster, as a primary without slots or keys.
#[must_use]
pub fn is_idle(node: &Address, member: &Address, seen: &Observation) -> bool {
    let (Some(report), Some(theirs)) = (seen.report(node), seen.view(member)) else { return false };
    let unused = report
        .cluster
        .as_ref()
        .is_some_and(|view| view.my_slots().is_empty() && view.peers.contains_key(&theirs.my_id));
    report.role == Role::Primary && report.keys == 0 && unused
}

/// Whether replicas, and primaries without slots, may join another shard by themselves.
pub const REPLICA_MIGRATION: &str = "cluster-allow-replica-migration";

/// The replicas that the cluster migrated to a shard that had none left, from a shard that can
/// spare them. If they were moved back, they would migrate again. `shards` pairs each shard with
/// its primary.
#[must_use]
pub fn lent<'a>(shards: &[(&'a Shard, &'a Address)], seen: &Observation) -> BTreeSet<&'a Address> {
    let followers =
        |primary: &Address| seen.nodes.keys().filter(|a| seen.follows(a, primary)).count();
    let mut lent = BTreeSet::new();
    for (shard, primary) in shards {
        let may_go = |node: &&Address| {
            let setting = |report: &Report| report.settings.get(REPLICA_MIGRATION).cloned();
            seen.report(node).is_some_and(|report| setting(report).is_none_or(|may| may != "no"))
        };
        let helps = |node: &&Address| {
            let mut others = shards.iter().filter(|(other, _)| other.id != shard.id);
            let helped = others.find(|(_, leads)| seen.follows(node, leads));
            let lost_its_own = |(other, leads): &(&Shard, &Address)| {
                let mut own = other.members.iter().filter(|member| member != leads);
                followers(leads) == 1
                    && own.all(|member| seen.report(member).is_none())
                    && has_dead_member(leads, seen)
            };
            helped.is_some_and(lost_its_own) && followers(primary) > 0
        };
        let away = shard.members.iter().filter(|m| m != primary && !seen.follows(m, primary));
        lent.extend(away.filter(may_go).filter(helps));
    }
    lent
}

/// Whether the cluster lists a failed replica of this primary, or any failed primary that was
/// replaced. The node tables do not show which shard the latter belonged to.
fn has_dead_member(primary: &Address, seen: &Observation) -> bool {
    let Some(id) = seen.view(primary).map(|view| &view.my_id) else { return false };
    seen.gossip().filter(|(_, peer)| peer.failed).any(|(_, peer)| {
        let was_replaced = peer.primary.is_none() && peer.slots.is_empty();
        peer.primary.as_ref() == Some(id) || was_replaced
    })
}

/// The half-moved slots of a primary, if its successor would not know of them, as before Valkey 8.
/// Clients would then not find the keys that have moved. A primary that refuses writes is exempt:
/// it cannot finish the move, and needs the failover.
#[must_use]
pub fn slots_forgotten_in_failover(primary: &Address, seen: &Observation) -> Vec<u16> {
    let forgets = |report: &&Report| {
        !report.capabilities().tracks_open_slots
            && report.serves()
            && RefusedWrites::by(report).is_none()
    };
    let is_given = |slot: &u16| {
        seen.views().flat_map(|view| &view.open).any(|open| open.giving && open.slot == *slot)
    };
    let view = seen.report(primary).filter(forgets).and_then(|report| report.cluster.as_ref());
    view.iter().flat_map(|view| &view.open).map(|open| open.slot).filter(is_given).collect()
}

/// See [`Votes::show`].
#[must_use]
pub fn majority_shows(owner: &Address, slots: &SlotSet, seen: &Observation) -> bool {
    Votes::of(seen).show(owner, slots)
}
