//! A node that was removed while unreachable is back. It has its old data, and believes that it is
//! still a member.

use std::collections::BTreeMap;

use crate::diagnosis::prelude::*;
use crate::model::{ClusterNodeId, Topology};
use crate::observed::cluster::served_by;
use crate::operations::repair;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Evidence { wanted, seen, leavers, .. } = evidence;
    // Skip leavers of an unfinished plan, which a retry handles. But keep returned nodes that a
    // failed repair lists as leavers without a shard.
    let returned = repair::returned(wanted, seen).into_iter();
    let returned = returned
        .filter(|(node, back)| leavers.get(node).is_none_or(|leaver| leaver.shard == back.shard))
        .map(|(node, _)| node);
    let is_in_doubt = |node: &Address| evidence.plan_active && !left_while_dead(node, seen);
    let findings = returned.map(|node| (!is_in_doubt(&node)).then(|| finding(node, seen)));
    findings.chain(of_replaced_cluster(wanted, seen).into_iter().map(Some)).collect()
}

/// Whether the node's mark has an empty identity, as when a non-cluster node was removed while
/// unreachable. Any other marked node may be one that the active plan is removing.
fn left_while_dead(node: &Address, seen: &Observation) -> bool {
    seen.marks_on(node).filter_map(|mark| mark.what.identity()).any(ClusterNodeId::is_unknown)
}

fn finding(node: Address, seen: &Observation) -> Finding {
    let report = seen.report(&node);
    let keys = report.map_or(0, |report| report.keys);
    // Outside of clusters nothing keeps it from taking writes that nobody else has.
    if report.is_some_and(|r| !r.cluster_enabled && r.role == Role::Primary && keys > 0) {
        let remedy = match report.is_some_and(|r| r.replication.connected_replicas > 0) {
            true => remedy![
                "Do not empty or stop {node}: other servers replicate it. See which." => send(&node, "INFO replication"),
                "If they are members, follow the other findings. Otherwise its address may belong to another deployment by now.",
            ],
            false => remedy![
                "Have clients ask for the primary and not use fixed addresses. Make sure that {node} is not another deployment's by now.",
                "Save what only it holds." => send(&node, "--rdb FILE"),
                "Then stop it, or empty it so that it can be a member again." => empty([&node], Some("FLUSHALL"), None, seen),
            ],
        };
        return Finding {
            severity: Severity::Critical,
            title: format!("{node} was taken out, but runs as a primary"),
            detail: format!(
                "It holds {keys} and takes writes of all clients that still have its address",
                keys = count(keys, "key")
            ),
            evidence: json!({ "node": node, "keys": keys }),
            remedy,
            subject: Subject::node(&node),
        };
    }
    if let Some(finding) = serves_beside_members(&node, seen) {
        return finding;
    }
    let is_needed = |own: &Report| {
        own.serves()
            || own
                .replication
                .primary
                .as_ref()
                .is_some_and(|primary| seen.report(primary).is_none())
    };
    let has_rejoined = seen.view(&node).is_some_and(|own| {
        let others = seen
            .nodes
            .keys()
            .filter(|other| seen.marks_on(other).all(|mark| mark.what.identity().is_none()));
        others.filter_map(|other| seen.view(other)).any(|view| view.knows(&own.my_id))
    });
    let remedy = match has_rejoined && keys > 0 && report.is_some_and(is_needed) {
        true => remedy![
            "Do not stop or empty {node}: it may have the only live copy of its shard. Follow `no_primary` first, if that is open.",
            "Make it a member again." => ask("accept_drift"),
        ],
        false => remedy![
            "A repair deletes its keys and makes it blank, so that it can be a member again. Or stop it." => plan("repair"),
        ],
    };
    Finding {
        severity: Severity::Warning,
        title: format!("{node} was taken out, but runs and has not been reset"),
        detail: match has_rejoined {
            true => format!(
                "It has rejoined the cluster with {keys}, and can be elected",
                keys = count(keys, "key")
            ),
            false => format!(
                "It still believes that it is a member and has {keys}; the members do not let it in. Clients that still have its address may read old data there",
                keys = count(keys, "key")
            ),
        },
        evidence: json!({ "node": node, "keys": keys }),
        subject: Subject { node: Some(node), shard: None },
        remedy,
    }
}

/// The finding for a former primary of a cluster that keeps slots which others serve by now. With the higher epoch it
/// never gives them up.
fn serves_beside_members(node: &Address, seen: &Observation) -> Option<Finding> {
    let (report, view) = (seen.report(node)?, seen.view(node).filter(|view| view.state_ok)?);
    let slots = view.my_slots().intersection(&served_by(seen, |other| other != node));
    (report.serves() && !slots.is_empty()).then(|| Finding {
        severity: Severity::Critical,
        title: format!("{node} was taken out, but runs as a primary"),
        detail: format!(
            "It holds {}, and takes writes for {} that members serve too, from all clients that still have its address",
            count(report.keys, "key"),
            count(slots.count() as u64, "slot")
        ),
        evidence: json!({ "node": node, "keys": report.keys }),
        remedy: remedy![
            "Save its keys, which may be the only copy. Do not introduce it to the members: they would drop their keys of those slots." => send(node, "--rdb FILE"),
            "Stop {node} and its replicas.",
        ],
        subject: Subject::node(node),
    })
}

/// The findings for the primaries of a cluster that was replaced as a whole, and runs again. They know no member, so no
/// plan resets them.
fn of_replaced_cluster(wanted: &Topology, seen: &Observation) -> Vec<Finding> {
    let members = wanted.layout.members();
    let marks = seen.marks.iter().filter(|mark| !members.contains(&mark.node));
    let former: BTreeMap<&ClusterNodeId, &Address> =
        marks.filter_map(|mark| Some((mark.what.identity()?, &mark.node))).collect();
    // A node that was given to another deployment has another id, or knows other nodes.
    let is_back = |(id, node): &(&&ClusterNodeId, &&Address)| {
        let views = || members.iter().filter_map(|member| seen.view(member));
        seen.view(node).is_some_and(|view| {
            let peers = || view.peers.keys().filter(|peer| *peer != **id);
            view.my_id == ***id
                && peers().any(|peer| former.contains_key(peer))
                && !views().any(|member| view.knows(&member.my_id))
        })
    };
    let finding = |(_, node): (&&ClusterNodeId, &&Address)| {
        let remedy = remedy![
            "{node} belongs to the cluster that this one replaced. Do not introduce the two to each other.",
            "To go on with the new one, save its keys, and then stop all of the old nodes." => send(node, "--rdb FILE"),
            "To go back to the old one, keep a copy of the spec, delete the topology, which changes no node, and adopt {node}.",
        ];
        Some(Finding { remedy, ..serves_beside_members(node, seen)? })
    };
    former.iter().filter(is_back).filter_map(finding).collect()
}
