//! Waits until a server has dropped the keys of slots that have moved away. Redis 8.4 does so in the
//! background, when it has moved slots as a whole. It sends nothing.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, seen_or_wait};
use crate::model::{Address, WaitingFor};
use crate::observed::Observation;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitTrim {
    pub node: Address,
}

/// A wait, if the node is still deleting keys of migrated slots.
pub(crate) fn wait_for_trim(node: &Address, seen: &Observation) -> Option<Wait> {
    seen.view(node).filter(|view| view.trims)?;
    let why = format!("{node} still drops keys of slots that are not its own");
    Some(Wait::for_node(node, WaitingFor::Sync, why))
}

impl Action for AwaitTrim {
    fn title(&self) -> String {
        format!("Wait until {} has dropped the keys that moved away", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.node, seen)?;
        let wait = wait_for_trim(&self.node, seen);
        wait.map_or(Ok(Readiness::Done), |wait| Err(Obstacle::Waiting(wait)))
    }

    fn only_waits(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if let Some(view) = world.view_mut(&self.node) {
            view.trims = false;
        }
    }
}
