//! Keeps a replica from copying a primary that has lost its keys or a foreign node, by making it a replica of nobody. Any plan that attaches
//! it again needs consent to the loss of its data.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb, confirmed};
use crate::model::Address;
use crate::observed::{EmptiedMark, Mark, MarkKind, Observation, Report};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldBack {
    pub node: Address,
}

impl Action for HoldBack {
    fn title(&self) -> String {
        format!("Keep {} from syncing with a server that lacks its keys", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let is_held = seen_or_wait(&self.node, seen)?.replication.follows_itself;
        Ok(if is_held { Readiness::Done } else { Readiness::Ready })
    }

    fn change(&self, world: &mut Observation) {
        if let Some(Report { replication, .. }) = world.report_mut(&self.node) {
            (replication.primary, replication.follows_itself) = (Some(self.node.clone()), true);
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let identity = seen.report(&self.node).map(Report::identity);
        confirmed(&self.node, identity.as_ref(), [Verb::ReplicaOfNobody])
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }

    /// A person who attaches the node again is not to be undone.
    fn marks_on_success(&self, seen: &Observation) -> Vec<Mark> {
        let noted = |mark: &Mark| {
            let emptied = mark.what.emptied().filter(|emptied| !emptied.retired)?;
            let what = MarkKind::Emptied(EmptiedMark { held_back: true, ..emptied.clone() });
            Some(Mark { node: mark.node.clone(), what })
        };
        seen.marks.iter().filter_map(noted).collect()
    }
}
