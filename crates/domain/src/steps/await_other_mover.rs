//! Waits while another tool migrates slots or keys, since two at once leave slots without an owner.
//! It sends nothing.

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Obstacle, Readiness, Wait, seen_or_wait};
use crate::model::{Address, WaitingFor};
use crate::observed::Observation;
use crate::observed::cluster::foreign_moves::quiet_time;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitOtherMover {
    pub node: Address,
}

impl Action for AwaitOtherMover {
    fn title(&self) -> String {
        format!("Wait until nobody else moves slots of {}", self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        seen_or_wait(&self.node, seen)?;
        let Some(view) = seen.view(&self.node) else { return Ok(Readiness::Done) };
        let node = &self.node;
        let why = match view.moved_by_others_at {
            _ if !view.movers.is_empty() => {
                format!(
                    "{} moves slots of {node}: let it finish, or stop it",
                    view.movers.join(" and ")
                )
            }
            Some(at) => format!(
                "somebody moved slots of {node} at {}: this waits until nothing has moved for {} seconds",
                at.format("%H:%M:%S"),
                quiet_time(seen).num_seconds()
            ),
            None => return Ok(Readiness::Done),
        };
        // However long that takes.
        Err(Obstacle::Waiting(Wait::for_node(&self.node, WaitingFor::Hold, why)))
    }

    fn only_waits(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if let Some(view) = world.view_mut(&self.node) {
            view.movers.clear();
            view.moved_by_others_at = None;
        }
    }
}
