//! Attends a copy of slots for one time slice. One that takes longer goes on during the next look, but does not switch.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::OwnedMutexGuard;
use tokio::time::timeout;

use super::job::{BigKeys, Counters, SHORT, TimeSlice};
use crate::domain::model::fault::{NO_REPLY, TRY_AGAIN};
use crate::domain::model::slot_moves::LargeKeys;
use crate::domain::model::terms::Copying;
use crate::domain::model::{Fault, Topology};
use crate::domain::steps::SettleCopies;
use crate::domain::steps::move_slots::MoveSlots;
use crate::engine::data_work::{DataWork, Nodes, SlotCopy};
use crate::engine::keeper::executors::context::StepContext;

const POLL: Duration = Duration::from_millis(20);
/// Enough to delete some millions of keys. More take another attempt.
pub const SETTLES_WITHIN: Duration = Duration::from_secs(20);

/// What is kept of a move by copy between time slices.
#[derive(Default)]
pub struct CopyProgress {
    /// A copy that goes on, and what keeps it from switching.
    at_work: Option<(SlotCopy, OwnedMutexGuard<()>)>,
    large: LargeKeys,
    /// Whether the last time slice has left nothing half-way.
    is_clean: bool,
}

impl CopyProgress {
    #[must_use]
    pub fn state(&self) -> Option<Copying> {
        self.at_work.as_ref().map(|_| Copying::AtWork).or(self.is_clean.then_some(Copying::Resting))
    }

    pub fn stop(&mut self) {
        self.at_work = None;
    }

    /// Returns whether the move goes on although no slot may have moved.
    pub async fn run(
        &mut self,
        context: &StepContext<'_>,
        wanted: &Topology,
        step: &MoveSlots,
        slice: &TimeSlice<'_>,
        counters: &Counters,
        big_keys: &mut BigKeys,
    ) -> Result<bool, Fault> {
        self.is_clean = false;
        let mut copy = match self.at_work.take() {
            Some((copy, _)) => copy,
            None => {
                let step = MoveSlots { slots: step.left(context.seen), ..step.clone() };
                data_work(context)?.copy_slots(
                    step,
                    context.permit.clone(),
                    self.large.clone(),
                    nodes(context, wanted),
                    context.active.lease,
                )
            }
        };
        let turn = copy.turn.clone();
        let outcome = loop {
            let outcome = timeout(POLL, &mut copy.outcome).await;
            counters.slots.fetch_add(turn.slots.swap(0, Ordering::Relaxed), Ordering::Relaxed);
            counters.keys.fetch_add(turn.keys.swap(0, Ordering::Relaxed), Ordering::Relaxed);
            counters.keys_left.store(turn.keys_left.load(Ordering::Relaxed), Ordering::Relaxed);
            if let Ok(outcome) = outcome {
                break outcome;
            }
            turn.is_over.fetch_or(!slice.may_begin(SHORT), Ordering::Relaxed);
            if !slice.may_finish(SHORT) {
                let held = timeout(SHORT, turn.nodes.clone().lock_owned()).await;
                let why =
                    format!("it or {} does not answer while slots are switched", step.from.address);
                self.at_work =
                    Some((copy, held.map_err(|_| Fault::new(NO_REPLY, why, &step.to.address))?));
                return Ok(true);
            }
        };
        let mut large = outcome
            .map_err(|error| Fault::new(TRY_AGAIN, error.to_string(), &step.from.address))??;
        big_keys.unaccepted = large.take_given_up();
        let has_found_more = large.count() > self.large.count();
        (self.large, self.is_clean) = (large, true);
        Ok(has_found_more || !big_keys.unaccepted.is_empty())
    }
}

fn data_work<'a>(context: &StepContext<'a>) -> Result<&'a dyn DataWork, Fault> {
    let lacking = || Fault {
        code: TRY_AGAIN.to_owned(),
        message: "no keys can be copied here".to_owned(),
        node: None,
    };
    context.active.engine.data.as_deref().ok_or_else(lacking)
}

fn nodes(context: &StepContext<'_>, wanted: &Topology) -> Nodes {
    Nodes::new(wanted, context.seen, |node| context.target(node))
}

pub async fn settle(
    context: &StepContext<'_>,
    wanted: &Topology,
    step: &SettleCopies,
) -> Result<(), Fault> {
    let (clock, settlements) = (&context.active.engine.clock, step.settlements(context.seen));
    let node = settlements.first().map(|settlement| settlement.node.address.clone());
    let fault = |code: &str, message: &str| Fault {
        code: code.to_owned(),
        message: message.to_owned(),
        node: node.clone(),
    };
    let mut work = data_work(context)?.settle_copies(
        settlements,
        context.permit.clone(),
        nodes(context, wanted),
        context.active.lease,
    );
    let began = clock.instant();
    while clock.since(began) + SHORT <= SETTLES_WITHIN {
        match timeout(SHORT, &mut work.outcome).await {
            Ok(outcome) => {
                return outcome.map_err(|error| fault(TRY_AGAIN, &error.to_string()))?.map(drop);
            }
            Err(_) if work.turn.keys.swap(0, Ordering::Relaxed) == 0 => {
                return Err(fault(NO_REPLY, "it or the other end of the move does not answer"));
            }
            Err(_) => {}
        }
    }
    Err(fault(TRY_AGAIN, "it still has copies of keys to delete"))
}
