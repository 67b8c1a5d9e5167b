//! What a keeper does while no plan is running: it looks at all nodes at every interval, and at
//! suspect nodes more often.

use std::collections::BTreeSet;
use std::future::pending;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::stream::{FuturesUnordered, StreamExt as _};

use super::error::KeeperError;
use super::reactions::automatic_failover::AutomaticFailovers;
use super::reactions::cluster_moves::ClusterMoves;
use super::reactions::cut_over_fence;
use super::reactions::former_primary::FormerPrimaryRepair;
use super::records::Records;
use crate::domain::decisions::{former_primary, judge};
use crate::domain::diagnosis;
use crate::domain::losses::containment::Containment;
use crate::domain::model::node::Address;
use crate::domain::model::terms::Terms;
use crate::domain::observed::leavers::is_of_deposed_leaver;
use crate::domain::observed::marks::has_former_primary;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::single_shard::rivals;
use crate::domain::observed::topology_state::Phase;
use crate::domain::plan_record::Plan;
use crate::domain::planner::{self, Goal, Question};
use crate::engine::leases::Lease;
use crate::engine::logins::Logins;
use crate::engine::look::{asked_users, look_options, nodes_of};
use crate::engine::shared::Engine;
use crate::engine::watch::changes::ChangeTracker;
use crate::engine::watch::findings::Diagnostics;
use crate::engine::watch::node_poller::NodePoller;
use crate::engine::watch::primary_connections::PrimaryConnections;
use crate::engine::watch::sentinel_events::SentinelSubscriptions;
use crate::fleet::{LookOptions, Target};
use crate::store::topologies::StoredTopology;

/// A node that missed a look is looked at again after this long.
const SUSPECT_POLL: Duration = Duration::from_millis(250);
/// The nodes that may take over from a missing primary are looked at this often at first, and later on.
const FIRST_SUCCESSOR_POLL: Duration = Duration::from_millis(25);
const LAST_SUCCESSOR_POLL: Duration = Duration::from_millis(100);
/// While a node is missing, all nodes are looked at this often at least.
const MAX_FULL_LOOK_INTERVAL: Duration = Duration::from_secs(1);
/// Each look starts 1/`EARLIER_BY` of the interval early, so that the interval is never exceeded.
const EARLIER_BY: u32 = 20;

#[derive(Default)]
pub struct Watching {
    /// The records of the last pass, if it found the topology healthy.
    records: Option<Records>,
    poller: NodePoller,
    /// The options of the last look at all nodes.
    options: Arc<LookOptions>,
    sentinels: SentinelSubscriptions,
    /// Loaded when it is first needed.
    findings: Option<Diagnostics>,
    former_primary: FormerPrimaryRepair,
    automatic: AutomaticFailovers,
    primaries: PrimaryConnections,
    cluster_moves: ClusterMoves,
    successors: SuccessorPace,
}

/// How often to look at the possible successors of a missing primary. The pause is a fiftieth of the outage so far,
/// within limits: short outages are measured precisely, and many long ones at once do not overload the instance.
#[derive(Default)]
struct SuccessorPace {
    nodes: BTreeSet<Address>,
    since: Option<Instant>,
}

impl SuccessorPace {
    /// The pause before the next look at these nodes. A new one among them means a new outage.
    fn pause(&mut self, nodes: &BTreeSet<Address>, now: Instant) -> Duration {
        if !nodes.is_subset(&self.nodes) {
            self.since = Some(now);
        }
        self.nodes.clone_from(nodes);
        let outage = self.since.map_or(Duration::ZERO, |since| now - since);
        (outage / 50).clamp(FIRST_SUCCESSOR_POLL, LAST_SUCCESSOR_POLL)
    }
}

impl Watching {
    /// Takes the database records of the last pass, if they are still fresh.
    pub fn recent_records(&mut self, engine: &Engine, lease: &Lease) -> Option<Records> {
        let is_outdated = lease.take_outdated();
        let last = self.records.take();
        // While something is wrong, every look reads everything.
        self.poller.reuses_settings = last.is_some();
        let interval = engine.leases.calm_interval(engine.watch_interval);
        last.filter(|last| !is_outdated && last.are_recent(interval, engine.clock.instant()))
    }

    /// Returns when a node has closed its connection, but only after the usual
    /// interval. So a killed node is noticed in time on an instance that looks less often.
    pub async fn node_disconnected(engine: &Engine, lease: &Lease) {
        if !engine.leases.are_many() || lease.is_busy() {
            return pending().await;
        }
        engine.clock.sleep(engine.watch_interval).await;
        let seen = lease.last_seen().unwrap_or_default();
        let mut closed: FuturesUnordered<_> =
            seen.reports().map(|(node, _)| engine.fleet.disconnected(node)).collect();
        if closed.next().await.is_none() {
            pending::<()>().await;
        }
    }

    /// Called when a plan starts or resumes, and takes over the looks.
    pub fn note_plan_start(&mut self) {
        if let Some(findings) = &mut self.findings {
            findings.note_plan_boundary();
        }
        self.poller.discard_looks();
    }

    /// Called when credentials rotate: subscriptions with the old login would be mistaken for
    /// applications that still need it.
    pub fn end_subscriptions(&mut self) {
        (self.sentinels, self.primaries) = Default::default();
    }

    /// Checks for an automatic failover while a plan is running.
    pub async fn fail_over_during_plan(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Arc<Observation>,
    ) -> Result<(), KeeperError> {
        Ok(self.automatic.note(engine, lease, stored, seen).await?)
    }

    /// Demotes a former primary that comes back while a plan is running without it.
    pub async fn demote_during_plan(
        &mut self,
        plan: &Plan,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Observation,
    ) {
        let is_due = || {
            former_primary::is_ignored_primary_back(&plan.terms, seen)
                || Containment::due(&stored.wanted, seen).is_some_and(|(_, due)| due.is_urgent())
        };
        if !plan.intent.is_urgent() && is_due() {
            self.former_primary.note(engine, lease.token, stored, seen).await;
        }
    }

    /// Reports findings that cannot wait for the end of a plan, which may take hours.
    pub async fn diagnose_in_plan(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<(), KeeperError> {
        let findings = self.diagnostics(engine, stored).await?;
        Ok(findings.note_during_plan(engine, lease.token, stored, seen).await?)
    }

    /// Looks at all nodes, reports changes, and keeps polling suspect nodes. Returns the delay
    /// until the next full look. `began` is the start of the pass.
    pub async fn pass(
        &mut self,
        engine: &Engine,
        lease: &Arc<Lease>,
        changes: &mut ChangeTracker,
        records: Records,
        began: Instant,
    ) -> Result<Duration, KeeperError> {
        let Records { stored, logins, .. } = &records;
        let spec = &stored.wanted.spec;
        self.sentinels.follow(&engine.fleet, lease, spec, logins);
        self.automatic.resume(changes.last_seen());
        let looked = engine.clock.instant();
        let seen = self.look_at_all(engine, lease, changes, &records).await?;
        self.poller.reuses_settings = false;
        Box::pin(cut_over_fence::hold(engine, lease, &stored.wanted, logins, &seen)).await?;
        self.automatic.note(engine, lease, stored, &seen).await?;
        self.primaries.follow(&engine.fleet, lease, replaceable(stored, &seen, logins));
        // A failure to store findings must not keep a former primary from being demoted.
        let diagnosed = self.diagnose(engine, lease, stored, &seen).await;
        if !self.automatic.has_submitted() {
            self.former_primary.note(engine, lease.token, stored, &seen).await;
        }
        diagnosed?;
        self.cluster_moves.note(engine, lease.token, stored, &seen).await;

        let interval = self.poll_suspects(engine, lease, changes, stored, logins, looked).await?;
        let is_well = changes.last_seen().is_some_and(|seen| stored.phase(seen) == Phase::Steady);
        self.records = (is_well && stored.active_plan.is_none()).then_some(records);
        let interval = if is_well { engine.leases.calm_interval(interval) } else { interval };
        // Time spent before the look counts towards the interval.
        Ok((interval - interval / EARLIER_BY).saturating_sub(engine.clock.since(began)))
    }

    async fn diagnose(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Observation,
    ) -> Result<(), KeeperError> {
        let findings = self.diagnostics(engine, stored).await?;
        Ok(findings.note(engine, lease.token, stored, seen).await?)
    }

    async fn diagnostics(
        &mut self,
        engine: &Engine,
        stored: &StoredTopology,
    ) -> Result<&mut Diagnostics, KeeperError> {
        Ok(match &mut self.findings {
            Some(findings) => findings,
            none => none.insert(Diagnostics::resume(engine, &stored.wanted.name).await?),
        })
    }

    async fn look_at_all(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        changes: &mut ChangeTracker,
        records: &Records,
    ) -> Result<Arc<Observation>, KeeperError> {
        let Records { stored, logins, marks, .. } = records;
        let marked: BTreeSet<Address> = marks.iter().map(|m| m.node.clone()).collect();
        let spec = &stored.wanted.spec;
        let mut nodes = nodes_of(spec, &marked);
        nodes.extend(stored.leavers.keys());
        let mut before = changes.last_seen().cloned().unwrap_or_default();
        if !before.nodes.keys().all(|node| nodes.contains(node)) {
            Arc::make_mut(&mut before).nodes.retain(|node, _| nodes.contains(node));
        }
        let libraries = ask_without_plan(engine, stored, &before, planner::compares_functions);
        let mut options = look_options(Some(spec), libraries);
        options.settings.extend(diagnosis::settings().iter().map(|name| (*name).to_owned()));
        options.users = asked_users(spec, marks, false);
        let has_rivals = |shard| !rivals(shard, &before).is_empty();
        options.client_writes = has_former_primary(marks)
            || stored.wanted.layout.single_shard().is_some_and(has_rivals);
        options.for_diagnosis = true;
        self.options = Arc::new(options);
        let targets: Vec<Target> = nodes.iter().map(|node| logins.target(node)).collect();
        let mut polled = self.poller.poll_all(engine, targets, &self.options, &before).await;
        // A node with a look still in flight may have left the topology meanwhile.
        polled.retain(|node| nodes.contains(node));
        polled.seen.marks.clone_from(marks);
        polled.seen.rewrite_clearances.clone_from(&records.rewrite_clearances);
        let mut settled = ask_without_plan(engine, stored, &polled.seen, planner::settled_marks);
        settled.retain(|mark| !is_of_deposed_leaver(mark, &stored.leavers, &polled.seen));
        if !settled.is_empty() {
            engine.store.clear_marks(lease.token, &settled).await?;
            polled.seen.marks.retain(|m| !settled.contains(m));
            lease.note_outdated();
        }
        Ok(changes.note(engine, lease, stored, None, polled).await?)
    }

    /// Until the next full look, polls nodes that missed a look a few times a second, and possible
    /// successors of a missing primary many times a second. Returns the current full-look interval.
    async fn poll_suspects(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        changes: &mut ChangeTracker,
        stored: &StoredTopology,
        logins: &Logins,
        looked: Instant,
    ) -> Result<Duration, KeeperError> {
        let close = engine.watch_interval.min(MAX_FULL_LOOK_INTERVAL);
        let (mut suspects_looked, mut writing_took) = (engine.clock.instant(), Duration::ZERO);
        loop {
            let mut nodes = changes.possible_successors(stored);
            // Storing a large topology's observation is slow, and must not dominate this loop.
            let successor_poll =
                self.successors.pause(&nodes, engine.clock.instant()).max(writing_took * 2);
            let pause = if nodes.is_empty() { SUSPECT_POLL } else { successor_poll };
            let suspects: BTreeSet<Address> = changes.health().suspects().cloned().collect();
            if nodes.is_empty() && suspects.is_empty() {
                return Ok(engine.watch_interval);
            }
            if engine.clock.since(looked) + pause >= close {
                return Ok(close);
            }
            if engine.clock.since(suspects_looked) + pause >= SUSPECT_POLL {
                nodes.extend(suspects.iter().cloned());
            }
            tokio::select! {
                () = lease.ended.cancelled() => return Ok(close),
                () = lease.woken() => {
                    // A wake-up needs a full pass, so forward it to the main loop.
                    lease.wake();
                    return Ok(close);
                }
                () = engine.clock.sleep(pause) => {}
            }
            if !nodes.is_disjoint(&suspects) {
                suspects_looked = engine.clock.instant();
            }
            let before = changes.last_seen().cloned().unwrap_or_default();
            let targets = nodes.iter().map(|node| logins.target(node));
            let mut polled = self.poller.poll(engine, targets, &self.options, &before).await;
            polled.retain(|node| before.nodes.contains_key(node));
            let writing = engine.clock.instant();
            let seen = changes.note(engine, lease, stored, None, polled).await?;
            Box::pin(cut_over_fence::hold(engine, lease, &stored.wanted, logins, &seen)).await?;
            self.automatic.note(engine, lease, stored, &seen).await?;
            writing_took = engine.clock.since(writing);
        }
    }
}

/// The primaries that Reeve itself would replace at once if they died.
fn replaceable(stored: &StoredTopology, seen: &Observation, logins: &Logins) -> Vec<Target> {
    if !judge::replaces_at_once(&stored.wanted.spec) {
        return vec![];
    }
    let shards = stored.shards(seen);
    shards.iter().filter_map(|s| Some(logins.target(s.primary.settled()?))).collect()
}

/// Queries the planner without a plan.
fn ask_without_plan<T>(
    engine: &Engine,
    stored: &StoredTopology,
    seen: &Observation,
    ask: impl FnOnce(&Question) -> T,
) -> T {
    let (want, policy, terms) = (&stored.wanted, &engine.policy, &Terms::default());
    ask(&Question { want, seen, terms, policy, goal: Goal::Converge })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn successors_are_polled_less_often_as_an_outage_goes_on() {
        let (mut pace, began) = (SuccessorPace::default(), Instant::now());
        let mut pause = |nodes: &[&str], second: u64| {
            let nodes = nodes.iter().map(|node| node.parse().unwrap()).collect();
            pace.pause(&nodes, began + Duration::from_secs(second)).as_millis()
        };
        assert_eq!([0, 1, 3, 60].map(|second| pause(&["a:1"], second)), [25, 25, 60, 100]);
        assert_eq!(pause(&["a:1", "b:1"], 61), 25, "another shard has lost its primary");
        pause(&[], 90);
        assert_eq!(pause(&["a:1"], 91), 25, "the first one has again");
    }
}
