//! Has the data of a restore written, for as many passes as that takes.

use super::StepResult;
use super::context::StepContext;
use crate::domain::model::fault::RESTORE_FAILED;
use crate::domain::model::{Address, Fault, Topology, Warning};
use crate::domain::steps::LoadData;
use crate::domain::steps::action::Action;
use crate::engine::data_work::Nodes;
use crate::engine::keeper::jobs::RunningJob;

/// An attempt at a restore. It is void once any primary is another process, which may lack some of it.
pub struct Load {
    primaries: Vec<(Address, Option<String>)>,
    job: RunningJob,
    /// Set when the job has succeeded. That counts at the next look, which shows whether the primaries still are.
    ended: Option<Option<Warning>>,
}

/// `None` while it goes on.
pub async fn execute(
    context: &StepContext<'_>,
    wanted: &Topology,
    step: &LoadData,
    attempt: &mut Option<Load>,
) -> Option<StepResult> {
    let (active, seen) = (context.active, context.seen);
    let Some(data) = &active.engine.data else {
        return Some(Err(Fault {
            code: RESTORE_FAILED.to_owned(),
            message: "no backups are kept here".to_owned(),
            node: None,
        }));
    };
    let process =
        |node: Address| (node.clone(), seen.report(&node).map(|report| report.run_id.clone()));
    let primaries: Vec<_> = step.nodes().into_iter().map(process).collect();
    let mut load = attempt.take().filter(|load| load.primaries == primaries).unwrap_or_else(|| {
        let job = data.load(
            step.clone(),
            Nodes::new(wanted, seen, |node| context.target(node)),
            active.lease,
        );
        Load { primaries, job: RunningJob::new(job, "keys", active), ended: None }
    });
    if let Some(warning) = load.ended {
        return Some(Ok(warning));
    }
    match load.job.wait(active, step.key(), None).await {
        Some(Err(fault)) => return Some(Err(fault)),
        outcome => load.ended = outcome.and_then(Result::ok),
    }
    *attempt = Some(load);
    None
}
