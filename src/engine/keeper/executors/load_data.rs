//! Has the data of a restore or of its rollback written, for as many passes as that takes.

use super::StepResult;
use super::context::StepContext;
use crate::domain::model::fault::RESTORE_FAILED;
use crate::domain::model::{Address, Fault, Topology, Warning};
use crate::domain::observed::Observation;
use crate::domain::steps::Step;
use crate::engine::data_work::Nodes;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::jobs::RunningJob;

/// One attempt at such a step.
pub struct Load {
    step: Step,
    /// The primaries, each with its run id.
    processes: Vec<(Address, Option<String>)>,
    job: RunningJob,
    /// Set when the job has succeeded. That counts at the next poll, which shows whether the primaries still are.
    ended: Option<Option<Warning>>,
}

#[must_use]
pub fn is_for(step: &Step) -> bool {
    matches!(step, Step::LoadData(_) | Step::RollBack(_))
}

fn processes(step: &Step, seen: &Observation) -> Vec<(Address, Option<String>)> {
    let process =
        |node: Address| (node.clone(), seen.report(&node).map(|report| report.run_id.clone()));
    step.action().nodes().into_iter().map(process).collect()
}

impl Load {
    pub fn begin(context: &StepContext<'_>, wanted: &Topology, step: &Step) -> Result<Self, Fault> {
        let StepContext { active, seen, permit, .. } = *context;
        let nodes = Nodes::new(wanted, seen, |node| context.target(node));
        let job = match (&active.engine.data, step.clone()) {
            (Some(data), Step::LoadData(step)) => {
                data.load(step, permit.clone(), nodes, active.lease)
            }
            (Some(data), Step::RollBack(step)) => {
                data.roll_back(step, permit.clone(), nodes, active.lease)
            }
            _ => {
                let message = "no backups are kept here".to_owned();
                return Err(Fault { code: RESTORE_FAILED.to_owned(), message, node: None });
            }
        };
        let job = RunningJob::new(job, "keys", active);
        Ok(Self { step: step.clone(), processes: processes(step, seen), job, ended: None })
    }

    /// An attempt is void once any primary is another process. That may lack some of the keys, or hold writes of
    /// applications, so the next attempt has to pass the gate again.
    #[must_use]
    pub fn goes_on_as(&self, step: &Step, seen: &Observation) -> bool {
        self.step.kind() == step.kind() && self.processes == processes(step, seen)
    }

    #[must_use]
    pub fn is_rollback(&self) -> bool {
        matches!(self.step, Step::RollBack(_))
    }

    /// `None` while it goes on.
    pub async fn wait(&mut self, active: ActivePlan<'_>) -> Option<StepResult> {
        if let Some(warning) = self.ended.take() {
            return Some(Ok(warning));
        }
        match self.job.wait(active, self.step.action().key(), None).await? {
            Ok(warning) => self.ended = Some(warning),
            Err(fault) => return Some(Err(fault)),
        }
        None
    }
}
