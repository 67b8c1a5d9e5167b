//! Reads all that a whole restore needs before a node is touched, since damage would otherwise show only after the flush.

use super::copies::Saved;
use crate::domain::gate::PermittedStep;
use crate::domain::model::{Waiting, WaitingFor};
use crate::domain::observed::{Observation, is_half_restored};
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::jobs::RunningJob;
use crate::store::StoreError;

#[derive(Default)]
pub enum RestoreCheck {
    #[default]
    Due,
    Running(RunningJob),
    Passed,
}

impl RestoreCheck {
    pub async fn run(
        &mut self,
        active: ActivePlan<'_>,
        first: &PermittedStep,
        seen: &Observation,
    ) -> Result<Saved, StoreError> {
        let has_data_to_lose = !active.is_winding_down() && !is_half_restored(&seen.marks);
        let term =
            active.plan.terms.kind.restore().filter(|term| term.is_whole() && has_data_to_lose);
        let is_before_load = matches!(first.step().kind(), "keep_clients_out" | "load_data");
        let Some((term, data)) = term.zip(active.engine.data.as_ref()).filter(|_| is_before_load)
        else {
            return Ok(Saved::All);
        };
        if matches!(self, Self::Due) {
            *self = Self::Running(RunningJob::new(
                data.check(
                    term.clone(),
                    seen.reports().any(|(_, report)| report.cluster_enabled),
                    active.lease,
                ),
                "bytes",
                active,
            ));
        }
        let Self::Running(job) = self else { return Ok(Saved::All) };
        let why = "the backup is checked first".to_owned();
        match job.wait(active, first.step().action().key(), Some(why.clone())).await {
            None => {
                active
                    .set_waiting(Some(Waiting {
                        reason: WaitingFor::Sync,
                        why,
                        nodes: vec![],
                        until: None,
                    }))
                    .await?
            }
            Some(Ok(_)) => *self = Self::Passed,
            Some(Err(fault)) => return Ok(Saved::Failed(fault)),
        }
        Ok(Saved::NotYet)
    }
}
