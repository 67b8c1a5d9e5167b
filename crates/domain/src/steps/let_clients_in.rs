//! Gives a node's ACL users their keys back after a restore, and deletes the user as which Reeve wrote.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::ShownCommand;
use crate::losses::PlannedLoss;
use crate::model::restore::RESTORE_USER;
use crate::model::{Address, Hazard};
use crate::observed::marks::KeysTakenMark;
use crate::observed::{Mark, MarkKind, Observation};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LetClientsIn {
    pub node: Address,
    /// What the restore has left on the node.
    pub marks: Vec<MarkKind>,
    /// The name of the topology, if its restore is not complete.
    pub half_restored: Option<String>,
}

impl LetClientsIn {
    #[must_use]
    pub fn taken(&self) -> Option<&KeysTakenMark> {
        self.marks.iter().find_map(MarkKind::keys_taken)
    }
}

impl Action for LetClientsIn {
    fn title(&self) -> String {
        format!("Let applications use the keys of {} again", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let of_topology =
            |topology: &String| PlannedLoss::HalfRestored { topology }.hazard(self.key());
        self.half_restored.iter().map(of_topology).collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        if self.clears().iter().all(|mark| !seen.marks.contains(mark)) {
            return Ok(Readiness::Done);
        }
        seen_or_wait(&self.node, seen).map(|_| Readiness::Ready)
    }

    fn shown(&self, _seen: &Observation) -> Vec<ShownCommand> {
        let commands = [
            "ACL SETUSER <each user> <its patterns>".to_owned(),
            format!("ACL DELUSER {RESTORE_USER}"),
        ];
        commands.map(|command| ShownCommand { node: self.node.clone(), command }).to_vec()
    }

    /// Sentinels have a node rewrite its config file in a failover, with the users as they are then.
    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let has_failed_over = self
            .taken()
            .zip(seen.report(&self.node))
            .is_some_and(|(taken, now)| taken.replid != now.replication.replid);
        new_mark(&self.node, MarkKind::Unwritten, seen)
            .filter(|_| has_failed_over && seen.is_watched())
            .into_iter()
            .collect()
    }

    fn clears(&self) -> Vec<Mark> {
        self.marks.iter().map(|what| Mark { node: self.node.clone(), what: what.clone() }).collect()
    }
}
