//! What follows from the reports of Sentinels: which node is primary, whether they could fail over, and which of
//! their entries are stale.
//!
//! No single Sentinel is trusted: several are compared, and the node that they name must itself
//! report the primary role.

pub mod abandoned_switchover;
pub mod instructions;
pub mod renamed_commands;
pub mod sentinel_messages;
pub mod sentinel_report;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use self::sentinel_report::{WatchedPrimary, WatchedReplica, WatchedSentinel};
use super::nodes::condition::Condition;
use super::nodes::refused_writes::cannot_save;
use super::observation::Observation;
use super::report::{Report, Role};
use crate::domain::model::text::list;
use crate::domain::model::{Address, SentinelSpec, Shard, Spec, Topology};

/// How often a Sentinel asks a replica for its role while it fails over.
const ASKS_EACH_MS: u64 = 1_000;
/// The best time to begin a failover is from `RIPE_MS` to `LATE_MS` after the Sentinel last polled the replica: the
/// promotion then falls just before the next poll. After a later start, the Sentinel notices it one poll later.
pub const RIPE_MS: u64 = 300;
const LATE_MS: u64 = 650;
/// The link downtime that Sentinels tolerate in a successor, in multiples of `down-after-milliseconds`. By default a
/// cluster tolerates as many node timeouts.
pub(super) const TOLERATED_PERIODS: u64 = 10;

impl WatchedPrimary {
    /// Whether the Sentinel lists a replica under two addresses, such as IP and host name. It would
    /// promote the node under one, and tell it under the other to replicate from itself.
    #[must_use]
    pub fn lists_twice(&self, node: &Address, seen: &Observation) -> bool {
        self.replicas.iter().filter(|r| !r.is_down() && r.address_in(seen) == node).count() > 1
    }

    /// Whether the Sentinel considers the primary down, subjectively or objectively.
    #[must_use]
    pub fn is_down(&self) -> bool {
        self.has("s_down") || self.has("o_down")
    }

    /// Whether the Sentinel leads a failover.
    #[must_use]
    pub fn fails_over(&self) -> bool {
        self.failover.is_some() || self.has("failover_in_progress")
    }

    #[must_use]
    pub fn has(&self, flag: &str) -> bool {
        self.flags.contains(flag)
    }

    /// The member that the Sentinel names, if it [is misled](Self::is_misled).
    fn misled_to<'a>(
        &'a self,
        members: &[Address],
        primary: &Address,
        seen: &'a Observation,
    ) -> Option<&'a Address> {
        self.primary_in(seen)
            .filter(|named| members.contains(named) && self.is_misled(primary, seen))
    }

    /// Whether the Sentinel names a replica or a dead node instead of `primary`, and does not know
    /// `primary` at all, so that it will never correct itself. A stale config file causes this;
    /// during a failover it knows both nodes.
    #[must_use]
    pub fn is_misled(&self, primary: &Address, seen: &Observation) -> bool {
        self.names_non_primary(seen)
            && seen.report(primary).is_some_and(|report| report.role == Role::Primary)
            && self.replicas.iter().all(|replica| replica.address_in(seen) != primary)
    }

    /// Whether the Sentinel sends clients to a replica or a dead node.
    fn names_non_primary(&self, seen: &Observation) -> bool {
        let Some(named) = self.primary_in(seen) else { return false };
        seen.report(named).map_or(self.is_down(), |report| report.role != Role::Primary)
    }

    /// The addresses by which the primary lists its replicas. A Sentinel that is reset learns only these.
    fn announced<'a>(&'a self, seen: &'a Observation) -> impl Iterator<Item = &'a Address> {
        let primary = self.primary_in(seen).and_then(|node| seen.report(node));
        primary
            .into_iter()
            .flat_map(|report| &report.replication.replicas)
            .map(|replica| &replica.address)
    }

    /// An unreachable address that a replica announces, if `SENTINEL RESET` would make the Sentinel
    /// lose the replicas that it reaches now.
    #[must_use]
    pub fn unreachable_announcement<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        let is_down =
            |node: &Address| self.replicas.iter().any(|r| r.address == *node && r.is_down());
        let copies = |node: &Address| seen.report(node).is_some_and(|r| r.replication.link_up);
        let reaches_one = self.replicas.iter().any(|r| !r.is_down() && copies(r.address_in(seen)));
        self.announced(seen).next().filter(|_| reaches_one && self.announced(seen).all(is_down))
    }

    /// The primary, by the address that Reeve knows. A Sentinel lists IP addresses, while a spec may have host names.
    #[must_use]
    pub fn primary_in<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        known_address(self.primary.as_ref(), &self.run_id, seen)
    }

    /// The replica that this Sentinel has promoted, once it gives clients that address or if Reeve
    /// requested the promotion. It keeps listing the old primary until the other replicas are
    /// reconfigured.
    pub(super) fn promoted_in<'a>(&'a self, seen: &'a Observation) -> Option<&'a Address> {
        let chosen = self.replicas.iter().find(|r| r.flags.contains("promoted"))?.address_in(seen);
        let mut marks = seen.marks_on(self.primary_in(seen)?).filter_map(|m| m.what.deposed());
        let is_named = self.failover.as_deref() == Some("reconf_slaves");
        (is_named || marks.any(|mark| mark.successor == *chosen)).then_some(chosen)
    }
}

impl WatchedReplica {
    /// Whether the Sentinel gets no answers from it: it polls every ten seconds.
    #[must_use]
    pub fn is_overdue(&self) -> bool {
        const OVERDUE_MS: u64 = 15_000;
        self.age_ms >= OVERDUE_MS
    }

    #[must_use]
    pub fn is_down(&self) -> bool {
        ["s_down", "o_down", "disconnected"].iter().any(|flag| self.flags.contains(*flag))
    }

    /// The replica, by the address that Reeve knows; see [`WatchedPrimary::primary_in`].
    #[must_use]
    pub fn address_in<'a>(&'a self, seen: &'a Observation) -> &'a Address {
        known_address(Some(&self.address), &self.run_id, seen).unwrap_or(&self.address)
    }
}

/// The address by which Reeve knows a node that a Sentinel lists as `told`. Where they differ, the run id identifies it.
fn known_address<'a>(
    told: Option<&'a Address>,
    run_id: &str,
    seen: &'a Observation,
) -> Option<&'a Address> {
    let same = |a: &&Address| seen.report(a).is_some_and(|r| r.run_id == run_id);
    let known = told.filter(|a| seen.nodes.contains_key(*a));
    known.or_else(|| seen.nodes.keys().find(same)).or(told)
}

/// The Sentinels of one deployment, and the nodes that they should know.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentinelGroup {
    /// The master name.
    pub name: String,
    pub sentinels: Vec<Address>,
    /// The data nodes.
    pub members: Vec<Address>,
    /// Nodes that the Sentinels may list, whatever their state.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub apart: BTreeSet<Address>,
}

impl SentinelGroup {
    /// The Sentinels that watch a member under another name as well, each with that name.
    #[must_use]
    pub fn other_names<'a>(&'a self, seen: &'a Observation) -> Vec<(&'a Address, &'a str)> {
        let other = |sentinel: &'a Address| {
            let names = &seen.report(sentinel)?.sentinel.as_ref()?.other_names;
            let name =
                self.members.iter().find_map(|node| names.get(&seen.report(node)?.run_id))?;
            (*name != self.name).then_some((sentinel, name.as_str()))
        };
        self.sentinels.iter().filter_map(other).collect()
    }

    /// The group of a topology in mode `sentinel`.
    #[must_use]
    pub fn of(wanted: &Topology) -> Option<Self> {
        let Spec::Sentinel(spec) = &wanted.spec else { return None };
        Some(Self {
            name: spec.master_name.clone(),
            sentinels: wanted.layout.sentinels().to_vec(),
            members: wanted.layout.single_shard()?.members.clone(),
            apart: BTreeSet::new(),
        })
    }

    /// The Sentinels that a spec names, with the shard that they are to watch.
    #[must_use]
    pub fn named_in(spec: &SentinelSpec, shard: &Shard) -> Self {
        Self {
            name: spec.master_name.clone(),
            sentinels: spec.sentinels.iter().map(|n| n.address.clone()).collect(),
            members: shard.members.clone(),
            apart: BTreeSet::new(),
        }
    }

    /// What each Sentinel of the group knows of this deployment. Those that are silent or do not watch it are left out.
    pub fn watches<'a>(&self, seen: &'a Observation) -> impl Iterator<Item = &'a WatchedPrimary> {
        self.sentinels.iter().filter_map(move |sentinel| seen.watch(sentinel, &self.name))
    }

    /// Why a Sentinel is not ready to take part in a failover; `None` if it is ready.
    #[must_use]
    pub fn lacking(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        self.why_cannot_agree(sentinel, seen).or_else(|| {
            let watch = seen.watch(sentinel, &self.name)?;
            let named = watch.primary_in(seen);
            let known = |a: &Address| {
                watch.replicas.iter().any(|r| r.address_in(seen) == a && !r.is_down())
            };
            // Sentinels do not list a replica with `replica-announced no`.
            let is_told = |a: &&Address| {
                seen.report(a).is_none_or(|r| r.replication.announced != Some(false))
            };
            let mut replicas = self.members.iter().filter(|a| Some(*a) != named).filter(is_told);
            match replicas.find(|a| !known(a)) {
                Some(missing) => Some(format!("does not know the replica {missing} yet")),
                None => watch.no_quorum.clone(),
            }
        })
    }

    /// Whether all Sentinels watch and may act, none misses the primary, and a reset would lose no replica.
    #[must_use]
    pub fn are_all_calm(&self, seen: &Observation) -> bool {
        let is_calm = |watch: &WatchedPrimary| {
            !watch.is_down()
                && !watch.fails_over()
                && watch.unreachable_announcement(seen).is_none()
        };
        self.sentinels.iter().all(|sentinel| {
            !cannot_act(sentinel, seen) && seen.watch(sentinel, &self.name).is_some_and(is_calm)
        })
    }

    /// Whether a Sentinel has no quorum, or does not reach another one that answers Reeve.
    #[must_use]
    pub fn have_lost_touch(&self, seen: &Observation) -> bool {
        let views =
            || self.sentinels.iter().filter_map(|node| seen.report(node)?.sentinel.as_ref());
        self.watches(seen).any(|watch| {
            let is_missed = |id| watch.sentinels.get(id).is_some_and(|peer| peer.down);
            watch.no_quorum.is_some() || views().any(|view| is_missed(&view.my_id))
        })
    }

    /// Two Sentinels with the same id, as from a copied config file. They keep displacing each
    /// other in the lists of all other Sentinels.
    #[must_use]
    pub fn with_same_id(&self, seen: &Observation) -> Option<(&Address, &Address)> {
        let mut ids = BTreeMap::new();
        self.sentinels.iter().find_map(|sentinel| {
            let view = seen.report(sentinel)?.sentinel.as_ref()?;
            Some((sentinel, ids.insert(&view.my_id, sentinel)?))
        })
    }

    /// What keeps a Sentinel from agreeing with the others that the primary is down.
    #[must_use]
    pub fn why_cannot_agree(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        let Some(view) = seen.report(sentinel).map(|r| &r.sentinel) else {
            return Some("does not answer".to_owned());
        };
        let Some(view) = view else { return Some("is no Sentinel".to_owned()) };
        let Some(watch) = view.watches.get(&self.name) else {
            return Some(format!("does not watch `{}` yet", self.name));
        };
        let believed = self.believed(seen).map(|(primary, _)| primary);
        let named = watch.primary_in(seen);
        if view.tilt {
            return Some("mistrusts its clock (tilt)".to_owned());
        } else if named.is_none() || (named != believed && !watch.is_down()) {
            let named = named.map_or("nobody".to_owned(), Address::to_string);
            // Sentinels may be tied, so this does not say who is right.
            let others = believed
                .map_or("the Sentinels agree on no node that is one".to_owned(), |other| {
                    format!("another Sentinel names {other}")
                });
            return Some(format!("takes {named} for the primary, but {others}"));
        } else if watch.is_down() || watch.has("disconnected") {
            return Some("does not reach the primary".to_owned());
        } else if watch.fails_over() {
            return Some("leads a failover".to_owned());
        }
        let others = self.sentinels.iter().filter(|a| *a != sentinel);
        for other in others {
            let id = seen.report(other).and_then(|r| r.sentinel.as_ref()).map(|v| &v.my_id);
            let Some(id) = id else { return Some(format!("waits for {other}")) };
            match watch.sentinels.get(id) {
                None => return Some(format!("does not know the Sentinel {other} yet")),
                Some(known) if known.down => {
                    return Some(format!("does not reach the Sentinel {other}"));
                }
                Some(_) => {}
            }
        }
        None
    }

    /// Names a Sentinel or replica that this Sentinel still lists although it is not wanted, if there is one.
    #[must_use]
    pub fn superfluous(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        let gone = self.ghosts(sentinel, seen);
        let strange = self.strangers(sentinel, seen);
        let replica = gone.replicas.first().map(ToString::to_string);
        let name = replica.or(strange.values().next().map(ToString::to_string));
        let name = name.or(gone.sentinels.first().cloned())?;
        Some(format!("still counts {name} in"))
    }

    /// The Sentinel that should lead a failover to this replica, among those that reach it and are not in TILT mode.
    /// The leader tells its own clients last, once the other replicas follow. So this is the one with the fewest
    /// clients, and among equals the last in the list, since clients try Sentinels in that order.
    #[must_use]
    pub fn best_to_lead(&self, to: &Address, seen: &Observation) -> Option<&Address> {
        let clients = |s: &&Address| seen.report(s).map_or(u64::MAX, |r| r.connected_clients);
        let reaches = |s: &&Address| self.replica(s, to, seen).is_some_and(|r| !r.is_down());
        let acts = |s: &&Address| !cannot_act(s, seen);
        self.sentinels.iter().rev().filter(acts).filter(reaches).min_by_key(clients)
    }

    /// Whether most Sentinels answer and none of them knows the master name, as after a restart
    /// with blank config files. The rest are too few for an election.
    #[must_use]
    pub fn majority_lacks_name(&self, seen: &Observation) -> bool {
        let answering = self.sentinels.iter().filter(|s| seen.report(s).is_some()).count();
        answering * 2 > self.sentinels.len()
            && self.sentinels.iter().all(|s| seen.watch(s, &self.name).is_none())
    }

    /// Why another node may be primary by now without Reeve's seeing it: a majority of the Sentinels is silent, and so
    /// is a replica that they could have elected. A failover on this side of the partition would rival theirs.
    #[must_use]
    pub fn may_have_elected_unseen(&self, primary: &Address, seen: &Observation) -> Option<String> {
        let is_silent = |node: &&Address| seen.sighting(node).is_mute();
        let silent = self.sentinels.iter().filter(is_silent).count();
        let quorum = self.watches(seen).map(|watch| usize::from(watch.quorum)).min();
        if silent * 2 <= self.sentinels.len() || quorum.is_some_and(|quorum| silent < quorum) {
            return None;
        }
        // Those Sentinels know nothing of a removal on this side.
        let removed = seen.marks.iter().filter(|mark| mark.what.identity().is_some());
        let replicas = self.members.iter().chain(removed.map(|mark| &mark.node));
        let replica = replicas.filter(|node| *node != primary).find(is_silent)?;
        Some(format!(
            "{silent} of {} Sentinels do not answer, nor does {replica}. If they are only cut off, they may have made it primary, and a failover here can discard all that it has taken since",
            self.sentinels.len()
        ))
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
    pub fn passes_over(&self, to: &Address, seen: &Observation) -> Option<String> {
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
                "is unknown to the Sentinels, as after SENTINEL RESET, and they cannot learn of it while their primary is down"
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

    /// Whether a Sentinel that answers knows this primary from an election. A promotion by hand raises no epoch.
    #[must_use]
    pub fn has_elected(&self, primary: &Address, seen: &Observation) -> bool {
        self.watches(seen).any(|watch| {
            watch.promoted_in(seen) == Some(primary)
                || (watch.epoch > 0 && watch.primary_in(seen) == Some(primary))
        })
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
            && age.is_some_and(|age| age >= RIPE_MS && !(LATE_MS..ASKS_EACH_MS).contains(&age))
    }

    /// The lowest `down-after-milliseconds` among the Sentinels.
    #[must_use]
    pub fn down_after_ms(&self, seen: &Observation) -> Option<u64> {
        self.watches(seen).map(|w| w.down_after_ms).min()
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
        let Some(own) = usable().find(|r| r.address_in(seen) == to) else { return false };
        usable().all(|r| r.address_in(seen) == to || r.priority > own.priority)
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
        let follows = |a: &Address| seen.report(a).is_some_and(|r| r.replication.primary.is_some());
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
        let watches = || self.sentinels.iter().filter_map(|s| seen.watch(s, &self.name));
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

/// Whether a node is silent, is no Sentinel, or is in TILT mode, in which a Sentinel takes no action.
fn cannot_act(sentinel: &Address, seen: &Observation) -> bool {
    seen.report(sentinel).and_then(|r| r.sentinel.as_ref()).is_none_or(|view| view.tilt)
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
