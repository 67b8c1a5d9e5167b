//! What the planner is asked.

use crate::model::{Policy, Terms, Topology};
use crate::observed::Observation;

/// Everything that the next steps depend on. The planner does not know which operation it serves.
#[derive(Debug, Clone, Copy)]
pub struct Question<'a> {
    pub want: &'a Topology,
    pub seen: &'a Observation,
    pub terms: &'a Terms,
    pub policy: &'a Policy,
    pub goal: Goal,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Goal {
    /// Make the nodes as wanted.
    Converge,
    /// Only undo the plan's temporary changes on reachable nodes.
    WindDown,
}
