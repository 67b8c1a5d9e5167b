//! Which Sentinels would vote in a failover, and whether the replica that they choose lets them promote it.

use super::group::SentinelGroup;
use crate::model::Address;
use crate::observed::announcements::data_node_in_place_of;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::sighting::Sighting;

impl SentinelGroup {
    /// The Sentinels that would take part in a failover now. One that was not looked at is assumed to.
    #[must_use]
    pub fn voters(&self, seen: &Observation) -> Vec<&Address> {
        // Of the Sentinels that reject or never get their peers' vote requests, one still counts: it can
        // lead the failover and vote for itself.
        let refuses = |sentinel: &&Address| {
            seen.report(sentinel).is_some_and(|r| r.sentinels_lack.is_some())
                || data_node_in_place_of(sentinel, seen).is_some()
        };
        let unheard: Vec<&Address> = self.sentinels.iter().filter(refuses).skip(1).collect();
        let votes = |sentinel: &&Address| match seen.sighting(sentinel) {
            Sighting::Seen(report) => {
                // In TILT mode a Sentinel neither confirms a failure nor acts on one.
                let is_tilted = report.sentinel.as_ref().is_some_and(|own| own.tilt);
                !is_tilted && !unheard.contains(sentinel) && self.sees_the_shard(sentinel, seen)
            }
            Sighting::Silent(_) => false,
            Sighting::Unknown => true,
        };
        let connected = self.connected(seen).unwrap_or(self.sentinels.len());
        self.sentinels.iter().filter(votes).take(connected).collect()
    }

    /// Whether a Sentinel watches the present members, and gets through to them.
    fn sees_the_shard(&self, sentinel: &Address, seen: &Observation) -> bool {
        let Some(watch) = seen.watch(sentinel, &self.name) else { return false };
        // A Sentinel that sees a live primary as down (for example with a wrong password)
        // cannot reach the replicas either.
        let primary = watch.primary_in(seen).and_then(|node| seen.report(node));
        let is_locked_out = primary.is_some_and(Report::serves)
            && watch.is_down()
            && watch.replicas.iter().all(|replica| replica.is_down());
        !is_locked_out && self.stale_primary(sentinel, seen).is_none()
    }

    /// If no Sentinel has a quorum: how many of them the best connected one reaches, itself included.
    /// They may all answer Reeve and still not reach each other.
    fn connected(&self, seen: &Observation) -> Option<usize> {
        let reached = self
            .watches(seen)
            .map(|watch| watch.sentinels.values().filter(|other| !other.down).count() + 1);
        reached.max().filter(|_| self.watches(seen).all(|watch| watch.no_quorum.is_some()))
    }
}

/// Whether Sentinels may choose a replica that does not let them promote it. They try the same one again and again.
#[must_use]
pub fn is_first_choice_locked(members: &[Address], seen: &Observation) -> bool {
    let reports = members.iter().filter_map(|node| seen.report(node));
    let replicas = reports.filter(|r| r.replication.link_up && !r.is_barred_from_elections());
    let first = replicas.min_by_key(|r| (r.replication.priority, r.sentinels_lack.is_none()));
    first.is_some_and(|report| report.sentinels_lack.is_some())
}
