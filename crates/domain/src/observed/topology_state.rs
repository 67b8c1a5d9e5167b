//! The state of a whole topology, derived from its shards.

use std::collections::{BTreeMap, BTreeSet};

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use super::announcements;
use super::cluster::view::{ClusterView, Peer};
use super::cluster::{is_heard, served, served_by, slots_of};
use super::cut_over_fence::{cut_over_to, is_fenced_by_cut_over};
use super::kept_out::{is_closed_by_restore, is_kept_out};
use super::nodes::condition::Condition;
use super::nodes::refused_writes::RefusedWrites;
use super::observation::Observation;
use super::report::Report;
use super::role::Role;
use super::sentinels;
use super::sentinels::SentinelGroup;
use super::sentinels::sentinel_report::WatchedPrimary;
use super::service::Extent;
use super::shard_state::{ReplicaState, ShardState, ShardStatus};
use super::single_shard;
use crate::model::id::ShardId;
use crate::model::node::{Address, ClusterNodeId};
use crate::model::slot::SlotSet;
use crate::model::spec::Spec;
use crate::model::topology::{Layout, Shard};
use crate::model::words::words;
use crate::observed::sighting::Silence;

/// How a topology is doing: the first of these that holds, in the order `deleting`, `creating`,
/// `unknown`, `down`, `degraded`, `changing`, `steady`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    Deleting,
    /// Its first plan has not succeeded yet.
    Creating,
    /// Some shard has no primary that serves, or nodes say that the cluster is down.
    Down,
    /// None of its nodes was seen.
    Unknown,
    /// It serves, but a node is silent, a replica does not follow, or writes are refused.
    Degraded,
    /// A plan is active.
    Changing,
    Steady,
}

words!(Phase);

impl Phase {
    pub const ALL: [Self; 7] = [
        Self::Deleting,
        Self::Creating,
        Self::Down,
        Self::Unknown,
        Self::Degraded,
        Self::Changing,
        Self::Steady,
    ];
}

/// What the phase depends on beside the nodes.
#[derive(Debug, Clone, Copy)]
pub struct Lifecycle {
    /// Whether its first plan has succeeded.
    pub created: bool,
    pub plan_active: bool,
    /// Whether that plan is not paused.
    pub plan_running: bool,
}

#[must_use]
pub fn phase(
    layout: &Layout,
    shards: &[ShardState],
    seen: &Observation,
    stage: Lifecycle,
) -> Phase {
    let members = layout.members();
    let reports: Vec<&Report> = members.iter().filter_map(|m| seen.report(m)).collect();
    let cluster_fails = || {
        let views: Vec<_> = reports.iter().filter_map(|r| r.cluster.as_ref()).collect();
        views.iter().filter(|v| !v.state_ok).count() * 2 > views.len()
    };
    let serves = !is_uncovered(shards, seen) && !cluster_fails();
    let watched = layout.sentinels().iter().all(|s| seen.report(s).is_some());
    // During a planned failover, Sentinels learn the new primary a moment later.
    let is_misled = !stage.plan_running
        && (misled_sentinel(shards, seen).is_some() || is_unwatched(layout, seen));
    let well = watched
        && !is_misled
        && reports.len() == members.len()
        && !shards.iter().any(|s| s.service.is_limited())
        && shards.iter().flat_map(|s| &s.replicas).all(|r| r.state == ReplicaState::Online);
    let is_led_from_outside = || {
        let unled = shards.first().filter(|state| state.primary.settled().is_none());
        unled
            .is_some_and(|state| sentinels::promoted_stranger(&state.shard.members, seen).is_some())
    };
    if *layout == Layout::Gone {
        Phase::Deleting
    } else if !stage.created {
        Phase::Creating
    } else if is_led_from_outside() {
        Phase::Degraded
    } else if reports.is_empty() {
        // A refused connection is an answer of the node's machine, so Reeve is not cut off.
        let is_refused = |node: &&Address| {
            seen.sighting(node).silence().is_some_and(Silence::is_refused_connection)
        };
        if !members.is_empty() && members.iter().all(is_refused) {
            Phase::Down
        } else {
            Phase::Unknown
        }
    } else if !serves || (!stage.plan_running && is_closed_by_restore(shards, seen)) {
        Phase::Down
    } else if !well {
        Phase::Degraded
    } else if stage.plan_active {
        Phase::Changing
    } else {
        Phase::Steady
    }
}

/// Whether Sentinels answer, and each either does not watch the deployment or holds its primary to be down. Clients that
/// ask them find no primary.
#[must_use]
pub fn is_unwatched(layout: &Layout, seen: &Observation) -> bool {
    let views = || layout.sentinels().iter().filter_map(|s| seen.report(s)?.sentinel.as_ref());
    views().next().is_some()
        && views().all(|view| view.watches.values().all(WatchedPrimary::is_down))
}

/// A Sentinel that sends clients to another member than the primary, with that member.
#[must_use]
pub fn misled_sentinel<'a>(
    shards: &[ShardState],
    seen: &'a Observation,
) -> Option<(&'a Address, &'a Address)> {
    let state = shards.first()?;
    let members = &state.shard.members;
    sentinels::first_misled(members, state.primary.settled()?, seen)
        .or_else(|| sentinels::all_astray(members, seen).pop())
}

/// A Sentinel that sends clients to a second primary, with that node. What they write there is lost later.
fn sentinel_of_rival<'a>(
    shards: &[ShardState],
    seen: &'a Observation,
) -> Option<(&'a Address, &'a Address)> {
    let state = shards.first()?;
    let primary = state.primary.settled()?;
    let is_rival =
        |node: &&Address| *node != primary && state.rivals.iter().any(|r| r.node == **node);
    seen.reports().find_map(|(sentinel, report)| {
        let watches = report.sentinel.iter().flat_map(|view| view.watches.values());
        Some((sentinel, watches.filter_map(|watch| watch.primary_in(seen)).find(is_rival)?))
    })
}

/// The shards as clients experience them. A shard counts as available if others serve its slots,
/// and clients that are given a wrong address cannot write although the primary is healthy.
#[must_use]
pub fn for_clients(
    layout: &Layout,
    shards: &[ShardState],
    seen: &Observation,
    stage: Lifecycle,
) -> Vec<ShardStatus> {
    let all = Some(Extent::All);
    let owner_refuses = |state: &ShardState| {
        state.led_last().and_then(|node| RefusedWrites::by(seen.report(node)?)).is_some()
    };
    let status = |state: &ShardState| match gave_slots_away(&state.shard, &state.slots, seen)
        || (state.primary.settled().is_none() && is_slotless(state, seen))
        || (is_taken_over(state, seen) && !owner_refuses(state))
    {
        true => {
            ShardStatus { writes: all, reads: all, error: None, reason: None, ..state.status() }
        }
        false => state.status(),
    };
    let mut statuses: Vec<_> = shards.iter().map(status).collect();
    for (state, status) in shards.iter().zip(&mut statuses) {
        let Some(primary) = state.primary.settled() else { continue };
        if is_kept_out(primary, seen) {
            (status.writes, status.reads) = (Some(Extent::None), Some(Extent::None));
            status.error = Some("NOPERM".to_owned());
            status.reason = Some("Reeve keeps applications from its keys".to_owned());
        } else if is_fenced_by_cut_over(primary, seen) {
            (status.writes, status.error) = (Some(Extent::None), Some("NOREPLICAS".to_owned()));
            let successor = cut_over_to(&seen.marks).unwrap_or("another deployment");
            status.reason = Some(format!("{successor} has taken over, so it refuses writes"));
        }
    }
    let mut misleading = announcements::misleading_primaries(seen);
    for (state, status) in shards.iter().zip(&mut statuses) {
        if let Some(reason) = state.primary.settled().and_then(|node| misleading.remove(node))
            && status.writes == all
        {
            status.writes = Some(Extent::Some);
            status.reason = Some(reason);
        }
    }
    let is_gone = |node| matches!(Condition::of(node, seen), Condition::Gone(_));
    let are_all_gone = layout.has_sentinels() && layout.sentinels().iter().all(is_gone);
    let astray = match misled_sentinel(shards, seen).or_else(|| sentinel_of_rival(shards, seen)) {
        Some((sentinel, named)) => {
            Some(format!("the Sentinel {sentinel} sends clients to {named}"))
        }
        None => (are_all_gone || is_unwatched(layout, seen))
            .then(|| "no Sentinel names its primary to clients".to_owned()),
    };
    if let Some(reason) = astray.filter(|_| !stage.plan_running)
        && let Some(status) = statuses.iter_mut().find(|status| status.writes == all)
    {
        status.writes = Some(Extent::Some);
        status.reason = Some(reason);
    }
    statuses
}

/// Whether a shard's nodes answer and have no keys of their own, while other nodes serve all of its slots. That is how
/// `redis-cli --cluster` leaves a shard that it has emptied.
#[must_use]
pub fn gave_slots_away(shard: &Shard, slots: &SlotSet, seen: &Observation) -> bool {
    let is_idle = |r: &Report| r.role == Role::Replica || (!r.serves() && r.keys == 0);
    !slots.is_empty()
        && shard.members.iter().all(|member| seen.report(member).is_some_and(is_idle))
        && slots.difference(&served(seen)).is_empty()
}

/// Whether a cluster shard is to have no slots and others serve all, so that no client needs it.
#[must_use]
pub fn is_slotless(state: &ShardState, seen: &Observation) -> bool {
    state.slots.is_empty()
        && served_by(seen, |node| !state.shard.members.contains(node)) == SlotSet::all()
}

/// Whether a cluster shard has lost its primary, and nodes outside of it serve all of its slots.
#[must_use]
pub fn is_taken_over(state: &ShardState, seen: &Observation) -> bool {
    // Nodes that have only swapped addresses lose those of their peers.
    let is_sound = |view: &ClusterView| {
        view.state_ok
            && view.peers.iter().all(|(id, peer)| *id == view.my_id || peer.address.is_some())
    };
    let stands_in = |node: &Address| {
        !state.shard.members.contains(node) && seen.view(node).is_some_and(is_sound)
    };
    state.primary.settled().is_none()
        && !state.slots.is_empty()
        && !state.silent.is_empty()
        && state.slots.difference(&served_by(seen, stands_in)).is_empty()
}

/// Whether a wanted slot is unserved, or a shard is [`without_primary`].
#[must_use]
pub fn is_uncovered(shards: &[ShardState], seen: &Observation) -> bool {
    // A primary that is alive but cannot be queried reports no slots.
    let told = shards.iter().filter(|s| s.service.unseen_primary.is_none());
    let all = told.fold(SlotSet::empty(), |all, s| all.union(&s.slots));
    let missing = all.difference(&served(seen));
    !without_primary(shards, seen).is_empty()
        || !(missing.is_empty() || served_elsewhere(&missing, seen))
}

/// The shards that have no primary, except those whose slots have all yet to move in from other
/// shards.
#[must_use]
pub fn without_primary(shards: &[ShardState], seen: &Observation) -> Vec<ShardId> {
    let slotted = shards.iter().any(|s| !s.slots.is_empty());
    let without = |s: &&ShardState| {
        let elsewhere = || served_by(seen, |node| !s.shard.members.contains(node));
        let moves = || slotted && s.slots.difference(&elsewhere()).is_empty();
        s.primary.settled().is_none() && s.service.unseen_primary.is_none() && !moves()
    };
    shards.iter().filter(without).map(|s| s.shard.id).collect()
}

/// Whether most nodes assign these unclaimed slots to a working primary: one with an older report,
/// read before it got the slots, or one outside the topology.
fn served_elsewhere(slots: &SlotSet, seen: &Observation) -> bool {
    const OLDER: TimeDelta = TimeDelta::milliseconds(100);
    let newest = seen.nodes.keys().filter_map(|a| seen.report(a)).map(|r| r.observed_at).max();
    let leads = |id: &ClusterNodeId| {
        let node = seen.by_cluster_id(id).and_then(|node| seen.report(node));
        let old = |report: &&Report| newest.is_some_and(|at| at - report.observed_at > OLDER);
        node.filter(old).is_some_and(|report| report.role == Role::Primary)
    };
    let is_outsider = |peer: &Peer| {
        let reached = !(peer.failed || peer.suspect || peer.handshake);
        let address = peer.address.as_ref();
        reached
            && peer.role == Role::Primary
            && address.is_some_and(|address| !seen.nodes.contains_key(address))
    };
    let shown = |view: &&ClusterView| {
        let owners = view.peers.iter().filter(|(id, peer)| leads(id) || is_outsider(peer));
        let theirs = owners.fold(SlotSet::empty(), |all, (_, peer)| all.union(&peer.slots));
        slots.difference(&theirs).is_empty()
    };
    let views: Vec<&ClusterView> = seen.views().collect();
    views.iter().filter(|view| shown(view)).count() * 2 > views.len()
}

/// The dead members, each with its shard, whose primary takes the slots that were moving to it.
#[must_use]
pub fn lost_members(layout: &Layout, seen: &Observation) -> BTreeMap<Address, ShardId> {
    let shards = layout.shards();
    let with_shard = |node: Address| {
        let (shard, _) = shards.iter().find(|(shard, _)| shard.members.contains(&node))?;
        Some((node, shard.id))
    };
    dead_members(layout, seen).into_iter().filter_map(with_shard).collect()
}

/// The members and the Sentinels that are dead.
#[must_use]
pub fn dead_nodes(spec: &Spec, layout: &Layout, seen: &Observation) -> BTreeSet<Address> {
    let mut dead = dead_members(layout, seen);
    if let (Spec::Sentinel(spec), Some(shard)) = (spec, layout.single_shard()) {
        dead.extend(SentinelGroup::named_in(spec, shard).dead(seen));
    }
    dead
}

/// Members that the cluster itself considers dead: they do not answer, most reachable members flag
/// them as failed or have forgotten them, and none shows them with slots.
#[must_use]
pub fn dead_members(layout: &Layout, seen: &Observation) -> BTreeSet<Address> {
    if let Some(shard) = layout.single_shard() {
        return single_shard::dead_members(shard, seen);
    }
    let members = layout.members();
    let views: Vec<&ClusterView> = members.iter().filter_map(|m| seen.view(m)).collect();
    let dead = |node: &&Address| {
        let at_node = |p: &&Peer| p.address.as_ref() == Some(*node);
        let shown = || views.iter().filter_map(|v| v.peers.values().find(at_node));
        let silence = seen.sighting(node).silence().filter(|silence| !silence.is_answer());
        let id = silence.and_then(|silence| silence.identity.as_ref());
        let forgot = |v: &&&ClusterView| {
            v.peers.len() > 1
                && id.is_some_and(|id| !v.peers.contains_key(id))
                && !v.peers.values().any(|p| at_node(&p))
        };
        // A node does not learn of a new owner of a slot while it imports that slot.
        let shows_slots = |view: &&ClusterView| {
            let imported = view.open.iter().filter(|open| !open.giving).map(|open| open.slot);
            let owned = view.peers.values().find(at_node).map(|peer| &peer.slots);
            owned.is_some_and(|slots| !slots.difference(&imported.collect()).is_empty())
        };
        // Peers never flag a node as failed if one of another cluster answers in its place.
        let is_gone = |id| !is_heard(id, seen) && slots_of(id, seen).is_empty();
        if seen.sighting(node).is_foreign() && id.is_some_and(is_gone) {
            return true;
        }
        seen.report(node).is_none()
            && !views.iter().any(shows_slots)
            && (shown().filter(|p| p.failed).count() + views.iter().filter(forgot).count()) * 2
                > views.len()
    };
    members.into_iter().filter(dead).cloned().collect()
}
