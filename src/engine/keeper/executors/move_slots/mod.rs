//! Moves slots with their keys from one node to another, while both serve.
//!
//! A step may have thousands of slots, so it runs in time slices. After each slice the keeper takes
//! another look and decides whether and how to continue. That needs no saved state: the nodes show
//! which slots have moved and which are half-moved. [`MoveProgress`] serves only reporting
//! and retry counting.
//!
//! There are three ways. New servers move slots [as a whole](atomic) when they are asked to. Between most others,
//! Reeve makes [`copies`] and switches the owner. What is left moves [in batches](batches) by `MIGRATE`, between opening
//! and closing the [`slots`].

mod atomic;
mod batches;
pub mod copies;
pub mod job;
mod key_mover;
mod replicas;
mod slots;

use std::collections::BTreeSet;
use std::sync::OnceLock;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use futures::FutureExt;
use futures::future::join;
use tokio::sync::Notify;
use tokio::time::timeout;

use self::copies::CopyProgress;
use self::job::{BigKeys, Counters, GRACE, Job, SLICE, TimeSlice};
use self::replicas::TargetReplicas;
use super::context::StepContext;
use crate::domain::execution::node_requests::{ConnectionPurpose, Key};
use crate::domain::model::Topology;

use crate::domain::execution::standstill::Standstill;
use crate::domain::model::capabilities::MovedBy;
use crate::domain::model::fault::{Fault, REPLICA_LAG};
use crate::domain::model::node::{Address, ClusterNodeId};
use crate::domain::model::plan::Progress;
use crate::domain::model::slot_moves::allowed_stall_ms;
use crate::domain::model::warning::Warning;
use crate::domain::observed::cluster::served;
use crate::domain::observed::report::Report;
use crate::domain::observed::role::Role;
use crate::domain::steps::action::Action;
use crate::domain::steps::move_slots::{End, MoveMethod, MoveSlots};
use crate::domain::steps::target_pressure::room;

/// How often progress is reported.
const TELL_EVERY: Duration = Duration::from_millis(250);

/// What one plan has moved between two nodes so far.
#[derive(Default)]
pub struct MoveProgress {
    pub copy: CopyProgress,
    /// The ids of its source and target in the last time slice.
    pub ends: Option<(ClusterNodeId, ClusterNodeId)>,
    began: Option<Instant>,
    slots: u64,
    keys: u64,
    /// What was reported before the plan was paused, or another keeper took it up.
    earlier: Option<Progress>,
    /// Whether the source took over from another node while slots may have been half-way.
    inherited: bool,
    /// Whether keys were overwritten at the target.
    replaced: bool,
    /// The keys of the last time slice that the target's replicas may lack.
    pub unacknowledged: Vec<Key>,
    /// The progress last reported.
    pub told: Option<Progress>,
    /// Whether the last time slice made progress, or a server-side migration is still running.
    pub made_progress: bool,
}

impl MoveProgress {
    /// Goes on counting from a stored report.
    #[must_use]
    pub fn after(told: &Progress) -> Self {
        Self { earlier: Some(told.clone()), told: Some(told.clone()), ..Self::default() }
    }

    /// Whether a time slice has run since the keeper took the plan up.
    #[must_use]
    pub fn has_begun(&self) -> bool {
        self.began.is_some()
    }

    /// Before Valkey 8, a promoted replica does not know that slots are migrating, and recreates
    /// keys that have already moved.
    #[must_use]
    pub fn keys_replaced(&self, step: &MoveSlots) -> Option<Warning> {
        (self.replaced && self.inherited).then(|| {
            let why = format!(
                "{} took over while slots were half-moved, and some keys were on both nodes. Its copies were kept: a key that had moved and was written to right after the failover has lost its earlier contents",
                step.from.address
            );
            Warning::new("keys_replaced", why)
        })
    }
}

/// The longest a time slice can take: its last batch may start right at the deadline.
#[must_use]
pub fn takes_at_most(step: &MoveSlots, free_stall_ms: u64) -> Duration {
    let worst = step.big.iter().map(|big| big.expected_ms).max().unwrap_or(0);
    SLICE + GRACE + batches::takes_at_most(allowed_stall_ms(worst, free_stall_ms))
}

/// Moves slots for one time slice. An error says why the move broke off.
pub async fn execute(
    context: &StepContext<'_>,
    wanted: &Topology,
    step: &MoveSlots,
    mut progress: MoveProgress,
) -> (Result<(), Fault>, MoveProgress, BigKeys) {
    let (job, counters) = (job(context, step), Counters::default());
    let (lease, halt) = (context.active.lease, context.halt);
    let clock = &*context.active.engine.clock;
    let slice = TimeSlice { lease, clock, until: OnceLock::new(), halt };
    let began = *progress.began.get_or_insert(clock.instant());
    let mut big_keys = BigKeys::default();
    let ends = (step.from.id.clone(), step.to.id.clone());
    let is_same_pair = progress.ends.replace(ends.clone()) == Some(ends);
    let mut copy =
        Some(std::mem::take(&mut progress.copy)).filter(|_| is_same_pair).unwrap_or_default();
    let moving = Box::pin(async {
        job.target_replicas.catch_up(&job.target, ConnectionPurpose::Control).await?;
        if !step.confirms.is_empty() {
            return Ok(false);
        }
        if step.how != MoveMethod::Keys {
            slice.start();
        }
        match step.how {
            MoveMethod::Copy => {
                copy.run(context, wanted, step, &slice, &counters, &mut big_keys).await
            }
            MoveMethod::Keys => {
                slots::run(&job, &slice, &counters, &mut big_keys).await.map(|()| false)
            }
            MoveMethod::Atomic => atomic::run(&job, MovedBy::Source, &slice, &counters).await,
            MoveMethod::Import => atomic::run(&job, MovedBy::Target, &slice, &counters).await,
        }
    });
    // Report concurrently, not between batches: a slow database must not keep slots open longer.
    let (over, mut told) = (Notify::new(), None);
    let telling = async {
        while timeout(TELL_EVERY, over.notified()).await.is_err() {
            told = Some(tell(context, step, &progress, &counters, began).await);
        }
    };
    let (ended, ()) = join(moving.inspect(|_| over.notify_one()), telling).await;
    (progress.told, progress.copy) = (told.or(progress.told), copy);
    let moved = [&counters.slots, &counters.keys].map(|count| count.load(Ordering::Relaxed));
    // A slow replica only paces a move, as long as it lets keys through in each time slice.
    let ended = match ended {
        Err(fault) if fault.code == REPLICA_LAG && moved[1] > 0 => Ok(false),
        ended => ended,
    };
    progress.unacknowledged = job.target_replicas.take_unacknowledged();
    // After an error only a whole slot counts: clients supply new keys, while the same big one may fail for ever.
    progress.made_progress =
        moved[0] > 0 || ended.as_ref().is_ok_and(|goes_on| *goes_on || moved[1] > 0);
    if progress.made_progress || moved[1] > 0 {
        progress.told = Some(tell(context, step, &progress, &counters, began).await);
    }
    progress.inherited |= job.inherited().next().is_some() || step.has_new_source(context.seen);
    progress.replaced |= counters.replaced.load(Ordering::Relaxed);

    progress.slots += moved[0];
    progress.keys += moved[1];
    // Another move may be waiting for one of these nodes.
    halt.store(true, Ordering::Relaxed);
    (ended.map(|_| ()), progress, big_keys)
}

fn job<'a>(context: &StepContext<'a>, step: &'a MoveSlots) -> Job<'a> {
    let (seen, engine) = (context.seen, context.active.engine);
    let End { address: target, id: target_id } = &step.to;
    let ends = [&step.from, &step.to];
    let views = ends.iter().filter_map(|end| seen.view(&end.address));
    let open = views.flat_map(|v| &v.open).map(|o| o.slot);
    let open: BTreeSet<u16> = open.filter(|slot| step.slots.contains(*slot)).collect();
    // What the target believes to be the slots of either node.
    let believed = |id: &ClusterNodeId| {
        let peer = seen.view(target).and_then(|v| v.peers.get(id));
        peer.map(|p| p.slots.clone()).unwrap_or_default()
    };
    let known = believed(&step.from.id).union(&believed(target_id));
    let is_other_primary = |a: &&Address| {
        seen.report(a).is_some_and(|r| r.role == Role::Primary)
            && ends.iter().all(|e| e.address != **a)
    };
    let knows_target = |a: &Address| seen.view(a).filter(|v| v.peers.contains_key(target_id));
    let others = seen.nodes.keys().filter(is_other_primary);
    let others = others.filter_map(|a| Some(context.client_of(a, knows_target(a)?.my_id.clone())));
    let held = seen.view(&step.from.address).map(|v| v.my_slots()).unwrap_or_default();
    let target_as_peer = seen.view(&step.from.address).and_then(|v| v.peers.get(target_id));
    let target_at_source = target_as_peer.and_then(|peer| peer.address.clone());
    let given = target_as_peer.map(|peer| peer.slots.difference(&served(seen)));
    let asks_replicas = |node: &Address| {
        seen.report(node).is_some_and(|report| {
            report.capabilities().tracks_open_slots && !report.replication.replicas.is_empty()
        })
    };
    let node_timeout_ms = seen.report(&step.from.address).map_or(0, Report::node_timeout_ms);
    let tls = seen.contact(&step.from.address).is_some_and(|contact| contact.tls_cluster);
    // The step waits while one of them is silent.
    let replicas = step.replicas.iter().filter_map(|replica| context.client(replica));
    Job {
        source: context.client_of(&step.from.address, step.from.id.clone()),
        target: context.client_of(target, target_id.clone()),
        target_replicas: TargetReplicas::new(replicas.collect()),
        target_seen_by_source: target_at_source.unwrap_or_else(|| target.clone()),
        others: others.collect(),
        slots: step.left(seen),
        empties_source: held.difference(&step.slots).is_empty(),
        open,
        unknown_to_target: step.left(seen).difference(&known).iter().collect(),
        given_away: given.unwrap_or_default(),
        max_latency_ms: step.max_latency_ms,

        standstill: Standstill::of(node_timeout_ms, tls),
        accepted: &step.big,
        free_stall_ms: engine.policy.free_pause_ms,
        wait_deadline_ms: engine.policy.wait_deadline_ms,
        source_asks_replicas: asks_replicas(&step.from.address),
        target_asks_replicas: asks_replicas(target),
        announces_together: step.together(seen),
        room: seen.report(target).and_then(room),
    }
}

/// Reports the step's progress.
async fn tell(
    context: &StepContext<'_>,
    step: &MoveSlots,
    before: &MoveProgress,
    counters: &Counters,
    began: Instant,
) -> Progress {
    let count = |counter: &std::sync::atomic::AtomicU64| counter.load(Ordering::Relaxed);
    let (slots, keys) =
        (before.slots + count(&counters.slots), before.keys + count(&counters.keys));
    let keys_left = count(&counters.keys_left);
    let slots_left =
        (step.left(context.seen).count() as u64).saturating_sub(count(&counters.slots));
    // The keys are counted anew in each time slice, and a report may come before that.
    let had_keys = before.told.as_ref().is_some_and(|told| told.unit == "keys");
    let (moved, left, unit) = match had_keys || keys + keys_left > 0 {
        true => (keys, keys_left, "keys"),
        false => (slots, slots_left, "slots"),
    };
    let in_unit = |told: &&Progress| told.unit == unit;
    let done = moved + before.earlier.as_ref().filter(in_unit).map_or(0, |told| told.done);
    // A slice that only finishes half-moved slots sees a part of what is left, so the total never shrinks.
    let total = before.told.as_ref().filter(in_unit).map_or(0, |told| told.total).max(done + left);
    let seconds = context.active.engine.clock.since(began).as_secs_f64().max(0.001);
    #[expect(clippy::cast_precision_loss, reason = "counts are far below 2^52")]
    let (rate, left_as_float) = (moved as f64 / seconds, (total - done) as f64);
    let progress = Progress {
        done,
        total,
        unit: unit.to_owned(),
        rate_per_second: Some(rate),
        eta_seconds: (rate > 0.0).then(|| left_as_float / rate),
    };
    let active = context.active;
    active.tell_progress(active.step_progress(step.key(), progress.clone(), None)).await;
    progress
}
