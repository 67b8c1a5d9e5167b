//! Waits until a replica has its primary's data and keeps up. It sends nothing.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, seen_or_wait};
use crate::model::{Address, WaitingFor};
use crate::observed::replicas::candidates::LAG_AT_MOST;
use crate::observed::replicas::new_links::locked_out;
use crate::observed::{Observation, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitSync {
    pub node: Address,
    pub primary: Address,
}

impl Action for AwaitSync {
    fn title(&self) -> String {
        format!("Wait until {} has the data of {}", self.node, self.primary)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let primary = seen_or_wait(&self.primary, seen)?;
        let lag = report.bytes_behind(primary);
        let wait = |reason, why| Err(Obstacle::Waiting(Wait::for_node(&self.node, reason, why)));
        if !seen.is_followed(&self.primary, report) {
            let why = format!("{} does not follow {} yet", self.node, self.primary);
            wait(WaitingFor::Convergence, why)
        } else if seen.takes_full_copy(report, Some(&self.primary)) {
            let why = format!("{} takes a full sync from {}", self.node, self.primary);
            wait(WaitingFor::Sync, why)
        } else if !report.replication.link_up {
            let mut why = format!("{} has no replication link to {} yet", self.node, self.primary);
            if let Some(cause) = locked_out(&self.node, &self.primary, seen) {
                why = format!("{why}: {cause}");
            }
            wait(WaitingFor::Convergence, why)
        } else if lag > LAG_AT_MOST {
            let why = format!("{} is {lag} bytes behind {}", self.node, self.primary);
            wait(WaitingFor::Convergence, why)
        } else {
            Ok(Readiness::Done)
        }
    }

    fn only_waits(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        let primary = world.report(&self.primary);
        let (offset, keys) = primary.map_or((0, 0), |p| (p.replication.offset, p.keys));
        let replid = primary.map(|p| p.replication.replid.clone()).unwrap_or_default();
        // A node that has yet to be attached gets no data by waiting.
        let replica = world.report_mut(&self.node).filter(|report| report.role == Role::Replica);
        let Some(report) = replica else { return };
        report.keys = keys;
        report.replication.link_up = true;
        report.replication.sync_in_progress = false;
        (report.replication.offset, report.replication.replid) = (offset, replid);
    }
}
