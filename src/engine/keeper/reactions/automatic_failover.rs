//! Decides at each look whether to replace an unresponsive primary. If so, submits an ordinary
//! failover plan, with consent given by the topology's policy.
//!
//! This state is reset with each keeper. Only the database prevents duplicate failovers, by storing
//! a plan together with its decision.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use chrono::TimeDelta;

use crate::clock::Clock;
use crate::domain::Timestamp;
use crate::domain::decisions::case::{Case, LastSeen};
use crate::domain::decisions::case_file::{CaseFile, Verdict};
use crate::domain::decisions::judge::{Judgement, acts_on, judge};
use crate::domain::decisions::timeline::Timeline;
use crate::domain::losses::emptied_primary::is_to_be_rescued;
use crate::domain::model::hazard::{Ceiling, lost_writes};
use crate::domain::model::id::{PlanId, ShardId};
use crate::domain::model::node::Address;
use crate::domain::model::plan::{PlanState, Requested};
use crate::domain::model::refusal::Refusal;
use crate::domain::model::spec::{FailoverMode, Mode};
use crate::domain::model::terms::FailoverMethod;
use crate::domain::model::topology::Layout;
use crate::domain::observed::nodes::condition::Condition;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::shard_state::ShardState;
use crate::domain::observed::single_shard::last_primary::restarted_as_replica;
use crate::domain::observed::zones::Zones;
use crate::domain::operations::{FailoverIntent, Intent};
use crate::engine::leases::Lease;
use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::engine::shared::Engine;
use crate::engine::watch::witness;
use crate::store::StoreError;
use crate::store::topologies::StoredTopology;

/// The delay before resubmitting a failover that was refused or has to wait for its turn.
const ASK_AGAIN_AFTER: Duration = Duration::from_secs(1);
/// The shortest and longest interval for asking other instances. They are asked repeatedly, since
/// the primary may have been up briefly when they looked, and less often as the outage goes on.
const ASK_WITNESSES_EVERY: (Duration, Duration) = (Duration::from_secs(3), Duration::from_mins(1));
/// A larger difference between wall-clock and monotonic time counts as a clock jump.
const CLOCK_JUMP: TimeDelta = TimeDelta::seconds(1);
/// How many decisions are read to find those recorded by an earlier keeper.
const RECENT_DECISIONS: i64 = 20;

/// The shards of one topology whose primary is missing.
#[derive(Debug, Default)]
pub struct AutomaticFailovers {
    cases: BTreeMap<ShardId, OpenCase>,
    /// The previous look, which has the last offset of a primary that is now missing.
    before: Option<Arc<Observation>>,
    has_submitted: bool,
}

#[derive(Debug)]
struct OpenCase {
    /// The primary that is missing, once that is known.
    suspect: Option<Address>,
    timeline: Timeline,
    /// The suspect's latest report since it restarted as a replica.
    returned: Option<Report>,
    opened_at: Timestamp,
    opened: Instant,
    /// The last look before the case opened, kept until it is known which node was the primary.
    before: Option<Arc<Observation>>,
    /// The last state of each node that has been the suspect. A missed reply can make another one that for a moment.
    last: BTreeMap<Address, LastSeen>,
    /// The verdicts and reasons already stored, to avoid duplicates. `None` until those of an
    /// earlier keeper have been read.
    recorded: Option<Vec<(Verdict, String)>>,
    judged_at: Option<Instant>,
    witnesses_asked_at: Option<Instant>,
}

impl OpenCase {
    fn begin(
        clock: &dyn Clock,
        suspect: Option<&Address>,
        seen: &Observation,
        before: Option<&Arc<Observation>>,
    ) -> Self {
        let now = clock.now();
        let silence = suspect.and_then(|node| seen.sighting(node).silence());
        Self {
            suspect: suspect.cloned(),
            timeline: Timeline::begin(silence, now),
            returned: None,
            opened_at: now,
            opened: clock.instant(),
            before: before.cloned(),
            last: BTreeMap::new(),
            recorded: None,
            judged_at: None,
            witnesses_asked_at: None,
        }
    }

    /// The current time. If the wall clock has jumped, shifts all timestamps of the case with it.
    fn now(&mut self, clock: &dyn Clock) -> Timestamp {
        let passed = TimeDelta::from_std(clock.since(self.opened)).unwrap_or_default();
        let set_by = clock.now() - (self.opened_at + passed);
        if set_by.abs() > CLOCK_JUMP {
            self.opened_at += set_by;
            self.timeline.shift(set_by);
            self.last.values_mut().for_each(|last| last.at += set_by);
        }
        self.opened_at + passed
    }

    /// Records what a look shows of the suspect, and later ones may not.
    fn note_suspect(
        &mut self,
        suspect: &Address,
        layout: &Layout,
        seen: &Observation,
        now: Timestamp,
    ) {
        self.timeline.note(&Condition::of(suspect, seen), now);
        if restarted_as_replica(layout, seen) == Some(suspect) {
            self.returned = seen.report(suspect).cloned();
        }
    }

    fn ask_witnesses_every(&self, clock: &dyn Clock) -> Duration {
        let (often, seldom) = ASK_WITNESSES_EVERY;
        (clock.since(self.opened) / 10).clamp(often, seldom)
    }
}

impl AutomaticFailovers {
    /// Resumes from the last observation, which may come from an earlier keeper or from a plan that
    /// changed the primary's settings.
    pub fn resume(&mut self, seen: Option<&Arc<Observation>>) {
        self.before = seen.cloned();
    }

    /// Whether the last poll has led to a failover plan.
    #[must_use]
    pub fn has_submitted(&self) -> bool {
        self.has_submitted
    }

    /// Judges what one look showed.
    pub async fn note(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        seen: &Arc<Observation>,
    ) -> Result<(), StoreError> {
        let before = self.before.replace(seen.clone());
        self.has_submitted = false;
        lease.note_zones(Zones::of(&stored.wanted, seen));
        // Fast path: most looks show that all nodes are healthy.
        let restarted = restarted_as_replica(&stored.wanted.layout, seen);
        let is_well = |node: &Address| {
            seen.report(node).is_some_and(|report| !report.loading)
                && Some(node) != restarted
                && !is_to_be_rescued(node, seen)
        };
        let ignored = stored.failover_mode() == FailoverMode::Off || !stored.created;
        if ignored || seen.nodes.keys().all(is_well) {
            self.cases.clear();
            return Ok(());
        }
        for shard in stored.shards(seen) {
            if shard.primary.settled().is_some_and(is_well) {
                self.cases.remove(&shard.shard.id);
            } else if !self.has_submitted {
                self.judge(engine, lease, stored, &shard, seen, before.as_ref()).await?;
            }
        }
        Ok(())
    }

    async fn judge(
        &mut self,
        engine: &Engine,
        lease: &Lease,
        stored: &StoredTopology,
        shard: &ShardState,
        seen: &Observation,
        before: Option<&Arc<Observation>>,
    ) -> Result<(), StoreError> {
        let (suspect, clock) = (shard.led_last(), &*engine.clock);
        let case = self.cases.entry(shard.shard.id);
        let open = case.or_insert_with(|| OpenCase::begin(clock, suspect, seen, before));
        // A successor that falls silent before it was seen well gets its full time too.
        if open.suspect.as_ref().zip(suspect).is_some_and(|(earlier, now)| earlier != now) {
            let last = std::mem::take(&mut open.last);
            *open = OpenCase { last, ..OpenCase::begin(clock, suspect, seen, before) };
        }
        open.suspect = open.suspect.take().or_else(|| suspect.cloned());
        let now = open.now(clock);
        let witnesses_every = open.ask_witnesses_every(clock);
        if let Some(suspect) = suspect {
            if let Some(before) = open.before.take() {
                let last = LastSeen::of(suspect, &before, open.timeline.missing_since);
                open.last.extend(last.map(|last| (suspect.clone(), last)));
            }
            open.note_suspect(suspect, &stored.wanted.layout, seen, now);
            if open.witnesses_asked_at.is_none_or(|at| clock.since(at) >= witnesses_every) {
                engine.store.ask_witnesses(stored.wanted.id, suspect).await?;
                open.witnesses_asked_at = Some(clock.instant());
            }
        }
        if open.judged_at.is_some_and(|at| clock.since(at) < ASK_AGAIN_AFTER) {
            return Ok(());
        }
        let (me, zones) = (witness::name(&engine.me), engine.leases.zones());
        let last = suspect.and_then(|suspect| open.last.get(suspect)).cloned();
        let returned = open.returned.clone();
        let mut case = Case {
            now,
            me: &me,
            wanted: &stored.wanted,
            shard,
            seen,
            timeline: open.timeline,
            returned: returned.as_ref(),
            last: last.as_ref(),
            testimonies: &[],
            zones: &zones,
            in_maintenance: false,
            cooldown_until: None,
        };
        if matches!(judge(&case), Judgement::NoCase | Judgement::TooEarly) {
            return Ok(());
        }
        // Query the database only if it can affect the verdict.
        open.judged_at = Some(clock.instant());
        let store = &engine.store;
        // A primary that is being replaced is no longer in the spec, and its zone still matters.
        let standing = store.standing_topology(stored, seen).await?;
        case.wanted = &standing;
        let testimonies = match suspect {
            Some(node) => {
                let within = clock.since(open.opened).min(witnesses_every * 3);
                store.testimonies(stored.wanted.id, node, &me, within).await?
            }
            None => vec![],
        };
        let rest = TimeDelta::seconds(stored.wanted.spec.failover().cooldown_seconds.into());
        let acted = store.since_acted(stored.wanted.id, shard.shard.id).await?;
        if let Some(node) = suspect {
            case.in_maintenance = store.in_maintenance(node).await?;
        }
        let acted = acted.and_then(|ago| TimeDelta::from_std(ago).ok());
        (case.testimonies, case.cooldown_until) = (&testimonies, acted.map(|ago| now - ago + rest));
        let case_file = match judge(&case) {
            Judgement::NoCase | Judgement::TooEarly => return Ok(()),
            Judgement::Refuse(case_file) => case_file,
            Judgement::Promote(_, case_file)
                if !acts_on(&stored.wanted.spec, &case_file.suspect, seen) =>
            {
                CaseFile { verdict: Verdict::WouldAct, ..case_file }
            }
            Judgement::Promote(to, case_file) => {
                let case_file = CaseFile { verdict: Verdict::Acted, ..case_file };
                match promote(engine, lease, stored, to, case_file).await {
                    Ok(()) => {
                        self.has_submitted = true;
                        return Ok(());
                    }
                    Err(case_file) => *case_file,
                }
            }
        };
        let recorded = match &mut open.recorded {
            Some(recorded) => recorded,
            none => none.insert(recorded_before(engine, stored, &case_file).await?),
        };
        let verdict = (case_file.verdict, case_file.why.clone());
        if !recorded.contains(&verdict) {
            let is_ours = stored.wanted.spec.mode() != Mode::Sentinel;
            store.record_decision(lease.token, &case_file, is_ours).await?;
            tracing::info!(
                topology = stored.wanted.name,
                why = case_file.why,
                "nobody is promoted"
            );
            recorded.push(verdict);
        }
        Ok(())
    }
}

/// The verdicts that an earlier keeper stored for the same case.
async fn recorded_before(
    engine: &Engine,
    stored: &StoredTopology,
    now: &CaseFile,
) -> Result<Vec<(Verdict, String)>, StoreError> {
    let recent = engine.store.decisions(stored.wanted.id, None, RECENT_DECISIONS).await?;
    let recent = recent.into_iter().map(|decision| decision.case_file);
    let same = recent.filter(|file| (file.shard, file.since) == (now.shard, now.since));
    Ok(same.map(|file| (file.verdict, file.why)).collect())
}

/// Submits the failover. The error is the case file with the reason for the refusal.
async fn promote(
    engine: &Engine,
    lease: &Lease,
    stored: &StoredTopology,
    to: Address,
    case_file: CaseFile,
) -> Result<(), Box<CaseFile>> {
    let refused = |why: String| {
        Err(Box::new(CaseFile { verdict: Verdict::Refused, why, ..case_file.clone() }))
    };
    match engine.store.automation().await {
        Ok(automation) if !automation.enabled => {
            let reason = automation.reason.map(|reason| format!(" ({reason})")).unwrap_or_default();
            return refused(format!(
                "automatic failovers are switched off{reason}: PUT /v1/automation switches them on"
            ));
        }
        Ok(_) => {}
        Err(error) => return refused(format!("the database cannot be asked: {error}")),
    }
    let suspect = &case_file.suspect;
    let options = PlanOptions {
        accept_hazard: Ceiling::Outage,
        accept: [lost_writes(suspect)].into(),
        decision: Some(case_file.clone()),
        ..PlanOptions::by_keeper(lease.token, case_file.why.clone())
    };
    let shard = Some(case_file.shard.to_string());
    let method = FailoverMethod::Force;
    let intent = Intent::Failover(FailoverIntent { shard, node: None, to: Some(to), method });
    match engine.submit(stored, &intent, &options, "reeve").await {
        Ok(plan) => {
            tracing::warn!(plan = %plan.id, %suspect, "a primary is gone, and another node takes over");
            Ok(())
        }
        // The plan was stored; only reading it back failed.
        Err(RequestError::Unread { .. }) => Ok(()),
        Err(RequestError::Store(StoreError::Changed(what))) => refused(format!(
            "it waits for its turn: {what} is used up, or another request was first"
        )),
        Err(error) => {
            if let Some(Refusal::PlanActive(active)) = error.refusal()
                && let Err(error) = Box::pin(cancel_if_paused(engine, lease, *active)).await
            {
                tracing::warn!(%error, plan = %active, "a plan that blocks a failover stays");
            }
            refused(error.to_string())
        }
    }
}

/// A plan that has displaced another cannot be preempted in turn. If it is paused, it would keep the
/// shard down until a person comes. Once it has ended, the failover is submitted again.
async fn cancel_if_paused(engine: &Engine, lease: &Lease, id: PlanId) -> Result<(), StoreError> {
    let plan = engine.store.plan(id).await?;
    if plan.displaces.is_some() && plan.state == PlanState::Paused && !plan.is_winding_down() {
        engine.store.request_stop_as_keeper(lease.token, &plan, Requested::Cancel, None).await?;
        lease.wake();
    }
    Ok(())
}
