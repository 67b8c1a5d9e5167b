//! Accept drift: the observed state becomes the wanted state. Nothing changes on nodes, so that
//! state must be unambiguous: all nodes agree, and the new spec lists all of them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::{Row, in_order, layout_of, reshaped};
use super::members::{left_apart, with_node};
use super::node_fitness::unjudged;
use super::operation::{Amendment, Context, Operation, StartsFrom, about, refuse};
use super::sentinels;
use crate::model::spec::settings::is_secret;
use crate::model::text::list;
use crate::model::{
    Address, ClusterNodeId, FieldError, Layout, NodeSpec, Refusal, Shard, ShardId, Shards, SlotSet,
    Spec, Terms, Topology, TopologyId, UNKNOWN_ZONE, Warning,
};
use crate::observed::access::users::SeenUsers;
use crate::observed::cluster::moved_nodes::{ADOPT_ANEW, moved, runs_elsewhere};
use crate::observed::ledger::retired_members::is_retired;
use crate::observed::sentinels::promoted_stranger;
use crate::observed::topology_state::dead_nodes;
use crate::observed::topology_state::gave_slots_away;
use crate::observed::{Observation, Peer, Primary, Role, ShardState, single_shard};
use crate::steps::await_agreement::AwaitAgreement;
use crate::steps::configure::same_value;

/// Make what is seen the wanted topology. Nothing is changed on nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptDriftIntent {}

impl Operation for AcceptDriftIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    /// Any cluster node that the members know, however it joined, and any outside node that
    /// Sentinels have promoted.
    fn strangers(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let members = now.layout.members();
        let views = members.into_iter().filter_map(|member| seen.view(member));
        let peers = views.flat_map(|view| &view.peers);
        let unseen = peers.filter(|(id, peer)| {
            !peer.handshake && !peer.failed && seen.by_cluster_id(id).is_none()
        });
        let addresses = unseen.filter_map(|(_, peer)| peer.address.as_ref());
        let promoted = now.layout.single_shard().and_then(|s| promoted_stranger(&s.members, seen));
        let all = addresses.chain(promoted).cloned().chain(moved(&now.layout, seen).into_values());
        all.filter(|node| !seen.nodes.contains_key(node)).collect()
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        // Dead nodes stay in their shards, since nothing shows where else they would belong.
        let mut dead = dead_nodes(&now.spec, &now.layout, seen);
        let promoted = now.layout.single_shard().and_then(|s| promoted_stranger(&s.members, seen));
        if let Some((shard, promoted)) = now.layout.single_shard().zip(promoted) {
            // Only the primary can confirm that a member is dead.
            let members = shard.members.iter().chain([promoted]).cloned().collect();
            dead.extend(single_shard::dead_members(&Shard { members, ..shard.clone() }, seen));
        }
        let unread_why = |node: &Address| {
            let why =
                match runs_elsewhere(node, seen).filter(|at| now.layout.members().contains(at)) {
                    Some(at) => format!("runs at {at} now: {ADOPT_ANEW}"),
                    None => unjudged(node, now.spec.mode(), seen)?,
                };
            Some(about(node, &now.spec, why))
        };
        let unread = now.layout.members().into_iter().filter(|node| !dead.contains(*node));
        refuse(unread.filter_map(unread_why).collect(), Refusal::unsettled)?;
        let rows = match &now.layout {
            Layout::Cluster { shards } => cluster_as_seen(now, shards, &dead, seen),
            Layout::Replication { shard } | Layout::Sentinel { shard, .. } => {
                let shard = single_shard_as_seen(now, shard, &dead, seen);
                shard.map(|shard| vec![(shard, SlotSet::empty())])
            }
            Layout::Gone => {
                let why = "a topology that is to have no members takes nothing of what is seen: revert it first";
                return Err(Refusal::Unsupported(why.to_owned()));
            }
        };
        let rows = rows.map_err(Refusal::unsettled)?;
        let members = || rows.iter().flat_map(|(shard, _)| &shard.members);
        // An outsider that was promoted has to be taken in however it is configured: nothing else ends that outage.
        let own = now.layout.members();
        let is_elected = |node: &Address| {
            let is_followed = || own.iter().any(|member| seen.follows(member, node));
            context.is_cluster() && !own.contains(node) && is_followed()
        };
        let counts =
            |node: &&Address| !dead.contains(*node) && Some(*node) != promoted && !is_elected(node);
        let nodes: BTreeSet<&Address> = members().filter(counts).collect();
        // Reeve records only moves by itself. Settings that the nodes have lost on the way stay wanted.
        let settings = if context.is_automatic {
            now.spec.settings().clone()
        } else {
            refuse_other_logins(&now.spec, &nodes, seen)?;
            settings(now.spec.settings(), &nodes, seen).map_err(Refusal::unsettled)?
        };
        let known: BTreeSet<&Address> = now.spec.nodes().iter().map(|n| &n.address).collect();
        let new = members().filter(|node| !known.contains(node));
        let new = new.map(|node| NodeSpec::new(node.clone(), UNKNOWN_ZONE.to_owned()));
        let spec = new.fold(now.spec.clone(), |spec, node| with_node(spec, &node));
        let spec = match reshaped(spec.with_settings(settings), &rows) {
            Spec::Sentinel(spec) => Spec::Sentinel(
                sentinels::as_seen(spec, now.layout.single_shard(), UNKNOWN_ZONE, seen)
                    .map_err(Refusal::unsettled)?,
            ),
            spec @ (Spec::Cluster(_) | Spec::Replication(_)) => spec,
        };
        let wrong = spec.validate().into_iter().map(|e| e.under("/spec"));
        refuse(wrong.collect(), Refusal::unsettled)?;
        let layout = layout_of(&spec, rows, "/layout/shards")
            .map_err(|error| Refusal::unsettled(vec![error]))?;
        if context.is_automatic && !has_same_nodes_and_slots(&layout, &now.layout) {
            let why = "nodes or slots have changed too, which only a person can accept";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        let warnings = dead
            .iter()
            .map(|node| left_apart(node, &context.now.layout))
            .chain(sentinels::takes_in_foreign(now, seen))
            .chain(users_not_kept(now, seen))
            .chain(taken_in(&now.spec, &spec))
            .collect();
        let terms = Terms { apart: dead, ..Terms::default() };
        Ok(Amendment { spec: Some(spec), layout, terms, warnings })
    }
}

fn has_same_nodes_and_slots(one: &Layout, other: &Layout) -> bool {
    let slots = |layout: &Layout| -> BTreeMap<ShardId, SlotSet> {
        layout.shards().into_iter().map(|(shard, slots)| (shard.id, slots)).collect()
    };
    one.members() == other.members() && slots(one) == slots(other)
}

/// Nodes show no passwords, so a different replication login cannot be taken into the spec.
fn refuse_other_logins(
    spec: &Spec,
    nodes: &BTreeSet<&Address>,
    seen: &Observation,
) -> Result<(), Refusal> {
    let differs = |node: &&&Address| {
        seen.report(node).and_then(|report| report.replication_login_as_wanted) == Some(false)
    };
    let why = "has a replication login that differs from the spec";
    let errors = nodes.iter().filter(differs).map(|node| about(node, spec, why)).collect();
    refuse(errors, Refusal::unsettled)
}

/// Names the nodes and Sentinels that join the spec. No step shows that, and one may have been removed on purpose.
fn taken_in(old: &Spec, new: &Spec) -> Option<Warning> {
    let addresses = |spec: &Spec| -> BTreeSet<String> {
        spec.nodes().iter().chain(spec.sentinels()).map(|node| node.address.to_string()).collect()
    };
    let joining: Vec<String> = addresses(new).difference(&addresses(old)).cloned().collect();
    let message = format!("this takes {} into the topology", list(&joining));
    (!joining.is_empty()).then(|| Warning::new("taken_in", message))
}

/// Warns that ACL users are not taken into the spec: nodes show no passwords, and only admins may grant some rights.
fn users_not_kept(now: &Topology, seen: &Observation) -> Option<Warning> {
    now.layout.members().into_iter().find_map(|node| {
        let SeenUsers::Shown(users) = seen.report(node)?.users.as_ref()? else { return None };
        let user = &users.wanted.values().find(|user| !user.change.is_none())?.name;
        let message = format!(
            "the user `{user}` on {node} differs from the spec, and that is not kept: change `spec.users`, or a later plan undoes it"
        );
        Some(Warning::new("users_not_kept", message))
    })
}

/// The observed values of the settings that the spec names. All nodes must agree.
fn settings(
    wanted: &BTreeMap<String, String>,
    nodes: &BTreeSet<&Address>,
    seen: &Observation,
) -> Result<BTreeMap<String, String>, Vec<FieldError>> {
    let mut settings = BTreeMap::new();
    let mut errors = Vec::new();
    for (name, wanted) in wanted {
        if is_secret(name) {
            settings.insert(name.clone(), wanted.clone());
            continue;
        }
        // A temporarily changed setting counts with its original value.
        let original = |node: &Address| {
            let mut settings = seen.marks_on(node).filter_map(|m| m.what.setting());
            settings.find(|s| s.name == *name).map(|s| s.original.clone())
        };
        let now = |node: &Address| {
            original(node).or_else(|| seen.report(node)?.settings.get(name).cloned())
        };
        let values: BTreeSet<Option<String>> = nodes.iter().map(|node| now(node)).collect();
        match values.first() {
            Some(Some(value)) if values.len() == 1 => {
                // Keep the spec's spelling of an equal size, such as `2gb`.
                let value = if same_value(name, value, wanted) { wanted } else { value };
                settings.insert(name.clone(), value.clone());
            }
            Some(_) | None => {
                let shown = |node: &&Address| {
                    format!("{node}: {}", now(node).unwrap_or_else(|| "none".to_owned()))
                };
                let all: Vec<_> = nodes.iter().map(shown).collect();
                errors.push(FieldError::new(
                    format!("/spec/settings/{name}"),
                    format!("the nodes have different values ({})", all.join(", ")),
                ));
            }
        }
    }
    if errors.is_empty() { Ok(settings) } else { Err(errors) }
}

/// The observed primary and its replicas.
fn single_shard_as_seen(
    now: &Topology,
    shard: &Shard,
    dead: &BTreeSet<Address>,
    seen: &Observation,
) -> Result<Shard, Vec<FieldError>> {
    let mut listed: Vec<Address> = now.spec.nodes().iter().map(|n| n.address.clone()).collect();
    listed.extend(promoted_stranger(&listed, seen).cloned());
    let everybody = Shard { members: listed, ..shard.clone() };
    let state = ShardState::of(now.spec.mode(), &everybody, &SlotSet::empty(), seen);
    let would_lead =
        |node: &&Address| state.primary == Primary::None || state.primary.settled() == Some(node);
    if let Some(node) =
        everybody.members.iter().filter(would_lead).find(|node| is_retired(node, seen))
    {
        let why = "is empty, and looks as if it was removed: delete the topology without touching its nodes (`reeve forget`), and adopt its present primary";
        return Err(vec![about(node, &now.spec, why)]);
    }
    let primary = match state.primary {
        Primary::Settled(node) => node,
        Primary::None => {
            return Err(vec![FieldError::new("/spec/nodes", "none of the nodes is primary")]);
        }
        Primary::Contested(several) => {
            let why = "takes writes, and is not the only one";
            return Err(several.iter().map(|n| about(n, &now.spec, why)).collect());
        }
    };
    // A member unknown to the Sentinels still replicates from the old primary. A repair can fix
    // that only once the promoted outsider is a member.
    let missed_failover = |node: &Address| {
        promoted_stranger(&shard.members, seen) == Some(&primary)
            && shard.members.contains(node)
            && shard.members.iter().any(|other| seen.follows(node, other))
    };
    let follows = |node: &Address| seen.follows(node, &primary) || missed_failover(node);
    let elsewhere = |node: &Address| {
        let report = seen.report(node).filter(|r| r.role == Role::Replica)?;
        let followed = report.replication.primary.as_ref();
        let whom = followed.map_or("nobody".to_owned(), ToString::to_string);
        let why = format!("is a replica of {whom} and not of {primary}");
        (!follows(node)).then(|| about(node, &now.spec, why))
    };
    let errors: Vec<FieldError> = shard.members.iter().filter_map(elsewhere).collect();
    let belongs = |node: &&Address| **node == primary || follows(node) || dead.contains(*node);
    let members: Vec<Address> = everybody.members.iter().filter(belongs).cloned().collect();
    let members = in_order(&shard.members, &members);
    if errors.is_empty() { Ok(Shard { members, ..shard.clone() }) } else { Err(errors) }
}

/// The observed shards of a cluster. All nodes must agree, and every slot must have one owner.
fn cluster_as_seen(
    now: &Topology,
    shards: &Shards,
    dead: &BTreeSet<Address>,
    seen: &Observation,
) -> Result<Vec<Row>, Vec<FieldError>> {
    let nodes = cluster_nodes(now, seen);
    let (owners, mut errors) = owners(&now.spec, shards, &nodes, seen);
    errors.extend(unclear(now, &nodes, dead, &without_newcomers_ghosts(now, seen)));
    if !errors.is_empty() {
        return Err(errors);
    }
    let mut rows = shards_seen(now.id, shards, &owners, seen)?;
    for (shard, _) in &mut rows {
        let before = shards.iter().find(|(old, _)| old.id == shard.id).map(|(old, _)| old);
        let members = before.into_iter().flat_map(|old| &old.members);
        shard.members.extend(members.filter(|node| dead.contains(*node)).cloned());
    }
    Ok(rows)
}

/// The nodes that members know. A member that all others have forgotten becomes a spare, and an
/// idle spare stays one.
fn cluster_nodes(now: &Topology, seen: &Observation) -> Vec<Address> {
    let (members, spares) = (now.layout.members(), now.spares());
    let mut known: BTreeSet<&ClusterNodeId> = BTreeSet::new();
    for view in members.iter().filter_map(|m| seen.view(m)).filter(|v| v.peers.len() > 1) {
        let idle = seen.idle_in(view, &spares);
        known.extend(view.known().difference(&idle));
    }
    let takes_part = |a: &&Address| seen.view(a).is_some_and(|v| known.contains(&v.my_id));
    seen.nodes.keys().filter(takes_part).cloned().collect()
}

/// Leaves out the entries without address and slots that nodes outside the topology still have, as one does that was away
/// while another was reset. A repair can remove those only once such a node is a member.
fn without_newcomers_ghosts(now: &Topology, seen: &Observation) -> Observation {
    let (members, mut tidied) = (now.layout.members(), seen.clone());
    let is_ghost = |id: &ClusterNodeId, peer: &Peer| {
        peer.address.is_none() && peer.slots.is_empty() && seen.by_cluster_id(id).is_none()
    };
    let is_newcomer = |node: &Address| !members.contains(node);
    tidied.change_tables(is_newcomer, |peers| peers.retain(|id, peer| !is_ghost(id, peer)));
    tidied
}

/// What makes the observed layout ambiguous: unreadable peers, open slots or disagreement.
fn unclear(
    now: &Topology,
    nodes: &[Address],
    dead: &BTreeSet<Address>,
    seen: &Observation,
) -> Vec<FieldError> {
    let (spec, spares) = (&now.spec, now.spares());
    let ids: BTreeSet<&ClusterNodeId> =
        nodes.iter().filter_map(|n| seen.view(n)).map(|v| &v.my_id).collect();
    let mut errors = Vec::new();
    for node in nodes {
        let Some(view) = seen.view(node) else { continue };
        let idle = seen.idle_in(view, &spares);
        let known = |id: &ClusterNodeId| ids.contains(id) || idle.contains(id);
        let is_dead = |peer: &Peer| peer.address.as_ref().is_some_and(|a| dead.contains(a));
        let unknown = |id: &ClusterNodeId, p: &Peer| !p.handshake && !known(id) && !is_dead(p);
        for (id, peer) in view.peers.iter().filter(|(id, p)| unknown(id, p)) {
            let at = peer.address.as_ref().map_or(String::new(), |a| format!(" at {a}"));
            let detail = format!(
                "knows the cluster node {id}{at}, which Reeve cannot read: bring it back, or take it out of the cluster (CLUSTER FORGET) if it is gone for good"
            );
            errors.push(about(node, spec, detail));
        }
        if let Some(open) = view.open.first() {
            let detail = format!(
                "has slot {} half-way to or from another node, which a repair ends",
                open.slot
            );
            errors.push(about(node, spec, detail));
        }
    }
    if errors.is_empty() {
        let spares = spares.into_iter().filter(|s| !nodes.contains(s)).cloned().collect();
        let (members, apart) = (nodes.to_vec(), dead.clone());
        let agreement = AwaitAgreement { members, apart, spares };
        let lacking = agreement.lacking(seen);
        errors.extend(lacking.iter().map(|(node, why)| about(node, spec, why)));
    }
    errors
}

/// The primary of a shard, with its slots and replicas.
struct Owner {
    node: Address,
    slots: SlotSet,
    replicas: BTreeSet<Address>,
}

impl Owner {
    /// The shard with its observed members and slots.
    fn row(&self, shard: &Shard) -> Row {
        let members: BTreeSet<&Address> = self.replicas.iter().chain([&self.node]).collect();
        let members: Vec<Address> = members.into_iter().cloned().collect();
        let members = in_order(&shard.members, &members);
        (Shard { members, ..shard.clone() }, self.slots.clone())
    }
}

fn owners(
    spec: &Spec,
    wanted: &Shards,
    nodes: &[Address],
    seen: &Observation,
) -> (Vec<Owner>, Vec<FieldError>) {
    let served = |node: &Address| seen.view(node).map(|v| v.my_slots()).unwrap_or_default();
    let is_primary = |n: &&Address| seen.report(n).is_some_and(|r| r.role == Role::Primary);
    // A shard may be wanted without slots, as after `add_shard` without a rebalance.
    let unused = wanted.iter().filter(|(shard, slots)| {
        slots.is_empty() && shard.members.iter().all(|node| served(node).is_empty())
    });
    let is_empty = |n: &&Address| seen.report(n).is_some_and(|report| report.keys == 0);
    // Or somebody has added a primary and its replicas by hand, and moved no slots there yet.
    let is_new = |n: &&Address| wanted.iter().all(|(shard, _)| !shard.members.contains(n));
    let has_replica = |n: &&Address| nodes.iter().filter(is_new).any(|new| seen.follows(new, n));
    let added = nodes.iter().filter(is_new).filter(is_primary).filter(has_replica);
    let idle: Vec<&Address> = unused
        .filter_map(|(shard, _)| shard.members.iter().find(is_primary))
        .chain(added)
        .filter(is_empty)
        .collect();
    let serving =
        nodes.iter().filter(is_primary).filter(|n| !served(n).is_empty() || idle.contains(n));
    let mut owners: Vec<Owner> = serving
        .map(|n| Owner { node: n.clone(), slots: served(n), replicas: BTreeSet::new() })
        .collect();
    let mut errors = Vec::new();
    for node in nodes {
        if owners.iter().any(|o| o.node == *node) {
            continue;
        }
        let followed = seen.view(node).and_then(|v| v.me()?.primary.as_ref());
        let primary = followed.and_then(|id| seen.by_cluster_id(id));
        match owners.iter_mut().find(|o| Some(&o.node) == primary) {
            Some(owner) => {
                owner.replicas.insert(node.clone());
            }
            None if is_primary(&node) && seen.report(node).is_some_and(|r| r.keys > 0) => errors.push(about(
                node,
                spec,
                "serves no slots yet, and holds keys that no other node may have: do not remove it, but finish the move of their slots first (redis-cli --cluster fix)",
            )),
            None => errors.push(about(
                node,
                spec,
                "serves no slots and follows nobody who does: make it a replica (CLUSTER REPLICATE), or take it out of the cluster (`redis-cli --cluster del-node`), after which add_shard can use it",
            )),
        }
    }
    let covered = owners.iter().fold(SlotSet::empty(), |all, o| all.union(&o.slots));
    if covered != SlotSet::all() {
        errors.push(FieldError::new(
            "/layout/shards",
            format!("nobody serves slots {}: repair that first", covered.complement()),
        ));
    }
    (owners, errors)
}

/// Matches the wanted shards to the observed owners, keeping their ids. An unmatched owner becomes
/// a new shard; a shard that has given all its slots away is dropped.
fn shards_seen(
    topology: TopologyId,
    wanted: &Shards,
    owners: &[Owner],
    seen: &Observation,
) -> Result<Vec<Row>, Vec<FieldError>> {
    let mut left: Vec<&Owner> = owners.iter().collect();
    let mut found: BTreeMap<ShardId, &Owner> = BTreeMap::new();
    // Match by members first, then by slots.
    for by_member in [true, false] {
        for (shard, slots) in wanted {
            let common = |o: &Owner| o.slots.intersection(slots).count();
            let is_member = |o: &Owner| shard.members.contains(&o.node);
            let fits = |o: &Owner| if by_member { is_member(o) } else { common(o) > 0 };
            let candidates = left.iter().enumerate().filter(|(_, o)| fits(o));
            let best = candidates.max_by_key(|(_, o)| common(o)).map(|(i, _)| i);
            if let Some(i) = best.filter(|_| !found.contains_key(&shard.id)) {
                found.insert(shard.id, left.remove(i));
            }
        }
    }
    let mut rows = Vec::new();
    let mut errors = Vec::new();
    for (i, (shard, slots)) in wanted.iter().enumerate() {
        match found.get(&shard.id) {
            Some(owner) => rows.push(owner.row(shard)),
            None if gave_slots_away(shard, slots, seen) => {}
            None => errors.push(FieldError::new(
                format!("/layout/shards/{i}"),
                format!("no primary serves shard {} any more: start it again, or take the shard out (remove_shard) if others have its slots", shard.index),
            )),
        }
    }
    let used: BTreeSet<ShardId> = wanted.iter().map(|(shard, _)| shard.id).collect();
    let fresh = (0..).map(|n| ShardId::derive(topology, n)).filter(|id| !used.contains(id));
    let next = wanted.iter().map(|(shard, _)| shard.index + 1).max().unwrap_or(0);
    for ((owner, id), index) in left.into_iter().zip(fresh).zip(next..) {
        rows.push(owner.row(&Shard { id, index, members: vec![owner.node.clone()] }));
    }
    if errors.is_empty() { Ok(rows) } else { Err(errors) }
}
