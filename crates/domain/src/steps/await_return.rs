//! Waits until a restarted node is reachable and has loaded its data. It sends nothing.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, blocked, silence};
use super::configure::has_value;
use crate::model::{Address, Release, RestartMethod, WaitingFor};
use crate::observed::cluster::moved_nodes::{awaits_dns, runs_elsewhere};
use crate::observed::{MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitReturn {
    pub node: Address,
    pub how: RestartMethod,
    /// The release it must come back with, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<Release>,
    /// Settings that it is to be started with.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, String>,
}

impl AwaitReturn {
    fn check_settings(&self, report: &Report) -> Check {
        let lacking = self.settings.iter().find(|(name, value)| !has_value(report, name, value));
        let Some((name, value)) = lacking else { return Ok(Readiness::Done) };
        blocked(
            &self.node,
            "other_settings",
            format!("{} is back without `{name} {value}`", self.node),
            "Retry the plan, and put the setting where the node is started when it is its turn.",
        )
    }
}

impl Action for AwaitReturn {
    fn title(&self) -> String {
        format!("Wait until {} is back", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        if let Some(now) =
            runs_elsewhere(&self.node, seen).filter(|now| !awaits_dns(&self.node, now))
        {
            return blocked(
                &self.node,
                "unreachable",
                format!("{} has come back at another address, {now}", self.node),
                "Reeve records the new address within seconds; then ask for a restart of the remaining `nodes`. Where addresses change with each restart, name the nodes by host names in the spec.",
            );
        }
        let is_its_turn =
            seen.marks_on(&self.node).any(|m| matches!(m.what, MarkKind::RestartDue(_)));
        let reason = match seen.report(&self.node) {
            Some(report) if report.loading => WaitingFor::Sync,
            Some(report) if self.to.is_some_and(|to| !report.runs(to)) => {
                return blocked(
                    &self.node,
                    "another_version",
                    format!("{} came back with {}", self.node, report.release()),
                    "See why the wanted version was not installed or not started. Then retry the plan.",
                );
            }
            Some(report) => return self.check_settings(report),
            // An operator or external job can take arbitrarily long. But they restart the node that this
            // wait names, and one that is silent out of turn may be a primary, or have its old role on disk.
            None if is_its_turn && self.how != RestartMethod::Shutdown => WaitingFor::Operator,
            None => WaitingFor::Node,
        };
        let why = format!("{}. Nobody else is stopped meanwhile", silence(&self.node, seen));
        Err(Obstacle::Waiting(Wait::for_node(&self.node, reason, why)))
    }

    fn only_waits(&self) -> bool {
        true
    }
}
