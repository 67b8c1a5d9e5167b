//! Recognises members that run at new addresses, outside of clusters. Servers have no lasting id there, so an outside
//! node must not be mistaken for a silent primary whose keys it lacks.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::node::Address;
use crate::model::spec::{Mode, Spec};
use crate::model::topology::{Shard, Topology};
use crate::observed::ledger::key_counts::are_nearly_all_missing;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::sentinels;
use crate::observed::single_shard::still_leads;

/// Maps old to new address for the nodes whose address changes in `spec`. The same process answers
/// at both, as with a plain and a TLS port. Clusters use node ids instead.
#[must_use]
pub fn renamed(
    now: &Topology,
    spec: &Spec,
    before: &Observation,
    seen: &Observation,
) -> BTreeMap<Address, Address> {
    if now.spec.mode() == Mode::Cluster {
        return BTreeMap::new();
    }
    let names = |spec: &Spec, node: &Address| spec.nodes().iter().any(|n| n.address == *node);
    let old = now.spec.nodes().iter().map(|n| &n.address).filter(|node| !names(spec, node));
    let new = || spec.nodes().iter().map(|n| &n.address).filter(|a| !names(&now.spec, a));
    if now.spec.nodes().iter().all(|n| before.sighting(&n.address).is_mute()) {
        // All nodes moved at once, as containers do. Trust the spec, provided that the new nodes
        // share one replication id.
        let with_data = || new().filter(|new| seen.report(new).is_some_and(|r| r.keys > 0));
        // Skip replicas of nodes in the spec: they will adopt their primary's replication id.
        let leads = |r: &&Report| r.replication.primary.as_ref().is_none_or(|p| !names(spec, p));
        let leaders = with_data().filter_map(|new| seen.report(new)).filter(leads);
        let histories: BTreeSet<&String> = leaders.map(|r| &r.replication.replid).collect();
        let moved = old.zip(with_data()).map(|(old, new)| (old.clone(), new.clone()));
        return if histories.len() == 1 { moved.collect() } else { BTreeMap::new() };
    }
    let primary = new().find(|new| is_followed_outsider(new, now, before));
    if let Some(primary) = primary.filter(|node| seen.report(node).is_some_and(Report::serves)) {
        // The primary has moved, maybe with some replicas, and the other members copy it already.
        let replicas = new().filter(|new| seen.follows(new, primary));
        let members = now.layout.members();
        let gone =
            old.filter(|old| members.contains(old) && before.sighting(old).is_mute()).cloned();
        return gone.zip([primary].into_iter().chain(replicas).cloned()).collect();
    }
    let renamed = old.filter_map(|old| {
        let process = &before.report(old)?.run_id;
        let new = new().find(|new| seen.report(new).is_some_and(|r| r.run_id == *process))?;
        Some((old.clone(), new.clone()))
    });
    renamed.collect()
}

/// Whether all members that answer are connected replicas of `node`, which is no member, and the
/// others are down. That is how a primary looks that was restarted at another address.
#[must_use]
pub fn is_followed_outsider(node: &Address, now: &Topology, seen: &Observation) -> bool {
    let Some(shard) = now.layout.single_shard().filter(|s| !s.members.contains(node)) else {
        return false;
    };
    let copies = |member: &&Address| {
        let link = seen.report(member).map(|report| &report.replication);
        link.is_some_and(|link| link.link_up && link.primary.as_ref() == Some(node))
    };
    let (gone, others): (Vec<_>, Vec<_>) =
        shard.members.iter().partition(|m| seen.sighting(m).is_mute());
    !gone.is_empty()
        && !others.is_empty()
        && others.iter().all(copies)
        && sole_holder(shard, seen).is_none()
}

/// The silent primary whose keys the other members lack almost entirely. No plan goes on without it.
#[must_use]
pub fn sole_holder<'a>(shard: &'a Shard, seen: &Observation) -> Option<&'a Address> {
    holder_of_more(shard, are_nearly_all_missing, seen)
}

/// The silent member that led last and keeps its keys on disk, if so many of them `are_missing` at all that answer.
#[must_use]
pub fn holder_of_more<'a>(
    shard: &'a Shard,
    are_missing: fn(u64, u64) -> bool,
    seen: &Observation,
) -> Option<&'a Address> {
    if sentinels::promoted_stranger(&shard.members, seen).is_some() {
        return None;
    }
    let reports = || shard.members.iter().filter_map(|node| seen.report(node));
    shard.members.iter().filter(|node| still_leads(node, seen)).find(|node| {
        let held = seen.led_with(node);
        held.is_some_and(|held| {
            !held.transient && reports().all(|report| are_missing(held.keys, report.keys))
        })
    })
}
