//! Has one Sentinel stop watching the deployment.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::{Address, Hazard, HazardKind};
use crate::observed::Observation;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unwatch {
    pub sentinel: Address,
    pub name: String,
    /// Whether this leaves the deployment without automatic failover.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub last: bool,
}

impl Action for Unwatch {
    fn title(&self) -> String {
        format!("Have {} watch `{}` no more", self.sentinel, self.name)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let hazard = || {
            Hazard {
            id: "unwatched".to_owned(),
            kind: HazardKind::RedundancyLoss,
            step: self.key(),
            why: "nobody promotes a replica any more when the primary dies, as `failover.mode` is not `auto`"
                .to_owned(),
            expected_ms: None,
        }
        };
        self.last.then(hazard).into_iter().collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.sentinel, seen)?;
        let watches = seen.watch(&self.sentinel, &self.name).is_some();
        Ok(if watches { Readiness::Ready } else { Readiness::Done })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.sentinel)
            && let Some(view) = &mut report.sentinel
        {
            view.watches.remove(&self.name);
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        vec![Command::new(&self.sentinel, Verb::Unwatch(self.name.clone()))]
    }
}
