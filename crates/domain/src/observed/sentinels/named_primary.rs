//! Which node the Sentinels name as primary.
//!
//! No single Sentinel is trusted: several are compared, and the node that they name must itself
//! report the primary role.

use super::group::SentinelGroup;
use super::sentinel_report::WatchedPrimary;
use crate::model::Address;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::role::Role;

impl SentinelGroup {
    /// Whether a Sentinel that answers knows this primary from an election. A promotion by hand raises no epoch.
    #[must_use]
    pub fn has_elected(&self, primary: &Address, seen: &Observation) -> bool {
        self.watches(seen).any(|watch| {
            watch.promoted_in(seen) == Some(primary)
                || (watch.epoch > 0 && watch.primary_in(seen) == Some(primary))
        })
    }

    /// The greatest epoch that a Sentinel has.
    #[must_use]
    pub fn newest_epoch(&self, seen: &Observation) -> u64 {
        self.watches(seen).map(|w| w.epoch).max().unwrap_or(0)
    }

    /// The primary that the Sentinels name with the highest epoch, if it reports that role itself.
    /// Sentinels never resolve equal epochs by themselves, so the majority decides those.
    #[must_use]
    pub fn believed<'a>(&self, seen: &'a Observation) -> Option<(&'a Address, u64)> {
        let watches = || self.watches(seen);
        let votes = |own: &WatchedPrimary| {
            watches().filter(|w| w.primary_in(seen) == own.primary_in(seen)).count()
        };
        let leading = |watch: &'a WatchedPrimary| {
            let says_so =
                |node: &&Address| seen.report(node).is_some_and(|r| r.role == Role::Primary);
            watch.primary_in(seen).filter(says_so)
        };
        // A silent node that a replica waits for may well be the primary.
        let is_missed = |node: &Address| {
            seen.report(node).is_none() && seen.nodes.keys().any(|other| seen.follows(other, node))
        };
        let is_credible = |watch: &'a WatchedPrimary| {
            leading(watch).is_some() || watch.primary_in(seen).is_some_and(is_missed)
        };
        let rank =
            |w: &&'a WatchedPrimary| (w.epoch, is_credible(w), votes(w), leading(w).is_some());
        let newest = watches().max_by_key(rank)?;
        Some((leading(newest)?, newest.epoch))
    }

    /// The Sentinels that name a member other than `primary` and will never correct themselves,
    /// each with that member.
    #[must_use]
    pub fn misled<'a>(
        &'a self,
        primary: &Address,
        seen: &'a Observation,
    ) -> Vec<(&'a Address, &'a Address)> {
        let named = |sentinel: &'a Address| {
            let watch = seen.watch(sentinel, &self.name)?;
            Some((sentinel, watch.misled_to(&self.members, primary, seen)?))
        };
        self.sentinels.iter().filter_map(named).collect()
    }

    /// The primary that a Sentinel names, if it knows no member and all that it watches is down, as after the nodes have got
    /// new addresses.
    #[must_use]
    pub fn stale_primary<'a>(
        &self,
        sentinel: &Address,
        seen: &'a Observation,
    ) -> Option<&'a Address> {
        let watch = seen.watch(sentinel, &self.name).filter(|watch| watch.is_down())?;
        let mut replicas = watch.replicas.iter();
        let knows_none =
            replicas.all(|r| r.is_down() && !self.members.contains(r.address_in(seen)));
        watch.primary_in(seen).filter(|named| knows_none && !self.members.contains(named))
    }
}

/// The member that Sentinels name as primary with the highest epoch, or have just promoted, if it
/// reports that role itself. `None` if no Sentinel monitors the shard, or several primaries are named
/// with that epoch; [`SentinelGroup::believed`] lets the majority decide such a tie.
#[must_use]
pub fn named<'a>(members: &[Address], seen: &'a Observation) -> Option<&'a Address> {
    let ours = |w: &&WatchedPrimary| {
        let known = |a: &Address| members.contains(a);
        w.primary_in(seen).is_some_and(known)
    };
    let watches: Vec<&WatchedPrimary> = seen.watches().filter(ours).collect();
    // The leader of a failover reports the new epoch before it reports the new primary.
    let newest = *watches.iter().max_by_key(|w| (w.epoch, !w.fails_over()))?;
    let primary = newest.primary_in(seen)?;
    let says_so = |r: &Report| r.role == Role::Primary && !r.loading;
    let leads = |node: &Address| seen.report(node).is_some_and(says_so);
    let fails_over = watches.iter().any(|w| w.fails_over());
    let latest = || watches.iter().filter(|w| w.epoch == newest.epoch);
    let mut promoted = latest().filter_map(|w| w.promoted_in(seen));
    if let Some(node) = promoted.find(|node| members.contains(node) && leads(node)) {
        // If the others elect the old primary again before this failover ends, its leader takes their epoch too.
        let reports = seen.report(primary).zip(seen.report(node));
        let is_overtaken = !newest.fails_over()
            && leads(primary)
            && reports.is_some_and(|(elected, promoted)| elected.continues(promoted));
        return Some(if is_overtaken { primary } else { node });
    }
    let mut equals = latest().filter_map(|w| w.primary_in(seen));
    let is_tied = !fails_over && equals.any(|other| other != primary && leads(other));
    (leads(primary) && !is_tied).then_some(primary)
}

/// The views of those Sentinels that name `node` as primary with the highest epoch, whatever the node itself reports.
pub fn naming<'a>(
    node: &'a Address,
    seen: &'a Observation,
) -> impl Iterator<Item = &'a WatchedPrimary> {
    let newest = seen.watches().map(|watch| watch.epoch).max();
    seen.watches()
        .filter(move |watch| Some(watch.epoch) == newest && watch.primary_in(seen) == Some(node))
}

/// A Sentinel that names a member other than `primary` and will never correct itself, with that
/// member.
#[must_use]
pub fn first_misled<'a>(
    members: &[Address],
    primary: &Address,
    seen: &'a Observation,
) -> Option<(&'a Address, &'a Address)> {
    seen.reports().find_map(|(sentinel, report)| {
        let mut watches = report.sentinel.iter().flat_map(|view| view.watches.values());
        Some((sentinel, watches.find_map(|watch| watch.misled_to(members, primary, seen))?))
    })
}

/// Each Sentinel with the member that it names, if all of them name a replica or a dead node and none has promoted
/// another. Empty otherwise.
#[must_use]
pub fn all_astray<'a>(
    members: &[Address],
    seen: &'a Observation,
) -> Vec<(&'a Address, &'a Address)> {
    let mut astray = Vec::new();
    for (sentinel, report) in seen.reports() {
        for watch in report.sentinel.iter().flat_map(|view| view.watches.values()) {
            let Some(named) = watch.primary_in(seen).filter(|node| members.contains(node)) else {
                continue;
            };
            let has_promoted = watch.replicas.iter().any(|r| r.flags.contains("promoted"));
            if has_promoted || !watch.names_non_primary(seen) {
                return vec![];
            }
            astray.push((sentinel, named));
        }
    }
    astray
}

/// A non-member that Sentinels have promoted, such as a former member that was still a replica.
#[must_use]
pub fn promoted_stranger<'a>(members: &[Address], seen: &'a Observation) -> Option<&'a Address> {
    let reports = || members.iter().filter_map(|member| seen.report(member));
    let is_copied = |node: &Address| {
        let mut links = reports().map(|report| &report.replication);
        links.any(|link| link.link_up && link.primary.as_ref() == Some(node))
    };
    // If no member is left to copy it, the Sentinel still lists the old primary as its replica.
    let has_replaced_members = |watch: &WatchedPrimary| {
        watch.epoch > 0
            && watch.replicas.iter().any(|replica| members.contains(replica.address_in(seen)))
            && reports().all(|report| report.role != Role::Primary)
    };
    seen.watches().filter(|watch| !watch.is_down()).find_map(|watch| {
        let node = watch.primary_in(seen).filter(|node| !members.contains(node))?;
        (is_copied(node) || has_replaced_members(watch)).then_some(node)
    })
}
