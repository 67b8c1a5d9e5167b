//! Waits until the Sentinel that is to lead a failover would choose the replica that is to take over. It
//! sends nothing: the replica's priority was changed before, and a Sentinel asks for that every ten
//! seconds.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, StepKey, Wait, seen_or_wait};
use crate::model::{Address, WaitingFor};
use crate::observed::replicas::candidates::why_never_promoted;
use crate::observed::sentinels::{BEST_START_FROM_MS, SentinelGroup};
use crate::observed::{Observation, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitChoice {
    pub sentinel: Address,
    pub to: Address,
    pub watchers: SentinelGroup,
}

impl Action for AwaitChoice {
    fn key(&self) -> StepKey {
        format!("await_choice:{}", self.to)
    }

    fn title(&self) -> String {
        format!("Wait until {} would choose {}", self.sentinel, self.to)
    }

    fn nodes(&self) -> Vec<Address> {
        self.watchers.sentinels.clone()
    }

    fn check(&self, seen: &Observation) -> Check {
        let successor = seen_or_wait(&self.to, seen)?;
        let leads = successor.role == Role::Primary;
        if leads || self.watchers.is_time_to_fail_over(&self.sentinel, &self.to, seen) {
            return Ok(Readiness::Done);
        }
        let barred = why_never_promoted(successor).map(|why| format!("{} {why}", self.to));
        Err(Obstacle::Waiting(Wait {
            reason: WaitingFor::Convergence,
            nodes: vec![self.sentinel.clone()],
            why: barred.or_else(|| self.watchers.why_none_can_promote(&self.to, seen)).unwrap_or_else(|| {
                format!(
                "{} does not take {} for its best replica yet; it asks replicas every ten seconds",
                self.sentinel, self.to
            )
            }),
            // Reporting progress makes the keeper poll quickly again: the best window for starting
            // the failover is short.
            done: usize::from(self.watchers.would_choose(&self.sentinel, &self.to, seen)),
            total: 2,
        }))
    }

    fn only_waits(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        for sentinel in &self.watchers.sentinels {
            let Some(watch) = world.watch_mut(sentinel, &self.watchers.name) else { continue };
            for replica in &mut watch.replicas {
                replica.priority = if replica.address == self.to { 1 } else { 100 };
                replica.age_ms = BEST_START_FROM_MS;
            }
        }
    }
}
