//! Progress reports: what a step waits for, and which big keys have moved.

use std::time::{Duration, Instant};

use crate::domain::model::event::{EventType, NewEvent};
use crate::domain::model::plan::Progress;
use crate::domain::plan_record::Plan;
use crate::domain::steps::action::{Action, StepKey, Wait};
use crate::domain::steps::move_slots::MoveSlots;
use crate::engine::events::progress::StepProgress;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::keeper::executors::move_slots::job::MovedBigKey;
use crate::store::StoreError;

/// The minimum interval between reports. An unchanged report is repeated after eight times as long.
const TELL_AFTER: Duration = Duration::from_millis(250);

#[derive(Debug, Default)]
pub struct WaitProgress {
    told: Option<(Instant, StepProgress)>,
}

impl WaitProgress {
    /// Reports what a step is waiting for. `moved` is a slot move's progress when it began to wait.
    pub async fn tell(
        &mut self,
        active: ActivePlan<'_>,
        step: StepKey,
        wait: &Wait,
        moved: Option<&Progress>,
    ) {
        let progress = match moved {
            Some(moved) => Progress { eta_seconds: None, ..moved.clone() },
            None => Progress {
                done: wait.done as u64,
                total: wait.total as u64,
                unit: "nodes".to_owned(),
                rate_per_second: None,
                eta_seconds: None,
            },
        };
        let now = active.step_progress(step, progress, Some(wait.why.clone()));
        let due = self.told.as_ref().is_none_or(|(at, last)| {
            let wait = if *last == now { TELL_AFTER * 8 } else { TELL_AFTER };
            active.engine.clock.since(*at) >= wait
        });
        if due {
            active.tell_progress(now.clone()).await;
            self.told = Some((active.engine.clock.instant(), now));
        }
    }
}

/// Emits events for big keys that have moved.
pub async fn report_big_keys(
    active: ActivePlan<'_>,
    step: &MoveSlots,
    moved: &[MovedBigKey],
) -> Result<(), StoreError> {
    if moved.is_empty() {
        return Ok(());
    }
    let ActivePlan { engine, lease, plan } = active;
    let events: Vec<NewEvent> = moved.iter().map(|key| big_key_moved(plan, step, key)).collect();
    engine.store.append_events(lease.token, &events).await
}

/// The event with the expected and actual duration of a big key's move.
fn big_key_moved(plan: &Plan, step: &MoveSlots, moved: &MovedBigKey) -> NewEvent {
    let MovedBigKey { key, actual_ms } = moved;
    let data = serde_json::json!({
        "step": step.key(), "slot": key.slot, "key": key.key, "bytes": key.bytes,
        "expected_ms": key.expected_ms, "actual_ms": actual_ms,
    });
    NewEvent::new(EventType::PlanBigKeyMoved, data).of_plan(plan.id).by("reeve")
}
