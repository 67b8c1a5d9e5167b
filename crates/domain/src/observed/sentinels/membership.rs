//! Whom the Sentinels list although they should not: nodes that are gone, and Sentinels of other deployments.

use super::group::SentinelGroup;
use super::sentinel_report::{WatchedPrimary, WatchedReplica, WatchedSentinel};
use crate::model::Address;
use crate::model::text::list;
use crate::observed::nodes::condition::Condition;
use crate::observed::observation::Observation;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The stale entries of a Sentinel: nodes that it still lists although they are gone.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Ghosts {
    pub sentinels: BTreeSet<String>,
    pub replicas: BTreeSet<Address>,
    /// Members that are listed under two addresses.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub doubles: BTreeSet<Address>,
}

impl Ghosts {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.sentinels.is_empty() && self.replicas.is_empty() && self.doubles.is_empty()
    }
}

impl SentinelGroup {
    /// Names a Sentinel or replica that this Sentinel still lists although it is not wanted, if there is one.
    #[must_use]
    pub fn why_not_clean(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        let gone = self.ghosts(sentinel, seen);
        let strange = self.strangers(sentinel, seen);
        let replica = gone.replicas.first().map(ToString::to_string);
        let name = replica.or(strange.values().next().map(ToString::to_string));
        let name = name.or(gone.sentinels.first().cloned())?;
        Some(format!("still counts {name} in"))
    }

    /// The Sentinels (by id) and replicas that a Sentinel still lists although they are gone. A
    /// live node counts only if it was seen to have no part in this deployment.
    #[must_use]
    pub fn ghosts(&self, sentinel: &Address, seen: &Observation) -> Ghosts {
        let Some(watch) = seen.watch(sentinel, &self.name) else { return Ghosts::default() };
        let wanted: BTreeSet<&String> = self.ids(seen).collect();
        let apart = |a: Option<&Address>| a.is_some_and(|a| self.apart.contains(a));
        let others = watch.sentinels.iter().filter(|(id, _)| !wanted.contains(id));
        let others = others.filter(|(_, other)| !apart(other.address.as_ref()));
        let idle = |id: &String| seen.nodes.keys().any(|a| self.is_idle(a, id, seen));
        let sentinels = others
            .filter(|(id, other)| other.down || other.quiet || idle(id))
            .map(|(id, _)| id.clone());
        let foreign = |r: &&WatchedReplica| {
            let at = r.address_in(seen);
            !self.members.contains(at) && !self.apart.contains(at)
        };
        let follows = |a: &Address| {
            seen.report(a)
                .is_some_and(|r| r.replication.primary.is_some() && !r.replication.follows_itself)
        };
        // A replica that announces an address where nobody reaches it would be listed again after each reset.
        let is_announced = |a: &Address| {
            !seen.nodes.contains_key(a) && watch.announced(seen).any(|listed| listed == a)
        };
        let gone = |r: &&WatchedReplica| {
            let at = r.address_in(seen);
            (seen.report(at).is_some() || r.is_down()) && !follows(at) && !is_announced(at)
        };
        let replicas = watch.replicas.iter().filter(foreign).filter(gone);
        let replicas = replicas.map(|r| r.address_in(seen).clone()).collect();
        let doubles = self.members.iter().filter(|m| watch.lists_twice(m, seen)).cloned().collect();
        Ghosts { sentinels: sentinels.collect(), replicas, doubles }
    }

    /// Unwanted Sentinels that are alive and appear to still monitor this deployment.
    #[must_use]
    pub fn strangers(&self, sentinel: &Address, seen: &Observation) -> BTreeMap<String, Address> {
        let Some(watch) = seen.watch(sentinel, &self.name) else { return BTreeMap::new() };
        let ghosts = self.ghosts(sentinel, seen).sentinels;
        let wanted: BTreeSet<&String> = self.ids(seen).collect();
        // A Sentinel that does not answer is known by its address alone.
        let by_address = |a: Option<&Address>| {
            a.is_some_and(|a| self.sentinels.contains(a) || self.apart.contains(a))
        };
        let strange = |(id, other): &(&String, &WatchedSentinel)| {
            !wanted.contains(id) && !ghosts.contains(*id) && !by_address(other.address.as_ref())
        };
        // If the spec has a host name for a silent Sentinel, the others list it by IP instead.
        let is_listed =
            |one: &Address| watch.sentinels.values().any(|o| o.address.as_ref() == Some(one));
        let is_unmatched =
            |one: &&Address| one.has_name() && seen.report(one).is_none() && !is_listed(one);
        let others = watch.sentinels.iter().filter(strange);
        if others.clone().count() <= self.sentinels.iter().filter(is_unmatched).count() {
            return BTreeMap::new();
        }
        others.filter_map(|(id, o)| Some((id.clone(), o.address.clone()?))).collect()
    }

    /// The Sentinels that may belong to another deployment: [strangers](Self::strangers), and those
    /// of the group that name a live node outside the topology as primary.
    #[must_use]
    pub fn foreign(&self, seen: &Observation) -> BTreeSet<Address> {
        let names_outsider = |sentinel: &&Address| {
            let watch = seen.watch(sentinel, &self.name).filter(|watch| !watch.is_down());
            let named = watch.and_then(|watch| watch.primary_in(seen));
            named.is_some_and(|primary| !seen.nodes.contains_key(primary))
        };
        let strangers =
            self.sentinels.iter().flat_map(|own| self.strangers(own, seen).into_values());
        strangers.chain(self.sentinels.iter().filter(names_outsider).cloned()).collect()
    }

    /// A live node outside the topology that most Sentinels name. It may be the primary at a new address.
    #[must_use]
    pub fn named_outsider<'a>(&self, seen: &'a Observation) -> Option<&'a Address> {
        let watches = || self.watches(seen);
        let named = || watches().filter(|w| !w.is_down()).filter_map(|w| w.primary_in(seen));
        let is_named_by_most =
            |node: &&Address| named().filter(|other| other == node).count() * 2 > watches().count();
        named().filter(|node| !seen.nodes.contains_key(*node)).find(is_named_by_most)
    }

    /// The foreign Sentinels, if they are so many that they are likely another deployment's. A single
    /// one is more likely a former member.
    #[must_use]
    pub fn of_another_deployment(&self, seen: &Observation) -> Option<BTreeSet<Address>> {
        Some(self.foreign(seen)).filter(|foreign| foreign.len() > 1)
    }

    /// Why a failover is dangerous beside these Sentinels. Those of two deployments with one master
    /// name can meet at a reused address, and all of them follow the next failover.
    #[must_use]
    pub fn describe_foreign(&self, foreign: &BTreeSet<Address>) -> String {
        let names: Vec<String> = foreign.iter().map(Address::to_string).collect();
        format!(
            "Sentinels that may not belong to this topology take part in it ({}). If they watch another deployment as `{}`, they will make its nodes replicas of the new primary, and its data is lost",
            list(&names),
            self.name
        )
    }

    /// The dead Sentinels: they do not answer, and every other Sentinel flags them as down or does
    /// not list them.
    #[must_use]
    pub fn dead(&self, seen: &Observation) -> BTreeSet<Address> {
        let watches: Vec<&WatchedPrimary> = self.watches(seen).collect();
        // Sentinels that started from blank files are no witnesses. A majority that only times out may
        // be at work behind a partition.
        let answering = self.ids(seen).count();
        let seems_dead = |node: &Address| match Condition::of(node, seen) {
            Condition::Gone(_) => answering > 0,
            Condition::Hangs(_) => answering * 2 > self.sentinels.len(),
            _ => false,
        };
        let ids: BTreeSet<&String> = seen
            .reports()
            .filter_map(|(_, report)| Some(&report.sentinel.as_ref()?.my_id))
            .collect();
        let missed = |node: &&Address| {
            // Peers list a Sentinel by IP, so one that has a host name may be any entry that is nobody else's.
            let may_hide =
                node.has_name() && !matches!(Condition::of(node, seen), Condition::Gone(_));
            let may_be_it = |(id, other): &(&String, &WatchedSentinel)| {
                other.address.as_ref().is_some_and(|at| {
                    at == *node || (may_hide && !ids.contains(id) && !self.sentinels.contains(at))
                })
            };
            let mut entries = watches.iter().flat_map(|w| &w.sentinels).filter(may_be_it);
            if watches.is_empty() { seems_dead(node) } else { entries.all(|(_, other)| other.down) }
        };
        let silent = |node: &&Address| seen.report(node).is_none();
        self.sentinels.iter().filter(silent).filter(missed).cloned().collect()
    }

    fn ids<'a>(&'a self, seen: &'a Observation) -> impl Iterator<Item = &'a String> {
        let views = self.sentinels.iter().filter_map(|s| seen.report(s)?.sentinel.as_ref());
        views.map(|view| &view.my_id)
    }

    /// Whether `node` is the Sentinel with this id and does not monitor this deployment.
    fn is_idle(&self, node: &Address, id: &str, seen: &Observation) -> bool {
        let view = seen.report(node).and_then(|r| r.sentinel.as_ref());
        view.is_some_and(|v| v.my_id == id && !v.watches.contains_key(&self.name))
    }
}

/// Whether any Sentinel lists the node as a replica, and so demotes it if it comes back as a
/// primary.
#[must_use]
pub fn is_listed_as_replica(node: &Address, seen: &Observation) -> bool {
    seen.watches().flat_map(|w| &w.replicas).any(|r| r.address_in(seen) == node)
}

/// The number of Sentinels of which a failover needs a majority: `sentinels`, plus the dead ones that they still list.
/// If their lists differ, the one with the fewest dead entries counts.
#[must_use]
pub fn known_voters(sentinels: &[Address], seen: &Observation) -> usize {
    let views = sentinels.iter().filter_map(|sentinel| seen.report(sentinel)?.sentinel.as_ref());
    let ghosts = views.flat_map(|view| view.watches.values()).map(|watch| {
        let living = watch.sentinels.values().filter(|other| !other.down).count() + 1;
        (watch.sentinels.len() + 1).saturating_sub(sentinels.len().max(living))
    });
    sentinels.len() + ghosts.min().unwrap_or(0)
}
