//! A fleet that is wrong in one way.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use futures::future::BoxFuture;
use reeve::domain::execution::node_requests::{NodeAnswer, NodeRequest, SlotState};
use reeve::domain::gate::NodeCommand;
use reeve::domain::model::node::Address;
use reeve::domain::observed::report::Report;
use reeve::domain::steps::command::Verb;
use reeve::fleet::{Fleet, FleetError, LookOptions, Recipient, Target};

use crate::support::shim::Shim;

/// A mistake that is made on purpose, to see that the sweep finds it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mistake {
    /// Nodes are taken for fenced that are not.
    NoFence,
    /// Looks show what was there before the last command.
    StaleLooks,
    /// Marks are not in the database yet when their commands go out.
    LateMarks,
    /// The database lets every holder of a lease write, whoever came after it.
    NoToken,
    /// A slot goes to its new owner before its source is empty.
    NodeTooEarly,
    /// Keys do not replace those that the target has already.
    NoReplace,
    /// A slot that was opened once is taken for open, whoever leads the shards at its ends.
    NoRearming,
}

pub struct Mistaken {
    fleet: Arc<dyn Fleet>,
    mistake: Mistake,
    before: Mutex<BTreeMap<Address, Report>>,
    opened: Mutex<BTreeSet<u16>>,
}

impl Mistaken {
    pub fn new(fleet: Arc<dyn Fleet>, mistake: Mistake) -> Self {
        Self { fleet, mistake, before: Mutex::default(), opened: Mutex::default() }
    }

    /// What is said instead, and what the answer is then taken for.
    fn twisted(&self, request: &NodeRequest) -> (NodeRequest, Option<NodeAnswer>) {
        match (self.mistake, request) {
            (Mistake::NodeTooEarly, NodeRequest::ListKeys { .. }) => {
                (request.clone(), Some(NodeAnswer::Keys(vec![])))
            }
            (Mistake::NoReplace, NodeRequest::Migrate { to, keys, within_ms, .. }) => {
                let (to, keys, within_ms) = (to.clone(), keys.clone(), *within_ms);
                (NodeRequest::Migrate { to, keys, within_ms, replace: false }, None)
            }
            (Mistake::NoRearming, NodeRequest::SetSlot { slot, state }) => {
                let mut opened = self.opened.lock().unwrap();
                let opens = match state {
                    SlotState::Importing(_) => true,
                    // The second of the two.
                    SlotState::Migrating(_) if !opened.contains(slot) => {
                        opened.insert(*slot);
                        return (request.clone(), None);
                    }
                    SlotState::Migrating(_) => true,
                    SlotState::Node(_) | SlotState::Stable => false,
                };
                if opens && opened.contains(slot) {
                    return (NodeRequest::Ping, Some(NodeAnswer::Done));
                }
                (request.clone(), None)
            }
            _ => (request.clone(), None),
        }
    }
}

impl Shim for Mistaken {
    fn behind(&self) -> &dyn Fleet {
        &*self.fleet
    }

    fn look<'a>(
        &'a self,
        target: &'a Target,
        ask: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>> {
        Box::pin(async move {
            let now = self.fleet.look(target, ask).await?;
            if self.mistake != Mistake::StaleLooks {
                return Ok(now);
            }
            let mut before = self.before.lock().unwrap();
            Ok(before.insert(target.address.clone(), now.clone()).unwrap_or(now))
        })
    }

    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>> {
        if self.mistake == Mistake::NoFence {
            return Box::pin(async { Ok(()) });
        }
        self.fleet.fence(target)
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        // Without fences, connections belong to nobody.
        let fence = target.fence.filter(|_| self.mistake != Mistake::NoFence);
        let target = Target { fence, ..target.clone() };
        Box::pin(async move { self.fleet.send(&target, verbs).await })
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        Box::pin(async move {
            let (said, taken): (Vec<NodeRequest>, Vec<Option<NodeAnswer>>) =
                requests.body().iter().map(|request| self.twisted(request)).unzip();
            let answers = self.fleet.pipeline(recipient, NodeCommand::by_hand(&said)).await?;
            Ok(answers.into_iter().zip(taken).map(|(answer, t)| t.unwrap_or(answer)).collect())
        })
    }
}
