//! A cluster node answers Reeve, but its peers cannot reach it. Usually its cluster bus port is
//! closed, or it announces the wrong one.

use std::collections::BTreeSet;

use serde_json::json;

use crate::domain::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::domain::diagnosis::rule::{Diagnosis, DuringPlans, Evidence};
use crate::domain::model::node::Address;
use crate::domain::observed::cluster::odd_announcement;
use crate::domain::observed::cluster::view::{ClusterView, Peer};
use crate::domain::steps::load_certificates::{REFUSED_BY_BUS, is_refused_by_bus};

#[derive(Debug, Default)]
pub struct IsolatedNode;

impl Diagnosis for IsolatedNode {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let views = evidence.members().filter_map(|(node, r)| Some((node, r.cluster.as_ref()?)));
        let views: Vec<(&Address, &ClusterView)> = views.collect();
        let missed = evidence.seen.gossip().filter(|(_, peer)| peer.is_missed());
        let missed: BTreeSet<_> = missed.map(|(id, _)| id).collect();
        let certificate = mend_certificate(evidence).unwrap_or_default();
        let suspects = views.iter().filter(|(_, view)| missed.contains(&view.my_id));
        let isolated = suspects.filter_map(|(node, view)| {
            let others = views.iter().filter(|(other, _)| other != node);
            let entries: Vec<&Peer> =
                others.filter_map(|(_, other)| other.peers.get(&view.my_id)).collect();
            let missed = entries.iter().filter(|peer| peer.is_missed()).count();
            let port = entries.iter().find_map(|peer| peer.bus_port);
            (missed * 2 > entries.len()).then(|| {
                let mut finding = finding(node, port, missed, entries.len());
                if let Some(announced) = odd_announcement(node, evidence.seen) {
                    finding.remedy.text = format!(
                        "{node} announces {announced}, which is not its own: correct `cluster-announce-ip` and `cluster-announce-port` there. If those are right: {}",
                        finding.remedy.text
                    );
                }
                finding.remedy.text.insert_str(0, &certificate);
                finding
            })
        });
        Some(isolated.collect())
    }

    fn during_plans(&self) -> DuringPlans {
        DuringPlans::JudgesWhileIdle
    }
}

/// Advice to prepend if the bus refuses a member's certificate. Ends with a space.
pub(super) fn mend_certificate(evidence: &Evidence<'_>) -> Option<String> {
    let (member, _) = evidence.members().find(|(_, r)| is_refused_by_bus(r, r.contact.as_ref()))?;
    Some(format!(
        "The certificate of {member} {REFUSED_BY_BUS} (rotate_certificates). If that does not help: "
    ))
}

fn finding(node: &Address, port: Option<u16>, missed: usize, others: usize) -> Finding {
    let port = port.or(node.default_bus_port()).map_or("unknown".to_owned(), |p| p.to_string());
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
