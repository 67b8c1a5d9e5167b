//! Blocks a plan when it is unclear whose data to keep. A cluster member that knows nodes of another
//! deployment blocks it too: no accepted hazard covers that deployment's data.

use std::collections::BTreeSet;

use super::blank_nodes::{address_of_departed, is_ownerless};
use crate::model::text::{all_of, count, list};
use crate::model::{Address, ClusterNodeId, Layout};
use crate::observed::cluster::has_lost_its_place;
use crate::observed::cluster::swapped_addresses::layout_after_swap;
use crate::observed::single_shard::new_addresses::sole_holder;
use crate::observed::{ClusterView, Peer, Primary, Role};
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::action::Blocker;

pub fn strangers(q: &Situation) -> Steps {
    let blockers = match q.single_shard() {
        Some(shard) => [rival_primaries(q, shard), followers_of_strangers(q, shard)].concat(),
        None if q.is_cluster() => {
            let lone = |shard| rival_copies(q, shard).or_else(|| copy_of_silent_owner(q, shard));
            let copies = q.shards.iter().filter_map(lone);
            foreign_cluster_nodes(q)
                .into_iter()
                .chain(copies)
                .chain(swapped_addresses(q).or_else(|| swapped_places(q)))
                .collect()
        }
        None => unnamed_replicas(q),
    };
    if blockers.is_empty() { Ok(vec![]) } else { Err(blockers) }
}

fn foreign_cluster_nodes(q: &Situation) -> Vec<Blocker> {
    let (members, spares) = (q.participants(), q.spares());
    let now = members.iter().filter_map(|m| q.seen.view(m)).map(|v| &v.my_id);
    // Members that do not answer may have other addresses by now.
    let silent = members.iter().filter_map(|m| q.seen.sighting(m).silence()?.identity.as_ref());
    // Nodes not yet reset may still list the old ids of those that were.
    let before = q.terms.resets.values().map(|term| &term.identity);
    let marked = q.seen.marks.iter().filter_map(|m| m.what.identity());
    let leaving = q.terms.leavers.values().map(|leaver| &leaver.identity);
    let now = now.chain(silent);
    let ours: BTreeSet<&ClusterNodeId> = now.chain(before).chain(marked).chain(leaving).collect();
    let gone = q.want.layout == Layout::Gone;
    let former = |node: &Address| gone && q.want.spec.nodes().iter().any(|n| n.address == *node);
    let (mut blockers, mut read, mut named) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for member in &members {
        let Some(view) = q.seen.view(member) else { continue };
        if !read.insert(view.peers.id()) {
            continue;
        }
        let idle = q.seen.idle_in(view, &spares);
        let known = |id: &ClusterNodeId| ours.contains(id) || idle.contains(id);
        for (id, peer) in view.peers.iter().filter(|(id, p)| !p.handshake && !known(id)) {
            // An unreachable member's id is unknown, so match it by address.
            let known = |a: &Address| members.contains(a) || former(a) || q.terms.apart.contains(a);
            if peer.address.as_ref().is_some_and(known)
                || address_of_departed(q, id, peer).is_some()
                || is_ownerless(q, id, peer, &view.peers)
                || !named.insert(id)
            {
                continue;
            }
            let address = peer.address.as_ref().map_or(String::new(), |a| format!(" at {a}"));
            if is_address_taken(q, member, view) {
                blockers.push(address_taken(member, id, &address));
                break;
            }
            let is_spare = peer.address.as_ref().is_some_and(|a| spares.contains(a));
            let but = if is_spare { ", but a spare that is in use" } else { "" };
            blockers.push(Blocker {
                code: "stranger",
                node: Some((*member).clone()),
                why: format!(
                    "{member} knows the cluster node {id}{address}, which is no member of this topology{but}"
                ),
                recovery: "If a plan that was to take it out broke off, retry or revert that plan. If it was added on purpose, or is a former member that came back, accept what is seen (accept_drift) and ask for your change again. If it is gone for good, or the old identity of a node that was reset, send CLUSTER FORGET with its id to every other node within a minute. If it belongs to another cluster, take it out there first. In these two cases, retry the plan then.",
            });
        }
    }
    blockers
}

/// Whether the node at a member's address and the other members know nothing of each other, as when the IP of a pod is
/// reused.
fn is_address_taken(q: &Situation, member: &Address, own: &ClusterView) -> bool {
    let is_new = q.terms.kind.is_forming()
        || q.terms.joining.contains(member)
        || q.terms.resets.contains_key(member);
    let members = q.participants();
    let others = || members.iter().filter(|m| **m != member).filter_map(|m| q.seen.view(m));
    let is_at_member = |(id, peer): (&ClusterNodeId, &Peer)| {
        *id != own.my_id && peer.address.as_ref().is_some_and(|at| members.contains(at))
    };
    let knows_another = |one: &ClusterView| {
        others().any(|other| other.my_id != one.my_id && one.knows(&other.my_id))
    };
    !is_new
        && !own.peers.iter().any(is_at_member)
        && others().all(|other| !own.knows(&other.my_id) && !other.knows(&own.my_id))
        && others().any(knows_another)
}

/// Every plan that takes such a member out would change the other cluster's node.
fn address_taken(member: &Address, peer: &ClusterNodeId, at: &str) -> Blocker {
    Blocker {
        code: "stranger",
        node: Some(member.clone()),
        why: format!(
            "the node at {member} knows no member, and is in another cluster with {peer}{at}"
        ),
        recovery: "Change nothing on that cluster. If the member was only started from the wrong files, start it from its own. If its address was given away, see first that its shard has a primary. Then send CLUSTER FORGET with its old id to the other members within a minute, delete this topology, which changes no node, and adopt it anew.",
    }
}

/// Members of a shard that restarted with their keys but without `nodes.conf`, with no record of
/// which was primary. Each claims the slots of its keys, and once they meet, chance decides whose
/// keys are dropped.
fn rival_copies(q: &Situation, shard: &PlannedShard) -> Option<Blocker> {
    let holder = |node: &Address| {
        let (report, view) = (q.seen.report(node)?, q.seen.view(node)?);
        let is_alone = report.serves() && view.peers.len() <= 1 && report.keys > 0;
        let counts = !q.terms.resets.contains_key(node) && !has_lost_its_place(node, q.seen);
        (is_alone && counts).then(|| format!("{node} ({})", count(report.keys, "key")))
    };
    let holders: Vec<String> = shard.wanted.members.iter().filter_map(holder).collect();
    let is_connected = |node| q.seen.view(node).is_some_and(|view| view.peers.len() > 1);
    (holders.len() > 1 && !shard.state.agreed_primary().is_some_and(is_connected)).then(|| Blocker {
        code: "two_primaries",
        node: shard.wanted.members.first().cloned(),
        why: format!(
            "{} have lost their nodes.conf, and each has a copy of shard {}",
            holders.join(" and "),
            shard.wanted.index
        ),
        recovery: "Keep the one of these that was primary last, as the topology's events show, or else the one with the newest data. Copy the files of the others, and send them FLUSHALL and CLUSTER RESET HARD. Then ask for repair.",
    })
}

/// A member that restarted with its keys but without `nodes.conf`, while the cluster assigns the
/// shard's slots to a node that does not answer. It would drop what may be the last copy when it joins.
fn copy_of_silent_owner(q: &Situation, shard: &PlannedShard) -> Option<Blocker> {
    let (node, keys) = shard.wanted.members.iter().find_map(|node| {
        let report = q.seen.report(node).filter(|_| !q.terms.resets.contains_key(node))?;
        (report.keys > 0 && report.cluster.as_ref()?.peers.len() <= 1)
            .then_some((node, report.keys))
    })?;
    let is_to_be_forgotten = |id: &ClusterNodeId| {
        q.seen.marks.iter().any(|mark| mark.what.identity() == Some(id))
            || q.terms.leavers.values().any(|leaver| leaver.identity == *id)
    };
    let (id, peer) = q.seen.gossip().find(|(id, peer)| {
        !peer.slots.intersection(&shard.slots).is_empty()
            && q.seen.by_cluster_id(id).is_none()
            && !is_to_be_forgotten(id)
    })?;
    let at = peer.address.as_ref().map_or(String::new(), |address| format!(" at {address}"));
    Some(Blocker {
        code: "would_be_emptied",
        node: Some(node.clone()),
        why: format!(
            "{node} has lost its nodes.conf, and would drop its {keys} on joining, since their slots belong to the cluster node {id}{at}, which does not answer",
            keys = count(keys, "key")
        ),
        recovery: "Copy the files of the node that has the keys, and start the other one. If that is gone for good, send CLUSTER FORGET with its id to every node within a minute, and ask for repair: these keys are served then.",
    })
}

/// Making the nodes as wanted would merge shards, or move all their keys. A repair wants the shards as they stand.
fn swapped_addresses(q: &Situation) -> Option<Blocker> {
    // Without the members that a plan leaves out, a swap might show that a repair does not find.
    let standing =
        layout_after_swap(&q.want.layout, q.seen).filter(|_| q.terms.apart.is_empty())?;
    let shards = standing.shards().into_iter().zip(q.want.layout.shards());
    let swapped = shards.flat_map(|((now, _), (listed, _))| {
        now.members.iter().filter(|node| !listed.members.contains(node))
    });
    let names: Vec<String> = swapped.map(Address::to_string).collect();
    Some(Blocker {
        code: "two_primaries",
        node: None,
        why: format!("{} were restarted at each other's addresses", list(&names)),
        recovery: "Empty none of them. A repair records where each one is, and moves no keys.",
    })
}

/// One shard has only replicas, and another one two primaries with different slots. Making the nodes as wanted would merge
/// those two, and leave the cluster with one primary less.
fn swapped_places(q: &Situation) -> Option<Blocker> {
    let kept = |node: &Address| q.seen.report(node).filter(|_| !q.terms.resets.contains_key(node));
    let is_replica = |node: &Address| kept(node).is_some_and(|report| report.role == Role::Replica);
    let unled = q.shards.iter().find(|shard| shard.members_and_leavers().iter().all(is_replica))?;
    q.shards.iter().find_map(|shard| {
        let members = shard.members_and_leavers().iter();
        let owners = members.filter_map(|node| Some((node, kept(node)?.cluster.as_ref()?.my_slots())));
        let mut owners = owners.filter(|(_, slots)| !slots.is_empty());
        let ((one, its), (other, theirs)) = (owners.next()?, owners.next()?);
        its.intersection(&theirs).is_empty().then(|| Blocker {
            code: "two_primaries",
            node: Some(one.clone()),
            why: format!(
                "{one} and {other} of shard {} serve different slots, and shard {} has only replicas",
                shard.wanted.index, unled.wanted.index
            ),
            recovery: "Nodes may have each other's addresses since a restart. Empty none of them. Where CLUSTER NODES shows noaddr, introduce the two (CLUSTER MEET); then ask for accept_drift.",
        })
    })
}

/// Several nodes that take writes, unless the plan says whose data counts.
fn rival_primaries(q: &Situation, shard: &PlannedShard) -> Vec<Blocker> {
    let Primary::Contested(several) = &shard.state.primary else { return vec![] };
    let mut forced = q.terms.primary_changes.values().filter(|change| change.method.is_forced());
    let decided = q.terms.primaries.contains_key(&shard.wanted.id)
        || forced.any(|change| several.contains(&change.from));
    if decided {
        return vec![];
    }
    let names: Vec<String> = several.iter().map(ToString::to_string).collect();
    vec![Blocker {
        code: "two_primaries",
        node: several.first().cloned(),
        why: format!("{} take writes for shard {}", all_of(&names), shard.wanted.index),
        recovery: match q.want.layout.sentinels() {
            [] => {
                "Decide whose data counts, and ask for a failover with method force to that node; what the others took meanwhile is lost."
            }
            [..] => {
                "Decide whose data counts, and follow the finding split_brain; what the others took meanwhile is lost."
            }
        },
    }]
}

/// Members that replicate from a foreign node while the shard has no primary.
fn followers_of_strangers(q: &Situation, shard: &PlannedShard) -> Vec<Blocker> {
    if shard.primary.is_some() {
        return vec![];
    }
    // A new spec may leave out the very member that has the keys.
    let mut whole = shard.wanted.clone();
    whole.members.extend(q.terms.apart.iter().cloned());
    let blocker = |node: &Address| {
        let report = q.seen.report(node).filter(|r| r.role == Role::Replica)?;
        let followed = report.replication.primary.as_ref()?;
        let known = shard.members_and_leavers().contains(followed)
            || q.terms.apart.contains(followed)
            || q.terms.resets.contains_key(node)
            || q.seen.has_deposed_mark(followed);
        if let Some(holder) = sole_holder(&whole, q.seen).filter(|_| !known) {
            return Some(Blocker {
                code: "stranger",
                node: Some(node.clone()),
                why: format!(
                    "{node} follows {followed}, which is no node of this topology, and lacks most keys of {holder}"
                ),
                recovery: "Start the member that has the keys again, as the finding `no_primary` says.",
            });
        }
        (!known).then(|| Blocker {
            code: "stranger",
            node: Some(node.clone()),
            why: format!("{node} is a replica of {followed}, which is no node of this topology"),
            recovery: "If a plan that was to take that primary out broke off, retry or revert that plan. If that primary belongs to this deployment, take it in: by accept_drift if Sentinels have promoted it, otherwise by putting its address into the spec in place of the member that is gone (PUT). Only if it is somebody else's, detach the replica (REPLICAOF NO ONE) and see what it holds; if it has replicas of its own, they replicate that, so follow `no_primary` first.",
        })
    };
    shard.members_and_leavers().iter().filter_map(blocker).collect()
}

/// Blocks on replicas outside the topology, which would be emptied along with their primary.
fn unnamed_replicas(q: &Situation) -> Vec<Blocker> {
    let blocker = |node: &Address| {
        let report = q.seen.report(node)?;
        let ours = q.seen.nodes.keys().filter(|a| q.seen.follows(a, node)).count();
        // A node that missed this look may be one of the replicas. The plan waits for it, since it
        // is reset before its primary.
        let unseen = |a: &&Address| *a != node && q.seen.report(a).is_none();
        let ours = ours + q.terms.resets.keys().filter(unseen).count();
        let attached = report.replication.replicas.len();
        (report.keys > 0 && attached > ours).then(|| Blocker {
            code: "stranger",
            node: Some(node.clone()),
            why: format!("{attached} replicas are connected to {node}, and only {ours} of them are of this topology; the others would be emptied with it"),
            recovery: "Detach those (REPLICAOF NO ONE), or add them to the topology first. Then retry the plan.",
        })
    };
    q.terms.resets.keys().filter_map(blocker).collect()
}
