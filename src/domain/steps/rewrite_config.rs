//! Writes the settings of one node to its config file. The planner does this only while no temporary
//! setting is in force, since that would outlive a restart.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Standing, seen_or_wait};
use super::command::{Command, Verb};
use crate::domain::model::{Address, NodeKind};
use crate::domain::observed::{Mark, MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RewriteConfig {
    pub node: Address,
}

impl Action for RewriteConfig {
    fn title(&self) -> String {
        format!("Write the settings of {} to its config file", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    /// A node does not show whether its config file is up to date: the mark alone tells.
    fn check(&self, seen: &Observation) -> Check {
        if !self.clears().iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Standing::Done);
        }
        seen_or_wait(&self.node, seen).map(|_| Standing::Ready)
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if seen.report(&self.node).is_some_and(|report| report.kind == NodeKind::Sentinel) {
            // It does not show whether its users have a file of their own, and refuses the second if not.
            let verbs = [Verb::FlushSentinelConfig, Verb::SaveUsers];
            return verbs.map(|verb| Command::new(&self.node, verb)).into();
        }
        let has_own_file = seen.report(&self.node).is_some_and(Report::keeps_users_apart);
        let users = has_own_file.then_some(Verb::SaveUsers);
        let verbs = users.into_iter().chain([Verb::ConfigRewrite]);
        verbs.map(|verb| Command::new(&self.node, verb)).collect()
    }

    fn clears(&self) -> Vec<Mark> {
        vec![Mark { node: self.node.clone(), what: MarkKind::Unwritten }]
    }
}
