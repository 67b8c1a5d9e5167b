//! Cancels a server's atomic slot migrations. A plan that is abandoned, or wants the slots
//! elsewhere, must not leave any running. The slots keep their owner, and the servers drop the
//! copied data.
//!
//! The command goes to the node that runs the jobs: Redis 8.4 continues forever if only the source
//! cancels.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use super::move_slots::End;
use crate::model::Address;
use crate::observed::Observation;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelSlotJobs {
    pub node: End,
}

impl Action for CancelSlotJobs {
    fn title(&self) -> String {
        format!("Cancel the slot migrations that {} has begun", self.node.address)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.address.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let view = seen_or_wait(&self.node.address, seen)?.cluster.as_ref();
        let has_jobs = view.is_some_and(|v| v.my_id == self.node.id && !v.jobs.is_empty());
        Ok(if has_jobs { Readiness::Ready } else { Readiness::Done })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(view) = world.view_mut(&self.node.address) {
            view.jobs.clear();
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        confirmed(&self.node.address, Some(&self.node.id), [Verb::CancelSlotJobs])
    }
}
