//! Recognises replicas that connect to their primary from another IP than the one they listen on, as hosts with several
//! interfaces and nodes behind NAT do. A primary lists a replica by that source IP and the port that the replica states.

use std::collections::BTreeMap;

use super::observation::Observation;
use super::report::Report;
use crate::model::Address;

/// Gives each such entry in a primary's list the address at which Reeve reaches the replica.
pub(super) fn recognise_replicas(seen: &mut Observation) {
    let recognised: Vec<_> = seen
        .reports()
        .map(|(node, report)| (node.clone(), replicas_by_entry(node, report, seen)))
        .filter(|(_, replicas)| !replicas.is_empty())
        .collect();
    for (node, replicas) in recognised {
        let Some(report) = seen.report_mut(&node) else { continue };
        for (position, replica) in replicas {
            if let Some(entry) = report.replication.replicas.get_mut(position) {
                entry.listed_as = Some(std::mem::replace(&mut entry.address, replica));
            }
        }
    }
}

/// The known replicas behind the unknown entries of a primary, by position in its list. Entries with one port are matched
/// only if exactly as many connected replicas with that port are missing from the list: otherwise one may be a foreign node.
fn replicas_by_entry(
    primary: &Address,
    theirs: &Report,
    seen: &Observation,
) -> Vec<(usize, Address)> {
    let entries = &theirs.replication.replicas;
    let mut unknown_by_port: BTreeMap<u16, Vec<(u64, usize)>> = BTreeMap::new();
    for (position, entry) in entries.iter().enumerate() {
        if !seen.nodes.contains_key(&entry.address) {
            unknown_by_port.entry(entry.address.port()).or_default().push((entry.offset, position));
        }
    }
    let mut matched = Vec::new();
    for (port, mut unknown) in unknown_by_port {
        let is_missing = |(node, own): &(&Address, &Report)| {
            let link = &own.replication;
            (link.sync_in_progress || (link.link_up && link.replid == theirs.replication.replid))
                && seen.is_followed(primary, own)
                && is_listed_by_source_ip(node, own, port)
                && entries.iter().all(|entry| entry.address != **node)
        };
        let missing = seen.reports().filter(is_missing);
        let mut missing: Vec<_> =
            missing.map(|(node, own)| (own.replication.offset, node)).collect();
        if missing.len() == unknown.len() {
            // Replicas with the same port differ only in how far they have come.
            unknown.sort_unstable();
            missing.sort_unstable();
            let pairs = unknown.into_iter().zip(missing);
            matched.extend(pairs.map(|((_, position), (_, node))| (position, node.clone())));
        }
    }
    matched
}

/// Whether a replica announces no host, and states this port to its primary.
fn is_listed_by_source_ip(node: &Address, own: &Report, port: u16) -> bool {
    own.contact.as_ref().map_or(node.port() == port, |contact| {
        contact.announced_host.is_none()
            && contact.address_for(node, contact.tls_replication).port() == port
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::Role;
    use crate::observed::report::Attached;
    use crate::planner::made;

    /// The addresses in the primary's list, if its replica is listed at each of these hosts.
    fn recognised(hosts: &[&str]) -> (Address, Vec<Address>) {
        let (_, mut seen) = made(1, 2);
        let with_role = |role| seen.reports().find(|(_, it)| it.role == role).unwrap().0.clone();
        let (primary, replica) = (with_role(Role::Primary), with_role(Role::Replica));
        let history = seen.report(&primary).unwrap().replication.replid.clone();
        let link = &mut seen.report_mut(&replica).unwrap().replication;
        (link.link_up, link.replid) = (true, history);
        let entry = |host: &&str| Attached {
            address: Address::new(host, replica.port()).unwrap(),
            listed_as: None,
            state: "online".to_owned(),
            offset: 0,
            lag_seconds: 0,
        };
        seen.report_mut(&primary).unwrap().replication.replicas = hosts.iter().map(entry).collect();
        recognise_replicas(&mut seen);
        let listed = &seen.report(&primary).unwrap().replication.replicas;
        (replica, listed.iter().map(|entry| entry.address.clone()).collect())
    }

    #[test]
    fn a_replica_is_recognised_only_if_no_foreign_node_could_be_meant() {
        let (replica, listed) = recognised(&["10.9.9.1"]);
        assert_eq!(listed, [replica]);
        let (replica, listed) = recognised(&["10.9.9.1", "10.9.9.2"]);
        assert!(!listed.contains(&replica), "{listed:?}");
        let (_, listed) = recognised(&[replica.host(), "10.9.9.2"]);
        assert_eq!(listed[1].host(), "10.9.9.2");
    }
}
