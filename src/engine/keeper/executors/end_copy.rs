//! Has the steps that end a copy carried out, for as many passes as they take.

use super::StepResult;
use super::context::StepContext;
use crate::domain::gate::PermittedStep;
use crate::domain::model::fault::CUT_OVER_FAILED;
use crate::domain::model::{Fault, Topology};
use crate::domain::steps::Step;
use crate::domain::steps::action::StepKey;
use crate::engine::data_work::Nodes;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::jobs::RunningJob;

pub struct Attempt {
    pub step: StepKey,
    job: RunningJob,
}

#[must_use]
pub fn is_for(step: &Step) -> bool {
    matches!(step, Step::EndCopy(_) | Step::ReleaseExpiries(_))
}

impl Attempt {
    pub fn begin(
        context: &StepContext<'_>,
        wanted: &Topology,
        step: &PermittedStep,
    ) -> Result<Self, Fault> {
        let active = context.active;
        let sources = active.engine.sources.get().ok_or_else(|| Fault {
            code: CUT_OVER_FAILED.to_owned(),
            message: "no copies are kept here".to_owned(),
            node: None,
        })?;
        let nodes = Nodes::new(wanted, context.seen, |node| context.target(node));
        let job = RunningJob::new(sources.begin(step.clone(), nodes, active.lease), "keys", active);
        Ok(Self { step: step.step().action().key(), job })
    }

    /// `None` while it goes on.
    pub async fn wait(&mut self, active: ActivePlan<'_>) -> Option<StepResult> {
        self.job.wait(active, self.step.clone(), None).await
    }
}
