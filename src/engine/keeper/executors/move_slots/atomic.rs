//! Atomic slot migration, run by the servers: Reeve starts it and polls. The command goes to the
//! source on Valkey 9, and to the target on Redis 8.4.
//!
//! The server's job continues unattended, and moves either all of its slots or none. A new keeper
//! therefore finds it running or finished, and restarts it only if it failed.

use std::sync::atomic::Ordering;
use std::time::Duration;

use super::job::{Counters, Job, SHORT, TimeSlice};
use crate::domain::execution::node_requests::{
    ConnectionPurpose, JobState, NodeAnswer, NodeRequest, SlotJob,
};
use crate::domain::execution::slot_jobs::{is_before_transfer, refusal};
use crate::domain::model::capabilities::MovedBy;
use crate::domain::model::fault::{Fault, SLOT_JOB_FAILED, SLOT_JOB_STALLED};
use crate::domain::model::slot::SlotSet;
use crate::engine::keeper::executors::node_client::NodeClient;
use crate::fleet::LookOptions;

/// How often the job's state is polled.
const POLL: Duration = Duration::from_millis(20);

/// Starts or follows the migration. Returns whether it is still running when the time slice ends.
pub async fn run(
    job: &Job<'_>,
    by: MovedBy,
    slice: &TimeSlice<'_>,
    counters: &Counters,
) -> Result<bool, Fault> {
    let mover = ServerMove { job, by };
    // Jobs that ended earlier say nothing about this move.
    let before = mover.jobs().await?;
    match before.iter().any(|j| mover.goes_on(j)) {
        true => Box::pin(mover.refuse_stalled()).await?,
        false => mover.begin().await?,
    }
    loop {
        job.source.clock.sleep(POLL).await;
        let now = mover.jobs().await?;
        let retried = now.iter().find(|j| mover.goes_on(j) && j.state == JobState::Failed);
        if let Some(retried) = retried {
            // The server would retry forever, but the plan controls retries.
            mover.cancel(retried).await?;
            return Err(mover.failed(retried).await);
        }
        if !now.iter().any(|j| mover.goes_on(j)) {
            let ended =
                |j: &&SlotJob| !before.iter().any(|b| b.name == j.name && b.state == j.state);
            return match now.iter().find(ended) {
                Some(j) if j.state != JobState::Succeeded => Err(mover.failed(j).await),
                Some(_) | None => {
                    counters.slots.fetch_add(job.slots.count() as u64, Ordering::Relaxed);
                    Ok(false)
                }
            };
        }
        if !slice.may_begin(SHORT) {
            return Ok(true);
        }
    }
}

struct ServerMove<'a> {
    job: &'a Job<'a>,
    by: MovedBy,
}

impl ServerMove<'_> {
    /// The node that runs the migration.
    fn node(&self) -> &NodeClient<'_> {
        match self.by {
            MovedBy::Source => &self.job.source,
            MovedBy::Target => &self.job.target,
        }
    }

    fn goes_on(&self, job: &SlotJob) -> bool {
        job.state == JobState::Running
            || (self.by == MovedBy::Target && job.state == JobState::Failed)
    }

    async fn begin(&self) -> Result<(), Fault> {
        let slots = self.job.slots.clone();
        let request = match self.by {
            MovedBy::Source => {
                self.refuse_leftovers().await?;
                NodeRequest::MigrateSlots { slots, to: self.job.target.identity.clone() }
            }
            MovedBy::Target => NodeRequest::ImportSlots { slots },
        };
        for answer in self.ask(request).await? {
            match answer {
                NodeAnswer::Refused { message, .. } if have_moved(&message) => {}
                answer => self.node().done(answer)?,
            }
        }
        Ok(())
    }

    /// Valkey 9.1.2 crashes when it imports a slot that it has keys of. It is worth trying again, since a target
    /// deletes those of a failed job by itself unless it was restarted meanwhile.
    async fn refuse_leftovers(&self) -> Result<(), Fault> {
        let Job { source, target, slots, .. } = self.job;
        let requests: Vec<_> = slots.iter().map(|slot| NodeRequest::CountKeys { slot }).collect();
        let answers = target.ask(ConnectionPurpose::Control, SHORT, &requests).await?;
        let mut held = Vec::new();
        for (slot, answer) in slots.iter().zip(answers) {
            if target.number(answer)? > 0 {
                held.push(slot);
            }
        }
        if held.is_empty() {
            return Ok(());
        }
        // A job may have ended since the last look. The keys that it brought are the only copy.
        let now = target.fleet.look(&target.target, &LookOptions::default()).await?;
        let owned = now.cluster.map(|view| view.my_slots()).unwrap_or_default();
        let left = held.into_iter().collect::<SlotSet>().difference(&owned);
        if left.is_empty() {
            return Ok(());
        }
        let why = format!(
            "it holds keys of the slots {left}, which {} serves, and would crash on importing them. After an interrupted move of whole slots (MIGRATESLOTS), the source has them all: send CLUSTER FLUSHSLOT with each of these slots to {}, as long as it does not serve them. If they came key by key, they may be the only copy: follow the finding `misplaced_keys`",
            source.address(),
            target.address()
        );
        Err(Fault::new(SLOT_JOB_FAILED, why, target.address()))
    }

    async fn cancel(&self, job: &SlotJob) -> Result<(), Fault> {
        for answer in self.ask(NodeRequest::CancelImport { name: job.name.clone() }).await? {
            self.node().number(answer)?;
        }
        Ok(())
    }

    /// Fails if the job has sent nothing by its deadline. The plan cancels it as it winds down.
    async fn refuse_stalled(&self) -> Result<(), Fault> {
        let source = &self.job.source;
        // Only the source shows what a job waits for.
        let jobs = self.jobs_at(source, true).await?;
        let Some(job) = jobs.iter().find(|job| is_before_transfer(&job.stage)) else {
            return Ok(());
        };
        let now = source.fleet.look(&source.target, &LookOptions::default()).await?.statistics;
        let age = now
            .clock_ms
            .zip(job.created_ms)
            .and_then(|(now, created)| u64::try_from(now.checked_sub(created)?).ok());
        let Some(age) = age.filter(|age| *age >= self.job.wait_deadline_ms) else { return Ok(()) };
        let child = now.saving_for_seconds.map(|seconds| format!(", and a child process has been writing a snapshot or an append-only file for {seconds} s"));
        let why = format!(
            "its slot migration {} {SLOT_JOB_STALLED} in {} s: its state is `{}`{}",
            job.name,
            age / 1000,
            job.stage,
            child.unwrap_or_default()
        );
        Err(Fault::new(SLOT_JOB_FAILED, why, source.address()))
    }

    /// The jobs that move some of these slots from one of the two nodes to the other.
    async fn jobs(&self) -> Result<Vec<SlotJob>, Fault> {
        self.jobs_at(self.node(), self.by == MovedBy::Source).await
    }

    async fn jobs_at(&self, node: &NodeClient<'_>, gives: bool) -> Result<Vec<SlotJob>, Fault> {
        let request = match self.by {
            MovedBy::Source => NodeRequest::SlotJobs,
            MovedBy::Target => NodeRequest::Imports,
        };
        let mut jobs = Vec::new();
        for answer in node.ask(ConnectionPurpose::Control, SHORT, &[request]).await? {
            match answer {
                NodeAnswer::Jobs(some) => jobs.extend(some),
                other => return Err(node.unexpected(other)),
            }
        }
        let touches = |slots: &SlotSet| !slots.intersection(&self.job.slots).is_empty();
        jobs.retain(|j| j.giving == gives && touches(&j.slots));
        Ok(jobs)
    }

    async fn ask(&self, request: NodeRequest) -> Result<Vec<NodeAnswer>, Fault> {
        self.node().ask(ConnectionPurpose::Control, SHORT, &[request]).await
    }

    async fn failed(&self, job: &SlotJob) -> Fault {
        let cause =
            Box::pin(self.refusal()).await.map(|why| format!(" ({why})")).unwrap_or_default();
        let why = format!("its slot migration {} ended: {}{cause}", job.name, job.message);
        Fault::new(SLOT_JOB_FAILED, why, self.node().address())
    }

    /// Of most missing rights, a Valkey source says only that the connection was lost.
    async fn refusal(&self) -> Option<String> {
        let Job { source, target, .. } = self.job;
        if self.by != MovedBy::Source {
            return None;
        }
        let options = LookOptions { passwords: true, ..LookOptions::default() };
        let giver = source.fleet.look(&source.target, &options).await.ok()?;
        let taker = target.fleet.look(&target.target, &options).await.ok()?;
        refusal((source.address(), &giver), (target.address(), &taker), giver.keys > 0)
    }
}

/// Whether a refusal means that the slots have moved since the last look, for example by a job that
/// just finished. Target and source word this differently.
fn have_moved(refusal: &str) -> bool {
    ["already the owner", "not served by this node"].iter().any(|words| refusal.contains(words))
}
