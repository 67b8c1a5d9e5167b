//! Has the steps that end a copy carried out, for as many passes as they take.

use super::StepResult;
use super::context::StepContext;
use crate::domain::model::fault::CUT_OVER_FAILED;
use crate::domain::model::{Fault, Topology};
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;
use crate::engine::data_work::Nodes;
use crate::engine::keeper::jobs::RunningJob;

pub struct Attempt {
    pub step: StepKey,
    job: RunningJob,
}

#[must_use]
pub fn is_for(step: &Step) -> bool {
    matches!(step, Step::EndCopy(_) | Step::ReleaseExpiries(_))
}

/// `None` while it goes on.
pub async fn execute(
    context: &StepContext<'_>,
    wanted: &Topology,
    step: &Step,
    attempt: &mut Option<Attempt>,
) -> Option<StepResult> {
    let (active, key) = (context.active, step.action().key());
    let Some(sources) = active.engine.sources.get() else {
        return Some(Err(Fault {
            code: CUT_OVER_FAILED.to_owned(),
            message: "no copies are kept here".to_owned(),
            node: None,
        }));
    };
    let mut running = attempt.take().filter(|attempt| attempt.step == key).unwrap_or_else(|| {
        let job = sources.begin(
            step.clone(),
            Nodes::new(wanted, context.seen, |node| context.target(node)),
            active.lease,
        );
        Attempt { step: key.clone(), job: RunningJob::new(job, "keys", active) }
    });
    let outcome = running.job.wait(active, key, None).await;
    *attempt = outcome.is_none().then_some(running);
    outcome
}
