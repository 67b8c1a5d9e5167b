//! The failovers of one shard, as a state machine:
//!
//! ```text
//! None ──► Detected ──► Started ──► GivenUp     the primary is missing, and nobody took over in time
//!   └───── by a plan ──────┘
//!
//! each of them ──► None                         the primary is back, or was replaced
//! ```
//!
//! One look may pass through several states, and each emits its event: the journal has the same
//! events whether Reeve looked often or late.

use std::collections::BTreeMap;
use std::mem;

use chrono::TimeDelta;
use uuid::Uuid;

use super::events::{
    FailoverCause, FailoverCompleted, FailoverDetected, FailoverEvent, FailoverFailed,
    FailoverStarted, FailureReason,
};
use super::look::LookResult;
use super::takeover_marks::{
    is_moved_by_plan, is_to_be_replaced, is_told_to_take_over, was_deposed_by_force,
    was_deposed_for,
};
use super::writes::{MemberWrites, PrimaryWrites, Service, ends_outage, takes_writes};
use crate::Timestamp;
use crate::model::id::{InstanceId, PlanId, ShardId};
use crate::model::node::Address;
use crate::model::topology::{Layout, Shard};
use crate::observed::Report;
use crate::observed::cluster;
use crate::observed::nodes::condition::is_heard_by_replica;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::role::Role;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;
use crate::observed::shard_state::ShardState;
use crate::observed::sighting::Sighting;
use crate::observed::single_shard::is_paused_for_successor;
use crate::observed::single_shard::last_primary::restarted_as_replica;
use crate::observed::topology_state::is_slotless;

/// How long to wait for a new primary to accept writes before reporting it anyway.
const SETTLES_WITHIN: TimeDelta = TimeDelta::seconds(3);
/// After this long, no successor is expected: four times the longest usual Redis timeout.
const TAKES_OVER_WITHIN: TimeDelta = TimeDelta::seconds(70);

/// What is known of one shard.
#[derive(Debug, Default)]
pub(super) struct ShardFailovers {
    /// The node that a failover would replace; `None` until a primary has been seen.
    primary: Option<PrimaryWrites>,
    members: BTreeMap<Address, MemberWrites>,
    stage: Stage,
    /// Since when a new primary has been seen that does not accept writes yet.
    successor_since: Option<Timestamp>,
    /// The plan that was active then. It may end before the failover is reported.
    successor_plan: Option<ActivePlan>,
    /// Whether Sentinels sent clients elsewhere when the primary was last seen to lead.
    were_clients_misled: bool,
    /// A cluster elects no successor for a primary without slots.
    is_slotless: bool,
    /// Whether the primary last answered an earlier process, and no poll of it has ended since.
    is_unpolled: bool,
}

/// What a [`LookResult`] says of the active plan.
#[derive(Debug, Clone, Copy)]
struct ActivePlan {
    id: PlanId,
    is_automatic: bool,
    is_forced: bool,
}

/// The progress of the current failover.
#[derive(Debug, Default)]
enum Stage {
    #[default]
    None,
    /// The primary is missing.
    Detected(Failover),
    /// An election is running, or a plan has named a successor.
    Started { failover: Failover, planned: bool },
    /// No node took over in time, and this was reported. No more events follow until one does or
    /// the primary is back.
    GivenUp { failed: FailoverFailed, planned: bool },
}

/// The fields common to all events of one failover.
#[derive(Debug, Clone)]
struct Failover {
    id: Uuid,
    shard: ShardId,
    old_primary: Address,
    detected_at: Timestamp,
    detected_by: InstanceId,
}

impl Stage {
    /// Whether a plan brought the failover about.
    fn is_planned(&self) -> bool {
        match self {
            Self::None | Self::Detected(_) => false,
            Self::Started { planned, .. } | Self::GivenUp { planned, .. } => *planned,
        }
    }
}

impl ShardFailovers {
    /// Resumes from an earlier process's last look, and from its last event (`told`) if that left a
    /// failover in progress. If the look shows no primary, the previous one is `handed_over` during
    /// a planned change, and otherwise the one that the other nodes name.
    pub fn resume(
        state: &ShardState,
        handed_over: Option<&Address>,
        seen: &Observation,
        told: Option<&FailoverEvent>,
    ) -> Self {
        let leads = state.primary.settled();
        let failover = |id, old_primary: &Address, detected_at, detected_by| {
            let (shard, old_primary) = (state.shard.id, old_primary.clone());
            Failover { id, shard, old_primary, detected_at, detected_by }
        };
        let (stage, old, last_seen_at) = match told {
            Some(FailoverEvent::Detected(d)) => {
                let failover = failover(d.failover, &d.old_primary, d.detected_at, d.detected_by);
                (Stage::Detected(failover), Some(&d.old_primary), d.last_seen_at)
            }
            Some(FailoverEvent::Started(s)) => {
                let failover = failover(s.failover, &s.old_primary, s.detected_at, s.detected_by);
                let planned = s.cause == FailoverCause::Planned || s.plan.is_some();
                (Stage::Started { failover, planned }, Some(&s.old_primary), None)
            }
            // Earlier versions could miss the end of an outage, so the look has to agree with the event.
            Some(FailoverEvent::Failed(failed))
                if failed.reason == FailureReason::NoSuccessor
                    && !leads.and_then(|node| seen.report(node)).is_some_and(takes_writes) =>
            {
                let stage = Stage::GivenUp { failed: failed.clone(), planned: false };
                (stage, Some(&failed.old_primary), None)
            }
            Some(FailoverEvent::Completed(_) | FailoverEvent::Failed(_)) | None => {
                let old = leads.or(handed_over).or(state.led_last());
                (Stage::None, old.filter(|node| !is_unused(node, seen)), None)
            }
        };
        let mut primary = old.map(|old| match seen.report(old).filter(|_| leads == Some(old)) {
            Some(report) => PrimaryWrites::seen(old.clone(), report.observed_at, report),
            None => PrimaryWrites::seen_earlier(old.clone(), last_seen_at, seen.sighting(old)),
        });
        // An outage goes on until the primary is seen to take writes. An error is no such answer.
        let down_since = match &stage {
            Stage::Detected(failover) | Stage::Started { failover, planned: false } => {
                Some(failover.detected_at)
            }
            Stage::GivenUp { failed, .. } => Some(failed.detected_at),
            Stage::None | Stage::Started { planned: true, .. } => None,
        };
        if let Some((primary, since)) = primary.as_mut().zip(down_since) {
            primary.resume_outage(since);
        }
        let is_unpolled = old.is_some_and(|old| seen.report(old).is_some());
        Self { primary, stage, is_unpolled, ..Self::default() }
    }

    /// Forgets a failover that is under way, but not who is primary.
    pub fn forget_failover(&mut self) {
        self.stage = Stage::None;
    }

    /// The event that ends the open failover of a shard that has left its topology.
    pub fn abandon(self, look: &LookResult<'_>) -> Option<FailoverEvent> {
        let failover = match self.stage {
            Stage::None => return None,
            Stage::Detected(failover) | Stage::Started { failover, .. } => failover,
            Stage::GivenUp { failed, .. } => Failover::after(&failed, look),
        };
        Some(FailoverEvent::Failed(failover.failed(FailureReason::GivenUp, look)))
    }

    /// Whether the primary is expected to be replaced soon.
    pub fn awaits_successor(&self) -> bool {
        let given_up = matches!(self.stage, Stage::GivenUp { .. });
        let missing = self.primary.as_ref().is_some_and(|primary| primary.outage().is_some());
        self.successor_since.is_some() || (missing && !given_up && !self.is_slotless)
    }

    /// Records one look, and appends the resulting events.
    pub fn note(
        &mut self,
        state: &ShardState,
        look: &LookResult<'_>,
        events: &mut Vec<FailoverEvent>,
    ) {
        let (shard, leads) = (&state.shard, state.primary.settled().cloned());
        self.is_slotless = is_slotless(state, look.seen);
        let Some(old) = self.primary.as_ref().map(|primary| primary.address.clone()) else {
            // A shard's first primary is not a failover.
            self.primary = leads.filter(|node| !is_unused(node, look.seen)).map(PrimaryWrites::new);
            self.note_answers(state, look);
            return;
        };
        // The first poll has to connect and log in, so a pending answer is no sign of an outage.
        self.is_unpolled &= look.probes.get(&old).is_some_and(|probe| probe.late);
        if self.is_unpolled {
            return;
        }
        self.note_answers(state, look);
        if leads.as_ref() == Some(&old) {
            self.were_clients_misled = sentinels_name_replica(look.seen);
        }
        match leads {
            Some(new) if new != old => {
                if self.is_settled(&new, shard, look) {
                    let look = match self.successor_plan {
                        Some(ActivePlan { id, is_automatic, is_forced }) => {
                            &LookResult { plan: Some(id), is_automatic, is_forced, ..*look }
                        }
                        None => look,
                    };
                    self.complete(shard.id, &new, look, events);
                }
            }
            Some(_) | None => {
                self.successor_since = None;
                // A single-node shard cannot fail over.
                if shard.members.len() > 1 {
                    if !self.is_slotless {
                        self.detect(shard, look, events);
                    }
                    self.start(shard, look, events);
                    self.fail(shard, look, events);
                } else if let Some(PrimaryWrites { now: Service::Up { returned }, .. }) =
                    &mut self.primary
                {
                    // Its restart must not be reported later, when it gets a replica.
                    *returned = None;
                }
            }
        }
    }

    /// Records which members accept writes.
    fn note_answers(&mut self, state: &ShardState, look: &LookResult<'_>) {
        let shard = &state.shard;
        for node in &shard.members {
            let Some(probe) = look.probes.get(node).copied() else { continue };
            // A node that answers Reeve with an error is alive, and may accept writes from clients.
            if matches!(look.seen.sighting(node), Sighting::Silent(s) if s.is_answer()) {
                continue;
            }
            let report = look.seen.report(node).filter(|_| !probe.late);
            if let Some(report) = report {
                self.members.entry(node.clone()).or_default().note(probe, report);
            }
            if let Some(primary) = self.primary.as_mut().filter(|p| p.address == *node) {
                // A replaced primary claims to accept writes after a restart, but that does not end
                // the outage.
                let is_replaced = state.primary.settled().is_some_and(|leader| leader != node);
                let report = report.filter(|r| !(is_replaced && primary.has_restarted(r)));
                // If others miss it too, so may its clients.
                if !is_replaced
                    && is_heard_by_replica(node, look.seen)
                    && !is_missed_by_others(node, look.seen)
                {
                    primary.note_heard();
                } else {
                    primary.note(shard.id, probe, report, look);
                }
            }
        }
        self.members.retain(|node, _| shard.members.contains(node));
    }

    /// Begins a failover if the primary is missing. A planned failover emits no `detected` event,
    /// since nothing is wrong.
    fn detect(&mut self, shard: &Shard, look: &LookResult<'_>, events: &mut Vec<FailoverEvent>) {
        let (Stage::None, Some(primary)) = (&self.stage, &self.primary) else { return };
        let (old, silent) = (&primary.address, primary.is_silent());
        // If no node answers, Reeve itself is probably cut off.
        let heard = || look.seen.nodes.keys().any(|node| look.seen.report(node).is_some());
        let down = || (look.down)(old) || is_declared_failed(old, look.seen);
        if (silent && heard() && down())
            || is_demoted(primary, look)
            || primary.has_costly_restart()
        {
            let failover = Failover::begin(shard.id, old, look);
            events.push(failover.detected(primary.last_seen_at(), None));
            self.stage = Stage::Detected(failover);
        } else if is_named_by_plan(shard, primary, look) && !silent {
            let failover = Failover::begin(shard.id, old, look);
            events.push(failover.started(FailoverCause::Planned, look, look.now));
            self.stage = Stage::Started { failover, planned: true };
        }
    }

    /// Advances to `Started` if an election is running or a plan has named a successor.
    fn start(&mut self, shard: &Shard, look: &LookResult<'_>, events: &mut Vec<FailoverEvent>) {
        let (Stage::Detected(failover), Some(primary)) = (&self.stage, &self.primary) else {
            return;
        };
        let old = &primary.address;
        let answers = |node: &Address| node != old && look.seen.report(node).is_some();
        let elect = primary.is_silent()
            && is_declared_failed(old, look.seen)
            && shard.members.iter().any(answers);
        let planned = is_named_by_plan(shard, primary, look);
        if elect || planned {
            let cause = if planned { FailoverCause::Planned } else { FailoverCause::Election };
            events.push(failover.started(cause, look, look.now));
            self.stage = Stage::Started { failover: failover.clone(), planned };
        }
    }

    /// Ends a failover if the old primary accepts writes again, or gives up if no node does in
    /// time.
    fn fail(&mut self, shard: &Shard, look: &LookResult<'_>, events: &mut Vec<FailoverEvent>) {
        let Some(primary) = &self.primary else { return };
        let planned = self.stage.is_planned();
        let (reason, returned) = match (&self.stage, primary.now) {
            (Stage::None, _) => return,
            // The plan is still working on this failover.
            (_, Service::Up { .. }) if planned && is_named_by_plan(shard, primary, look) => return,
            // Sentinels go on with an election although the primary is back.
            (_, Service::Up { .. })
                if !planned && is_being_replaced(&primary.address, look.seen) =>
            {
                return;
            }
            (_, Service::Up { returned }) if planned => {
                (FailureReason::GivenUp, returned.filter(|r| r.was_long_down))
            }
            (_, Service::Up { returned }) => (FailureReason::PrimaryReturned, returned),
            (Stage::Detected(failover) | Stage::Started { failover, .. }, Service::Down(_))
                if look.now - failover.detected_at > TAKES_OVER_WITHIN =>
            {
                (FailureReason::NoSuccessor, None)
            }
            (_, Service::Down(_)) => return,
        };
        let failover = match mem::take(&mut self.stage) {
            Stage::None => return,
            Stage::Detected(failover) | Stage::Started { failover, .. } => failover,
            Stage::GivenUp { failed, .. } => {
                let late = Failover::after(&failed, look);
                events.push(late.detected(None, Some(failed.failover)));
                late
            }
        };
        let failed = FailoverFailed {
            unavailable_ms: returned.map(|r| r.downtime),
            missing_keys: returned.and_then(|r| r.missing_keys),
            ..failover.failed(reason, look)
        };
        events.push(FailoverEvent::Failed(failed.clone()));
        if reason == FailureReason::NoSuccessor {
            self.stage = Stage::GivenUp { failed, planned };
        } else if let Some(primary) = &mut self.primary {
            primary.now = Service::Up { returned: None };
        }
    }

    /// Whether a new primary can be reported. If it does not accept writes yet, waits briefly so
    /// that the end of the downtime is observed.
    fn is_settled(&mut self, new: &Address, shard: &Shard, look: &LookResult<'_>) -> bool {
        if self.successor_since.is_none() {
            let LookResult { plan, is_automatic, is_forced, .. } = *look;
            self.successor_plan = plan.map(|id| ActivePlan { id, is_automatic, is_forced });
        }
        let since = *self.successor_since.get_or_insert(look.now);
        // If it lacks replicas, only members that answer can mend that soon.
        let is_alone = shard.members.iter().all(|m| m == new || look.seen.report(m).is_none());
        let is_ready = if is_alone { takes_writes } else { ends_outage };
        look.seen.report(new).is_some_and(is_ready) || look.now - since >= SETTLES_WITHIN
    }

    /// Completes the failover to `new`, first emitting any earlier events that are still missing.
    fn complete(
        &mut self,
        shard: ShardId,
        new: &Address,
        look: &LookResult<'_>,
        events: &mut Vec<FailoverEvent>,
    ) {
        let Some(old) = self.primary.take() else { return };
        let cause = self.cause(shard, &old, new, look);
        let successor = self.members.get(new);
        let up_since = successor.and_then(|member| member.takes_writes_since);
        // A node that accepted writes alongside the old primary took over only when the old primary
        // went silent.
        let fell_silent = old.last_seen_at().filter(|_| old.is_silent());
        let completed_at =
            up_since.map_or(look.now, |since| since.max(fell_silent.unwrap_or(since)));
        let continues = match &self.stage {
            Stage::GivenUp { failed, .. } => Some(failed.failover),
            Stage::None | Stage::Detected(_) | Stage::Started { .. } => None,
        };
        let (failover, is_started) = match mem::take(&mut self.stage) {
            Stage::Detected(failover) => (failover, false),
            Stage::Started { failover, .. } => (failover, true),
            Stage::None | Stage::GivenUp { .. } => {
                let begun = Failover::begin(shard, &old.address, look);
                // The reply that showed the completion predates `look.now`.
                let detected_at = completed_at.min(begun.detected_at);
                let failover = Failover { detected_at, ..begun };
                if cause == FailoverCause::Election {
                    events.push(failover.detected(old.last_seen_at(), continues));
                }
                (failover, false)
            }
        };
        // The successor may have reported its promotion in the look that detected the failover,
        // just before `detected_at`.
        let completed_at = completed_at.max(failover.detected_at);
        if !is_started {
            // The start was not observed, but was no later than the completion.
            let began = old.outage().map_or(completed_at, |outage| outage.since.min(completed_at));
            events.push(failover.started(cause, look, began));
        }
        // If somebody changes roles behind the Sentinels' back, their clients wait far longer than the nodes show.
        let is_misled =
            mem::take(&mut self.were_clients_misled) || sentinels_name_replica(look.seen);
        let serves = look.seen.report(new).is_some_and(ends_outage)
            && !(is_misled && cause == FailoverCause::External);
        // A graceful handover loses nothing. A primary that was bypassed, as by
        // `SENTINEL FAILOVER`, still accepts writes unless it was paused.
        let goes_on =
            look.seen.report(&old.address).is_some_and(|r| takes_writes(r) && !r.cluster_enabled)
                && !is_paused_for_successor(&old.address, look.seen);
        // One that was told to follow a node with older data gives up its own.
        let is_overwritten = look.seen.report(new).is_some_and(|r| old.has_more_than(r));
        let was_passed_over = cause == FailoverCause::External && (goes_on || is_overwritten);
        let may_lose = cause == FailoverCause::Election
            || old.is_silent()
            || was_passed_over
            || (cause == FailoverCause::Planned && look.is_forced)
            || was_deposed_by_force(&old.address, look.seen);
        let promoted = successor.zip(look.seen.report(new)).filter(|_| may_lose);
        let possibly_lost = promoted.and_then(|(s, report)| old.lost_writes(s, report));
        // Key counts are compared where offsets cannot be, or hide the loss.
        let is_apart = |new: &&Report| possibly_lost.is_none() || old.had_many_more_keys_than(new);
        let apart = look.seen.report(new).filter(|new| may_lose && is_apart(new));
        let returned = old.past_downtime().filter(|_| cause == FailoverCause::Election);
        events.push(FailoverEvent::Completed(FailoverCompleted {
            failover: failover.id,
            shard,
            old_primary: failover.old_primary,
            new_primary: new.clone(),
            cause: as_told(cause, look),
            plan: look.plan.filter(|_| cause == FailoverCause::Planned),
            automatic: look.is_automatic && cause == FailoverCause::Planned,
            detected_at: failover.detected_at,
            detected_by: failover.detected_by,
            completed_at,
            unavailable_ms: returned.or(successor.filter(|_| serves).and_then(|s| old.downtime(s))),
            possibly_lost,
            missing_keys: apart.and_then(|report| old.keys_missing_in(report)),
        }));
        let asked = look.probes.get(new).map(|probe| probe.asked);
        self.primary = Some(match look.seen.report(new) {
            Some(r) => PrimaryWrites::seen(new.clone(), asked.unwrap_or(r.observed_at), r),
            None => PrimaryWrites::new(new.clone()),
        });
        self.successor_since = None;
    }

    /// Why the primary changed.
    fn cause(
        &self,
        shard: ShardId,
        old: &PrimaryWrites,
        new: &Address,
        look: &LookResult<'_>,
    ) -> FailoverCause {
        let planned = self.stage.is_planned()
            || is_told_to_take_over(shard, new, look.seen)
            || was_deposed_for(&old.address, new, look.seen)
            || (look.plan.is_some()
                && !old.is_silent()
                && is_moved_by_plan(&old.address, new, look.seen));
        // Sentinels also replace a primary that came back as a replica, or that answers their `PING` with `MISCONF`.
        let refuses_ping = look.seen.report(&old.address).and_then(cannot_save).is_some();
        let replaced_by_sentinels = matches!(look.layout, Layout::Sentinel { .. })
            && (refuses_ping || !matches!(self.stage, Stage::None));
        if planned {
            FailoverCause::Planned
        } else if old.is_silent() || replaced_by_sentinels {
            FailoverCause::Election
        } else {
            FailoverCause::External
        }
    }
}

impl Failover {
    /// A failover first noticed in this look. A shard has only one at a time, so the id is derived
    /// from the shard and the time.
    fn begin(shard: ShardId, old_primary: &Address, look: &LookResult<'_>) -> Self {
        Self {
            id: Uuid::new_v5(&shard.0, &look.now.timestamp_micros().to_be_bytes()),
            shard,
            old_primary: old_primary.clone(),
            detected_at: look.now,
            detected_by: look.by,
        }
    }

    /// The rest of an outage in which nobody took over in time. It gets a new id, since each event occurs once per id.
    fn after(failed: &FailoverFailed, look: &LookResult<'_>) -> Self {
        let begun = Self::begin(failed.shard, &failed.old_primary, look);
        Self { detected_at: failed.detected_at, ..begun }
    }

    fn detected(&self, last_seen_at: Option<Timestamp>, continues: Option<Uuid>) -> FailoverEvent {
        FailoverEvent::Detected(FailoverDetected {
            failover: self.id,
            shard: self.shard,
            old_primary: self.old_primary.clone(),
            detected_at: self.detected_at,
            detected_by: self.detected_by,
            last_seen_at,
            continues,
        })
    }

    fn failed(&self, reason: FailureReason, look: &LookResult<'_>) -> FailoverFailed {
        FailoverFailed {
            failover: self.id,
            shard: self.shard,
            old_primary: self.old_primary.clone(),
            reason,
            detected_at: self.detected_at,
            failed_at: look.now,
            unavailable_ms: None,
            missing_keys: None,
        }
    }

    fn started(&self, cause: FailoverCause, look: &LookResult<'_>, at: Timestamp) -> FailoverEvent {
        FailoverEvent::Started(FailoverStarted {
            failover: self.id,
            shard: self.shard,
            old_primary: self.old_primary.clone(),
            cause: as_told(cause, look),
            plan: look.plan.filter(|_| cause == FailoverCause::Planned),
            detected_at: self.detected_at,
            detected_by: self.detected_by,
            started_at: at.max(self.detected_at),
        })
    }
}

/// A plan by which Reeve answers a failure is no planned work.
fn as_told(cause: FailoverCause, look: &LookResult<'_>) -> FailoverCause {
    if cause == FailoverCause::Planned && look.is_automatic {
        FailoverCause::Election
    } else {
        cause
    }
}

/// Whether a Sentinel is failing over, or has promoted another node in the place of this one.
fn is_being_replaced(old: &Address, seen: &Observation) -> bool {
    let names_successor = |watch: &WatchedPrimary| {
        let named = watch
            .primary_in(seen)
            .filter(|named| *named != old)
            .and_then(|named| seen.report(named));
        named.is_some_and(takes_writes)
    };
    seen.watches().any(|watch| watch.fails_over() || names_successor(watch))
}

/// Whether there are Sentinels, and all of them send clients to a replica.
fn sentinels_name_replica(seen: &Observation) -> bool {
    let mut named = seen.watches().map(|watch| seen.report(watch.primary_in(seen)?)).peekable();
    named.peek().is_some() && named.all(|report| report.is_some_and(|r| r.role == Role::Replica))
}

/// Whether a cluster node is a primary only because every new node starts as one: it has neither
/// slots nor replicas. While a shard is being added, its future replica may briefly look like its
/// primary.
fn is_unused(node: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|report| {
        report.role == Role::Primary && !report.serves() && report.replication.replicas.is_empty()
    })
}

/// Whether the active plan is promoting another node. The mark alone is not enough, since it
/// outlives its plan.
fn is_named_by_plan(shard: &Shard, primary: &PrimaryWrites, look: &LookResult<'_>) -> bool {
    look.plan.is_some() && is_to_be_replaced(shard.id, &primary.address, look.seen)
}

/// Whether any other cluster node flags this one as failed.
fn is_declared_failed(node: &Address, seen: &Observation) -> bool {
    cluster::identity_at(node, seen).is_some_and(|id| {
        let views = seen.nodes.keys().filter(|a| *a != node).filter_map(|a| seen.view(a));
        views.filter_map(|v| v.peers.get(id)).any(|p| p.failed)
    })
}

/// Whether the cluster, a quorum of Sentinels or all that answer take this node for down.
fn is_missed_by_others(node: &Address, seen: &Observation) -> bool {
    let watches = || seen.watches().filter(|watch| watch.primary_in(seen) == Some(node));
    is_declared_failed(node, seen)
        || watches().any(|watch| watch.has("o_down"))
        || (watches().next().is_some() && watches().all(WatchedPrimary::is_down))
}

/// Whether the primary has restarted as a replica, or has reported that role for longer than a failover takes, with no
/// plan active. No node accepts writes then.
fn is_demoted(primary: &PrimaryWrites, look: &LookResult<'_>) -> bool {
    let replica = look.seen.report(&primary.address).is_some_and(|r| r.role == Role::Replica);
    let lasts = primary.outage().is_some_and(|outage| look.now - outage.since >= SETTLES_WITHIN);
    let has_restarted = || restarted_as_replica(look.layout, look.seen) == Some(&primary.address);
    replica && (lasts || has_restarted()) && look.plan.is_none()
}
