//! Writes the settings of one node to its config file. The planner does this only while no temporary
//! setting is in force, since that would outlive a restart.
//!
//! It is the last thing that happens to a former primary outside of clusters, so its clients are disconnected here:
//! by now they are told the new primary, and many of them ask only when they connect.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Standing, Wait, blocked, seen_or_wait};
use super::command::{Command, Verb};
use crate::domain::model::{Address, NodeKind, WaitingFor};
use crate::domain::observed::statistics::FirstAof;
use crate::domain::observed::{Mark, MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RewriteConfig {
    pub node: Address,
    /// Whether the plan may have switched its append-only file on. A server that is started with that setting ignores
    /// its snapshot, and is empty if the file is not complete.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub after_aof: bool,
    /// Whether the node was the primary, and has clients that may still take it for that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub drops_clients: bool,
}

impl RewriteConfig {
    /// Whether it has to wait for the node's first append-only file.
    #[must_use]
    pub fn is_too_early(&self, seen: &Observation) -> bool {
        let is_writing = |report| await_first_aof(&self.node, report).is_err();
        self.after_aof && seen.report(&self.node).is_some_and(is_writing)
    }
}

/// Waits while a node with keys writes its first append-only file.
pub(super) fn await_first_aof(node: &Address, report: &Report) -> Check {
    match report.statistics.first_aof.filter(|_| report.keys > 0) {
        None => Ok(Standing::Ready),
        Some(FirstAof::BeingWritten) => {
            let why = format!("{node} writes its append-only file");
            Err(Obstacle::Waiting(Wait::for_node(node, WaitingFor::Sync, why)))
        }
        Some(FirstAof::Failed) => blocked(
            node,
            "would_be_emptied",
            format!(
                "{node} fails to write its first append-only file, and would lose keys in a start with `appendonly yes`"
            ),
            "See its log, and make room on its disk; then retry the plan.",
        ),
    }
}

impl Action for RewriteConfig {
    fn title(&self) -> String {
        let then = if self.drops_clients { ", and disconnect its clients" } else { "" };
        format!("Write the settings of {} to its config file{then}", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    /// A node does not show whether its config file is up to date: the mark alone tells.
    fn check(&self, seen: &Observation) -> Check {
        if !self.clears().iter().any(|mark| seen.marks.contains(mark)) {
            return Ok(Standing::Done);
        }
        let report = seen_or_wait(&self.node, seen)?;
        if self.after_aof { await_first_aof(&self.node, report) } else { Ok(Standing::Ready) }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        if seen.report(&self.node).is_some_and(|report| report.kind == NodeKind::Sentinel) {
            // It does not show whether its users have a file of their own, and refuses the second if not.
            let verbs = [Verb::FlushSentinelConfig, Verb::SaveUsers];
            return verbs.map(|verb| Command::new(&self.node, verb)).into();
        }
        let has_own_file = seen.report(&self.node).is_some_and(Report::keeps_users_apart);
        let users = has_own_file.then_some(Verb::SaveUsers);
        let clients = self.drops_clients.then_some(Verb::DropClients);
        let verbs = users.into_iter().chain([Verb::ConfigRewrite]).chain(clients);
        verbs.map(|verb| Command::new(&self.node, verb)).collect()
    }

    fn clears(&self) -> Vec<Mark> {
        vec![Mark { node: self.node.clone(), what: MarkKind::Unwritten }]
    }
}
