//! Makes the old primary a primary again, if its successor failed in the middle of a graceful
//! switchover. Sentinels never promote the node that they already take for the primary.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, not_yet, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::abandoned_switchover::is_abandoned;
use crate::observed::{Mark, MarkKind, Observation, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeBack {
    pub node: Address,
    pub successor: Address,
    pub watchers: SentinelGroup,
}

impl Action for TakeBack {
    fn title(&self) -> String {
        format!(
            "Make {} primary again, since {} failed before it took over",
            self.node, self.successor
        )
    }

    fn nodes(&self) -> Vec<Address> {
        [&self.node].into_iter().chain(&self.watchers.sentinels).cloned().collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        if seen_or_wait(&self.node, seen)?.role == Role::Primary {
            Ok(Readiness::Done)
        } else if is_abandoned(&self.node, seen) {
            Ok(Readiness::Ready)
        } else {
            not_yet(&self.node, "the Sentinels may still promote another node".to_owned())
        }
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.node) {
            (report.role, report.replication.primary) = (Role::Primary, None);
            report.replication.follows_itself = false;
        }
    }

    /// A Sentinel that waits for the successor would finish its failover when that node returns, and
    /// discard what was written since. A reset ends the wait.
    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let SentinelGroup { name, sentinels, .. } = &self.watchers;
        let waits =
            |sentinel: &&Address| seen.watch(sentinel, name).is_some_and(|w| w.fails_over());
        let reset = |sentinel| Command::new(sentinel, Verb::ResetWatch(name.clone()));
        let promote = Command::new(&self.node, Verb::ReplicaOfNone);
        sentinels.iter().filter(waits).map(reset).chain([promote]).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }
}
