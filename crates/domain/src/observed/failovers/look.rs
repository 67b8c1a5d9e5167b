//! The input from which failovers are detected after a look.

use std::collections::BTreeMap;

use crate::Timestamp;
use crate::model::id::{InstanceId, PlanId};
use crate::model::node::Address;
use crate::model::topology::Layout;
use crate::observed::observation::Observation;

/// One poll of one node: when it began, and when it ended with or without an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Probe {
    pub asked: Timestamp,
    pub ended: Timestamp,
    /// Whether the answer is still pending, so that the previous sighting is kept.
    pub late: bool,
}

/// What a look showed.
#[derive(Clone, Copy)]
pub struct LookResult<'a> {
    pub now: Timestamp,
    pub by: InstanceId,
    pub layout: &'a Layout,
    pub seen: &'a Observation,
    /// The nodes that were asked.
    pub probes: &'a BTreeMap<Address, Probe>,
    /// Whether a node has missed several looks in a row.
    pub down: &'a dyn Fn(&Address) -> bool,
    /// The active plan.
    pub plan: Option<PlanId>,
    /// Whether that plan is an automatic failover.
    pub is_automatic: bool,
    /// Whether that plan promotes a node without waiting for it to catch up.
    pub is_forced: bool,
}
