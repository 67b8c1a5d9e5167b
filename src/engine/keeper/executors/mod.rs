//! Carrying out one step on the real nodes.
//!
//! Most steps are a few precomputed commands, which [`commands`] sends. Steps that depend on the
//! nodes' replies have their own executor, in a file named after the step (`SwitchOver` shares that of
//! `HandOver`). Most of their decisions are pure functions in [`crate::domain::execution`].
//!
//! An executor never declares a step done, only that the nodes accepted its commands. The next look
//! verifies the effect.

mod acl_keys;
mod commands;
pub mod context;
mod copy_functions;
pub mod end_copy;
mod hand_over;
mod lift_fence;
mod load_certificates;
pub mod load_data;
pub mod move_slots;
pub mod node_client;
mod restart_node;
mod restore_login;
mod take_back;
mod take_down;

use std::time::Duration;

use self::context::StepContext;
use self::move_slots::MoveProgress;
use self::move_slots::job::BigKeys;
use crate::domain::model::Topology;
use crate::domain::model::fault::Fault;
use crate::domain::model::warning::Warning;
use crate::domain::steps::Step;

/// Whether the nodes accepted the commands, with an optional warning for the operator.
pub type StepResult = Result<Option<Warning>, Fault>;

/// What came of carrying out a step.
pub struct StepOutcome {
    pub result: StepResult,
    /// The progress and big keys of a slot move. Other steps have no state to resume from.
    pub moved: Option<(MoveProgress, BigKeys)>,
}

/// Executes a step. A slot move resumes from `progress` and runs for one time slice.
pub async fn execute(
    context: &StepContext<'_>,
    wanted: &Topology,
    step: &Step,
    progress: MoveProgress,
) -> StepOutcome {
    let result = match step {
        Step::MoveSlots(step) => {
            let (result, progress, big_keys) =
                move_slots::execute(context, wanted, step, progress).await;
            return StepOutcome {
                result: result.map(|()| None),
                moved: Some((progress, big_keys)),
            };
        }
        Step::SettleCopies(step) => {
            Box::pin(move_slots::copies::settle(context, wanted, step)).await.map(|()| None)
        }
        Step::CopyFunctions(step) => copy_functions::execute(context, step).await,
        Step::HandOver(step) => hand_over::execute(context, step).await.map(|()| None),
        Step::SwitchOver(step) => {
            hand_over::execute_by_sentinel(context, step).await.map(|()| None)
        }
        Step::TakeBack(step) => Box::pin(take_back::execute(context, step)).await.map(|()| None),
        Step::RestartNode(step) => restart_node::execute(context, step).await,
        Step::LoadCertificates(step) => Box::pin(load_certificates::execute(context, step)).await,
        Step::TakeDown(step) => take_down::execute(context, step).await,
        Step::RestoreLogin(step) => Box::pin(restore_login::execute(context, step)).await,
        Step::KeepClientsOut(step) => Box::pin(acl_keys::take(context, step)).await.map(|()| None),
        Step::LetClientsIn(step) => {
            Box::pin(acl_keys::give_back(context, step)).await.map(|()| None)
        }
        Step::LiftFence(step) => Box::pin(lift_fence::execute(context, step)).await.map(|()| None),
        Step::WatchLogins(step) => Ok(step.strangers(context.seen)),
        step => commands::execute(context, step).await,
    };
    StepOutcome { result, moved: None }
}

/// The time limit of an executor that may exceed the usual command timeout; zero for the others.
#[must_use]
pub fn takes_at_most(step: &Step, free_stall_ms: u64) -> Duration {
    match step {
        Step::MoveSlots(step) => move_slots::takes_at_most(step, free_stall_ms),
        Step::SettleCopies(_) => move_slots::copies::SETTLES_WITHIN,
        Step::CopyFunctions(_) => copy_functions::ANSWERS_WITHIN * 2,
        Step::LoadCertificates(_) => load_certificates::LINKED_WITHIN * 2,
        _ => Duration::ZERO,
    }
}
