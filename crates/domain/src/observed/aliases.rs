//! Normalizes an observation to one address per node, since nodes may know each other by several.

use std::collections::{BTreeMap, BTreeSet};

use super::observation::Observation;
use super::report::Report;
use super::sighting::Sighting;
use super::source_addresses::recognise_replicas;
use crate::model::{Address, Mode, Spec};

/// Replaces each alias in the reports with the address at which Reeve reaches the node. An alias is
/// kept if several nodes have it, or if it was itself looked at. Node tables that are then equal
/// are shared.
pub fn normalize_addresses(seen: &mut Observation) {
    rename_aliases(seen);
    recognise_replicas(seen);
    seen.share_tables();
}

fn rename_aliases(seen: &mut Observation) {
    let mut nodes: BTreeMap<Address, Option<Address>> = BTreeMap::new();
    for node in seen.nodes.keys() {
        let contact = seen.contact(node);
        for alias in contact.map(|contact| contact.aliases(node)).unwrap_or_default() {
            if !seen.nodes.contains_key(&alias) {
                let known = nodes.entry(alias).or_insert_with(|| Some(node.clone()));
                known.take_if(|known| known != node);
            }
        }
    }
    nodes.retain(|_, node| node.is_some());
    if nodes.is_empty() {
        return;
    }
    let rename = |address: &mut Address| {
        if let Some(Some(node)) = nodes.get(address) {
            *address = node.clone();
        }
    };
    seen.change_tables(
        |_| true,
        |peers| peers.values_mut().filter_map(|peer| peer.address.as_mut()).for_each(rename),
    );
    for (node, sighting) in &mut seen.nodes {
        if let Sighting::Seen(report) = sighting {
            for_each_address(report, rename);
            report.replication.follows_itself |= report.replication.primary.as_ref() == Some(node);
        }
    }
}

/// Like [`normalize_addresses`], for a deployment whose addresses come from the nodes themselves.
/// First drops each unreachable address that is an alias of a node that answered.
pub fn call_unreachable_by_another(seen: &mut Observation) {
    let contact = |node: &Address| seen.report(node)?.contact.as_ref().map(|c| c.aliases(node));
    let answering: BTreeSet<Address> = seen.nodes.keys().filter_map(contact).flatten().collect();
    seen.nodes.retain(|node, sighting| {
        matches!(sighting, Sighting::Seen(_)) || !answering.contains(node)
    });
    normalize_addresses(seen);
}

/// The addresses that lead to the same process as a member does, each with that member. `counts`
/// selects which addresses of other nodes are checked too.
///
/// A virtual address that follows the primary does so after a failover. Taken for a node of its
/// own, it would be a rival or a leftover, and whatever Reeve did to it would hit that member.
#[must_use]
pub fn second_addresses(
    spec: &Spec,
    counts: impl Fn(&Address) -> bool,
    before: Option<&Observation>,
    seen: &Observation,
) -> Vec<(Address, Address)> {
    if spec.mode() == Mode::Cluster {
        return vec![];
    }
    let members: BTreeSet<&Address> = spec.nodes().iter().map(|node| &node.address).collect();
    let all = seen.reports().filter(|(node, _)| members.contains(node) || counts(node));
    // The own address of a process is the one that reaches it directly, or that did so before.
    let rank = |(node, report): &(&Address, &Report)| {
        let is_direct = report.contact.as_ref().is_some_and(|contact| !contact.forwarded);
        let earlier = before.and_then(|before| before.report(node));
        (is_direct, earlier.is_some_and(|earlier| earlier.run_id == report.run_id))
    };
    let second = |(node, report): (&Address, &Report)| {
        let same = all.clone().filter(|(m, r)| members.contains(m) && r.run_id == report.run_id);
        let (own, _) = same.max_by_key(rank)?;
        (own != node).then(|| (node.clone(), own.clone()))
    };
    all.clone().filter_map(second).collect()
}

/// Whether `address` is `node` or one of its aliases.
#[must_use]
pub fn names(address: &Address, node: &Address, seen: &Observation) -> bool {
    let contact = seen.contact(node);
    address == node || contact.is_some_and(|contact| contact.aliases(node).contains(address))
}

/// Visits every node address in a report, except those in its cluster node table.
fn for_each_address(report: &mut Report, visit: impl Fn(&mut Address)) {
    report.replication.primary.iter_mut().for_each(&visit);
    report.replication.replicas.iter_mut().for_each(|replica| visit(&mut replica.address));
    for watch in report.sentinel.iter_mut().flat_map(|view| view.watches.values_mut()) {
        watch.primary.iter_mut().for_each(&visit);
        watch.replicas.iter_mut().for_each(|replica| visit(&mut replica.address));
        let sentinels = watch.sentinels.values_mut();
        sentinels.filter_map(|sentinel| sentinel.address.as_mut()).for_each(&visit);
    }
}
