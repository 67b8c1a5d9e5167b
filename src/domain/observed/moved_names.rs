//! Host names that have come to lead to another server than before. Reeve identifies nodes by address and follows a name,
//! while replicas keep their links to the former server.

use super::aliases::names;
use super::nodes::condition::max_ping_gap;
use super::observation::{Observation, Sighting, Silence};
use super::replicas::divergence::is_forked;
use super::report::Report;
use crate::domain::model::Address;

/// Begins the message of a node that counts as silent, because its address leads to a server that is known by another.
pub const LEADS_ELSEWHERE: &str = "this address leads to the same process as";

/// Continues [`LEADS_ELSEWHERE`] if that server belongs to another topology.
pub const OF_ANOTHER_TOPOLOGY: &str = "a member of";

#[must_use]
pub fn leads_elsewhere(silence: &Silence) -> bool {
    silence.message.starts_with(LEADS_ELSEWHERE)
}

/// Keeps the nodes silent whose addresses the keeper has found to lead to members of other topologies.
pub fn keep_others_members_silent(before: &Observation, seen: &mut Observation) {
    for (node, sighting) in &mut seen.nodes {
        let silence = before.sighting(node).silence().filter(|silence| leads_elsewhere(silence));
        if let Some(silence) = silence.filter(|s| s.message.contains(OF_ANOTHER_TOPOLOGY)) {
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

/// Whether a replica [copies the former server](copies_former_server), and that still runs. A link to a host that has
/// vanished shows as up for a minute too.
#[must_use]
pub fn hears_former_server(replica: &Address, primary: &Address, seen: &Observation) -> bool {
    let has_heard = |(own, theirs): (&Report, &Report)| {
        let lately = theirs.uptime_seconds.min(max_ping_gap(&own.settings).into());
        own.replication.last_io_seconds.is_some_and(|ago| ago < lately)
    };
    copies_former_server(replica, primary, seen)
        && seen.report(replica).zip(seen.report(primary)).is_some_and(has_heard)
}

/// The nodes whose addresses may have just come to lead to a member of another topology: those that answer as a server
/// that was running before, and former primaries that return as another process.
#[must_use]
pub fn unfamiliar_nodes(before: &Observation, seen: &Observation) -> Vec<Address> {
    let is_unfamiliar = |(node, report): &(&Address, &Report)| match before.sighting(node) {
        Sighting::Seen(earlier) => {
            earlier.run_id != report.run_id
                && report.started_at().is_some_and(|start| start < earlier.observed_at)
        }
        Sighting::Silent(silence) => {
            let led = silence.led_with.as_ref();
            let may_be_another = led.is_none_or(|led| led.run_id != report.run_id);
            let has_moved = silence.ran_beside(report) && (led.is_some() || node.has_name());
            leads_elsewhere(silence)
                || (may_be_another && (has_moved || seen.has_deposed_mark(node)))
        }
        Sighting::Unknown => false,
    };
    let data_nodes = seen.reports().filter(|(_, report)| report.sentinel.is_none());
    data_nodes.filter(is_unfamiliar).map(|(node, _)| node.clone()).collect()
}
