//! The context shared by step executors.

use std::sync::atomic::AtomicBool;

use super::node_client::NodeClient;
use crate::domain::gate::Permit;
use crate::domain::model::node::{Address, ClusterNodeId};
use crate::domain::observed::observation::Observation;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::logins::Logins;
use crate::fleet::Target;

pub struct StepContext<'a> {
    pub active: ActivePlan<'a>,
    /// The observation the steps were planned from.
    pub seen: &'a Observation,
    pub logins: &'a Logins,
    pub permit: &'a Permit,
    /// Set when one of the concurrent slot moves returns. The others then stop at a safe point, so
    /// that the next steps need not wait for them.
    pub halt: &'a AtomicBool,
}

impl<'a> StepContext<'a> {
    /// How to reach a node to change it.
    #[must_use]
    pub fn target(&self, node: &Address) -> Target {
        self.logins.fenced_target(node, self.active.lease.token)
    }

    /// A client for the node seen at this address; `None` if no node answered there.
    #[must_use]
    pub fn client(&self, node: &Address) -> Option<NodeClient<'a>> {
        Some(self.client_of(node, self.seen.report(node)?.identity()))
    }

    /// A client of the node that has this identity.
    #[must_use]
    pub fn client_of(&self, node: &Address, identity: ClusterNodeId) -> NodeClient<'a> {
        let (fleet, clock) = (&*self.active.engine.fleet, &*self.active.engine.clock);
        NodeClient { fleet, clock, permit: self.permit, target: self.target(node), identity }
    }
}
