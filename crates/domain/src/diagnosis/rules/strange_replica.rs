//! A node outside the topology replicates from a non-cluster member, as when a node that was
//! replaced while dead comes back. It is unmanaged, and Sentinels may promote it.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnosis::prelude::*;
use crate::model::Shard;
use crate::observed::sentinels::{SentinelGroup, is_listed_as_replica, promoted_stranger};
use crate::observed::single_shard::is_chained;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Evidence { seen, leavers, .. } = evidence;
    let Some(state) = evidence.single_shard() else { return Some(vec![]) };
    // `no_primary` has the advice for such a node, which must not be stopped any more.
    if promoted_stranger(&state.shard.members, seen).is_some() {
        return Some(vec![]);
    }
    let primary = state.primary.settled()?;
    seen.report(primary)?;
    let members = state.shard.members.iter().chain([primary]);
    let mut strange: BTreeMap<&Address, &Address> = members
        .flat_map(|member| {
            strangers_of(member, &state.shard, evidence).map(move |node| (node, member))
        })
        .collect();
    // After a failover, a leaver may be replicating from a replica.
    strange.extend(leavers.keys().filter_map(|node| {
        let report = seen.report(node).filter(|r| is_chained(r, &state.shard, seen))?;
        Some((node, report.replication.primary.as_ref()?))
    }));
    // A marked node was removed by a plan; `returned_node` reports it.
    strange.retain(|node, _| seen.marks_on(node).all(|m| m.what.identity().is_none()));
    let finding = |(node, followed): (&Address, &Address)| {
        let standing = match standing_with_sentinels(node, evidence) {
            _ if leavers.contains_key(node) => Standing::Leaver,
            // Sentinels learn of replicas only from the primary.
            Standing::Hidden if followed != primary => Standing::Harmless,
            standing => standing,
        };
        let subject = Subject { node: Some(node.clone()), shard: Some(state.shard.id) };
        finding(node, followed, subject, standing)
    };
    Some(strange.into_iter().map(finding).collect())
}

/// The replicas that a member lists and the spec does not.
fn strangers_of<'a>(
    member: &Address,
    shard: &Shard,
    evidence: &Evidence<'a>,
) -> impl Iterator<Item = &'a Address> + use<'a> {
    let Evidence { wanted, seen, .. } = *evidence;
    let attached = seen.report(member).into_iter().flat_map(|report| &report.replication.replicas);
    let attached = attached.map(|attached| &attached.address);
    // A member with several addresses may connect from another one than it is known by.
    let unlisted = shard.members.iter().filter(|other| {
        let copies = |r: &Report| r.replication.link_up && seen.is_followed(member, r);
        attached.clone().all(|node| node != *other) && seen.report(other).is_some_and(copies)
    });
    let ports: BTreeSet<u16> = unlisted.map(Address::port).collect();
    attached.filter(move |node| {
        wanted.spec.nodes().iter().all(|ours| ours.address != **node)
            && !ports.contains(&node.port())
    })
}

#[derive(Debug, Clone, Copy)]
enum Standing {
    /// An unfinished plan was to remove it.
    Leaver,
    /// Sentinels would consider it in their next failover.
    Promotable,
    /// Sentinels do not show it, which does not keep them from promoting it.
    Hidden,
    Harmless,
}

fn standing_with_sentinels(node: &Address, evidence: &Evidence<'_>) -> Standing {
    let Some(group) = SentinelGroup::of(evidence.wanted) else { return Standing::Harmless };
    let seen = evidence.seen;
    if group.sentinels.iter().any(|sentinel| group.may_choose(sentinel, node, seen)) {
        Standing::Promotable
    } else if is_listed_as_replica(node, seen) || group.watches(seen).next().is_none() {
        Standing::Harmless
    } else {
        Standing::Hidden
    }
}

fn finding(node: &Address, primary: &Address, subject: Subject, standing: Standing) -> Finding {
    let otherwise = remedy!["To make it a member as it is, add it. Otherwise stop it." => template("add_replica", Some(node))];
    let mute = remedy!["If somebody keeps it on purpose, as for backups, mute this."];
    let (severity, remedy) = match standing {
        Standing::Leaver => (
            Severity::Info,
            remedy![
                "A plan that was to take it out broke off: retry that plan, or revert it. Do not empty the node by hand, since it may be the only replica with all data."
            ],
        ),
        Standing::Promotable => (
            Severity::Warning,
            remedy![
                "The Sentinels may promote it at any time, so do not empty it. If somebody keeps it on purpose, as for backups, keep them from that." => send(node, "CONFIG SET replica-priority 0")
            ] + otherwise
                + remedy![
                    "Keep it stopped until the Sentinels show it as down and a repair has made them forget it: until then they make whatever runs at that address a replica again."
                ],
        ),
        Standing::Hidden => (
            Severity::Info,
            remedy![
                "The Sentinels do not show it, as with `replica-announced no`, but may still promote it unless it has `replica-priority 0`: check that, and do not empty it."
            ] + mute
                + otherwise,
        ),
        Standing::Harmless => (Severity::Info, mute + otherwise),
    };
    Finding {
        severity,
        title: format!("{node} follows {primary} and is no node of this topology"),
        detail: format!("{primary} lists {node} among its replicas"),
        evidence: json!({ "node": node, "primary": primary }),
        subject,
        remedy,
    }
}
