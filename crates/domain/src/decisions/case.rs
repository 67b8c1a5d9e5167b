//! What is known when a shard misses its primary: the inputs of a verdict.

use std::collections::{BTreeMap, BTreeSet};

use super::evidence::Testimony;
use super::timeline::Timeline;
use crate::Timestamp;
use crate::model::{Address, Topology};
use crate::observed::DataCopy;
use crate::observed::replicas::divergence::has_fewer_keys;
use crate::observed::single_shard::last_primary::restarted_as_replica;
use crate::observed::zones::Zones;
use crate::observed::{Observation, Report, ShardState};

/// All inputs of the verdict.
#[derive(Debug, Clone, Copy)]
pub struct Case<'a> {
    pub now: Timestamp,
    /// This instance, by its host and process.
    pub me: &'a str,
    pub wanted: &'a Topology,
    pub shard: &'a ShardState,
    pub seen: &'a Observation,
    pub timeline: Timeline,
    /// The suspect's latest report since it restarted as a replica. It may have stopped again.
    pub returned: Option<&'a Report>,
    /// The primary as it was last seen.
    pub last: Option<&'a LastSeen>,
    /// Reports from the other instances that answered.
    pub testimonies: &'a [Testimony],
    /// The zones of all topologies that this instance keeps.
    pub zones: &'a Zones,
    /// Whether the suspect is in maintenance.
    pub in_maintenance: bool,
    /// The end of the cooldown after Reeve's last failover here.
    pub cooldown_until: Option<Timestamp>,
}

impl Case<'_> {
    /// Whether the suspect answers, but has restarted as a replica.
    pub(super) fn runs_as_replica(&self, suspect: &Address) -> bool {
        restarted_as_replica(&self.wanted.layout, self.seen) == Some(suspect)
    }

    /// The suspect's last report as the primary, if this keeper has one.
    pub(super) fn last_of(&self, suspect: &Address) -> Option<&LastSeen> {
        self.last.filter(|last| last.node == *suspect)
    }

    /// What the suspect held when it answered last. Its silence keeps that across keepers, but ends when it restarts.
    pub(super) fn held_by(&self, suspect: &Address) -> Option<&DataCopy> {
        self.seen.led_with(suspect).or_else(|| Some(&self.last_of(suspect)?.held))
    }

    /// When the suspect was last known to be alive.
    pub(super) fn last_alive(&self, suspect: &Address) -> Timestamp {
        let served = self.seen.sighting(suspect).silence().and_then(|silence| silence.served_at);
        let known = served.map(|at| at.min(self.now)).or(self.last_of(suspect).map(|last| last.at));
        // It may have taken writes until it restarted, while Reeve was away or locked out.
        let restarted = self.returned.and_then(Report::started_at);
        let missed = restarted.map(|at| at.min(self.timeline.served_until));
        known.max(missed).unwrap_or(self.timeline.missing_since)
    }
}

/// A primary's state when it last answered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LastSeen {
    pub node: Address,
    pub at: Timestamp,
    pub held: DataCopy,
    pub settings: BTreeMap<String, String>,
    /// The replicas that had its keys then.
    pub copies: BTreeSet<Address>,
}

impl LastSeen {
    /// The node's last known state. Its timestamp is capped at `missing`, in case the clock jumped.
    #[must_use]
    pub fn of(node: &Address, before: &Observation, missing: Timestamp) -> Option<Self> {
        let report = before.report(node).filter(|report| !report.never_synced_since_start())?;

        let is_copy = |(other, theirs): &(&Address, &Report)| {
            *other != node
                && theirs.replication.replid == report.replication.replid
                && !has_fewer_keys(theirs, report)
        };
        Some(Self {
            node: node.clone(),
            at: report.observed_at.min(missing),
            held: DataCopy::of(report),
            settings: report.settings.clone(),
            copies: before.reports().filter(is_copy).map(|(other, _)| other.clone()).collect(),
        })
    }
}
