//! Host names that have come to lead to another server than before. Reeve identifies nodes by address and follows a name,
//! while replicas keep their links to the former server.

use super::aliases::names;
use super::nodes::condition::max_ping_gap;
use super::observation::Observation;
use super::replicas::divergence::is_forked;
use super::report::Report;
use super::sighting::{OF_ANOTHER_TOPOLOGY, Sighting, Silence};
use crate::model::Address;

/// Begins the message of a node that counts as silent, because its address leads to a server that is known by another.
pub const LEADS_ELSEWHERE: &str = "this address leads to the same process as";

#[must_use]
pub fn leads_elsewhere(silence: &Silence) -> bool {
    silence.message.starts_with(LEADS_ELSEWHERE)
}

#[must_use]
pub fn leads_to_another_topology(silence: &Silence) -> bool {
    leads_elsewhere(silence) && silence.message.contains(OF_ANOTHER_TOPOLOGY)
}

/// Keeps the nodes silent whose addresses the keeper has found to lead to members of other topologies.
pub fn keep_others_members_silent(before: &Observation, seen: &mut Observation) {
    for (node, sighting) in &mut seen.nodes {
        let silence = before.sighting(node).silence();
        if let Some(silence) = silence.filter(|silence| leads_to_another_topology(silence)) {
            *sighting = Sighting::Silent(silence.clone());
        }
    }
}

/// Whether a replica follows `primary` by name, but its link goes to another server than the name leads to now.
#[must_use]
pub fn copies_former_server(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    let Some((own, theirs)) = seen.report(replica).zip(seen.report(primary)) else { return false };
    let is_named =
        primary.has_name() && theirs.serves() && !theirs.loading && !theirs.cluster_enabled;
    // Nodes are not read at the same instant, so the primary also has to lack a connection from it.
    let is_attached =
        || theirs.replication.replicas.iter().any(|r| names(&r.address, replica, seen));
    is_named
        && own.replication.link_up
        && seen.is_followed(primary, own)
        && is_forked(own, theirs)
        && !is_attached()
}

/// Whether a replica [copies the former server](copies_former_server), and that has missed no ping. A link to a host that
/// has vanished shows as up for a minute too.
#[must_use]
pub fn may_hear_former_server(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    let is_on_time = |own: &Report| {
        own.replication.last_io_seconds.is_some_and(|ago| ago < max_ping_gap(&own.settings).into())
    };
    copies_former_server(replica, primary, seen) && seen.report(replica).is_some_and(is_on_time)
}

/// Whether the former server still runs: the replica has also heard from it since the new one started.
#[must_use]
pub fn hears_former_server(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    let has_heard = |(own, theirs): (&Report, &Report)| {
        own.replication.last_io_seconds.is_some_and(|ago| ago < theirs.uptime_seconds)
    };
    may_hear_former_server(replica, primary, seen)
        && seen.report(replica).zip(seen.report(primary)).is_some_and(has_heard)
}

/// The nodes whose addresses may have just come to lead to a member of another topology: those that answer as a server
/// that was running before, and former primaries that return as another process.
#[must_use]
pub fn unfamiliar_nodes(before: &Observation, seen: &Observation) -> Vec<Address> {
    let is_unfamiliar = |(node, report): &(&Address, &Report)| match before.sighting(node) {
        _ if is_same_process(node, report, before) => false,
        Sighting::Seen(earlier) => {
            report.started_at().is_some_and(|start| start < earlier.observed_at)
        }
        Sighting::Silent(silence) => {
            leads_elsewhere(silence) || silence.ran_beside(report) || seen.has_deposed_mark(node)
        }
        Sighting::Unknown => false,
    };
    let data_nodes = seen.reports().filter(|(_, report)| report.sentinel.is_none());
    data_nodes.filter(is_unfamiliar).map(|(node, _)| node.clone()).collect()
}

/// Whether a report comes from the process that last answered as this node.
#[must_use]
pub fn is_same_process(node: &Address, report: &Report, before: &Observation) -> bool {
    match before.sighting(node) {
        Sighting::Seen(earlier) => earlier.run_id == report.run_id,
        Sighting::Silent(silence) => silence.run_id.as_ref() == Some(&report.run_id),
        Sighting::Unknown => false,
    }
}

/// A server that was found to be a member of another topology.
#[derive(Debug)]
pub struct OthersMember {
    run_id: String,
    ip: Option<String>,
}

impl OthersMember {
    /// How long the other topology's keeper may take to store a look at a process that has just started.
    const STORED_WITHIN_SECONDS: u64 = 20;

    #[must_use]
    pub fn new(report: &Report) -> Self {
        Self { run_id: report.run_id.clone(), ip: ip_of(report).cloned() }
    }

    /// Whether a report comes from this server, which may have just restarted.
    #[must_use]
    pub fn gave(&self, report: &Report) -> bool {
        let is_new = report.uptime_seconds < Self::STORED_WITHIN_SECONDS;
        self.run_id == report.run_id || (is_new && self.ip.as_ref() == ip_of(report))
    }
}

fn ip_of(report: &Report) -> Option<&String> {
    report.contact.as_ref().map(|contact| &contact.ip)
}
