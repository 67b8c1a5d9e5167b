//! Some cluster nodes do not reach each other, while most others reach both. All works until a
//! failover needs that link.

use std::collections::BTreeMap;

use super::isolated_node::certificate_advice;
use crate::diagnosis::prelude::*;
use crate::observed::cluster;
use crate::observed::cluster::bus_links;

/// Two zones without a route between them have thousands of broken links.
const LINKS_SHOWN: usize = 50;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let seen = evidence.seen;
    let mut links = bus_links::broken(seen);
    // `isolated_node` reports the nodes that most others miss.
    let mut isolation_by_node = BTreeMap::new();
    let mut is_isolated =
        |node| *isolation_by_node.entry(node).or_insert_with(|| cluster::is_isolated(node, seen));
    links.retain(|(one, other)| !is_isolated(*one) && !is_isolated(*other));
    if links.is_empty() {
        return Some(vec![]);
    }
    let pairs: Vec<String> = links.iter().map(|(a, b)| format!("{a} with {b}")).collect();
    let nodes =
        isolation_by_node.into_keys().filter(|node| bus_links::has_too_few_voters(node, seen));
    let unelectable: Vec<String> = nodes.map(Address::to_string).collect();
    let then = match unelectable.is_empty() {
        true => "A failover may lack votes, or leave a primary refusing its clients".to_owned(),
        false => format!("{} would get too few votes to take over", list(&unelectable)),
    };
    Some(vec![Finding {
        severity: Severity::Warning,
        title: "Some nodes of the cluster do not reach each other".to_owned(),
        detail: format!("These links of the cluster bus are broken: {}. {then}", list(&pairs)),
        evidence: json!({ "links": Vec::from_iter(links.iter().take(LINKS_SHOWN)), "count": links.len(), "unelectable": unelectable }),
        subject: Subject::default(),
        remedy: remedy![
            "Have firewalls and routes let every node reach the cluster bus port of every other (its own port + 10000 by default), in both directions.",
        ].only_after(certificate_advice(evidence)),
    }])
}
