//! Replicas that hold another server's data, as after a mistaken `REPLICAOF` or `CLUSTER REPLICATE`.
//!
//! Such a replica keeps that data until its next full sync has arrived, also once it follows its own primary again. Its
//! offset and keys then say nothing about its shard, and promoting it would overwrite every real copy. Another replication
//! id does not prove that, since a primary gets a new one when it restarts. So the source is noted in the replica's report
//! while it is seen to copy it.

use crate::model::{Address, Layout, Shard};
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::ForeignData;

/// Sets `foreign_source` for the replicas that copy a stranger, or still have what they copied before.
pub fn note(layout: &Layout, before: &Observation, seen: &mut Observation) {
    for (shard, _) in layout.shards() {
        for member in &shard.members {
            let source = seen.report(member).and_then(|r| source(r, shard, layout, before, seen));
            if let Some(report) = seen.report_mut(member) {
                report.replication.foreign_source = source;
            }
        }
    }
}

fn source(
    replica: &Report,
    shard: &Shard,
    layout: &Layout,
    before: &Observation,
    seen: &Observation,
) -> Option<Address> {
    let link = &replica.replication;
    let primaries = || shard.members.iter().filter_map(|m| seen.report(m)).filter(|r| r.serves());
    // Outside of clusters, a copy that was split off from the primary continues its stream too, with other data.
    let is_related = |primary: &Report| {
        primary.shares(&link.replid) || (replica.cluster_enabled && replica.continues(primary))
    };
    if replica.role != Role::Replica || replica.keys == 0 || primaries().any(is_related) {
        return None;
    }
    if was_handed_over(shard, seen) {
        return None;
    }
    // Only the shard's own members count: the same data is not foreign in the shard that it comes from.
    let mut held = shard.members.iter().filter_map(|member| foreign_data(member, before));
    let known =
        held.find(|data| data.replid == link.replid && !shard.members.contains(&data.source));
    let known = known.map(|data| data.source);
    // A node that is leaving may still be the shard's primary.
    let is_stranger = |node: &&Address| match replica.cluster_enabled {
        true => !shard.members.contains(node) && layout.members().contains(node),
        false => !seen.nodes.contains_key(node),
    };
    let is_foreign = |node: &&Address| is_stranger(node) || seen.sighting(node).is_foreign();
    let copied = link.primary.as_ref().filter(|_| link.link_up).filter(is_foreign);
    known.or_else(|| copied.filter(|_| has_own_data(shard, replica, seen)).cloned())
}

/// Whether the shard was handed over to a server outside of it, whose data is the shard's own then: no member leads or
/// went silent as primary, all that answer have the same data, and one of them got there without a full sync.
fn was_handed_over(shard: &Shard, seen: &Observation) -> bool {
    let reports = || shard.members.iter().filter_map(|member| seen.report(member));
    let Some(resumed) = reports().find(|report| report.replication.before.is_some()) else {
        return false;
    };
    let has_led = |member| seen.sighting(member).silence().is_some_and(|s| s.led_with.is_some());
    reports().all(|r| r.role == Role::Replica && r.replication.replid == resumed.replication.replid)
        && !shard.members.iter().any(has_led)
}

/// The foreign data that a node holds, or held when it answered last.
fn foreign_data(node: &Address, seen: &Observation) -> Option<ForeignData> {
    match seen.report(node) {
        Some(report) => ForeignData::of(report),
        None => seen.sighting(node).silence()?.foreign_data.as_deref().cloned(),
    }
}

/// Whether a primary of the shard has keys, or had them until it fell silent, that `replica` is no copy of.
fn has_own_data(shard: &Shard, replica: &Report, seen: &Observation) -> bool {
    let silences = || shard.members.iter().filter_map(|node| seen.sighting(node).silence());
    let was_copied = silences()
        .filter_map(|s| s.led_with.as_ref()?.replid.as_ref())
        .any(|id| replica.shares(id));
    let has_data = |node: &Address| match seen.report(node) {
        Some(report) => {
            report.serves()
                && report.keys > 0
                && seen.marks_on(node).all(|m| m.what.emptied().is_none())
        }
        None => seen.sighting(node).silence().is_some_and(|silence| silence.led_as.is_some()),
    };
    !was_copied && shard.members.iter().any(has_data)
}

/// Whether a node is known to hold another server's data.
#[must_use]
pub fn is_foreign_copy(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|report| report.replication.foreign_source.is_some())
}

/// The server outside of the topology that a non-cluster node is copying right now, if its keys are none of this shard's.
/// Either somebody pointed it there, or its address belongs to another deployment's replica by now.
#[must_use]
pub fn copied_stranger<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let link = &seen.report(node).filter(|r| !r.cluster_enabled && r.keys > 0)?.replication;
    let followed = link.primary.as_ref().filter(|a| link.link_up && !seen.nodes.contains_key(a))?;
    // A replica may know its own primary by another address.
    let is_ours =
        |(_, other): (_, &Report)| other.role == Role::Primary && other.shares(&link.replid);
    (!seen.reports().any(is_ours)).then_some(followed)
}
