//! The Sentinels run and know each other, and none of them could promote a replica: they do not reach any, or
//! mistrust their clocks.

use std::time::Duration;

use serde_json::json;

use super::finding::{Finding, Remedy, Severity, Subject};
use super::rule::{Diagnosis, Evidence};
use crate::domain::model::Address;
use crate::domain::observed::ReplicaState;
use crate::domain::observed::sentinels::SentinelGroup;

#[derive(Debug, Default)]
pub struct HinderedSentinels;

impl Diagnosis for HinderedSentinels {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        Some(finding(evidence).into_iter().collect())
    }

    /// One tilt is over after 30 seconds.
    fn lasts(&self) -> Duration {
        Duration::from_secs(40)
    }
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let (group, seen) = (SentinelGroup::of(evidence.wanted)?, evidence.seen);
    let (state, ..) = evidence.led().next()?;
    let may_lead = |node: &&Address| {
        let report = seen.report(node).filter(|report| !report.is_barred_from_elections());
        report.is_some_and(|report| report.replication.announced != Some(false))
    };
    let online = state.replicas.iter().filter(|r| r.state == ReplicaState::Online);
    let replicas: Vec<&Address> = online.map(|r| &r.address).filter(may_lead).collect();
    if replicas.iter().any(|replica| group.leader(replica, seen).is_some()) {
        return None;
    }
    let why = group.hindrance(replicas.first()?, seen)?;
    Some(Finding {
        severity: Severity::Critical,
        title: "No Sentinel could promote a replica".to_owned(),
        detail: format!("{why}. If the primary fails now, nobody takes over"),
        evidence: json!({ "replicas": replicas }),
        subject: Subject::shard(state.shard.id),
        remedy: Remedy::by_hand(
            "From the machines of the Sentinels each replica has to answer PING, with their login: see to `protected-mode`, `bind`, the password and the firewall. Sentinels in tilt were held up for two seconds: by a busy CPU, a slow disk or DNS, or a clock that jumps.",
        ),
    })
}
