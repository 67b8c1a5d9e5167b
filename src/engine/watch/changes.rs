//! Detects changes between looks: nodes that go silent or come back, failovers that start and end,
//! unserved slots. Each becomes an event, stored with the observation that shows it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::gauges;
use super::others_members::OthersMembers;
use crate::domain::model::PlanKind;
use crate::domain::model::event::{Event, EventType, NewEvent};
use crate::domain::model::node::Address;
use crate::domain::observed::access::given_users;
use crate::domain::observed::durability::stands_in_for;
use crate::domain::observed::failovers::Failovers;
use crate::domain::observed::failovers::events::FailoverCause;
use crate::domain::observed::failovers::events::FailoverEvent;
use crate::domain::observed::failovers::look::LookResult;
use crate::domain::observed::leavers::ended_identities;
use crate::domain::observed::marks::Mark;
use crate::domain::observed::nodes::health::{Health, HealthTracker};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::service_changes::ServiceChanges;
use crate::domain::observed::single_shard::absent_leavers;
use crate::domain::observed::topology_state::Phase;
use crate::domain::observed::trackers::{Trackers, enter_copies};
use crate::domain::plan_record::Plan;
use crate::domain::steps::fail_over::{hold, hold_mark};
use crate::engine::leases::Lease;
use crate::engine::look::{TimedObservation, silence_second_addresses};
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::journal::EventFilter;
use crate::store::nodes::NodeFilter;
use crate::store::observations::ObservationRecord;
use crate::store::topologies::StoredTopology;

/// The write interval for an unchanged observation, and the minimum interval for a changed one.
const MAX_WRITE_INTERVAL: Duration = Duration::from_secs(5);
const MIN_WRITE_INTERVAL: Duration = Duration::from_secs(1);
/// Replaces `MAX_WRITE_INTERVAL` on an instance that keeps many topologies.
const MAX_WRITE_INTERVAL_OF_MANY: Duration = Duration::from_secs(15);

/// Tracks what has been reported about one topology.
#[derive(Debug, Default)]
pub struct ChangeTracker {
    /// Whether the previous keeper's state has been loaded.
    resumed: bool,
    seen: Option<Arc<Observation>>,
    health: HealthTracker,
    failovers: Failovers,
    service: ServiceChanges,
    trackers: Trackers,
    others_members: OthersMembers,
    /// When an observation was last written, its print, and the phase.
    written: Option<(Instant, String, Phase)>,
    /// The last observation that was written so that it survives a crash of the database.
    durable: Option<(Instant, Arc<Observation>)>,
    /// Events that the journal has not taken yet, and the marks that go with them.
    unwritten_events: Vec<NewEvent>,
    unwritten_marks: Vec<Mark>,
}

impl ChangeTracker {
    /// Loads the previous keeper's state, so that it is not reported again. Only the first call has
    /// an effect.
    pub async fn resume(
        &mut self,
        engine: &Engine,
        stored: &StoredTopology,
    ) -> Result<(), StoreError> {
        if self.resumed {
            return Ok(());
        }
        let filter =
            NodeFilter { topology: Some(stored.wanted.name.clone()), ..NodeFilter::default() };
        for node in engine.store.nodes(&filter, i64::MAX).await? {
            self.health.resume(node.address, node.health);
        }
        if let Some((_, mut seen)) = engine.store.observation(stored.wanted.id, None).await? {
            self.trackers.resume(&mut seen);
            let told = engine.store.open_failovers(stored.wanted.id).await?;
            let split = last_event(engine, stored, "split_brain.*").await?;
            let coverage = last_event(engine, stored, "slots.*").await?;
            let layout = stored.standing(&seen);
            self.failovers = Failovers::resume(&layout, &stored.primary_changes, &seen, &told);
            self.compare(engine, stored, &mut seen);
            if let Some(event) = split {
                self.service.resume_split_brain(&event);
            }
            if let Some(event) = coverage {
                self.service.resume_coverage(&event);
            }
            self.unwritten_marks.clear();
            self.seen = Some(Arc::new(seen));
        }
        self.resumed = true;
        Ok(())
    }

    /// What was seen last.
    #[must_use]
    pub fn last_seen(&self) -> Option<&Arc<Observation>> {
        self.seen.as_ref()
    }

    #[must_use]
    pub fn health(&self) -> &HealthTracker {
        &self.health
    }

    /// Processes one look, and stores it with its events if a write is due. `plan` is the running
    /// plan.
    pub async fn note(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        plan: Option<&Plan>,
        look: TimedObservation,
    ) -> Result<Arc<Observation>, StoreError> {
        let TimedObservation { mut seen, probes } = look;
        let (spec, now) = (&stored.wanted.spec, engine.clock.now());
        silence_second_addresses(spec, |_| true, self.seen.as_deref(), &mut seen, now);
        if let Some(before) = &self.seen {
            self.others_members.silence(engine, stored.wanted.id, before, &mut seen).await?;
        }
        let (before, now) = (self.seen.as_deref(), engine.clock.now());
        let marks = self.trackers.annotate(&stored.wanted.layout, before, &mut seen, now);
        self.unwritten_marks.extend(marks);

        let answered = |node: &Address| probes.get(node).is_some_and(|probe| !probe.late);
        let looked_at = seen.nodes.iter().filter(|(node, _)| answered(node));
        self.unwritten_events.extend(self.health.note(looked_at));
        // Suspects are polled several times a second, so forget those that left the topology.
        self.health
            .retain(|node, health| health != Health::Suspect || seen.nodes.contains_key(node));
        let health = &self.health;
        let failovers = self.failovers.note(&LookResult {
            now,
            by: engine.me.id,
            layout: &stored.standing(&seen),
            seen: &seen,
            probes: &probes,
            down: &|node| health.is_down(node),
            plan: plan.map(|plan| plan.id),
            is_automatic: plan.is_some_and(|plan| plan.terms.kind == PlanKind::ReplaceGonePrimary),
            is_forced: plan.is_some_and(|plan| {
                plan.terms.primary_changes.values().any(|change| change.method.is_forced())
            }),
        });
        let changes = self.compare(engine, stored, &mut seen);
        if let Some(plan) = plan {
            self.unwritten_marks.extend(absent_leavers::marks_of_answering(&plan.terms, &seen));
        }
        // New primaries and uncovered slots are expected during creation, and are not reported.
        if stored.created {
            for told in &failovers {
                self.note_failover(told, stored, &seen);
            }
            self.unwritten_events.extend(changes);
        } else {
            self.failovers.forget_failovers();
            self.unwritten_marks.clear();
        }
        // Replicas copy an emptied primary within seconds, so reactions must not wait for the next look to load its mark.
        let emptied = self.unwritten_marks.iter().filter(|mark| mark.what.emptied().is_some());
        let emptied: Vec<Mark> =
            emptied.filter(|mark| !seen.marks.contains(mark)).cloned().collect();
        seen.marks.extend(emptied);
        let seen = Arc::new(seen);
        lease.remember(seen.clone());
        self.seen = Some(seen.clone());
        engine.history.note(stored.wanted.id, &seen);
        self.write(engine, lease, stored, &seen, MIN_WRITE_INTERVAL).await?;
        Ok(seen)
    }

    /// Stores the last look at once if it has news. A plan does so before it ends: whoever hears of that asks any instance next.
    pub async fn write_news(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
    ) -> Result<(), StoreError> {
        let Some(seen) = self.seen.clone() else { return Ok(()) };
        self.write(engine, lease, stored, &seen, Duration::ZERO).await
    }

    /// Stores the observation if events or marks are pending, or if a write is due.
    async fn write(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Arc<Observation>,
        min_interval: Duration,
    ) -> Result<(), StoreError> {
        let (fingerprint, phase) = (seen.service_print(), stored.phase(seen));
        let (age, changed, in_phase) = match &self.written {
            None => (Duration::MAX, true, None),
            Some((at, last, phase)) => {
                (engine.clock.since(*at), *last != fingerprint, Some(*phase))
            }
        };
        let is_news = changed || in_phase != Some(phase);
        let max_interval =
            if engine.leases.are_many() { MAX_WRITE_INTERVAL_OF_MANY } else { MAX_WRITE_INTERVAL };
        let due = (is_news && age >= min_interval) || age >= max_interval;
        if !due && self.unwritten_events.is_empty() && self.unwritten_marks.is_empty() {
            return Ok(());
        }
        let health = self.health.by_node();
        let is_calm = !is_news
            && phase == Phase::Steady
            && stored.active_plan.is_none()
            && self.unwritten_events.is_empty()
            && self.unwritten_marks.is_empty();
        let stands_in = |(at, durable): &(Instant, Arc<Observation>)| {
            engine.clock.since(*at) < stands_in_for(durable, seen)
        };
        if is_calm && self.durable.as_ref().is_some_and(stands_in) {
            engine.store.refresh_observation(lease.token, seen).await?;
        } else {
            let (marks, events) = (&self.unwritten_marks, &self.unwritten_events);
            let looked = ObservationRecord { seen, phase, health, changed, marks, events };
            engine.store.record_observation(lease.token, &looked).await?;
            self.durable = Some((engine.clock.instant(), seen.clone()));
        }
        gauges::show(stored, seen, health);
        if !self.unwritten_marks.is_empty() {
            lease.note_outdated();
        }
        self.unwritten_events.clear();
        self.unwritten_marks.clear();
        self.written = Some((engine.clock.instant(), fingerprint, phase));
        Ok(())
    }

    /// The reachable members of shards whose primary is missing. They are polled many times a
    /// second, to measure the write outage as precisely as possible.
    #[must_use]
    pub fn possible_successors(&self, stored: &StoredTopology) -> BTreeSet<Address> {
        let Some(seen) = &self.seen else { return BTreeSet::new() };
        let standing = stored.standing(seen);
        let shards = standing.shards();
        let troubled = shards.iter().filter(|(shard, _)| self.failovers.awaits_successor(shard.id));
        let members = troubled.flat_map(|(shard, _)| &shard.members);
        members.filter(|node| seen.report(node).is_some()).cloned().collect()
    }

    fn note_failover(&mut self, told: &FailoverEvent, stored: &StoredTopology, seen: &Observation) {
        let data = serde_json::to_value(told).unwrap_or_default();
        let event = |kind, data| NewEvent { plan: told.plan(), ..NewEvent::new(kind, data) };
        self.unwritten_events.push(event(told.kind(), data.clone()).by("reeve"));
        gauges::count_failover(&stored.wanted.name, told);
        if let FailoverEvent::Completed(done) = told {
            self.unwritten_events.push(event(EventType::PrimaryChanged, data).by("reeve"));
            // A planned failover has set the mark for its hold already.
            let elected = seen
                .report(&done.new_primary)
                .filter(|_| done.plan.is_none() && done.cause != FailoverCause::Planned);
            let elected =
                elected.filter(|r| r.cluster_enabled && hold(done.shard, r, seen).is_none());
            self.unwritten_marks
                .extend(elected.map(|r| hold_mark(done.shard, &done.new_primary, r, true)));
        }
    }

    /// Compares what is seen with what was seen before, failovers and health aside.
    fn compare(
        &mut self,
        engine: &Engine,
        stored: &StoredTopology,
        seen: &mut Observation,
    ) -> Vec<NewEvent> {
        let shards = stored.shards(seen);
        self.unwritten_marks.extend(enter_copies(&stored.wanted.layout, &shards, seen));
        self.unwritten_marks.extend(ended_identities(&stored.leavers, seen));
        self.unwritten_marks.extend(given_users::marks(&stored.wanted, seen));
        if let Some(before) = &self.seen {
            let mut absent = absent_leavers::marks(before, &stored.wanted, seen);
            absent.retain(|mark| !self.service.is_sentinel(&mark.node));
            self.unwritten_marks.extend(absent);
        }
        let (plan_active, now) = (stored.active_plan.is_some(), engine.clock.now());
        self.service.note(&stored.wanted, &shards, seen, plan_active, now)
    }
}

/// The topology's newest event of these types.
async fn last_event(
    engine: &Engine,
    stored: &StoredTopology,
    types: &str,
) -> Result<Option<Event>, StoreError> {
    let filter = EventFilter {
        topology: Some(stored.wanted.name.clone()),
        types: vec![types.to_owned()],
        newest_first: true,
        ..EventFilter::default()
    };
    let last = engine.store.events(&filter, 1).await?.pop();
    // An earlier topology may have had the same name.
    Ok(last.filter(|event| event.topology_id == Some(stored.wanted.id)))
}
