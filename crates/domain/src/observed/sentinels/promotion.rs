//! Whether the Sentinels could and would promote a replica, which of them should lead that, and when.

use std::collections::BTreeSet;

use super::group::{SentinelGroup, cannot_act};
use super::sentinel_report::{WatchedPrimary, WatchedReplica};
use crate::model::Address;
use crate::observed::nodes::condition::Condition;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::role::Role;

/// How often a Sentinel asks a replica for its role while it fails over.
const ASKS_EACH_MS: u64 = 1_000;
/// The best time to begin a failover is from `BEST_START_FROM_MS` to `BEST_START_UNTIL_MS` after the Sentinel last polled the replica: the
/// promotion then falls just before the next poll. After a later start, the Sentinel notices it one poll later.
pub const BEST_START_FROM_MS: u64 = 300;
const BEST_START_UNTIL_MS: u64 = 650;
/// The link downtime that Sentinels tolerate in a successor, in multiples of `down-after-milliseconds`. By default a
/// cluster tolerates as many node timeouts.
pub const TOLERATED_PERIODS: u64 = 10;

impl SentinelGroup {
    /// The Sentinel that should lead a failover to this replica, among those that reach it and are not in TILT mode.
    /// The leader tells its own clients last, once the other replicas follow. So this is the one with the fewest
    /// clients, and among equals the last in the list, since clients try Sentinels in that order.
    #[must_use]
    pub fn best_to_lead(&self, to: &Address, seen: &Observation) -> Option<&Address> {
        let clients = |s: &&Address| seen.report(s).map_or(u64::MAX, |r| r.connected_clients);
        let reaches =
            |s: &&Address| self.replica(s, to, seen).is_some_and(WatchedReplica::is_reached);
        let acts = |s: &&Address| !cannot_act(s, seen);
        self.sentinels.iter().rev().filter(acts).filter(reaches).min_by_key(clients)
    }

    /// Why another node may be primary by now without Reeve's seeing it: a majority of the Sentinels is silent, and so
    /// is a replica that they could have elected. A failover on this side of the partition would rival theirs.
    #[must_use]
    pub fn may_have_elected_unseen(&self, primary: &Address, seen: &Observation) -> Option<String> {
        let replica = self.unseen_candidates(primary, seen).into_iter().next()?;
        let silent = self.sentinels.iter().filter(|node| seen.sighting(node).is_mute()).count();
        Some(format!(
            "{silent} of {} Sentinels do not answer, nor does {replica}. If they are only cut off, they may have made it primary, and a failover here can discard all that it has taken since",
            self.sentinels.len()
        ))
    }

    /// The silent replicas that may have been elected, without those that refuse connections and so are most likely down.
    #[must_use]
    pub fn cut_off_candidates(&self, primary: &Address, seen: &Observation) -> BTreeSet<Address> {
        let times_out =
            |node: &&Address| seen.sighting(node).silence().is_some_and(|s| s.timed_out);
        self.unseen_candidates(primary, seen).into_iter().filter(times_out).cloned().collect()
    }

    /// The silent replicas, if enough Sentinels are silent too to have elected one of them.
    fn unseen_candidates<'a>(
        &'a self,
        primary: &Address,
        seen: &'a Observation,
    ) -> Vec<&'a Address> {
        let is_silent = |node: &&Address| seen.sighting(node).is_mute();
        let silent = self.sentinels.iter().filter(is_silent).count();
        let quorum = self.watches(seen).map(|watch| usize::from(watch.quorum)).min();
        if silent * 2 <= self.sentinels.len() || quorum.is_some_and(|quorum| silent < quorum) {
            return vec![];
        }
        // Those Sentinels know nothing of a removal on this side.
        let removed = seen.marks.iter().filter(|mark| mark.what.identity().is_some());
        let replicas = self.members.iter().chain(removed.map(|mark| &mark.node));
        replicas.filter(|node| *node != primary).filter(is_silent).collect()
    }

    /// Whether Sentinels know this replica, and none of them reaches it.
    #[must_use]
    pub fn all_miss(&self, replica: &Address, seen: &Observation) -> bool {
        let entries = || self.sentinels.iter().filter_map(|s| self.replica(s, replica, seen));
        entries().next().is_some() && entries().all(WatchedReplica::is_down)
    }

    /// Why none of the monitoring Sentinels could promote this replica, if none could.
    #[must_use]
    pub fn why_none_can_promote(&self, to: &Address, seen: &Observation) -> Option<String> {
        let watching = || self.sentinels.iter().filter(|s| seen.watch(s, &self.name).is_some());
        if watching().next().is_none() || self.best_to_lead(to, seen).is_some() {
            None
        } else if watching().all(|s| cannot_act(s, seen)) {
            Some("All Sentinels mistrust their clocks (tilt)".to_owned())
        } else {
            Some(format!("No Sentinel that acts reaches {to}"))
        }
    }

    /// Why the Sentinels would choose another replica or none, whatever this one's priority. Continues a sentence that
    /// begins with its address.
    #[must_use]
    pub fn why_passed_over(&self, to: &Address, seen: &Observation) -> Option<String> {
        self.lost_link_too_early(to, seen).or_else(|| self.cannot_learn_of(to, seen))
    }

    /// Sentinels learn of replicas only from the primary, so not after a reset or a new start while that is down.
    fn cannot_learn_of(&self, replica: &Address, seen: &Observation) -> Option<String> {
        let is_unaware = |watch: &WatchedPrimary| {
            let is_gone = |node| matches!(Condition::of(node, seen), Condition::Gone(_));
            watch.primary_in(seen).is_some_and(is_gone)
                && watch.replicas.iter().all(|known| known.address_in(seen) != replica)
        };
        let is_replica = seen.report(replica)?.role == Role::Replica;
        (is_replica && self.watches(seen).next().is_some() && self.watches(seen).all(is_unaware))
            .then(|| {
                "is unknown to the Sentinels, as after SENTINEL RESET or behind a NAT, and they cannot learn of it while their primary is down"
                    .to_owned()
            })
    }

    fn lost_link_too_early(&self, to: &Address, seen: &Observation) -> Option<String> {
        let seconds = seen.report(to)?.replication.link_down_seconds?;
        let watches = self.watches(seen);
        let allowed = |w: &WatchedPrimary| {
            w.down_after_ms.saturating_mul(TOLERATED_PERIODS).saturating_add(w.down_ms)
        };
        (seconds.saturating_mul(1000) > watches.map(allowed).max()?).then(|| {
            format!("has had no link to its primary for {seconds} seconds, and Sentinels promote no such replica")
        })
    }

    /// Why no Sentinel would promote a replica that all of them still take for the primary, unless a failover of Reeve's
    /// has demoted it. Continues a sentence that begins with its address.
    #[must_use]
    pub fn mistakes_for_primary(&self, to: &Address, seen: &Observation) -> Option<String> {
        let names_it = |watch: &WatchedPrimary| watch.primary_in(seen) == Some(to);
        let is_mistaken = self.watches(seen).next().is_some()
            && self.watches(seen).all(names_it)
            && seen.report(to)?.role == Role::Replica
            && !seen.has_deposed_mark(to);
        is_mistaken.then(|| "runs as a replica, but the Sentinels take it for the primary, and so never promote it".to_owned())
    }

    /// The address that a node announces in place of its own, if the Sentinels list it there and reach it nowhere.
    #[must_use]
    pub fn unreached_announcement(&self, node: &Address, seen: &Observation) -> Option<Address> {
        let report = seen.report(node)?;
        let contact = report.contact.as_ref().filter(|c| c.foreign_announcement().is_some())?;
        // Sentinels also hold a node to be down that they do reach: their primary if it is a replica, and any that answers
        // their ping with an error.
        let is_named = self.watches(seen).any(|watch| watch.primary_in(seen) == Some(node));
        if (is_named && report.role == Role::Replica) || cannot_save(report).is_some() {
            return None;
        }
        let announced = contact.address_for(node, contact.tls_replication);
        let listed = self.watches(seen).flat_map(|watch| {
            let replicas = watch.replicas.iter().map(|r| (r.address_in(seen), r.is_down()));
            replicas.chain(watch.primary_in(seen).map(|primary| (primary, watch.is_down())))
        });
        let mut own = listed.filter(|(at, _)| *at == node || **at == announced).peekable();
        let is_unreached = own.peek().is_some() && own.all(|(_, is_down)| is_down);
        (announced != *node && is_unreached).then_some(announced)
    }

    /// Any Sentinel that would promote this replica, if it were to fail over now.
    #[must_use]
    pub fn any_that_would_promote(&self, to: &Address, seen: &Observation) -> Option<&Address> {
        self.sentinels.iter().rev().find(|s| self.would_choose(s, to, seen))
    }

    /// Whether now is a good time to start the failover on `leader`. During a failover it polls the
    /// replica's role once a second: if it has just polled, it notices the promotion a second late.
    #[must_use]
    pub fn is_time_to_fail_over(&self, leader: &Address, to: &Address, seen: &Observation) -> bool {
        let age = self.replica(leader, to, seen).map(|r| r.age_ms);
        self.would_choose(leader, to, seen)
            && age.is_some_and(|age| {
                age >= BEST_START_FROM_MS && !(BEST_START_UNTIL_MS..ASKS_EACH_MS).contains(&age)
            })
    }

    fn replica<'a>(
        &self,
        sentinel: &Address,
        replica: &Address,
        seen: &'a Observation,
    ) -> Option<&'a WatchedReplica> {
        let known = &seen.watch(sentinel, &self.name)?.replicas;
        known.iter().find(|r| r.address_in(seen) == replica)
    }

    /// Whether a Sentinel counts this node among the replicas that it could promote. It goes by the
    /// priority that it saw last, even if the node is no replica any more.
    #[must_use]
    pub fn may_choose(&self, sentinel: &Address, node: &Address, seen: &Observation) -> bool {
        let watch = seen.watch(sentinel, &self.name);
        let mut entries = watch.into_iter().flat_map(|watch| &watch.replicas);
        entries.any(|r| {
            let is_polled = !r.is_down() && !r.run_id.is_empty() && !r.is_overdue();
            r.address_in(seen) == node && r.priority > 0 && is_polled
        })
    }

    /// Whether a Sentinel would promote this replica, because it alone has the lowest priority. A
    /// tie would be decided by the offsets that the Sentinel knows, which may be stale.
    #[must_use]
    pub fn would_choose(&self, sentinel: &Address, to: &Address, seen: &Observation) -> bool {
        if cannot_act(sentinel, seen) {
            return false;
        }
        let Some(watch) = seen.watch(sentinel, &self.name) else { return false };
        let usable = || watch.replicas.iter().filter(|r| !r.is_down() && r.priority > 0);
        let own = usable().find(|r| r.address_in(seen) == to && r.is_reached());
        let Some(own) = own else { return false };
        usable().all(|r| r.address_in(seen) == to || r.priority > own.priority)
    }
}
