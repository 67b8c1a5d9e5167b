//! A cluster node answers Reeve, but its peers cannot reach it. Usually its cluster bus port is
//! closed, or it announces the wrong one.

use std::collections::BTreeSet;

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::model::node::Address;
use crate::observed::cluster::view::Peer;
use crate::observed::cluster::{entries_about, is_isolated, odd_announcement};
use crate::steps::load_certificates::{REFUSED_BY_BUS, is_refused_by_bus};

#[derive(Debug, Default)]
pub struct IsolatedNode;

impl Diagnosis for IsolatedNode {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let seen = evidence.seen;
        let missed = seen.gossip().filter(|(_, peer)| peer.is_missed());
        let missed: BTreeSet<_> = missed.map(|(id, _)| id).collect();
        let is_suspect = |node| seen.view(node).is_some_and(|view| missed.contains(&view.my_id));
        let members = evidence.members().map(|(node, _)| node);
        let certificate = certificate_advice(evidence).unwrap_or_default();
        let isolated = members.filter(|node| is_suspect(*node) && is_isolated(node, seen));
        let isolated = isolated.map(|node| {
            let mut finding = finding(node, &entries_about(node, seen));
            if let Some(announced) = odd_announcement(node, seen) {
                finding.remedy.text = format!(
                    "{node} announces {announced}, which is not its own: correct `cluster-announce-ip` and `cluster-announce-port` there. If those are right: {}",
                    finding.remedy.text
                );
            }
            finding.remedy.text.insert_str(0, &certificate);
            finding
        });
        Some(isolated.collect())
    }

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::JudgesWhileIdle
    }
}

/// Advice to prepend if the bus refuses a member's certificate. Ends with a space.
pub(super) fn certificate_advice(evidence: &Evidence<'_>) -> Option<String> {
    let (member, _) = evidence.members().find(|(_, r)| is_refused_by_bus(r, r.contact.as_ref()))?;
    Some(format!(
        "The certificate of {member} {REFUSED_BY_BUS} (rotate_certificates). If that does not help: "
    ))
}

fn finding(node: &Address, entries: &[&Peer]) -> Finding {
    let (missed, others) = (entries.iter().filter(|peer| peer.is_missed()).count(), entries.len());
    let port = entries
        .iter()
        .find_map(|peer| peer.bus_port)
        .or(node.default_bus_port())
        .map_or("unknown".to_owned(), |p| p.to_string());
    Finding {
        severity: Severity::Warning,
        title: format!("The cluster does not reach {node}"),
        detail: format!(
            "{node} answers Reeve, and {missed} of {others} other nodes miss it: they speak to it over the cluster bus, at port {port}"
        ),
        evidence: json!({ "node": node, "bus_port": port, "missed_by": missed, "others": others }),
        subject: Subject::node(node),
        remedy: Remedy::by_hand(format!(
            "Open port {port} of {} for all other nodes. If it is not the port at which {node} listens (its own port + 10000 by default), {} has it tell the right one. If nodes have new addresses, as `CLUSTER NODES` shows, a repair introduces them again.",
            node.host(),
            command(node, "CONFIG SET cluster-announce-bus-port 0")
        )),
    }
}
