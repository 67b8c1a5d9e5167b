//! Resets nodes: those that may be emptied before a deployment forms, and leavers. The other
//! members have to forget the old node ids, or gossip would spread them again.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Address, ClusterNodeId, Layout, Leaver, ResetTerm};
use crate::observed::cluster::node_table::NodeTable;
use crate::observed::leavers::has_left_slots_behind;
use crate::observed::ledger::key_counts::are_equal;
use crate::observed::{Peer, Role, cluster};
use crate::planner::situation::{PlannedShard, Situation, Steps, stop_at};
use crate::steps::Step;
use crate::steps::action::Blocker;
use crate::steps::await_sync::AwaitSync;
use crate::steps::forget::Forget;
use crate::steps::leave::Leave;
use crate::steps::reset_node::ResetNode;

/// Resets replicas first: one promoted after its primary's reset would bring the keys back. An
/// unreachable node may be a replica, so the other resets wait for it too.
pub fn reset_replicas(q: &Situation) -> Steps {
    let mut steps = reset(q)?;
    steps.retain(|step| {
        let nodes = step.action().nodes();
        nodes.iter().any(|n| q.seen.report(n).is_none_or(|r| r.role == Role::Replica))
    });
    Ok(steps)
}

/// Resets the nodes that the terms allow to be emptied.
pub fn reset(q: &Situation) -> Steps {
    let participants = q.participants();
    let due = q.terms.resets.iter().filter(|(node, _)| participants.contains(node));
    let due = due.filter(|(node, term)| !is_in_place(q, node, term));
    let step = |(node, term): (&Address, &ResetTerm)| {
        Step::ResetNode(ResetNode { node: node.clone(), term: term.clone() })
    };
    Ok(due.map(step).collect())
}

/// Whether a non-cluster node was already emptied and given its role. Unlike a cluster node, it
/// gets no new id that would show the reset.
fn is_in_place(q: &Situation, node: &Address, term: &ResetTerm) -> bool {
    let Some(primary) = q.single_shard().and_then(|shard| shard.primary.as_ref()) else {
        return false;
    };
    let Some(report) = q.seen.report(node) else { return false };
    let members = q.want.layout.members();
    let attached = &report.replication.replicas;
    let leads = node == primary
        && report.role == Role::Primary
        && !attached.is_empty()
        && attached.iter().all(|a| members.contains(&a.address));
    let changed = !are_equal(term.keys, report.keys) || report.keys == 0;
    changed && (leads || (node != primary && q.seen.is_followed(primary, report)))
}

/// Makes all members forget old node ids at once: a member that still knows an id gossips it, and
/// keeps its slots assigned to it.
pub fn forget(q: &Situation) -> Steps {
    let ghosts = q.seen.former_cluster_ids();
    // A node that only Reeve cannot reach may be healthy, and a slot owner is still needed.
    let dead = |id: &ClusterNodeId, peer: &Peer| {
        (ghosts.contains(id) && !has_heirs(q, id, peer))
            || (peer.slots.is_empty() && cluster::is_dead_entry(id, peer, q.seen))
    };
    let mut by_table = BTreeMap::new();
    let step = |node: &Address| {
        let peers = &q.seen.view(node)?.peers;
        let (ids, ownerless): &(BTreeMap<_, _>, BTreeSet<_>) =
            by_table.entry(peers.id()).or_insert_with(|| {
                let dead = peers.iter().filter(|(id, peer)| !peer.handshake && dead(id, peer));
                let ownerless = peers.iter().filter(|(id, peer)| is_ownerless(q, id, peer, peers));
                (
                    dead.filter_map(|(id, peer)| {
                        Some((id.clone(), address_of_departed(q, id, peer)?))
                    })
                    .collect(),
                    ownerless.map(|(id, _)| id.clone()).collect(),
                )
            });
        let forget = Forget { node: node.clone(), ids: ids.clone(), ownerless: ownerless.clone() };
        (!ids.is_empty() || !ownerless.is_empty()).then_some(Step::Forget(forget))
    };
    // A leaver that still serves has to agree on who owns the other slots, or it moves no key.
    let serves = |node: &&Address| q.seen.view(node).is_some_and(|v| !v.my_slots().is_empty());
    // Slots count as taken for as long as any leaver assigns them to an old id. No replica can forget its own primary.
    let holds_slots_back = |node: &&Address| {
        q.seen.view(node).is_some_and(|view| {
            let primary = view.me().and_then(|me| me.primary.as_ref());
            let is_stuck = |(id, peer): (&ClusterNodeId, &Peer)| {
                Some(id) == primary && (dead(id, peer) || is_ownerless(q, id, peer, &view.peers))
            };
            view.peers.iter().any(|(id, peer)| !peer.slots.is_empty() && dead(id, peer))
                && !view.peers.iter().any(is_stuck)
        })
    };
    let leavers = q.reachable_cluster_leavers().map(|(node, _)| node);
    let mut nodes = q.want.layout.members();
    nodes.extend(leavers.filter(|node| serves(node) || holds_slots_back(node)));
    Ok(nodes.into_iter().filter_map(step).collect())
}

/// Stops a plan that would wait for an election that never comes.
pub fn refuse_vanished_primary(q: &Situation) -> Steps {
    let mut members = q.shards.iter().flat_map(|shard| &shard.wanted.members);
    let Some(node) = members.find(|node| cluster::vanished_unnoticed(node, q.seen)) else {
        return Ok(vec![]);
    };
    Err(vec![Blocker {
        code: "replica_of_ghost",
        node: Some(node.clone()),
        why: format!(
            "{node} has come back under a new id, and the cluster elects no successor for its old one"
        ),
        recovery: "Have a replica take over first, as the finding `no_primary` says. A repair then brings the node back in.",
    }])
}

/// Stops a plan if the primary of a shard that is being removed has restarted without its `nodes.conf`. No move reaches its
/// keys, so other shards would serve its slots without them, and its replicas would be emptied.
pub fn refuse_stranded_leaver(q: &Situation) -> Steps {
    // A dissolve leaves the slots of each primary that it has reset without an owner.
    if q.want.layout == Layout::Gone {
        return Ok(vec![]);
    }
    let is_removed = |leaver: &Leaver| q.shards.iter().all(|shard| shard.wanted.id != leaver.shard);
    let leaving = q.terms.leavers.iter().filter(|(_, leaver)| is_removed(leaver));
    // Later plans know the leavers of an unfinished removal only by their marks.
    let participants = q.participants();
    let is_outside = |node| !participants.contains(node) && !q.terms.leavers.contains_key(node);
    let marked = q.seen.marks.iter().filter(|mark| is_outside(&mark.node));
    let marked = marked.filter_map(|mark| Some((&mark.node, mark.what.identity()?)));
    let mut former = leaving.map(|(node, leaver)| (node, &leaver.identity)).chain(marked);
    let stranded = former.find(|(node, id)| has_left_slots_behind(node, id, q.seen));
    stop_at(stranded.map(|(node, id)| Blocker {
        code: "stranger",
        node: Some(node.clone()),
        why: format!(
            "{node} was to leave, and has restarted without its nodes.conf while its old id {id} still owns slots"
        ),
        recovery: "Do not empty it or its replicas: they may have the only copy of those slots' keys. Follow the finding `no_primary`.",
    }))
}

/// Whether an entry of this table is all that is left of a node that lost its identity before Reeve saw it: it has no
/// address (`noaddr`) and no slots that members do not serve, and cannot be a member, since each of those answers or has an
/// entry of its own.
pub fn is_ownerless(
    q: &Situation,
    id: &ClusterNodeId,
    peer: &Peer,
    table: &NodeTable<Peer>,
) -> bool {
    let is_listed = |node: &Address| table.iter().any(|(_, p)| p.address.as_ref() == Some(node));
    let is_placed = |node: &Address| q.seen.view(node).is_some() || is_listed(node);
    // A primary that restarts with an older `nodes.conf` serves its slots under its former id, while
    // the others still assign them to the id that it had in between.
    let members_serve_its_slots =
        || peer.slots.difference(&cluster::served(q.seen)).is_empty() && !has_heirs(q, id, peer);
    peer.address.is_none()
        && !peer.handshake
        && q.seen.by_cluster_id(id).is_none()
        && (peer.slots.is_empty() || members_serve_its_slots())
        && q.seen.marks.iter().all(|mark| mark.what.identity() != Some(id))
        && q.terms.resets.values().all(|term| term.identity != *id)
        && q.terms.leavers.values().all(|leaver| leaver.identity != *id)
        && q.participants().into_iter().all(is_placed)
}

/// Whether this id still owns slots and has replicas that can take them over. Voters only elect a
/// replica whose primary they know.
fn has_heirs(q: &Situation, id: &ClusterNodeId, peer: &Peer) -> bool {
    let follows = |node: &Address| {
        let is_its = |entry: &Peer| entry.primary.as_ref() == Some(id);
        // A replica that only missed this look still counts.
        let lives_there = |entry: &Peer| !entry.failed && entry.address.as_ref() == Some(node);
        match q.seen.view(node) {
            Some(view) => view.me().is_some_and(is_its),
            None => q.seen.gossip().any(|(_, entry)| lives_there(entry) && is_its(entry)),
        }
    };
    !peer.slots.is_empty() && q.want.layout.members().into_iter().any(follows)
}

/// The address that has or had this id, if the node has left the cluster or is leaving: it was
/// reset, or it is unwanted and unreachable. A node that rejoined by itself has to be removed
/// first.
pub fn address_of_departed(q: &Situation, id: &ClusterNodeId, peer: &Peer) -> Option<Address> {
    let marked = q.seen.marks.iter().find(|m| m.what.identity() == Some(id)).map(|m| &m.node);
    if q.seen.former_cluster_ids().contains(id) {
        return marked.cloned();
    }
    if let Some((node, leaver)) = q.terms.leavers.iter().find(|(_, l)| l.identity == *id) {
        // Remaining leavers of its shard would gossip the id again.
        let last = !q.reachable_cluster_leavers().any(|(_, other)| other.shard == leaver.shard);
        return (last && q.seen.report(node).is_none()).then(|| node.clone());
    }
    let members = q.want.layout.members();
    let gone = |node: &&Address| {
        !members.contains(node)
            && !q.terms.apart.contains(*node)
            && q.seen.view(node).is_none_or(|v| v.my_id != *id)
    };
    let has_mark = |a: &&Address| q.seen.marks_on(a).any(|m| m.what.identity().is_some());
    marked.or(peer.address.as_ref().filter(has_mark)).filter(gone).cloned()
}

/// Removes the leavers. If the topology is dissolved, all nodes are reset instead.
pub fn leave(q: &Situation) -> Steps {
    if let Some((shard, node)) = leaver_with_last_copy(q) {
        return await_primary(q, shard, node);
    }
    let gone = q.want.layout == Layout::Gone;
    let needs_step =
        |(node, leaver): &(&Address, &Leaver)| !gone && !is_dead(q, node, &leaver.identity);
    let step = |(node, leaver): (&Address, &Leaver)| {
        let (node, identity) = (node.clone(), leaver.identity.clone());
        let primary = q.single_shard().and_then(|shard| shard.primary.clone());
        let unreplicated_shard = leaver.unreplicated_shard;
        Step::Leave(Leave { node, identity, unreplicated_shard, primary })
    };
    // No slots move while their target is silent. Until they have moved, the shard keeps its replicas.
    let has_slots =
        |node: &Address| q.seen.view(node).is_some_and(|view| !view.my_slots().is_empty());
    let serving = q.reachable_cluster_leavers().filter(|(node, _)| has_slots(node));
    let serving: BTreeSet<_> = serving.map(|(_, leaver)| leaver.shard).collect();
    let is_next =
        |(node, leaver): &(&Address, &Leaver)| has_slots(node) || !serving.contains(&leaver.shard);
    Ok(q.terms.leavers.iter().filter(needs_step).filter(is_next).map(step).collect())
}

/// A leaver with keys in a non-cluster shard without a reachable primary: it may have the only
/// copy.
fn leaver_with_last_copy<'a>(q: &'a Situation) -> Option<(&'a PlannedShard<'a>, &'a Address)> {
    let is_led = |shard: &PlannedShard| shard.primary.as_ref().is_some_and(|p| q.is_primary(p));
    let shard = q.single_shard().filter(|shard| !is_led(shard))?;
    let has_keys = |node: &&Address| q.seen.report(node).is_some_and(|report| report.keys > 0);
    let leavers = q.terms.leavers.iter().filter(|(_, leaver)| leaver.shard == shard.wanted.id);
    Some((shard, leavers.map(|(node, _)| node).find(has_keys)?))
}

/// Waits for an unreachable primary. If there is none to wait for, an operator has to decide.
fn await_primary(q: &Situation, shard: &PlannedShard, leaver: &Address) -> Steps {
    let incumbent = shard.state.incumbent.as_ref().map(|incumbent| &incumbent.node);
    let missed = shard.primary.as_ref().or(incumbent).filter(|node| q.seen.report(node).is_none());
    let Some(primary) = missed else {
        return Err(vec![Blocker {
            code: "node_has_keys",
            node: Some(leaver.clone()),
            why: format!("the shard has no primary, and nobody else may have the keys of {leaver}"),
            recovery: "See that the shard has one primary, as its findings say; then retry the plan.",
        }]);
    };
    Ok(vec![Step::AwaitSync(AwaitSync { node: leaver.clone(), primary: primary.clone() })])
}

/// Whether a node has left a cluster without having been reset: it does not answer, and the members that
/// know it agree that it is dead and serves nothing.
fn is_dead(q: &Situation, node: &Address, id: &ClusterNodeId) -> bool {
    let views = q.want.layout.members().into_iter().filter_map(|m| q.seen.view(m));
    let mut known = views.filter_map(|v| v.peers.get(id));
    q.is_cluster()
        && q.seen.report(node).is_none()
        && known.all(|p| p.slots.is_empty() && cluster::is_dead_entry(id, p, q.seen))
}
