//! The long work of a plan, which goes on while its keeper looks at the nodes.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::active_plan::ActivePlan;
use crate::domain::model::fault::TRY_AGAIN;
use crate::domain::model::{Fault, Progress, Warning};
use crate::domain::steps::action::StepKey;
use crate::engine::data_work::Job;

/// How long a pass waits for a job, before it looks at the nodes again.
const SLICE: Duration = Duration::from_millis(500);

pub struct RunningJob {
    job: Job,
    began: Instant,
    unit: &'static str,
}

impl RunningJob {
    #[must_use]
    pub fn new(job: Job, unit: &'static str, active: ActivePlan<'_>) -> Self {
        Self { job, began: active.engine.clock.instant(), unit }
    }

    /// Its outcome, if it ends soon. Otherwise the plan's followers are told how far it is.
    pub async fn wait(
        &mut self,
        active: ActivePlan<'_>,
        step: StepKey,
        note: Option<String>,
    ) -> Option<Result<Option<Warning>, Fault>> {
        tokio::select! {
            outcome = &mut self.job.outcome => {
                return Some(outcome.unwrap_or_else(|error| Err(Fault { code: TRY_AGAIN.to_owned(), message: error.to_string(), node: None })));
            }
            () = active.engine.clock.sleep(SLICE) => {}
        }
        let done = self.job.meter.done.load(Ordering::Relaxed);
        let total = self.job.meter.total.load(Ordering::Relaxed).max(done);
        let rate = Some(done as f64 / active.engine.clock.since(self.began).as_secs_f64())
            .filter(|rate| rate.is_normal());
        let eta_seconds = rate.filter(|_| done < total).map(|rate| (total - done) as f64 / rate);
        let progress = Progress {
            done,
            total,
            unit: self.unit.to_owned(),
            rate_per_second: rate,
            eta_seconds,
        };
        active.tell_progress(active.step_progress(step, progress, note)).await;
        None
    }
}
