//! The `/metrics` of the nodes that this instance watches. A gauge expires a minute after its last
//! update, so each topology is exported by the instance that keeps it.

use std::collections::{BTreeMap, BTreeSet};

use crate::domain::diagnosis::Rule;
use crate::domain::diagnosis::finding::{Finding, Severity, Subject};
use crate::domain::model::node::Address;
use crate::domain::observed::failovers::events::{
    Downtime, FailoverCause, FailoverEvent, FailureReason,
};
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::shard_state::ReplicaState;
use crate::domain::observed::topology_state::{Phase, without_primary};
use crate::store::topologies::StoredTopology;

/// Sets the gauges of a topology's nodes and shards.
pub fn show(stored: &StoredTopology, seen: &Observation, health: &BTreeMap<Address, Health>) {
    let topology = &stored.wanted.name;
    begin_counting(topology);
    // A node that was removed while dead is still looked for, but must not raise alerts.
    let spec = &stored.wanted.spec;
    let named = spec.nodes().iter().chain(spec.sentinels()).map(|node| &node.address);
    let named: BTreeSet<&Address> = named.chain(stored.leavers.keys()).collect();
    for node in seen.nodes.keys().filter(|node| named.contains(node)) {
        let up = health.get(node) == Some(&Health::Up);
        let labels = [("topology", topology.clone()), ("node", node.to_string())];
        metrics::gauge!("reeve_node_up", &labels).set(f64::from(u8::from(up)));
        if let Some(Report { memory, .. }) = seen.report(node) {
            metrics::gauge!("reeve_node_memory_bytes", &labels).set(memory.used_bytes as f64);
            metrics::gauge!("reeve_node_memory_limit_bytes", &labels).set(memory.max_bytes as f64);
        }
    }
    let now = stored.phase(seen);
    for phase in Phase::ALL {
        let labels = [("topology", topology.clone()), ("phase", phase.as_str().to_owned())];
        metrics::gauge!("reeve_topology_phase", &labels).set(f64::from(u8::from(phase == now)));
    }
    let shards = stored.shards(seen);
    let missed = without_primary(&shards, seen);
    for shard in shards {
        let labels = [("topology", topology.clone()), ("shard", shard.shard.id.to_string())];
        let has_primary =
            shard.primary.settled().is_some() || shard.service.unseen_primary.is_some();
        let primary = f64::from(u8::from(has_primary));
        // A shard that is still being created does not count as missing its primary.
        if has_primary || (stored.created && missed.contains(&shard.shard.id)) {
            metrics::gauge!("reeve_shard_has_primary", &labels).set(primary);
        }
        let online = shard.replicas.iter().filter(|r| r.state == ReplicaState::Online).count();
        metrics::gauge!("reeve_shard_replicas", &labels).set(online as f64);
        for replica in shard.replicas {
            let labels = [("topology", topology.clone()), ("node", replica.address.to_string())];
            if let Some(bytes) = replica.lag_bytes {
                metrics::gauge!("reeve_replica_lag_bytes", &labels).set(bytes as f64);
            }
            if let Some(seconds) = replica.lag_seconds {
                metrics::gauge!("reeve_replica_lag_seconds", &labels).set(seconds as f64);
            }
        }
    }
}

/// Exports the number of open, unmuted findings of a rule. Severities that occur only in `before`
/// are set to 0.
pub fn show_findings(
    topology: &str,
    rule: Rule,
    before: &[Finding],
    now: &[Finding],
    muted: &BTreeSet<Subject>,
) {
    let mut severities: BTreeSet<Severity> = before.iter().chain(now).map(|f| f.severity).collect();
    // Always export one series, so that scrapers can see that findings are being reported.
    severities.extend((rule == Rule::NoPrimary).then_some(Severity::Critical));
    for severity in severities {
        let open =
            now.iter().filter(|f| f.severity == severity && !muted.contains(&f.subject)).count();
        let labels = [
            ("topology", topology.to_owned()),
            ("rule", rule.as_str().to_owned()),
            ("severity", severity.as_str().to_owned()),
        ];
        metrics::gauge!("reeve_findings", &labels).set(open as f64);
    }
    for finding in before.iter().chain(now).filter(|_| rule == Rule::UnreachableNode) {
        let Some(node) = &finding.subject.node else { continue };
        let is_muted = muted.contains(&finding.subject)
            && now.iter().any(|open| open.subject == finding.subject);
        metrics::gauge!("reeve_node_muted", "topology" => topology.to_owned(), "node" => node.to_string()).set(f64::from(u8::from(is_muted)));
    }
}

/// Initializes the counters to 0: Prometheus sees no increase in a counter that starts at 1.
fn begin_counting(topology: &str) {
    let topology = topology.to_owned();
    metrics::counter!("reeve_failovers_detected_total", "topology" => topology.clone())
        .increment(0);
    metrics::counter!("reeve_failovers_automatic_total", "topology" => topology.clone())
        .increment(0);
    for cause in [FailoverCause::Planned, FailoverCause::Election, FailoverCause::External] {
        let (topology, cause) = (topology.clone(), cause.as_str());
        metrics::counter!("reeve_failovers_total", "topology" => topology, "cause" => cause)
            .increment(0);
    }
    for reason in
        [FailureReason::PrimaryReturned, FailureReason::NoSuccessor, FailureReason::GivenUp]
    {
        let (topology, reason) = (topology.clone(), reason.as_str());
        metrics::counter!("reeve_failovers_failed_total", "topology" => topology, "reason" => reason)
            .increment(0);
    }
}

/// Updates the metrics for a failover event.
pub fn count_failover(topology: &str, told: &FailoverEvent) {
    let topology = topology.to_owned();
    match told {
        FailoverEvent::Detected(detected) => {
            metrics::counter!("reeve_failovers_detected_total", "topology" => topology)
                .increment(detected.continues.is_none().into());
        }
        FailoverEvent::Started(_) => {}
        FailoverEvent::Completed(done) => {
            let cause = done.cause.as_str();
            metrics::counter!("reeve_failovers_total", "topology" => topology.clone(), "cause" => cause)
                .increment(1);
            metrics::counter!("reeve_failovers_automatic_total", "topology" => topology.clone())
                .increment(done.automatic.into());
            count_unavailability(topology, done.unavailable_ms);
        }
        FailoverEvent::Failed(failed) => {
            let reason = failed.reason.as_str();
            metrics::counter!("reeve_failovers_failed_total", "topology" => topology.clone(), "reason" => reason)
                .increment(1);
            count_unavailability(topology, failed.unavailable_ms);
        }
    }
}

fn count_unavailability(topology: String, bounds: Option<Downtime>) {
    if let Some(bounds) = bounds {
        metrics::histogram!("reeve_unavailability_seconds", "topology" => topology)
            .record(bounds.at_most as f64 / 1000.0);
    }
}
