//! A cluster node answers Reeve, but its peers cannot reach it. Usually its cluster bus port is
//! closed, or it announces the wrong one.

use std::collections::BTreeSet;

use crate::diagnosis::prelude::*;
use crate::observed::cluster::view::Peer;
use crate::observed::cluster::{entries_about, is_isolated, odd_announcement};
use crate::steps::load_certificates::{REFUSED_BY_BUS, is_refused_by_bus};

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let seen = evidence.seen;
    let missed = seen.gossip().filter(|(_, peer)| peer.is_missed());
    let missed: BTreeSet<_> = missed.map(|(id, _)| id).collect();
    let is_suspect = |node| seen.view(node).is_some_and(|view| missed.contains(&view.my_id));
    let members = evidence.members().map(|(node, _)| node);
    let certificate = certificate_advice(evidence);
    let isolated = members.filter(|node| is_suspect(*node) && is_isolated(node, seen));
    let isolated = isolated.map(|node| {
        let mut finding = finding(node, &entries_about(node, seen));
        let announced = odd_announcement(node, seen).map(|announced| remedy![
            "{node} announces {announced}, which is not its own: correct `cluster-announce-ip` and `cluster-announce-port` there, unless those are right."
        ]);
        finding.remedy = finding.remedy.only_after(announced).only_after(certificate.clone());
        finding
    });
    Some(isolated.collect())
}

/// A caution if the bus refuses a member's certificate.
pub(super) fn certificate_advice(evidence: &Evidence<'_>) -> Option<Remedy> {
    let (member, _) = evidence.members().find(|(_, r)| is_refused_by_bus(r, r.contact.as_ref()))?;
    Some(
        remedy!["The certificate of {member} {REFUSED_BY_BUS}." => template("rotate_certificates", None)],
    )
}

fn finding(node: &Address, entries: &[&Peer]) -> Finding {
    let (missed, others) = (entries.iter().filter(|peer| peer.is_missed()).count(), entries.len());
    let port = entries
        .iter()
        .find_map(|peer| peer.bus_port)
        .or(node.default_bus_port())
        .map_or("unknown".to_owned(), |p| p.to_string());
    let host = node.host();
    Finding {
        severity: Severity::Warning,
        title: format!("The cluster does not reach {node}"),
        detail: format!(
            "{node} answers Reeve, and {missed} of {others} other nodes miss it: they speak to it over the cluster bus, at port {port}"
        ),
        evidence: json!({ "node": node, "bus_port": port, "missed_by": missed, "others": others }),
        subject: Subject::node(node),
        remedy: remedy![
            "Open port {port} of {host} for all other nodes.",
            "If that is not the port at which {node} listens (its own port + 10000 by default), have it tell the right one." => send(node, "CONFIG SET cluster-announce-bus-port 0"),
            "If nodes have new addresses, as `CLUSTER NODES` shows, a repair introduces them again." => ask("repair"),
        ],
    }
}
